"""The live stream: every event once, in order, and only to whom it concerns."""

import asyncio
from collections.abc import AsyncIterator
from datetime import timedelta
from functools import partial
from typing import Any

import httpx2
import pytest

from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.domain.entities.ticket import TicketDraft
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.application.ports.event_stream import StreamCursor, StreamEvent
from gateway.application.services.conversations.live_stream import LiveStream
from gateway.domain.entities.api_key import Caller, Scope
from gateway.infrastructure.persistence.event_stream import SqlEventStream
from shared.cache.memory import MemoryCache
from shared.kernel.ids import TenantId, new_id
from shared.persistence.database import Database
from tests.support import rows
from tests.support.gateway.app import Shop, a_key, is_problem
from tests.support.servers.postgres import TestDatabase

SOON = timedelta(milliseconds=20)


def a_caller(tenant: TenantId, *scopes: Scope) -> Caller:
    return Caller(
        key_id=new_id(), name="T", tenant_id=tenant, tenant_slug="t", scopes=frozenset(scopes)
    )


class Listener:
    def __init__(self, database: Database, tenant: TenantId, *scopes: Scope) -> None:
        self.live = LiveStream(SqlEventStream(database), MemoryCache(), asyncio.Event(), SOON)
        self.caller = a_caller(tenant, *scopes)
        self.tenant = tenant

    def listen(self, seen: StreamCursor | None = None) -> AsyncIterator[Any]:
        return self.live.stream_events(
            self.tenant, self.caller, last_cursor=seen, lasting=timedelta(minutes=1)
        )


async def opened(database: Database, tenant: TenantId) -> None:
    tickets = TicketService(partial(SqlUnitOfWork, database))
    await tickets.open(tenant, TicketDraft(subject="T"), actor="Ani")


@pytest.mark.quick
async def test_stream_delivers_each_event_once_and_resumes_from_a_cursor(
    database: Database, test_database: TestDatabase
) -> None:
    tenant = await rows.a_tenant(test_database)
    other = await rows.a_tenant(test_database)
    await opened(database, tenant)
    listener = Listener(database, tenant, Scope.ALL)
    stream = listener.listen()
    begins = await anext(stream)
    await opened(database, other)
    await opened(database, tenant)
    first = await anext(stream)
    assert isinstance(first, StreamEvent)
    assert (first.name, first.body["number"]) == ("ticket.opened", 2)

    await opened(database, tenant)
    again = listener.listen(StreamCursor.read(str(begins)))
    assert await anext(again) == begins
    assert [(await anext(again)).body["number"] for _ in range(2)] == [2, 3]


async def test_a_transaction_that_commits_late_is_not_passed_over(
    database: Database, test_database: TestDatabase
) -> None:
    """Its events are older by id than what was committed before it."""
    tenant = await rows.a_tenant(test_database)
    stream = Listener(database, tenant, Scope.ALL).listen()
    await anext(stream)
    insert = (
        "INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)"
        " VALUES ($1, $2, 'ticket.opened', 1, $3, now())"
    )
    async with test_database.admin() as slow, slow.transaction():
        await slow.execute(insert, new_id(), tenant, '{"number": 1}')
        await test_database.execute(insert, new_id(), tenant, '{"number": 2}')
        early = asyncio.ensure_future(anext(stream))
        done, _ = await asyncio.wait([early], timeout=0.2)
        assert not done
    assert [(await early).body["number"], (await anext(stream)).body["number"]] == [1, 2]


async def test_a_key_hears_of_what_it_may_read(
    database: Database, test_database: TestDatabase
) -> None:
    tenant = await rows.a_tenant(test_database)
    stream = Listener(database, tenant, Scope.ORDERS_READ).listen()
    await anext(stream)
    await opened(database, tenant)
    await test_database.execute(
        "INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)"
        " VALUES ($1, $2, 'order.paid', 1, '{}', now())",
        new_id(),
        tenant,
    )
    assert (await anext(stream)).name == "order.paid"


async def test_invalid_cursor_gets_422(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    key = await a_key(gateway_db, shop)
    for place in ["x", "1-x", "99999999999999999999-" + "0" * 32]:
        answer = await http.get("/v1/stream", headers=key | {"last-event-id": place})
        is_problem(answer, 422, "bad_cursor")
        is_problem(await http.get("/v1/stream"), 401, "unauthorized")
