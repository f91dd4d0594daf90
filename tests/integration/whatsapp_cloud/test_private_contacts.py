"""A private contact on a Cloud API number."""

from tests.support.commerce.own_number.private_contacts import SECRET, make_private, tables_with
from tests.support.fakes import meta_webhooks as hooks


async def test_only_the_customer_of_a_mixed_webhook_is_kept(shop):
    await make_private(shop.chat_env, "6281230000009@c.us")

    replies = await shop.chat(hooks.text(SECRET, sender="6281230000009"), hooks.text("ada kopi"))
    body = {"to": "+6281230000009", "channel_id": shop.channel["id"], "text": SECRET}
    refused = await shop.api("POST", "/v1/whatsapp/send", json=body)

    assert len(replies) == 1
    assert (refused.status_code, refused.json()["code"]) == (409, "contact_is_private")
    assert await tables_with(shop.db, SECRET) == []
