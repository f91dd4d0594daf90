"""Console routes of the ticket list."""

from dataclasses import replace
from typing import Final

from fastapi import Response

from commerce_agent.application.queries.ticket_queries import TicketFilter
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
from gateway.interface.console.view import CurrentView
from gateway.interface.schemas.common import Cursor

router = console_router("/console/tickets", Scope.TICKETS_READ)

_PAGE_SIZE: Final = 50


@router.get("")
async def ticket_list_page(
    view: CurrentView,
    done: bool = False,
    text: Search = "",
    mine: bool = False,
    cursor: Cursor = None,
) -> Response:
    """Render the unsolved tickets, or with ``done`` the solved ones, newest first."""
    filters = TicketFilter(
        unsolved=not done,
        text=text.strip(),
        assignee=view.member_id if mine else None,
        include_tests=False,
    ).with_tests_if_searching()
    hidden = await view.hidden()
    which = replace(filters, include_duplicates=bool(filters.text) or Feature.TEAM not in hidden)
    queries = view.helpdesk.ticket_queries
    tickets = await queries.list(view.tenant_id, which, limit=_PAGE_SIZE, cursor=cursor)
    return await view.page(
        "console/tickets/list.html",
        tickets=tickets,
        filters=filters,
        done=done,
        **await ticket_context(view, tickets.data, hidden),
    )


@router.post("/{ticket_id}/status")
async def change_status(view: CurrentView, ticket_id: TicketId) -> Response:
    view.require(Scope.TICKETS_WRITE)
    status = (await read_form(view.request)).get("status", "")
    if status not in tuple(TicketStatus):
        raise IllegalTicketTransition
    await view.helpdesk.tickets.move(
        view.tenant_id, ticket_id, TicketStatus(status), actor=view.caller.name
    )
    return forms.done()
