"""SQL storage for webhook endpoints, and the fan-out of events into deliveries."""

from collections.abc import Sequence
from dataclasses import dataclass, fields
from datetime import datetime
from typing import Any, Final
from uuid import UUID

from sqlalchemy import Row, delete, func, insert, select, text, update
from sqlalchemy.dialects.postgresql import UUID as PG_UUID
from sqlalchemy.sql.expression import bindparam

from commerce_agent.application.ports.webhooks import (
    ROTATION_OVERLAP,
    BadWebhookUrl,
    EndpointChanges,
    EndpointRow,
    TooManyEndpoints,
    WebhookEndpointNotFound,
)
from commerce_agent.application.queries.webhook_delivery_queries import DeliveryRow
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.event_names import parse_event_filter
from commerce_agent.infrastructure.persistence.tables import webhook_deliveries, webhook_endpoints
from commerce_agent.infrastructure.persistence.webhooks.secrets import cipher_of
from shared.jobs import delivery_task, dispatch_events_task
from shared.kernel.ids import TenantId, new_id
from shared.kernel.tasks import Claim
from shared.persistence.database import Database
from shared.persistence.metadata import NOW
from shared.persistence.unit_of_work import Transaction
from shared.security.addresses import AllowedHosts, is_plain_url
from shared.security.crypto import KeyRing, TenantCipher
from shared.security.signatures import new_standard_secret

TABLE: Final = "webhook_endpoints"
SECRET: Final = "secret_ciphertext"  # noqa: S105 - a column's name
PREVIOUS: Final = "previous_secret_ciphertext"
_MAX_ENDPOINTS: Final = 20
_EVENT_BATCH_SIZE: Final = 500
"""Events read per transaction."""
_MAX_REPLAYED: Final = 1000
REPLAYED = {
    "state": "pending",
    "round": webhook_deliveries.c.round + 1,
    "failures": 0,
    "next_at": NOW,
    "finished_at": None,
}
"""The columns of a delivery that starts its retry schedule again."""
_ENDPOINT_COLUMNS = [webhook_endpoints.c[each.name] for each in fields(EndpointRow)]
_DELIVERY_COLUMNS = [webhook_deliveries.c[each.name] for each in fields(DeliveryRow)]

# No new event can appear below the oldest running transaction, so events are read up to there.
_HORIZON = "pg_snapshot_xmin(pg_current_snapshot())"
_CREATE = text(
    f"""
    INSERT INTO webhook_endpoints (tenant_id, id, url, description, events, secret_ciphertext,
                                   seen_tx, seen_id, asked_tx, asked_id)
    SELECT :tenant, :id, :url, :description, :events, :secret, {_HORIZON}, :nothing,
           {_HORIZON}, :nothing
    """
).bindparams(bindparam("id", type_=PG_UUID), bindparam("nothing", type_=PG_UUID))
_RESET_CURSOR = text(
    f"""
    UPDATE webhook_endpoints
    SET seen_tx = {_HORIZON}, seen_id = :nothing, failures = 0, failing_since = NULL,
        rests_until = NULL, stopped_because = NULL
    WHERE tenant_id = :tenant AND id = :id
    """  # noqa: S608 - only our own expression is put in
).bindparams(bindparam("id", type_=PG_UUID), bindparam("nothing", type_=PG_UUID))
_NEW_EVENTS = text(
    f"""
    SELECT e.id, CAST(e.tx AS text) AS tx, e.name,
           ARRAY['*', e.name, split_part(e.name, '.', 1) || '.*'] && p.events AS wanted
    FROM webhook_endpoints p JOIN domain_events e
        ON e.tenant_id = p.tenant_id AND (e.tx, e.id) > (p.seen_tx, p.seen_id)
    WHERE p.tenant_id = :tenant AND p.id = :id AND e.tx < {_HORIZON}
    ORDER BY e.tx, e.id LIMIT :max_rows
    """  # noqa: S608 - only our own expression is put in
).bindparams(bindparam("id", type_=PG_UUID))
_MISSED = text(
    """
    SELECT e.id, e.name FROM webhook_endpoints p JOIN domain_events e
        ON e.tenant_id = p.tenant_id AND (e.tx, e.id) <= (p.seen_tx, p.seen_id)
    WHERE p.tenant_id = :tenant AND p.id = :id AND e.id >= :first
      AND (p.removed_event_id IS NULL OR e.id > p.removed_event_id)
      AND ARRAY['*', e.name, split_part(e.name, '.', 1) || '.*'] && p.events
      AND NOT EXISTS (SELECT FROM webhook_deliveries d WHERE d.tenant_id = p.tenant_id
                      AND d.endpoint_id = p.id AND d.event_id = e.id)
    ORDER BY e.tx, e.id LIMIT :max_rows
    """
).bindparams(bindparam("id", type_=PG_UUID), bindparam("first", type_=PG_UUID))
_ADVANCE_CURSOR = text(
    """
    UPDATE webhook_endpoints SET seen_tx = CAST(CAST(:tx AS text) AS xid8), seen_id = :event
    WHERE tenant_id = :tenant AND id = :id
    """
).bindparams(bindparam("id", type_=PG_UUID), bindparam("event", type_=PG_UUID))


@dataclass(frozen=True, slots=True)
class SqlWebhookEndpoints:
    """One tenant's endpoints, each method in a transaction of its own."""

    database: Database
    keys: KeyRing
    hosts: AllowedHosts | None = None
    """If set, a URL that can never be called is rejected when it is saved."""

    async def list(self, tenant_id: TenantId) -> Sequence[EndpointRow]:
        """List all endpoints, oldest first."""
        query = (
            select(*_ENDPOINT_COLUMNS)
            .where(webhook_endpoints.c.tenant_id == tenant_id)
            .order_by(webhook_endpoints.c.id)
        )
        async with Transaction(self.database, tenant_id) as tx:
            return [EndpointRow(**row._mapping) for row in await tx.connection.execute(query)]

    async def get(self, tenant_id: TenantId, endpoint_id: UUID) -> EndpointRow:
        """Raises `WebhookEndpointNotFound`."""
        async with Transaction(self.database, tenant_id) as tx:
            return await _read(tx, endpoint_id)

    async def create(
        self, tenant_id: TenantId, *, url: str, events: Sequence[str], description: str = ""
    ) -> tuple[str, EndpointRow]:
        """Subscribe a URL to future events. The secret is returned only this once.

        Raises:
            BadWebhookUrl, UnknownEvent: nothing is created.
            TooManyEndpoints: the shop has reached the limit.
        """
        endpoint_id = new_id()
        secret = new_standard_secret()
        values = {
            "tenant": tenant_id,
            "id": endpoint_id,
            "url": _validate_url(url, self.hosts),
            "description": description,
            "events": parse_event_filter([*events]),
            "nothing": UUID(int=0),
        }
        async with Transaction(self.database, tenant_id) as tx:
            cipher = await cipher_of(tx.connection, tenant_id, self.keys)
            others = select(webhook_endpoints.c.id).filter_by(tenant_id=tenant_id)
            if len((await tx.connection.execute(others)).all()) >= _MAX_ENDPOINTS:
                raise TooManyEndpoints
            ciphertext = cipher.encrypt(secret, table=TABLE, column=SECRET, row=endpoint_id)
            await tx.connection.execute(_CREATE, values | {"secret": ciphertext})
            endpoint = await _read(tx, endpoint_id)
            await tx.commit()
        return secret, endpoint

    async def change(
        self,
        tenant_id: TenantId,
        endpoint_id: UUID,
        changes: EndpointChanges,
        *,
        expected_version: int | None = None,
    ) -> EndpointRow:
        """Update an endpoint. Re-enabling it clears its failures, and it receives only new events.

        Raises:
            WebhookEndpointNotFound, VersionConflict, BadWebhookUrl, UnknownEvent: nothing changed.
        """
        wanted = {
            "url": None if changes.url is None else _validate_url(changes.url, self.hosts),
            "description": changes.description,
            "events": None if changes.events is None else parse_event_filter([*changes.events]),
            "active": changes.active,
        }
        async with Transaction(self.database, tenant_id) as tx:
            before = await _read(tx, endpoint_id, lock=True)
            expect_version(before.version, expected_version)
            if changes.active and not before.active:
                params = {"tenant": tenant_id, "id": endpoint_id, "nothing": UUID(int=0)}
                await tx.connection.execute(_RESET_CURSOR, params)
            given: dict[str, Any] = {n: value for n, value in wanted.items() if value is not None}
            if given.keys() & {"events", "active"}:
                given["asked_tx"] = webhook_endpoints.c.seen_tx
                given["asked_id"] = webhook_endpoints.c.seen_id
            await tx.connection.execute(
                _update_endpoint(tx, endpoint_id).values(
                    **given, version=webhook_endpoints.c.version + 1
                )
            )
            endpoint = await _read(tx, endpoint_id)
            await tx.commit()
        return endpoint

    async def remove(self, tenant_id: TenantId, endpoint_id: UUID) -> None:
        """Delete an endpoint with its delivery log. Raises `WebhookEndpointNotFound`."""
        async with Transaction(self.database, tenant_id) as tx:
            await _read(tx, endpoint_id, lock=True)
            await tx.connection.execute(
                delete(webhook_endpoints).filter_by(tenant_id=tenant_id, id=endpoint_id)
            )
            await tx.commit()

    async def rotate_secret(
        self, tenant_id: TenantId, endpoint_id: UUID
    ) -> tuple[str, EndpointRow]:
        """Create a new secret, returned only this once. The old one also signs for a day."""
        secret = new_standard_secret()
        async with Transaction(self.database, tenant_id) as tx:
            await _read(tx, endpoint_id, lock=True)
            cipher = await cipher_of(tx.connection, tenant_id, self.keys)
            known = select(webhook_endpoints.c.secret_ciphertext).filter_by(
                tenant_id=tenant_id, id=endpoint_id
            )
            ciphertext = (await tx.connection.execute(known)).scalar_one()
            current = cipher.decrypt(ciphertext, table=TABLE, column=SECRET, row=endpoint_id)
            await tx.connection.execute(
                _update_endpoint(tx, endpoint_id).values(
                    secret_ciphertext=cipher.encrypt(
                        secret, table=TABLE, column=SECRET, row=endpoint_id
                    ),
                    previous_secret_ciphertext=cipher.encrypt(
                        current, table=TABLE, column=PREVIOUS, row=endpoint_id
                    ),
                    previous_valid_until=func.platform_now() + ROTATION_OVERLAP,
                )
            )
            endpoint = await _read(tx, endpoint_id)
            await tx.commit()
        return secret, endpoint

    async def ping(self, tenant_id: TenantId, endpoint_id: UUID) -> DeliveryRow:
        """Send the endpoint a ``webhook.ping``. Raises `WebhookEndpointNotFound`."""
        async with Transaction(self.database, tenant_id) as tx:
            endpoint = await _read(tx, endpoint_id)
            inserted = await tx.connection.execute(
                insert(webhook_deliveries)
                .values(
                    tenant_id=tenant_id,
                    id=new_id(),
                    endpoint_id=endpoint_id,
                    type="webhook.ping",
                    url=endpoint.url,
                )
                .returning(*_DELIVERY_COLUMNS)
            )
            delivery = DeliveryRow(**inserted.one()._mapping)
            await tx.enqueue(delivery_task(delivery.id))
            await tx.commit()
        return delivery

    async def replay_failed(
        self, tenant_id: TenantId, endpoint_id: UUID, *, since: datetime
    ) -> int:
        """Resend failed deliveries, and events missed while disabled, since ``since``.

        At most 1,000 of each are queued, oldest first. Returns their number.

        Raises:
            WebhookEndpointNotFound: there is no such endpoint.
        """
        failed = (
            select(webhook_deliveries.c.id)
            .filter_by(tenant_id=tenant_id, endpoint_id=endpoint_id, state="failed")
            .where(webhook_deliveries.c.id >= _first_id(since))
            .order_by(webhook_deliveries.c.id)
            .limit(_MAX_REPLAYED)
        )
        replay = (
            update(webhook_deliveries)
            .where(webhook_deliveries.c.tenant_id == tenant_id, webhook_deliveries.c.id.in_(failed))
            .values(REPLAYED)
            .returning(webhook_deliveries.c.id)
        )
        async with Transaction(self.database, tenant_id) as tx:
            endpoint = await _read(tx, endpoint_id, lock=True)
            due = (await tx.connection.execute(replay)).scalars().all()
            for delivery_id in sorted(due):
                await tx.enqueue(delivery_task(delivery_id))
            params = {"tenant": tenant_id, "id": endpoint_id, "max_rows": _MAX_REPLAYED}
            missed = await tx.connection.execute(_MISSED, params | {"first": _first_id(since)})
            missed_events = missed.all()
            await _create_deliveries(tx, endpoint_id, endpoint.url, missed_events)
            await tx.commit()
        return len(due) + len(missed_events)


@dataclass(frozen=True, slots=True)
class SqlEventFanOut:
    """Handles ``webhook.news`` tasks: turns an endpoint's new events into deliveries.

    The deliveries and the endpoint's cursor are written in one transaction.
    """

    database: Database

    async def handle(self, claim: Claim) -> None:
        endpoint_id = UUID(claim.key)
        params = {"tenant": claim.tenant_id, "id": endpoint_id}
        async with Transaction(self.database, claim.tenant_id) as tx:
            endpoint = (
                await tx.connection.execute(
                    select(webhook_endpoints.c.url)
                    .filter_by(tenant_id=claim.tenant_id, id=endpoint_id, active=True)
                    .with_for_update()
                )
            ).one_or_none()
            if endpoint is not None:
                events = (
                    await tx.connection.execute(
                        _NEW_EVENTS, params | {"max_rows": _EVENT_BATCH_SIZE}
                    )
                ).all()
                await _create_deliveries(
                    tx, endpoint_id, endpoint.url, [e for e in events if e.wanted]
                )
                if events:
                    cursor = {"tx": events[-1].tx, "event": events[-1].id}
                    await tx.connection.execute(_ADVANCE_CURSOR, params | cursor)
                if len(events) == _EVENT_BATCH_SIZE:
                    await tx.enqueue(dispatch_events_task(endpoint_id))
            tx.finish_with_commit(claim)
            await tx.commit()


async def _create_deliveries(
    tx: Transaction, endpoint_id: UUID, url: str, events: Sequence[Row[Any]]
) -> None:
    """Create a delivery and its task for each event."""
    if not events:
        return
    deliveries = [
        {
            "tenant_id": tx.tenant_id,
            "id": new_id(),
            "endpoint_id": endpoint_id,
            "event_id": event.id,
            "type": event.name,
            "url": url,
        }
        for event in events
    ]
    await tx.connection.execute(insert(webhook_deliveries), deliveries)
    for delivery in deliveries:
        await tx.enqueue(delivery_task(delivery["id"]))


def _first_id(at: datetime) -> UUID:
    """Return the smallest UUIDv7 for a time, since ids start with their millisecond timestamp."""
    return UUID(int=max(0, int(at.timestamp() * 1000)) << 80)


def endpoint_secrets(cipher: TenantCipher, row: Row[Any]) -> list[str]:
    """Return the secrets that currently sign an endpoint's deliveries, newest first."""
    found = [cipher.decrypt(row.secret_ciphertext, table=TABLE, column=SECRET, row=row.id)]
    if row.overlaps:
        ciphertext = row.previous_secret_ciphertext
        found.append(cipher.decrypt(ciphertext, table=TABLE, column=PREVIOUS, row=row.id))
    return found


async def _read(tx: Transaction, endpoint_id: UUID, *, lock: bool = False) -> EndpointRow:
    query = select(*_ENDPOINT_COLUMNS).filter_by(tenant_id=tx.tenant_id, id=endpoint_id)
    row = (await tx.connection.execute(query.with_for_update() if lock else query)).one_or_none()
    if row is None:
        raise WebhookEndpointNotFound
    return EndpointRow(**row._mapping)


def _update_endpoint(tx: Transaction, endpoint_id: UUID) -> Any:
    return update(webhook_endpoints).filter_by(tenant_id=tx.tenant_id, id=endpoint_id)


def _validate_url(url: str, hosts: AllowedHosts | None) -> str:
    """Validate a webhook URL. Host names are checked on each call, because DNS can change."""
    if not is_plain_url(url):
        raise BadWebhookUrl
    if hosts and (reason := hosts.rejection_reason(url)):
        raise BadWebhookUrl(reason)
    return url
