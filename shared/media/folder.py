"""File storage by relative path, such as ``0192…/3fa8….jpg``, and its folder implementation."""

import asyncio
import errno
import os
import posixpath
from contextlib import suppress
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import Final, Protocol

from shared.kernel.errors import Unavailable

_BAD_NAME: Final = (errno.ENAMETOOLONG, errno.EINVAL, errno.EILSEQ)


class NoMediaFolder(Unavailable):
    code = "no_media_folder"
    message = "Files cannot be stored because MEDIA_DIR is not set."


class MediaNotWritten(Unavailable):
    code = "media_not_written"
    message = "The folder in MEDIA_DIR is not writable."


class MediaStore(Protocol):
    """Storage for immutable files: the content under a path never changes.

    It knows nothing of shops. A service wraps it in `ShopMedia`, and a test rejects direct calls.
    """

    async def put(self, path: str, data: bytes) -> None:
        """Store a file. Raises `Unavailable` if it cannot be written."""
        ...

    async def find(self, path: str) -> bytes | None:
        """Return a file's content, or ``None`` if it is missing or its path is not allowed.

        Raises:
            Unavailable: the store cannot be reached.
        """
        ...

    async def remove(self, path: str) -> None:
        """Delete a file if it exists. Raises `Unavailable` if it cannot be deleted now."""
        ...


class ListedMediaStore(MediaStore, Protocol):
    """A `MediaStore` that can be copied as a whole."""

    async def list_sizes(self, under: str = "") -> dict[str, int]:
        """Return the path and size of every file, or of those ``under`` one folder."""
        ...


class MediaFolder:
    """A `MediaStore` in a local folder, which several processes may share."""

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
        try:
            return await asyncio.to_thread(file.read_bytes)
        except FileNotFoundError:  # removed since the check
            return None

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

    async def list_sizes(self, under: str = "") -> dict[str, int]:
        folder = self._file(under)
        sizes = await asyncio.to_thread(file_sizes, folder) if folder else {}
        return {posixpath.join(under, path): size for path, size in sizes.items()}

    def _file(self, path: str) -> Path | None:
        """Return where a file belongs; ``None`` outside the folder or if the name is refused."""
        if self._folder is None:
            return None
        try:
            file = (self._folder / path).resolve()
        except ValueError, RuntimeError:  # a NUL, an unencodable character or a loop of links
            return None
        try:
            file.stat()
        except OSError as error:
            if error.errno in _BAD_NAME:
                return None
        return file if file.is_relative_to(self._folder) else None


def file_sizes(folder: Path) -> dict[str, int]:
    """Return the relative path and size of each file. Raises `OSError` if one is unreadable."""

    def fail(error: OSError) -> None:
        if not isinstance(error, FileNotFoundError):
            raise error

    sizes = {}
    for parent, folders, names in os.walk(folder, onerror=fail):
        folders[:] = [name for name in folders if name != "lost+found"]
        for path in (Path(parent, name) for name in sorted(names)):
            with suppress(FileNotFoundError):
                if path.is_file() and not path.is_symlink():
                    sizes[path.relative_to(folder).as_posix()] = path.stat().st_size
    return sizes


def _write(file: Path, data: bytes) -> None:
    """Write atomically, so that a concurrent reader never sees a partial file."""
    if file.exists():
        return
    file.parent.mkdir(parents=True, exist_ok=True)
    with NamedTemporaryFile(dir=file.parent, delete=False) as draft:
        draft.write(data)
    Path(draft.name).replace(file)
