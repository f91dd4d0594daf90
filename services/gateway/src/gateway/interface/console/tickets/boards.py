"""Console routes for ticket boards: their columns, moving a ticket, and managing boards."""

from typing import Annotated, Final

from fastapi import Form, Query, Response
from pydantic import Field

from commerce_agent.application.queries.page import MAX_PAGE_SIZE, Page
from commerce_agent.domain.entities.ticket import Ticket
from commerce_agent.domain.entities.ticket_board import DEFAULT_COLUMNS, BoardNameTaken, Column
from commerce_agent.domain.value_objects.ids import BoardId, TicketId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.tickets.context import board_label, ticket_context
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits

router = console_router("/console/tickets/boards", Scope.TICKETS_READ)

_CARDS: Final = 20
"""Tickets shown in a column at first."""


class BoardForm(FormModel):
    name: str = Field(max_length=limits.BOARD_NAME)
    columns: list[str] = Field(default=[], max_length=limits.BOARD_COLUMNS)
    is_default: bool = False


class MoveForm(FormModel):
    ticket: TicketId
    column: str = Field(max_length=limits.BOARD_NAME)
    after: TicketId | None = None


@router.get("")
async def board_page(
    view: CurrentView,
    board: BoardId | None = None,
    cards: Annotated[int, Query(ge=1, le=MAX_PAGE_SIZE)] = _CARDS,
) -> Response:
    """Render a board, or the default one. A shop gets its first board with its first ticket."""
    tickets = view.helpdesk.ticket_queries
    boards = await tickets.boards(view.tenant_id)
    shown = await tickets.board(view.tenant_id, board) if board else next(iter(boards), None)
    columns: list[tuple[Column, Page[Ticket]]] = [(each, Page(())) for each in DEFAULT_COLUMNS]
    if shown is not None:
        columns = [
            (each, await tickets.on_board(view.tenant_id, shown.id, column=each.name, limit=cards))
            for each in shown.columns
        ]
    return await view.page(
        "console/tickets/board.html",
        boards=boards,
        board=shown,
        columns=columns,
        more_cards=min(cards * 2, MAX_PAGE_SIZE) if cards < MAX_PAGE_SIZE else None,
        **await ticket_context(view, (ticket for _, page in columns for ticket in page.data)),
    )


@router.post("/move")
async def move_on_board(view: CurrentView, form: Annotated[MoveForm, Form()]) -> Response:
    view.require(Scope.TICKETS_WRITE)
    ticket = await view.helpdesk.tickets.drop(
        view.tenant_id, form.ticket, form.column, after=form.after, actor=view.caller.name
    )
    return done(
        _("#%(number)s is in %(column)s.", number=ticket.number, column=board_label(form.column))
    )


@router.post("")
async def create_board(view: CurrentView, form: Annotated[BoardForm, Form()]) -> Response:
    view.require(Scope.HELPDESK_WRITE)
    with errors_on("name", BoardNameTaken):
        board = await view.services.ticket_boards.create(view.tenant_id, name=form.name)
    return done(_("Board added."), go_to=f"{router.prefix}?board={board.id}")


@router.post("/{board_id}")
async def change_board(
    view: CurrentView, board_id: BoardId, form: Annotated[BoardForm, Form()]
) -> Response:
    """Rename a board and its columns. A default name that is left alone stays translatable."""
    view.require(Scope.HELPDESK_WRITE)
    board = await view.helpdesk.ticket_queries.board(view.tenant_id, board_id)
    columns = [
        Column(_renamed(column.name, name), column.statuses)
        for column, name in zip(board.columns, form.columns, strict=False)
    ]
    with errors_on("name", BoardNameTaken):
        await view.services.ticket_boards.change(
            view.tenant_id,
            board_id,
            name=_renamed(board.name, form.name),
            columns=columns or None,
            make_default=form.is_default,
        )
    return done(_("Saved."), reload=True)


@router.post("/{board_id}/delete")
async def delete_board(view: CurrentView, board_id: BoardId) -> Response:
    view.require(Scope.HELPDESK_WRITE)
    await view.services.ticket_boards.remove(view.tenant_id, board_id)
    return done(_("Board deleted."), go_to=router.prefix)


def _renamed(stored: str, typed: str) -> str:
    return stored if typed == board_label(stored) else typed
