"""Storage interface for ``Idempotency-Key`` requests and their responses."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Protocol, TypeAlias
from uuid import UUID

from shared.kernel.errors import Conflict, Invalid
from shared.kernel.ids import TenantId


class IdempotencyKeyReused(Invalid):
    code = "idempotency_key_reused"
    message = "This Idempotency-Key was used for another request."


class RequestInProgress(Conflict):
    code = "request_in_progress"
    message = "The first request with this Idempotency-Key is still running."


class OutcomeUnknown(Conflict):
    code = "outcome_unknown"
    message = (
        "The first request with this Idempotency-Key was interrupted. Check whether it took effect."
    )


class KeyTaken(Exception):
    """Another request stored the key first. This one must roll back and replay that one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class IdempotentRequest:
    """A request with an idempotency key.

    ``holder`` scopes the key: the tenant's id, or the API key's id for an operator. ``route`` is
    the method and the path template.
    """

    holder: UUID
    tenant_id: TenantId | None
    route: str
    key: str
    fingerprint: bytes


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredResponse:
    status: int
    body: bytes = field(repr=False)
    headers: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class KeyRecord:
    """A key and its encrypted response, ready to be stored."""

    attempt: IdempotentRequest
    status: int
    body: bytes = field(repr=False)


KeyRecordFactory: TypeAlias = Callable[[StoredResponse], KeyRecord]
"""Builds the record of one request's key. It does no I/O, so it can run in a transaction."""


class IdempotencyStore(Protocol):
    """A store of idempotency keys, which expire after one day.

    Most requests claim their key with `begin` and end with `finish` or `forget`. Those that create
    jobs call `find`, and commit a `KeyRecord` with the jobs, so a crash cannot separate the two.
    """

    async def find(self, attempt: IdempotentRequest) -> StoredResponse | None:
        """Return an earlier request's response without claiming the key. Raises as `begin`."""
        ...

    async def record_factory(self, attempt: IdempotentRequest) -> KeyRecordFactory: ...

    async def add(self, record: KeyRecord) -> None:
        """Store the key of a request that changed nothing. Raises `KeyTaken`."""
        ...

    async def begin(self, attempt: IdempotentRequest) -> StoredResponse | None:
        """Claim the key, or return the stored response of an earlier request.

        Raises:
            IdempotencyKeyReused: the key was used for a different request.
            RequestInProgress: the first request has not finished.
            OutcomeUnknown: the first request began over a minute ago and never finished.
        """
        ...

    async def finish(self, attempt: IdempotentRequest, response: StoredResponse) -> None:
        """Store the response for replay."""
        ...

    async def forget(self, attempt: IdempotentRequest) -> None:
        """Release the key after a server-side failure, so that it can be retried."""
        ...
