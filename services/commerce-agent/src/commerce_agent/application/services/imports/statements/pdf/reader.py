"""Read a PDF statement of any bank. Its layout is inferred, so its balances must prove it."""

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Final

from commerce_agent.application.ports.imports.sheets import SheetRow, UnreadableFile
from commerce_agent.application.services.imports.options import ParseRequest
from commerce_agent.application.services.imports.report import FileReport, Warnings
from commerce_agent.application.services.imports.statements.accounts import is_same_number
from commerce_agent.application.services.imports.statements.balances import Line, in_checked_order
from commerce_agent.application.services.imports.statements.entries import Contents
from commerce_agent.application.services.imports.statements.errors import (
    BadStatement,
    BrokenBalance,
)
from commerce_agent.application.services.imports.statements.labels import Label, Stated
from commerce_agent.application.services.imports.statements.pdf.movements import (
    Movement,
    find_movements,
)
from commerce_agent.application.services.imports.statements.pdf.rows import Row
from commerce_agent.application.services.imports.statements.pdf.summary import (
    read_summary,
    read_whole_period,
)
from commerce_agent.application.services.imports.statements.reader import (
    StatementReader,
    read_account_number,
)
from shared.kernel.errors import Detail

_HEADING_ROWS: Final = 3
"""A pocket's opening balance may stand this many rows above its number."""


@dataclass(slots=True)
class _Section:
    """The part of a file that is of one account or pocket."""

    movements: list[Movement] = field(default_factory=list)
    stated: list[Stated] = field(default_factory=list)


def parse_pdf_statement(
    rows: Sequence[Row],
    request: ParseRequest,
    warnings: Warnings,
    emit: Callable[[SheetRow], object],
) -> FileReport:
    """Pass each line to ``emit``, oldest first. Raises `UnreadableFile` and `BadStatement`."""
    movements = find_movements(rows)
    if not movements:
        raise UnreadableFile(
            "No transactions were found in this PDF. Choose the account's statement, which lists"
            " dates, amounts and balances."
        )
    taken = {row.number for movement in movements for row in movement.rows}
    around = [row for row in rows if row.number not in taken]
    sections = _split_by_account(movements, read_summary(around), rows)
    if len(sections) > 1:
        warnings.add("other_accounts", "the file has several accounts or pockets, and one is read")
    section = _choose(sections, request.account_numbers)
    section.stated += read_whole_period(around)

    statement = _PdfReader(section, rows, around, request, warnings)
    lines = list(statement)
    for line in lines:
        emit(line)
    return FileReport(
        expected=len(lines), layout="pdf", warnings=warnings.summary(), details=statement.details
    )


def _split_by_account(
    movements: list[Movement], stated: list[Stated], rows: Sequence[Row]
) -> dict[str, _Section]:
    starts = {
        _heading_start(each, stated, rows): read_account_number(each.value)
        for each in stated
        if each.label is Label.ACCOUNT
    }
    sections = {number: _Section() for number in starts.values()}
    if len(sections) < 2:
        return {"": _Section(movements, stated)}

    def section_at(row: int) -> _Section:
        start = max((start for start in starts if start <= row), default=min(starts))
        return sections[starts[start]]

    for movement in movements:
        section_at(movement.money_row.number).movements.append(movement)
    for each in stated:
        if each.row >= min(starts):  # earlier figures are of all the pockets together
            section_at(each.row).stated.append(each)
    return sections


def _heading_start(account: Stated, stated: Sequence[Stated], rows: Sequence[Row]) -> int:
    above = [each for each in stated if 0 < account.row - each.row <= _HEADING_ROWS]
    for each in reversed(above):
        if each.label is Label.CLOSING or rows[each.row - 1].page != rows[account.row - 1].page:
            break
        if each.label is Label.OPENING:
            return each.row
    return account.row


def _choose(sections: dict[str, _Section], wanted: Sequence[str]) -> _Section:
    """Choose the first section that is of a wanted account, or else the first."""
    for written, section in sections.items():
        if any(is_same_number(number, written) for number in wanted):
            return section
    return next(iter(sections.values()))


class _PdfReader(StatementReader):
    """Takes missing signs from the balances, and refuses a line that they do not cover."""

    def __init__(
        self,
        section: _Section,
        rows: Sequence[Row],
        around: Sequence[Row],
        request: ParseRequest,
        warnings: Warnings,
    ) -> None:
        self._rows = rows
        self._money = [movement.money for movement in section.movements]
        self._is_jago = any(re.search(r"\bjago\b", row.text, re.IGNORECASE) for row in around)
        entries = [movement.to_entry() for movement in section.movements]
        super().__init__(Contents(entries, _without_subtotals(section.stated)), request, warnings)

    def _checked(self, lines: Sequence[Line]) -> Sequence[Line]:
        anchors = sum(line.balance is not None for line in lines)
        anchors += len(self._figures.keys() & {Label.OPENING, Label.CLOSING})
        if lines and anchors < 2:
            raise UnreadableFile(
                "This PDF has no running balance, so its lines cannot be checked. Download the"
                " monthly statement, or a CSV or Excel file."
            )
        try:
            ordered = self._signed(lines)
        except BrokenBalance as error:
            raise self._broken_at(error.data["row"]) from error

        if unsigned := next((line for line in ordered if not line.is_signed), None):
            row = self._rows[unsigned.row - 1]
            detail = Detail(
                "Page %(page)s does not show whether “%(text)s” came in or went out. Download the"
                " monthly statement, or a CSV or Excel file.",
                page=row.page,
                text=row.text[:120],
            )
            raise BadStatement(detail, row=row.number, page=row.page)
        if ordered and ordered[-1].balance is None and Label.CLOSING not in self._figures:
            raise self._broken_at(ordered[-1].row)
        return list(self._with_balances(ordered))

    def _signed(self, lines: Sequence[Line]) -> Sequence[Line]:
        """Try the signs that the layout suggests, and then only those that are printed."""
        printed = [money.amount.sign for money in self._money]
        unmarked = 1 if -1 in printed and 1 not in printed else None
        suggested = [money.amount.sign or money.column_sign or unmarked for money in self._money]
        slack = self._slack(lines)
        with suppress(BrokenBalance):
            return in_checked_order(_given(lines, suggested), self._figures, slack=slack)
        return in_checked_order(_given(lines, printed), self._figures, slack=slack)

    def _slack(self, lines: Sequence[Line]) -> Decimal:
        """Allow Rp1 where the bank counts sen but cuts them from its lines, as Jago does."""
        counts_sen = self._is_jago or any(figure.amount % 1 for figure in self._figures.values())
        prints_sen = any(line.balance % 1 for line in lines if line.balance)
        return Decimal(self._request.currency == "IDR" and counts_sen and not prints_sen)

    def _with_balances(self, lines: Sequence[Line]) -> Iterator[Line]:
        """Add the balances that BCA leaves out, by which another file's lines are recognised."""
        opening = self._figures.get(Label.OPENING)
        running = opening.amount if opening else None
        for line in lines:
            if line.balance is not None:
                running = line.balance
            elif running is not None:
                running += line.amount
            else:
                raise self._broken_at(line.row)
            yield replace(line, balance=running)

    def _broken_at(self, number: int) -> BrokenBalance:
        row = self._rows[number - 1]
        detail = Detail(
            "The balances stop adding up on page %(page)s, at “%(text)s”. A page or line is"
            " missing, changed or misread. Download the statement again, as CSV or Excel if you"
            " can.",
            page=row.page,
            text=row.text[:120],
        )
        return BrokenBalance(detail, row=number, page=row.page)


def _given(lines: Sequence[Line], signs: Sequence[int | None]) -> list[Line]:
    return [
        replace(
            line, amount=(sign or 1) * abs(line.amount), is_signed=bool(sign) or not line.amount
        )
        for line, sign in zip(lines, signs, strict=True)
    ]


def _without_subtotals(stated: Sequence[Stated]) -> list[Stated]:
    """Drop the totals of a file that has them for each month or page."""
    totals = (Label.TOTAL_IN, Label.TOTAL_OUT)
    values = {(each.label, each.value) for each in stated if each.label in totals}
    return [each for each in stated if each.label not in totals or len(values) <= len(totals)]
