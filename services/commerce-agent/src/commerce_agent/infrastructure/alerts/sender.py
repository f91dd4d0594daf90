"""The handler that writes one alert and sends it to a device or passes it to the messenger."""

import asyncio
from dataclasses import asdict, dataclass, replace
from functools import partial
from typing import Final
from uuid import UUID

from sqlalchemy import bindparam, delete, select, text, update

from commerce_agent.application.ports.webhooks import CallbackResult, CallbackSender
from commerce_agent.application.queries.conversation_queries import MAX_COUNT
from commerce_agent.application.tasks import Alert, WorkAlert
from commerce_agent.domain.services.alert_texts import (
    OVERDUE_MARK,
    TEST_MARK,
    alert_text,
    correction_text,
)
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.services.text.ticket_subjects import subject_in
from commerce_agent.domain.value_objects.alert import AlertKind, PushSubscription
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.ticket_texts import TEXTS, SystemText
from commerce_agent.infrastructure.alerts.contact import NO_CONTACT, NO_CONTACT_ADVICE, find_contact
from commerce_agent.infrastructure.alerts.web_push import push_request
from commerce_agent.infrastructure.persistence.alerts.recipients import (
    Recipient,
    recipients,
    sending_channel,
)
from commerce_agent.infrastructure.persistence.alerts.settings import AUTH_SECRET, VAPID_KEY
from commerce_agent.infrastructure.persistence.alerts.tables import (
    alert_senders,
    push_subscriptions,
)
from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from commerce_agent.infrastructure.persistence.catalogue.values import to_unit
from commerce_agent.infrastructure.persistence.orders.sale_kinds import IS_PACKED
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
from commerce_agent.infrastructure.persistence.webhooks.secrets import cipher_of
from commerce_agent.infrastructure.persistence.work.kinds import CHECKS, KINDS, TICKETS
from commerce_agent.infrastructure.persistence.work.queries import Condition, is_real, read_items
from shared.alerts import ALERT_MARK, MAX_ALERT_AGE, whatsapp_alert_task
from shared.channels.addresses import of_phone
from shared.health.service_calls import OutsideService, ServiceCall, cause_of_status
from shared.health.service_failures import service_watch
from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId
from shared.kernel.json_codec import encode_json
from shared.kernel.money import Money
from shared.kernel.tasks import Claim
from shared.persistence.database import Database
from shared.persistence.metadata import NOW
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import KeyRing

_GONE: Final = (404, 410)
_TOKEN_REJECTED: Final = (401, 403)
_CUSTOMER: Final = """
    SELECT coalesce(nullif(customers.name, ''), customers.phone, '') FROM visible_conversations c
    JOIN customers ON customers.tenant_id = c.tenant_id AND customers.id = c.customer_id
    WHERE c.tenant_id = :tenant AND c.id = :id
"""
_IS_OWN_CHAT: Final = text(
    """
    SELECT customers.phone = :phone FROM conversations c
    JOIN customers ON customers.tenant_id = c.tenant_id AND customers.id = c.customer_id
    WHERE c.tenant_id = :tenant AND c.id = :id
    """
)
_CUSTOMER_NAME: Final = text(
    "SELECT coalesce(nullif(name, ''), phone) FROM customers WHERE tenant_id = :tenant AND id = :id"
)
_ORDER: Final = select(
    *orders.c["number", "total", "due_now", "currency", "is_test", "proof_at"],
    *orders.c["status", "paid", "awaits_cash", "awaits_deposit"],
    IS_PACKED.label("is_packed"),
).filter_by(tenant_id=bindparam("tenant"), id=bindparam("id"))
_UNMATCHED_PROOF: Final = text(
    """
    SELECT coalesce(nullif(c.name, ''), c.phone, '') AS name, p.read_amount, t.currency, p.is_test
    FROM unmatched_proofs p JOIN tenants t ON t.id = p.tenant_id
    JOIN customers c ON c.tenant_id = p.tenant_id AND c.id = p.customer_id
    WHERE p.tenant_id = :tenant AND p.id = :id AND p.dismissed_at IS NULL
    """
)
_PAUSED_BROADCAST: Final = text(
    "SELECT name FROM broadcasts WHERE tenant_id = :tenant AND id = :id AND status = 'paused'"
)
_VARIANT: Final = text(
    "SELECT trim(p.name || ' ' || v.name) AS name,"
    " v.on_hand - v.reserved AS available,"
    " v.unit, v.steps_per_unit, v.order_steps FROM variants v"
    " JOIN products p ON p.tenant_id = v.tenant_id AND p.id = v.product_id"
    " WHERE v.tenant_id = :tenant AND v.id = :id"
)


class PushServiceUnavailable(Unavailable):
    code = "push_service_unavailable"
    message = "The browser's push service cannot be reached."


@dataclass(frozen=True, slots=True, kw_only=True)
class Notification:
    """What the console's service worker shows."""

    title: str
    body: str
    url: str
    lang: str
    tag: str
    """The same in every attempt, so a device shows a repeated delivery once."""


@dataclass(frozen=True, slots=True)
class AlertSender:
    """Handles ``alert.send`` tasks.

    An alert is dropped if its member has left, or may not see its chat, by the time it is sent.
    """

    database: Database
    keys: KeyRing
    http: CallbackSender
    base_url: str

    async def handle(self, claim: Claim) -> None:
        """Send the alert. Raises `PushServiceUnavailable`, which defers the task."""
        alert = Alert.of(claim)
        async with Transaction(self.database, claim.tenant_id) as tx:
            member = (await recipients(tx)).get(alert.member_id)
            notification = None
            if member and alert.device_id in member.targets and claim.age < MAX_ALERT_AGE:
                notification = await _write(tx, alert, member, tag=claim.key)
            if member and notification and alert.device_id is None:
                # Its phone may answer each alert by itself, which would raise the next one.
                chat = {"tenant": tx.tenant_id, "id": alert.subject_id, "phone": member.phone}
                if not await tx.connection.scalar(_IS_OWN_CHAT, chat):
                    await self.pass_to_messenger(tx, member, notification)
            if notification is None or alert.device_id is None:
                tx.finish_with_commit(claim)
                await tx.commit()
                return
        await self.push(claim.tenant_id, alert.device_id, notification)
        async with Transaction(self.database, claim.tenant_id) as tx:
            tx.finish_with_commit(claim)
            await tx.commit()

    async def push(self, tenant_id: TenantId, device_id: UUID, notification: Notification) -> bool:
        """Send to a device. False if it is gone or refused. Raises `PushServiceUnavailable`."""
        async with Transaction(self.database, tenant_id) as tx:
            if (push := await self._load_device(tx, device_id)) is None:
                return False
            contact = await find_contact(tx, self.base_url)
        subscription, vapid_key = push
        headers, body = await asyncio.to_thread(
            push_request,
            subscription,
            encode_json(asdict(notification)),
            vapid_key=vapid_key,
            contact=contact,
        )
        result = await self.http.send(subscription.endpoint, headers, body)
        if contact == NO_CONTACT and result.status in _TOKEN_REJECTED:
            result = replace(result, error=f"{result.error} {NO_CONTACT_ADVICE}")
        await self._record(tenant_id, device_id, result)
        return not result.error

    async def pass_to_messenger(
        self, tx: Transaction, member: Recipient, notification: Notification
    ) -> bool:
        """Queue the alert for the member's WhatsApp. False if the shop has no working number."""
        channel_id = await sending_channel(tx)
        chat = of_phone(member.phone or "")
        if channel_id is None or chat is None:
            return False
        lines = (
            f"{ALERT_MARK} {notification.title}",
            notification.body,
            self.base_url + notification.url,
        )
        await tx.enqueue(
            whatsapp_alert_task(
                notification.tag, channel_id=channel_id, chat=chat, text="\n".join(lines)
            )
        )
        return True

    async def _load_device(
        self, tx: Transaction, device_id: UUID
    ) -> tuple[PushSubscription, str] | None:
        """Return the device's subscription and the shop's private VAPID key."""
        devices = push_subscriptions
        query = (
            select(devices, alert_senders.c.vapid_key_ciphertext)
            .join(alert_senders, alert_senders.c.tenant_id == devices.c.tenant_id)
            .where(devices.c.tenant_id == tx.tenant_id, devices.c.id == device_id)
        )
        row = (await tx.connection.execute(query)).one_or_none()
        if row is None:
            return None
        cipher = await cipher_of(tx.connection, tx.tenant_id, self.keys)
        auth = cipher.decrypt(row.auth_ciphertext, **AUTH_SECRET, row=row.member_id)
        return (
            PushSubscription(endpoint=row.endpoint, p256dh=row.p256dh, auth=auth),
            cipher.decrypt(row.vapid_key_ciphertext, **VAPID_KEY, row=tx.tenant_id),
        )

    async def _record(self, tenant_id: TenantId, device_id: UUID, result: CallbackResult) -> None:
        device = {"tenant_id": tenant_id, "id": device_id}
        outcome = {"error": result.error} if result.error else {"error": None, "sent_at": NOW}
        is_temporary = not result.final and (
            result.status is None or result.status == 429 or result.status >= 500
        )
        async with Transaction(self.database, tenant_id) as tx:
            await tx.connection.execute(
                delete(push_subscriptions).filter_by(**device)
                if result.status in _GONE
                else update(push_subscriptions).filter_by(**device).values(outcome)
            )
            await tx.commit()

        watch = service_watch(self.database)
        call = ServiceCall(tenant_id, OutsideService.PUSH, subject_id=device_id)
        if is_temporary or result.status in _TOKEN_REJECTED:
            await watch.record(call, cause_of_status(result.status))
        else:
            await watch.clear(call)

        if is_temporary:
            raise PushServiceUnavailable(retry_after=result.retry_after)


async def _write(
    tx: Transaction, alert: Alert, member: Recipient, *, tag: str
) -> Notification | None:
    """Write the alert for its member. ``None`` if its subject is gone or hidden from them."""
    if alert.work is not None:
        return await _write_of_work(tx, alert.work, alert.subject_id, member, tag=tag)
    if alert.correction_id is not None:  # the task's key is the same for each correction
        tag = f"{alert.correction_id} {alert.device_id or member.id}"
        return await _write_of_correction(tx, alert.subject_id, member, tag=tag)
    subject = {"tenant": tx.tenant_id, "id": alert.subject_id}
    amount = ""
    is_test = False
    is_packed = True
    name: str | None
    match alert.kind:
        case None:
            name = ""
            url = "/console/settings/alerts"
        case (
            AlertKind.ORDER_PAID
            | AlertKind.PAYMENT_PROOF
            | AlertKind.CASH_ORDER
            | AlertKind.PART_PAID
            | AlertKind.REST_OVERDUE
        ):
            order = (await tx.connection.execute(_ORDER, subject)).one_or_none()
            name = order.number if order else None
            url = f"/console/orders/{alert.subject_id}"
            if order:
                is_test = order.is_test
                is_packed = order.is_packed
                if alert.kind is not AlertKind.PAYMENT_PROOF:
                    amount = format_money(Money(order.total, order.currency), member.language)
                elif order.proof_at is None:  # the bank or a colleague has checked it
                    return None
                elif order.due_now:
                    amount = format_money(Money(order.due_now, order.currency), member.language)
            elif proof := (await tx.connection.execute(_UNMATCHED_PROOF, subject)).first():
                name = proof.name
                url = "/console/payments?tab=check"
                is_test = proof.is_test
                if proof.read_amount:
                    amount = format_money(Money(proof.read_amount, proof.currency), member.language)
        case AlertKind.BROADCAST_STOPPED:
            name = await tx.connection.scalar(_PAUSED_BROADCAST, subject)
            url = f"/console/broadcasts/{alert.subject_id}"
        case AlertKind.LOW_STOCK:
            variant = (await tx.connection.execute(_VARIANT, subject)).mappings().first()
            if variant is None:
                return None
            name = variant["name"]
            amount = to_unit(variant).format(variant["available"], member.language)
            url = "/console/products/stock"
        case _:
            query = VisibilityFilter.by(member.viewer).query(_CUSTOMER)
            name = await tx.connection.scalar(query, subject)
            url = f"/console/inbox/{alert.subject_id}"
    if name is None:
        return None
    title, body = alert_text(
        alert.kind,
        member.language,
        name=name,
        actor=alert.actor,
        amount=amount,
        reason=alert.reason,
        is_packed=is_packed,
    )
    return _notification(member, title, body, url=url, tag=tag, is_test=is_test)


async def _write_of_correction(
    tx: Transaction, order_id: UUID, member: Recipient, *, tag: str
) -> Notification | None:
    """Write what a corrected order is now. ``None`` if it has ended meanwhile."""
    found = await tx.connection.execute(_ORDER, {"tenant": tx.tenant_id, "id": order_id})
    if (order := found.first()) is None:
        return None
    amount = format_money(Money(order.total, order.currency), member.language)
    write = partial(correction_text, member.language, name=order.number, amount=amount)
    if OrderStatus(order.status).is_paid:
        title, body = write(payment="paid")
    elif order.status != OrderStatus.CONFIRMED:
        return None
    elif order.paid:
        title, body = write(payment="part_paid")
    else:
        title, body = write(
            payment="cash" if order.awaits_cash and not order.awaits_deposit else "unpaid"
        )
    url = f"/console/orders/{order_id}"
    return _notification(member, title, body, url=url, tag=tag, is_test=order.is_test)


async def _write_of_work(
    tx: Transaction, work: WorkAlert, item_id: UUID, member: Recipient, *, tag: str
) -> Notification | None:
    """Write the alert about open work. ``None`` if it is done by now, or hidden from the member."""
    kind = next(each for each in KINDS if each.name == work.kind)
    wanted: Condition = is_real if work.is_summary else lambda items: items.c.id == item_id
    visibility = VisibilityFilter.by(member.viewer)
    items = await read_items(tx, [kind], wanted, visibility, limit=MAX_COUNT)
    items = [item for item in items if item.is_overdue or not work.is_overdue]
    if not items:
        return None

    first = items[0]
    title, body = kind.wording(member.language)
    url = first.url
    if work.is_summary:
        title = f"{title} ({len(items) if len(items) < MAX_COUNT else '99+'})"
        url = kind.list_url or url
    else:
        customer = {"tenant": tx.tenant_id, "id": first.customer_id}
        names = (first.number, await tx.connection.scalar(_CUSTOMER_NAME, customer))
        title = f"{title}: {' '.join(filter(None, names))}".removesuffix(": ")
        if kind in (TICKETS, CHECKS):
            body = await _ticket_subject(tx, first.id, member.language)
    if work.is_overdue:
        title = f"{OVERDUE_MARK[member.language]} {title}"
    return _notification(member, title, body, url=url, tag=tag, is_test=first.is_test)


def _notification(
    member: Recipient, title: str, body: str, *, url: str, tag: str, is_test: bool
) -> Notification:
    title = f"{TEST_MARK[member.language]} {title}" if is_test else title
    body = f"{member.shop}: {body}"
    return Notification(title=title, body=body, url=url, lang=member.language, tag=tag)


async def _ticket_subject(tx: Transaction, ticket_id: UUID, language: Language) -> str:
    query = select(*tickets.c["subject", "system_text"])
    found = await tx.connection.execute(query.filter_by(tenant_id=tx.tenant_id, id=ticket_id))
    subject, system_text = found.one()
    if system_text and system_text["code"] in TEXTS:
        return subject_in(language, SystemText(**system_text))
    return str(subject)
