"""``ai-platform ai-tests``."""

from typing import Annotated

import typer

from ai_platform.commands.arguments import DataDirOption
from ai_platform.commands.jobs import KeyOption, UrlOption, with_client
lazy from ai_platform.jobs.client import JobsClient


def compare(
    shop: Annotated[str, typer.Argument(help="Slug or id of the shop.")],
    model: Annotated[
        list[str] | None, typer.Option(help="A model to try, repeatable; by default the shop's.")
    ] = None,
    url: UrlOption = None,
    key: KeyOption = None,
    data_dir: DataDirOption = None,
) -> None:
    """Run a shop's AI tests with each model. Exits with 1 unless all of them pass."""

    async def work(client: JobsClient) -> None:
        runs = [await client.run_ai_tests(shop, name) for name in model or (None,)]
        rows: dict[str, list[str]] = {}
        for result in (each for run in runs for each in run["results"]):
            row = rows.setdefault(result["test_id"], [" > ".join(result["messages"])])
            row.append(f"{result['verdict']} {result['outcome']['cause']}")
        header = ["test", *(run["model"] or "saved settings" for run in runs)]
        totals = ["passed", *(f"{run['passed']} of {len(run['results'])}" for run in runs)]
        for row in (header, *rows.values(), totals):
            typer.echo("  ".join(f"{repr(cell)[1:-1]:32.32}" for cell in row).rstrip())
        if not rows or any(run["passed"] < len(run["results"]) for run in runs):
            raise typer.Exit(1)

    with_client(work, url, key, data_dir)
