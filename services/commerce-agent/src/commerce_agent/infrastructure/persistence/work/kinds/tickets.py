"""Tickets as open work, without those that stand for an item of another kind."""

from typing import Final

from sqlalchemy import Boolean, case, func, literal_column, or_

from commerce_agent.application.services.tickets.ticket_service import AI
from commerce_agent.domain.entities.model_health import MODEL_TICKET
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.infrastructure.persistence.conversations.trial import not_test_customer
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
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


def tickets_besides(*kinds: WorkKind) -> WorkKind:
    covered = (kind.covers_tickets for kind in kinds if kind.covers_tickets is not None)
    return WorkKind(
        name="tickets",
        items=items_of(
            tickets,
            IS_UNSOLVED,
            or_(*covered).is_not(True),
            opened_at=TICKET_OPENED_AT,
            due_at=func.least(tickets.c.first_reply_due_at, tickets.c.resolution_due_at),
            is_test=~literal_column(f"({not_test_customer('tickets')})", Boolean),
            alerts=case(
                # The health problem, or the hand-over of the chat, has the alert.
                (tickets.c.source_key.startswith(MODEL_TICKET), Alerts.NONE.sql),
                (tickets.c.system_text["code"].astext == "no_way_to_pay", Alerts.OVERDUE.sql),
                (sql(IS_AUTOMATIC), Alerts.OPENED_AND_OVERDUE.sql),
                else_=Alerts.OVERDUE.sql,
            ),
            number=func.concat("#", tickets.c.number),
        ),
        english=Wording("Open tickets", "Questions and complaints to follow up."),
        indonesian=Wording("Tiket terbuka", "Pertanyaan dan keluhan yang perlu ditindaklanjuti."),
        icon="tickets",
        item_url="/console/tickets/{id}",
        list_url="/console/tickets",
        badge="tickets",
        needs_chats=True,
    )
