"""Filing a customer's photo or PDF as a payment proof, and closing it once it is checked."""

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from hashlib import sha256
from typing import Final
from uuid import uuid5

from commerce_agent.application.ports.conversations.message_store import (
    PendingAttachment,
    PendingMessage,
)
from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.escalations import (
    escalate_possible_proof,
    escalate_sold_out_proof,
    escalate_unchecked_proof,
    escalate_unfiled_proof,
    resolve_sold_out_proof,
)
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payments.proof import (
    PaymentProof,
    ProofFile,
    ProofStatus,
    ReceiptReading,
)
from commerce_agent.domain.services.customer_texts.proofs import checking_line
from commerce_agent.domain.services.payments.deadlines import hold_for
from commerce_agent.domain.services.text.message_text import (
    FILE_TYPES,
    PAYMENT_PROOF,
    as_typed,
    is_payment_proof,
)
from commerce_agent.domain.value_objects.ids import CustomerId, MessageId, OrderId, ReplyId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.ids import ConversationId

DIGEST: Final = "sha256"
"""The key of a stored file's hash, by which staff are warned of a receipt that is used twice."""

_PROOF_TYPES: Final = ("image/jpeg", "image/png", "image/webp", "application/pdf")
_LATE_PROOF_WINDOW: Final = timedelta(days=1)
"""For this long after an order's time to pay, any photo still counts as its proof."""
_CLAIM_WINDOW: Final = timedelta(hours=1)
"""A file and the message beside it belong together if both are this recent."""
_UNCHECKED_AFTER: Final = timedelta(days=1)
_MAX_PROOFS_PER_ORDER: Final = 10


async def expects_proof(uow: UnitOfWork, customer_id: CustomerId) -> bool:
    """Check whether money is due from a customer, or was until a moment ago."""
    placed = await lock_orders(uow, await uow.payment_proofs.latest_orders(customer_id))
    return bool(await _expecting(uow, customer_id, list(placed.values())))


async def take_proof(
    uow: UnitOfWork,
    message_id: MessageId,
    attachment: PendingAttachment,
    *,
    data: bytes,
    path: str,
    mimetype: str,
    reading: ReceiptReading | None = None,
) -> bool:
    """File any photo or PDF while money is due, unless a model's ``reading`` says it is no receipt.

    Returns whether staff will check it. The caller commits.
    """
    read = reading or ReceiptReading(is_receipt=True)
    if attachment.proof_from is None or mimetype not in _PROOF_TYPES or not read.is_receipt:
        return False
    chat, digest = attachment.conversation_id, sha256(data).hexdigest()
    recent = await uow.messages.recent_from_customer(chat, _CLAIM_WINDOW)
    nearby = (_text(each) for each in _from_previous(recent, [message_id]))
    words = "\n".join((attachment.filename or "", attachment.caption, read.note, *nearby))
    file = ProofFile(message_id, path, mimetype, digest, read.amount, read.paid_at)
    is_claim = reading is not None
    return await _file(uow, file, attachment.proof_from, chat, words=words, is_claim=is_claim)


async def report_unfiled(uow: UnitOfWork, order: Order) -> None:
    """Tell staff of a file that came for an order that has now expired: it may be a receipt."""
    since = order.confirmed_at if order.needs_proof and order.proof_at is None else None
    if since and await uow.payment_proofs.has_unfiled(order.customer_id, since=since):
        await escalate_possible_proof(uow, order)


async def file_claimed(
    uow: UnitOfWork,
    customer_id: CustomerId,
    conversation_id: ConversationId,
    sources: Sequence[MessageId],
) -> list[OrderId] | None:
    """File what came with or just before the messages in which a customer says that they paid.

    A repeated call changes nothing. The caller commits.

    Returns:
        The orders that it was filed for, none if staff got a ticket, or ``None`` without a file.
    """
    recent = await uow.messages.recent_from_customer(conversation_id, _CLAIM_WINDOW)
    earlier = [each for each in _from_previous(recent, sources) if each.id not in sources][:1]
    if earlier and earlier[0].id in await _return_photos(uow, customer_id):
        earlier = []
    messages = [*earlier, *(await uow.messages.present(sources)).values()]
    files = [each for each in messages if each.content_type in FILE_TYPES]
    files = [each for each in files if each.id in sources] or files
    if not files:
        return None
    ids = [each.id for each in files]
    if not any(is_payment_proof(each.content) for each in files):
        words = "\n".join(map(_text, messages))
        for each in files:
            if _is_unfiled(each):
                await _file_stored(uow, each, customer_id, conversation_id, words)
            else:
                await escalate_unfiled_proof(uow, customer_id, conversation_id)
    return list(dict.fromkeys(each.order_id for each in await uow.payment_proofs.of_messages(ids)))


async def acknowledge_proofs(
    uow: UnitOfWork, conversation: Conversation, language: str, *, then: str = ""
) -> bool:
    """Say once that staff are checking a file whose reply has to wait. Returns whether it did.

    ``then`` ends the same message.
    """
    waiting = await uow.messages.recent_from_customer(conversation.id, None)
    proof = next((each for each in waiting if is_payment_proof(each.content)), None)
    if proof is None or await uow.sends.has(reply_id := ReplyId(uuid5(proof.id, PAYMENT_PROOF))):
        return False
    parts = [MessagePart(body=f"{checking_line([], language)}\n\n{then}".strip())]
    await uow.sends.add(conversation, parts, kind=SendKind.HOLDING, reply_id=reply_id)
    return True


async def watch_proof(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Tell staff if only an unchecked proof has kept an order reserved for a day, or look again."""
    if order.proof_at is None or not order.is_held_for_proof:
        return
    if at >= (due := order.proof_at + _UNCHECKED_AFTER):
        await escalate_unchecked_proof(uow, order)
    else:
        await uow.tx.enqueue(replace(expiry_task(order), available_at=due))


async def close_proofs(
    uow: UnitOfWork, order: Order, status: ProofStatus, *, actor: str, reason: str = ""
) -> None:
    """Close the waiting proofs of an order that they did not pay in full.

    Its reservation has an end again. Raises `NoProofWaiting`.
    """
    tenant, at = await uow.tenants.get(order.tenant_id), await uow.now()
    held, hold = order.holds_stock, hold_for(tenant, order, at)
    if status is ProofStatus.REJECTED:
        order.reject_proof(actor=actor, hold=hold, at=at)
    else:
        order.close_proof(hold=hold, at=at)
    await uow.payment_proofs.decide(order.id, status, at=at, actor=actor, reason=reason)
    await resolve_sold_out_proof(uow, order, at=at)
    if order.holds_stock:
        await uow.tx.enqueue(expiry_task(order))
    elif held:
        await uow.stock.release(order)


async def _return_photos(uow: UnitOfWork, customer_id: CustomerId) -> set[MessageId]:
    returns = await uow.returns.of_customer(customer_id)
    return {photo for each in returns for photo in each.photo_ids}


def _from_previous(
    recent: Sequence[PendingMessage], ids: Sequence[MessageId]
) -> Sequence[PendingMessage]:
    """Return the messages from the one before the first of ``ids`` onwards."""
    first = next((index for index, each in enumerate(recent) if each.id in ids), None)
    return () if first is None else recent[max(first - 1, 0) :]


def _text(message: PendingMessage) -> str:
    return as_typed(message.content_type, message.body, message.content)


def _is_unfiled(message: PendingMessage) -> bool:
    """Check for a stored photo or PDF that is not filed as a proof."""
    stored = message.content.get("file", {})
    is_readable = "path" in stored and stored.get("mimetype") in _PROOF_TYPES
    return is_readable and message.content_type in FILE_TYPES and not stored.get(PAYMENT_PROOF)


async def _file_stored(
    uow: UnitOfWork,
    message: PendingMessage,
    customer_id: CustomerId,
    conversation_id: ConversationId,
    words: str,
) -> None:
    stored = message.content["file"]
    file = ProofFile(message.id, stored["path"], stored["mimetype"], stored.get(DIGEST, ""))
    if await _file(uow, file, customer_id, conversation_id, words=words, is_claim=True):
        await uow.messages.record_download(message.id, {**stored, PAYMENT_PROOF: True})


async def _file(
    uow: UnitOfWork,
    file: ProofFile,
    customer_id: CustomerId,
    conversation_id: ConversationId,
    *,
    words: str,
    is_claim: bool,
) -> bool:
    """File a proof for each order that ``words`` name, or else for the likeliest one."""
    at = await uow.now()
    placed = await lock_orders(uow, await uow.payment_proofs.latest_orders(customer_id))
    if await uow.payment_proofs.of_messages([file.id]):
        return True
    if not placed:
        if is_claim:
            await escalate_unfiled_proof(uow, customer_id, conversation_id)
        return is_claim
    expecting = await _expecting(uow, customer_id, list(placed.values()))
    candidates = list(placed.values()) if is_claim else expecting
    if not candidates:
        return False
    named = [
        each
        for each in candidates
        if _is_named(each, words) and not await uow.orders.is_replaced(each)
    ]
    orders = named or [max(candidates, key=lambda each: _likelihood(each, each in expecting))]
    filed = [
        await _add(uow, file, each, may_reserve=each in expecting and each.accepts_proof, at=at)
        for each in orders
    ]
    return is_claim or any(filed)


async def _add(
    uow: UnitOfWork, file: ProofFile, order: Order, *, may_reserve: bool, at: datetime
) -> bool:
    count = len(await uow.payment_proofs.of_order(order.id))
    if order.proof_at is not None and count >= _MAX_PROOFS_PER_ORDER:
        return False
    is_reserved_again = may_reserve and not order.holds_stock and await _reserve_again(uow, order)
    order.receive_proof(at=at, is_reserved_again=is_reserved_again)
    await uow.payment_proofs.add(PaymentProof(**file._asdict(), order_id=order.id, created_at=at))
    await watch_proof(uow, order, at=at)
    await uow.flush()  # the next order counts this one's reservation
    return True


async def _reserve_again(uow: UnitOfWork, order: Order) -> bool:
    """Reserve an expired order's stock for its late proof, or tell staff that it is gone."""
    if order.status is not OrderStatus.EXPIRED:
        return False  # its goods have left the shop
    tenant = await uow.tenants.get(order.tenant_id)
    if await uow.orders.count_holds(order.customer_id) >= tenant.selling.most_holds:
        return False  # any photo counts as a proof, so it must not lift the limit
    if await uow.stock.try_reserve(order):
        return True
    await escalate_sold_out_proof(uow, order)
    return False


async def _expecting(
    uow: UnitOfWork, customer_id: CustomerId, placed: Sequence[Order]
) -> list[Order]:
    """Return the orders that the customer has to pay, by any method, or may have paid late."""
    at = await uow.now()
    late = await uow.orders.awaiting_proof(customer_id, since=at - _LATE_PROOF_WINDOW)
    due = (
        each
        for each in placed
        if each.status is OrderStatus.CONFIRMED
        and each.is_payable
        and not (each.awaits_remittance or each.is_covered)
    )
    newest = sorted(placed, key=lambda each: each.confirmed_at or at)[-1:]
    cancelled = (each for each in newest if _was_just_cancelled(each, at))
    return list(dict.fromkeys((*late, *due, *cancelled)))


def _was_just_cancelled(order: Order, at: datetime) -> bool:
    """Check for a cancelled transfer or QRIS order that the customer may still have paid."""
    has_ended = order.status is OrderStatus.CANCELLED or order.called_off is not None
    deadline = order.expires_at or order.due_at or order.confirmed_at or at
    is_recent = order.proof_at is not None or deadline > at - _LATE_PROOF_WINDOW
    return order.needs_proof and has_ended and not order.status.is_paid and is_recent


def _is_named(order: Order, words: str) -> bool:
    """Check for the order's number, or for its last part alone: "KB-2611-0041 dan 0042"."""
    number = order.number or ""
    serial = number.rpartition("-")[2]
    pattern = rf"{re.escape(number)}(?!\d)"
    if serial.startswith("0"):  # it cannot be an amount
        pattern += rf"|(?<![\w-]){serial}(?![\w-])"
    return re.search(pattern, words, re.IGNORECASE) is not None


def _likelihood(order: Order, is_expecting: bool) -> tuple[object, ...]:
    """Rank orders: awaiting a transfer, unpaid, without a proof, placed last."""
    is_unpaid = order.status is OrderStatus.CONFIRMED
    return (
        is_expecting and order.accepts_proof,
        is_unpaid,
        is_expecting and order.proof_at is None,
        order.confirmed_at,
    )
