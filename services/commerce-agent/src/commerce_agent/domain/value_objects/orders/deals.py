"""A deal: a price or terms of payment that staff or a text promised, as the agent reports it."""

from dataclasses import dataclass, replace
from datetime import date, datetime
from enum import StrEnum

from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.orders.shipping_rule import MAX_FEE
from shared.kernel.errors import Conflict, Invalid
from shared.kernel.money import Money


class BadDeal(Invalid):
    code = "bad_deal"
    message = "A deal needs a discount, a percentage, a total for the goods or a shipping fee."


class DealWaiting(Conflict):
    code = "deal_waiting"
    message = "A deal on this basket waits for approval. Approve or decline it first."


class NoDealWaiting(Conflict):
    code = "no_deal_waiting"
    message = "No deal is waiting. It has been decided or withdrawn."


class DealStatus(StrEnum):
    WAITING = "waiting"
    APPROVED = "approved"
    DECLINED = "declined"
    REPLACED = "replaced"
    """Staff set other amounts, or removed those that they had approved."""
    WITHDRAWN = "withdrawn"
    """The customer gave it up, or the basket was dropped."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DealTerms:
    """At most one way to lower the goods' price, a fee, and terms of payment. Raises `BadDeal`."""

    discount: Money | None = None
    percent: int | None = None
    goods_total: Money | None = None
    """What the goods cost after all discounts, without shipping and tax."""
    shipping_fee: Money | None = None
    pay_on: date | None = None
    """With a deposit, the day for the rest."""
    deposit: DepositRule | None = None
    rest_on_delivery: bool = False
    """What is left after the deposit is paid in cash, on delivery or at the pick-up."""

    def __post_init__(self) -> None:
        if sum(each is not None for each in (self.discount, self.percent, self.goods_total)) > 1:
            raise BadDeal("Give only one of discount, percent and goods_total.")
        if any(each.amount <= 0 for each in (self.discount, self.goods_total) if each is not None):
            raise BadDeal("The amount must be more than zero.")
        if self.percent is not None and not 0 < self.percent <= 100:
            raise BadDeal("The percentage must be between 1 and 100.")
        if self.shipping_fee is not None and not 0 <= self.shipping_fee.amount <= MAX_FEE:
            raise BadDeal("The shipping fee is negative or too large.")
        if self.rest_on_delivery and self.pay_on:
            raise BadDeal("The rest is paid either on delivery or on a day. Give only one.")

    @property
    def lowers_goods(self) -> bool:
        return self != self.without_discount()

    @property
    def sets_price(self) -> bool:
        return self.lowers_goods or self.shipping_fee is not None

    @property
    def splits_payment(self) -> bool:
        return self.deposit is not None or self.rest_on_delivery

    def without_discount(self) -> DealTerms:
        return replace(self, discount=None, percent=None, goods_total=None)

    def only_shipping(self) -> DealTerms:
        return DealTerms(shipping_fee=self.shipping_fee)

    def only_goods(self) -> DealTerms:
        return replace(self, shipping_fee=None)


NO_DEAL = DealTerms()


@dataclass(frozen=True, slots=True, kw_only=True)
class Deal:
    """An order's latest deal. It sets no price: approving it sets the order's `Adjustments`."""

    terms: DealTerms
    subtotal: Money
    """The basket's subtotal when the deal was proposed."""
    proposed_at: datetime
    status: DealStatus = DealStatus.WAITING
    decided_at: datetime | None = None
    actor: str = ""
    """Who decided it."""
    source: str | None = None
    """The shop's text that promises it; ``None`` if staff agreed to it in the chat."""
