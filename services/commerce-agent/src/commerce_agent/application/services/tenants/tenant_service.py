"""Tenant management: creating shops and changing their settings."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.tenant import ShopProfile, Tenant
from commerce_agent.domain.repositories.tenant_repository import TenantRegistry
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.selling import SellingRules
from commerce_agent.domain.value_objects.service_rules import ServiceRules
from shared.kernel.clock import Clock
from shared.kernel.ids import TenantId, new_id
from shared.security.crypto import KeyRing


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
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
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
            await uow.commit()
        return tenant

    async def selling(self, tenant_id: TenantId) -> SellingRules:
        """Return the shop's selling rules."""
        async with self.uow(tenant_id) as uow:
            return (await uow.tenants.get(tenant_id)).selling

    async def set_selling_rules(self, tenant_id: TenantId, rules: SellingRules) -> SellingRules:
        """Replace the selling rules. They also apply to open baskets."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tenant.set_selling_rules(rules, at=self.now())
            await uow.commit()
        return rules

    async def service(self, tenant_id: TenantId) -> ServiceRules:
        """Return the shop's customer service rules."""
        async with self.uow(tenant_id) as uow:
            return (await uow.tenants.get(tenant_id)).service

    async def set_service_rules(self, tenant_id: TenantId, rules: ServiceRules) -> ServiceRules:
        """Replace the customer service rules."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tenant.set_service_rules(rules, at=self.now())
            await uow.commit()
        return rules

    async def suspend(self, tenant_id: TenantId) -> Tenant:
        """Suspend a shop. Nothing is deleted."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tenant.suspend(at=self.now())
            await uow.commit()
        return tenant

    async def resume(self, tenant_id: TenantId) -> Tenant:
        """Resume a suspended shop."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tenant.resume(at=self.now())
            await uow.commit()
        return tenant
