"""Routes that show the inbox: the page, the list, the open chat and its files."""

from typing import Annotated
from uuid import UUID

from fastapi import Header, Response

from gateway.domain.entities.api_key import Scope
from gateway.interface.console.inbox.filters import PAGE_SIZE, PageSize
from gateway.interface.console.inbox.page import CurrentInboxPage
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.http.files import file_response
from gateway.interface.pages import page
from gateway.interface.schemas.common import Cursor, Moment
from shared.kernel import limits
from shared.kernel.ids import ConversationId

router = console_router("/console/inbox", Scope.CONVERSATIONS_READ)


@router.get("")
async def inbox_page(read: CurrentInboxPage) -> Response:
    return await read.page()


@router.get("/rows")
async def rows_fragment(read: CurrentInboxPage, cursor: Cursor = None) -> Response:
    return await read.rows(cursor)


@router.get("/{conversation_id}")
async def conversation_page(conversation_id: ConversationId, read: CurrentInboxPage) -> Response:
    return await read.page(conversation_id)


@router.get("/{conversation_id}/chat")
async def chat_fragment(conversation_id: ConversationId, read: CurrentInboxPage) -> Response:
    return await read.chat(conversation_id)


@router.get("/{conversation_id}/header")
async def header_fragment(conversation_id: ConversationId, read: CurrentInboxPage) -> Response:
    return await read.header(conversation_id)


@router.get("/{conversation_id}/upcoming")
async def upcoming_fragment(conversation_id: ConversationId, read: CurrentInboxPage) -> Response:
    return await read.upcoming(conversation_id)


@router.get("/{conversation_id}/messages")
async def messages_fragment(
    conversation_id: ConversationId,
    read: CurrentInboxPage,
    shown: PageSize = PAGE_SIZE,
    cursor: Cursor = None,
    before: Moment | None = None,
) -> Response:
    return await read.thread(conversation_id, count=shown, cursor=cursor, before=before)


@router.get("/{conversation_id}/messages/{message_id}/why")
async def reply_trace_fragment(
    conversation_id: ConversationId, message_id: UUID, view: CurrentView
) -> Response:
    """Render the trace of an AI reply: its input, tool calls and tool results."""
    turn = await view.helpdesk.explanations.get_turn(view.tenant_id, conversation_id, message_id)
    return page("console/inbox/_why.html", turn=turn)


@router.get("/{conversation_id}/messages/{message_id}/file")
async def download_file(
    conversation_id: ConversationId,
    message_id: UUID,
    view: CurrentView,
    range: Annotated[str | None, Header(max_length=limits.HEADER)] = None,
) -> Response:
    """Serve a message's attachment."""
    attachment = await view.helpdesk.chat_files.get(view.tenant_id, conversation_id, message_id)
    return file_response(attachment.data, attachment.mimetype, attachment.filename, wanted=range)
