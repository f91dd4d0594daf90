"""``ai-platform go-live``."""

from pathlib import Path

import typer

from ai_platform.commands.arguments import DataDirOption, interruptible, run
lazy from ai_platform.backup.installation import open_source
lazy from ai_platform.standby import replacement


def go_live(data_dir: DataDirOption = None) -> None:
    """Make a replaced server or a rehearsal the live one. It may be running.

    It takes the backups over, which puts the other server on standby. As after a restore, what was
    waiting is not sent, and each owner reviews their shop.
    """
    interrupted = "The command was interrupted, so both servers may be on standby. Run it again"
    typer.echo(run(interruptible(_go_live(data_dir), interrupted)))


async def _go_live(named_dir: Path | None) -> str:
    async with open_source(named_dir) as source:
        return await replacement.go_live(source)
