"""A shop as it changes: server-sent events."""

from collections.abc import AsyncIterator
from datetime import timedelta
from typing import Annotated, Final

from fastapi import APIRouter, Depends, Header
from fastapi.sse import EventSourceResponse, ServerSentEvent

from commerce_agent.application.queries.page import BadCursor
from gateway.application.ports.event_stream import StreamCursor, StreamEvent
from gateway.application.services.conversations.live_stream import TransientEvent
from gateway.crm.dependencies import CurrentCaller, LiveEvents, TenantHidden
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from shared.kernel.ids import TenantId

router = APIRouter(tags=["stream"], route_class=ApiRoute)

MAX_STREAM_DURATION: Final = timedelta(minutes=10)


async def caller_tenant(caller: CurrentCaller) -> TenantId:
    """Any key of a shop's: what it hears depends on its scopes."""
    if caller.tenant_id is None:
        raise TenantHidden
    return caller.tenant_id


async def resume_cursor(
    last_event_id: Annotated[str | None, Header(max_length=100)] = None,
) -> StreamCursor | None:
    """Raises `BadCursor`."""
    try:
        return None if last_event_id is None else StreamCursor.read(last_event_id)
    except ValueError as error:
        raise BadCursor from error


@router.get("/v1/stream", response_class=EventSourceResponse, responses=errors(422))
async def stream_events(
    tenant: Annotated[TenantId, Depends(caller_tenant)],
    seen: Annotated[StreamCursor | None, Depends(resume_cursor)],
    caller: CurrentCaller,
    live: LiveEvents,
) -> AsyncIterator[ServerSentEvent]:
    """`changed` says what has happened and to what; read it again. `ready` comes first. With the id
    of either as `Last-Event-ID` nothing in between is missed. `presence` says who is at a
    conversation, `draft` that your own draft there has changed. Ends after ten minutes."""
    async for news in live.news(tenant, caller, seen=seen, lasting=MAX_STREAM_DURATION):
        yield _event(news)


def _event(news: StreamCursor | StreamEvent | TransientEvent) -> ServerSentEvent:
    if isinstance(news, TransientEvent):
        return ServerSentEvent(event=news.kind, data=news.body)
    if isinstance(news, StreamCursor):
        return ServerSentEvent(event="ready", id=str(news), data={})
    ids = {name: value for name, value in news.body.items() if name.endswith("_id")}
    told = {"name": news.name, "at": news.occurred_at.isoformat(), "ids": ids}
    return ServerSentEvent(event="changed", id=str(news.place), data=told)
