"""What jobs' callbacks and endpoints are told, in SQL: an attempt is kept before it is made, and
its end with the claim's."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

import structlog
from sqlalchemy import Integer, Row, Text, bindparam, text
from sqlalchemy.dialects.postgresql import UUID as PG_UUID

from commerce_agent.application.ports.callbacks import (
    GONE,
    Callback,
    CallbackResult,
    CallbackSubject,
    UnreadableCallbackTask,
)
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.services.webhooks.payloads import callback_body, event_body
from commerce_agent.domain.entities.ticket import PLATFORM, TicketDraft
from commerce_agent.domain.events.webhook_events import WebhookEndpointStopped
from commerce_agent.domain.services.callback_rules import DISABLE_AFTER, cooldown_after
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.webhooks.endpoints import endpoint_secrets
from commerce_agent.infrastructure.persistence.webhooks.secrets import cipher_of, signing_secrets
from shared.jobs import callback_task, delivery_task
from shared.kernel.ids import new_id
from shared.messaging.port import Claim, ClaimLost, Finish, Postpone, Task
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import KeyRing

log = structlog.get_logger()

_IDS = (
    bindparam("tenant", type_=PG_UUID),
    bindparam("job", type_=PG_UUID),
)
_EITHER = (*_IDS, bindparam("delivery", type_=PG_UUID))
_DELIVERY = (bindparam("tenant", type_=PG_UUID), bindparam("id", type_=PG_UUID))

_MAKE = text(
    """
    INSERT INTO webhook_deliveries (tenant_id, id, job_id, type, url)
    SELECT j.tenant_id, :id, j.id, 'job.' || lower(j.status), j.callback_url FROM jobs j
    WHERE j.tenant_id = :tenant AND j.id = :job AND j.callback_url IS NOT NULL
      AND j.status IN ('COMPLETED', 'FAILED', 'CANCELLED')
    ON CONFLICT (tenant_id, job_id) DO NOTHING
    """
).bindparams(*_IDS, bindparam("id", type_=PG_UUID))
# Work for a delivery that has failed is a dead letter that somebody put back: it begins anew. An
# endpoint's address may be another one by now.
_BEGIN = text(
    """
    UPDATE webhook_deliveries
    SET attempts = attempts + 1, state = 'pending', finished_at = NULL,
        next_at = coalesce(next_at, platform_now()),
        round = round + (state = 'failed')::integer,
        failures = CASE WHEN state = 'failed' THEN 0 ELSE failures END,
        url = coalesce((SELECT p.url FROM webhook_endpoints p WHERE p.tenant_id = :tenant
                        AND p.id = webhook_deliveries.endpoint_id), url)
    WHERE tenant_id = :tenant AND (job_id = :job OR id = :delivery) AND state <> 'delivered'
    RETURNING id, job_id, endpoint_id, event_id, type, url, attempts, round, failures, created_at
    """
).bindparams(*_EITHER)
_KEEP = text(
    """
    INSERT INTO webhook_attempts (tenant_id, delivery_id, number) VALUES (:tenant, :id, :number)
    RETURNING started_at
    """
).bindparams(*_DELIVERY)
_JOB = text("SELECT * FROM jobs WHERE tenant_id = :tenant AND id = :job").bindparams(*_IDS)
_ENDED = text(
    """
    UPDATE webhook_attempts SET milliseconds = :milliseconds, status = :status, error = :error
    WHERE tenant_id = :tenant AND delivery_id = :id AND number = :number
    """
).bindparams(*_DELIVERY, bindparam("status", type_=Integer), bindparam("error", type_=Text))
# A worker that slept past its lease may settle while the next one calls: whoever finishes the claim
# says how the delivery stands.
_SETTLE = text(
    """
    UPDATE webhook_deliveries
    SET state = :state, failures = failures + :failed, last_status = :status, last_error = :error,
        next_at = CASE WHEN :state = 'pending' THEN platform_now() + :again END,
        finished_at = CASE WHEN :state <> 'pending' THEN platform_now() END
    WHERE tenant_id = :tenant AND id = :id AND round = :round
    """
).bindparams(
    *_DELIVERY,
    bindparam("state", type_=Text),
    bindparam("failed", type_=Integer),
    bindparam("status", type_=Integer),
    bindparam("error", type_=Text),
)
_GIVE_UP = text(
    """
    UPDATE webhook_deliveries
    SET state = 'failed', next_at = NULL, finished_at = platform_now(), last_error = :error
    WHERE tenant_id = :tenant AND (job_id = :job OR id = :delivery) AND state = 'pending'
    """
).bindparams(*_EITHER)
_ENDPOINT = text(
    """
    SELECT p.id, p.active, p.rests_until - platform_now() AS rest,
           p.rests_until > platform_now() AS rests, p.secret_ciphertext,
           p.previous_secret_ciphertext, p.previous_valid_until > platform_now() AS overlaps
    FROM webhook_endpoints p JOIN webhook_deliveries d
        ON d.tenant_id = p.tenant_id AND d.endpoint_id = p.id
    WHERE p.tenant_id = :tenant AND d.id = :delivery
    """
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("delivery", type_=PG_UUID))
_EVENT = text(
    "SELECT body, occurred_at FROM domain_events WHERE tenant_id = :tenant AND id = :event"
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("event", type_=PG_UUID))
_TOOK_IT = text(
    """
    UPDATE webhook_endpoints SET failures = 0, failing_since = NULL, rests_until = NULL
    WHERE tenant_id = :tenant AND id = :endpoint AND failures > 0
    """
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("endpoint", type_=PG_UUID))
_DID_NOT = text(
    """
    UPDATE webhook_endpoints
    SET failures = failures + 1, failing_since = coalesce(failing_since, platform_now())
    WHERE tenant_id = :tenant AND id = :endpoint AND active
    RETURNING url, failures, platform_now() - failing_since AS failing
    """
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("endpoint", type_=PG_UUID))
_REST = text(
    """
    UPDATE webhook_endpoints SET rests_until = platform_now() + :rest
    WHERE tenant_id = :tenant AND id = :endpoint
    """
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("endpoint", type_=PG_UUID))
_STOP = text(
    """
    UPDATE webhook_endpoints SET active = false, stopped_because = :reason, version = version + 1
    WHERE tenant_id = :tenant AND id = :endpoint
    """
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("endpoint", type_=PG_UUID))


@dataclass(frozen=True, slots=True)
class SqlDeliveryRepository:
    """Keeps the promises of `DeliveryRepository`."""

    database: Database
    keys: KeyRing

    async def begin(self, claim: Claim, told: CallbackSubject) -> Callback | None:
        about = {"tenant": claim.tenant_id, "job": told.job_id, "delivery": told.delivery_id}
        async with Transaction(self.database, claim.tenant_id) as tx:
            if told.job_id is not None:
                made = {"tenant": claim.tenant_id, "job": told.job_id, "id": new_id()}
                await tx.connection.execute(_MAKE, made)
            endpoint = await _endpoint(tx, told)
            if endpoint is not None and not endpoint.active:
                await tx.connection.execute(_GIVE_UP, about | {"error": "It is switched off"})
                await _finish(tx, claim)
                return None
            begun = (await tx.connection.execute(_BEGIN, about)).one_or_none()
            if begun is None:  # it was delivered, or the job wants nobody told
                await _finish(tx, claim)
                return None
            attempt = {"tenant": claim.tenant_id, "id": begun.id, "number": begun.attempts}
            started: datetime = (await tx.connection.execute(_KEEP, attempt)).scalar_one()
            secrets = await self._secrets(tx, endpoint)
            body = await _body(tx, begun)
            await tx.commit()
        return _callback(begun, body, started, secrets)

    async def _secrets(self, tx: Transaction, endpoint: Row[Any] | None) -> list[str]:
        if endpoint is None:
            return await signing_secrets(tx.connection, tx.tenant_id, self.keys)
        cipher = await cipher_of(tx.connection, tx.tenant_id, self.keys)
        return endpoint_secrets(cipher, endpoint)

    async def settle(
        self, claim: Claim, callback: Callback, answered: CallbackResult, *, again: timedelta | None
    ) -> None:
        about = {"tenant": claim.tenant_id, "id": callback.id, "number": callback.number}
        seen = {"status": answered.status, "error": answered.error}
        async with Transaction(self.database, claim.tenant_id) as tx:
            if callback.endpoint_id is not None:  # first, as whoever removes it locks it first
                await _judge(tx, callback.endpoint_id, answered)
            await tx.connection.execute(
                _ENDED, about | seen | {"milliseconds": answered.milliseconds}
            )
            state = "pending" if again else "failed" if answered.error else "delivered"
            changes = {
                "state": state,
                "failed": int(answered.error is not None),
                "round": callback.round,
                "again": again or timedelta(0),
            }
            settled = await tx.connection.execute(_SETTLE, about | seen | changes)
            if again is not None and settled.rowcount:
                # the same row again: its generation rises, so that finishing leaves it planned
                await tx.enqueue(webhook_delivery_task(callback.job_id, callback.id, delay=again))
            tx.finish_with_commit(claim)
            await tx.commit()

    @staticmethod
    async def give_up(tx: Transaction, claim: Claim, code: str) -> None:
        try:
            told = CallbackSubject.by(claim)
        except UnreadableCallbackTask:
            return  # it names nothing, so nothing waits for it
        about = {"tenant": claim.tenant_id, "job": told.job_id, "delivery": told.delivery_id}
        await tx.connection.execute(_GIVE_UP, about | {"error": f"It was given up ({code})"})


async def _finish(tx: Transaction, claim: Claim) -> None:
    if await tx.finish(claim) is Finish.LOST:
        raise ClaimLost
    await tx.commit()


async def _endpoint(tx: Transaction, told: CallbackSubject) -> Row[Any] | None:
    """Whom this delivery is for, if not for a job's address. Raises `Postpone` while it rests."""
    if told.delivery_id is None:
        return None
    names = {"tenant": tx.tenant_id, "delivery": told.delivery_id}
    endpoint = (await tx.connection.execute(_ENDPOINT, names)).one_or_none()
    if endpoint is not None and endpoint.active and endpoint.rests:
        raise Postpone(endpoint.rest)
    return endpoint


async def _body(tx: Transaction, begun: Row[Any]) -> bytes:
    if begun.job_id is not None:
        names = {"tenant": tx.tenant_id, "job": begun.job_id}
        job = (await tx.connection.execute(_JOB, names)).one()
        return callback_body(begun.type, job._asdict())
    if begun.event_id is None:
        return event_body(begun.type, begun.created_at, {"endpoint_id": str(begun.endpoint_id)})
    names = {"tenant": tx.tenant_id, "event": begun.event_id}
    event = (await tx.connection.execute(_EVENT, names)).one()
    return event_body(begun.type, event.occurred_at, event.body)


async def _judge(tx: Transaction, endpoint_id: UUID, answered: CallbackResult) -> None:
    """What an answer means for the endpoint: it is well, is left alone for a while, or has been
    silent for so long that staff are told."""
    about = {"tenant": tx.tenant_id, "endpoint": endpoint_id}
    if answered.error is None:
        await tx.connection.execute(_TOOK_IT, about)
        return
    endpoint = (await tx.connection.execute(_DID_NOT, about)).one_or_none()
    if endpoint is None:
        return
    if answered.status == GONE or endpoint.failing >= DISABLE_AFTER:
        await tx.connection.execute(_STOP, about | {"reason": answered.error})
        await _alert(tx, endpoint_id, endpoint.url, answered.error)
    elif rest := cooldown_after(endpoint.failures):
        await tx.connection.execute(_REST, about | {"rest": rest})


async def _alert(tx: Transaction, endpoint_id: UUID, url: str, reason: str) -> None:
    uow = SqlUnitOfWork.joining(tx)
    at = await uow.now()
    tx.record(
        WebhookEndpointStopped(
            tenant_id=tx.tenant_id, occurred_at=at, endpoint_id=endpoint_id, reason=reason
        )
    )
    draft = TicketDraft(
        subject=f"A webhook is switched off: {url}"[:200],
        description=f"{reason}. Put the receiver right, switch the endpoint on again, and replay"
        " what it has missed.",
        priority=TicketPriority.HIGH,
        source_key=f"webhook endpoint {endpoint_id} {at.isoformat()}",
    )
    await open_ticket(uow, draft, opened_by=PLATFORM)
    await uow.flush()
    log.warning("webhook_endpoint_stopped", endpoint_id=str(endpoint_id), reason=reason)


def webhook_delivery_task(
    job_id: UUID | None, delivery_id: UUID, *, delay: timedelta = timedelta(0)
) -> Task:
    """The work of a delivery, whoever it is for."""
    if job_id is not None:
        return callback_task(job_id, delay=delay)
    return delivery_task(delivery_id, delay=delay)


def _callback(begun: Row[Any], body: bytes, started: datetime, secrets: list[str]) -> Callback:
    return Callback(
        id=UUID(str(begun.id)),
        job_id=begun.job_id and UUID(str(begun.job_id)),
        endpoint_id=begun.endpoint_id and UUID(str(begun.endpoint_id)),
        url=begun.url,
        number=begun.attempts,
        round=begun.round,
        failures=begun.failures,
        timestamp=int(started.timestamp()),
        body=body,
        secrets=secrets,
    )
