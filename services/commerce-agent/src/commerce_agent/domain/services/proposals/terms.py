"""Separates the terms of a sale that staff gave from those that only the customer claims."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Final, Literal, TypeAlias
from uuid import UUID

from commerce_agent.domain.entities.proposals.content import ProposedLine, ProposedOrder
from commerce_agent.domain.services.proposals.estimates import estimate_goods, estimate_total
from commerce_agent.domain.services.proposals.evidence import (
    UnwrittenAmount,
    amounts_in,
    answers,
    as_number,
    numbers_in,
    of_customer,
    of_staff,
    posts_in,
    unanswered_claims,
    unproved_sources,
    with_claims,
)
from commerce_agent.domain.services.proposals.transcript import Lines, TranscriptLine
from commerce_agent.domain.value_objects.catalogue.options import line_amount
from commerce_agent.domain.value_objects.orders.deals import NO_DEAL, DealTerms
from shared.kernel.money import Money, Price

Favour: TypeAlias = Literal["gift", "free_shipping", "credit"]
"""A term without a number, so that only a model can find its message."""

_WORD: Final = re.compile(r"[^\W\d]{3,}")


@dataclass(kw_only=True)
class TermsCheck:
    """Checks the terms of one reported order.

    A term is staff's if a line of theirs states it, or a quoted one follows the customer's claim.
    """

    reported: ProposedOrder
    quoted: Lines
    transcript: Lines
    said_in: Mapping[Favour, TranscriptLine]
    list_prices: Sequence[Price | None]
    """The shop's price of one step of each line. ``None`` for an item that it does not list."""
    usual_fee: Money | None
    before: ProposedOrder | None = None
    """The terms of the order that this one changes. They need no new evidence."""
    _claims: list[TranscriptLine] = field(default_factory=list)
    _sources: list[TranscriptLine] = field(default_factory=list)
    _unproved_ids: list[UUID] = field(default_factory=list)
    _has_customers_amount: bool = False

    def run(self) -> tuple[ProposedOrder, Lines]:
        """Return the order on staff's terms, with its messages. Raises `UnwrittenAmount`."""
        reported = self.reported
        before = self.before or ProposedOrder(
            lines=(), delivery=reported.delivery, agreed_at=reported.agreed_at
        )
        priced = zip(reported.lines, self.list_prices, strict=True)
        lines = tuple(self._line(line, listed, before.lines) for line, listed in priced)
        goods = estimate_goods(lines, self.list_prices)
        deal = self._discount(before.deal, _number(goods))
        deal = replace(deal, shipping_fee=self._fee(before.deal.shipping_fee))
        total = self._total(before.stated_total, deal, goods)
        own = replace(reported, lines=lines, deal=deal, stated_total=total)
        own = self._with_credit(own, before)

        is_unclear = reported.has_unclear_amount or self._has_customers_amount
        claimed = replace(reported, has_unclear_amount=is_unclear) if self._claims else None
        source_ids = tuple(dict.fromkeys((*before.source_ids, *self._unproved_ids)))
        own = replace(own, has_unclear_amount=is_unclear, claimed=claimed, source_ids=source_ids)
        return own, with_claims([*self.quoted, *self._sources], self._claims, self.transcript)

    def _line(
        self, line: ProposedLine, listed: Price | None, before: Sequence[ProposedLine]
    ) -> ProposedLine:
        price = line.agreed_price
        earlier = [old for old in before if old.item == line.item]
        if price is None or any(_has_price_of(line, old) for old in earlier):
            return line
        if price.amount:
            number = as_number(price)
            readings = {number * line.unit.steps, as_number(line_amount(price, line.quantity))}
            holds = self._holds(f"price of {line.name}", readings, number, _number(listed))
        else:
            holds = self._is_offered_extra(line) or self._is_granted("gift")
        if holds:
            return line
        prices = (old.agreed_price for old in earlier if not _is_gift(old))
        return replace(line, agreed_price=next(prices, None))

    def _discount(self, before: DealTerms, goods: Decimal | None) -> DealTerms:
        deal = self.reported.deal.only_goods()
        if deal in (NO_DEAL, before.only_goods()):
            return deal
        if deal.goods_total:
            number = as_number(deal.goods_total)
            holds = self._holds("goods_total", {number, number + self._said_fee}, number, goods)
        elif deal.discount:
            holds = self._holds("discount", {as_number(deal.discount)})
        else:
            holds = self._holds("percent", {Decimal(deal.percent or 0)})
        return deal if holds else before.only_goods()

    def _fee(self, before: Money | None) -> Money | None:
        fee = self.reported.deal.shipping_fee
        if fee is None or fee in (before, self.usual_fee):
            return fee
        if fee.amount:
            number = as_number(fee)
            holds = self._holds("shipping_fee", {number}, number, _number(before or self.usual_fee))
        else:
            holds = self._is_granted("free_shipping")
        return fee if holds else before

    def _total(self, before: Money | None, deal: DealTerms, goods: Money | None) -> Money | None:
        total = self.reported.stated_total
        if total is None or total == before:
            return total
        usual = _number(estimate_total(goods, deal, usual_fee=self.usual_fee))
        number = as_number(total)
        holds = self._holds("total", {number, number - self._said_fee}, number, usual)
        return total if holds else None

    def _with_credit(self, order: ProposedOrder, before: ProposedOrder) -> ProposedOrder:
        """Check the credit and the day to pay. Her word is enough to say that she has the goods."""
        is_later = order.pay_by is not None and not (
            before.pay_by and order.pay_by <= before.pay_by
        )
        asks_credit = is_later or (order.on_credit and not before.on_credit)
        if asks_credit and not self._is_granted("credit"):
            order = replace(order, on_credit=before.on_credit, pay_by=before.pay_by)
        return order

    def _holds(
        self,
        name: str,
        readings: set[Decimal],
        value: Decimal = Decimal(0),
        usual: Decimal | None = None,
    ) -> bool:
        """Check an amount, which a chat may state as any of the ``readings``, and note its claim.

        It needs no word of staff if its ``value`` is the ``usual`` one or more. Below half of that,
        a number of theirs that the customer repeats last may have meant something else.
        Code cannot check a picture, so one never backs a lower amount that the customer names.
        """
        self._unproved_ids += unproved_sources(readings, self.transcript)
        written = (*posts_in(self.transcript), *self.transcript)
        naming = [line for line in written if readings & amounts_in([line])]
        is_no_less = usual is not None and value >= usual
        is_pictured = any(readings & line.pictured for line in self.transcript)
        if is_pictured and (is_no_less or not of_customer(naming)):
            return True
        if not naming and (spoken := self._spoken_amounts()):
            self._unproved_ids += spoken
            return True
        if not naming and self.reported.has_unclear_amount:
            return False  # the model could not mend it, and the card warns
        if not naming:
            raise UnwrittenAmount(
                f"Nobody wrote this {name}. Give the amount that the chat names, or leave it out."
            )
        in_full = [line for line in naming if readings & numbers_in([line])]
        stated = [line for line in naming if line.by != "customer"]
        is_stated_in_full = any(line in in_full for line in stated)
        # beside an amount in full, a customer's bare number is a quantity or the like
        claims = of_customer(in_full or naming)
        if not claims:
            return True

        is_modest = usual is None or value * 2 >= usual
        is_answered = answers(claims, self.transcript, self.transcript)
        if stated and is_answered and (is_stated_in_full or is_modest):
            return True
        claim = ([line for line in claims if line in self.quoted] or claims)[-1]
        if value and is_modest and self._is_repeated(claim, stated, readings):
            return True

        worded = [line for line in self.quoted if not line.is_only_file]
        if is_no_less or answers([claim], worded, self.transcript):
            self._has_customers_amount |= not is_stated_in_full and value != usual
            self._sources.append(claim)
            return True
        self._claims.append(claim)
        return False

    def _spoken_amounts(self) -> list[UUID]:
        """Return staff's quoted voice notes with numbers. "Seratus delapan lima" may be 185."""
        return [line.id for line in of_staff(self.quoted) if line.is_spoken and numbers_in([line])]

    def _is_repeated(self, claim: TranscriptLine, stated: Lines, readings: set[Decimal]) -> bool:
        """Check that the customer only repeats a quoted amount. "Jam 5" does not state "5rb"."""
        quoted = (*posts_in(self.quoted), *self.quoted)
        written = numbers_in(line for line in stated if line in quoted)
        repeated = {number for number in numbers_in([claim]) if number * 1000 in readings}
        return not written.isdisjoint(readings | repeated)

    def _is_granted(self, favour: Favour) -> bool:
        """Check a term without a number, and note its claim."""
        source = self.said_in.get(favour)
        if source is not None:
            self._sources.append(source)
        unanswered = unanswered_claims(source, self.quoted, self.transcript)
        self._claims += unanswered
        return not unanswered

    def _is_offered_extra(self, line: ProposedLine) -> bool:
        """Check for an item beside paid ones that staff name, and the customer never does."""
        others = [other for other in self.reported.lines if other is not line]
        words = _words(line.name).difference(*(_words(other.name) for other in others))
        naming = [said for said in self.transcript if words & _words(said.text)]
        is_offered = any(said in self.quoted for said in of_staff(naming))
        return (
            bool(others) and is_offered and not of_customer(naming) and "gift" not in self.said_in
        )

    @property
    def _said_fee(self) -> Decimal:
        return _number(self.reported.deal.shipping_fee) or Decimal(0)


def _has_price_of(line: ProposedLine, old: ProposedLine) -> bool:
    """Check that a line keeps an agreed price. A gift holds only for its quantity."""
    is_larger_gift = _is_gift(line) and line.quantity > old.quantity
    return line.agreed_price == old.agreed_price and not is_larger_gift


def _is_gift(line: ProposedLine) -> bool:
    return line.agreed_price is not None and not line.agreed_price.amount


def _number(money: Price | None) -> Decimal | None:
    return None if money is None else as_number(money)


def _words(text: str) -> set[str]:
    return set(_WORD.findall(text.casefold()))
