from uuid import UUID

from tests.integration.ai_platform.audit.plants.inbox_and_queue import LONG_AGO
from tests.integration.ai_platform.audit.plants.planting import plant
from tests.support import rows
from tests.support.audit.story import Story


async def _unguarded(story: Story, statement: str) -> None:
    """Change rows past the triggers, as a superuser's hand could."""
    await story.db.execute(f"SET session_replication_role = replica; {statement}")


@plant("ledger-unbalanced")
async def half_a_posting_is_gone(story: Story) -> set[str]:
    await _unguarded(
        story, "UPDATE ledger_entries SET amount = amount + 1 WHERE account = 'captured'"
    )
    return {f"payment:{story.payment}"}


@plant("ledger-unbalanced")
async def its_balance_is_not_what_its_entries_come_to(story: Story) -> set[str]:
    await _unguarded(
        story, "UPDATE payments SET refunded = 5, refund_asked = 5, allocated = allocated - 5"
    )
    return {f"payment:{story.payment}"}


@plant("payment-without-evidence")
async def the_provider_never_said_so(story: Story) -> set[str]:
    await _unguarded(story, "UPDATE payment_events SET state = 'pending'")
    return {f"payment:{story.payment}"}


@plant("payment-without-evidence")
async def it_was_play_money(story: Story) -> set[str]:
    await _unguarded(story, "UPDATE payment_events SET is_production = true")
    return {f"payment:{story.payment}"}


@plant("payment-without-evidence")
async def the_provider_said_less(story: Story) -> set[str]:
    await _unguarded(story, "UPDATE payment_events SET amount = 1")
    return {f"payment:{story.payment}"}


@plant("order-paid-wrong")
async def nobody_has_paid_it(story: Story) -> set[str]:
    await _unguarded(
        story,
        "DELETE FROM ledger_entries; UPDATE payments SET captured = 0, allocated = 0",
    )
    return {f"order:{story.order}"}


@plant("order-paid-wrong")
async def it_is_called_off_and_keeps_its_money(story: Story) -> set[str]:
    await _unguarded(story, "UPDATE orders SET status = 'refunded'")
    await story.insert("sale_entries", order_id=story.order, kind="refunded", at=story.at(3600))
    return {f"order:{story.order}"}


async def part_paid(story: Story, amount: int = 10_000) -> UUID:
    """An order of 27,000 with a down payment, whose rest is due in an hour."""
    order = await story.held_order()
    await story.money(order, amount, applied=True)
    await story.db.execute(
        "UPDATE orders SET expires_at = NULL, due_at = $2 WHERE id = $1", order, story.at(3600)
    )
    return order


@plant("order-paid-wrong")
async def it_counts_more_than_its_entries(story: Story) -> set[str]:
    order = await part_paid(story)
    await story.db.execute("UPDATE orders SET paid = paid + 1 WHERE id = $1", order)
    return {f"order:{order}"}


@plant("order-paid-wrong")
async def it_is_covered_and_still_waits(story: Story) -> set[str]:
    return {f"order:{await part_paid(story, 27_000)}"}


@plant("order-paid-wrong")
async def a_part_counts_as_all(story: Story) -> set[str]:
    await _unguarded(
        story,
        "UPDATE ledger_entries SET amount = amount / 3;"
        " UPDATE payments SET captured = 15000, allocated = 15000; UPDATE orders SET paid = 15000",
    )
    return {f"order:{story.order}"}


@plant("order-paid-wrong")
async def a_rest_was_waived_and_paid_too(story: Story) -> set[str]:
    await story.db.execute("""UPDATE orders SET write_offs = '[{"amount": 500}]'""")
    return {f"order:{story.order}"}


@plant("fee-borne-wrong")
async def it_bears_a_fee_without_an_entry(story: Story) -> set[str]:
    order = await story.held_order()
    await story.db.execute(
        "UPDATE payments SET borne_fees = jsonb_build_object($1::uuid, 5)", order
    )
    return {f"order:{order}"}


@plant("payment-moved-wrong")
async def it_pays_another_order_without_an_entry(story: Story) -> set[str]:
    order = await story.held_order()
    await story.db.execute("UPDATE payments SET moved = jsonb_build_object($1::uuid, 5)", order)
    return {f"payment:{story.payment}"}


@plant("order-credit-undated")
async def a_part_paid_order_will_expire(story: Story) -> set[str]:
    order = await part_paid(story)
    await story.db.execute("UPDATE orders SET expires_at = due_at WHERE id = $1", order)
    return {f"order:{order}"}


@plant("order-credit-undated")
async def it_is_collected_later_and_never_due(story: Story) -> set[str]:
    order = await story.held_order()
    await story.db.execute("UPDATE orders SET collect_later = true WHERE id = $1", order)
    return {f"order:{order}"}


@plant("transaction-counted-twice")
async def one_transaction_is_in_two_payments(story: Story) -> set[str]:
    other = await rows.a_payment(story.db, story.tenant, order_id=await story.held_order())
    await story.db.execute(
        "INSERT INTO payment_events (tenant_id, id, payment_id, question, asked_at, reference,"
        " state, provider_id, is_production, raw) SELECT tenant_id, gen_random_uuid(), id,"
        " 'status', created_at, reference, 'paid', '', false, '{}' FROM payments WHERE id = $1",
        other,
    )
    await _unguarded(
        story,
        "UPDATE payment_events SET provider_id = 'trx', is_reference_inferred = true;"
        " UPDATE payments SET paid_ids = jsonb_build_array('trx')",
    )
    return {f"payment:{story.payment}", f"payment:{other}"}


@plant("payment-unconfirmed-untold")
async def nobody_looks_into_a_reported_payment(story: Story) -> set[str]:
    order = await story.held_order()
    payment = await rows.a_payment(
        story.db, story.tenant, order_id=order, unconfirmed_at=story.at(LONG_AGO)
    )
    return {f"payment:{payment}"}


@plant("payment-open-twice")
async def its_customer_has_two_pages(story: Story) -> set[str]:
    await story.db.execute("DROP INDEX uq_payments_open")
    order = await story.held_order()
    for _ in range(2):
        await rows.a_payment(story.db, story.tenant, order_id=order)
    return {f"order:{order}"}


@plant("payment-unasked")
async def nobody_asks_any_more(story: Story) -> set[str]:
    order = await story.held_order()
    payment = await rows.a_payment(
        story.db, story.tenant, order_id=order, check_at=story.at(LONG_AGO)
    )
    return {f"payment:{payment}"}


@plant("payment-unapplied-untold")
async def nobody_was_told(story: Story) -> set[str]:
    order = await story.held_order()
    payment = await story.money(order, 5_000, applied=False)
    return {f"payment:{payment}"}


@plant("payment-graph-unguarded")
async def the_ledger_may_say_anything(story: Story) -> set[str]:
    await story.db.execute("DROP TRIGGER ledger_adds_up ON ledger_entries")
    return {"table:ledger_entries"}


@plant("payment-graph-unguarded")
async def a_payment_may_go_anywhere(story: Story) -> set[str]:
    await story.db.execute("SET CONSTRAINTS ALL IMMEDIATE")  # nothing may be pending
    await story.db.execute("ALTER TABLE payments DISABLE TRIGGER payments_follow_the_graph")
    return {"table:payments"}


@plant("payment-graph-unguarded")
async def sales_are_not_recorded(story: Story) -> set[str]:
    await story.db.execute("DROP TRIGGER record_sale ON orders")
    return {"table:orders"}


@plant("payment-graph-unguarded")
async def orders_do_not_follow_the_ledger(story: Story) -> set[str]:
    await story.db.execute("DROP TRIGGER ledger_pays_orders ON ledger_entries")
    return {"table:ledger_entries"}
