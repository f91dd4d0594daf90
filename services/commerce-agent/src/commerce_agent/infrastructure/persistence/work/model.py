"""The types of open work, and the columns that every kind's query returns."""

from collections.abc import Callable, Set
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, Final, NamedTuple
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    DateTime,
    Select,
    Table,
    Text,
    Uuid,
    bindparam,
    cast,
    literal_column,
    null,
    select,
)

from commerce_agent.domain.services.sla import Sla
from commerce_agent.domain.value_objects.alert import AlertKind
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.tenants.role import PRESETS_WITHOUT_CHATS, Right, Viewer
from commerce_agent.domain.value_objects.tenants.service_rules import DEFAULT_SLA_TARGETS
from commerce_agent.domain.value_objects.ticket_status import TicketPriority

TENANT: Final = bindparam("tenant", type_=Uuid())


class Alerts(StrEnum):
    """The alerts that an item causes."""

    OPENED_AND_OVERDUE = "opened_and_overdue"
    OVERDUE = "overdue"
    """Staff opened it themselves, or the alert of the event that opened it has told them."""
    DAILY = "daily"
    """One alert in the evening, for all items of the kind."""
    NONE = "none"

    @property
    def sql(self) -> ColumnElement[str]:
        return literal_column(f"'{self}'", Text)


class Wording(NamedTuple):
    title: str
    hint: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class WorkKind:
    """One kind of open work: its items, who may do them and by when, and how they are shown."""

    name: str
    items: Select[*tuple[Any, ...]]
    """The query, built with `items_of`."""
    english: Wording
    indonesian: Wording
    icon: str
    item_url: str
    """The page of one item, with ``{id}``."""
    list_url: str | None = None
    """The page that lists the items. Without one, Home leads to the most urgent item."""
    badge: str | None = None
    """The section of the console's navigation that counts it."""
    is_upcoming: bool = False
    """True if nobody has to act yet."""
    is_scheduled: bool = False
    """True if an item opens only at its due time. Until then, only the alerts' timer knows it."""
    working_time: Callable[[Sla], timedelta] | None = None
    """The time allowed within opening hours, for items that have no due time of their own."""
    alert: AlertKind = AlertKind.NEEDS_PERSON
    """The choice with which a member turns its alerts off."""
    right: Right | None = None
    needs_chats: bool = False
    """True if it is only for members who read chats, and who may see the item's chat."""
    needs_bank: bool = False
    """True if it is only for members who read bank lines."""
    covers_tickets: ColumnElement[bool] | None = None
    """Matches the tickets that are opened for this work, so that it is not listed twice."""
    keeps_customer_waiting: bool = True
    """While such an item is open, its customer's chat does not count as solved by the AI."""

    def wording(self, language: Language) -> Wording:
        return self.english if language is Language.ENGLISH else self.indonesian

    def is_for(
        self, viewer: Viewer | None, denied_rights: Set[Right], *, reads_bank: bool = False
    ) -> bool:
        """Check whether a member may open this kind of work."""
        if self.needs_bank and not reads_bank:
            return False
        reads_chats = viewer is None or viewer.preset not in PRESETS_WITHOUT_CHATS
        return (reads_chats or not self.needs_chats) and self.right not in denied_rights


@dataclass(frozen=True, slots=True, kw_only=True)
class WorkItem:
    kind: WorkKind
    id: UUID
    customer_id: UUID | None
    assignee: UUID | None
    number: str | None
    """The number of its order or ticket."""
    opened_at: datetime
    due_at: datetime | None
    is_overdue: bool
    is_test: bool
    alerts: Alerts

    @property
    def url(self) -> str:
        return self.kind.item_url.format(id=self.id)


def items_of(
    table: Table,
    *where: ColumnElement[bool],
    opened_at: ColumnElement[Any],
    is_test: ColumnElement[bool],
    alerts: Alerts | ColumnElement[str],
    id: ColumnElement[Any] | None = None,
    due_at: ColumnElement[Any] | None = None,
    number: ColumnElement[Any] | None = None,
    customer_id: ColumnElement[Any] | None = None,
    conversation_id: ColumnElement[Any] | None = None,
) -> Select[*tuple[Any, ...]]:
    """Select the shop's matching rows of a table, with the columns that all kinds share.

    ``id``, ``number``, ``customer_id``, ``conversation_id`` and ``assignee`` default to the
    table's columns of these names, if it has them.
    """

    def column(name: str, given: ColumnElement[Any] | None, type_: Any) -> ColumnElement[Any]:
        return cast(table.c.get(name, null()) if given is None else given, type_).label(name)

    return select(
        table.c.tenant_id,
        column("id", id, Uuid),
        column("customer_id", customer_id, Uuid),
        column("conversation_id", conversation_id, Uuid),
        column("assignee", None, Uuid),
        column("number", number, Text),
        opened_at.label("opened_at"),
        cast(null() if due_at is None else due_at, DateTime(timezone=True)).label("due_at"),
        is_test.label("is_test"),
        (alerts.sql if isinstance(alerts, Alerts) else alerts).label("alerts"),
    ).where(table.c.tenant_id == TENANT, *where)


def first_reply(priority: TicketPriority) -> Callable[[Sla], timedelta]:
    """Allow the time that the shop has for its first reply to a ticket of this priority."""
    return lambda sla: sla.targets.get(priority, DEFAULT_SLA_TARGETS[priority]).first_reply
