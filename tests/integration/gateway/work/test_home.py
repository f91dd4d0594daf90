"""Home, the badges, the tabs and the reports count the same open work."""

import json
import re
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from playwright.async_api import expect

from commerce_agent.infrastructure.persistence.work.kinds import CHECKS, KINDS
from commerce_agent.infrastructure.persistence.work.kinds.chats import PERSONAL_CHATS, STRANGERS
from commerce_agent.infrastructure.persistence.work.kinds.money import KEPT_MONEY
from commerce_agent.infrastructure.persistence.work.kinds.orders import TO_PREPARE
from shared.kernel.clock import utc_now
from tests.support import rows
from tests.support.browser import looking, open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.served import served
from tests.support.gateway.work import lines_of

ANSWERS = "Answers that the AI promised"


@pytest.fixture
def home(http, owner):
    async def lines(member=owner):
        return lines_of(await text_of(http, "/console/home", member))

    return lines


async def cause_everything(work):
    causes = (work.model_outage, work.hand_over, work.question, work.deal, work.proof, work.ticket)
    for cause in (*causes, work.cancel_request, work.return_request, work.overpayment, work.paid):
        await cause()
    await work.agreed_order()
    await work.approval()
    await work.payment_question()
    await work.failed_booking()
    await work.transfer()
    await work.proposed_order()
    await work.late_payout()
    sale = await work.placed()
    await work.db.execute("UPDATE orders SET is_recorded = true WHERE id = $1", sale["id"])
    arrived = await work.paid()
    await work.db.execute(
        "UPDATE orders SET is_recorded = true, hand_over_proposed_at = now() WHERE id = $1",
        arrived["id"],
    )
    await work.placed(method="cash")
    await work.paid(("KEBAYA-M", 1))
    cod = await work.placed(method="cod")
    await work.must("POST", f"/orders/{cod['id']}/ship", {})
    part_paid = await work.paid(amount=30_000)
    await work.db.execute(
        "UPDATE orders SET due_at = now() - interval '2 days' WHERE id = $1", part_paid["id"]
    )


@pytest.mark.quick
async def test_badges_and_tabs_agree_with_home_for_each_member(http, work, owner, home, shop):
    await cause_everything(work)
    _, packer = await console_member(work.db, shop, "agent", preset="packing")
    _, limited = await console_member(work.db, shop, "agent", sees="own")

    async def badges(member):
        status = await text_of(http, "/console/status", member)
        return json.loads(re.search(r"id=\"counts\" value='([^']+)'", status)[1])

    each_once = {
        kind.english.title: 1
        for kind in KINDS
        if kind not in (TO_PREPARE, KEPT_MONEY, PERSONAL_CHATS, CHECKS, STRANGERS)
    }
    assert await home() == each_once | {"Parcels to pack": 2}
    assert await badges(owner) == {"inbox": 5, "orders": 2, "tickets": 1, "proposals": 2}
    tab = await work.must("GET", "/conversations?view=needs_person")
    assert [chat["needs_person"] for chat in tab["data"]] == [True] * 5
    assert set(await home(packer)) == {
        *("Parcels to pack", "Orders for pick-up", "Orders for a later day"),
        "Failed courier bookings",
    }
    assert await badges(packer) == {"orders": 0}
    assert await badges(limited) == {"inbox": 0, "orders": 1, "proposals": 1, "tickets": 0}
    payments = await text_of(http, "/console/payments", owner)
    for title in ("Transfers to confirm", "Were these orders paid?", "Money to return"):
        assert title in payments


async def test_a_promised_answer_waits_and_is_not_solved_until_staff_give_it(work, home):
    chat = await work.chat()
    earlier = utc_now() - timedelta(seconds=2)
    await rows.an_inbound(work.db, chat, sent_at=earlier, received_at=earlier)
    await rows.a_send(work.db, chat, kind="ai", answers=[], queued=False, state="sent")

    async def outcomes():
        total = (await work.must("GET", "/reports/ai-share"))["total"]
        return total["chats"], total["solved_by_ai"], total["needed_staff"]

    assert await outcomes() == (1, 1, 0)
    for question in ("bakso bisa nego ga", "buka hari minggu?"):
        await work.question(question, chat)
    first, second = await work.db.fetch(
        "SELECT id FROM knowledge_questions WHERE conversation_id = $1 ORDER BY id", chat.id
    )
    assert (await home(), await outcomes()) == ({ANSWERS: 1}, (1, 0, 1))

    await work.questions.dismiss(work.shop.id, first["id"])
    assert await home() == {ANSWERS: 1}
    await work.questions.answer(work.shop.id, second["id"], text="Buka.", actor="Ani", send=True)
    assert await home() == {}


async def test_an_answer_that_is_only_saved_leaves_the_customer_waiting(work, home):
    chat = await work.question()
    question = await work.db.fetchval(
        "SELECT id FROM knowledge_questions WHERE conversation_id = $1", chat.id
    )

    await work.questions.answer(work.shop.id, question, text="Tidak bisa.", actor="Ani")
    assert await home() == {ANSWERS: 1}

    await work.people.send_as_staff(work.shop.id, chat.id, "Tidak bisa, Kak", actor="Ani")
    assert await home() == {}


async def test_a_deal_is_one_item_until_it_is_decided_whatever_its_chat_says(work, home):
    chat = await work.deal()
    await work.question(chat=chat)
    await work.db.execute(
        "UPDATE conversations SET attention = '{deal_waiting}' WHERE id = $1", chat.id
    )
    assert await home() == {"Deals to approve": 1}

    await work.people.send_as_staff(work.shop.id, chat.id, "Sebentar ya", actor="Ani")
    assert await home() == {"Deals to approve": 1}

    basket = await work.db.fetchval(
        "SELECT id FROM orders WHERE customer_id = $1", chat.customer_id
    )
    await work.must("POST", f"/orders/{basket}/deal/decline", {})
    assert await home() == {}


async def test_a_chat_that_staff_took_no_longer_blames_the_model(work, home):
    chat = await work.model_outage()

    await work.people.take_over(work.shop.id, chat.id, actor="Ani")

    assert await home() == {"Chats waiting for a person": 1}


async def test_a_customer_who_is_promised_help_again_reopens_the_ticket(work, home):
    order = await work.no_payment_account()
    await work.db.execute(
        "UPDATE tickets SET status = 'resolved', resolved_at = now() WHERE order_id = $1",
        order["id"],
    )
    assert await home() == {}

    await work.no_payment_account(order)

    assert await home() == {"Open tickets": 1}


@pytest.mark.browser
async def test_the_daily_pages_are_accessible_and_fit_a_phone(work, owner, tmp_path):
    """`make screenshots` checks every page in the same way."""
    await cause_everything(work)
    order = await work.paid(amount=30_000)
    paths = (
        *("home", "orders", f"orders/{order['id']}", f"customers/{order['customer_id']}"),
        *("payments?tab=received", "payments/bank", "reports/more", "knowledge"),
    )
    async with (
        open_browser() as browser,
        served(work.db, media_dir=tmp_path) as url,
        looking(browser, f"{url}/console/login", viewport=PHONE, locale="id") as (page, troubles),
    ):
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await page.context.add_cookies([cookie])
        for path in paths:
            await page.goto(f"{url}/console/{path}")
            assert await page_problems(page) + troubles == [], path
            if path == "reports/more":
                await expect(page.locator(".uplot canvas").first).to_be_visible()


async def test_next_due_names_a_pre_order_that_has_only_its_deposit(http, work, owner):
    order = await work.paid(("KEBAYA-M", 1), amount=30_000)
    due = datetime.fromisoformat(order["due_date"]["at"]).astimezone(ZoneInfo("Asia/Jakarta"))

    page = await text_of(http, "/console/home", owner)

    assert order["due_date"]["overdue_at"] is None
    assert re.search(rf"Next due: [^<]*{due:%-d %b}", page)


async def test_a_failed_booking_is_one_item_that_a_packer_sees_too(work, home, shop):
    _, packer = await console_member(work.db, shop, "agent", preset="packing")
    await work.failed_booking()
    assert await home() == await home(packer) == {"Failed courier bookings": 1}

    await work.db.execute(
        "UPDATE tickets SET status = 'resolved', resolved_at = now() WHERE tenant_id = $1", shop.id
    )

    assert await home() == {"Parcels to pack": 1}
