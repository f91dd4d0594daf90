"""The catalogue's services over a unit of work, at a fixed time."""

from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.repositories.tenant_repository import TenantRegistry
from shared.security.crypto import KeyRing
from tests.support.rows import MASTER_KEY

NOW = datetime(2026, 3, 1, 9, 30, tzinfo=UTC)

KEYS = KeyRing(MASTER_KEY)


@dataclass(frozen=True)
class Shop:
    """A unit of work factory with the catalogue's services over it, at one moment."""

    uow: UnitOfWorkFactory
    registry: TenantRegistry

    @property
    def tenants(self) -> TenantService:
        return TenantService(self.uow, self.registry, KEYS, lambda: NOW)

    @property
    def channels(self) -> ChannelService:
        return ChannelService(self.uow, KEYS, lambda: NOW)

    @property
    def products(self) -> ProductService:
        return ProductService(self.uow, lambda: NOW)

    @property
    def customers(self) -> CustomerService:
        return CustomerService(self.uow, lambda: NOW)

    async def a_tenant(self, slug: str = "kopi-senja", **fields: Any) -> Tenant:
        return await self.tenants.create(slug=slug, name="Kopi Senja", **fields)
