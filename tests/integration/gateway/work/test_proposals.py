"""Staff record a proposal once, with their own rights and without a message to the customer."""

import asyncio
from datetime import timedelta
from uuid import UUID

import pytest

from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.entities.proposals.content import ProposedReply
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.persistence.retention import SqlRetention
from shared.kernel.clock import utc_now
from tests.support import rows
from tests.support.commerce.own_number.cards import PAGE, rp
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.work import ACCOUNT, lines_of, send_proof


@pytest.mark.quick
async def test_two_taps_record_an_order_and_its_payment_once_and_silently(sale):
    said = await rows.an_inbound(sale.work.db, sale.chat, body="gamis 2 ya bu")
    order = await sale.order(price=rp(90_000), stated_total=rp(185_000), quoted_ids=(said,))
    payment = await sale.payment(order)
    page = await sale.page()
    assert "gamis 2 ya bu" in page
    assert "Rp90.000 as agreed, usually Rp100.000" in page
    assert "the chat says Rp185.000, but the prices give Rp180.000" in page
    assert lines_of(await sale.page("/console/home")) == {"Entries to record": 2}
    assert await sale.tap(payment) == "proposal_waits"

    for proposal in (order, payment):
        taps = await asyncio.gather(*(sale.tap(proposal, total=180_000) for _ in range(3)))
        assert sorted(taps) == ["done", "proposal_decided", "proposal_decided"]
    await sale.run_tasks()

    assert await sale.books() == [(180_000, 180_000)]
    assert await sale.stored("payments", "method, paid_at") == [("cash", sale.paid_at)]
    assert await sale.stored("sends", "body") == []
    assert "2 / 2" in await sale.page("/console/ai")


async def test_the_tick_sends_the_confirmation_and_how_to_pay(sale, work):
    order = await sale.order(payment_method=PaymentMethod.BANK_TRANSFER)

    await work.must("POST", f"/proposals/{order}/accept", {"notify": True})
    await sale.run_tasks()

    [number] = await sale.stored("orders", "number")
    [sent] = await sale.stored("sends", "body")
    assert all(each in sent for each in (number, "Rp200.000", ACCOUNT["number"]))


@pytest.mark.parametrize(
    ("payments", "is_over", "sends"),
    [([50_000, 150_000], False, 0), ([50_000], False, 1), ([], True, 0)],
)
async def test_the_tick_asks_nothing_for_a_paid_or_finished_sale(sale, payments, is_over, sends):
    order = await sale.order(payment_method=PaymentMethod.BANK_TRANSFER, is_handed_over=is_over)
    for amount in payments:
        await sale.payment(order, amount)

    assert await sale.tap(order, notify=True) == "done"
    assert len(await sale.stored("sends", "body")) == sends


@pytest.mark.quick
async def test_a_refused_proposal_stays_open(sale):
    order = await sale.order()
    too_many = await sale.order(quantity=51)
    assert "Not enough stock of Gamis" in await sale.page()
    await sale.tap(too_many)  # without the card's warning
    assert await sale.books() == []
    assert await sale.tap(order, total=190_000) == "proposal_total_changed"

    await sale.work.db.execute(
        "UPDATE conversations SET reading_due_at = now() WHERE id = $1", sale.chat.id
    )

    assert await sale.tap(order) == "proposal_outdated"
    assert "Chats still to be read: 1" in await sale.page()
    assert await sale.stored("proposals", "status") == ["open", "open"]
    assert await sale.books() == []


@pytest.mark.parametrize("is_recorded_first", [True, False])
async def test_an_order_made_by_hand_ends_one_proposal_and_takes_its_payment(
    sale, is_recorded_first
):
    if is_recorded_first:
        await sale.by_hand()
    first = await sale.order()
    payment = await sale.payment(first)
    second = await sale.order()
    if not is_recorded_first:
        await sale.by_hand()
        assert await sale.tap(first) == "proposal_recorded"
        await sale.run_tasks()

    assert await sale.stored("proposals", "status") == ["recorded_elsewhere", "open", "open"]
    assert [await sale.tap(payment), await sale.tap(second)] == ["done", "done"]
    assert sorted(await sale.books()) == [(200_000, 0), (200_000, 200_000)]


@pytest.mark.parametrize("is_same", [True, pytest.param(False, marks=pytest.mark.quick)])
async def test_staff_are_asked_about_a_similar_order(sale, is_same):
    order = await sale.order()
    payment = await sale.payment(order)
    other = await sale.by_hand(3)
    assert await sale.tap(order) == "possible_duplicate"
    assert other["number"] in await sale.page()

    if is_same:
        await sale.tap(order, f"dismiss?same_as={other['id']}")
    else:
        await sale.tap(order, distinct_from=other["id"])
    await sale.tap(payment)

    assert await sale.books() == (
        [(300_000, 300_000)] if is_same else [(200_000, 200_000), (300_000, 0)]
    )


async def test_two_equal_proposals_are_two_sales(sale):
    orders = [await sale.order(), await sale.order()]
    assert [await sale.tap(each) for each in orders] == ["done", "done"]
    assert len(await sale.books()) == 2


async def test_the_payment_of_a_dismissed_change_goes_to_the_order_that_stands(sale, work):
    original = await sale.by_hand()
    change = await sale.order(quantity=3, replaces=UUID(original["id"]))
    payment = await sale.payment(change, 200_000)

    await work.must("POST", f"/proposals/{change}/dismiss", {})

    assert await sale.tap(payment) == "done"
    assert await sale.books() == [(200_000, 200_000)]


async def test_a_change_of_an_expired_order_takes_its_place(sale, work):
    original = UUID((await sale.by_hand())["id"])
    change = await sale.order(quantity=3, replaces=original, on_credit=True, is_handed_over=True)
    payment = await sale.payment(original, 100_000)
    async with work.uow(work.shop.id) as uow:
        order = await uow.orders.get(original)
        order.expire(at=order.expires_at)
        await uow.stock.release(order)
        await uow.commit()

    assert await sale.tap(payment) == "proposal_waits"
    assert [await sale.tap(change), await sale.tap(payment)] == ["done", "done"]
    assert await sale.books() == [(200_000, 0), (300_000, 100_000)]


async def test_a_payment_waits_for_a_proposed_change_of_its_order(sale):
    original = await sale.by_hand()
    change = await sale.order(quantity=3, replaces=UUID(original["id"]))
    payment = await sale.payment(original["id"])

    assert await sale.tap(payment) == "proposal_waits"
    assert [await sale.tap(change), await sale.tap(payment)] == ["done", "done"]
    await sale.run_tasks()

    assert await sale.books() == [(300_000, 300_000)]
    assert await sale.stored("sends", "body") == []


@pytest.mark.parametrize(
    ("by_hand", "method", "outcome"),
    [(50_000, "bank_transfer", "proposal_decided"), (50_000, "cash", "possible_duplicate")],
)
async def test_money_recorded_by_hand_is_not_booked_again(sale, by_hand, method, outcome):
    order = await sale.by_hand()
    payment = await sale.payment(order["id"], 50_000, method)
    await sale.work.pay(order, by_hand)
    await sale.run_tasks()

    assert await sale.tap(payment) == outcome
    assert ("Is it the same?" in await sale.page()) == (by_hand == 50_000 and method == "cash")


async def test_a_deposit_and_an_equal_rest_are_two_payments(sale):
    order = await sale.order(on_credit=True, is_handed_over=True)
    deposit = await sale.payment(order, 100_000, "bank_transfer")
    rest = await sale.payment(order, method=None)
    await sale.tap(order)

    assert await sale.tap(rest, method="qris") == "proposal_waits"
    await sale.tap(deposit)
    assert await sale.tap(rest) == "bad_receipt"
    await sale.tap(rest, method="qris")

    assert await sale.stored("payments", "method, amount") == [
        ("bank_transfer", 100_000),
        ("qris", 100_000),
    ]


@pytest.mark.parametrize(("notify", "amount"), [(True, None), (False, 50_000)])
async def test_a_payment_settles_the_proof_and_is_announced_only_on_request(sale, notify, amount):
    order = await sale.by_hand()
    await sale.work.proof(order)

    await sale.tap(await sale.payment(order["id"], amount, "bank_transfer"), notify=notify)
    await sale.run_tasks()

    assert await sale.stored("payment_proofs", "status") == ["approved"]
    assert len(await sale.stored("sends", "body")) == notify


@pytest.mark.parametrize(
    ("amount", "hours", "waits"),
    [(200_000, 20, False), (50_000, 0.5, False), (50_000, 3, True)],
)
async def test_a_later_proof_is_work_only_if_it_may_show_the_rest(sale, work, amount, hours, waits):
    sale.paid_at = utc_now() - timedelta(hours=hours)
    order = await sale.order()
    await sale.tap(order)
    await sale.tap(await sale.payment(order, amount, "bank_transfer"))

    await send_proof(work.uow, work.shop.id, UUID(sale.customer), claimed=True, amount=amount)

    assert ("Payments to check" in lines_of(await sale.page("/console/home"))) == waits
    assert await sale.books() == [(200_000, amount)]


@pytest.mark.parametrize("state", ["expired", "sent_cod"])
async def test_a_payment_pays_an_expired_or_cod_order(sale, work, state):
    order = await work.placed(method="cod" if state == "sent_cod" else "bank_transfer")
    sale.chat = await work.chat(order)
    payment = await sale.payment(order["id"])
    if state == "sent_cod":
        await work.must("POST", f"/orders/{order['id']}/ship", {})
    else:
        async with work.uow(work.shop.id) as uow:
            placed = await uow.orders.get(UUID(order["id"]))
            placed.expire(at=placed.expires_at)
            await uow.stock.release(placed)
            await uow.commit()

    assert await sale.tap(payment) == "done"
    assert await sale.stored("orders", "total - paid") == [0]


async def test_a_transfer_that_was_rounded_up_takes_one_tap(sale, work):
    variant = "/products/{product_id}/variants/{variant_id}".format(**work._items["GAMIS-M"])
    await work.must("PATCH", variant, {"price": {"amount": 100_250, "currency": "IDR"}})
    payment = await sale.payment((await sale.by_hand())["id"], 201_000, "qris")

    assert await sale.tap(payment) == "done"
    assert await sale.stored("orders", "total, paid") == [(201_000, 201_000)]


async def test_too_much_money_is_edited_in_the_usual_dialog(sale):
    payment = await sale.payment((await sale.by_hand())["id"], 250_000)
    assert "Rp50.000 more than" in await sale.page()
    assert 'value="250.000"' in await sale.page(f"{PAGE}/{payment}/payment")

    taps = [await sale.tap(payment, "payment", method="qris", amount="200000") for _ in range(2)]
    await sale.run_tasks()

    assert taps == ["done", "proposal_decided"]
    assert await sale.stored("payments", "method, paid_at") == [("qris", sale.paid_at)]
    assert await sale.stored("proposals", "status") == ["edited"]
    assert await sale.stored("sends", "body") == []


@pytest.mark.quick
async def test_a_member_needs_the_rights_of_the_same_action_by_hand(sale, http, work):
    _, agent = await console_member(work.db, work.shop, "agent")
    _, limited = await console_member(work.db, work.shop, "agent", sees="own")
    cheaper = await sale.order(price=rp(90_000))
    usual = await sale.order(price=rp(100_000))
    transfer = await sale.payment(usual, method="bank_transfer")

    assert "Nothing to record" in await text_of(http, PAGE, limited)
    assert await sale.tap(usual, member=limited) == "proposal_not_found"
    assert "waits for a member" in await text_of(http, PAGE, agent)
    assert await sale.tap(cheaper, member=agent) == "right_missing"
    assert await sale.tap(usual, member=agent) == "done"
    assert await sale.tap(transfer, member=agent) == "scope_missing"
    on_credit = await sale.order(quantity=3, on_credit=True)
    assert await sale.tap(on_credit, member=agent) == "scope_missing"


async def test_rest_lists_accepts_and_dismisses(sale, work):
    order = await sale.order(price=rp(90_000))
    await sale.payment(order)
    reply = await work.propose(sale.chat, ProposedReply("Ada, Kak"))

    first, second, third = (await work.must("GET", "/proposals"))["data"]
    assert first["review"]["total"]["amount"] == 180_000
    assert (second["review"]["obstacle"], third["text"]) == ("proposal_waits", "Ada, Kak")
    await work.must("POST", f"/proposals/{order}/dismiss", {})
    assert lines_of(await sale.page("/console/home")) == {}
    await work.must("POST", f"/proposals/{reply}/accept", {})

    assert await sale.stored("proposals", "status") == ["dismissed", "dismissed", "accepted"]
    assert await sale.stored("sends", "kind, body") == [("staff", "Ada, Kak")]
    events = await sale.stored("domain_events", "name")
    assert events.count("proposal.created") == events.count("proposal.closed") == 3


async def test_a_merged_chat_keeps_its_proposal_and_its_due_reading(sale, work):
    order = await sale.order()
    await work.db.execute(
        "UPDATE conversations SET reading_due_at = now() WHERE id = $1", sale.chat.id
    )
    other = await work.customer()
    kept = await work.chat({"customer_id": other})

    await CustomerService(work.uow, utc_now).merge(work.shop.id, UUID(other), UUID(sale.customer))

    assert await sale.tap(order) == "proposal_outdated"
    assert ("conversation.reading", str(kept.id)) in await sale.stored(
        "queue_messages", "kind, key"
    )
    assert "x-done" in (await sale.http.post(f"{PAGE}/read", headers=sale.owner)).headers


async def test_retention_keeps_a_chat_with_open_proposals(sale):
    order = await sale.order()
    payment = await sale.payment(order)
    for proposal, left in ((order, 2), (payment, 0)):
        await sale.tap(proposal)
        await sale.work.db.execute(
            "UPDATE proposals SET decided_at = decided_at - interval '91 days'"
        )
        await SqlRetention(sale.database, {"journals": 90}).remove_expired()
        assert len(await sale.stored("proposals", "id")) == left


async def test_the_page_says_why_nothing_is_proposed(sale, work):
    assert PAGE not in await sale.page("/console/home")
    await work.db.execute(
        "UPDATE channels SET ai_mode = 'assist', awaits_private_contacts = true WHERE id = $1",
        work.shop.channel_id,
    )
    assert PAGE in await sale.page("/console/home")
    assert "ticked its private contacts" in await sale.page()

    await work.must("PUT", "/proposal-settings", {"enabled": False})
    assert "they are switched off" in await sale.page()
    await sale.http.post(f"{PAGE}/switch", data={"is_on": True}, headers=sale.owner)
    assert await work.must("GET", "/proposal-settings") == {"enabled": True}
    assert "The demo model reads only simulator chats" in await sale.page()


async def test_an_edit_is_refused_while_the_chat_goes_on(sale):
    payment = await sale.payment((await sale.by_hand())["id"])
    await sale.work.db.execute(
        "UPDATE conversations SET reading_due_at = now() + interval '3 min' WHERE id = $1",
        sale.chat.id,
    )
    assert await sale.tap(payment, "payment", method="cash", amount=200_000) == "proposal_outdated"
