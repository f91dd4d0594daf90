"""Places the order of an accepted proposal."""

from collections.abc import Callable, Collection
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass, replace

from commerce_agent.application.services.conversations.hand_over import language_for
from commerce_agent.application.services.conversations.recorded_proposals import (
    find_in_books,
)
from commerce_agent.application.services.notifications.confirmations import send_confirmation
from commerce_agent.application.services.orders.delivery_confirmations import DeliveryConfirmations
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.proposals.acceptance import (
    Acceptance,
    require_new,
)
from commerce_agent.application.services.proposals.locks import (
    lock_current,
)
from commerce_agent.application.services.proposals.orders import new_order
from commerce_agent.application.services.proposals.review import ProposalReview
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import (
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import (
    Proposal,
    ProposalStatus,
)
from commerce_agent.domain.services.orders.changes import is_abandoned
from commerce_agent.domain.services.payments.near_amounts import near_due_now
from commerce_agent.domain.value_objects.ids import OrderId


@dataclass(frozen=True, slots=True)
class OrderPlacement:
    """Places the order and closes its proposal in one transaction."""

    uow: UnitOfWorkFactory
    orders: StaffOrderService
    all_or_nothing: Callable[[], AbstractAsyncContextManager[None]]

    async def place(
        self, review: ProposalReview, proposed: ProposedOrder, acceptance: Acceptance
    ) -> Proposal:
        assert review.total is not None
        tenant_id = review.proposal.tenant_id
        async with self.all_or_nothing():
            async with self.uow(tenant_id) as uow:
                proposal, conversation = await lock_current(uow, review.proposal.id)
                customer_id = conversation.customer_id
                await uow.orders.find_draft(customer_id)  # waits for an order that is being placed
                require_new(await find_in_books(uow, proposal, customer_id), acceptance)
                proposal.close(
                    ProposalStatus.ACCEPTED,
                    at=await uow.now(),
                    recorded_as=await find_corrected_id(uow, proposal),
                    actor=acceptance.actor,
                )
                await uow.commit()
            new = new_order(
                proposed,
                customer_id,
                actor=acceptance.actor,
                notify=acceptance.notify,
                priced_at=review.priced_at,
            )
            order = await self.orders.place(
                tenant_id,
                replace(
                    new,
                    corrects_stock=acceptance.corrects_stock,
                    uses_held=bool(acceptance.uses_held),
                ),
                actor=acceptance.actor,
                order_id=OrderId(proposal.id),
                expected_total=review.total.amount,
                notify=acceptance.notify,
                warnings=[],
            )
            if proposed.has_open_day:
                await DeliveryConfirmations(self.uow).decline(tenant_id, [order.id])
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
            if not (customer.blocked or order.status.is_paid or _is_covered(order, proposals)):
                language = await language_for(uow, conversation)
                await send_confirmation(uow, conversation, order, language)
            await uow.commit()


async def find_corrected_id(uow: UnitOfWork, proposal: Proposal) -> OrderId | None:
    """Lock the order that a proposed change corrects. If that has expired, it makes a new one."""
    content = proposal.content
    if not (isinstance(content, ProposedOrder) and content.replaces):
        return None
    conversation = await uow.conversations.get(proposal.conversation_id)
    await uow.orders.find_draft(conversation.customer_id)  # a basket is locked before its order
    return None if is_abandoned(await uow.orders.get(content.replaces)) else content.replaces


def _is_covered(order: Order, proposals: Collection[Proposal]) -> bool:
    """Check whether proposed payments reach all that the customer would be asked for now."""
    amounts = (
        each.content.amount or order.outstanding
        for each in proposals
        if isinstance(each.content, ProposedPayment) and each.pays(order.id)
    )
    return sum(each.amount for each in amounts) >= near_due_now(order).low
