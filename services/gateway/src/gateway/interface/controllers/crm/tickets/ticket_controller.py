"""Routes for support tickets."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Response

from commerce_agent.application.queries.ticket_queries import TicketFilter
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.domain.entities.ticket import Comment, Ticket
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, TicketId, UserId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.infrastructure.persistence.tickets.queries import SqlTicketQueries
from gateway.crm.dependencies import CallerTenant, CurrentCaller, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import (
    Cursor,
    ExpectedVersion,
    IncludeTests,
    Limit,
    PageOf,
    page_of,
    with_etag,
)
from gateway.interface.schemas.tickets import (
    Assignment,
    CommentCreate,
    CommentResponse,
    TicketCreate,
    TicketEventResponse,
    TicketMove,
    TicketResponse,
    TicketUpdate,
)
from shared.kernel import limits
from shared.kernel.ids import ConversationId, TenantId

router = APIRouter(prefix="/v1/crm/tickets", tags=["tickets"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(CallerTenant(Scope.TICKETS_READ))]
Writer = Annotated[TenantId, Depends(CallerTenant(Scope.TICKETS_WRITE))]


@router.post("", status_code=201, response_model=TicketResponse)
async def create_ticket(
    body: TicketCreate,
    tenant: Writer,
    caller: CurrentCaller,
    tickets: Service[TicketService],
    response: Response,
) -> Ticket:
    """Create a ticket and start its SLA timers.

    Returns 404 `conversation_not_found`, `customer_not_found` or `order_not_found` for an unknown
    link.
    """
    ticket = await tickets.open(tenant, body.draft(), actor=caller.name)
    response.headers["location"] = f"/v1/crm/tickets/{ticket.id}"
    return with_etag(response, ticket)


@router.get("")
async def list_tickets(
    tenant: Reader,
    tickets: Service[SqlTicketQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
    status: TicketStatus | None = None,
    priority: TicketPriority | None = None,
    assignee: UserId | None = None,
    watcher: UserId | None = None,
    conversation_id: ConversationId | None = None,
    customer_id: CustomerId | None = None,
    order_id: OrderId | None = None,
    unsolved: Annotated[
        bool | None, Query(description="The ticket is not yet resolved or closed.")
    ] = None,
    breached: Annotated[bool | None, Query(description="An SLA target was missed.")] = None,
    search: Annotated[
        str | None,
        Query(max_length=limits.SEARCH, description="Part of the subject, or the number."),
    ] = None,
    include_tests: IncludeTests = False,
) -> PageOf[TicketResponse]:
    """List tickets, newest first. A search, or a filter by a record, also finds test tickets."""
    filters = TicketFilter(
        status=status,
        priority=priority,
        assignee=assignee,
        watcher=watcher,
        conversation_id=conversation_id,
        customer_id=customer_id,
        order_id=order_id,
        unsolved=unsolved,
        breached=breached,
        text=search,
        include_tests=include_tests,
    ).with_tests_if_searching()
    page = await tickets.list(tenant, filters, limit=limit, cursor=cursor)
    return page_of(page, TicketResponse.model_validate)


@router.get("/{ticket_id}", response_model=TicketResponse)
async def get_ticket(
    ticket_id: TicketId, tenant: Reader, tickets: Service[SqlTicketQueries], response: Response
) -> Ticket:
    """Get a ticket with its SLA timers.

    Both timers pause while the ticket is `pending`. The event `ticket.sla_warned` is emitted when a
    quarter of the time is left, and `ticket.sla_breached` when it has run out.
    """
    return with_etag(response, await tickets.get(tenant, ticket_id))


@router.patch("/{ticket_id}", response_model=TicketResponse, responses=errors(409, 412))
async def update_ticket(
    ticket_id: TicketId,
    body: TicketUpdate,
    tenant: Writer,
    caller: CurrentCaller,
    tickets: Service[TicketService],
    expected: ExpectedVersion,
    response: Response,
) -> Ticket:
    """Update a ticket.

    Changing the priority changes the SLA targets. Returns 409 `ticket_closed` for a closed ticket.
    """
    ticket = await tickets.change(
        tenant, ticket_id, body.wanted(), actor=caller.name, expected_version=expected
    )
    return with_etag(response, ticket)


@router.post("/{ticket_id}/assign", response_model=TicketResponse, responses=errors(409))
async def assign_ticket(
    ticket_id: TicketId,
    body: Assignment,
    tenant: Writer,
    caller: CurrentCaller,
    tickets: Service[TicketService],
) -> Ticket:
    """Assign a ticket to a member, or unassign it.

    Returns 404 `member_not_found` for an unknown member and 409 `ticket_closed` for a closed
    ticket.
    """
    return await tickets.assign(tenant, ticket_id, body.assignee, actor=caller.name)


@router.post("/{ticket_id}/move", response_model=TicketResponse, responses=errors(409, 412))
async def move_ticket(
    ticket_id: TicketId,
    body: TicketMove,
    tenant: Writer,
    caller: CurrentCaller,
    tickets: Service[TicketService],
    expected: ExpectedVersion,
) -> Ticket:
    """Move a ticket to another status, or to a column of its board.

    Returns 404 `ticket_column_not_found` for an unknown column and 409 `illegal_ticket_transition`
    if the current status does not allow the move.

    `open`, `in_progress` and `pending` tickets can be resolved or closed. A `resolved` one can be
    reopened or closed, and `closed` is final.
    """
    if body.status is not None:
        return await tickets.move(
            tenant,
            ticket_id,
            body.status,
            actor=caller.name,
            tell_customer=body.tell_customer,
            expected_version=expected,
        )
    return await tickets.drop(
        tenant,
        ticket_id,
        body.column or "",
        after=body.after,
        actor=caller.name,
        tell_customer=body.tell_customer,
        expected_version=expected,
    )


@router.post(
    "/{ticket_id}/comments", status_code=201, response_model=CommentResponse, responses=errors(409)
)
async def add_ticket_comment(
    ticket_id: TicketId,
    body: CommentCreate,
    tenant: Writer,
    caller: CurrentCaller,
    tickets: Service[TicketService],
) -> Comment:
    """Add an internal or public comment to a ticket.

    Returns 409 `ticket_closed` for a closed ticket. A public comment is sent to the customer, and
    returns 409 `ticket_without_conversation` or `customer_opted_out` if that is not possible.
    """
    return await tickets.comment(
        tenant, ticket_id, body.text, public=body.public, actor=caller.name
    )


@router.get("/{ticket_id}/comments")
async def list_ticket_comments(
    ticket_id: TicketId,
    tenant: Reader,
    tickets: Service[SqlTicketQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[CommentResponse]:
    """List a ticket's comments, oldest first."""
    page = await tickets.comments(tenant, ticket_id, limit=limit, cursor=cursor)
    return page_of(page, CommentResponse.model_validate)


@router.get("/{ticket_id}/history")
async def list_ticket_history(
    ticket_id: TicketId,
    tenant: Reader,
    tickets: Service[SqlTicketQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[TicketEventResponse]:
    """List a ticket's change history, oldest first."""
    page = await tickets.history(tenant, ticket_id, limit=limit, cursor=cursor)
    return page_of(page, TicketEventResponse.model_validate)
