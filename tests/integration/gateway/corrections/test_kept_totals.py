"""A weighing that changes a total by little, and money for the total before a correction."""

import re
from functools import partial
from uuid import UUID

import pytest
import pytest_asyncio

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.bank.codes import fixed_codes as fixed_codes
from tests.support.bank.page import BankingShop
from tests.support.commerce.payments.settings import send_proof
from tests.support.gateway.corrections import charges, rupiah
from tests.support.gateway.orders import SELLING
from tests.support.gateway.packing import ADDRESS
from tests.support.gateway.payments import ACCOUNT
from tests.support.money.questions import as_answered

EGGS = "TELUR"
BEEF = "SAPI"
KILO = 100
"""Both are sold in steps of 10 g."""


class WeighingShop(BankingShop):
    """A kilo of eggs costs Rp24.000, and one of beef Rp140.000. Shipping is free."""

    async def add_goods(self):
        await self.must("PUT", "/selling", SELLING | {"shipping": {"flat_fee": 0}})
        for sku, step_price in ((EGGS, 240), (BEEF, 1_400)):
            variant = {"sku": sku, "price": rupiah(step_price), "stock": 100 * KILO}
            await self.add_product(sku.title(), variant | {"unit": {"name": "kg", "steps": KILO}})

    async def use_codes(self):
        methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT], "unique_amount": True}
        await self.must("PUT", "/payment-methods", methods)

    async def weigh(self, order, steps, sku=EGGS, *, keep=True):
        return (await self.correct(order, self.line(sku, steps), keep_total=keep))["order"]

    async def form(self, order, kilos, **fields):
        """Return the console's form of a one-line order, as its preview leaves it."""
        order = await self.order(order)
        [line] = order["lines"]
        form = {"version": order["version"], "line": line["id"], "product": line["product_id"]}
        form |= {"variant": line["variant_id"], "quantity": kilos, "address": ADDRESS}
        preview = await self.console(order, "correct/preview", form | fields)
        totals = preview.text.partition('id="order-total"')[2]
        for tag in re.findall(r"<input[^>]*>", totals):
            if "checkbox" not in tag or " checked" in tag:
                form[re.search('name="(.*?)"', tag)[1]] = re.search('value="(.*?)"', tag)[1]
        return form

    async def console(self, order, action, form):
        url = f"/console/orders/{order['id']}/{action}"
        return await self.api.http.post(url, data=form, headers=self.owner)

    async def takes_default(self, order, action, form):
        question = await self.console(order, action, form)
        await self.console(order, action, form | as_answered(question.text))

    async def answers_line(self, line, dialog_url):
        """Record a line with the default answer that its dialog shows."""
        await self.does(line, "orders", **as_answered(await self.page(dialog_url)))

    async def sends_proof(self, order, amount):
        customer_id = UUID(order["customer_id"])
        assert await send_proof(self.uow, self.shop.id, customer_id, claimed=True, amount=amount)


@pytest_asyncio.fixture(loop_scope="session")
async def grocer(packing_api, shop, gateway_db, runtime, owner):
    uow = partial(SqlUnitOfWork, runtime.database)
    made = await WeighingShop(packing_api, shop, gateway_db, uow, runtime.queue).open()
    made.owner = owner
    await made.add_goods()
    yield made
    assert await made.audit() == []


def total(order):
    return order["total"]["amount"]


@pytest.mark.parametrize(
    ("kilos", "rounding"), [pytest.param("1.02", -480, marks=pytest.mark.quick), ("0.99", 240)]
)
async def test_the_console_keeps_a_paid_total(grocer, kilos, rounding):
    order = await grocer.paid((EGGS, KILO))

    response = await grocer.console(order, "correct", await grocer.form(order, kilos))

    assert response.status_code == 204
    assert charges(await grocer.order(order)) == {"rounding": rounding}
    assert await grocer.state(order) == ("paid", 24_000, 0)
    assert await grocer.open_tickets() == []
    assert await grocer.figures("sales", "sales", "net_cash") == (24_000, 24_000)
    assert await grocer.figures("gross-profit", "income") == (24_000,)


async def test_a_few_grams_less_keep_a_voucher_in_the_console(grocer):
    voucher = {"code": "HEMAT", "amount_off": rupiah(5_000), "min_spend": rupiah(24_000)}
    await grocer.must("POST", "/vouchers", voucher)
    order = await grocer.placed((EGGS, KILO), voucher_code="HEMAT")

    await grocer.console(order, "correct", await grocer.form(order, "0.99"))
    assert charges(await grocer.order(order)) == {"discount": -5_000, "rounding": 240}

    await grocer.console(order, "correct", await grocer.form(order, "0.5"))
    assert charges(await grocer.order(order)) == {}


async def test_a_few_grams_less_do_not_cost_the_free_shipping(grocer):
    shipping = {"flat_fee": 15_000, "free_from": 24_000}
    await grocer.must("PUT", "/selling", SELLING | {"shipping": shipping})
    order = await grocer.placed((EGGS, KILO))

    await grocer.console(order, "correct", await grocer.form(order, "0.99"))

    after = await grocer.order(order)
    assert (total(after), charges(after)) == (24_000, {"shipping": 15_000, "rounding": -14_760})


async def test_a_new_shipping_fee_is_not_kept_with_a_lower_weight(grocer):
    order = await grocer.placed((EGGS, KILO))
    fee = {"amount": 20_000, "reason": "Instant courier"}

    after = await grocer.correct(order, grocer.line(EGGS, 99), shipping_fee=fee, keep_total=True)

    assert total(after["order"]) == 43_760


async def test_staff_see_the_offer_before_it_counts_and_can_decline_it(grocer):
    order = await grocer.paid((EGGS, KILO))
    unseen = await grocer.form(order, "1") | {"quantity": "1.02"}

    response = await grocer.console(order, "correct", unseen)
    assert "Keep the total at Rp24.000" in response.text
    assert await grocer.order(order) == order

    declined = await grocer.form(order, "1.02", is_keep_offered="true")
    await grocer.console(order, "correct", declined)
    assert await grocer.state(order) == ("confirmed", 24_000, 480)


async def test_a_program_keeps_a_total_only_if_it_asks(grocer):
    order = await grocer.paid((EGGS, KILO))

    corrected = await grocer.correct(order, grocer.line(EGGS, 102))

    assert corrected["keepable_total"] == rupiah(24_000)
    assert await grocer.state(order) == ("confirmed", 24_000, 480)


async def test_other_changes_of_the_goods_are_no_weighing(grocer):
    await grocer.add_product("Permen", {"sku": "PERMEN", "price": rupiah(200), "stock": 9})
    order = await grocer.placed((EGGS, KILO), ("PERMEN", 1))

    counted = await grocer.weigh(order, 2, "PERMEN")
    mixed = await grocer.correct(
        order, grocer.line(EGGS, 101), grocer.line("PERMEN", 0), keep_total=True
    )

    assert total(counted) == 24_400
    assert (total(mixed["order"]), mixed["keepable_total"]) == (24_240, None)


async def test_a_second_weighing_replaces_the_rounding(grocer):
    order = await grocer.paid((EGGS, KILO))
    found = []
    for steps in (102, 97, 100, 104, 108):
        after = await grocer.weigh(order, steps)
        found.append((total(after), charges(after).get("rounding")))

    kept = [(24_000, -480), (24_000, 720), (24_000, None), (24_000, -960)]
    assert found == [*kept, (25_920, None)]


async def test_a_paid_total_is_offered_again_after_a_mistyped_weight(grocer):
    order = await grocer.paid((EGGS, 2 * KILO))
    await grocer.console(order, "correct", await grocer.form(order, "20.3"))

    assert "keep_total" not in await grocer.form(order, "2.2")
    await grocer.console(order, "correct", await grocer.form(order, "2.03"))

    assert charges(await grocer.order(order)) == {"rounding": -720}
    assert await grocer.state(order) == ("paid", 48_000, 0)
    assert await grocer.open_tickets() == []


async def test_undoing_a_weighing_returns_to_the_first_total(grocer):
    order = await grocer.paid((EGGS, KILO))
    await grocer.weigh(order, 99, keep=False)

    await grocer.console(order, "correct", await grocer.form(order, "1"))

    assert await grocer.state(order) == ("paid", 24_000, 0)
    assert await grocer.open_tickets() == []


async def test_the_rounding_stays_until_its_own_line_changes(grocer):
    order = await grocer.placed((EGGS, KILO), (BEEF, KILO))
    await grocer.weigh(order, 102)

    noted = await grocer.correct(order, note="Pagi")
    added = await grocer.correct(order, grocer.item("GAMIS-M"), grocer.line(BEEF, 200))
    removed = await grocer.correct(order, grocer.line(EGGS, 0))

    assert [total(each["order"]) for each in (noted, added, removed)] == [164_000, 404_000, 380_000]


async def test_a_kept_total_keeps_its_deposit(grocer):
    await grocer.must("PUT", "/deposit-settings", {"rule": {"percent": 50}})
    order = await grocer.paid((EGGS, KILO), amount=12_000)

    await grocer.weigh(order, 102)
    after = (await grocer.correct(order, note="Pagi"))["order"]

    assert (after["deposit"], after["stage"]) == (rupiah(12_000), "to_prepare")
    assert await grocer.state(order) == ("confirmed", 12_000, 12_000)


async def test_a_total_with_tax_a_voucher_and_a_code_is_kept_and_paid_by_its_line(grocer):
    await grocer.use_codes()
    await grocer.must("PUT", "/tax", {"name": "PPN", "percent": 11})
    await grocer.must("POST", "/vouchers", {"code": "HEMAT", "percent_off": 10})
    order = await grocer.placed((EGGS, KILO), voucher_code="HEMAT")

    after = await grocer.weigh(order, 102)
    await grocer.accepts(await grocer.reports(total(order)))

    bill = {"discount": -2_448, "tax": 2_424, "unique_amount": 394, "rounding": -480}
    assert charges(after) == bill
    assert await grocer.state(order) == ("paid", 24_370, 0)


async def test_a_courier_collects_the_kept_total(grocer):
    methods = {"methods": ["cod"], "cod": {"percent": 3}, "cash_rounding": 500}
    await grocer.must("PUT", "/payment-methods", methods)
    order = await grocer.placed((EGGS, KILO), method="cod")

    await grocer.weigh(order, 103)
    await grocer.must("POST", f"/orders/{order['id']}/ship", {})
    await grocer.record(order, 24_500)

    assert await grocer.state(order) == ("shipped", 24_500, 0)


async def test_a_reversed_payment_leaves_the_kept_total_due(grocer):
    order = await grocer.placed((EGGS, KILO))
    await grocer.record(order, 24_000)
    await grocer.weigh(order, 102)

    await grocer.must("POST", f"/orders/{order['id']}/reverse-payment", {"reason": "Salah"})

    assert await grocer.state(order) == ("confirmed", 0, 24_000)


@pytest.mark.parametrize(("steps", "wanted", "left"), [(102, None, 100_000), (99, EGGS, 124_000)])
async def test_a_return_is_worth_what_was_paid_for_its_line(grocer, steps, wanted, left):
    order = await grocer.paid((EGGS, KILO), ("GAMIS-M", 1))
    await grocer.weigh(order, steps)
    await grocer.must("POST", f"/orders/{order['id']}/ship", {})
    item = {"line_id": order["lines"][0]["id"], "quantity": steps, "reason": "defective"}
    item["wanted_variant_id"] = wanted and grocer.item(wanted)["variant_id"]
    found = await grocer.must("POST", "/returns", {"order_id": order["id"], "items": [item]})

    for step in ("approve", "receive", "replace" if wanted else "refund"):
        await grocer.step(found, step)

    assert await grocer.figures("sales", "net_cash") == (left,)
    assert await grocer.open_tickets() == []
    assert (await grocer.must("GET", "/orders?status=confirmed"))["data"] == []


async def test_refunds_before_and_after_a_kept_total_add_up_to_what_was_paid(grocer):
    order = await grocer.paid((EGGS, KILO), (BEEF, KILO))
    path = f"/orders/{order['id']}/refund"
    await grocer.post(path, items=[grocer.line(EGGS, 50)])
    await grocer.correct(order, grocer.line(EGGS, 49), grocer.line(BEEF, 102), keep_total=True)

    assert await grocer.state(order) == ("paid", 152_000, 0)
    await grocer.post(path)
    assert [entry[1] for entry in await grocer.cash()] == [164_000, -12_000, -152_000]


async def test_a_waiting_proof_pays_the_kept_total(grocer):
    order = await grocer.placed((BEEF, KILO))
    await grocer.sends_proof(order, 140_000)

    await grocer.console(order, "correct", await grocer.form(order, "1.04"))
    await grocer.must("POST", f"/orders/{order['id']}/approve-proof", {})

    assert await grocer.state(order) == ("paid", 140_000, 0)


@pytest.mark.parametrize(
    ("sku", "steps", "status", "due", "by_program"),
    [
        (BEEF, 104, "confirmed", 5_600, False),
        (EGGS, 102, "paid", 0, True),
        (EGGS, 99, "paid", 0, False),
    ],
)
async def test_a_line_of_an_earlier_total_pays_its_order(
    grocer, sku, steps, status, due, by_program
):
    await grocer.use_codes()
    order = await grocer.placed((sku, KILO))
    await grocer.weigh(order, 150, sku, keep=False)
    after = await grocer.weigh(order, steps, sku, keep=False)
    line = await grocer.reports(total(order), "CR JOKO")
    assert "before it was corrected" in await grocer.page(f"?line={line}")

    if by_program:
        await grocer.must("POST", f"/bank-lines/{line}/apply", {"candidate": [order["id"]]})
    else:
        await grocer.answers_line(line, await grocer.first_button(line))

    assert await grocer.state(order) == (status, total(order), due)
    assert await grocer.open_tickets() == []
    await grocer.does(line, "undo")
    assert await grocer.state(order) == ("confirmed", 0, total(after))


async def test_a_line_that_came_before_the_correction_keeps_its_order(grocer):
    order = await grocer.placed((BEEF, KILO))
    line = await grocer.reports(140_000, "CR JOKO")

    await grocer.weigh(order, 104, BEEF, keep=False)
    await grocer.run_tasks()

    assert await grocer.is_on_home()
    await grocer.must("POST", f"/bank-lines/{line}/apply", {"candidate": [order["id"]]})
    assert await grocer.state(order) == ("confirmed", 140_000, 5_600)


async def test_a_line_well_above_the_new_total_leads_to_its_order(grocer):
    await grocer.use_codes()
    order = await grocer.placed((BEEF, KILO))
    await grocer.weigh(order, 90, BEEF)
    line = await grocer.reports(140_394, "CR JOKO")

    choices = await grocer.page(await grocer.first_button(line))

    assert f"For the order {order['number']}" in choices
    assert "Rp14.000 more than" in await grocer.page(f"/lines/{line}/orders?order={order['id']}")


async def test_a_part_payment_lowers_the_earlier_total_too(grocer):
    order = await grocer.placed((BEEF, KILO))
    await grocer.weigh(order, 110, BEEF)
    await grocer.record(order, 50_000, allow_partial=True, method="cash")

    total_line = await grocer.reports(140_000, "CR JOKO")
    assert await grocer.suggestion(total_line) == "Not the shop's"
    line = await grocer.reports(90_000, "CR JOKO")
    assert order["number"] in await grocer.page(await grocer.first_button(line))
    await grocer.answers_line(line, f"/lines/{line}/orders?order={order['id']}")
    assert await grocer.state(order) == ("confirmed", 140_000, 14_000)


async def test_a_line_of_an_earlier_total_does_not_claim_a_part_payment(grocer):
    await grocer.use_codes()
    order = await grocer.placed((BEEF, KILO))
    await grocer.weigh(order, 110, BEEF, keep=False)
    await grocer.record(order, 50_000, allow_partial=True, method="bank_transfer")
    await grocer.reports(total(order), "CR JOKO")

    line = await grocer.reports(50_000, "CR JOKO")

    assert await grocer.is_explained(line)


async def test_an_earlier_total_is_not_given_to_another_order(grocer):
    await grocer.use_codes()
    order = await grocer.placed((BEEF, KILO))
    await grocer.weigh(order, 110, BEEF)

    other = await grocer.placed((BEEF, KILO), name="Rina")

    assert (total(order), total(other)) == (140_394, 140_395)


async def test_a_proof_of_an_earlier_total_goes_to_its_order(grocer):
    order = await grocer.placed((EGGS, KILO))
    await grocer.weigh(order, 102, keep=False)
    body = {"customer_id": order["customer_id"], "items": [grocer.item("GAMIS-M")]}
    body |= {"payment_method": "bank_transfer", "delivery": {"method": "pick_up"}}
    newer = await grocer.must("POST", "/orders/place", body)

    await grocer.sends_proof(order, 24_000)

    stages = [(await grocer.order(each))["stage"] for each in (order, newer)]
    assert stages == ["checking_proof", "awaiting_payment"]
    form = {"method": "bank_transfer", "amount": "24.000"}
    await grocer.takes_default(order, "approve-proof", form)
    assert await grocer.state(order) == ("paid", 24_000, 0)
