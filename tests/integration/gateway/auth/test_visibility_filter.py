"""No request of a restricted agent reads conversations without the visibility filter."""

import re
from collections import defaultdict

import pytest
from fastapi import FastAPI
from fastapi.routing import iter_route_contexts
from sqlalchemy import Engine, event

from gateway.interface.routes import api
from shared.kernel.ids import new_id
from shared.persistence.driver.prepared import Prepared
from shared.persistence.metadata import metadata
from tests.support.gateway.console import console_member
from tests.support.gateway.full_shop import a_full_shop, body_for

FILTER = "conversations.id IN (SELECT participants.conversation_id"
UNFILTERED = (
    # These only find what a filtered statement then checks.
    "SELECT sends.reply_id FROM sends",
    "SELECT follow_ups.conversation_id FROM follow_ups",
    "SELECT content->'file' AS file FROM messages",
    # The agent's own mentions.
    "AND participants.has_unread_mention = true",
    # Facts about the shop, a customer or an order, which every agent may read.
    "SELECT count(DISTINCT knowledge_questions.topic)",
    "AS test_order",
    "AS members_with_chats",  # the features that the shop uses
    "count_1 FROM (SELECT open_proofs.id",  # how many payments need attention
    "SELECT bool_and(channels.kind",
    "AS chat FROM customers",
    "SELECT bool_and(via.is_test",  # whether a customer is a test customer
    "conversations.customer_id = (SELECT orders.customer_id",  # whether the buyer has a chat
    "tickets.source_key = ",  # whether an order seems to be called off
    # The customer of a card that the agent decided on, and the chats that an undo locks.
    "WITH buyers (named, id) AS",
    "AND p.status = 'recorded_elsewhere' AND p.recorded_as IS NULL",
    # The next rank on a board.
    "INSERT INTO tickets",
)
"""A part of each statement that needs no filter."""
SKIPPED = (
    "GET /v1/stream",  # streams do not end
    "GET /console/stream",
    "GET /v1/jobs/{job_id}/events",
    "GET /simulator/api/tenants/{tenant}/customers/{address}/events",
    "DELETE /v1/sessions/current",  # these sign the agent out
    "POST /console/logout",
    "POST /v1/crm/tenants/{tenant_id}/conversations",  # this opens one that the agent sees
)


@pytest.fixture
def statements(monkeypatch):
    """Collect the SQL that this process runs."""
    collected = []
    arguments = Prepared.arguments

    def collect(connection, cursor, statement, *_):
        collected.append(statement)

    def collect_prepared(self, values):
        collected.append(self.sql)
        return arguments(self, values)

    monkeypatch.setattr(Prepared, "arguments", collect_prepared)
    event.listen(Engine, "before_cursor_execute", collect)
    yield collected
    event.remove(Engine, "before_cursor_execute", collect)


def requests():
    """List the application's routes, those that only read first."""
    app = FastAPI(openapi_url=None)
    api.include_routes(app)
    return sorted(
        (method != "GET", method, route.path)
        for route in iter_route_contexts(app.routes)
        for method in route.methods
        if f"{method} {route.path}" not in SKIPPED
    )


async def test_every_statement_about_conversations_has_the_filter(http, gateway_db, statements):
    """The only conversation is hidden, so what runs after a successful check never runs here."""
    shop, ids = await a_full_shop(gateway_db)
    await gateway_db.execute(
        "UPDATE tickets SET conversation_id = $2, customer_id = $3 WHERE tenant_id = $1",
        *(shop.id, ids["conversation_id"], ids["customer_id"]),
    )
    _, browser = await console_member(gateway_db, shop, "agent", sees="own")
    bearer = {"authorization": browser["cookie"].replace("session=", "Bearer ")}
    values = ids | {"tenant_id": str(shop.id)}
    hidden = [ids[name] for name in ("conversation_id", "ticket_id", "follow_up_id")]
    tables = [name for name, table in metadata.tables.items() if "conversation_id" in table.c]
    reads = re.compile(rf"\b(FROM|JOIN|UPDATE) ({'|'.join(['conversations', *tables])})\b")
    unfiltered = defaultdict(list)
    shown = []
    filtered = set()

    for has_body, method, path in requests():
        url = re.sub(r"\{(\w+).*?\}", lambda name: values.get(name[1], str(new_id())), path)
        statements.clear()
        answer = await http.request(
            method,
            url,
            headers=browser if path.startswith("/console") else bearer,
            json=body_for(path) if has_body else None,
        )
        for sql in filter(reads.search, statements):
            if FILTER in sql:
                filtered.add(path)
            else:
                sql = " ".join(sql.split())
                known = next((part for part in UNFILTERED if part in sql), sql)
                unfiltered[known].append(f"{method} {path}")
        if any(each in answer.text and each not in url for each in hidden):
            shown.append(f"{method} {path}")

    assert {sql: paths for sql, paths in unfiltered.items() if sql not in UNFILTERED} == {}
    assert shown == []
    assert unfiltered.keys() == set(UNFILTERED)
    assert len(filtered) > 50
    assert (await http.get("/v1/crm/tickets", headers=bearer)).status_code == 200, "still signed in"
