"""``ai-platform setup-link``."""

from pathlib import Path

import typer

from ai_platform.commands.arguments import DataDirOption, run


def register(cli: typer.Typer) -> None:
    cli.command("setup-link")(setup_link)


def setup_link(data_dir: DataDirOption = None) -> None:
    """Print a one-time link that creates a shop and its owner in the browser.

    It is valid for seven days and replaces any unused link.
    """
    typer.echo(run(_issue(data_dir)))


async def _issue(data_dir: Path | None) -> str:
    from ai_platform.targets import browser_url, find_target
    from gateway.application.services.setup.opening import SetupLinks
    from gateway.infrastructure.persistence.setup import SqlSetup

    target = find_target(data_dir)
    address = browser_url(target.data_dir)
    async with target.open() as database:
        return await SetupLinks(SqlSetup(database), address).issue()
