"""The event stream that tells an open console to reload when its shop changes."""

from collections.abc import AsyncIterator
from typing import Annotated

from fastapi import APIRouter, Depends
from fastapi.sse import EventSourceResponse, ServerSentEvent

from gateway.application.ports.event_stream import StreamCursor
from gateway.application.services.conversations.live_stream import TransientEvent
from gateway.interface.console.view import CurrentView
from gateway.interface.controllers.stream_controller import MAX_STREAM_DURATION, resume_cursor

router = APIRouter(include_in_schema=False)


@router.get("/console/stream", response_class=EventSourceResponse)
async def stream(
    view: CurrentView, seen: Annotated[StreamCursor | None, Depends(resume_cursor)]
) -> AsyncIterator[ServerSentEvent]:
    """Send `changed` at once and after each change that the member may see.

    All but the first name the event and the ids that it concerns. The stream ends after ten
    minutes; the page then reconnects.
    """
    async for event in view.services.live.stream_events(
        view.tenant_id, view.caller, last_cursor=seen, lasting=MAX_STREAM_DURATION
    ):
        if isinstance(event, TransientEvent):
            yield ServerSentEvent(event=event.kind, data={})
            continue
        if isinstance(event, StreamCursor):
            yield ServerSentEvent(event="changed", id=str(event), data={})
            continue
        ids = {name: value for name, value in event.body.items() if name.endswith("_id")}
        data = {"name": event.name, "ids": ids}
        yield ServerSentEvent(event="changed", id=str(event.place), data=data)
