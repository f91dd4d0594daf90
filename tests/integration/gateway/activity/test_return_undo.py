"""Undoing the steps of a return, and a refund. A shirt costs Rp60.000 and sells for Rp100.000."""

import re

import pytest

from shared.kernel.ids import new_id
from tests.support.gateway.app import is_problem
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.corrections import audit_books
from tests.support.gateway.returns import idr
from tests.support.gateway.shirt_shop import shirts as shirts

_BOOKS = (
    "SELECT number, status, fulfilment_status, paid, outstanding FROM orders"
    " WHERE tenant_id = $1 AND NOT is_voided",
    "SELECT sku, on_hand, reserved, cost FROM variants WHERE tenant_id = $1",
    "SELECT coalesce(sum(captured - refunded), 0), coalesce(sum(unapplied), 0) FROM payments"
    " WHERE tenant_id = $1",
    "SELECT r.status, r.lines::text, r.replacement_id, t.status = 'resolved' FROM returns r"
    " JOIN tickets t ON t.id = ticket_id WHERE r.tenant_id = $1 AND r.status <> 'cancelled'",
)


@pytest.fixture(autouse=True)
async def audited(shirts, gateway_db, shop):
    yield
    assert await audit_books(gateway_db, shop) == []


async def books(shirts):
    tables = [await shirts.db.fetch(query, shirts.shop.id) for query in _BOOKS]
    rows = [sorted(map(tuple, table), key=repr) for table in tables]
    return rows, await shirts.profits(), await shirts.total("sales", "revenue")


async def sold(shirts, paid):
    """Sell two shirts. ``paid`` is how much of Rp200.000 has come, or ``cod``."""
    if paid == "cod":
        return await shirts.sent_cod(M=2)
    if paid == 200_000:
        return await shirts.shipped(M=2)
    order = await shirts.sent_on_credit(M=2)
    if paid:
        await shirts.pay(order, paid, allow_partial=True)
    return order


@pytest.mark.parametrize(
    ("paid", "quantity", "wanted", "steps"),
    [
        (150_000, 1, None, "approve receive refund"),
        ("cod", 2, None, "approve receive refund"),
        (200_000, 1, "L", "approve receive replace"),
        (0, 2, "L", "approve receive replace"),
        (100_000, 1, "L", "approve receive refund"),
        ("cod", 1, "L", "approve receive close"),
        (200_000, 1, "L", "approve cancel"),
        (0, 1, None, "refuse"),
    ],
)
async def test_each_step_goes_back_to_the_books_before_it(shirts, paid, quantity, wanted, steps):
    order = await sold(shirts, paid)
    await shirts.receive_goods(10, 90_000)
    before = await books(shirts)
    made = await shirts.request(order, "M", wanted, quantity=quantity)
    history = [(await shirts.last_activity(), before)]
    for name in steps.split():
        before = await books(shirts)
        await shirts.step(made, name)
        history.append((await shirts.last_activity(), before))

    for activity_id, before in reversed(history):
        await shirts.undo(activity_id)
        assert await books(shirts) == before


async def test_an_exchange_with_a_difference_is_undone_and_made_again(shirts):
    address = f"/products/{shirts.product['id']}/variants/{shirts.variant('L')}"
    await shirts.must("PATCH", address, {"price": idr(130_000)})
    made = await shirts.received(await shirts.shipped(M=2), "M", "L")
    before = await books(shirts)
    await shirts.step(made, "replace")
    profits = await shirts.profits()

    await shirts.undo(await shirts.last_activity())
    assert await books(shirts) == before

    await shirts.step(made, "replace")
    assert await shirts.profits() == profits


async def at_counter(http, shirts, member, order, **fields):
    line = order["lines"][0]["id"]
    form = {"key": new_id(), "order": order["id"], "line": line, "returned": line, "units": 2}
    form |= {"by_hand": True} | fields
    response = await http.post("/console/returns/counter", data=form, headers=member)
    assert response.is_success, response.text
    return response.headers["x-undo"]


@pytest.mark.quick
async def test_the_undo_of_a_counter_returns_refund_takes_its_goods_back_too(http, shirts, owner):
    order = await shirts.shipped(M=3)
    before = await books(shirts)
    await at_counter(http, shirts, owner, order)

    page = await text_of(http, f"/console/orders/{order['id']}", owner)
    [undo] = re.findall(r'hx-post="([^"]+/refunds/[^"]+/undo)"', page)
    assert (await http.post(undo, headers=owner)).is_success

    assert await books(shirts) == before
    assert "Return completed" in await text_of(http, "/console/activity", owner)


async def test_a_cashier_undoes_her_own_exchange(http, shirts, agent):
    order = await shirts.shipped(M=3)
    before = await books(shirts)
    undo = await at_counter(http, shirts, agent, order, wanted=shirts.variant("L"))
    assert await shirts.stock("L") == (18, 0)

    assert (await http.post(undo, headers=agent)).is_success

    assert await books(shirts) == before


async def test_a_return_of_an_earlier_release_goes_back_step_by_step(http, shirts, owner):
    order = await shirts.shipped(M=3)
    made = await shirts.request(order, "M")
    before = await books(shirts)
    for name in ("approve", "receive", "refund"):
        await shirts.step(made, name)
    await shirts.db.execute("DELETE FROM activity_subjects WHERE tenant_id = $1", shirts.shop.id)

    for address in (f"/console/orders/{order['id']}", *[f"/console/returns/{made['id']}"] * 2):
        page = await text_of(http, address, owner)
        [undo] = re.findall(r'hx-post="([^"]+/(?:refunds|returns)/[^"]+/undo[^"]*)"', page)
        assert (await http.post(undo, headers=owner)).is_success
    is_problem(await http.post(undo, headers=owner), 409, "changed_meanwhile")

    assert await books(shirts) == before


async def test_sales_since_a_wrong_arrival_get_the_cost_that_they_would_have_had(shirts):
    order = await shirts.shipped(M=20)
    await shirts.receive_goods(5, 90_000)
    await shirts.received(order, "M", quantity=5)
    arrival = await shirts.last_activity()
    await shirts.paid(M=2)

    await shirts.undo(arrival)

    assert (await shirts.stock("M"), await shirts.cost()) == ((3, 0), 90_000)
    assert await shirts.total("gross-profit", "cost") == (20 * 60_000 + 2 * 90_000,)


async def test_a_customer_who_paid_the_lowered_bill_owes_the_rest_again(shirts):
    order = await shirts.sent_on_credit(M=2)
    await shirts.received(order, "M")
    arrival = await shirts.last_activity()
    await shirts.pay(order, 100_000)

    await shirts.undo(arrival)

    assert (await shirts.must("GET", f"/orders/{order['id']}"))["amount_due"] == idr(100_000)
    await shirts.pay(order, 100_000)
    assert await shirts.profits() == (80_000, 80_000)


async def test_a_later_step_is_named(shirts):
    order = await shirts.shipped(M=20)
    first = await shirts.request(order, "M", quantity=20)
    await shirts.step(first, "refuse")
    refusal = await shirts.last_activity()
    second = await shirts.step(await shirts.request(order, "M"), "approve")
    approval = await shirts.last_activity()
    await shirts.step(second, "receive")
    arrival = await shirts.last_activity()
    await shirts.placed(M=1)
    sale = await shirts.last_activity()

    for activity_id, later in ((refusal, arrival), (approval, arrival), (arrival, sale)):
        refused = await shirts.ask("POST", f"/activity/{activity_id}/undo")
        is_problem(refused, 409, "later_step")
        assert later in refused.text


async def test_a_refund_before_shipping_is_undone_after_a_delivery_and_a_sale(shirts):
    order = await shirts.paid(M=10)
    await shirts.refund(order, 1)
    refund = await shirts.last_activity()
    await shirts.receive_goods(10, 80_000)
    await shirts.paid(M=1)

    await shirts.undo(refund)

    assert (await shirts.stock("M"), await shirts.cost()) == ((19, 0), 70_000)
    assert await shirts.profits() == (430_000, 430_000)


@pytest.mark.parametrize(("units", "ending"), [(2, "waive"), (1, "return")])
async def test_an_order_that_ended_together_with_its_return_stands_again(shirts, units, ending):
    await shirts.ships_for(12_000)
    order = await shirts.sent_on_credit(M=2)
    made = await shirts.request(order, "M", None, quantity=units)
    for name in ("approve", "receive"):
        await shirts.step(made, name)
    before = await books(shirts)
    await shirts.do(order, ending, reason="batal")
    ended = await books(shirts)

    await shirts.undo(await shirts.last_activity())

    assert await books(shirts) == before != ended
    await shirts.do(order, ending, reason="batal")
    assert await books(shirts) == ended


async def test_an_earlier_return_is_not_in_the_way_of_a_delivery(shirts):
    order = await shirts.sent_cod(M=2)
    await shirts.request(order, "M", None, quantity=1)
    before = await books(shirts)
    await shirts.do(order, "deliver")

    await shirts.undo(await shirts.last_activity())

    assert await books(shirts) == before


async def test_a_part_paid_parcel_is_on_its_way_again_without_its_return(shirts):
    order = await shirts.sent_cod(M=2)
    await shirts.pay(order, 50_000, allow_partial=True)
    made = await shirts.request(order, "M", None, quantity=1)
    await shirts.step(made, "approve")
    before = await books(shirts)
    await shirts.step(made, "receive")

    await shirts.undo(await shirts.last_activity())

    assert await books(shirts) == before


async def test_the_shipping_of_a_replacement_for_a_cod_parcel_is_undone(shirts):
    made = await shirts.received(await shirts.sent_cod(M=2), "M", "L")
    replacement_id = (await shirts.step(made, "replace"))["replacement_id"]
    before = await books(shirts)
    await shirts.do({"id": replacement_id}, "ship")

    await shirts.undo(await shirts.last_activity())

    assert await books(shirts) == before


async def test_goods_that_came_back_lower_the_debt_again_without_the_delivery(shirts):
    order = await shirts.sent_cod(M=2)
    await shirts.received(order, "M", None, quantity=2)
    before = await books(shirts)
    await shirts.do(order, "deliver")

    await shirts.undo(await shirts.last_activity())

    assert await books(shirts) == before


async def test_a_parcel_is_on_its_way_again_only_when_its_last_return_is_undone(shirts):
    order = await shirts.sent_cod(M=3)
    approvals = []
    for _ in range(2):
        await shirts.step(await shirts.request(order, "M", None, quantity=1), "approve")
        approvals.append(await shirts.last_activity())

    statuses = []
    for approval in approvals:
        await shirts.undo(approval)
        statuses.append((await shirts.must("GET", f"/orders/{order['id']}"))["fulfilment_status"])

    assert statuses == ["delivered", "shipped"]


@pytest.mark.parametrize(("has_paid", "debt"), [(False, 200_000), (True, 0)])
async def test_a_closed_return_lowers_the_bill_only_if_she_had_really_paid(shirts, has_paid, debt):
    order = await shirts.sent_on_credit(M=2)
    made = await shirts.received(order, "M", None, quantity=1)
    await shirts.pay(order, 100_000)
    payment = await shirts.last_activity()
    if has_paid:
        await shirts.pay(order, 100_000, as_unapplied=True)
    await shirts.step(made, "close")

    await shirts.undo(payment)

    owed = await shirts.db.fetch("SELECT outstanding FROM orders WHERE id = $1", order["id"])
    assert owed[0][0] == debt


async def test_a_wrong_payment_leads_to_the_exchange_that_took_its_money(shirts):
    order = await shirts.sent_on_credit(M=2)
    await shirts.pay(order, 200_000)
    payment = await shirts.last_activity()
    await shirts.step(await shirts.received(order, "M", "L", quantity=1), "replace")
    exchange = await shirts.last_activity()

    assert await shirts.step_in_the_way(payment) == exchange


async def test_a_refund_leaves_the_newest_payments_account_also_after_a_correction(shirts):
    order = await shirts.sent_on_credit(M=2)
    await shirts.pay(order, 100_000, allow_partial=True)
    await shirts.pay(order, 100_000, "bank_transfer")
    [[first]] = await shirts.db.fetch(
        "SELECT id FROM payments WHERE tenant_id = $1 AND method = 'cash'", shirts.shop.id
    )
    await shirts.must("POST", f"/payments/{first}/correct", {"method": "qris"})
    await shirts.undo(await shirts.last_activity())

    await shirts.refund(order, 1, by_hand=True)

    refunded = "SELECT method FROM payments WHERE tenant_id = $1 AND refunded > 0"
    assert [row[0] for row in await shirts.db.fetch(refunded, shirts.shop.id)] == ["bank_transfer"]


async def test_an_exchange_does_not_use_a_wrong_price_that_stood_when_its_order_was_placed(shirts):
    path = f"/products/{shirts.product['id']}/variants/{shirts.variant('L')}"
    await shirts.must("PATCH", path, {"price": idr(10_000)})
    mistake = await shirts.last_activity()
    order = await shirts.shipped(M=1)
    await shirts.undo(mistake)
    await shirts.must("PATCH", path, {"price": idr(130_000)})

    made = await shirts.step(await shirts.received(order, "M", "L"), "replace")

    replacement = await shirts.must("GET", f"/orders/{made['replacement_id']}")
    assert replacement["subtotal"] == idr(100_000)


async def test_money_that_is_taken_off_a_parcel_after_it_left_is_owed_by_the_customer(shirts):
    await shirts.must("PUT", "/payment-methods", {"methods": ["cod", "cash"]})
    await shirts.pay(await shirts.placed("cash", M=1), 130_000, allow_overpayment=True)
    order = await shirts.placed("cod", M=1)
    [[held]] = await shirts.db.fetch("SELECT id FROM payments WHERE tenant_id = $1", shirts.shop.id)
    await shirts.must("POST", f"/payments/{held}/apply", {"order_id": order["id"]})
    mistake = await shirts.last_activity()
    await shirts.do(order, "ship")
    await shirts.do(order, "deliver")

    await shirts.undo(mistake)

    debts = "SELECT courier_holds, uncollected FROM orders WHERE id = $1"
    assert tuple((await shirts.db.fetch(debts, order["id"]))[0]) == (70_000, 30_000)


@pytest.mark.parametrize(("wanted", "ending"), [(None, "refund"), ("L", "replace")])
async def test_a_waiver_is_undone_after_the_return_that_it_made_worthless(shirts, wanted, ending):
    order = await shirts.sent_on_credit(M=3)
    await shirts.do(order, "waive", reason="salah")
    waiver = await shirts.last_activity()
    made = await shirts.received(order, "M", wanted, quantity=1)
    await shirts.step(made, ending)
    settled = await shirts.last_activity()

    assert await shirts.step_in_the_way(waiver) == settled
    await shirts.undo(settled)
    await shirts.undo(waiver)
    await shirts.step(made, "refund")

    owed = await shirts.db.fetch("SELECT outstanding FROM orders WHERE id = $1", order["id"])
    assert owed[0][0] == 200_000
    assert (await shirts.request(order, "M", None, quantity=2))["status"] == "requested"


@pytest.mark.parametrize("later", ["payment", "shipping"])
async def test_an_exchange_leads_to_what_was_done_with_its_replacement(shirts, later):
    is_paid = later == "shipping"
    order = await (shirts.shipped(M=1) if is_paid else shirts.sent_on_credit(M=2))
    made = await shirts.step(await shirts.received(order, "M", "L", quantity=1), "replace")
    exchange = await shirts.last_activity()
    replacement = {"id": made["replacement_id"]}
    await (shirts.do(replacement, "ship") if is_paid else shirts.pay(replacement, 100_000))

    assert await shirts.step_in_the_way(exchange) == await shirts.last_activity()


async def test_a_corrected_payment_leads_to_its_refund(shirts):
    order = await shirts.paid(M=2)
    payment = await shirts.last_activity()
    await shirts.refund(order, 1, by_hand=True)
    refund = await shirts.last_activity()
    [[first]] = await shirts.db.fetch(
        "SELECT id FROM payments WHERE tenant_id = $1", shirts.shop.id
    )
    await shirts.must("POST", f"/payments/{first}/correct", {"method": "qris"})

    assert await shirts.step_in_the_way(payment) == refund


async def test_a_debt_payment_leaves_a_tab_that_has_a_return(shirts):
    older = await shirts.sent_on_credit(M=1)
    newer = await shirts.sent_on_credit(M=4)
    await shirts.pay(older, 100_000)
    mistake = await shirts.last_activity()
    money = {"method": "cash", "amount": idr(100_000)}
    await shirts.must("POST", f"/customers/{shirts.customer}/record-payment", money)
    await shirts.step(await shirts.received(newer, "M", None, quantity=1), "refund")

    await shirts.undo(mistake)

    owed = "SELECT outstanding FROM orders WHERE tenant_id = $1 ORDER BY id"
    assert [row[0] for row in await shirts.db.fetch(owed, shirts.shop.id)] == [0, 300_000]


async def test_a_cancellation_whose_goods_are_sold_names_them(shirts):
    on_hand, _ = await shirts.stock("M")
    await shirts.do(await shirts.placed(M=on_hand), "cancel")
    cancellation = await shirts.last_activity()
    await shirts.placed(M=1)

    url = f"{shirts.base}/activity/{cancellation}/undo"
    refusal = await shirts.http.post(url, headers=shirts.key)

    assert refusal.json()["detail"].startswith("Too little of M is left")


async def test_a_later_undo_does_not_bring_back_the_cost_at_which_an_exchange_reserved(shirts):
    order = await shirts.shipped(L=1)
    await shirts.receive_goods(10, 20_000)
    wrong_delivery = await shirts.last_activity()
    made = await shirts.step(await shirts.request(order, "L", "M"), "approve")
    await shirts.undo(wrong_delivery)
    await shirts.placed(M=1)
    wrong_sale = await shirts.last_activity()
    await shirts.step(made, "cancel")
    cost = await shirts.cost()

    await shirts.undo(wrong_sale)

    assert await shirts.cost() == cost


async def test_a_return_takes_back_its_delivery_also_without_the_orders_events(shirts):
    order = await shirts.sent_cod(M=2)
    await shirts.step(await shirts.request(order, "M", None, quantity=1), "approve")
    await shirts.db.execute("DELETE FROM domain_events WHERE tenant_id = $1", shirts.shop.id)

    await shirts.undo(await shirts.last_activity())

    assert (await shirts.must("GET", f"/orders/{order['id']}"))["fulfilment_status"] == "shipped"
