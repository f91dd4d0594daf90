"""Reviews a chat's proposals: prices each, or names its obstacle."""

from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Final

from commerce_agent.application.services.bank_lines.links.candidates import find_lines_for_proposal
from commerce_agent.application.services.conversations.recorded_proposals import (
    find_in_books,
    in_recording_order,
)
from commerce_agent.application.services.orders.recorded_sales import EarlierPrices
from commerce_agent.application.services.orders.shortages import counted_goods
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.payments.held_money import read_held
from commerce_agent.application.services.payments.receipts import BadReceipt
from commerce_agent.application.services.proposals.further_reviews import review_further
from commerce_agent.application.services.proposals.orders import (
    differences,
    new_order,
)
from commerce_agent.application.services.proposals.payments import replan, review_payment
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.application.services.proposals.targets import NO_TARGET, PaymentTarget, look_up
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import (
    AnyFurther,
    FurtherContent,
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import (
    ProposalOutdated,
)
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.proposals.stated_totals import (
    has_other_sum,
    may_lower_fee,
    stated_fees,
    stated_goods_totals,
    with_fee,
    with_goods_total,
)
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingFeeNeeded
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.money import Money

_USUAL_PRICE_AGE: Final = timedelta(days=45)
"""Covers a customer who orders once a month."""


@dataclass(frozen=True, slots=True)
class ProposalReviews:
    """Reviews the proposals of chats that the caller may see. Nothing is stored."""

    uow: UnitOfWorkFactory
    orders: StaffOrderService

    async def of_chat(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> list[ProposalReview]:
        """Review a chat's open proposals, in the order in which staff record them."""
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.find(conversation_id)
            if conversation is None:
                return []
            tenant = await uow.tenants.get(tenant_id)
            unpriced = [
                ProposalReview(
                    proposal=proposal,
                    currency=tenant.currency,
                    accounts=[each.name for each in tenant.payment_settings.bank_accounts],
                    is_assisted=conversation.is_assisted,
                    customer_id=conversation.customer_id,
                    reading_due_at=conversation.reading_due_at,
                    books=await look_up(uow, proposal, conversation.customer_id, NO_TARGET),
                )
                for proposal in in_recording_order(
                    await uow.proposals.of_conversation(conversation_id)
                )
            ]
            unpriced = [await _with_held(uow, review) for review in unpriced]
        reviews: list[ProposalReview] = []
        for review in unpriced:
            match content := review.proposal.content:
                case ProposedOrder():
                    reviews.append(await self._review_order(review, content))
                case ProposedPayment():
                    reviews.append(review_payment(review, content, reviews))
                case FurtherContent():
                    reviews.append(review_further(review, content, reviews))
                case _:
                    reviews.append(review)
        return reviews

    async def with_target(
        self, review: ProposalReview, target: PaymentTarget, amount: Money | None
    ) -> ProposalReview:
        """Review a payment again, for what and how much staff say it is. Raises as `look_up`."""
        proposal = review.proposal
        proposed = proposal.content
        if not isinstance(proposed, ProposedPayment):
            raise BadReceipt("Only a payment can be for another customer or debt.", field="orders")
        async with self.uow(proposal.tenant_id) as uow:
            books = await look_up(uow, proposal, review.customer_id, target, amount=amount)
            review = await _with_held(uow, replace(review, books=books, target=target))
        return replan(review, proposed, amount)

    async def as_edited(self, review: ProposalReview, edited: AnyFurther) -> ProposalReview:
        """Review an expense, a refund or a day to pay again, as staff have corrected it."""
        proposal = replace(review.proposal, content=edited)
        async with self.uow(proposal.tenant_id) as uow:
            books = await find_in_books(uow, proposal, review.customer_id)
        return review_further(replace(review, proposal=proposal, books=books), edited, ())

    async def fitting_lines(self, review: ProposalReview) -> list[BankLine]:
        """Return the bank lines that may be a proposed payment's money, the likeliest first."""
        proposal = review.proposal
        if not isinstance(proposal.content, ProposedPayment) or review.total is None:
            return []
        async with self.uow(proposal.tenant_id) as uow:
            return await find_lines_for_proposal(uow, proposal.id, review.total.amount)

    async def _review_order(
        self, review: ProposalReview, proposed: ProposedOrder
    ) -> ProposalReview:
        priced = await self._price(review, proposed)
        if isinstance(priced.problem, ShippingFeeNeeded) and proposed.stated_total:
            # Staff who ask for the price of the goods alone have said that there is no fee.
            proposed_free = with_fee(proposed, Money(0, proposed.stated_total.currency))
            free = await self._price(review, proposed_free)
            if free.total == proposed.stated_total:
                priced, proposed = free, proposed_free
        on_terms = {}
        if stated := await self._as_stated(priced, proposed):
            on_terms[OtherTerms.STATED] = stated
        if proposed.claimed is not None:
            claimed = await self._price(review, proposed.claimed)
            claimed = await self._as_stated(claimed, proposed.claimed) or claimed
            if claimed.problem is None:
                on_terms[OtherTerms.CLAIMED] = claimed
        if current := await self._at_current_prices(priced, proposed):
            on_terms[OtherTerms.CURRENT] = current
        return replace(priced, on_terms=on_terms)

    async def _at_current_prices(
        self, review: ProposalReview, proposed: ProposedOrder
    ) -> ProposalReview | None:
        """Price the order again as of now, since a list may be entered after it took effect."""
        has_changed = any(isinstance(warning, EarlierPrices) for warning in review.warnings)
        if review.problem or not has_changed:
            return None
        async with self.uow(review.proposal.tenant_id) as uow:
            now = await uow.now()
        current = await self._price(replace(review, priced_at=now), proposed)
        return None if current.problem or current.total == review.total else current

    async def _as_stated(
        self, review: ProposalReview, proposed: ProposedOrder
    ) -> ProposalReview | None:
        """Price the order again at the sum that staff named, since the customer pays that sum."""
        order = review.order
        if order is None or review.problem or not has_other_sum(proposed, order):
            return None
        if may_lower_fee(proposed, order):
            lowered = await self._with_lower_fee(review, proposed, order)
            if lowered is not None:
                return lowered
        async with self.uow(order.tenant_id) as uow:
            language = (await uow.tenants.get(order.tenant_id)).language

        for goods_total in stated_goods_totals(proposed, order):
            restated = with_goods_total(proposed, order, goods_total, language)
            priced = await self._price(review, restated)
            if priced.order and proposed.stated_total in (None, priced.total):
                return priced
        return None

    async def _with_lower_fee(
        self, review: ProposalReview, proposed: ProposedOrder, order: Order
    ) -> ProposalReview | None:
        """Take the difference off the usual fee, and only what remains off the goods."""
        assert proposed.stated_total is not None
        shipped_free = with_fee(proposed, Money(0, order.currency))
        free = await self._price(review, shipped_free)
        if free.problem or free.total is None:
            return None
        fees = stated_fees(proposed.stated_total, order, without_fee=free.total)
        if not fees:
            return await self._as_stated(free, shipped_free)

        for fee in fees:
            priced = await self._price(review, with_fee(proposed, fee))
            if priced.total == proposed.stated_total:
                return priced
        return None

    async def _price(self, review: ProposalReview, proposed: ProposedOrder) -> ProposalReview:
        tenant_id = review.proposal.tenant_id
        review = replace(review, proposal=replace(review.proposal, content=proposed))
        warnings: list[Invalid] = []
        try:
            new = new_order(
                proposed, review.customer_id, actor=PLATFORM, priced_at=review.priced_at
            )
            order = await self.orders.quote(tenant_id, new, warnings=warnings)
            review = replace(review, order=order, total=order.total, warnings=warnings)
            async with self.uow(tenant_id) as uow:
                since = proposed.agreed_at - _USUAL_PRICE_AGE
                earlier = await uow.proposals.orders_since(review.customer_id, since)
                review = replace(review, differences=differences(proposed, order, earlier))
                review = replace(review, counted_goods=await counted_goods(uow, order))
                await _require_same_basket(uow, proposed)
            review = replace(review, shortages=await self.orders.shortages(tenant_id, order))
        except (Invalid, NotFound, Conflict) as error:
            return replace(review, problem=error)
        return review


async def _with_held(uow: UnitOfWork, review: ProposalReview) -> ProposalReview:
    if not isinstance(review.proposal.content, ProposedOrder | ProposedPayment):
        return review
    return replace(review, held=await read_held(uow, [review.payer_id]))


async def _require_same_basket(uow: UnitOfWork, proposed: ProposedOrder) -> None:
    """Raise `ProposalOutdated` if the basket of a recap was changed or cancelled after the yes."""
    if proposed.basket_id is None or proposed.recap is None:
        return
    basket = await uow.orders.get(proposed.basket_id)
    if not basket.is_open or basket.recap != proposed.recap:
        raise ProposalOutdated("The basket has changed since the customer's yes. Check the chat.")
