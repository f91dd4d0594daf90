"""The cache on Redis or Valkey. A server that is away is a cache that knows nothing."""

import asyncio
from collections import defaultdict
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import AbstractAsyncContextManager
from datetime import timedelta
from functools import partial
from time import monotonic
from typing import Any, TypeVar

import structlog
from redis.asyncio import BlockingConnectionPool, Redis
from redis.asyncio.client import PubSub
from redis.exceptions import RedisError

from shared.cache.subscription import SubscriptionBuffer
from shared.kernel.batcher import MAX_BATCH_SIZE, Batcher
from shared.kernel.waiting import sleep_until
from shared.messaging.cancellation import cancel_and_wait

T = TypeVar("T")

log = structlog.get_logger()

_TIMEOUT = 0.5
"""Seconds for one command, with the wait for a connection. A cache slower than this is worth less
than no cache."""
_LISTING = 3.0
"""Seconds for reading all keys."""
_REST = 1.0
"""Seconds during which a server that failed is not asked again."""
_RECONNECT = 0.5
_FAILURES = (RedisError, OSError, asyncio.TimeoutError)
_PUBLISH = b"""
    local at, topic, message = 1
    while at <= #ARGV[1] do
        topic, message, at = struct.unpack('>I4c0I4c0', ARGV[1], at)
        redis.call('PUBLISH', topic, message)
    end
"""
"""Any number of messages in one argument, each text behind its length: redis-py reads every answer
in Python."""
_EVAL = b"*4\r\n$4\r\nEVAL\r\n$%d\r\n%b\r\n$1\r\n0\r\n$%d\r\n%b\r\n"
"""The command on the wire: redis-py's way there is long, and all Python."""
_UNHURRIED = 0.05
"""Seconds that a message which may wait does so for another."""


class RedisCache:
    """``prefix`` keeps installations, and test runs, on one server apart. Topics like ``always``,
    in which a ``*`` stands for anything, are heard without a subscription of their own."""

    def __init__(
        self,
        url: str,
        *,
        prefix: str = "aip:",
        always: str | None = None,
        now: Callable[[], float] = monotonic,
    ) -> None:
        # `_ask` has the time limit: redis-py's own cost a task and a timer for each message
        pool = BlockingConnectionPool.from_url(
            url,
            max_connections=20,
            timeout=None,
            socket_timeout=None,
            socket_connect_timeout=_TIMEOUT,
        )
        # it waits for minutes, so it has a connection of its own
        self._listening = Redis.from_url(url, socket_timeout=None, socket_connect_timeout=_TIMEOUT)
        self._topics = _Topics(self._listening, self._note_away, always and prefix + always)
        self._redis = Redis(connection_pool=pool)
        self._prefix = prefix
        self._now = now
        self._untold: list[bytes] = []
        self._urgent = asyncio.Event()
        self._telling: asyncio.Task[None] | None = None
        self._away_until = 0.0
        self._is_away = False

    async def get(self, key: str) -> bytes | None:
        value = await self._ask(lambda: self._redis.get(self._prefix + key), None)
        return value if isinstance(value, bytes) else None

    async def set(self, key: str, value: bytes, ttl: timedelta) -> None:
        milliseconds = max(1, int(ttl.total_seconds() * 1000))
        await self._ask(lambda: self._redis.set(self._prefix + key, value, px=milliseconds), None)

    async def delete(self, key: str) -> None:
        await self._ask(lambda: self._redis.delete(self._prefix + key), None)

    async def entries(self, prefix: str) -> Mapping[str, bytes]:
        return await self._ask(lambda: self._entries(self._prefix + prefix), None, _LISTING) or {}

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
        self._untold += len(name).to_bytes(4), name, len(message).to_bytes(4), message
        if self._telling is None or self._telling.done():
            self._telling = asyncio.create_task(self._tell(), name="cache messages")

    async def _tell(self) -> None:
        """A hundred jobs that end at once are told in one message and on one connection."""
        while self._untold:
            if not self._urgent.is_set():
                await sleep_until(self._urgent, _UNHURRIED)
            self._urgent.clear()
            told, self._untold = b"".join(self._untold), []
            await self._ask(partial(self._send, told), None)

    async def _send(self, told: bytes) -> None:
        pool = self._redis.connection_pool
        connection = await pool.get_connection()  # type: ignore[no-untyped-call] # redis-py's
        try:
            await connection.send_packed_command(_EVAL % (len(_PUBLISH), _PUBLISH, len(told), told))
            await connection.read_response()
        except BaseException:  # its answer would be the next user's
            await connection.disconnect(nowait=True)
            raise
        finally:
            await pool.release(connection)

    async def healthy(self) -> bool:
        self._away_until = 0.0
        return await self._ask(lambda: self._redis.ping(), False) is not False

    def subscribe(self, *topics: str) -> AbstractAsyncContextManager[SubscriptionBuffer]:
        return _Subscription(self._topics, [self._prefix + topic for topic in topics])

    async def aclose(self) -> None:
        if self._telling is not None:
            await asyncio.wait([self._telling], timeout=2 * _TIMEOUT)
            await cancel_and_wait([self._telling])
        await self._topics.aclose()
        await self._redis.aclose(close_connection_pool=True)
        await self._listening.aclose()

    async def _ask(
        self, command: Callable[[], Awaitable[T]], otherwise: T | None, seconds: float = _TIMEOUT
    ) -> T | None:
        if self._now() < self._away_until:
            return otherwise
        try:
            async with asyncio.timeout(seconds):
                answer = await command()
        except _FAILURES as error:
            self._note_away(error)
            return otherwise
        if self._is_away:
            self._is_away = False
            log.info("cache_back")
        return answer

    def _note_away(self, error: BaseException) -> None:
        self._away_until = self._now() + _REST
        if not self._is_away:
            self._is_away = True
            log.warning("cache_away", error=type(error).__name__)


class _Topics:
    """What this process listens to, over one connection: a hundred who wait for a hundred jobs cost
    the server one, and none of them waits until it is made.

    Subscriptions change one after the other, each change bringing all that was wished meanwhile.
    After a failure the connection is made anew, with everything that somebody listens to.
    """

    def __init__(
        self, redis: Redis, note_away: Callable[[BaseException], None], always: str | None
    ) -> None:
        self._always = always
        self._begin, _, self._end = (always or "").partition("*")
        self._redis = redis
        self._note_away = note_away
        self._listeners: defaultdict[str, set[SubscriptionBuffer]] = defaultdict(set)
        self._known: set[str] = set()
        """What the server was told that we listen to."""
        self._pubsub: PubSub | None = None
        self._reading: asyncio.Task[None] | None = None
        self._changes: Batcher[None, None, None] = Batcher(self._change, small=MAX_BATCH_SIZE)

    async def join(self, heard: SubscriptionBuffer, names: Sequence[str]) -> None:
        """Give it the messages of these topics from now on."""
        for name in names:
            self._listeners[name].add(heard)
        if self._must_tell(names):
            await self._changes.submit(None, None)

    async def leave(self, heard: SubscriptionBuffer, names: Sequence[str]) -> None:
        for name in names:
            self._listeners[name].discard(heard)
            if not self._listeners[name]:
                del self._listeners[name]
        if self._must_tell(names):
            await self._changes.submit(None, None)

    async def aclose(self) -> None:
        if self._reading is not None:
            await cancel_and_wait([self._reading])
        await self._drop(self._pubsub)

    def _must_tell(self, names: Sequence[str]) -> bool:
        """Whether the server has to know who listens to these: of some it tells us anyway."""
        return self._pubsub is None or not all(map(self._is_always_heard, names))

    def _is_always_heard(self, name: str) -> bool:
        return bool(self._always) and name.startswith(self._begin) and name.endswith(self._end)

    async def _change(self, _: None, wishes: Sequence[None]) -> Sequence[None]:
        wanted = {name for name in self._listeners if not self._is_always_heard(name)}
        fresh, stale = wanted - self._known, self._known - wanted
        before = self._pubsub
        always = [self._always] if self._always and before is None else []
        if fresh or stale or always:
            pubsub = before or self._redis.pubsub(
                ignore_subscribe_messages=True, push_handler_func=_as_it_is
            )
            try:
                async with asyncio.timeout(_TIMEOUT):
                    if always:
                        await pubsub.psubscribe(*always)
                    if fresh:
                        await pubsub.subscribe(*fresh)
                    if stale:
                        await pubsub.unsubscribe(*stale)
            except _FAILURES as error:
                self._note_away(error)
                await self._drop(pubsub)
            else:
                if self._pubsub is before:
                    self._pubsub, self._known = pubsub, wanted
        if self._reading is None or self._reading.done():
            self._reading = asyncio.create_task(self._read(), name="cache topics")
        return [None] * len(wishes)

    async def _drop(self, pubsub: PubSub | None) -> None:
        if pubsub is self._pubsub:
            self._pubsub, self._known = None, set()
        if pubsub is not None:
            await pubsub.aclose()  # type: ignore[no-untyped-call] # redis-py types it not

    async def _read(self) -> None:
        """Hand messages out, and open the connection anew when it was lost, until cancelled."""
        while True:
            pubsub = self._pubsub
            if pubsub is None:
                await asyncio.sleep(_RECONNECT)
                await self._changes.submit(None, None)
                continue
            try:
                await self._hand_out(pubsub)
            except _FAILURES:
                await self._drop(pubsub)

    async def _hand_out(self, pubsub: PubSub) -> None:
        """Read from the connection itself: `PubSub.get_message` sets a timer for each message."""
        connection: Any = pubsub.connection
        while pubsub is self._pubsub:
            told = await connection.read_response(push_request=True)
            if told[0] in (b"message", b"pmessage"):
                for heard in self._listeners.get(told[-2].decode(), ()):
                    heard.put(told[-1])
            else:
                await pubsub.handle_message(told)  # type: ignore[no-untyped-call] # redis-py's


class _Subscription:
    def __init__(self, topics: _Topics, names: Sequence[str]) -> None:
        self._topics = topics
        self._names = names
        self._heard = SubscriptionBuffer()

    async def __aenter__(self) -> SubscriptionBuffer:
        try:
            await self._topics.join(self._heard, self._names)
        except BaseException:
            await self.__aexit__()
            raise
        return self._heard

    async def __aexit__(self, *_: object) -> None:
        await self._topics.leave(self._heard, self._names)


async def _as_it_is(pushed: T) -> T:
    """redis-py's own handler makes a log line of every message, with all that is in it."""
    return pushed
