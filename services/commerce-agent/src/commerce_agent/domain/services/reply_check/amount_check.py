"""Checks a reply's amounts and discount percentages.

An amount is confirmed if the facts give it for what the reply seems to say it of. That reading is
a guess, so any other amount that has an origin is a doubt. The rest are vetoed.
"""

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal

from commerce_agent.domain.services.reply_check.derivation import (
    TOTALS,
    Derivation,
    option_count,
    percent_of,
)
from commerce_agent.domain.services.reply_check.equations import equation_results
from commerce_agent.domain.services.reply_check.evidence import Evidence, Problem, Topic
from commerce_agent.domain.services.reply_check.figures import (
    CHARGES,
    ROLE_WORDS,
    Figure,
    Use,
    read_figures,
)
from commerce_agent.domain.services.reply_check.haggling import CustomerAmounts
from commerce_agent.domain.services.reply_check.mentions import Products, full_name
from commerce_agent.domain.services.reply_check.origins import Origin, Origins, role_name
from commerce_agent.domain.services.reply_check.parsing import (
    ParsedText,
    Range,
    products_of,
    within,
)
from commerce_agent.domain.services.reply_check.quotation import Quotation
from commerce_agent.domain.services.reply_check.vocabulary import (
    DISCOUNT,
    NOT,
    PERCENT,
    SHIPPING,
    words,
)
from commerce_agent.domain.services.text.measures import times
from commerce_agent.domain.value_objects.replies import AmountFact, AmountRole, FactKind
from llm_worker.domain.services.doubts import MAX_DOUBTS, Doubt, DoubtKind
from shared.kernel.exact import json_number

MAX_AMOUNTS = 80
"""A reply with more is no chat message, and checking it would take too long."""

_RESULT = re.compile(r"(?:=|\b(?:jadi\w*|total\w*|comes?\sto|makes?))[\s:]*\Z", re.IGNORECASE)
_BELOW = words(r"di\s?bawah | kurang\sdari | under | below | less\sthan")
_EXCLUDES = words(r"belum | blm | sebelum | luar | tanpa | plus | before | excl\w* | without | not")
_PRICE = words(r"\w*harga\w* | price\w* | costs? | cuma | hanya | just | only")
_REFERS_BACK = words(r"\w+nya | it")
_MAX_LISTED = 3


def check_amounts(reply: ParsedText, evidence: Evidence) -> Iterator[Problem]:
    """Yield a veto or a doubt for each amount and discount that code cannot confirm."""
    customer = CustomerAmounts(evidence)
    reply = customer.spell_out(reply)
    if len(reply.amounts) > MAX_AMOUNTS:
        yield Problem(FactKind.AMOUNT, f"{len(reply.amounts)} amounts", "too many for one reply")
        return
    check = _AmountCheck(reply, evidence, customer)
    yield from check.amount_problems()
    yield from check.discount_problems()


class _AmountCheck:
    def __init__(self, reply: ParsedText, evidence: Evidence, customer: CustomerAmounts) -> None:
        self._reply = reply
        self._evidence = evidence
        self._customer = customer
        self.derive = Derivation(reply, evidence)

    def amount_problems(self) -> Iterator[Problem]:
        figures = list(read_figures(self._reply))
        unconfirmed = [figure for figure in figures if not self._confirm(figure)]
        origins = self._find_origins(unconfirmed)
        for figure in unconfirmed:
            origin = origins.get(figure)
            doubt = self._doubt(figure, origin) if origin else None
            quoted = self._reply.quote(figure.amount)
            yield Problem(FactKind.AMOUNT, quoted, self._reason(figure), Topic.AMOUNT, doubt)

    def discount_problems(self) -> Iterator[Problem]:
        """Yield the discounts that the shop does not give. One that she asked for is a doubt."""
        reply = self._reply
        for match in PERCENT.finditer(reply.masked):
            clause = reply.clause_at(Range(*match.span()))
            percent = percent_of(match)
            is_offer = DISCOUNT.search(clause.text) or reply.masked.startswith(" off", match.end())
            is_denied = NOT.search(reply.words_of(reply.sentence(clause)))
            if not is_offer or is_denied or self._knows_discount(percent):
                continue

            quoted = reply.quote(clause)
            asked = map(percent_of, PERCENT.finditer(self._evidence.last_message))
            fact = f"The customer asked for {percent}%. The shop gives no such discount."
            doubt = Doubt(DoubtKind.OFFER, quoted, fact) if percent in asked else None
            reason = "no tool or text of the shop gave this percentage"
            yield Problem(FactKind.PROMISE, quoted, reason, Topic.OFFER, doubt)

    def _confirm(self, figure: Figure) -> bool:
        """Judge the next amount. One of the shop's may be an operand of those after it."""
        results = equation_results(self._reply, figure)
        if figure.value in results or (not results and self._is_shops(figure)):
            self.derive.stated.append(figure)
            return True
        return not results and self._is_aside(figure)

    def _is_shops(self, figure: Figure) -> bool:
        """An amount that the shop charges or gives, said of the right thing."""
        if self._is_total_as_unit_price(figure):
            return self._is_quoted(figure)
        return (
            self._is_computed(figure)
            or self._is_price(figure)
            or self._is_sale(figure)
            or self._is_quoted(figure)
            or self._is_derived(figure)
        )

    def _is_total_as_unit_price(self, figure: Figure) -> bool:
        """The price of a step or of another named quantity, said as that of a kilo."""
        suffix = self._reply.per_units.get(figure.amount.end)
        if not (suffix and suffix.unit.is_divisible) or figure.roles - TOTALS - {Use.LIMIT}:
            return False

        products = self._products(figure)
        sentence = self._reply.sentence(figure.clause)
        unit_prices = self.derive.prices(products, {1}, sentence) | self._surcharges(figure)
        unit_prices |= {price for product in products for _, price in product.quantity_prices}
        counts = self.derive.quantities(sentence, products)
        counts |= {json_number(product.unit.step) for product in products}
        totals = {times(product.price_for(n), n) for product in products for n in counts}
        return figure.value in totals - unit_prices

    def _is_aside(self, figure: Figure) -> bool:
        """A true number that is not stated as something to pay."""
        return (
            self._is_comparison(figure)
            or self._is_supplied(figure)
            or self._is_text(figure)
            or self._customer.is_repeated(self._reply, figure)
        )

    def _find_origins(self, figures: Sequence[Figure]) -> dict[Figure, Origin]:
        """Find the origins of unconfirmed amounts. The result of a wrong equation has none."""
        origins = Origins(self._reply, self._evidence, self.derive, self._customer)
        stated = [figure.value for figure in self.derive.stated if figure.value]
        found: dict[Figure, Origin] = {}
        for figure in figures[:MAX_DOUBTS]:
            if not figure.value or equation_results(self._reply, figure):
                continue
            if self._is_total_as_unit_price(figure):
                continue
            is_accepted = self._customer.is_accepted(self._reply, figure)
            if is_accepted and origins.is_only_customers(figure.value, stated):
                continue
            if origin := origins.find(figure.value, stated):
                found[figure] = origin
                stated.append(figure.value)
        return found

    def _doubt(self, figure: Figure, origin: Origin) -> Doubt:
        """State an amount's origin, and what is true of the thing that it seems to be said of."""
        roles = [role for role in AmountRole if role in figure.roles]
        facts = [origin.text, *self._role_facts(figure, roles)]
        if figure.is_named or not roles:
            facts += self._price_facts(figure, origin)[:_MAX_LISTED]
        kind = DoubtKind.ROLE if roles and origin.kind is DoubtKind.PRODUCT else origin.kind
        return Doubt(kind, self._reply.around(figure.amount), " ".join(facts))

    def _role_facts(self, figure: Figure, roles: Sequence[AmountRole]) -> Iterator[str]:
        for role in roles:
            known = sorted(self.derive.computed(figure, role), reverse=True)
            if known and figure.value not in known:
                amounts = " or ".join(map(self._evidence.money, known[:_MAX_LISTED]))
                yield f"Tools give {role_name(role)} as {amounts}."

    def _price_facts(self, figure: Figure, origin: Origin) -> list[str]:
        products = products_of(figure.subjects) or self._reply.about
        return [
            f"{name} costs {self._evidence.money(product.price)}{product.unit.per}."
            for name, product in self._evidence.index.by_price(products)
            if f"the price of {name}" not in origin.text
        ]

    def _knows_discount(self, percent: Decimal) -> bool:
        """Check whether a tool or a text of the shop states it, or a product's sale comes to it."""
        products = products_of(self._reply.mentions) or self._evidence.index.products
        sales = {round(100 * e.saving / (e.price + e.saving)) for e in products if e.saving}
        return percent in sales or percent in self.derive.percentages

    def _reason(self, figure: Figure) -> str:
        """Say what the amount was taken for, and what is true instead."""
        money = self._evidence.money
        if results := equation_results(self._reply, figure):
            return f"the arithmetic is wrong; the result is {money(results[0])}"
        for role in AmountRole:
            if role in figure.roles and (known := self.derive.computed(figure, role)):
                return f"the {role} amount is {' or '.join(map(money, sorted(known)[:3]))}"
        prices = "; ".join(
            f"{full_name(each)} costs {money(each.price)}{each.unit.per}"
            + "".join(
                f", {money(price)} from {n} {each.unit.name or 'pcs'}"
                for n, price in each.quantity_prices
            )
            for each in sorted(self._products(figure), key=full_name)[:3]
        )
        if prices and not figure.is_charge:
            return f"not the price of what it is said about, nor quantity x price: {prices}"
        return "no tool or text of the shop gave this amount; look the product up"

    def _is_plain(self, figure: Figure) -> bool:
        """Check that a clause holds nothing but products, amounts and the words of their roles."""
        return not self._reply.subject_words(figure.clause, *ROLE_WORDS.values())

    def _is_result(self, figure: Figure) -> bool:
        return bool(figure.roles & TOTALS or _RESULT.search(figure.lead))

    def _excludes_shipping(self, figure: Figure) -> bool:
        sentence = self._reply.words_of(self._reply.sentence(figure.clause))
        return bool(_EXCLUDES.search(sentence) and SHIPPING.search(sentence))

    def _is_computed(self, figure: Figure) -> bool:
        """An amount from a tool, unless the reply plainly gives it another role."""
        roles = {each for each in AmountRole if figure.value in self.derive.computed(figure, each)}
        own = figure.roles - set(Use)
        if not roles or roles & own or (figure.roles & set(Use) and AmountRole.OTHER in roles):
            return bool(roles)
        if own & TOTALS and (roles & TOTALS or self._is_plain(figure)):
            return AmountRole.SUBTOTAL in roles and self._excludes_shipping(figure)
        if self._is_result(figure) and roles & {*TOTALS, AmountRole.OTHER}:
            return True  # "2 donat jadi Rp38.000", "setelah diskon jadi Rp30.000"
        if figure.is_charge:
            return AmountRole.OTHER in roles and AmountRole.SHIPPING not in own
        is_worked_out = AmountRole.OTHER in roles or self._is_result(figure)
        lead = Range(figure.clause.start, figure.amount.start)
        is_of_product = within(self._reply.mentions, lead) and not within(self._reply.counts, lead)
        is_named = figure.is_named or (is_of_product and not figure.roles)
        is_free = not is_named or (is_worked_out and not self._is_plain(figure))
        return is_free or self._restates_order(figure)

    def _restates_order(self, figure: Figure) -> bool:
        """Check for a placed order's total beside its number, or after a clause with its items."""
        sentence = self._reply.sentence(figure.clause)
        text = self._reply.text[sentence.start : sentence.end]
        before = Range(sentence.start, figure.clause.start)
        counts = {each.value for each in within(self._reply.counts, before)}
        return any(
            order.number in text or counts.issuperset(line.quantity for line in order.lines)
            for order in self._evidence.facts.orders
            if order.number and AmountFact(AmountRole.TOTAL, figure.value or 0) in order.amounts
        )

    def _products(self, figure: Figure) -> Products:
        """Return the products whose price the amount may be. A unit after it narrows them."""
        subjects = self._subjects(figure)
        suffix = self._reply.per_units.get(figure.amount.end)
        if suffix is None:
            return subjects

        names = {product.name for product in subjects}
        in_unit = frozenset(
            product
            for product in self._evidence.index.products
            if product.name in names and product.unit.key == suffix.unit.key
        )
        return subjects & in_unit or in_unit or subjects

    def _subjects(self, figure: Figure) -> Products:
        """Return the products that the amount is said of: all, if it is tied to none."""
        reply = self._reply
        everything = self._evidence.index.products
        if "=" in figure.lead and reply.masked[figure.amount.end :].lstrip().startswith("+"):
            return products_of(within(reply.mentions, figure.clause))  # "2 A + 1 B = Rp1 + Rp2"
        named = products_of(figure.subjects)
        is_plain = self._is_plain(figure)
        is_near = within(figure.subjects, reply.sentence(figure.clause)) or is_plain
        is_tied = is_near or _PRICE.search(figure.lead) or _REFERS_BACK.search(figure.lead)
        if not (figure.subjects and is_tied):
            return (reply.about if is_plain else None) or everything
        if (figure.is_named or is_plain) and Use.LIMIT not in figure.roles:
            return named
        names = {each.name for each in named}  # "yang besar Rp28.000", "mulai Rp18.000"
        return frozenset(each for each in everything if each.name in names)

    def _prices(self, figure: Figure) -> set[int]:
        reply = self._reply
        products = self._products(figure)
        sentence = reply.sentence(figure.clause)
        own = {n for each in figure.subjects if figure.is_named and (n := reply.quantity(each))}
        is_counted = bool(within(reply.counts, figure.clause))
        counts = own | self.derive.quantities(figure.clause if is_counted else sentence, products)
        is_line_total = is_counted and _RESULT.search(figure.lead) and self._is_plain(figure)
        is_unit = re.match(r"\s?(?:/|per\b|each|se\w+|\+)", reply.masked[figure.amount.end :])
        counts |= set() if is_line_total and not is_unit else {1}
        return self.derive.prices(products, counts, Range(sentence.start, figure.amount.start))

    def _is_price(self, figure: Figure) -> bool:
        """A product's price, that price times a named quantity, or a named option's surcharge."""
        is_own = within(self._reply.mentions, Range(figure.clause.start, figure.amount.start))
        if figure.is_charge and not (is_own or "harga" in figure.lead.lower()):
            return False
        if figure.roles & TOTALS and not is_own and self._has_total_elsewhere(figure):
            return False
        return figure.value in self._prices(figure) or figure.value in self._surcharges(figure)

    def _is_sale(self, figure: Figure) -> bool:
        """A regular price or the saving on it, as a discount or in words such as "untung"."""
        roles = figure.roles - set(Use)
        products = self._products(figure)
        counts = {1, *self.derive.quantities(self._reply.sentence(figure.clause), products)}
        pairs = [(each.price, each.price + each.saving) for each in products if each.saving]
        if roles == {AmountRole.DISCOUNT} and any(figure.value in each for each in pairs):
            return True
        is_saving = AmountRole.DISCOUNT in roles or not (roles & CHARGES or self._is_plain(figure))
        return is_saving and figure.value in {times(b - a, n) for a, b in pairs for n in counts}

    def _surcharges(self, figure: Figure) -> set[int]:
        """Return the surcharge of the option named last before an amount, or else after it."""
        text = self._reply.masked.lower()
        sentence = self._reply.sentence(figure.clause)
        options = {each for product in self._evidence.facts.products for each in product.surcharges}
        before = text[sentence.start : figure.amount.start]
        named = [(before.rfind(n.lower()), price, n) for n, price in options if n.lower() in before]
        if named:
            _, price, name = max(named)
            return {price, price * option_count(name, before)}

        after = text[figure.amount.end : figure.clause.end]
        return {price for n, price in options if n.lower() in after}

    def _has_total_elsewhere(self, figure: Figure) -> bool:
        """Check whether "the total" must mean an order's, or the sum of several lines."""
        reply = self._reply
        if within(reply.counts, reply.sentence(figure.clause)):
            return False
        lines = {each.products for each in reply.mentions if reply.quantity(each)}
        is_ordered = bool(self.derive.computed(figure, *TOTALS))
        return len(lines) > 1 or (not figure.subjects and is_ordered)

    def _is_quoted(self, figure: Figure) -> bool:
        """An amount in a text of the shop, unless the reply plainly says it of something else."""
        quotation = Quotation(self._reply, self.derive, figure, is_plain=self._is_plain(figure))
        return any(
            source.amount.value == figure.amount.value and quotation.fits(passage, source)
            for passage, source in self.derive.quoted
        )

    def _is_derived(self, figure: Figure) -> bool:
        """A sum, a multiple of a stated amount, or a percentage of a known amount."""
        derive = self.derive
        is_price = self._reads_as_price(figure)
        stated = {earlier.value or 0 for earlier in derive.stated}
        bases = self._prices(figure)

        is_amount_due = bool(figure.roles & TOTALS) or not figure.is_charge
        if is_amount_due and figure.value in derive.tiers(figure):
            return True
        if is_amount_due and not is_price and self._is_sum_or_multiple(figure, stated):
            return True

        if not is_price and derive.rates:
            bases |= stated | derive.sums(figure) | derive.computed(figure, *TOTALS)
        return figure.value in derive.adjusted(figure, bases)

    def _reads_as_price(self, figure: Figure) -> bool:
        """Check that an amount is plainly said of one product, and is no result or charge."""
        if not (figure.is_named and self._is_plain(figure)):
            return False

        reply = self._reply
        sentence = reply.sentence(figure.clause)
        before = Range(sentence.start, figure.amount.start)
        is_list = len(within(reply.mentions, before)) > 1 and not within(reply.amounts, before)
        return not (self._is_result(figure) or is_list or figure.roles)

    def _is_sum_or_multiple(self, figure: Figure, stated: set[int]) -> bool:
        """A multiple of a stated amount or a fee, a sum, or a total without a named part."""
        derive = self.derive
        sentence = self._reply.sentence(figure.clause)
        counts = derive.quantities(sentence, frozenset()) - {1}
        multiples = {times(amount, count) for amount in stated | derive.fees() for count in counts}
        sums = derive.sums(figure, self._required_charge(figure))
        return figure.value in multiples | sums | derive.without(figure)

    def _required_charge(self, figure: Figure) -> Figure | None:
        """Return the charge stated just before a total, if that total has to include it."""
        if not self.derive.stated:
            return None

        last = self.derive.stated[-1]
        is_added = last.roles & CHARGES and Use.LIMIT not in last.roles
        must_add = is_added and figure.roles & TOTALS and not self._excludes_shipping(figure)
        return last if must_add else None

    def _is_comparison(self, figure: Figure) -> bool:
        """A price paid, a denied price, a true bound, or a difference of two known amounts."""
        if self._is_price_paid(figure):
            return True

        value = figure.value or 0
        last_words = " ".join(figure.lead.split()[-2:])
        if NOT.search(last_words):
            return any(product.price == value for product in self._evidence.index.products)

        prices = {product.price for product in self._products(figure)}
        is_upper_bound = _BELOW.search(figure.lead) and not figure.roles & CHARGES
        if is_upper_bound:
            return any(price <= value for price in prices)

        is_rounded = self._reply.quote(figure.amount).endswith("an")  # "180 ribuan"
        if is_rounded:
            zeros = len(str(value)) - len(str(value).rstrip("0"))
            return any(value <= price < value + 10**zeros for price in prices)

        return self._is_difference(figure)

    def _is_price_paid(self, figure: Figure) -> bool:
        """A price of a paid order, beside another amount: "yours was Rp8.000"."""
        is_other = figure.is_named or figure.is_charge or "total" in figure.lead.lower()
        if is_other or len(self._reply.amounts) < 2:
            return False

        paid = [order for order in self._evidence.facts.orders if order.status.is_paid]
        prices = {line.price for order in paid for line in order.lines}
        return (figure.value or 0) in prices

    def _is_difference(self, figure: Figure) -> bool:
        follows_plus = figure.lead.rstrip().endswith("+")
        if Use.DIFFERENCE not in figure.roles and not follows_plus:
            return False

        difference = figure.value or 0
        known = self._comparable_amounts(figure)
        return any(amount + difference in known for amount in known if amount)

    def _comparable_amounts(self, figure: Figure) -> set[int]:
        """Return the amounts between which a reply may state a difference."""
        derive = self.derive
        products = self._discussed_products()
        sentence = self._reply.sentence(figure.clause)
        counts = {1, *derive.quantities(sentence, products)}
        bounds = [source for _, source in derive.quoted if Use.LIMIT in source.roles]
        return {
            *derive.prices(products, counts, figure.clause),
            *derive.computed(figure, *TOTALS),
            *(stated.value or 0 for stated in derive.stated),
            *(bound.value or 0 for bound in bounds),
            *self._customer.values,
        }

    def _discussed_products(self) -> Products:
        """Return all variants of the products that the reply is about, or else every product."""
        catalogue = self._evidence.index.products
        discussed = products_of(self._reply.mentions) | self._reply.about
        if not discussed:
            return catalogue

        names = {product.name for product in discussed}
        return frozenset(product for product in catalogue if product.name in names)

    def _is_text(self, figure: Figure) -> bool:
        """A number that the facts have as text, such as a postal code, unless said as a price."""
        reply = self._reply
        value = figure.value or 0
        literal = re.sub("[.,]", "", reply.quote(figure.amount))
        is_plain = not reply.subject_words(reply.sentence(figure.clause), *ROLE_WORDS.values())
        is_near = any(each.price / 2 <= value <= each.price * 2 for each in self._products(figure))
        is_price = _PRICE.search(figure.lead) or (is_plain and (figure.roles or is_near))
        return not is_price and literal.lower() in self._evidence.literals

    def _is_supplied(self, figure: Figure) -> bool:
        """A tool's value without a subject, or a custom tool's amount beside its label."""
        evidence = self._evidence
        value = figure.amount.value
        is_number = figure.amount.is_bare and evidence.has(FactKind.NUMBER, value)
        if is_number or evidence.has(FactKind.AMOUNT, value):
            return not (figure.is_named and self._is_plain(figure))
        if figure.is_named or figure.roles - set(Use) or re.search("(?i)harga|price", figure.lead):
            return False
        following = self._reply.masked[figure.amount.end : figure.clause.end].split()[:1]
        nearby = " ".join((figure.lead, *following)).casefold()
        return any(
            each.value == figure.value and label.casefold() in nearby
            for each in evidence.facts.labelled_amounts
            for label in each.labels
        )
