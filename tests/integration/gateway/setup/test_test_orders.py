"""Test orders and their customers stay out of the real work, and can still be finished."""

import re
from functools import partial
from uuid import UUID

import pytest
from sqlalchemy import text

from commerce_agent.infrastructure.persistence.conversations.trial import not_test_customer
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from shared.persistence.unit_of_work import Transaction
from tests.support import rows
from tests.support.commerce.payments.settings import send_proof
from tests.support.gateway.app import a_channel, a_key
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.orders import SELLING
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.payments import ACCOUNT

pytestmark = pytest.mark.private_database

FIRST = "TEST-0000-0001"


@pytest.fixture
async def chat(gateway_db, shop, orders_api):
    """The test chat of the customer who orders."""
    methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT]}
    await orders_api.must("PUT", "/payment-methods", methods)
    channel = UUID(
        (await orders_api.must("POST", "/channels", {"kind": "simulator", "name": "Test"}))["id"]
    )
    await gateway_db.execute("UPDATE channels SET is_test = true WHERE id = $1", channel)
    chat = await rows.a_conversation(gateway_db, shop.id, channel, UUID(orders_api.customer))
    await rows.mark_test_customers(gateway_db)
    return chat


@pytest.fixture
def page(http, owner):
    return lambda path: text_of(http, f"/console/{path}", owner)


async def test_it_takes_no_real_number_whatever_the_prefix(gateway_db, shop, orders_api, chat):
    await orders_api.must("PUT", "/selling", SELLING | {"order_prefix": "TEST", "most_holds": 5})
    numbers = [(await orders_api.confirmed(1))["number"] for _ in range(2)]
    await rows.a_conversation(gateway_db, shop.id, shop.channel_id, chat.customer_id)

    assert numbers == [FIRST, "TEST-0000-0002"]
    assert re.fullmatch(r"TEST-(?!0000)\d{4}-0001", (await orders_api.confirmed(1))["number"])


async def test_a_program_lists_it_only_if_it_asks(gateway_db, orders_api, chat):
    await orders_api.confirmed()
    async with open_database(gateway_db.settings) as database:
        await send_proof(partial(SqlUnitOfWork, database), chat.tenant_id, chat.customer_id)

    for path in ("/orders", "/customers", "/payment-proofs"):
        assert (await orders_api.must("GET", path))["data"] == []
        assert len((await orders_api.must("GET", f"{path}?include_tests=true"))["data"]) == 1


async def test_a_search_finds_it(orders_api, chat):
    number = (await orders_api.confirmed())["number"]
    customer = await orders_api.must("GET", f"/customers/{chat.customer_id}")

    for query in (f"number={number}", f"search={number}", f"customer_id={chat.customer_id}"):
        assert len((await orders_api.must("GET", f"/orders?{query}"))["data"]) == 1
    for search, count in ((customer["name"], 1), ("%20", 0)):
        assert len((await orders_api.must("GET", f"/customers?search={search}"))["data"]) == count


async def test_its_tickets_take_no_real_number(orders_api, chat):
    numbers = []
    for links in ({}, {"conversation_id": str(chat.id)}) * 2:
        ticket = {"subject": "Tes"} | links
        opened = await orders_api.http.post("/v1/crm/tickets", json=ticket, headers=orders_api.key)
        numbers.append(opened.json()["number"])

    assert numbers == [1, 9_000_001, 2, 9_000_002]


async def test_it_is_finished_from_its_own_page(http, gateway_db, orders_api, owner, chat, page):
    link = partial(http.get, "/console/orders/test", headers=owner)
    assert (await link()).headers["location"] == "/console/orders?tests=true"
    home = await page("home")
    order = await orders_api.confirmed()
    async with open_database(gateway_db.settings) as database:
        assert await send_proof(partial(SqlUnitOfWork, database), chat.tenant_id, chat.customer_id)
    url = f"/console/orders/{order['id']}"

    assert FIRST not in await page("payments?tab=check")
    assert "tab=check" not in home + await page("home")
    assert '"orders": 0' in await page("status")
    assert len((await orders_api.must("GET", "/payment-proofs?include_tests=true"))["data"]) == 1
    assert (await link()).headers["location"] == f"{url}?from=setup"
    assert f"{url}/approve-proof" in await text_of(http, url, owner)
    await http.post(f"{url}/approve-proof", headers=owner)

    [listed] = (await orders_api.must("GET", "/orders?include_tests=true"))["data"]
    assert listed["status"] == "paid"
    assert "status=paid" not in await page("home")
    for path in ("orders", "orders?status=paid", "orders/export", "packing", "payments"):
        assert FIRST not in await page(path), path
    for path in ("orders?tests=true", f"orders?search={FIRST.lower()}"):
        assert url in await page(path), path


async def test_the_checklists_step_stays_done_when_more_is_added_to_it(orders_api, chat):
    order = await orders_api.confirmed(1)
    url = f"/orders/{order['id']}"
    assert not (await orders_api.must("GET", "/setup"))["test_order"]
    payment = {"method": "cash", "amount": order["total"]}
    await orders_api.must("POST", f"{url}/record-payment", payment)
    more = {"line_id": order["lines"][0]["id"], "quantity": 2}
    await orders_api.must("POST", f"{url}/corrections", {"items": [more]})

    assert (await orders_api.must("GET", url))["status"] == "confirmed"
    assert (await orders_api.must("GET", "/setup"))["test_order"]


async def test_its_customer_counts_once_they_write_to_a_real_number(
    gateway_db, shop, orders_api, chat, page
):
    await orders_api.must("POST", f"/conversations/{chat.id}/take-over")
    await gateway_db.execute(
        "UPDATE conversations SET attention = '{not_answered}' WHERE id = $1", chat.id
    )
    for ticket in ({"subject": "Tes", "conversation_id": str(chat.id)}, {"subject": "Nobody's"}):
        await orders_api.http.post("/v1/crm/tickets", json=ticket, headers=orders_api.key)

    async def seen():
        draft = {"channel_id": str(shop.channel_id), "text": "Promo"}
        preview = await orders_api.must("POST", "/broadcasts/preview", draft)
        pages = [await page(path) for path in ("customers", "customers/export?format=csv")]
        return [each.count("Sari") > 0 for each in pages], preview["audience"]["matching"]

    assert await seen() == ([False, False], 0)
    assert '{"inbox": 0, "orders": 0, "proposals": 0, "tickets": 1}' in await page("status")
    assert ">Tes</a>" not in await page("tickets")
    assert "Nobody" in await page("tickets")
    assert ">Tes</a>" in await page("tickets?text=tes")
    assert (await orders_api.must("GET", f"/conversations/{chat.id}"))["needs_person"]
    for query, count in (("", 1), ("?include_tests=true", 2)):
        listed = await orders_api.http.get(f"/v1/crm/tickets{query}", headers=orders_api.key)
        assert len(listed.json()["data"]) == count

    await rows.a_conversation(gateway_db, shop.id, shop.channel_id, chat.customer_id)
    assert await seen() == ([True, True], 1)
    assert '"tickets": 2' in await page("status")


async def test_telling_its_customer_apart_reads_no_other_chats(gateway_db, shop, chat):
    await gateway_db.execute(
        "WITH k AS (INSERT INTO customers (tenant_id, id)"
        " SELECT $1, gen_random_uuid() FROM generate_series(1, 3000) RETURNING id)"
        " INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address)"
        " SELECT $1, id, $2, id, id FROM k",
        *(shop.id, shop.channel_id),
    )
    await gateway_db.execute("ANALYZE conversations, channels")
    query = f"SELECT {not_test_customer('customers', 'id')} FROM customers WHERE id = :id"
    explain = text(f"EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) {query}")
    async with open_database(gateway_db.settings) as database, Transaction(database, shop.id) as tx:
        [result] = await tx.connection.scalar(explain, {"id": chat.customer_id})
    assert result["Plan"]["Shared Hit Blocks"] + result["Plan"]["Shared Read Blocks"] < 20


@pytest.mark.quick
async def test_a_real_customer_never_becomes_a_test_customer(
    gateway_db, shop, orders_api, chat, page
):
    key = await a_key(gateway_db, shop, "conversations:write", "customers:write")

    async def call(method, path, body=None):
        url = f"/v1/crm/tenants/{shop.slug}{path}"
        return (await orders_api.http.request(method, url, json=body, headers=key)).json()

    real = (await call("POST", "/customers", {"name": "Ani", "phone": "0812-7000-1234"}))["id"]
    first = {"phone": "0812-7000-1234", "text": "Halo", "channel_id": str(chat.channel_id)}
    await call("POST", "/conversations", first)
    merge = await call("POST", f"/customers/{real}/merge", {"customer_id": str(chat.customer_id)})
    # as by a webhook of the test channel that names her number
    await rows.a_conversation(gateway_db, shop.id, chat.channel_id, UUID(real))

    assert merge["code"] == "merge_with_test_customer"
    assert await gateway_db.fetchval("SELECT address FROM conversations WHERE address LIKE '999%'")
    assert "Ani" in await page("customers")
    orders_api.customer = real
    assert not (await orders_api.confirmed(1))["is_test"]


async def test_an_orders_messages_go_to_the_real_chat_though_a_simulator_chat_is_newer(
    gateway_db, shop, orders_api
):
    customer = UUID(orders_api.customer)
    order_id = UUID((await orders_api.confirmed(1))["id"])
    number = await a_channel(gateway_db, shop, channel_id=new_id(), kind="waha")
    real = await rows.a_conversation(gateway_db, shop.id, number, customer)
    now = utc_now()
    simulated = await rows.a_conversation(
        gateway_db, shop.id, shop.channel_id, customer, last_message_at=now
    )
    planned = {"tenant_id": shop.id, "id": new_id(), "conversation_id": simulated.id}
    planned |= {"kind": "order_rating", "state": "scheduled", "order_id": order_id}
    await rows.insert(gateway_db, "follow_ups", planned | {"planned_at": now, "due_at": now})

    async with (
        open_database(gateway_db.settings) as database,
        SqlUnitOfWork(database, shop.id) as uow,
    ):
        await uow.follow_ups.move_to_real_chat(planned["id"])

        assert (await uow.conversations.find_by_order(order_id)).id == real.id
        assert await uow.follow_ups.latest_conversation(customer) == real.id
        assert await uow.follow_ups.find_conversation(planned["id"]) == real.id
