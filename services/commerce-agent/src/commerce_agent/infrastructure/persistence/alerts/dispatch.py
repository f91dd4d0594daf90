"""The fan-out of a shop's new events into one alert task per member and device."""

from collections import Counter
from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any, Final
from uuid import UUID

from sqlalchemy import Row, select, text

from commerce_agent.application.services.orders.changes import CUSTOMER
from commerce_agent.application.tasks import Alert, dispatch_alerts_task
from commerce_agent.domain.entities.bank_feeds.feed import PROOF_ALERT_DELAY
from commerce_agent.domain.entities.broadcast import PauseReason
from commerce_agent.domain.events.broadcast_events import BroadcastMoved
from commerce_agent.domain.events.conversation_events import (
    AttentionNeeded,
    ConversationAssigned,
    ConversationHandedOver,
    ConversationPaused,
    MessageReceived,
    NoteWritten,
)
from commerce_agent.domain.events.order_events import (
    OrderConfirmed,
    OrderCorrected,
    OrderPaid,
    OrderPartPaid,
    OrderProofReceived,
    OrderRestOverdue,
)
from commerce_agent.domain.events.payment_events import CustomerProofUnmatched, PaymentRecorded
from commerce_agent.domain.events.product_events import StockLow
from commerce_agent.domain.events.proposal_events import ProposalClosed
from commerce_agent.domain.value_objects.alert import AlertKind
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.pause_cause import PauseCause
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.tenants.role import Role
from commerce_agent.infrastructure.persistence.alerts.recipients import Recipient, recipients
from commerce_agent.infrastructure.persistence.alerts.tables import alert_senders
from commerce_agent.infrastructure.persistence.alerts.work import dispatch_work_alerts
from commerce_agent.infrastructure.persistence.bank_feeds.store import SqlBankFeedStore
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.work.kinds.money import PROOFS
from shared.alerts import MAX_ALERT_AGE
from shared.channels.attention import Attention
from shared.kernel.tasks import Claim
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_BATCH_SIZE: Final = 500
_MAX_LOW_STOCK_ALERTS: Final = 5
"""For one action, such as an import. Each alert opens the list of all that is low."""
_CORRECTION_DELAY: Final = timedelta(minutes=3)
"""The time for which an order's alert waits for the customer's next correction."""
_CASH_METHODS: Final = (PaymentMethod.CASH, PaymentMethod.COD)
_WAITING_REASONS: Final = (Attention.ARRIVED_LATE, Attention.UNREADABLE)
_SALE_KINDS: Final = (AlertKind.CASH_ORDER, AlertKind.ORDER_PAID, AlertKind.PART_PAID)
"""These are no news to the member who records the proposal or the payment."""
_RECORDINGS: Final = (ProposalClosed.name, PaymentRecorded.name)
_KINDS: Final = {
    ConversationHandedOver.name: AlertKind.NEEDS_PERSON,
    AttentionNeeded.name: AlertKind.NEEDS_PERSON,
    MessageReceived.name: AlertKind.CUSTOMER_REPLY,
    ConversationPaused.name: AlertKind.CUSTOMER_REPLY,
    ConversationAssigned.name: AlertKind.ASSIGNED,
    NoteWritten.name: AlertKind.MENTIONED,
    OrderPaid.name: AlertKind.ORDER_PAID,
    OrderPartPaid.name: AlertKind.PART_PAID,
    OrderRestOverdue.name: AlertKind.REST_OVERDUE,
    OrderProofReceived.name: AlertKind.PAYMENT_PROOF,
    CustomerProofUnmatched.name: AlertKind.PAYMENT_PROOF,
    OrderConfirmed.name: AlertKind.CASH_ORDER,
    BroadcastMoved.name: AlertKind.BROADCAST_STOPPED,
    StockLow.name: AlertKind.LOW_STOCK,
}
# No new event can appear below the oldest running transaction, so events are read up to there.
_NEW_EVENTS: Final = text(
    f"""
    WITH e AS MATERIALIZED (
        SELECT e.id, e.tx, e.tenant_id, e.name, e.occurred_at,
               CASE WHEN e.name = ANY(CAST(:names AS text[])) THEN e.body END AS body
        FROM alert_senders s JOIN domain_events e
            ON e.tenant_id = s.tenant_id AND (e.tx, e.id) > (s.seen_tx, s.seen_id)
        WHERE s.tenant_id = :tenant AND e.tx < pg_snapshot_xmin(pg_current_snapshot())
        ORDER BY e.tx, e.id LIMIT :max_rows
    )
    SELECT e.id, CAST(e.tx AS text) AS tx, e.name, e.body,
           e.occurred_at > platform_now() - CAST(:max_age AS interval) AS is_recent,
           c.id AS conversation_id, c.assignee, c.attention, c.is_assisted,
           CASE e.name
               WHEN 'conversation.paused' THEN
                   c.pause_cause = '{PauseCause.SHOP_PAUSE}' AND c.waiting_since IS NOT NULL
               ELSE c.owner <> 'ai' AND c.pause_cause IS DISTINCT FROM '{PauseCause.MODEL_OUTAGE}'
                   AND c.owner_since < e.occurred_at AND c.waiting_since = e.occurred_at
           END AS starts_wait
    FROM e
    LEFT JOIN conversations c
        ON c.tenant_id = e.tenant_id AND c.id = CAST(e.body->>'conversation_id' AS uuid)
    ORDER BY e.tx, e.id
    """  # noqa: S608 - constants
)
_ADVANCE: Final = text(
    """
    UPDATE alert_senders SET seen_tx = CAST(CAST(:tx AS text) AS xid8), seen_id = :event
    WHERE tenant_id = :tenant
    """
)


@dataclass(frozen=True, slots=True)
class SqlAlertDispatcher:
    """Handles ``alert.dispatch`` tasks.

    The alerts and the cursor are written in one transaction, so each event is dispatched once.
    Whether a member may see a chat is checked later, when the alert is sent.
    """

    database: Database

    async def handle(self, claim: Claim) -> None:
        async with Transaction(self.database, claim.tenant_id) as tx:
            lock = select(alert_senders.c.tenant_id).filter_by(tenant_id=tx.tenant_id)
            if await tx.connection.scalar(lock.with_for_update()):
                members = (await recipients(tx)).values()
                await _dispatch(tx, members)
                await dispatch_work_alerts(tx, members)
            tx.finish_with_commit(claim)
            await tx.commit()


async def _dispatch(tx: Transaction, members: Collection[Recipient]) -> None:
    values = {"tenant": tx.tenant_id, "max_rows": _BATCH_SIZE, "max_age": MAX_ALERT_AGE}
    values |= {"names": [*_KINDS, *_RECORDINGS, OrderCorrected.name]}
    events = (await tx.connection.execute(_NEW_EVENTS, values)).all()
    if not events:
        return
    # one action can record several events, such as a hand-over and its assignment
    alerted: set[tuple[str, UUID, UUID]] = set()
    low_stock_alerts: Counter[str] = Counter()
    recorders = {(e.tx, e.body.get("actor")) for e in events if e.name in _RECORDINGS}
    for event in events:
        if event.name == OrderCorrected.name and event.is_recent:
            await _dispatch_correction(tx, event, members)
        kind = _KINDS.get(event.name)
        subject = _subject(kind, event) if kind else None
        if kind is None or subject is None or not event.is_recent:
            continue
        if kind is AlertKind.LOW_STOCK:
            low_stock_alerts[event.tx] += 1
            if low_stock_alerts[event.tx] > _MAX_LOW_STOCK_ALERTS:
                continue
        delay = await _delay(tx, event, subject)
        for member in _audience(kind, event, members):
            if kind in member.muted or (event.tx, subject, member.id) in alerted:
                continue
            if kind in _SALE_KINDS and (event.tx, member.name) in recorders:
                continue
            alerted.add((event.tx, subject, member.id))
            for target in member.targets:
                alert = Alert(
                    kind=kind,
                    subject_id=subject,
                    member_id=member.id,
                    device_id=target,
                    actor=event.body.get("actor", ""),
                    reason=_attention(event),
                )
                await tx.enqueue(replace(alert.task(event.id), delay=delay))
    cursor = {"tx": events[-1].tx, "event": events[-1].id}
    await tx.connection.execute(_ADVANCE, {"tenant": tx.tenant_id, **cursor})
    if len(events) == _BATCH_SIZE:
        await tx.enqueue(dispatch_alerts_task())


async def _dispatch_correction(
    tx: Transaction, event: Row[Any], members: Collection[Recipient]
) -> None:
    """Tell of a customer's correction those who get an alert of the order, as it was or is."""
    if event.body["actor"] != CUSTOMER:
        return
    order_id = UUID(event.body["order_id"])
    kinds = await _kinds_of_order(tx, order_id, event)
    for member in members:
        wanted = (each for each in kinds if each not in member.muted)
        kind = next((each for each in wanted if any(_audience(each, event, [member]))), None)
        for target in member.targets if kind else ():
            alert = Alert(
                kind=kind,
                subject_id=order_id,
                member_id=member.id,
                device_id=target,
                correction_id=event.id,
            )
            await tx.enqueue(replace(alert.task(event.id), delay=_CORRECTION_DELAY))


async def _kinds_of_order(tx: Transaction, order_id: UUID, event: Row[Any]) -> list[AlertKind]:
    """Return the alerts that announce a corrected order. One that awaits a transfer has none."""
    query = select(*orders.c["status", "payment_method", "paid", "proof_at"])
    found = await tx.connection.execute(query.filter_by(tenant_id=tx.tenant_id, id=order_id))
    if (order := found.first()) is None:
        return []
    changes = event.body.get("changes") or ()
    earlier = [each["old"] for each in changes if each["field"] == "payment_method"]
    is_paid = OrderStatus(order.status).is_paid
    applies = {
        AlertKind.CASH_ORDER: any(m in _CASH_METHODS for m in (order.payment_method, *earlier)),
        AlertKind.ORDER_PAID: is_paid,
        AlertKind.PART_PAID: order.paid > 0 and not is_paid,
        AlertKind.PAYMENT_PROOF: order.proof_at is not None,
    }
    return [kind for kind, does in applies.items() if does]


async def _delay(tx: Transaction, event: Row[Any], subject: UUID) -> timedelta:
    """Return how long an alert waits. A proof needs none if the bank confirms it meanwhile."""
    feeds = SqlBankFeedStore(tx.connection, tx.tenant_id)
    if event.name == OrderProofReceived.name and await feeds.may_confirm_soon(subject):
        return PROOF_ALERT_DELAY
    return timedelta(0)


def _subject(kind: AlertKind, event: Row[Any]) -> UUID | None:
    """Return what the event's alert is about, or ``None`` if it calls for no alert."""
    if event.body.get("at_counter"):
        return None
    if event.body.get("is_outage"):
        return None  # an outage has one alert for all chats
    if kind is AlertKind.CASH_ORDER:
        is_cash = event.body.get("payment_method") in _CASH_METHODS
        return UUID(event.body["order_id"]) if is_cash else None
    if kind is AlertKind.PART_PAID:
        return None if event.body.get("is_carried") else UUID(event.body["order_id"])
    if event.name == CustomerProofUnmatched.name:
        return UUID(event.body["proof_id"])
    if kind in (AlertKind.ORDER_PAID, AlertKind.PAYMENT_PROOF, AlertKind.REST_OVERDUE):
        return UUID(event.body["order_id"])
    if kind is AlertKind.BROADCAST_STOPPED:
        is_automatic = event.body.get("reason") not in (None, PauseReason.STAFF)
        return UUID(event.body["broadcast_id"]) if is_automatic else None
    if kind is AlertKind.LOW_STOCK:
        return UUID(event.body["variant_id"])
    if kind is AlertKind.CUSTOMER_REPLY and not event.starts_wait:
        return None
    is_wait = kind is AlertKind.CUSTOMER_REPLY or _attention(event) in _WAITING_REASONS
    if is_wait and event.is_assisted:
        return None  # the shop's phone has rung, so it has an alert only as overdue work
    if _attention(event) is Attention.DEAL_WAITING:
        return None  # the deal has its alert as open work
    if (reason := _attention(event)) and reason not in (event.attention or ()):
        return None  # it was settled before the alert was due
    conversation_id: UUID | None = event.conversation_id
    return conversation_id


def _attention(event: Row[Any]) -> Attention | None:
    return Attention(event.body["reason"]) if event.name == AttentionNeeded.name else None


def _audience(
    kind: AlertKind, event: Row[Any], members: Collection[Recipient]
) -> Iterator[Recipient]:
    for member in members:
        is_assignee = member.id == event.assignee
        is_own_action = member.name == event.body.get("actor")
        match kind:
            case AlertKind.NEEDS_PERSON:
                included = is_assignee or member.available
            case AlertKind.CUSTOMER_REPLY:
                included = is_assignee or (event.assignee is None and member.available)
            case AlertKind.ASSIGNED:
                included = event.body["assignee"] == str(member.id) and not is_own_action
            case AlertKind.MENTIONED:
                included = str(member.id) in event.body["mentions"] and not is_own_action
            case AlertKind.PAYMENT_PROOF:
                included = PROOFS.is_for(member.viewer, member.denied_rights)
            case AlertKind.BROADCAST_STOPPED:
                included = member.role is not Role.AGENT
            case _:
                included = True
        if included:
            yield member
