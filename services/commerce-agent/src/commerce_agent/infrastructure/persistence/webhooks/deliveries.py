"""SQL storage for outgoing webhook deliveries.

An attempt is recorded before the call. Its result is committed together with the task's claim.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

import structlog
from sqlalchemy import Integer, Row, Text, bindparam, text
from sqlalchemy.dialects.postgresql import UUID as PG_UUID

from commerce_agent.application.ports.webhooks import (
    GONE,
    Callback,
    CallbackResult,
    CallbackSubject,
    UnreadableCallbackTask,
)
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.services.webhooks import callback_body, event_body
from commerce_agent.domain.entities.ticket import PLATFORM, TicketDraft
from commerce_agent.domain.events.webhook_events import WebhookEndpointStopped
from commerce_agent.domain.services.callback_rules import DISABLE_AFTER, cooldown_after
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.webhooks.endpoints import endpoint_secrets
from commerce_agent.infrastructure.persistence.webhooks.secrets import cipher_of, signing_secrets
from shared.jobs import callback_task, delivery_task
from shared.kernel.ids import new_id
from shared.kernel.tasks import Claim, ClaimLost, Finish, Task
from shared.messaging.port import Postpone
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import KeyRing

log = structlog.get_logger()

_IDS = (bindparam("tenant", type_=PG_UUID), bindparam("job", type_=PG_UUID))
_JOB_OR_DELIVERY = (*_IDS, bindparam("delivery", type_=PG_UUID))
_DELIVERY = (bindparam("tenant", type_=PG_UUID), bindparam("id", type_=PG_UUID))

_INSERT_JOB_DELIVERY = text(
    """
    INSERT INTO webhook_deliveries (tenant_id, id, job_id, type, url)
    SELECT j.tenant_id, :id, j.id, 'job.' || lower(j.status), j.callback_url FROM jobs j
    WHERE j.tenant_id = :tenant AND j.id = :job AND j.callback_url IS NOT NULL
      AND j.status IN ('COMPLETED', 'FAILED', 'CANCELLED')
    ON CONFLICT (tenant_id, job_id) DO NOTHING
    """
).bindparams(*_IDS, bindparam("id", type_=PG_UUID))
# A task for a failed delivery is a redriven dead letter and starts a new round. The endpoint's URL
# may have changed since.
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
).bindparams(*_JOB_OR_DELIVERY)
_INSERT_ATTEMPT = text(
    """
    INSERT INTO webhook_attempts (tenant_id, delivery_id, number) VALUES (:tenant, :id, :number)
    RETURNING started_at
    """
).bindparams(*_DELIVERY)
_JOB = text("SELECT * FROM jobs WHERE tenant_id = :tenant AND id = :job").bindparams(*_IDS)
_FINISH_ATTEMPT = text(
    """
    UPDATE webhook_attempts SET milliseconds = :milliseconds, status = :status, error = :error
    WHERE tenant_id = :tenant AND delivery_id = :id AND number = :number
    """
).bindparams(*_DELIVERY, bindparam("status", type_=Integer), bindparam("error", type_=Text))
# A worker whose lease expired may finish while its successor is calling. Only the worker that
# finishes the claim sets the delivery's state.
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
).bindparams(*_JOB_OR_DELIVERY)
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
_RESET_FAILURES = text(
    """
    UPDATE webhook_endpoints SET failures = 0, failing_since = NULL, rests_until = NULL
    WHERE tenant_id = :tenant AND id = :endpoint AND failures > 0
    """
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("endpoint", type_=PG_UUID))
_COUNT_FAILURE = text(
    """
    UPDATE webhook_endpoints
    SET failures = failures + 1, failing_since = coalesce(failing_since, platform_now())
    WHERE tenant_id = :tenant AND id = :endpoint AND active
    RETURNING url, failures, platform_now() - failing_since AS failing
    """
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("endpoint", type_=PG_UUID))
_START_COOLDOWN = text(
    """
    UPDATE webhook_endpoints SET rests_until = platform_now() + :rest
    WHERE tenant_id = :tenant AND id = :endpoint
    """
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("endpoint", type_=PG_UUID))
_DISABLE_ENDPOINT = text(
    """
    UPDATE webhook_endpoints SET active = false, stopped_because = :reason, version = version + 1
    WHERE tenant_id = :tenant AND id = :endpoint
    """
).bindparams(bindparam("tenant", type_=PG_UUID), bindparam("endpoint", type_=PG_UUID))


@dataclass(frozen=True, slots=True)
class SqlDeliveryRepository:
    """SQL implementation of `DeliveryRepository`."""

    database: Database
    keys: KeyRing

    async def begin(self, claim: Claim, subject: CallbackSubject) -> Callback | None:
        params = {"tenant": claim.tenant_id, "job": subject.job_id, "delivery": subject.delivery_id}
        async with Transaction(self.database, claim.tenant_id) as tx:
            if subject.job_id is not None:
                made = {"tenant": claim.tenant_id, "job": subject.job_id, "id": new_id()}
                await tx.connection.execute(_INSERT_JOB_DELIVERY, made)
            endpoint = await _endpoint(tx, subject)
            if endpoint is not None and not endpoint.active:
                await tx.connection.execute(_GIVE_UP, params | {"error": "Endpoint switched off"})
                await _finish(tx, claim)
                return None
            delivery = (await tx.connection.execute(_BEGIN, params)).one_or_none()
            if delivery is None:  # already delivered, or the job has no callback
                await _finish(tx, claim)
                return None
            attempt = {"tenant": claim.tenant_id, "id": delivery.id, "number": delivery.attempts}
            started: datetime = (await tx.connection.execute(_INSERT_ATTEMPT, attempt)).scalar_one()
            secrets = await self._secrets(tx, endpoint)
            body = await _body(tx, delivery)
            await tx.commit()
        return _callback(delivery, body, started, secrets)

    async def _secrets(self, tx: Transaction, endpoint: Row[Any] | None) -> list[str]:
        if endpoint is None:
            return await signing_secrets(tx.connection, tx.tenant_id, self.keys)
        cipher = await cipher_of(tx.connection, tx.tenant_id, self.keys)
        return endpoint_secrets(cipher, endpoint)

    async def settle(
        self, claim: Claim, callback: Callback, answered: CallbackResult, *, again: timedelta | None
    ) -> None:
        params = {"tenant": claim.tenant_id, "id": callback.id, "number": callback.number}
        outcome = {"status": answered.status, "error": answered.error}
        async with Transaction(self.database, claim.tenant_id) as tx:
            # lock order: the endpoint first, as in its deletion
            if callback.endpoint_id is not None:
                await _update_endpoint_health(tx, callback.endpoint_id, answered)
            await tx.connection.execute(
                _FINISH_ATTEMPT, params | outcome | {"milliseconds": answered.milliseconds}
            )
            state = "pending" if again else "failed" if answered.error else "delivered"
            changes = {
                "state": state,
                "failed": int(answered.error is not None),
                "round": callback.round,
                "again": again or timedelta(0),
            }
            settled = await tx.connection.execute(_SETTLE, params | outcome | changes)
            if again is not None and settled.rowcount:
                # enqueuing raises the row's generation, so finishing the claim leaves it scheduled
                await tx.enqueue(webhook_delivery_task(callback.job_id, callback.id, delay=again))
            tx.finish_with_commit(claim)
            await tx.commit()

    @staticmethod
    async def give_up(tx: Transaction, claim: Claim, code: str) -> None:
        try:
            subject = CallbackSubject.by(claim)
        except UnreadableCallbackTask:
            return  # the task names no delivery, so there is nothing to fail
        params = {"tenant": claim.tenant_id, "job": subject.job_id, "delivery": subject.delivery_id}
        await tx.connection.execute(_GIVE_UP, params | {"error": f"It was given up ({code})"})


async def _finish(tx: Transaction, claim: Claim) -> None:
    if await tx.finish(claim) is Finish.LOST:
        raise ClaimLost
    await tx.commit()


async def _endpoint(tx: Transaction, subject: CallbackSubject) -> Row[Any] | None:
    """Load the delivery's endpoint, if it has one. Raises `Postpone` during its cooldown."""
    if subject.delivery_id is None:
        return None
    params = {"tenant": tx.tenant_id, "delivery": subject.delivery_id}
    endpoint = (await tx.connection.execute(_ENDPOINT, params)).one_or_none()
    if endpoint is not None and endpoint.active and endpoint.rests:
        raise Postpone(endpoint.rest)
    return endpoint


async def _body(tx: Transaction, delivery: Row[Any]) -> bytes:
    if delivery.job_id is not None:
        params = {"tenant": tx.tenant_id, "job": delivery.job_id}
        job = (await tx.connection.execute(_JOB, params)).one()
        return callback_body(delivery.type, job._asdict())
    if delivery.event_id is None:
        return event_body(
            delivery.type, delivery.created_at, {"endpoint_id": str(delivery.endpoint_id)}
        )
    params = {"tenant": tx.tenant_id, "event": delivery.event_id}
    event = (await tx.connection.execute(_EVENT, params)).one()
    # An order's old and new values hold addresses, which an erasure could not take back.
    body = {name: value for name, value in event.body.items() if name != "changes"}
    return event_body(delivery.type, event.occurred_at, body)


async def _update_endpoint_health(
    tx: Transaction, endpoint_id: UUID, result: CallbackResult
) -> None:
    """Update an endpoint's health: reset it, start a cooldown, or disable it and alert staff."""
    params = {"tenant": tx.tenant_id, "endpoint": endpoint_id}
    if result.error is None:
        await tx.connection.execute(_RESET_FAILURES, params)
        return
    endpoint = (await tx.connection.execute(_COUNT_FAILURE, params)).one_or_none()
    if endpoint is None:
        return
    if result.status == GONE or endpoint.failing >= DISABLE_AFTER:
        await tx.connection.execute(_DISABLE_ENDPOINT, params | {"reason": result.error})
        await _alert(tx, endpoint_id, endpoint.url, result.error)
    elif cooldown := cooldown_after(endpoint.failures):
        await tx.connection.execute(_START_COOLDOWN, params | {"rest": cooldown})


async def _alert(tx: Transaction, endpoint_id: UUID, url: str, reason: str) -> None:
    uow = SqlUnitOfWork.joining(tx)
    at = await uow.now()
    tx.record(
        WebhookEndpointStopped(
            tenant_id=tx.tenant_id, occurred_at=at, endpoint_id=endpoint_id, reason=reason
        )
    )
    draft = TicketDraft.of_system(
        SystemText("webhook_stopped", {"url": url[:170], "detail": reason}),
        priority=TicketPriority.HIGH,
        source_key=f"webhook endpoint {endpoint_id} {at.isoformat()}",
    )
    await open_ticket(uow, draft, opened_by=PLATFORM)
    await uow.flush()
    log.warning("webhook_endpoint_stopped", endpoint_id=str(endpoint_id), reason=reason)


def webhook_delivery_task(
    job_id: UUID | None, delivery_id: UUID, *, delay: timedelta = timedelta(0)
) -> Task:
    """Build the task that sends a delivery, for a job callback or an endpoint."""
    if job_id is not None:
        return callback_task(job_id, delay=delay)
    return delivery_task(delivery_id, delay=delay)


def _callback(delivery: Row[Any], body: bytes, started: datetime, secrets: list[str]) -> Callback:
    return Callback(
        id=UUID(str(delivery.id)),
        job_id=delivery.job_id and UUID(str(delivery.job_id)),
        endpoint_id=delivery.endpoint_id and UUID(str(delivery.endpoint_id)),
        url=delivery.url,
        number=delivery.attempts,
        round=delivery.round,
        failures=delivery.failures,
        timestamp=int(started.timestamp()),
        body=body,
        secrets=secrets,
    )
