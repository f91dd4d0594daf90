"""A clothes shop sells through the Cloud API while Meta fails messages and a bank is down."""

import asyncio

import pytest

from tests.support.commerce.cloud_shop import CREDENTIALS
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.meta_webhooks import change, text
from tests.support.fakes.unreliable_meta import FINAL, TEMPORARY, UnreliableMeta
from tests.support.servers.stack import LONG_LEASES, Stack, a_product
from tests.support.servers.up import ai_platform
from tests.support.waiting import until

PHONES = [f"62813000001{number:02}" for number in range(12)]
_BUSY = """
    SELECT EXISTS (SELECT FROM inbox_events WHERE state = 'received')
        OR EXISTS (SELECT FROM messages WHERE direction = 'in' AND answered_how IS NULL)
        OR EXISTS (SELECT FROM sends WHERE state IN ('pending', 'sending', 'unknown'))
        OR EXISTS (SELECT FROM queue_messages WHERE available_at <= platform_now())
    """


async def open_shop(stack, meta, midtrans):
    gamis = a_product("Gamis Rayon", 150_000, stock=50, category="Pakaian")
    shop = await stack.a_shop("hijab", products=(gamis,))
    number = {"kind": "whatsapp_cloud", "name": "Resmi", "base_url": meta.url} | CREDENTIALS
    meta.webhook_url = (await shop.call("POST", "/channels", number))["webhook_url"]
    account = {"provider": "midtrans", "name": "main", "secret_key": midtrans.key}
    await stack.call(
        "POST", "/v1/crm/payment-accounts", account | {"is_production": False}, key=shop.key
    )
    await shop.call("PUT", "/payment-methods", {"methods": ["bca_va", "link"]})
    return shop


async def come_to_rest(stack, meta):
    async def is_idle():
        accepted = len(meta.sent)
        await meta.reported()
        return not await stack.database.fetchval(_BUSY) and len(meta.sent) == accepted

    await until(is_idle, seconds=120)


@pytest.mark.whole
async def test_every_chat_ends_delivered_or_with_a_person(tmp_path, embedded_postgres):
    async with (
        UnreliableMeta(temporary=0.25, final=0.08) as meta,
        FakeMidtrans() as midtrans,
        Stack(
            tmp_path,
            settings=LONG_LEASES | {"MIDTRANS_SERVER_URL": midtrans.url},
            postgres=embedded_postgres,
        ) as stack,
    ):
        midtrans.banks_down.add("bca")
        shop = await open_shop(stack, meta, midtrans)

        def read_by(phone):
            return "\n".join(message.text or "" for message in meta.delivered(phone))

        async def write(phones, words):
            await meta.post(change(messages=[text(words, sender=phone) for phone in phones]))
            await come_to_rest(stack, meta)

        await write(PHONES, "mau 1 gamis rayon, ambil di toko")
        agreeing = [phone for phone in PHONES if "virtual account BCA" in read_by(phone)]
        await write(agreeing, "ya")
        links = await stack.database.fetch(
            "SELECT reference, url FROM payments WHERE status = 'open' AND url IS NOT NULL"
        )
        paying = [link for link in links if any(link["url"] in read_by(p) for p in agreeing)]
        for link in paying:
            midtrans.pay(link["reference"])
            assert await midtrans.notify(link["reference"]) == [200]
        await come_to_rest(stack, meta)

        paid = (await shop.call("GET", "/orders?status=paid"))["data"]
        assert len(links) == len(agreeing) >= len(paid) == len(paying) >= len(PHONES) / 2
        assert set(meta.errors.values()) == {None, TEMPORARY, FINAL}
        with_person = {
            chat["customer_phone"].lstrip("+")
            for chat in (await shop.call("GET", "/conversations?view=needs_person"))["data"]
        }
        saved_by_resend = 0
        for phone in PHONES:
            accepted, delivered = (
                [message.json["biz_opaque_callback_data"] for message in messages]
                for messages in (meta.accepted(phone), meta.delivered(phone))
            )
            assert 1 <= max(map(accepted.count, accepted)) <= 3
            assert delivered == [send for send in dict.fromkeys(accepted) if send in delivered]
            assert (phone in with_person) == (set(accepted) != set(delivered)), phone
            saved_by_resend += sum(accepted.count(send) > 1 for send in delivered)
        assert with_person
        assert saved_by_resend

        audit = await asyncio.to_thread(ai_platform, "audit", env=stack.environment)
        assert audit.returncode == 0, audit.stdout
