"""Open work alerts a person when it opens and when it is overdue, each once."""

import pytest
import pytest_asyncio

from ai_platform.backup.pending_work import settle_pending_work
from commerce_agent.domain.entities.proposals.content import ProposedPayment
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from tests.support.fakes.waha_webhooks import Webhooks
from tests.support.gateway.app import a_shop
from tests.support.gateway.team import a_browser
from tests.support.gateway.work import WorkShop


@pytest_asyncio.fixture(loop_scope="session")
async def work(platform):
    await platform.pass_time(seconds=-platform.seconds_ahead)  # or new sessions have expired
    shop = await a_shop(platform.db)
    await platform.db.execute("UPDATE tenants SET language = 'en' WHERE id = $1", shop.id)
    return await WorkShop.of(platform.http, shop, platform.db, platform.agent.work.database)


@pytest.mark.parametrize(
    ("cause", "opened", "overdue"),
    [
        ("ticket", "Open tickets: #1 Budi", "Open tickets: #1 Budi"),
        ("question", "AI mentioned you", "Answers that the AI promised: Budi"),
        ("deal", "Deals to approve: Budi", "Deals to approve: Budi"),
        ("proof_on_no_order", "Check the payment of Budi", "Payments to check: Budi"),
    ],
)
async def test_one_cause_alerts_at_once_and_when_overdue(platform, work, cause, opened, overdue):
    owner = await a_browser(platform, work.shop, "owner")

    await getattr(work, cause)()
    await platform.work()
    [title] = owner.titles
    assert title.startswith(opened)

    for _ in range(2):
        await platform.pass_time(hours=5)
        await platform.work()
        await work.customer()  # any event has the shop's work read again
        await platform.work()

    _, title = owner.titles
    assert title.startswith(f"Overdue! {overdue}")


async def test_money_to_return_alerts_only_those_who_may_refund_and_want_to(platform, work):
    owner, muted = [await a_browser(platform, work.shop, role) for role in ("owner", "admin")]
    agent = await a_browser(platform, work.shop)
    await muted.call("PUT", body={"kinds": ["mentioned"]})

    await work.overpayment()
    await platform.work()

    [alert] = [each for each in owner.alerts if "is paid" not in each["title"]]
    assert alert["title"].startswith("Money to return: ")
    assert alert["url"] == "/console/payments?tab=open"
    assert [title for title in agent.titles + muted.titles if "is paid" not in title] == []


async def test_a_tickets_alert_names_its_subject_in_the_members_language(platform, work):
    owner = await a_browser(platform, work.shop, "owner")
    await work.ticket()
    await platform.work()

    await platform.db.execute("UPDATE memberships SET language = 'id' WHERE id = $1", owner.id)
    await platform.db.execute(
        """UPDATE tickets SET system_text = '{"code": "couriers_refuse", "values": {}}'"""
        " WHERE tenant_id = $1",
        work.shop.id,
    )
    await platform.pass_time(hours=5)
    await platform.work()

    subjects = [alert["body"].partition(": ")[2] for alert in owner.alerts]
    assert subjects == ["Transfer dua kali", "Biteship tidak memberikan tarif ongkir"]


async def test_a_ticket_alerts_nobody_who_cannot_open_it(platform, work):
    others = [
        await a_browser(platform, work.shop, **member)
        for member in ({"sees": "own"}, {"preset": "packing"})
    ]
    agent = await a_browser(platform, work.shop)

    await work.ticket()
    await platform.work()

    assert [len(each.alerts) for each in (agent, *others)] == [1, 0, 0]


async def test_many_items_at_once_make_one_alert(platform, work):
    owner = await a_browser(platform, work.shop, "owner")

    for _ in range(5):
        await work.ticket()
    await platform.work()

    assert [(each["title"], each["url"]) for each in owner.alerts] == [
        ("Open tickets (5)", "/console/tickets")
    ]


async def test_work_that_is_done_in_time_is_not_overdue(platform, work):
    owner = await a_browser(platform, work.shop, "owner")
    chat = await work.question()
    await platform.work()

    await work.people.send_as_staff(work.shop.id, chat.id, "Bisa, Kak", actor="Ani")
    await platform.pass_time(hours=5)
    await platform.work()

    assert owner.titles == ["AI mentioned you"]


async def test_work_from_before_a_restore_is_not_announced(platform, work):
    owner = await a_browser(platform, work.shop, "owner")
    await work.ticket()
    await platform.pass_time(hours=5)
    await work.cancel_request()
    await platform.pass_time(minutes=1)

    async with platform.db.admin() as connection, connection.transaction():
        await settle_pending_work(connection)
    await work.customer()
    await platform.work()

    assert owner.titles == []


async def test_a_payout_alerts_once_when_it_becomes_late_in_an_idle_shop(platform, work):
    owner = await a_browser(platform, work.shop, "owner")
    for _ in range(2):
        order = await work.placed(method="cod")
        await work.must("POST", f"/orders/{order['id']}/ship", {"tracking": "JNE 0123456789"})
        await work.must("POST", f"/orders/{order['id']}/deliver")
    await platform.work()
    earlier = len(owner.titles)

    for hours, alerts in ((239, []), (2, ["Overdue! Late COD payouts: JNE"])):
        await platform.pass_time(hours=hours)
        await platform.work()
        assert owner.titles[earlier:] == alerts


async def test_proposals_alert_once_each_evening(platform, work):
    owner = await a_browser(platform, work.shop, "owner")
    await work.must("PUT", "/selling", {"quiet_hours": {"begins": "19:00"}})
    local = await work.db.fetchval("SELECT platform_now() AT TIME ZONE 'Asia/Jakarta'")
    await platform.pass_time(seconds=(local.replace(hour=17, minute=10) - local).seconds)

    async def titles_after(hours):
        await work.proposed_order()
        await platform.work()
        await platform.pass_time(hours=hours)
        await platform.work()
        return owner.titles

    assert await titles_after(0.5) == []
    assert await titles_after(0.5) == ["Entries to record (2)"]
    assert await titles_after(12) == ["Entries to record (2)"]
    assert await titles_after(12) == ["Entries to record (2)", "Entries to record (4)"]


async def test_a_recorded_proposal_alerts_only_the_other_members(platform, work):
    owner = await a_browser(platform, work.shop, "owner")
    admin = await a_browser(platform, work.shop, "admin", name="Eka")
    chat = await work.chat()
    order = await work.proposed_order(chat, payment_method=PaymentMethod.CASH)
    payment = ProposedPayment(
        order_id=order,
        amount=None,
        method=ManualMethod.CASH,
        paid_at=utc_now(),
        paid_before=Money(0, "IDR"),
    )

    for proposal in (order, await work.propose(chat, payment)):
        url = f"/v1/crm/tenants/{work.shop.slug}/proposals/{proposal}/accept"
        (await platform.http.post(url, json={}, headers=owner.headers)).raise_for_status()
    await platform.work()

    assert owner.titles == []
    assert any("is paid" in title for title in admin.titles)


async def test_a_recorded_payment_is_no_news_to_the_member_who_took_it(platform, work):
    order = await work.placed()
    owner = await a_browser(platform, work.shop, "owner")
    admin = await a_browser(platform, work.shop, "admin", name="Eka")

    url = f"/v1/crm/tenants/{work.shop.slug}/orders/{order['id']}/record-payment"
    body = {"method": "cash", "amount": order["total"]}
    (await platform.http.post(url, json=body, headers=owner.headers)).raise_for_status()
    await platform.work()

    assert owner.titles == []
    assert admin.titles == [f"Order {order['number']} is paid"]


@pytest.mark.parametrize("is_known", [True, False])
async def test_an_assisted_chat_alerts_only_when_a_known_contact_is_overdue(
    platform, work, is_known
):
    shop = work.shop
    await platform.db.execute(
        "UPDATE channels SET ai_mode = 'assist' WHERE tenant_id = $1", shop.id
    )
    owner = await a_browser(platform, shop, "owner")
    body = Webhooks().message("Ready?").body

    await platform.http.post(shop.webhook, content=body, headers=shop.signed(body))
    await platform.work()
    if is_known:
        wrote = "UPDATE conversations SET staff_wrote_at = created_at WHERE tenant_id = $1"
        await platform.db.execute(wrote, shop.id)
    body = Webhooks().message("Hello?").body
    await platform.http.post(shop.webhook, content=body, headers=shop.signed(body))
    await platform.work()
    assert owner.titles == []

    await platform.pass_time(hours=5)
    await platform.work()
    titles = [each.partition(":")[0] for each in owner.titles]
    assert titles == ["Overdue! Chats waiting for a person"] * is_known


@pytest.mark.parametrize(
    ("written", "has_card", "titles"),
    [
        ("-1 minute", False, []),
        ("1 minute", False, ["Chats that look personal (1)"]),
        ("1 minute", True, ["Entries to record (1)"]),
    ],
)
async def test_a_paused_chats_news_share_the_evening_alert(
    platform, work, written, has_card, titles
):
    owner = await a_browser(platform, work.shop, "owner")
    local = await work.db.fetchval("SELECT platform_now() AT TIME ZONE 'Asia/Jakarta'")
    await platform.pass_time(seconds=(local.replace(hour=19, minute=10) - local).seconds)
    chat = await work.chat()
    await work.db.execute(
        f"UPDATE conversations SET personal_since = now(), last_message_at = now() + '{written}'"
        " WHERE id = $1",
        chat.id,
    )
    if has_card:
        await work.proposed_order()
    await platform.work()
    await platform.pass_time(hours=1)
    await platform.work()

    assert owner.titles == titles
