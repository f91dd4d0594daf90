"""Ports for outgoing webhooks: deliveries, endpoints and the signing secret."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Final, Protocol
from uuid import UUID

from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.tasks import Claim
from shared.persistence.unit_of_work import Transaction

GONE: Final = 410
"""The HTTP status with which a receiver unsubscribes permanently."""


class UnreadableCallbackTask(Invalid):
    code = "unreadable_callback_task"
    message = "The task names neither a job nor a webhook delivery."


@dataclass(frozen=True, slots=True, kw_only=True)
class CallbackSubject:
    """The subject of a delivery task: a finished job, or a delivery to an endpoint."""

    job_id: UUID | None = None
    delivery_id: UUID | None = None

    @classmethod
    def by(cls, claim: Claim) -> CallbackSubject:
        """Read the subject from a task's payload. Raises `UnreadableCallbackTask`."""
        try:
            if "delivery_id" in claim.payload:
                return cls(delivery_id=UUID(str(claim.payload["delivery_id"])))
            return cls(job_id=UUID(str(claim.payload["job_id"])))
        except (KeyError, ValueError) as error:
            raise UnreadableCallbackTask from error


@dataclass(frozen=True, slots=True, kw_only=True)
class Callback:
    """One delivery attempt, recorded before the call is made."""

    id: UUID
    """The receiver's ``webhook-id``: the same in every attempt."""
    job_id: UUID | None
    endpoint_id: UUID | None
    """Exactly one of ``job_id`` and ``endpoint_id`` is set."""
    url: str
    number: int
    """The attempt's number, starting at 1."""
    round: int
    """Incremented each time the delivery is replayed."""
    failures: int
    """The number of earlier failures in this round."""
    timestamp: int
    """The attempt's time, in Unix seconds."""
    body: bytes = field(repr=False)
    secrets: Sequence[str] = field(repr=False)
    """The signing secrets: the current one and, during a rotation, the previous one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CallbackResult:
    """The result of a delivery attempt."""

    milliseconds: int = 0
    status: int | None = None
    """The HTTP status, or ``None`` if there was no response."""
    error: str | None = None
    """The reason for the failure, as a sentence. ``None`` on success."""
    final: bool = False
    """True if retrying cannot help."""
    retry_after: timedelta | None = None


class DeliveryRepository(Protocol):
    """Records delivery attempts, in one transaction before the HTTP call and one after it."""

    async def begin(self, claim: Claim, subject: CallbackSubject) -> Callback | None:
        """Record the start of an attempt. ``None`` means nothing to send: the claim is finished.

        Raises:
            ClaimLost: another worker took over the task.
            Postpone: the endpoint's circuit breaker is open.
        """
        ...

    async def settle(
        self, claim: Claim, callback: Callback, answered: CallbackResult, *, again: timedelta | None
    ) -> None:
        """Record an attempt's result and finish the claim. ``again`` schedules a retry.

        If the delivery was replayed meanwhile, the attempt is recorded and the replay stays due.

        Raises:
            ClaimLost: another worker took over the task; nothing is recorded.
        """
        ...

    @staticmethod
    async def give_up(tx: Transaction, claim: Claim, code: str) -> None:
        """Mark the delivery as failed, because its task became a dead letter."""
        ...


class CallbackSender(Protocol):
    async def send(self, url: str, headers: Mapping[str, str], body: bytes) -> CallbackResult:
        """POST once, to public addresses only. Failures are returned, never raised."""
        ...


class WebhookEndpointNotFound(NotFound):
    code = "webhook_endpoint_not_found"
    message = "There is no such webhook endpoint."


class BadWebhookUrl(Invalid):
    code = "bad_webhook_url"
    message = "A webhook endpoint needs an http or https URL."


class TooManyEndpoints(Conflict):
    code = "too_many_webhook_endpoints"
    message = "A shop can have at most 20 webhook endpoints."


@dataclass(frozen=True, slots=True, kw_only=True)
class EndpointRow:
    id: UUID
    url: str
    description: str
    events: Sequence[str]
    active: bool
    stopped_because: str | None
    """The reason for which the platform disabled it, or ``None``."""
    failures: int
    """The number of consecutive failed calls."""
    rests_until: datetime | None
    """The circuit breaker is open until this time."""
    previous_valid_until: datetime | None
    """The previous secret also signs until this time."""
    created_at: datetime
    version: int


@dataclass(frozen=True, slots=True, kw_only=True)
class EndpointChanges:
    """Changes to an endpoint. ``None`` leaves a field unchanged."""

    url: str | None = None
    description: str | None = None
    events: Sequence[str] | None = None
    active: bool | None = None


ROTATION_OVERLAP: Final = timedelta(days=1)
"""The time for which the previous secret also signs after a rotation."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WebhookSecretStatus:
    """The non-secret metadata of a signing secret."""

    created_at: datetime | None
    """``None`` if there is no secret yet."""
    previous_valid_until: datetime | None
    """The previous secret also signs until this time."""
