"""An evening on one server: the readings of 115 shops are due in the same second.

That is worse than a real evening, where each shop has an offset. The four services run with Redis
and RabbitMQ, and one more shop's AI answers a new customer every two seconds.
"""

import asyncio
import time
from collections.abc import Sequence
from contextlib import AsyncExitStack
from dataclasses import dataclass
from functools import partial
from statistics import median

import yaml

from bench.chat_load import LLM_SECONDS, SETTINGS, Bench, Number
from bench.machine import descendants, resident_mib
from bench.peers.evening_stubs import HANGING_MODEL
from bench.platform import ROOT, Platform
from bench.report import Row, invariant, row
from bench.runner import Options
from bench.scenarios.in_flight import Stubs, model_and_waha
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.proposals.requests import ReadingRequests
from commerce_agent.application.tasks import READING_TASK
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.ids import TenantId, new_id
from shared.persistence.database import Database, open_database
from tests.support import rows
from tests.support.commerce.coffee_shop import a_menu
from tests.support.fakes.waha_webhooks import Webhooks
from tests.support.servers.postgres import TestDatabase
from tests.support.servers.rabbitmq import RabbitForTests
from tests.support.servers.redis import RedisForTests

HEALTHY_SHOPS = 100
HANGING_SHOPS = 15
CHATS = 15
LARGE_SHOP_CHATS = 500
ALERT_SECONDS = 600
"""The least time between a shop's readings and its alert."""
TAP_SECONDS = 10
CUSTOMERS_PER_SECOND = 0.5
_WEBHOOKS_PER_SECOND = 100
_WORKING_MODEL = "working"
_WORKERS = ("commerce-agent", "llm-worker", "messenger")
_UNREAD = """
    SELECT tenant_id, count(*) FROM conversations
    WHERE reading_due_at IS NOT NULL AND tenant_id = ANY($1) GROUP BY tenant_id
"""


@dataclass(frozen=True, slots=True)
class _Shops:
    large: Number
    small: Sequence[Number]
    hanging: Sequence[Number]
    live: Number


class Evening:
    name = "evening"
    title = "An evening with a hundred shops: fairness and memory"

    async def run(self, options: Options) -> list[Row]:
        async with AsyncExitStack() as entered:
            redis = entered.enter_context(RedisForTests(private=True))
            rabbit = entered.enter_context(RabbitForTests(private=True, config=_broker_config()))
            stubs = await entered.enter_async_context(model_and_waha(LLM_SECONDS, "evening_stubs"))
            settings = SETTINGS | {"REDIS_URL": redis.url, "RABBITMQ_URL": rabbit.url}
            platform = await entered.enter_async_context(
                Platform(options.folder, settings=settings)
            )
            database = await entered.enter_async_context(open_database(platform.database.settings))

            options.say("opening the shops, and writing their day's chats")
            shops = await _open_shops(platform.database, database, stubs, options)
            for service in _WORKERS:
                platform.start(service)
            for service in _WORKERS:
                await platform.at_work(service)
            bench = Bench(platform, [shops.live], stubs)
            await _write_chats(bench, shops, options)

            found = await _evening(bench, database, shops, options)
            await database.engine.dispose()
            servers = {"postgresql": platform.postgres.pid, "rabbitmq": rabbit.pid}
            services = {name: each.pid for name, each in platform.processes.items()}
            return found + _memory(services | servers | {"redis": redis.pid})


def _broker_config() -> str:
    """Return the settings that Compose gives RabbitMQ, without its users."""
    compose = yaml.safe_load((ROOT / "docker-compose.yml").read_text())
    lines = compose["configs"]["rabbitmq.conf"]["content"].splitlines(keepends=True)
    return "".join(line for line in lines if not line.startswith("load_definitions"))


async def _open_shops(
    db: TestDatabase, database: Database, stubs: Stubs, options: Options
) -> _Shops:
    products = ProductService(partial(SqlUnitOfWork, database), utc_now)
    for model in (_WORKING_MODEL, HANGING_MODEL):
        config = {"name": model, "provider": "openai_compatible", "model": model}
        await rows.insert(
            db,
            "llm_configs",
            config | {"id": new_id(), "base_url": stubs.model_url, "max_tokens": 1024},
        )

    async def open_shop(model: str = _WORKING_MODEL, mode: str = "assist") -> Number:
        tenant = await rows.a_tenant(db, llm_config_name=model)
        await products.create_many(tenant, a_menu())
        hooks = Webhooks(session=tenant.hex)
        channel = await rows.a_channel(
            db, tenant, session=hooks.session, base_url=stubs.waha_url, ai_mode=mode
        )
        return Number(tenant=tenant, channel=channel, hooks=hooks)

    return _Shops(
        large=await open_shop(),
        small=[await open_shop() for _ in range(options.count(HEALTHY_SHOPS) - 1)],
        hanging=[await open_shop(HANGING_MODEL) for _ in range(options.count(HANGING_SHOPS))],
        live=await open_shop(mode="answer"),
    )


async def _write_chats(bench: Bench, shops: _Shops, options: Options) -> None:
    """Have each customer ask and each owner answer, and wait until that is stored."""
    chats = [(shop, number) for number in range(CHATS) for shop in (*shops.small, *shops.hanging)]
    chats += [(shops.large, number) for number in range(options.count(LARGE_SHOP_CHATS))]
    for is_owner, text in ((False, "Bu, kopi susu 2 ya"), (True, "Siap, jadi 44rb")):
        sent_at = time.time() - (0 if is_owner else 120)  # a quicker answer looks automatic
        planned = []
        for shop, number in chats:
            chat = f"62813{number:08d}@c.us"
            webhook = shop.hooks.message(text, chat=chat, from_me=is_owner, at=sent_at)
            planned.append((len(planned) / _WEBHOOKS_PER_SECOND, chat, shop.request(webhook)))
        await bench.send(planned)
        waiting = "SELECT count(*) FROM inbox_events WHERE state = 'received'"
        while await bench.platform.database.fetchval(waiting):  # noqa: ASYNC110 - another process
            await asyncio.sleep(0.5)

    healthy = [shop.tenant for shop in (shops.large, *shops.small)]
    expected = len(chats) - CHATS * len(shops.hanging)
    if (due := sum((await _unread(bench, healthy)).values())) != expected:
        raise RuntimeError(f"{due} of {expected} chats wait for a reading")


async def _evening(bench: Bench, database: Database, shops: _Shops, options: Options) -> list[Row]:
    await _reply_seconds(bench, 3)  # warm-up
    at_rest = median(await _reply_seconds(bench, 5))

    options.say("the readings are due")
    db = bench.platform.database
    await db.execute("UPDATE queue_messages SET available_at = now() WHERE kind = $1", READING_TASK)
    began = time.monotonic()
    tapping = shops.small[-1].tenant
    async with asyncio.TaskGroup() as group:
        small = group.create_task(_seconds_to_read(bench, [shop.tenant for shop in shops.small]))
        large = group.create_task(_seconds_to_read(bench, [shops.large.tenant]))
        tap = group.create_task(_read_now(bench, database, tapping, options))
        replies = []
        while not (small.done() and large.done()):
            replies += await _reply_seconds(bench, 5)

    healthy = [shop.tenant for shop in (shops.large, *shops.small)]
    options.notes["evening"] = (
        f"{len(replies)} live replies in {time.monotonic() - began:.0f} s."
        f" At rest one took {at_rest:.2f} s."
    )
    return [
        invariant("evening.unread_at_alert", sum((await _unread(bench, healthy)).values())),
        row("evening.small_shops_read", [small.result()], unit="s"),
        row("evening.large_shop_read", [large.result()], unit="s"),
        row("evening.read_now", [tap.result()], unit="s"),
        row("evening.reply_delay", [each - at_rest for each in replies], unit="s"),
    ]


async def _reply_seconds(bench: Bench, count: int) -> list[float]:
    """Let new customers write to the shop that answers, and return the time to each reply."""
    asked = await bench.write(count, bubbles=1, rate=CUSTOMERS_PER_SECOND)
    seconds: dict[str, float] = {}
    async with asyncio.timeout(ALERT_SECONDS):
        while len(seconds) < count:
            await asyncio.sleep(0.5)
            for chat, calls in (await bench.called()).items():
                if chat in asked:
                    seconds.setdefault(chat, calls[0][1] - asked[chat])
    return list(seconds.values())


async def _read_now(bench: Bench, database: Database, shop: TenantId, options: Options) -> float:
    await asyncio.sleep(options.seconds(TAP_SECONDS))
    began = time.monotonic()
    await ReadingRequests(partial(SqlUnitOfWork, database)).read_now(shop)
    await _seconds_to_read(bench, [shop])
    return time.monotonic() - began


async def _seconds_to_read(bench: Bench, shops: Sequence[TenantId]) -> float:
    """Wait until these shops have no unread chat, at most until the alert."""
    began = time.monotonic()
    while await _unread(bench, shops) and time.monotonic() - began < ALERT_SECONDS:  # noqa: ASYNC110
        await asyncio.sleep(1)
    return time.monotonic() - began


async def _unread(bench: Bench, shops: Sequence[TenantId]) -> dict[TenantId, int]:
    return dict(map(tuple, await bench.platform.database.fetch(_UNREAD, shops)))


def _memory(processes: dict[str, int]) -> list[Row]:
    sizes = {name: resident_mib(descendants(pid)) for name, pid in processes.items()}
    sizes = {"total": sum(sizes.values()), **sizes}
    return [row(f"evening.memory.{name}", [size], unit="MiB") for name, size in sizes.items()]
