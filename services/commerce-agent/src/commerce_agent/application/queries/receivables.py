"""Read model of receivables: what customers still owe, and what couriers have to remit."""

from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class Receivable:
    order_id: OrderId
    number: str
    customer_id: CustomerId
    customer_name: str | None
    customer_phone: str | None
    total: Money
    paid: Money
    due: Money
    due_at: datetime
    """When the order was placed, if a courier holds its money and it never had a due date."""
    is_overdue: bool
    """The day of ``due_at`` is over, and the customer has not paid."""
    held_by_courier: bool
    collect_later: bool
    fulfilment_status: FulfilmentStatus


@dataclass(frozen=True, slots=True, kw_only=True)
class Receivables:
    """One page of the list. The count and the sums cover all pages."""

    page: Page[Receivable]
    count: int
    total: Money
    overdue: Money
    held_by_couriers: Money


class ReceivableQueries(Protocol):
    async def list(
        self,
        tenant_id: TenantId,
        *,
        customer_id: CustomerId | None = None,
        overdue_only: bool = False,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Receivables:
        """List by due date, the earliest first, without tests. Raises `BadCursor`, `BadLimit`."""
        ...
