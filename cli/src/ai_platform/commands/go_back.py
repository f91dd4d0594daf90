"""``ai-platform go-back``."""

from pathlib import Path
from typing import Annotated

import typer

from ai_platform.commands.arguments import DataDirOption, run
from ai_platform.commands.backup import guarded, open_archive
lazy from ai_platform.backup.go_back import (
    describe_newer_data,
    drop_newer_data,
    require_way_back,
    restore_unchanged,
)
lazy from ai_platform.backup.installation import key_sources, open_source


def go_back(
    file: Annotated[Path, typer.Argument(help="The backup from before the upgrade; - for stdin.")],
    drops: Annotated[
        bool, typer.Option("--drop-newer-data", help="Go back, and lose all since the backup.")
    ] = False,
    never_ran: Annotated[
        bool,
        typer.Option("--never-ran", help="Go back, and keep waiting work: nothing has run since."),
    ] = False,
    data_dir: DataDirOption = None,
) -> None:
    """Undo an upgrade: replace the database with a backup, at the earlier release's schema.

    Without an option, it only counts what would be lost. Stop the services first, and start the
    earlier release afterwards. A run that fails changes nothing.
    """
    if drops and never_ran:
        raise typer.BadParameter("give either --drop-newer-data or --never-ran")
    work = _go_back(file, data_dir, drops=drops, never_ran=never_ran)
    typer.echo(run(guarded("restore", work)))


async def _go_back(file: Path, named_dir: Path | None, *, drops: bool, never_ran: bool) -> str:
    with open_archive(file) as archive:
        async with open_source(named_dir) as source:
            await require_way_back(source, archive, key_sources(source.data_dir))
            done = f"The database is back at schema {archive.manifest.revision}."
            if never_ran:
                await restore_unchanged(source, archive)
                return done
            loss = await describe_newer_data(source, archive.manifest)
            if not drops:
                return loss
            lines = [loss, done, *await drop_newer_data(source, archive)]
    return "\n".join([*lines, "What was waiting in the backup is not sent again."])
