"""A mistake is undone after later steps have built on it."""

from datetime import timedelta
from uuid import UUID

import pytest

from shared.kernel.clock import utc_now
from tests.support.gateway.corrections import rupiah


async def tab(shop, units):
    order = await shop.by_hand(units)
    await shop.called(f"/orders/{order['id']}/collect-later")
    return order["id"]


async def count_shelf(shop, units):
    variant = shop.work._items["GAMIS-M"]
    shelf = {"product": variant["product_id"], f"stock-{variant['variant_id']}": units}
    return await shop.did("/products/bulk", **shelf)


async def pays_debts(shop, amount):
    path = f"/customers/{shop.customer}/record-payment"
    return await shop.called(path, method="cash", amount=rupiah(amount))


async def test_a_debt_payment_moves_to_the_oldest_debt_when_that_is_unpaid_again(erring):
    oldest = await tab(erring, 1)
    await tab(erring, 2)
    undo = await erring.receives(oldest, 100_000)
    await pays_debts(erring, 120_000)

    assert await erring.says(undo) == "Undone."

    assert await erring.books() == [(100_000, 100_000), (200_000, 20_000)]
    assert (await erring.state())["gross_profit"] == rupiah(40_000)


async def test_a_debt_payment_leaves_a_voided_tab_for_the_debts_that_she_had_then(erring):
    wrong = await tab(erring, 3)
    await tab(erring, 1)
    await pays_debts(erring, 150_000)
    await tab(erring, 2)

    await erring.says(f"/activity/orders/{wrong}/void")

    assert await erring.books() == [(300_000, 0), (100_000, 100_000), (200_000, 0)]
    assert (await erring.state())["money"] == [("cash", 150_000, 50_000)]


async def test_money_that_came_for_a_wrongly_waived_tab_pays_it(erring):
    order = await tab(erring, 1)
    await erring.called(f"/orders/{order}/ship")
    undo = await erring.called(f"/orders/{order}/waive", reason="salah")
    await erring.receives(order, 100_000, as_unapplied=True)

    assert await erring.says(undo) == "Undone."

    assert await erring.books() == [(100_000, 100_000)]
    assert (await erring.state())["net_profit"] == rupiah(40_000)


async def test_the_first_of_two_wrong_prices_is_undone_first(erring):
    item = erring.work._items["GAMIS-M"]
    path = f"/products/{item['product_id']}/variants/{item['variant_id']}"
    undos = []
    for price in (10_000, 20_000):
        await erring.work.must("PATCH", path, {"price": rupiah(price)})
        undos.append((await erring.work.must("GET", "/activity?limit=1"))["data"][0]["id"])

    card = await erring.order(quantity=1, agreed_at=utc_now())

    for undo in undos:
        await erring.says(f"/activity/{undo}/undo")

    await erring.did(f"/proposals/{card}/accept")
    await erring.by_hand(1)
    assert await erring.books() == [(100_000, 0)] * 2


async def test_a_refund_is_undone_after_its_payment_was_corrected(erring):
    order = await erring.work.paid(("GAMIS-M", 2))
    [payment] = await erring.stored("payments", "id")
    refund = {"by_hand": True, "items": [{"line_id": order["lines"][0]["id"], "quantity": 1}]}
    url = f"/v1/crm/orders/{order['id']}/refund"
    await erring.http.post(url, json=refund, headers=erring.work.must.__self__.key)
    [refunded] = (await erring.work.must("GET", "/activity?limit=1"))["data"]
    await erring.called(f"/payments/{payment}/correct", method="cash")

    assert await erring.says(f"/activity/{refunded['id']}/undo") == "Undone."

    assert (await erring.state())["money"] == [("cash", 200_000, 0)]


async def test_an_exchange_at_the_counter_needs_no_earlier_counter_sale(erring):
    order = await erring.work.placed(method="cash")
    await erring.called(f"/orders/{order['id']}/hand-over")
    item = {"line_id": order["lines"][0]["id"], "quantity": 1, "reason": "too_small"}
    item["wanted_variant_id"] = erring.work._items["GAMIS-L"]["variant_id"]

    await erring.called("/returns/counter", order_id=order["id"], items=[item])

    assert await erring.books() == [(100_000, 0), (100_000, 100_000)]


async def test_an_exchange_is_undone_although_a_couriers_payout_paid_for_it(erring):
    must = erring.work.must
    order = await erring.work.placed(method="cod")
    await must("POST", f"/orders/{order['id']}/ship", {})
    await must("POST", "/courier-payouts", {"amount": order["total"], "parcels": [order["id"]]})
    item = {"line_id": order["lines"][0]["id"], "quantity": 1, "reason": "too_small"}
    item["wanted_variant_id"] = erring.work._items["GAMIS-L"]["variant_id"]
    made = await must("POST", "/returns", {"order_id": order["id"], "items": [item]})
    for step in ("approve", "receive"):
        await must("POST", f"/returns/{made['id']}/{step}", {})
    before = await erring.state()

    assert await erring.says(await erring.called(f"/returns/{made['id']}/replace")) == "Undone."

    assert await erring.state() == before


@pytest.mark.parametrize(("undone", "bounced"), [("use", 0), ("receipt", 20_000)])
async def test_money_that_was_used_for_a_couriers_parcel_leaves_both_debts_as_they_were(
    erring, undone, bounced
):
    """``bounced`` is a deposit that was reversed after dispatch, which the customer still owes."""
    order = await erring.work.placed(method="cod")
    parcel = order["id"]
    erring.customer = order["customer_id"]
    deposit = bounced and await erring.receives(parcel, bounced)
    for step in ("ship", "deliver"):
        await erring.called(f"/orders/{parcel}/{step}")
    if deposit:
        await erring.says(deposit)
    receipt = await erring.receives(await tab(erring, 1), 130_000, allow_overpayment=True)
    total = order["total"]["amount"]
    debts = "outstanding, uncollected, courier_holds"
    assert (await erring.stored("orders", debts))[0] == (total, bounced, total - bounced)
    payment = (await erring.stored("payments", "id"))[-1]
    use = await erring.called(f"/payments/{payment}/apply", order_id=parcel)

    assert await erring.says(use if undone == "use" else receipt) == "Undone."

    assert (await erring.stored("orders", debts))[0] == (total, bounced, total - bounced)


async def test_a_sale_that_explains_a_count_corrects_the_costs_since_at_once(erring):
    """Otherwise the undo of an unrelated entry would be the one to change them."""
    variant = erring.work._items["GAMIS-M"]
    path = f"/products/{variant['product_id']}/variants/{variant['variant_id']}"
    await erring.work.must("PATCH", path, {"on_hand": 10})
    wrong = await erring.called("/stock/receipts", items=[{"sku": "GAMIS-M", "quantity": 5}])
    sale = await erring.order(quantity=2, on_credit=True)
    await erring.did(f"/proposals/{sale}/accept")
    await count_shelf(erring, 8)
    delivery = {"sku": "GAMIS-M", "quantity": 10, "cost": rupiah(42_000)}
    await erring.called("/stock/receipts", items=[delivery])
    await erring.called(f"/orders/{sale}/hand-over")
    before = await erring.state()
    assert ("GAMIS-M", 18, 0, (8 * 60_000 + 10 * 42_000) // 18) in before["stock"]

    assert await erring.says(wrong) == "Undone."

    assert await erring.state() == before


async def test_a_sale_that_was_shipped_during_a_count_is_voided_after_its_shipping(erring):
    await erring.work.paid(("GAMIS-M", 3))
    order = await erring.work.placed(("GAMIS-M", 2), method="cod")
    shipping = await erring.called(f"/orders/{order['id']}/ship")
    await count_shelf(erring, 40)

    await erring.says(shipping)
    await erring.says(f"/activity/orders/{order['id']}/void")

    assert ("GAMIS-M", 40 - 3, 0, 60_000) in (await erring.state())["stock"]


@pytest.mark.parametrize("is_allowed", [False, True])
async def test_an_order_is_no_debt_once_its_payment_and_then_its_shipping_are_undone(
    erring, is_allowed
):
    order = (await erring.work.placed())["id"]
    payment = await erring.receives(order, 100_000)
    shipping = await erring.called(f"/orders/{order}/ship")
    await erring.says(payment)
    if is_allowed:
        day = utc_now() + timedelta(days=20)
        await erring.called(f"/orders/{order}/collect-later", due_at=day.isoformat())

    assert await erring.says(shipping) == "Undone."

    stored = await erring.stored("orders", "collect_later, expires_at IS NULL")
    assert stored == [(is_allowed, is_allowed)]


async def test_a_voided_sale_was_gone_at_a_count_between_its_shipping_and_its_delivery(erring):
    await erring.work.paid(("GAMIS-M", 3))
    order = (await erring.work.paid(("GAMIS-M", 2)))["id"]
    await erring.called(f"/orders/{order}/ship")
    await count_shelf(erring, 40)
    await erring.called(f"/orders/{order}/deliver")

    await erring.says(f"/activity/orders/{order}/void")

    assert ("GAMIS-M", 40 - 3, 0, 60_000) in (await erring.state())["stock"]


async def test_packing_is_undone_without_the_shipping_that_came_after_it(erring):
    order = await tab(erring, 1)
    unpacked = await erring.state()
    packing = await erring.called(f"/orders/{order}/prepare")
    shipping = await erring.called(f"/orders/{order}/ship")
    shipped = await erring.state()

    assert await erring.says(packing) == "Undone."
    assert await erring.state() == shipped
    assert await erring.says(shipping) == "Undone."
    assert await erring.state() == unpacked


async def test_a_void_adds_no_goods_that_were_counted_after_an_undone_shipping(erring):
    order = await tab(erring, 2)
    await erring.receives(order, 200_000)
    await erring.says(await erring.called(f"/orders/{order}/ship"))
    await count_shelf(erring, 7)
    await erring.called(f"/orders/{order}/ship")

    await erring.says(f"/activity/orders/{order}/void")

    assert ("GAMIS-M", 7, 0, 60_000) in (await erring.state())["stock"]


async def test_a_wrong_day_to_pay_is_undone_without_the_day_that_replaced_it(erring):
    order = (await erring.by_hand(1))["id"]
    before = await erring.state()
    days = [(utc_now() + timedelta(days=n)).isoformat() for n in (3, 9)]
    wrong, right = [await erring.called(f"/orders/{order}/collect-later", due_at=e) for e in days]
    agreed = await erring.state()

    assert await erring.says(wrong) == "Undone."
    assert await erring.state() == agreed
    assert await erring.says(right) == "Undone."
    assert await erring.state() == before


async def test_a_debt_payment_leaves_an_order_that_only_a_mistake_made_a_debt(erring):
    order = (await erring.by_hand(1))["id"]
    await tab(erring, 2)
    undo = await erring.called(f"/orders/{order}/collect-later")
    await pays_debts(erring, 200_000)

    await erring.says(undo)

    assert await erring.books() == [(100_000, 0), (200_000, 200_000)]


async def test_an_order_that_loses_a_debt_payment_is_paid_by_its_own_later_surplus(erring):
    oldest = await tab(erring, 1)
    newer = await tab(erring, 2)
    undo = await erring.receives(oldest, 100_000)
    await pays_debts(erring, 100_000)
    await erring.receives(newer, 150_000, allow_overpayment=True)

    await erring.says(undo)

    assert await erring.books() == [(100_000, 100_000), (200_000, 150_000)]


async def test_a_waiver_comes_back_with_the_total_that_needed_it(erring):
    order = await tab(erring, 2)
    await erring.receives(order, 150_000)
    await erring.called(f"/orders/{order}/waive", reason="langganan")
    before = await erring.state()
    line = {"line_id": erring.work._items["GAMIS-M"]["variant_id"], "quantity": 1}

    await erring.says(await erring.called(f"/orders/{order}/corrections", items=[line]))

    assert await erring.books() == [(200_000, 150_000)]
    assert (await erring.state())["net_profit"] == before["net_profit"]
    assert await erring.stored("orders", "status") == ["paid"]


async def test_a_late_sale_loses_the_units_of_a_wrong_count_that_the_next_count_found(erring):
    async def on_hand():
        return next(row[1] for row in (await erring.state())["stock"] if row[0] == "GAMIS-M")

    card = await erring.order(agreed_at=utc_now())
    shelf = await on_hand()
    wrong = await count_shelf(erring, shelf - 4)
    await count_shelf(erring, shelf - 1)
    await erring.did(f"/proposals/{card}/accept")
    assert await on_hand() == shelf + 1

    await erring.says(wrong)

    assert await on_hand() == shelf - 1


async def test_an_edit_keeps_the_cost_that_an_undo_has_written_since_it_was_read(erring):
    undo = await erring.called(
        "/stock/receipts", items=[{"sku": "GAMIS-M", "quantity": 50, "cost": rupiah(6_000)}]
    )
    ids = {name: UUID(str(key)) for name, key in erring.work._items["GAMIS-M"].items()}

    async with erring.work.uow(erring.work.shop.id) as uow:
        product = await uow.products.get(ids["product_id"])
        await erring.says(undo)
        product.change_variant(ids["variant_id"], weight_grams=250, at=await uow.now())
        await uow.commit()

    assert [row[3] for row in (await erring.state())["stock"] if row[0] == "GAMIS-M"] == [60_000]


async def test_an_undone_correction_takes_no_units_back_from_a_count(erring):
    card = await erring.order(agreed_at=utc_now())
    await erring.did(f"/proposals/{card}/accept")
    await count_shelf(erring, 7)
    before = await erring.state()
    line = {"line_id": erring.work._items["GAMIS-M"]["variant_id"], "quantity": 3}

    await erring.says(await erring.called(f"/orders/{card}/corrections", items=[line]))

    assert (await erring.state())["stock"] == before["stock"]


async def test_an_undo_moves_no_debt_payment_to_a_sale_that_it_had_passed_over(erring):
    older = await erring.order()
    await erring.did(f"/proposals/{older}/accept")
    newer = await tab(erring, 1)
    later_day = (utc_now() + timedelta(days=20)).isoformat()
    undo = await erring.called(f"/orders/{newer}/collect-later", due_at=later_day)
    await pays_debts(erring, 100_000)
    before = await erring.books()

    await erring.says(undo)

    assert await erring.books() == before
