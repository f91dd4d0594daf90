"""The services of one gateway process, joined from the areas that declare and build them."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import Self

from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.value_objects.tenants.role import Viewer
from gateway.application.public_urls import PublicAddresses
from gateway.application.services.readiness import ReadinessService
from gateway.infrastructure.health_monitor import HealthMonitor
from gateway.infrastructure.persistence.idempotency import SqlIdempotencyStore
from gateway.wiring.auth import AuthServices
from gateway.wiring.commerce import BroadcastServices, CommerceServices, KnowledgeServices
from gateway.wiring.conversations import ConversationServices, HelpdeskServices
from gateway.wiring.jobs import JobServices
from gateway.wiring.setup import SetupServices
from gateway.wiring.webhooks import WebhookServices
from shared.cache.port import Cache
from shared.config.settings import PlatformSettings
from shared.media.folder import MediaStore


@dataclass(frozen=True, kw_only=True)
class CoreServices:
    """Settings, shared connections, and the features that have a group of their own."""

    settings: PlatformSettings
    stopping: asyncio.Event
    """Set at shutdown, so that open streams can end."""
    cache: Cache
    idempotency: SqlIdempotencyStore
    readiness: ReadinessService
    health: HealthMonitor
    addresses: PublicAddresses
    unit_of_work: UnitOfWorkFactory
    setup: SetupServices
    media: MediaStore
    knowledge: KnowledgeServices
    broadcasts: BroadcastServices
    helpdesk_for: Callable[[Viewer | None], HelpdeskServices]


@dataclass(frozen=True, kw_only=True)
class Container(
    CoreServices, AuthServices, WebhookServices, JobServices, ConversationServices, CommerceServices
):
    """Every object that lives as long as the process.

    Declare a new service in an area, without a default: mypy then checks that it is built.
    """

    @classmethod
    def of(
        cls,
        core: CoreServices,
        auth: AuthServices,
        webhooks: WebhookServices,
        jobs: JobServices,
        conversations: ConversationServices,
        commerce: CommerceServices,
    ) -> Self:
        """Join the areas."""
        areas = (core, auth, webhooks, jobs, conversations, commerce)
        return cls(**{name: service for area in areas for name, service in vars(area).items()})
