"""Kanban boards that group a shop's tickets into columns by status."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from commerce_agent.domain.value_objects.ids import BoardId
from commerce_agent.domain.value_objects.text import line
from commerce_agent.domain.value_objects.ticket_status import TicketStatus
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id


class BoardNotFound(NotFound):
    code = "ticket_board_not_found"
    message = "There is no such board."


class BoardNameTaken(Conflict):
    code = "ticket_board_name_taken"
    message = "Another board of this shop has this name."


class BoardInUse(Conflict):
    code = "ticket_board_in_use"
    message = (
        "A board cannot be deleted while it is the default, has tickets or is used by a template."
    )


class ColumnNotFound(NotFound):
    code = "ticket_column_not_found"
    message = "This board has no such column."


class BadBoard(Invalid):
    code = "bad_ticket_board"
    message = (
        "Each status must be in exactly one column, and each column needs a status and a unique "
        "name."
    )


@dataclass(frozen=True, slots=True)
class Column:
    """A board column. A ticket dropped here takes the first of its statuses that it can reach."""

    name: str
    statuses: tuple[TicketStatus, ...]


_S = TicketStatus
DEFAULT_COLUMNS = (
    Column("Open", (_S.OPEN,)),
    Column("In progress", (_S.IN_PROGRESS,)),
    Column("Waiting", (_S.PENDING,)),
    Column("Done", (_S.RESOLVED, _S.CLOSED)),
)


class TicketBoard(Aggregate):
    """A ticket board. A ticket's column is derived from its status, so they always agree."""

    id: BoardId
    tenant_id: TenantId
    name: str
    columns: tuple[Column, ...]
    created_at: datetime
    is_default: bool = False
    """New tickets go to the default board unless one is given. A shop has exactly one."""
    version: int = 1

    @classmethod
    def create(
        cls,
        *,
        tenant_id: TenantId,
        name: str,
        at: datetime,
        columns: Iterable[Column] = DEFAULT_COLUMNS,
        is_default: bool = False,
    ) -> TicketBoard:
        """Create a board. Raises `BadBoard`, `BadText`."""
        return cls(
            id=BoardId(new_id()),
            tenant_id=tenant_id,
            name=line(name, field="name", max_length=limits.BOARD_NAME),
            columns=_validate_columns(columns),
            created_at=at,
            is_default=is_default,
        )

    def change(self, *, name: str | None = None, columns: Iterable[Column] | None = None) -> None:
        """Update the given fields, skipping ``None``. Raises `BadBoard`, `BadText`."""
        new_name = (
            self.name if name is None else line(name, field="name", max_length=limits.BOARD_NAME)
        )
        self.columns = self.columns if columns is None else _validate_columns(columns)
        self.name = new_name

    def status_in(self, column: str, present: TicketStatus) -> TicketStatus:
        """Return the status of a ticket dropped into a column; unchanged if it belongs there.

        Raises:
            ColumnNotFound: the board has no such column.
        """
        statuses = self.column(column).statuses
        if present in statuses:
            return present
        reachable = (status for status in statuses if present.can_become(status))
        return next(reachable, statuses[0])

    def column(self, name: str) -> Column:
        """Return a column by name. Raises `ColumnNotFound`."""
        for column in self.columns:
            if column.name == name:
                return column
        raise ColumnNotFound

    def become_default(self) -> None:
        self.is_default = True

    def stop_being_default(self) -> None:
        self.is_default = False


def _validate_columns(columns: Iterable[Column]) -> tuple[Column, ...]:
    cleaned = tuple(
        Column(line(each.name, field="columns", max_length=limits.BOARD_NAME), tuple(each.statuses))
        for each in columns
    )
    status_counts = Counter(status for each in cleaned for status in each.statuses)
    if status_counts != Counter(TicketStatus) or not all(each.statuses for each in cleaned):
        raise BadBoard
    if len({each.name for each in cleaned}) < len(cleaned):
        raise BadBoard
    return cleaned
