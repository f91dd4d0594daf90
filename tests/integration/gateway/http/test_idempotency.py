"""A POST that is sent twice is done once, and both senders get the same answer."""

import asyncio
from datetime import timedelta
from uuid import uuid4

import httpx2
import pytest
import pytest_asyncio

from gateway.application.ports.idempotency import (
    IdempotencyKeyReused,
    IdempotentRequest,
    RequestInProgress,
    StoredResponse,
)
from gateway.infrastructure.persistence.idempotency import SqlIdempotencyStore
from gateway.infrastructure.persistence.tenant_ciphers import TenantCiphers
from shared.kernel.ids import TenantId
from shared.persistence.database import DatabaseUnavailable, open_database
from shared.persistence.unit_of_work import Transaction
from tests.support.gateway.app import KEYS, Shop, a_key, a_shop, is_problem
from tests.support.servers.postgres import TestDatabase

DRAFT = {
    "name": "Roti",
    "variants": [{"sku": "ROTI-1", "price": {"amount": 9000, "currency": "IDR"}}],
}


@pytest_asyncio.fixture(loop_scope="session")
async def key(gateway_db: TestDatabase, shop: Shop) -> dict[str, str]:
    return await a_key(gateway_db, shop)


def products(shop: Shop) -> str:
    return f"/v1/crm/tenants/{shop.id}/products"


async def count(database: TestDatabase, shop: Shop) -> object:
    return await database.fetchval("SELECT count(*) FROM products WHERE tenant_id = $1", shop.id)


@pytest.mark.quick
async def test_the_same_request_again_gets_the_same_answer(
    http: httpx2.AsyncClient, shop: Shop, key: dict[str, str], gateway_db: TestDatabase
) -> None:
    # the draft's quoted form and the bare one are the same key
    first = await http.post(
        products(shop), json=DRAFT, headers={**key, "idempotency-key": "pesanan-1"}
    )
    again = await http.post(
        products(shop), json=DRAFT, headers={**key, "idempotency-key": '"pesanan-1"'}
    )
    assert (first.status_code, again.status_code) == (201, 201)
    assert again.content == first.content
    for name in ("etag", "location", "content-type"):
        assert again.headers[name] == first.headers[name]
    assert again.headers["idempotency-replayed"] == "true"
    assert "idempotency-replayed" not in first.headers
    assert await count(gateway_db, shop) == 1


@pytest.mark.quick
async def test_another_payload_under_the_key_is_refused(
    http: httpx2.AsyncClient, shop: Shop, key: dict[str, str], gateway_db: TestDatabase
) -> None:
    headers = {**key, "idempotency-key": "k"}
    await http.post(products(shop), json=DRAFT, headers=headers)
    other = await http.post(products(shop), json=DRAFT | {"name": "Lain"}, headers=headers)
    is_problem(other, 422, "idempotency_key_reused")
    assert await count(gateway_db, shop) == 1


async def test_a_refusal_is_an_answer_too(
    http: httpx2.AsyncClient, shop: Shop, key: dict[str, str], gateway_db: TestDatabase
) -> None:
    await http.post(products(shop), json=DRAFT, headers=key)
    headers = {**key, "idempotency-key": "k"}
    refused = await http.post(products(shop), json=DRAFT, headers=headers)
    is_problem(refused, 409, "sku_taken")
    await gateway_db.execute("DELETE FROM variants WHERE tenant_id = $1", shop.id)
    again = await http.post(products(shop), json=DRAFT, headers=headers)
    assert (again.status_code, again.content) == (409, refused.content)
    assert again.headers["content-type"] == "application/problem+json"


async def test_while_the_first_runs_the_second_is_409(
    http: httpx2.AsyncClient, shop: Shop, key: dict[str, str], gateway_db: TestDatabase
) -> None:
    headers = {**key, "idempotency-key": "bersamaan"}
    answers = await asyncio.gather(
        *(http.post(products(shop), json=DRAFT, headers=headers) for _ in range(8))
    )
    statuses = [answer.status_code for answer in answers]
    assert set(statuses) <= {201, 409}
    assert 201 in statuses
    for answer in answers:
        if answer.status_code == 409:
            is_problem(answer, 409, "request_in_progress")
    assert await count(gateway_db, shop) == 1


async def test_a_first_request_that_broke_off_is_not_done_again(
    http: httpx2.AsyncClient, shop: Shop, key: dict[str, str], gateway_db: TestDatabase
) -> None:
    headers = {**key, "idempotency-key": "putus"}
    await http.post(products(shop), json=DRAFT, headers=headers)
    await gateway_db.execute(
        "UPDATE idempotency_keys SET status = NULL, body = NULL,"
        " created_at = created_at - interval '2 minutes' WHERE tenant_id = $1",
        shop.id,
    )
    is_problem(await http.post(products(shop), json=DRAFT, headers=headers), 409, "outcome_unknown")
    assert await count(gateway_db, shop) == 1


async def test_a_key_is_free_again_after_a_day(
    http: httpx2.AsyncClient, shop: Shop, key: dict[str, str], gateway_db: TestDatabase
) -> None:
    headers = {**key, "idempotency-key": "kemarin"}
    await http.post(products(shop), json=DRAFT, headers=headers)
    await gateway_db.execute(
        "UPDATE idempotency_keys SET created_at = created_at - interval '25 hours'"
        " WHERE tenant_id = $1",
        shop.id,
    )
    again = await http.post(products(shop), json=DRAFT, headers=headers)
    is_problem(again, 409, "sku_taken")


async def test_idempotency_keys_are_per_tenant(
    http: httpx2.AsyncClient, shop: Shop, key: dict[str, str], gateway_db: TestDatabase
) -> None:
    other = await a_shop(gateway_db)
    for whose, headers in ((shop, key), (other, await a_key(gateway_db, other))):
        answer = await http.post(
            products(whose), json=DRAFT, headers={**headers, "idempotency-key": "sama"}
        )
        assert answer.status_code == 201
        assert await count(gateway_db, whose) == 1


async def test_an_operators_key_works_without_a_tenant(
    http: httpx2.AsyncClient, gateway_db: TestDatabase
) -> None:
    headers = {**await a_key(gateway_db, None), "idempotency-key": "toko-baru"}
    body = {"slug": "toko-idempoten", "name": "Toko"}
    first = await http.post("/v1/crm/tenants", json=body, headers=headers)
    again = await http.post("/v1/crm/tenants", json=body, headers=headers)
    assert first.status_code == 201
    assert again.json() == first.json()


async def test_an_operators_response_is_encrypted_and_a_plain_one_is_still_replayed(
    http, gateway_db
):
    key = uuid4().hex
    headers = {**await a_key(gateway_db, None), "idempotency-key": key}
    url = "/v1/crm/tenants"
    body = {"slug": "toko-rahasia", "name": "Toko"}
    first = await http.post(url, json=body, headers=headers)
    assert first.status_code == 201
    stored = await gateway_db.fetchval("SELECT body FROM idempotency_keys WHERE key = $1", key)
    assert b'"headers"' not in stored
    assert (await http.post(url, json=body, headers=headers)).json() == first.json()

    plain = b'{"headers": {}, "body": "e30="}'
    await gateway_db.execute("UPDATE idempotency_keys SET body = $1 WHERE key = $2", plain, key)
    assert (await http.post(url, json=body, headers=headers)).json() == {}


async def test_a_secret_in_a_kept_answer_is_not_readable_in_the_database(
    http: httpx2.AsyncClient, shop: Shop, key: dict[str, str], gateway_db: TestDatabase
) -> None:
    url = f"/v1/crm/tenants/{shop.id}/channels"
    headers = {**key, "idempotency-key": "kanal"}
    body = {"kind": "simulator", "name": "Kedua"}
    first = await http.post(url, json=body, headers=headers)
    secret = first.json()["webhook_secret"]
    kept = await gateway_db.fetchval(
        "SELECT body FROM idempotency_keys WHERE tenant_id = $1", shop.id
    )
    assert isinstance(kept, bytes)
    assert secret.encode() not in kept
    again = await http.post(url, json=body, headers=headers)
    assert again.json()["webhook_secret"] == secret


async def test_a_bad_key_is_refused(
    http: httpx2.AsyncClient, shop: Shop, key: dict[str, str], gateway_db: TestDatabase
) -> None:
    for bad in ["", '""', "x" * 201, "kopi☕".encode(), "a\tb"]:
        answer = await http.post(
            products(shop), json=DRAFT, headers={**key, "idempotency-key": bad}
        )
        is_problem(answer, 400, "bad_request")
        assert await count(gateway_db, shop) == 0, bad


async def test_unauthenticated_request_stores_no_key(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    answer = await http.post(products(shop), json=DRAFT, headers={"idempotency-key": "k"})
    is_problem(answer, 401, "unauthorized")
    assert (
        await gateway_db.fetchval(
            "SELECT count(*) FROM idempotency_keys WHERE tenant_id = $1", shop.id
        )
        == 0
    )


async def test_response_is_stored_even_when_the_pool_is_exhausted(
    gateway_db: TestDatabase,
) -> None:
    narrow = gateway_db.settings.model_copy(
        update={
            "database_pool_size": 1,
            "database_max_overflow": 0,
            "database_pool_timeout_seconds": timedelta(milliseconds=500),
        }
    )
    operator = uuid4()
    first, other = (
        IdempotentRequest(
            holder=operator, tenant_id=None, route="POST /x", key=key, fingerprint=b"x"
        )
        for key in ("first", "other")
    )
    async with open_database(narrow) as database:
        store = SqlIdempotencyStore(database, TenantCiphers(database, KEYS))
        await store.begin(first)
        async with Transaction(database, TenantId(operator)):
            keeping = asyncio.create_task(
                store.finish(first, StoredResponse(status=201, body=b"done"))
            )
            with pytest.raises(DatabaseUnavailable):  # who came later has given up by now
                await store.begin(other)
        await keeping
        assert await store.begin(first) == StoredResponse(status=201, body=b"done")


async def test_requests_that_come_together_are_told_apart(gateway_db: TestDatabase) -> None:
    operator = uuid4()

    def sent(key: str, fingerprint: bytes = b"x") -> IdempotentRequest:
        return IdempotentRequest(
            holder=operator, tenant_id=None, route="POST /x", key=key, fingerprint=fingerprint
        )

    async with open_database(gateway_db.settings) as database:
        store = SqlIdempotencyStore(database, TenantCiphers(database, KEYS))
        await store.begin(sent("done"))
        await store.finish(sent("done"), StoredResponse(status=201, body=b"done"))
        together = ("lone", "b", "a", "b", "done")  # the lone one goes ahead, the others gather
        begun = [store.begin(sent(key)) for key in together]
        outcomes = await asyncio.gather(
            *begun, store.begin(sent("a", b"y")), return_exceptions=True
        )
        assert outcomes[:3] == [None, None, None]
        assert [type(each) for each in outcomes[3:]] == [
            RequestInProgress,
            StoredResponse,
            IdempotencyKeyReused,
        ]
        assert outcomes[4] == StoredResponse(status=201, body=b"done")
        ends = {key: StoredResponse(status=200, body=key.encode()) for key in "ab"}
        await asyncio.gather(*(store.finish(sent(key), end) for key, end in ends.items()))
        assert [await store.begin(sent(key)) for key in "ab"] == list(ends.values())
