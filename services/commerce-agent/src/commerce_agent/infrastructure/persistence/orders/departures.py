"""The SQL rule for when an order's goods left the shop, which makes it a sale and a debt."""

from typing import Final

from sqlalchemy import Boolean, Date, and_, case, cast, func, literal_column, select

from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.infrastructure.persistence.orders.conditions import HAS_LEFT, IS_PLACED
from commerce_agent.infrastructure.persistence.orders.recorded_sales import SALE_TIME
from commerce_agent.infrastructure.persistence.orders.tables import orders
from shared.persistence.tables import tenants

_ZONE: Final = (
    select(tenants.c.timezone)
    .where(tenants.c.id == orders.c.tenant_id)
    .correlate(orders)
    .scalar_subquery()
)
_AWAITS_PICK_UP: Final = and_(
    orders.c.fulfilment_status == FulfilmentStatus.SHIPPED,
    orders.c.delivery["method"].astext.is_not_distinct_from(DeliveryMethod.PICK_UP.value),
)
_IS_MARKED: Final = HAS_LEFT & ~_AWAITS_PICK_UP
_STANDING: Final = "!exists(@.is_undone) && (exists(@.return_id) || !exists(@.is_credit))"
"""A credit without a return is for goods that were lost on their way back."""
_HAS_RETURNS: Final = func.jsonb_path_exists(
    orders.c.refunds, literal_column(f"'$.done[*] ? ({_STANDING})'"), type_=Boolean
)
_NEVER_ARRIVED: Final = (orders.c.status == OrderStatus.CANCELLED) & ~(_IS_MARKED & _HAS_RETURNS)
"""A cancelled order, unless its customer had the goods and a return took them off her bill."""
_LEAVES_AS_AGREED: Final = and_(
    orders.c.is_recorded, orders.c.tracking == "", orders.c.hand_over_declined_at.is_(None)
)
"""Staff mark these afterwards, so the time of the mark is only the latest possible one."""
_LEAVES_AT_ONCE: Final = and_(
    orders.c.status.in_([OrderStatus.CONFIRMED, OrderStatus.PAID]),
    orders.c.fulfilment_status == FulfilmentStatus.UNFULFILLED,
    cast(func.timezone(_ZONE, SALE_TIME), Date)
    <= cast(func.timezone(_ZONE, orders.c.confirmed_at), Date),
)

LEFT_AT: Final = case(
    (~IS_PLACED | _NEVER_ARRIVED, None),
    (_IS_MARKED & _LEAVES_AS_AGREED, func.least(orders.c.marked_left_at, SALE_TIME)),
    (_IS_MARKED, func.coalesce(orders.c.marked_left_at, orders.c.confirmed_at)),
    (_LEAVES_AS_AGREED & _LEAVES_AT_ONCE, orders.c.confirmed_at),
)
"""When the goods were shipped or handed over, or null while they are in the shop.

A recorded sale with no later day leaves when it is agreed. One for a later day leaves when it is
marked, or on that day if it is marked late.
"""
