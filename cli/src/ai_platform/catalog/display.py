"""Terminal display of an import's progress and report."""

import shlex
import sys
from collections.abc import Sequence
from types import TracebackType
from typing import Final, Self

from rich.console import Console
from rich.progress import BarColumn, Progress, SpinnerColumn, TaskProgressColumn, TextColumn
from rich.progress import TimeRemainingColumn as TimeLeft
from rich.table import Table
from rich.text import Text

from ai_platform.terminal import new_console
from commerce_agent.application.services.imports.report import FileWarning, NotRead
from commerce_agent.application.services.imports.runner import ImportReport
from commerce_agent.domain.services.imports.updates import Answer

_MAX_FAULTS_SHOWN: Final = 20
"""The maximum number of row errors printed."""
_ROWS_SHOWN: Final = 5
"""The maximum number of row numbers printed with a warning."""


class ImportProgress:
    """A progress bar, hidden if standard error is not a terminal."""

    def __init__(self) -> None:
        self._progress = Progress(
            SpinnerColumn(),
            BarColumn(bar_width=None, complete_style="green", finished_style="green"),
            TaskProgressColumn(),
            TextColumn("{task.fields[rows]:,} rows [red]{task.fields[failed]}[/]"),
            TimeLeft(),
            console=new_console(stderr=True),
            disable=not sys.stderr.isatty(),
        )
        self._task = self._progress.add_task("import", total=None, rows=0, failed="")

    def __enter__(self) -> Self:
        self._progress.start()
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        if kind is None:
            self._progress.update(self._task, total=1, completed=1)
        self._progress.stop()

    def show(self, report: ImportReport) -> None:
        """Move the bar."""
        self._progress.update(
            self._task,
            total=max(report.expected, report.rows) or None,
            completed=report.rows,
            rows=report.rows,
            failed=f"✗ {report.failed:,}" if report.failed else "",
        )


def print_report(report: ImportReport, console: Console) -> None:
    """Print the counts, how the file was read, its problems, and what can be ordered."""
    done = (
        f"{report.created:,} created, {report.updated:,} updated, "
        f"{report.unchanged:,} unchanged, {report.failed:,} left out"
    )
    console.print(done if report.applied else f"Nothing was changed. It would be: {done}")
    for label, text, style in _notes(report):
        # never wrapped, so that a column's name can be searched for in the output
        console.print(Text.assemble((f"{label}: ", style), text), soft_wrap=True)
    if report.faults:
        _print_faults(report, console)
    _print_questions(report, console)
    if ready := report.readiness:
        stopped = [
            f"{count:,} {cause.replace('_', ' ')}" for cause, count in ready.obstacles.items()
        ]
        total = f"Customers can order {ready.orderable:,} of {ready.products:,} products"
        console.print("; ".join((total, *stopped)), soft_wrap=True)


def _print_faults(report: ImportReport, console: Console) -> None:
    table = Table(box=None, pad_edge=False, header_style="dim")
    table.add_column("row", justify="right")
    table.add_column("column")
    table.add_column("what is wrong")
    for fault in report.faults[:_MAX_FAULTS_SHOWN]:
        table.add_row(str(fault.row), Text(fault.column), Text(fault.detail))
    console.print()
    console.print(table)
    if len(report.faults) > _MAX_FAULTS_SHOWN:
        console.print(f"[dim]… and more, {report.failed:,} rows in all; --json lists them[/]")


def _notes(report: ImportReport) -> list[tuple[str, str, str]]:
    read = ", ".join(
        each.column if each.column.lower() == each.field else f"{each.column} → {each.field}"
        for each in report.columns_read
    )
    notes = [
        ("Layout", "" if report.layout == "generic" else report.layout, "dim"),
        ("Sheet", ", ".join(report.sheets_read) or report.sheet or "", "dim"),
        ("Columns read", read, "dim"),
        (
            "Chosen by their cells",
            ", ".join(found.column for found in report.suggestions),
            "yellow",
        ),
        *_not_read("Columns", report.columns_not_read),
        *_not_read("Sheets", report.sheets_not_read),
        *(("Warning", _warning(each), "yellow") for each in report.warnings),
    ]
    return [note for note in notes if note[1]]


def _print_questions(report: ImportReport, console: Console) -> None:
    """Print each open question with the options that answer it, ready to be pasted."""
    for question in report.questions:
        if question.answer != Answer.OPEN:
            continue
        label = "Waits for your answer: " if question.waits else "Optional: "
        rows = ", ".join(map(str, question.rows[:_ROWS_SHOWN]))
        more = ", …" if len(question.rows) > _ROWS_SHOWN else ""
        text = f"{question.detail} (row {rows}{more})" if rows else question.detail
        console.print(Text.assemble((label, "cyan"), text), soft_wrap=True)
        for choice in question.choices or ("PRICE",):
            option = shlex.quote(f"{question.key}={choice}")
            console.print(Text(f"  --answer {option}"), soft_wrap=True)


def _not_read(label: str, parts: Sequence[NotRead]) -> list[tuple[str, str, str]]:
    names: dict[str, list[str]] = {}
    for part in parts:
        names.setdefault(part.reason, []).append(part.name)
    return [
        (f"{label} not read ({reason})", ", ".join(each), "yellow")
        for reason, each in names.items()
    ]


def _warning(warning: FileWarning) -> str:
    if not warning.count:
        return warning.detail
    rows = ", ".join(map(str, warning.rows[:_ROWS_SHOWN]))
    more = f" and {warning.count - _ROWS_SHOWN:,} more" if warning.count > _ROWS_SHOWN else ""
    return f"{warning.detail} ({'row' if warning.count == 1 else 'rows'} {rows}{more})"
