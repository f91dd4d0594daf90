"""The question about a difference, as a form, a proof, a card and a bank line ask and book it."""

from uuid import UUID, uuid4

import pytest
import pytest_asyncio
from playwright.async_api import expect

from tests.support.browser import open_browser
from tests.support.commerce.own_number.cards import PAGE, rp
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.console import PHONE, page_problems
from tests.support.gateway.activity import ErringShop
from tests.support.gateway.console import console_member
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import audit_books
from tests.support.gateway.served import served
from tests.support.gateway.work import send_proof
from tests.support.money.questions import answers_in, as_answered, ask, submit


@pytest_asyncio.fixture(autouse=True, loop_scope="session")
async def _audited(work):
    yield
    assert await audit_books(work.db, work.shop) == []


async def ledger(sale):
    return await sale.stored("payments", "captured, unapplied")


@pytest.mark.parametrize(
    ("where", "came", "offered", "answer", "order_after", "unapplied"),
    [
        ("form", 99_500, "part rounding* fee", "rounding", (99_500, 99_500), 0),
        ("proof", 97_500, "part* rounding fee", "fee", (100_000, 97_500), 0),
        ("card", 60_000, "part* waive", "waive", (100_000, 60_000), 0),
        ("line", 60_000, "part* waive", "part", (100_000, 60_000), 0),
        ("line", 102_000, "rounding keep*", "rounding", (102_000, 102_000), 0),
        ("card", 120_000, "keep*", "keep", (100_000, 100_000), 20_000),
    ],
)
async def test_every_place_offers_and_books_the_same(
    sale, where, came, offered, answer, order_after, unapplied
):
    order = (await sale.by_hand(1))["id"]
    page, url, form = await ask(sale, where, order, came)
    assert answers_in(page) == offered.split()

    assert "ecorded" in await submit(sale, url, form | as_answered(page, answer))

    assert await sale.books() == [order_after]
    assert await ledger(sale) == [(came, unapplied)]
    assert await sale.stored("orders", "status") == ["confirmed" if answer == "part" else "paid"]


@pytest.mark.parametrize(
    ("where", "answer", "books", "money"),
    [
        pytest.param("form", "change", [0, 48_000], (48_000, 0), marks=pytest.mark.quick),
        pytest.param("card", "change", [0, 48_000], (48_000, 0), marks=pytest.mark.quick),
        ("form", "rounding", [0, 50_000], (50_000, 0)),
        ("card", "keep", [0, 48_000], (50_000, 2_000)),
    ],
)
async def test_cash_above_an_order_of_a_customer_who_owes_more(sale, where, answer, books, money):
    await sale.tab(30_000, hours_ago=24)
    order = await sale.tab(48_000)
    page, url, form = await ask(sale, where, order, 50_000, "cash")
    assert answers_in(page) == ["debts", "change*", "rounding", "keep"]

    await submit(sale, url, form | as_answered(page, answer))

    assert [paid for _, paid in await sale.books()] == books
    assert await ledger(sale) == [money]


async def test_a_surplus_pays_her_other_debts_by_default(sale):
    order = await sale.tab(48_000)
    await sale.tab(30_000, hours_ago=24)
    page, url, form = await ask(sale, "line", order, 60_000)

    await submit(sale, url, form | as_answered(page))

    assert await sale.books() == [(48_000, 48_000), (30_000, 12_000)]


async def test_a_rest_that_held_money_covers_is_not_given_up(sale):
    page, url, form = await ask(sale, "form", await sale.tab(20_000), 20_500, "cash")
    await submit(sale, url, form | as_answered(page, "keep"))
    order = (await sale.by_hand(1))["id"]

    page, url, form = await ask(sale, "card", order, 99_500)
    assert answers_in(page) == []
    await submit(sale, url, form | as_answered(page))

    assert await sale.books() == [(20_000, 20_000), (100_000, 100_000)]


@pytest.mark.parametrize(
    ("came", "answer"),
    [(96_000, "rounding"), (60_000, "waive")],
)
async def test_an_answer_on_a_card_is_undone(sale, came, answer):
    erring = ErringShop(sale.http, sale.work, sale.owner, sale.chat, sale.customer)
    order = await erring.tab(100_000)
    page, url, _ = await ask(erring, "card", order, came, "cash")
    before = await erring.state()

    await erring.post(await erring.did(url.removeprefix("/console"), **as_answered(page, answer)))

    assert await erring.state() == before


async def test_a_reversal_takes_a_rounding_back(sale):
    order = await sale.tab(100_000)
    page, url, form = await ask(sale, "card", order, 96_000, "cash")
    await submit(sale, url, form | as_answered(page, "rounding"))

    await sale.work.must("POST", f"/orders/{order}/reverse-payment", {"reason": "Salah"})

    assert await sale.books() == [(100_000, 0)]


async def test_a_card_takes_no_change_from_a_transfer(sale):
    page, url, _ = await ask(sale, "card", await sale.tab(48_000), 50_000, None)
    form = as_answered(page, "change")

    assert "does not fit" in await submit(sale, url, form | {"method": "bank_transfer"})
    assert await ledger(sale) == []
    await submit(sale, url, form | {"method": "cash"})
    assert await ledger(sale) == [(48_000, 0)]


async def test_a_card_without_a_method_rounds_cash_up(sale):
    page, url, _ = await ask(sale, "card", await sale.tab(48_500), 49_000, None)

    await submit(sale, url, as_answered(page) | {"method": "cash"})

    assert await sale.books() == [(49_000, 49_000)]


async def test_an_outdated_card_waives_nothing(sale):
    order = (await sale.by_hand(1))["id"]
    page, url, _ = await ask(sale, "card", order, 60_000, "cash")
    [line] = (await sale.work.must("GET", f"/orders/{order}"))["lines"]
    items = [{"line_id": line["id"], "quantity": 2}]
    await sale.work.must("POST", f"/orders/{order}/corrections", {"items": items})

    assert "does not fit" in await submit(sale, url, as_answered(page, "waive"))
    assert await ledger(sale) == []


@pytest.mark.parametrize("where", ["form", "card"])
async def test_a_cashier_cannot_round_a_bill_down(sale, work, where):
    _, cashier = await console_member(work.db, work.shop, "agent", preset="cashier")
    page, url, form = await ask(sale, where, await sale.tab(100_000), 99_500, "cash")

    await submit(sale, url, form | as_answered(page, "rounding"), cashier)

    assert await ledger(sale) == []


async def test_a_customers_last_instalment_can_be_rounded_down(sale):
    await sale.tab(50_500)
    await sale.tab(30_000, hours_ago=24)
    url = f"/console/customers/{sale.customer}/record-payment"
    form = {"amount": 80_000, "method": "cash", "owed": 80_500}

    await submit(sale, url, form | as_answered(await submit(sale, url, form)))

    assert await sale.books() == [(50_500, 50_500), (29_500, 29_500)]


async def test_a_typed_amount_is_asked_about_on_its_card(sale):
    await sale.tab(48_000)
    url = f"{PAGE}/{await sale.payment(None, 10_000)}/accept"

    card = await submit(sale, url, {"amount": "50.000", "method": "cash"})

    assert answers_in(card) == ["change*", "rounding", "keep"]
    await submit(sale, url, as_answered(card) | {"method": "cash", "total": 50_000})
    assert await ledger(sale) == [(48_000, 0)]


async def test_an_order_is_recorded_apart_from_a_payment_that_lacks_a_rounding(sale):
    order = await sale.order(quantity=1, price=rp(48_500))
    await sale.payment(order, 48_000)
    assert "Record with its payment" not in await sale.page()

    await sale.tap(order)

    assert answers_in(await sale.page()) == ["part", "rounding*"]


@pytest.mark.browser
async def test_a_card_and_a_proof_are_answered_on_a_phone(gateway_db, sale, owner):
    order = (await sale.by_hand(1))["id"]
    await send_proof(sale.work.uow, sale.work.shop.id, UUID(sale.customer), claimed=True)
    await sale.payment(await sale.tab(48_000), 40_000)
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(viewport=PHONE, locale="id")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()

        await page.goto(f"{url}{PAGE}")
        await page.locator(".card-line summary").click()
        await page.get_by_label("Bebaskan sisanya").check()
        await expect(page.locator("[name=line]")).not_to_be_checked()
        await sale.order()  # its card makes the list refresh
        await expect(page.locator(".proposal")).to_have_count(2)
        await expect(page.get_by_label("Bebaskan sisanya")).to_be_checked()
        assert await page_problems(page) == []
        await page.get_by_role("button", name="Catat: Tunai").click()
        await expect(page.locator(".proposal")).to_have_count(1)

        await page.goto(f"{url}/console/orders/{order}")
        await page.locator('[hx-get$="/approve-proof"]:visible').first.click()
        await page.locator("#modal [name=amount]").fill("99.500")
        await page.locator("#modal [type=submit]").click()
        await expect(page.get_by_label("Bulatkan tagihan ke bawah")).to_be_checked()
        await page.locator("#modal [type=submit]").click()
        await expect(page.locator("main")).to_contain_text("Pembulatan")
        await context.close()

    assert await sale.books() == [(99_500, 99_500), (48_000, 40_000)]


async def test_change_is_not_booked_with_money_that_is_kept(sale):
    order = await sale.by_hand(1)
    form = {"amount": 120_000, "method": "cash", "answer": "change", "as_unapplied": True}
    url = f"/console/orders/{order['id']}/record-payment"
    asked = await submit(sale, url, {"amount": 120_000, "method": "cash"})

    await submit(sale, url, as_answered(asked) | form)

    assert await ledger(sale) == [(100_000, 100_000)]


async def test_a_walk_ins_surplus_gets_a_ticket_because_she_has_no_balance(sale):
    item = sale.work._items["GAMIS-M"]
    order = uuid4()
    form = {"order_id": order, "product": item["product_id"], "variant": item["variant_id"]}
    await submit(sale, "/console/orders/new", form | {"quantity": 1, "paid_now": "qris"})
    await sale.work.must("POST", f"/orders/{order}/reverse-payment", {"reason": "salah"})
    asked, url, form = await ask(sale, "form", order, 150_000)

    await submit(sale, url, form | as_answered(asked) | {"answer": "keep"})

    assert await ledger(sale) == [(0, 0), (150_000, 50_000)]
    assert len(await sale.stored("tickets", "id")) == 1
