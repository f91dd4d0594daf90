"""Tells an open console that something in its shop changed; the page then asks for it again."""

from collections.abc import AsyncIterator
from typing import Annotated

from fastapi import APIRouter, Depends
from fastapi.sse import EventSourceResponse, ServerSentEvent

from gateway.application.ports.event_stream import StreamCursor
from gateway.application.services.conversations.live_stream import TransientEvent
from gateway.crm.dependencies import LiveEvents
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.access import CurrentSession
from gateway.interface.controllers.stream_controller import MAX_STREAM_DURATION, resume_cursor

router = APIRouter(include_in_schema=False)


@router.get("/console/stream", response_class=EventSourceResponse)
async def stream(
    desk: CurrentSession,
    live: LiveEvents,
    seen: Annotated[StreamCursor | None, Depends(resume_cursor)],
) -> AsyncIterator[ServerSentEvent]:
    """`changed`, at once and whenever anything did that this person may see. Ends after ten
    minutes; the page comes back with the id of what it heard last."""
    desk.require(Scope.CONVERSATIONS_READ)
    async for news in live.news(
        desk.tenant_id, desk.caller, seen=seen, lasting=MAX_STREAM_DURATION
    ):
        if isinstance(news, TransientEvent):
            yield ServerSentEvent(event=news.kind, data={})
            continue
        place = news if isinstance(news, StreamCursor) else news.place
        yield ServerSentEvent(event="changed", id=str(place), data={})
