"""The content of each kind of proposal, as the chat gives it."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import ClassVar, Final, TypeAlias
from uuid import UUID

from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import OrderId, ProductId, VariantId
from commerce_agent.domain.value_objects.orders.deals import NO_DEAL, DealTerms
from commerce_agent.domain.value_objects.orders.selling import Recap
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from shared.kernel.exact import Exact
from shared.kernel.money import Money, Price


class ProposalKind(StrEnum):
    ORDER = "order"
    PAYMENT = "payment"
    REPLY = "reply"
    EXPENSE = "expense"
    REFUND = "refund"
    PAYDAY = "payday"


FURTHER_KINDS: Final = (ProposalKind.EXPENSE, ProposalKind.REFUND, ProposalKind.PAYDAY)
"""Those of `FurtherContent`."""


class PaymentBasis(StrEnum):
    """The words that a proposed payment rests on."""

    STAFF = "staff"
    """Staff said that they have the money."""
    ANSWERED = "answered"
    """The customer claimed it, and staff answered without saying that it came."""
    CUSTOMER = "customer"
    """Only the customer claimed it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedLine:
    """A variant or, without ids, an item that the catalogue lacks."""

    name: str
    quantity: Exact
    product_id: ProductId | None = None
    variant_id: VariantId | None = None
    options: tuple[OptionRequest, ...] = ()
    note: str = ""
    agreed_price: Price | None = None
    """The price of one step with its options, if staff named one."""
    unit: Unit = NO_UNIT
    """The quantity counts its steps."""

    @property
    def item(self) -> VariantId | str:
        """The key that two lines of the same goods share."""
        return self.variant_id or self.name.casefold()


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedOrder:
    """A sale that staff agreed. The order that is made from it gets the proposal's id."""

    kind: ClassVar = ProposalKind.ORDER

    lines: tuple[ProposedLine, ...]
    delivery: Delivery
    agreed_at: datetime
    """The time of the message that settled the sale."""
    deal: DealTerms = NO_DEAL
    """The shipping fee, and a discount on top of the lines' agreed prices."""
    stated_total: Money | None = None
    """The total that the shop named. It sets no price."""
    has_unclear_amount: bool = False
    """True if an amount was refused, or only the customer has written it."""
    voucher_code: str | None = None
    payment_method: PaymentMethod | None = None
    deposit: Money | None = None
    on_credit: bool = False
    """True if the customer may get the goods before paying."""
    pay_by: datetime | None = None
    is_handed_over: bool = False
    has_open_day: bool = False
    """True if the goods leave later, on a day that is not yet agreed."""
    note: str = ""
    replaces: OrderId | None = None
    """The recorded, unpaid order that this one changes."""
    basket_id: OrderId | None = None
    """The basket whose recap the customer agreed to. Its voucher and prices carry over."""
    recap: Recap | None = None
    """Set if code copied the basket after a yes. It holds only while the basket is the same."""
    is_sample: bool = False
    """True if it came with the demo's data, so that it says nothing about a model."""
    claimed: ProposedOrder | None = None
    """The same sale with a lower price or credit that only the customer claims. Staff are asked."""
    is_called_off: bool = False
    """True if only the customer has called it off. Staff are asked."""
    source_ids: tuple[UUID, ...] = ()
    """The pictures, voice notes and quoted posts that give an amount which code cannot prove."""
    is_unconfirmed: bool = False
    """True if the customer ordered it from the AI, which placed nothing. Staff are asked."""
    may_be_greeting: bool = False
    """True if the shop's only answer may be its phone's automatic one. Staff are asked."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedPayment:
    """Money of the chat's customer that came, or may have come."""

    kind: ClassVar = ProposalKind.PAYMENT

    order_id: OrderId | None
    """The recorded or proposed order that it pays first. ``None`` if the chat shows none."""
    amount: Money | None
    """The amount that was said. ``None`` if the chat names none, for all that is due."""
    method: ManualMethod | None
    """``None`` if the chat does not say, so that staff are asked."""
    paid_at: datetime
    """The time of the message in which staff acknowledged it, or else the customer claimed it."""
    paid_before: Money
    """The money recorded for the order when the chat was read."""
    basis: PaymentBasis = PaymentBasis.STAFF
    note: str = ""
    """Its purpose as the chat states it, if that is no known order."""
    is_outside_books: bool = False
    """True if what its order does not take is for something that the books lack."""
    is_called_off: bool = False
    """True if only the customer has taken it back. Staff are asked."""
    source_ids: tuple[UUID, ...] = ()
    """The pictures, voice notes and quoted posts that give an amount which code cannot prove."""
    has_unclear_amount: bool = False
    """True if staff wrote that money came, but the chat's numbers do not give its amount."""
    old_debt_total: Money | None = None
    """All of the debt that the books lack, if this money pays only a part of it."""
    pay_by: datetime | None = None
    """The day for what stays due, to which staff agreed."""
    claimed_pay_by: datetime | None = None
    """Such a day that only the customer names. Staff are asked."""

    @property
    def is_question(self) -> bool:
        """True if staff have to say whether the money came."""
        return self.basis is not PaymentBasis.STAFF or self.is_called_off


@dataclass(frozen=True, slots=True)
class ProposedReply:
    """A text that has passed the reply check."""

    kind: ClassVar = ProposalKind.REPLY

    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class FurtherContent:
    """An expense, a refund or a day to pay."""

    at: datetime
    """The time of its last message."""
    is_unsure: bool = False
    """True if the chat lacks staff's word for it, or its amount. Staff are asked."""
    is_called_off: bool = False
    """True if only the contact has taken it back. Staff are asked."""

    @property
    def is_question(self) -> bool:
        return self.is_unsure or self.is_called_off


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedExpense(FurtherContent):
    """The shop's purchase from the chat's contact, its payment, or a new day to pay for it."""

    kind: ClassVar = ProposalKind.EXPENSE

    goods: str = ""
    category: ExpenseCategory = ExpenseCategory.STOCK_PURCHASE
    total: Money | None = None
    """The price of a new purchase. ``None`` if this is only about what the shop owes already."""
    paid: Money | None = None
    """It pays the new purchase if it covers all of that. The rest pays the oldest debt."""
    method: ManualMethod | None = None
    on_credit: bool = False
    pay_by: datetime | None = None

    @property
    def amount(self) -> Money | None:
        return self.total or self.paid

    @property
    def may_be_paid(self) -> bool:
        """True for a purchase of which the chat does not say whether it is paid."""
        return self.total is not None and not (self.paid or self.on_credit or self.pay_by)

    @property
    def rest(self) -> int:
        """The change in the shop's debt. Negative if it pays earlier purchases."""
        return (self.total.amount if self.total else 0) - (self.paid.amount if self.paid else 0)

    @property
    def left(self) -> Money | None:
        """The unpaid part of a new purchase."""
        return Money(self.rest, self.total.currency) if self.total and self.rest > 0 else None


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedRefund(FurtherContent):
    """Money that staff have sent back to the customer."""

    kind: ClassVar = ProposalKind.REFUND

    order_id: OrderId | None = None
    """A recorded or proposed order. ``None`` for money that the shop holds beside her orders."""
    amount: Money | None = None
    """``None`` for all of it."""
    method: ManualMethod | None = None
    """``None`` for the way that the money came."""
    cancels: bool = False
    """True if the chat has called the order off."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedPayday(FurtherContent):
    """The day on which the customer has promised to pay."""

    kind: ClassVar = ProposalKind.PAYDAY

    pay_by: datetime
    order_id: OrderId | None = None
    """A recorded order. ``None`` for all that she owes."""

    @property
    def amount(self) -> None:
        return None


ProposedMoney: TypeAlias = ProposedPayment | ProposedExpense | ProposedRefund
AnyFurther: TypeAlias = ProposedExpense | ProposedRefund | ProposedPayday
ProposalContent: TypeAlias = ProposedOrder | ProposedPayment | ProposedReply | AnyFurther
