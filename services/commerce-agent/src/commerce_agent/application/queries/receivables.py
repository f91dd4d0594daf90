"""Read model of receivables: what customers still owe, and what couriers have to remit."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.value_objects.ids import CustomerId, MoneyAccountId, OrderId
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
    """When the order was placed, if it never had a due date."""
    is_overdue: bool
    """The day of ``due_at`` is over, and the customer has not paid."""
    held_by_courier: bool
    courier: str
    """The courier that holds its money; otherwise empty."""
    is_payout_late: bool
    collect_later: bool
    fulfilment_status: FulfilmentStatus
    is_opening_balance: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class CourierDebt:
    account_id: MoneyAccountId
    name: str
    parcels: int
    held: Money
    """Its account's balance, or zero if that is negative."""
    paid_ahead: Money
    """What its payouts have left over."""
    payout_days: int
    due_at: datetime | None
    """When its oldest parcel should be paid out."""
    is_late: bool

    @property
    def has_money_open(self) -> bool:
        return bool(self.held.amount or self.paid_ahead.amount)


@dataclass(frozen=True, slots=True, kw_only=True)
class Receivables:
    """One page of the list. The count and the sums cover all pages."""

    page: Page[Receivable]
    count: int
    total: Money
    overdue: Money
    held_by_couriers: Money
    on_the_road: Money
    """The COD of shipped parcels. It is not in the list or in `total`."""
    couriers: Sequence[CourierDebt]
    """Empty if the list is filtered."""


class ReceivableQueries(Protocol):
    async def list(
        self,
        tenant_id: TenantId,
        *,
        customer_id: CustomerId | None = None,
        overdue_only: bool = False,
        lists_held: bool = False,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Receivables:
        """List by due date, the earliest first, without tests. Raises `BadCursor`, `BadLimit`.

        With ``lists_held``, the page has only what couriers hold. The sums stay the same.
        """
        ...

    async def couriers(self, tenant_id: TenantId) -> Sequence[CourierDebt]:
        """List the couriers that have ever held money of the shop, by name."""
        ...
