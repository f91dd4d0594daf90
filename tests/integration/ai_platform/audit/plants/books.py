from tests.integration.ai_platform.audit.plants.planting import plant
from tests.support.audit.story import Story


@plant("sale-entry-wrong")
async def a_paid_order_was_never_sold(story: Story) -> set[str]:
    await story.db.execute("DELETE FROM sale_entries")
    return {f"order:{story.order}"}


@plant("sale-entry-wrong")
async def a_paid_order_was_sold_twice(story: Story) -> set[str]:
    await story.insert("sale_entries", order_id=story.order, kind="completed", at=story.at(3600))
    return {f"order:{story.order}"}


@plant("sale-entry-wrong")
async def an_unpaid_order_counts_as_sold(story: Story) -> set[str]:
    order = await story.held_order()
    await story.insert("sale_entries", order_id=order, kind="completed", at=story.at(0))
    return {f"order:{order}"}


@plant("sale-before-money")
async def a_sale_has_moved_to_the_day_before(story: Story) -> set[str]:
    await story.db.execute("UPDATE sale_entries SET at = at - interval '1 day'")
    return {f"order:{story.order}"}


@plant("report-order-wrong")
async def the_reports_count_tax_that_the_order_does_not_have(story: Story) -> set[str]:
    await story.held_order()  # it waits for a refresh, so the shop's totals are not compared
    total = await story.db.fetchval(
        """UPDATE orders SET refunds = '{"done": []}' WHERE id = $1 RETURNING total""", story.order
    )
    await story.db.execute("DELETE FROM report_changes WHERE subject_id = $1", story.order)
    await story.insert(
        "report_facts",
        subject_id=story.order,
        day=story.began.date(),
        figures=[["order_totals", "IDR", total], ["charges", "tax", 1]],
    )
    return {f"order:{story.order}"}


@plant("report-cash-wrong")
async def the_reports_never_heard_of_a_receipt(story: Story) -> set[str]:
    await story.db.execute("DELETE FROM report_changes")
    day = await story.db.fetchval(
        "SELECT (e.created_at AT TIME ZONE timezone)::date FROM ledger_entries e, tenants"
    )
    return {f"day:{day}"}
