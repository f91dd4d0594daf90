"""The connections and keys from which each area builds its services."""

import asyncio
from dataclasses import dataclass

from commerce_agent.application.services.knowledge.search import SemanticSearch
from commerce_agent.infrastructure.payment.payment_gateways import StoredPaymentGateways
from gateway.application.public_urls import PublicAddresses
from gateway.infrastructure.persistence.tenant_ciphers import TenantCiphers
from shared.cache.port import Cache
from shared.config.settings import PlatformSettings
from shared.media.folder import MediaStore
from shared.persistence.database import Database
from shared.security.crypto import KeyRing


@dataclass(frozen=True, slots=True, kw_only=True)
class Resources:
    settings: PlatformSettings
    stopping: asyncio.Event
    keys: KeyRing
    ciphers: TenantCiphers
    database: Database
    cache: Cache
    media: MediaStore
    addresses: PublicAddresses
    gateways: StoredPaymentGateways
    semantic: SemanticSearch | None = None
