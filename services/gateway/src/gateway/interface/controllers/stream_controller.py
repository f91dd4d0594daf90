"""Route that streams a shop's changes as server-sent events."""

from collections.abc import AsyncIterator
from datetime import timedelta
from typing import Annotated, Final

from fastapi import APIRouter, Depends, Header
from fastapi.sse import EventSourceResponse, ServerSentEvent

from commerce_agent.application.queries.page import BadCursor
from gateway.application.ports.event_stream import StreamCursor, StreamEvent
from gateway.application.services.conversations.live_stream import LiveStream, TransientEvent
from gateway.crm.dependencies import CurrentCaller, Service, TenantHidden
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from shared.kernel import limits
from shared.kernel.ids import TenantId

router = APIRouter(tags=["stream"], route_class=ApiRoute)

MAX_STREAM_DURATION: Final = timedelta(minutes=10)


async def caller_tenant(caller: CurrentCaller) -> TenantId:
    """Return the caller's tenant. No scope is required: scopes only filter the events."""
    if caller.tenant_id is None:
        raise TenantHidden
    return caller.tenant_id


async def resume_cursor(
    last_event_id: Annotated[str | None, Header(max_length=limits.HEADER)] = None,
) -> StreamCursor | None:
    """Parse the ``Last-Event-ID`` header. Raises `BadCursor`."""
    try:
        return None if last_event_id is None else StreamCursor.read(last_event_id)
    except ValueError as error:
        raise BadCursor from error


@router.get("/v1/stream", response_class=EventSourceResponse, responses=errors(422))
async def stream_events(
    tenant: Annotated[TenantId, Depends(caller_tenant)],
    seen: Annotated[StreamCursor | None, Depends(resume_cursor)],
    caller: CurrentCaller,
    live: Service[LiveStream],
) -> AsyncIterator[ServerSentEvent]:
    """Stream the shop's changes as server-sent events.

    `ready` comes first. `changed` names an event and the affected ids; fetch those resources again.
    Send the id of either as `Last-Event-ID` to resume without gaps. `presence` lists the members in
    a conversation, and `draft` means that your own draft changed. The stream ends after ten
    minutes. Returns 422 `bad_cursor` for an invalid `Last-Event-ID`.
    """
    async for event in live.stream_events(
        tenant, caller, last_cursor=seen, lasting=MAX_STREAM_DURATION
    ):
        yield _event(event)


def _event(event: StreamCursor | StreamEvent | TransientEvent) -> ServerSentEvent:
    if isinstance(event, TransientEvent):
        return ServerSentEvent(event=event.kind, data=event.body)
    if isinstance(event, StreamCursor):
        return ServerSentEvent(event="ready", id=str(event), data={})
    ids = {name: value for name, value in event.body.items() if name.endswith("_id")}
    fields = {"name": event.name, "at": event.occurred_at.isoformat(), "ids": ids}
    return ServerSentEvent(event="changed", id=str(event.place), data=fields)
