"""Console routes for tickets, in the ticket list and in a conversation's sidebar."""

from typing import Annotated, Final
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request, Response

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
from gateway.interface.console import forms
from gateway.interface.console.access import ConsoleSession, CurrentSession
from gateway.interface.console.inbox import CurrentInboxView
from gateway.interface.console.login import HOME, read_form
from gateway.interface.console.ticketing.context import ticket_context
from gateway.interface.console.view import View, get_view
from shared.kernel.ids import ConversationId

router = APIRouter(include_in_schema=False)

_MAX_SUBJECT_LENGTH: Final = 80
"""A ticket created from a message takes this many characters of it as its subject."""
_PAGE_SIZE: Final = 50
LIST: Final = "/console/tickets"
_VIEW: Final = Depends(get_view)


class TicketListView:
    """Loads and renders the ticket list with the signed-in member's visibility."""

    def __init__(
        self,
        desk: CurrentSession,
        tickets: TicketList,
        channels: ChannelList,
        tenants: TenantList,
        staff: Staff,
        done: bool = False,
        view: View = _VIEW,
        text: Annotated[str, Query(max_length=100)] = "",
        mine: bool = False,
        cursor: Annotated[str | None, Query(max_length=500)] = None,
    ) -> None:
        desk.require(Scope.TICKETS_READ)
        self.desk, self._view, self._tickets, self._cursor = desk, view, tickets, cursor
        assignee = desk.session.user_id if mine else None
        self._filter = TicketFilter(unsolved=not done, text=text.strip(), assignee=assignee)

    async def page(self) -> Response:
        """Render the unsolved tickets, or with ``done`` the solved ones, newest first."""
        tickets = await self._tickets.list(
            self.desk.tenant_id, self._filter, limit=_PAGE_SIZE, cursor=self._cursor
        )
        return await self._view.page(
            "console/tickets/list.html",
            tickets=tickets,
            filters=self._filter,
            done=not self._filter.unsolved,
            **await ticket_context(self._view, tickets.data),
        )


CurrentTicketListView = Annotated[TicketListView, Depends()]


@router.get(LIST)
async def ticket_list_page(read: CurrentTicketListView) -> Response:
    """Render the ticket list, including tickets without a conversation."""
    return await read.page()


@router.post(LIST + "/{ticket_id}/status")
async def move_ticket_from_list(
    request: Request, ticket_id: TicketId, read: CurrentTicketListView, tickets: Tickets
) -> Response:
    """Change a ticket's status."""
    await _move(request, ticket_id, read.desk, tickets)
    return forms.done()


@router.post(HOME + "/{conversation_id}/messages/{message_id}/ticket")
async def open_ticket(
    request: Request,
    conversation_id: ConversationId,
    message_id: UUID,
    read: CurrentInboxView,
    tickets: Tickets,
) -> Response:
    """Create a ticket from a message. Idempotent: a message gets at most one ticket."""
    desk, text = read.desk, (await read_form(request)).get("text", "")
    desk.require(Scope.TICKETS_WRITE)
    draft = TicketDraft(
        subject=tidy_line(text.strip().partition("\n")[0], longest=_MAX_SUBJECT_LENGTH),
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
    """Change a ticket's status and render the customer sidebar."""
    await _move(request, ticket_id, read.desk, tickets)
    return await read.about(conversation_id)


async def _move(
    request: Request, ticket_id: TicketId, desk: ConsoleSession, tickets: Tickets
) -> None:
    desk.require(Scope.TICKETS_WRITE)
    status = (await read_form(request)).get("status", "")
    if status not in tuple(TicketStatus):
        raise IllegalTicketTransition
    await tickets.move(desk.tenant_id, ticket_id, TicketStatus(status), actor=desk.caller.name)
