"""Without codes, equal amounts are told apart by names, rivals and open proposals, or by staff."""

import re
from dataclasses import replace
from datetime import timedelta
from html import unescape
from uuid import UUID

import pytest
import pytest_asyncio

from commerce_agent.application.services.bank_lines.links.candidates import find_lines_for_proposal
from commerce_agent.domain.entities.proposals.content import PaymentBasis, ProposedPayment
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from shared.persistence.database import open_database
from tests.support.bank.page import bank as bank
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.work import WorkShop

PRICE = 112_000
BOTH_ORDERS = pytest.mark.parametrize("is_line_first", [True, False])


@pytest_asyncio.fixture(loop_scope="session")
async def work(bank, packing_api, shop, gateway_db):
    async with open_database(gateway_db.settings) as database:
        work = WorkShop(packing_api, shop, gateway_db, database)
        work._items = bank._items
        yield work


async def customer(bank, name, owes=0):
    key = (await bank.must("POST", "/customers", {"name": name}))["id"]
    if owes:
        await bank.must("POST", f"/customers/{key}/opening-balances", {"amount": rupiah(owes)})
    return key


async def chat_of(bank, work, name):
    return await work.chat({"customer_id": await customer(bank, name)})


def payment(order_id=None, amount=None, **fields):
    return ProposedPayment(
        order_id=order_id and UUID(str(order_id)),
        amount=amount and Money(amount, "IDR"),
        paid_at=utc_now(),
        paid_before=Money(0, "IDR"),
        **{"method": ManualMethod.BANK_TRANSFER} | fields,
    )


async def line_and_receipt(bank, order, text, *, is_line_first):
    """Record an order as paid and report a line of its amount, in either order."""
    amount = order["total"]["amount"]
    if not is_line_first:
        await bank.record(order, amount)
    line = await bank.reports(amount, text)
    if is_line_first:
        await bank.record(order, amount)
    return line


async def paid_by(bank, line):
    links = (await bank.must("GET", f"/bank-lines/{line}"))["links"]
    query = "SELECT order_id::text FROM payments WHERE id = $1"
    return [await bank.db.fetchval(query, UUID(link["entry_id"])) for link in links]


async def leads_to(bank, line):
    """Return the address of a line's first button or link."""
    actions = (await bank.page(f"?line={line}")).partition('class="bank-actions"')[2]
    return unescape(re.search(r'(?:href|hx-post|hx-get)="(.*?)"', actions)[1])


async def record(bank, proposal):
    url = f"/console/proposals/{proposal}/accept"
    response = await bank.api.http.post(url, headers=bank.owner)
    assert "x-done" in response.headers, response.text


@BOTH_ORDERS
async def test_a_line_with_his_name_pays_his_order_and_not_her_receipt(bank, is_line_first):
    hers, his = [await bank.placed(name=name) for name in ("Sari", "Budi Santoso")]

    line = await line_and_receipt(bank, hers, "CR BUDI SANTOSO", is_line_first=is_line_first)

    assert not await bank.is_explained(line)
    await bank.accepts(line)
    assert await paid_by(bank, line) == [his["id"]]
    assert "The bank shows every transfer" not in await bank.page()


@pytest.mark.parametrize(
    ("is_line_first", "name", "owes"),
    [(False, "Budi 🌸", 0), (True, "Budi", 300_000), (True, "Sari Budi", 0)],
)
async def test_a_line_that_names_any_other_customer_takes_a_choice(bank, name, owes, is_line_first):
    await customer(bank, name, owes)
    hers = await bank.placed(name="Sari")

    line = await line_and_receipt(bank, hers, f"CR {name.upper()}", is_line_first=is_line_first)

    assert not await bank.is_explained(line)
    assert (await bank.first_button(line)).endswith("/candidates")


@pytest.mark.parametrize(
    ("is_line_first", "payer", "other", "sender", "is_linked"),
    [
        (True, "Tika", "Putri", "KARTIKA PUTRI", True),
        (False, "Tika", "Kartika Putri", "KARTIKA PUTRI", False),
        (True, "Siti Rahma", "Aminah", "SITI AMINAH", False),
    ],
)
async def test_a_word_of_the_payers_full_name_is_not_another_customer(
    bank, payer, other, sender, is_linked, is_line_first
):
    await customer(bank, other)
    hers = await bank.placed(name=payer)

    line = await line_and_receipt(bank, hers, f"CR {sender}", is_line_first=is_line_first)

    assert await bank.is_explained(line) is is_linked


async def test_a_name_that_fits_two_payers_takes_a_choice(bank):
    putris, _ = [await bank.placed(name=name) for name in ("Putri", "Tika")]

    line = await line_and_receipt(bank, putris, "CR KARTIKA PUTRI", is_line_first=True)

    assert not await bank.is_explained(line)


@pytest.mark.parametrize(
    ("is_line_first", "sender", "is_linked"),
    [(True, "CR SARI", True), (False, "CR", False), (True, "CR", False)],
)
async def test_beside_an_equal_order_only_her_name_links(bank, sender, is_linked, is_line_first):
    hers, _ = [await bank.placed(name=name) for name in ("Sari", "Budi")]

    line = await line_and_receipt(bank, hers, sender, is_line_first=is_line_first)

    assert await bank.is_explained(line) is is_linked


async def test_a_statement_gives_each_receipt_its_payers_line_and_the_last_one_the_rest(bank):
    orders = [await bank.placed(name=name) for name in ("Sari", "Budi", "Rina")]
    for order in orders:
        await bank.record(order, PRICE)

    body = {"lines": [bank.next_line(PRICE, text) for text in ("CR", "CR RINA", "CR BUDI")]}
    lines = (await bank.must("POST", "/bank-lines", body))["lines"]

    paid = [await paid_by(bank, line["id"]) for line in lines]
    assert paid == [[orders[index]["id"]] for index in (0, 2, 1)]


async def debt_of(bank, customer_id, amount=PRICE):
    """Give a customer a debt, and return it as an order."""
    path = f"/customers/{customer_id}/opening-balances"
    return await bank.must("POST", path, {"amount": rupiah(amount)})


async def regulars(bank):
    """Return two customers, each with a linked line from somebody else's account."""
    keys = []
    for name, sender in (("Ibu Siti Aminah", "JOKO SUSILO"), ("Rina Wati", "JOKO PRIYONO")):
        order = await bank.placed(name=name)
        line = await line_and_receipt(bank, order, f"TRSF 0101 {sender}", is_line_first=False)
        assert await bank.is_explained(line)
        keys.append(order["customer_id"])
    return keys


async def test_an_earlier_sender_or_a_first_name_puts_her_first_among_many(bank):
    debts = [await debt_of(bank, key) for key in await regulars(bank)]
    for _ in range(26):
        await customer(bank, "Budi", owes=PRICE)

    for debt, sender in zip(debts, ("JOKO SUSILO kue", "JOKO PRIYONO"), strict=True):
        line = await bank.reports(PRICE, f"TRSF 0202 {sender}", booked_at=utc_now().isoformat())

        button = await bank.first_button(line)
        assert button.endswith("/candidates")
        assert debt["id"] in bank.first_choice(await bank.page(button))


@pytest.mark.parametrize(("is_line_first", "sender"), [(True, "JOKO SUSILO"), (False, "SITI")])
async def test_a_hint_links_nothing_beside_a_rival(bank, sender, is_line_first):
    siti, _ = await regulars(bank)
    hers = await debt_of(bank, siti)
    await bank.placed(name="Budi")

    line = await line_and_receipt(bank, hers, f"TRSF {sender}", is_line_first=is_line_first)

    assert not await bank.is_explained(line)


async def test_a_named_line_is_not_offered_for_a_paid_order_while_she_owes(bank):
    order = await bank.placed(name="Mba Sari")
    await line_and_receipt(bank, order, "TRSF 0101", is_line_first=False)
    await debt_of(bank, order["customer_id"], 3 * PRICE)

    line = await bank.reports(PRICE, "TRSF 0202 NOVITA SARI", booked_at=utc_now().isoformat())

    choices = await bank.page(await bank.first_button(line))
    assert "Check the other transfer" in choices
    assert "Towards the debt of Mba Sari" in choices
    assert "For the order" not in choices


async def later_receipt(bank, amount):
    """Record Ani's payment of ``amount`` for an order of today."""
    debt = await debt_of(bank, await customer(bank, "Bu Ani"), amount)
    await bank.record(debt, amount)


async def earlier_order(bank):
    order = await bank.placed(name="Lina Blok C")
    backdate = "UPDATE orders SET confirmed_at = confirmed_at - interval '1 day' WHERE id = $1"
    await bank.db.execute(backdate, UUID(order["id"]))
    return order


async def earlier_line(bank, text):
    booked_at = utc_now() - timedelta(hours=20)
    return await bank.reports(PRICE, text, booked_at=booked_at.isoformat())


@pytest.mark.parametrize(
    ("recorded", "text", "is_order_first"),
    [(PRICE - 500, "CR HERLINA", True), (PRICE - 500, "ANI", False)],
)
async def test_a_receipt_for_a_later_order_leads_only_with_its_amount_or_name(
    bank, recorded, text, is_order_first
):
    order = await earlier_order(bank)
    await later_receipt(bank, recorded)

    line = await earlier_line(bank, text)

    first, second = (await bank.must("GET", f"/bank-lines/{line}"))["candidates"]
    assert (first["order_ids"] == [order["id"]]) is is_order_first
    assert second["is_likely"]
    assert first["is_certain"] is (text == "ANI")
    assert "Its order was placed after this transfer." in await bank.page(
        f"/lines/{line}/candidates"
    )


async def test_a_near_receipt_for_a_later_order_keeps_its_line_from_being_private(bank):
    await later_receipt(bank, PRICE - 500)

    line = await earlier_line(bank, "CR SUAMI")

    assert await bank.must("POST", "/bank-lines/private", {"line_ids": [line]}) == {"line_ids": []}


async def test_a_near_receipt_for_a_later_order_keeps_a_line_from_linking(bank):
    await later_receipt(bank, PRICE - 500)
    order = await earlier_order(bank)
    await bank.record(order, PRICE)

    assert not await bank.is_explained(await earlier_line(bank, "CR SUAMI"))


async def test_equal_expenses_are_interchangeable(bank):
    fee = {"category": "fees", "method": "bank_transfer", "amount": 2_500}
    for _ in range(12):
        await bank.must("POST", "/expenses", fee)

    body = {"lines": [bank.next_line(-2_500) for _ in range(13)]}
    lines = (await bank.must("POST", "/bank-lines", body))["lines"]

    assert sum(line["is_explained"] for line in lines) == 12


async def test_a_line_leads_to_its_card_and_is_linked_when_that_is_recorded(bank, work):
    await customer(bank, "Rina", owes=200_000)
    chat = await chat_of(bank, work, "Budi")
    sale = await work.proposed_order(chat)
    paid = await work.propose(chat, payment(sale))
    line = await bank.reports(200_000, "CR")

    assert (await leads_to(bank, line)).startswith(f"/console/inbox/{chat.id}#proposal-")
    assert await bank.must("POST", "/bank-lines/private", {"line_ids": [line]}) == {"line_ids": []}

    named = await bank.reports(200_000, "CR BUDI")
    for proposal in (sale, paid):
        await record(bank, proposal)
    assert await paid_by(bank, named) == [str(sale)]
    assert not await bank.is_explained(line)


@pytest.mark.parametrize(
    ("amount", "text", "fits"),
    [(182_600, "CR", True), (50_000, "CR BUDI", True), (50_000, "CR", False)],
)
async def test_a_card_fits_by_its_stated_total_or_by_name(bank, work, amount, text, fits):
    chat = await chat_of(bank, work, "Budi")
    sale = await work.proposed_order(chat, stated_total=Money(182_600, "IDR"))

    address = await leads_to(bank, await bank.reports(amount, text))

    assert address.endswith(f"#proposal-{sale}" if fits else "/private")


async def test_another_customers_card_keeps_a_line_from_her_receipt(bank, work):
    question = payment(amount=PRICE, basis=PaymentBasis.CUSTOMER)
    await work.propose(await chat_of(bank, work, "Budi"), question)

    line = await line_and_receipt(bank, await bank.placed(), "CR", is_line_first=False)

    assert not await bank.is_explained(line)
    assert (await bank.first_button(line)).endswith("/candidates")
    assert "Record the payment of Budi" in await bank.page(f"/lines/{line}/candidates")


async def test_a_card_of_cash_takes_no_line_by_its_amount(bank, work):
    cash = payment(amount=70_000, method=ManualMethod.CASH)
    await work.propose(await chat_of(bank, work, "Budi"), cash)

    assert (await leads_to(bank, await bank.reports(70_000))).endswith("/private")


async def test_a_card_finds_its_lines_without_those_of_other_customers(bank, work):
    await customer(bank, "Rina")
    proposal = await work.propose(await chat_of(bank, work, "Budi"), payment())
    named, unnamed, _ = [await bank.reports(70_000, text) for text in ("BUDI", "CR", "RINA")]

    async with work.uow(work.shop.id) as uow:
        lines = await find_lines_for_proposal(uow, proposal, 70_000)

    assert [str(line.id) for line in lines] == [named, unnamed]


async def test_her_own_line_leads_to_the_private_money_that_paid_her_order(bank):
    order = await bank.placed(name="Sari")
    private = await bank.reports(PRICE, "CR MAMA")
    await bank.chooses(private)

    line = await bank.reports(PRICE, "CR SARI")

    assert (await bank.first_button(line)).endswith("/candidates")
    choices = await bank.page(f"/lines/{line}/candidates")
    assert "CR MAMA" in choices
    assert f"?line={private}" in choices
    assert await bank.is_on_home()
    await bank.does(private, "undo")
    await bank.accepts(line)
    assert await paid_by(bank, line) == [order["id"]]
    assert not await bank.is_on_home()


@pytest.mark.parametrize("owes", [100_000, 150_000])
async def test_her_own_line_asks_if_private_money_was_linked_to_her_instalment(bank, work, owes):
    chat = await work.chat({"customer_id": await customer(bank, "Sari", owes)})
    private = await bank.reports(50_000, "CR MAMA")
    await record(bank, await work.propose(chat, payment(amount=50_000)))
    assert await bank.is_explained(private)

    line = await bank.reports(50_000, "CR SARI")

    assert (await bank.first_button(line)).endswith("/candidates")
    assert f"?line={private}" in await bank.page(f"/lines/{line}/candidates")


@BOTH_ORDERS
async def test_a_line_after_her_earlier_instalment_may_be_the_next(bank, work, is_line_first):
    chat = await work.chat({"customer_id": await customer(bank, "Rina", owes=300_000)})
    earlier = replace(payment(amount=50_000), paid_at=utc_now() - timedelta(hours=14))
    card = await work.propose(chat, earlier)

    if not is_line_first:
        await record(bank, card)
    line = await bank.reports(50_000, "CR RINA", booked_at=utc_now().isoformat())
    if is_line_first:
        await record(bank, card)

    assert not await bank.is_explained(line)
    assert (await bank.first_button(line)).endswith("/candidates")
    assert "Towards the debt of Rina" in await bank.page(f"/lines/{line}/candidates")


async def test_a_line_after_his_payment_takes_a_choice_beside_her_equal_debt(bank, work):
    await customer(bank, "Rina", owes=50_000)
    chat = await work.chat({"customer_id": await customer(bank, "Budi", owes=300_000)})
    earlier = replace(payment(amount=50_000), paid_at=utc_now() - timedelta(hours=14))
    await record(bank, await work.propose(chat, earlier))

    line = await bank.reports(50_000, "CR", booked_at=utc_now().isoformat())

    assert (await bank.first_button(line)).endswith("/candidates")


async def test_a_part_with_his_name_is_offered_for_a_sale_without_a_way_to_pay(bank, work):
    await record(bank, await work.proposed_order(await chat_of(bank, work, "Budi")))

    line = await bank.reports(50_000, "CR BUDI")

    assert (await bank.first_button(line)).endswith("/candidates")
    assert "For the order" in await bank.page(f"/lines/{line}/candidates")


async def test_an_instalment_with_her_name_is_on_home_also_after_an_upgrade(bank, work):
    await customer(bank, "Rina", owes=300_000)
    await bank.reports(50_000, "CR MAMA")
    assert not await bank.is_on_home()

    await bank.reports(50_000, "CR RINA")
    assert await bank.is_on_home()

    await bank.run_tasks()
    await work.db.execute("UPDATE bank_lines SET candidate_ids = NULL")
    await SqlSweeper(work.uow.args[0]).restore_lost_work()
    await bank.run_tasks()
    assert await bank.is_on_home()


async def test_a_line_is_on_home_once_its_proposed_order_is_recorded(bank, work):
    agreed_at = utc_now() - timedelta(minutes=5)
    sale = await work.proposed_order(await chat_of(bank, work, "Budi"), agreed_at=agreed_at)
    await bank.reports(200_000, "CR BUDI")
    assert not await bank.is_on_home()

    await record(bank, sale)

    assert await bank.is_on_home()


@pytest.mark.parametrize(("sender", "is_shown"), [("CR SARI", True), ("CR BUDI", False)])
async def test_her_proof_is_not_shown_beside_his_transfer(bank, work, sender, is_shown):
    await customer(bank, "Budi")
    order = await bank.placed(name="Sari")
    await work.proof(order)
    await bank.reports(PRICE, sender)

    url = f"/console/orders/{order['id']}/approve-proof"

    assert ("Your bank shows" in await text_of(bank.api.http, url, bank.owner)) is is_shown
