"""Put a statement's lines in the bank's order, and check that its balances follow from them."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, time
from decimal import Decimal
from itertools import product
from typing import Final

from commerce_agent.application.services.imports.statements.errors import BrokenBalance
from commerce_agent.application.services.imports.statements.labels import Label
from shared.kernel.errors import Detail

_MAX_MIXED_SIGNS: Final = 10
"""Of this many lines between two balances, every choice of signs is tried."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """A line of a statement."""

    row: int
    day: date | None
    """``None`` until the bank has posted it."""
    time_of_day: time | None
    text: str
    amount: Decimal
    balance: Decimal | None
    balance_before: Decimal | None
    is_signed: bool = True
    """If false, it is not known whether the amount came in or went out."""


@dataclass(frozen=True, slots=True)
class Figure:
    """An opening balance, closing balance or total that the file states."""

    row: int
    amount: Decimal


def in_checked_order(
    lines: Sequence[Line], figures: Mapping[Label, Figure], *, slack: Decimal = Decimal(0)
) -> Sequence[Line]:
    """Return the lines oldest first. Raises `BrokenBalance`.

    A file may run either way, or list the days newest first and each day oldest first. Lines
    have no time or the same one, so only the balances tell. They also give a line the sign that
    it lacks, if every order that fits gives the same. A balance may be off by ``slack``.
    """
    orders = [lines, lines[::-1]]
    if lines and _moment(lines[0]) > _moment(lines[-1]):
        orders.reverse()
    orders += [sorted(order, key=_moment) for order in orders]
    signed = [list(_with_signs(order, figures, slack)) for order in orders]
    best = min(signed, key=lambda order: sum(1 for _ in _breaks(order, figures, slack)))
    for error in _breaks(best, figures, slack):
        raise error

    if not all(line.is_signed for line in lines):
        dated = (order for order in signed if order == sorted(order, key=_moment))
        fitting = [order for order in dated if not any(_breaks(order, figures, slack))]
        agreed = set(best).intersection(*fitting)
        best = [line if line in agreed else replace(line, is_signed=False) for line in best]
    if all(line.is_signed for line in best):
        _check_totals(best, figures, slack)
    return best


def _moment(line: Line) -> tuple[date, time]:
    return line.day or date.max, (line.time_of_day or time.min).replace(tzinfo=None)


def _with_signs(
    lines: Sequence[Line], figures: Mapping[Label, Figure], slack: Decimal
) -> Iterator[Line]:
    opening = figures.get(Label.OPENING)
    closing = figures.get(Label.CLOSING)
    start = opening.amount if opening else None
    run: list[Line] = []
    for line in lines:
        if line.balance_before is not None and not run:
            start = line.balance_before
        run.append(line)
        if line.balance is not None:
            yield from run if start is None else _adding_up(run, line.balance - start, slack)
            start = line.balance
            run = []
    if closing and start is not None:
        run = _adding_up(run, closing.amount - start, slack)
    yield from run


def _adding_up(run: list[Line], change: Decimal, slack: Decimal) -> list[Line]:
    """Sign the lines between two balances, if exactly one choice of signs explains the change."""
    unsigned = [line for line in run if not line.is_signed]
    rest = change - sum(line.amount for line in run if line.is_signed)
    choices = [tuple(sign * line.amount for line in unsigned) for sign in (1, -1)]
    if len(unsigned) <= _MAX_MIXED_SIGNS:
        choices = list(product(*((line.amount, -line.amount) for line in unsigned)))
    fitting = [choice for choice in choices if abs(sum(choice) - rest) <= slack]
    if not fitting:
        return run
    amounts = iter(fitting[0])
    is_proved = len(fitting) == 1
    return [
        line if line.is_signed else replace(line, amount=next(amounts), is_signed=is_proved)
        for line in run
    ]


def _is_among(stated: Decimal, values: Sequence[Decimal | None], slack: Decimal) -> bool:
    return any(value is not None and abs(stated - value) <= slack for value in values)


def _breaks(
    lines: Sequence[Line], figures: Mapping[Label, Figure], slack: Decimal
) -> Iterator[BrokenBalance]:
    opening = figures.get(Label.OPENING)
    running = opening.amount if opening else None
    posted = running
    for line in lines:
        if line.balance_before is not None:
            if running not in (None, line.balance_before):
                yield _unexpected(line.row, line.balance_before, running)
            running = line.balance_before
        if running is not None:
            running += line.amount
        if line.balance is not None:
            if running is not None and abs(running - line.balance) > slack:
                yield _unexpected(line.row, line.balance, running)
            running = line.balance
        if line.day:
            posted = running
    # a summary may leave out what the bank has not posted yet
    closing = figures.get(Label.CLOSING)
    if closing and running is not None and not _is_among(closing.amount, (running, posted), slack):
        yield _unexpected(closing.row, closing.amount, running)


def _check_totals(lines: Sequence[Line], figures: Mapping[Label, Figure], slack: Decimal) -> None:
    for label, sign in ((Label.TOTAL_IN, 1), (Label.TOTAL_OUT, -1)):
        stated = figures.get(label)
        counted = [line for line in lines if sign * line.amount > 0]
        total = abs(sum((line.amount for line in counted), Decimal(0)))
        posted = abs(sum((line.amount for line in counted if line.day), Decimal(0)))
        if stated and not _is_among(abs(stated.amount), (total, posted), slack * len(lines)):
            detail = Detail(
                "Row %(row)s gives a total of %(stated)s, but the lines add up to %(expected)s."
                " A line is missing or changed. Download the statement again.",
                row=stated.row,
                stated=f"{stated.amount:,.2f}",
                expected=f"{total:,.2f}",
            )
            raise BrokenBalance(detail, row=stated.row)


def _unexpected(row: int, stated: Decimal, expected: Decimal | None) -> BrokenBalance:
    detail = Detail(
        "Row %(row)s gives a balance of %(stated)s, but the lines before it lead to %(expected)s."
        " A line is missing or changed. Download the statement again.",
        row=row,
        stated=f"{stated:,.2f}",
        expected=f"{expected:,.2f}",
    )
    return BrokenBalance(detail, row=row)
