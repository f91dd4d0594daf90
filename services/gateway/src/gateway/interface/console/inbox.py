"""The console's inbox: the conversation list, message threads and staff actions.

Routes return full pages or fragments; htmx picks the parts it needs from either.
"""

from dataclasses import dataclass
from typing import Annotated, Any, TypeAlias
from urllib.parse import unquote, urlencode
from uuid import UUID
from zoneinfo import ZoneInfo

from fastapi import APIRouter, Depends, Header, Query, Request
from starlette.responses import RedirectResponse, Response

from commerce_agent.application.queries.conversation_queries import (
    ConversationFilter,
    ConversationRow,
)
from commerce_agent.application.queries.ticket_queries import TicketFilter
from commerce_agent.application.services.conversations.inbox_service import InboxChanges
from commerce_agent.domain.entities.member import MemberNotFound
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus, Owner
from commerce_agent.domain.value_objects.ids import LabelId, UserId
from gateway.crm.dependencies import (
    ChannelList,
    ChatFilesDep,
    ConversationList,
    Conversations,
    CustomerList,
    HelpdeskReader,
    Inbox,
    Labels,
    OrderList,
    ReplyTraces,
    Staff,
    TenantList,
    TicketList,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.access import ConsoleSession, CurrentSession
from gateway.interface.console.login import HOME, read_form
from gateway.interface.console.thread import merge_timeline
from gateway.interface.http.files import file_response
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.pages import page
from shared.kernel.clock import utc_now
from shared.kernel.ids import ConversationId

router = APIRouter(include_in_schema=False)

_PAGE_SIZE = 50
_MAX_PAGE_SIZE = 200
_SIDEBAR_ITEMS = 5
"""The number of the customer's latest orders and tickets shown in the sidebar."""


@dataclass(frozen=True, slots=True)
class InboxFilter:
    """The conversation list's filter, as given in the URL."""

    owner: Owner | None = None
    status: ConversationStatus | None = None
    mine: bool = False
    """Only conversations assigned to the signed-in member."""
    text: str = ""
    count: int = _PAGE_SIZE

    def address(self, **changed: Any) -> str:
        params = {
            "owner": self.owner,
            "status": self.status,
            "mine": "true" if self.mine else "",
            "text": self.text,
            "count": self.count,
        } | changed
        parts = {
            name: str(value)
            for name, value in params.items()
            if value and (name, value) != ("count", _PAGE_SIZE)
        }
        return f"?{urlencode(parts)}" if parts else ""


async def _filter(
    owner: Owner | None = None,
    status: ConversationStatus | None = None,
    mine: bool = False,
    text: Annotated[str, Query(max_length=100)] = "",
    count: Annotated[int, Query(ge=1, le=_MAX_PAGE_SIZE)] = _PAGE_SIZE,
) -> InboxFilter:
    return InboxFilter(owner, status, mine, text.strip(), count)


TemplateContext: TypeAlias = dict[str, Any]
CurrentFilter = Annotated[InboxFilter, Depends(_filter)]
PageSize = Annotated[int, Query(ge=1, le=_MAX_PAGE_SIZE)]


class InboxView:
    """Loads and renders inbox pages with the signed-in member's visibility."""

    def __init__(
        self,
        desk: CurrentSession,
        wanted: CurrentFilter,
        conversations: ConversationList,
        customers: CustomerList,
        orders: OrderList,
        tickets: TicketList,
        desks: HelpdeskReader,
        channels: ChannelList,
        tenants: TenantList,
        staff: Staff,
    ) -> None:
        desk.require(Scope.CONVERSATIONS_READ)
        self.desk, self.wanted = desk, wanted
        self.conversations, self.customers = conversations, customers
        self.orders, self.tickets, self.desks = orders, tickets, desks
        self.channels, self.tenants, self.staff = channels, tenants, staff

    async def page(self, conversation_id: ConversationId | None = None) -> Response:
        """Render the full inbox, optionally with one conversation open."""
        tenant_id = self.desk.tenant_id
        shop = await self.tenants.get(tenant_id)
        filters = ConversationFilter(
            owner=self.wanted.owner,
            status=self.wanted.status,
            assignee=self.desk.session.user_id if self.wanted.mine else None,
            text=self.wanted.text or None,
        )
        rows = await self.conversations.list(tenant_id, filters, limit=self.wanted.count)
        channels = await self.channels.list(tenant_id)
        context = (
            await self._conversation_context(conversation_id)
            if conversation_id
            else {"conversation": None}
        )
        next_count = min(self.wanted.count + _PAGE_SIZE, _MAX_PAGE_SIZE)
        return page(
            "console/inbox.html",
            zone=ZoneInfo(shop.timezone),
            now=utc_now(),
            session=self.desk.session,
            form_token=self.desk.form_token,
            shop=shop,
            channels=channels.data,
            to_do=await self.tickets.to_do(tenant_id),
            conversations=rows.data,
            chosen=conversation_id,
            wanted=self.wanted,
            filter=self.wanted.address(),
            here=HOME + (f"/{conversation_id}" if conversation_id else "") + self.wanted.address(),
            more=self.wanted.address(count=next_count)
            if rows.next_cursor and next_count > self.wanted.count
            else "",
            **context,
        )

    async def thread(self, conversation_id: ConversationId, *, count: int = _PAGE_SIZE) -> Response:
        """Render only the message thread."""
        conversation = await self.conversations.get(self.desk.tenant_id, conversation_id)
        return await self._fragment(
            "thread", conversation, await self._thread_context(conversation, count)
        )

    async def about(self, conversation_id: ConversationId) -> Response:
        """Render the sidebar with the customer's details, orders and tickets."""
        conversation = await self.conversations.get(self.desk.tenant_id, conversation_id)
        return await self._fragment(
            "about", conversation, await self._sidebar_context(conversation)
        )

    async def _fragment(
        self, name: str, conversation: ConversationRow, values: TemplateContext
    ) -> Response:
        shop = await self.tenants.get(self.desk.tenant_id)
        return page(
            f"console/parts/{name}.html",
            zone=ZoneInfo(shop.timezone),
            now=utc_now(),
            conversation=conversation,
            **values,
        )

    async def _conversation_context(self, conversation_id: ConversationId) -> TemplateContext:
        # Query sequentially, so that one page does not hold half of the connection pool.
        conversation = await self.conversations.get(self.desk.tenant_id, conversation_id)
        quick_replies = await self.desks.quick_replies(self.desk.tenant_id)
        draft = await self.conversations.draft(
            self.desk.tenant_id, conversation_id, self.desk.session.user_id
        )
        return {
            "conversation": conversation,
            "may_write": self.desk.caller.may(Scope.CONVERSATIONS_WRITE),
            "draft": draft.text if draft else "",
            "quick_replies": [reply for reply in quick_replies.data if reply.active],
            **await self._thread_context(conversation, _PAGE_SIZE),
            **await self._sidebar_context(conversation),
        }

    async def _thread_context(self, conversation: ConversationRow, count: int) -> TemplateContext:
        tenant_id, conversation_id = self.desk.tenant_id, conversation.id
        messages = await self.conversations.messages(tenant_id, conversation_id, limit=count)
        notes = await self.conversations.notes(tenant_id, conversation_id, limit=count)
        activity = await self.conversations.activity(tenant_id, conversation_id, limit=count)
        names: dict[str, str] = {}
        if activity.data:
            names |= {str(label.id): label.name for label, _ in await self.desks.labels(tenant_id)}
            names |= {str(member.id): member.name for member in await self.staff.list(tenant_id)}
        next_count = min(count + _PAGE_SIZE, _MAX_PAGE_SIZE)
        return {
            "thread": merge_timeline(
                messages.data[::-1],
                notes.data,
                activity.data,
                complete=messages.next_cursor is None,
            ),
            "names": names,
            "shown": count,
            "earlier": next_count if messages.next_cursor and next_count > count else None,
        }

    async def _sidebar_context(self, conversation: ConversationRow) -> TemplateContext:
        tenant_id, customer_id = self.desk.tenant_id, conversation.customer_id
        customer = await self.customers.get(tenant_id, customer_id)
        orders = await self.orders.list(tenant_id, customer_id=customer_id, limit=_SIDEBAR_ITEMS)
        ticket_filter = TicketFilter(customer_id=customer_id)
        tickets = await self.tickets.list(tenant_id, ticket_filter, limit=_SIDEBAR_ITEMS)
        labels = await self.desks.labels_on(tenant_id, conversation.id)
        all_labels = await self.desks.labels(tenant_id)
        members = await self.staff.list(tenant_id)
        applied = {label.label_id for label in labels}
        return {
            "customer": customer,
            "orders": orders.data,
            "tickets": tickets.data,
            "labels": labels,
            "participants": await self.conversations.participants(tenant_id, conversation.id),
            "members": [member for member in members if member.active],
            "free_labels": [
                label for label, _ in all_labels if label.active and label.id not in applied
            ],
        }


CurrentInboxView = Annotated[InboxView, Depends()]


@router.get("/console", dependencies=PUBLIC)
async def console_home() -> Response:
    return RedirectResponse(HOME, status_code=303)


@router.get(HOME)
async def inbox_page(read: CurrentInboxView) -> Response:
    """Render the inbox with no conversation open."""
    return await read.page()


@router.get(HOME + "/{conversation_id}")
async def conversation_page(conversation_id: ConversationId, read: CurrentInboxView) -> Response:
    """Render the inbox with one conversation open."""
    return await read.page(conversation_id)


@router.get(HOME + "/{conversation_id}/messages")
async def messages_fragment(
    conversation_id: ConversationId, read: CurrentInboxView, shown: PageSize = _PAGE_SIZE
) -> Response:
    """Render only the message thread."""
    return await read.thread(conversation_id, count=shown)


@router.get(HOME + "/{conversation_id}/about")
async def details_fragment(conversation_id: ConversationId, read: CurrentInboxView) -> Response:
    """Render the customer sidebar."""
    return await read.about(conversation_id)


@router.get(HOME + "/{conversation_id}/messages/{message_id}/why")
async def reply_trace_fragment(
    conversation_id: ConversationId,
    message_id: UUID,
    desk: CurrentSession,
    explanations: ReplyTraces,
) -> Response:
    """Render the trace of an AI reply: its input, tool calls and tool results."""
    desk.require(Scope.CONVERSATIONS_READ)
    turn = await explanations.why(desk.tenant_id, conversation_id, message_id)
    return page("console/parts/why.html", turn=turn)


@router.post(HOME + "/{conversation_id}/messages")
async def send_message_or_note(
    request: Request,
    conversation_id: ConversationId,
    read: CurrentInboxView,
    conversations: Conversations,
    inbox: Inbox,
) -> Response:
    """Send a staff reply, which takes over from the AI, or with ``as=note`` an internal note."""
    desk, form = _require_write(read.desk), await read_form(request)
    tenant_id, text, actor = desk.tenant_id, form.get("text", ""), desk.caller.name
    if form.get("as") == "note":
        await inbox.write_note(tenant_id, conversation_id, text, actor=actor)
    else:
        await conversations.send_as_staff(
            tenant_id, conversation_id, text, actor=actor, member_id=desk.session.user_id
        )
    return await read.thread(conversation_id)


@router.post(HOME + "/{conversation_id}/messages/{message_id}/again")
async def resend_message(
    request: Request,
    conversation_id: ConversationId,
    message_id: UUID,
    read: CurrentInboxView,
    files: ChatFilesDep,
) -> Response:
    """Resend a message that was not delivered."""
    desk, text = _require_write(read.desk), (await read_form(request)).get("text", "")
    await files.send_again(
        desk.tenant_id, conversation_id, message_id, text, actor=desk.caller.name
    )
    return await read.thread(conversation_id)


@router.post(HOME + "/{conversation_id}/files")
async def send_file(
    request: Request,
    conversation_id: ConversationId,
    read: CurrentInboxView,
    files: ChatFilesDep,
    x_file_name: Annotated[str, Header(max_length=2000)] = "",
    x_caption: Annotated[str, Header(max_length=10_000)] = "",
) -> Response:
    """Send the request body as a file.

    The name and caption come URL-encoded in headers, because headers are not logged.
    """
    desk = _require_write(read.desk)
    await files.send(
        desk.tenant_id,
        conversation_id,
        await request.body(),
        name=unquote(x_file_name),
        text=unquote(x_caption),
        actor=desk.caller.name,
        member_id=desk.session.user_id,
    )
    return await read.thread(conversation_id)


@router.get(HOME + "/{conversation_id}/messages/{message_id}/file")
async def download_file(
    conversation_id: ConversationId,
    message_id: UUID,
    desk: CurrentSession,
    files: ChatFilesDep,
    range: Annotated[str | None, Header(max_length=100)] = None,
) -> Response:
    """Serve a message's attachment."""
    desk.require(Scope.CONVERSATIONS_READ)
    attachment = await files.get(desk.tenant_id, conversation_id, message_id)
    return file_response(attachment.data, attachment.mimetype, attachment.filename, wanted=range)


@router.post(HOME + "/{conversation_id}/take-over")
async def take_over(
    conversation_id: ConversationId, read: CurrentInboxView, conversations: Conversations
) -> Response:
    desk = _require_write(read.desk)
    await conversations.take_over(
        desk.tenant_id, conversation_id, actor=desk.caller.name, member_id=desk.session.user_id
    )
    return await read.page(conversation_id)


@router.post(HOME + "/{conversation_id}/return-to-ai")
async def return_to_ai(
    conversation_id: ConversationId, read: CurrentInboxView, conversations: Conversations
) -> Response:
    desk = _require_write(read.desk)
    await conversations.return_to_ai(desk.tenant_id, conversation_id, actor=desk.caller.name)
    return await read.page(conversation_id)


@router.post(HOME + "/{conversation_id}/resolve")
async def resolve(
    conversation_id: ConversationId, read: CurrentInboxView, inbox: Inbox
) -> Response:
    """Resolve the conversation, which returns it to the AI."""
    desk = _require_write(read.desk)
    changes = InboxChanges(status=ConversationStatus.RESOLVED)
    await inbox.change(desk.tenant_id, conversation_id, changes, actor=desk.caller.name)
    return await read.page(conversation_id)


@router.post(HOME + "/{conversation_id}/snooze")
async def snooze(conversation_id: ConversationId, read: CurrentInboxView, inbox: Inbox) -> Response:
    """Snooze the conversation until the customer writes."""
    desk = _require_write(read.desk)
    changes = InboxChanges(status=ConversationStatus.SNOOZED)
    await inbox.change(desk.tenant_id, conversation_id, changes, actor=desk.caller.name)
    return await read.page(conversation_id)


@router.post(HOME + "/{conversation_id}/assignee")
async def assign(
    request: Request, conversation_id: ConversationId, read: CurrentInboxView, inbox: Inbox
) -> Response:
    """Assign the conversation to a member, who replies from then on, or unassign it."""
    desk = _require_write(read.desk)
    member = (await read_form(request)).get("member")
    changes = (
        InboxChanges(assignee=_parse_member_id(member)) if member else InboxChanges(unassign=True)
    )
    await inbox.change(desk.tenant_id, conversation_id, changes, actor=desk.caller.name)
    return await read.about(conversation_id)


@router.post(HOME + "/{conversation_id}/seen")
async def mark_read(
    conversation_id: ConversationId, read: CurrentInboxView, inbox: Inbox
) -> Response:
    """Mark the customer's messages as read."""
    desk = _require_write(read.desk)
    changes = InboxChanges(read=True)
    await inbox.change(desk.tenant_id, conversation_id, changes, actor=desk.caller.name)
    return await read.page(conversation_id)


@router.post(HOME + "/{conversation_id}/labels/{label_id}")
async def add_label(
    conversation_id: ConversationId, label_id: LabelId, read: CurrentInboxView, labels: Labels
) -> Response:
    desk = _require_write(read.desk)
    await labels.apply(desk.tenant_id, [conversation_id], [label_id], actor=desk.caller.name)
    return await read.about(conversation_id)


@router.delete(HOME + "/{conversation_id}/labels/{label_id}")
async def remove_label(
    conversation_id: ConversationId, label_id: LabelId, read: CurrentInboxView, labels: Labels
) -> Response:
    desk = _require_write(read.desk)
    await labels.remove(desk.tenant_id, conversation_id, label_id, actor=desk.caller.name)
    return await read.about(conversation_id)


def _parse_member_id(raw: str) -> UserId:
    """Parse a member id. Raises `MemberNotFound`."""
    try:
        return UserId(UUID(raw))
    except ValueError as error:
        raise MemberNotFound from error


def _require_write(desk: ConsoleSession) -> ConsoleSession:
    desk.require(Scope.CONVERSATIONS_WRITE)
    return desk
