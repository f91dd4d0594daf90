"""The connections, clients and models from which the worker builds its services."""

import random
from dataclasses import dataclass

from commerce_agent.application.ports.channels import (
    ChannelFiles,
    ChannelServers,
)
from commerce_agent.application.ports.delivery import CourierGateways
from commerce_agent.application.ports.inbound import Transcriber
from commerce_agent.application.ports.knowledge import Embedder
from commerce_agent.application.ports.model_health import ShopModels
from commerce_agent.application.ports.payments.accounts import PaymentGateways
from commerce_agent.application.ports.payments.proof_reader import ProofReader
from commerce_agent.application.ports.readings import ChatReader
from commerce_agent.application.ports.webhooks import CallbackSender
from commerce_agent.application.services.ai_tests.runner import AiTestRunner
from commerce_agent.application.services.imports.reading.service import ListReading
from commerce_agent.application.services.reports.lost_sales import ReasonReader
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from shared.config.settings import PlatformSettings
from shared.health.service_calls import ServiceWatch
from shared.media.folder import MediaStore
from shared.persistence.database import Database
from shared.security.crypto import KeyRing


@dataclass(frozen=True, slots=True, kw_only=True)
class ModelServices:
    """What calls a shop's model, apart from the agent. Its feature is off while one is missing."""

    proof_reader: ProofReader | None = None
    chat_reader: ChatReader | None = None
    lost_reasons: ReasonReader | None = None
    list_reading: ListReading | None = None
    ai_tests: AiTestRunner | None = None
    shop_models: ShopModels | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Resources:
    settings: PlatformSettings
    database: Database
    uow: UnitOfWorkFactory
    keys: KeyRing
    announcements: CacheChangeNotifier
    media: MediaStore
    watch: ServiceWatch
    rng: random.Random
    gateways: PaymentGateways
    couriers: CourierGateways
    servers: ChannelServers
    files: ChannelFiles
    sender: CallbackSender
    embedder: Embedder | None
    transcriber: Transcriber | None
    models: ModelServices
