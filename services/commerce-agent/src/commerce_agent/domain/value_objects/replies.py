"""What code supplies for a reply: facts that the model may state, and blocks of fixed text."""

import json
from dataclasses import dataclass, fields
from enum import StrEnum
from typing import Any

from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice, VariantPrices, offer
from commerce_agent.domain.value_objects.catalogue.units import MAX_STEPS, NO_UNIT, Unit, Units
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.questions import OpenQuestion
from commerce_agent.domain.value_objects.questions import Question as Question
from shared.channels.choices import Choices
from shared.kernel.money import Money

_NO_CURRENCY = "XXX"
"""The ISO 4217 code for no currency: facts hold bare amounts."""


class FactKind(StrEnum):
    """The kinds of value that the reply check looks for in a draft."""

    AMOUNT = "amount"
    NUMBER = "number"
    URL = "url"
    PRODUCT_CODE = "product_code"
    ORDER_NUMBER = "order_number"
    PHONE = "phone"
    ACCOUNT = "account"
    PROMISE = "promise"
    """A claim in words: paid, refunded, free, discounted, shipped."""
    NAME = "name"
    """Supplied only, never searched for: words in a product name do not count as claims."""
    SOURCE = "source"
    """Supplied only: the id of a knowledge entry that was shown, for the reply's trace."""
    LONG_CODE = "long_code"
    """Supplied only: a custom tool's code with enough digits to be an account or a phone number."""


@dataclass(frozen=True, slots=True)
class Fact:
    """A value supplied by code that a draft may state. Amounts are digits in minor units."""

    kind: FactKind
    value: str


STAFF_NOTIFIED = Fact(FactKind.PROMISE, "staff_notified")
"""Supplied by a tool that passes something on to staff, so that the reply may say so."""


class AmountRole(StrEnum):
    """What an amount that code computed is for.

    A reply may state the amount of any `ChargeKind`. To tie a new kind to its own words, add a role
    of the same name and a line to ``ROLE_WORDS``.
    """

    TOTAL = "total"
    SUBTOTAL = "subtotal"
    SHIPPING = "shipping"
    SERVICE = "service"
    TAX = "tax"
    DISCOUNT = "discount"
    REFUND = "refund"
    OTHER = "other"
    """May be stated wherever the reply names no role and no product."""
    PAYMENT_FEE = "payment_fee"
    UNIQUE_AMOUNT = "unique_amount"


@dataclass(frozen=True, slots=True)
class AmountFact:
    """An amount that code computed, in minor units and never negative."""

    role: AmountRole
    value: int


@dataclass(frozen=True, slots=True)
class LabelledAmount:
    """An amount from a custom tool, in minor units. It may be stated only as one of ``labels``."""

    labels: tuple[str, ...]
    value: int


@dataclass(frozen=True, slots=True)
class ProductFact:
    """One variant of a product, with the customer's `offer` for a whole unit in minor units."""

    name: str
    variant: str
    price: int
    stock: Units | None = None
    """``None`` if unknown or not counted."""
    description: str = ""
    surcharges: tuple[tuple[str, int], ...] = ()
    """The names and prices of its priced options."""
    quantity_prices: tuple[tuple[Units, int], ...] = ()
    """Pairs of a minimum quantity and its unit price."""
    is_made_to_order: bool = False
    saving: int = 0
    """The regular price less ``price``, in a sale or for a reseller."""
    is_not_counted: bool = False
    unit: Unit = NO_UNIT
    holds: Units = 0
    """The content of a pack."""

    @property
    def in_stock(self) -> bool | None:
        """``None`` if unknown."""
        if self.stock is not None:
            return self.stock > 0
        return self.is_made_to_order or self.is_not_counted or None

    def price_for(self, quantity: Units) -> int:
        """Return the unit price that a quantity reaches."""
        tiers = [
            QuantityPrice(min_quantity=round(minimum * MAX_STEPS), price=Money(price, _NO_CURRENCY))
            for minimum, price in self.quantity_prices
        ]
        variant = VariantPrices(price=Money(self.price, _NO_CURRENCY), quantity_prices=tiers)
        return offer(variant, quantity=round(quantity * MAX_STEPS)).price.rounded().amount


@dataclass(frozen=True, slots=True)
class LineFact:
    """A line of a basket or an order, with the price of a whole unit in minor units."""

    name: str
    quantity: Units
    price: int
    saving: int = 0
    unit: Unit = NO_UNIT


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderFact:
    """An order of the customer. The basket is the one in status ``draft``."""

    id: str = ""
    status: OrderStatus
    number: str = ""
    lines: tuple[LineFact, ...] = ()
    amounts: tuple[AmountFact, ...] = ()
    tracking: str = ""
    unpaid_progress: OrderStatus | None = None
    """The fulfilment stage of an order that is not paid in full: processing, shipped, delivered."""
    part_paid: int = 0
    """What has arrived for an order that still owes a rest, in minor units."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TurnFacts:
    """Everything that a reply may state. Each tool result contributes a part."""

    products: tuple[ProductFact, ...] = ()
    orders: tuple[OrderFact, ...] = ()
    amounts: tuple[AmountFact, ...] = ()
    """Amounts that belong to no order, such as a courier's quote."""
    shop: tuple[str, ...] = ()
    """The shop's profile and policies, and what its staff wrote in this chat."""
    knowledge: tuple[str, ...] = ()
    """Retrieved passages. Their amounts, phone numbers and links may be repeated about the same
    subject, but they never override a catalogue price or prove a payment."""
    customer: tuple[str, ...] = ()
    """What the customer wrote, oldest first."""
    values: tuple[Fact, ...] = ()
    """Values that belong to no subject: links, codes, ticket numbers."""
    labelled_amounts: tuple[LabelledAmount, ...] = ()
    results: tuple[str, ...] = ()
    """The JSON that the agent was given, oldest first. Both checks read every field of it."""
    blocks: tuple[str, ...] = ()
    """The texts that code wrote earlier in the chat, newest first."""

    def read_results(self) -> list[Any]:
        return [json.loads(each) for each in self.results if each.startswith("{")]

    def __or__(self, newer: TurnFacts) -> TurnFacts:
        """Combine two sets. For the same variant or order, the newer fact replaces the older."""
        if newer is NO_FACTS:
            return self
        products = {(each.name, each.variant): each for each in (*self.products, *newer.products)}
        orders = {each.id or each.number: each for each in (*self.orders, *newer.orders)}
        joined = {e.name: getattr(self, e.name) + getattr(newer, e.name) for e in fields(self)}
        latest: dict[str, Any] = {
            "products": tuple(products.values()),
            "orders": tuple(orders.values()),
        }
        return TurnFacts(**joined | latest)


NO_FACTS = TurnFacts()


@dataclass(frozen=True, slots=True, kw_only=True)
class Block:
    """Code-generated text such as a recap, a payment link or an order status.

    The model chooses its position in the reply and the text around it, but cannot change it.
    """

    name: str
    """``order`` for the draft order, otherwise the subject. The newest block of a name wins."""
    text: str
    """WhatsApp markup in the customer's language. Empty withdraws earlier blocks of this name."""
    is_owed: bool = True
    """If true, the block is sent even if the model omits its placeholder."""
    question: OpenQuestion | None = None
    """The question with which the text ends. It is stored with the reply."""
    choices: Choices | None = None
    """Buttons for the message that ends this block."""

    @property
    def mark(self) -> str:
        """The placeholder that the model writes where the block belongs."""
        return f"[[{self.name}]]"
