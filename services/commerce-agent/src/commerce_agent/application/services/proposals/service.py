"""Staff's decisions on proposals."""

import random
from collections.abc import Callable, Mapping
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass, field
from datetime import datetime
from typing import Unpack
from uuid import UUID

from commerce_agent.application.services.conversations.conversation_service import queue_staff_reply
from commerce_agent.application.services.notifications.message_parts import text_parts
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.booking import ReceiptOptions, book_receipts
from commerce_agent.application.services.proposals.acceptance import (
    Acceptance,
    as_chosen,
)
from commerce_agent.application.services.proposals.dismissal import answers_proofs, dismiss_proposal
from commerce_agent.application.services.proposals.further_booking import book_further
from commerce_agent.application.services.proposals.locks import (
    lock_current,
    lock_editable,
    lock_proposal,
)
from commerce_agent.application.services.proposals.order_placement import (
    OrderPlacement,
    find_corrected_id,
)
from commerce_agent.application.services.proposals.payment_booking import PaymentBooking
from commerce_agent.application.services.proposals.payments import (
    close_quoted_proofs,
)
from commerce_agent.application.services.proposals.questions import require_answers
from commerce_agent.application.services.proposals.review import ProposalReview
from commerce_agent.application.services.proposals.reviews import ProposalReviews
from commerce_agent.application.services.proposals.targets import NO_TARGET, PaymentTarget
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.proposals.content import (
    ProposedOrder,
    ProposedPayment,
    ProposedReply,
)
from commerce_agent.domain.entities.proposals.proposal import (
    Proposal,
    ProposalDecided,
    ProposalStatus,
    ProposalTotalChanged,
)
from commerce_agent.domain.value_objects.ids import OrderId, ProposalId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class ProposalService:
    """Accepts and dismisses proposals under their chat's lock, so that each is decided once."""

    uow: UnitOfWorkFactory
    reviews: ProposalReviews
    all_or_nothing: Callable[[], AbstractAsyncContextManager[None]]
    rng: random.Random = field(default_factory=random.Random)

    async def get(self, tenant_id: TenantId, proposal_id: ProposalId) -> Proposal:
        """Return a proposal of a chat that the caller may see. Raises `ProposalNotFound`."""
        async with self.uow(tenant_id) as uow:
            proposal, _ = await lock_proposal(uow, proposal_id)
        return proposal

    async def review(self, tenant_id: TenantId, proposal_id: ProposalId) -> ProposalReview:
        """Raises `ProposalNotFound`, `ProposalOutdated`, `ProposalDecided`."""
        proposal = await self.get(tenant_id, proposal_id)
        proposal.require_open()
        reviews = await self.reviews.of_chat(tenant_id, proposal.conversation_id)
        for review in reviews:
            if review.proposal.id == proposal_id:
                return review
        raise ProposalDecided

    async def accept(
        self, tenant_id: TenantId, proposal_id: ProposalId, acceptance: Acceptance
    ) -> Proposal:
        """Record what is proposed, or send the reply, and close the proposal with it.

        Raises:
            ProposalNotFound, ProposalOutdated, ProposalDecided: it is not open, or not current.
            ProposalRecorded, PossibleDuplicate: the books hold it, or may hold it.
            ProposalAsks: a question is open. It and `PossibleDuplicate` carry the ``questions``.
            ProposalWaits: its order, or an earlier payment, comes first.
            ProposalTotalChanged: the total is not the one that staff saw.
            As `StaffOrderService.place` and `ManualPaymentService.record` do.
        """
        asked = await self.review(tenant_id, proposal_id)
        target = acceptance.target or NO_TARGET
        if target != NO_TARGET or acceptance.amount:
            asked = await self.reviews.with_target(asked, target, acceptance.amount)
        if acceptance.edited:
            asked = await self.reviews.as_edited(asked, acceptance.edited)
        review = as_chosen(asked, acceptance)
        content = review.proposal.content
        method = acceptance.method_of(content) if isinstance(content, ProposedPayment) else None
        acceptance.authorize(review, method)
        if review.obstacle is not None:
            raise review.obstacle
        if review.total and acceptance.expected_total not in (None, review.total.amount):
            raise ProposalTotalChanged
        if not acceptance.saw_card:
            require_answers(review if isinstance(content, ProposedPayment) else asked, acceptance)
        match content:
            case ProposedOrder():
                placement = OrderPlacement(self.uow, self.reviews.orders, self.all_or_nothing)
                return await placement.place(review, content, acceptance)
            case ProposedPayment():
                booking = PaymentBooking(self.uow, self.all_or_nothing, self.rng)
                return await booking.book(review, content, method, acceptance)
            case ProposedReply():
                return await self._send(review.proposal, content, acceptance)
        async with self.uow(tenant_id) as uow:
            proposal = await book_further(uow, review, acceptance)
            await uow.commit()
        return proposal

    async def mark_files_checked(
        self, tenant_id: TenantId, conversation_id: ConversationId, *, until: datetime
    ) -> None:
        """Stop listing a chat's files that were unread by then. Raises `ConversationNotFound`."""
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            await uow.file_readings.mark_checked(conversation.id, until=until)
            await uow.commit()

    async def dismiss(
        self,
        tenant_id: TenantId,
        proposal_id: ProposalId,
        *,
        actor: str = "",
        closes_proofs: bool = False,
        same_as: UUID | None = None,
        target: PaymentTarget = NO_TARGET,
        amount: Money | None = None,
    ) -> Proposal:
        """Close a proposal without recording it.

        A new order's proposed payments end with it. One that names its amount stays, as
        money for no known order.

        ``same_as`` is the similar order or receipt that stands for it. The payments then go to
        that order. ``target`` and ``amount`` are those with which `look_up` has found it.
        Raises `PossibleDuplicate` for any other id, and as `review` does.
        """
        async with self.uow(tenant_id) as uow:
            proposal, conversation = await lock_proposal(uow, proposal_id)
            await dismiss_proposal(
                uow,
                proposal,
                conversation,
                same_as=same_as,
                target=target,
                amount=amount,
            )
            if closes_proofs and answers_proofs(proposal):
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
            proposal = await lock_editable(uow, proposal_id)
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
            proposal = await lock_editable(uow, proposal_id)
            if proposal.status is not ProposalStatus.EDITED:
                proposal.close(
                    ProposalStatus.EDITED,
                    at=await uow.now(),
                    recorded_as=await find_corrected_id(uow, proposal),
                    actor=actor,
                )
            await uow.commit()

    async def _send(self, seen: Proposal, reply: ProposedReply, acceptance: Acceptance) -> Proposal:
        async with self.uow(seen.tenant_id) as uow:
            proposal, conversation = await lock_current(uow, seen.id)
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
