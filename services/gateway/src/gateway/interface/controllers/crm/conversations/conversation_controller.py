"""Routes for conversations: read them, reply as staff, take over and return to the AI."""

from typing import Annotated
from uuid import UUID

from fastapi import Depends, Header, Query, Response

from commerce_agent.application.queries.conversation_queries import (
    ConversationFilter,
    ConversationRow,
    InboxView,
)
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.conversations.inbox_service import InboxService
from commerce_agent.domain.entities.note import Note
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus, Owner
from commerce_agent.domain.value_objects.ids import LabelId, UserId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from gateway.application.services.conversations.attachments import ChatFiles
from gateway.application.services.conversations.reply_trace import ReplyTraceService
from gateway.crm.dependencies import (
    CurrentCaller,
    PathTenant,
    Service,
    UnfilteredConversations,
)
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.staff import MembersOnly
from gateway.interface.errors import errors
from gateway.interface.formatting.chat import refusals, turn_ending
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.files import file_response
from gateway.interface.i18n.negotiation import language_of
from gateway.interface.i18n.translations import use_language
from gateway.interface.schemas.common import Cursor, Limit, PageOf, page_of, with_etag
from gateway.interface.schemas.conversations import (
    ActivityResponse,
    BulkUpdate,
    BulkUpdateResponse,
    ConversationResponse,
    ConversationUpdate,
    MessageResponse,
    NoteCreate,
    NoteResponse,
    ReplyTraceResponse,
    StaffMessage,
)
from gateway.interface.schemas.whatsapp import SentMessageResponse
from shared.kernel import limits
from shared.kernel.ids import ConversationId, TenantId

router = tenant_router("/conversations", tag="conversations")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_WRITE))]


@router.get("")
async def list_conversations(
    tenant: Reader,
    rows: Service[SqlConversationQueries],
    caller: CurrentCaller,
    limit: Limit = 50,
    cursor: Cursor = None,
    owner: Owner | None = None,
    status: ConversationStatus | None = None,
    priority: TicketPriority | None = None,
    assignee: UserId | None = None,
    team: Annotated[str | None, Query(max_length=limits.TEAM)] = None,
    label_id: LabelId | None = None,
    unread: bool | None = None,
    search: Annotated[
        str | None,
        Query(
            max_length=limits.SEARCH,
            description="Searches message texts, customer names, phone numbers and order numbers.",
        ),
    ] = None,
    view: InboxView = InboxView.ALL,
) -> PageOf[ConversationResponse]:
    """List conversations, most recent message first.

    The view `mine` holds those that the signed-in member is assigned to, participates in or was
    mentioned in. It is not available to API keys.

    `search` matches a message that has all the words, or words that start with them. It also
    matches part of a customer's name, phone number or order number.
    """
    member_id = caller.member_id
    if view is InboxView.MINE and member_id is None:
        raise MembersOnly
    filters = ConversationFilter(
        owner=owner,
        status=status,
        priority=priority,
        assignee=assignee,
        team=team,
        label_id=label_id,
        unread=unread,
        text=search,
    )
    page = await rows.list(tenant, view.narrow(filters, member_id), limit=limit, cursor=cursor)
    return page_of(page, ConversationResponse.model_validate)


@router.post("/bulk")
async def update_conversations(
    body: BulkUpdate, tenant: Writer, caller: CurrentCaller, inbox: Service[InboxService]
) -> BulkUpdateResponse:
    """Apply the same update to up to 100 conversations.

    Each conversation is updated separately. Returns 404 `member_not_found` for an unknown assignee
    and 422 `bad_snooze` for an invalid snooze time.
    """
    changed = await inbox.change_all(
        tenant, body.conversation_ids, body.wanted(caller.member_id), actor=caller.name
    )
    return BulkUpdateResponse(changed=list(changed))


@router.get("/{conversation_id}", response_model=ConversationResponse)
async def get_conversation(
    conversation_id: ConversationId,
    tenant: Reader,
    rows: Service[SqlConversationQueries],
    response: Response,
) -> ConversationRow:
    """Get a conversation."""
    return with_etag(response, await rows.get(tenant, conversation_id))


@router.patch("/{conversation_id}", response_model=ConversationResponse)
async def update_conversation(
    conversation_id: ConversationId,
    body: ConversationUpdate,
    tenant: Writer,
    caller: CurrentCaller,
    inbox: Service[InboxService],
    rows: UnfilteredConversations,
) -> ConversationRow:
    """Update a conversation's status, priority, assignee or read state.

    The response includes the conversation even if reassigning it hides it from the caller. Returns
    404 `member_not_found` for an unknown assignee and 422 `bad_snooze` for an invalid snooze time.
    """
    await inbox.change(tenant, conversation_id, body.wanted(caller.member_id), actor=caller.name)
    return await rows.get(tenant, conversation_id)


@router.post("/{conversation_id}/notes", status_code=201, response_model=NoteResponse)
async def create_note(
    conversation_id: ConversationId,
    body: NoteCreate,
    tenant: Writer,
    caller: CurrentCaller,
    inbox: Service[InboxService],
) -> Note:
    """Add an internal note to a conversation. The customer never sees it."""
    return await inbox.write_note(tenant, conversation_id, body.text, actor=caller.name)


@router.get("/{conversation_id}/notes")
async def list_notes(
    conversation_id: ConversationId,
    tenant: Reader,
    rows: Service[SqlConversationQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[NoteResponse]:
    """List a conversation's internal notes, newest first."""
    page = await rows.notes(tenant, conversation_id, limit=limit, cursor=cursor)
    return page_of(page, NoteResponse.model_validate)


@router.get("/{conversation_id}/activity")
async def list_activity(
    conversation_id: ConversationId,
    tenant: Reader,
    rows: Service[SqlConversationQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[ActivityResponse]:
    """List a conversation's activity, newest first.

    Activity is what happens besides messages, such as assignments and status changes.
    """
    page = await rows.activity(tenant, conversation_id, limit=limit, cursor=cursor)
    return page_of(page, ActivityResponse.model_validate)


@router.get("/{conversation_id}/messages")
async def list_messages(
    conversation_id: ConversationId,
    tenant: Reader,
    rows: Service[SqlConversationQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[MessageResponse]:
    """List a conversation's incoming and outgoing messages, newest first."""
    page = await rows.messages(tenant, conversation_id, limit=limit, cursor=cursor)
    return page_of(page, MessageResponse.model_validate)


@router.post("/{conversation_id}/messages", status_code=202)
async def send_message(
    conversation_id: ConversationId,
    body: StaffMessage,
    tenant: Writer,
    caller: CurrentCaller,
    conversations: Service[ConversationService],
    files: Service[ChatFiles],
) -> SentMessageResponse:
    """Send a message as a staff member.

    This takes the conversation over: the AI stops replying until it is returned. A long text is
    split into several messages. Returns 409 `quick_reply_incomplete` if a quick reply's variable
    has no value, 422 `nothing_to_send` for an empty message and 422 `bad_file` for an unsupported
    file.

    Sending is asynchronous: read the conversation's messages for the delivery state. The shortcuts
    of quick replies are expanded. A file's type is detected from its content, and one that the
    number cannot deliver returns 422 `format_not_supported`.
    """
    if body.file is None:
        sent = await conversations.send_as_staff(
            tenant,
            conversation_id,
            body.text,
            actor=caller.name,
            reply_to=body.reply_to,
            member_id=caller.member_id,
        )
    else:
        sent = await files.send(
            tenant,
            conversation_id,
            body.file.decoded(),
            name=body.file.name,
            text=body.text,
            actor=caller.name,
            reply_to=body.reply_to,
            member_id=caller.member_id,
        )
    return SentMessageResponse(conversation_id=conversation_id, send_ids=list(sent))


@router.get(
    "/{conversation_id}/messages/{message_id}/file",
    response_class=Response,
    responses={200: {"content": {"*/*": {}}}},
)
async def get_message_file(
    conversation_id: ConversationId,
    message_id: UUID,
    tenant: Reader,
    files: Service[ChatFiles],
    range: Annotated[str | None, Header(max_length=limits.HEADER)] = None,
) -> Response:
    """Download a message's attachment.

    A customer's file arrives shortly after its message. Returns 404 `no_such_file` until then, and
    for a message without a file.

    Returns 404 `file_removed` after the file's retention period.
    """
    file = await files.get(tenant, conversation_id, message_id)
    return file_response(file.data, file.mimetype, file.filename, wanted=range)


@router.post("/{conversation_id}/take-over", response_model=ConversationResponse)
async def take_over(
    conversation_id: ConversationId,
    tenant: Writer,
    caller: CurrentCaller,
    conversations: Service[ConversationService],
    rows: Service[SqlConversationQueries],
) -> ConversationRow:
    """Take a conversation over from the AI.

    AI messages that have not been sent yet are cancelled. An unassigned conversation is assigned to
    the member who takes it over.
    """
    await conversations.take_over(
        tenant, conversation_id, actor=caller.name, member_id=caller.member_id
    )
    return await rows.get(tenant, conversation_id)


@router.post(
    "/{conversation_id}/return-to-ai", response_model=ConversationResponse, responses=errors(409)
)
async def return_to_ai(
    conversation_id: ConversationId,
    tenant: Writer,
    caller: CurrentCaller,
    conversations: Service[ConversationService],
    rows: Service[SqlConversationQueries],
) -> ConversationRow:
    """Return a conversation to the AI.

    The AI replies to any unanswered messages at once. Returns 409 `already_with_ai` if the AI
    already has the conversation.
    """
    await conversations.return_to_ai(tenant, conversation_id, actor=caller.name)
    return await rows.get(tenant, conversation_id)


@router.get("/{conversation_id}/messages/{message_id}/why")
async def get_reply_trace(
    conversation_id: ConversationId,
    message_id: UUID,
    tenant: Reader,
    explanations: Service[ReplyTraceService],
    language: Annotated[Language, Depends(language_of)] = Language.ENGLISH,
) -> ReplyTraceResponse:
    """Get the trace of an AI reply, or of the message that announces a hand-over.

    The trace shows what the AI read, its tool results, the model, the prompt and the token counts.
    `explanations` gives the reasons for refused drafts, a fallback or a hand-over, in the language
    of `Accept-Language`. Returns 404 `reply_not_found` for any other message.

    After the retention period, `steps` is empty and `journal_removed_at` is set.
    """
    turn = await explanations.get_turn(tenant, conversation_id, message_id)
    with use_language(language):
        reasons = [
            *(each for step in turn.steps for each in refusals(step.body)),
            *turn_ending(turn),
        ]
    return ReplyTraceResponse.model_validate(turn).model_copy(update={"explanations": reasons})
