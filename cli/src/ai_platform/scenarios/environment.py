"""An in-process platform for scenarios, without pacing, on a dedicated database.

Messages take the production path (inbox, store, turn, tools, send), but there are no background
workers: `settle` runs all due tasks and returns.
"""

import asyncio
import random
from collections.abc import AsyncIterator, Mapping
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

import asyncpg
from pydantic import SecretStr

import commerce_agent.bootstrap
import messenger.bootstrap
from ai_platform.demo.payments import QRIS_IMAGE, draw_code
from ai_platform.scenarios.clock import AdjustableClock
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.sandbox_page import SandboxPage
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.tasks import TURN_TASK
from commerce_agent.infrastructure.payment.payment_gateways import open_payment_gateways
from commerce_agent.infrastructure.payment.sandbox_client import notification
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.application.services.whatsapp.simulator import SimulatorService
from gateway.infrastructure.persistence.simulated_phones import SqlSimulatedPhones
from shared.cache.memory import MemoryCache
from shared.config.settings import (
    CacheSettings,
    ConversationSettings,
    DatabaseSettings,
    HttpSettings,
    LlmSettings,
    PlatformSettings,
    QueueSettings,
    SecuritySettings,
    WahaSettings,
)
from shared.inbox import InboxWriter
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim, ClaimLost, Queue
from shared.media.folder import MediaFolder
from shared.messaging.platform import QueueRuntime, open_queue_runtime
from shared.messaging.port import Postpone, Route
from shared.persistence.connect import connected
from shared.persistence.database import Database
from shared.security.crypto import KeyRing, new_secret_key
from shared.security.outbound import safe_transport

_CLAIM_BATCH_SIZE = 20
_TIMEOUTS_IN_TURN = 3
"""As with the default settings."""
_NEXT_DUE = "SELECT min(available_at) FROM queue_messages WHERE tenant_id = $1"


@dataclass(frozen=True, slots=True, kw_only=True)
class ScenarioEnvironment:
    """The services that a conversation needs, and methods that run its queue tasks."""

    keys: KeyRing
    clock: AdjustableClock
    owner: asyncpg.Connection
    """The owner's connection, which sees all tenants; used to inspect results."""
    work: QueueRuntime
    inbox: InboxWriter
    simulator: SimulatorService
    routes: Mapping[str, Route]
    sweeper: SqlSweeper
    conversations: ConversationService
    orders: OrderService
    payments: SandboxPage
    """The sandbox page behind payment links."""

    @property
    def database(self) -> Database:
        return self.work.database

    @property
    def uow(self) -> partial[SqlUnitOfWork]:
        return partial(SqlUnitOfWork, self.database)

    @property
    def manual_payments(self) -> ManualPaymentService:
        return ManualPaymentService(self.uow, self.orders.checks, random.Random())

    async def settle(self) -> None:
        """Run due tasks, including those that they enqueue, until none is left."""
        while claims := [*await self._due(Queue.CRM_TASKS), *await self._due(Queue.WA_MESSAGES)]:
            # A turn comes last. It would wait for unstored messages and for an image's matching.
            turns = [each for each in claims if each.kind == TURN_TASK]
            if others := [each for each in claims if each.kind != TURN_TASK]:
                for turn in turns:
                    await self.work.queue.release(turn)
            for claim in others or turns:
                await self._handle(claim)

    async def wait(self, tenant_id: TenantId, duration: timedelta) -> None:
        """Advance the clock by ``duration``, running each task at its due time."""
        end = self.clock.now() + duration
        while (due := await self.owner.fetchval(_NEXT_DUE, tenant_id)) and due < end:
            await self.clock.advance(due - self.clock.now())
            await self.settle()
        await self.clock.advance(end - self.clock.now())
        await self.sweeper.restore_lost_work()
        await self.settle()

    async def _due(self, queue: Queue) -> list[Claim]:
        return list(await self.work.queue.claim(queue, _CLAIM_BATCH_SIZE, wait=timedelta(0)))

    async def _handle(self, claim: Claim) -> None:
        try:
            await self.routes[claim.kind].handle(claim)
        except ClaimLost:
            return
        except Postpone as postponed:
            await self.work.queue.release(claim, delay=postponed.delay)


@asynccontextmanager
async def open_environment(
    database: DatabaseSettings, call_timeout: timedelta | None = None
) -> AsyncIterator[ScenarioEnvironment]:
    """Open the platform on an empty, migrated database, with the environment's model settings.

    ``call_timeout`` replaces the time for a model call. A turn's deadline and lease follow it.

    Raises:
        DatabaseUnavailable: the database cannot be reached.
    """
    async with _open_media() as media:
        settings = _settings(database, media)
        async with _open(_with_timeout(settings, call_timeout)) as environment:
            yield environment


@asynccontextmanager
async def _open(settings: PlatformSettings) -> AsyncIterator[ScenarioEnvironment]:
    keys = KeyRing(settings.security.master_key or SecretStr(""))
    cache = MemoryCache()
    async with (
        _open_owner(settings.database) as owner,
        open_queue_runtime(settings) as work,
        commerce_agent.bootstrap.build(settings, work) as agent,
        safe_transport(settings.outbound_hosts) as transport,
        InboxWriter(work.database) as inbox,
        open_payment_gateways(settings, work.database, keys) as gateways,
    ):
        clock = AdjustableClock(owner)
        uow = partial(SqlUnitOfWork, work.database)
        sends = messenger.bootstrap.make_routes(
            settings, work.database, cache, transport, sleep=_skip_sleep
        )
        yield ScenarioEnvironment(
            keys=keys,
            clock=clock,
            owner=owner,
            work=work,
            inbox=inbox,
            simulator=SimulatorService(
                phones=SqlSimulatedPhones(work.database),
                media=MediaFolder(settings.http.media_dir),
                media_url=lambda shop, native_id: f"http://localhost/{shop.slug}/{native_id}",
                now=clock.now,
                chance=random.Random(),
            ),
            routes={**agent.routes, **sends},
            sweeper=agent.sweeper,
            conversations=agent.conversations,
            orders=OrderService(uow, PaymentStatusSync(uow, gateways)),
            payments=SandboxPage(gateways.providers.sandbox, gateways.accounts, notification),
        )


def _settings(database: DatabaseSettings, media: Path) -> PlatformSettings:
    """Return settings without Redis, RabbitMQ or delays."""
    return PlatformSettings(
        database=database,
        cache=CacheSettings(redis_url=None),
        queue=QueueSettings(rabbitmq_url=None),
        llm=LlmSettings(),
        http=HttpSettings(simulator_enabled=True, public_base_url=None, media_dir=media),
        waha=WahaSettings(send_pace_seconds=0, typing_seconds_per_character=0),
        security=SecuritySettings(master_key=new_secret_key()),
        conversation=ConversationSettings(
            message_buffer_initial_delay=0, message_buffer_max_delay=0
        ),
    )


def _with_timeout(settings: PlatformSettings, call: timedelta | None) -> PlatformSettings:
    if call is None:
        return settings
    turn = call * _TIMEOUTS_IN_TURN
    calls = {"llm_default_timeout_seconds": call, "llm_chat_timeout_seconds": call}
    groups = {
        "llm": settings.llm.model_copy(update=calls),
        "conversation": settings.conversation.model_copy(update={"turn_deadline_seconds": turn}),
        "queue": settings.queue.model_copy(update={"queue_lease_seconds": turn}),
    }
    return settings.model_copy(update=groups)


@asynccontextmanager
async def _open_media() -> AsyncIterator[Path]:
    """Make a temporary media folder, with the QRIS code that scenario shops send."""
    with TemporaryDirectory(prefix="scenario-media-") as folder:
        await MediaFolder(Path(folder)).put(QRIS_IMAGE, draw_code("QRIS (demo)"))
        yield Path(folder)


def _open_owner(database: DatabaseSettings) -> AbstractAsyncContextManager[asyncpg.Connection]:
    assert database.database_migration_url is not None, "its owner moves the clock"
    return connected(database.database_migration_url.get_secret_value())


async def _skip_sleep(_: float) -> None:
    await asyncio.sleep(0)
