"""The kinds of open work that come from chats."""

from datetime import timedelta
from typing import Any, Final

from sqlalchemy import ColumnElement, Select, case, exists, func, literal_column, select, text

from commerce_agent.domain.entities.ticket import CALLED_OFF_TICKET
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus, Owner
from commerce_agent.domain.value_objects.tenants.role import Right
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.infrastructure.persistence.conversations.trial import TEST_CHANNELS
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.proposals.personal_chats import HAS_NEW_MESSAGES
from commerce_agent.infrastructure.persistence.proposals.tables import (
    CANCELS_ORDER,
    IS_WORK,
    proposals,
)
from commerce_agent.infrastructure.persistence.tables import conversations
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
from commerce_agent.infrastructure.persistence.work.chats import (
    AGREED_ORDER_DUE_AT,
    AWAITS_ANSWER,
    AWAITS_REPLY,
    has_agreed_order,
    has_deal,
    is_stranger,
)
from commerce_agent.infrastructure.persistence.work.kinds.expressions import (
    json_time,
    sql,
)
from commerce_agent.infrastructure.persistence.work.model import (
    TENANT,
    Alerts,
    Wording,
    WorkKind,
    first_reply,
    items_of,
)
from shared.channels.attention import Attention
from shared.channels.waiting_sql import HAS_WAITING_DEAL
from shared.persistence.tables import channels

_IS_TEST_CHAT: Final = conversations.c.channel_id.in_(text(TEST_CHANNELS).columns(channels.c.id))


def _chats(
    condition: str,
    opened_at: ColumnElement[Any],
    alerts: Alerts | ColumnElement[str],
    *,
    due_at: ColumnElement[Any] | None = None,
) -> Select[*tuple[Any, ...]]:
    return items_of(
        conversations,
        sql(condition),
        opened_at=opened_at,
        due_at=due_at,
        is_test=_IS_TEST_CHAT,
        alerts=alerts,
        conversation_id=conversations.c.id,
    )


_NEEDS_PERSON_TAB: Final = "/console/inbox?view=needs_person"
_HAS_DEAL: Final = has_deal("conversations")
_WAITS_SINCE: Final = func.coalesce(
    conversations.c.waiting_since,
    conversations.c.first_unanswered_at,
    conversations.c.last_message_at,
    conversations.c.created_at,
)

MODEL_FAILURES: Final = WorkKind(
    name="model_failures",
    items=_chats(
        f"{AWAITS_REPLY} AND trouble IS NOT NULL AND NOT {_HAS_DEAL}",
        _WAITS_SINCE,
        # Until it is handed over, the chat is part of a health problem, which has its own alert.
        case((conversations.c.owner == Owner.PERSON, Alerts.OVERDUE.sql), else_=Alerts.NONE.sql),
    ),
    english=Wording("The AI could not answer", "These customers are waiting for your reply."),
    indonesian=Wording("AI tidak bisa menjawab", "Pelanggan ini sedang menunggu balasan Anda."),
    icon="ai",
    item_url="/console/inbox/{id}",
    list_url=_NEEDS_PERSON_TAB,
    badge="inbox",
    working_time=first_reply(TicketPriority.HIGH),
    needs_chats=True,
)

_HAS_MARKED_CHAT: Final = exists().where(
    conversations.c.tenant_id == TENANT,
    conversations.c.id == tickets.c.conversation_id,
    conversations.c.status == ConversationStatus.OPEN,
    conversations.c.attention.contains([Attention.CANNOT_PAY]),
)

_AWAITS_STAFF: Final = f"{AWAITS_REPLY} AND trouble IS NULL AND NOT {_HAS_DEAL}"
_IS_STRANGER: Final = is_stranger("conversations")

CHATS: Final = WorkKind(
    name="chats",
    items=_chats(f"{_AWAITS_STAFF} AND NOT {_IS_STRANGER}", _WAITS_SINCE, Alerts.OVERDUE),
    english=Wording("Chats waiting for a person", "These customers are waiting for your reply."),
    indonesian=Wording("Chat menunggu dibalas", "Pelanggan ini sedang menunggu balasan Anda."),
    icon="inbox",
    item_url="/console/inbox/{id}",
    list_url=_NEEDS_PERSON_TAB,
    badge="inbox",
    working_time=first_reply(TicketPriority.HIGH),
    needs_chats=True,
    covers_tickets=tickets.c.issue.in_(("no_payment_account", "no_way_to_pay")) & _HAS_MARKED_CHAT,
)

STRANGERS: Final = WorkKind(
    name="strangers",
    items=_chats(f"{_AWAITS_STAFF} AND {_IS_STRANGER}", _WAITS_SINCE, Alerts.NONE),
    english=Wording("Chats from new numbers", "You have never answered them."),
    indonesian=Wording("Chat dari nomor baru", "Anda belum pernah membalasnya."),
    icon="customers",
    item_url="/console/inbox/{id}",
    list_url=_NEEDS_PERSON_TAB,
    is_upcoming=True,
    needs_chats=True,
)
"""Most are advertisements or notices. Her phone has shown them, and she chose not to answer."""

ANSWERS: Final = WorkKind(
    name="answers",
    items=_chats(
        f"{AWAITS_ANSWER} AND NOT {AWAITS_REPLY} AND NOT {_HAS_DEAL}",
        conversations.c.promised_at,
        Alerts.OVERDUE,
    ),
    english=Wording("Answers that the AI promised", "It told them that staff would answer."),
    indonesian=Wording("Jawaban yang dijanjikan AI", "AI bilang staf akan memberi jawabannya."),
    icon="knowledge",
    item_url="/console/inbox/{id}",
    list_url=_NEEDS_PERSON_TAB,
    badge="inbox",
    working_time=first_reply(TicketPriority.HIGH),
    needs_chats=True,
)

_PROPOSED_AT: Final = (
    select(func.min(json_time(orders.c.deal["proposed_at"])))
    .where(orders.c.tenant_id == TENANT, orders.c.customer_id == conversations.c.customer_id)
    .where(sql(HAS_WAITING_DEAL))
    .scalar_subquery()
)

DEALS: Final = WorkKind(
    name="deals",
    items=_chats(_HAS_DEAL, _PROPOSED_AT, Alerts.OPENED_AND_OVERDUE),
    english=Wording("Deals to approve", "The customer cannot order until you decide."),
    indonesian=Wording("Harga perlu disetujui", "Pelanggan menunggu keputusan untuk memesan."),
    icon="vouchers",
    item_url="/console/inbox/{id}",
    badge="inbox",
    working_time=lambda _: timedelta(minutes=15),
    needs_chats=True,
)

AGREED_ORDERS: Final = WorkKind(
    name="agreed_orders",
    items=_chats(
        f"{has_agreed_order('conversations')}"
        f" AND NOT ({AWAITS_REPLY} OR {AWAITS_ANSWER} OR {_HAS_DEAL})",
        conversations.c.agreed_at,
        Alerts.OVERDUE,
        due_at=literal_column(AGREED_ORDER_DUE_AT),
    ),
    english=Wording("Agreed, but not ordered", "They may expect goods, but no order is placed."),
    indonesian=Wording("Sudah setuju, belum jadi pesanan", "Pelanggan mungkin menunggu barangnya."),
    icon="orders",
    item_url="/console/inbox/{id}",
    list_url=_NEEDS_PERSON_TAB,
    badge="inbox",
    is_scheduled=True,
    needs_chats=True,
)

PROPOSALS: Final = WorkKind(
    name="proposals",
    items=items_of(
        proposals,
        sql(IS_WORK),
        opened_at=proposals.c.created_at,
        is_test=select(_IS_TEST_CHAT)
        .where(
            conversations.c.tenant_id == TENANT, conversations.c.id == proposals.c.conversation_id
        )
        .correlate(proposals)
        .scalar_subquery(),
        alerts=Alerts.DAILY,
    ),
    english=Wording(
        "Entries to record", "Sales, payments and purchases that the AI read in your chats."
    ),
    indonesian=Wording(
        "Usulan perlu dicatat", "Pesanan, pembayaran, dan belanja yang dibaca AI dari chat Anda."
    ),
    icon="proposals",
    item_url="/console/proposals",
    list_url="/console/proposals",
    badge="proposals",
    right=Right.MANAGE_ORDERS,
    needs_chats=True,
    covers_tickets=tickets.c.source_key.in_(
        select(CALLED_OFF_TICKET + proposals.c.content["order_id"].astext).where(
            proposals.c.tenant_id == TENANT, CANCELS_ORDER
        )
    ),
    keeps_customer_waiting=False,
)

PERSONAL_CHATS: Final = WorkKind(
    name="personal_chats",
    items=_chats(
        "personal_since IS NOT NULL",
        func.greatest(conversations.c.personal_since, conversations.c.last_message_at),
        # A new message may be a relative's order.
        case((HAS_NEW_MESSAGES, Alerts.DAILY.sql), else_=Alerts.NONE.sql),
    ),
    english=Wording("Chats that look personal", "The AI does not read them until you decide."),
    indonesian=Wording(
        "Chat yang tampaknya pribadi", "AI tidak membacanya sampai Anda memutuskan."
    ),
    icon="lock",
    item_url="/console/proposals",
    list_url="/console/proposals",
    right=Right.MANAGE_ORDERS,
    needs_chats=True,
    keeps_customer_waiting=False,
)
