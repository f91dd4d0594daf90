"""Password hashing with argon2id.

Each hash is slow and needs 64 MiB, so it runs in a thread with limited concurrency.
"""

import asyncio
from functools import cached_property

from pwdlib import PasswordHash
from pwdlib.exceptions import HashVerificationError, UnknownHashError
from pwdlib.hashers.argon2 import Argon2Hasher

_MAX_CONCURRENT_HASHES = 2


class Passwords:
    """The password hasher. Use one instance per process."""

    def __init__(self) -> None:
        self._hasher = PasswordHash([Argon2Hasher()])
        self._slots = asyncio.Semaphore(_MAX_CONCURRENT_HASHES)

    async def hash(self, password: str) -> str:
        """Hash a password. The result includes the salt and cost parameters."""
        async with self._slots:
            return await asyncio.to_thread(self._hasher.hash, password)

    async def fits(self, password: str, stored: str | None) -> bool:
        """Verify a password. A ``None`` hash never matches but takes the same time."""
        async with self._slots:
            fits = await asyncio.to_thread(self._verify, password, stored)
        return fits and stored is not None

    def _verify(self, password: str, stored: str | None) -> bool:
        try:
            return self._hasher.verify(password, stored or self._dummy_hash)
        except HashVerificationError, UnknownHashError:  # a damaged hash needs a new password
            return False

    @cached_property
    def _dummy_hash(self) -> str:
        return self._hasher.hash("nobody's")
