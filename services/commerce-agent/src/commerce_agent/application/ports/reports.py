"""Port for the stored totals that reports are made from."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from enum import StrEnum
from typing import Final, NamedTuple, Protocol
from uuid import UUID

from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.reports.period import Period
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.money import Money

RESPONSE_LIMITS_SECONDS: Final = (60, 300, 3600)
"""The upper limits of the response time classes. A last class holds everything slower."""


class Metric(StrEnum):
    """A sum that is stored for each day and key."""

    ORDERS_PLACED = "orders_placed"
    ORDERS_PAID = "orders_paid"
    SALES = "sales"
    """Minor units, by currency."""
    REFUNDS = "refunds"
    """Minor units, by currency."""
    REVERSALS = "reversals"
    """Minor units, by currency."""
    TAKEN_OFF = "taken_off"
    """Minor units that left an order and became unapplied, by currency."""
    UNAPPLIED = "unapplied"
    """The change in unapplied money: minor units, by currency."""
    ORDER_TOTALS = "order_totals"
    """Minor units of paid orders, by currency."""
    OPENING_BALANCES = "opening_balances"
    """The part of `UNAPPLIED` that paid opening balances."""
    KEPT_DEPOSITS = "kept_deposits"
    """Minor units that stayed on cancelled orders, by currency."""
    WRITE_OFFS = "write_offs"
    """Minor units of paid orders, by `WriteOffKind`."""
    CHARGES = "charges"
    """Minor units of paid orders, by charge kind, ``subtotal`` and ``included <kind>``."""
    REFUNDED_TAX = "refunded_tax"
    """Minor units."""
    METHOD_ORDERS = "method_orders"
    """Paid orders, by payment method."""
    METHOD_SALES = "method_sales"
    """Minor units, by payment method."""
    VOUCHER_ORDERS = "voucher_orders"
    """Paid orders, by voucher code."""
    VOUCHER_DISCOUNTS = "voucher_discounts"
    """Minor units, by voucher code."""
    VOUCHER_SALES = "voucher_sales"
    """Minor units, by voucher code."""
    PRODUCT_UNITS = "product_units"
    """By product id."""
    PRODUCT_SALES = "product_sales"
    """Minor units, by product id."""
    UNITS_BACK = "units_back"
    """Units that were sold and have left `PRODUCT_UNITS` because they came back, by product id."""
    VARIANT_UNITS = "variant_units"
    """By variant id."""
    VARIANT_SALES = "variant_sales"
    """Minor units, by variant id."""
    PROFIT = "profit"
    """Minor units: the ``sales`` of items with a cost, that ``cost``, and ``uncosted`` sales. For
    the net profit also ``refunds`` without tax, ``lost`` goods and ``fees_on_deposits``."""
    EXPENSES = "expenses"
    """Minor units, by currency. They come from `ReportTotals.expenses_by_day`."""
    STOCK_LOSSES = "stock_losses"
    """Minor units. This and the next two come from `ReportTotals.gains_and_losses_by_day`."""
    OTHER_INCOME = "other_income"
    LATE_EXPENSES = "late_expenses"
    """Expenses on the day they were paid, less the same on the day they were recorded."""
    FUNNEL = "funnel"
    """Chats, by the stage they reached: ``chats``, ``started``, ``placed``, ``paid``."""
    OUTCOMES = "outcomes"
    """Chats, by who dealt with them: ``ai``, ``staff``, ``unanswered``."""
    RESPONSES = "responses"
    """First responses, by responder and class: ``ai 0``, ``staff 3``."""
    RESPONSE_TIME = "response_time"
    """Milliseconds until the first response, by responder."""
    HAND_OVERS = "hand_overs"
    """By reason."""
    MISSED_SEARCHES = "missed_searches"
    """By query."""
    AI_COST = "ai_cost"
    """Billionths of a US dollar. This and the next two come from `ReportTotals.usage_by_day`."""
    PLATFORM_AI_COST = "platform_ai_cost"
    """The part on the operator's models, always with LLM jobs."""
    UNPRICED_CALLS = "unpriced_calls"
    """Calls of a real model that used tokens and had no cost."""
    CHARGED_MESSAGES = "charged_messages"
    """By Meta's category. This and the next two come from `ReportTotals.messages_by_day`."""
    FREE_MESSAGES = "free_messages"
    UNPRICED_MESSAGES = "unpriced_messages"
    FOLLOW_UPS = "follow_ups"
    """Follow-ups that were sent, by kind."""
    RECOVERED_ORDERS = "recovered_orders"
    RECOVERED_SALES = "recovered_sales"
    """Minor units, by currency."""
    RATINGS = "ratings"
    """By score."""
    RETURNED_PRODUCTS = "returned_products"
    """Units, by product id."""
    RETURNED_VARIANTS = "returned_variants"
    """Units, by ``<product id> <variant id> <reason>``."""
    RETURN_REASONS = "return_reasons"
    """Units, by reason."""


class DayTotal(NamedTuple):
    day: date
    metric: str
    key: str
    value: int


class AxisTotal(NamedTuple):
    axis: str
    value: str
    units: Decimal
    sales: int


class UnpaidStage(StrEnum):
    DELIVERED = "delivered"
    SHIPPED = "shipped"
    PAID_BEFORE = "paid_before"
    """Still in the shop, and part-paid again after it was paid in full."""


class UnpaidTotal(NamedTuple):
    stage: str
    orders: int
    sales: int
    profit: int


@dataclass(frozen=True, slots=True)
class LostSale:
    conversation_id: ConversationId
    day: date
    reason: str
    item: str
    basket_value: Money
    was_ai_only: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class LostTotal:
    """The lost sales of one reason."""

    reason: str
    chats: int
    basket: int
    items: dict[str, int]
    """The chats of the most frequent items."""
    latest: tuple[LostSale, ...]


class OrderFigure(NamedTuple):
    at: datetime
    metric: str
    key: str
    value: int


class OrderBooks(Protocol):
    """Reads the report figures of single orders."""

    async def booked(self, tenant_id: TenantId, period: Period, zone: str) -> Sequence[OrderId]:
        """List the orders with an entry in the period, newest first."""
        ...

    async def figures(
        self, tenant_id: TenantId, order_ids: Sequence[OrderId]
    ) -> Mapping[OrderId, Sequence[OrderFigure]]:
        """Return the figures of each order, oldest first."""
        ...


class ReportTotals(Protocol):
    """A shop's totals by day, in its time zone. Zero totals are left out."""

    async def refresh(self, tenant_id: TenantId, *, seconds: float) -> bool:
        """Bring the totals up to date. Returns ``False`` if work was left after ``seconds``."""
        ...

    async def by_day(
        self, tenant_id: TenantId, metrics: Sequence[Metric], period: Period
    ) -> Sequence[DayTotal]: ...

    async def usage_by_day(
        self, tenant_id: TenantId, period: Period, *, with_jobs: bool = True
    ) -> Sequence[DayTotal]:
        """Return what the shop's model calls cost, whatever they were for."""
        ...

    async def messages_by_day(
        self, tenant_id: TenantId, period: Period, zone: str
    ) -> Sequence[DayTotal]:
        """Count the messages that Meta delivered, by their pricing."""
        ...

    async def expenses_by_day(
        self, tenant_id: TenantId, period: Period, zone: str
    ) -> Sequence[DayTotal]:
        """Sum the expenses that lower profit."""
        ...

    async def gains_and_losses_by_day(
        self, tenant_id: TenantId, period: Period, zone: str
    ) -> Sequence[DayTotal]:
        """Sum the stock losses, the other income and the late expenses."""
        ...

    async def unpaid_sales(self, tenant_id: TenantId) -> Sequence[UnpaidTotal]:
        """Sum the orders of each `UnpaidStage`, as they are now."""
        ...

    async def waiting_chats(self, shop: TenantRow, period: Period) -> set[tuple[date, UUID]]:
        """Return the days and chats that only the AI answered, but whose customer still waits."""
        ...

    async def lost_sales(self, shop: TenantRow, period: Period, *, limit: int) -> list[LostTotal]:
        """Sum the lost sales that no order has won back, with ``limit`` items and chats each."""
        ...

    async def lost_ai_chats(self, shop: TenantRow, period: Period) -> set[tuple[date, UUID]]:
        """Return the days and chats of the lost sales that only the AI answered."""
        ...

    async def by_key(
        self,
        tenant_id: TenantId,
        metric: Metric,
        period: Period,
        *,
        limit: int,
        keys: Sequence[str] | None = None,
    ) -> dict[str, int]:
        """Sum a metric over a period for each key, or for ``keys`` only. Largest first."""
        ...

    async def units_by_key(
        self,
        tenant_id: TenantId,
        metric: Metric,
        period: Period,
        *,
        limit: int,
        keys: Sequence[str] | None = None,
    ) -> dict[str, Decimal]:
        """Do as `by_key` for sold or returned goods, in whole units instead of steps."""
        ...

    async def by_axis(
        self, tenant_id: TenantId, period: Period, *, limit: int
    ) -> Sequence[AxisTotal]:
        """Sum sold units by the variants' present attributes: the ``limit`` best of each axis."""
        ...
