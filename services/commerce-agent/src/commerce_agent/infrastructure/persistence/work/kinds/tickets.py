"""Tickets as open work, without those that stand for an item of another kind."""

from collections.abc import Sequence
from typing import Any, Final

from sqlalchemy import Boolean, ColumnElement, Select, case, func, literal_column, or_

from commerce_agent.application.services.tickets.ticket_service import AI
from commerce_agent.domain.entities.model_health import FAILURE_TICKET, OUTAGE_TICKET
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.infrastructure.persistence.conversations.trial import not_test_customer
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
from commerce_agent.infrastructure.persistence.work.chats import IS_SHOP_ASSISTED
from commerce_agent.infrastructure.persistence.work.kinds.expressions import (
    IS_UNSOLVED,
    TICKET_OPENED_AT,
    sql,
)
from commerce_agent.infrastructure.persistence.work.model import (
    Alerts,
    Wording,
    WorkKind,
    items_of,
)

IS_AUTOMATIC: Final = f"(opened_by IN ('{AI}', '{PLATFORM}') OR system_text IS NOT NULL)"
"""A ticket that no person opened."""
_IS_CHECK: Final = f"({IS_AUTOMATIC} AND {IS_SHOP_ASSISTED})"


def _uncovered(
    kinds: Sequence[WorkKind], condition: str, due_at: ColumnElement[Any] | None = None
) -> Select[*tuple[Any, ...]]:
    covered = (kind.covers_tickets for kind in kinds if kind.covers_tickets is not None)
    return items_of(
        tickets,
        IS_UNSOLVED,
        sql(condition),
        or_(*covered).is_not(True),
        opened_at=TICKET_OPENED_AT,
        due_at=due_at,
        is_test=~literal_column(f"({not_test_customer('tickets')})", Boolean),
        alerts=case(
            # The health problem, or the hand-over of the chat, has the alert.
            (tickets.c.issue.in_((OUTAGE_TICKET, FAILURE_TICKET)), Alerts.NONE.sql),
            (tickets.c.system_text["code"].astext == "no_way_to_pay", Alerts.OVERDUE.sql),
            (sql(IS_AUTOMATIC), Alerts.OPENED_AND_OVERDUE.sql),
            else_=Alerts.OVERDUE.sql,
        ),
        number=func.concat("#", tickets.c.number),
    )


def checks_besides(*kinds: WorkKind) -> WorkKind:
    """Define the platform's tickets for an owner who answers herself. She has no SLA targets."""
    return WorkKind(
        name="checks",
        items=_uncovered(kinds, _IS_CHECK),
        english=Wording("Things to check", "Something about an order or a payment is unclear."),
        indonesian=Wording("Hal yang perlu dicek", "Ada pesanan atau pembayaran yang belum jelas."),
        icon="search",
        item_url="/console/tickets/{id}",
        needs_chats=True,
    )


def tickets_besides(*kinds: WorkKind) -> WorkKind:
    due_at = func.least(tickets.c.first_reply_due_at, tickets.c.resolution_due_at)
    return WorkKind(
        name="tickets",
        items=_uncovered(kinds, f"{_IS_CHECK} IS NOT TRUE", due_at),
        english=Wording("Open tickets", "Questions and complaints to follow up."),
        indonesian=Wording("Tiket terbuka", "Pertanyaan dan keluhan yang perlu ditindaklanjuti."),
        icon="tickets",
        item_url="/console/tickets/{id}",
        list_url="/console/tickets",
        badge="tickets",
        needs_chats=True,
    )
