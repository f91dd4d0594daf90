"""The cache interface: expiring keys and pub/sub.

The cache never holds the only copy of anything. While the server is down, reads miss, writes and
messages are dropped, and no method raises. The platform gets slower but stays correct.
"""

from collections.abc import Mapping
from contextlib import AbstractAsyncContextManager
from datetime import timedelta
from typing import Protocol

from shared.cache.subscription import SubscriptionBuffer


class Cache(Protocol):
    """Keys with a time to live, and topics that deliver to their current subscribers."""

    async def get(self, key: str) -> bytes | None: ...

    async def set(self, key: str, value: bytes, ttl: timedelta) -> None: ...

    async def delete(self, key: str) -> None: ...

    async def entries(self, prefix: str) -> Mapping[str, bytes]:
        """Return all entries whose key starts with ``prefix``.

        The server scans every key, so use this only for admin pages.
        """
        ...

    async def publish(self, topic: str, message: bytes, *, may_wait: bool = False) -> None:
        """Publish to the current subscribers, in call order, without waiting for the server.

        With ``may_wait`` the message is batched with the next urgent one, or sent after 50 ms.
        """
        ...

    def subscribe(self, *topics: str) -> AbstractAsyncContextManager[SubscriptionBuffer]:
        """Subscribe to topics. Messages that are already in flight may be delivered too.

        Messages can be lost while the connection is down.
        """
        ...

    async def healthy(self) -> bool:
        """Check whether the server is responding."""
        ...
