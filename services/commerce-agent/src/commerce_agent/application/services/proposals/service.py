"""Staff's decisions on proposals."""

import random
from collections.abc import Callable, Collection, Mapping
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Unpack
from uuid import UUID

from commerce_agent.application.services.conversations.conversation_service import queue_staff_reply
from commerce_agent.application.services.conversations.hand_over import language_for
from commerce_agent.application.services.conversations.recorded_proposals import (
    InBooks,
    close_recorded,
    find_in_books,
)
from commerce_agent.application.services.message_parts import text_parts
from commerce_agent.application.services.notifications.confirmations import send_confirmation
from commerce_agent.application.services.orders.changes import OrderChanges
from commerce_agent.application.services.orders.opening_balances import OpeningBalanceService
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.booking import ReceiptOptions, book_receipts
from commerce_agent.application.services.payments.receipts import BadReceipt
from commerce_agent.application.services.proposals.orders import new_order
from commerce_agent.application.services.proposals.payments import (
    book_plan,
    choose_plan,
    close_quoted_proofs,
    lock_dues,
    require_same_dues,
)
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.application.services.proposals.reviews import ProposalReviews
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import (
    ProposedOrder,
    ProposedPayment,
    ProposedReply,
)
from commerce_agent.domain.entities.proposals.proposal import (
    PossibleDuplicate,
    Proposal,
    ProposalAsks,
    ProposalDecided,
    ProposalNotFound,
    ProposalOutdated,
    ProposalRecorded,
    ProposalStatus,
    ProposalTotalChanged,
)
from commerce_agent.domain.services.payments.near_amounts import near_due_now
from commerce_agent.domain.services.proposals.payment_plans import PaymentUse
from commerce_agent.domain.value_objects.ids import OrderId, ProposalId, UserId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class Acceptance:
    """A member's acceptance of a proposal, with what they saw and chose."""

    actor: str
    authorize: Callable[[ProposalReview, ManualMethod | None], None]
    """Raises if they could not do the same by hand."""
    member_id: UserId | None = None
    expected_total: int | None = None
    distinct_from: Collection[UUID] = ()
    """The similar orders or receipts that they say are something else."""
    method: ManualMethod | None = None
    """For a payment whose chat does not name one."""
    paid_into: str | None = None
    notify: bool = False
    closes_proofs: bool = False
    """Also close the receipts that a payment quotes, which needs the right to check them."""
    terms: OtherTerms | None = None
    use: PaymentUse | None = None
    """``None`` for a payment's first plan."""
    amount: Money | None = None
    """A payment's amount, if staff correct the proposed one."""
    questions: bool = True
    """As in `ProposalReviews.of_chat`."""
    corrects_stock: bool = False
    """As in `NewOrder`."""

    def method_of(self, proposed: ProposedPayment) -> ManualMethod | None:
        """Return the chat's method. Staff who correct the amount may correct that too."""
        return self.method if self.amount else proposed.method or self.method


@dataclass(frozen=True, slots=True)
class ProposalService:
    """Accepts and dismisses proposals under their chat's lock, so that each is decided once."""

    uow: UnitOfWorkFactory
    reviews: ProposalReviews
    changes: OrderChanges
    all_or_nothing: Callable[[], AbstractAsyncContextManager[None]]
    rng: random.Random = field(default_factory=random.Random)

    async def get(self, tenant_id: TenantId, proposal_id: ProposalId) -> Proposal:
        """Return a proposal of a chat that the caller may see. Raises `ProposalNotFound`."""
        async with self.uow(tenant_id) as uow:
            proposal, _ = await _lock(uow, proposal_id)
        return proposal

    async def review(
        self,
        tenant_id: TenantId,
        proposal_id: ProposalId,
        *,
        corrects_stock: bool = False,
        questions: bool = True,
    ) -> ProposalReview:
        """Raises `ProposalNotFound`, `ProposalOutdated`, `ProposalDecided`, `ProposalAsks`."""
        proposal = await self.get(tenant_id, proposal_id)
        proposal.require_open()
        if proposal.asks and not questions:
            raise ProposalAsks
        reviews = await self.reviews.of_chat(
            tenant_id, proposal.conversation_id, corrects_stock=corrects_stock, questions=questions
        )
        for review in reviews:
            if review.proposal.id == proposal_id:
                return review
        raise ProposalDecided

    async def accept(
        self, tenant_id: TenantId, proposal_id: ProposalId, acceptance: Acceptance
    ) -> Proposal:
        """Place the order, book the payment or send the reply, and close the proposal with it.

        Raises:
            ProposalNotFound, ProposalOutdated, ProposalDecided: it is not open, or not current.
            ProposalRecorded, PossibleDuplicate: the books hold it, or may hold it.
            ProposalWaits: its order, or an earlier payment, comes first.
            ProposalTotalChanged: the total is not the one that staff saw.
            As `StaffOrderService.place` and `ManualPaymentService.record` do.
        """
        review = await self.review(
            tenant_id,
            proposal_id,
            corrects_stock=acceptance.corrects_stock,
            questions=acceptance.questions,
        )
        review = _as_chosen(review, acceptance)
        content = review.proposal.content
        method = acceptance.method_of(content) if isinstance(content, ProposedPayment) else None
        acceptance.authorize(review, method)
        if review.obstacle is not None:
            raise review.obstacle
        if review.total and acceptance.expected_total not in (None, review.total.amount):
            raise ProposalTotalChanged
        match content:
            case ProposedOrder():
                return await self._place(review, content, acceptance)
            case ProposedPayment():
                return await self._book(review, content, method, acceptance)
            case ProposedReply():
                return await self._send(review.proposal, content, acceptance)

    async def dismiss(
        self,
        tenant_id: TenantId,
        proposal_id: ProposalId,
        *,
        actor: str = "",
        closes_proofs: bool = False,
        same_as: UUID | None = None,
        questions: bool = True,
    ) -> Proposal:
        """Close a proposal without recording it.

        A new order's proposed payments end with it. With ``questions``, one that names its amount
        stays, as money for no known order.

        ``same_as`` is the similar order or receipt that stands for it. The payments then go to
        that order. Raises `PossibleDuplicate` for any other id, and as `review` does.
        """
        async with self.uow(tenant_id) as uow:
            proposal, conversation = await _lock(uow, proposal_id)
            proposal.require_open()
            at = await uow.now()
            books = await find_in_books(uow, proposal, conversation.customer_id)
            if books.is_recorded or same_as in {each.id for each in books.similar}:
                proposal.close(
                    ProposalStatus.RECORDED_ELSEWHERE,
                    at=at,
                    recorded_as=books.recorded_as or same_as,
                )
                await uow.flush()
                await close_recorded(uow, conversation)
            elif same_as is not None:
                raise PossibleDuplicate
            else:
                await _dismiss(uow, proposal, at=at, keeps_money=questions)
            if closes_proofs and _answers_proofs(proposal):
                await close_quoted_proofs(uow, proposal, actor=actor)
            await uow.commit()
        return proposal

    async def record_edited(
        self,
        tenant_id: TenantId,
        proposal_id: ProposalId,
        claims: Mapping[OrderId, Money | None],
        *,
        method: ManualMethod,
        amount: Money,
        actor: str,
        **options: Unpack[ReceiptOptions],
    ) -> None:
        """Book a payment as staff have edited it. Raises as `review` and `book_receipts` do."""
        async with self.uow(tenant_id) as uow:
            proposal = await _lock_editable(uow, proposal_id)
            proposal.require_open()
            orders = await lock_orders(uow, claims)
            wanted = [(orders[key], claim) for key, claim in claims.items()]
            [receipt] = await book_receipts(uow, wanted, method, amount, actor, options, self.rng)
            proposal.close(
                ProposalStatus.EDITED, at=receipt.created_at, recorded_as=receipt.id, actor=actor
            )
            await uow.commit()

    async def close_edited(
        self, tenant_id: TenantId, proposal_id: ProposalId, *, actor: str
    ) -> None:
        """Close a proposal that staff record through a form. A repeated call changes nothing.

        Call it first in the form's `all_or_nothing` block, because it locks the chat.
        Raises `ProposalNotFound`, `ProposalOutdated`, `ProposalDecided`.
        """
        async with self.uow(tenant_id) as uow:
            proposal = await _lock_editable(uow, proposal_id)
            if proposal.status is not ProposalStatus.EDITED:
                proposal.close(ProposalStatus.EDITED, at=await uow.now(), actor=actor)
            await uow.commit()

    async def _place(
        self, review: ProposalReview, proposed: ProposedOrder, acceptance: Acceptance
    ) -> Proposal:
        assert review.total is not None
        tenant_id = review.proposal.tenant_id
        if proposed.replaces is not None:
            _require_new(review.books, acceptance)
            await self.changes.close_payment(tenant_id, proposed.replaces)
        async with self.all_or_nothing():
            async with self.uow(tenant_id) as uow:
                proposal, conversation = await _lock_current(uow, review.proposal.id)
                customer_id = conversation.customer_id
                await uow.orders.find_draft(customer_id)  # waits for an order that is being placed
                _require_new(await find_in_books(uow, proposal, customer_id), acceptance)
                proposal.close(ProposalStatus.ACCEPTED, at=await uow.now(), actor=acceptance.actor)
                await uow.commit()
            new = new_order(proposed, customer_id, actor=acceptance.actor, notify=acceptance.notify)
            await self.reviews.orders.place(
                tenant_id,
                replace(new, corrects_stock=acceptance.corrects_stock),
                actor=acceptance.actor,
                order_id=OrderId(proposal.id),
                expected_total=review.total.amount,
                notify=acceptance.notify,
                warnings=[],
            )
            # A change has its own notification.
            if acceptance.notify and not (proposed.replaces or proposed.is_handed_over):
                await self._confirm_unpaid(proposal)
        return proposal

    async def _confirm_unpaid(self, accepted: Proposal) -> None:
        """Send the confirmation and how to pay, unless the customer has paid."""
        async with self.uow(accepted.tenant_id) as uow:
            conversation = await uow.conversations.get(accepted.conversation_id)
            order = await uow.orders.get(OrderId(accepted.id))
            customer = await uow.customers.get(order.customer_id)
            proposals = await uow.proposals.of_conversation(conversation.id)
            if not (customer.blocked or _is_covered(order, proposals)):
                language = await language_for(uow, conversation)
                await send_confirmation(uow, conversation, order, language)
            await uow.commit()

    async def _book(
        self,
        review: ProposalReview,
        proposed: ProposedPayment,
        method: ManualMethod | None,
        acceptance: Acceptance,
    ) -> Proposal:
        if method is None:
            raise BadReceipt("Choose how the customer paid.", field="method")
        tenant_id = review.proposal.tenant_id
        async with self.all_or_nothing():
            async with self.uow(tenant_id) as uow:
                proposal, conversation = await _lock_current(uow, review.proposal.id)
                await uow.orders.find_draft(conversation.customer_id)  # an old debt locks it too
                await lock_dues(uow, review.books)
                books = await find_in_books(uow, proposal, conversation.customer_id)
                _require_new(books, acceptance)
                require_same_dues(books, seen=review.books)
                await uow.commit()
            old_debt_id = await self._add_old_debt(review, proposed, acceptance.actor)

            async with self.uow(tenant_id) as uow:
                proposal, _ = await _lock(uow, review.proposal.id)
                options = ReceiptOptions(
                    paid_at=min(proposed.paid_at, await uow.now()),  # a phone's clock can be ahead
                    paid_into=acceptance.paid_into,
                    notify=acceptance.notify,
                )
                receipt = await book_plan(
                    uow, review, old_debt_id, method, acceptance.actor, options, self.rng
                )
                if acceptance.closes_proofs:
                    await close_quoted_proofs(uow, proposal, actor=acceptance.actor)
                is_edited = acceptance.amount not in (None, proposed.amount)
                proposal.close(
                    ProposalStatus.EDITED if is_edited else ProposalStatus.ACCEPTED,
                    at=receipt.created_at,
                    recorded_as=receipt.id,
                    actor=acceptance.actor,
                )
                await uow.commit()
        return proposal

    async def _add_old_debt(
        self, review: ProposalReview, proposed: ProposedPayment, actor: str
    ) -> OrderId | None:
        """Enter the old debt that the payment's plan pays, if it has one."""
        amount = review.plans[0].old_debt
        if amount is None:
            return None
        debt = await OpeningBalanceService(self.uow).add(
            review.proposal.tenant_id, review.customer_id, amount, actor=actor, note=proposed.note
        )
        return debt.id

    async def _send(self, seen: Proposal, reply: ProposedReply, acceptance: Acceptance) -> Proposal:
        async with self.uow(seen.tenant_id) as uow:
            proposal, conversation = await _lock_current(uow, seen.id)
            proposal.close(ProposalStatus.ACCEPTED, at=await uow.now())
            await queue_staff_reply(
                uow,
                conversation,
                text_parts(reply.text),
                actor=acceptance.actor,
                member_id=acceptance.member_id,
                reply_to=None,
            )
            await uow.commit()
        return proposal


def _as_chosen(review: ProposalReview, acceptance: Acceptance) -> ProposalReview:
    """Apply the terms, the amount and the use that staff chose. Raises `ProposalTotalChanged`."""
    content = review.proposal.content
    if isinstance(content, ProposedPayment):
        method = acceptance.method_of(content)
        return choose_plan(
            review, replace(content, method=method), acceptance.amount, acceptance.use
        )
    if acceptance.terms is None:
        return review
    if acceptance.terms not in review.on_terms:
        raise ProposalTotalChanged
    return review.on_terms[acceptance.terms]


def _answers_proofs(dismissed: Proposal) -> bool:
    """Check whether a dismissal says that money has not come, or is in the books already."""
    content = dismissed.content
    if not isinstance(content, ProposedPayment):
        return False
    return content.is_question or dismissed.was_recorded_elsewhere


def _is_covered(order: Order, proposals: Collection[Proposal]) -> bool:
    """Check whether proposed payments reach all that the customer would be asked for now."""
    amounts = (
        each.content.amount or order.outstanding
        for each in proposals
        if isinstance(each.content, ProposedPayment) and each.pays(order.id)
    )
    return sum(each.amount for each in amounts) >= near_due_now(order).low


def _require_new(books: InBooks, acceptance: Acceptance) -> None:
    if books.is_recorded:
        raise ProposalRecorded
    if any(each.id not in acceptance.distinct_from for each in books.similar):
        raise PossibleDuplicate


async def _lock_current(uow: UnitOfWork, proposal_id: ProposalId) -> tuple[Proposal, Conversation]:
    proposal, conversation = await _lock(uow, proposal_id)
    proposal.require_open()
    if conversation.reading_due_at is not None:
        raise ProposalOutdated
    return proposal, conversation


async def _lock_editable(uow: UnitOfWork, proposal_id: ProposalId) -> Proposal:
    """Refuse an edit while the chat goes on. If its reading is held up, an edit is the only way."""
    proposal, conversation = await _lock(uow, proposal_id)
    due_at = conversation.reading_due_at
    if proposal.is_open and due_at is not None and due_at > await uow.now():
        raise ProposalOutdated
    return proposal


async def _lock(uow: UnitOfWork, proposal_id: ProposalId) -> tuple[Proposal, Conversation]:
    conversation = await uow.conversations.find(await uow.proposals.conversation_of(proposal_id))
    if conversation is None:
        raise ProposalNotFound
    return await uow.proposals.get(proposal_id), conversation


async def _dismiss(uow: UnitOfWork, proposal: Proposal, *, at: datetime, keeps_money: bool) -> None:
    """Dismiss a proposal with its payments. Those of a change go to the order that stands."""
    content = proposal.content
    original_id = content.replaces if isinstance(content, ProposedOrder) else None
    others = await uow.proposals.of_conversation(proposal.conversation_id)
    payments = [other for other in others if other.pays(proposal.id)]

    proposal.close(ProposalStatus.DISMISSED, at=at)
    for payment in payments:
        if original_id:
            payment.move_payment(original_id)
        elif (
            keeps_money and isinstance(payment.content, ProposedPayment) and payment.content.amount
        ):
            uow.proposals.add(payment.without_order(at=at))
        else:
            payment.close(ProposalStatus.DISMISSED, at=at)
