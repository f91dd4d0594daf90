"""The rules of `SaleKind` as SQL conditions."""

from collections.abc import Callable
from itertools import dropwhile
from typing import Final

from sqlalchemy import ColumnElement, FromClause, and_, false, or_, true

from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind
from commerce_agent.infrastructure.persistence.orders.tables import orders


def of_kind(matches: Callable[[SaleKind], bool], table: FromClause = orders) -> ColumnElement[bool]:
    """Match the orders whose `Order.kind` passes a test.

    The result has no ``CASE``, so that the planner can estimate it from its columns.
    """
    marks = {
        SaleKind.OPENING_BALANCE: table.c.is_opening_balance,
        SaleKind.RECORDED: table.c.is_recorded,
        SaleKind.CHAT: table.c.asked_in.is_not(None),
    }
    without_mark = matches(SaleKind.STAFF)
    condition: ColumnElement[bool] = true() if without_mark else false()
    # The first mark that an order has decides. The last ones may make no difference.
    for kind in dropwhile(lambda kind: matches(kind) == without_mark, reversed(marks)):
        condition = or_(marks[kind], condition) if matches(kind) else and_(~marks[kind], condition)
    return condition


def counts_as_sale_sql(alias: str) -> str:
    """Write `COUNTS_AS_SALE` for text SQL, in which `orders` has this name."""
    return f"({of_kind(lambda kind: kind.rules.counts_as_sale, orders.alias(alias))})"


COUNTS_AS_SALE: Final = of_kind(lambda kind: kind.rules.counts_as_sale)
EXPIRES: Final = of_kind(lambda kind: kind.rules.expires)
IS_PACKED: Final = of_kind(lambda kind: kind.rules.is_packed) | (
    orders.c.fulfilment_status != FulfilmentStatus.UNFULFILLED
)
"""As `Order.is_packed`."""
