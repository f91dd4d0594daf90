"""Checks a reader's rows against the text, and converts their prices to money."""

import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from statistics import median_low
from typing import Final

from commerce_agent.application.ports.imports.list_reader import ProposedGroup, ProposedList
from commerce_agent.application.services.imports.reading.rows import (
    ListChoice,
    ListGroup,
    ListProgress,
    ListRow,
    ReadList,
)
from commerce_agent.domain.services.catalogue.price_warnings import PriceWarning, price_warning
from commerce_agent.domain.services.imports.cells import SOLD_OUT, BadCell, read_money, read_number
from commerce_agent.domain.services.imports.names import Name, words_in
from commerce_agent.domain.services.imports.number_format import MIN_RUPIAH_PRICE
from commerce_agent.domain.services.imports.price_lines import (
    ProposedRow,
    find_amount,
    read_price_lines,
    says_sold_out,
    split_names,
    without_notes,
)
from commerce_agent.domain.services.imports.unit_cells import takes_fractions
from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel import limits
from shared.kernel.errors import DomainError
from shared.kernel.money import Money

_NUMBER: Final = re.compile(r"(\d{1,3}(?: [05]00)+\b(?![.,]\d)|\d+(?:[.,]\d+)*)(?=( ?)([a-z%]*))")
"""A number, and the word after it, which may be a scale, a currency or a unit."""
_MAX_AMOUNT: Final = 10**10
_MAX_SPREAD: Final = 10
"""In a menu in thousands, a number this many times the usual one may be plain rupiah."""


def add_proposal(
    reading: ListProgress, proposal: ProposedList, currency: str, lines: Mapping[int, str] | None
) -> ListProgress:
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
        is_in_thousands=reading.is_in_thousands or bool(check.multiplied),
    )


def read_without_model(text: str, currency: str) -> ReadList:
    """Read a text line by line. Each row's id is the number of its line."""
    proposed = read_price_lines(text, currency)
    tiny = {row for row in proposed if _may_lack_thousands(row.price, currency)}
    thousands = 2 * len(tiny) > sum(bool(row.price) for row in proposed)
    unclear = set() if thousands else {row.line for row in tiny}
    proposed = [replace(row, price="") if row.line in unclear else row for row in proposed]

    lines = {row.line: row.text for row in proposed}
    check = _Check(ProposedList(rows=tuple(proposed), thousands=thousands), currency, lines)
    rows = {}
    for line in proposed:
        row = check.row(replace(line, weighed=takes_fractions(line.unit)))
        is_multiplied = row.price and line.line in check.multiplied
        rows[line.line] = replace(
            row,
            bare_price=line.price if is_multiplied else "",
            has_unclear_price=row.has_unclear_price or line.line in unclear,
        )
    return ReadList(rows=rows, next_id=max(rows, default=0) + 1)


def _may_lack_thousands(price: str, currency: str) -> bool:
    amount = Money(int(find_amount(price, currency) or 0), currency)
    return currency == "IDR" and price_warning(amount) is PriceWarning.TINY


def with_omissions(reading: ListProgress, text: str, currency: str) -> ListProgress:
    """Compare the model's rows with a reading line by line, and add what it has left out."""
    found = reading.found or ReadList()
    plain = read_without_model(text, currency).rows
    lines = [(number, line) for number, line in enumerate(text.splitlines(), 1) if line.strip()]
    own = {position: plain.get(number) for position, (number, _) in enumerate(lines, 1)}
    uses = Counter(row.line for row in found.rows.values())
    rows = {
        key: _completed(row, line, found, is_alone=uses[row.line] == 1)
        for key, row in found.rows.items()
        if (line := own.get(row.line))
    }
    found = replace(found, rows=found.rows | rows)

    priced = {number for number, _ in reading.used_amounts}
    lowest = min((value for _, value in reading.used_amounts if value), default=Decimal(0))
    unused = []
    for position, (_, source) in enumerate(lines, 1):
        least = lowest if position in priced else 0
        has_unused_price = any(
            value >= 1000 or (is_last and value >= least)
            for value, is_last in _amounts(source, currency)
            if (position, value) not in reading.used_amounts
        )
        line = None if position in priced else own[position]
        goods = len(split_names(source)) if says_sold_out(source) else 1
        is_about_goods = line and (line.price or has_unused_price or says_sold_out(source))
        if line and (is_about_goods or line.notes) and uses[position] < goods:
            found = found.with_new_row(replace(line, is_skipped=True))
        elif has_unused_price:
            unused.append(source.strip()[: limits.NAME])
    return replace(reading, found=found, unused_lines=tuple(unused), used_amounts=frozenset())


def _completed(row: ListRow, line: ListRow, found: ReadList, *, is_alone: bool) -> ListRow:
    """Give a model's row the heading, the notes and the name that its line has."""
    choices = (choice.name for group in row.groups for choice in found.groups[group].choices)
    name = Name(f"{row.name} {row.variant}", row.unit)
    kept = words_in(str(name), row.description, str(row.stock or ""), *row.notes, *choices)
    dropped = [note for note in line.notes if not (row.is_sold_out or words_in(note) & kept)]
    written = Name(without_notes(line.name), line.unit)
    is_shortened = is_alone and line.price and not Name(written.text).parts <= name.parts
    has_other_number = any(word.isdigit() for word in words_in(line.name) - kept)
    has_figure = row.has_unclear_price or line.has_unclear_price or line.price or has_other_number
    return replace(
        row,
        heading=line.heading or row.heading,
        notes=tuple(dict.fromkeys((*row.notes, *dropped))),
        written=written if is_shortened else None,
        has_unclear_price=row.price is None and bool(has_figure),
    )


def _split_by_options(rows: Sequence[ListRow]) -> Iterator[ListRow]:
    """Make each size a product where sizes differ in their options, which a product shares."""
    options = defaultdict(set)
    for row in rows:
        if row.groups:
            options[row.name].add(row.groups)

    for row in rows:
        name = tidy_line(f"{row.name} {row.variant}", max_length=limits.NAME)
        yield replace(row, name=name, variant="") if len(options[row.name]) > 1 else row


class _Check:
    """Checks one answer. A picture has no ``lines``, so only a person can check its prices."""

    def __init__(
        self, proposal: ProposedList, currency: str, lines: Mapping[int, str] | None
    ) -> None:
        self._currency = currency
        self._lines = lines
        self.used: set[tuple[int, Decimal]] = set()
        self.multiplied: set[int] = set()

        values = [value for row in proposal.rows if (value := self._value(row.price))]
        self._usual = median_low(values or [Decimal(1000)])
        self._is_in_thousands = proposal.thousands or self._usual < MIN_RUPIAH_PRICE

    def row(self, proposed: ProposedRow) -> ListRow:
        price_line = proposed.price_line or proposed.line
        lines = self._lines or {}
        cited = sorted({proposed.line, price_line} & lines.keys())
        source = " … ".join(lines[number] for number in cited)
        shared_words = words_in(proposed.name, proposed.variant) & words_in(source)
        is_named = self._lines is None or bool(shared_words)
        stock = self._value(proposed.stock)
        notes = proposed.notes
        is_sold_out = (
            proposed.sold_out or stock == 0 or any(n.casefold() in SOLD_OUT for n in notes)
        )
        keeps_word = is_sold_out or notes or (says_sold_out(proposed.name) and not proposed.price)
        if says_sold_out(source) and not keeps_word:  # the model may have missed it
            notes = (source,)
        price = self._price(proposed.price, price_line) if is_named else None

        return ListRow(
            name=tidy_line(proposed.name, max_length=limits.NAME),
            variant=tidy_line(proposed.variant, max_length=limits.VARIANT_NAME),
            category=tidy_line(proposed.category, max_length=limits.CATEGORY),
            description=tidy_line(proposed.description, max_length=limits.PARAGRAPH),
            price=price,
            has_unclear_price=price is None and bool(proposed.price),
            unit=tidy_line(proposed.unit, max_length=limits.UNIT_NAME),
            is_weighed=proposed.weighed and bool(proposed.unit),
            stock=stock or None,  # a 0 would start counting
            is_sold_out=is_sold_out,
            notes=tuple(tidy_line(note, max_length=limits.NAME) for note in notes),
            source=source[: limits.NAME],
            line=proposed.line,
            heading=tidy_line(proposed.category, max_length=limits.CATEGORY),
        )

    def group(self, proposed: ProposedGroup) -> ListGroup:
        choices = []
        for choice in proposed.choices:
            is_free = choice.price in ("", "0")
            price = Money(0, self._currency) if is_free else self._price(choice.price, choice.line)
            choices.append(ListChoice(tidy_line(choice.name, max_length=limits.OPTION_NAME), price))

        exactly = proposed.exactly or 0
        return ListGroup(
            name=tidy_line(proposed.name, max_length=limits.OPTION_NAME),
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
            if value not in dict(_amounts(self._lines.get(line, ""), self._currency)):
                return None
            self.used.add((line, value))

        has_scale = written.partition("/")[0].rstrip()[-1:].isalpha() and value >= 1000
        scale = 1 if has_scale else self._scale(value)
        if scale is None:
            return None
        if scale > 1:
            self.multiplied.add(line)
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


def _amounts(line: str, currency: str) -> Iterator[tuple[Decimal, bool]]:
    """Yield each number that can be money, unlike "250gr", and whether no word follows it."""
    text = unicodedata.normalize("NFKC", line).lower()
    text = re.sub(r"(?<![\d.,])(?:\+62|0[1-9])(?:[ -]?\d){8,11}(?![.,]?\d)", " ", text)
    for match in _NUMBER.finditer(text):
        number, space, word = match.groups()
        is_last = not any(map(str.isalpha, text[match.end(3) :]))
        try:
            yield read_number(number + word, currency, ""), is_last
        except BadCell:
            if word and not space:
                continue
            for cell in [number] if word else number.split(","):  # commas may separate cells
                with suppress(BadCell):
                    yield read_number(cell, currency, ""), is_last and not word
