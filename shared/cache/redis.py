"""Cache on Redis or Valkey. While the server is down, every read is a miss."""

import asyncio
from collections import defaultdict
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import AbstractAsyncContextManager
from datetime import timedelta
from functools import partial
from time import monotonic
from typing import Any

import structlog
from redis.asyncio import BlockingConnectionPool, Redis
from redis.asyncio.client import PubSub
from redis.exceptions import RedisError

from shared.cache.port import SubscriptionBuffer
from shared.kernel.batcher import MAX_BATCH_SIZE, Batcher
from shared.kernel.waiting import sleep_until
from shared.messaging.cancellation import cancel_and_wait

log = structlog.get_logger()

_TIMEOUT = 0.5
"""Seconds allowed for one command, including the wait for a connection.

A slower cache is worse than none.
"""
_SCAN_TIMEOUT = 3.0
"""Seconds allowed for scanning all keys."""
_COOLDOWN_SECONDS = 1.0
"""Seconds to skip the server after a failure."""
_RECONNECT = 0.5
_FAILURES = (RedisError, OSError, asyncio.TimeoutError)
_PUBLISH = b"""
    local at, topic, message = 1
    while at <= #ARGV[1] do
        topic, message, at = struct.unpack('>I4c0I4c0', ARGV[1], at)
        redis.call('PUBLISH', topic, message)
    end
"""
"""Lua script that publishes many length-prefixed messages passed in one argument.

This gives one response per batch, which matters because redis-py parses responses in Python.
"""
_EVAL = b"*4\r\n$4\r\nEVAL\r\n$%d\r\n%b\r\n$1\r\n0\r\n$%d\r\n%b\r\n"
"""The EVAL command in wire format, to bypass redis-py's slow command encoding."""
_BATCH_DELAY_SECONDS = 0.05
"""Seconds that a ``may_wait`` message waits to be batched with others."""


class RedisCache:
    """A `Cache` backed by Redis.

    ``prefix`` separates installations and test runs on one server. ``always`` is a pattern with one
    ``*`` that stays subscribed, so matching topics need no subscription of their own.
    """

    def __init__(
        self,
        url: str,
        *,
        prefix: str = "aip:",
        always: str | None = None,
        now: Callable[[], float] = monotonic,
    ) -> None:
        # `_execute` applies the timeout: redis-py's timeouts cost a task and a timer per message
        pool = BlockingConnectionPool.from_url(
            url,
            max_connections=20,
            timeout=None,
            socket_timeout=None,
            socket_connect_timeout=_TIMEOUT,
        )
        # pub/sub blocks for minutes, so it gets its own connection
        self._pubsub_client = Redis.from_url(
            url, socket_timeout=None, socket_connect_timeout=_TIMEOUT
        )
        self._topics = _Topics(self._pubsub_client, self._mark_down, always and prefix + always)
        self._redis = Redis(connection_pool=pool)
        self._prefix = prefix
        self._now = now
        self._pending: list[bytes] = []
        self._urgent = asyncio.Event()
        self._flush_task: asyncio.Task[None] | None = None
        self._down_until = 0.0
        self._is_down = False

    async def get(self, key: str) -> bytes | None:
        value = await self._execute(lambda: self._redis.get(self._prefix + key), None)
        return value if isinstance(value, bytes) else None

    async def set(self, key: str, value: bytes, ttl: timedelta) -> None:
        milliseconds = max(1, int(ttl.total_seconds() * 1000))
        await self._execute(
            lambda: self._redis.set(self._prefix + key, value, px=milliseconds), None
        )

    async def delete(self, key: str) -> None:
        await self._execute(lambda: self._redis.delete(self._prefix + key), None)

    async def entries(self, prefix: str) -> Mapping[str, bytes]:
        return (
            await self._execute(lambda: self._entries(self._prefix + prefix), None, _SCAN_TIMEOUT)
            or {}
        )

    async def _entries(self, prefix: str) -> dict[str, bytes]:
        pattern = "".join(f"[{char}]" if char in "*?[" else char for char in prefix) + "*"
        keys = [key async for key in self._redis.scan_iter(match=pattern, count=1000)]
        values = await self._redis.mget(keys) if keys else []
        return {
            key.decode().removeprefix(self._prefix): value
            for key, value in zip(keys, values, strict=True)
            if isinstance(value, bytes)
        }

    async def publish(self, topic: str, message: bytes, *, may_wait: bool = False) -> None:
        if not may_wait:
            self._urgent.set()
        name = (self._prefix + topic).encode()
        self._pending += len(name).to_bytes(4), name, len(message).to_bytes(4), message
        if self._flush_task is None or self._flush_task.done():
            self._flush_task = asyncio.create_task(self._flush(), name="cache messages")

    async def _flush(self) -> None:
        """Send the buffered messages in batches, one command per batch."""
        while self._pending:
            if not self._urgent.is_set():
                await sleep_until(self._urgent, _BATCH_DELAY_SECONDS)
            self._urgent.clear()
            payload = b"".join(self._pending)
            self._pending = []
            await self._execute(partial(self._send, payload), None)

    async def _send(self, payload: bytes) -> None:
        pool = self._redis.connection_pool
        connection = await pool.get_connection()  # type: ignore[no-untyped-call] # redis-py's
        try:
            await connection.send_packed_command(
                _EVAL % (len(_PUBLISH), _PUBLISH, len(payload), payload)
            )
            await connection.read_response()
        except BaseException:  # otherwise the connection's next user would read this response
            await connection.disconnect(nowait=True)
            raise
        finally:
            await pool.release(connection)

    async def healthy(self) -> bool:
        self._down_until = 0.0
        return await self._execute(lambda: self._redis.ping(), False) is not False

    def subscribe(self, *topics: str) -> AbstractAsyncContextManager[SubscriptionBuffer]:
        return _Subscription(self._topics, [self._prefix + topic for topic in topics])

    async def aclose(self) -> None:
        if self._flush_task is not None:
            await asyncio.wait([self._flush_task], timeout=2 * _TIMEOUT)
            await cancel_and_wait([self._flush_task])
        await self._topics.aclose()
        await self._redis.aclose(close_connection_pool=True)
        await self._pubsub_client.aclose()

    async def _execute[T](
        self, command: Callable[[], Awaitable[T]], default: T | None, seconds: float = _TIMEOUT
    ) -> T | None:
        if self._now() < self._down_until:
            return default
        try:
            async with asyncio.timeout(seconds):
                result = await command()
        except _FAILURES as error:
            self._mark_down(error)
            return default
        if self._is_down:
            self._is_down = False
            log.info("cache_back")
        return result

    def _mark_down(self, error: BaseException) -> None:
        self._down_until = self._now() + _COOLDOWN_SECONDS
        if not self._is_down:
            self._is_down = True
            log.warning("cache_away", error=type(error).__name__)


class _Topics:
    """All subscriptions of this process, multiplexed over one connection.

    Subscription changes are batched and applied one batch at a time. After a failure the connection
    is reopened and every active topic is subscribed again.
    """

    def __init__(
        self, redis: Redis, mark_down: Callable[[BaseException], None], always: str | None
    ) -> None:
        self._always = always
        self._begin, _, self._end = (always or "").partition("*")
        self._redis = redis
        self._mark_down = mark_down
        self._listeners: defaultdict[str, set[SubscriptionBuffer]] = defaultdict(set)
        self._subscribed: set[str] = set()
        """The topics currently subscribed on the server."""
        self._unconfirmed: dict[str, asyncio.Event] = {}
        """The topics and the pattern whose subscription the server has yet to confirm."""
        self._pubsub: PubSub | None = None
        self._reader: asyncio.Task[None] | None = None
        self._changes: Batcher[None, None, None] = Batcher(self._change, small=MAX_BATCH_SIZE)

    async def join(self, buffer: SubscriptionBuffer, names: Sequence[str]) -> None:
        """Start delivering messages of these topics to the buffer."""
        for name in names:
            self._listeners[name].add(buffer)
        if self._needs_update(names):
            await self._changes.submit(None, None)
        # publishers use other connections, so a message could overtake the subscription
        for name in (self._always or "", *names):
            if confirmed := self._unconfirmed.get(name):
                await sleep_until(confirmed, _TIMEOUT)
                self._confirm(name)

    async def leave(self, buffer: SubscriptionBuffer, names: Sequence[str]) -> None:
        for name in names:
            self._listeners[name].discard(buffer)
            if not self._listeners[name]:
                del self._listeners[name]
        if self._needs_update(names):
            await self._changes.submit(None, None)

    async def aclose(self) -> None:
        if self._reader is not None:
            await cancel_and_wait([self._reader])
        await self._drop(self._pubsub)

    def _confirm(self, name: str) -> None:
        if confirmed := self._unconfirmed.pop(name, None):
            confirmed.set()

    def _needs_update(self, names: Sequence[str]) -> bool:
        """Check whether the server must be updated. Topics that match ``always`` need no update."""
        return self._pubsub is None or not all(map(self._matches_pattern, names))

    def _matches_pattern(self, name: str) -> bool:
        return bool(self._always) and name.startswith(self._begin) and name.endswith(self._end)

    async def _change(self, _: None, requests: Sequence[None]) -> Sequence[None]:
        wanted = {name for name in self._listeners if not self._matches_pattern(name)}
        fresh = wanted - self._subscribed
        stale = self._subscribed - wanted
        before = self._pubsub
        always = [self._always] if self._always and before is None else []
        if fresh or stale or always:
            pubsub = before or self._redis.pubsub(
                ignore_subscribe_messages=True, push_handler_func=_pass_through
            )
            for name in (*always, *fresh):
                self._unconfirmed.setdefault(name, asyncio.Event())
            try:
                async with asyncio.timeout(_TIMEOUT):
                    if always:
                        await pubsub.psubscribe(*always)
                    if fresh:
                        await pubsub.subscribe(*fresh)
                    if stale:
                        await pubsub.unsubscribe(*stale)
            except _FAILURES as error:
                self._mark_down(error)
                await self._drop(pubsub)
            else:
                if self._pubsub is before:
                    self._pubsub = pubsub
                    self._subscribed = wanted
        if self._reader is None or self._reader.done():
            self._reader = asyncio.create_task(self._read(), name="cache topics")
        return [None] * len(requests)

    async def _drop(self, pubsub: PubSub | None) -> None:
        if pubsub is self._pubsub:
            self._pubsub = None
            self._subscribed = set()
        if self._pubsub is None:
            for name in list(self._unconfirmed):
                self._confirm(name)
        if pubsub is not None:
            await pubsub.aclose()

    async def _read(self) -> None:
        """Dispatch messages until cancelled, reconnecting when the connection is lost."""
        while True:
            pubsub = self._pubsub
            if pubsub is None:
                await asyncio.sleep(_RECONNECT)
                await self._changes.submit(None, None)
                continue
            try:
                await self._dispatch(pubsub)
            except _FAILURES:
                await self._drop(pubsub)

    async def _dispatch(self, pubsub: PubSub) -> None:
        """Read from the connection directly: `PubSub.get_message` sets a timer per message."""
        connection: Any = pubsub.connection
        while pubsub is self._pubsub:
            frame = await connection.read_response(push_request=True)
            if frame[0] in (b"message", b"pmessage"):
                for buffer in self._listeners.get(frame[-2].decode(), ()):
                    buffer.put(frame[-1])
            else:
                if frame[0] in (b"subscribe", b"psubscribe"):
                    self._confirm(frame[1].decode())
                await pubsub.handle_message(frame)  # type: ignore[no-untyped-call] # redis-py's


class _Subscription:
    def __init__(self, topics: _Topics, names: Sequence[str]) -> None:
        self._topics = topics
        self._names = names
        self._buffer = SubscriptionBuffer()

    async def __aenter__(self) -> SubscriptionBuffer:
        try:
            await self._topics.join(self._buffer, self._names)
        except BaseException:
            await self.__aexit__()
            raise
        return self._buffer

    async def __aexit__(self, *_: object) -> None:
        await self._topics.leave(self._buffer, self._names)


async def _pass_through[T](pushed: T) -> T:
    """Replace redis-py's default push handler, which logs every message with its content."""
    return pushed
