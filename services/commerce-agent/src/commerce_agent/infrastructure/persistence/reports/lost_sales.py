"""SQL statements that read lost sales, and store whether an order has won them back."""

from typing import Any

from sqlalchemy import (
    ARRAY,
    BigInteger,
    ColumnElement,
    Date,
    Select,
    Uuid,
    cast,
    exists,
    func,
    or_,
    select,
    update,
)
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.application.services.reports.lost_sales import CHAT_SPAN, COMEBACK_TIME
from commerce_agent.domain.value_objects.order_status import ENDED_UNPAID_STATUSES
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.orders.sale_kinds import COUNTS_AS_SALE
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.reports.order_facts import bounds
from commerce_agent.infrastructure.persistence.reports.tables import lost_sales, report_facts
from commerce_agent.infrastructure.persistence.tables import conversations
from shared.kernel.ids import TenantId

_lost = lost_sales.c
_order = orders.c
_IS_WON_BACK = (
    exists()
    .where(
        conversations.c.tenant_id == _lost.tenant_id,
        conversations.c.id == _lost.conversation_id,
        _order.tenant_id == _lost.tenant_id,
        _order.customer_id == conversations.c.customer_id,
        ~_order.is_test,
        COUNTS_AS_SALE,
        _order.confirmed_at >= _lost.at - CHAT_SPAN,
        or_(_order.created_at <= _lost.at + COMEBACK_TIME, _order.replaces.is_not(None)),
        or_(
            _order.status.not_in(ENDED_UNPAID_STATUSES),
            _order.paid > 0,
            _order.proof_at.is_not(None),
        ),
    )
    .correlate(lost_sales)
)


async def store_won_back(connection: AsyncConnection, tenant_id: TenantId) -> None:
    """Decide the lost sales that are new, or whose customer's orders have changed."""
    unchecked = (_lost.tenant_id == tenant_id) & _lost.is_won_back.is_(None)
    # Locked first, so that the next statement sees every order whose trigger has passed these rows.
    ids = await connection.scalars(
        select(_lost.id).where(unchecked).with_for_update(skip_locked=True)
    )
    if locked := ids.all():
        listed = select(func.unnest(cast(locked, ARRAY(Uuid))))
        decide = update(lost_sales).values(is_won_back=_IS_WON_BACK)
        await connection.execute(decide.where(unchecked, _lost.id.in_(listed)))


def totals_by_reason(shop: TenantRow, period: Period) -> Select[*tuple[Any, ...]]:
    """Select each reason with its chats and their baskets' value, the most frequent first."""
    query = select(_lost.reason, func.count(), cast(func.sum(_lost.basket), BigInteger))
    query = query.where(_is_lost(shop, period)).group_by(_lost.reason)
    return query.order_by(func.count().desc(), func.max(_lost.at).desc())


def items_by_reason(shop: TenantRow, period: Period, limit: int) -> Select[*tuple[Any, ...]]:
    """Select the ``limit`` most frequent items of each reason, with their chats."""
    ranking = (func.count().desc(), func.max(_lost.at).desc())
    place = func.row_number().over(partition_by=_lost.reason, order_by=ranking).label("place")
    query = select(_lost.reason, _lost.item, func.count().label("chats"), place)
    query = query.where(_is_lost(shop, period), _lost.item != "")
    items = query.group_by(_lost.reason, _lost.item).subquery().c
    return (
        select(items.reason, items.item, items.chats)
        .where(items.place <= limit)
        .order_by(items.place)
    )


def latest_of_reason(
    shop: TenantRow, period: Period, reason: str, limit: int
) -> Select[*tuple[Any, ...]]:
    day = _day(shop).label("day")
    by_ai = was_ai_only(shop.id, _lost.conversation_id, _day(shop)).label("was_ai_only")
    query = select(_lost.conversation_id, day, _lost.item, _lost.basket, by_ai)
    query = query.where(_is_lost(shop, period), _lost.reason == reason)
    return query.order_by(_lost.at.desc()).limit(limit)


def ai_only_chats(shop: TenantRow, period: Period) -> Select[*tuple[Any, ...]]:
    """Select the day and chat of each lost sale that only the AI answered."""
    by_ai = was_ai_only(shop.id, _lost.conversation_id, _day(shop))
    return select(_day(shop), _lost.conversation_id).where(_is_lost(shop, period), by_ai)


def was_ai_only(
    tenant_id: TenantId, conversation_id: ColumnElement[Any], day: ColumnElement[Any]
) -> ColumnElement[bool]:
    # not EXISTS, which the planner answers by reading all of the shop's facts
    return (
        select(report_facts.c.figures.contains([[Metric.OUTCOMES, "ai"]]))
        .filter_by(tenant_id=tenant_id, subject_id=conversation_id, day=day)
        .scalar_subquery()
        .is_(True)
    )


def _is_lost(shop: TenantRow, period: Period) -> ColumnElement[bool]:
    is_of_period = _lost.at.between(*bounds(period, shop.timezone))
    is_won_back = func.coalesce(_lost.is_won_back, _IS_WON_BACK)
    return (_lost.tenant_id == shop.id) & is_of_period & ~is_won_back


def _day(shop: TenantRow) -> ColumnElement[Any]:
    return cast(func.timezone(shop.timezone, _lost.at), Date)
