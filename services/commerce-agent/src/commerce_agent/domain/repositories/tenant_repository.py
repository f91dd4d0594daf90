"""Repository interfaces for tenants."""

from typing import Protocol

from commerce_agent.domain.entities.tenant import Tenant
from shared.kernel.ids import TenantId


class TenantRepository(Protocol):
    """Access to the unit of work's own tenant."""

    async def get(self, tenant_id: TenantId) -> Tenant:
        """Return the tenant. Raises `TenantNotFound`, also for any other tenant's id."""
        ...

    async def is_ai_paused(self) -> bool:
        """Check whether the AI is paused, and keep that from changing until the commit."""
        ...


class TenantRegistry(Protocol):
    """Tenant creation: the only write that is not scoped to an existing tenant."""

    async def add(self, tenant: Tenant) -> None:
        """Store a new tenant and its events immediately, in one transaction.

        Raises:
            SlugTaken: nothing was stored.
        """
        ...
