"""Routes for ticket boards and ticket templates."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Response

from commerce_agent.application.services.tickets.boards import (
    TicketBoardService,
    TicketTemplateService,
)
from commerce_agent.domain.entities.ticket_board import TicketBoard
from commerce_agent.domain.value_objects.ids import BoardId, TicketTemplateId
from commerce_agent.infrastructure.persistence.tickets.queries import SqlTicketQueries
from gateway.crm.dependencies import CallerTenant, CurrentCaller, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import (
    Cursor,
    ExpectedVersion,
    Limit,
    PageOf,
    page_of,
    with_etag,
)
from gateway.interface.schemas.tickets import (
    AppliedTemplateResponse,
    BoardCreate,
    BoardResponse,
    BoardUpdate,
    LinksBody,
    TemplateBody,
    TicketResponse,
    TicketTemplateResponse,
)
from shared.kernel import limits
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/crm", tags=["tickets"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(CallerTenant(Scope.TICKETS_READ))]
TicketWriter = Annotated[TenantId, Depends(CallerTenant(Scope.TICKETS_WRITE))]
Writer = Annotated[TenantId, Depends(CallerTenant(Scope.HELPDESK_WRITE))]


@router.post("/ticket-boards", status_code=201, response_model=BoardResponse, responses=errors(409))
async def create_board(
    body: BoardCreate, tenant: Writer, boards: Service[TicketBoardService], response: Response
) -> TicketBoard:
    """Create a ticket board.

    Returns 409 `ticket_board_name_taken` if the shop already uses the name and 422
    `bad_ticket_board` for invalid columns.
    """
    board = await boards.create(tenant, name=body.name, columns=body.wanted())
    response.headers["location"] = f"/v1/crm/ticket-boards/{board.id}"
    return with_etag(response, board)


@router.get("/ticket-boards")
async def list_boards(tenant: Reader, tickets: Service[SqlTicketQueries]) -> PageOf[BoardResponse]:
    """List all ticket boards, the default first.

    The default board is created with the shop's first ticket.
    """
    boards = await tickets.boards(tenant)
    return PageOf(data=[BoardResponse.model_validate(board) for board in boards])


@router.get("/ticket-boards/{board_id}", response_model=BoardResponse)
async def get_board(
    board_id: BoardId, tenant: Reader, tickets: Service[SqlTicketQueries], response: Response
) -> TicketBoard:
    """Get a ticket board."""
    return with_etag(response, await tickets.board(tenant, board_id))


@router.patch("/ticket-boards/{board_id}", response_model=BoardResponse, responses=errors(409, 412))
async def update_board(
    board_id: BoardId,
    body: BoardUpdate,
    tenant: Writer,
    boards: Service[TicketBoardService],
    expected: ExpectedVersion,
    response: Response,
) -> TicketBoard:
    """Update a ticket board's name or columns, or make it the default.

    Returns 409 `ticket_board_name_taken` if the shop already uses the name and 422
    `bad_ticket_board` for invalid columns.
    """
    board = await boards.change(
        tenant,
        board_id,
        name=body.name,
        columns=body.wanted(),
        make_default=body.make_default,
        expected_version=expected,
    )
    return with_etag(response, board)


@router.delete("/ticket-boards/{board_id}", status_code=204, responses=errors(409))
async def delete_board(
    board_id: BoardId, tenant: Writer, boards: Service[TicketBoardService]
) -> None:
    """Delete a ticket board.

    Returns 409 `ticket_board_in_use` if it is the default board, has tickets or is used by a
    template.
    """
    await boards.remove(tenant, board_id)


@router.get("/ticket-boards/{board_id}/tickets")
async def list_board_tickets(
    board_id: BoardId,
    tenant: Reader,
    tickets: Service[SqlTicketQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
    column: Annotated[
        str | None, Query(max_length=limits.BOARD_NAME, description="A column's name.")
    ] = None,
) -> PageOf[TicketResponse]:
    """List the tickets of a board or of one of its columns, in board order."""
    page = await tickets.on_board(tenant, board_id, column=column, limit=limit, cursor=cursor)
    return page_of(page, TicketResponse.model_validate)


@router.post(
    "/ticket-templates",
    status_code=201,
    response_model=TicketTemplateResponse,
    responses=errors(409),
)
async def create_ticket_template(
    body: TemplateBody,
    tenant: Writer,
    templates: Service[TicketTemplateService],
    response: Response,
) -> TicketTemplateResponse:
    """Create a ticket template.

    Returns 409 `ticket_template_name_taken` if the shop already uses the name.
    """
    template = await templates.create(tenant, body.content())
    response.headers["location"] = f"/v1/crm/ticket-templates/{template.id}"
    return TicketTemplateResponse.of(with_etag(response, template))


@router.get("/ticket-templates")
async def list_ticket_templates(
    tenant: Reader, tickets: Service[SqlTicketQueries]
) -> PageOf[TicketTemplateResponse]:
    """List all ticket templates, sorted by name."""
    return PageOf(
        data=[TicketTemplateResponse.of(each) for each in await tickets.templates(tenant)]
    )


@router.get("/ticket-templates/{template_id}")
async def get_ticket_template(
    template_id: TicketTemplateId,
    tenant: Reader,
    tickets: Service[SqlTicketQueries],
    response: Response,
) -> TicketTemplateResponse:
    """Get a ticket template."""
    template = await tickets.template(tenant, template_id)
    return TicketTemplateResponse.of(with_etag(response, template))


@router.put("/ticket-templates/{template_id}", responses=errors(409, 412))
async def replace_ticket_template(
    template_id: TicketTemplateId,
    body: TemplateBody,
    tenant: Writer,
    templates: Service[TicketTemplateService],
    expected: ExpectedVersion,
    response: Response,
) -> TicketTemplateResponse:
    """Replace a ticket template.

    Tickets already created from it do not change. Returns 409 `ticket_template_name_taken` if the
    shop already uses the name.
    """
    template = await templates.change(
        tenant, template_id, body.content(), expected_version=expected
    )
    return TicketTemplateResponse.of(with_etag(response, template))


@router.delete("/ticket-templates/{template_id}", status_code=204)
async def delete_ticket_template(
    template_id: TicketTemplateId, tenant: Writer, templates: Service[TicketTemplateService]
) -> None:
    """Delete a ticket template."""
    await templates.remove(tenant, template_id)


@router.post(
    "/ticket-templates/{template_id}/apply", status_code=201, response_model=AppliedTemplateResponse
)
async def apply_ticket_template(
    template_id: TicketTemplateId,
    body: LinksBody,
    tenant: TicketWriter,
    caller: CurrentCaller,
    templates: Service[TicketTemplateService],
) -> AppliedTemplateResponse:
    """Create a ticket from a template.

    Returns 404 `conversation_not_found`, `customer_not_found` or `order_not_found` for an unknown
    link.
    """
    applied = await templates.apply(tenant, template_id, body.links(), actor=caller.name)
    return AppliedTemplateResponse(
        ticket=TicketResponse.model_validate(applied.ticket), missing=list(applied.missing)
    )
