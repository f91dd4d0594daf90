"""The cache as its users see it: a place to remember what can be forgotten.

Nothing here is ever the only copy of anything. When the server is away, reads find nothing, writes
and messages vanish, and no method raises: the platform becomes slower, never wrong.
"""

from collections.abc import Mapping
from contextlib import AbstractAsyncContextManager
from datetime import timedelta
from typing import Protocol

from shared.cache.subscription import SubscriptionBuffer


class Cache(Protocol):
    """Keys with a time to live, and topics that tell whoever listens just now."""

    async def get(self, key: str) -> bytes | None: ...

    async def set(self, key: str, value: bytes, ttl: timedelta) -> None: ...

    async def delete(self, key: str) -> None: ...

    async def entries(self, prefix: str) -> Mapping[str, bytes]:
        """Every key that begins so, with its value. For pages that people look at: a server reads
        all its keys for it."""
        ...

    async def publish(self, topic: str, message: bytes, *, may_wait: bool = False) -> None:
        """Tell the present subscribers, in the order of the calls and without waiting for a server;
        the message is lost on everybody else. One that ``may_wait`` travels with the next that may
        not, or alone after a twentieth of a second."""
        ...

    def subscribe(self, *topics: str) -> AbstractAsyncContextManager[SubscriptionBuffer]:
        """Messages of these topics from now on, with those that are still on their way. After a
        lost connection some may be missing."""
        ...

    async def healthy(self) -> bool:
        """Whether the server answers at the moment."""
        ...
