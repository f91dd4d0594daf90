"""Previews the acceptance of a proposal, or names its obstacle."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from commerce_agent.application.services.conversations.recorded_proposals import (
    InBooks,
    find_in_books,
    in_recording_order,
)
from commerce_agent.application.services.orders.shortages import Shortage, require_not_sold_out
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.application.services.proposals.orders import (
    Difference,
    DifferenceKind,
    differences,
    new_order,
    usual_fee,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order, OrderNotFound
from commerce_agent.domain.entities.proposals.content import ProposedOrder, ProposedPayment
from commerce_agent.domain.entities.proposals.proposal import (
    Proposal,
    ProposalOutdated,
    ProposalRecorded,
    ProposalWaits,
)
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.payments.near_amounts import settles_in_full
from commerce_agent.domain.services.payments.receipt_shares import AmountTooHigh
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.errors import Conflict, DomainError, Invalid, NotFound
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposalReview:
    """An open proposal, priced and compared with the books."""

    proposal: Proposal
    customer_id: CustomerId
    reading_due_at: datetime | None
    """Set while the chat has messages that may change the proposal."""
    books: InBooks
    order: Order | None = None
    """The order that would be placed or paid."""
    total: Money | None = None
    """The order's total, or the money that would be booked."""
    rest: Money | None = None
    """The amount that a part payment would leave due."""
    differences: Sequence[Difference] = ()
    warnings: Sequence[Invalid] = ()
    shortages: Sequence[Shortage] = ()
    corrects_stock: bool = False
    """Too little stock gives ``shortages`` instead of a ``problem``."""
    problem: DomainError | None = None
    as_stated: "ProposalReview | None" = None
    """The order with a discount that gives the lower total which the chat names."""

    @property
    def obstacle(self) -> DomainError | None:
        """The reason why nobody can accept it now."""
        if self.books.is_recorded:
            return ProposalRecorded()
        return (
            ProposalOutdated("The chat has new messages. The AI must read them first.")
            if self.reading_due_at
            else self.problem
        )

    @property
    def sets_prices(self) -> bool:
        """True for an order with a price, discount or fee that is not the shop's usual one."""
        content = self.proposal.content
        if not isinstance(content, ProposedOrder) or self.order is None:
            return False
        has_discount = content.deal.lowers_goods and self.order.adjustments.discount is not None
        has_fee = content.deal.shipping_fee is not None and not self.order.is_pick_up
        has_own_fee = has_fee and content.deal.shipping_fee != usual_fee(self.order)
        has_price = any(each.kind is DifferenceKind.PRICE for each in self.differences)
        return has_discount or has_own_fee or has_price


@dataclass(frozen=True, slots=True)
class ProposalReviews:
    """Reviews the proposals of chats that the caller may see. Nothing is stored."""

    uow: UnitOfWorkFactory
    orders: StaffOrderService

    async def of_chat(
        self, tenant_id: TenantId, conversation_id: ConversationId, *, corrects_stock: bool = False
    ) -> list[ProposalReview]:
        """Review a chat's open proposals, in the order in which staff record them."""
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.find(conversation_id)
            if conversation is None:
                return []
            unpriced = [
                ProposalReview(
                    proposal=proposal,
                    corrects_stock=corrects_stock,
                    customer_id=conversation.customer_id,
                    reading_due_at=conversation.reading_due_at,
                    books=await find_in_books(uow, proposal, conversation.customer_id),
                )
                for proposal in in_recording_order(
                    await uow.proposals.of_conversation(conversation_id)
                )
            ]
        reviews: list[ProposalReview] = []
        for review in unpriced:
            match content := review.proposal.content:
                case ProposedOrder():
                    priced = await self._price(review, content)
                    reviews.append(
                        replace(priced, as_stated=await self._as_stated(priced, content))
                    )
                case ProposedPayment():
                    reviews.append(_review_payment(review, content, reviews))
                case _:
                    reviews.append(review)
        return reviews

    async def _as_stated(
        self, review: ProposalReview, proposed: ProposedOrder
    ) -> ProposalReview | None:
        """Price the order again after a slip in staff's sum, since the customer pays that sum."""
        order = review.order
        stated = proposed.stated_total
        if order is None or stated is None:
            return None
        excess = order.total.amount - stated.amount
        if not 0 < excess < order.goods_total.amount:
            return None
        goods_total = Money(order.goods_total.amount - excess, order.currency)
        deal = replace(proposed.deal.only_shipping(), goods_total=goods_total)
        lowered = replace(proposed, deal=deal)
        proposal = replace(review.proposal, content=lowered)
        priced = await self._price(replace(review, proposal=proposal), lowered)
        return priced if priced.total == stated else None

    async def _price(self, review: ProposalReview, proposed: ProposedOrder) -> ProposalReview:
        tenant_id = review.proposal.tenant_id
        warnings: list[Invalid] = []
        try:
            new = new_order(proposed, review.customer_id, actor=PLATFORM)
            order = await self.orders.quote(tenant_id, new, warnings=warnings)
            review = replace(
                review,
                order=order,
                total=order.total,
                differences=differences(proposed, order),
                warnings=warnings,
            )
            async with self.uow(tenant_id) as uow:
                await _require_same_basket(uow, proposed)
                # a change may use the units that its original holds
                if proposed.replaces is None and not review.corrects_stock:
                    await require_not_sold_out(uow, order)
                    await uow.stock.require_available(order)
            if review.corrects_stock:
                review = replace(review, shortages=await self.orders.shortages(tenant_id, order))
        except (Invalid, NotFound, Conflict) as error:
            return replace(review, problem=error)
        return review


async def _require_same_basket(uow: UnitOfWork, proposed: ProposedOrder) -> None:
    """Raise `ProposalOutdated` if the basket of a recap was changed or cancelled after the yes."""
    if proposed.basket_id is None or proposed.recap is None:
        return
    basket = await uow.orders.get(proposed.basket_id)
    if not basket.is_open or basket.recap != proposed.recap:
        raise ProposalOutdated("The basket has changed since the customer's yes. Check the chat.")


def _review_payment(
    review: ProposalReview, proposed: ProposedPayment, earlier: Sequence[ProposalReview]
) -> ProposalReview:
    """Work out a payment's amount, as if the chat's ``earlier`` proposals were accepted."""
    sale = next((each for each in earlier if each.proposal.sets_total_of(proposed.order_id)), None)
    order = sale.order if sale else review.books.order
    if order is None:
        return replace(
            review, total=proposed.amount, problem=ProposalWaits() if sale else OrderNotFound()
        )
    parts = [
        each.total.amount
        for each in earlier
        if each.proposal.pays(proposed.order_id)
        and each.total is not None
        and not each.books.is_recorded
    ]
    carried = order.adjustments.carried if sale else 0
    due = max(order.outstanding.amount - carried - sum(parts), 0)
    total = proposed.amount or Money(due, order.currency)
    if settles_in_full([order], total.amount + carried + sum(parts), proposed.method):
        due = total.amount
    rest = Money(due - total.amount, order.currency) if total.amount < due else None
    problem: DomainError | None = None
    if sale:
        problem = ProposalWaits()
    elif parts:
        problem = ProposalWaits("Record the earlier payment first.")
    elif not order.is_payable:
        problem = NothingToPay()
    elif total.amount > due:
        problem = AmountTooHigh()
    return replace(review, order=order, total=total, rest=rest, problem=problem)
