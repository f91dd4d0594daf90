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
from shared.messaging.port import Postpone, Queue
from shared.persistence.unit_of_work import Transaction
from tests.support.audit.auditor import Auditor
from tests.support.fakes.receiver import Reply, verified
from tests.support.gateway.app import a_key, is_problem, running
from tests.support.gateway.callbacks import Office, open_office, platform
from tests.support.servers.postgres import TestDatabase

ENDPOINTS = "/v1/crm/webhook-endpoints"
PAGE = Path(__file__).parents[4] / "docs" / "webhooks.md"


@pytest_asyncio.fixture(loop_scope="session")
async def office(test_database: TestDatabase) -> AsyncIterator[Office]:
    async with open_office(test_database, "127.0.0.1") as opened:
        opened.key = await a_key(test_database, opened.shop)
        yield opened
        found = await Auditor(test_database).violations(settled=False)
        assert [each for each in found if each.rule.startswith(("callback-", "event-"))] == []


async def an_endpoint(office: Office, *events: str, **more: Any) -> Any:
    body = {"url": office.receiver.url, "events": list(events or ["*"])} | more
    return await office.post(ENDPOINTS, 201, **body)


async def tell(office: Office) -> list[str]:
    """Find what is new and do all that is due; what became of each piece of work."""
    await office.container.sweeper.tell_of_news()
    outcomes = []
    while claims := await office.work.queue.claim(Queue.CRM_TASKS, 10, wait=timedelta(0)):
        for claim in claims:
            try:
                await office.container.routes[claim.kind].handle(claim)
            except Postpone as postponed:
                await office.work.queue.release(claim, delay=postponed.delay)
                outcomes.append("postponed")
            else:
                outcomes.append("news" if claim.kind == DISPATCH_EVENTS else "told")
    return outcomes


async def a_ticket(office: Office, subject: str = "T") -> str:
    return str((await office.post("/v1/crm/tickets", 201, subject=subject))["id"])


async def test_an_endpoint_hears_of_what_it_asked_for_signed_and_once(office: Office) -> None:
    await a_ticket(office, "before it listened")
    endpoint = await an_endpoint(office, "ticket.*", "order.paid")
    ticket = await a_ticket(office)
    await office.post(f"/v1/crm/tenants/{office.shop.id}/customers", 201, name="Budi")

    assert await tell(office) == ["news", "told"]
    assert await tell(office) == []
    (got,) = office.receiver.got
    assert got.json["type"] == "ticket.opened"
    assert got.json["data"] == {
        "ticket_id": ticket,
        "actor": "Test Kit",
        "number": 2,
        "priority": "none",
    }
    assert verified(got, endpoint["secret"])
    (delivery,) = (await office.get(f"{ENDPOINTS}/{endpoint['id']}/deliveries"))["data"]
    assert got.message_id == delivery["id"]
    assert (delivery["state"], delivery["type"]) == ("delivered", "ticket.opened")
    shown = await office.get(f"{ENDPOINTS}/{endpoint['id']}")
    assert "secret" not in shown
    assert shown == {name: value for name, value in endpoint.items() if name != "secret"}


async def test_an_event_of_a_slow_transaction_is_told_too(office: Office) -> None:
    """It is older than what was committed, and told, before it."""
    await an_endpoint(office, "ticket.*")
    insert = (
        "INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)"
        " VALUES ($1, $2, 'ticket.opened', 1, $3, now())"
    )
    async with office.db.admin() as slow, slow.transaction():
        await slow.execute(insert, new_id(), office.shop.id, '{"number": 1}')
        await office.db.execute(insert, new_id(), office.shop.id, '{"number": 2}')
        assert await tell(office) == []
    assert await tell(office) == ["news", "told", "told"]
    assert sorted(got.json["data"]["number"] for got in office.receiver.got) == [1, 2]


async def test_crash_during_fan_out_makes_no_second_delivery(office: Office) -> None:
    endpoint = await an_endpoint(office)
    await a_ticket(office)
    await office.container.sweeper.tell_of_news()
    (claim,) = await office.work.queue.claim(Queue.CRM_TASKS, 10, wait=timedelta(0))
    await office.container.routes[DISPATCH_EVENTS].handle(claim)
    await office.container.sweeper.tell_of_news()
    await tell(office)
    page = await office.get(f"{ENDPOINTS}/{endpoint['id']}/deliveries")
    assert [each["type"] for each in page["data"]] == ["ticket.opened"]
    assert len(office.receiver.got) == 1


async def test_a_ping_and_a_replay_say_the_same_again(office: Office) -> None:
    endpoint = await an_endpoint(office, "order.paid")
    ping = await office.post(f"{ENDPOINTS}/{endpoint['id']}/ping", 202)
    await tell(office)
    await office.post(f"/v1/webhook-deliveries/{ping['id']}/replay", 202)
    await tell(office)
    first, second = office.receiver.got
    assert first.json["type"] == "webhook.ping"
    assert first.json["data"] == {"endpoint_id": endpoint["id"]}
    assert (first.message_id, first.body) == (second.message_id, second.body)


async def test_for_a_day_both_secrets_sign(office: Office) -> None:
    endpoint = await an_endpoint(office)
    path = f"{ENDPOINTS}/{endpoint['id']}"
    rotated = await office.post(f"{path}/rotate-secret", 200)
    assert rotated["secret"] != endpoint["secret"]
    await office.post(f"{path}/ping", 202)
    await tell(office)
    await office.later(86_401)
    await office.post(f"{path}/ping", 202)
    await tell(office)
    during, afterwards = office.receiver.got
    assert verified(during, endpoint["secret"])
    assert verified(during, rotated["secret"])
    assert verified(afterwards, rotated["secret"])
    assert not verified(afterwards, endpoint["secret"])


async def test_an_endpoint_in_trouble_is_left_alone_for_a_while(office: Office) -> None:
    endpoint = await an_endpoint(office)
    office.receiver.script(*[Reply(500)] * 5)
    for _ in range(6):
        await a_ticket(office)
    outcomes = await tell(office)
    assert outcomes[:7] == ["news", *["told"] * 5, "postponed"]
    assert set(outcomes[7:]) <= {"postponed"}  # on a slow machine the first are due again
    assert len(office.receiver.got) == 5
    shown = await office.get(f"{ENDPOINTS}/{endpoint['id']}")
    assert (shown["failures"], shown["rests_until"] is None) == (5, False)

    await office.later(120)
    await tell(office)
    shown = await office.get(f"{ENDPOINTS}/{endpoint['id']}")
    assert (shown["failures"], shown["rests_until"]) == (0, None)
    assert len({got.message_id for got in office.receiver.got}) == 6


async def test_one_that_takes_nothing_for_three_days_is_switched_off_and_staff_are_told(
    office: Office,
) -> None:
    endpoint = await an_endpoint(office, "ticket.opened")
    path = f"{ENDPOINTS}/{endpoint['id']}"
    began = (await office.get(path))["created_at"]
    office.receiver.script(*[Reply(500)] * 2)
    await a_ticket(office)
    await tell(office)
    await office.later(3 * 86_400 + 60)
    await a_ticket(office, "while it is away")
    await tell(office)

    shown = await office.get(path)
    assert (shown["active"], shown["stopped_because"]) == (False, "The receiver answered 500")
    (ticket,) = (await office.get("/v1/crm/tickets", search="webhook"))["data"]
    assert office.receiver.url in ticket["subject"]
    assert ticket["priority"] == "high"
    told = await office.db.fetchval(
        "SELECT count(*) FROM domain_events WHERE tenant_id = $1"
        " AND name = 'webhook_endpoint.stopped'",
        office.shop.id,
    )
    assert told == 1

    await office.later(4 * 86_400)
    await tell(office)
    assert len(office.receiver.got) == 2
    assert (await office.get(f"{path}/deliveries", state="pending"))["data"] == []
    answer = await office.http.patch(path, json={"active": True}, headers=office.key)
    assert (answer.json()["active"], answer.json()["stopped_because"]) == (True, None)
    # two tickets, and the one that tells of it
    assert await office.post(f"{path}/replay", 202, since=began) == {"replayed": 3}
    await tell(office)
    assert len({got.json["data"]["ticket_id"] for got in office.receiver.got[2:]}) == 3
    assert await office.post(f"{path}/replay", 202, since=began) == {"replayed": 0}


async def test_response_410_deactivates_the_endpoint(office: Office) -> None:
    endpoint = await an_endpoint(office)
    office.receiver.script(Reply(410))
    await a_ticket(office)
    await a_ticket(office)
    await tell(office)
    assert len(office.receiver.got) == 1
    assert not (await office.get(f"{ENDPOINTS}/{endpoint['id']}"))["active"]


@pytest.mark.parametrize(
    ("body", "code"),
    [
        ({"url": "https://example.com", "events": ["ticket.open"]}, "unknown_event"),
        ({"url": "ftp://example.com"}, "bad_webhook_url"),
        ({"url": "https://a:b@example.com"}, "bad_webhook_url"),
    ],
)
async def test_invalid_endpoint_is_refused(office: Office, body: dict[str, Any], code: str) -> None:
    is_problem(await office.http.post(ENDPOINTS, json=body, headers=office.key), 422, code)
    assert await office.get(ENDPOINTS) == []


async def test_an_address_that_is_not_public_is_never_called(test_database: TestDatabase) -> None:
    async with open_office(test_database) as office:
        office.key = await a_key(test_database, office.shop)
        body = {"url": office.receiver.url}
        assert "OUTBOUND_ALLOW_HOSTS" in (await office.post(ENDPOINTS, 422, **body))["detail"]

        # accepted while the operator still allowed the host
        async with running(platform(test_database, "127.0.0.1")) as earlier:
            endpoint = (await earlier.post(ENDPOINTS, json=body, headers=office.key)).json()
        changed = await office.http.patch(
            f"{ENDPOINTS}/{endpoint['id']}", json=body, headers=office.key
        )
        is_problem(changed, 422, "bad_webhook_url")
        await office.post(f"{ENDPOINTS}/{endpoint['id']}/ping", 202)
        await tell(office)
        (delivery,) = (await office.get(f"{ENDPOINTS}/{endpoint['id']}/deliveries"))["data"]
        assert (delivery["state"], delivery["last_status"]) == ("failed", None)
        assert office.receiver.got == []


async def test_documented_example_verifies_signatures(office: Office) -> None:
    found = re.search(r"```python\n(.*?)```", PAGE.read_text(), re.DOTALL)
    assert found is not None
    example: dict[str, Any] = {}
    exec(found[1], example)
    endpoint = await an_endpoint(office)
    await office.post(f"{ENDPOINTS}/{endpoint['id']}/ping", 202)
    await tell(office)
    (got,) = office.receiver.got
    assert example["verify_signature"](got.headers, got.body, endpoint["secret"])
    assert not example["verify_signature"](got.headers, got.body + b" ", endpoint["secret"])
    old = {**got.headers, "webhook-timestamp": "1790000000"}
    assert not example["verify_signature"](old, got.body, endpoint["secret"])


async def test_an_endpoint_that_is_forgotten_takes_its_log_with_it(office: Office) -> None:
    endpoint = await an_endpoint(office)
    await a_ticket(office)
    await office.container.sweeper.tell_of_news()
    path = f"{ENDPOINTS}/{endpoint['id']}"
    assert (await office.http.delete(path, headers=office.key)).status_code == 204
    await tell(office)
    assert office.receiver.got == []
    async with Transaction(office.work.database, office.shop.id) as tx:
        left = await tx.connection.exec_driver_sql("SELECT count(*) FROM webhook_deliveries")
        assert left.scalar_one() == 0
    is_problem(await office.http.get(path, headers=office.key), 404, "webhook_endpoint_not_found")
