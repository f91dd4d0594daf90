"""``jobs batch``: from the input file to the output file and the summary."""

from contextlib import ExitStack
from pathlib import Path
from typing import TYPE_CHECKING

import typer

from ai_platform.errors import CommandFailed
from ai_platform.jobs.batch import BatchCounts, read_lines, run_batch
from ai_platform.jobs.client import JobsClient, Json
from ai_platform.jobs.display import BatchProgress, describe_batch, describe_first_failure
from ai_platform.jobs.journal import BatchFiles, journal_of

if TYPE_CHECKING:
    from ai_platform.jobs.csv_input import Sheet

_MAY_CHANGE_FOR_JSONL = {"config_name", "template_name"}
"""Released runs resume with other values of these, and their journals do not record them."""


class FileRun:
    """One input file and its output. The CSV modules load slowly, so only CSV imports them."""

    def __init__(self, source: Path, out: Path, prompt: str | None, defaults: Json) -> None:
        """Read the input. Raises `CommandFailed`."""
        self._source = source
        self._out = out
        self._defaults = defaults
        self._sheet: Sheet | None = None
        if source.suffix.lower() in (".csv", ".tsv"):
            from ai_platform.jobs.csv_input import lines_of, read_sheet

            self._sheet = read_sheet(source)
            self._lines = lines_of(self._sheet, prompt, has_template="template_name" in defaults)
            self._options = defaults | {"prompt": prompt}
        elif prompt is not None:
            raise typer.BadParameter("--prompt needs a .csv file")
        else:
            self._lines = read_lines(source)
            self._options = {k: v for k, v in defaults.items() if k not in _MAY_CHANGE_FOR_JSONL}

        # A journal beside a .csv is from a release that wrote JSONL under any name.
        writes_csv = out.suffix.lower() == ".csv" and not journal_of(out).exists()
        self.results = out.with_name(out.name + ".jsonl") if writes_csv else out
        """The JSONL file that gets each result at once."""
        if out.exists() and out.stat().st_size and not journal_of(self.results).exists():
            raise CommandFailed(f"{out} is there already; choose another --out")

    async def run(self, client: JobsClient, *, at_once: int | None, retry_failed: bool) -> None:
        """Run or resume the batch. Exit with 1 unless all jobs complete."""
        with ExitStack() as files:
            ledger = BatchFiles.open(
                self._source,
                self.results,
                files,
                retry_failed=retry_failed,
                options=self._options or None,
            )
            counts = await self._run_with_progress(client, ledger, at_once)

        if self.results != self._out:
            await self._write_csv(ledger)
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

    async def _write_csv(self, ledger: BatchFiles) -> None:
        from ai_platform.jobs.csv_input import Sheet
        from ai_platform.jobs.csv_output import write_results

        sheet = self._sheet or Sheet(
            ["line", "prompt"],
            {
                each.number: [str(each.number), str(each.job.get("prompt", ""))]
                for each in self._lines
            },
        )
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
