"""Job statuses and their allowed transitions."""

from collections.abc import Mapping
from enum import StrEnum


class JobStatus(StrEnum):
    """A job's status, as stored in the database and returned by the API."""

    QUEUED = "QUEUED"
    PROCESSING = "PROCESSING"
    RETRYING = "RETRYING"
    """The provider is down or busy; the job is due again at ``next_retry_at``."""
    COMPLETED = "COMPLETED"
    FAILED = "FAILED"
    CANCELLED = "CANCELLED"

    def can_transition_to(self, target: JobStatus) -> bool:
        return target in TRANSITIONS[self]

    @property
    def is_final(self) -> bool:
        return not TRANSITIONS[self]


_S = JobStatus

TRANSITIONS: Mapping[JobStatus, frozenset[JobStatus]] = {
    # To FAILED: the deadline passed before a worker started the job.
    _S.QUEUED: frozenset({_S.PROCESSING, _S.FAILED, _S.CANCELLED}),
    # Back to QUEUED: the worker stopped or crashed, which does not count as a job failure.
    _S.PROCESSING: frozenset({_S.COMPLETED, _S.FAILED, _S.RETRYING, _S.CANCELLED, _S.QUEUED}),
    _S.RETRYING: frozenset({_S.QUEUED, _S.FAILED, _S.CANCELLED}),
    _S.COMPLETED: frozenset(),
    _S.FAILED: frozenset(),
    _S.CANCELLED: frozenset(),
}
"""Allowed status transitions. The trigger ``jobs_follow_the_graph`` enforces the same ones."""
