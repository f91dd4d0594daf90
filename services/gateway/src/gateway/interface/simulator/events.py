"""Server-sent events for a simulated chat.

An event only says that something changed, and the page then reloads the chat. A lost event
therefore causes only a short delay, and polling covers a cache outage.
"""

import asyncio
from collections.abc import AsyncIterator
from datetime import timedelta

from fastapi import APIRouter, Request
from fastapi.sse import EventSourceResponse, ServerSentEvent

from gateway.application.ports.simulated_phone import SimulatedPhones, SimulatedShop
from gateway.crm.dependencies import get_container
from gateway.interface.errors import errors
from gateway.interface.simulator.access import Shop
from gateway.wiring.container import Container
from shared.cache.port import SubscriptionBuffer
from shared.kernel.errors import Unavailable
from shared.kernel.json_codec import decode_json, encode_json

router = APIRouter(tags=["simulator"])

CHANGED = encode_json({"type": "changed"})
_POLL_INTERVAL = timedelta(seconds=2)
_MAX_STREAM_DURATION = timedelta(minutes=10)


def topic(shop: SimulatedShop, address: str) -> str:
    """Return the pub/sub topic on which the messenger and the simulator announce chat changes."""
    return f"chat:{shop.tenant_id}:{shop.channel_id}:{address}"


@router.get(
    "/simulator/api/tenants/{tenant}/customers/{address}/events",
    response_class=EventSourceResponse,
    responses=errors(401, 404),
)
async def stream_chat_events(
    request: Request, shop: Shop, address: str
) -> AsyncIterator[ServerSentEvent]:
    """Stream a simulated chat's changes as server-sent events.

    `changed` means that the chat should be fetched again. `typing` carries `{"on": true}` or
    `{"on": false}`. The stream ends after ten minutes.
    """
    async for event in chat_changes(
        get_container(request), shop, address, lasting=_MAX_STREAM_DURATION
    ):
        yield event


async def chat_changes(
    container: Container, shop: SimulatedShop, address: str, *, lasting: timedelta
) -> AsyncIterator[ServerSentEvent]:
    """Yield the chat's events for ``lasting``, or until the process shuts down."""
    loop = asyncio.get_running_loop()
    ends = loop.time() + lasting.total_seconds()
    phones = container.simulator.phones
    async with container.cache.subscribe(topic(shop, address)) as subscription:
        version = await _chat_version(phones, shop, address, "")
        yield _changed()
        while loop.time() < ends and not container.stopping.is_set():
            event = await _next_event(subscription)
            if event is not None and event.event == "typing":
                yield event
                continue
            current = await _chat_version(phones, shop, address, version)
            if event is not None or current != version:
                yield _changed()
            version = current


async def _next_event(subscription: SubscriptionBuffer) -> ServerSentEvent | None:
    """Return the next published event, or ``None`` after the poll interval."""
    payload = await subscription.next(_POLL_INTERVAL)
    if payload is None:
        return None
    message = decode_json(payload)
    if message.get("type") == "typing":
        return ServerSentEvent(event="typing", data={"on": bool(message.get("on"))})
    return _changed()


def _changed() -> ServerSentEvent:
    return ServerSentEvent(event="changed", data={})


async def _chat_version(
    phones: SimulatedPhones, shop: SimulatedShop, address: str, known: str
) -> str:
    try:
        return await phones.stamp(shop, address)
    except Unavailable:  # streams survive a database restart
        return known
