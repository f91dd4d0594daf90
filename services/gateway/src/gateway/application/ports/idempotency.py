"""Requests that may be sent twice and are done once."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Protocol
from uuid import UUID

from shared.kernel.errors import Conflict, Invalid
from shared.kernel.ids import TenantId


class IdempotencyKeyReused(Invalid):
    """This Idempotency-Key was used for another request."""

    code = "idempotency_key_reused"
    message = "This Idempotency-Key was used for another request."


class RequestInProgress(Conflict):
    """The first request with this Idempotency-Key is still running."""

    code = "request_in_progress"
    message = "The first request with this Idempotency-Key is still running."


class OutcomeUnknown(Conflict):
    """The first request with this Idempotency-Key broke off; look whether it had its effect."""

    code = "outcome_unknown"
    message = (
        "The first request with this Idempotency-Key broke off; look whether it had its effect."
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class IdempotentRequest:
    """One request that carries a key. ``holder`` is who the key belongs to: a tenant, or for an
    operator the API key itself; ``route`` is the method and the path's template."""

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


class IdempotencyStore(Protocol):
    """Keys live for a day."""

    async def begin(self, attempt: IdempotentRequest) -> StoredResponse | None:
        """Take the key for this attempt; the earlier answer if there was one.

        Raises:
            IdempotencyKeyReused: its first request was another one.
            RequestInProgress: its first request has not ended.
            OutcomeUnknown: nor will it: it began more than a minute ago.
        """
        ...

    async def finish(self, attempt: IdempotentRequest, answer: StoredResponse) -> None:
        """Keep the answer for whoever asks again."""
        ...

    async def forget(self, attempt: IdempotentRequest) -> None:
        """It failed for our own reasons: the same key may try again."""
        ...
