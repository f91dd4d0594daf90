"""Files of the platform, by paths such as ``0192…/3fa8….jpg``, and the folder that keeps them."""

import asyncio
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import Protocol

from shared.kernel.errors import Unavailable


class NoMediaFolder(Unavailable):
    """MEDIA_DIR names no folder, so there is no place for files."""

    code = "no_media_folder"
    message = "MEDIA_DIR names no folder, so there is no place for files."


class MediaNotWritten(Unavailable):
    """The folder that MEDIA_DIR names could not be written to."""

    code = "media_not_written"
    message = "The folder that MEDIA_DIR names could not be written to."


class MediaStore(Protocol):
    """What is stored under a path never changes."""

    async def put(self, path: str, data: bytes) -> None:
        """Keep it. Raises `Unavailable` when there is no place for it."""
        ...

    async def find(self, path: str) -> bytes | None:
        """``None`` also for a path that leads elsewhere."""
        ...

    async def remove(self, path: str) -> None:
        """Nobody finds it any more; where nothing is, nothing happens. Raises `Unavailable` when
        that cannot be done now."""
        ...


class MediaFolder:
    """Keeps the promises of `MediaStore`. Processes that share the folder see the same files."""

    def __init__(self, folder: Path | None) -> None:
        self._folder = folder and folder.resolve()

    async def put(self, path: str, data: bytes) -> None:
        file = self._file(path)
        if file is None:
            raise NoMediaFolder
        try:
            await asyncio.to_thread(_write, file, data)
        except OSError as error:
            raise MediaNotWritten from error

    async def find(self, path: str) -> bytes | None:
        file = self._file(path)
        if file is None or not file.is_file():
            return None
        return await asyncio.to_thread(file.read_bytes)

    async def remove(self, path: str) -> None:
        if self._folder is None:
            raise NoMediaFolder
        file = self._file(path)
        if file is None:
            return
        try:
            await asyncio.to_thread(file.unlink, missing_ok=True)
        except OSError as error:
            raise MediaNotWritten from error

    def _file(self, path: str) -> Path | None:
        if self._folder is None or "\0" in path:
            return None
        file = (self._folder / path).resolve()
        return file if file.is_relative_to(self._folder) else None


def _write(file: Path, data: bytes) -> None:
    """Whole or not at all, for whoever reads beside it."""
    if file.exists():
        return
    file.parent.mkdir(parents=True, exist_ok=True)
    with NamedTemporaryFile(dir=file.parent, delete=False) as draft:
        draft.write(data)
    Path(draft.name).replace(file)
