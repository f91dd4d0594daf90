"""The table of events and their handlers."""

from datetime import UTC, datetime
from typing import get_args, get_type_hints
from unittest.mock import AsyncMock

from commerce_agent.application.event_handlers import EVENT_HANDLERS, Batch, handle_events
from commerce_agent.domain.events.order_events import (
    OrderExpired,
    OrderPaid,
    OrderRestRequested,
    OrderShipped,
)
from shared.kernel.ids import new_id

ORDER = {
    "tenant_id": new_id(),
    "order_id": new_id(),
    "customer_id": new_id(),
    "number": "A-1",
    "occurred_at": datetime(2026, 3, 1, tzinfo=UTC),
}
SHIPPED = OrderShipped(**ORDER, tracking="")
PAID = OrderPaid(**ORDER, amount=1, currency="IDR")


def test_every_handler_accepts_the_events_of_its_row():
    for step in EVENT_HANDLERS.values():
        for types, handler in step.handlers.items():
            hints = get_type_hints(handler)
            accepted = get_args(hints["events"])[0] if isinstance(step, Batch) else hints["event"]
            for event_type in get_args(types) or [types]:
                assert issubclass(event_type, accepted), (event_type, handler)


async def test_notifications_are_queued_in_the_order_of_their_events():
    uow = AsyncMock()
    events = [OrderRestRequested(**ORDER, actor=""), SHIPPED, PAID, OrderExpired(**ORDER)]

    await EVENT_HANDLERS["notifications"].run(uow, events)

    kinds = [call.args[0].key.split()[0] for call in uow.tx.enqueue.await_args_list]
    assert kinds == ["order.rest_due", "order.shipped", "order.paid", "order.expired"]


async def test_a_batch_handler_gets_its_events_in_one_call():
    handler = AsyncMock()

    await Batch({OrderPaid | OrderShipped: handler}).run(
        "uow", [SHIPPED, OrderExpired(**ORDER), PAID]
    )

    handler.assert_awaited_once_with("uow", [SHIPPED, PAID])


async def test_no_events_need_no_second_flush():
    assert await handle_events(AsyncMock(), []) is False
