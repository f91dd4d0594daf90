"""SQL access to the webhook inbox, for the workers that process it."""

import hashlib
from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import select
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.application.ports.inbound import (
    GAP_REPAIR,
    ORIGIN_HEADER,
    InboxState,
    ReceivedEvent,
)
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.infrastructure.persistence.customers.private_contacts import (
    EVER_PRIVATE_IDS_SQL,
    HAD_PRIVATE_CONTACT_SQL,
)
from shared.channels.webhooks import SOURCES
from shared.kernel.ids import ChannelId, InboxId, new_id
from shared.kernel.tasks import Queue, Task
from shared.persistence.driver.prepared import Prepared
from shared.persistence.mapping import from_row
from shared.persistence.metadata import sql_list
from shared.persistence.tables import inbox_events
from shared.persistence.unit_of_work import Transaction

_WAHA = "waha"
INBOX_IS_BEHIND = """
    (SELECT min(e.received_at) IS NOT NULL FROM inbox_events e
     WHERE e.tenant_id = {tenant} AND e.state = 'received')
"""
"""True if the tenant has unprocessed events.

A turn adds this to statements that it sends anyway, and searches the events only if it is true.
``min`` makes the planner use the partial index.
"""
_UNSETTLED = Prepared(
    """
    SELECT source, body FROM (
        SELECT body, source FROM inbox_events WHERE tenant_id = :tenant AND state = 'received'
        ORDER BY received_at LIMIT 1000
    ) AS unsettled
    WHERE source = ANY(CAST(:sources AS text[])) AND EXISTS (
        SELECT FROM customer_aliases a WHERE a.tenant_id = :tenant AND a.customer_id = :customer
        AND position(convert_to(split_part(a.address, '@', 1), 'UTF8') IN unsettled.body) > 0)
    LIMIT 100
    """
)
"""Bodies are not parsed before they are stored, so they are searched for the address's digits."""
_SETTLE = Prepared(
    f"""
    UPDATE inbox_events SET state = :state, reason = :reason, processed_at = platform_now(),
        body = CASE
            WHEN source NOT IN ({sql_list(SOURCES)}) THEN body
            WHEN :state = 'ignored' THEN ''
            WHEN NOT {HAD_PRIVATE_CONTACT_SQL} THEN coalesce(:body, body)
            WHEN :state = 'parked' AND NOT EXISTS (
                SELECT FROM customer_aliases a
                WHERE a.tenant_id = :tenant AND a.customer_id = ANY(ARRAY({EVER_PRIVATE_IDS_SQL}))
                  AND position(convert_to(split_part(a.address, '@', 1), 'UTF8') IN body) > 0
            ) THEN coalesce(:body, body)
            ELSE '' END
    WHERE tenant_id = :tenant AND id = :event AND state = 'received' RETURNING id
    """  # noqa: S608 - constants
)


class SqlInbox:
    """SQL implementation of `Inbox`."""

    def __init__(self, tx: Transaction) -> None:
        self._tx = tx

    async def find(self, inbox_id: InboxId) -> ReceivedEvent | None:
        row = (
            await self._tx.connection.execute(
                select(inbox_events).filter_by(tenant_id=self._tx.tenant_id, id=inbox_id)
            )
        ).one_or_none()
        return None if row is None else to_received_event(row._asdict())

    async def settle(
        self,
        inbox_id: InboxId,
        state: InboxState,
        reason: str | None = None,
        *,
        body: bytes | None = None,
    ) -> bool:
        values = self._outcome(inbox_id, state, reason, body)
        return bool(await _SETTLE.fetch(self._tx.connection, values))

    async def settle_with_commit(
        self, inbox_id: InboxId, state: InboxState, reason: str | None, *, body: bytes | None = None
    ) -> None:
        await _SETTLE.defer(self._tx.connection, self._outcome(inbox_id, state, reason, body))

    def _outcome(
        self, inbox_id: InboxId, state: InboxState, reason: str | None, body: bytes | None
    ) -> dict[str, Any]:
        return {
            "tenant": self._tx.tenant_id,
            "event": inbox_id,
            "state": state.value,
            "reason": reason,
            "body": body,
        }

    async def unsettled_of(self, customer_id: CustomerId) -> Sequence[tuple[str, bytes]]:
        values = {"tenant": self._tx.tenant_id, "customer": customer_id, "sources": SOURCES}
        rows = await _UNSETTLED.fetch(self._tx.connection, values)
        return [(row["source"], row["body"]) for row in rows]

    async def put(self, endpoint_id: ChannelId, body: bytes) -> bool:
        inbox_id = InboxId(new_id())
        result = await self._tx.connection.execute(
            insert(inbox_events)
            .values(
                id=inbox_id,
                tenant_id=self._tx.tenant_id,
                source=_WAHA,
                endpoint_id=endpoint_id,
                body=body,
                body_sha256=hashlib.sha256(body).digest(),
                headers={ORIGIN_HEADER: GAP_REPAIR},
            )
            .on_conflict_do_nothing(
                index_elements=["tenant_id", "source", "endpoint_id", "body_sha256"]
            )
        )
        if result.rowcount != 1:
            return False
        await self._tx.enqueue(inbox_task(inbox_id, _WAHA))
        return True


def to_received_event(row: Mapping[str, Any], *, may_be_private: bool = False) -> ReceivedEvent:
    """Read a row of ``inbox_events``."""
    return from_row(
        ReceivedEvent,
        row,
        is_settled=row["state"] != "received",
        may_be_private=may_be_private,
    )


def inbox_task(inbox_id: InboxId, source: str) -> Task:
    """Build the task that processes an inbox event."""
    return Task(queue=Queue.CRM_TASKS, kind=f"inbox.{source}", key=str(inbox_id))
