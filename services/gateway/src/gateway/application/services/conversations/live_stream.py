"""Telling whoever looks that something has changed, so that they read it again.

The cache's topic wakes the stream, and a look every two seconds makes up for a cache that is away.
Nothing of the database is held while waiting.
"""

import asyncio
from collections.abc import AsyncIterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any, Final
from uuid import UUID

import orjson

from commerce_agent.application.ports.change_notifier import shop_topic
from commerce_agent.domain.value_objects.role import Viewer
from gateway.application.ports.event_stream import EventStream, StreamCursor, StreamEvent
from gateway.application.services.conversations.presence import DRAFT, PRESENCE
from gateway.domain.entities.api_key import Caller, Scope
from shared.cache.port import Cache
from shared.kernel.errors import Unavailable
from shared.kernel.ids import ConversationId, TenantId

POLL_INTERVAL: Final = timedelta(seconds=2)
_ASSIGNED: Final = "conversation.assigned"
_SCOPES: Final = {
    "conversation": Scope.CONVERSATIONS_READ,
    "send": Scope.CONVERSATIONS_READ,
    "ticket": Scope.TICKETS_READ,
    "customer": Scope.CUSTOMERS_READ,
    "order": Scope.ORDERS_READ,
    "payment": Scope.ORDERS_READ,
    "product": Scope.PRODUCTS_READ,
    "channel": Scope.CHANNELS_READ,
    "job": Scope.JOBS_READ,
}
"""By the first word of an event's name; whatever else there is belongs to the shop itself."""


@dataclass(frozen=True, slots=True)
class TransientEvent:
    """Who is at a conversation, or that the listener's own draft has changed on another screen."""

    kind: str
    body: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class LiveStream:
    """``stopping`` is set when the process ends: then the streams end too."""

    events: EventStream
    cache: Cache
    stopping: asyncio.Event
    poll: timedelta = POLL_INTERVAL

    async def news(
        self, tenant_id: TenantId, caller: Caller, *, seen: StreamCursor | None, lasting: timedelta
    ) -> AsyncIterator[StreamCursor | StreamEvent | TransientEvent]:
        """The place where it begins, then every event that the caller may read: from the one behind
        ``seen``, else from now on. What only the cache tells comes in between, and is not repeated.
        """
        loop = asyncio.get_running_loop()
        ends = loop.time() + lasting.total_seconds()
        async with self.cache.subscribe(shop_topic(tenant_id)) as heard:
            place = seen or await self.events.end(tenant_id)
            yield place
            while loop.time() < ends and not self.stopping.is_set():
                told = await self._next(tenant_id, place, caller.viewer)
                for event in told:
                    place = event.place
                    shown = _without_a_trace(event) if event.hidden else event
                    if shown is not None and caller.may(required_scope(event.name)):
                        yield shown
                passing = None if told else _passing(await heard.next(self.poll))
                if passing is not None and await self._concerns(tenant_id, caller, passing):
                    yield passing

    async def _concerns(self, tenant_id: TenantId, caller: Caller, passing: TransientEvent) -> bool:
        if not caller.may(Scope.CONVERSATIONS_READ):
            return False
        if passing.kind == DRAFT:
            return bool(passing.body["member_id"] == str(caller.member_id))
        conversation = ConversationId(UUID(passing.body["conversation_id"]))
        try:
            return await self.events.is_seen(tenant_id, conversation, caller.viewer)
        except Unavailable:
            return False

    async def _next(
        self, tenant_id: TenantId, place: StreamCursor, viewer: Viewer | None
    ) -> Sequence[StreamEvent]:
        try:
            return await self.events.after(tenant_id, place, viewer)
        except Unavailable:  # the stream outlives the database's restart
            return ()


def _passing(message: bytes | None) -> TransientEvent | None:
    told = orjson.loads(message) if message else {}
    if told.get("type") not in (PRESENCE, DRAFT):
        return None
    return TransientEvent(told.pop("type"), told)


def _without_a_trace(hidden: StreamEvent) -> StreamEvent | None:
    """A conversation that was given to others may have stood in the viewer's list until now: that
    something was assigned is told, but not what."""
    return replace(hidden, body={}) if hidden.name == _ASSIGNED else None


def required_scope(event: str) -> Scope:
    """What a key needs to hear of this event."""
    return _SCOPES.get(event.partition(".")[0], Scope.TENANT_READ)
