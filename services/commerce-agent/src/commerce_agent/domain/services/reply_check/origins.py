"""Finds where an amount can come from, whatever the reply calls it: a fact, or arithmetic.

An amount with an origin is at worst a doubt. One without is vetoed. Operands are limited to what
the chat speaks of, because otherwise every round amount would be the result of something.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from itertools import chain, islice

from commerce_agent.domain.services.reply_check.amounts import find_amounts
from commerce_agent.domain.services.reply_check.derivation import (
    TOTALS,
    Derivation,
    Rate,
    percent_of,
)
from commerce_agent.domain.services.reply_check.evidence import Evidence
from commerce_agent.domain.services.reply_check.haggling import CustomerAmounts
from commerce_agent.domain.services.reply_check.mentions import Products, full_name
from commerce_agent.domain.services.reply_check.parsing import ParsedText, products_of
from commerce_agent.domain.services.reply_check.vocabulary import PERCENT, content_words
from commerce_agent.domain.services.text.number_words import find_numbers
from commerce_agent.domain.value_objects.catalogue.units import Units
from commerce_agent.domain.value_objects.replies import AmountFact, AmountRole, FactKind
from llm_worker.domain.services.doubts import DoubtKind

Term = tuple[int, str]
"""A value in minor units, and how to write it: "2 x Rp8.000 (the price of Donat)"."""
Terms = dict[int, str]

_RECENT_MESSAGES = 3
_MAX_COUNTS = 8
_MAX_STATED = 6
_MAX_TERMS = 2000
_MAX_LABELS = 3
_GROUP_SIZES = range(2, 11)
"""A total may be shared without naming a number: "patungan sama adik"."""
_ROUNDING_STEPS = (1, 100, 500, 1000)


@dataclass(frozen=True, slots=True)
class Origin:
    """Where an amount can come from, in a sentence for the checking model."""

    kind: DoubtKind
    text: str


class Origins:
    """The origins of the amounts of one reply."""

    def __init__(
        self, reply: ParsedText, evidence: Evidence, derive: Derivation, customer: CustomerAmounts
    ) -> None:
        self._reply = reply
        self._evidence = evidence
        self._derive = derive
        self._customer = customer
        self._money = evidence.money
        self._chat = (reply, *evidence.customer[:_RECENT_MESSAGES])

    def find(self, value: int, stated: Iterable[int]) -> Origin | None:
        """Return the simplest origin. ``stated`` are the reply's other amounts that have one."""
        amount = self._money(value)
        prices, others = self._fact_labels(value)
        labels = ", and ".join([*prices, *others][:_MAX_LABELS])

        if value in self._customer.possible_values:
            also = f" It is also {labels}." if labels else ""
            return Origin(DoubtKind.OFFER, f"{amount} is {self._as_customers(value)}.{also}")
        if labels:
            return Origin(DoubtKind.PRODUCT if prices else DoubtKind.ROLE, f"{amount} is {labels}.")

        if offer := next(self._offers(value), None):
            return Origin(DoubtKind.OFFER, f"No fact gives {amount}. It equals {offer}.")

        calculations = self._calculations(value, self._nearest(value, stated))
        # the first may be chance where the second is what the reply means
        if likeliest := " or ".join(dict.fromkeys(islice(calculations, 2))):
            text = f"No fact gives {amount}. Perhaps by chance, it equals {likeliest}."
            return Origin(DoubtKind.CALCULATION, text)
        return None

    def is_only_customers(self, value: int, stated: Iterable[int]) -> bool:
        """Check that no fact and no calculation gives an amount that the customer named."""
        if self._fact_labels(value) != ([], []):
            return False
        return next(self._calculations(value, self._nearest(value, stated)), None) is None

    def _nearest(self, value: int, stated: Iterable[int]) -> Terms:
        others = [amount for amount in stated if amount != value]
        return {amount: self._money(amount) for amount in others[-_MAX_STATED:]}

    # Facts

    def _fact_labels(self, value: int) -> tuple[list[str], list[str]]:
        """Name the prices, and the other facts, that have this amount."""
        prices = _labels(value, self._prices(self._evidence.index.products))
        return prices, _labels(value, chain(self._computed, self._in_texts, self._elsewhere()))

    def _prices(self, products: Products) -> Iterator[Term]:
        for name, product in self._evidence.index.by_price(products):
            yield product.price, f"the price of {name}"
            for minimum, price in product.quantity_prices:
                yield price, f"the price of {name} from {minimum} {product.unit.name or 'pcs'}"
            if product.saving:
                yield product.price + product.saving, f"the regular price of {name}"
                yield product.saving, f"the saving on {name}"
            for option, price in product.surcharges:
                yield price, f"the surcharge for {option}"
                yield product.price + price, f"the price of {name} with {option}"

    @cached_property
    def _computed(self) -> list[Term]:
        """The amounts of orders, and those that tools gave."""
        found = []
        for order in self._evidence.facts.orders:
            name = f"order {order.number}" if order.number else "the basket"
            totals = {each.value for each in order.amounts if each.role is AmountRole.TOTAL}
            for each in order.amounts:
                is_part = each.role is AmountRole.TOTAL and each.value < max(totals)
                role = "a part of the total" if is_part else role_name(each.role)
                found.append((each.value, f"{role} of {name}"))
            if order.part_paid:
                found.insert(0, (order.part_paid, f"paid so far for {name}"))
        shown = self._derive.shown
        return found + [(each.value, f"{role_name(each.role)} from a tool") for each in shown]

    @cached_property
    def _in_texts(self) -> list[Term]:
        """The amounts in the shop's texts."""
        found = []
        for passage, figure in self._derive.quoted:
            if figure.value:
                words = passage.reading.around(figure.amount)
                found.append((figure.value, f"in the shop's text '{words}'"))
        return found

    def _elsewhere(self) -> Iterator[Term]:
        """Yield the amounts that may be repeated, but are no operands.

        A custom tool's amounts are left out: no verdict may make one of them a price.
        """
        facts = self._evidence.facts
        for fact in facts.values:
            if fact.kind is FactKind.AMOUNT and fact.value.isdigit():
                yield int(fact.value), "an amount from a tool"
        current = {value for value, _ in self._computed}
        for line in "\n".join(facts.blocks).splitlines():
            for each in find_amounts(line, self._evidence.currency):
                if each.value.isdigit() and not each.is_bare and int(each.value) not in current:
                    yield int(each.value), f"in an earlier, perhaps outdated message '{line[:80]}'"

    # Operands

    @cached_property
    def _counts(self) -> list[Decimal]:
        """The numbers of pieces, people, days or kilograms in the chat and in its orders."""
        found: list[Decimal | Units] = []
        for text in self._chat:
            found += [count.value for count in text.counts]
            # "berempat" is a group of four
            words = PERCENT.sub("", text.masked).lower().split()
            numerals = " ".join(word.removeprefix("ber") for word in words)
            found += [number.value for number in find_numbers(numerals)]
        found += [line.quantity for order in self._evidence.facts.orders for line in order.lines]
        return list(dict.fromkeys(Decimal(str(n)) for n in found if n > 0 and n != 1))[:_MAX_COUNTS]

    @cached_property
    def _pack_sizes(self) -> list[Decimal]:
        """The numbers in the names and descriptions of products: "isi 12"."""
        texts = sorted(
            {f"{full_name(each)} {each.description}; {each.holds}" for each in self._products}
        )
        numbers = (number.value for text in texts for number in find_numbers(text))
        return list(dict.fromkeys(each for each in numbers if each > 1))[:_MAX_COUNTS]

    @cached_property
    def _products(self) -> Products:
        """All variants of the products that the chat names, or else of all products."""
        everything = self._evidence.index.products
        names = {each.name for text in self._chat for each in products_of(text.mentions)}
        return frozenset(each for each in everything if each.name in names) or everything

    @cached_property
    def _customers(self) -> Terms:
        values = sorted(self._customer.possible_values)
        return self._terms((value, self._as_customers(value)) for value in values)

    def _as_customers(self, value: int) -> str:
        certainty = "named" if value in self._customer.values else "perhaps meant"
        return f"{certainty} by the customer, not set by the shop"

    @cached_property
    def _quoted(self) -> Terms:
        """The amounts of the shop's sentences that share a word with the chat, or else of all."""
        topic = frozenset().union(*(content_words(text.text) for text in self._chat))
        related = set()
        for passage, figure in self._derive.quoted:
            sentence = passage.reading.sentence(figure.clause)
            if topic & content_words(passage.reading.text[sentence.start : sentence.end]):
                related.add(figure.value)
        return self._terms(term for term in self._in_texts if term[0] in related or not related)

    @cached_property
    def _catalogue(self) -> Terms:
        return self._terms(self._prices(self._products))

    @cached_property
    def _units(self) -> Terms:
        return _merge(self._catalogue, self._quoted)

    @cached_property
    def _amounts(self) -> list[AmountFact]:
        orders = self._evidence.facts.orders
        return [*self._derive.shown, *(each for order in orders for each in order.amounts)]

    @cached_property
    def _totals(self) -> Terms:
        values = {each.value for each in self._amounts if each.role in TOTALS}
        values |= {order.part_paid for order in self._evidence.facts.orders}
        return self._terms(term for term in self._computed if term[0] in values)

    @cached_property
    def _charges(self) -> Terms:
        return self._terms(term for term in self._computed if term[0] not in self._totals)

    @cached_property
    def _shipping(self) -> Terms:
        fees = {each.value for each in self._amounts if each.role is AmountRole.SHIPPING}
        return {value: text for value, text in self._charges.items() if value in fees}

    @cached_property
    def _goods(self) -> Terms:
        """What the goods may come to: a price, a line, several lines or an order."""
        baskets = (self._basket(text) for text in self._chat)
        return _merge(self._totals, self._units, *baskets, self._multiples(self._units))

    @cached_property
    def _bills(self) -> Terms:
        """The goods, also with a fee."""
        return _merge(self._goods, _sums(self._goods, _merge(self._charges, self._quoted)))

    def _basket(self, text: ParsedText) -> Terms:
        """Return the sums of the lines that a text lists: "2 donat dan 1 kopi"."""
        lines: dict[tuple[Products, tuple[Units, ...]], Terms] = {}
        for mention in text.mentions:
            # in "bakso 3 dimsum 2", the number on either side of a name may be its quantity
            counts = text.quantities(mention) or (1,)
            lines[mention.products, counts] = _merge(
                *(self._line(mention.products, count) for count in counts)
            )
        return _subset_sums(lines.values())

    def _line(self, products: Products, count: Units) -> Terms:
        units = self._terms(
            (product.price_for(count), f"the price of {name}")
            for name, product in self._evidence.index.by_price(products)
        )
        return _times(units, Decimal(str(count)))

    def _multiples(self, units: Terms) -> Terms:
        return _merge(*(_times(units, count) for count in self._counts))

    def _terms(self, labelled: Iterable[Term]) -> Terms:
        found: Terms = {}
        for value, label in labelled:
            if value:
                found.setdefault(value, f"{self._money(value)} ({label})")
        return found

    # Arithmetic

    def _offers(self, value: int) -> Iterator[str]:
        """Yield the customer's own amount for several pieces, or for one of several."""
        if value in self._bills:
            return
        if multiple := self._multiples(self._customers).get(value):
            yield multiple
        yield from _divisions(value, self._customers, self._counts)

    def _calculations(self, value: int, stated: Terms) -> Iterator[str]:
        """Yield the calculations that give a value, the likeliest first."""
        own = _merge(_subset_sums({n: text} for n, text in stated.items()), self._multiples(stated))
        goods = _merge(own, self._goods)
        bills = _merge(own, self._bills)
        named = _merge(stated, self._customers, self._totals)

        if value in goods:  # nothing is likelier than a line or a plain sum
            yield goods[value]
            return
        yield from _differences(value, named, _merge(named, self._charges))
        yield from _differences(value, self._units, _merge(stated, self._customers))
        yield from _differences(value, self._units, self._units)
        if value in bills:
            yield bills[value]
        yield from self._shares(value, bills, _merge(stated, self._totals))
        yield from self._percentages(value, goods)
        yield from self._additions(value, _merge(own, self._totals))
        # the distance from a budget, a payment or a minimum
        yield from _differences(value, bills, named)
        yield from _differences(value, self._goods, self._quoted)
        yield from self._per_piece(value)
        # a large pack against several small ones
        yield from _differences(value, self._multiples(self._catalogue), self._catalogue)
        yield from self._exchanges(value)

    def _shares(self, value: int, bills: Terms, totals: Terms) -> Iterator[str]:
        """Yield the divisions by people or by the pieces in a pack that give a value."""
        yield from _divisions(value, bills, self._counts)
        yield from _divisions(value, self._units, self._pack_sizes)
        for size in _GROUP_SIZES:
            if value * size in totals:
                yield f"{totals[value * size]} / {size}"

    def _additions(self, value: int, sums: Terms) -> Iterator[str]:
        """Yield the ways to reach a value by adding to ``sums``, or by adding up prices."""
        prices = self._terms(self._prices(self._evidence.index.products))
        extras = _subset_sums({n: text} for n, text in islice(self._quoted.items(), _MAX_STATED))
        for first, second in (
            (self._units, self._units),
            (sums, _merge(self._goods, self._charges, prices)),
            (self._goods, extras),
            (self._goods, self._multiples(self._shipping)),
            # the reply may call a product by a name that the catalogue lacks
            (_merge(self._goods, prices), _merge(prices, self._multiples(prices))),
        ):
            for part in first:
                if value - part in second and first[part] != second[value - part]:
                    yield " + ".join(sorted((first[part], second[value - part])))

    def _per_piece(self, value: int) -> Iterator[str]:
        """Yield a difference, a discount or a margin on each of several pieces."""
        for count in self._counts:
            if value % count == 0:
                others = _merge(self._units, self._customers)
                for text in _differences(int(value / count), self._units, others):
                    yield f"{count} x [{text}]"

    def _exchanges(self, value: int) -> Iterator[str]:
        """Yield an order's total after one of its pieces is exchanged for another product."""
        lines = (line for order in self._evidence.facts.orders for line in order.lines)
        ordered = self._terms((line.price, f"the price of {line.name}") for line in lines)
        for total, text in self._totals.items():
            for price, returned in ordered.items():
                if taken := self._catalogue.get(value - total + price):
                    yield f"{text} - {returned} + {taken}"

    def _percentages(self, value: int, bases: Terms) -> Iterator[str]:
        """Yield the part, the rest or the sum under a percentage. A voucher keeps its cap."""
        rates = self._derive.rates
        named = {percent_of(match) for text in self._chat for match in PERCENT.finditer(text.text)}
        named -= {rate.percent for rate in rates}
        rates = rates | {Rate(each, is_added=adds) for each in named for adds in (False, True)}
        for rate in sorted(rates, key=repr)[:_MAX_COUNTS]:
            cap = f" (at most {self._money(rate.cap)})" if rate.cap else ""
            for base, text in bases.items():
                for result in rate.results(base):
                    applied = f"the result of applying {rate.percent}%{cap} to {_bracket(text)}"
                    if result == value:
                        yield applied
                    elif value - result in self._charges:
                        yield f"{applied}, plus {self._charges[value - result]}"


def role_name(role: AmountRole) -> str:
    if role is AmountRole.OTHER:
        return "an amount"
    return "the shipping fee" if role is AmountRole.SHIPPING else f"the {role.replace('_', ' ')}"


def _labels(value: int, labelled: Iterable[Term]) -> list[str]:
    return list(dict.fromkeys(label for each, label in labelled if each == value))


def _merge(*groups: Terms) -> Terms:
    """Join terms. The first way to write a value wins."""
    found: Terms = {}
    for value, text in islice(chain.from_iterable(each.items() for each in groups), _MAX_TERMS):
        found.setdefault(value, text)
    return found


def _times(units: Terms, count: Decimal) -> Terms:
    if count == 1:
        return units
    return {round(unit * count): f"{count} x {text}" for unit, text in units.items()}


def _sums(first: Terms, second: Terms) -> Terms:
    pairs = (
        (a + b, f"{first[a]} + {second[b]}") for a in first for b in second if first[a] != second[b]
    )
    return dict(reversed(list(islice(pairs, _MAX_TERMS))))


def _subset_sums(parts: Iterable[Terms]) -> Terms:
    """Return the sums that take at most one term of each part."""
    found: Terms = {}
    for part in parts:
        found = _merge(found, part, _sums(found, part))
    return found


def _differences(value: int, first: Terms, second: Terms) -> Iterator[str]:
    for other, text in second.items():
        if other + value in first:
            yield f"{first[other + value]} - {_bracket(text)}"
        if other - value in first:
            yield f"{text} - {_bracket(first[other - value])}"


def _divisions(value: int, wholes: Terms, counts: Iterable[Decimal]) -> Iterator[str]:
    for count in counts:
        for whole, text in wholes.items():
            if _is_share(value, whole, count):
                yield f"{_bracket(text)} / {count}"


def _bracket(text: str) -> str:
    return f"[{text}]" if " + " in text else text


def _is_share(value: int, whole: int, count: Decimal) -> bool:
    """Check for an exact share, or one that is rounded by at most 2 % because it is not exact."""
    error = abs(value * count - whole)
    if error == 0:
        return True
    is_near = error * 50 <= whole and whole % (count * 100) != 0
    return is_near and any(value % step == 0 and error < step * count for step in _ROUNDING_STEPS)
