"""Behind a proxy that sends neither Host nor X-Forwarded-For, strangers look like this machine."""

import pytest

from tests.support.gateway.app import a_key, is_problem, running, settings_for


async def test_simulator_and_metrics_need_a_key(gateway_db, shop):
    settings = settings_for(
        gateway_db, public_base_url="https://shop.example.test", demo_enabled=True
    )
    customers = f"/simulator/api/tenants/{shop.slug}/customers"
    key = await a_key(gateway_db, shop)
    operator = await a_key(gateway_db, None)
    async with running(settings) as http:
        for url in ("/simulator/api/info", customers, "/metrics"):
            is_problem(await http.get(url), 401, "unauthorized")
        transfer = {"order_id": str(shop.id), "amount": 1}
        refused = await http.post(f"{customers}/62811@c.us/transfers", json=transfer)
        assert refused.status_code == 401
        assert shop.slug not in (await http.get(f"/simulator/{shop.slug}")).text
        assert "demo" not in (await http.get("/console/login")).text
        assert (await http.get("/simulator/api/info", headers=key)).json()["open"] is False
        is_problem(await http.get("/metrics", headers=key), 403, "scope_missing")
        assert "http_requests_total" in (await http.get("/metrics", headers=operator)).text


@pytest.mark.parametrize("url", ["http://localhost:8000", "http://[::1]"])
async def test_an_address_of_this_machine_is_not_public(url, gateway_db):
    async with running(settings_for(gateway_db, public_base_url=url)) as http:
        assert (await http.get("/simulator/api/info")).json()["open"] is True
        assert (await http.get("/metrics")).status_code == 200


@pytest.mark.parametrize(
    ("url", "origin"),
    [
        ("https://Shop.Example.test:443/", "https://shop.example.test"),
        ("https://shop.example.test:8443", "https://shop.example.test:8443"),
    ],
)
async def test_the_public_origin_is_the_consoles_own(url, origin, gateway_db, shop):
    member = {"email": f"a@{shop.slug}.example", "name": "A", "password": "0123456789"}
    async with running(settings_for(gateway_db, public_base_url=url)) as http:
        key = await a_key(gateway_db, shop)
        await http.post(f"/v1/crm/tenants/{shop.slug}/members", json=member, headers=key)
        for foreign in (f"{origin}.evil.test", origin.replace("https", "http"), "null"):
            refused = await http.post("/console/login", data=member, headers={"origin": foreign})
            is_problem(refused, 403, "foreign_form")
        entered = await http.post("/console/login", data=member, headers={"origin": origin})
    assert (entered.status_code, entered.headers["location"]) == (303, "/console/inbox")
    assert entered.headers["set-cookie"].startswith("__Host-session=")
