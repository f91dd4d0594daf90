"""Alerts by Web Push, read by a local push service that decrypts them, and by WhatsApp."""

import re
from base64 import urlsafe_b64decode
from datetime import timedelta
from functools import partial

import pytest
import pytest_asyncio
from py_vapid import Vapid

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.tasks import SEND_ALERT_TASK
from commerce_agent.domain.entities.bank_feeds.feed import BankFeed
from commerce_agent.domain.entities.broadcast import Broadcast, BroadcastDraft, PauseReason
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.events.order_events import (
    OrderConfirmed,
    OrderCorrected,
    OrderPaid,
    OrderProofReceived,
)
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.kernel.json_codec import decode_json
from shared.kernel.money import Money
from tests.support.commerce.payments.settings import send_proof
from tests.support.fakes.receiver import Reply
from tests.support.fakes.waha_webhooks import SECRET, Webhooks
from tests.support.gateway.app import KEYS, a_shop, is_problem
from tests.support.gateway.console import console_member
from tests.support.gateway.team import a_browser

HOOKS = Webhooks()
OWNER_CHAT = "6281299990000@c.us"


@pytest_asyncio.fixture(loop_scope="session")
async def shop(platform):
    shop = await a_shop(platform.db, kind="waha", secret=SECRET)
    api_key = KEYS.tenant(shop.id, shop.wrapped_key).encrypt(
        platform.waha.api_key, table="channels", column="api_key_ciphertext", row=shop.channel_id
    )
    await platform.db.execute(
        "UPDATE channels SET base_url = $2, api_key_ciphertext = $3 WHERE tenant_id = $1",
        *(shop.id, platform.waha.url, api_key),
    )
    return shop


async def deliver(platform, shop, *webhooks):
    for webhook in webhooks:
        body = webhook.body
        answer = await platform.http.post(shop.webhook, content=body, headers=shop.signed(body))
        assert answer.status_code == 200, answer.text
        assert await platform.work() == []


async def a_handed_over_chat(platform, shop, *, is_outage=False):
    await deliver(platform, shop, HOOKS.message("Halo"))
    chat = await platform.db.fetchval("SELECT id FROM conversations WHERE tenant_id = $1", shop.id)
    async with SqlUnitOfWork(platform.agent.work.database, shop.id) as uow:
        conversation = await uow.conversations.get(chat)
        if is_outage:
            conversation.pause_for_model(cause="llm_budget_spent", at=await uow.now())
        else:
            conversation.hand_over(HandOver(reason="complaint", summary=""), at=await uow.now())
        conversation.attend(at=await uow.now())
        conversation.settle(oldest_waiting=None)
        await uow.commit()
    assert await platform.work() == []
    return chat


async def test_a_models_outage_gives_no_alert_for_each_chat(platform, shop):
    owner = await a_browser(platform, shop, "owner")

    await a_handed_over_chat(platform, shop, is_outage=True)
    await platform.retry()

    assert owner.alerts == []


@pytest.mark.quick
async def test_a_hand_over_alerts_once_those_who_may_see_the_chat(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    limited = await a_browser(platform, shop, sees="own")
    resting, muted, gone = [await a_browser(platform, shop) for _ in range(3)]
    stranger = await a_browser(platform, await a_shop(platform.db), "owner")
    await platform.db.execute("UPDATE memberships SET available = false WHERE id = $1", resting.id)
    await platform.db.execute("UPDATE memberships SET active = false WHERE id = $1", gone.id)
    await muted.call("PUT", body={"kinds": ["order_paid"]})

    chat = await a_handed_over_chat(platform, shop)
    await platform.retry()

    assert [(a["title"], a["url"]) for a in owner.alerts] == [
        ("Budi perlu dibantu", f"/console/inbox/{chat}")
    ]
    assert not any(each.alerts for each in (limited, resting, muted, gone, stranger))
    authorization = owner.requests[0].headers["authorization"]
    claims = decode_json(urlsafe_b64decode(authorization.split(".")[1] + "=="))
    assert Vapid.verify(authorization)
    assert authorization.endswith((await owner.call("GET")).json()["public_key"])
    assert claims["aud"] == f"http://127.0.0.1:{platform.push.port}"


async def test_the_push_contact_is_real_or_the_error_names_the_setting(platform, shop):
    owner = await a_browser(platform, shop, "owner")

    async def contact_with(email):
        await platform.db.execute(
            "UPDATE memberships SET email = $2 WHERE id = $1", owner.id, email
        )
        await owner.call("POST", "/test", {})
        await platform.work()
        token = owner.requests[-1].headers["authorization"].split(".")[1]
        return decode_json(urlsafe_b64decode(token + "=="))["sub"]

    assert await contact_with("rina@butikrina.id") == "mailto:rina@butikrina.id"

    platform.push.script(Reply(403))
    await contact_with("rina@butik.local")
    [device] = (await owner.call("GET")).json()["devices"]
    assert "PUBLIC_BASE_URL" in device["error"]


async def test_assignments_mentions_and_replies_reach_the_member_concerned(platform, shop):
    chat = await a_handed_over_chat(platform, shop)
    await platform.db.execute("UPDATE tenants SET language = 'en' WHERE id = $1", shop.id)
    owner = await a_browser(platform, shop, "owner", name="Sari")
    ani = await a_browser(platform, shop, name="Ani", sees="own")
    eka = await a_browser(platform, shop, name="Eka", sees="own")
    url = f"/v1/crm/tenants/{shop.slug}/conversations/{chat}"

    await platform.http.patch(url, json={"assignee": str(ani.id)}, headers=owner.headers)
    await platform.http.post(f"{url}/notes", json={"text": "@Eka @Sari"}, headers=owner.headers)
    await platform.work()
    await deliver(platform, shop, HOOKS.message("Halo?"), HOOKS.message("Kak?"))

    assert ani.titles == ["The chat with Budi is assigned to you", "New message from Budi"]
    assert eka.titles == ["Sari mentioned you"]
    assert not [title for title in owner.titles if "needs a person" not in title]


async def test_a_customer_who_waits_while_the_ai_is_paused_is_announced(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    await deliver(platform, shop, HOOKS.message("Halo"))
    chat = await platform.db.fetchval("SELECT id FROM conversations WHERE tenant_id = $1", shop.id)
    assert owner.titles == []

    async with SqlUnitOfWork(platform.agent.work.database, shop.id) as uow:
        (await uow.conversations.get(chat)).pause(at=await uow.now(), whole_shop=True)
        await uow.commit()
    await deliver(platform, shop, HOOKS.message("Halo?"))

    assert owner.titles == ["Pesan baru dari Budi"]


async def test_a_customer_who_waits_after_a_reply_from_the_phone_is_announced(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    await deliver(platform, shop, HOOKS.message("Halo"), HOOKS.own("Ya, kak?"))
    assert owner.titles == []

    await deliver(platform, shop, HOOKS.message("Ready?"), HOOKS.message("Kak?"))

    assert owner.titles == ["Pesan baru dari Budi"]


async def test_a_message_that_waha_reports_as_failed_alerts_until_it_arrives(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    await deliver(platform, shop, HOOKS.message("Halo"))
    await platform.db.execute(
        """
        INSERT INTO sends (tenant_id, id, channel_id, conversation_id, seq, kind, reply_id, body,
                           owner_epoch, state, claim_no, ack, native_id, ended_at)
        SELECT tenant_id, $2, channel_id, id, 1, 'notice', $2, 'Pesanan siap', 1, 'sent', 1, 1,
               'REPLY', platform_now()
        FROM conversations WHERE tenant_id = $1""",
        *(shop.id, new_id()),
    )
    state = """
        SELECT ARRAY[s.state] || c.attention FROM sends s JOIN conversations c USING (tenant_id)
        WHERE tenant_id = $1 AND s.seq = 1"""

    await deliver(platform, shop, HOOKS.ack("REPLY", -1), HOOKS.ack("REPLY", 1))

    assert await platform.db.fetchval(state, shop.id) == ["failed", "not_delivered"]
    [alert] = owner.alerts
    assert alert["title"] == "Budi perlu dibantu"
    assert "tidak sampai ke pelanggan" in alert["body"]

    await deliver(platform, shop, HOOKS.ack("REPLY", 2))

    assert await platform.db.fetchval(state, shop.id) == ["sent"]


@pytest.mark.quick
async def test_paid_orders_cash_orders_and_proofs_are_announced(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    await deliver(platform, shop, HOOKS.message("Halo"))
    order = new_id()
    customer = await platform.db.fetchval(
        "INSERT INTO orders (tenant_id, id, customer_id, currency, number, status, charged, total)"
        " SELECT $1, $2, id, 'IDR', 'KB-1', 'draft', 150000, 150000 FROM customers"
        " WHERE tenant_id = $1 RETURNING customer_id",
        *(shop.id, order),
    )
    async with SqlUnitOfWork(platform.agent.work.database, shop.id) as uow:
        ids = {"tenant_id": shop.id, "order_id": order, "customer_id": customer}
        at = await uow.now()
        uow.tx.record(
            OrderPaid(**ids, occurred_at=at, number="KB-1", amount=150000, currency="IDR")
        )
        await uow.commit()

    await platform.work()

    assert owner.titles == ["Pesanan KB-1 sudah dibayar"]
    assert "Rp150.000" in owner.alerts[0]["body"]

    await platform.db.execute("UPDATE orders SET proof_at = platform_now() WHERE id = $1", order)
    fields = ids | {"occurred_at": at, "number": "KB-1"}
    placed = fields | {"amount": 150000, "currency": "IDR", "expires_at": at}
    for event in (
        OrderConfirmed(**placed, payment_method="link"),
        OrderConfirmed(**placed, payment_method="cod"),
        OrderProofReceived(**fields),
    ):
        async with SqlUnitOfWork(platform.agent.work.database, shop.id) as uow:
            uow.tx.record(event)
            await uow.commit()
        await platform.work()

    assert owner.titles[1:] == ["Pesanan baru KB-1", "Cek pembayaran KB-1"]


async def test_a_proof_names_what_is_due_now_to_those_who_may_check_it(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    cashier = await a_browser(platform, shop, preset="cashier")
    packer = await a_browser(platform, shop, preset="packing")
    await deliver(platform, shop, HOOKS.message("Halo"))
    order = new_id()
    customer = await platform.db.fetchval(
        "INSERT INTO orders (tenant_id, id, customer_id, currency, number, charged, total, due_now)"
        " SELECT $1, $2, id, 'IDR', 'KB-1', 300000, 300000, $3 FROM customers"
        " WHERE tenant_id = $1 RETURNING customer_id",
        shop.id,
        order,
        150_000,
    )
    await platform.db.execute("UPDATE orders SET proof_at = platform_now() WHERE id = $1", order)

    async with SqlUnitOfWork(platform.agent.work.database, shop.id) as uow:
        ids = {"tenant_id": shop.id, "order_id": order, "customer_id": customer}
        uow.tx.record(OrderProofReceived(**ids, occurred_at=await uow.now(), number="KB-1"))
        await uow.commit()
    await platform.work()

    [alert] = owner.alerts
    assert alert["body"].endswith("Bukti bayar Rp150.000 baru masuk.")
    assert (cashier.titles, packer.titles) == (["Cek pembayaran KB-1"], [])


@pytest.mark.parametrize(
    ("actor", "old", "new", "told"),
    [
        ("customer", "bank_transfer", "cod", "Kini Rp150.000, dibayar tunai saat diterima."),
        ("customer", "bank_transfer", "qris", None),
        ("Ani", "cod", "cod", None),
    ],
)
async def test_a_customers_corrections_give_one_alert_with_the_order_as_it_is(
    platform, shop, actor, old, new, told
):
    owner = await a_browser(platform, shop, "owner")
    muted = await a_browser(platform, shop)
    await muted.call("PUT", body={"kinds": ["order_paid"]})
    await deliver(platform, shop, HOOKS.message("Halo"))
    order = new_id()
    customer = await platform.db.fetchval(
        "INSERT INTO orders (tenant_id, id, customer_id, currency, number, charged, total)"
        " SELECT $1, $2, id, 'IDR', 'KB-1', 150000, 150000 FROM customers"
        " WHERE tenant_id = $1 RETURNING customer_id",
        *(shop.id, order),
    )
    await platform.db.execute(
        "UPDATE orders SET status = 'confirmed', expires_at = platform_now() + interval '1 day',"
        " payment_method = $2, awaits_cash = $3 WHERE id = $1",
        *(order, new, new == "cod"),
    )
    ids = {"tenant_id": shop.id, "order_id": order, "customer_id": customer, "number": "KB-1"}
    money = {"amount": 90_000, "previous_amount": 80_000, "currency": "IDR"}
    method = ({"field": "payment_method", "old": old, "new": new},) if old != new else ()

    for changes in (method, (), ()):
        async with SqlUnitOfWork(platform.agent.work.database, shop.id) as uow:
            what = {"changed": ("items",), "changes": changes, "actor": actor}
            uow.tx.record(OrderCorrected(**ids, **money, **what, occurred_at=await uow.now()))
            await uow.commit()
        await platform.work()
    assert owner.alerts == []
    await platform.db.execute(
        "UPDATE queue_messages SET available_at = platform_now()"
        " WHERE tenant_id = $1 AND kind = $2",
        *(shop.id, SEND_ALERT_TASK),
    )
    await platform.work()

    alerts = [(each["title"], each["body"].partition(": ")[2]) for each in owner.alerts]
    assert alerts == ([("Pesanan KB-1 diubah pelanggan", told)] if told else [])
    assert muted.alerts == []


@pytest.mark.parametrize("is_paid_meanwhile", [True, False])
async def test_a_proofs_alert_waits_briefly_for_the_bank_feed(platform, shop, is_paid_meanwhile):
    owner = await a_browser(platform, shop, "owner")
    await deliver(platform, shop, HOOKS.message("Halo"))
    order = new_id()
    customer = await platform.db.fetchval(
        """INSERT INTO orders (tenant_id, id, customer_id, currency, number, charged, total,
                               proof_at, payment_method, charges)
        SELECT $1, $2, id, 'IDR', 'KB-1', 37, 37, platform_now(), 'bank_transfer',
               '[{"kind": "unique_amount", "amount": 37}]'
        FROM customers WHERE tenant_id = $1 RETURNING customer_id""",
        *(shop.id, order),
    )
    async with SqlUnitOfWork(platform.agent.work.database, shop.id) as uow:
        at = await uow.now()
        poll_at = at + timedelta(days=1)
        feed = BankFeed(id=new_id(), tenant_id=shop.id, token_ciphertext=b"", poll_at=poll_at)
        await uow.bank_feeds.save(feed)
        ids = {"tenant_id": shop.id, "order_id": order, "customer_id": customer}
        uow.tx.record(OrderProofReceived(**ids, occurred_at=at, number="KB-1"))
        await uow.commit()
    await platform.work()
    assert owner.titles == []

    if is_paid_meanwhile:
        await platform.db.execute("UPDATE orders SET proof_at = NULL WHERE id = $1", order)
    await platform.db.execute(
        "UPDATE queue_messages SET available_at = available_at - interval '3 minutes'"
        " WHERE tenant_id = $1 AND kind = $2",
        shop.id,
        SEND_ALERT_TASK,
    )
    await platform.work()

    assert owner.titles == ([] if is_paid_meanwhile else ["Cek pembayaran KB-1"])


async def test_a_proof_that_matches_no_order_is_announced(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    await deliver(platform, shop, HOOKS.message("Halo"))
    customer = await platform.db.fetchval("SELECT id FROM customers WHERE tenant_id = $1", shop.id)
    uow = partial(SqlUnitOfWork, platform.agent.work.database)

    await send_proof(uow, shop.id, customer, claimed=True, amount=45_000)
    await platform.work()

    assert owner.titles == ["Cek pembayaran Budi"]
    assert "Rp45.000" in owner.alerts[0]["body"]


async def test_owners_hear_of_a_broadcast_that_stops_by_itself(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    agent = await a_browser(platform, shop)

    for reason in (PauseReason.STAFF, PauseReason.OPT_OUTS):
        async with SqlUnitOfWork(platform.agent.work.database, shop.id) as uow:
            at = await uow.now()
            draft = BroadcastDraft(name=reason, channel_id=shop.channel_id, text="Hai")
            broadcast = Broadcast.create(shop.id, draft, actor="Ani", at=at)
            broadcast.schedule(None, at=at)
            broadcast.pause(reason, at=at)
            uow.broadcasts.add(broadcast)
            await uow.commit()
        await platform.work()

    assert [(each["title"], each["url"]) for each in owner.alerts] == [
        ("Broadcast opt_outs berhenti otomatis", f"/console/broadcasts/{broadcast.id}")
    ]
    assert agent.alerts == []


async def test_low_stock_is_announced_for_at_most_five_variants_of_one_action(platform, shop):
    agent = await a_browser(platform, shop)
    products = ProductService(partial(SqlUnitOfWork, platform.agent.work.database), utc_now)
    variants = [
        VariantDraft(sku=f"K{n}", name=f"No. {n}", price=Money(1, "IDR"), on_hand=9, low_stock_at=2)
        for n in range(7)
    ]
    product = await products.create(shop.id, ProductDraft(name="Kaos", variants=variants))

    for units in (2, 1):
        await products.set_available(shop.id, product.id, None, units)
        await platform.work()

    assert len(agent.alerts) == 5
    assert re.fullmatch(r"Stok Kaos No\. \d menipis", agent.alerts[0]["title"])
    assert agent.alerts[0]["body"].endswith("Sisa 2.")


async def test_a_busy_push_service_is_retried_and_a_gone_device_removed(platform, shop):
    browser = await a_browser(platform, shop)
    platform.push.script(Reply(503), Reply(201), Reply(410))

    assert (await browser.call("POST", "/test")).json() == {"queued": 1}
    assert await platform.work() == ["push_service_unavailable"]
    await platform.retry()
    [device] = (await browser.call("GET")).json()["devices"]
    assert device["sent_at"]
    assert browser.alerts[0] == browser.alerts[1]

    await browser.call("POST", "/test")
    assert await platform.work() == []
    is_problem(await browser.call("POST", "/test"), 409, "nowhere_to_alert")


async def test_bad_subscriptions_are_refused_and_a_browser_has_one_member(platform, shop):
    first = await a_browser(platform, shop)
    second = await a_browser(platform, shop)
    good = first.subscription
    for bad in (
        {"endpoint": "not a url"},
        {"endpoint": f"http://localhost:{platform.push.port}/not-allowed"},
        {"keys": good["keys"] | {"auth": "abc"}},
        {"keys": good["keys"] | {"p256dh": "B" + "A" * 86}},
    ):
        is_problem(await first.call("POST", "/devices", good | bad), 422, "bad_push_subscription")

    device = (await second.call("POST", "/devices", good)).json()["id"]

    assert (await first.call("GET")).json()["devices"] == []
    is_problem(await first.call("DELETE", f"/devices/{device}"), 404, "device_not_found")
    assert (await second.call("DELETE", f"/devices/{device}")).status_code == 204


async def test_a_whatsapp_alert_starts_no_conversation(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    agent = await a_browser(platform, shop)
    choice = {"phone": "0812-9999-0000"}
    is_problem(await agent.call("PUT", body=choice), 403, "alert_phone_not_allowed")
    is_problem(await owner.call("PUT", body={"phone": "abc"}), 422, "bad_phone")
    assert (await owner.call("PUT", body=choice)).json()["phone"] == "+6281299990000"

    chat = await a_handed_over_chat(platform, shop)
    [text] = platform.waha.texts(OWNER_CHAT)
    assert "Budi perlu dibantu" in text
    assert text.endswith(f"/console/inbox/{chat}")

    async def chats():
        query = "SELECT count(*) FROM conversations WHERE tenant_id = $1"
        return await platform.db.fetchval(query, shop.id)

    echo = HOOKS.own(text, source="api", chat=OWNER_CHAT)
    await deliver(platform, shop, echo, HOOKS.own("catatan", chat=OWNER_CHAT))
    assert await chats() == 1


@pytest.mark.quick
@pytest.mark.parametrize("is_customer_first", [True, False])
async def test_no_message_of_a_customer_at_an_alert_number_is_dropped(
    platform, shop, is_customer_first
):
    owner = await a_browser(platform, shop, "owner")
    earlier_alerts = platform.waha.texts(OWNER_CHAT)
    first = HOOKS.message("Halo", chat=OWNER_CHAT)
    if is_customer_first:
        await deliver(platform, shop, first)
    await owner.call("PUT", body={"phone": "0812-9999-0000"})

    await deliver(platform, shop, first, HOOKS.own("Ya, kak?", chat=OWNER_CHAT))
    await deliver(platform, shop, HOOKS.own("🔔 Budi perlu dibantu", chat=OWNER_CHAT))
    await deliver(platform, shop, HOOKS.message("pesan kopi", chat=OWNER_CHAT))

    query = "SELECT array_agg(body ORDER BY received_at) FROM messages WHERE tenant_id = $1"
    assert await platform.db.fetchval(query, shop.id) == ["Halo", "Ya, kak?", "pesan kopi"]
    assert owner.titles == ["Pesan baru dari Budi"]
    assert platform.waha.texts(OWNER_CHAT) == earlier_alerts  # none about its own chat


async def test_an_ai_mode_set_through_rest_is_logged_and_gives_no_alert(platform, shop):
    owner = await a_browser(platform, shop, "owner")
    url = f"/v1/crm/tenants/{shop.slug}/channels/{shop.channel_id}"

    async def patch(**body):
        return (await platform.http.patch(url, json=body, headers=owner.headers)).json()

    assert (await patch(ai_mode="private"))["code"] == "bad_channel"
    await patch(ai_mode="assist")
    assert (await patch(name="HP"))["ai_mode"] == "assist"
    await deliver(platform, shop, HOOKS.message("Halo"), HOOKS.own("Ya, kak?"))
    await deliver(platform, shop, HOOKS.message("Ready?"))

    assert owner.titles == []
    logged = "SELECT count(*) FROM audit_log WHERE tenant_id = $1 AND data::text LIKE '%assist%'"
    assert await platform.db.fetchval(logged, shop.id) == 1


@pytest.mark.parametrize("where", ["rest", "console"])
async def test_signing_out_ends_the_alerts_of_that_device(platform, shop, where):
    leaving, staying = [await a_browser(platform, shop, "owner") for _ in range(2)]
    if where == "rest":
        await platform.http.delete("/v1/sessions/current", headers=leaving.headers)
    else:  # the device is from an earlier session, so the browser names it
        member, headers = await console_member(platform.db, shop)
        await platform.db.execute(
            "INSERT INTO alert_preferences (tenant_id, member_id) VALUES ($1, $2)", shop.id, member
        )
        await platform.db.execute(
            "UPDATE push_subscriptions SET member_id = $2 WHERE member_id = $1", leaving.id, member
        )
        form = {"endpoint": leaving.subscription["endpoint"]}
        await platform.http.post("/console/logout", data=form, headers=headers)

    query = "SELECT array_agg(member_id) FROM push_subscriptions WHERE tenant_id = $1"
    assert await platform.db.fetchval(query, shop.id) == [staying.id]
