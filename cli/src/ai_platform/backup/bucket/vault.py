"""The objects of one recovery key in the backup bucket, each an age file.

A backup is ``backups/<name>/``: its archive, WAHA's sessions, and an index that is written last.
All backups share the files in ``media/``.
"""

import asyncio
import hashlib
import hmac
import os
import re
from collections.abc import AsyncIterator, Callable, Iterable, Iterator
from contextlib import asynccontextmanager, contextmanager, suppress
from typing import IO, Final, cast

import obstore
import pyrage
from obstore.exceptions import BaseError
from pydantic import BaseModel

from ai_platform.backup.access import Access
from ai_platform.backup.archive import HashingStream
from ai_platform.errors import CommandFailed
from shared.config.settings import BackupSettings
from shared.media.bucket import describe_failure, open_bucket

INDEX = "index.json.age"
ARCHIVE = "backup.zip.age"
SESSIONS = "sessions.zip.age"
_PART_PATH: Final = re.compile(r"backups/(\d{8}T\d{6}Z-[a-z]+)/[a-z.]+")
_PART_BYTES: Final = 5 << 20
"""The smallest part of an upload that S3 accepts."""


class Damaged(CommandFailed):
    def __init__(self, path: str) -> None:
        super().__init__(f"{path} in the bucket is damaged or missing")


class Index(BaseModel):
    """The contents of one backup."""

    shops: set[str]
    checksums: dict[str, str] = {}
    """The SHA-256 of `ARCHIVE` and `SESSIONS`, decrypted."""
    media: dict[str, str] = {}
    """The object of each media file."""
    keys: dict[str, str] = {}
    settings: str = ""
    omitted: list[str] = []
    """A sentence for each part that could not be read."""
    data_checksum: str | None = None
    """Of the database just before its snapshot. ``None`` in the backups of 0.4.0."""
    access: Access | None = None
    """``None`` in the backups up to 0.8.0."""


class Vault:
    """Raises `CommandFailed` if the bucket fails, and `Damaged` for an unusable object."""

    def __init__(self, stored_key: str | None = None) -> None:
        settings = BackupSettings()
        given = settings.recovery_key
        key = given.get_secret_value() if given else stored_key
        if not settings.backup_s3_bucket or not key:
            missing = "RECOVERY_KEY" if settings.backup_s3_bucket else "BACKUP_S3_BUCKET"
            raise CommandFailed(f"{missing} is not set: see docs/backup.md")
        try:
            self._identity = pyrage.x25519.Identity.from_str(key.strip().upper())
        except pyrage.IdentityError:
            raise CommandFailed(
                "RECOVERY_KEY is mistyped: one of its 74 characters is wrong or missing"
            ) from None
        self.key = str(self._identity)
        # so that installations with different keys never touch each other's objects
        self._root = self._digest("root")[:16] + "/"
        with _bucket_errors():
            self._store = open_bucket(settings, "backup_s3")

    def media_object(self, path: str) -> str:
        return f"media/{self._digest(path)}.age"

    async def sizes(self, folder: str) -> dict[str, int]:
        with _bucket_errors():
            return {
                each["path"].removeprefix(self._root): each["size"]
                async for batch in self._store.list(self._root + folder)
                for each in batch
            }

    async def names(self) -> list[str]:
        """List the complete backups, newest first."""
        parts = await self.parts()
        return sorted((name for path, name in parts.items() if path.endswith(INDEX)), reverse=True)

    async def parts(self) -> dict[str, str]:
        """Return each object of a backup, complete or not, with that backup's name."""
        found = map(_PART_PATH.fullmatch, await self.sizes("backups"))
        return {match[0]: match[1] for match in found if match}

    async def is_bucket_empty(self) -> bool:
        with _bucket_errors():
            return not (await self._store.list_with_delimiter_async())["common_prefixes"]

    async def index(self, name: str) -> Index:
        return Index.model_validate_json(await self.get(f"backups/{name}/{INDEX}"))

    async def find_index(self, name: str) -> Index | None:
        """Return a backup's index, or ``None`` if it is damaged."""
        try:
            return await self.index(name)
        except Damaged:
            return None

    async def copy(self, part: str, *, source: str, target: str) -> None:
        """Copy a part from one backup to another, inside the bucket."""
        folder = f"{self._root}backups"
        with _bucket_errors():
            await self._store.copy_async(f"{folder}/{source}/{part}", f"{folder}/{target}/{part}")

    async def put(self, path: str, data: bytes) -> None:
        encrypted = pyrage.encrypt(data, [self._identity.to_public()])
        with _bucket_errors():
            await self._store.put_async(self._root + path, encrypted, max_concurrency=1)

    async def get(self, path: str) -> bytes:
        with _bucket_errors(path):
            encrypted = await (await self._store.get_async(self._root + path)).bytes_async()
        try:
            return bytes(pyrage.decrypt(bytes(encrypted), [self._identity]))
        except pyrage.DecryptError as error:
            raise Damaged(path) from error

    async def remove(self, paths: Iterable[str]) -> None:
        with _bucket_errors():
            for path in paths:
                await self._store.delete_async(self._root + path)

    @asynccontextmanager
    async def writing(self, name: str, part: str, index: Index) -> AsyncIterator[IO[bytes]]:
        """Stream a part of a backup into the bucket, with no copy on the disk."""

        def upload(plain: IO[bytes]) -> None:
            path = f"{self._root}backups/{name}/{part}"
            with _bucket_errors():
                writer = obstore.open_writer(
                    self._store, path, buffer_size=_PART_BYTES, max_concurrency=1
                )
                pyrage.encrypt_io(plain, writer, [self._identity.to_public()])
                writer.close()

        async with _piped(upload) as pipe:
            yield cast(IO[bytes], output := HashingStream(pipe))
        index.checksums[part] = output.digest.hexdigest()

    async def read(self, name: str, part: str, index: Index, output: IO[bytes]) -> None:
        """Decrypt a part of a backup into ``output``, and compare its checksum."""
        path = f"backups/{name}/{part}"
        hashing = HashingStream(output)

        def decrypt(encrypted: IO[bytes]) -> None:
            with suppress(pyrage.DecryptError, OSError):  # the checksum will differ
                pyrage.decrypt_io(encrypted, hashing, [self._identity])

        async with _piped(decrypt) as pipe:
            with _bucket_errors(path):
                size = (await self._store.head_async(self._root + path))["size"]
            for start in range(0, size, _PART_BYTES):
                with _bucket_errors(path):
                    chunk = await self._store.get_range_async(
                        self._root + path, start=start, end=min(size, start + _PART_BYTES)
                    )
                pipe.write(chunk)
        if hashing.error:
            raise hashing.error
        if hashing.digest.hexdigest() != index.checksums[part]:
            raise Damaged(path)

    async def verify(self, name: str, part: str, index: Index) -> None:
        with open(os.devnull, "wb") as nowhere:  # noqa: ASYNC230
            await self.read(name, part, index, nowhere)

    def _digest(self, text: str) -> str:
        return hmac.new(self.key.encode(), os.fsencode(text), hashlib.sha256).hexdigest()


@asynccontextmanager
async def _piped(consume: Callable[[IO[bytes]], None]) -> AsyncIterator[IO[bytes]]:
    """Yield a pipe that ``consume`` reads in a thread, since pyrage only pulls its input."""
    read_end, write_end = os.pipe()

    def run() -> None:
        with open(read_end, "rb") as reader:
            consume(reader)

    consumed = asyncio.get_running_loop().run_in_executor(None, run)
    try:
        with suppress(BrokenPipeError), open(write_end, "wb") as writer:  # noqa: ASYNC230
            yield writer
    finally:
        await consumed


@contextmanager
def _bucket_errors(path: str | None = None) -> Iterator[None]:
    """The library's messages are dropped, because they may quote the access key."""
    try:
        yield
    except (BaseError, OSError, pyrage.EncryptError) as error:
        if path and isinstance(error, FileNotFoundError) and "NoSuchBucket" not in str(error):
            raise Damaged(path) from error
        raise CommandFailed(describe_failure(error, "BACKUP_S3")) from error
