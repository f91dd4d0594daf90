"""The cards of purchases, refunds and promised days, and the shop's debts to suppliers."""

import re
from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.application.services.tickets.called_off import report_called_off
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.proposals.content import (
    ProposedExpense,
    ProposedPayday,
    ProposedRefund,
)
from commerce_agent.infrastructure.persistence.expenses.supplier_debts import SqlSupplierDebtQueries
from shared.kernel.clock import utc_now
from tests.support.commerce.own_number.cards import PAGE
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.console import console_member, field_errors
from tests.support.gateway.console import owner as owner
from tests.support.gateway.work import ACCOUNT, lines_of

OWED = "/console/payments?tab=owed"
FRIDAY = (utc_now() + timedelta(days=4)).replace(microsecond=0)
TRANSFER = "bank_transfer"


async def owed(sale, at=None):
    debts = await SqlSupplierDebtQueries(sale.database).owed(sale.work.shop.id, at=at)
    return [debt.total.amount for debt in debts]


async def spent(sale):
    return sum(await sale.stored("expenses", "amount"))


async def on_credit(sale, total=660_000):
    at = utc_now() - timedelta(days=5)
    await sale.further(ProposedExpense, goods="tepung", total=total, pay_by=FRIDAY, at=at)
    return (await sale.record_all())[1]


async def with_deposit(sale, amount=150_000):
    order = await sale.order(agreed_at=utc_now() - timedelta(days=3))
    await sale.payment(order, amount, TRANSFER)
    await sale.record_all()
    return order


@pytest.mark.parametrize(
    ("fields", "debts", "paid"),
    [
        pytest.param({"total": 90_000, "paid": 90_000}, [660_000], 90_000, marks=pytest.mark.quick),
        ({"total": 90_000, "paid": 750_000}, [], 750_000),
        ({"paid": 160_000}, [500_000], 160_000),
    ],
)
async def test_her_money_pays_the_purchase_and_then_her_debt(sale, fields, debts, paid):
    await on_credit(sale)
    assert "Rp660.000" in await sale.page(OWED)
    await sale.further(ProposedExpense, method=TRANSFER, **fields)

    said, undo = await sale.record_all()

    assert (said, await owed(sale), await spent(sale)) == ("Recorded: 1.", debts, paid)
    booked = await sale.stored("expenses", "category, account, paid_at")
    assert booked == [("stock_purchase", f"BCA {ACCOUNT['number']}", sale.paid_at)]
    assert await owed(sale, at=utc_now() - timedelta(days=1)) == [660_000]
    assert await sale.books() == []

    await sale.post(undo)
    assert (await owed(sale), await spent(sale), len(await sale.lines())) == ([660_000], 0, 1)


async def test_a_payment_waits_for_its_purchase_which_is_not_undone_before_it(sale):
    at = utc_now() - timedelta(days=1)
    await sale.further(ProposedExpense, total=660_000, on_credit=True, at=at)
    payment = await sale.further(ProposedExpense, paid=600_000, method="cash", pay_by=FRIDAY)
    assert await sale.tap(payment) == "proposal_waits"

    await sale.record_all()
    [debt] = await SqlSupplierDebtQueries(sale.database).owed(sale.work.shop.id)
    assert (debt.total.amount, debt.due_at) == (60_000, FRIDAY)

    bought = (await sale.stored("activities", "id"))[0]
    said, _ = await sale.post(f"/console/activity/{bought}/undo")
    assert (said, await owed(sale)) == (
        "You have paid for this purchase since. Undo that payment first.",
        [60_000],
    )


async def test_money_that_she_has_entered_by_hand_counts_once_and_pays_the_debt(sale):
    await on_credit(sale)
    await sale.post("/console/expenses", amount="660.000", category="stock_purchase")
    card = await sale.further(ProposedExpense, paid=660_000, method="cash")
    assert (await sale.lines(), await sale.tap(card)) == ([], "possible_duplicate")

    [expense] = await sale.stored("expenses", "id")
    await sale.tap(card, f"dismiss?same_as={expense}")
    assert (await owed(sale), await spent(sale)) == ([], 660_000)

    await sale.post(f"/console/expenses/{expense}/undo")
    assert (await owed(sale), await spent(sale), len(await sale.lines())) == ([660_000], 0, 1)


async def test_a_payment_of_what_she_has_recorded_as_paid_asks(sale):
    await sale.tap(await sale.further(ProposedExpense, total=660_000), method=TRANSFER)
    card = await sale.further(ProposedExpense, paid=660_000, method=TRANSFER)
    assert (await sale.lines(), await sale.tap(card)) == ([], "possible_duplicate")

    form = {"paid": "660.000", "way": TRANSFER}
    asked = await sale.http.post(f"{PAGE}/{card}/edit", data=form, headers=sale.owner)
    assert ("Is it the same?" in asked.text, await spent(sale)) == (True, 660_000)


async def test_a_purchase_that_she_has_entered_by_hand_is_owed_once(sale):
    await sale.post("/console/expenses", amount="600.000", category="other", supplier="Aan")
    [entry] = await sale.stored("supplier_entries", "id")
    fields = {"total": 660_000, "paid": 60_000, "method": "cash", "on_credit": True}
    card = await sale.further(ProposedExpense, **fields)
    assert (await sale.lines(), "such a debt to Aan" in await sale.page()) == ([], True)
    assert await sale.tap(card) == "possible_duplicate"

    _, undo = await sale.post(f"{PAGE}/{card}/dismiss?same_as={entry}")
    await sale.post(undo)
    assert (await sale.stored("proposals", "status")).count("open") == 1
    await sale.post(f"{PAGE}/{card}/dismiss?same_as={entry}")
    await sale.record_all()
    rest = 600_000
    assert (await owed(sale), await spent(sale)) == ([rest], 60_000)

    await sale.further(ProposedExpense, paid=rest, method="cash", at=utc_now())
    await sale.record_all()
    assert (await owed(sale), await spent(sale)) == ([], 660_000)


async def test_a_debt_that_a_card_has_recorded_is_not_entered_again_unasked(sale):
    await sale.tap(await sale.further(ProposedExpense, total=660_000, on_credit=True))
    form = {"amount": "660.000", "category": "other", "supplier": "Aan"}

    asked = await sale.http.post("/console/expenses", data=form, headers=sale.owner)
    assert ("Is it the same?" in asked.text, await owed(sale)) == (True, [660_000])

    await sale.post(
        "/console/expenses", **dict(re.findall(r'name="(\w+)" value="(.*?)"', asked.text))
    )
    assert await owed(sale) == [660_000, 660_000]


async def test_one_payment_counts_in_each_category_that_it_pays(sale):
    await on_credit(sale, 900_000)
    await sale.further(
        ProposedExpense, total=100_000, on_credit=True, category=ExpenseCategory.PACKAGING
    )
    await sale.further(ProposedExpense, paid=950_000, method="cash", at=utc_now())
    await sale.record_all()
    assert await sale.stored("expenses", "amount") == [950_000]
    counted = (await sale.work.must("GET", "/reports/summary"))["expenses"]
    by_category = {name: each["amount"] for name, each in counted.items()}
    assert by_category == {"stock_purchase": 900_000, "packaging": 50_000}
    assert await owed(sale) == [50_000]


async def test_she_corrects_a_misread_purchase(sale):
    card = await sale.further(ProposedExpense, total=6_600_000, is_unsure=True)
    url = f"{PAGE}/{card}/edit"
    assert "What you bought" in await sale.page(url)
    form = {"total": "660.000", "paid": "60.000", "category": "packaging"}
    refused = await sale.http.post(url, data=form, headers=sale.owner)
    assert field_errors(refused) == {"way": "Choose how you paid."}

    await sale.post(url, way="cash", **form)
    assert await sale.stored("expenses", "amount, category") == [(60_000, "packaging")]
    assert await owed(sale) == [600_000]


async def test_a_debt_is_entered_and_paid_by_hand(sale):
    for name in ("Ko Aan", "ko aan "):
        await sale.post("/console/expenses", amount="50.000", category="packaging", supplier=name)
    assert (await owed(sale), await spent(sale)) == ([100_000], 0)
    html = (await sale.http.get(OWED, headers=sale.owner)).text
    url = re.search(r'hx-get="(/console/suppliers/.*?)"', html)[1]
    assert "Pay ko aan" in await sale.page(url)
    [drawer] = [
        key for key, kind in await sale.stored("money_accounts", "id, kind") if kind == "cash"
    ]

    form = {"amount": "1.000.000", "money_account_id": drawer}
    refused = await sale.http.post(url, data=form, headers=sale.owner)
    assert field_errors(refused) == {"amount": "This is more than you owe this supplier."}
    await sale.post(url, amount="70.000", money_account_id=drawer)
    assert await owed(sale) == [30_000]

    [expense] = await sale.stored("expenses", "id")
    await sale.work.must("POST", f"/expenses/{expense}/reverse", {})
    assert await owed(sale) == [100_000]


async def test_a_bank_line_settles_the_debt_that_has_its_amount(sale):
    await on_credit(sale)
    line = {"id": "1", "account_number": ACCOUNT["number"], "amount": -660_000}
    line |= {"booked_at": utc_now().isoformat(), "text": "TRSF DB AAN"}
    await sale.work.must("POST", "/bank-lines", {"lines": [line]})
    html = (await sale.http.get("/console/payments/bank", headers=sale.owner)).text

    _, undo = await sale.post(re.search(r'hx-post="([^"]*/suppliers/.*?)"', html)[1])
    assert (await owed(sale), await spent(sale)) == ([], 660_000)

    await sale.post(undo)
    assert (await owed(sale), await spent(sale)) == ([660_000], 0)


@pytest.mark.parametrize(
    ("paid", "status"),
    [pytest.param(150_000, "cancelled", marks=pytest.mark.quick), (200_000, "refunded")],
)
async def test_a_refund_closes_its_order_without_a_ticket(sale, paid, status):
    order = await with_deposit(sale, paid)
    await sale.further(ProposedRefund, order_id=order, amount=paid, method=TRANSFER, cancels=True)
    assert "Do the customers have these?" not in await sale.page()

    _, undo = await sale.record_all()
    await sale.run_tasks()

    assert await sale.stored("orders", "status, paid") == [(status, 0)]
    assert await sale.stored("payments", "refunded, unapplied") == [(paid, 0)]
    assert (await sale.stored("tickets", "id"), await sale.stored("sends", "id")) == ([], [])

    await sale.post(undo)
    assert (await sale.books(), len(await sale.lines())) == ([(200_000, paid)], 1)


async def test_a_refund_and_a_purchase_count_on_the_day_of_their_message(sale, work):
    then = utc_now() - timedelta(days=2)
    order = await sale.order(agreed_at=then - timedelta(days=1))
    await sale.payment(order, 150_000, paid_at=then - timedelta(days=1))
    await sale.record_all()
    await sale.further(ProposedRefund, order_id=order, amount=150_000, cancels=True, at=then)
    await sale.further(ProposedExpense, total=90_000, paid=40_000, method="cash", at=then)
    await sale.record_all()

    day = then.astimezone(ZoneInfo("Asia/Jakarta")).date()
    summary = await work.must("GET", f"/reports/summary?from={day}&to={day}")
    figures = {name: summary[name]["amount"] for name in ("refunded", "left", "owed_to_suppliers")}
    assert figures == {"refunded": 150_000, "left": -190_000, "owed_to_suppliers": 50_000}
    closing = {name: each["amount"] for name, each in summary["closing"].items()}
    assert closing == {"owed": 0, "deposits": 0, "with_couriers": 0, "accounts": -40_000}


@pytest.mark.parametrize(("cancels", "refunded"), [(True, 220_000), (False, 20_000)])
async def test_a_refund_of_all_is_the_surplus_unless_the_order_ends(sale, cancels, refunded):
    order = await sale.order()
    payment = await sale.payment(order, 220_000, TRANSFER)
    card = await sale.further(ProposedRefund, order_id=order, cancels=cancels)
    assert [await sale.tap(each) for each in (order, payment, card)] == ["done"] * 3
    assert await sale.stored("payments", "refunded") == [refunded]


async def test_a_called_off_order_waits_for_her_again_if_she_dismisses_its_refund(sale, work):
    order = await with_deposit(sale)
    async with work.uow(work.shop.id) as uow:
        await report_called_off(uow, await uow.orders.get(order))
        await uow.commit()
    card = await sale.further(ProposedRefund, order_id=order, cancels=True)
    assert lines_of(await sale.page("/console/home")) == {"Entries to record": 1}

    await sale.tap(card, "dismiss")
    assert "Called off in the chat" in await sale.page()


async def test_a_sale_that_is_refunded_before_it_is_recorded_ends_also_after_an_undo(sale):
    order = await sale.order(agreed_at=utc_now() - timedelta(days=2))
    await sale.payment(order, 150_000)
    await sale.further(ProposedRefund, order_id=order, amount=150_000, cancels=True)
    assert 'name="due"' not in await sale.page()

    await sale.post((await sale.record_all())[1])
    assert (await sale.record_all())[0] == "Recorded: 2."

    assert await sale.stored("orders", "status, is_voided") == [
        ("cancelled", True),
        ("cancelled", False),
    ]
    assert (await sale.stored("payments", "refunded"))[-1] == 150_000


async def test_a_refund_that_keeps_a_part_of_the_deposit_says_so(sale):
    order = await with_deposit(sale)
    card = await sale.further(ProposedRefund, order_id=order, amount=100_000, cancels=True)
    assert (await sale.lines(), "The other Rp50.000 stays" in await sale.page()) == ([], True)

    await sale.tap(card)
    assert await sale.stored("orders", "status, paid") == [("cancelled", 50_000)]


async def test_a_refund_after_the_cancellation_returns_the_held_money_once(sale):
    order = await with_deposit(sale)
    await sale.work.must("POST", f"/orders/{order}/cancel", {})
    await sale.further(ProposedRefund, order_id=order)
    await sale.record_all()
    assert await sale.stored("payments", "refunded, unapplied") == [(150_000, 0)]

    again = await sale.further(ProposedRefund, order_id=order, amount=150_000)
    assert await sale.tap(again) == "nothing_to_refund"


async def test_a_refund_that_she_has_recorded_closes_its_card(sale):
    order = await with_deposit(sale, 200_000)
    [payment] = await sale.stored("payments", "id")
    _, undo = await sale.post(f"/console/payments/{payment}/refund", amount="20.000", by_hand=True)
    await sale.further(ProposedRefund, order_id=order, amount=20_000)
    assert (await sale.stored("proposals", "status"))[-1] == "recorded_elsewhere"

    await sale.post(undo)
    assert (await sale.stored("proposals", "status"))[-1] == "open"


async def test_a_promised_day_replaces_the_usual_one_also_if_it_is_earlier(sale):
    await sale.tab(90_000)
    [usual] = await sale.stored("orders", "due_at")
    await sale.further(ProposedPayday, pay_by=FRIDAY, order_id=None)

    _, undo = await sale.record_all()
    assert (await sale.stored("orders", "due_at"), usual > FRIDAY) == ([FRIDAY], True)

    await sale.post(undo)
    assert (await sale.stored("orders", "due_at"), len(await sale.lines())) == ([usual], 1)


async def test_one_list_has_every_kind_and_can_be_filtered(sale, work):
    await sale.further(ProposedExpense, goods="tepung", total=660_000)
    await sale.payment(await sale.order(), method=None)

    async def kinds(query=""):
        return [each["kind"] for each in (await work.must("GET", f"/proposals{query}"))["data"]]

    assert await kinds() == ["expense", "order", "payment"]
    assert await kinds("?kind=expense&kind=payment") == ["expense", "payment"]


async def test_a_correction_that_does_not_fit_is_refused(sale, work):
    card = await sale.further(ProposedExpense, total=9_000, on_credit=True)
    for edit in [{"cancels": True}, {"total": None}, {"total": 0}]:
        with pytest.raises(AssertionError, match="422"):
            await work.must("POST", f"/proposals/{card}/accept", {"edit": edit})
        assert await owed(sale) == [], edit


async def test_a_cashier_decides_no_purchase(sale, work, gateway_db):
    card = await sale.further(ProposedExpense, total=9_000, paid=9_000, method="cash")
    _, cashier = await console_member(gateway_db, work.shop, "agent")
    for action in ("accept", "dismiss", "edit"):
        assert await sale.tap(card, action, member=cashier, total=9_000) == "scope_missing"
