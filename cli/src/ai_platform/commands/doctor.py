"""``ai-platform doctor``."""

from typing import Annotated

import typer
lazy from rich.markup import escape

from ai_platform.commands.arguments import DataDirOption, blocking
lazy from ai_platform.doctor.checks import run_checks
lazy from ai_platform.doctor.report import State
lazy from ai_platform.targets import data_dir_at
lazy from ai_platform.terminal import new_console


@blocking
async def doctor(
    host: Annotated[str, typer.Option(help="Address that `up` would listen on.")] = "127.0.0.1",
    port: Annotated[int, typer.Option(help="Port that `up` would listen on.")] = 8000,
    data_dir: DataDirOption = None,
) -> None:
    """Check the installation and its dependencies, and suggest fixes."""
    console = new_console()
    signs = {
        State.OK: "[green]ok    [/]",
        State.NOTE: "[yellow]note  [/]",
        State.FAILED: "[red]failed[/]",
    }
    healthy = True
    async for finding in run_checks(data_dir_at(data_dir), host, port):
        healthy = healthy and finding.state is not State.FAILED
        line = f"{signs[finding.state]}  [bold]{finding.subject}[/]: {escape(finding.message)}"
        console.print(line, soft_wrap=True, highlight=False)
    if not healthy:
        raise typer.Exit(1)
