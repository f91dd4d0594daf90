"""Console routes of the ticket list."""

from dataclasses import replace
from typing import Annotated, Final

from fastapi import Depends, Request, Response

from commerce_agent.application.queries.ticket_queries import TicketFilter
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.domain.entities.ticket import IllegalTicketTransition
from commerce_agent.domain.value_objects.ids import TicketId
from commerce_agent.domain.value_objects.ticket_status import TicketStatus
from gateway.domain.entities.api_key import Scope
from gateway.domain.value_objects.features import Feature
from gateway.interface.console import forms
from gateway.interface.console.forms import Search
from gateway.interface.console.routing import console_router
from gateway.interface.console.sign_in.login import read_form
from gateway.interface.console.tickets.context import ticket_context
from gateway.interface.console.view import CurrentView, View, get_view
from gateway.interface.http.console_session import ConsoleSession, CurrentSession
from gateway.interface.schemas.common import Cursor

router = console_router("")

_PAGE_SIZE: Final = 50
LIST: Final = "/console/tickets"
_VIEW: Final = Depends(get_view)


class TicketListView:
    """Loads and renders the ticket list with the signed-in member's visibility."""

    def __init__(
        self,
        session: CurrentSession,
        done: bool = False,
        view: View = _VIEW,
        text: Search = "",
        mine: bool = False,
        cursor: Cursor = None,
    ) -> None:
        session.require(Scope.TICKETS_READ)
        self.session = session
        self._view = view
        self._tickets = view.helpdesk.ticket_queries
        self._cursor = cursor
        assignee = session.session.user_id if mine else None
        self._filter = TicketFilter(
            unsolved=not done,
            text=text.strip(),
            assignee=assignee,
            include_tests=False,
        ).with_tests_if_searching()

    async def page(self) -> Response:
        """Render the unsolved tickets, or with ``done`` the solved ones, newest first."""
        hidden = await self._view.hidden()
        lists_all = bool(self._filter.text) or Feature.TEAM not in hidden
        which = replace(self._filter, include_duplicates=lists_all)
        tickets = await self._tickets.list(
            self.session.tenant_id, which, limit=_PAGE_SIZE, cursor=self._cursor
        )
        return await self._view.page(
            "console/tickets/list.html",
            tickets=tickets,
            filters=self._filter,
            done=not self._filter.unsolved,
            **await ticket_context(self._view, tickets.data, hidden),
        )


CurrentTicketListView = Annotated[TicketListView, Depends()]


@router.get(LIST)
async def ticket_list_page(read: CurrentTicketListView) -> Response:
    """Render the ticket list, including tickets without a conversation."""
    return await read.page()


@router.post(LIST + "/{ticket_id}/status")
async def move_ticket_from_list(
    request: Request, ticket_id: TicketId, read: CurrentTicketListView, view: CurrentView
) -> Response:
    """Change a ticket's status."""
    await _move(request, ticket_id, read.session, view.helpdesk.tickets)
    return forms.done()


async def _move(
    request: Request, ticket_id: TicketId, session: ConsoleSession, tickets: TicketService
) -> None:
    session.require(Scope.TICKETS_WRITE)
    status = (await read_form(request)).get("status", "")
    if status not in tuple(TicketStatus):
        raise IllegalTicketTransition
    await tickets.move(
        session.tenant_id, ticket_id, TicketStatus(status), actor=session.caller.name
    )
