"""Filing a customer's photo or PDF as a payment proof, and closing it once it is checked."""

from collections.abc import Sequence
from dataclasses import dataclass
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
    escalate_expired_under_proof,
    escalate_possible_proof,
    escalate_unfiled_proof,
    resolve_sold_out_proof,
)
from commerce_agent.application.services.payments.proof_placement import (
    dismiss_unmatched,
    lock_payables,
    place_proof,
)
from commerce_agent.application.tasks import expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import ProofsDecided
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payments.proof import (
    PROOF_WINDOW,
    PaymentProof,
    Proof,
    ProofFile,
    ProofReading,
    ProofStatus,
    UnmatchedProof,
)
from commerce_agent.domain.services.bank_lines.linking import is_same_transfer
from commerce_agent.domain.services.customer_texts.proofs import checking_line
from commerce_agent.domain.services.orders.changes import is_void
from commerce_agent.domain.services.payments.deadlines import reservation_time
from commerce_agent.domain.services.payments.proof_matching import Candidate
from commerce_agent.domain.services.text.message_text import (
    FILE_TYPES,
    PAYMENT_PROOF,
    as_typed,
    is_payment_proof,
)
from commerce_agent.domain.value_objects.ids import CustomerId, MessageId, ReplyId
from shared.kernel.ids import ConversationId
from shared.kernel.money import Money

DIGEST: Final = "sha256"
"""The key of a stored file's hash, by which staff are warned of a receipt that is used twice."""

_PROOF_TYPES: Final = ("image/jpeg", "image/png", "image/webp", "application/pdf")
_DOWNLOAD_WAIT: Final = timedelta(minutes=5)
_CLAIM_WINDOW: Final = timedelta(hours=1)
"""A file and the message beside it belong together if both are this recent."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SentProofs:
    """Where a customer's latest files are, and their other proofs that are on no order."""

    orders: Sequence[Order] = ()
    """The orders that the files are on."""
    unmatched: Sequence[UnmatchedProof] = ()
    basket: Order | None = None
    for_basket: Sequence[Proof] = ()
    """The basket's proofs, unless the files are about something else.

    Those of a correction are on its order.
    """
    is_on_no_order: bool = False
    """True if the files, or without any a proof of the last day, are on no order."""
    is_unreadable: bool = False
    """True if staff have only a ticket about the files."""


async def expects_proof(uow: UnitOfWork, customer_id: CustomerId) -> bool:
    """Check whether a customer has an open recap or money due, or had until a moment ago."""
    payables = await lock_payables(uow, customer_id)
    return bool(payables.expecting or payables.recap)


async def take_proof(
    uow: UnitOfWork,
    message_id: MessageId,
    attachment: PendingAttachment,
    *,
    data: bytes,
    path: str,
    mimetype: str,
    reading: ProofReading | None = None,
) -> bool:
    """File any photo or PDF while one is expected, unless a model's ``reading`` is no receipt.

    Returns whether staff will check it. The caller commits.
    """
    read = reading or ProofReading(is_proof=True)
    if attachment.proof_from is None or mimetype not in _PROOF_TYPES or not read.is_proof:
        return False
    chat = attachment.conversation_id
    digest = sha256(data).hexdigest()
    recent = await uow.messages.recent_from_customer(chat, _CLAIM_WINDOW)
    nearby = (_text(each) for each in _from_previous(recent, [message_id]))
    words = "\n".join((attachment.filename or "", attachment.caption, read.note, *nearby))
    file = ProofFile(message_id, path, mimetype, digest, read.amount, read.paid_at)
    is_claim = reading is not None
    return await _file(uow, file, attachment.proof_from, chat, words=words, is_claim=is_claim)


async def reserve_for_unmatched(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Keep an overdue order reserved until a day after a proof that staff may yet put on it.

    It also waits for a file that an outage keeps from being stored, which may be a proof.
    """
    if not order.is_overdue(at) or order.called_off is not None:
        return
    proofs = await uow.unmatched_proofs.may_pay(order)
    if proofs and (until := proofs[-1].created_at + PROOF_WINDOW) > at:
        order.hold_until(until, at=at)
    elif await uow.payment_proofs.is_downloading(order.customer_id):
        order.hold_until(at + _DOWNLOAD_WAIT, at=at)


async def report_unfiled(uow: UnitOfWork, order: Order) -> None:
    """Tell staff of a file that came for an order that has now expired: it may be a receipt."""
    since = order.confirmed_at if order.needs_proof and order.proof_at is None else None
    if await uow.unmatched_proofs.may_pay(order):
        await escalate_expired_under_proof(uow, order)
    elif since and await uow.payment_proofs.has_unfiled(order.customer_id, since=since):
        await escalate_possible_proof(uow, order)


async def dismiss_product_photo(uow: UnitOfWork, message_id: MessageId) -> None:
    """Close a file that was kept unread for a recap, now that it is known to show a product."""
    proof = await uow.unmatched_proofs.find(message_id)
    if proof is not None and proof.is_waiting and not proof.read_amount:
        await dismiss_unmatched(uow, proof, actor="")


async def dismiss_booked(
    uow: UnitOfWork, order: Order, amount: Money, *, paid_at: datetime, actor: str
) -> None:
    """Close the unmatched proof of money that staff record by hand, so that it counts once."""
    for proof in await uow.unmatched_proofs.waiting(order.customer_id):
        if proof.read_amount != amount.amount or proof.basket_id is not None:
            continue
        tenant = await uow.tenants.get(order.tenant_id)
        if is_same_transfer(
            amount.amount, recorded_at=paid_at, reported_at=proof.created_at, tenant=tenant
        ):
            await dismiss_unmatched(uow, proof, actor=actor)
            return


async def file_claimed(
    uow: UnitOfWork,
    customer_id: CustomerId,
    conversation_id: ConversationId,
    sources: Sequence[MessageId],
    *,
    number: str = "",
) -> list[MessageId]:
    """File what came with or just before the messages in which a customer says that they paid.

    ``number`` is the order that they mean. A repeated call changes nothing. The caller commits.

    Returns:
        The messages that carry a file. Staff get a ticket for one that cannot be filed.
    """
    recent = await uow.messages.recent_from_customer(conversation_id, _CLAIM_WINDOW)
    earlier = [each for each in _from_previous(recent, sources) if each.id not in sources][:1]
    if earlier and earlier[0].id in await _return_photos(uow, customer_id):
        earlier = []
    messages = [*earlier, *(await uow.messages.present(sources)).values()]
    files = [each for each in messages if each.content_type in FILE_TYPES]
    files = [each for each in files if each.id in sources] or files
    if not any(is_payment_proof(each.content) for each in files):
        words = "\n".join((*map(_text, messages), number))
        for each in files:
            if _is_unfiled(each):
                await _file_stored(uow, each, customer_id, conversation_id, words)
            else:
                await escalate_unfiled_proof(uow, customer_id, conversation_id)
    return [each.id for each in files]


async def read_sent_proofs(
    uow: UnitOfWork, customer_id: CustomerId, files: Sequence[MessageId], basket: Order | None
) -> SentProofs:
    """Read what became of the ``files`` that `file_claimed` returned."""
    proofs = await uow.payment_proofs.of_messages(files)
    orders = await lock_orders(uow, (proof.order_id for proof in proofs))
    unmatched = await uow.unmatched_proofs.waiting(customer_id)
    since = await uow.now() - PROOF_WINDOW
    latest = [p for p in unmatched if (p.id in files if files else p.created_at > since)]
    for_basket = [proof for proof in unmatched if basket and proof.basket_id == basket.id]
    if basket and basket.replaces and (corrected := orders.get(basket.replaces)):
        for_correction = _for_unanswered_correction(proofs, basket, corrected)
    else:
        for_correction = []
    is_unreadable = bool(files) and not (orders or latest)
    return SentProofs(
        orders=list(orders.values()),
        unmatched=unmatched,
        basket=basket,
        for_basket=for_basket if set(for_basket) & set(latest) else for_correction,
        is_on_no_order=is_unreadable or (bool(latest) and not orders),
        is_unreadable=is_unreadable,
    )


def _for_unanswered_correction(
    proofs: Sequence[PaymentProof], basket: Order, order: Order
) -> list[PaymentProof]:
    """Return the order's proofs that may be for a correction which still lacks her yes."""
    is_asked = basket.is_correction and basket.shown is not None
    if not is_asked or basket.awaits_approval or basket.waiting_deal or is_void(basket, order):
        return []
    asked = Candidate(order).ever_asked()
    return [each for each in proofs if each.order_id == order.id and each.read_amount not in asked]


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


async def note_waiting_proofs(uow: UnitOfWork, order: Order) -> None:
    """Note the proofs that are about to be decided, so that an undo lets them wait again."""
    if order.proof_at is not None and uow.activity.is_noting:
        waiting = tuple(proof.id for proof in await uow.payment_proofs.waiting_for(order))
        await uow.activity.note(ProofsDecided(order_id=order.id, proof_ids=waiting))


async def close_proofs(
    uow: UnitOfWork, order: Order, status: ProofStatus, *, actor: str, reason: str = ""
) -> None:
    """Close the waiting proofs of an order that they did not pay in full.

    Its reservation has an end again. Raises `NoProofWaiting`.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    at = await uow.now()
    was_reserved = order.holds_stock
    reserve_for = reservation_time(tenant, order, at)
    if status is not ProofStatus.APPROVED:  # its receipt has noted them
        await note_waiting_proofs(uow, order)
    if status is ProofStatus.REJECTED:
        order.reject_proof(actor=actor, hold=reserve_for, at=at)
    else:
        order.close_proof(reserve_for=reserve_for, at=at)
    await uow.payment_proofs.decide(order.id, status, at=at, actor=actor, reason=reason)
    await resolve_sold_out_proof(uow, order, at=at)
    if order.holds_stock:
        await uow.tx.enqueue(expiry_task(order))
    elif was_reserved:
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
    chat: ConversationId,
    words: str,
) -> None:
    stored = message.content["file"]
    file = ProofFile(message.id, stored["path"], stored["mimetype"], stored.get(DIGEST, ""))
    if await _file(uow, file, customer_id, chat, words=words, is_claim=True):
        await uow.messages.record_download(message.id, {**stored, PAYMENT_PROOF: True})


async def _file(
    uow: UnitOfWork,
    file: ProofFile,
    customer_id: CustomerId,
    chat: ConversationId,
    *,
    words: str,
    is_claim: bool,
) -> bool:
    payables = await lock_payables(uow, customer_id)
    if await uow.payment_proofs.of_messages([file.id]) or await uow.unmatched_proofs.find(file.id):
        return True
    if await place_proof(uow, file, payables, words=words, is_claim=is_claim):
        return True
    if is_claim:  # the customer has more proofs than are kept
        await escalate_unfiled_proof(uow, customer_id, chat)
    return is_claim
