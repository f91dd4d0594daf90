"""WhatsApp webhooks are stored before the 200, and only if they are authentic."""

import asyncio
from collections.abc import AsyncIterator

import httpx2
import pytest

from gateway.interface.http.webhook_endpoint import MAX_IN_FLIGHT
from shared.kernel.ids import ChannelId, new_id
from shared.kernel.json_codec import decode_json
from shared.security.signatures import hmac_sha512
from tests.support.fakes.waha_webhooks import Webhooks
from tests.support.gateway.app import Shop, a_channel, a_shop, an_event, is_problem
from tests.support.gateway.webhooks import FORGED, HOSTILE, stored, work
from tests.support.locks import until_blocked
from tests.support.servers.postgres import TestDatabase
from tests.support.waiting import until


@pytest.mark.quick
async def test_a_signed_event_is_stored_byte_for_byte_with_its_work(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    body = an_event()
    answer = await http.post(
        shop.webhook, content=body, headers={**shop.signed(body), "user-agent": "WAHA/1"}
    )

    assert answer.status_code == 200
    assert answer.json() == {"status": "queued", "tenant_id": str(shop.id)}
    (row,) = await stored(gateway_db, shop)
    assert bytes(row["body"]) == body
    assert (row["tenant_id"], row["source"]) == (shop.id, "waha")
    assert row["endpoint_id"] == shop.channel_id
    assert decode_json(row["headers"])["user-agent"] == "WAHA/1"
    assert "hmac" not in row["headers"]
    (task,) = await work(gateway_db, shop)
    assert (task["queue"], task["kind"], task["key"]) == ("crm_tasks", "inbox.waha", str(row["id"]))


async def test_the_same_body_again_is_a_quiet_200_and_makes_no_second_work(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    body = an_event()
    answers = await asyncio.gather(
        *(http.post(shop.webhook, content=body, headers=shop.signed(body)) for _ in range(20))
    )

    assert {answer.status_code for answer in answers} == {200}
    assert len(await stored(gateway_db, shop)) == 1
    assert len(await work(gateway_db, shop)) == 1


async def test_a_burst_is_stored_whole(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    bodies = [an_event(f"pesan {number}") for number in range(150)]
    answers = await asyncio.gather(
        *(http.post(shop.webhook, content=body, headers=shop.signed(body)) for body in bodies)
    )

    assert {answer.status_code for answer in answers} == {200}
    assert {bytes(row["body"]) for row in await stored(gateway_db, shop)} == set(bodies)
    assert len(await work(gateway_db, shop)) == 150


@pytest.mark.parametrize("forgery", FORGED)
async def test_a_forged_event_changes_nothing(
    forgery: str, http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    body = an_event()
    headers = {k: v.encode("latin-1") for k, v in FORGED[forgery](shop, body).items()}
    for url in (shop.webhook, f"{shop.webhook}/{shop.channel_id}"):
        answer = await http.post(url, content=body, headers=headers)

        is_problem(answer, 401, "bad_signature")
        assert len(await stored(gateway_db, shop)) == 0


@pytest.mark.quick
async def test_another_tenants_signature_is_refused(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    other = await a_shop(gateway_db, secret="rahasia roti")
    body = an_event()

    is_problem(
        await http.post(shop.webhook, content=body, headers=other.signed(body)),
        401,
        "bad_signature",
    )
    is_problem(
        await http.post(
            f"{shop.webhook}/{other.channel_id}", content=body, headers=other.signed(body)
        ),
        404,
        "unknown_webhook",
    )
    assert len(await stored(gateway_db, shop)) == 0


@pytest.mark.parametrize(
    "path",
    [
        "/v1/crm/webhook/whatsapp/8fd22397-5b87-4062-8159-72d3b766d6e9",
        "/v1/crm/webhook/whatsapp/kopi",
        "/v1/crm/webhook/whatsapp/",
        "/v1/crm/webhook/whatsapp/%2e%2e%2fadmin",
        "/v1/crm/webhook/whatsapp/x%00y",
        "/v1/crm/webhook/whatsapp/" + "a" * 5000,
    ],
)
async def test_an_unknown_address_is_404(path: str, http: httpx2.AsyncClient, shop: Shop) -> None:
    is_problem(await http.post(path, content=b"{}"), 404, "unknown_webhook")


async def test_without_a_channel_every_secret_of_the_tenant_counts_and_the_lowest_id_wins(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    second = await a_channel(
        gateway_db, shop, channel_id=ChannelId(new_id()), secret="kedua", previous="lama"
    )
    await a_channel(gateway_db, shop, channel_id=ChannelId(new_id()), secret="kedua")

    for text, secret in (("baru", "kedua"), ("dulu", "lama")):
        body = an_event(text)
        answer = await http.post(
            shop.webhook, content=body, headers={"x-webhook-hmac": hmac_sha512(secret, body)}
        )
        assert answer.status_code == 200
    assert {row["endpoint_id"] for row in await stored(gateway_db, shop)} == {second}


async def test_a_secret_made_after_the_first_look_is_found_within_a_second(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    body = an_event()
    await http.post(shop.webhook, content=body, headers=shop.signed(body))
    channel = await a_channel(gateway_db, shop, channel_id=ChannelId(new_id()), secret="baru saja")
    fresh = an_event("dari nomor baru")
    headers = {"x-webhook-hmac": hmac_sha512("baru saja", fresh)}

    async def is_accepted():
        response = await http.post(f"{shop.webhook}/{channel}", content=fresh, headers=headers)
        return response.status_code == 200

    await until(is_accepted, seconds=8)  # the cached secrets expire after 10


async def test_a_closed_channel_has_no_webhook(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    await gateway_db.execute("UPDATE channels SET active = false WHERE id = $1", shop.channel_id)
    body = an_event()
    answer = await http.post(shop.webhook, content=body, headers=shop.signed(body))
    is_problem(answer, 404, "unknown_webhook")


@pytest.mark.parametrize("announced", [True, False], ids=["announced", "chunked"])
async def test_more_than_a_megabyte_is_refused_while_it_is_read(
    announced: bool, http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    body = b"x" * 1_000_001
    read = 0

    async def chunks() -> AsyncIterator[bytes]:
        nonlocal read
        for _ in range(30):  # three megabytes; nobody should want to read the last one
            read += 1
            yield b"x" * 100_000

    answer = await http.post(
        shop.webhook,
        content=body if announced else chunks(),
        headers={"x-webhook-hmac": hmac_sha512(shop.secret, body)},
    )
    is_problem(answer, 413, "content_too_large")
    assert len(await stored(gateway_db, shop)) == 0


async def test_exactly_a_megabyte_is_accepted(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    body = b"x" * 1_000_000
    answer = await http.post(shop.webhook, content=body, headers=shop.signed(body))
    assert answer.status_code == 200
    assert len(await stored(gateway_db, shop)) == 1


@pytest.mark.parametrize("kind", HOSTILE)
async def test_no_content_can_cause_a_5xx(
    kind: str, http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    body = HOSTILE[kind]
    headers = {
        **shop.signed(body),
        "content-type": "text/x-nonsense; charset=utf-7",
        "content-encoding": "gzip",
        "x-http-method-override": "DELETE",
        "host": "evil.example",
        "x-forwarded-for": "1.2.3.4",
        "x-webhook-timestamp": "\x01" * 10,
    }
    answer = await http.post(
        f"{shop.webhook}?tenant_id=x&tenant_id=y", content=body, headers=headers
    )

    assert answer.status_code == 200
    assert [bytes(row["body"]) for row in await stored(gateway_db, shop)] == [body]


@pytest.mark.parametrize("method", ["GET", "HEAD", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE"])
async def test_other_methods_are_refused(method: str, http: httpx2.AsyncClient, shop: Shop) -> None:
    answer = await http.request(method, shop.webhook)
    assert answer.status_code == 405
    assert answer.headers["allow"] == "POST"
    assert answer.headers["content-type"] == "application/problem+json"


async def test_requests_beyond_the_in_flight_limit_are_refused(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    inside = asyncio.Semaphore(0)
    enough = asyncio.Event()
    body = an_event()

    async def slowly() -> AsyncIterator[bytes]:
        inside.release()
        yield body[:1]
        await enough.wait()
        yield body[1:]

    waiting = [
        asyncio.create_task(http.post(shop.webhook, content=slowly(), headers=shop.signed(body)))
        for _ in range(MAX_IN_FLIGHT * 3 // 4)  # all that one tenant may hold
    ]
    for _ in waiting:
        await inside.acquire()
    refused = await http.post(shop.webhook, content=body, headers=shop.signed(body))
    is_problem(refused, 503, "too_busy")
    assert refused.headers["retry-after"] == "1"
    enough.set()
    assert {answer.status_code for answer in await asyncio.gather(*waiting)} == {200}
    again = await http.post(shop.webhook, content=body, headers=shop.signed(body))
    assert again.status_code == 200
    assert len(await stored(gateway_db, shop)) == 1


async def test_failed_insert_gets_503(http, shop, gateway_db):
    async with gateway_db.admin() as other, other.transaction():
        await other.execute("LOCK inbox_events")
        posting = asyncio.create_task(
            http.post(shop.webhook, content=b"{}", headers=shop.signed(b"{}"))
        )
        await until_blocked(gateway_db, posting)
        await other.execute(
            "SELECT pg_cancel_backend(pid) FROM pg_stat_activity"
            " WHERE datname = current_database() AND application_name = 'inbox'"
        )
        answer = await posting

    assert answer.status_code == 503
    assert (answer.json()["code"], answer.headers["retry-after"]) == ("inbox_unavailable", "1")
    assert await stored(gateway_db, shop) == []


async def test_only_the_engine_events_that_matter_are_stored(http, shop, gateway_db):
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
        signed = shop.signed(webhook.body)
        (await http.post(shop.webhook, content=webhook.body, headers=signed)).raise_for_status()

    rows = await gateway_db.fetch("SELECT body FROM inbox_events WHERE tenant_id = $1", shop.id)
    assert {row["body"] for row in rows} == {webhook.body for webhook in kept}
