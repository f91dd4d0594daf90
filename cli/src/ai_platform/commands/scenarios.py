"""``ai-platform scenarios``."""

from pathlib import Path
from typing import Annotated

import typer

from ai_platform.commands.arguments import run

_scenarios = typer.Typer(no_args_is_help=True, help="Test a model with scripted conversations.")


def register(cli: typer.Typer) -> None:
    cli.add_typer(_scenarios, name="scenarios")


@_scenarios.command("run")
def play(
    folder: Annotated[Path, typer.Argument(help="A folder of scenarios, or one file.")],
    config: Annotated[str, typer.Option(help="The model configuration to test.")] = "offline",
    repeat: Annotated[int, typer.Option(min=1, help="Runs per scenario.")] = 1,
    only: Annotated[
        str, typer.Option(help="Only scenarios with this in their title or file name.")
    ] = "",
    verbose: Annotated[
        bool, typer.Option("--verbose", "-v", help="Show every conversation, not only failed ones.")
    ] = False,
) -> None:
    """Run the scenarios in a folder on a temporary database, and print the results.

    Exits with 0 if all pass, otherwise with 1. The format is described in
    docs/development/scenarios.md.
    """
    if not run(_play(folder, config, repeat, only, verbose=verbose)):
        raise typer.Exit(1)


async def _play(folder: Path, config: str, repeat: int, only: str, *, verbose: bool) -> bool:
    from rich.console import Console

    from ai_platform.errors import CommandFailed
    from ai_platform.scenarios.report import Report
    from ai_platform.scenarios.run import open_scratch_environment, run_scenario
    from ai_platform.scenarios.scenario import read_folder
    from shared.config.settings import ObservabilitySettings
    from shared.observability import logging

    logging.configure("scenarios", ObservabilitySettings(log_level="ERROR"))
    scenarios = [each for each in read_folder(folder) if only.lower() in each.label.lower()]
    if not scenarios:
        raise CommandFailed(f"No scenario in {folder} is called {only}")
    report = Report(Console(highlight=False, soft_wrap=True), repeat, verbose)
    async with open_scratch_environment() as environment:
        for number, each in enumerate(scenarios):
            slugs = [f"scenario-{number}-{time}" for time in range(repeat)]
            report.add(
                [await run_scenario(environment, each, config=config, slug=s) for s in slugs]
            )
    report.end()
    return not report.failed
