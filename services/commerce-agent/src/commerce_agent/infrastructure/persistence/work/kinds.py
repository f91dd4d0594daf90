"""The definition of open work. Home, badges, tabs, alerts and reports read only this.

To add a kind, define a `WorkKind` here and name it in `KINDS`. Its query runs often, so an index
must find its few rows among all of the shop's. One cause is one item: a chat is of the first kind
that fits it, and a ticket that stands for an item of another kind is left out.
"""

from datetime import timedelta
from typing import Any, Final

from sqlalchemy import (
    Boolean,
    ColumnElement,
    DateTime,
    Grouping,
    Select,
    Text,
    all_,
    case,
    cast,
    exists,
    false,
    func,
    literal_column,
    null,
    or_,
    select,
    text,
    union_all,
)
from sqlalchemy.dialects.postgresql import distinct_on

from commerce_agent.application.queries.packing_queries import (
    PACKING_GROUPS,
    PackingFilter,
    PackingGroup,
)
from commerce_agent.application.services.tickets.ticket_service import AI
from commerce_agent.domain.entities.conversation import CUSTOMER
from commerce_agent.domain.entities.model_health import MODEL_TICKET
from commerce_agent.domain.entities.order_return import ReturnStatus
from commerce_agent.domain.entities.shipment import ENDED_BOOKING_PROBLEMS
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.events.ticket_events import TicketMoved
from commerce_agent.domain.value_objects.alert import AlertKind
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus, Owner
from commerce_agent.domain.value_objects.tenants.role import Right
from commerce_agent.domain.value_objects.ticket_status import (
    UNSOLVED,
    TicketPriority,
    TicketStatus,
)
from commerce_agent.infrastructure.persistence.bank_lines.candidates import (
    is_customers_sum,
    is_suggested_order,
)
from commerce_agent.infrastructure.persistence.bank_lines.tables import IS_FRESH_CREDIT, bank_lines
from commerce_agent.infrastructure.persistence.conversations.trial import (
    TEST_CHANNELS,
    not_test_customer,
)
from commerce_agent.infrastructure.persistence.courier_payouts.parcels import (
    IS_HELD,
    IS_PAYOUT_LATE,
    PAYOUT_DUE_AT,
    of_courier,
)
from commerce_agent.infrastructure.persistence.money_accounts.tables import money_accounts
from commerce_agent.infrastructure.persistence.orders.conditions import SENT
from commerce_agent.infrastructure.persistence.orders.packing import waiting_orders
from commerce_agent.infrastructure.persistence.orders.receivables import IS_OWED, is_overdue
from commerce_agent.infrastructure.persistence.orders.tables import (
    HAS_PAYMENT_QUESTION,
    orders,
)
from commerce_agent.infrastructure.persistence.payments.tables import (
    UNSETTLED,
    payments,
    unmatched_proofs,
)
from commerce_agent.infrastructure.persistence.proposals.tables import IS_OPEN, IS_WORK, proposals
from commerce_agent.infrastructure.persistence.returns.tables import WAITS_FOR_STAFF, returns
from commerce_agent.infrastructure.persistence.tables import conversations
from commerce_agent.infrastructure.persistence.tickets.tables import ticket_events, tickets
from commerce_agent.infrastructure.persistence.work.chats import (
    AGREED_ORDER_DUE_AT,
    AWAITS_ANSWER,
    AWAITS_REPLY,
    has_agreed_order,
    has_deal,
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
from shared.channels.waiting_sql import AWAITS_APPROVAL, HAS_WAITING_DEAL, HAS_WAITING_REQUEST
from shared.persistence.tables import channels


def _sql(condition: str) -> ColumnElement[bool]:
    """Wrap SQL text, so that PostgreSQL can match it with a partial index's condition."""
    return Grouping(text(condition))


def _time(value: ColumnElement[Any]) -> ColumnElement[Any]:
    return cast(value.astext, DateTime(timezone=True))


def _of_order(table: Any, column: ColumnElement[Any]) -> ColumnElement[Any]:
    """Look up a column of the order that a row belongs to."""
    is_own = (orders.c.tenant_id == table.c.tenant_id) & (orders.c.id == table.c.order_id)
    return select(column).where(is_own).correlate(table).scalar_subquery()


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
        _sql(condition),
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

CHATS: Final = WorkKind(
    name="chats",
    items=_chats(
        f"{AWAITS_REPLY} AND trouble IS NULL AND NOT {_HAS_DEAL}", _WAITS_SINCE, Alerts.OVERDUE
    ),
    english=Wording("Chats waiting for a person", "These customers are waiting for your reply."),
    indonesian=Wording("Chat menunggu dibalas staf", "Pelanggan ini sedang menunggu balasan Anda."),
    icon="inbox",
    item_url="/console/inbox/{id}",
    list_url=_NEEDS_PERSON_TAB,
    badge="inbox",
    working_time=first_reply(TicketPriority.HIGH),
    needs_chats=True,
)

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
    select(_time(orders.c.deal["proposed_at"]))
    .where(orders.c.tenant_id == TENANT, orders.c.customer_id == conversations.c.customer_id)
    .where(_sql(HAS_WAITING_DEAL))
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
    english=Wording("Agreed, but not ordered", "They said yes, and left the last question open."),
    indonesian=Wording(
        "Sudah setuju, belum jadi pesanan", "Pelanggan belum menjawab pertanyaan terakhir."
    ),
    icon="orders",
    item_url="/console/inbox/{id}",
    list_url=_NEEDS_PERSON_TAB,
    badge="inbox",
    is_scheduled=True,
    needs_chats=True,
)

APPROVALS: Final = WorkKind(
    name="approvals",
    items=items_of(
        orders,
        _sql(AWAITS_APPROVAL),
        opened_at=orders.c.approval_requested_at,
        is_test=orders.c.is_test,
        alerts=Alerts.OPENED_AND_OVERDUE,
    ),
    english=Wording("Large orders to approve", "They said yes, and would pay nothing in advance."),
    indonesian=Wording("Pesanan besar perlu disetujui", "Pelanggan memesan tanpa bayar di muka."),
    icon="check",
    item_url="/console/orders/{id}",
    working_time=lambda _: timedelta(minutes=15),
    right=Right.MANAGE_ORDERS,
)

PROPOSALS: Final = WorkKind(
    name="proposals",
    items=items_of(
        proposals,
        _sql(IS_WORK),
        opened_at=proposals.c.created_at,
        is_test=select(_IS_TEST_CHAT)
        .where(
            conversations.c.tenant_id == TENANT, conversations.c.id == proposals.c.conversation_id
        )
        .correlate(proposals)
        .scalar_subquery(),
        alerts=Alerts.DAILY,
    ),
    english=Wording("Sales to record", "Orders and payments that the AI read in your chats."),
    indonesian=Wording(
        "Penjualan perlu dicatat", "Pesanan dan pembayaran yang dibaca AI dari chat Anda."
    ),
    icon="proposals",
    item_url="/console/proposals",
    list_url="/console/proposals",
    badge="proposals",
    right=Right.MANAGE_ORDERS,
    needs_chats=True,
    keeps_customer_waiting=False,
)

_PROOFS: Final = union_all(
    items_of(
        orders,
        orders.c.proof_at.is_not(None),
        opened_at=orders.c.proof_at,
        is_test=orders.c.is_test,
        alerts=Alerts.OVERDUE,
    ),
    items_of(
        unmatched_proofs,
        unmatched_proofs.c.dismissed_at.is_(None),
        opened_at=unmatched_proofs.c.created_at,
        is_test=unmatched_proofs.c.is_test,
        alerts=Alerts.OVERDUE,
    ),
)

PROOFS: Final = WorkKind(
    name="proofs",
    items=select(_PROOFS.subquery()),
    english=Wording(
        "Payments to check", "Customers have sent proof of a transfer or QRIS payment."
    ),
    indonesian=Wording(
        "Pembayaran yang perlu dicek", "Pelanggan sudah mengirim bukti transfer atau QRIS."
    ),
    icon="image",
    item_url="/console/payments?tab=check",
    list_url="/console/payments?tab=check",
    badge="orders",
    working_time=first_reply(TicketPriority.HIGH),
    alert=AlertKind.PAYMENT_PROOF,
    right=Right.CHECK_PROOFS,
)

_IS_PROOF_OF_LINE: Final = orders.c.proof_at.is_not(None) & (
    orders.c.due_now == bank_lines.c.whole_amount
)
_HAS_NEW_ORDER: Final = (
    exists()
    .where(
        is_suggested_order(),
        orders.c.due_now == bank_lines.c.whole_amount,
        orders.c.confirmed_at.between(
            bank_lines.c.private_at, bank_lines.c.paid_at + timedelta(days=1)
        ),
        orders.c.id != all_(bank_lines.c.rejected_ids),
    )
    .correlate(bank_lines)
)
"""Only the clearest reason for a private line's return is worth an alert."""

TRANSFERS: Final = WorkKind(
    name="transfers",
    items=items_of(
        bank_lines,
        _sql(IS_FRESH_CREDIT),
        bank_lines.c.created_at > func.platform_now() - timedelta(days=30),
        bank_lines.c.origin.is_(None),
        ~bank_lines.c.is_held,
        ~bank_lines.c.awaits_match,
        bank_lines.c.private_at.is_(None) | _HAS_NEW_ORDER,
        exists().where(is_suggested_order()).correlate(bank_lines) | is_customers_sum(TENANT),
        ~exists().where(is_suggested_order(), _IS_PROOF_OF_LINE).correlate(bank_lines),
        opened_at=bank_lines.c.created_at,
        is_test=false(),
        alerts=Alerts.OPENED_AND_OVERDUE,
    ),
    english=Wording("Transfers to confirm", "Money came in that may pay one of your orders."),
    indonesian=Wording(
        "Transfer perlu dikonfirmasi", "Ada uang masuk yang mungkin untuk salah satu pesanan."
    ),
    icon="payments",
    item_url="/console/payments/bank?line={id}",
    working_time=first_reply(TicketPriority.HIGH),
    alert=AlertKind.PAYMENT_PROOF,
    needs_bank=True,
    keeps_customer_waiting=False,
)

_IS_PAYMENT_OTHER_WORK: Final = or_(
    orders.c.proof_at.is_not(None),
    exists().where(
        unmatched_proofs.c.tenant_id == TENANT,
        unmatched_proofs.c.customer_id == orders.c.customer_id,
        unmatched_proofs.c.dismissed_at.is_(None),
    ),
    exists().where(
        proposals.c.tenant_id == TENANT,
        IS_OPEN,
        proposals.c.content["order_id"].astext == cast(orders.c.id, Text),
    ),
    TRANSFERS.items.where(is_suggested_order()).correlate(orders).exists(),
    IS_OWED & is_overdue(TENANT),
)
PAYMENT_QUESTIONS: Final = WorkKind(
    name="payment_questions",
    items=items_of(
        orders,
        _sql(HAS_PAYMENT_QUESTION),
        orders.c.expires_at.is_not(None) | orders.c.is_on_credit,
        _IS_PAYMENT_OTHER_WORK.is_not(True),
        opened_at=orders.c.payment_question_at,
        is_test=orders.c.is_test,
        alerts=Alerts.OPENED_AND_OVERDUE,
    ),
    english=Wording("Were these orders paid?", "Reminders wait for your answer, for up to a day."),
    indonesian=Wording(
        "Pesanan ini sudah dibayar?", "Pengingat menunggu jawaban Anda, paling lama sehari."
    ),
    icon="follow-ups",
    item_url="/console/orders/payment-questions",
    list_url="/console/orders/payment-questions",
    alert=AlertKind.PAYMENT_PROOF,
    right=Right.TAKE_CASH,
    keeps_customer_waiting=False,
)

REQUESTS: Final = WorkKind(
    name="requests",
    items=items_of(
        orders,
        _sql(HAS_WAITING_REQUEST),
        opened_at=_time(orders.c.requested["at"]),
        is_test=orders.c.is_test,
        alerts=Alerts.OPENED_AND_OVERDUE,
    ),
    english=Wording("Requests to change or cancel", "The customer waits for your decision."),
    indonesian=Wording("Permintaan ubah atau batal", "Pelanggan menunggu keputusan Anda."),
    icon="edit",
    item_url="/console/orders/{id}",
    badge="tickets",
    working_time=first_reply(TicketPriority.HIGH),
    right=Right.MANAGE_ORDERS,
)


def _has_cause(*causes: str) -> ColumnElement[bool]:
    """Match tickets by the end of their source key, which stays when staff reword them."""
    return or_(*(tickets.c.source_key.endswith(f" {each}", autoescape=True) for each in causes))


def _waits_in_packing(which: PackingFilter) -> ColumnElement[bool]:
    is_waiting = waiting_orders(TENANT, which).whereclause
    assert is_waiting is not None
    return is_waiting


_IS_UNSOLVED: Final = tickets.c.status.in_(UNSOLVED)
_IS_BOOKING_TICKET: Final = _has_cause(*ENDED_BOOKING_PROBLEMS)
_BOOKING_TICKETS: Final = select(tickets.c.order_id).where(
    tickets.c.tenant_id == TENANT, tickets.c.order_id.is_not(None), _IS_UNSOLVED, _IS_BOOKING_TICKET
)
_HAS_FAILED_BOOKING: Final = orders.c.id.in_(_BOOKING_TICKETS.correlate(None))
_BOOKING_FAILED_AT: Final = (
    _BOOKING_TICKETS.with_only_columns(func.max(tickets.c.created_at))
    .where(tickets.c.order_id == orders.c.id)
    .correlate(orders)
    .scalar_subquery()
)

FAILED_BOOKINGS: Final = WorkKind(
    name="failed_bookings",
    items=items_of(
        orders,
        _HAS_FAILED_BOOKING,
        _waits_in_packing(PackingFilter()),
        opened_at=_BOOKING_FAILED_AT,
        is_test=orders.c.is_test,
        alerts=Alerts.OPENED_AND_OVERDUE,
    ),
    english=Wording("Failed courier bookings", "Book again, or send the parcel another way."),
    indonesian=Wording("Pesan kurir gagal", "Pesan ulang, atau kirim paketnya dengan cara lain."),
    icon="warning",
    item_url="/console/orders/{id}",
    working_time=first_reply(TicketPriority.HIGH),
)

# A part-paid order has a due date, but cannot become overdue while it waits for the rest.
_PACK_BY: Final = case(
    (orders.c.due_date > func.platform_now(), orders.c.due_date), else_=orders.c.overdue_at
)


def _to_pack(group: PackingGroup) -> Select[*tuple[Any, ...]]:
    return items_of(
        orders,
        _waits_in_packing(PACKING_GROUPS[group]),
        ~_HAS_FAILED_BOOKING,
        opened_at=orders.c.confirmed_at,
        due_at=_PACK_BY,
        is_test=orders.c.is_test,
        alerts=Alerts.OVERDUE,
    )


PARCELS: Final = WorkKind(
    name="parcels",
    items=_to_pack(PackingGroup.READY),
    english=Wording("Parcels to pack", "Print labels and ship them together."),
    indonesian=Wording("Paket yang perlu dikemas", "Cetak label dan kirim sekaligus."),
    icon="print",
    item_url="/console/orders/{id}",
    list_url="/console/packing",
    alert=AlertKind.ORDER_PAID,
    keeps_customer_waiting=False,
)

PICK_UPS: Final = WorkKind(
    name="pick_ups",
    items=_to_pack(PackingGroup.PICK_UP),
    english=Wording("Orders for pick-up", "Prepare them, and hand them over at the shop."),
    indonesian=Wording("Pesanan yang akan diambil", "Siapkan, lalu serahkan di toko."),
    icon="shop",
    item_url="/console/orders/{id}",
    list_url="/console/packing?group=pick_up",
    alert=AlertKind.ORDER_PAID,
    keeps_customer_waiting=False,
)

_IS_ASKED_BY_CUSTOMER: Final = (returns.c.requested_by == CUSTOMER) & (
    returns.c.status == ReturnStatus.REQUESTED
)

RETURNS: Final = WorkKind(
    name="returns",
    items=items_of(
        returns,
        _sql(WAITS_FOR_STAFF),
        opened_at=func.coalesce(returns.c.received_at, returns.c.created_at),
        is_test=_of_order(returns, orders.c.is_test),
        alerts=case(
            (_IS_ASKED_BY_CUSTOMER, Alerts.OPENED_AND_OVERDUE.sql), else_=Alerts.OVERDUE.sql
        ),
        number=_of_order(returns, orders.c.number),
        customer_id=_of_order(returns, orders.c.customer_id),
    ),
    english=Wording("Returns to handle", "Requests to decide, and parcels that came back."),
    indonesian=Wording(
        "Retur yang perlu ditangani",
        "Permintaan yang perlu diputuskan dan paket yang sudah kembali.",
    ),
    icon="returns",
    item_url="/console/returns/{id}",
    list_url="/console/returns",
    working_time=first_reply(TicketPriority.MEDIUM),
    right=Right.MANAGE_ORDERS,
)

_REOPENED_AT: Final = (
    select(func.max(ticket_events.c.occurred_at))
    .filter_by(tenant_id=tickets.c.tenant_id, ticket_id=tickets.c.id, name=TicketMoved.name)
    .where(ticket_events.c.body["before"].astext == TicketStatus.RESOLVED.value)
    .correlate(tickets)
    .scalar_subquery()
)
_TICKET_OPENED_AT: Final = func.coalesce(_REOPENED_AT, tickets.c.created_at)
_REPORTED_AT: Final = (
    select(func.max(_TICKET_OPENED_AT))
    .where(tickets.c.tenant_id == TENANT, tickets.c.payment_id == payments.c.id, _IS_UNSOLVED)
    .correlate(payments)
    .scalar_subquery()
)

REFUNDS: Final = WorkKind(
    name="refunds",
    items=items_of(
        payments,
        _sql(UNSETTLED),
        opened_at=func.coalesce(_REPORTED_AT, payments.c.status_at),
        is_test=_of_order(payments, orders.c.is_test),
        # Without a ticket, it is a refund that staff have started and the provider is making.
        alerts=case((_REPORTED_AT.is_(None), Alerts.NONE.sql), else_=Alerts.OPENED_AND_OVERDUE.sql),
        number=_of_order(payments, orders.c.number),
        customer_id=_of_order(payments, orders.c.customer_id),
    ),
    english=Wording("Money to return", "Paid too much, too late or for a cancelled order."),
    indonesian=Wording(
        "Dana perlu dikembalikan", "Dibayar lebih, terlambat, atau pesanannya batal."
    ),
    icon="payments",
    item_url="/console/payments?tab=open",
    list_url="/console/payments?tab=open",
    working_time=first_reply(TicketPriority.HIGH),
    right=Right.REFUND,
)

DEBTS: Final = WorkKind(
    name="debts",
    items=items_of(
        orders,
        IS_OWED,
        is_overdue(TENANT),
        opened_at=orders.c.due_at,
        due_at=orders.c.due_at,
        is_test=orders.c.is_test,
        alerts=Alerts.NONE,  # it is overdue from the start, which `rest_overdue` announces
    ),
    english=Wording("Overdue payments", "The rest of these orders is past its due date."),
    indonesian=Wording(
        "Tagihan lewat jatuh tempo", "Sisa pembayaran pesanan ini sudah lewat jatuh tempo."
    ),
    icon="hours",
    item_url="/console/orders/{id}",
    list_url="/console/payments?tab=owed&overdue=true",
    right=Right.MANAGE_ORDERS,
    keeps_customer_waiting=False,
)

_OLDEST_OF_EACH_COURIER: Final = (
    select(orders.c.id)
    .where(orders.c.tenant_id == TENANT, IS_HELD)
    .ext(distinct_on(orders.c.courier_account_id))
    .order_by(orders.c.courier_account_id, orders.c.collected_at, orders.c.id)
    .correlate(None)
)

LATE_PAYOUTS: Final = WorkKind(
    name="late_payouts",
    items=items_of(
        orders,
        orders.c.id.in_(_OLDEST_OF_EACH_COURIER),
        opened_at=PAYOUT_DUE_AT,
        due_at=PAYOUT_DUE_AT,
        is_test=orders.c.is_test,
        alerts=Alerts.OVERDUE,
        number=of_courier(money_accounts.c.name),
        customer_id=null(),
    ),
    english=Wording("Late COD payouts", "Ask the courier, or record the payout if it has come."),
    indonesian=Wording(
        "Setoran COD terlambat", "Tanyakan ke kurir, atau catat setorannya jika sudah masuk."
    ),
    icon="shipping",
    item_url="/console/payments?tab=owed",
    list_url="/console/payments?tab=owed",
    is_scheduled=True,
    right=Right.MANAGE_ORDERS,
    keeps_customer_waiting=False,
)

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
        select(payments.c.id).where(payments.c.tenant_id == TENANT, _sql(UNSETTLED))
    ),
    _has_cause("no_payment_account") & _HAS_MARKED_CHAT,
    _IS_BOOKING_TICKET & _IS_OF_WAITING_PARCEL,
    _has_cause("correction_requested", "rest_overdue"),
    _has_cause("proof_unchecked", "proof_unmatched", "proof_sold_out"),
)
_IS_AUTOMATIC: Final = tickets.c.opened_by.in_((AI, PLATFORM)) | tickets.c.system_text.is_not(None)

TICKETS: Final = WorkKind(
    name="tickets",
    items=items_of(
        tickets,
        _IS_UNSOLVED,
        _IS_OTHER_WORK.is_not(True),
        opened_at=_TICKET_OPENED_AT,
        due_at=func.least(tickets.c.first_reply_due_at, tickets.c.resolution_due_at),
        is_test=~literal_column(f"({not_test_customer('tickets')})", Boolean),
        alerts=case(
            # The health problem, or the hand-over of the chat, has the alert.
            (tickets.c.source_key.startswith(MODEL_TICKET), Alerts.NONE.sql),
            (tickets.c.system_text["code"].astext == "no_way_to_pay", Alerts.OVERDUE.sql),
            (_IS_AUTOMATIC, Alerts.OPENED_AND_OVERDUE.sql),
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

LATER_ORDERS: Final = WorkKind(
    name="later_orders",
    items=_to_pack(PackingGroup.LATER),
    english=Wording("Orders for a later day", "Made to order, or agreed for after today."),
    indonesian=Wording("Pesanan untuk hari lain", "Pre-order, atau dijanjikan setelah hari ini."),
    icon="orders",
    item_url="/console/orders/{id}",
    list_url="/console/packing?group=later",
    is_upcoming=True,
    alert=AlertKind.ORDER_PAID,
    keeps_customer_waiting=False,
)

CASH: Final = WorkKind(
    name="cash",
    items=items_of(
        orders,
        orders.c.awaits_cash,
        SENT,
        ~IS_PAYOUT_LATE,
        (IS_OWED & is_overdue(TENANT)).is_not(True),
        opened_at=orders.c.confirmed_at,
        is_test=orders.c.is_test,
        alerts=Alerts.NONE,
    ),
    english=Wording("Cash still to collect", "Shipped or ready for pick-up, and not paid yet."),
    indonesian=Wording(
        "Uang tunai yang belum diterima", "Sudah dikirim atau siap diambil, tetapi belum dibayar."
    ),
    icon="payment-methods",
    item_url="/console/orders/{id}",
    list_url="/console/orders?tab=sent&cash=true",
    is_upcoming=True,
    right=Right.MANAGE_ORDERS,
    keeps_customer_waiting=False,
)

UNPAID_SALES: Final = WorkKind(
    name="unpaid_sales",
    items=items_of(
        orders,
        _sql("status = 'confirmed'"),
        orders.c.is_recorded,
        ~(orders.c.is_on_credit | orders.c.awaits_cash) | orders.c.awaits_deposit,
        orders.c.proof_at.is_(None),
        opened_at=orders.c.confirmed_at,
        is_test=orders.c.is_test,
        alerts=Alerts.NONE,
    ),
    english=Wording("Recorded sales not paid yet", "They keep their stock until you cancel them."),
    indonesian=Wording(
        "Penjualan tercatat yang belum dibayar", "Stoknya ditahan sampai Anda membatalkannya."
    ),
    icon="orders",
    item_url="/console/orders/{id}",
    list_url="/console/orders?tab=unpaid",
    is_upcoming=True,
    right=Right.MANAGE_ORDERS,
    keeps_customer_waiting=False,
)

KINDS: Final = (
    *(MODEL_FAILURES, CHATS, ANSWERS, DEALS, APPROVALS, AGREED_ORDERS),
    *(PROOFS, TRANSFERS, PAYMENT_QUESTIONS, REQUESTS),
    *(FAILED_BOOKINGS, PARCELS, PICK_UPS, RETURNS, REFUNDS, DEBTS, LATE_PAYOUTS, TICKETS),
    *(PROPOSALS, LATER_ORDERS, CASH, UNPAID_SALES),
)
"""In the order of Home."""
