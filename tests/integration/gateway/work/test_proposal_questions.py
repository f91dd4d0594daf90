"""A card asks what is unsure, books what was said, and counts no money twice."""

import re
from dataclasses import replace
from datetime import timedelta
from html import unescape
from json import loads
from uuid import UUID

import pytest
import pytest_asyncio

from commerce_agent.domain.entities.proposals.content import PaymentBasis
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.orders.deals import DealTerms
from shared.kernel.clock import utc_now
from tests.support import rows
from tests.support.commerce.own_number.cards import PAGE, rp
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.app import a_key
from tests.support.gateway.console import console_member
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import audit_books
from tests.support.gateway.orders import SELLING, OrdersApi
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.work import lines_of, send_proof

_BUTTON = re.compile(r'<button class="button ([^"]*)"([^>]*)>\s*<span>(.*?)</span>', re.DOTALL)


@pytest_asyncio.fixture(autouse=True, loop_scope="session")
async def _audited(work):
    yield
    assert await audit_books(work.db, work.shop) == []


async def buttons(sale, proposal):
    """Return the style and the form values of each of a card's buttons, by its label."""
    page = (await sale.http.get(PAGE, headers=sale.owner)).text
    card = page.partition(f'id="proposal-{proposal}"')[2].partition("</form>")[0]
    found = {}
    for style, attributes, label in _BUTTON.findall(card):
        values = re.search(r'hx-vals="([^"]*)"', attributes)
        target = re.search(f'hx-post="{PAGE}/([^/]*)/([^"]*)"', attributes)
        request = target and (target.groups(), loads(unescape(values[1])) if values else {})
        found[" ".join(label.split())] = style.strip(), request
    return found


async def press(sale, proposal, label):
    _, (target, values) = (await buttons(sale, proposal))[label]
    return await sale.tap(*target, **values)


async def refusal_over_rest(sale, proposal):
    api = OrdersApi(sale.http, sale.work.shop, await a_key(sale.work.db, sale.work.shop))
    return (await api.ask("POST", f"/proposals/{proposal}/accept", {})).json().get("code")


async def accept_over_rest(sale, proposal, **body):
    await sale.work.must("POST", f"/proposals/{proposal}/accept", body)


async def money(sale):
    return await sale.stored("payments", "captured")


async def test_an_order_that_the_ai_only_promised_is_for_staff_and_is_never_solved(sale):
    work = sale.work
    earlier = utc_now() - timedelta(seconds=2)
    await rows.an_inbound(work.db, sale.chat, sent_at=earlier, received_at=earlier)
    await rows.a_send(work.db, sale.chat, kind="ai", answers=[], queued=False, state="sent")
    order = await sale.order(is_unconfirmed=True, agreed_at=earlier)

    assert "The AI answered this chat, but placed no order." in await sale.page()
    assert await refusal_over_rest(sale, order) == "proposal_asks"
    assert await sale.tap(order) == "done"

    total = (await work.must("GET", "/reports/ai-share"))["total"]
    assert (total["chats"], total["solved_by_ai"], total["needed_staff"]) == (1, 0, 1)


@pytest.mark.parametrize(
    ("basis", "words"),
    [
        (PaymentBasis.ANSWERED, "Your answer does not say"),
        pytest.param(PaymentBasis.CUSTOMER, "Only the cust", marks=pytest.mark.quick),
    ],
)
async def test_an_unsure_payment_is_a_question_with_two_equal_answers(sale, basis, words):
    order = await sale.tab(300_000)
    false = await sale.payment(order, 300_000, "bank_transfer", basis=basis)
    page = await sale.page()
    assert "Has Rp300.000 come in?" in page
    assert words in page
    answers = await buttons(sale, false)
    assert answers["Yes, it has come: Bank transfer"][0] == answers["No, it has not come"][0]

    await sale.tap(false, "dismiss")
    assert await money(sale) == []
    true = await sale.payment(order, 300_000, "bank_transfer", basis=basis)
    assert await press(sale, true, "Yes, it has come: Bank transfer") == "done"
    assert await sale.books() == [(300_000, 300_000)]


async def test_a_question_shows_the_bank_line_that_fits_and_her_yes_explains_it(sale, work):
    order = await sale.tab(300_000)
    question = await sale.payment(order, 120_000, "bank_transfer", basis=PaymentBasis.ANSWERED)
    line = {"id": "1", "account_number": ACCOUNT["number"], "booked_at": sale.paid_at.isoformat()}
    line |= {"amount": {"amount": 120_000, "currency": "IDR"}, "text": "TRSF <b>BUDI</b>"}
    await work.must("POST", "/bank-lines", {"lines": [line]})
    _, agent = await console_member(work.db, work.shop, "agent")

    assert "TRSF &lt;b&gt;BUDI" in (await sale.http.get(PAGE, headers=sale.owner)).text
    assert "TRSF" not in (await sale.http.get(PAGE, headers=agent)).text
    await sale.tap(question)
    assert await sale.stored("bank_lines", "is_explained") == [True]


@pytest.mark.quick
@pytest.mark.parametrize("basis", [PaymentBasis.CUSTOMER, PaymentBasis.ANSWERED])
async def test_a_program_must_answer_whether_claimed_money_came(sale, work, basis):
    question = await sale.payment(await sale.tab(72_000), 72_000, basis=basis)

    assert await refusal_over_rest(sale, question) == "proposal_asks"
    assert await money(sale) == []

    await accept_over_rest(sale, question, confirmed=True)
    assert await sale.books() == [(72_000, 72_000)]
    query = "SELECT name FROM domain_events WHERE body ->> 'proposal_id' = $1 ORDER BY id"
    events = [row["name"] for row in await work.db.fetch(query, str(question))]
    assert events == ["proposal.created", "proposal.closed"]


async def test_an_old_debt_is_entered_once_with_the_chats_note(sale):
    payment = await sale.payment(None, 130_000, "bank_transfer", note="brownies 2 bulan lalu")

    taps = [await sale.tap(payment, old_debt="130.000") for _ in range(2)]
    await sale.run_tasks()

    assert taps == ["done", "proposal_decided"]
    assert await sale.stored("orders", "total, paid, is_opening_balance, note") == [
        (130_000, 130_000, True, "brownies 2 bulan lalu")
    ]
    assert await sale.stored("sends", "body") == []


async def test_she_names_an_amount_that_the_chat_lacks(sale):
    payment = await sale.payment(None, method=None, basis=PaymentBasis.ANSWERED)
    assert await sale.tap(payment, method="cash") == "amount_unknown"
    assert "Amount received" in await sale.page(f"{PAGE}/{payment}/payment")

    assert await sale.tap(payment, method="qris", amount="75.000", is_old_debt=True) == "done"
    assert await sale.books() == [(75_000, 75_000)]
    assert await sale.stored("payments", "method, captured") == [("qris", 75_000)]


async def test_an_old_debt_needs_the_right_to_record_payments(sale, work):
    _, agent = await console_member(work.db, work.shop, "agent")
    payment = await sale.payment(None, 50_000)
    assert await sale.tap(payment, member=agent, old_debt="50.000") == "scope_missing"
    assert await sale.books() == []


@pytest.mark.parametrize("named", [1, None])
async def test_an_instalment_for_two_tabs_pays_the_oldest_first(sale, named):
    tabs = [await sale.tab(60_000), await sale.tab(80_000, hours_ago=24)]
    payment = await sale.payment(None if named is None else tabs[named], 100_000)
    outcome = "Rp40.000 will still be due" if named is None else "Use the rest for the other debts"
    assert outcome in await sale.page()

    assert await press(sale, payment, "Record: Cash") == "done"
    assert await sale.books() == [(60_000, 60_000), (80_000, 40_000)]


async def test_money_for_several_sales_waits_for_all_of_them(sale):
    first = await sale.tab(60_000)
    second = await sale.order(quantity=1)
    payment = await sale.payment(first, 160_000)

    assert await sale.tap(payment) == "proposal_waits"
    assert [await sale.tap(second), await sale.tap(payment)] == ["done", "done"]
    assert await sale.books() == [(60_000, 60_000), (100_000, 100_000)]


@pytest.mark.parametrize(
    ("is_card_first", "parts"), [(True, [100_000]), (False, [60_000, 40_000]), (True, [150_000])]
)
async def test_an_instalment_that_paid_another_debt_is_not_booked_again(sale, is_card_first, parts):
    await sale.tab(200_000)
    newer = await sale.tab(150_000, hours_ago=24)
    if is_card_first:
        payment = await sale.payment(newer, 100_000)
    for part in parts:
        await sale.pay_on_her_page(part)
    if not is_card_first:
        payment = await sale.payment(newer, 100_000, paid_at=utc_now())
    await sale.run_tasks()

    assert await sale.tap(payment) == "possible_duplicate"
    assert await money(sale) == parts


async def test_two_cards_that_she_entered_as_one_both_ask(sale):
    await sale.tab(200_000)
    cards = [await sale.payment(None, 50_000) for _ in range(3)]
    await sale.pay_on_her_page(100_000)
    [receipt] = await sale.stored("payments", "id")

    for card in cards[:2]:
        assert await sale.tap(card) == "possible_duplicate"
        assert await sale.tap(card, f"dismiss?same_as={receipt}") == "done"
    assert await sale.tap(cards[2]) == "done"
    assert await money(sale) == [100_000, 50_000]


async def test_an_equal_instalment_of_last_week_is_other_money(sale, work):
    order = await sale.tab(200_000, hours_ago=24 * 9)
    await sale.tap(await sale.payment(order, 50_000, paid_at=utc_now() - timedelta(days=7)))

    assert await sale.tap(await sale.payment(order, 50_000, before=50_000)) == "done"
    assert await money(sale) == [50_000, 50_000]


async def test_her_later_word_for_an_answered_question_asks(sale):
    order = await sale.tab(200_000)
    await sale.tap(await sale.payment(order, 50_000, basis=PaymentBasis.CUSTOMER))

    again = await sale.payment(order, 50_000, before=50_000, paid_at=utc_now())
    assert await sale.tap(again) == "possible_duplicate"


async def test_a_false_claim_does_not_hide_booked_money_from_its_own_card(sale):
    order = await sale.tab(200_000)
    await sale.payment(order, 50_000, basis=PaymentBasis.CUSTOMER)
    await sale.pay_on_her_page(50_000)
    await sale.run_tasks()
    assert await sale.stored("proposals", "status") == ["accepted", "recorded_elsewhere"]

    assert await sale.tap(await sale.payment(order, 50_000)) == "possible_duplicate"
    assert await money(sale) == [50_000]


async def test_a_second_transfer_for_a_paid_order_stays_the_customers(sale):
    order = await sale.tab(85_000)
    cards = [await sale.payment(order, 85_000, "bank_transfer") for _ in range(2)]

    for card in cards:
        assert await sale.tap(card) == "done"
        await sale.run_tasks()
    assert await sale.stored("payments", "captured, unapplied") == [(85_000, 0), (85_000, 85_000)]


async def test_the_money_of_a_dismissed_order_stays_on_the_page(sale):
    order = await sale.order()
    await sale.payment(order, 50_000)

    await sale.tap(order, "dismiss")

    assert await sale.stored("proposals", "status") == ["dismissed", "withdrawn", "open"]
    assert "Rp50.000 is kept for the customer" in await sale.page()


async def test_her_answer_on_a_payment_records_its_order_too(sale):
    order = await sale.order(stated_total=rp(190_000))
    payment = await sale.payment(order, basis=PaymentBasis.ANSWERED)

    assert await press(sale, payment, "Yes, it has come: Cash") == "done"
    assert await sale.books() == [(190_000, 190_000)]


async def test_a_programs_sum_pays_its_order_and_an_old_debt(sale):
    await sale.tab(30_000, hours_ago=72)
    payment = await sale.payment(await sale.tab(60_000), 205_000, is_outside_books=True)

    await accept_over_rest(sale, payment, target={"old_debt": 145_000})
    assert await sale.books() == [(30_000, 0), (60_000, 60_000), (145_000, 145_000)]


@pytest.mark.parametrize(("has_order", "action"), [(True, "accept"), (False, "dismiss")])
async def test_a_receipt_with_a_card_is_work_only_once(sale, work, has_order, action):
    order = (await sale.by_hand())["id"] if has_order else None
    await send_proof(work.uow, work.shop.id, UUID(sale.customer), claimed=True)
    quoted = await sale.stored("payment_proofs" if has_order else "unmatched_proofs", "id")
    assert "Payments to check" in lines_of(await sale.page("/console/home"))
    fields = {"basis": PaymentBasis.ANSWERED, "quoted_ids": tuple(quoted)}
    question = await sale.payment(order, 200_000, "bank_transfer", **fields)
    assert lines_of(await sale.page("/console/home")) == {"Entries to record": 1}

    assert await sale.tap(question, action) == "done"
    await sale.run_tasks()

    assert "Payments to check" not in lines_of(await sale.page("/console/home"))
    assert await sale.stored("sends", "body") == []


@pytest.mark.parametrize(("tax", "said"), [(None, 230_000), (11, 190_000)])
async def test_one_tap_records_the_total_that_she_said_and_its_payment(sale, work, said, tax):
    if tax:
        await work.must("PUT", "/tax", {"name": "PPN", "percent": tax, "included": False})
    order = await sale.order(stated_total=rp(said))
    await sale.payment(order)

    label = f"Record with its payment: Rp{said // 1000}.000, as in the chat"
    assert (await buttons(sale, order))[label][0] == "primary"
    assert await press(sale, order, label) == "done"
    assert await sale.books() == [(said, said)]


async def test_a_higher_sum_for_the_goods_can_be_recorded(sale):
    order = await sale.order(deal=DealTerms(goods_total=rp(205_000)))
    assert await press(sale, order, "Record: Rp205.000, as in the chat") == "done"
    assert await sale.books() == [(205_000, 0)]


async def test_an_unsure_payment_is_not_recorded_with_its_order(sale):
    order = await sale.order()
    await sale.payment(order, basis=PaymentBasis.ANSWERED)
    assert await press(sale, order, "Record") == "done"
    assert await money(sale) == []


@pytest.mark.parametrize(
    ("label", "total"),
    [("Yes, record it so: Rp10.000", 10_000), ("No, on my terms: Rp200.000", 200_000)],
)
async def test_a_price_that_only_the_customer_claims_is_a_question(sale, work, label, total):
    own = work.sale()
    cheap = replace(own, lines=(replace(own.lines[0], agreed_price=rp(5_000)),))
    order = await work.propose(sale.chat, replace(own, claimed=cheap))
    assert "Only the customer says this" in await sale.page()
    assert (await buttons(sale, order))[label][0] == ""

    assert await press(sale, order, label) == "done"
    assert await sale.books() == [(total, 0)]


async def test_an_order_that_only_the_customer_called_off_is_a_question(sale):
    order = await sale.order(is_called_off=True)
    answers = await buttons(sale, order)
    assert answers["No, record it"][0] == answers["Yes, it is called off"][0]
    assert await press(sale, order, "No, record it") == "done"


async def test_a_card_that_stayed_open_for_a_week_still_asks(sale):
    order = await sale.tab(200_000, hours_ago=24 * 10)
    payment = await sale.payment(order, 100_000, paid_at=utc_now() - timedelta(days=9))
    await sale.pay_on_her_page(100_000)
    assert await sale.tap(payment) == "possible_duplicate"


async def test_a_regular_who_pays_the_same_again_is_not_asked_about_last_time(sale):
    earlier = await sale.tab(200_000, hours_ago=72)
    paid_at = utc_now() - timedelta(hours=30)
    await sale.tap(
        await sale.payment(earlier, 200_000, paid_at=paid_at, basis=PaymentBasis.ANSWERED)
    )
    order = await sale.order()
    await sale.payment(order, 200_000, paid_at=utc_now())

    assert await press(sale, order, "Record with its payment") == "done"
    assert await money(sale) == [200_000, 200_000]


async def test_paid_in_full_without_an_order_means_only_her_debts(sale):
    await sale.tab(100_000)
    await sale.by_hand()
    await sale.tap(await sale.payment(None))
    assert await money(sale) == [100_000]


async def test_an_order_is_paid_from_the_money_that_she_holds(sale):
    await sale.tap(await sale.payment(await sale.tab(83_000), 100_000, "bank_transfer"))
    order = await sale.order()
    payment = await sale.payment(order, 183_000)
    assert "Pay it from the Rp17.000 that you hold" in await sale.page()

    assert await sale.tap(order, uses_held=True, payment=payment) == "done"
    assert await sale.books() == [(83_000, 83_000), (200_000, 200_000)]
    assert await sale.stored("payments", "unapplied") == [0, 0]


async def test_the_rest_of_an_old_debt_stays_due_and_the_next_instalment_pays_it(sale):
    day = utc_now() + timedelta(days=25)
    debt = {"is_outside_books": True, "old_debt_total": rp(170_000)}
    first = await sale.payment(None, 100_000, pay_by=day, **debt)

    assert await sale.tap(first, old_debt="170.000") == "done"
    await sale.run_tasks()
    assert await sale.stored("orders", "total, paid, due_at") == [(170_000, 100_000, day)]

    assert await sale.tap(await sale.payment(None, 70_000, **debt)) == "done"
    assert await sale.books() == [(170_000, 170_000)]
    assert await sale.stored("sends", "body") == []


@pytest.mark.parametrize(("is_named", "days"), [(True, 25), (False, 2)])
async def test_an_agreed_day_reaches_the_named_debt_or_else_all(sale, is_named, days):
    day = utc_now() + timedelta(days=days)
    order = await sale.tab(590_000)
    await sale.tab(80_000, hours_ago=24)
    payment = await sale.payment(order if is_named else None, 200_000, pay_by=day)
    assert "Pays the rest by" in await sale.page()
    _, agent = await console_member(sale.work.db, sale.work.shop, "agent")
    assert await sale.tap(payment, member=agent) == "scope_missing"

    assert await sale.tap(payment) == "done"
    assert [due == day for due in await sale.stored("orders", "due_at")] == [True, not is_named]


async def test_a_day_for_the_rest_lets_no_goods_leave(sale):
    day = utc_now() + timedelta(days=25)
    order = await sale.order()
    await sale.payment(order, 50_000, pay_by=day)
    await press(sale, order, "Record with its payment")
    assert await sale.stored("orders", "paid, due_at, collect_later") == [(50_000, day, False)]


@pytest.mark.parametrize("form", [{}, {"terms": "claimed"}])
async def test_a_day_that_only_the_customer_names_needs_her_tick(sale, form):
    day = utc_now() + timedelta(days=25)
    payment = await sale.payment(await sale.tab(590_000), 200_000, claimed_pay_by=day)
    assert "Tick it if you agree" in await sale.page()

    assert await sale.tap(payment, **form) == "done"
    assert (await sale.stored("orders", "due_at") == [day]) is bool(form)


@pytest.mark.parametrize(
    ("said", "named_fee", "charges"),
    [
        (204_000, None, {"shipping": 4_000}),
        (200_000, rp(10_000), {"shipping": 10_000, "discount": -10_000}),
    ],
)
async def test_her_lower_total_first_lowers_a_fee_that_nobody_named(sale, said, named_fee, charges):
    await sale.work.must("PUT", "/selling", SELLING | {"shipping": {"flat_fee": 10_000}})
    delivery = Delivery(method=DeliveryMethod.SHIPPING, address="Griya Asri F7, Bandung")
    deal = DealTerms(shipping_fee=named_fee)
    order = await sale.order(delivery=delivery, deal=deal, stated_total=rp(said))
    total = f"Rp{said // 1000}.000"
    assert re.findall(r"Rp[\d.]+", await sale.page())[0] == total

    assert await press(sale, order, f"Record: {total}, as in the chat") == "done"
    booked = (await sale.work.must("GET", f"/orders/{order}"))["charges"]
    assert {charge["kind"]: charge["amount"]["amount"] for charge in booked} == charges


async def test_an_answer_about_credit_names_what_it_books(sale, work):
    own = work.sale(stated_total=rp(170_000))
    order = await work.propose(sale.chat, replace(own, claimed=replace(own, on_credit=True)))
    assert await press(sale, order, "Yes, record it so: Rp170.000") == "done"
    assert await sale.books() == [(170_000, 0)]
