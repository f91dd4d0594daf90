"""The backup file: a ZIP archive followed by a line with its SHA-256.

``manifest.json`` describes it, ``tables/`` holds each table in PostgreSQL's COPY text format,
``media/`` the files, and ``data-dir/`` the keys of an embedded installation, if they are included.
"""

import hashlib
import os
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path, PurePosixPath
from typing import IO, Final, cast
from uuid import UUID

from pydantic import BaseModel, ValidationError

from ai_platform.backup.progress import Progress
from ai_platform.errors import CommandFailed

FORMAT: Final = 1
CHUNK_BYTES: Final = 1 << 20
MEDIA: Final = "media/"
DATA_DIR: Final = "data-dir/"
_MANIFEST: Final = "manifest.json"
_CHECKSUM_LABEL: Final = b"\nai-platform backup sha256 "
_TRAILER_BYTES: Final = len(_CHECKSUM_LABEL) + 64 + 1


class Table(BaseModel):
    name: str
    columns: list[str]
    rows: int


class KeyCheck(BaseModel):
    """A shop's encrypted key, which only the right master key decrypts."""

    tenant_id: UUID
    wrapped_key_hex: str


class Manifest(BaseModel):
    format: int = FORMAT
    platform_version: str
    created_at: datetime
    """The moment of the database snapshot."""
    revision: str
    tables: list[Table]
    sequences: dict[str, int]
    key_check: KeyCheck | None
    """``None``: there is no shop, so nothing is encrypted."""
    pepper_fingerprint: str | None = None
    media_files: int = 0
    backup_folder: Path | None = None
    """That of the daily backups, where a later record of access may be."""

    def rows(self, table: str | None = None) -> int:
        """Count the rows of one table, or of all."""
        return sum(each.rows for each in self.tables if table in (None, each.name))


def table_member(table: str) -> str:
    return f"tables/{table}.copy"


class ArchiveWriter:
    """Writes a backup front to back, so the output may be a pipe."""

    def __init__(self, archive: zipfile.ZipFile) -> None:
        self._archive = archive

    def open(self, name: str, *, compress: bool = True) -> IO[bytes]:
        """Add a member; close it before opening the next."""
        member = zipfile.ZipInfo(name, datetime.now().astimezone().timetuple()[:6])
        member.compress_type = zipfile.ZIP_DEFLATED if compress else zipfile.ZIP_STORED
        return self._archive.open(member, "w", force_zip64=True)

    def write(self, name: str, content: bytes) -> None:
        with self.open(name) as member:
            member.write(content)

    def write_manifest(self, manifest: Manifest) -> None:
        self.write(_MANIFEST, manifest.model_dump_json(indent=1).encode())


@contextmanager
def write_archive(output: IO[bytes]) -> Iterator[ArchiveWriter]:
    """Write an archive. Only one whose block ends without an error gets its checksum."""
    hashing = HashingStream(output)
    with zipfile.ZipFile(cast(IO[bytes], hashing), "w") as archive:
        yield ArchiveWriter(archive)
    output.write(_trailer(hashing.digest.hexdigest()))
    output.flush()


class ArchiveReader:
    """A backup whose checksum has been verified."""

    keys_command = f"unzip -p FILE {DATA_DIR}credentials.json"
    """The command that prints the keys that it includes."""

    def __init__(self, file: IO[bytes], name: str, progress: Progress) -> None:
        """Raises `CommandFailed` if the file is damaged, no backup, or of a newer format."""
        _verify(file, name, progress)
        try:
            self._archive = zipfile.ZipFile(file)
            self.manifest = Manifest.model_validate_json(self._archive.read(_MANIFEST))
        except (zipfile.BadZipFile, KeyError, ValidationError) as error:
            raise CommandFailed(
                f"{name} has no manifest that this version can read. If a newer version of AI "
                "Platform wrote it, upgrade first"
            ) from error
        if self.manifest.format != FORMAT:
            raise CommandFailed(f"{name} was written by a newer AI Platform: upgrade first")

    def open(self, name: str) -> IO[bytes]:
        return self._archive.open(name)

    def find(self, name: str) -> bytes | None:
        """Read a small member; ``None`` if there is none."""
        return self._archive.read(name) if name in self._archive.namelist() else None

    def size(self, name: str) -> int:
        return self._archive.getinfo(name).file_size

    def media_paths(self) -> list[PurePosixPath]:
        """List the media files, relative to the media folder.

        Raises:
            CommandFailed: a path leads out of that folder.
        """
        paths = [PurePosixPath(name) for name in self._media_names()]
        for path in paths:
            if path.is_absolute() or ".." in path.parts or "\\" in str(path) or not path.parts:
                raise CommandFailed(f"The backup has a file outside the media folder: {path}")
        return paths

    async def read_media(self, path: str) -> bytes | None:
        """Read a media file; ``None`` if it is lost."""
        return self._archive.read(MEDIA + path)

    def _media_names(self) -> list[str]:
        return [n.removeprefix(MEDIA) for n in self._archive.namelist() if n.startswith(MEDIA)]


class HashingStream:
    """Has no ``seek``, so that `zipfile` never goes back to bytes that are already hashed."""

    def __init__(self, output: IO[bytes]) -> None:
        self._output = output
        self.digest = hashlib.sha256()
        self.error: OSError | None = None
        """The last failure to write, which a caller in another language may not pass on."""

    def write(self, data: bytes) -> int:
        self.digest.update(data)
        try:
            return self._output.write(data)
        except OSError as error:
            self.error = error
            raise

    def flush(self) -> None:
        self._output.flush()


def _trailer(checksum: str) -> bytes:
    return _CHECKSUM_LABEL + checksum.encode() + b"\n"


def _verify(file: IO[bytes], name: str, progress: Progress) -> None:
    left = file.seek(0, os.SEEK_END) - _TRAILER_BYTES
    file.seek(0)
    if file.read(2) != b"PK":
        raise CommandFailed(
            f"{name} is damaged, or is not a file that `ai-platform backup` wrote. Nothing was "
            "changed"
        )
    file.seek(0)
    digest = hashlib.sha256()
    with progress.step("Checking the file", total=left) as advance:
        while left > 0 and (chunk := file.read(min(left, CHUNK_BYTES))):
            digest.update(chunk)
            left -= len(chunk)
            advance(len(chunk))
    if file.read() != _trailer(digest.hexdigest()):
        raise CommandFailed(
            f"{name} is damaged or incomplete: its checksum does not match. Nothing was changed"
        )
