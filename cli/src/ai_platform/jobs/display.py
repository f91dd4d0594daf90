"""Terminal display of jobs, and of the progress of a batch."""

import json
import re
import sys
from collections.abc import Iterable, Sequence
from datetime import UTC, datetime, timedelta
from operator import itemgetter
from types import TracebackType
from typing import Self

from rich.console import Console
from rich.markup import escape
from rich.progress import (
    BarColumn,
    MofNCompleteColumn,
    Progress,
    SpinnerColumn,
    TextColumn,
    TimeElapsedColumn,
    TimeRemainingColumn,
)
from rich.status import Status
from rich.table import Table
from rich.text import Text

from ai_platform.errors import CommandFailed
from ai_platform.jobs.batch import BatchCounts
from ai_platform.jobs.client import FINAL, JobsClient, Json
from ai_platform.terminal import new_console

_COLOURS = {
    "QUEUED": "cyan",
    "PROCESSING": "blue",
    "RETRYING": "yellow",
    "COMPLETED": "green",
    "FAILED": "red",
    "CANCELLED": "bright_black",
}
_PIPE_WIDTH = 240
_MAX_MODEL_WIDTH = 20
_FIXED_WIDTH = 36 + 12 + 6 + 6 + 5 * 2
"""The width of the job table's fixed columns and padding."""
_SIGNS = {"COMPLETED": "✓", "FAILED": "✗", "CANCELLED": "∅"}
_CONTROLS = re.compile("[\0-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")
"""Characters that command a terminal or reorder its text. Tab and line feed are harmless."""
_EXCERPT_LENGTH = 120


def screen() -> Console:
    """Return the console for tables. Piped output gets a wide one, so that nothing is cut."""
    wide = None if sys.stdout.isatty() else _PIPE_WIDTH
    return new_console(width=wide, highlight=False)


def plain_table() -> Table:
    """Return a table without borders."""
    return Table(box=None, pad_edge=False, header_style="dim", padding=(0, 2, 0, 0))


def status_text(status: str) -> str:
    """Return a job status as coloured rich markup."""
    return f"[{_COLOURS.get(status, 'white')}]{_SIGNS.get(status, '·')} {status.lower()}[/]"


def ago(span: timedelta) -> str:
    """Format a duration in its largest unit: ``45 s``, ``3 min``, ``2 h``, ``5 d``."""
    seconds = max(0.0, span.total_seconds())
    for unit, size, until in (("s", 1, 90), ("min", 60, 5400), ("h", 3600, 129_600)):
        if seconds < until:
            return f"{seconds / size:.0f} {unit}"
    return f"{seconds / 86_400:.0f} d"


def jobs_table(jobs: Sequence[Json], *, width: int, now: datetime | None = None) -> Table:
    """Return a table of jobs with full ids, and results cut to the remaining ``width``."""
    now = now or datetime.now(UTC)
    model = max((len(_model_of(job)) for job in jobs), default=0)
    result_width = max(12, width - _FIXED_WIDTH - min(model, _MAX_MODEL_WIDTH))
    table = plain_table()
    table.add_column("job", no_wrap=True, min_width=36)
    table.add_column("status", no_wrap=True, min_width=12)
    table.add_column("age", justify="right", no_wrap=True, min_width=6)
    table.add_column("model", no_wrap=True, max_width=_MAX_MODEL_WIDTH)
    table.add_column("tokens", justify="right", no_wrap=True, min_width=6)
    table.add_column("result", no_wrap=True, max_width=result_width)
    for job in jobs:
        age = now - datetime.fromisoformat(job["created_at"])
        table.add_row(
            str(job["job_id"]),
            status_text(job["status"]),
            ago(age),
            escape(_model_of(job)),
            str(job["tokens"] or ""),
            escape(_one_line_result(job, now)),
        )
    return table


def _model_of(job: Json) -> str:
    """Return the model that answered, or else the one that the job names."""
    return str(job["answered_by"] or job["config_name"])


def describe_result(job: Json) -> str:
    """Summarise a finished job in one line."""
    parts = [status_text(job["status"])]
    if job["agent_type"] not in (None, "main"):
        parts.append(f"by the {job['agent_type']} agent")
    if job["answered_by"]:
        parts.append(escape(job["answered_by"]))
    if job["error"] is not None and job["status"] == "FAILED":
        parts.append(escape(_error_text(job)))
    if job["tokens"]:
        parts.append(f"{job['tokens']} tokens")
    if job["cost"]["amount"] != "0":
        parts.append(f"${job['cost']['amount']}")
    if job["finished_at"] is not None:
        elapsed = datetime.fromisoformat(job["finished_at"]) - datetime.fromisoformat(
            job["created_at"]
        )
        parts.append(f"{elapsed.total_seconds():.1f} s")
    return " [dim]·[/] ".join(parts)


def describe_batch(batch: Json) -> str:
    """Summarise a batch in one line of plain text."""
    cost = f"cost ${batch['cost']['amount']}"
    if batch["cancelled_at"] is None:
        return f"batch {batch['batch_id']} {cost}"
    stopped = batch["counts"].get("CANCELLED", 0)
    return f"batch {batch['batch_id']} is cancelled: {stopped} jobs stopped, {cost}"


def describe_first_failure(results: Iterable[Json]) -> str | None:
    """Return the error of a batch's first failed line, as plain text."""
    failures = [result for result in results if result["status"] in ("FAILED", "REFUSED")]
    if not failures:
        return None
    first = min(failures, key=itemgetter("line"))
    return f"first failure, line {first['line']}: {_error_text(first)}"


def describe_steps(job: Json, steps: Sequence[Json]) -> list[Text]:
    """Return a line for each step of a finished job, unless one good call was all."""
    if len(steps) == 1 and steps[0]["outcome"] == "ok":
        return []

    agent_width = max((len(step["agent"]) for step in steps), default=0)
    lines = []
    for step in steps:
        is_ok = step["outcome"] == "ok"
        is_result = is_ok and step is steps[-1] and job["status"] == "COMPLETED"
        facts = [(step["verdict"] or "ok") if is_ok else step["outcome"]]
        if step["model"]:
            facts += [step["model"], f"{step['milliseconds']} ms", f"${step['cost']['amount']}"]
        line = Text.assemble(
            ("✓ ", "green") if is_ok else ("✗ ", "red"),
            (f"{step['agent']:{agent_width}}  ", "bold"),
            _one_line(" · ".join(facts)),
        )
        for detail in () if is_result else filter(None, (step["error"], step["output"])):
            excerpt = Text(_one_line(detail), style="dim")
            excerpt.truncate(_EXCERPT_LENGTH, overflow="ellipsis")
            line += Text("\n" + " " * (agent_width + 4)) + excerpt
        lines.append(line)
    return lines


class JobWatchDisplay:
    """Displays a job until it ends.

    A terminal gets a spinner, the streamed text and a summary. A pipe gets only the result, and
    any tool calls as a line of JSON. The steps go to standard error in both cases.
    """

    def __init__(self, client: JobsClient, out: Console, err: Console) -> None:
        self._client = client
        self._out = out
        self._err = err
        self._written = ""

    async def until_ended(self, job_id: str) -> Json:
        """Follow the job and return its final state."""
        if not self._out.is_terminal:
            return await self._end(await self._client.ended(job_id))
        self._err.print(f"[dim]job {job_id}[/]", highlight=False)
        job: Json = {}
        with self._err.status("[dim]asking[/]") as status:
            async for name, data in self._client.events(job_id):
                if name == "status":
                    job = data
                    status.update(_progress_text(job))
                elif name == "delta":
                    self._append(status, data["text"])
                elif name == "reset":
                    self._reset(status)
        return await self._end(job)

    def _append(self, status: Status, text: str) -> None:
        status.stop()
        self._written += text
        self._print(text, end="")

    def _print(self, text: str, end: str = "\n") -> None:
        shown = _CONTROLS.sub("", text) if self._out.is_terminal else text
        self._out.print(shown, end=end, markup=False, highlight=False, soft_wrap=True)

    def _reset(self, status: Status) -> None:
        if self._written:
            self._err.print("\n[dim]…begins again…[/]")
            self._written = ""
        status.start()

    async def _end(self, job: Json) -> Json:
        result = job["result"] or ""
        if self._written and self._written.strip() == result.strip():
            self._out.print()
        elif result:
            if self._written:
                self._err.print("\n[dim]…the answer is:[/]")
            self._print(result)
        if job.get("tool_calls"):
            self._print(json.dumps({"tool_calls": job["tool_calls"]}))

        try:
            lines = describe_steps(job, await self._client.steps(job["job_id"]))
        except CommandFailed as error:  # the result is complete without them
            lines = [Text(f"The job's steps are unknown. {error}")]
        for line in lines:
            self._err.print(line, soft_wrap=True)
        if self._out.is_terminal or job["status"] != "COMPLETED":
            self._err.print(describe_result(job), highlight=False)
        return job


def _progress_text(job: Json) -> str:
    text = status_text(job["status"])
    if job["status"] == "RETRYING" and job["next_retry_at"] is not None:
        retry_at = datetime.fromisoformat(job["next_retry_at"]).astimezone()
        text += f" [dim]at {retry_at:%H:%M:%S} ({escape(_error_text(job))})[/]"
    return text if job["status"] not in FINAL else ""


def _error_text(job: Json) -> str:
    error = job["error"]
    detail = _one_line(error["detail"] or "")
    return f"{detail} ({error['code']})" if error["code"] else detail


def _one_line(text: str) -> str:
    return _CONTROLS.sub("", " ".join(text.split()))


def _one_line_result(job: Json, now: datetime) -> str:
    if job["status"] == "RETRYING" and job["next_retry_at"] is not None:
        wait = datetime.fromisoformat(job["next_retry_at"]) - now
        return f"again in {ago(wait)}: {_error_text(job)}"
    if job["status"] == "FAILED" and job["error"] is not None:
        return _error_text(job)
    return _one_line(job["result"] or "")


class BatchProgress:
    """A progress bar, hidden if standard error is not a terminal."""

    def __init__(self, total: int, *, begun: int) -> None:
        self._progress = Progress(
            SpinnerColumn(),
            BarColumn(bar_width=None, complete_style="green", finished_style="green"),
            MofNCompleteColumn(),
            TextColumn("[green]✓ {task.fields[completed_jobs]}[/] [red]{task.fields[failed]}[/]"),
            TimeElapsedColumn(),
            TextColumn("[dim]left[/]"),
            TimeRemainingColumn(),
            console=new_console(stderr=True),
            disable=not sys.stderr.isatty(),
        )
        self._task = self._progress.add_task(
            "jobs", total=total, completed=begun, completed_jobs=0, failed=""
        )
        if begun:
            self._progress.console.print(f"[dim]{begun} of {total} were done before[/]")

    def __enter__(self) -> Self:
        self._progress.start()
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self._progress.stop()

    def print(self, text: str) -> None:
        """Print a line above the bar."""
        self._progress.console.print(text, markup=False, highlight=False, soft_wrap=True)

    def show(self, tally: BatchCounts) -> None:
        """Move the bar."""
        self._progress.update(
            self._task,
            completed=tally.ended,
            completed_jobs=tally.completed,
            failed=f"✗ {tally.failed}" if tally.failed else "",
        )
