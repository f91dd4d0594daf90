"""End to end: from webhook to WAHA call, through the real gateway, commerce agent and messenger.

Each conversation is a new customer's three messages, 0.4 s apart, and one reply. Its wait runs from
its last webhook until WAHA's ``sendText`` is called, minus the 2 s message buffer and the model's
200 ms. Pacing and typing delays are 0.

The capacity is the highest rate at which, for 15 seconds, 95 % of the conversations wait less than
a second. The other parts run at half of it.

The backlog is 20,000 accepted webhooks (ten each from 2,000 conversations), after which the workers
start. The rate covers the time until all are stored and answered, or until the timeout. Memory is
flat if the workers use as much in the second half of the drain as in the first. The first third of
the samples is warm-up and is dropped.

Each part ends with an audit. A run that violates an invariant fails, however fast it was.
"""

import math
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AbstractAsyncContextManager, AsyncExitStack, asynccontextmanager
from typing import Protocol

from bench.audit import audited
from bench.chat_load import (
    BUBBLES,
    LLM_SECONDS,
    QUIET_SECONDS,
    SETTINGS,
    TENANTS,
    Bench,
    a_platform,
)
from bench.report import Row, invariant, percentile, row
from bench.runner import Options
from bench.scenarios.in_flight import model_and_waha
from tests.support.servers.redis import RedisForTests

CONVERSATIONS = 2000
MANY_SHOPS = 1000
BACKLOG = 20_000
BACKLOG_BUBBLES = 10
DRAIN_SECONDS = 600.0
"""Longest wait until everything that was written is answered."""
FIRST_RATE = 8.0
STEP_SECONDS = 15.0
MAX_WAIT_SECONDS = 1.0
RATE_PRECISION = 1.15


class NewPlatform(Protocol):
    """Starts a platform with an empty database."""

    def __call__(self, *, shops: int = TENANTS) -> AbstractAsyncContextManager[Bench]: ...


class EndToEnd:
    name = "end-to-end"
    title = "End to end: webhook to WAHA call, with gateway, commerce agent and messenger"

    async def run(self, options: Options) -> list[Row]:
        scale = options.scale * (0.05 if options.quick else 1)
        async with platforms(options) as new_platform:
            async with new_platform() as bench:
                capacity = await _capacity(bench, options)
                found = [
                    row("end_to_end.capacity", [capacity], unit="/s", note="conversations"),
                    await audited("end_to_end.capacity", bench.platform.database, drained=True),
                ]
            rate = capacity / 2
            options.say(f"{rate:.3g} conversations a second, in few shops and in many")
            async with new_platform() as bench:
                found += await conversations(bench, size(CONVERSATIONS, scale), rate)
            async with new_platform(shops=size(MANY_SHOPS, scale)) as bench:
                found += await _unit_costs(bench, size(MANY_SHOPS, scale), rate)
            options.say("backlog")
            async with new_platform() as bench:
                found += await backlog(bench, size(BACKLOG, scale))
        options.notes[self.name] = (
            f"{rate:.3g} conversations begin each second, half of the capacity. Client, stubs, "
            "database and services share the cores."
        )
        return found


@asynccontextmanager
async def platforms(options: Options) -> AsyncIterator[NewPlatform]:
    """Start Redis and the stubs, which the parts of a run share."""
    async with AsyncExitStack() as entered:
        redis = entered.enter_context(RedisForTests(private=True))
        stubs = await entered.enter_async_context(model_and_waha(LLM_SECONDS))

        def new_platform(*, shops: int = TENANTS) -> AbstractAsyncContextManager[Bench]:
            settings = SETTINGS | {"REDIS_URL": redis.url}
            return a_platform(options, settings, stubs, shops=shops)

        yield new_platform


def size(whole: int, scale: float) -> int:
    return max(10, round(whole * scale))


async def highest_rate(is_carried: Callable[[float], Awaitable[bool]]) -> float:
    """Find the highest rate that is carried, by doubling and then bisecting."""
    carried = 0.0
    failed = math.inf
    rate = FIRST_RATE
    while failed > carried * RATE_PRECISION:
        if await is_carried(rate):
            carried = rate
        elif rate <= 1 and not carried:
            raise RuntimeError("this machine does not carry one conversation a second")
        else:
            failed = rate
        rate = min(2 * carried, math.sqrt(carried * failed)) or failed / 2
    return carried


async def _capacity(bench: Bench, options: Options) -> float:
    async def is_carried(rate: float) -> bool:
        count = math.ceil(rate * options.seconds(STEP_SECONDS))
        waits, _ = await _waits(bench, count, rate)
        p95 = percentile(waits, 0.95) if len(waits) == count else math.inf
        options.say(f"{rate:.3g} conversations a second: p95 {p95 * 1000:.0f} ms")
        return p95 < MAX_WAIT_SECONDS

    await bench.start_workers()
    await _waits(bench, TENANTS, FIRST_RATE)  # warm-up
    return await highest_rate(is_carried)


async def _waits(bench: Bench, count: int, rate: float) -> tuple[list[float], bool]:
    """Hold conversations. Return the sorted waits of those answered, and whether all work ended."""
    last = await bench.write(count, bubbles=BUBBLES, rate=rate)
    drained = await bench.drained(within=DRAIN_SECONDS)
    first = {chat: min(at for _, at in calls) for chat, calls in (await bench.called()).items()}
    waits = (first[chat] - sent for chat, sent in last.items() if chat in first)
    return sorted(wait - QUIET_SECONDS - LLM_SECONDS for wait in waits), drained


async def conversations(bench: Bench, count: int, rate: float) -> list[Row]:
    """Measure the wait and the CPU time of conversations that begin at a steady rate."""
    await bench.start_workers()
    cpu = bench.cpu_meter()
    waits, drained = await _waits(bench, count, rate)
    return [
        _milliseconds("end_to_end.p50", percentile(waits, 0.5)),
        _milliseconds("end_to_end.p95", percentile(waits, 0.95)),
        invariant(
            "end_to_end.answered", len(waits) / count, expected=1, note="of all conversations"
        ),
        _milliseconds("end_to_end.cpu", sum(cpu.read().values()) / count, "per conversation"),
        row("end_to_end.connections", [bench.most_connections]),
        await audited("end_to_end", bench.platform.database, drained=drained),
    ]


async def _unit_costs(bench: Bench, shops: int, rate: float) -> list[Row]:
    """Measure the sizing table's inputs. Each shop has one conversation, so caches miss."""
    await bench.start_workers()
    await _waits(bench, TENANTS, rate)  # warm-up
    cpu = bench.cpu_meter()
    empty = await bench.stored_bytes()
    waits, _ = await _waits(bench, shops, rate)
    found = [_milliseconds("unit.p95", percentile(waits, 0.95), f"{shops} shops")]
    for part, seconds in cpu.read().items():
        found.append(_milliseconds(f"unit.conversation.{part}", seconds / shops, "CPU"))
    cpu.start()
    replies = await bench.send_receipts(rate)
    drained = await bench.drained(within=DRAIN_SECONDS)
    for part, seconds in cpu.read().items():
        found.append(_milliseconds(f"unit.receipts.{part}", seconds / replies, "CPU per reply"))
    kib = (await bench.stored_bytes() - empty) / shops / 1024
    return [
        *found,
        row("unit.storage", [kib], unit="KiB", note="conversation and receipts"),
        await audited("unit", bench.platform.database, drained=drained),
    ]


async def backlog(bench: Bench, messages: int) -> list[Row]:
    """Measure how fast the workers store and answer messages that waited for them."""
    await bench.write(messages // BACKLOG_BUBBLES, bubbles=BACKLOG_BUBBLES, rate=None)
    await bench.start_workers()
    cpu = bench.cpu_meter()
    began = time.monotonic()
    memory = bench.watch_memory()
    drained = await bench.drained(within=DRAIN_SECONDS)
    took = time.monotonic() - began
    stored = await bench.stored()
    done = "all stored and answered" if drained else f"{stored} stored when the time was up"
    return [
        row("backlog.rate", [stored / took], unit="/s", note=done),
        _milliseconds("backlog.cpu", sum(cpu.read().values()) / max(stored, 1), "per message"),
        row("backlog.memory", [memory.grown()], note="late over early"),
        row("backlog.connections", [bench.most_connections]),
        await audited("backlog", bench.platform.database, drained=drained),
    ]


def _milliseconds(name: str, seconds: float, note: str = "") -> Row:
    return row(name, [seconds * 1000], unit="ms", note=note)
