"""Checks that each amount in a reply belongs to the thing that it is said about."""

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property
from itertools import combinations

from commerce_agent.domain.services.reply_check.evidence import Evidence, Passage, Problem, Topic
from commerce_agent.domain.services.reply_check.figures import (
    CHARGES,
    ROLE_WORDS,
    Figure,
    Use,
    read_figures,
)
from commerce_agent.domain.services.reply_check.mentions import Products, full_name
from commerce_agent.domain.services.reply_check.reading import Range, Reading, products_of, within
from commerce_agent.domain.services.reply_check.vocabulary import NOT, SHIPPING, words
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import AmountFact, AmountRole, FactKind

MAX_AMOUNTS = 80
"""A reply with more is no chat message, and checking it would take too long."""
_MAX_SUMS = 20_000

_TOTALS = frozenset({AmountRole.TOTAL, AmountRole.SUBTOTAL})
_RESULT = re.compile(r"(?:=|\b(?:jadi\w*|total\w*|comes?\sto|makes?))[\s:]*\Z", re.IGNORECASE)
_SAME_FOR_ALL = words(r"sama-sama | masing-masing | masing2 | both | each")
_BELOW = words(r"di\s?bawah | kurang\sdari | under | below | less\sthan")
_EXCLUDES = words(r"belum | blm | sebelum | luar | tanpa | plus | before | excl\w* | without | not")
_SELLS = words(r"harga\w* | cuma | hanya | jadi | bisa | boleh | price | costs? | only | just")
_PRICE = words(r"\w*harga\w* | price\w* | costs?")
_INTRODUCES = re.compile(r"\b(?:untuk|dengan|for|with|kisaran|sekitar|around)\s\Z", re.IGNORECASE)
_FORMERLY = words(r"dari | sebelumnya | tadi\w* | semula | was | previously")
_JUST_DENIED = re.compile(rf"{NOT.pattern}\s(?:\w+\s)?\Z", re.IGNORECASE | re.VERBOSE)
_TIMES_BEFORE = re.compile(r"(\d{1,5})\s?(?:[a-z]+\s)?(?:[x×@]|kali)\s?\Z", re.IGNORECASE)
_TIMES_AFTER = re.compile(r"\s?(?:[x×]|kali)\s?(\d{1,5})", re.IGNORECASE)


def check_amounts(reply: Reading, evidence: Evidence) -> Iterator[Problem]:
    """Yield the amounts that no fact and no allowed arithmetic supports."""
    if len(reply.amounts) > MAX_AMOUNTS:
        yield Problem(FactKind.AMOUNT, f"{len(reply.amounts)} amounts", "too many for one reply")
        return
    check = _AmountCheck(reply, evidence)
    for figure in read_figures(reply):
        if not check.supports(figure):
            said = reply.quote(figure.amount)
            yield Problem(FactKind.AMOUNT, said, check.explain(figure), Topic.AMOUNT)
        check.stated.append(figure)


class _AmountCheck:
    def __init__(self, reply: Reading, evidence: Evidence) -> None:
        self._reply, self._evidence = reply, evidence
        self.stated: list[Figure] = []
        """The amounts before the current one."""

    def supports(self, figure: Figure) -> bool:
        if figure.value is None:  # another currency: only the shop's own words can supply it
            return self._is_quoted(figure)
        if (result := self._equation(figure)) is not None:
            return figure.value == result
        rules = (
            self._is_computed,
            self._is_price,
            self._is_quantity_price,
            self._is_surcharge,
            self._is_sum,
            self._is_quoted,
            self._is_customers,
            self._is_comparison,
            self._is_untyped,
            self._is_labelled,
        )
        return any(rule(figure) for rule in rules)

    def explain(self, figure: Figure) -> str:
        """Say what the amount was taken for, and what is true instead."""
        money = self._evidence.money
        if (result := self._equation(figure)) is not None:
            return f"the arithmetic is wrong; the result is {money(result)}"
        for role in sorted(figure.roles & CHARGES or figure.roles & _TOTALS):
            if known := [each.value for each in self._computed(figure) if each.role is role]:
                return f"the {role} amount is {' or '.join(map(money, known[:3]))}"
            if role in CHARGES or not figure.subjects:
                return f"no tool or text of the shop gave this {role} amount"
        if products := sorted(self._products(figure), key=full_name)[:3]:
            prices = "; ".join(
                f"{full_name(each)} costs {money(each.price)}"
                + "".join(f", {money(price)} from {n} pcs" for n, price in each.quantity_prices)
                for each in products
            )
            return f"not the price of what it is said about, nor quantity x price: {prices}"
        return "no tool or text of the shop gave this amount; look the product up"

    def _equation(self, figure: Figure) -> int | None:
        """Return the result of "2 x Rp18.000 + Rp9.000 =" if the amount follows such a term."""
        if not figure.lead.rstrip().endswith("="):
            return None
        text = self._reply.masked
        sign = text.rfind("=", 0, figure.amount.start)
        start = max(text.rfind("=", 0, sign) + 1, figure.clause.start)
        terms = [each for each in self.stated if each.amount.start >= start]
        left = text[start : figure.amount.start]
        if not terms or left.count("+") != len(terms) - 1 or re.search(r"\s-\s|%", left):
            return None
        factors = [self._factor(each) for each in terms]
        written = sum(1 for each in factors if each)
        if len(within(self._reply.counts, Range(start, figure.amount.start))) != written:
            return None  # "2 donat (Rp10.000) =" is checked as a price
        if len(terms) == 1 and not written:
            return None
        return sum((each.value or 0) * (n or 1) for each, n in zip(terms, factors, strict=True))

    def _factor(self, figure: Figure) -> int | None:
        match = _TIMES_BEFORE.search(figure.lead) or _TIMES_AFTER.match(
            self._reply.masked, figure.amount.end
        )
        return int(match[1]) if match else None

    def _computed(self, figure: Figure) -> list[AmountFact]:
        orders = self._evidence.orders_at(self._reply, figure.amount)
        return [*self._evidence.facts.amounts, *(each for o in orders for each in o.amounts)]

    def _is_computed(self, figure: Figure) -> bool:
        """An amount that code computed, in the role that the reply gives it."""
        roles = {each.role for each in self._computed(figure) if each.value == figure.value}
        said = figure.roles - set(Use)
        if figure.roles & {Use.DIFFERENCE, Use.LIMIT} and AmountRole.OTHER in roles:
            return True
        if not said or (figure.may_exclude_charge and not said & _TOTALS):
            if figure.is_named:  # "2 donat dan 1 kopi jadi Rp38.000"
                return bool(roles & said) or (self._is_result(figure) and bool(roles & _TOTALS))
            return bool(roles)
        if AmountRole.TOTAL in said and AmountRole.SUBTOTAL in roles and self._excludes(figure):
            return True
        return bool(roles & said)

    def _is_result(self, figure: Figure) -> bool:
        return bool(figure.roles & _TOTALS or _RESULT.search(figure.lead))

    def _excludes(self, figure: Figure) -> bool:
        """Detect "belum termasuk ongkir"."""
        sentence = self._reply.words_of(self._reply.sentence(figure.clause))
        return bool(_EXCLUDES.search(sentence) and SHIPPING.search(sentence))

    def _is_about_goods(self, figure: Figure) -> bool:
        return not figure.roles & CHARGES or figure.may_exclude_charge

    def _products(self, figure: Figure) -> Products:
        """Return the products whose price the amount may be."""
        reply, everything = self._reply, self._evidence.index.products
        if figure.is_named:
            return products_of(figure.subjects)
        if not figure.subjects and reply.subject_words(figure.clause, *ROLE_WORDS.values()):
            return everything  # "yang paling laris", or a name in translation
        if not figure.subjects:
            return reply.about or everything
        names = {each.name for each in products_of(figure.subjects)}
        if reply.subject_words(figure.clause):  # "yang besar Rp28.000": a variant in other words
            return frozenset(each for each in everything if each.name in names)
        return products_of(figure.subjects)

    def _is_price(self, figure: Figure) -> bool:
        """A product's price, or that price times a quantity that was named for it."""
        if not self._is_about_goods(figure):
            return False
        if self._reply.masked[figure.amount.end :].lstrip().startswith("+") and "=" in figure.lead:
            figure = replace(  # "2 A + 1 B = Rp1 + Rp2": the first term is not the result
                figure, subjects=tuple(within(self._reply.mentions, figure.clause)), lead=""
            )
        sentence = self._reply.sentence(figure.clause)
        named = within(self._reply.mentions, Range(sentence.start, figure.amount.start))
        is_alone = len(within(self._reply.amounts, sentence)) == 1
        if is_alone and _SAME_FOR_ALL.search(figure.lead) and not self._is_result(figure):
            full = [each for each in named if each.is_full]
            if any(figure.value not in {p.price for p in each.products} for each in full):
                return False
        if figure.roles & _TOTALS and not named and self._has_total_elsewhere(figure):
            return False
        products = self._products(figure)
        quantities = self._quantities(figure, products)
        return any(figure.value == each.price * n for each in products for n in quantities)

    def _is_quantity_price(self, figure: Figure) -> bool:
        """A quantity price, or its multiple, where a quantity that reaches it is named."""
        if not self._is_about_goods(figure):
            return False
        products = self._products(figure)
        counts = [each for each in self._reply.counts if each.value > 1]
        near = within(counts, figure.clause) or within(counts, self._reply.sentence(figure.clause))
        said = {each.value for each in near}
        return any(
            figure.value in (price, price * quantity)
            for product in products
            for quantity in said or self._implied_quantities(products)
            if (price := product.price_for(quantity)) < product.price
        )

    def _has_total_elsewhere(self, figure: Figure) -> bool:
        """Check whether "the total" must mean an order's, or the sum of several lines."""
        if within(self._reply.counts, self._reply.sentence(figure.clause)):
            return False
        priced = {each.subjects for each in self.stated if each.is_named and self._is_line(each)}
        return len(priced) > 1 or (not figure.subjects and bool(self._computed(figure)))

    def _is_line(self, figure: Figure) -> bool:
        return any(self._reply.quantity(each) for each in figure.subjects)

    def _quantities(self, figure: Figure, products: Products) -> set[int]:
        reply = self._reply
        if self._factor(figure) and "@" not in figure.lead and not figure.is_named:
            return {1}
        own = {n for each in figure.subjects if (n := reply.quantity(each))}
        sentence = reply.sentence(figure.clause)
        if not (own and figure.is_named):
            own |= {each.value for each in within(reply.counts, sentence)}
        else:
            own |= {each.value for each in within(reply.counts, figure.clause)}
        if own:
            is_line_total = _RESULT.search(figure.lead) and within(reply.counts, figure.clause)
            return own - {0} if is_line_total else own - {0} | {1}
        return {1, *self._implied_quantities(products)}

    def _implied_quantities(self, products: Products) -> set[int]:
        """Return the quantities that the customer asked about or has ordered."""
        names = {full_name(each) for each in products}
        lines = (line for order in self._evidence.facts.orders for line in order.lines)
        asked = (each.value for text in self._evidence.customer[:2] for each in text.counts)
        return {*asked, *(line.quantity for line in lines if line.name in names)} - {0}

    def _is_surcharge(self, figure: Figure) -> bool:
        """The surcharge of the option named last, or a price with all the options named."""
        if figure.roles & (CHARGES | {AmountRole.SUBTOTAL}):
            return False
        sentence = self._reply.sentence(figure.clause)
        lead = self._reply.masked[sentence.start : figure.amount.start].casefold()
        subjects = {each.name for each in products_of(figure.subjects)}
        for product in self._evidence.facts.products:
            found = ((lead.rfind(name.casefold()), price) for name, price in product.surcharges)
            named = [price for position, price in sorted(found) if position >= 0]
            is_subject = not figure.is_named or product.name in subjects
            if named and is_subject and figure.value in (named[-1], product.price + sum(named)):
                return True
        return False

    def _is_sum(self, figure: Figure) -> bool:
        """The sum of two or more lines, the basket and the charges that the reply names."""
        if not self._is_about_goods(figure) and not figure.roles & _TOTALS:
            return False
        reply = self._reply
        sentence = reply.sentence(figure.clause)
        several = len(within(reply.mentions, Range(sentence.start, figure.amount.start))) > 1
        follows_price = any(each.clause.sentence == figure.clause.sentence for each in self.stated)
        if figure.is_named and not (self._is_result(figure) or (several and not follows_price)):
            return False
        sums = {(0, 0)}
        for options, is_required in self._terms(figure):
            added = {(total + each, min(n + 1, 2)) for total, n in sums for each in options}
            sums = added if is_required else sums | added
            if len(sums) > _MAX_SUMS:
                return False
        return (figure.value, 2) in sums

    def _terms(self, figure: Figure) -> Iterator[tuple[set[int], bool]]:
        """Yield the possible values of each term of a sum, and whether it must be included."""
        reply, evidence = self._reply, self._evidence
        end = reply.sentence(figure.clause).end
        mentions = within(reply.mentions, Range(0, end))
        lines: dict[Products, set[int]] = {}
        source = reply if mentions or not evidence.customer else evidence.customer[0]
        for mention in mentions or source.mentions:
            own = source.quantity(mention)
            counts = {own} if own else {1, *self._implied_quantities(mention.products)}
            values = {
                price * n
                for each in mention.products
                for n in counts
                for price in (each.price, each.price_for(n))
            }
            lines.setdefault(mention.products, set()).update(values)
        charges: dict[frozenset[object], set[int]] = {}
        for each in self.stated:
            if self._is_labelled(each):  # a custom tool's amount is no part of a total
                continue
            products = products_of(each.subjects)
            if each.roles & CHARGES and Use.LIMIT not in each.roles:
                sign = -1 if AmountRole.DISCOUNT in each.roles else 1
                charges.setdefault(each.roles & CHARGES, set()).add(sign * (each.value or 0))
            elif products in lines and self._is_price(each):
                lines[products].add((each.value or 0) * (self._factor(each) or 1))
            elif Use.BUDGET not in each.roles and not each.is_named:
                lines[frozenset()] = {*lines.get(frozenset(), ()), each.value or 0}
        yield from ((values, False) for values in lines.values())
        last = self.stated[-1].roles if self.stated else frozenset()
        for roles, values in charges.items():
            yield values, roles <= last and not self._excludes(figure)
        if not charges and SHIPPING.search(reply.words_of(reply.sentence(figure.clause))):
            yield self._shipping_fees(figure), False
        for order in evidence.facts.orders:
            if order.status is OrderStatus.DRAFT:
                yield {each.value for each in order.amounts if each.role in _TOTALS}, False

    def _shipping_fees(self, figure: Figure) -> set[int]:
        quoted = (each for _, each in self._quoted if Use.LIMIT not in each.roles)
        return {
            *(each.value for each in self._computed(figure) if each.role is AmountRole.SHIPPING),
            *(each.value or 0 for each in quoted if AmountRole.SHIPPING in each.roles),
        }

    @cached_property
    def _quoted(self) -> list[tuple[Passage, Figure]]:
        """The amounts in the shop's texts, except those that compete with a catalogue price."""
        return [
            (passage, figure)
            for passage in self._evidence.passages
            for figure in read_figures(passage.reading)
            if not _is_catalogue_price(passage.reading, figure)
        ]

    def _is_quoted(self, figure: Figure) -> bool:
        """An amount from a policy, a passage or a description, about the same subject."""
        reply = self._reply
        said = reply.subject_words(figure.clause)
        products = products_of(figure.subjects) or reply.about
        shared = [
            (len(said & _context(passage.reading, source)), source)
            for passage, source in self._quoted
            if _has_same_role(reply, figure, passage.reading, source)
            and (not passage.owners or not products or passage.owners & products)
        ]
        same = [count for count, source in shared if source.amount.value == figure.amount.value]
        counts = [each.value for each in within(reply.counts, figure.clause)]
        lines = {(source.value or 0) * n for common, source in shared if common for n in counts}
        if not same:  # "2 lilin jadi Rp10.000"
            return not figure.roles & CHARGES and not figure.is_named and figure.value in lines
        if max(same):
            return True
        # no word in common, as in a translation: enough unless something else fits better
        is_price = not figure.roles & CHARGES and (figure.is_named or (products and not said))
        is_total = figure.roles & _TOTALS and self._computed(figure)
        return not (is_price or is_total or any(count for count, _ in shared))

    @cached_property
    def _customers_amounts(self) -> set[int]:
        found = (each.value for text in self._evidence.customer for each in text.amounts)
        return {int(each) for each in found if each.isdigit()}

    def _is_customers(self, figure: Figure) -> bool:
        """The customer's own amount or postcode, as long as it is not stated as the shop's."""
        reply, clause = self._reply, figure.clause
        if figure.amount.is_bare and not (figure.roles or _SELLS.search(figure.lead)):
            digits = reply.quote(figure.amount)
            texts = (*self._evidence.facts.customer, *self._evidence.facts.shop)
            if not figure.is_named and any(digits in re.findall(r"\d+", each) for each in texts):
                return True
        if figure.value not in self._customers_amounts:
            return False
        if Use.BUDGET in figure.roles or NOT.search(clause.text):
            return True
        if figure.roles - {Use.LIMIT}:
            return False
        if figure.roles:
            return self._is_comparison(figure) or not figure.is_named
        introduces = _INTRODUCES.search(figure.lead)
        is_open = not within(reply.mentions, Range(clause.start, figure.amount.start))
        return is_open and not _SELLS.search(figure.lead) and bool(introduces or clause.is_question)

    def _is_comparison(self, figure: Figure) -> bool:
        """A difference of two known amounts, a true upper bound, or a denied known amount."""
        prices = {each.price for each in self._evidence.index.products}
        if _JUST_DENIED.search(figure.lead):
            return figure.value in prices
        if _BELOW.search(figure.lead) and not figure.roles & CHARGES:
            products = self._products(figure)
            return bool(products) and all(each.price <= (figure.value or 0) for each in products)
        if Use.DIFFERENCE not in figure.roles or AmountRole.DISCOUNT in figure.roles:
            return False
        named = products_of(self._reply.mentions) | self._reply.about
        names = {each.name for each in named}
        known = {
            *(each.price for each in self._evidence.index.products if each.name in names),
            *(each.value for each in self._computed(figure) if each.role in _TOTALS),
            *(each.value or 0 for each in self.stated),
            *(each.value or 0 for _, each in self._quoted if Use.LIMIT in each.roles),
            *self._customers_amounts,
        }
        return any(abs(one - other) == figure.value for one, other in combinations(known, 2))

    def _is_labelled(self, figure: Figure) -> bool:
        """A custom tool's amount beside its label. It is never a price, a charge or a total."""
        if figure.is_named or figure.roles - set(Use) or _PRICE.search(figure.lead):
            return False
        following = self._reply.masked[figure.amount.end : figure.clause.end].split()[:1]
        beside = " ".join((figure.lead, *following)).casefold()
        return any(
            each.value == figure.value and label.casefold() in beside
            for each in self._evidence.facts.labelled_amounts
            for label in each.labels
        )

    def _is_untyped(self, figure: Figure) -> bool:
        """A value that a tool supplied without a subject. It is no known product's price."""
        value = figure.amount.value
        is_number = figure.amount.is_bare and self._evidence.has(FactKind.NUMBER, value)
        is_price = figure.is_named and not (figure.roles or _FORMERLY.search(figure.lead))
        return not is_price and (is_number or self._evidence.has(FactKind.AMOUNT, value))


def _context(text: Reading, figure: Figure) -> frozenset[str]:
    return text.subject_words(text.sentence(figure.clause))


def _is_catalogue_price(text: Reading, figure: Figure) -> bool:
    """Check whether a passage says "<product> costs …"."""
    if not figure.is_named or figure.roles - {Use.LIMIT, AmountRole.DISCOUNT}:
        return False
    if figure.roles & CHARGES and "harga" not in figure.lead.lower():
        return False
    name = figure.subjects[0]
    before = Range(text.clause_at(name).start, name.start)
    return name.is_full and bool(name.products) and not text.subject_words(before)


def _has_same_role(reply: Reading, figure: Figure, text: Reading, source: Figure) -> bool:
    """Compare a reply's amount with a passage's: a fee is no discount, a threshold no fee."""
    sentence = text.words_of(text.sentence(source.clause))
    if not all(ROLE_WORDS[role].search(sentence) for role in figure.roles & CHARGES):
        return figure.may_exclude_charge
    if Use.LIMIT in source.roles and Use.LIMIT not in figure.roles and figure.roles & CHARGES:
        # "gratis ongkir untuk belanja Rp100.000", but not "ongkirnya Rp100.000"
        lead = Range(figure.clause.start, figure.amount.start)
        return bool(reply.subject_words(lead, *ROLE_WORDS.values()))
    return True
