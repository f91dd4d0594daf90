"""The kinds of open work about money."""

from typing import Final
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Text,
    all_,
    and_,
    any_,
    case,
    cast,
    exists,
    false,
    func,
    null,
    or_,
    select,
    union_all,
)
from sqlalchemy.dialects.postgresql import distinct_on

from commerce_agent.application.services.payments.escalations import OPENED_BY
from commerce_agent.domain.entities.payments.proof import ProofStatus
from commerce_agent.domain.entities.proposals.content import ProposalKind
from commerce_agent.domain.services.payments.rules import PaymentIssue
from commerce_agent.domain.value_objects.alert import AlertKind
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.tenants.role import Right
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.infrastructure.persistence.bank_lines.tables import IS_OPEN_CREDIT, bank_lines
from commerce_agent.infrastructure.persistence.courier_payouts.parcels import (
    IS_HELD,
    IS_PAYOUT_LATE,
    PAYOUT_DUE_AT,
    of_courier,
)
from commerce_agent.infrastructure.persistence.money_accounts.tables import money_accounts
from commerce_agent.infrastructure.persistence.orders.conditions import SENT
from commerce_agent.infrastructure.persistence.orders.debt_rule import IS_DEBT
from commerce_agent.infrastructure.persistence.orders.held_money import IS_KEPT, is_met_by_held
from commerce_agent.infrastructure.persistence.orders.receivables import is_overdue
from commerce_agent.infrastructure.persistence.orders.sale_kinds import EXPIRES
from commerce_agent.infrastructure.persistence.orders.tables import HAS_PAYMENT_QUESTION, orders
from commerce_agent.infrastructure.persistence.payments.tables import (
    UNSETTLED,
    payment_proofs,
    payments,
    unmatched_proofs,
)
from commerce_agent.infrastructure.persistence.proposals.tables import (
    IS_OPEN,
    IS_WORK,
    PAID_ORDER,
    proposals,
)
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
from commerce_agent.infrastructure.persistence.work.kinds.expressions import (
    IS_UNSOLVED,
    TICKET_OPENED_AT,
    of_order,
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


def _has_card(message_id: ColumnElement[UUID]) -> ColumnElement[bool]:
    """Match a proof that an open payment quotes. Deciding its card ends both."""
    return (
        exists()
        .where(
            proposals.c.tenant_id == TENANT,
            sql(IS_WORK),
            proposals.c.kind == ProposalKind.PAYMENT,
            message_id == any_(proposals.c.quoted_ids),
        )
        .correlate_except(proposals)
    )


_ALL_PROOFS_HAVE_CARDS: Final = (
    select(func.bool_and(_has_card(payment_proofs.c.id)))
    .where(
        payment_proofs.c.tenant_id == TENANT,
        payment_proofs.c.order_id == orders.c.id,
        payment_proofs.c.status == ProofStatus.WAITING,
    )
    .correlate(orders)
    .scalar_subquery()
)
_PROOFS: Final = union_all(
    items_of(
        orders,
        orders.c.proof_at.is_not(None),
        _ALL_PROOFS_HAVE_CARDS.is_not(True),
        opened_at=orders.c.proof_at,
        is_test=orders.c.is_test,
        alerts=Alerts.OVERDUE,
    ),
    items_of(
        unmatched_proofs,
        unmatched_proofs.c.dismissed_at.is_(None),
        ~_has_card(unmatched_proofs.c.id),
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
    covers_tickets=tickets.c.issue.in_(("proof_unchecked", "proof_unmatched", "proof_sold_out")),
)

_IS_PROOF_OF_LINE: Final = orders.c.proof_at.is_not(None) & (
    orders.c.due_now == bank_lines.c.whole_amount
)
_IS_OPEN_CANDIDATE: Final = and_(
    orders.c.tenant_id == bank_lines.c.tenant_id,
    orders.c.id == any_(bank_lines.c.candidate_ids),
    orders.c.id != all_(bank_lines.c.rejected_ids),
    orders.c.outstanding > 0,
    orders.c.status.in_([OrderStatus.CONFIRMED, OrderStatus.EXPIRED]),
    orders.c.called_off.is_(None),
)
"""Matches the orders that the last search found for a line, and that are still unpaid."""
_OTHER_LINE: Final = bank_lines.alias("other_line").c
_SHOWS_MISTAKE: Final = bank_lines.c.private_at.is_(None) & (
    exists()
    .where(
        _OTHER_LINE.tenant_id == bank_lines.c.tenant_id,
        _OTHER_LINE.id == any_(bank_lines.c.candidate_ids),
    )
    .correlate(bank_lines)
)

TRANSFERS: Final = WorkKind(
    name="transfers",
    items=items_of(
        bank_lines,
        sql(IS_OPEN_CREDIT),
        exists().where(_IS_OPEN_CANDIDATE).correlate(bank_lines) | _SHOWS_MISTAKE,
        ~exists().where(_IS_OPEN_CANDIDATE, _IS_PROOF_OF_LINE).correlate(bank_lines),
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
        cast(orders.c.id, Text) == PAID_ORDER,
    ),
    TRANSFERS.items.where(_IS_OPEN_CANDIDATE).correlate(orders).exists(),
    IS_DEBT & is_overdue(TENANT),
)
PAYMENT_QUESTIONS: Final = WorkKind(
    name="payment_questions",
    items=items_of(
        orders,
        sql(HAS_PAYMENT_QUESTION),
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

_REPORTED_AT: Final = (
    select(func.max(TICKET_OPENED_AT))
    .where(tickets.c.tenant_id == TENANT, tickets.c.payment_id == payments.c.id, IS_UNSOLVED)
    .correlate(payments)
    .scalar_subquery()
)


KEPT_MONEY: Final = WorkKind(
    name="kept_money",
    items=items_of(
        payments,
        sql(UNSETTLED),
        IS_KEPT,
        opened_at=payments.c.status_at,
        is_test=of_order(payments, orders.c.is_test),
        alerts=Alerts.NONE,
        number=of_order(payments, orders.c.number),
        customer_id=of_order(payments, orders.c.customer_id),
    ),
    english=Wording("Money kept for customers", "Use it for their next purchase, or refund it."),
    indonesian=Wording(
        "Uang titipan pelanggan", "Pakai untuk belanja berikutnya, atau kembalikan."
    ),
    icon="payments",
    item_url="/console/payments?tab=open",
    list_url="/console/payments?tab=open",
    is_upcoming=True,
    right=Right.REFUND,
    keeps_customer_waiting=False,
)

_UNSETTLED_IDS: Final = select(payments.c.id).filter_by(tenant_id=TENANT).where(sql(UNSETTLED))

REFUNDS: Final = WorkKind(
    name="refunds",
    items=items_of(
        payments,
        sql(UNSETTLED),
        ~IS_KEPT,
        opened_at=func.coalesce(_REPORTED_AT, payments.c.status_at),
        is_test=of_order(payments, orders.c.is_test),
        # Without a ticket, it is a refund that staff have started and the provider is making.
        alerts=case((_REPORTED_AT.is_(None), Alerts.NONE.sql), else_=Alerts.OPENED_AND_OVERDUE.sql),
        number=of_order(payments, orders.c.number),
        customer_id=of_order(payments, orders.c.customer_id),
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
    covers_tickets=(tickets.c.opened_by == OPENED_BY)
    & tickets.c.payment_id.in_(_UNSETTLED_IDS)
    & (tickets.c.issue != PaymentIssue.COUNTED_TWICE.value),
)

DEBTS: Final = WorkKind(
    name="debts",
    items=items_of(
        orders,
        IS_DEBT,
        is_overdue(TENANT),
        ~is_met_by_held(TENANT),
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
    covers_tickets=tickets.c.issue == "rest_overdue",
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

CASH: Final = WorkKind(
    name="cash",
    items=items_of(
        orders,
        orders.c.awaits_cash,
        SENT,
        ~IS_PAYOUT_LATE,
        (IS_DEBT & is_overdue(TENANT)).is_not(True),
        opened_at=orders.c.confirmed_at,
        is_test=orders.c.is_test,
        alerts=Alerts.NONE,
    ),
    english=Wording("Cash still to collect", "Shipped or ready for pick-up, and not paid yet."),
    indonesian=Wording(
        "Uang tunai yang belum diterima", "Sudah dikirim atau siap diambil, tetapi belum lunas."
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
        sql("status = 'confirmed'"),
        ~EXPIRES,
        ~(orders.c.is_on_credit | orders.c.awaits_cash) | orders.c.awaits_deposit,
        orders.c.proof_at.is_(None),
        opened_at=orders.c.confirmed_at,
        is_test=orders.c.is_test,
        alerts=Alerts.NONE,
    ),
    english=Wording("Recorded sales not paid yet", "They keep their stock until you cancel them."),
    indonesian=Wording(
        "Penjualan tercatat yang belum lunas", "Stoknya ditahan sampai Anda membatalkannya."
    ),
    icon="orders",
    item_url="/console/orders/{id}",
    list_url="/console/orders?tab=unpaid",
    is_upcoming=True,
    right=Right.MANAGE_ORDERS,
    keeps_customer_waiting=False,
)
