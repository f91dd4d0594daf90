"""The amounts that a seller can work out from a turn's facts.

Each operand must be named by the reply or by the customer. Otherwise nearly every round amount
would be the result of some calculation.
"""

import math
import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Set
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property

from commerce_agent.domain.services.reply_check.amounts import find_amounts
from commerce_agent.domain.services.reply_check.evidence import Evidence, Passage
from commerce_agent.domain.services.reply_check.figures import (
    CHARGES,
    ROLE_WORDS,
    Figure,
    Use,
    read_figures,
)
from commerce_agent.domain.services.reply_check.mentions import Products, full_name
from commerce_agent.domain.services.reply_check.parsing import (
    ParsedText,
    Range,
    products_of,
    within,
)
from commerce_agent.domain.services.reply_check.scan import Span, mask
from commerce_agent.domain.services.reply_check.vocabulary import (
    DEPOSIT,
    DISCOUNT,
    PERCENT,
    SHIPPING,
    content_words,
    words,
)
from commerce_agent.domain.services.text.measures import times
from commerce_agent.domain.value_objects.catalogue.units import Units
from commerce_agent.domain.value_objects.replies import (
    AmountFact,
    AmountRole,
    FactKind,
    ProductFact,
)

TOTALS = frozenset({AmountRole.TOTAL, AmountRole.SUBTOTAL})
_MULTIPLES = {"dua": 2, "two": 2, "dobel": 2, "double": 2, "tiga": 3, "three": 3, "triple": 3}
_MAX_SUMS = 5000
_TYPED = re.compile(
    r"\b(?:\w*price\w*|amount|(?:sub)?total|rates|options|vouchers?|description|name|note"
    r"|address|recipient|sender)\b"
)
"""The fields of results whose amounts have facts of their own, or are the customer's."""
_CAP = words(r"maks\w* | max\w* | hingga | s[./]d | paling\s\w+ | up\sto | at\smost | capped")
_ADDED = words(r"pajak\w* | ppn | pb1 | biaya\w* | tambah\w* | tax | vat | fee | \w*charge | extra")
_WITHOUT = words(r"(?:sebelum|belum|tanpa|luar|before|without)(?:\stermasuk|\sthe)?\s\w+")
_DELIVERS = words(rf"{SHIPPING.pattern} | \w*kirim | \w*antar | kurir | total\w* | semuanya")


@dataclass(frozen=True, slots=True)
class Rate:
    """A percentage of an amount. A fixed voucher is 100 % with a cap."""

    percent: Decimal
    cap: int | None = None
    is_added: bool = False
    is_discount: bool = False

    def results(self, base: int) -> Iterator[int]:
        exact = min(base * self.percent / 100, Decimal(self.cap or base))
        for part in {math.floor(exact), math.ceil(exact)} - {base}:
            yield from (part, base + part if self.is_added else base - part)


def percent_of(match: re.Match[str]) -> Decimal:
    return Decimal(match[1].replace(",", "."))


def option_count(name: str, text: str) -> int:
    """Read the number beside an option's name: "ceker x2", "dobel ceker". It is 1 without one."""
    option = re.escape(name.casefold())
    number = rf"(\d\d?|{'|'.join(_MULTIPLES)})"
    before = re.search(rf"\b{number} ?[x×]? {option}", text)
    match = re.search(rf"{option}(?:nya)? ?[x×]? ?{number}[x×]?(?!\w)", text) or before
    if match is None:
        return 1
    return _MULTIPLES.get(match[1]) or int(match[1])


def _topic_words(text: ParsedText, span: Span) -> frozenset[str]:
    """Return a span's words besides product names. All words for a discount count as one."""
    rest = mask(text.text, text.mentions)[span.start : span.end]
    return content_words(DEPOSIT.sub("dp", DISCOUNT.sub("diskon", rest)))


class Derivation:
    """The calculations that one reply can rest on."""

    def __init__(self, reply: ParsedText, evidence: Evidence) -> None:
        self._reply = reply
        self._evidence = evidence
        self.stated: list[Figure] = []
        """The shop's amounts that the reply has stated so far."""

    @cached_property
    def quoted(self) -> list[tuple[Passage, Figure]]:
        """The amounts in the shop's texts."""
        passages = self._evidence.passages
        return [(each, figure) for each in passages for figure in read_figures(each.reading)]

    def computed(self, figure: Figure, *roles: AmountRole) -> set[int]:
        """Return the amounts that tools gave in these roles, or in any."""
        orders = self._evidence.orders_at(self._reply, figure.amount)
        known = (*self.shown, *(each for o in orders for each in o.amounts))
        return {each.value for each in known if not roles or each.role in roles}

    @cached_property
    def shown(self) -> list[AmountFact]:
        """The amounts of no order. An earlier block's total counts only beside the current one."""
        return [*self._evidence.facts.amounts, *self._field_amounts(), *self._block_amounts()]

    def _field_amounts(self) -> Iterator[AmountFact]:
        for name, text in self._evidence.fields:
            if _TYPED.search(name):
                continue
            if name:
                yield from self._amounts_in(text, label=name)
            else:
                yield from self._new_amounts_in(text)

    def _block_amounts(self) -> Iterator[AmountFact]:
        for block in self._evidence.facts.blocks:
            for line in block.splitlines():
                yield from self._new_amounts_in(line)

    def _new_amounts_in(self, line: str) -> Iterator[AmountFact]:
        """Yield the amounts of a line such as "Total: Rp9.000" that no other fact gives."""
        label = line.partition(":")[0]
        for amount in self._amounts_in(line, label=label):
            is_stale = amount.role in TOTALS and self._omits_current_total
            if not is_stale and amount.value not in self._known_values:
                yield amount

    def _amounts_in(self, text: str, *, label: str) -> Iterator[AmountFact]:
        role = AmountRole.TOTAL if "total" in label.lower() else AmountRole.OTHER
        for amount in find_amounts(text, self._evidence.currency):
            is_money = amount.value.isdigit() and not text[amount.start].isdigit()
            # blocks and results repeat what the customer wrote, such as a note about her cash
            is_repeated = role is not AmountRole.TOTAL and amount.value in self._customer_values
            if is_money and not is_repeated:
                yield AmountFact(role, int(amount.value))

    @cached_property
    def _current_amounts(self) -> list[AmountFact]:
        facts = self._evidence.facts
        return [*facts.amounts, *(amount for order in facts.orders for amount in order.amounts)]

    @cached_property
    def _omits_current_total(self) -> bool:
        """True if there is a current total and the reply does not state it."""
        current = self._current_amounts
        totals = {str(amount.value) for amount in current if amount.role is AmountRole.TOTAL}
        return bool(totals) and totals.isdisjoint(amount.value for amount in self._reply.amounts)

    @cached_property
    def _known_values(self) -> set[int]:
        prices = {product.price for product in self._evidence.index.products}
        return prices | {amount.value for amount in self._current_amounts}

    @cached_property
    def _customer_values(self) -> set[str]:
        return {amount.value for text in self._evidence.customer for amount in text.amounts}

    def quantities(self, span: Span, products: Products) -> set[Units]:
        """Return the counts in a span, or else those named earlier, asked for or ordered."""
        counts = within(self._reply.counts, span)
        if counts:
            return {each.value for each in counts} - {0}
        counts = within(self._reply.counts, Range(0, span.start))
        counts += [each for text in self._evidence.customer[:3] for each in text.counts]
        names = set(map(full_name, products))
        lines = (line for order in self._evidence.facts.orders for line in order.lines)
        ordered = {line.quantity for line in lines if line.name in names}
        return {1, *ordered, *(each.value for each in counts)} - {0}

    def prices(self, products: Products, quantities: Set[Units], span: Span) -> set[int]:
        """Return unit prices and line totals, also with the options that a span names."""
        text = self._reply.words_of(span).casefold()
        found: set[int] = set()
        for product in products:
            named = [(name, price) for name, price in product.surcharges if name.casefold() in text]
            options = [price for _, price in named]
            counted = [price * option_count(name, text) for name, price in named]
            for n in quantities:
                reached = product.price_for(n)
                together = product.price_for(max(n, self._units[product.name, product.unit.key]))
                prices = {reached, together, product.price, product.price + product.saving}
                for extra in {0, sum(options), sum(counted), *options, *counted}:
                    found |= {times(price + extra, n) for price in prices}
                    if product.unit.is_measured:  # its options may be charged by their count
                        found |= {times(price, n) + extra for price in prices}
                    found |= {reached + extra} if reached < product.price else set()
        return found

    @cached_property
    def _units(self) -> defaultdict[tuple[str, str], Units]:
        """The quantities that the reply names, by product and unit: these count together."""
        by_variant: dict[ProductFact, Units] = {}
        for mention in self._reply.mentions:
            quantity = self._reply.quantity(mention)
            if quantity and len(mention.products) == 1:
                by_variant |= dict.fromkeys(mention.products, quantity)
        units: defaultdict[tuple[str, str], Units] = defaultdict(int)
        for variant, quantity in by_variant.items():
            units[variant.name, variant.unit.key] += quantity
        return units

    def sums(self, figure: Figure, required: Figure | None = None) -> set[int]:
        """Return the sums of two or more named lines, stated amounts, fees and the basket."""
        sums = {(0, 0)}
        for options, is_required in self._terms(figure, required):
            added = {(total + each, min(n + 1, 2)) for total, n in sums for each in options}
            sums = added if is_required else sums | added
            if len(sums) > _MAX_SUMS:
                break
        return {total for total, n in sums if n == 2}

    def without(self, figure: Figure) -> set[int]:
        """Return an order's total without a named part: "sebelum diskon", "belum ongkir"."""
        text = " ".join(_WITHOUT.findall(self._reply.words_of(figure.clause)))
        return {
            total + (part if role is AmountRole.DISCOUNT else -part)
            for role in CHARGES
            if ROLE_WORDS[role].search(text)
            for part in self.computed(figure, role)
            for total in self.computed(figure, AmountRole.TOTAL)
        }

    def tiers(self, figure: Figure) -> set[int]:
        """Return the unit price and line total of the price-list row that a quantity reaches."""
        rows = [
            (minimum.value, row.value)
            for passage, row in self.quoted
            for minimum in within(passage.reading.counts, passage.reading.sentence(row.clause))[:1]
            for product in products_of(figure.subjects) & products_of(row.subjects)
            # a quantity price is a little below the catalogue's; other amounts are something else
            if row.value and product.price / 2 <= row.value < product.price
            if minimum.value > 1 and not row.roles & CHARGES
        ]
        found: set[int] = set()
        for count in within(self._reply.counts, self._reply.sentence(figure.clause)):
            if reached := [each for each in rows if each[0] <= count.value]:
                found |= {max(reached)[1], times(max(reached)[1], count.value)}
        return found

    def adjusted(self, figure: Figure, bases: set[int]) -> set[int]:
        """Return the parts and remainders under a voucher, a discount, a tax or a deposit."""
        results = {each for rate in self.rates for base in bases for each in rate.results(base)}
        return {each + fee for each in results for fee in {0, *self._shipping(figure)}}

    @cached_property
    def percentages(self) -> set[Decimal]:
        """The discount percentages that tools and the shop's texts state."""
        return {*self._granted, *(rate.percent for rate, _ in self._all_rates if rate.is_discount)}

    @cached_property
    def _all_rates(self) -> list[tuple[Rate, frozenset[str]]]:
        return [each for passage in self._evidence.passages for each in _rates_in(passage)]

    @cached_property
    def rates(self) -> set[Rate]:
        """The rates that the reply names by their percentage, or else by their subject."""
        named = {percent_of(match) for match in PERCENT.finditer(self._reply.text)}
        rates = {
            rate
            for rate, subject in self._all_rates
            if rate.percent in named
            or (self._topic & subject and (not named or rate.percent == 100))
        }
        granted = (named & self._granted) - {each.percent for each in rates}
        return rates | set(map(Rate, granted))

    @cached_property
    def _granted(self) -> set[Decimal]:
        values = (each for each in self._evidence.facts.values if each.kind is FactKind.PROMISE)
        return {percent_of(match) for each in values if (match := PERCENT.match(each.value))}

    @cached_property
    def _topic(self) -> frozenset[str]:
        texts = (self._reply, *self._evidence.customer[:2])
        return frozenset().union(*(_topic_words(each, Range(0, len(each.text))) for each in texts))

    def fees(self) -> set[int]:
        """Return the amounts that the shop's texts state for something that the chat names."""
        return {
            each.value or 0
            for passage, each in self.quoted
            if not each.roles & {Use.LIMIT, AmountRole.DISCOUNT}
            and self._topic & _topic_words(passage.reading, passage.reading.sentence(each.clause))
        }

    def _shipping(self, figure: Figure) -> set[int]:
        if not _DELIVERS.search(self._reply.masked):
            return set()
        named = (each.value or 0 for each in self.stated if AmountRole.SHIPPING in each.roles)
        return set(named) or self.computed(figure, AmountRole.SHIPPING)

    def _terms(self, figure: Figure, required: Figure | None) -> Iterator[tuple[set[int], bool]]:
        """Yield the possible values of each term of a sum, and whether it must be included."""
        sentence = self._reply.sentence(figure.clause)
        totals = self.computed(figure, *TOTALS)
        lines = self._named_lines(sentence)
        lines |= self._asked_lines(sentence, lines.keys(), has_total=bool(totals))

        for stated in reversed(self.stated):
            values = self._values_as_term(stated)
            line = lines.get(stated.subjects[-1].products) if stated.is_named else None
            if stated.roles & CHARGES or line is None:
                yield values, stated is required
            else:
                line |= values

        for values in reversed(lines.values()):
            yield values, False
        yield totals, False
        yield self._unstated_fees(figure, has_total=bool(totals)), False

    def _named_lines(self, sentence: Span) -> dict[Products, set[int]]:
        """Return the possible totals of each product that the reply has named so far."""
        so_far = Range(0, sentence.end)
        lines: dict[Products, set[int]] = {}
        for mention in within(self._reply.mentions, so_far):
            quantity = self._reply.quantity(mention)
            counts = {quantity} if quantity else {1, *self.quantities(sentence, mention.products)}
            values = self.prices(mention.products, counts, so_far)
            lines.setdefault(mention.products, set()).update(values)
        return lines

    def _asked_lines(
        self, sentence: Span, named: Collection[Products], *, has_total: bool
    ) -> dict[Products, set[int]]:
        """Return the possible totals of the customer's list, where the reply does not repeat it."""
        recent = self._evidence.customer[: 1 if has_total else 3]
        request = next((text for text in recent if text.mentions), None)
        if request is None:
            return {}

        lines: dict[Products, set[int]] = {}
        for mention in request.mentions:
            if any(mention.products & products for products in (*named, *lines)):
                continue
            quantity = request.quantity(mention)
            counts = {quantity} if quantity else self.quantities(sentence, mention.products)
            lines[mention.products] = self.prices(mention.products, counts, sentence)
        return lines

    def _values_as_term(self, stated: Figure) -> set[int]:
        """Return a stated amount, also times each count of its clause. A discount is negative."""
        value = stated.value or 0
        if AmountRole.DISCOUNT in stated.roles:
            value = -value
        counts = within(self._reply.counts, stated.clause)
        return {value, *(times(value, count.value) for count in counts)}

    def _unstated_fees(self, figure: Figure, *, has_total: bool) -> set[int]:
        has_stated_only_prices = all(stated.is_named for stated in self.stated)
        fees = self.fees() if has_stated_only_prices else set()

        amounts = self._evidence.facts.amounts
        is_shipping_quoted = any(amount.role is AmountRole.SHIPPING for amount in amounts)
        # an order's total already holds its fee
        if self._reply.mentions or not has_total or is_shipping_quoted:
            fees |= self._shipping(figure)
        return fees - {stated.value for stated in self.stated}


def _rates_in(passage: Passage) -> Iterator[tuple[Rate, frozenset[str]]]:
    """Yield each percentage and fixed discount of a text, with the words of its sentence."""
    text = passage.reading
    figures = list(read_figures(text))
    matches = list(PERCENT.finditer(text.text))
    for match, following in zip(matches, [*matches[1:], None], strict=False):
        sentence = text.sentence(text.clause_at(Range(*match.span())))
        wording = text.text[sentence.start : sentence.end]
        is_discount = bool(DISCOUNT.search(wording))
        if passage.owners and not (is_discount or DEPOSIT.search(wording)):
            continue  # "katun 100%"
        line_end = f"{text.text}\n".find("\n", match.end())
        end = min(following.start(), line_end) if following else line_end
        caps = (f for f in figures if match.end() <= f.amount.start < end and _CAP.search(f.lead))
        cap = next((each.value for each in caps), None)
        is_added = bool(_ADDED.search(wording)) and not is_discount
        is_discount |= not (is_added or DEPOSIT.search(wording))
        yield Rate(percent_of(match), cap, is_added, is_discount), _topic_words(text, sentence)
    for each in figures:
        if AmountRole.DISCOUNT in each.roles and Use.LIMIT not in each.roles:
            yield Rate(Decimal(100), each.value), _topic_words(text, text.sentence(each.clause))
