"""What a customer owes, on her page and in the statement that staff send her."""

import html
import re

import pytest

from tests.support import rows
from tests.support.gateway.console import console_member, copied, text_of
from tests.support.gateway.shirt_shop import shirts as shirts

ACCOUNT = {"bank": "BCA", "number": "1234567890", "holder": "Rina"}
ADDRESS = "6281234567890@c.us"
ON_CLOUD = (
    "UPDATE channels SET kind = 'whatsapp_cloud', business_account_id = '1',"
    " api_key_ciphertext = 'x', verify_token_ciphertext = 'x'"
)


def page_of(shirts):
    return f"/console/customers/{shirts.customer}"


async def on_credit(shirts, **units):
    methods = {"methods": ["bank_transfer", "cod"], "bank_accounts": [ACCOUNT]}
    await shirts.must("PUT", "/payment-methods", methods)
    return await shirts.do(await shirts.placed("bank_transfer", **units), "collect-later")


async def preview(shirts, member):
    return await shirts.http.get(f"{page_of(shirts)}/balance", headers=member)


async def send(shirts, member, previewed):
    form = {"digest": re.search(r'name="digest" value="(\w+)"', previewed.text)[1]}
    return await shirts.http.post(f"{page_of(shirts)}/balance", data=form, headers=member)


async def sends(db, shop):
    query = "SELECT * FROM sends WHERE tenant_id = $1 AND author <> 'platform' ORDER BY seq"
    return await db.fetch(query, shop.id)


async def test_she_owes_her_receivables_but_not_what_a_courier_holds(shirts, owner, gateway_db):
    overpaid = await shirts.placed(L=1)
    with_courier = await shirts.do(await shirts.sent_cod(L=1), "deliver")
    late = await on_credit(shirts, M=3)
    await shirts.pay(late, 50_000, allow_partial=True)
    await shirts.pay(overpaid, 130_000, "bank_transfer", allow_overpayment=True)
    await gateway_db.execute(
        "UPDATE orders SET due_at = now() - interval '3 days' WHERE id = $1", late["id"]
    )
    last = await on_credit(shirts, M=2)
    await shirts.do(await shirts.placed("bank_transfer", L=4), "cancel", reason="Salah")

    page = await text_of(shirts.http, page_of(shirts), owner)

    listed = await shirts.must("GET", "/receivables")
    assert listed["total"]["amount"] - listed["held_by_couriers"]["amount"] == 450_000
    assert "Due on orders not handed over</span><strong>Rp420.000<" in page
    assert re.findall(r'id="owed-([^"]+)"', page) == [late["id"], last["id"]]
    assert "Rp220.000 overdue" in page
    assert "Money that you hold, counted in the balance" in page
    assert f"/console/orders/new?repeat={last['id']}" in page
    text = html.unescape(copied(await preview(shirts, owner)))
    assert f"*{late['number']}*: sisa *Rp250.000*\nTotal Rp300.000, dibayar Rp50.000\nLewat" in text
    assert "*Total tagihan: Rp420.000*\nTotal ini sudah dipotong dana Kakak Rp30.000" in text
    assert "BCA *1234567890* a.n. Rina" in text
    assert with_courier["number"] not in text


async def test_only_the_previewed_statement_is_sent(shirts, owner, gateway_db, shop):
    assert (await preview(shirts, owner)).json()["code"] == "nothing_owed"
    order = await on_credit(shirts, M=3)
    writes_english = "UPDATE customers SET written_language = 'en' WHERE tenant_id = $1"
    await gateway_db.execute(writes_english, shop.id)
    chat = await rows.a_conversation(
        gateway_db, shop.id, shop.channel_id, shirts.customer, address=ADDRESS
    )
    outdated = await preview(shirts, owner)
    await shirts.pay(order, 100_000, allow_partial=True)

    current = await send(shirts, owner, outdated)
    assert "The statement has changed" in current.text
    assert await sends(gateway_db, shop) == []

    sent = await send(shirts, owner, current)
    assert sent.headers["hx-redirect"] == f"/console/inbox/{chat.id}"
    [message] = await sends(gateway_db, shop)
    assert message["body"] == html.unescape(copied(current))
    assert re.search(r"Total to pay: Rp200[.,]000", message["body"])
    assert (await shirts.must("GET", f"/conversations/{chat.id}"))["owner"] == "ai"


async def test_a_first_message_opens_her_chat(shirts, gateway_db, shop):
    await on_credit(shirts, M=1)
    await gateway_db.execute("UPDATE channels SET kind = 'waha' WHERE id = $1", shop.channel_id)
    _, agent = await console_member(gateway_db, shop, "agent", sees="own")

    sent = await send(shirts, agent, await preview(shirts, agent))

    [message] = await sends(gateway_db, shop)
    assert sent.headers["hx-redirect"] == f"/console/inbox/{message['conversation_id']}"
    chat = await shirts.must("GET", f"/conversations/{message['conversation_id']}")
    assert chat["customer_id"] == shirts.customer


@pytest.mark.parametrize(
    ("change", "member", "reason"),
    [
        ("UPDATE customers SET opted_out = true", {}, "has opted out"),
        (ON_CLOUD, {}, "more than 24 hours ago"),
        (None, {"sees": "own"}, "A colleague already has a chat"),
        (None, {"preset": "cashier"}, "You may not write in chats"),
    ],
)
async def test_a_statement_that_cannot_be_sent_says_why_and_can_be_copied(
    shirts, gateway_db, shop, change, member, reason
):
    await on_credit(shirts, M=1)
    await rows.a_conversation(
        gateway_db, shop.id, shop.channel_id, shirts.customer, address=ADDRESS
    )
    if change:
        await gateway_db.execute(f"{change} WHERE tenant_id = $1", shop.id)
    _, agent = await console_member(gateway_db, shop, "agent", **member)

    dialog = await preview(shirts, agent)
    refused = await send(shirts, agent, dialog)

    assert reason in dialog.text
    assert 'type="submit"' not in dialog.text
    assert "Total tagihan: Rp100.000" in copied(dialog)
    assert refused.status_code == 403 if "preset" in member else reason in refused.text
    assert await sends(gateway_db, shop) == []


async def test_a_member_who_may_not_manage_orders_sees_no_debts(shirts, gateway_db, shop):
    await on_credit(shirts, M=1)
    member, headers = await console_member(gateway_db, shop, "agent", preset="chat")
    await shirts.must("PATCH", f"/members/{member}", {"rights": []})

    assert "Owed to you" not in await text_of(shirts.http, page_of(shirts), headers)
    for url in (f"{page_of(shirts)}/balance", "/console/payments?tab=owed", "/console/price-lists"):
        assert (await shirts.http.get(url, headers=headers)).status_code == 403
