"""Presence and drafts of staff in a conversation."""

import asyncio
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import UUID

import httpx2
import pytest

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.role import Viewer, Visibility
from gateway.application.ports.event_stream import StreamCursor
from gateway.application.services.conversations.live_stream import LiveStream, TransientEvent
from gateway.application.services.conversations.presence import Presence, PresenceActivity
from gateway.domain.entities.api_key import Caller, Scope
from gateway.infrastructure.persistence.event_stream import SqlEventStream
from shared.cache.memory import MemoryCache
from shared.kernel.ids import ConversationId, TenantId, new_id
from shared.persistence.database import open_database
from tests.support.gateway.app import Shop, a_key, a_member, is_problem
from tests.support.gateway.full_shop import a_full_shop
from tests.support.servers.postgres import TestDatabase


class Clock:
    def __init__(self) -> None:
        self.at = datetime(2026, 3, 1, tzinfo=UTC)

    def __call__(self) -> datetime:
        return self.at


async def test_presence_expires_after_thirty_seconds() -> None:
    clock = Clock()
    presence = Presence(MemoryCache(now=lambda: clock.at.timestamp()), clock)
    tenant = TenantId(new_id())
    conversation = ConversationId(new_id())
    ani = UserId(new_id())
    budi = UserId(new_id())
    await presence.note(tenant, conversation, budi, "Budi", PresenceActivity.VIEWING)
    clock.at += timedelta(seconds=20)
    there = await presence.note(tenant, conversation, ani, "Ani", PresenceActivity.TYPING)
    assert [(each.name, each.doing) for each in there] == [("Ani", "typing"), ("Budi", "viewing")]
    clock.at += timedelta(seconds=15)
    assert [each.name for each in await presence.at(tenant, conversation)] == ["Ani"]
    assert await presence.note(tenant, conversation, ani, "Ani", PresenceActivity.GONE) == []
    assert await presence.at(tenant, ConversationId(new_id())) == []


async def test_presence_and_drafts_over_rest(
    http: httpx2.AsyncClient, gateway_db: TestDatabase
) -> None:
    shop, ids = await a_full_shop(gateway_db)
    _, ani = await a_member(gateway_db, shop, name="Ani")
    _, budi = await a_member(gateway_db, shop, name="Budi")
    path = f"/v1/crm/tenants/{shop.id}/conversations/{ids['conversation_id']}"

    answer = await http.put(f"{path}/presence", json={"doing": "typing"}, headers=ani)
    assert [(each["name"], each["doing"]) for each in answer.json()] == [("Ani", "typing")]
    seen = await http.get(f"{path}/presence", headers=budi)
    assert seen.json() == answer.json()

    kept = await http.put(f"{path}/draft", json={"text": "Halo Kak"}, headers=ani)
    assert kept.status_code == 204
    assert (await http.get(f"{path}/draft", headers=ani)).json()["text"] == "Halo Kak"
    assert (await http.get(f"{path}/draft", headers=budi)).json() == {
        "text": "",
        "updated_at": None,
    }
    sent = await http.post(f"{path}/messages", json={"text": "Halo Kak"}, headers=ani)
    assert sent.status_code == 202
    assert (await http.get(f"{path}/draft", headers=ani)).json()["text"] == ""

    key = await a_key(gateway_db, shop)
    for method, what, body in (
        ("GET", "draft", None),
        ("PUT", "draft", {"text": "x"}),
        ("PUT", "presence", {}),
    ):
        refused = await http.request(method, f"{path}/{what}", json=body, headers=key)
        is_problem(refused, 403, "members_only")


async def test_a_member_signs_in_is_known_and_signs_out(
    http: httpx2.AsyncClient, gateway_db: TestDatabase, shop: Shop
) -> None:
    key = await a_key(gateway_db, shop)
    person = {"email": f"sari@{shop.slug}.example", "name": "Sari", "password": "kopi susu gula"}
    members = f"/v1/crm/tenants/{shop.id}/members"
    assert (await http.post(members, json=person, headers=key)).status_code == 201
    login = {"email": person["email"], "password": "kopi susu gula", "tenant": shop.slug}
    wrong = await http.post("/v1/sessions", json=login | {"password": "x"})
    is_problem(wrong, 401, "wrong_login")
    session = (await http.post("/v1/sessions", json=login)).json()
    assert (session["name"], session["role"], session["sees"]) == ("Sari", "agent", "all")

    hers = {"authorization": f"Bearer {session['token']}"}
    known = (await http.get("/v1/sessions/current", headers=hers)).json()
    assert known == {name: value for name, value in session.items() if name != "token"}
    is_problem(
        await http.get(members.replace("members", "dead-letters"), headers=hers),
        403,
        "scope_missing",
    )
    assert (await http.delete("/v1/sessions/current", headers=hers)).status_code == 204
    is_problem(await http.get("/v1/sessions/current", headers=hers), 401, "unauthorized")

    far = {"host": "shop.example"}
    is_problem(await http.post("/v1/sessions", json=login, headers=far), 403, "tls_needed")


@pytest.mark.parametrize("sees", [True, False])
async def test_the_stream_tells_who_is_there_to_those_who_see_the_conversation(
    gateway_db: TestDatabase, sees: bool
) -> None:
    shop, ids = await a_full_shop(gateway_db)
    me, _ = await a_member(gateway_db, shop, sees="own")
    if sees:
        await gateway_db.execute(
            "UPDATE conversations SET assignee = $2 WHERE tenant_id = $1", shop.id, me
        )
    cache = MemoryCache()
    conversation = ConversationId(UUID(ids["conversation_id"]))
    presence = Presence(cache, Clock())
    caller = Caller(
        key_id=me,
        name="Ani",
        tenant_id=shop.id,
        tenant_slug=shop.slug,
        scopes=frozenset({Scope.CONVERSATIONS_READ}),
        member_id=UserId(me),
        viewer=Viewer(tenant_id=shop.id, id=UserId(me), team="", sees=Visibility.OWN),
    )
    async with open_database(gateway_db.settings) as database:
        live = LiveStream(
            SqlEventStream(database), cache, asyncio.Event(), timedelta(milliseconds=20)
        )
        news: AsyncIterator[Any] = live.stream_events(
            shop.id, caller, last_cursor=None, lasting=timedelta(minutes=1)
        )
        assert isinstance(await anext(news), StreamCursor)
        await presence.note(
            shop.id, conversation, UserId(new_id()), "Budi", PresenceActivity.TYPING
        )
        await presence.notify_draft_saved(
            shop.id, conversation, UserId(new_id())
        )  # somebody else's
        await presence.notify_draft_saved(shop.id, conversation, UserId(me))
        first = await anext(news)
        assert isinstance(first, TransientEvent)
        if sees:
            assert first.kind == "presence"
            assert [each["name"] for each in first.body["people"]] == ["Budi"]
            first = await anext(news)
        assert (first.kind, first.body["conversation_id"]) == ("draft", str(conversation))
