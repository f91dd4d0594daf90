"""Payment accounts over HTTP, and those that the settings name."""

from typing import Any

import httpx2
from pydantic import SecretStr

from shared.config.settings import PaymentSettings, SecuritySettings
from tests.support.fakes.fake_midtrans import SERVER_KEY, FakeMidtrans
from tests.support.gateway.app import (
    MASTER_KEY,
    PEPPER,
    Shop,
    a_key,
    is_problem,
    running,
    settings_for,
)
from tests.support.servers.postgres import TestDatabase
from tests.support.waiting import until

URL = "/v1/crm/payment-accounts"
MIDTRANS = {
    "provider": "midtrans",
    "name": "Midtrans",
    "is_production": False,
    "secret_key": "SB-Mid-server-rahasia",
}


async def test_an_account_is_connected_changed_and_forgotten_and_tells_no_key(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    key = await a_key(gateway_db, shop, "payment-accounts:write")

    made = await http.post(URL, json=MIDTRANS, headers=key)
    account = made.json()
    url = f"{URL}/{account['id']}"
    changed = await http.patch(
        url,
        json={"webhook_secret": "rahasia kedua", "name": "Toko"},
        headers=key | {"if-match": made.headers["etag"]},
    )
    outdated = await http.patch(
        url, json={"name": "Lama"}, headers=key | {"if-match": made.headers["etag"]}
    )
    listed = await http.get(URL, headers=key)

    assert made.status_code == 201
    assert made.headers["location"] == url
    assert account == {
        "id": account["id"],
        "provider": "midtrans",
        "name": "Midtrans",
        "is_production": False,
        "has_webhook_secret": False,
        "active": True,
        "is_default": True,
        "simulated_only": False,
        "needs_setup": False,
        "fee": 0,
        "fee_percent": 0,
        "version": 1,
        "webhook_url": "http://127.0.0.1:8000/v1/crm/webhook/payments/midtrans/"
        f"{shop.id}/{account['id']}",
    }
    assert changed.json() == account | {"name": "Toko", "has_webhook_secret": True, "version": 2}
    is_problem(outdated, 412, "changed_meanwhile")
    assert listed.json() == {"data": [changed.json()], "next_cursor": None}
    assert "rahasia" not in made.text + changed.text + listed.text
    assert (await http.delete(url, headers=key)).status_code == 204
    is_problem(await http.get(url, headers=key), 404, "payment_account_not_found")


async def test_nobody_takes_real_money_in_a_test_environment(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    key = await a_key(gateway_db, shop)

    for change, code in (
        ({"provider": "sandbox", "is_production": True}, "bad_payment_account"),
        ({"is_production": True}, "bad_payment_account"),
        ({"secret_key": "a\nb"}, "bad_text"),
    ):
        refused = await http.post(URL, json=MIDTRANS | change, headers=key)
        assert (refused.status_code, refused.json()["code"]) == (422, code)
    assert (await http.get(URL, headers=key)).json()["data"] == []


def naming(database: TestDatabase, shop: Shop, server: str, key: str) -> Any:
    return settings_for(database).model_copy(
        update={
            "security": SecuritySettings(
                master_key=MASTER_KEY, api_key_pepper=PEPPER, default_tenant=shop.slug
            ),
            "payments": PaymentSettings(
                midtrans_server_key=SecretStr(key), midtrans_server_url=server
            ),
        }
    )


async def test_the_settings_make_the_default_tenants_account_once_and_test_asks_the_provider(
    shop: Shop, gateway_db: TestDatabase
) -> None:
    headers = await a_key(gateway_db, shop)
    async with FakeMidtrans() as midtrans:
        for key, ok in (("SB-Mid-server-salah", False), (SERVER_KEY, True), (SERVER_KEY, True)):
            async with running(naming(gateway_db, shop, midtrans.url, key)) as http:

                async def tested(http: httpx2.AsyncClient = http, ok: bool = ok) -> Any:
                    accounts = (await http.get(URL, headers=headers)).json()["data"]
                    if not accounts:
                        return None
                    (account,) = accounts
                    answer = await http.post(f"{URL}/{account['id']}/test", headers=headers)
                    said = answer.json()
                    return (account, said) if said["ok"] is ok else None

                account, said = await until(tested)
        assert (account["name"], account["is_default"]) == ("Midtrans (test)", True)
        assert said == {"ok": True, "code": None, "detail": None}
