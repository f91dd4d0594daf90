from shared.kernel.ids import new_id
from tests.integration.ai_platform.audit.plants.planting import plant
from tests.support.audit.story import Story


async def _a_shipment(story: Story, order, status: str, **columns) -> set[str]:
    parcel = {"provider": "biteship", "courier": "jne", "service": "reg", "collection": "pick_up"}
    parcel |= {"id": new_id(), "order_id": order, "grams": 500, "units": 1, "status": status}
    await story.insert("shipments", **parcel, **columns)
    return {f"shipment:{parcel['id']}", f"order:{order}"}


async def _a_cancelled_order(story: Story, *, is_test: bool = False):
    order = new_id()
    draft = {"customer_id": story.conversation.customer_id, "currency": "IDR", "is_test": is_test}
    await story.insert("orders", id=order, **draft)
    await story.db.execute("UPDATE orders SET status = 'cancelled' WHERE id = $1", order)
    return order


@plant("shipment-stalled")
async def a_booking_waits_for_nobody(story: Story) -> set[str]:
    return await _a_shipment(story, await story.held_order(), "unknown")


@plant("shipment-order-differs")
async def a_cancelled_order_keeps_its_courier(story: Story) -> set[str]:
    order = await _a_cancelled_order(story)
    return await _a_shipment(story, order, "booked", check_at=story.at(10**9))


@plant("test-order-booked")
async def a_test_order_went_to_biteship(story: Story) -> set[str]:
    return await _a_shipment(story, await _a_cancelled_order(story, is_test=True), "cancelled")
