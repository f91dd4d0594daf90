"""The inbox: conversations, the thread of one, and what staff do there. Pages are whole or in part:
a browser asks for the page, htmx takes from it what it needs."""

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

_PAGE = 50
_MOST = 200
_BESIDE = 5
"""Of the customer's orders and tickets, the latest."""


@dataclass(frozen=True, slots=True)
class InboxFilter:
    """Which conversations the list shows, as its address says it."""

    owner: Owner | None = None
    status: ConversationStatus | None = None
    mine: bool = False
    """Only what belongs to who looks."""
    text: str = ""
    count: int = _PAGE

    def address(self, **changed: Any) -> str:
        wanted = {
            "owner": self.owner,
            "status": self.status,
            "mine": "true" if self.mine else "",
            "text": self.text,
            "count": self.count,
        } | changed
        parts = {
            name: str(value)
            for name, value in wanted.items()
            if value and (name, value) != ("count", _PAGE)
        }
        return f"?{urlencode(parts)}" if parts else ""


async def _filter(
    owner: Owner | None = None,
    status: ConversationStatus | None = None,
    mine: bool = False,
    text: Annotated[str, Query(max_length=100)] = "",
    count: Annotated[int, Query(ge=1, le=_MOST)] = _PAGE,
) -> InboxFilter:
    return InboxFilter(owner, status, mine, text.strip(), count)


TemplateContext: TypeAlias = dict[str, Any]
CurrentFilter = Annotated[InboxFilter, Depends(_filter)]
PageSize = Annotated[int, Query(ge=1, le=_MOST)]


class InboxView:
    """What the pages are made of, read as the member of staff may."""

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
        """The whole inbox, with one conversation open."""
        tenant_id = self.desk.tenant_id
        shop = await self.tenants.get(tenant_id)
        which = ConversationFilter(
            owner=self.wanted.owner,
            status=self.wanted.status,
            assignee=self.desk.session.user_id if self.wanted.mine else None,
            text=self.wanted.text or None,
        )
        rows = await self.conversations.list(tenant_id, which, limit=self.wanted.count)
        channels = await self.channels.list(tenant_id)
        open_one = await self._open(conversation_id) if conversation_id else {"conversation": None}
        longer = min(self.wanted.count + _PAGE, _MOST)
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
            more=self.wanted.address(count=longer)
            if rows.next_cursor and longer > self.wanted.count
            else "",
            **open_one,
        )

    async def thread(self, conversation_id: ConversationId, *, count: int = _PAGE) -> Response:
        """The thread alone."""
        conversation = await self.conversations.get(self.desk.tenant_id, conversation_id)
        return await self._part("thread", conversation, await self._thread(conversation, count))

    async def about(self, conversation_id: ConversationId) -> Response:
        """The customer, with what belongs to them."""
        conversation = await self.conversations.get(self.desk.tenant_id, conversation_id)
        return await self._part("about", conversation, await self._about(conversation))

    async def _part(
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

    async def _open(self, conversation_id: ConversationId) -> TemplateContext:
        # one after the other: a page must not hold half of the pool's connections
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
            **await self._thread(conversation, _PAGE),
            **await self._about(conversation),
        }

    async def _thread(self, conversation: ConversationRow, count: int) -> TemplateContext:
        tenant_id, which = self.desk.tenant_id, conversation.id
        messages = await self.conversations.messages(tenant_id, which, limit=count)
        notes = await self.conversations.notes(tenant_id, which, limit=count)
        activity = await self.conversations.activity(tenant_id, which, limit=count)
        names: dict[str, str] = {}
        if activity.data:
            names |= {str(label.id): label.name for label, _ in await self.desks.labels(tenant_id)}
            names |= {str(member.id): member.name for member in await self.staff.list(tenant_id)}
        longer = min(count + _PAGE, _MOST)
        return {
            "thread": merge_timeline(
                messages.data[::-1],
                notes.data,
                activity.data,
                complete=messages.next_cursor is None,
            ),
            "names": names,
            "shown": count,
            "earlier": longer if messages.next_cursor and longer > count else None,
        }

    async def _about(self, conversation: ConversationRow) -> TemplateContext:
        tenant_id, customer_id = self.desk.tenant_id, conversation.customer_id
        customer = await self.customers.get(tenant_id, customer_id)
        orders = await self.orders.list(tenant_id, customer_id=customer_id, limit=_BESIDE)
        wanted = TicketFilter(customer_id=customer_id)
        tickets = await self.tickets.list(tenant_id, wanted, limit=_BESIDE)
        labels = await self.desks.labels_on(tenant_id, conversation.id)
        every_label = await self.desks.labels(tenant_id)
        members = await self.staff.list(tenant_id)
        standing = {label.label_id for label in labels}
        return {
            "customer": customer,
            "orders": orders.data,
            "tickets": tickets.data,
            "labels": labels,
            "participants": await self.conversations.participants(tenant_id, conversation.id),
            "members": [member for member in members if member.active],
            "free_labels": [
                label for label, _ in every_label if label.active and label.id not in standing
            ],
        }


CurrentInboxView = Annotated[InboxView, Depends()]


@router.get("/console", dependencies=PUBLIC)
async def console_home() -> Response:
    return RedirectResponse(HOME, status_code=303)


@router.get(HOME)
async def inbox_page(read: CurrentInboxView) -> Response:
    """The list, and nothing open."""
    return await read.page()


@router.get(HOME + "/{conversation_id}")
async def conversation_page(conversation_id: ConversationId, read: CurrentInboxView) -> Response:
    """The list with one conversation open."""
    return await read.page(conversation_id)


@router.get(HOME + "/{conversation_id}/messages")
async def messages_fragment(
    conversation_id: ConversationId, read: CurrentInboxView, shown: PageSize = _PAGE
) -> Response:
    """The thread alone."""
    return await read.thread(conversation_id, count=shown)


@router.get(HOME + "/{conversation_id}/about")
async def details_fragment(conversation_id: ConversationId, read: CurrentInboxView) -> Response:
    """The customer and their orders."""
    return await read.about(conversation_id)


@router.get(HOME + "/{conversation_id}/messages/{message_id}/why")
async def reply_trace_fragment(
    conversation_id: ConversationId,
    message_id: UUID,
    desk: CurrentSession,
    explanations: ReplyTraces,
) -> Response:
    """What the AI read, asked and was told before it wrote this."""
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
    """Answer as a person, and the AI is silent from now on; or ``as`` a ``note`` write to
    colleagues, and the customer never sees it."""
    desk, form = _writer(read.desk), await read_form(request)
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
    """Say once more what did not arrive."""
    desk, text = _writer(read.desk), (await read_form(request)).get("text", "")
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
    """Answer with a file, the body. Its name and the text below it come in headers, which nobody
    logs, encoded as in an address."""
    desk = _writer(read.desk)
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
    """What came or went with a message."""
    desk.require(Scope.CONVERSATIONS_READ)
    found = await files.get(desk.tenant_id, conversation_id, message_id)
    return file_response(found.data, found.mimetype, found.filename, wanted=range)


@router.post(HOME + "/{conversation_id}/take-over")
async def take_over(
    conversation_id: ConversationId, read: CurrentInboxView, conversations: Conversations
) -> Response:
    desk = _writer(read.desk)
    await conversations.take_over(
        desk.tenant_id, conversation_id, actor=desk.caller.name, member_id=desk.session.user_id
    )
    return await read.page(conversation_id)


@router.post(HOME + "/{conversation_id}/return-to-ai")
async def return_to_ai(
    conversation_id: ConversationId, read: CurrentInboxView, conversations: Conversations
) -> Response:
    desk = _writer(read.desk)
    await conversations.return_to_ai(desk.tenant_id, conversation_id, actor=desk.caller.name)
    return await read.page(conversation_id)


@router.post(HOME + "/{conversation_id}/resolve")
async def resolve(
    conversation_id: ConversationId, read: CurrentInboxView, inbox: Inbox
) -> Response:
    """Nothing is left to do; the AI has the conversation again."""
    desk = _writer(read.desk)
    done = InboxChanges(status=ConversationStatus.RESOLVED)
    await inbox.change(desk.tenant_id, conversation_id, done, actor=desk.caller.name)
    return await read.page(conversation_id)


@router.post(HOME + "/{conversation_id}/snooze")
async def snooze(conversation_id: ConversationId, read: CurrentInboxView, inbox: Inbox) -> Response:
    """Nothing is to be done until the customer writes."""
    desk = _writer(read.desk)
    later = InboxChanges(status=ConversationStatus.SNOOZED)
    await inbox.change(desk.tenant_id, conversation_id, later, actor=desk.caller.name)
    return await read.page(conversation_id)


@router.post(HOME + "/{conversation_id}/assignee")
async def assign(
    request: Request, conversation_id: ConversationId, read: CurrentInboxView, inbox: Inbox
) -> Response:
    """Give it to a member, who answers from then on, or to nobody."""
    desk = _writer(read.desk)
    member = (await read_form(request)).get("member")
    given = InboxChanges(assignee=_member(member)) if member else InboxChanges(unassign=True)
    await inbox.change(desk.tenant_id, conversation_id, given, actor=desk.caller.name)
    return await read.about(conversation_id)


@router.post(HOME + "/{conversation_id}/seen")
async def mark_read(
    conversation_id: ConversationId, read: CurrentInboxView, inbox: Inbox
) -> Response:
    """Staff have looked at what the customer wrote."""
    desk = _writer(read.desk)
    looked = InboxChanges(read=True)
    await inbox.change(desk.tenant_id, conversation_id, looked, actor=desk.caller.name)
    return await read.page(conversation_id)


@router.post(HOME + "/{conversation_id}/labels/{label_id}")
async def add_label(
    conversation_id: ConversationId, label_id: LabelId, read: CurrentInboxView, labels: Labels
) -> Response:
    desk = _writer(read.desk)
    await labels.apply(desk.tenant_id, [conversation_id], [label_id], actor=desk.caller.name)
    return await read.about(conversation_id)


@router.delete(HOME + "/{conversation_id}/labels/{label_id}")
async def remove_label(
    conversation_id: ConversationId, label_id: LabelId, read: CurrentInboxView, labels: Labels
) -> Response:
    desk = _writer(read.desk)
    await labels.remove(desk.tenant_id, conversation_id, label_id, actor=desk.caller.name)
    return await read.about(conversation_id)


def _member(written: str) -> UserId:
    """Raises `MemberNotFound`."""
    try:
        return UserId(UUID(written))
    except ValueError as error:
        raise MemberNotFound from error


def _writer(desk: ConsoleSession) -> ConsoleSession:
    desk.require(Scope.CONVERSATIONS_WRITE)
    return desk
