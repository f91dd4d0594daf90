"""The commerce agent's composition root. `commerce_agent.wiring` builds its parts.

LLM libraries are imported only when the agent is built, so help texts, migrations and tests with
their own agent start quickly.
"""

import random
from collections.abc import AsyncIterator, Mapping
from contextlib import AsyncExitStack, aclosing, asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING, Final

from commerce_agent.application.handlers.wa_message_handler import WAMessageHandler
from commerce_agent.application.ports.channels import (
    ChannelFiles,
    ChannelFilesByKind,
    ChannelServers,
)
from commerce_agent.application.ports.delivery import CourierGateways
from commerce_agent.application.ports.inbound import Transcriber
from commerce_agent.application.ports.knowledge import Embedder
from commerce_agent.application.ports.payments.accounts import PaymentGateways
from commerce_agent.application.ports.turns.shop_agent import ShopAgent
from commerce_agent.application.ports.webhooks import CallbackSender
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.inbound.history_backfill import HistoryBackfillService
from commerce_agent.application.services.turns.turn_service import TurnService
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.delivery.gateways import HttpCourierGateways
from commerce_agent.infrastructure.embeddings import open_embedder
from commerce_agent.infrastructure.payment.payment_gateways import open_payment_gateways
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.transcription import open_transcriber
from commerce_agent.infrastructure.waha import StoredChannelFiles, WahaChannelServers
from commerce_agent.infrastructure.webhooks import HttpCallbackSender
from commerce_agent.infrastructure.whatsapp_cloud import (
    CloudChannelFiles,
    GraphClients,
)
from commerce_agent.wiring.agent import build_turns
from commerce_agent.wiring.resources import ModelServices, Resources
from commerce_agent.wiring.routes import build_message_handler, build_routes
from shared.cache.open import open_cache
from shared.cache.port import Cache
from shared.channels.capabilities import ChannelKind
from shared.config.settings import PlatformSettings
from shared.health.service_failures import service_watch
from shared.media.open import open_media
from shared.messaging.platform import QueueRuntime
from shared.messaging.port import Route
from shared.persistence.database import Database
from shared.security.crypto import KeyRing

if TYPE_CHECKING:
    from llm_worker.infrastructure.llm.guards import ResilienceState


_META_DOWNLOAD_TIMEOUT: Final = timedelta(seconds=45)
_WAHA_LOOKUP_TIMEOUT: Final = timedelta(seconds=10)
"""Timeout of one WAHA request for identities or history."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Container:
    """The wired services that the worker runs and tests inspect."""

    work: QueueRuntime
    routes: Mapping[str, Route]
    sweeper: SqlSweeper
    conversations: ConversationService
    messages: WAMessageHandler
    turns: TurnService
    repair: HistoryBackfillService


@asynccontextmanager
async def build(
    settings: PlatformSettings,
    work: QueueRuntime,
    agent: ShopAgent | None = None,
    guards: "ResilienceState | None" = None,
) -> AsyncIterator[Container]:
    """Build the container on an open database and queue.

    ``agent`` replaces the LLM agent, whose libraries are then not loaded. Pass ``guards`` when an
    LLM worker in the same process shares its circuit breakers and publishes their status.

    Raises:
        WeakKey: MASTER_KEY is missing or not a key.
    """
    keys = KeyRing.from_settings(settings.security)
    async with (
        open_cache(settings.cache) as cache,
        aclosing(HttpCallbackSender(settings.security.outbound_allow_hosts)) as sender,
        open_payment_gateways(settings, work.database, keys) as gateways,
        open_embedder(settings.embeddings) as embedder,
        open_transcriber(settings.transcription) as transcriber,
        aclosing(HttpCourierGateways.of(settings)) as couriers,
        AsyncExitStack() as opened,
    ):
        conversations = ConversationService(
            partial(SqlUnitOfWork, work.database), CacheChangeNotifier(cache)
        )
        models = None
        if agent is None:
            from commerce_agent.wiring.models import open_agent

            agent, models = await opened.enter_async_context(
                open_agent(
                    settings,
                    work.database,
                    keys,
                    cache,
                    conversations,
                    gateways=gateways,
                    couriers=couriers,
                    embedder=embedder,
                    guards=guards,
                )
            )
        yield assemble(
            settings,
            work,
            keys,
            cache,
            conversations,
            agent,
            gateways,
            sender=sender,
            embedder=embedder,
            transcriber=transcriber,
            couriers=couriers,
            models=models,
        )


def assemble(
    settings: PlatformSettings,
    work: QueueRuntime,
    keys: KeyRing,
    cache: Cache,
    conversations: ConversationService,
    agent: ShopAgent,
    gateways: PaymentGateways,
    servers: ChannelServers | None = None,
    sender: CallbackSender | None = None,
    files: ChannelFiles | None = None,
    embedder: Embedder | None = None,
    transcriber: Transcriber | None = None,
    couriers: CourierGateways | None = None,
    models: ModelServices | None = None,
) -> Container:
    """Wire the services and task routes from already opened resources."""
    database = work.database
    uow = partial(SqlUnitOfWork, database)
    watch = service_watch(database)
    waha = WahaChannelServers(
        keys, settings.outbound_hosts, _WAHA_LOOKUP_TIMEOUT, settings.waha.waha_server_url
    )
    resources = Resources(
        settings=settings,
        database=database,
        uow=uow,
        keys=keys,
        announcements=CacheChangeNotifier(cache),
        media=open_media(settings.http.media_dir, settings.bucket, watch),
        watch=watch,
        rng=random.Random(),
        gateways=gateways,
        couriers=couriers or HttpCourierGateways.of(settings),
        servers=servers or waha,
        files=files or _channel_files(waha, database),
        sender=sender or HttpCallbackSender(settings.security.outbound_allow_hosts),
        embedder=embedder,
        transcriber=transcriber,
        models=models or ModelServices(),
    )

    messages = build_message_handler(resources)
    turns = build_turns(settings, uow, agent, cache, awaits_transcripts=transcriber is not None)
    repair = HistoryBackfillService(uow=uow, servers=resources.servers)
    return Container(
        work=work,
        routes=build_routes(resources, messages, turns, repair),
        sweeper=SqlSweeper(database),
        conversations=conversations,
        messages=messages,
        turns=turns,
        repair=repair,
    )


def _channel_files(waha: WahaChannelServers, database: Database) -> ChannelFiles:
    stored = StoredChannelFiles(waha, database)
    cloud = CloudChannelFiles(GraphClients(waha.keys, waha.allow_hosts, _META_DOWNLOAD_TIMEOUT))
    return ChannelFilesByKind(
        {ChannelKind.WAHA: stored, ChannelKind.SIMULATOR: stored, ChannelKind.WHATSAPP_CLOUD: cloud}
    )
