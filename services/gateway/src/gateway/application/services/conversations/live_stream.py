"""Live event stream that notifies clients of changes, so that they can reload.

A cache pub/sub topic wakes the stream, and polling every two seconds covers cache outages. No
database connection is held while waiting.
"""

import asyncio
from collections.abc import AsyncIterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any, Final
from uuid import UUID

from commerce_agent.application.ports.conversations.participants import shop_topic
from commerce_agent.domain.value_objects.tenants.role import Viewer
from gateway.application.ports.event_stream import EventStream, StreamCursor, StreamEvent
from gateway.application.services.conversations.presence import DRAFT, PRESENCE
from gateway.domain.entities.api_key import Caller, Scope
from shared.cache.port import Cache
from shared.kernel.errors import Unavailable
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.json_codec import decode_json

POLL_INTERVAL: Final = timedelta(seconds=2)
_ASSIGNED: Final = "conversation.assigned"
_SCOPES: Final = {
    "conversation": Scope.CONVERSATIONS_READ,
    "proposal": Scope.CONVERSATIONS_READ,
    "send": Scope.CONVERSATIONS_READ,
    "ticket": Scope.TICKETS_READ,
    "customer": Scope.CUSTOMERS_READ,
    "order": Scope.ORDERS_READ,
    "payment": Scope.ORDERS_READ,
    "return": Scope.ORDERS_READ,
    "product": Scope.PRODUCTS_READ,
    "channel": Scope.CHANNELS_READ,
    "job": Scope.JOBS_READ,
    "broadcast": Scope.BROADCASTS_READ,
}
"""Required scope by event name prefix. Other events need ``tenant:read``."""


@dataclass(frozen=True, slots=True)
class TransientEvent:
    """An event that is not stored: presence, or a change to the listener's own draft."""

    kind: str
    body: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class LiveStream:
    """The source of live event streams. They end when ``stopping`` is set at shutdown."""

    events: EventStream
    cache: Cache
    stopping: asyncio.Event
    poll: timedelta = POLL_INTERVAL

    async def stream_events(
        self,
        tenant_id: TenantId,
        caller: Caller,
        *,
        last_cursor: StreamCursor | None,
        lasting: timedelta,
    ) -> AsyncIterator[StreamCursor | StreamEvent | TransientEvent]:
        """Yield the starting cursor, then each event that the caller may read, for ``lasting``.

        The stream starts after ``last_cursor``, or else now. Transient events are interleaved and
        never replayed.
        """
        loop = asyncio.get_running_loop()
        deadline = loop.time() + lasting.total_seconds()
        async with self.cache.subscribe(shop_topic(tenant_id)) as subscription:
            cursor = last_cursor or await self.events.end(tenant_id)
            yield cursor
            while loop.time() < deadline and not self.stopping.is_set():
                events = await self._next(tenant_id, cursor, caller.viewer)
                for event in events:
                    cursor = event.place
                    shown = _redact(event) if event.hidden else event
                    if shown is not None and caller.may(required_scope(event.name)):
                        yield shown
                transient = None if events else _parse_transient(await subscription.next(self.poll))
                if transient is not None and await self._may_receive(tenant_id, caller, transient):
                    yield transient

    async def _may_receive(
        self, tenant_id: TenantId, caller: Caller, transient: TransientEvent
    ) -> bool:
        if not caller.may(Scope.CONVERSATIONS_READ):
            return False
        if transient.kind == DRAFT:
            return bool(transient.body["member_id"] == str(caller.member_id))
        conversation = ConversationId(UUID(transient.body["conversation_id"]))
        try:
            return await self.events.is_visible(tenant_id, conversation, caller.viewer)
        except Unavailable:
            return False

    async def _next(
        self, tenant_id: TenantId, cursor: StreamCursor, viewer: Viewer | None
    ) -> Sequence[StreamEvent]:
        try:
            return await self.events.after(tenant_id, cursor, viewer)
        except Unavailable:  # keep the stream open across a database restart
            return ()


def _parse_transient(message: bytes | None) -> TransientEvent | None:
    payload = decode_json(message) if message else {}
    if payload.get("type") not in (PRESENCE, DRAFT):
        return None
    return TransientEvent(payload.pop("type"), payload)


def _redact(hidden: StreamEvent) -> StreamEvent | None:
    """Reduce a hidden assignment event to its name, and drop other hidden events.

    The reassigned conversation may have been in the viewer's list, which must be reloaded.
    """
    return replace(hidden, body={}) if hidden.name == _ASSIGNED else None


def required_scope(event: str) -> Scope:
    """Return the scope needed to receive an event."""
    return _SCOPES.get(event.partition(".")[0], Scope.TENANT_READ)
