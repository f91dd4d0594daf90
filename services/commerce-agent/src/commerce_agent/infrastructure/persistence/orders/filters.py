"""SQL conditions for an `OrderFilter`."""

import re
from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, false, or_, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.queries.order_overview import OrderFilter
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payment_method import PaymentMethod
from commerce_agent.domain.value_objects.phone import phone_search_digits
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.tables import customers
from shared.kernel.ids import TenantId
from shared.persistence.tables import tenants

ORDER_NUMBER = re.compile(r"[A-Z0-9]*[A-Z][A-Z0-9]*-\d{4}-\d{4,}")
ORDER_NUMBER_PART = re.compile(r"(?!.*\d{7})[A-Z0-9-]*[\d-][A-Z0-9-]*")
"""Looking for a part reads all of the shop's orders, so names and phone numbers skip it."""
AWAITS_CASH = (orders.c.status == OrderStatus.CONFIRMED.value) & orders.c.payment_method.in_(
    [each.value for each in PaymentMethod if each.is_paid_at_hand_over]
)
_MAX_LISTED_CUSTOMERS = 200
_FIRST_DAY, _LAST_DAY = date(2000, 1, 1), date(9000, 1, 1)
"""Days are clamped to these, because the extremes overflow in a time zone conversion."""


async def order_conditions(
    connection: AsyncConnection, tenant_id: TenantId, which: OrderFilter
) -> list[ColumnElement[bool]]:
    """Translate the filter into conditions on `orders`."""
    conditions: list[ColumnElement[bool]] = []
    if which.statuses:
        matches = [orders.c.status == each.value for each in which.statuses]
        if which.cash_in_statuses:
            matches.append(AWAITS_CASH & orders.c.fulfilment_status.in_(which.statuses))
        conditions.append(or_(*matches))
    if which.fulfilment_status is not None:
        conditions.append(orders.c.fulfilment_status == which.fulfilment_status.value)
    if which.payment_method is not None:
        conditions.append(orders.c.payment_method == which.payment_method.value)
    if which.awaits_cash:
        conditions.append(AWAITS_CASH)
    if which.customer_id is not None:
        conditions.append(orders.c.customer_id == which.customer_id)
    if not which.include_tests:
        conditions.append(~orders.c.is_test)
    if which.first_day or which.last_day:
        timezone = select(tenants.c.timezone).where(tenants.c.id == tenant_id)
        zone = ZoneInfo((await connection.execute(timezone)).scalar_one())
        start = _moment(which.first_day or _FIRST_DAY, time.min, zone)
        end = _moment(which.last_day or _LAST_DAY, time.max, zone)
        conditions.append(orders.c.confirmed_at.between(start, end))
    if search := which.search.replace("\0", "").strip().removeprefix("#"):
        conditions.append(await _matches(connection, tenant_id, search))
    return conditions


def _moment(day: date, clock: time, zone: ZoneInfo) -> datetime:
    return datetime.combine(min(max(day, _FIRST_DAY), _LAST_DAY), clock, zone)


async def _matches(
    connection: AsyncConnection, tenant_id: TenantId, search: str
) -> ColumnElement[bool]:
    number = search.upper()
    if ORDER_NUMBER.fullmatch(number):
        return orders.c.number == number
    by_customer = await _of_customers(connection, tenant_id, search)
    if ORDER_NUMBER_PART.fullmatch(number):
        return by_customer | orders.c.number.contains(number)
    return by_customer


async def _of_customers(
    connection: AsyncConnection, tenant_id: TenantId, search: str
) -> ColumnElement[bool]:
    """Match by name or phone number. A few customers are listed by id, for the index on it."""
    matches = customers.c.name.icontains(search, autoescape=True)
    digits = phone_search_digits(search) or ""
    if len(digits) >= 3:  # "0042" is the end of an order number
        matches |= customers.c.phone.contains(digits)
    query = select(customers.c.id).where(customers.c.tenant_id == tenant_id, matches)
    found = (await connection.scalars(query.limit(_MAX_LISTED_CUSTOMERS + 1))).all()
    if len(found) > _MAX_LISTED_CUSTOMERS:
        return orders.c.customer_id.in_(query)
    return orders.c.customer_id.in_(found) if found else false()
