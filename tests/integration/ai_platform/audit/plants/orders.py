import json

from tests.integration.ai_platform.audit.plants.inbox_and_queue import LONG_AGO
from tests.integration.ai_platform.audit.plants.planting import plant
from tests.support.audit.story import Story


async def _unguarded(story: Story, statement: str) -> None:
    """Change a row past the triggers, as a superuser's hand could."""
    await story.db.execute(f"SET session_replication_role = replica; {statement}")


@plant("order-sum-wrong")
async def its_total_is_not_what_its_lines_come_to(story: Story) -> set[str]:
    await _unguarded(story, "UPDATE order_lines SET unit_price = unit_price + 1")
    return {f"order:{story.order}"}


@plant("order-sum-wrong")
async def a_charge_was_changed(story: Story) -> set[str]:
    await story.db.execute(
        """UPDATE orders SET charges = '[{"kind": "shipping", "amount": 1, "label": ""}]'"""
    )
    return {f"order:{story.order}"}


@plant("order-derived-wrong")
async def it_is_stored_as_on_credit_although_it_is_paid(story: Story) -> set[str]:
    await story.db.execute("UPDATE orders SET is_on_credit = true, derived_version = version")
    return {f"order:{story.order}"}


@plant("order-replaced-open")
async def it_was_replaced_and_still_awaits_payment(story: Story) -> set[str]:
    order = await story.held_order()
    await story.db.execute("UPDATE orders SET replaces = $1 WHERE id = $2", order, story.order)
    return {f"order:{order}"}


@plant("correction-request-untold")
async def a_request_waits_without_a_ticket(story: Story) -> set[str]:
    await story.db.execute("""UPDATE orders SET requested = '{"request": {}}'""")
    return {f"order:{story.order}"}


@plant("order-surcharge-lost")
async def an_option_costs_more_than_its_line(story: Story) -> set[str]:
    await story.db.execute(
        """UPDATE order_lines SET options = '[{"surcharge": {"amount": 999000000}}]'"""
    )
    return {f"order:{story.order}"}


@plant("order-option-miscounted")
async def a_double_topping_was_charged_once(story: Story) -> set[str]:
    topping = {"group": "Topping", "choice": "Boba", "surcharge": {"amount": 2, "currency": "IDR"}}
    product = await story.db.fetchval("SELECT product_id::text FROM order_lines")
    terms = {"sheets": [{"regular": {}, "surcharges": {product: [topping]}}]}
    await story.db.execute("UPDATE orders SET terms = $1", json.dumps(terms))
    await story.db.execute(
        "UPDATE order_lines SET options = $1", json.dumps([topping | {"count": 2}])
    )
    return {f"order:{story.order}"}


@plant("order-line-misrounded")
async def a_weighed_line_kept_the_amount_of_its_whole_steps(story: Story) -> set[str]:
    await story.db.execute(
        "UPDATE order_lines SET quantity = quantity + 0.4, amount = unit_price * quantity"
    )
    return {f"order:{story.order}"}


@plant("order-unit-wrong")
async def a_variant_that_was_ordered_got_other_steps(story: Story) -> set[str]:
    await story.db.execute("UPDATE variants SET unit = 'kg', steps_per_unit = 20")
    return {f"order:{story.order}", f"variant:{story.variant}"}


@plant("stock-pack-wrong")
async def a_pack_holds_a_variant_that_is_gone(story: Story) -> set[str]:
    await story.db.execute("UPDATE variants SET pack_sku = 'GONE', pack_count = 40")
    return {f"variant:{story.variant}"}


@plant("stock-held-wrong")
async def a_carton_holds_only_one_piece(story: Story) -> set[str]:
    order = await story.held_order()
    await story.db.execute(
        "UPDATE order_lines SET pack_sku = sku, pack_count = 40 WHERE order_id = $1", order
    )
    return {f"order:{order}", f"variant:{story.variant}"}


@plant("order-graph-unguarded")
async def the_trigger_of_the_graph_is_off(story: Story) -> set[str]:
    await story.db.execute("SET CONSTRAINTS ALL IMMEDIATE")  # nothing may be pending
    await story.db.execute("ALTER TABLE orders DISABLE TRIGGER orders_follow_the_graph")
    return {"table:orders"}


@plant("order-graph-unguarded")
async def the_trigger_of_the_lines_is_gone(story: Story) -> set[str]:
    await story.db.execute("DROP TRIGGER order_lines_add_up ON order_lines")
    return {"table:order_lines"}


@plant("order-hold-open")
async def its_hold_is_over_and_nobody_ends_it(story: Story) -> set[str]:
    order = await story.held_order()
    await story.db.execute(
        "UPDATE orders SET expires_at = $2 WHERE id = $1", order, story.at(LONG_AGO)
    )
    await story.db.execute("DELETE FROM queue_messages WHERE kind = 'order.expire'")
    return {f"order:{order}"}


@plant("order-hold-open")
async def its_hold_is_over_and_its_work_is_planned_for_later(story: Story) -> set[str]:
    order = await story.held_order()
    await story.db.execute(
        "UPDATE orders SET expires_at = $2 WHERE id = $1", order, story.at(LONG_AGO)
    )
    return {f"order:{order}"}


@plant("stock-sum-wrong")
async def somebody_counted_without_writing_it_down(story: Story) -> set[str]:
    await story.db.execute("UPDATE variants SET on_hand = on_hand + 1")
    return {f"variant:{story.variant}"}


@plant("stock-sum-wrong")
async def units_of_nobody_are_reserved(story: Story) -> set[str]:
    await story.db.execute("UPDATE variants SET reserved = reserved + 1")
    return {f"variant:{story.variant}"}


@plant("stock-held-wrong")
async def it_is_cancelled_and_still_holds(story: Story) -> set[str]:
    order = await story.held_order()
    await story.db.execute("UPDATE orders SET status = 'cancelled' WHERE id = $1", order)
    await story.db.execute("DELETE FROM queue_messages WHERE kind = 'order.expire'")
    return {f"order:{order}", f"variant:{story.variant}"}


@plant("stock-held-wrong")
async def it_holds_twice_what_it_ordered(story: Story) -> set[str]:
    order = await story.held_order()
    await story.movement("reserved", reserved=1, order_id=order)
    await story.db.execute("UPDATE variants SET reserved = reserved + 1")
    return {f"order:{order}", f"variant:{story.variant}"}


@plant("stock-held-wrong")
async def it_is_confirmed_and_holds_nothing(story: Story) -> set[str]:
    order = await story.held_order()
    await story.movement("released", reserved=-1, order_id=order)
    await story.db.execute("UPDATE variants SET reserved = reserved - 1")
    return {f"order:{order}", f"variant:{story.variant}"}


@plant("test-order-real")
async def a_test_order_has_moved_stock(story: Story) -> set[str]:
    order = await story.held_order()
    await story.movement("released", reserved=-1, order_id=order)
    await story.db.execute("UPDATE variants SET reserved = reserved - 1")
    await story.db.execute("UPDATE orders SET is_test = true WHERE id = $1", order)
    return {f"order:{order}"}


@plant("voucher-overused")
async def a_limit_was_lowered_below_the_uses(story: Story) -> set[str]:
    await story.db.execute(
        "INSERT INTO vouchers (tenant_id, id, code, discount, active, max_uses)"
        " SELECT tenant_id, id, 'HEMAT', '{}', true, 0 FROM orders WHERE id = $1",
        story.order,
    )
    await story.db.execute("UPDATE orders SET voucher_id = id WHERE id = $1", story.order)
    return {f"voucher:{story.order}"}


@plant("discount-ungranted")
async def a_discount_comes_from_nowhere(story: Story) -> set[str]:
    await story.db.execute(
        """UPDATE orders SET charges = charges || '[{"kind": "discount", "amount": -1, "label": ""},
           {"kind": "service", "amount": 1, "label": ""}]' WHERE id = $1""",
        story.order,
    )
    return {f"order:{story.order}"}


@plant("refund-shares-wrong")
async def a_share_has_no_refund(story: Story) -> set[str]:
    await story.db.execute(
        """UPDATE orders SET refunds = '{"done": [{"shares": [{"net": 1, "service": 0,
           "tax": 0}]}]}' WHERE id = $1""",
        story.order,
    )
    return {f"order:{story.order}"}


@plant("shipping-quote-misused")
async def its_quote_is_for_another_address(story: Story) -> set[str]:
    await story.db.execute(
        """UPDATE orders SET delivery = '{"method": "shipping", "address": "Jayapura",
           "quote": {"address": "Bandung", "fee": 1}}'"""
    )
    return {f"order:{story.order}"}


@plant("order-time-past")
async def it_was_placed_for_a_time_long_past(story: Story) -> set[str]:
    await story.db.execute(
        """UPDATE orders SET confirmed_at = platform_now(),
           delivery = '{"method": "pick_up", "scheduled_for": "2020-01-01T10:00:00+07:00"}'"""
    )
    return {f"order:{story.order}"}
