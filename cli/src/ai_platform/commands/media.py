"""``ai-platform media``."""

import os
from pathlib import Path

import typer

from ai_platform.commands.arguments import DataDirOption, blocking
from ai_platform.errors import CommandFailed
lazy from ai_platform.backup.progress import Progress
lazy from ai_platform.standby.guard import refuse_on_standby
lazy from ai_platform.targets import data_dir_at
lazy from shared.config.settings import BucketSettings
lazy from shared.media.bucket import MediaBucket
lazy from shared.media.folder import MediaFolder

commands = typer.Typer(no_args_is_help=True, help="Manage product images and chat attachments.")


@commands.command("move")
@blocking
async def move(data_dir: DataDirOption = None) -> None:
    """Move the files of MEDIA_DIR or the data directory into the bucket of MEDIA_S3_BUCKET.

    Restart the services with the bucket's settings first; they can then keep running. A file is
    deleted only after the bucket has returned the same bytes, so the command can be run again.
    """
    configured = None if data_dir else os.environ.get("MEDIA_DIR")
    path = Path(configured) if configured else data_dir_at(data_dir).media
    if not path.is_dir():
        raise CommandFailed(f"There is no folder {path}. Set MEDIA_DIR or pass --data-dir")
    settings = BucketSettings()
    if settings.media_s3_bucket is None:
        raise CommandFailed("MEDIA_S3_BUCKET is not set: it names the bucket to move the files to")
    await refuse_on_standby(data_dir)
    folder = MediaFolder(path)
    bucket = MediaBucket(settings)
    sizes = await folder.list_sizes()
    moved = 0
    with Progress().step("Media", total=sum(sizes.values())) as advance:
        for name, size in sizes.items():
            advance(size)
            if (data := await folder.find(name)) is None:
                continue
            await bucket.put(name, data)
            if await bucket.find(name) != data:
                raise CommandFailed(f"The bucket did not store {name}. The file was not deleted")
            if await folder.find(name) is None:  # a customer's data was erased during the copy
                await bucket.remove(name)
                continue
            await folder.remove(name)
            moved += 1
    typer.echo(f"Moved {moved:,} file{'' if moved == 1 else 's'} from {path} to the bucket.")
