"""Agents see all conversations, their team's or their own; what they do not see does not exist for
them, by whatever way they ask."""

from collections.abc import Sequence
from typing import Any
from uuid import UUID

import httpx2
import pytest
import pytest_asyncio

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.role import Viewer, Visibility
from gateway.application.ports.event_stream import StreamCursor
from gateway.infrastructure.persistence.event_stream import SqlEventStream
from shared.kernel.ids import new_id
from shared.kernel.json_codec import encode_json
from shared.persistence.database import open_database
from tests.support.gateway.app import Shop, a_member, is_problem
from tests.support.gateway.full_shop import a_full_shop, body_for, digest, operations
from tests.support.servers.postgres import TestDatabase

FullShop = tuple[Shop, dict[str, str]]


@pytest_asyncio.fixture(loop_scope="session")
async def full(gateway_db: TestDatabase) -> FullShop:
    """A shop whose only conversation is Budi's, of the team "toko"; a ticket belongs to it."""
    shop, ids = await a_full_shop(gateway_db)
    budi, _ = await a_member(gateway_db, shop, name="Budi", team="toko")
    await gateway_db.execute(
        "UPDATE conversations SET assignee = $2 WHERE tenant_id = $1", shop.id, budi
    )
    await gateway_db.execute(
        "UPDATE tickets SET conversation_id = $2 WHERE tenant_id = $1",
        *(shop.id, ids["conversation_id"]),
    )
    await gateway_db.execute(
        "INSERT INTO conversation_labels (tenant_id, id, conversation_id, label_id, applied_by,"
        " actor, batch_id) VALUES ($1, $2, $3, $4, 'person', 'Budi', $2)",
        *(shop.id, new_id(), ids["conversation_id"], ids["label_id"]),
    )
    return shop, ids


@pytest.mark.parametrize("sees", ["own", "team"])
async def test_no_operation_reaches_a_conversation_that_one_does_not_see(
    http: httpx2.AsyncClient, gateway_db: TestDatabase, full: FullShop, sees: str
) -> None:
    shop, ids = full
    _, stranger = await a_member(gateway_db, shop, sees=sees, team="gudang")
    before = await digest(gateway_db, shop)
    asked = 0
    for method, path, _ in await operations(http):
        if path.startswith("/simulator") or not (
            "{conversation_id}" in path or "{ticket_id}" in path
        ):
            continue
        url = path.format(tenant_id=shop.id, **ids)
        body = None if method == "GET" else body_for(path)
        answer = await http.request(method, url, headers=stranger, json=body)
        is_for_admins = path.endswith("/correction") or "/personal-chats/" in path
        refusal = 403 if is_for_admins else 404
        assert answer.status_code == refusal, (method, url, answer.text)
        assert "rahasia" not in answer.text
        asked += 1
    assert asked > 25
    assert await digest(gateway_db, shop) == before


async def test_hidden_conversation_is_left_out_of_lists_batches_and_bodies(
    http: httpx2.AsyncClient, gateway_db: TestDatabase, full: FullShop
) -> None:
    shop, ids = full
    _, stranger = await a_member(gateway_db, shop, sees="own")
    conversation = ids["conversation_id"]
    label = ids["label_id"]
    before = await digest(gateway_db, shop)
    crm = "/v1/crm"
    mine = f"/v1/crm/tenants/{shop.id}"

    for path in (
        f"{mine}/conversations",
        f"{mine}/conversations?search=rahasia",
        f"{mine}/conversations?label_id={label}",
        f"{crm}/tickets",
        f"{crm}/tickets?conversation_id={conversation}",
        f"{crm}/ticket-boards/{ids['board_id']}/tickets",
    ):
        answer = await http.get(path, headers=stranger)
        assert (answer.status_code, answer.json()["data"]) == (200, []), path
    (counted,) = (await http.get(f"{mine}/labels/with-counts", headers=stranger)).json()["data"]
    assert counted["conversations"] == 0

    batch = await gateway_db.fetchval(
        "SELECT batch_id FROM conversation_labels WHERE tenant_id = $1", shop.id
    )
    for path, body, told in (
        (f"{mine}/conversations/bulk", {"conversation_ids": [conversation]}, {"changed": []}),
        (
            f"{crm}/labels/batch/apply",
            {"conversation_ids": [conversation], "label_ids": [label]},
            {"applied": []},
        ),
        (f"{crm}/labels/batch/undo", {"batch_id": str(batch)}, {"removed": []}),
    ):
        answer = await http.post(path, json=body, headers=stranger)
        assert answer.status_code == 200, answer.text
        assert told.items() <= answer.json().items()
    other = new_id()
    await gateway_db.execute(
        "INSERT INTO customers (tenant_id, id, name) VALUES ($1, $2, 'D')", shop.id, other
    )
    before = await digest(gateway_db, shop)
    for path, body in (
        ("/v1/whatsapp/send", {"conversation_id": conversation, "text": "x"}),
        (f"{crm}/tickets", {"subject": "x", "conversation_id": conversation}),
        (
            f"{crm}/ticket-templates/{ids['template_id']}/apply",
            {"conversation_id": conversation},
        ),
        (f"{mine}/quick-replies/expand", {"text": "x", "conversation_id": conversation}),
        (f"{mine}/customers/{other}/merge", {"customer_id": ids["customer_id"]}),
    ):
        answer = await http.post(path, json=body, headers=stranger)
        assert answer.status_code == 404, (path, answer.text)
    assert await digest(gateway_db, shop) == before


@pytest.mark.parametrize(
    ("sees", "team", "seen"),
    [
        ("all", "gudang", {"mine", "mate's", "team's", "others'", "nobody's", "joined"}),
        ("team", "gudang", {"mine", "mate's", "team's", "nobody's", "joined"}),
        ("team", "", {"mine", "nobody's", "joined"}),
        ("own", "gudang", {"mine", "joined"}),
    ],
)
async def test_an_agent_sees_what_their_membership_says(
    http: httpx2.AsyncClient,
    gateway_db: TestDatabase,
    shop: Shop,
    sees: str,
    team: str,
    seen: set[str],
) -> None:
    me, key = await a_member(gateway_db, shop, sees=sees, team=team)
    mate, _ = await a_member(gateway_db, shop, name="Mate", team="gudang")
    other, _ = await a_member(gateway_db, shop, name="Other", team="toko")
    ids = {
        name: await _a_conversation(gateway_db, shop, name, assignee, of)
        for name, assignee, of in (
            ("mine", me, ""),
            ("mate's", mate, ""),
            ("team's", other, "gudang"),
            ("others'", other, "toko"),
            ("nobody's", None, ""),
            ("joined", other, "toko"),
        )
    }
    await gateway_db.execute(
        "INSERT INTO participants (tenant_id, conversation_id, member_id, added_by)"
        " VALUES ($1, $2, $3, 'Other')",
        *(shop.id, ids["joined"], me),
    )
    path = f"/v1/crm/tenants/{shop.id}/conversations"
    listed = (await http.get(path, headers=key)).json()["data"]
    assert {row["customer_name"] for row in listed} == seen
    for name, conversation in ids.items():
        answer = await http.get(f"{path}/{conversation}", headers=key)
        assert answer.status_code == (200 if name in seen else 404), name


async def test_owners_and_admins_see_all_whatever_is_written_of_them(
    http: httpx2.AsyncClient, gateway_db: TestDatabase, full: FullShop
) -> None:
    shop, ids = full
    for role in ["owner", "admin"]:
        _, key = await a_member(gateway_db, shop, role, sees="own")
        path = f"/v1/crm/tenants/{shop.id}/conversations/{ids['conversation_id']}"
        assert (await http.get(path, headers=key)).status_code == 200, role


async def test_reassigning_returns_the_conversation_and_then_hides_it(
    http: httpx2.AsyncClient, gateway_db: TestDatabase, shop: Shop
) -> None:
    me, key = await a_member(gateway_db, shop, sees="own")
    mate, _ = await a_member(gateway_db, shop, name="Mate")
    conversation = await _a_conversation(gateway_db, shop, "C", me, "")
    path = f"/v1/crm/tenants/{shop.id}/conversations/{conversation}"
    given = await http.patch(path, json={"assignee": str(mate)}, headers=key)
    assert (given.status_code, given.json()["assignee_name"]) == (200, "Mate")
    is_problem(await http.get(path, headers=key), 404, "conversation_not_found")


async def test_ticket_assignee_and_mentioned_member_gain_access(
    http: httpx2.AsyncClient, gateway_db: TestDatabase, full: FullShop
) -> None:
    shop, ids = full
    _, owner = await a_member(gateway_db, shop, "owner", name="Rini")
    path = f"/v1/crm/tenants/{shop.id}/conversations/{ids['conversation_id']}"
    sari, hers = await a_member(gateway_db, shop, name="Sari", sees="own")
    _, his = await a_member(gateway_db, shop, name="Tono", sees="own")
    ticket = f"/v1/crm/tickets/{ids['ticket_id']}"
    assert (await http.get(ticket, headers=hers)).status_code == 404

    body = {"assignee": str(sari)}
    assert (await http.post(f"{ticket}/assign", json=body, headers=owner)).status_code == 200
    note = {"text": "@Tono, do you know him?"}
    assert (await http.post(f"{path}/notes", json=note, headers=owner)).status_code == 201
    for key in (hers, his):
        assert (await http.get(path, headers=key)).status_code == 200
        assert (await http.get(ticket, headers=key)).status_code == 200
    listed = (await http.get(f"{path}/participants", headers=owner)).json()
    assert [(each["name"], each["added_by"]) for each in listed] == [
        ("Sari", "Rini"),
        ("Tono", "Rini"),
    ]


async def test_sender_of_a_first_message_is_assigned_and_other_agents_are_refused(
    http: httpx2.AsyncClient, gateway_db: TestDatabase, shop: Shop
) -> None:
    ani, hers = await a_member(gateway_db, shop, sees="own")
    _, his = await a_member(gateway_db, shop, name="Tono", sees="own")
    body = {"to": "+6281234567890", "text": "Pesanan siap"}
    sent = await http.post("/v1/whatsapp/send", json=body, headers=hers)
    assert sent.status_code == 202, sent.text
    path = f"/v1/crm/tenants/{shop.id}/conversations/{sent.json()['conversation_id']}"
    assert (await http.get(path, headers=hers)).json()["assignee"] == str(ani)

    before = await digest(gateway_db, shop)
    refused = await http.post("/v1/whatsapp/send", json=body, headers=his)
    is_problem(refused, 404, "conversation_not_found")
    assert await digest(gateway_db, shop) == before


async def test_the_stream_tells_nothing_of_what_one_does_not_see(
    gateway_db: TestDatabase, full: FullShop
) -> None:
    shop, ids = full
    me, _ = await a_member(gateway_db, shop, sees="own")
    mine = await _a_conversation(gateway_db, shop, "C", me, "")
    events: Sequence[tuple[str, dict[str, Any]]] = (
        ("conversation.moved", {"conversation_id": ids["conversation_id"]}),
        ("ticket.moved", {"ticket_id": ids["ticket_id"]}),
        ("conversation.moved", {"conversation_id": str(mine)}),
        ("order.paid", {"order_id": ids["order_id"]}),
    )
    for name, body in events:
        await gateway_db.execute(
            "INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)"
            " VALUES ($1, $2, $3, 1, $4, now())",
            *(new_id(), shop.id, name, encode_json(body).decode()),
        )
    viewer = Viewer(tenant_id=shop.id, id=UserId(me), team="", sees=Visibility.OWN)
    async with open_database(gateway_db.settings) as database:
        told = await SqlEventStream(database).after(shop.id, StreamCursor(0, UUID(int=0)), viewer)
    assert [(each.name, each.hidden) for each in told] == [
        ("conversation.moved", True),
        ("ticket.moved", True),
        ("conversation.moved", False),
        ("order.paid", False),
    ]


async def _a_conversation(
    database: TestDatabase, shop: Shop, name: str, assignee: UUID | None, team: str
) -> UUID:
    conversation = new_id()
    customer = new_id()
    await database.execute(
        "INSERT INTO customers (tenant_id, id, name) VALUES ($1, $2, $3)", shop.id, customer, name
    )
    await database.execute(
        "INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address, assignee,"
        " team) VALUES ($1, $2, $3, $4, '62811@c.us', $5, $6)",
        *(shop.id, conversation, shop.channel_id, customer, assignee, team),
    )
    return conversation
