"""Boards: a shop's tickets in columns of its own."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from commerce_agent.domain.value_objects.ids import BoardId
from commerce_agent.domain.value_objects.text import line
from commerce_agent.domain.value_objects.ticket_status import TicketStatus
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id


class BoardNotFound(NotFound):
    """There is no such board."""

    code = "ticket_board_not_found"
    message = "There is no such board."


class BoardNameTaken(Conflict):
    """Another board of this shop has this name."""

    code = "ticket_board_name_taken"
    message = "Another board of this shop has this name."


class BoardInUse(Conflict):
    """The default board stays, and so does one that holds tickets or that a template names."""

    code = "ticket_board_in_use"
    message = (
        "The default board stays, and so does one that holds tickets or that a template names."
    )


class ColumnNotFound(NotFound):
    """This board has no such column."""

    code = "ticket_column_not_found"
    message = "This board has no such column."


class BadBoard(Invalid):
    """Every status stands in exactly one column; columns have names of their own."""

    code = "bad_ticket_board"
    message = "Every status stands in exactly one column; columns have names of their own."


@dataclass(frozen=True, slots=True)
class Column:
    """Tickets in these states stand here; one that is dropped here takes the first that it can."""

    name: str
    statuses: tuple[TicketStatus, ...]


_S = TicketStatus
DEFAULT_COLUMNS = (
    Column("Open", (_S.OPEN,)),
    Column("In progress", (_S.IN_PROGRESS,)),
    Column("Waiting", (_S.PENDING,)),
    Column("Done", (_S.RESOLVED, _S.CLOSED)),
)


@dataclass(eq=False, kw_only=True)
class TicketBoard(Aggregate):
    """A ticket's column follows from its status, so the two never disagree."""

    id: BoardId
    tenant_id: TenantId
    name: str
    columns: tuple[Column, ...]
    created_at: datetime
    is_default: bool = False
    """New tickets go there unless somebody says otherwise; a shop has exactly one."""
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
    ) -> "TicketBoard":
        """Raises `BadBoard`, `BadText`."""
        return cls(
            id=BoardId(new_id()),
            tenant_id=tenant_id,
            name=line(name, field="name", longest=80),
            columns=_checked(columns),
            created_at=at,
            is_default=is_default,
        )

    def change(self, *, name: str | None = None, columns: Iterable[Column] | None = None) -> None:
        """``None`` leaves a field as it is. Raises `BadBoard`, `BadText`."""
        called = self.name if name is None else line(name, field="name", longest=80)
        self.columns = self.columns if columns is None else _checked(columns)
        self.name = called

    def status_in(self, column: str, present: TicketStatus) -> TicketStatus:
        """What a ticket becomes when it is dropped into a column: as it is, if it belongs there.

        Raises:
            ColumnNotFound: there is none of that name.
        """
        statuses = self.column(column).statuses
        if present in statuses:
            return present
        reachable = (status for status in statuses if present.can_become(status))
        return next(reachable, statuses[0])

    def column(self, name: str) -> Column:
        """Raises `ColumnNotFound`."""
        for column in self.columns:
            if column.name == name:
                return column
        raise ColumnNotFound


def _checked(columns: Iterable[Column]) -> tuple[Column, ...]:
    kept = tuple(
        Column(line(each.name, field="columns", longest=80), tuple(each.statuses))
        for each in columns
    )
    placed = Counter(status for each in kept for status in each.statuses)
    if placed != Counter(TicketStatus) or not all(each.statuses for each in kept):
        raise BadBoard
    if len({each.name for each in kept}) < len(kept):
        raise BadBoard
    return kept
