"""Queries across tenants, for the operator and for resolving a tenant by slug or id."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.tenant import ShopProfile
from commerce_agent.domain.value_objects.reports.cost_rates import CostRates, EarlierRates
from commerce_agent.domain.value_objects.tenants.restore_review import RestoreReview
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class TenantRow:
    id: TenantId
    slug: str
    name: str
    status: str
    currency: str
    timezone: str
    language: str
    profile: ShopProfile
    llm_config_name: str
    version: int
    created_at: datetime
    ai_paused_at: datetime | None = None
    ai_paused_by: str | None = None
    storefront_enabled: bool = False
    cost_rates: Mapping[str, str] = field(default_factory=dict)
    earlier_cost_rates: EarlierRates = field(default_factory=dict)
    restore: RestoreReview | None = None
    serves_at_once: bool = False
    """As in `DeliveryRules`."""

    @property
    def rates(self) -> CostRates:
        return CostRates.from_json(self.currency, self.cost_rates)


class TenantQueries(Protocol):
    """Tenant queries that run under the operator's role. Callers must authorize the request."""

    async def get(self, tenant_id: TenantId) -> TenantRow:
        """Raises `TenantNotFound`."""
        ...

    async def named(self, slug_or_id: str) -> TenantRow:
        """Get a tenant by slug or id. Raises `TenantNotFound`."""
        ...

    async def list(self, *, limit: int = 50, cursor: str | None = None) -> Page[TenantRow]:
        """List tenants, oldest first. Raises `BadCursor`, `BadLimit`."""
        ...
