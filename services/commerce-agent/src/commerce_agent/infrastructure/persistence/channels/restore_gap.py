"""Detect order changes that happened between a backup and its restore."""

from dataclasses import dataclass
from typing import Final

from sqlalchemy import text

from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_HOLD_ENDED = text(
    """
    SELECT EXISTS (
        SELECT FROM orders o JOIN channels c ON c.tenant_id = o.tenant_id
        WHERE o.tenant_id = :tenant AND o.id = :order AND o.expires_at < c.restored_at)
    """
)
# After a restore every payment is checked with its provider. A change from that first check is old.
_MONEY_MOVED = text(
    """
    SELECT EXISTS (
        SELECT FROM payments p JOIN channels c ON c.tenant_id = p.tenant_id
        WHERE p.tenant_id = :tenant AND p.order_id = :order
          AND p.created_at < c.restored_at AND p.status_at > c.restored_at
          AND p.status_at <= (SELECT min(e.created_at) FROM payment_events e
                              WHERE e.tenant_id = p.tenant_id AND e.payment_id = p.id
                                AND e.asked_at > c.restored_at))
    """
)
_QUERIES: Final = {
    NotificationKind.EXPIRED: _HOLD_ENDED,
    NotificationKind.CANCELLED: _HOLD_ENDED,
    NotificationKind.PAID: _MONEY_MOVED,
    NotificationKind.UNMATCHED: _MONEY_MOVED,
    NotificationKind.REFUNDED: _MONEY_MOVED,
}


@dataclass(frozen=True, slots=True)
class SqlRestoreGap:
    """Implements `RestoreGap`."""

    database: Database

    async def covers(
        self, tenant_id: TenantId, order_id: OrderId, occasion: NotificationKind
    ) -> bool:
        query = _QUERIES.get(occasion)
        if query is None:
            return False
        async with Transaction(self.database, tenant_id) as tx:
            found = await tx.connection.execute(query, {"tenant": tenant_id, "order": order_id})
            return bool(found.scalar_one())
