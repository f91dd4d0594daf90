"""Money without an order counts once, and for the right customer, when a chat reports it."""

from uuid import uuid4

import pytest
import pytest_asyncio

from commerce_agent.domain.value_objects.ids import WALK_IN
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from tests.support import rows
from tests.support.commerce.own_number.cards import PAGE, Sale
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.console import console_member
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import audit_books
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.work import lines_of
from tests.support.money.owner.phone import Phone, label_of

SAME = "Yes, the same"
OLD_DEBT = "For a debt from before your books"
ANOTHER = "For someone else"


@pytest_asyncio.fixture(autouse=True, loop_scope="session")
async def _audited(work):
    yield
    assert await audit_books(work.db, work.shop) == []


@pytest_asyncio.fixture(loop_scope="session")
async def mother(http, work, owner):
    customer = (await work.must("POST", "/customers", {"name": "Bu Lastri"}))["id"]
    chat = await work.chat({"customer_id": customer})
    await rows.an_inbound(work.db, chat)
    return Sale(http, work, owner, chat, customer)


@pytest.fixture
def phone(http, owner):
    return Phone(http, owner, lambda _: None)


async def card_of(phone, proposal):
    return (await phone.open(PAGE)).css_first(f"#proposal-{proposal}")


def button(node, text):
    return next((each for each in node.css("a, button") if text in label_of(each)), None)


async def follow(phone, proposal, *labels):
    """Tap a card's button, and then one in each dialog that opens."""
    node = await card_of(phone, proposal)
    for label in labels:
        node = await phone.tap(button(node, label))
    return node


async def money(sale):
    return await sale.stored("payments", "captured, unapplied")


async def sell_at_counter(sale, method, **fields):
    item = sale.work._items["GAMIS-M"]
    form = {"order_id": uuid4(), "product": item["product_id"], "variant": item["variant_id"]}
    form |= {"quantity": "2", "paid_now": method} | fields
    response = await sale.http.post("/console/orders/new", data=form, headers=sale.owner)
    assert "x-done" in response.headers, response.text


@pytest.mark.quick
async def test_a_sons_cash_that_is_on_his_mothers_page_counts_once(sale, mother, phone):
    await mother.tab(120_000)
    await mother.pay_on_her_page(120_000)
    payment = await sale.payment(None, 120_000)

    assert "Bu Lastri" in label_of(await card_of(phone, payment))
    assert await sale.tap(payment) == "possible_duplicate"
    await follow(phone, payment, SAME)

    assert await money(sale) == [(120_000, 0)]
    assert await sale.stored("proposals", "status") == ["accepted", "recorded_elsewhere"]


async def test_a_sons_card_offers_his_mothers_tab_first_and_her_own_card_then_asks(
    sale, mother, phone
):
    tab = await mother.tab(120_000)
    payment = await sale.payment(None, 120_000)
    card = await card_of(phone, payment)
    assert "Bu Lastri" in label_of(card.css_first("button"))
    assert card.css_first(".primary") is None

    await follow(phone, payment, "Bu Lastri", "Record: Cash")

    assert await sale.books() == [(120_000, 120_000)]
    assert await mother.tap(await mother.payment(tab, 120_000)) != "done"
    assert await money(sale) == [(120_000, 0)]


async def test_a_card_leads_to_another_customers_order_that_is_not_recorded_yet(
    sale, mother, phone
):
    order = await mother.order()
    card = await card_of(phone, await sale.payment(None, 200_000, "bank_transfer"))
    assert button(card, "Record the order of Bu Lastri").attrs["href"].endswith(str(order))


@pytest.mark.parametrize(("method", "asks"), [("bank_transfer", True), ("cash", False)])
async def test_a_walk_ins_transfer_is_asked_about_but_not_cash(sale, phone, method, asks):
    await sell_at_counter(sale, method)
    [(total, _)] = await sale.books()
    payment = await sale.payment(None, total, "bank_transfer", paid_at=utc_now())

    assert (button(await card_of(phone, payment), SAME) is not None) is asks
    assert await sale.tap(payment) == ("possible_duplicate" if asks else "done")


async def test_a_walk_ins_sale_after_her_card_warns_until_the_kept_money_is_reversed(sale, work):
    await sale.tap(await sale.payment(None, 200_000, "bank_transfer"))
    [holder] = await sale.stored("orders", "id")

    for _ in range(2):
        await sell_at_counter(sale, "bank_transfer")

    async def warnings():
        tickets = await sale.stored("tickets", "status, source_key")
        return [status for status, key in tickets if key.endswith("counted_twice")]

    assert len(await warnings()) == 1
    for ticket in await sale.stored("tickets", "id"):
        assert "undo this payment" in await sale.page(f"/console/tickets/{ticket}")
    work_on_home = lines_of(await sale.page("/console/home"))
    assert any("icket" in line for line in work_on_home), work_on_home
    await work.must("POST", f"/orders/{holder}/reverse-payment", {"reason": "Counted twice"})
    assert await warnings() == ["resolved"]


@pytest.mark.parametrize("is_line_first", [True, False])
async def test_a_husbands_transfer_pays_his_wifes_order_once(
    sale, mother, work, phone, is_line_first
):
    await mother.tab(180_000)
    payment = await sale.payment(None, 180_000, "bank_transfer")
    line = {"id": "1", "account_number": ACCOUNT["number"], "booked_at": sale.paid_at.isoformat()}
    line |= {"amount": {"amount": 180_000, "currency": "IDR"}, "text": "TRSF JOKO"}
    await work.must("POST", "/bank-lines", {"lines": [line]})

    if is_line_first:
        await mother.pay_on_her_page(180_000, "bank_transfer")
        await follow(phone, payment, SAME)
    else:
        await follow(phone, payment, "Bu Lastri", "Record: Bank transfer")

    assert await sale.books() == [(180_000, 180_000)]
    assert await money(sale) == [(180_000, 0)]


@pytest.mark.parametrize(("owed", "is_named"), [(50_000, False), (200_000, True)])
async def test_two_customers_who_pay_the_same_for_their_own_orders_are_not_asked(
    sale, mother, phone, is_named, owed
):
    await mother.tab(50_000)
    await mother.pay_on_her_page(50_000)
    await mother.tab(50_000, hours_ago=20)
    own = await sale.tab(owed)
    payment = await sale.payment(own if is_named else None, 50_000)

    card = await card_of(phone, payment)
    assert "Bu Lastri" not in label_of(card)
    await phone.tap(card.css_first(".primary"))
    assert await money(sale) == [(50_000, 0), (50_000, 0)]


async def test_a_son_who_owes_too_is_asked_if_his_chat_names_his_mother(sale, mother, phone):
    await mother.tab(120_000)
    await mother.pay_on_her_page(120_000)
    await sale.tab(300_000)
    payment = await sale.payment(None, 120_000, note="bon ibu Lastri")
    assert button(await card_of(phone, payment), SAME)


async def test_a_smaller_receipt_is_shown_but_cannot_be_the_same(sale, phone):
    await sale.tab(300_000)
    payment = await sale.payment(None, 120_000)
    await sale.pay_on_her_page(50_000)
    [receipt] = await sale.stored("payments", "id")

    card = await card_of(phone, payment)
    assert "Already recorded: Rp50.000" in label_of(card)
    assert button(card, SAME) is None
    assert await sale.tap(payment, f"dismiss?same_as={receipt}") == "possible_duplicate"

    await sale.pay_on_her_page(70_000)
    await follow(phone, payment, SAME)
    assert await money(sale) == [(50_000, 0), (70_000, 0)]


async def test_money_for_nothing_is_kept_for_its_customer_and_invents_no_debt(sale, phone):
    payment = await sale.payment(None, 130_000, is_outside_books=True)
    card = await card_of(phone, payment)
    assert "Rp130.000 is kept for the customer" in label_of(card)

    await phone.tap(card.css_first("button"))
    await sale.run_tasks()

    assert await money(sale) == [(130_000, 130_000)]
    assert await sale.books() == [(0, 0)]
    assert "Rp130.000" in await sale.page(f"/console/customers/{sale.customer}")
    [holder] = await sale.stored("orders", "id")
    assert "Money without an order" in await sale.page(f"/console/orders/{holder}")
    assert await sale.stored("sends", "body") == []


@pytest.mark.parametrize(
    ("has_order", "whole", "books"),
    [(False, "170.000", [(170_000, 100_000)]), (True, None, [(60_000, 60_000), (40_000, 40_000)])],
)
async def test_two_taps_book_money_for_a_debt_from_before_the_books(
    sale, phone, has_order, whole, books
):
    order = await sale.tab(60_000) if has_order else None
    payment = await sale.payment(order, 100_000, note="brownies", is_outside_books=True)

    dialog = await follow(phone, payment, OLD_DEBT)
    if whole:
        dialog.css_first("[name=old_debt]").attrs["value"] = whole
    await phone.tap(button(dialog, "Record: Cash"))

    assert await sale.books() == books
    assert phone.taps == 2


@pytest.mark.parametrize("choice", ["customer", "order"])
async def test_she_finds_the_customer_or_the_order_of_a_part_payment(sale, mother, phone, choice):
    await mother.tab(300_000)
    own = await sale.tab(80_000)
    payment = await sale.payment(own, 80_000)

    assert "Bu Lastri" in label_of((await follow(phone, payment, ANOTHER)).body)
    found = await phone.open(f"{PAGE}/{payment}/payers?search=lastri")
    dialog = await phone.tap(found.css_first(f'[hx-get*="{choice}="]'))
    assert "Payment for Bu Lastri" in label_of(dialog.body)
    await phone.tap(button(dialog, "Record: Cash"))

    assert await sale.books() == [(300_000, 80_000), (80_000, 0)]


async def test_the_chosen_customers_own_receipt_is_asked_about(sale, mother, phone):
    await mother.tab(300_000)
    await mother.pay_on_her_page(80_000)
    payment = await sale.payment(await sale.tab(80_000), 80_000)

    assert await sale.tap(payment, customer=mother.customer) == "possible_duplicate"
    dialog = await phone.open(f"{PAGE}/{payment}/card?customer={mother.customer}")
    await phone.tap(button(dialog, SAME))

    assert (await sale.stored("proposals", "status"))[-1] == "recorded_elsewhere"


async def test_an_amount_that_she_types_is_searched_too(sale, mother, phone):
    await mother.tab(120_000)
    await mother.pay_on_her_page(120_000)
    payment = await sale.payment(None, method=None)

    form = {"amount": "120.000", "method": "cash"}
    response = await sale.http.post(f"{PAGE}/{payment}/accept", data=form, headers=sale.owner)
    assert SAME in response.text
    await phone.tap(button(await phone.open(f"{PAGE}/{payment}/card?amount=120.000"), SAME))

    assert await money(sale) == [(120_000, 0)]
    assert (await sale.stored("proposals", "status"))[-1] == "recorded_elsewhere"


async def test_a_bad_choice_books_nothing(sale, mother):
    hers = await mother.tab(100_000)
    own = await sale.tab(100_000)
    payment = await sale.payment(own, 50_000)

    assert await sale.tap(payment, customer=uuid4()) == "customer_not_found"
    assert await sale.tap(payment, customer=WALK_IN) == "walk_in_customer"
    assert await sale.tap(payment, order=uuid4()) == "order_not_found"
    assert await sale.tap(payment, order=hers, customer=mother.customer) == "bad_receipt"
    assert await sale.tap(payment, old_debt="50.000") == "bad_receipt"
    assert await money(sale) == []


async def test_a_member_who_may_not_manage_orders_sees_and_pays_no_other_customers(
    sale, mother, work
):
    tab = await mother.tab(120_000)
    payment = await sale.payment(None, 120_000)
    _, agent = await console_member(work.db, work.shop, "agent")
    await work.db.execute(
        "UPDATE memberships SET preset = 'chat', rights = '{take_cash}'"
        " WHERE tenant_id = $1 AND role = 'agent'",
        work.shop.id,
    )

    assert "Bu Lastri" not in (await sale.http.get(PAGE, headers=agent)).text
    assert (await sale.http.get(f"{PAGE}/{payment}/payers", headers=agent)).status_code == 403
    assert await sale.tap(payment, member=agent, order=tab) == "right_missing"


async def test_a_program_enters_an_old_debt_by_its_target(sale, work):
    payment = await sale.payment(None, 100_000)
    target = {"old_debt": 170_000}
    await work.must("POST", f"/proposals/{payment}/accept", {"target": target})
    assert await sale.books() == [(170_000, 100_000)]


async def test_the_whole_old_debt_that_the_chat_names_is_filled_in(sale, phone):
    whole = Money(170_000, "IDR")
    payment = await sale.payment(None, 100_000, is_outside_books=True, old_debt_total=whole)

    await follow(phone, payment, OLD_DEBT, "Record: Cash")

    assert await sale.books() == [(170_000, 100_000)]


async def test_several_orders_and_an_old_debt_are_refused_together(sale):
    tabs = [await sale.tab(50_000), await sale.tab(60_000, hours_ago=20)]
    payment = await sale.payment(None, 200_000)

    assert await sale.tap(payment, order=tabs, old_debt="90.000") == "bad_receipt"
    assert await money(sale) == []


async def test_her_own_sale_that_is_paid_again_beside_her_kept_money_warns(sale):
    await sale.tap(await sale.payment(None, 200_000))

    await sell_at_counter(sale, "cash", customer=sale.customer)

    assert [key.split()[-1] for key in await sale.stored("tickets", "source_key")] == [
        "counted_twice"
    ]
