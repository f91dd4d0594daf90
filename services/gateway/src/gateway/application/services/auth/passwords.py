"""Passwords as argon2id. Each takes its time and 64 MiB: in a thread, and few at once."""

import asyncio
from functools import cached_property

from pwdlib import PasswordHash
from pwdlib.hashers.argon2 import Argon2Hasher

_AT_ONCE = 2


class Passwords:
    """One per process."""

    def __init__(self) -> None:
        self._hasher = PasswordHash([Argon2Hasher()])
        self._places = asyncio.Semaphore(_AT_ONCE)

    async def hash(self, password: str) -> str:
        """What is stored instead of it, with its salt and costs."""
        async with self._places:
            return await asyncio.to_thread(self._hasher.hash, password)

    async def fits(self, password: str, stored: str | None) -> bool:
        """Whether this is it. Nobody's (``None``) takes as long as anybody's and never fits."""
        async with self._places:
            fits = await asyncio.to_thread(self._verify, password, stored)
        return fits and stored is not None

    def _verify(self, password: str, stored: str | None) -> bool:
        return self._hasher.verify(password, stored or self._nobodys)

    @cached_property
    def _nobodys(self) -> str:
        return self._hasher.hash("nobody's")
