"""The gateway's composition root: opens the connections and builds the `Container`."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from contextlib import aclosing, asynccontextmanager
from datetime import timedelta
from functools import lru_cache, partial

from pydantic import SecretStr
from sqlalchemy import text

from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.domain.value_objects.tenants.role import Viewer
from commerce_agent.infrastructure.alerts.health import HealthAlerts
from commerce_agent.infrastructure.alerts.sender import AlertSender
from commerce_agent.infrastructure.embeddings import open_embedder, semantic_search
from commerce_agent.infrastructure.payment.payment_gateways import open_payment_gateways
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.smtp import SmtpMailer
from commerce_agent.infrastructure.webhooks import HttpCallbackSender
from gateway.application.public_urls import PublicAddresses
from gateway.application.services.defaults import DefaultChannel, DefaultPaymentAccount
from gateway.application.services.jobs import AWAITED_JOB_TOPICS
from gateway.application.services.readiness import ReadinessService
from gateway.infrastructure.health_monitor import HealthMonitor
from gateway.infrastructure.persistence.idempotency import SqlIdempotencyStore
from gateway.infrastructure.persistence.tenant_ciphers import TenantCiphers
from gateway.infrastructure.queue_health import QueueHealth
from gateway.seeding import Seed, seeding
from gateway.wiring import container
from gateway.wiring.auth import build_auth
from gateway.wiring.commerce import build_broadcasts, build_commerce, build_knowledge
from gateway.wiring.conversations import HelpdeskServices, build_conversations, build_helpdesk
from gateway.wiring.jobs import build_jobs
from gateway.wiring.resources import Resources
from gateway.wiring.setup import build_shop_setup
from gateway.wiring.webhooks import build_webhooks
from shared.cache.open import open_cache
from shared.cache.port import Cache
from shared.config.settings import DatabaseSettings, PlatformSettings
from shared.health.service_failures import service_watch
from shared.inbox import InboxWriter
from shared.media.open import open_media
from shared.messaging.waker import open_waker
from shared.observability.heartbeat import is_alive
from shared.persistence.database import Database, connection, open_database
from shared.security.crypto import KeyRing, missing_key_message

_POOL_TIMEOUT = timedelta(milliseconds=250)
"""Longest wait for a free connection. An HTTP client is better served by a quick 503."""


class SettingMissing(Exception):
    """A variable that the gateway needs is not set."""


@asynccontextmanager
async def build(
    settings: PlatformSettings, stopping: asyncio.Event
) -> AsyncIterator[container.Container]:
    """Open the gateway's connections and build its services. Close them in reverse order.

    Raises:
        SettingMissing: MASTER_KEY or API_KEY_PEPPER is not set.
        DatabaseUnavailable: the database does not answer.
    """
    _required(settings.security.master_key, "MASTER_KEY")
    keys = KeyRing.from_settings(settings.security)
    pepper = _required(settings.security.api_key_pepper, "API_KEY_PEPPER")
    async with (
        open_waker(settings.database) as waker,
        open_database(_api_pool(settings.database), waker) as database,
        open_database(_webhook_pool(settings.database)) as webhook_database,
        open_cache(settings.cache, always=AWAITED_JOB_TOPICS) as cache,
        InboxWriter(database) as inbox,
        open_payment_gateways(settings, database, keys) as gateways,
        open_embedder(settings.embeddings) as embedder,
        aclosing(HttpCallbackSender(settings.security.outbound_allow_hosts)) as push,
    ):
        await database.require_own_schema()
        resources = Resources(
            settings=settings,
            stopping=stopping,
            keys=keys,
            ciphers=TenantCiphers(database, keys),
            database=database,
            cache=cache,
            media=open_media(settings.http.media_dir, settings.bucket, service_watch(database)),
            addresses=PublicAddresses(settings.http.base_url),
            gateways=gateways,
            semantic=semantic_search(database, embedder),
        )
        auth = build_auth(resources, pepper)
        webhooks = build_webhooks(resources, inbox, webhook_database)
        jobs = build_jobs(resources)
        conversations = build_conversations(resources)
        commerce = build_commerce(resources)
        alerts = HealthAlerts(
            AlertSender(database, keys, push, settings.http.base_url),
            mailer=SmtpMailer(database, keys, settings.email) if settings.email.smtp_host else None,
        )

        @lru_cache(maxsize=1000)
        def helpdesk_for(viewer: Viewer | None) -> HelpdeskServices:
            return build_helpdesk(resources, services, viewer)

        core = container.CoreServices(
            settings=settings,
            stopping=stopping,
            cache=cache,
            idempotency=SqlIdempotencyStore(database, resources.ciphers, pepper),
            readiness=_readiness(settings, database, cache),
            health=HealthMonitor(database, settings, alerts),
            addresses=resources.addresses,
            unit_of_work=partial(SqlUnitOfWork, database),
            setup=build_shop_setup(resources, pepper, jobs, conversations, commerce),
            media=resources.media,
            knowledge=build_knowledge(resources),
            broadcasts=build_broadcasts(resources),
            helpdesk_for=helpdesk_for,
        )
        services = container.Container.of(core, auth, webhooks, jobs, conversations, commerce)
        async with seeding(*_seeds(settings, services)):
            yield services


def _api_pool(settings: DatabaseSettings) -> DatabaseSettings:
    timeout = min(_POOL_TIMEOUT, settings.database_pool_timeout_seconds)
    return settings.model_copy(update={"database_pool_timeout_seconds": timeout})


def _webhook_pool(settings: DatabaseSettings) -> DatabaseSettings:
    """A separate small pool, so that slow API requests cannot delay webhooks."""
    size = {"database_pool_size": 1, "database_max_overflow": 1}
    return _api_pool(settings).model_copy(update=size)


def _seeds(settings: PlatformSettings, services: container.Container) -> Iterator[Seed]:
    """Yield the channel and payment accounts that the settings define for DEFAULT_TENANT."""
    waha = settings.waha
    payments = settings.payments
    tenant = settings.security.default_tenant
    if tenant is None:
        return
    if waha.waha_server_url is not None:
        yield DefaultChannel(
            tenants=services.tenant_queries,
            channels=services.channels,
            tenant=tenant,
            server=waha.waha_server_url,
            api_key=waha.waha_api_key,
        )
    account = partial(
        DefaultPaymentAccount,
        tenants=services.tenant_queries,
        accounts=services.payment_accounts,
        tenant=tenant,
    )
    if payments.midtrans_server_key is not None:
        yield account(
            provider=PaymentProvider.MIDTRANS,
            is_production=payments.midtrans_is_production,
            secret_key=payments.midtrans_server_key.get_secret_value(),
        )
    if payments.xendit_secret_key is not None:
        key = payments.xendit_secret_key.get_secret_value()
        token = payments.xendit_callback_token
        yield account(
            provider=PaymentProvider.XENDIT,
            is_production=PaymentProvider.XENDIT.moves_money(key) is not False,
            secret_key=key,
            webhook_secret=token.get_secret_value() if token else None,
        )


def _readiness(settings: PlatformSettings, database: Database, cache: Cache) -> ReadinessService:
    run_dir = settings.observability.run_dir
    broker = settings.queue.rabbitmq_url
    services = settings.observability.ready_services
    queues = QueueHealth(database, broker.get_secret_value() if broker else None)

    async def ask_database() -> None:
        async with connection(database.engine) as opened:
            await opened.execute(text("SELECT 1"))

    def beats(service: str) -> bool:
        return run_dir is not None and is_alive(run_dir, service)

    return ReadinessService(ask_database, cache, services, beats, queues.sample)


def _required(value: SecretStr | None, name: str) -> SecretStr:
    if value is None:
        raise SettingMissing(missing_key_message(name))
    return value
