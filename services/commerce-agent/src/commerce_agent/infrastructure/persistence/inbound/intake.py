"""SQL for the reads that precede storing a webhook."""

from collections.abc import Sequence
from dataclasses import KW_ONLY, dataclass
from typing import Any, Final

from sqlalchemy import Table
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.inbound import IncomingChat, ReceivedEvent
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.infrastructure.persistence.channels.repository import SqlChannelRepository
from commerce_agent.infrastructure.persistence.conversations.repository import (
    SqlConversationRepository,
)
from commerce_agent.infrastructure.persistence.customers.private_contacts import (
    HAD_PRIVATE_CONTACT_SQL,
)
from commerce_agent.infrastructure.persistence.customers.repository import (
    SqlCustomerRepository,
    address_lock_names,
)
from commerce_agent.infrastructure.persistence.inbound.events import to_received_event
from commerce_agent.infrastructure.persistence.inbound.out_of_order_events import message_lock_name
from commerce_agent.infrastructure.persistence.tables import conversations, customers
from shared.kernel.ids import ChannelId, InboxId, TenantId
from shared.persistence.driver.prepared import Prepared, Record
from shared.persistence.locks import lock_names
from shared.persistence.tables import channels, inbox_events


class _Columns:
    """One table's columns in a joined row, where ``start`` is the position of the first."""

    def __init__(self, table: Table, alias: str, *, start: int = 0) -> None:
        self._names = table.c.keys()
        self._start = start
        self.end = start + len(self._names)
        self.sql = ", ".join(f"{alias}.{name}" for name in self._names)

    def read(self, row: Record) -> dict[str, Any] | None:
        """Return the values by name, or ``None`` if an outer join found no row."""
        values = dict(zip(self._names, row[self._start : self.end], strict=True))
        return None if values["id"] is None else values


_EVENT: Final = _Columns(inbox_events, "e")
_CHANNEL: Final = _Columns(channels, "c", start=_EVENT.end)
_FIND_EVENT: Final = Prepared(
    f"""
    SELECT {_EVENT.sql}, {_CHANNEL.sql}, {HAD_PRIVATE_CONTACT_SQL} AS may_be_private
    FROM inbox_events e
    LEFT JOIN channels c ON c.tenant_id = e.tenant_id AND c.id = e.endpoint_id
    WHERE e.tenant_id = :tenant AND e.id = :event
    """  # noqa: S608 - our own column names
)

_CUSTOMER: Final = _Columns(customers, "p")
_CONVERSATION: Final = _Columns(conversations, "c", start=_CUSTOMER.end)
# The lateral subqueries keep a plan that was made for an empty shop from reading all of its rows.
# The array is hidden from the planner, which would otherwise plan anew for each length.
_READ_CHAT: Final = Prepared(
    f"""
    WITH owners AS MATERIALIZED (
        SELECT DISTINCT a.customer_id AS id
        FROM unnest((SELECT CAST(:addresses AS text[]))) AS given (address), LATERAL (
            SELECT customer_id FROM customer_aliases
            WHERE tenant_id = :tenant AND address = given.address OFFSET 0) a
    )
    SELECT {_CUSTOMER.sql}, {_CONVERSATION.sql}, platform_now() AS now,
           ARRAY(SELECT address FROM customer_aliases WHERE tenant_id = :tenant
                 AND customer_id = p.id ORDER BY created_at, address) AS addresses,
           (SELECT language FROM tenants WHERE id = :tenant) AS shop_language,
           EXISTS (SELECT FROM messages WHERE tenant_id = :tenant AND channel_id = :channel
                   AND direction = 'in' AND kind = 'message'
                   AND native_id = :native) AS is_known_id,
           EXISTS (SELECT FROM early_events WHERE tenant_id = :tenant AND channel_id = :channel
                   AND native_id = :native) AS has_early_events
    FROM (VALUES (1)) one LEFT JOIN owners ON true
    LEFT JOIN LATERAL (
        SELECT * FROM customers WHERE tenant_id = :tenant AND id = owners.id OFFSET 0) p ON true
    LEFT JOIN LATERAL (
        SELECT * FROM conversations
        WHERE tenant_id = :tenant AND channel_id = :channel AND customer_id = p.id
          AND (SELECT count(*) FROM owners) = 1
        FOR NO KEY UPDATE) c ON true
    ORDER BY p.id
    """  # noqa: S608 - constants
)


@dataclass(eq=False, repr=False)
class SqlIntake:
    """SQL implementation of `Intake`."""

    connection: AsyncConnection
    tenant_id: TenantId
    _: KW_ONLY
    channels: SqlChannelRepository
    customers: SqlCustomerRepository
    conversations: SqlConversationRepository

    async def find_event(self, inbox_id: InboxId) -> ReceivedEvent | None:
        for row in await self._fetch(_FIND_EVENT, event=inbox_id):
            if channel := _CHANNEL.read(row):
                self.channels.track(channel)
            if event := _EVENT.read(row):
                return to_received_event(event, may_be_private=row["may_be_private"])
        return None

    async def lock_chat(
        self, channel_id: ChannelId, addresses: tuple[str, ...], native_id: str
    ) -> IncomingChat:
        # A statement of its own: the next one then sees what the locks' last holders committed.
        await lock_names(
            self.connection,
            message_lock_name(channel_id, native_id),
            *address_lock_names(self.tenant_id, addresses),
        )
        rows = await self._fetch(
            _READ_CHAT, channel=channel_id, addresses=list(addresses), native=native_id
        )
        conversation = _CONVERSATION.read(rows[0])
        return IncomingChat(
            now=rows[0]["now"],
            shop_language=Language(rows[0]["shop_language"]),
            is_known_id=rows[0]["is_known_id"],
            has_early_events=rows[0]["has_early_events"],
            customers=tuple(
                self.customers.track(customer | {"addresses": row["addresses"]})
                for row in rows
                if (customer := _CUSTOMER.read(row))
            ),
            conversation=self.conversations.track(conversation) if conversation else None,
        )

    async def _fetch(self, statement: Prepared, **values: Any) -> Sequence[Record]:
        return await statement.fetch(self.connection, {"tenant": self.tenant_id, **values})
