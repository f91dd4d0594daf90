"""No API operation reaches another tenant's data. The cases are generated from the list of
operations."""

from collections.abc import Iterator
from typing import Any
from uuid import UUID

import httpx2
import pytest
import pytest_asyncio

from tests.support.gateway.app import Shop, a_key, a_member
from tests.support.gateway.full_shop import (
    a_full_shop,
    always_needs_key,
    body_for,
    digest,
    operations,
)
from tests.support.servers.postgres import TestDatabase


@pytest_asyncio.fixture(loop_scope="session")
async def theirs(gateway_db: TestDatabase) -> tuple[Shop, dict[str, str]]:
    """Another tenant with one of everything."""
    return await a_full_shop(gateway_db)


async def test_another_tenants_resources_get_404(
    http: httpx2.AsyncClient,
    shop: Shop,
    theirs: tuple[Shop, dict[str, str]],
    gateway_db: TestDatabase,
) -> None:
    other, ids = theirs
    _, key = await a_member(gateway_db, shop, "owner")
    before = await digest(gateway_db, other)
    seen = 0
    things = ids.keys() - {"follow_up_kind"}  # every tenant has a rule of each kind
    for method, path, _ in await operations(http):
        if "{" not in path:
            continue  # the next test names their things in what is sent
        if path.startswith("/simulator"):
            continue  # open on this machine; the next test asks from elsewhere
        if "{name}" in path and method != "GET":
            continue  # each tenant has names of its own: what is written under one is ours
        # their things under their tenant, and their things as if they were ours
        for tenant in (other.id, other.slug, shop.id):
            if tenant == shop.id and not any(f"{{{name}}}" in path for name in things):
                continue
            url = path.format(tenant_id=tenant, occasion="order.paid", language="id", **ids)
            answer = await http.request(
                method,
                url,
                headers=key,
                json=None if method == "GET" else body_for(path),
            )
            assert answer.status_code == 404, (method, url, answer.status_code, answer.text)
            assert "rahasia" not in answer.text.replace("named rahasia", "")
            seen += 1
    assert seen > 40
    assert await digest(gateway_db, other) == before


async def test_their_things_cannot_be_named_in_a_body_or_a_query(
    http: httpx2.AsyncClient,
    shop: Shop,
    theirs: tuple[Shop, dict[str, str]],
    gateway_db: TestDatabase,
) -> None:
    """Every field and parameter that takes an id gets one of theirs, in our own address."""
    other, ids = theirs
    mine, own = await a_full_shop(gateway_db)
    key = await a_key(gateway_db, mine)
    before = await digest(gateway_db, other)
    named = set()
    document = (await http.get("/openapi.json")).json()
    for method, path, operation in await operations(http):
        if not always_needs_key(operation) or path == "/v1/stream":
            continue
        fields = dict(ids_in(operation, document))
        url = path.format(tenant_id=mine.id, occasion="order.paid", language="id", **own)
        for name, (place, many) in fields.items():
            value = ids[THEIRS.get(name, name.removesuffix("s"))]
            sent: dict[str, Any] = {name: [value] if many else value}
            body = None if method == "GET" else body_for(path) | (sent if place == "body" else {})
            answer = await http.request(
                method, url, headers=key, json=body, params=sent if place == "query" else None
            )
            assert answer.status_code < 500, (method, url, sent, answer.text)
            assert str(other.id) not in answer.text, (method, url, sent)
            if answer.headers.get("content-type", "").startswith("text/csv"):
                assert len(answer.text.splitlines()) == 1, (method, url, sent, answer.text)
            elif answer.status_code < 300:
                told = answer.json()
                found = [each for each in told.values() if isinstance(each, list)]
                assert not any(found), (method, url, sent, told)
            named.add(name)
    assert {"conversation_id", "customer_id", "order_id", "assignee", "label_ids"} <= named
    assert await digest(gateway_db, other) == before


THEIRS = {
    "id": "product_id",  # a goods receipt's, which the caller chooses
    "assignee": "user_id",
    "actor_id": "user_id",
    "member_id": "user_id",
    "subject_id": "product_id",
    "watcher": "user_id",
    "photo_product_id": "product_id",
    "first_products": "product_id",
    "watchers": "user_id",
    "after": "ticket_id",
    "batch_id": "batch_id",
    "candidate": "order_id",
    "same_as": "order_id",
    "distinct_from": "order_id",
    "retry_of": "job_id",
    "from_account_id": "money_account_id",
    "to_account_id": "money_account_id",
    "courier_account_id": "money_account_id",
}
"""What a field that takes an id wants, where its name does not say so."""


def ids_in(
    operation: dict[str, Any], document: dict[str, Any]
) -> Iterator[tuple[str, tuple[str, bool]]]:
    """The fields and parameters that take ids: their names, where they stand, whether several."""
    for parameter in operation.get("parameters", ()):
        if parameter["in"] == "query" and (kind := _takes_ids(parameter["schema"])) is not None:
            yield parameter["name"], ("query", kind)
    content = operation.get("requestBody", {}).get("content", {}).get("application/json")
    if content is not None:
        schema = content["schema"]
        if "$ref" in schema:
            schema = document["components"]["schemas"][schema["$ref"].rpartition("/")[2]]
        for name, field in schema.get("properties", {}).items():
            if (kind := _takes_ids(field)) is not None:
                yield name, ("body", kind)


def _takes_ids(schema: dict[str, Any]) -> bool | None:
    for each in (schema, *schema.get("anyOf", ())):
        if each.get("format") == "uuid":
            return False
        if each.get("items", {}).get("format") == "uuid":
            return True
    return None


async def test_writing_under_a_shared_name_leaves_the_other_tenant_unchanged(
    http: httpx2.AsyncClient,
    shop: Shop,
    theirs: tuple[Shop, dict[str, str]],
    gateway_db: TestDatabase,
) -> None:
    """What is written under a name that both use is written in our own rows."""
    other, ids = theirs
    key = await a_key(gateway_db, shop)
    before = await digest(gateway_db, other)
    for method, path, body, status in (
        ("POST", "llm-configs/{name}/test", None, 404),
        ("DELETE", "llm-configs/{name}", None, 404),
        ("PUT", "llm-configs/{name}", {"provider": "offline", "model": "demo"}, 200),
        ("DELETE", "llm-configs/{name}", None, 204),
        ("POST", "prompt-templates/{name}/publish", {"version": 1}, 404),
        ("POST", "prompt-templates/{name}/rollback", None, 404),
        ("POST", "prompt-templates/{name}/render", {}, 404),
        ("DELETE", "prompt-templates/{name}", None, 404),
        ("PUT", "prompt-templates/{name}", {"body": "Q"}, 200),
        ("DELETE", "prompt-templates/{name}", None, 204),
        ("POST", "agent-configs/{name}/{type}/publish", {"version": 1}, 404),
        ("POST", "agent-configs/{name}/{type}/rollback", None, 404),
        ("DELETE", "agent-configs/{name}/{type}", None, 404),
        ("PUT", "agent-configs/{name}/{type}", {"template_name": "Q"}, 200),
        ("DELETE", "agent-configs/{name}/{type}", None, 204),
    ):
        url = f"/v1/{path}".format(**ids)
        answer = await http.request(method, url, headers=key, json=body)
        assert answer.status_code == status, (method, url, answer.text)
        assert await digest(gateway_db, other) == before, (method, url)


@pytest.mark.quick
async def test_lists_hold_only_ones_own(
    http: httpx2.AsyncClient,
    shop: Shop,
    theirs: tuple[Shop, dict[str, str]],
    gateway_db: TestDatabase,
) -> None:
    key = await a_key(gateway_db, shop)
    for name in ("products", "customers", "conversations", "dead-letters"):
        answer = await http.get(f"/v1/crm/tenants/{shop.id}/{name}", headers=key)
        assert answer.json() == {"data": [], "next_cursor": None}
    (channel,) = (await http.get(f"/v1/crm/tenants/{shop.id}/channels", headers=key)).json()["data"]
    assert UUID(channel["id"]) == shop.channel_id
    for path in ("/v1/whatsapp/sessions", "/v1/jobs"):
        assert (await http.get(path, headers=key)).json()["data"] == []
    for path in ("llm-configs?inactive=true", "prompt-templates", "agent-configs"):
        listed = (await http.get(f"/v1/{path}", headers=key)).json()["data"]
        assert listed
        assert all(each["platform"] for each in listed)
