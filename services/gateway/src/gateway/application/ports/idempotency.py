"""Storage interface for ``Idempotency-Key`` requests and their responses."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import TypeAlias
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
