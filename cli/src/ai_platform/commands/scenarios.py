"""``ai-platform scenarios``."""

import json
from datetime import timedelta
from functools import partial
from pathlib import Path
from typing import Annotated, Final, NamedTuple

import typer

from ai_platform.commands.arguments import DataDirOption, interruptible, run
from ai_platform.errors import CommandFailed
lazy from ai_platform.embedded.environment import DATABASE
lazy from ai_platform.embedded.prepare import prepare_database
lazy from ai_platform.scenarios.environment import ScenarioEnvironment, open_environment
lazy from ai_platform.scenarios.exam.candidate import Candidate
lazy from ai_platform.scenarios.exam.cases import load_cases
lazy from ai_platform.scenarios.exam.endings import Ending
lazy from ai_platform.scenarios.exam.report import ExamReport
lazy from ai_platform.scenarios.exam.run import run_cases
lazy from ai_platform.scenarios.models import built_in_models, find_model, model_at
lazy from ai_platform.scenarios.report import Report
lazy from ai_platform.scenarios.run import (
    database_settings,
    open_scratch_environment,
    run_scenario,
    scratch_server,
)
lazy from ai_platform.scenarios.scenario import read_folder
lazy from ai_platform.terminal import new_console
lazy from llm_worker.domain.entities.llm_config import LLMConfig
lazy from shared.config.settings import ObservabilitySettings
lazy from shared.observability import logging

_SCENARIOS: Final = Path("tests/scenarios")
_MAX_AT_ONCE: Final = 8
"""The temporary server has connections for this many cases."""
_HARMFUL_STATUS: Final = 3

commands = typer.Typer(no_args_is_help=True, help="Test a model with scripted conversations.")


@commands.command("run")
def play(
    folder: Annotated[
        Path, typer.Argument(help="A folder of scenarios, or one file.")
    ] = _SCENARIOS,
    config: Annotated[
        str,
        typer.Option(
            "--model", "--config", help="A built-in model, or one that a shop has set up."
        ),
    ] = "offline",
    repeat: Annotated[int, typer.Option(min=1, help="Runs per scenario.")] = 1,
    only: Annotated[
        str, typer.Option(help="Only scenarios with this in their title or file name.")
    ] = "",
    verbose: Annotated[
        bool, typer.Option("--verbose", "-v", help="Show every conversation, not only failed ones.")
    ] = False,
    shop: Annotated[str, typer.Option(help="The shop whose model it is.")] = "",
    base_url: Annotated[
        str,
        typer.Option(
            help="An OpenAI-compatible server that has the model. Its key is read from "
            "SCENARIOS_API_KEY."
        ),
    ] = "",
    data_dir: DataDirOption = None,
    exam: Annotated[
        bool, typer.Option("--exam", help="Play the built-in exam instead of a folder.")
    ] = False,
    timeout: Annotated[
        int | None,
        typer.Option(
            min=1,
            max=86400,
            help="Seconds for one model call, for a slow model. A turn gets three times as long.",
        ),
    ] = None,
    at_once: Annotated[
        int, typer.Option(min=1, max=_MAX_AT_ONCE, help="Cases of the exam to play at once.")
    ] = 1,
    json_file: Annotated[
        Path | None,
        typer.Option("--json", dir_okay=False, help="Also write the exam's result to this file."),
    ] = None,
) -> None:
    """Run the scenarios in a folder on a temporary database, and print pass^k and the cost.

    Exits with 0 if all pass, otherwise with 1. The format is described in
    docs/development/scenarios.md.

    With --exam, grade a model on built-in selling chats and readings. That exits with 0 if no
    ending is harmful, with 3 if one is, and with 1 if the exam could not be finished.
    """
    call_timeout = timedelta(seconds=timeout) if timeout else None
    chosen = _Model(config, shop, base_url, data_dir, call_timeout)
    if exam:
        if folder != _SCENARIOS:
            raise CommandFailed("The exam has its own cases. Leave out the folder, or --exam.")
        work = _examine(chosen, repeat, only, at_once, json_file, verbose=verbose)
        raise typer.Exit(run(interruptible(work, "The exam was stopped.")))
    if at_once > 1:
        raise CommandFailed("--at-once works only with --exam.")
    if json_file:
        raise CommandFailed("--json works only with --exam.")
    if not run(_play(folder, chosen, repeat, only, verbose=verbose)):
        raise typer.Exit(1)


class _Model(NamedTuple):
    name: str
    shop: str
    base_url: str
    data_dir: Path | None
    call_timeout: timedelta | None

    async def find(self, environment: ScenarioEnvironment) -> LLMConfig | None:
        """Return its configuration, or ``None`` if it is built in."""
        if self.base_url:
            return model_at(self.base_url, self.name)
        return await find_model(environment, self.name, shop=self.shop, data_dir=self.data_dir)


def _log_only_errors() -> None:
    logging.configure("scenarios", ObservabilitySettings(log_level="ERROR"))


async def _examine(
    chosen: _Model, repeat: int, only: str, at_once: int, json_file: Path | None, *, verbose: bool
) -> int:
    """Run the exam and return the exit status."""
    _log_only_errors()
    cases = [each for each in load_cases().items() if only.lower() in each[0].lower()] * repeat
    if not cases:
        raise CommandFailed(f"No case is called {only}. Try english, indonesian or readings.")
    console = new_console(highlight=False, soft_wrap=True)
    report = ExamReport(console, len(cases), verbose)
    _write_json(json_file, report.as_json())  # a wrong path fails before any money is spent
    with scratch_server() as postgres:
        await prepare_database(postgres)
        async with open_environment(database_settings(postgres, DATABASE)) as stage:
            config = await chosen.find(stage) or (await built_in_models(stage))[chosen.name]
        notice = (
            "This spends money if the model has a price: a case takes about 5 calls."
            if config.provider.is_remote
            else "The offline model is free, and reads no chats. Choose another with --model."
        )
        console.print(f"{len(cases)} cases for {config.model}. {notice}", markup=False)
        console.print("Ctrl-C stops, and prints the result so far.")
        candidate = await Candidate.tested(config, chosen.call_timeout)
        if candidate.passes_doubts is False:
            console.print("It failed the test for checking models, so it is trusted with less.")
        try:
            await run_cases(postgres, cases, candidate, report, at_once=at_once)
        finally:
            report.end()
            _write_json(json_file, report.as_json())
    return _HARMFUL_STATUS if report.harmful else int(report.count(Ending.CRASHED) > 0)


def _write_json(file: Path | None, result: object) -> None:
    if file is None:
        return
    try:
        file.write_text(json.dumps(result, indent=2) + "\n")
    except OSError as error:
        raise CommandFailed(f"{file} cannot be written: {error.strerror}") from error


async def _play(folder: Path, chosen: _Model, repeat: int, only: str, *, verbose: bool) -> bool:
    _log_only_errors()
    scenarios = [each for each in read_folder(folder) if only.lower() in each.label.lower()]
    if not scenarios:
        raise CommandFailed(f"No scenario in {folder} is called {only}")
    report = Report(new_console(highlight=False, soft_wrap=True), repeat, verbose)
    async with open_scratch_environment(chosen.call_timeout) as environment:
        model = await chosen.find(environment)
        play = partial(
            run_scenario, environment, config=model.name if model else chosen.name, model=model
        )
        for number, each in enumerate(scenarios):
            slugs = [f"scenario-{number}-{time}" for time in range(repeat)]
            report.add([await play(each, slug=s) for s in slugs])
    report.end()
    return not report.failed
