"""What every check takes and returns: a turn's facts, read once, and the problems of a reply."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import StrEnum
from functools import cached_property
from typing import Any

from commerce_agent.domain.services.reply_check.mentions import ProductIndex, Products, full_name
from commerce_agent.domain.services.reply_check.parsing import ParsedText, products_of
from commerce_agent.domain.services.reply_check.scan import Span
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.replies import FactKind, OrderFact, TurnFacts
from llm_worker.domain.services.doubts import Doubt
from shared.kernel.money import Money

_MAX_CUSTOMER_TEXTS = 12
_MAX_TEXT_LENGTH = 3000
_UNTRUSTED = frozenset({"passage", "untrusted_data", "arguments", "query", "note", "customer_name"})
"""The fields of results that a customer or a model wrote, or that have stricter rules."""


class Topic(StrEnum):
    """What a refused statement is about. It selects the answer that replaces the draft."""

    AMOUNT = "amount"
    STOCK = "stock"
    BASKET = "basket"
    ORDER = "order"
    OFFER = "offer"
    HAND_OVER = "hand_over"
    UNSOURCED = "unsourced"
    """A claim for which the checking model found no source."""
    OTHER = "other"


@dataclass(frozen=True, slots=True)
class Problem:
    """A claim without a supporting fact: a veto, or a doubt that the checking model may clear."""

    kind: FactKind
    text: str
    reason: str = ""
    """Why it is refused, and what is true instead. Written for the model."""
    topic: Topic = Topic.OTHER
    doubt: Doubt | None = None
    """What to ask the checking model; ``None`` for a veto."""

    def __str__(self) -> str:
        return f'"{self.text}": {self.reason}' if self.reason else f"{self.kind}: {self.text}"


@dataclass(frozen=True, slots=True)
class Passage:
    """A text of the shop. ``owners`` are the products that it describes, if it is a description."""

    reading: ParsedText
    owners: Products = frozenset()


def _fields(data: Any, name: str = "") -> Iterator[tuple[str, str]]:
    """Yield each value of a result, with the names of the fields that lead to it."""
    if isinstance(data, dict):
        for key in data.keys() - _UNTRUSTED:
            yield from _fields(data[key], f"{name} {key}")
    elif isinstance(data, list):
        yield from (each for value in data for each in _fields(value, name))
    else:
        yield name, str(data)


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
            *(Passage(self.read(text)) for text in (*facts.shop, *facts.knowledge)),
            *(Passage(self.read(text), owners) for text, owners in described.items()),
        ]

    @cached_property
    def fields(self) -> list[tuple[str, str]]:
        return list(_fields(self.facts.read_results()))

    @cached_property
    def literals(self) -> set[str]:
        """The numbers that products, results and blocks have without a currency."""
        own = {f"{full_name(each)} {each.description} {each.stock}" for each in self.index.products}
        text = " ".join((*own, *(each for _, each in self.fields), *self.facts.blocks)).lower()
        return {re.sub("[.,]", "", each) for each in re.findall(r"(?<![\w.,$€£¥])\d[\w.,]*", text)}

    @cached_property
    def customer(self) -> list[ParsedText]:
        """The customer's messages, newest first."""
        return [self.read(text) for text in self.facts.customer[::-1][:_MAX_CUSTOMER_TEXTS]]

    @cached_property
    def topic(self) -> Products:
        """The products that the customer's latest message names."""
        return products_of(self.index.find(self.last_message))

    @property
    def last_message(self) -> str:
        return self.facts.customer[-1][:_MAX_TEXT_LENGTH] if self.facts.customer else ""

    def has(self, kind: FactKind, value: str) -> bool:
        """Check whether a tool supplied a value that belongs to no subject."""
        return any(each.kind is kind and each.value == value for each in self.facts.values)

    def orders_at(self, reply: ParsedText, span: Span) -> list[OrderFact]:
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
        return format_money(Money(amount, self.currency), "en")

    def read(self, text: str) -> ParsedText:
        return ParsedText(text[:_MAX_TEXT_LENGTH], self.index, self.currency)
