"""``ai-platform master-key``."""

from pathlib import Path

import typer

from ai_platform.commands.arguments import DataDirOption, run
from ai_platform.errors import CommandFailed
lazy from ai_platform.master_key import rewrap_keys, rotate_stored_key
lazy from ai_platform.targets import find_target

commands = typer.Typer(no_args_is_help=True, help="Rotate the master key.")
_TAKE_A_BACKUP = "\nEarlier backups still need the old key. Take a new backup now."


@commands.command("rotate")
def rotate(data_dir: DataDirOption = None) -> None:
    """Encrypt every shop's key with a new master key, while the platform keeps running.

    Under `up`, a new key is generated and saved in credentials.json. With MASTER_KEY in the
    environment, first restart the services with the new key in MASTER_KEY and the old one in
    MASTER_KEY_PREVIOUS. If this is interrupted, run it again.
    """
    typer.echo(run(_rotate(data_dir)))


async def _rotate(data_dir: Path | None) -> str:
    target = find_target(data_dir)
    has_stored_key = target.data_dir.credentials.exists()
    server = target.data_dir.running() if has_stored_key else None
    is_its_database = server and server.database_url in (None, target.database_url)
    if server and server.follows_stored_key and is_its_database:
        count, is_new = await rotate_stored_key(target)
        return (
            f"{'Rotated the master key' if is_new else 'Finished the interrupted rotation'} for "
            f"{_shops(count)}. The new key is in {target.data_dir.credentials}: replace your copy."
            + _TAKE_A_BACKUP
        )
    if target.previous_master_key is None:
        raise CommandFailed(
            "MASTER_KEY_PREVIOUS is not set. Set it to the old key and MASTER_KEY to a new one "
            "(openssl rand -base64 32), restart the services, and run this command again"
        )
    async with target.open() as database:
        count = await rewrap_keys(database, target.key_ring())
    if not count:
        return (
            "Nothing was changed: the current master key already encrypts every shop's key. If you "
            "expected a rotation, check that MASTER_KEY is the new key, or start `ai-platform up`."
        )
    return (
        f"Rotated the master key for {_shops(count)}. No shop needs MASTER_KEY_PREVIOUS any more: "
        "remove it from the services' settings." + _TAKE_A_BACKUP
    )


def _shops(count: int) -> str:
    return f"{count:,} shop{'' if count == 1 else 's'}"
