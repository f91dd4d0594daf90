"""The inbox shows customers' messages that no worker has processed. No worker runs here."""

import re

import pytest_asyncio

from shared.kernel.ids import new_id
from tests.support.fakes import meta_webhooks as meta
from tests.support.fakes.waha_webhooks import Webhooks, file
from tests.support.gateway.app import a_shop
from tests.support.gateway.console import console_member, text_of

HOOKS = Webhooks()
BUDI = "6281200001002@c.us"


@pytest_asyncio.fixture(loop_scope="session")
async def shop(gateway_db):
    return await a_shop(gateway_db, kind="waha")


@pytest_asyncio.fixture(loop_scope="session")
async def receive(http, gateway_db, shop):
    """Deliver webhooks, and let two minutes pass for them."""

    async def deliver(*hooks, age="2 minutes"):
        for hook in hooks:
            sent = await http.post(shop.webhook, content=hook.body, headers=shop.signed(hook.body))
            assert sent.is_success, sent.text
        await change(gateway_db, shop, f"received_at = received_at - interval '{age}'")

    return deliver


async def change(database, shop, assignment):
    await database.execute(f"UPDATE inbox_events SET {assignment} WHERE tenant_id = $1", shop.id)


async def shown(http, headers):
    page = await text_of(http, "/console/inbox", headers)
    found = re.search(r'<section class="unprocessed.*?</section>', page, re.DOTALL)
    return found[0] if found else ""


async def test_a_message_shows_after_a_minute_until_it_is_processed(
    http, gateway_db, shop, owner, receive
):
    await receive(HOOKS.message("Ada <b>kopi</b>?", chat=BUDI), age="30 seconds")
    assert await shown(http, owner) == ""

    await receive()
    notice = await shown(http, owner)
    for part in ("Budi", "Ada &lt;b&gt;kopi", "<time", 'href="https://wa.me/6281200001002"'):
        assert part in notice
    _, stranger = await console_member(gateway_db, await a_shop(gateway_db))
    assert await shown(http, stranger) == ""

    await change(gateway_db, shop, "state = 'stored'")
    assert await shown(http, owner) == ""


async def test_a_message_that_was_given_up_shows_for_a_day(http, gateway_db, shop, owner, receive):
    await receive(HOOKS.message(None, media=file()))
    await change(gateway_db, shop, "state = 'parked', reason = 'unexpected_error'")
    assert "[Photo]" in await shown(http, owner)
    await receive(age="1 day")
    assert await shown(http, owner) == ""


async def test_only_customers_messages_show_and_each_once(http, gateway_db, shop, owner, receive):
    await receive(HOOKS.message("emptied"))
    await change(gateway_db, shop, "body = ''")
    noise = [HOOKS.elsewhere(kind) for kind in ("group", "status", "newsletter")]
    await receive(*noise, HOOKS.own(), HOOKS.ack("AB12"), HOOKS.session_status())
    await receive(Webhooks(session="another").message())
    assert await shown(http, owner) == ""

    await receive(*(HOOKS.message("Halo kak", native_id="AB34", at=at) for at in (1e9, 2e9)))
    assert (await shown(http, owner)).count("Halo kak") == 1


async def test_a_hidden_number_gets_no_link(http, owner, receive):
    await receive(Webhooks(push_name=None).message(chat="123456789012345@lid"))
    notice = await shown(http, owner)
    assert "Hidden number" in notice
    assert "123456789012345" not in notice


async def test_the_list_is_bounded(http, owner, receive):
    await receive(*(HOOKS.message(f"pesan {number}.") for number in range(52)))
    assert re.findall(r"pesan (\d+)", await shown(http, owner)) == [
        str(number) for number in range(51, 1, -1)
    ]


async def test_a_cloud_api_webhook_shows_each_of_its_messages(http, gateway_db, shop, owner):
    await gateway_db.execute(
        "UPDATE channels SET session = $2 WHERE tenant_id = $1", shop.id, meta.PHONE_NUMBER_ID
    )
    body = meta.body(
        meta.change(messages=[meta.text("Satu"), meta.text("Dua", sender=None)]),
        meta.change(statuses=[meta.status("wamid.1", "read")]),
    )
    await gateway_db.execute(
        "INSERT INTO inbox_events (id, tenant_id, source, endpoint_id, body, body_sha256,"
        " received_at) VALUES ($1, $2, 'whatsapp_cloud', $3, $4, '', now() - interval '2 minutes')",
        *(new_id(), shop.id, shop.channel_id, body),
    )
    notice = await shown(http, owner)
    assert re.findall("Satu|Dua", notice) == ["Dua", "Satu"]
    assert re.findall(r"wa\.me/(\d+)", notice) == [meta.PHONE]


async def test_members_see_only_the_senders_of_their_chats(http, gateway_db, shop, owner, receive):
    member, restricted = await console_member(gateway_db, shop, "agent", sees="own")
    form = {"phone": "0812-0000-1002", "name": "Pak Budi", "text": "Halo Kak"}
    await http.post("/console/inbox/new", data=form, headers=owner)
    await receive(HOOKS.message("Lama", chat=BUDI), HOOKS.message("Baru"))
    assert re.findall("Lama|Baru|Pak Budi", await shown(http, owner)) == [
        *("Baru", "Pak Budi", "Lama")
    ]
    assert await shown(http, restricted) == ""

    assign = "UPDATE conversations SET assignee = $2 WHERE tenant_id = $1"
    await gateway_db.execute(assign, shop.id, member)
    assert re.findall("Lama|Baru", await shown(http, restricted)) == ["Lama"]

    await gateway_db.execute("UPDATE customers SET blocked = true WHERE tenant_id = $1", shop.id)
    assert "Lama" not in await shown(http, owner)


async def test_a_message_that_another_delivery_stored_is_left_out(
    http, gateway_db, shop, owner, receive
):
    form = {"phone": "0812-0000-1002", "text": "Halo Kak"}
    await http.post("/console/inbox/new", data=form, headers=owner)
    await receive(HOOKS.message(chat=BUDI, native_id="AB56"))
    assert await shown(http, owner)
    await gateway_db.execute(
        "INSERT INTO messages (tenant_id, id, channel_id, conversation_id, seq, direction,"
        " native_id, sender, content_type, sent_at) SELECT tenant_id, $2, channel_id, id, 9, 'in',"
        " 'AB56', address, 'text', now() FROM conversations WHERE tenant_id = $1",
        *(shop.id, new_id()),
    )
    assert await shown(http, owner) == ""


async def test_a_code_is_masked(http, owner, receive):
    await receive(HOOKS.message("Kode OTP 482913"))
    assert "Kode OTP ••••••" in await shown(http, owner)
