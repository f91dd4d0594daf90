"""The webhook's fast path, for a request that arrives on the socket in one piece."""

import asyncio
from dataclasses import dataclass

import httpx2
import pytest
import pytest_asyncio

from gateway.interface.fast_path.whatsapp_webhook import WhatsAppFastPath
from gateway.interface.http.webhook_endpoint import MAX_IN_FLIGHT
from shared.kernel.ids import new_id
from shared.kernel.json_codec import decode_json
from tests.support.fakes.waha_webhooks import Webhooks
from tests.support.gateway.app import Shop, a_shop, is_problem
from tests.support.gateway.webhooks import FORGED, stored, work
from tests.support.gateway.webhooks import fast_path as fast_path
from tests.support.gateway.webhooks import served as served
from tests.support.locks import until_blocked
from tests.support.servers.postgres import TestDatabase


@dataclass(frozen=True)
class Sender:
    """Of a shop whose secret is in memory; ``taken`` is what the shortcut said to each offer."""

    http: httpx2.AsyncClient
    shop: Shop
    taken: list[bool]

    async def post(self, body: bytes, **headers: str) -> httpx2.Response:
        signed = self.shop.signed(body) | headers
        return await self.http.post(self.shop.webhook, content=body, headers=signed)


@pytest_asyncio.fixture(loop_scope="session")
async def sender(served: httpx2.AsyncClient, shop: Shop, monkeypatch: pytest.MonkeyPatch) -> Sender:
    is_problem(await served.post(f"{shop.webhook}?by=asgi"), 401, "bad_signature")
    made = Sender(served, shop, [])
    take = WhatsAppFastPath.take

    def watched(*offer: object) -> bool:
        made.taken.append(take(*offer))  # type: ignore[arg-type]
        return made.taken[-1]

    monkeypatch.setattr(WhatsAppFastPath, "take", watched)
    return made


async def test_rows_and_answer_are_those_of_the_route(
    fast_path, sender: Sender, shop: Shop, gateway_db: TestDatabase
) -> None:
    told = {"User-Agent": "WAHA/1", "Cookie": "a=b"}
    short = await sender.post(b"\xff1", **told)
    long = await sender.http.post(
        f"{shop.webhook}?by=asgi", content=b"\xff2", headers=shop.signed(b"\xff2") | told
    )

    assert sender.taken == ([True, False] if fast_path else [])
    assert (short.status_code, short.content) == (200, long.content)
    assert {**short.headers, "date": ""} == {**long.headers, "date": ""}
    assert [
        (row["body"], row["source"], row["endpoint_id"], decode_json(row["headers"]))
        for row in sorted(await stored(gateway_db, shop), key=lambda row: row["sequence"])
    ] == [
        (body, "waha", shop.channel_id, {"user-agent": "WAHA/1"}) for body in (b"\xff1", b"\xff2")
    ]
    assert len(await work(gateway_db, shop)) == 2


async def test_a_forged_event_changes_nothing(
    fast_path, sender: Sender, shop: Shop, gateway_db: TestDatabase
) -> None:
    for forgery in sorted(FORGED.keys() - {"too long", "other characters"}):
        headers = FORGED[forgery](shop, b"{}")
        forged = await sender.http.post(shop.webhook, content=b"{}", headers=headers)
        assert forged.status_code == 401
    other = await a_shop(gateway_db, secret="lain")
    for url, status in 2 * [(other.webhook, 401), (f"{shop.webhook}/{new_id()}", 404)]:
        answer = await sender.http.post(url, content=b"{}", headers=shop.signed(b"{}"))
        assert answer.status_code == status

    assert set(sender.taken) == ({False} if fast_path else set())
    assert await stored(gateway_db, shop) == await stored(gateway_db, other) == []


async def test_failed_insert_gets_503(fast_path, sender: Sender, gateway_db: TestDatabase) -> None:
    async with gateway_db.admin() as other, other.transaction():
        await other.execute("LOCK inbox_events")
        posting = asyncio.create_task(sender.post(b"{}"))
        await until_blocked(gateway_db, posting)
        await other.execute(
            "SELECT pg_cancel_backend(pid) FROM pg_stat_activity"
            " WHERE datname = current_database() AND application_name = 'inbox'"
        )
        answer = await posting

    assert answer.status_code == 503
    assert (answer.json()["code"], answer.headers["retry-after"]) == ("inbox_unavailable", "1")
    assert (sender.taken, await stored(gateway_db, sender.shop)) == (
        [True] if fast_path else [],
        [],
    )


async def test_flood_is_limited_to_its_tenants_share(
    fast_path, sender: Sender, gateway_db: TestDatabase
) -> None:
    share = MAX_IN_FLIGHT * 3 // 4
    async with gateway_db.admin() as other, other.transaction():
        await other.execute("LOCK inbox_events")
        flood = [asyncio.create_task(sender.post(b"%d" % n)) for n in range(share + 1)]
        (refused,), waiting = await asyncio.wait(flood, return_when=asyncio.FIRST_COMPLETED)

    is_problem(refused.result(), 503, "too_busy")
    assert {answer.status_code for answer in await asyncio.gather(*waiting)} == {200}
    assert sender.taken.count(True) == (share if fast_path else 0)
    assert (await sender.post(b"later")).status_code == 200


async def test_only_the_engine_events_that_matter_are_stored(sender, shop, gateway_db):
    hooks = Webhooks(engine="GOWS")
    photo = {"imageMessage": {"mimetype": "image/jpeg"}}
    kept = [
        hooks.undecryptable("A1"),
        hooks.undecryptable("A2", view_once=True, from_me=True),
        hooks.engine_event("events.Message", "A3", Message=photo),
        hooks.message("engine.event"),
    ]
    discarded = [
        hooks.event("engine.event", {"event": "events.Receipt", "data": {}}),
        hooks.engine_event("events.Message", "B1", Message={"conversation": "halo"}),
        hooks.engine_event("events.Message", "B2", Message=photo, from_me=True),
        hooks.undecryptable("B3", DecryptFailMode="hide"),
        hooks.undecryptable("B4", chat="120363000000000000@g.us"),
        hooks.undecryptable("B5", from_me=True),
    ]

    for webhook in kept + discarded:
        assert (await sender.post(webhook.body)).status_code == 200

    rows = await gateway_db.fetch("SELECT body FROM inbox_events WHERE tenant_id = $1", shop.id)
    assert {row["body"] for row in rows} == {webhook.body for webhook in kept}
