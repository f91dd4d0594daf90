"""The deal of an order, from the agent's proposal to the decision of staff."""

from dataclasses import replace
from datetime import datetime

from commerce_agent.domain.entities.orders.basket import Basket
from commerce_agent.domain.events.order_events import OrderDealDecided, OrderDealProposed
from commerce_agent.domain.services.pricing import discounts, total
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.deals import (
    NO_DEAL,
    BadDeal,
    Deal,
    DealStatus,
    DealTerms,
    NoDealWaiting,
)
from commerce_agent.domain.value_objects.pricing import Discount, Percent
from shared.kernel.money import Money


class Negotiation(Basket):
    """The part of `Order` that keeps a deal. None of it changes a price."""

    def propose_deal(self, terms: DealTerms, *, at: datetime, source: str | None = None) -> None:
        """Wait for staff to decide, without a recap. A placed order takes only terms of payment.

        Raises `BadDeal`, `OrderNotOpen`.
        """
        if terms.sets_price or self.status is not OrderStatus.CONFIRMED or self.called_off:
            self._require_open()
        if terms == NO_DEAL:
            raise BadDeal
        if terms.deposit and self.is_paid_at_hand_over and not terms.pay_on:
            terms = replace(terms, rest_on_delivery=True)  # as the customer has chosen
        self.require_splittable(terms)
        if terms.discount and terms.discount.amount > self.subtotal.amount:
            raise BadDeal("The discount is more than the order's items cost.")
        if terms.goods_total and terms.goods_total.amount > self.subtotal.amount:
            raise BadDeal("goods_total is more than the items cost. It excludes shipping.")
        waiting = self.waiting_deal
        if waiting and waiting.terms == terms:  # it stays a deal for the basket of that time
            return
        self.deal = Deal(terms=terms, subtotal=self.subtotal, proposed_at=at, source=source)
        if self.is_open:
            self._clear_recap()
        self._record(OrderDealProposed(**self._event_fields(at)))

    def require_splittable(self, terms: DealTerms) -> None:
        """Raise `BadDeal` unless the order can have the deposit and the rest of these terms."""
        if not terms.splits_payment:
            return
        if self.collect_later or not self.is_in_shop:
            raise BadDeal("This order has left the shop or is paid later, so it has no deposit.")
        if terms.rest_on_delivery and self.delivery and not self.delivery.can_collect_cash:
            raise BadDeal("This courier service collects no cash. Choose another one first.")
        if terms.deposit is None:
            if not (self.deposit or self.paid or self.adjustments.deposit):
                raise BadDeal("The rest needs a deposit. Give its amount or its percentage.")
        elif terms.deposit.of(self.total.amount) >= self.total.amount:
            raise BadDeal("A deposit must be less than the total.")

    def renew_deal(self, *, at: datetime) -> None:
        """Propose an approved shipping fee again if a new address has ended it."""
        deal = self.deal
        if deal is None or deal.status is not DealStatus.APPROVED or self.is_pick_up:
            return
        if deal.terms.shipping_fee is not None and self.adjustments.shipping_fee is None:
            self.propose_deal(deal.terms.only_shipping(), at=at, source=deal.source)

    def require_waiting_deal(self) -> Deal:
        """Raises `NoDealWaiting`."""
        if self.waiting_deal is None:
            raise NoDealWaiting
        return self.waiting_deal

    def decide_deal(self, status: DealStatus, *, actor: str, at: datetime) -> None:
        """End the wait. Unless it is withdrawn, a recap is now due. Raises `NoDealWaiting`."""
        deal = self.require_waiting_deal()
        self.deal = replace(deal, status=status, actor=actor, decided_at=at)
        if status is not DealStatus.WITHDRAWN:
            self.recap_due_since = at
        self._record(OrderDealDecided(**self._event_fields(at), status=status.value, actor=actor))

    def overrule_deal(self, *, is_shipping: bool, actor: str, at: datetime) -> None:
        """Take the shipping fee, or else the discount, out of the deal: staff have set it."""
        deal = self.deal
        if deal is None or deal.status not in (DealStatus.WAITING, DealStatus.APPROVED):
            return
        rest = deal.terms.only_goods() if is_shipping else deal.terms.without_discount()
        if rest != NO_DEAL:
            self.deal = replace(deal, terms=rest)
        elif self.waiting_deal:
            self.decide_deal(DealStatus.REPLACED, actor=actor, at=at)
        else:
            self.deal = replace(deal, status=DealStatus.REPLACED, actor=actor, decided_at=at)

    def discount_for(self, deal: Deal) -> Discount | None:
        """Return the staff discount that a deal comes to now, if any.

        An agreed total counts as the saving on the basket for which it was agreed, so that goods
        added since are not free. A voucher is a part of that saving.
        """
        terms = deal.terms
        if terms.percent is not None:
            return Discount(percent_off=Percent.parse(terms.percent))
        amount = terms.discount.amount if terms.discount else 0
        if terms.goods_total is not None:
            by_voucher = self.subtotal.amount - self._after_voucher()
            amount = deal.subtotal.amount - terms.goods_total.amount - by_voucher
        return Discount(amount_off=amount) if amount > 0 else None

    def goods_total_with(self, deal: Deal) -> Money:
        """Return what the goods would cost, after all discounts, if staff approved a deal."""
        if not deal.terms.lowers_goods:
            return self.goods_total
        amount = self._after_voucher()
        discount = self.discount_for(deal)
        return Money(amount - (discount.off(amount) if discount else 0), self.currency)

    @property
    def goods_total(self) -> Money:
        """The subtotal after the voucher and the staff discount."""
        return total(self.subtotal, discounts(self.lines, self.adjustments))

    def is_priced_as(self, terms: DealTerms, *, at: datetime) -> bool:
        """Check whether staff have already set what these terms ask for."""
        credit = self.adjustments.credit
        if terms.pay_on not in (None, credit and credit.pay_on):
            return False
        agreed = self.adjustments.deposit_deal
        is_raised = agreed is not None and self.subtotal.amount > agreed.subtotal
        if terms.deposit and (terms.deposit != self.adjustments.deposit or is_raised):
            return False
        if terms.rest_on_delivery and not self.has_rest_deal:
            return False
        deal = Deal(terms=terms, subtotal=self.subtotal, proposed_at=at)
        wanted = terms.shipping_fee
        fee = self.adjustments.shipping_fee
        has_fee = wanted is None or (fee is not None and fee.amount == wanted.amount)
        is_reached = terms.goods_total is None or terms.goods_total.amount <= self.subtotal.amount
        return has_fee and is_reached and self.goods_total_with(deal) == self.goods_total

    def owe_recap(self, *, at: datetime) -> None:
        """Note that the customer has yet to be told a price that staff set."""
        self.recap_due_since = at

    def drop_owed_recap(self) -> None:
        self.recap_due_since = None

    def _after_voucher(self) -> int:
        by_voucher = discounts(self.lines, replace(self.adjustments, discount=None))
        return total(self.subtotal, by_voucher).amount
