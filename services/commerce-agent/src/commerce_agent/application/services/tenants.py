"""Tenant management: creating shops and changing their settings."""

from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from dataclasses import asdict, dataclass, replace
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.tenant import ShopProfile, Tenant, Tone
from commerce_agent.domain.repositories.tenant_repository import TenantRegistry
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.orders.selling import SellingRules
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.pricing import TaxRule
from commerce_agent.domain.value_objects.reports.cost_rates import CostRates
from commerce_agent.domain.value_objects.tenants.service_rules import ServiceRules, Shift
from shared.kernel.clock import Clock
from shared.kernel.ids import TenantId, new_id
from shared.security.crypto import KeyRing


@dataclass(frozen=True, slots=True, kw_only=True)
class AiBehaviour:
    """How the shop's AI talks and when it hands over. See `ShopProfile` and `ServiceRules`."""

    persona: str
    tone: Tone
    hand_over_rules: tuple[str, ...]
    hand_over_words: tuple[str, ...]
    returns_after: timedelta | None
    instructions: tuple[str, ...] | None = None
    """``None``, here and below, keeps what is saved."""
    explains_lost_sales: bool | None = None
    gives_advice: bool | None = None

    @classmethod
    def of(cls, tenant: Tenant) -> AiBehaviour:
        return cls(
            persona=tenant.profile.persona,
            tone=tenant.profile.tone,
            hand_over_rules=tenant.profile.hand_over_rules,
            hand_over_words=tenant.profile.hand_over_words,
            returns_after=tenant.service.ai_returns_after,
            instructions=tenant.profile.instructions,
            explains_lost_sales=tenant.profile.explains_lost_sales,
            gives_advice=tenant.profile.gives_advice,
        )


@dataclass(frozen=True, slots=True)
class TenantService:
    """Tenant operations. ``create`` is for the operator; the rest run in the tenant's own scope."""

    uow: UnitOfWorkFactory
    registry: TenantRegistry
    keys: KeyRing
    now: Clock

    async def create(
        self,
        *,
        slug: str,
        name: str,
        currency: str = "IDR",
        timezone: str = "Asia/Jakarta",
        language: str = "id",
        profile: ShopProfile | None = None,
        llm_config_name: str = "offline",
    ) -> Tenant:
        """Create a shop with its own encryption key.

        Raises:
            SlugTaken: another shop has this slug.
            Invalid: a value is invalid.
        """
        tenant_id = TenantId(new_id())
        tenant = Tenant.create(
            tenant_id=tenant_id,
            slug=slug,
            name=name,
            wrapped_key=self.keys.new_wrapped_key(tenant_id),
            at=self.now(),
            currency=currency,
            timezone=timezone,
            language=language,
            profile=profile,
            llm_config_name=llm_config_name,
        )
        await self.registry.add(tenant)
        return tenant

    async def get(self, tenant_id: TenantId) -> Tenant:
        """Raises `TenantNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await uow.tenants.get(tenant_id)

    async def update(
        self,
        tenant_id: TenantId,
        *,
        name: str | None = None,
        timezone: str | None = None,
        language: str | None = None,
        profile: ShopProfile | None = None,
        llm_config_name: str | None = None,
        profile_changes: Mapping[str, Any] | None = None,
        expected_version: int | None = None,
    ) -> Tenant:
        """Update a shop. ``None`` leaves a field unchanged.

        ``profile`` replaces the whole profile, ``profile_changes`` only the fields that it names.

        Raises:
            VersionConflict: the caller has not seen the latest version.
            Invalid: a value is invalid.
        """
        async with self._editing(tenant_id) as tenant:
            expect_version(tenant.version, expected_version)
            if profile_changes:
                profile = replace(profile or tenant.profile, **profile_changes)
            tenant.update(
                at=self.now(),
                name=name,
                timezone=timezone,
                language=language,
                profile=profile,
                llm_config_name=llm_config_name,
            )
        return tenant

    async def selling(self, tenant_id: TenantId) -> SellingRules:
        """Return the shop's selling rules."""
        async with self.uow(tenant_id) as uow:
            return (await uow.tenants.get(tenant_id)).selling

    async def set_selling_rules(self, tenant_id: TenantId, rules: SellingRules) -> SellingRules:
        """Replace the selling rules but the low-stock limit. They also apply to open baskets."""
        async with self._editing(tenant_id) as tenant:
            rules = replace(
                rules,
                low_stock_at=tenant.selling.low_stock_at,
                counts_stock=tenant.selling.counts_stock,
            )
            tenant.set_selling_rules(rules, at=self.now())
        return rules

    async def service(self, tenant_id: TenantId) -> ServiceRules:
        """Return the shop's customer service rules."""
        async with self.uow(tenant_id) as uow:
            return (await uow.tenants.get(tenant_id)).service

    async def set_service_rules(self, tenant_id: TenantId, rules: ServiceRules) -> ServiceRules:
        """Replace the customer service rules."""
        async with self._editing(tenant_id) as tenant:
            tenant.set_service_rules(rules, at=self.now())
        return rules

    async def set_hours(
        self,
        tenant_id: TenantId,
        *,
        week: tuple[tuple[Shift, ...], ...],
        holidays: frozenset[date],
        away: str | None = None,
    ) -> Tenant:
        """Set the hours that count, and make them the ones that customers are told.

        Raises:
            BadBusinessHours, BadText: nothing is changed.
        """
        async with self._editing(tenant_id) as tenant:
            away = tenant.service.away if away is None else away
            rules = replace(tenant.service, week=week, holidays=holidays, away=away)
            tenant.set_service_rules(rules, at=self.now())
            tenant.update(profile=replace(tenant.profile, hours=""), at=self.now())
        return tenant

    async def set_behaviour(self, tenant_id: TenantId, behaviour: AiBehaviour) -> Tenant:
        """Set how the AI talks and when it hands over. Raises `BadText`, `BadServiceRules`."""
        changes = {name: value for name, value in asdict(behaviour).items() if value is not None}
        returns_after = changes.pop("returns_after", None)
        async with self._editing(tenant_id) as tenant:
            tenant.update(profile=replace(tenant.profile, **changes), at=self.now())
            rules = replace(tenant.service, ai_returns_after=returns_after)
            tenant.set_service_rules(rules, at=self.now())
        return tenant

    async def set_shipping(self, tenant_id: TenantId, rule: ShippingRule) -> None:
        """Replace the shipping rule and leave the other selling rules as they are."""
        async with self._editing(tenant_id) as tenant:
            tenant.set_selling_rules(replace(tenant.selling, shipping=rule), at=self.now())

    async def set_tax(self, tenant_id: TenantId, rule: TaxRule) -> TaxRule:
        """Replace the tax and service charge. They apply from each basket's next recap."""
        async with self._editing(tenant_id) as tenant:
            tenant.set_tax(rule, at=self.now())
        return rule

    async def set_cost_rates(
        self, tenant_id: TenantId, entered: Mapping[str, Decimal]
    ) -> CostRates:
        """Replace the shop's own rates. Raises `BadRate`."""
        async with self._editing(tenant_id) as tenant:
            tenant.set_rates(CostRates(tenant.currency, entered), at=self.now())
        return tenant.rates

    async def set_storefront(
        self, tenant_id: TenantId, *, enabled: bool | None = None, **changes: Any
    ) -> Tenant:
        """Switch the public catalogue, or change fields of its `StorefrontSettings`."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            enabled = tenant.storefront_enabled if enabled is None else enabled
            settings = replace(tenant.storefront, **changes)
            for added in set(settings.first_products) - set(tenant.storefront.first_products):
                await uow.products.get(added)  # raises `ProductNotFound`
            tenant.set_storefront(enabled=enabled, settings=settings, at=self.now())
            await uow.commit()
        return tenant

    async def set_checking_model(
        self, tenant_id: TenantId, name: str | None, *, default: bool = False
    ) -> None:
        """Choose the checking model. ``None`` means off, or the chat model if ``default``."""
        async with self._editing(tenant_id) as tenant:
            tenant.set_checking_model(name, at=self.now(), default=default)

    async def switch_proposals(self, tenant_id: TenantId, *, is_on: bool) -> None:
        """Start or stop making proposals. The open ones stay."""
        async with self._editing(tenant_id) as tenant:
            tenant.switch_proposals(is_on=is_on, at=self.now())

    async def switch_forgetting(self, tenant_id: TenantId, *, is_on: bool) -> None:
        """Start or stop forgetting quiet chats. Either answer ends the offer on Home."""
        async with self._editing(tenant_id) as tenant:
            tenant.switch_forgetting(is_on=is_on, at=self.now())

    async def suspend(self, tenant_id: TenantId) -> Tenant:
        """Suspend a shop. Nothing is deleted."""
        async with self._editing(tenant_id) as tenant:
            tenant.suspend(at=self.now())
        return tenant

    async def resume(self, tenant_id: TenantId) -> Tenant:
        """Resume a suspended shop."""
        async with self._editing(tenant_id) as tenant:
            tenant.resume(at=self.now())
        return tenant

    @asynccontextmanager
    async def _editing(self, tenant_id: TenantId) -> AsyncIterator[Tenant]:
        """Yield the shop, and commit its changes unless the block raises."""
        async with self.uow(tenant_id) as uow:
            yield await uow.tenants.get(tenant_id)
            await uow.commit()
