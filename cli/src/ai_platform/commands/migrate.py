"""``ai-platform migrate``."""

import os

import typer

from ai_platform.commands.arguments import DataDirOption, run
from ai_platform.errors import CommandFailed
lazy from ai_platform.backup.automatic import AutomaticBackups
lazy from ai_platform.targets import find_target
lazy from shared.persistence import migrate as migrations


def migrate(data_dir: DataDirOption = None) -> None:
    """Migrate the database (DATABASE_MIGRATION_URL, or a running `up`) to the newest schema."""
    target = find_target(data_dir)
    if target.migration_url is None:
        raise CommandFailed("DATABASE_MIGRATION_URL is not set: it names the database's owner")
    if not os.environ.get("DATABASE_URL"):  # the embedded database of a running `up`
        backups = AutomaticBackups(
            data_dir=target.data_dir, owner_url=target.migration_url, say=typer.echo
        )
        run(backups.before_migration())
    run(migrations.migrate(target.migration_url))
    typer.echo("The schema is up to date.")
