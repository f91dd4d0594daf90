"""Nobody can tell whether the shortcut or the route has answered."""

import asyncio
from dataclasses import dataclass
from typing import Any

import httpx2
import pytest
import pytest_asyncio
from prometheus_client import REGISTRY

from gateway.interface.fast_path.submit_job import JobFastPath
from tests.support.gateway.app import Shop, a_key
from tests.support.gateway.webhooks import fast_path as fast_path
from tests.support.gateway.webhooks import served as served
from tests.support.servers.postgres import TestDatabase
from tests.support.waiting import until

PLAIN = {"content-type": "application/json"}
OTHERWISE = {"content-type": "application/json; charset=utf-8"}
JOB = b'{"prompt": "Halo", "config_name": "offline", "metadata": {"n": [1.5, null]}}'
BODIES = {
    "a job": (JOB, 202, True),
    "blank": (b'{"prompt": " ", "config_name": "offline"}', 422, True),
    "unknown model": (b'{"prompt": "Halo", "config_name": "nobody"}', 422, True),
    "unknown field": (b'{"prompt": "Halo", "promt": 1}', 422, False),
    "no object": (b"[]", 422, False),
    "no JSON": (b"{", None, False),
    "no text": (b"\xff\xfe\xfd", None, False),
    "empty": (b"", 422, False),
    "deep": (b"[" * 50_000, None, False),
}
"""With the status, where it is ours and not the framework's, and whether the shortcut takes it."""
ITS_OWN = {"job_id", "created_at", "updated_at", "deadline_at", "instance"}
ITS_OWN_HEADERS = {"date", "location", "content-length"}


@dataclass(frozen=True)
class Client:
    """Of a shop whose key is in memory; ``taken`` is what the shortcut said to each offer."""

    http: httpx2.AsyncClient
    key: dict[str, str]
    taken: list[bool]
    shop: Shop
    db: TestDatabase

    async def answered(self, body: bytes, headers: dict[str, str]) -> Any:
        named = {"x-request-id": "request-7"}
        answer = await self.http.post("/v1/jobs", content=body, headers=named | headers)
        said = {name: name in ITS_OWN or value for name, value in answer.json().items()}
        told = {name: name in ITS_OWN_HEADERS or value for name, value in answer.headers.items()}
        return answer.status_code, told, said

    async def jobs(self) -> Any:
        return await self.db.fetchval(
            "SELECT count(*) FROM jobs WHERE tenant_id = $1", self.shop.id
        )


@pytest_asyncio.fixture(loop_scope="session")
async def client(
    served: httpx2.AsyncClient,
    shop: Shop,
    gateway_db: TestDatabase,
    monkeypatch: pytest.MonkeyPatch,
) -> Client:
    made = Client(served, await a_key(gateway_db, shop), [], shop, gateway_db)
    (await served.get("/v1/jobs", headers=made.key)).raise_for_status()
    take = JobFastPath.take

    def watched(*offer: object) -> bool:
        made.taken.append(take(*offer))  # type: ignore[arg-type]
        return made.taken[-1]

    monkeypatch.setattr(JobFastPath, "take", watched)
    return made


@pytest.mark.parametrize("name", BODIES)
async def test_fast_path_and_route_give_the_same_response(
    fast_path, client: Client, name: str
) -> None:
    body, status, is_taken = BODIES[name]
    counted = _counted(status)

    first = await client.answered(body, client.key | PLAIN)

    assert first == await client.answered(body, client.key | OTHERWISE)
    assert first[0] in ({status} if status else {400, 422})
    assert any(client.taken) is (is_taken and fast_path)
    assert await client.jobs() == (2 if status == 202 else 0)
    assert status is None or _counted(status) == counted + 2


async def test_unauthorised_requests_fall_through_to_the_route(client: Client) -> None:
    reader = await a_key(client.db, client.shop, "jobs:read")
    [(header, real)] = client.key.items()
    forged = {header: real[:-1] + ("A" if real[-1] != "A" else "B")}
    for key, status in (({}, 401), (forged, 401), (reader, 403)):
        refused = await client.answered(JOB, key | OTHERWISE)  # and now the key is in memory
        assert await client.answered(JOB, key | PLAIN) == refused
        assert refused[0] == status
    assert (any(client.taken), await client.jobs()) == (False, 0)


@pytest.mark.parametrize("name", ["a job", "unknown model"])
@pytest.mark.parametrize("first", [PLAIN, OTHERWISE])
async def test_fast_path_and_route_share_idempotency_keys(
    fast_path, client: Client, name: str, first: dict[str, str]
) -> None:
    body, status, _ = BODIES[name]
    keyed = client.key | {"Idempotency-Key": '"k"'}

    answers = [await client.answered(body, keyed | way) for way in (first, PLAIN, OTHERWISE)]

    seen = [(code, "idempotency-replayed" in headers) for code, headers, _ in answers]
    assert seen == [(status, False), (status, True), (status, True)]
    assert client.taken == ([first is PLAIN, True, False] if fast_path else [])
    *_, reused = await client.answered(body + b" ", keyed | PLAIN)
    assert reused["code"] == "idempotency_key_reused"
    assert await client.jobs() == (1 if status == 202 else 0)


async def test_concurrent_repeats_of_a_key_create_one_job(client: Client) -> None:
    headers = client.key | PLAIN | {"Idempotency-Key": "k"}
    answers = await asyncio.gather(*(client.answered(JOB, headers) for _ in range(4)))
    assert ([status for status, *_ in answers], await client.jobs()) == ([202] * 4, 1)


async def test_an_invalid_idempotency_key_is_left_to_the_route(client: Client) -> None:
    status, *_ = await client.answered(JOB, client.key | PLAIN | {"Idempotency-Key": ""})
    assert (status, any(client.taken), await client.jobs()) == (400, False, 0)


async def test_nobody_waits_for_one_who_has_hung_up_and_the_job_stays(
    fast_path, client: Client
) -> None:
    status = 0 if fast_path else 202  # the route stops waiting and responds to the closed socket
    before = _counted(status)
    waiting = asyncio.create_task(
        client.http.post("/v1/jobs?wait=60", content=JOB, headers=client.key | PLAIN)
    )
    await until(client.jobs)

    waiting.cancel()

    await until(lambda: _counted(status) == before + 1)
    assert (client.taken, await client.jobs()) == ([True] if fast_path else [], 1)


def _counted(status: int | None) -> float:
    labels = {"method": "POST", "route": "/v1/jobs", "status": str(status)}
    return REGISTRY.get_sample_value("http_requests_total", labels) or 0
