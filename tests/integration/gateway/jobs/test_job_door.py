"""Nobody can tell whether the door or the route behind it has answered."""

from typing import Any

import fastapi.routing
import httpx2
import pytest

from tests.integration.gateway.conftest import Shop, a_key
from tests.support.postgres import TestDatabase

AT_THE_DOOR = {"content-type": "application/json"}
PAST_THE_DOOR = {"content-type": "application/json; charset=utf-8"}
JOB = b'{"prompt": "Halo", "config_name": "offline", "metadata": {"n": [1.5, null]}}'
BODIES = {
    "a job": (JOB, 202),
    "blank": (b'{"prompt": " ", "config_name": "offline"}', 422),
    "unknown model": (b'{"prompt": "Halo", "config_name": "nobody"}', 422),
    "unknown field": (b'{"prompt": "Halo", "promt": 1}', 422),
    "no object": (b"[]", 422),
    "no JSON": (b"{", None),
    "no text": (b"\xff\xfe\xfd", None),
    "empty": (b"", 422),
    "deep": (b"[" * 100_000, None),
}
"""With the status, where it is ours and not the framework's."""
ITS_OWN = {"job_id", "created_at", "updated_at", "deadline_at", "request_id", "instance"}


async def answered(http: httpx2.AsyncClient, body: bytes, headers: dict[str, str]) -> Any:
    answer = await http.post("/v1/jobs", content=body, headers=headers)
    said = {name: name in ITS_OWN or value for name, value in answer.json().items()}
    return answer.status_code, answer.headers["content-type"], set(answer.headers), said


@pytest.mark.parametrize("name", BODIES)
async def test_a_body_is_answered_alike(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase, name: str
) -> None:
    key, (body, status) = await a_key(gateway_db, shop), BODIES[name]
    at_the_door = await answered(http, body, key | AT_THE_DOOR)
    assert at_the_door == await answered(http, body, key | PAST_THE_DOOR)
    assert at_the_door[0] in ({status} if status else {400, 422})
    made = await gateway_db.fetchval("SELECT count(*) FROM jobs WHERE tenant_id = $1", shop.id)
    assert made == (2 if status == 202 else 0)


async def test_who_may_not_submit_is_refused_alike(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    for key, status in (({}, 401), (await a_key(gateway_db, shop, "jobs:read"), 403)):
        at_the_door = await answered(http, JOB, key | AT_THE_DOOR)
        assert at_the_door[0] == status
        assert at_the_door == await answered(http, JOB, key | PAST_THE_DOOR)
    assert await gateway_db.fetch("SELECT id FROM jobs WHERE tenant_id = $1", shop.id) == []


async def test_the_two_ways_are_two(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = await a_key(gateway_db, shop)
    monkeypatch.delattr(fastapi.routing, "solve_dependencies")
    assert (await answered(http, JOB, key | AT_THE_DOOR))[0] == 202
    assert (await answered(http, JOB, key | PAST_THE_DOOR))[0] == 500
