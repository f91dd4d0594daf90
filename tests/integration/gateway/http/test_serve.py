"""The server as a process runs it: a port, live events, and a prompt end."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from datetime import timedelta
from pathlib import Path
from typing import Any

import httpx2
import pytest
from prometheus_client import REGISTRY
from pydantic import SecretStr

from gateway.bootstrap import SettingMissing, build
from gateway.interface.simulator.events import chat_changes
from shared.cache.open import open_cache
from shared.config.settings import (
    CacheSettings,
    ObservabilitySettings,
    SecuritySettings,
)
from shared.kernel.json_codec import decode_json
from shared.observability.heartbeat import is_alive
from tests.support.gateway.app import Shop, a_key, serving, settings_for
from tests.support.servers.ports import free_port
from tests.support.servers.postgres import TestDatabase
from tests.support.servers.redis import RedisForTests
from tests.support.waiting import until


@asynccontextmanager
async def stream_of(
    http: httpx2.AsyncClient, path: str
) -> AsyncIterator[AsyncIterator[tuple[str, Any]]]:
    async with http.stream("GET", path, timeout=30) as answer:
        assert answer.status_code == 200
        assert answer.headers["content-type"].startswith("text/event-stream")

        async def read() -> AsyncIterator[tuple[str, Any]]:
            name = ""
            async for line in answer.aiter_lines():
                if line.startswith("event:"):
                    name = line[6:].strip()
                elif line.startswith("data:"):
                    yield name, decode_json(line[5:])

        yield read()


async def a_phone(http: httpx2.AsyncClient, shop: Shop) -> str:
    base = f"/simulator/api/tenants/{shop.slug}/customers"
    address = (await http.post(base, json={})).json()["address"]
    return f"{base}/{address}"


async def test_server_has_a_heartbeat_and_stops_with_a_stream_open(
    gateway_db: TestDatabase, shop: Shop, tmp_path: Path
) -> None:
    settings = settings_for(gateway_db, http_port=free_port()).model_copy(
        update={"observability": ObservabilitySettings(run_dir=tmp_path)}
    )
    async with serving(settings) as (http, stop):
        assert is_alive(tmp_path, "gateway")
        phone = await a_phone(http, shop)
        async with stream_of(http, f"{phone}/events") as events:
            assert await anext(events) == ("changed", {})
            stop.set()
            async with asyncio.timeout(8):
                with suppress(StopAsyncIteration):
                    await anext(events)
    assert not is_alive(tmp_path, "gateway")


async def test_a_chat_tells_of_typing_and_of_changes(
    gateway_db: TestDatabase, shop: Shop, redis_server: RedisForTests
) -> None:
    cache_settings = CacheSettings(redis_url=SecretStr(redis_server.url))
    settings = settings_for(gateway_db, http_port=free_port()).model_copy(
        update={"cache": cache_settings}
    )
    async with serving(settings) as (http, _), open_cache(cache_settings) as cache:
        phone = await a_phone(http, shop)
        address = phone.rpartition("/")[2]
        topic = f"chat:{shop.id}:{shop.channel_id}:{address}"
        async with stream_of(http, f"{phone}/events") as events:
            assert await anext(events) == ("changed", {})
            typing = asyncio.create_task(_keep_typing(cache, topic))
            try:
                async for event in events:
                    if event == ("typing", {"on": True}):
                        break
            finally:
                typing.cancel()
                await asyncio.gather(typing, return_exceptions=True)
            # told by nobody, found by the poll
            await gateway_db.execute(
                "INSERT INTO simulator_messages (tenant_id, channel_id, native_id, address,"
                " from_customer, body) VALUES ($1, $2, 'SIM9', $3, false, 'Halo')",
                shop.id,
                shop.channel_id,
                address,
            )
            async for name, _ in events:
                if name == "changed":
                    break


async def _keep_typing(cache: Any, topic: str) -> None:
    """A subscription begins a moment after the stream, and a message before it is lost."""
    while True:
        await cache.publish(topic, b'{"type":"typing","on":true}')
        await asyncio.sleep(0.05)


async def test_a_stream_ends_itself(gateway_db: TestDatabase, shop: Shop) -> None:
    async with build(settings_for(gateway_db), asyncio.Event()) as container:
        known = await container.simulator.shop(shop.slug)
        stream = chat_changes(container, known, "62811@c.us", lasting=timedelta(0))
        assert [event.event async for event in stream] == ["changed"]


async def test_nobody_waits_for_a_client_that_has_left_and_its_job_stays(gateway_db, shop):
    def responses():
        labels = {"method": "POST", "route": "/v1/jobs", "status": "202"}
        return REGISTRY.get_sample_value("http_requests_total", labels) or 0

    def jobs():
        return gateway_db.fetchval("SELECT count(*) FROM jobs WHERE tenant_id = $1", shop.id)

    job = {"prompt": "Halo", "config_name": "offline"}
    key = await a_key(gateway_db, shop)
    before = responses()
    async with serving(settings_for(gateway_db, http_port=free_port())) as (http, _):
        waiting = asyncio.create_task(http.post("/v1/jobs?wait=60", json=job, headers=key))
        await until(jobs)
        waiting.cancel()
        await until(lambda: responses() == before + 1)
    assert await jobs() == 1


@pytest.mark.parametrize("missing", ["master_key", "api_key_pepper"])
async def test_a_missing_secret_stops_the_start_with_its_name(
    missing: str, gateway_db: TestDatabase
) -> None:
    settings = settings_for(gateway_db)
    security = settings.security.model_copy(update={missing: None})
    assert isinstance(security, SecuritySettings)
    with pytest.raises(SettingMissing, match=missing.upper()):
        async with build(settings.model_copy(update={"security": security}), asyncio.Event()):
            pass
