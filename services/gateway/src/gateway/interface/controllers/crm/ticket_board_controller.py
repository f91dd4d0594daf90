"""How tickets are arranged: boards with columns, and templates for what comes often."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Response

from commerce_agent.domain.entities.ticket_board import TicketBoard
from commerce_agent.domain.value_objects.ids import BoardId, TicketTemplateId
from gateway.crm.dependencies import (
    CurrentCaller,
    KeyFor,
    TicketBoards,
    TicketList,
    TicketTemplates,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import (
    Cursor,
    Limit,
    PageOf,
    expected_version,
    page_of,
    tagged,
)
from gateway.interface.schemas.tickets import (
    AppliedTemplateAnswer,
    BoardAnswer,
    BoardCreate,
    BoardUpdate,
    LinksBody,
    TemplateAnswer,
    TemplateBody,
    TicketAnswer,
)
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/crm", tags=["tickets"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(KeyFor(Scope.TICKETS_READ))]
Opener = Annotated[TenantId, Depends(KeyFor(Scope.TICKETS_WRITE))]
Arranger = Annotated[TenantId, Depends(KeyFor(Scope.DESK_WRITE))]
Expected = Annotated[int | None, Depends(expected_version)]


@router.post("/ticket-boards", status_code=201, response_model=BoardAnswer, responses=errors(409))
async def create_board(
    body: BoardCreate, tenant: Arranger, boards: TicketBoards, response: Response
) -> TicketBoard:
    """Another board with its own columns."""
    board = await boards.create(tenant, name=body.name, columns=body.wanted())
    response.headers["location"] = f"/v1/crm/ticket-boards/{board.id}"
    tagged(response, board.version)
    return board


@router.get("/ticket-boards")
async def list_boards(tenant: Reader, tickets: TicketList) -> PageOf[BoardAnswer]:
    """All boards, the default one first. The first ticket makes it."""
    boards = await tickets.boards(tenant)
    return PageOf(data=[BoardAnswer.model_validate(board) for board in boards])


@router.get("/ticket-boards/{board_id}", response_model=BoardAnswer)
async def get_board(
    board_id: BoardId, tenant: Reader, tickets: TicketList, response: Response
) -> TicketBoard:
    """One board."""
    board = await tickets.board(tenant, board_id)
    tagged(response, board.version)
    return board


@router.patch("/ticket-boards/{board_id}", response_model=BoardAnswer, responses=errors(409, 412))
async def update_board(
    board_id: BoardId,
    body: BoardUpdate,
    tenant: Arranger,
    boards: TicketBoards,
    expected: Expected,
    response: Response,
) -> TicketBoard:
    """Name it otherwise, give it other columns, or make it the default one."""
    board = await boards.change(
        tenant,
        board_id,
        name=body.name,
        columns=body.wanted(),
        make_default=body.make_default,
        expected_version=expected,
    )
    tagged(response, board.version)
    return board


@router.delete("/ticket-boards/{board_id}", status_code=204, responses=errors(409))
async def delete_board(board_id: BoardId, tenant: Arranger, boards: TicketBoards) -> None:
    """Remove a board without tickets."""
    await boards.remove(tenant, board_id)


@router.get("/ticket-boards/{board_id}/tickets")
async def list_board_tickets(
    board_id: BoardId,
    tenant: Reader,
    tickets: TicketList,
    limit: Limit = 50,
    cursor: Cursor = None,
    column: Annotated[str | None, Query(max_length=80, description="A column's name.")] = None,
) -> PageOf[TicketAnswer]:
    """A board's tickets in its order, or one column from the top."""
    page = await tickets.on_board(tenant, board_id, column=column, limit=limit, cursor=cursor)
    return page_of(page, TicketAnswer.model_validate)


@router.post(
    "/ticket-templates", status_code=201, response_model=TemplateAnswer, responses=errors(409)
)
async def create_template(
    body: TemplateBody, tenant: Arranger, templates: TicketTemplates, response: Response
) -> TemplateAnswer:
    """Write once what is opened often."""
    template = await templates.create(tenant, body.content())
    response.headers["location"] = f"/v1/crm/ticket-templates/{template.id}"
    tagged(response, template.version)
    return TemplateAnswer.of(template)


@router.get("/ticket-templates")
async def list_templates(tenant: Reader, tickets: TicketList) -> PageOf[TemplateAnswer]:
    """All templates, by name."""
    return PageOf(data=[TemplateAnswer.of(each) for each in await tickets.templates(tenant)])


@router.get("/ticket-templates/{template_id}")
async def get_template(
    template_id: TicketTemplateId, tenant: Reader, tickets: TicketList, response: Response
) -> TemplateAnswer:
    """One template."""
    template = await tickets.template(tenant, template_id)
    tagged(response, template.version)
    return TemplateAnswer.of(template)


@router.put("/ticket-templates/{template_id}", responses=errors(409, 412))
async def replace_template(
    template_id: TicketTemplateId,
    body: TemplateBody,
    tenant: Arranger,
    templates: TicketTemplates,
    expected: Expected,
    response: Response,
) -> TemplateAnswer:
    """Have the template say this. Tickets that were made from it stay as they are."""
    template = await templates.change(
        tenant, template_id, body.content(), expected_version=expected
    )
    tagged(response, template.version)
    return TemplateAnswer.of(template)


@router.delete("/ticket-templates/{template_id}", status_code=204)
async def delete_template(
    template_id: TicketTemplateId, tenant: Arranger, templates: TicketTemplates
) -> None:
    """Remove a template."""
    await templates.remove(tenant, template_id)


@router.post(
    "/ticket-templates/{template_id}/apply", status_code=201, response_model=AppliedTemplateAnswer
)
async def apply_template(
    template_id: TicketTemplateId,
    body: LinksBody,
    tenant: Opener,
    caller: CurrentCaller,
    templates: TicketTemplates,
) -> AppliedTemplateAnswer:
    """Open a ticket from a template, about a conversation, customer or order."""
    applied = await templates.apply(tenant, template_id, body.links(), actor=caller.name)
    return AppliedTemplateAnswer(
        ticket=TicketAnswer.model_validate(applied.ticket), missing=list(applied.missing)
    )
