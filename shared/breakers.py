"""Share circuit breaker snapshots and reset requests between processes through the cache.

A breaker lives in one worker's memory. Its snapshot is at most a few seconds old.
"""

import asyncio
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import timedelta
from typing import Any, Final
from uuid import uuid4

from shared.cache.port import Cache
from shared.kernel.json_codec import decode_json, encode_json

PUBLISH_INTERVAL: Final = timedelta(seconds=5)
SNAPSHOT_TTL: Final = timedelta(seconds=15)
"""A worker that has published no snapshot for this long is considered gone."""
RESETS: Final = "breakers:reset"
"""The pub/sub topic on which workers receive reset requests."""
_PREFIX: Final = "breakers:of:"
_RESET_TIMEOUT: Final = timedelta(seconds=2)


@dataclass(frozen=True, slots=True, kw_only=True)
class BreakerSnapshot:
    """The state of one breaker in one worker. Counts are totals since the worker started."""

    name: str
    """Provider, model and a digest of the base URL and API key."""
    state: str
    """``closed``, ``open`` or ``half_open``."""
    calls: int
    failures: int
    refused: int
    """Calls rejected because the breaker was open."""
    opened: int
    cause: str | None
    """The code of the error that opened it."""
    retry_in_seconds: float | None
    """Time until the breaker allows a probe call."""


@dataclass(frozen=True, slots=True)
class WorkerSnapshot:
    worker: str
    breakers: Sequence[BreakerSnapshot]


@dataclass(frozen=True, slots=True)
class ResetRequest:
    id: str
    name: str | None
    """``None`` resets every breaker."""


async def publish_snapshot(cache: Cache, snapshot: WorkerSnapshot) -> None:
    """Store a worker's snapshot for `read_snapshots`."""
    payload = encode_json([asdict(breaker) for breaker in snapshot.breakers])
    await cache.set(_PREFIX + snapshot.worker, payload, SNAPSHOT_TTL)


async def read_snapshots(cache: Cache) -> list[WorkerSnapshot]:
    """Return the latest snapshot of every live worker, sorted by worker name."""
    found = await cache.entries(_PREFIX)
    return [
        WorkerSnapshot(
            key.removeprefix(_PREFIX), [BreakerSnapshot(**each) for each in decode_json(payload)]
        )
        for key, payload in sorted(found.items())
    ]


async def request_reset(
    cache: Cache, name: str | None, *, timeout: timedelta = _RESET_TIMEOUT
) -> dict[str, int]:
    """Ask all workers to close the named breaker, or every breaker if ``name`` is ``None``.

    Returns:
        The number of breakers reset, by worker, for workers that replied within ``timeout``. A
            worker without such a breaker replies with 0.
    """
    request = ResetRequest(uuid4().hex, name)
    counts: dict[str, int] = {}
    async with cache.subscribe(_reply_topic(request.id)) as subscription:
        await cache.publish(RESETS, encode_json(asdict(request)))
        try:
            async with asyncio.timeout(timeout.total_seconds()):
                async for message in subscription:
                    reply = decode_json(message)
                    counts[reply["worker"]] = reply["reset"]
        except TimeoutError:
            pass
    return counts


async def acknowledge_reset(cache: Cache, request: ResetRequest, worker: str, reset: int) -> None:
    """Reply to a reset request with the number of breakers that this worker reset."""
    reply = {"worker": worker, "reset": reset}
    await cache.publish(_reply_topic(request.id), encode_json(reply))


def read_request(message: bytes) -> ResetRequest | None:
    """Parse a reset request. Return ``None`` if it is malformed."""
    try:
        body: dict[str, Any] = decode_json(message)
        name = body["name"]
        return ResetRequest(str(body["id"]), None if name is None else str(name))
    except ValueError, KeyError, TypeError:
        return None


def _reply_topic(request_id: str) -> str:
    return f"{RESETS}:{request_id}"
