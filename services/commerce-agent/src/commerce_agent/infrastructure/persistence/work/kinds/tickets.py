"""Tickets as open work, without those that stand for an item of another kind."""

from typing import Final

from sqlalchemy import Boolean, case, exists, func, literal_column, or_, select

from commerce_agent.application.queries.packing_queries import PackingFilter
from commerce_agent.application.services.tickets.ticket_service import AI
from commerce_agent.domain.entities.model_health import MODEL_TICKET
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus
from commerce_agent.infrastructure.persistence.conversations.trial import not_test_customer
from commerce_agent.infrastructure.persistence.orders.packing import waiting_orders
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.tables import UNSETTLED, payments
from commerce_agent.infrastructure.persistence.tables import conversations
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
from commerce_agent.infrastructure.persistence.work.kinds.expressions import (
    IS_BOOKING_TICKET,
    IS_UNSOLVED,
    TICKET_OPENED_AT,
    has_cause,
    sql,
)
from commerce_agent.infrastructure.persistence.work.model import (
    TENANT,
    Alerts,
    Wording,
    WorkKind,
    items_of,
)
from shared.channels.attention import Attention

_IS_OF_WAITING_PARCEL: Final = tickets.c.order_id.in_(
    waiting_orders(TENANT, PackingFilter()).with_only_columns(orders.c.id)
)
_HAS_MARKED_CHAT: Final = exists().where(
    conversations.c.tenant_id == TENANT,
    conversations.c.id == tickets.c.conversation_id,
    conversations.c.status == ConversationStatus.OPEN,
    conversations.c.attention.contains([Attention.CANNOT_PAY]),
)
_IS_OTHER_WORK: Final = or_(
    tickets.c.opened_by == "returns",
    (tickets.c.opened_by == "payments")
    & tickets.c.payment_id.in_(
        select(payments.c.id).where(payments.c.tenant_id == TENANT, sql(UNSETTLED))
    ),
    has_cause("no_payment_account") & _HAS_MARKED_CHAT,
    IS_BOOKING_TICKET & _IS_OF_WAITING_PARCEL,
    has_cause("correction_requested", "rest_overdue"),
    has_cause("proof_unchecked", "proof_unmatched", "proof_sold_out"),
)
IS_AUTOMATIC: Final = f"(opened_by IN ('{AI}', '{PLATFORM}') OR system_text IS NOT NULL)"
"""A ticket that no person opened."""

TICKETS: Final = WorkKind(
    name="tickets",
    items=items_of(
        tickets,
        IS_UNSOLVED,
        _IS_OTHER_WORK.is_not(True),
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
