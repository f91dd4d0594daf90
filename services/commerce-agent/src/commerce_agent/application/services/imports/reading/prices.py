"""Checks a model's rows against the text, and converts their prices to money."""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from statistics import median_low
from typing import Final, NamedTuple

from commerce_agent.application.ports.imports.list_reader import (
    ProposedGroup,
    ProposedList,
    ProposedRow,
)
from commerce_agent.application.services.imports.reading.rows import (
    ListChoice,
    ListGroup,
    ListRow,
    Reading,
    ReadList,
)
from commerce_agent.domain.services.imports.cells import BadCell, read_money, read_number
from commerce_agent.domain.services.imports.number_format import MIN_RUPIAH_PRICE
from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel import limits
from shared.kernel.errors import DomainError
from shared.kernel.money import Money

_NUMBER: Final = re.compile(r"(\d{1,3}(?: [05]00)+\b(?![.,]\d)|\d+(?:[.,]\d+)*)(?=( ?)([a-z%]*))")
"""A number, and the word after it, which may be a scale, a currency or a unit."""
_MAX_AMOUNT: Final = 10**10
_MAX_SPREAD: Final = 10
"""In a menu in thousands, a number this many times the usual one may be plain rupiah."""


class _Amount(NamedTuple):
    value: Decimal
    """In major units."""
    is_last: bool
    """No word follows it on its line."""


def add_proposal(
    reading: Reading, proposal: ProposedList, currency: str, lines: Mapping[int, str] | None
) -> Reading:
    """Add the rows of a text's ``lines`` or, without any, of the next picture."""
    check = _Check(proposal, currency, lines)
    found = reading.found or ReadList()
    picture = reading.pictures_read if lines is None else None

    positions = {}
    for proposed_group in proposal.groups:
        group = check.group(proposed_group)
        if group not in found.groups:
            found = found.with_group(len(found.groups), group)
        positions[proposed_group.id or proposed_group.name] = found.groups.index(group)

    rows = []
    for proposed in proposal.rows:
        groups = tuple(position for key, position in positions.items() if key in proposed.options)
        rows.append(replace(check.row(proposed), groups=groups, picture=picture))

    known = set(found.rows.values())  # screenshots overlap
    for row in _split_by_options(rows):
        if row not in known:
            found = found.with_new_row(row)

    return replace(
        reading,
        found=found,
        used_amounts=reading.used_amounts | check.used,
        is_in_thousands=reading.is_in_thousands or check.has_multiplied,
    )


def unused_lines(reading: Reading, lines: Mapping[int, str], currency: str) -> tuple[str, ...]:
    """List the lines with a number that may be a price, and that no row or option has."""
    lowest = min((value for _, value in reading.used_amounts if value), default=Decimal(0))
    lines_in_use = {number for number, _ in reading.used_amounts}

    def is_unused_price(number: int, amount: _Amount) -> bool:
        if (number, amount.value) in reading.used_amounts:
            return False
        if amount.value >= 1000:
            return True
        return amount.is_last and (number not in lines_in_use or amount.value >= lowest)

    return tuple(
        line[: limits.NAME]
        for number, line in lines.items()
        if any(is_unused_price(number, amount) for amount in _amounts(line, currency))
    )


def _split_by_options(rows: Sequence[ListRow]) -> Iterator[ListRow]:
    """Make each size a product where sizes differ in their options, which a product shares."""
    options = defaultdict(set)
    for row in rows:
        if row.groups:
            options[row.name].add(row.groups)

    for row in rows:
        name = tidy_line(f"{row.name} {row.variant}", longest=limits.NAME)
        yield replace(row, name=name, variant="") if len(options[row.name]) > 1 else row


class _Check:
    """Checks one answer. A picture has no ``lines``, so only a person can check its prices."""

    def __init__(
        self, proposal: ProposedList, currency: str, lines: Mapping[int, str] | None
    ) -> None:
        self._currency = currency
        self._lines = lines
        self.used: set[tuple[int, Decimal]] = set()
        self.has_multiplied = False

        values = [value for row in proposal.rows if (value := self._value(row.price))]
        self._usual = median_low(values or [Decimal(1000)])
        self._is_in_thousands = proposal.thousands or self._usual < MIN_RUPIAH_PRICE

    def row(self, proposed: ProposedRow) -> ListRow:
        price_line = proposed.price_line or proposed.line
        lines = self._lines or {}
        cited = sorted({proposed.line, price_line} & lines.keys())
        source = " … ".join(lines[number] for number in cited)
        shared_words = _words(f"{proposed.name} {proposed.variant}") & _words(source)
        is_named = self._lines is None or bool(shared_words)

        return ListRow(
            name=tidy_line(proposed.name, longest=limits.NAME),
            variant=tidy_line(proposed.variant, longest=limits.VARIANT_NAME),
            category=tidy_line(proposed.category, longest=limits.CATEGORY),
            description=tidy_line(proposed.description, longest=limits.PARAGRAPH),
            price=self._price(proposed.price, price_line) if is_named else None,
            unit=tidy_line(proposed.unit, longest=limits.UNIT_NAME),
            is_weighed=proposed.weighed and bool(proposed.unit),
            stock=self._value(proposed.stock),
            source=source[: limits.NAME],
        )

    def group(self, proposed: ProposedGroup) -> ListGroup:
        choices = []
        for choice in proposed.choices:
            is_free = choice.price in ("", "0")
            price = Money(0, self._currency) if is_free else self._price(choice.price, choice.line)
            choices.append(ListChoice(tidy_line(choice.name, longest=limits.OPTION_NAME), price))

        exactly = proposed.exactly or 0
        return ListGroup(
            name=tidy_line(proposed.name, longest=limits.OPTION_NAME),
            choices=tuple(choices),
            required=proposed.required or exactly > 0,
            multiple=exactly > 1 if exactly else proposed.multiple,
            exactly=exactly if exactly > 1 else None,
        )

    def _value(self, written: str) -> Decimal | None:
        """Read one amount. A range, or another currency, has no value."""
        amount = re.sub(r"^[+@ ]+|/\D*$", "", written)
        with suppress(BadCell):
            value = read_number(amount, self._currency, "")
            return value if value < _MAX_AMOUNT else None
        return None

    def _price(self, written: str, line: int) -> Money | None:
        value = self._value(written)
        if value is None:
            return None

        if self._lines is not None:
            amounts = _amounts(self._lines.get(line, ""), self._currency)
            if value not in (amount.value for amount in amounts):
                return None
            self.used.add((line, value))

        has_scale = written.partition("/")[0].rstrip()[-1:].isalpha() and value >= 1000
        scale = 1 if has_scale else self._scale(value)
        if scale is None:
            return None
        self.has_multiplied |= scale > 1
        with suppress(DomainError):
            return read_money(value * scale, self._currency)
        return None

    def _scale(self, value: Decimal) -> int | None:
        """Return 1000 for a rupiah price without its thousands, and ``None`` if that is unclear."""
        if self._currency != "IDR" or not value:
            return 1
        if value < MIN_RUPIAH_PRICE:
            return 1000 if self._is_in_thousands else None
        if not self._is_in_thousands:
            return 1

        is_like_the_others = self._usual < 1000 and value <= _MAX_SPREAD * self._usual
        if value < 1000:
            return 1000 if is_like_the_others else None
        return None if value < 10_000 and self._usual < 1000 else 1


def _amounts(line: str, currency: str) -> Iterator[_Amount]:
    """Find the numbers of a line that can be money. "250gr" and a phone number cannot."""
    text = unicodedata.normalize("NFKC", line).lower()
    text = re.sub(r"(?<![\d.,])(?:\+62|0[1-9])(?:[ -]?\d){8,11}(?![.,]?\d)", " ", text)
    for match in _NUMBER.finditer(text):
        number, space, word = match.groups()
        is_last = not any(map(str.isalpha, text[match.end(3) :]))
        try:
            yield _Amount(read_number(number + word, currency, ""), is_last)
        except BadCell:
            if word and not space:
                continue
            for cell in [number] if word else number.split(","):  # commas may separate cells
                with suppress(BadCell):
                    yield _Amount(read_number(cell, currency, ""), is_last and not word)


def _words(text: str) -> set[str]:
    return set(re.findall(r"[^\W\d_]+|\d+", unicodedata.normalize("NFKC", text).casefold()))
