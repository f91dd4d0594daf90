"""The console and the API show a number that has yet to catch up."""

from tests.support.gateway.app import a_key
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of


async def test_a_number_is_shown_as_behind_until_it_is_switched_off(http, shop, owner, gateway_db):
    number = shop.channel_id
    await gateway_db.execute(
        "UPDATE channels SET state = 'working', heard_until = '2026-03-05 03:00Z',"
        " kind = 'whatsapp_cloud', business_account_id = '1', session = '2',"
        " api_key_ciphertext = '', verify_token_ciphertext = '' WHERE id = $1",
        number,
    )
    key = await a_key(gateway_db, shop)
    url = f"/v1/crm/tenants/{shop.id}/channels/{number}"

    assert (await http.get(url, headers=key)).json()["heard_until"] == "2026-03-05T03:00:00Z"
    for page in ("/console/home", "/console/settings/numbers"):
        text = await text_of(http, page, owner)
        assert "Fetching missed messages" in text
        assert "All caught up" not in text

    switched_off = await http.patch(url, json={"active": False}, headers=key)
    assert switched_off.json()["heard_until"] is None
    assert "All caught up" in await text_of(http, "/console/home", owner)
