"""SQL repositories for ticket boards and templates."""

from sqlalchemy import RowMapping, text

from commerce_agent.domain.entities.ticket_board import (
    BoardInUse,
    BoardNameTaken,
    BoardNotFound,
    Column,
    TicketBoard,
)
from commerce_agent.domain.entities.ticket_template import (
    TemplateDraft,
    TicketTemplate,
    TicketTemplateNameTaken,
    TicketTemplateNotFound,
)
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.tickets.tables import ticket_boards, ticket_templates
from shared.persistence.database import database_now
from shared.persistence.mapping import from_row, from_stored, to_row

_LOCK_COUNTER = text(
    "INSERT INTO ticket_numbers AS n (tenant_id, last) VALUES (:tenant, 0)"
    " ON CONFLICT (tenant_id) DO UPDATE SET last = n.last"
)


def to_board(row: RowMapping) -> TicketBoard:
    return from_row(TicketBoard, row, columns=from_stored(tuple[Column, ...], row["columns"]))


def _template_row(template: TicketTemplate) -> Row:
    content = template.content
    return to_row(
        content, ticket_templates, checklist=list(content.checklist), created_at=template.created_at
    )


def to_template(row: RowMapping) -> TicketTemplate:
    return from_row(
        TicketTemplate,
        row,
        content=from_row(TemplateDraft, row),
    )


class SqlTicketBoardRepository(OneRowRepository[TicketBoard]):
    _mapping = AggregateMapping(
        table=ticket_boards,
        to_row=lambda board: to_row(board, ticket_boards, columns=board.columns),
        from_row=to_board,
        missing=BoardNotFound,
        refusals={
            "uq_ticket_boards_tenant_id_name": BoardNameTaken,
            "fk_tickets_tenant_id_board_id_ticket_boards": BoardInUse,
            "fk_ticket_templates_tenant_id_board_id_ticket_boards": BoardInUse,
        },
    )

    async def default(self) -> TicketBoard:
        found = self._new_default() or await self._first(ticket_boards.c.is_default)
        if found is not None:
            return found
        await self._run(_LOCK_COUNTER)
        found = await self._first(ticket_boards.c.is_default)  # may have been created concurrently
        if found is None:
            found = TicketBoard.create(
                tenant_id=self._tenant_id,
                name="Tickets",
                at=await database_now(self._connection),
                is_default=True,
            )
            self.add(found)
        return found

    def _new_default(self) -> TicketBoard | None:
        return next((board for board in self._identity_map.new() if board.is_default), None)


class SqlTicketTemplateRepository(OneRowRepository[TicketTemplate]):
    _mapping = AggregateMapping(
        table=ticket_templates,
        to_row=_template_row,
        from_row=to_template,
        missing=TicketTemplateNotFound,
        refusals={"uq_ticket_templates_tenant_id_name": TicketTemplateNameTaken},
    )
