"""Deadlines wait while a number is behind, because a payment proof may be among its messages.

Transfer orders also wait for a failing bank feed. Each function runs in the caller's transaction.
"""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.services.deadlines.timers import schedule_expiry
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.bank_feeds.feed import BankFeed
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.payments.deadlines import payment_deadline
from commerce_agent.domain.value_objects.ids import OrderId
from shared.messaging.port import Postpone

MAX_NUMBER_WAIT: Final = timedelta(days=3)
NUMBER_RECHECK_DELAY: Final = timedelta(minutes=5)
_MIN_LOST_SHARE: Final = 0.1
"""Of the time left to pay. A smaller loss is not worth a new deadline and its event."""


def is_waiting(heard_until: datetime | None, at: datetime) -> bool:
    """Check that a number is behind, and not yet for so long that deadlines apply again."""
    return heard_until is not None and at < heard_until + MAX_NUMBER_WAIT


async def unheard_since(uow: UnitOfWork, order: Order) -> datetime | None:
    """Return since when a proof that was sent in time may be missing, if one may."""
    if not (order.can_expire or order.owes_rest) or order.called_off is not None:
        return None

    heard_until = await _heard_until(uow, order)
    return None if heard_until is None or order.is_overdue(heard_until) else heard_until


async def may_miss_payment(uow: UnitOfWork, order: Order) -> bool:
    """Check whether a proof or a transfer may have been sent that the shop has yet to see."""
    is_behind = await _heard_until(uow, order) is not None
    return is_behind or await uow.payment_proofs.is_downloading(order.customer_id)


async def may_say_unpaid(uow: UnitOfWork, order: Order, *, at: datetime) -> bool:
    """Check that the shop has all of the customer's messages. Raises `Postpone` while it waits."""
    heard_until = await _heard_until(uow, order)
    if is_waiting(heard_until, at):
        raise Postpone(NUMBER_RECHECK_DELAY)
    if await uow.payment_proofs.is_downloading(order.customer_id):
        raise Postpone(NUMBER_RECHECK_DELAY)
    return heard_until is None


async def end_wait(uow: UnitOfWork, channel: Channel, *, at: datetime) -> None:
    """End the wait of a number that has caught up or is switched off. Locks its unpaid orders."""
    if channel.catch_up.heard_until is None:
        return

    order_ids = await uow.orders.unpaid_on_channel(channel.id)
    await _resume(uow, order_ids, since=channel.catch_up.heard_until, at=at)
    channel.catch_up.end_wait()


async def end_feed_wait(uow: UnitOfWork, feed: BankFeed, *, at: datetime) -> None:
    """Do as `end_wait` for a feed that answers or is disconnected, before that is saved."""
    since = feed.failing_since
    if since is not None and feed.problem is not None:  # one failed poll moves nothing
        await _resume(uow, await uow.orders.unpaid_chat_transfers(), since=since, at=at)


async def _resume(
    uow: UnitOfWork, order_ids: list[OrderId], *, since: datetime, at: datetime
) -> None:
    for order_id in order_ids:
        order = await uow.orders.get(order_id)
        if order.owes_rest:
            await uow.tx.enqueue(expiry_task(order))  # its agreed day stays
        else:
            earliest = await _heard_until(uow, order) or since
            await _extend(uow, order, since=min(since, earliest), at=at)


async def add_lost_time_so_far(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Move a deadline that is needed before the wait ends. The caller holds the order's lock."""
    since = await unheard_since(uow, order)
    if since is not None and is_waiting(since, at):
        await _extend(uow, order, since=since, at=at)


async def add_unannounced_time(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Move the deadline of an order whose confirmation has yet to leave. The caller locks it."""
    since = order.confirmed_at
    if since is None or order.expires_at is None or not is_waiting(since, at):
        return

    time_left = order.expires_at - at
    if order.time_lost(since=since, at=at) >= time_left * _MIN_LOST_SHARE:
        await _extend(uow, order, since=since, at=at)


async def _heard_until(uow: UnitOfWork, order: Order) -> datetime | None:
    """Go by the order's numbers and the bank feed. A feed that stays broken counts as none."""
    of_numbers = await uow.orders.heard_until(order)
    of_feed = await uow.orders.feed_failing_since(order)
    if of_feed is None or not is_waiting(of_feed, await uow.now()):
        return of_numbers
    return min(of_feed, of_numbers or of_feed)


async def _extend(uow: UnitOfWork, order: Order, *, since: datetime, at: datetime) -> None:
    lost = order.time_lost(since=since, at=at)
    if not lost or order.expires_at is None:
        return

    tenant = await uow.tenants.get(order.tenant_id)
    time_left = order.expires_at + lost - at
    deadline = payment_deadline(tenant, at, time_left)
    order.add_lost_time(deadline, at=at)
    await schedule_expiry(uow, tenant, order, deadline=deadline)
