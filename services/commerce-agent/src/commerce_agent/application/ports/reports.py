"""Port for the stored totals that reports are made from."""

from collections.abc import Sequence
from datetime import date
from enum import StrEnum
from typing import Final, NamedTuple, Protocol

from commerce_agent.domain.value_objects.period import Period
from shared.kernel.ids import TenantId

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
    """Billionths of a US dollar."""
    FOLLOW_UPS = "follow_ups"
    """Follow-ups that were sent, by kind."""
    RECOVERED_ORDERS = "recovered_orders"
    RECOVERED_SALES = "recovered_sales"
    """Minor units, by currency."""
    RATINGS = "ratings"
    """By score."""


class DayTotal(NamedTuple):
    day: date
    metric: str
    key: str
    value: int


class ReportTotals(Protocol):
    """A shop's totals by day, in its time zone. Zero totals are left out."""

    async def refresh(self, tenant_id: TenantId, *, seconds: float) -> bool:
        """Bring the totals up to date. Returns ``False`` if work was left after ``seconds``."""
        ...

    async def by_day(
        self, tenant_id: TenantId, metrics: Sequence[Metric], period: Period
    ) -> Sequence[DayTotal]: ...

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
