"""What staff do with tickets: beside a conversation, and all that wait for somebody."""

from typing import Annotated, Final
from uuid import UUID
from zoneinfo import ZoneInfo

from fastapi import APIRouter, Depends, Request, Response

from commerce_agent.application.queries.ticket_queries import TicketFilter
from commerce_agent.domain.entities.ticket import (
    IllegalTicketTransition,
    TicketDraft,
    TicketLinks,
)
from commerce_agent.domain.value_objects.ids import TicketId
from commerce_agent.domain.value_objects.text import tidy_line
from commerce_agent.domain.value_objects.ticket_status import TicketStatus
from gateway.crm.dependencies import ChannelList, Staff, TenantList, TicketList, Tickets
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.access import ConsoleSession, CurrentSession
from gateway.interface.console.inbox import CurrentInboxView
from gateway.interface.console.login import HOME, read_form
from gateway.interface.pages import page
from shared.kernel.clock import utc_now
from shared.kernel.ids import ConversationId

router = APIRouter(include_in_schema=False)

_SUBJECT: Final = 80
"""Characters of a message that name the ticket about it."""
_SHOWN: Final = 100
LIST: Final = "/console/tickets"


class TicketListView:
    """The page of all tickets, as the member of staff may read them."""

    def __init__(
        self,
        desk: CurrentSession,
        tickets: TicketList,
        channels: ChannelList,
        tenants: TenantList,
        staff: Staff,
        done: bool = False,
    ) -> None:
        desk.require(Scope.TICKETS_READ)
        self.desk, self._done = desk, done
        self._tickets, self._channels = tickets, channels
        self._tenants, self._staff = tenants, staff

    async def page(self) -> Response:
        """What is to do, or what is done, the newest first."""
        tenant_id = self.desk.tenant_id
        shop = await self._tenants.get(tenant_id)
        wanted = TicketFilter(unsolved=not self._done)
        found = await self._tickets.list(tenant_id, wanted, limit=_SHOWN)
        return page(
            "console/tickets.html",
            zone=ZoneInfo(shop.timezone),
            now=utc_now(),
            session=self.desk.session,
            form_token=self.desk.form_token,
            shop=shop,
            channels=(await self._channels.list(tenant_id)).data,
            to_do=await self._tickets.to_do(tenant_id),
            tickets=found.data,
            names={member.id: member.name for member in await self._staff.list(tenant_id)},
            done=self._done,
            here=LIST + ("?done=true" if self._done else ""),
        )


CurrentTicketListView = Annotated[TicketListView, Depends()]


@router.get(LIST)
async def ticket_list_page(read: CurrentTicketListView) -> Response:
    """All that wait for somebody, also those of no conversation."""
    return await read.page()


@router.post(LIST + "/{ticket_id}/status")
async def move_ticket_from_list(
    request: Request, ticket_id: TicketId, read: CurrentTicketListView, tickets: Tickets
) -> Response:
    """Give a ticket another status."""
    await _move(request, ticket_id, read.desk, tickets)
    return await read.page()


@router.post(HOME + "/{conversation_id}/messages/{message_id}/ticket")
async def open_ticket(
    request: Request,
    conversation_id: ConversationId,
    message_id: UUID,
    read: CurrentInboxView,
    tickets: Tickets,
) -> Response:
    """See to what the customer wrote. Of one message there is one ticket, however often asked."""
    desk, text = read.desk, (await read_form(request)).get("text", "")
    desk.require(Scope.TICKETS_WRITE)
    draft = TicketDraft(
        subject=tidy_line(text.strip().partition("\n")[0], longest=_SUBJECT),
        description="\n".join(tidy_line(line, longest=len(text)) for line in text.splitlines()),
        links=TicketLinks(conversation_id=conversation_id),
        source_key=f"message {message_id}",
    )
    await tickets.open(desk.tenant_id, draft, actor=desk.caller.name)
    return await read.about(conversation_id)


@router.post(HOME + "/{conversation_id}/tickets/{ticket_id}/status")
async def move_ticket(
    request: Request,
    conversation_id: ConversationId,
    ticket_id: TicketId,
    read: CurrentInboxView,
    tickets: Tickets,
) -> Response:
    """Give one of the customer's tickets another status."""
    await _move(request, ticket_id, read.desk, tickets)
    return await read.about(conversation_id)


async def _move(
    request: Request, ticket_id: TicketId, desk: ConsoleSession, tickets: Tickets
) -> None:
    desk.require(Scope.TICKETS_WRITE)
    wanted = (await read_form(request)).get("status", "")
    if wanted not in tuple(TicketStatus):
        raise IllegalTicketTransition
    await tickets.move(desk.tenant_id, ticket_id, TicketStatus(wanted), actor=desk.caller.name)
