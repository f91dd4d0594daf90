"""Every API operation, checked against the table in docs/reference/scopes.md."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx2
import pytest

from commerce_agent.domain.value_objects.tenants.role import Role
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.staff import ROLE_SCOPES
from shared.kernel.ids import new_id
from tests.support.gateway.app import Shop, a_key, a_member
from tests.support.gateway.full_shop import (
    a_full_shop,
    always_needs_key,
    body_for,
    digest,
    operations,
)
from tests.support.servers.postgres import TestDatabase

GUIDE = Path(__file__).parents[4] / "docs" / "reference" / "scopes.md"
KEY = "HTTPBearer"
ROLES = ("owner", "admin", "agent")
_ROW = re.compile(r"^\| (`[^|]+`) \| [^|]+ \| ([^|]+) \| ([^|]+) \| ([^|]+) \|$", re.MULTILINE)


def the_table() -> dict[str, set[str]]:
    """What the page grants each role."""
    granted: dict[str, set[str]] = {role: set() for role in ROLES}
    for names, *cells in _ROW.findall(GUIDE.read_text()):
        for role, cell in zip(ROLES, cells, strict=True):
            assert cell in ("yes", "write", "read", "–"), cell
            for scope in re.findall(r"`([^`]+)`", names):
                if cell in ("yes", "write") or (cell == "read" and scope.endswith(":read")):
                    granted[role].add(scope)
    return granted


def may(scopes: set[str], operation: dict[str, Any]) -> bool:
    """Whether one of these opens it; what needs none is open to whoever has signed in."""
    wanted = [scope for either in operation["security"] for scope in either[KEY]]
    return not wanted or bool(scopes & set(wanted))


def test_the_page_says_of_every_scope_which_roles_have_it() -> None:
    listed = {scope for row in _ROW.findall(GUIDE.read_text()) for scope in row[0].split("`")[1::2]}
    assert listed == set(Scope)
    for role, granted in the_table().items():
        scopes = ROLE_SCOPES[Role(role)]
        everything = Scope.ALL in scopes
        has = {scope for scope in Scope if scope in scopes or _covered(scope, scopes, everything)}
        assert granted == has, role


def _covered(scope: Scope, scopes: frozenset[Scope], everything: bool) -> bool:
    if everything:
        return scope is not Scope.PLATFORM
    return scope.endswith((":read", ":fulfil")) and f"{scope.split(':')[0]}:write" in scopes


def keyed(found: list[tuple[str, str, dict[str, Any]]]) -> Iterator[tuple[str, str, Any]]:
    return ((method, path, each) for method, path, each in found if always_needs_key(each))


@pytest.mark.parametrize("role", ROLES)
async def test_a_role_does_what_the_page_says_and_nothing_else(
    http: httpx2.AsyncClient, gateway_db: TestDatabase, role: str
) -> None:
    shop, ids = await a_full_shop(gateway_db)
    _, key = await a_member(gateway_db, shop, role)
    granted = the_table()[role]
    refused = 0
    open_ = []
    before = await digest(gateway_db, shop)
    for method, path, operation in keyed(await operations(http)):
        if (method, path) == ("DELETE", "/v1/sessions/current"):
            continue  # nothing could be asked afterwards
        if may(granted, operation):
            open_.append((method, path))
            continue
        answer = await _ask(http, method, path, shop, ids, key)
        assert _lacks_scope(answer), (method, path, answer.status_code, answer.text)
        refused += 1
    assert await digest(gateway_db, shop) == before  # a refusal changes nothing
    assert refused >= {"owner": 1, "admin": 1, "agent": 50}[role]
    nothing = dict.fromkeys(ids, str(new_id()))
    for method, path in open_:
        answer = await _ask(http, method, path, shop, nothing, key)
        assert not _lacks_scope(answer), (method, path, answer.text)
        assert answer.status_code != 500, (method, path, answer.text)
    assert len(open_) > 50


async def test_every_operation_needs_the_scope_that_the_document_says(
    http: httpx2.AsyncClient, gateway_db: TestDatabase
) -> None:
    """A key with that scope alone is let in, one with every other scope is not."""
    shop, ids = await a_full_shop(gateway_db)
    nothing = dict.fromkeys(ids, str(new_id()))
    before = await digest(gateway_db, shop)
    checked = 0
    scopes = set(Scope) - {Scope.ALL, Scope.PLATFORM}
    keys: dict[frozenset[str], dict[str, str]] = {}

    async def key_of(granted: set[str]) -> dict[str, str]:
        return keys.setdefault(frozenset(granted), await a_key(gateway_db, shop, *granted))

    documented = list(keyed(await operations(http)))
    found = [
        (method, path, {Scope(scope) for each in operation["security"] for scope in each[KEY]})
        for method, path, operation in documented
    ]
    also_needs = {
        (method, path): re.findall(r"Also needs the scope `(.+?)`", each.get("description", ""))
        for method, path, each in documented
    }
    for method, path, wanted in found:
        if wanted:
            covering = wanted | {f"{scope.removesuffix(':read')}:write" for scope in wanted}
            answer = await _ask(http, method, path, shop, ids, await key_of(scopes - covering))
            assert _lacks_scope(answer), (method, path, answer.status_code, answer.text)
            checked += 1
    assert await digest(gateway_db, shop) == before
    for method, path, wanted in found:
        for scope in wanted:
            operator = scope is Scope.PLATFORM
            granted = {scope, *also_needs[method, path]}
            key = await a_key(gateway_db, None) if operator else await key_of(granted)
            answer = await _ask(http, method, path, shop, nothing, key)
            assert not _lacks_scope(answer), (method, path, answer.text)
    assert checked > 100


async def _ask(
    http: httpx2.AsyncClient,
    method: str,
    path: str,
    shop: Shop,
    ids: dict[str, str],
    key: dict[str, str],
) -> httpx2.Response:
    names = {"type": "main", "shortcut": "none", "name": "none"}
    url = path.format(tenant_id=shop.id, occasion="order.paid", language="id", **(ids | names))
    body = None if method == "GET" else body_for(path)
    # a place that is none ends the stream before it begins
    return await http.request(method, url, json=body, headers=key | {"last-event-id": "x"})


def _lacks_scope(answer: httpx2.Response) -> bool:
    if answer.status_code != 403:
        return False
    body = answer.json()
    return body.get("error", body)["code"] == "scope_missing"  # OpenAI's routes nest it
