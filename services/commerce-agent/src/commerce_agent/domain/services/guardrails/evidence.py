"""A turn's facts, read once so that a reply can be compared with them."""

from dataclasses import dataclass
from functools import cached_property

from commerce_agent.domain.services.guardrails.mentions import ProductIndex, Products
from commerce_agent.domain.services.guardrails.payment_claims import PaymentStage, payment_stage
from commerce_agent.domain.services.guardrails.reading import Reading, products_of
from commerce_agent.domain.services.guardrails.scan import Span
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.facts import FactKind, OrderFact, TurnFacts
from shared.kernel.money import Money

_MAX_CUSTOMER_TEXTS = 12
_MAX_TEXT_LENGTH = 3000


@dataclass(frozen=True, slots=True)
class Passage:
    """A text of the shop. ``owners`` are the products that it describes, if it is a description."""

    reading: Reading
    owners: Products = frozenset()


class Evidence:
    """Reads each kind of fact on first use: most replies need few of them."""

    def __init__(self, facts: TurnFacts, currency: str, *, has_blocks: bool = False) -> None:
        self.facts = facts
        self.has_blocks = has_blocks
        self.currency = currency
        self.index = ProductIndex(facts)

    @cached_property
    def passages(self) -> list[Passage]:
        facts = self.facts
        described: dict[str, Products] = {}
        for each in self.index.products:
            if each.description:
                described[each.description] = described.get(each.description, frozenset()) | {each}
        return [
            *(Passage(self._read(text)) for text in (*facts.shop, *facts.knowledge)),
            *(Passage(self._read(text), owners) for text, owners in described.items()),
        ]

    @cached_property
    def customer(self) -> list[Reading]:
        """The customer's messages, newest first."""
        return [self._read(text) for text in self.facts.customer[::-1][:_MAX_CUSTOMER_TEXTS]]

    @cached_property
    def topic(self) -> Products:
        """The products that the customer's latest message names."""
        return products_of(self.index.find(self.last_message))

    @cached_property
    def payment_stage(self) -> PaymentStage:
        return payment_stage(self.facts)

    @property
    def last_message(self) -> str:
        return self.facts.customer[-1][:_MAX_TEXT_LENGTH] if self.facts.customer else ""

    def has(self, kind: FactKind, value: str) -> bool:
        """Check whether a tool supplied a value that belongs to no subject."""
        return any(each.kind is kind and each.value == value for each in self.facts.values)

    def orders_at(self, reply: Reading, span: Span) -> list[OrderFact]:
        """Return the orders that a span can be about: the one that it names, or else all."""
        clause = reply.clause_at(span)
        sentence = reply.sentence(clause)
        numbers = [
            code
            for code in reply.scan.codes
            if code.kind is FactKind.ORDER_NUMBER
            and code.value.count("-") == 2
            and sentence.start <= code.start < sentence.end
        ]
        if not numbers:
            return list(self.facts.orders)
        named = [code for code in numbers if code.start < clause.end][-1:] or numbers[:1]
        return [each for each in self.facts.orders if each.number.lower() == named[0].value]

    def money(self, amount: int) -> str:
        return format_money(Money(amount, self.currency), "id")

    def _read(self, text: str) -> Reading:
        return Reading(text[:_MAX_TEXT_LENGTH], self.index, self.currency)
