"""Customers over HTTP: by hand, from lists, and two who are one."""

from typing import Any

import httpx2
import pytest
import pytest_asyncio

from tests.support.gateway.app import Shop, a_key, is_problem
from tests.support.servers.postgres import TestDatabase

PEOPLE = "Nama,No HP,Alamat\nSari,0812-3456-789,Jl. Melati 5\nBudi,bukan nomor,\nAni,81234567891,\n"


class CustomersApi:
    """Staff who look after customers."""

    def __init__(self, http: httpx2.AsyncClient, shop: Shop, key: dict[str, str]) -> None:
        self.http = http
        self.key = key
        self.base = f"/v1/crm/tenants/{shop.slug}/customers"

    async def ask(self, method: str, path: str = "", **more: Any) -> httpx2.Response:
        return await self.http.request(method, f"{self.base}{path}", headers=self.key, **more)

    async def add(self, **fields: str) -> Any:
        made = await self.ask("POST", json=fields)
        assert made.status_code == 201, made.text
        return made.json()


@pytest_asyncio.fixture(loop_scope="session")
async def customers_api(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> CustomersApi:
    return CustomersApi(http, shop, await a_key(gateway_db, shop, "customers:write"))


@pytest.mark.quick
async def test_a_list_of_people_is_taken_in_and_given_out(customers_api: CustomersApi) -> None:
    taken = (await customers_api.ask("POST", "/import", content=PEOPLE)).json()
    assert (taken["created"], taken["failed"]) == (2, 1)
    assert [(each["row"], each["column"], each["code"]) for each in taken["faults"]] == [
        (3, "no hp", "bad_phone")
    ]
    again = (await customers_api.ask("POST", "/import", content=PEOPLE)).json()
    assert (again["unchanged"], again["failed"]) == (2, 1)

    given = (await customers_api.ask("GET", "/export")).text.removeprefix("\ufeff").splitlines()
    assert given == [
        "phone,name,address,language,note,opted_out,total_orders,total_spent,vip,blocked,"
        "marketing_consent_source,marketing_consent_at",
        "'+6281234567891,Ani,,,,no,0,0,no,no,,",
        "'+628123456789,Sari,Jl. Melati 5,,,no,0,0,no,no,,",
    ]


@pytest.mark.quick
async def test_two_customers_become_one_with_the_orders_of_both(
    customers_api: CustomersApi, shop: Shop, gateway_db: TestDatabase
) -> None:
    kept = await customers_api.add(name="Sari")
    gone = await customers_api.add(phone="0812 3456 7000", note="suka manis")
    for customer in (kept, gone):
        await gateway_db.execute(
            "INSERT INTO orders (tenant_id, id, customer_id, currency)"
            " VALUES ($1, gen_random_uuid(), $2, 'IDR')",
            shop.id,
            customer["id"],
        )
    merged = await customers_api.ask(
        "POST", f"/{kept['id']}/merge", json={"customer_id": gone["id"]}
    )
    assert merged.status_code == 200, merged.text
    assert (merged.json()["name"], merged.json()["note"]) == ("Sari", "suka manis")
    is_problem(await customers_api.ask("GET", f"/{gone['id']}"), 404, "customer_not_found")
    rows = await gateway_db.fetch(
        "SELECT status, customer_id FROM orders WHERE tenant_id = $1 ORDER BY created_at", shop.id
    )
    assert [(row["status"], str(row["customer_id"])) for row in rows] == [
        ("draft", kept["id"]),
        ("cancelled", kept["id"]),
    ]
    again = await customers_api.ask(
        "POST", f"/{kept['id']}/merge", json={"customer_id": kept["id"]}
    )
    is_problem(again, 422, "same_customer")


async def test_vip_flag_follows_the_shops_rule(
    customers_api: CustomersApi, shop: Shop, gateway_db: TestDatabase
) -> None:
    customer = await customers_api.add(name="Sari")
    await gateway_db.execute(
        "UPDATE customers SET total_orders = 3, total_spent = 450000 WHERE id = $1", customer["id"]
    )
    path = f"/{customer['id']}"
    assert (await customers_api.ask("GET", path)).json()["is_vip"] is False
    key = await a_key(gateway_db, shop, "tenant:write")
    rules = await customers_api.http.put(
        f"/v1/crm/tenants/{shop.slug}/selling", json={"vip": {"orders": 3}}, headers=key
    )
    assert rules.status_code == 200, rules.text
    found = (await customers_api.ask("GET", path)).json()
    assert found["is_vip"] is True
    assert found["total_spent"] == {"amount": 450_000, "currency": "IDR"}


async def test_a_customer_is_blocked_and_unblocked(customers_api: CustomersApi) -> None:
    path = f"/{(await customers_api.add(name='Budi'))['id']}"
    assert (await customers_api.ask("PATCH", path, json={"blocked": True})).json()[
        "blocked"
    ] is True
    assert (await customers_api.ask("PATCH", path, json={"blocked": False})).json()[
        "blocked"
    ] is False


async def test_notices_are_written_looked_at_and_reset(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    key = await a_key(gateway_db, shop, "tenant:write")
    notices = f"/v1/crm/tenants/{shop.slug}/notices"
    usual = (await http.get(notices, headers=key)).json()["data"]
    assert len(usual) == 40
    assert all(each["is_usual"] for each in usual)

    looked = await http.post(
        f"{notices}/preview", json={"text": "Lunas: {{ number }}"}, headers=key
    )
    assert looked.json() == {"text": "Lunas: KB-2611-0042"}
    bad = await http.put(f"{notices}/order.paid/id", json={"text": "{{ password }}"}, headers=key)
    is_problem(bad, 422, "unknown_place")
    own = await http.put(f"{notices}/order.paid/id", json={"text": "Lunas!"}, headers=key)
    assert (own.json()["text"], own.json()["is_usual"]) == ("Lunas!", False)
    reset = await http.delete(f"{notices}/order.paid/id", headers=key)
    assert reset.json() == usual[0]
