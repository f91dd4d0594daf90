"""``ai-platform backup``, ``daily-backups`` and ``restore``."""

import asyncio
import shutil
import sys
from collections.abc import Awaitable, Callable, Coroutine, Iterator
from contextlib import contextmanager, nullcontext
from functools import partial
from pathlib import Path
from tempfile import TemporaryFile
from typing import Annotated, Any, Literal

import typer
lazy import asyncpg
lazy from pyrage.x25519 import Identity

from ai_platform.commands.arguments import DataDirOption, interruptible, run
from ai_platform.errors import CommandFailed
lazy from ai_platform.backup import installation
lazy from ai_platform.backup.access import load_access
lazy from ai_platform.backup.archive import ArchiveReader
lazy from ai_platform.backup.bucket.check import check_bucket
lazy from ai_platform.backup.bucket.download import list_backups, open_backup
lazy from ai_platform.backup.bucket.off_server import copy_now
lazy from ai_platform.backup.bucket.vault import Vault
lazy from ai_platform.backup.create import create_backup, private_file
lazy from ai_platform.backup.folder import BackupFolder
lazy from ai_platform.backup.installation import external_owner_url, open_source
lazy from ai_platform.backup.keys import Keys, environment_keys
lazy from ai_platform.backup.media import media_store
lazy from ai_platform.backup.missing_media import list_media
lazy from ai_platform.backup.progress import Progress
lazy from ai_platform.backup.report import describe_backup, describe_restore, describe_upload
lazy from ai_platform.backup.restore import included_keys, restore_embedded, restore_external
lazy from ai_platform.backup.schedule import BackupSchedule
lazy from ai_platform.standby.guard import refuse_on_standby
lazy from ai_platform.standby.live_server import require_stopped, uploaded_access
lazy from ai_platform.standby.replacement import ReplacementWatch
lazy from ai_platform.targets import data_dir_at

_STREAM = Path("-")
_Load = Callable[["ArchiveReader"], Awaitable[str]]


def backup(
    out: Annotated[
        Path | None,
        typer.Option("--out", "-o", metavar="FILE", help="The file to write; - for stdout."),
    ] = None,
    no_keys: Annotated[
        bool, typer.Option("--no-keys", help="Leave the data directory's master key out.")
    ] = False,
    data_dir: DataDirOption = None,
    to_bucket: Annotated[
        bool, typer.Option("--to-bucket", help="Upload it, encrypted, to BACKUP_S3_BUCKET.")
    ] = False,
    check_bucket: Annotated[
        bool, typer.Option("--check-bucket", help="Only try the BACKUP_S3 settings.")
    ] = False,
) -> None:
    """Save the database and the media files into one file, while the platform keeps running.

    The master key of a data directory is included, so keep the file secret. A MASTER_KEY from the
    environment is not: keep a copy of it elsewhere. A backup in the bucket has all keys.
    """
    if check_bucket:
        if out or to_bucket:
            raise typer.BadParameter("--check-bucket takes no backup: give it alone")
        typer.echo(run(_check_bucket()))
        return
    if to_bucket == (out is not None) or (to_bucket and no_keys):
        raise typer.BadParameter("give either --out FILE, or --to-bucket without --no-keys")
    if out is None:
        typer.echo(run(guarded("backup", _upload(data_dir))))
        return
    if out == _STREAM and sys.stdout.isatty():
        raise CommandFailed("A backup is not text: redirect the output to a file")
    if out.exists() and not out.is_file():
        raise CommandFailed(f"{out} is a folder or a device: give --out the name of a file")
    if not out.parent.is_dir():
        raise CommandFailed(f"The folder {out.parent} does not exist")
    summary = run(guarded("backup", _backup(out, data_dir, with_keys=not no_keys)))
    typer.echo(summary, err=out == _STREAM)


def daily_backups(
    folder: Annotated[Path, typer.Argument(exists=True, file_okay=False, help="Where to write.")],
    keep: Annotated[
        int | None,
        typer.Option(
            min=0, help="Files to keep; 0 writes none.", show_default="7; 1 with a bucket"
        ),
    ] = None,
) -> None:
    """Back up the database of DATABASE_MIGRATION_URL and the media once a day, until stopped.

    With BACKUP_S3_BUCKET, a backup is also uploaded every 15 minutes if something changed.
    The shops' owners are alerted when a backup fails, or when this command no longer runs.
    """
    run(guarded("daily backup", _back_up_daily(folder, keep), after="No more backups are taken"))


def restore(
    file: Annotated[
        Path | None,
        typer.Argument(metavar="[FILE]", help="A file that `backup` wrote; - for stdin."),
    ] = None,
    keys: Annotated[
        Path | None,
        typer.Option(metavar="FILE", help="The old credentials.json, for a backup without keys."),
    ] = None,
    data_dir: DataDirOption = None,
    without_secrets: Annotated[
        bool,
        typer.Option("--without-secrets", help="If the master key is lost, restore all the rest."),
    ] = False,
    from_bucket: Annotated[
        bool, typer.Option("--from-bucket", help="Read BACKUP_S3_BUCKET, with RECOVERY_KEY.")
    ] = False,
    name: Annotated[
        str | None, typer.Option("--backup", metavar="NAME", help="Take this one, not the newest.")
    ] = None,
    only: Annotated[
        Literal["names", "settings", "sessions", "media"] | None,
        typer.Option(help="Print the names or the settings; write WAHA's sessions or lost media."),
    ] = None,
    rehearsal: Annotated[
        bool,
        typer.Option("--rehearsal", help="Make a copy that sends, uploads and connects nothing."),
    ] = False,
    replace: Annotated[
        bool, typer.Option("--replace", help="Go on although the old server is still running.")
    ] = False,
) -> None:
    """Restore a backup into a new data directory, or the empty database of DATABASE_MIGRATION_URL.

    The file and the master key are checked first, and a restore that fails changes nothing.
    Messages that were waiting are not sent again, and providers are asked about payments.
    While the old server runs on the same bucket, it needs --rehearsal or --replace.
    """
    if from_bucket == (file is not None) or (file and (name or only)):
        raise typer.BadParameter("give either FILE, or --from-bucket with its --backup and --only")
    if rehearsal and replace:
        raise typer.BadParameter("give either --rehearsal or --replace")
    if only == "media":
        if rehearsal:
            raise typer.BadParameter(
                "--only media changes this installation, so it is no rehearsal"
            )
        typer.echo(run(guarded("restore", _restore_missing_media(name, data_dir))))
        return
    if rehearsal and only == "sessions":
        typer.echo("A rehearsal gets no WhatsApp sessions: they would disconnect the live server.")
        return
    load = partial(
        _restore,
        named_dir=data_dir,
        keys=keys,
        without_secrets=without_secrets,
        rehearsal=rehearsal,
        replace=replace,
        # for stdin, this is the working directory
        beside=file.parent if file else None,
    )
    work = (
        _restore_file(file, load)
        if file
        else _restore_from_bucket(name, only, load, replace=replace)
    )
    typer.echo(run(guarded("restore", work)), nl=only != "settings")


def recovery_key(
    _new: Annotated[bool, typer.Option("--new", help="Generate a key; nothing is stored.")],
) -> None:
    """Print a new RECOVERY_KEY, which encrypts the backups in a bucket."""
    typer.echo(str(Identity.generate()))


async def _backup(out: Path, named_dir: Path | None, *, with_keys: bool) -> str:
    async with open_source(named_dir) as source:
        _reject_media_folder(out, source.media)
        with nullcontext(sys.stdout.buffer) if out == _STREAM else private_file(out) as file:
            made = await create_backup(source, file, Progress(), with_keys=with_keys)
    return describe_backup(made, source, "the backup" if out == _STREAM else str(out))


async def _check_bucket() -> str:
    return await check_bucket()


async def _upload(named_dir: Path | None) -> str:
    async with open_source(named_dir) as source:
        if (name := await copy_now(source)) is None:
            return "There is no shop to back up."
        _, missing = await list_media(source.owner_url, media_store(source.media))
    return describe_upload(name, missing)


async def _back_up_daily(folder: Path, keep: int | None) -> None:
    if external_owner_url(None) is None:
        raise CommandFailed("Set DATABASE_MIGRATION_URL. `up` backs up its own database by itself")
    async with open_source(None) as source:
        _reject_media_folder(folder, source.media)
        files = BackupFolder(folder, source)
        schedule = BackupSchedule(folder=files, keep=keep, say=typer.echo)
        try:
            await asyncio.gather(schedule.run(), ReplacementWatch(source, typer.echo).run())
        except asyncio.CancelledError:
            await schedule.upload_last()
            raise


async def _restore_file(file: Path, load: _Load) -> str:
    with open_archive(file) as archive:
        return await load(archive)


async def _restore_from_bucket(
    name: str | None, only: str | None, load: _Load, *, replace: bool
) -> str:
    if only == "sessions" and not replace:  # a second WAHA would disconnect the live one
        await require_stopped()
    if only == "names":
        return "\n".join(await list_backups(Vault()))
    async with open_backup(name) as stored:
        for omitted in stored.index.omitted:
            typer.echo(f"Warning: when this backup was taken, {omitted}.", err=True)
        if only:
            return stored.index.settings if only == "settings" else await stored.restore_sessions()
        async with stored.archive() as archive:
            return await load(archive)


async def _restore_missing_media(name: str | None, named_dir: Path | None) -> str:
    await refuse_on_standby(named_dir)
    async with open_backup(name) as stored, open_source(named_dir) as source:
        return await stored.restore_missing_media(source)


async def _restore(
    archive: ArchiveReader,
    named_dir: Path | None,
    keys: Path | None,
    *,
    without_secrets: bool,
    rehearsal: bool,
    replace: bool,
    beside: Path | None,
) -> str:
    own_keys = Keys.read(keys) if keys else included_keys(archive)
    if not (rehearsal or replace):
        await require_stopped(own_keys.recovery_key)
    access = load_access(filter(None, (beside, archive.manifest.backup_folder)))
    access += await uploaded_access(own_keys.recovery_key)

    progress = Progress()
    if owner_url := installation.external_owner_url(named_dir):
        if keys is not None:
            raise CommandFailed("--keys is for a new data directory: set MASTER_KEY instead")
        own_dir = installation.external_data_dir(named_dir)
        restored = await restore_external(
            archive,
            progress,
            owner_url=owner_url,
            media=installation.external_media(own_dir),
            keys=installation.key_sources(own_dir),
            without_secrets=without_secrets,
            rehearsal=rehearsal,
            access=access,
        )
        return describe_restore(restored, archive.manifest, None)
    data_dir = data_dir_at(named_dir)
    variables, env_file = environment_keys()
    sources = [variables, own_keys, env_file]
    restored = await restore_embedded(
        archive,
        progress,
        data_dir=data_dir,
        keys=sources,
        without_secrets=without_secrets,
        rehearsal=rehearsal,
        access=access,
    )
    return describe_restore(restored, archive.manifest, data_dir)


async def guarded[T](
    verb: str, work: Coroutine[Any, Any, T], *, after: str = "Nothing was changed"
) -> T:
    """Clean up on SIGTERM as on Ctrl-C, and name what the database refused."""
    try:
        return await interruptible(work, f"The {verb} was interrupted. {after}")
    except (asyncpg.PostgresError, asyncpg.InterfaceError, TimeoutError) as error:
        # only the first line: the details may quote a row
        reason = str(error).partition("\n")[0] or type(error).__name__
        raise CommandFailed(f"The {verb} failed: {reason}") from error


def _reject_media_folder(out: Path, media: Path | None) -> None:
    if out != _STREAM and media is not None and out.resolve().is_relative_to(media.resolve()):
        raise CommandFailed(f"{out} is inside the media folder, which is served: choose another")


@contextmanager
def open_archive(file: Path) -> Iterator[ArchiveReader]:
    if file == _STREAM:
        with TemporaryFile() as copy:  # it is read twice, and a pipe cannot be
            shutil.copyfileobj(sys.stdin.buffer, copy)
            yield ArchiveReader(copy, "The input", Progress())
    elif file.is_file():
        with file.open("rb") as opened:
            yield ArchiveReader(opened, str(file), Progress())
    else:
        raise CommandFailed(f"There is no file {file}")
