"""Port for the restore gap: the time between a backup and its restore, whose data is lost."""

from typing import Protocol

from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.ids import TenantId


class RestoreGap(Protocol):
    async def covers(
        self, tenant_id: TenantId, order_id: OrderId, occasion: NotificationKind
    ) -> bool:
        """Check whether the event may have happened in the gap and is only being caught up with.

        If so, the old installation has probably told the customer already.
        """
        ...
