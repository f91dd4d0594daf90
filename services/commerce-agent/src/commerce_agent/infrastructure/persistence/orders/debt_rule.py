"""The SQL rule that makes an order its customer's debt."""

from typing import Final

from sqlalchemy import and_

from commerce_agent.infrastructure.persistence.courier_payouts.parcels import IS_ON_THE_ROAD
from commerce_agent.infrastructure.persistence.orders.conditions import IS_CONFIRMED, IS_PLACED
from commerce_agent.infrastructure.persistence.orders.receivables import IS_DELIVERED
from commerce_agent.infrastructure.persistence.orders.sale_kinds import COUNTS_AS_SALE, EXPIRES
from commerce_agent.infrastructure.persistence.orders.tables import orders

_AWAITS_COURIER: Final = orders.c.awaits_remittance | (
    IS_ON_THE_ROAD & (orders.c.uncollected < orders.c.outstanding)
)
IS_DEBT: Final = and_(
    IS_PLACED,
    IS_CONFIRMED,
    orders.c.outstanding > 0,
    orders.c.called_off.is_(None),
    ~EXPIRES | orders.c.is_on_credit | IS_DELIVERED,
    ~_AWAITS_COURIER,
)
"""An order whose customer owes all that is outstanding, and can pay it to the shop now.

An order that expires or is paid on delivery becomes one with its first money, with credit, or
with its goods. Money for a COD parcel that has left comes from its courier first.
"""
OLDEST_FIRST: Final = (COUNTS_AS_SALE, orders.c.confirmed_at, orders.c.id)
"""The SQL form of `by_age`."""
