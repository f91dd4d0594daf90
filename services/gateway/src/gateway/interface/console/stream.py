"""Tells an open console that something in its shop changed; the page then asks for it again."""

from collections.abc import AsyncIterator
from typing import Annotated

from fastapi import APIRouter, Depends
from fastapi.sse import EventSourceResponse, ServerSentEvent

from gateway.application.ports.event_stream import Place
from gateway.application.services.conversations.live_stream import Passing
from gateway.crm.dependencies import Live
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.access import AtDesk
from gateway.interface.controllers.stream_controller import LONGEST, seen_place

router = APIRouter(include_in_schema=False)


@router.get("/console/stream", response_class=EventSourceResponse)
async def stream(
    desk: AtDesk, live: Live, seen: Annotated[Place | None, Depends(seen_place)]
) -> AsyncIterator[ServerSentEvent]:
    """`changed`, at once and whenever anything did that this person may see. Ends after ten
    minutes; the page comes back with the id of what it heard last."""
    desk.require(Scope.CONVERSATIONS_READ)
    async for news in live.news(desk.tenant_id, desk.caller, seen=seen, lasting=LONGEST):
        if isinstance(news, Passing):
            yield ServerSentEvent(event=news.kind, data={})
            continue
        place = news if isinstance(news, Place) else news.place
        yield ServerSentEvent(event="changed", id=str(place), data={})
