"""Read models of orders: lists, timelines and open money questions."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from enum import StrEnum
from typing import Any, Final, Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.payments.held_money import after_held
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.errors import Invalid
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.money import Money

MAX_COUNT: Final = 100
"""Counts stop here, so that they cost the same in a shop of any size."""


class BadPeriod(Invalid):
    code = "bad_period"
    message = "The first day must not be after the last day."


class OrderTab(StrEnum):
    """The order list's groups. Cash, COD and credit orders are to send.

    A debt is unpaid whatever became of its goods, so it can be in two.
    """

    UNPAID = "unpaid"
    TO_SEND = "to_send"
    SENT = "sent"


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderFilter:
    """Filters for a list of orders. Raises `BadPeriod`."""

    statuses: Sequence[OrderStatus] = ()
    first_day: date | None = None
    """With ``last_day``: the days on which the order was placed, in the shop's time zone."""
    last_day: date | None = None
    due_day: date | None = None
    """The day of the due date. Today also matches the orders to send that were due earlier."""
    search: str = ""
    """Part of the order's number, or of the customer's or recipient's name or phone number.

    An amount finds the orders that total or await it.
    """
    number: str | None = None
    tab: OrderTab | None = None
    customer_id: CustomerId | None = None
    include_tests: bool = True
    only_tests: bool = False
    fulfilment_status: FulfilmentStatus | None = None
    payment_method: PaymentMethod | None = None
    awaits_cash: bool = False
    """Only cash and COD orders that are not paid yet."""
    cash_in_statuses: bool = False
    """Let ``statuses`` also match the fulfilment of cash, COD and credit orders.

    `OrderStatus.PAID` then also matches credit orders that wait to be prepared.
    """
    placed_before: datetime | None = None
    include_opening_balances: bool = True
    """`OrderTab.UNPAID` has them in any case."""
    include_debts: bool = True
    recorded_today: bool = False
    """Only the recorded sales that are to be handed over today."""

    def __post_init__(self) -> None:
        if self.first_day and self.last_day and self.first_day > self.last_day:
            raise BadPeriod

    def with_tests_if_searching(self) -> OrderFilter:
        """Let a search by text, number or customer find test orders too."""
        is_search = self.search.strip() or self.number or self.customer_id
        return replace(self, include_tests=True) if is_search else self


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderOverview:
    """An order with its customer and payments."""

    order: Order
    customer_name: str | None
    customer_phone: str | None
    conversation_id: ConversationId | None
    """The chat in which the customer last wrote."""
    payments: Sequence[Payment]
    covered: int = 0
    """The part of its debt that the customer's held money covers, in minor units."""

    @property
    def is_met_by_held(self) -> bool:
        return 0 < self.order.outstanding.amount <= self.covered

    @property
    def to_pay(self) -> Order:
        """The order `after_held`. If that leaves nothing due, further money pays it as it is."""
        shares = {} if self.is_met_by_held else {self.order.id: self.covered}
        return after_held(self.order, shares)

    @property
    def settled_payment(self) -> Payment | None:
        """The payment that paid the order, even if it has been refunded since."""
        with_money = [e for e in self.payments if e.status.has_money and not e.is_advance]
        if not self.order.status.is_paid and self.order.status is not OrderStatus.REFUNDED:
            return None
        return max(with_money, key=lambda each: each.balance.allocated, default=None)

    @property
    def open_payment(self) -> Payment | None:
        """The payment whose link the customer can use."""
        return next(
            (each for each in self.payments if each.status.is_open and each.is_issued), None
        )

    @property
    def received(self) -> Money:
        return self._sum("captured")

    @property
    def refunded(self) -> Money:
        return self._sum("refunded")

    @property
    def unapplied(self) -> Money:
        return self._sum("unapplied")

    @property
    def has_money_to_return(self) -> bool:
        return any(payment.balance.unapplied and not payment.is_kept for payment in self.payments)

    def _sum(self, account: str) -> Money:
        currency = self.order.currency
        balances = (each.balance for each in self.payments if each.balance.currency == currency)
        return Money(sum(getattr(each, account) for each in balances), currency)


@dataclass(frozen=True, slots=True, kw_only=True)
class TimelineEntry:
    """An event of an order or of one of its payments."""

    name: str
    body: Mapping[str, Any]
    occurred_at: datetime
    caller_name: str | None = None


class OrderOverviews(Protocol):
    """Read-only queries that join orders with customers and payments."""

    async def get_many(
        self, tenant_id: TenantId, order_ids: Sequence[OrderId]
    ) -> Mapping[OrderId, OrderOverview]:
        """Return those of the orders that exist."""
        ...

    async def list(
        self, tenant_id: TenantId, which: OrderFilter, *, limit: int = 50, cursor: str | None = None
    ) -> Page[OrderOverview]:
        """List placed orders, the latest first; those to send or of a due day by due date.

        Raises `BadCursor`, `BadLimit`.
        """
        ...

    async def latest_chat(
        self, tenant_id: TenantId, customer_id: CustomerId
    ) -> ConversationId | None:
        """Return the chat in which the customer last wrote, if they have one."""
        ...


class OrderQueries(Protocol):
    """Read-only queries on a tenant's orders. Results are neither locked nor saved back."""

    async def get(self, tenant_id: TenantId, order_id: OrderId) -> Order:
        """Raises `OrderNotFound`."""
        ...

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        status: OrderStatus | None = None,
        customer_id: CustomerId | None = None,
        matching: OrderFilter | None = None,
    ) -> Page[Order]:
        """List orders, newest first. Raises `BadCursor`, `BadLimit`."""
        ...
