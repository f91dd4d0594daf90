"""Recap buttons, lists, and numbered text on a channel without buttons."""

import json

from tests.support.fakes.meta_webhooks import PHONE, tap, text

PRICE = 15000
CHOICES = [{"id": f"hari:{day}", "title": day} for day in ("Senin", "Selasa", "Rabu", "Kamis")]


async def recap_buttons(shop, *messages):
    for each in messages:
        replies = await shop.chat(text(each))
    recap = replies[-1]
    assert "Balas *YA*" in recap.text
    confirm, change = (each["reply"] for each in recap.json["interactive"]["action"]["buttons"])
    return [
        lambda button=button: tap(button["id"], button["title"], context={"id": recap.id})
        for button in (confirm, change)
    ]


async def orders(shop):
    return [tuple(row) for row in await shop.db.fetch("SELECT status, total FROM orders")]


async def test_only_the_confirm_button_of_the_current_recap_places_the_order(shop):
    old_confirm, change = await recap_buttons(shop, "pesan 2 kopi tubruk", "ambil sendiri")
    assert [reply.text for reply in await shop.chat(change())] == [
        "Baik, Kak. Apa yang mau diubah?"
    ]
    confirm, _ = await recap_buttons(shop, "tambah 1 kopi tubruk", "ambil sendiri")

    refusal = await shop.chat(old_confirm())
    await shop.chat(old_confirm(), text("ya"))
    assert [status for status, _ in await orders(shop)] == ["draft"]
    assert "ringkasan terbaru" in refusal[0].text

    await shop.chat(confirm())
    placed = await orders(shop)
    assert placed == [("confirmed", 3 * PRICE)]
    [again] = await shop.chat(confirm())
    assert "tidak ada pesanan baru" in again.text
    assert await orders(shop) == placed


async def test_a_typed_yes_still_places_the_order(shop):
    await recap_buttons(shop, "pesan 2 kopi tubruk", "ambil sendiri")
    await shop.chat(text("ya"))
    assert await orders(shop) == [("confirmed", 2 * PRICE)]


async def test_choices_go_as_a_list_or_as_numbered_text_whose_number_is_understood(shop):
    await shop.chat(text("halo"))
    await shop.notify("Kapan diantar?", choices=CHOICES, list_label="Pilih hari")
    await shop.send_all()
    action = shop.meta.sent[-1].json["interactive"]["action"]
    assert action == {"button": "Pilih hari", "sections": [{"rows": CHOICES}]}

    on_waha = await shop.notify(
        "Kapan diantar?", choices=CHOICES, channel_id=str(shop.chat_env.channel)
    )
    assert await shop.send_row(on_waha, "body") == (
        "Kapan diantar?\n\n1. Senin\n2. Selasa\n3. Rabu\n4. Kamis",
    )
    await shop.chat_env.all_sent()
    await shop.chat_env.hears("2", "5", chat=f"{PHONE}@c.us")
    found = await shop.db.fetch("SELECT content FROM messages WHERE body IN ('2', '5') ORDER BY id")
    assert [json.loads(row[0]).get("row_id") for row in found] == ["hari:Selasa", None]


async def test_a_recaps_button_places_the_order_in_the_simulator(shop):
    await shop.api("POST", json={"kind": "simulator", "name": "Simulator"})
    customers = f"/simulator/api/tenants/{shop.chat_env.tenant}/customers"
    address = (await shop.http.post(customers, json={}, headers=shop.key)).json()["address"]

    async def say(**message):
        path = f"{customers}/{address}/messages"
        assert (await shop.http.post(path, json=message, headers=shop.key)).status_code == 202
        await shop.chat_env.drain()
        await shop.send_all()
        return (await shop.http.get(path, headers=shop.key)).json()["data"][-1]

    recap = await say(text="pesan 2 kopi tubruk, ambil sendiri")
    confirm, _ = recap["content"]["choices"]
    await say(text=confirm["title"], choice_id=confirm["id"])

    assert await orders(shop) == [("confirmed", 2 * PRICE)]
