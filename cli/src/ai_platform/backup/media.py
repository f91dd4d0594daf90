"""Copying the media folder into a backup and back."""

import asyncio
import hashlib
import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import IO

from ai_platform.backup.archive import CHUNK_BYTES, MEDIA, ArchiveReader, ArchiveWriter
from ai_platform.backup.progress import Progress
from ai_platform.errors import CommandFailed


def list_files(folder: Path) -> dict[Path, int]:
    """Return the files below a folder with their sizes. Raises `OSError` if one is unreadable."""

    def fail(error: OSError) -> None:
        if not isinstance(error, FileNotFoundError):
            raise error

    sizes = {}
    for parent, folders, names in os.walk(folder, onerror=fail):
        folders[:] = [name for name in folders if name != "lost+found"]
        for path in (Path(parent, name) for name in sorted(names)):
            with suppress(FileNotFoundError):
                if path.is_file() and not path.is_symlink():
                    sizes[path] = path.stat().st_size
    return sizes


async def save_media(
    files: dict[Path, int], folder: Path, archive: ArchiveWriter, progress: Progress
) -> int:
    """Add the files to the archive and count them. One that was deleted meanwhile is left out."""
    saved = 0
    with progress.step("Media", total=sum(files.values())) as advance:
        for path in files:
            name = MEDIA + path.relative_to(folder).as_posix()
            saved += _save_file(path, name, archive, advance)
            await asyncio.sleep(0)  # the supervisor takes backups in its own event loop
    return saved


@contextmanager
def restored_media(archive: ArchiveReader, folder: Path, progress: Progress) -> Iterator[None]:
    """Unpack the media, and remove what was unpacked if the block fails.

    A stored file never changes, so one that is already there is kept: the media folder may have
    outlived the database.

    Raises:
        CommandFailed: a file is already there with other content.
    """
    members = {folder / path: f"{MEDIA}{path}" for path in archive.media_paths()}
    with ExitStack() as undo:
        with progress.step("Media", total=sum(map(archive.size, members.values()))) as advance:
            for path, name in members.items():
                with archive.open(name) as source:
                    if path.exists():
                        _require_same(source, path)
                    else:
                        _unpack(source, path, undo)
                advance(archive.size(name))
        yield
        undo.pop_all()


def _save_file(
    path: Path, name: str, archive: ArchiveWriter, advance: Callable[[int], None]
) -> bool:
    try:
        source = path.open("rb")
    except FileNotFoundError:
        return False
    with source, archive.open(name, compress=False) as member:  # images are compressed already
        shutil.copyfileobj(source, member, CHUNK_BYTES)
        advance(source.tell())
    return True


def _unpack(source: IO[bytes], path: Path, undo: ExitStack) -> None:
    for parent in reversed(path.parents):
        if not parent.exists():
            parent.mkdir()
            undo.callback(parent.rmdir)
    # under another name first: a restore that is killed must leave no short file to be kept
    partial = path.with_name(f"{path.name}.partial")
    undo.callback(partial.unlink, missing_ok=True)
    with partial.open("wb") as file:
        shutil.copyfileobj(source, file, CHUNK_BYTES)
    partial.replace(path)
    undo.callback(path.unlink)


def _require_same(source: IO[bytes], path: Path) -> None:
    if hashlib.sha256(source.read()).digest() != hashlib.sha256(path.read_bytes()).digest():
        raise CommandFailed(
            f"The media folder is not empty: {path} differs from the file in the backup. Nothing "
            "was changed. Restore into an empty MEDIA_DIR"
        )
