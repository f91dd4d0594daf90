"""Webhook endpoints receive every event that they subscribed to, over real HTTP."""

import re
from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
import pytest_asyncio

from shared.jobs import DISPATCH_EVENTS
from shared.kernel.ids import new_id
from shared.kernel.tasks import Queue
from shared.messaging.port import Postpone
from shared.persistence.unit_of_work import Transaction
from tests.support.audit.auditor import Auditor
from tests.support.fakes.receiver import Reply, verified
from tests.support.gateway.app import a_key, is_problem, running
from tests.support.gateway.callbacks import CallbackEnv, open_callback_env, platform
from tests.support.servers.postgres import TestDatabase

ENDPOINTS = "/v1/crm/webhook-endpoints"
PAGE = Path(__file__).parents[4] / "docs" / "webhooks.md"


@pytest_asyncio.fixture(loop_scope="session")
async def callback_env(test_database: TestDatabase) -> AsyncIterator[CallbackEnv]:
    async with open_callback_env(test_database, "127.0.0.1") as opened:
        opened.key = await a_key(test_database, opened.shop)
        yield opened
        found = await Auditor(test_database).violations(settled=False)
        assert [each for each in found if each.rule.startswith(("callback-", "event-"))] == []


async def an_endpoint(callback_env: CallbackEnv, *events: str, **more: Any) -> Any:
    body = {"url": callback_env.receiver.url, "events": list(events or ["*"])} | more
    return await callback_env.post(ENDPOINTS, 201, **body)


async def tell(callback_env: CallbackEnv) -> list[str]:
    """Find what is new and do all that is due; what became of each piece of work."""
    await callback_env.container.sweeper.notify_of_new_events()
    outcomes = []
    while claims := await callback_env.work.queue.claim(Queue.CRM_TASKS, 10, wait=timedelta(0)):
        for claim in claims:
            try:
                await callback_env.container.routes[claim.kind].handle(claim)
            except Postpone as postponed:
                await callback_env.work.queue.release(claim, delay=postponed.delay)
                outcomes.append("postponed")
            else:
                outcomes.append("news" if claim.kind == DISPATCH_EVENTS else "told")
    return outcomes


async def a_ticket(callback_env: CallbackEnv, subject: str = "T") -> str:
    return str((await callback_env.post("/v1/crm/tickets", 201, subject=subject))["id"])


@pytest.mark.quick
async def test_an_endpoint_hears_of_what_it_asked_for_signed_and_once(
    callback_env: CallbackEnv,
) -> None:
    await a_ticket(callback_env, "before it listened")
    endpoint = await an_endpoint(callback_env, "ticket.*", "order.paid")
    ticket = await a_ticket(callback_env)
    await callback_env.post(f"/v1/crm/tenants/{callback_env.shop.id}/customers", 201, name="Budi")

    assert await tell(callback_env) == ["news", "told"]
    assert await tell(callback_env) == []
    (got,) = callback_env.receiver.got
    assert got.json["type"] == "ticket.opened"
    assert got.json["data"] == {
        "ticket_id": ticket,
        "actor": "Test Kit",
        "number": 2,
        "priority": "none",
    }
    assert verified(got, endpoint["secret"])
    (delivery,) = (await callback_env.get(f"{ENDPOINTS}/{endpoint['id']}/deliveries"))["data"]
    assert got.message_id == delivery["id"]
    assert (delivery["state"], delivery["type"]) == ("delivered", "ticket.opened")
    shown = await callback_env.get(f"{ENDPOINTS}/{endpoint['id']}")
    assert "secret" not in shown
    assert shown == {name: value for name, value in endpoint.items() if name != "secret"}


async def test_an_event_of_a_slow_transaction_is_told_too(callback_env: CallbackEnv) -> None:
    """It is older than what was committed, and told, before it."""
    await an_endpoint(callback_env, "ticket.*")
    insert = (
        "INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)"
        " VALUES ($1, $2, 'ticket.opened', 1, $3, now())"
    )
    async with callback_env.db.admin() as slow, slow.transaction():
        await slow.execute(insert, new_id(), callback_env.shop.id, '{"number": 1}')
        await callback_env.db.execute(insert, new_id(), callback_env.shop.id, '{"number": 2}')
        assert await tell(callback_env) == []
    assert await tell(callback_env) == ["news", "told", "told"]
    assert sorted(got.json["data"]["number"] for got in callback_env.receiver.got) == [1, 2]


async def test_crash_during_fan_out_makes_no_second_delivery(callback_env: CallbackEnv) -> None:
    endpoint = await an_endpoint(callback_env)
    await a_ticket(callback_env)
    await callback_env.container.sweeper.notify_of_new_events()
    (claim,) = await callback_env.work.queue.claim(Queue.CRM_TASKS, 10, wait=timedelta(0))
    await callback_env.container.routes[DISPATCH_EVENTS].handle(claim)
    await callback_env.container.sweeper.notify_of_new_events()
    await tell(callback_env)
    page = await callback_env.get(f"{ENDPOINTS}/{endpoint['id']}/deliveries")
    assert [each["type"] for each in page["data"]] == ["ticket.opened"]
    assert len(callback_env.receiver.got) == 1


async def test_a_ping_and_a_replay_say_the_same_again(callback_env: CallbackEnv) -> None:
    endpoint = await an_endpoint(callback_env, "order.paid")
    ping = await callback_env.post(f"{ENDPOINTS}/{endpoint['id']}/ping", 202)
    await tell(callback_env)
    await callback_env.post(f"/v1/webhook-deliveries/{ping['id']}/replay", 202)
    await tell(callback_env)
    first, second = callback_env.receiver.got
    assert first.json["type"] == "webhook.ping"
    assert first.json["data"] == {"endpoint_id": endpoint["id"]}
    assert (first.message_id, first.body) == (second.message_id, second.body)


async def test_for_a_day_both_secrets_sign(callback_env: CallbackEnv) -> None:
    endpoint = await an_endpoint(callback_env)
    path = f"{ENDPOINTS}/{endpoint['id']}"
    rotated = await callback_env.post(f"{path}/rotate-secret", 200)
    assert rotated["secret"] != endpoint["secret"]
    await callback_env.post(f"{path}/ping", 202)
    await tell(callback_env)
    await callback_env.later(86_401)
    await callback_env.post(f"{path}/ping", 202)
    await tell(callback_env)
    during, afterwards = callback_env.receiver.got
    assert verified(during, endpoint["secret"])
    assert verified(during, rotated["secret"])
    assert verified(afterwards, rotated["secret"])
    assert not verified(afterwards, endpoint["secret"])


async def test_an_endpoint_in_trouble_is_left_alone_for_a_while(callback_env: CallbackEnv) -> None:
    endpoint = await an_endpoint(callback_env)
    callback_env.receiver.script(*[Reply(500)] * 5)
    for _ in range(6):
        await a_ticket(callback_env)
    outcomes = await tell(callback_env)
    assert outcomes[:7] == ["news", *["told"] * 5, "postponed"]
    assert set(outcomes[7:]) <= {"postponed"}  # on a slow machine the first are due again
    assert len(callback_env.receiver.got) == 5
    shown = await callback_env.get(f"{ENDPOINTS}/{endpoint['id']}")
    assert (shown["failures"], shown["rests_until"] is None) == (5, False)

    await callback_env.later(120)
    await tell(callback_env)
    shown = await callback_env.get(f"{ENDPOINTS}/{endpoint['id']}")
    assert (shown["failures"], shown["rests_until"]) == (0, None)
    assert len({got.message_id for got in callback_env.receiver.got}) == 6


async def test_one_that_takes_nothing_for_three_days_is_switched_off_and_staff_are_told(
    callback_env: CallbackEnv,
) -> None:
    endpoint = await an_endpoint(callback_env, "ticket.opened")
    path = f"{ENDPOINTS}/{endpoint['id']}"
    began = (await callback_env.get(path))["created_at"]
    callback_env.receiver.script(*[Reply(500)] * 2)
    await a_ticket(callback_env)
    await tell(callback_env)
    await callback_env.later(3 * 86_400 + 60)
    await a_ticket(callback_env, "while it is away")
    await tell(callback_env)

    shown = await callback_env.get(path)
    assert (shown["active"], shown["stopped_because"]) == (False, "The receiver answered 500")
    (ticket,) = (await callback_env.get("/v1/crm/tickets", search="webhook"))["data"]
    assert callback_env.receiver.url in ticket["subject"]
    assert ticket["priority"] == "high"
    told = await callback_env.db.fetchval(
        "SELECT count(*) FROM domain_events WHERE tenant_id = $1"
        " AND name = 'webhook_endpoint.stopped'",
        callback_env.shop.id,
    )
    assert told == 1

    await callback_env.later(4 * 86_400)
    await tell(callback_env)
    assert len(callback_env.receiver.got) == 2
    assert (await callback_env.get(f"{path}/deliveries", state="pending"))["data"] == []
    answer = await callback_env.http.patch(path, json={"active": True}, headers=callback_env.key)
    assert (answer.json()["active"], answer.json()["stopped_because"]) == (True, None)
    # two tickets, and the one that tells of it
    assert await callback_env.post(f"{path}/replay", 202, since=began) == {"replayed": 3}
    await tell(callback_env)
    assert len({got.json["data"]["ticket_id"] for got in callback_env.receiver.got[2:]}) == 3
    assert await callback_env.post(f"{path}/replay", 202, since=began) == {"replayed": 0}


async def test_response_410_deactivates_the_endpoint(callback_env: CallbackEnv) -> None:
    endpoint = await an_endpoint(callback_env)
    callback_env.receiver.script(Reply(410))
    await a_ticket(callback_env)
    await a_ticket(callback_env)
    await tell(callback_env)
    assert len(callback_env.receiver.got) == 1
    assert not (await callback_env.get(f"{ENDPOINTS}/{endpoint['id']}"))["active"]


@pytest.mark.parametrize(
    ("body", "code"),
    [
        ({"url": "https://example.com", "events": ["ticket.open"]}, "unknown_event"),
        ({"url": "ftp://example.com"}, "bad_webhook_url"),
        ({"url": "https://a:b@example.com"}, "bad_webhook_url"),
    ],
)
async def test_invalid_endpoint_is_refused(
    callback_env: CallbackEnv, body: dict[str, Any], code: str
) -> None:
    is_problem(
        await callback_env.http.post(ENDPOINTS, json=body, headers=callback_env.key), 422, code
    )
    assert await callback_env.get(ENDPOINTS) == []


async def test_an_address_that_is_not_public_is_never_called(test_database: TestDatabase) -> None:
    async with open_callback_env(test_database) as callback_env:
        callback_env.key = await a_key(test_database, callback_env.shop)
        body = {"url": callback_env.receiver.url}
        assert "OUTBOUND_ALLOW_HOSTS" in (await callback_env.post(ENDPOINTS, 422, **body))["detail"]

        # accepted while the operator still allowed the host
        async with running(platform(test_database, "127.0.0.1")) as earlier:
            endpoint = (await earlier.post(ENDPOINTS, json=body, headers=callback_env.key)).json()
        changed = await callback_env.http.patch(
            f"{ENDPOINTS}/{endpoint['id']}", json=body, headers=callback_env.key
        )
        is_problem(changed, 422, "bad_webhook_url")
        await callback_env.post(f"{ENDPOINTS}/{endpoint['id']}/ping", 202)
        await tell(callback_env)
        (delivery,) = (await callback_env.get(f"{ENDPOINTS}/{endpoint['id']}/deliveries"))["data"]
        assert (delivery["state"], delivery["last_status"]) == ("failed", None)
        assert callback_env.receiver.got == []


async def test_documented_example_verifies_signatures(callback_env: CallbackEnv) -> None:
    found = re.search(r"```python\n(.*?)```", PAGE.read_text(), re.DOTALL)
    assert found is not None
    example: dict[str, Any] = {}
    exec(found[1], example)
    endpoint = await an_endpoint(callback_env)
    await callback_env.post(f"{ENDPOINTS}/{endpoint['id']}/ping", 202)
    await tell(callback_env)
    (got,) = callback_env.receiver.got
    assert example["verify_signature"](got.headers, got.body, endpoint["secret"])
    assert not example["verify_signature"](got.headers, got.body + b" ", endpoint["secret"])
    old = {**got.headers, "webhook-timestamp": "1790000000"}
    assert not example["verify_signature"](old, got.body, endpoint["secret"])


async def test_an_endpoint_that_is_forgotten_takes_its_log_with_it(
    callback_env: CallbackEnv,
) -> None:
    endpoint = await an_endpoint(callback_env)
    await a_ticket(callback_env)
    await callback_env.container.sweeper.notify_of_new_events()
    path = f"{ENDPOINTS}/{endpoint['id']}"
    assert (await callback_env.http.delete(path, headers=callback_env.key)).status_code == 204
    await tell(callback_env)
    assert callback_env.receiver.got == []
    async with Transaction(callback_env.work.database, callback_env.shop.id) as tx:
        left = await tx.connection.exec_driver_sql("SELECT count(*) FROM webhook_deliveries")
        assert left.scalar_one() == 0
    is_problem(
        await callback_env.http.get(path, headers=callback_env.key),
        404,
        "webhook_endpoint_not_found",
    )
