"""Turn a statement's entries into checked lines. This runs in the parser process."""

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import date, time, timedelta
from decimal import Decimal
from typing import Final

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.columns import Column
from commerce_agent.application.services.imports.header import Header
from commerce_agent.application.services.imports.layouts import STATEMENT
from commerce_agent.application.services.imports.options import ParseRequest
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.statements.amounts import (
    AmountReader,
    has_sign,
    is_amount,
    is_marked,
    is_negative,
    read_direction,
)
from commerce_agent.application.services.imports.statements.balances import (
    Figure,
    Line,
    in_checked_order,
)
from commerce_agent.application.services.imports.statements.dates import (
    is_pending,
    read_days,
    read_period,
)
from commerce_agent.application.services.imports.statements.directions import Directions, line_word
from commerce_agent.application.services.imports.statements.entries import (
    AMOUNT_FIELDS,
    Contents,
    Entries,
    Entry,
)
from commerce_agent.application.services.imports.statements.errors import (
    BadStatement,
    BrokenBalance,
    DirectionRequired,
)
from commerce_agent.application.services.imports.statements.labels import Label, Stated
from commerce_agent.domain.services.imports.cells import BadCell, Cell
from shared.kernel import limits
from shared.kernel.errors import Detail

_FIGURES: Final = (Label.OPENING, Label.CLOSING, Label.TOTAL_IN, Label.TOTAL_OUT)
_MONEY_FIELDS: Final = (*AMOUNT_FIELDS, "balance", "balance_before")
_ACCOUNT_NUMBER: Final = re.compile(
    r"\d(?:[.,]\d+)?E\+\d+|[\d*x][\d*x. -]{1,40}[\d*]", re.IGNORECASE
)
"""Also matches a number that the bank has masked, or that Excel has shortened to ``1.23E+12``."""


class StatementReader:
    """Reads one statement whole. Raises `BadStatement`, because a part of one proves nothing.

    ``default_sign`` is for the amounts that have none. If it is ``None``, the balances give the
    signs that they prove, and the other lines are in `unsigned`.
    """

    def __init__(
        self,
        contents: Contents,
        request: ParseRequest,
        warnings: Warnings,
        *,
        default_sign: int | None = 1,
    ) -> None:
        self._contents = contents
        self._request = request
        self._warnings = warnings
        self._directions = Directions(request.options.directions)
        self._default_sign = default_sign
        self._stated_figures = [
            stated
            for stated in self._contents.stated
            if stated.label in _FIGURES and is_amount(stated.value, request.currency)
        ]
        cells = [stated.value for stated in self._stated_figures]
        for entry in self._contents.entries:
            cells += [entry.cells[field] for field in _MONEY_FIELDS if field in entry.cells]
        self._amounts = AmountReader(cells, request.currency, request.options.number_format)
        periods = (read_period(str(stated.value)) for stated in self._stated(Label.PERIOD))
        self._period = next(filter(None, periods), None)
        self._check_currency()
        number = self._read_account_number()
        self._figures = self._read_figures()
        self.lines = self._checked(self._read_lines())
        self.unsigned = [line for line in self.lines if not line.is_signed]
        self.details = {"account_number": number, "complete_from": str(self._complete_from() or "")}
        self._warn_of_doubts()

    def __iter__(self) -> Iterator[SheetRow]:
        """Yield the lines that move money, oldest first."""
        for line in self.lines:
            values = {
                "date": line.day,
                "time": line.time_of_day,
                "text": line.text,
                "amount": line.amount,
                "balance": line.balance,
            }
            if line.amount:
                yield SheetRow(line.row, {k: str(v) for k, v in values.items() if v is not None})

    def _checked(self, lines: Sequence[Line]) -> Sequence[Line]:
        return in_checked_order(lines, self._figures)

    def _stated(self, label: Label) -> list[Stated]:
        return [stated for stated in self._contents.stated if stated.label is label]

    def _check_currency(self) -> None:
        for stated in self._stated(Label.CURRENCY):
            code = str(stated.value)
            if re.fullmatch("[A-Z]{3}", code) and code != self._request.currency:
                detail = Detail(
                    "This statement is in %(currency)s, but the shop's money is in %(own)s.",
                    currency=code,
                    own=self._request.currency,
                )
                raise BadStatement(detail, row=stated.row)

    def _read_account_number(self) -> str:
        labelled = [(stated.row, stated.value) for stated in self._stated(Label.ACCOUNT)]
        listed = [
            (entry.row, entry.cells.get("account_number")) for entry in self._contents.entries
        ]
        first = ""
        for row, cell in (*labelled, *listed):
            number = read_account_number(cell)
            first = first or number
            if number and number.lstrip("0") != first.lstrip("0"):
                detail = Detail(
                    "Row %(row)s is of the account %(number)s, and earlier rows are of %(first)s."
                    " Download one statement for each account.",
                    row=row,
                    number=number,
                    first=first,
                )
                raise BadStatement(detail, row=row)
        return first

    def _read_figures(self) -> dict[Label, Figure]:
        figures = {}
        for stated in self._stated_figures:
            # of several pages, the first opens the statement and the last closes it
            if stated.label is not Label.OPENING or stated.label not in figures:
                with _in_row(stated.row):
                    figures[stated.label] = Figure(stated.row, self._amounts.read(stated.value))
        return figures

    def _read_lines(self) -> list[Line]:
        entries = self._contents.entries
        written = {entry.row: entry.written_date for entry in entries if entry.written_date}
        assert self._request.today is not None
        days = read_days(list(written.values()), self._period, self._request.today)
        day_of_row = dict(zip(written, days, strict=True))
        lines = []
        for entry in entries:
            with _in_row(entry.row):
                lines.append(self._read_line(entry, day_of_row.get(entry.row)))
        return lines

    def _read_line(self, entry: Entry, day: date | None) -> Line:
        date_cell = entry.cells.get("date")
        if date_cell is None:
            raise BadCell("it has no date")
        if day is None and not is_pending(date_cell):
            raise BadCell(Detail("%(text)s is not a date", text=repr(str(date_cell)[:40])))
        # a bank that has no time for a line writes midnight
        has_time = entry.time_of_day and entry.time_of_day.replace(tzinfo=None) != time.min
        line = Line(
            row=entry.row,
            day=day,
            time_of_day=entry.time_of_day if has_time and day else None,
            text=" ".join(" ".join(entry.texts)[: limits.RAW_TEXT].split()),
            amount=self._read_amount(entry),
            balance=self._read_money(entry, "balance"),
            balance_before=self._read_money(entry, "balance_before"),
        )
        if self._has_direction(entry) or not line.amount:
            return line

        sign = self._directions.read(line_word(line.row, line.text)) or self._default_sign
        return replace(line, amount=line.amount * (sign or 1), is_signed=sign is not None)

    def _has_direction(self, entry: Entry) -> bool:
        if self._contents.has_directions or entry.cells.keys() & {"money_in", "money_out"}:
            return True
        return has_sign(entry.cells.get("amount"), self._request.currency)

    def _read_amount(self, entry: Entry) -> Decimal:
        money_in = self._read_money(entry, "money_in")
        money_out = self._read_money(entry, "money_out")
        if money_in and money_out:
            raise BadCell("it has both money in and money out")
        if money_in is not None or money_out is not None:
            return money_in or -abs(money_out or Decimal(0))

        amount = self._read_money(entry, "amount")
        if amount is None:
            raise BadCell("it has no amount")
        word = entry.cells.get("direction")
        # only the bank's own mark outweighs a minus
        if not self._contents.has_directions or (amount < 0 and read_direction(word) != 1):
            return amount
        sign = self._directions.read(word)
        if sign is None:
            raise BadCell("it does not say whether the money came in or went out")
        return sign * abs(amount)

    def _read_money(self, entry: Entry, field: str) -> Decimal | None:
        return self._amounts.read(entry.cells[field]) if field in entry.cells else None

    @property
    def _has_balances(self) -> bool:
        has_both_ends = self._figures.keys() >= {Label.OPENING, Label.CLOSING}
        return has_both_ends or any(line.balance is not None for line in self.lines)

    def _complete_from(self) -> date | None:
        """Return the day from whose start the balances prove that no line is missing."""
        first_day = min((line.day for line in self.lines if line.day), default=None)
        if first_day is None or not self._has_balances:
            return None
        if Label.OPENING not in self._figures:  # the file may start in the middle of that day
            return first_day + timedelta(days=1)
        return self._period.first if self._period else first_day

    def _warn_of_doubts(self) -> None:
        dates = [entry.written_date for entry in self._contents.entries if entry.written_date]
        if not self._period and not all(written.year for written in dates):
            self._warnings.add("year_assumed", "the dates have no year, so the latest is used")
        if self.lines and not self._has_balances:
            self._warnings.add(
                "no_balances", "the file has no balances, so a missing line would not be noticed"
            )


def read_statement(
    table: Entries, header: Header, request: ParseRequest, warnings: Warnings
) -> StatementReader:
    """Read the statement in a CSV file or a workbook. Raises `BadStatement`."""
    contents = Contents(table.entries, table.stated, "direction" in table.fields)
    directions = Directions(request.options.directions)
    has_signs = _has_signs(contents, request.currency)
    type_column = table.find_spending_column() if has_signs else table.find_type_column()
    is_clear = has_signs and type_column is None
    if directions.of_all_lines:
        type_column = None

    def read() -> StatementReader:
        if sign := directions.of_all_lines:
            with suppress(BrokenBalance):  # the balances may show that it holds for only some
                return StatementReader(contents, request, warnings, default_sign=sign)
        return StatementReader(contents, request, warnings, default_sign=1 if is_clear else None)

    try:
        reader = read()
    except BadStatement as error:
        if type_column and isinstance(error, BrokenBalance):
            raise DirectionRequired(**header.describe(), **_words_of(type_column, table)) from error
        # the cause may be a column that was misunderstood
        if header.layout is STATEMENT or request.options.columns:
            error.data |= header.describe()
        for column in table.columns:
            if column.field == "direction" and table.unknown_directions(column):
                error.data |= _words_of(column, table)
        raise
    if reader.unsigned:
        words = _words_of(type_column, table) if type_column else _words_of_lines(reader)
        raise DirectionRequired(**header.describe(), **words)

    if request.options.directions and not _are_used(directions, reader, table):
        warnings.add(
            "direction_not_used", "a direction fits no word, or not all lines, of the file"
        )
    return reader


def _are_used(directions: Directions, reader: StatementReader, table: Entries) -> bool:
    sign = directions.of_all_lines
    if sign and any(sign * line.amount < 0 for line in reader.lines):
        return False
    of_lines = (line_word(line.row, line.text) for line in reader.lines)
    return directions.explains_only((*table.type_cells(), *of_lines))


def _has_signs(contents: Contents, currency: str) -> bool:
    amounts = [entry.cells.get("amount") for entry in contents.entries]
    has_spending = any(is_negative(cell, currency) for cell in amounts)
    are_marked = all(is_marked(cell, currency) for cell in amounts)
    return contents.has_directions or has_spending or are_marked or None in amounts


def _words_of_lines(reader: StatementReader) -> dict[str, object]:
    """Ask about single lines if the balances have proved the others, and else about all at once."""
    has_proved = any(line.is_signed and line.amount for line in reader.lines)
    if not has_proved or len(reader.unsigned) > limits.DIRECTION_WORDS:
        return {}
    return {"unknown_directions": [line_word(line.row, line.text) for line in reader.unsigned]}


def _words_of(column: Column, table: Entries) -> dict[str, object]:
    return {"direction_column": column.name, "unknown_directions": table.unknown_directions(column)}


def read_account_number(cell: Cell | None) -> str:
    match = _ACCOUNT_NUMBER.search(str(cell or "")[:100])
    if match is None:
        return ""
    number = match[0].upper()
    if "E" in number:
        return number.replace(",", ".")
    return re.sub(r"[. -]", "", number).replace("X", "*")


@contextmanager
def _in_row(row: int) -> Iterator[None]:
    try:
        yield
    except BadCell as error:
        detail = Detail("Row %(row)s cannot be read: %(reason)s.", row=row, reason=error.detail)
        raise BadStatement(detail, row=row) from error
