"""``jobs batch``: from the input file to the output file and the summary."""

from contextlib import ExitStack
from pathlib import Path

import typer

from ai_platform.errors import CommandFailed
from ai_platform.jobs.batch import BatchCounts, read_lines, run_batch
from ai_platform.jobs.client import JobsClient, Json
from ai_platform.jobs.display import BatchProgress, describe_batch, describe_first_failure
from ai_platform.jobs.journal import BatchFiles, first_object, is_released_run, journal_of
lazy from ai_platform.jobs.csv_input import Sheet, lines_of, read_sheet
lazy from ai_platform.jobs.csv_output import sheet_of, write_results

_TABLE_SUFFIXES = (".csv", ".tsv", ".xlsx")
_WORKBOOK_STARTS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")
"""The first bytes of .xlsx and .ods files, and of .xls files."""


class FileRun:
    """One input file and its output. The CSV modules load slowly, so only CSV imports them."""

    def __init__(self, source: Path, out: Path, prompt: str | None, defaults: Json) -> None:
        """Read the input. Raises `CommandFailed`."""
        # reading a pipe would empty it
        if source.is_file() and source.read_bytes().startswith(_WORKBOOK_STARTS):
            raise CommandFailed(f"{source} is a workbook; save it as CSV UTF-8")
        self._source = source
        self._out = out
        self._defaults = defaults
        self._sheet: Sheet | None = None
        self._options = defaults | {"prompt": prompt}
        # Releases to 0.7.0 read and wrote JSONL under any name.
        is_csv = source.suffix.lower() in (".csv", ".tsv")
        if is_csv and not is_released_run(out) and first_object(source) is None:
            self._sheet = read_sheet(source, prompt)
            self._lines = lines_of(self._sheet, prompt, has_template="template_name" in defaults)
        elif prompt is not None:
            raise typer.BadParameter("--prompt needs a CSV file, not JSONL")
        else:
            self._lines = read_lines(source)

        writes_table = out.suffix.lower() in _TABLE_SUFFIXES and not journal_of(out).exists()
        self._table = out if writes_table else None
        self._results = out.with_name(out.name + ".jsonl") if writes_table else out

    async def run(self, client: JobsClient, *, at_once: int | None, retry_failed: bool) -> None:
        """Run or resume the batch. Exit with 1 unless all jobs complete."""
        with ExitStack() as files:
            ledger = BatchFiles.open(
                self._source,
                self._results,
                files,
                retry_failed=retry_failed,
                options=self._options,
                table=self._table,
            )
            try:
                counts = await self._run_with_progress(client, ledger, at_once)
            finally:
                if self._table is not None:
                    await self._write_table(ledger)

        if failure := describe_first_failure(ledger.ended.values()):
            typer.echo(failure, err=True)
        await _print_cost(client, ledger.batch_id)
        summary = f"{counts.completed} completed, {counts.failed} failed; results: {self._out}"
        typer.echo(summary, err=True)
        if counts.failed:
            raise typer.Exit(1)

    async def _run_with_progress(
        self, client: JobsClient, ledger: BatchFiles, at_once: int | None
    ) -> BatchCounts:
        printed_id = None

        def show(counts: BatchCounts) -> None:
            nonlocal printed_id
            if ledger.batch_id not in (None, printed_id):
                printed_id = ledger.batch_id
                progress.print(f"batch {printed_id}")
            progress.show(counts)

        with BatchProgress(len(self._lines), begun=len(ledger.ended)) as progress:
            return await run_batch(
                client, self._lines, ledger, at_once=at_once, defaults=self._defaults, show=show
            )

    async def _write_table(self, ledger: BatchFiles) -> None:
        sheet = self._sheet or sheet_of(self._lines)
        response_format = self._defaults.get("response_format")
        schema = response_format["json_schema"]["schema"] if response_format else None
        await write_results(self._out, sheet, ledger.ended, schema)


async def _print_cost(client: JobsClient, batch_id: str | None) -> None:
    if batch_id is None:
        return
    try:
        typer.echo(describe_batch(await client.batch(batch_id)), err=True)
    except CommandFailed as error:  # the results are complete without it
        typer.echo(f"The batch's cost is unknown. {error}", err=True)
