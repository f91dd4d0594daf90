"""Books the payment of an accepted proposal."""

import random
from collections.abc import Callable
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass

from commerce_agent.application.services.orders.opening_balances import OpeningBalanceService
from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.application.services.payments.receipts import BadReceipt
from commerce_agent.application.services.proposals.acceptance import (
    Acceptance,
    require_new,
)
from commerce_agent.application.services.proposals.locks import (
    lock_current,
    lock_proposal,
)
from commerce_agent.application.services.proposals.payments import (
    book_plan,
    close_quoted_proofs,
    lock_dues,
    require_same_dues,
    set_payday,
)
from commerce_agent.application.services.proposals.review import ProposalReview
from commerce_agent.application.services.proposals.targets import look_up
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.proposals.content import (
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import (
    Proposal,
    ProposalStatus,
)
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod


@dataclass(frozen=True, slots=True)
class PaymentBooking:
    """Books the receipt and closes its proposal in one transaction."""

    uow: UnitOfWorkFactory
    all_or_nothing: Callable[[], AbstractAsyncContextManager[None]]
    rng: random.Random

    async def book(
        self,
        review: ProposalReview,
        proposed: ProposedPayment,
        method: ManualMethod | None,
        acceptance: Acceptance,
    ) -> Proposal:
        if method is None:
            raise BadReceipt("Choose how the customer paid.", field="method")
        assert review.plan is not None
        tenant_id = review.proposal.tenant_id
        async with self.all_or_nothing():
            async with self.uow(tenant_id) as uow:
                proposal, conversation = await lock_current(uow, review.proposal.id)
                await uow.orders.find_draft(review.payer_id)  # an old debt locks it too
                await lock_dues(uow, review.books)
                books = await look_up(
                    uow, proposal, conversation.customer_id, review.target, amount=acceptance.amount
                )
                require_new(books, acceptance)
                require_same_dues(books, seen=review.books)
                await uow.commit()
            old_debt_id = await self._add_old_debt(review, proposed, acceptance.actor)

            async with self.uow(tenant_id) as uow:
                proposal, _ = await lock_proposal(uow, review.proposal.id)
                await set_payday(uow, review.plan, old_debt_id, actor=acceptance.actor)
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
        amount = review.plan.old_debt if review.plan else None
        if amount is None:
            return None
        debt = await OpeningBalanceService(self.uow).add(
            review.proposal.tenant_id, review.payer_id, amount, actor=actor, note=proposed.note
        )
        return debt.id
