"""A shop's delivery settings, and its account for courier rates."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Final

from commerce_agent.application.ports.couriers import CourierGateway, CourierGateways, Parcel
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.shipping.couriers import (
    BadCourierAccount,
    CourierAccount,
    RateProvider,
)
from commerce_agent.domain.services.shipping.rules import DeliveryRules
from shared.kernel.ids import TenantId
from shared.security.crypto import KeyRing

_KEY_COLUMN: Final = {"table": "tenants", "column": "delivery"}
_BITESHIP_KEY: Final = re.compile(r"biteship_(?:live|test)\.[!-~]{1,2000}")


@dataclass(frozen=True, slots=True)
class DeliverySettings:
    uow: UnitOfWorkFactory
    keys: KeyRing
    gateways: CourierGateways

    async def get(self, tenant_id: TenantId) -> DeliveryRules:
        return (await self._tenant(tenant_id)).delivery

    async def change(
        self, tenant_id: TenantId, edit: Callable[[DeliveryRules], DeliveryRules]
    ) -> DeliveryRules:
        """Replace the rules with ``edit(rules)``. Placed orders keep their fees.

        Raises:
            BadDeliveryRules, BadText, UnknownPlace, AmbiguousPlace: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            rules = edit(tenant.delivery)
            rules.validate_places()
            tenant.set_delivery_rules(rules, at=await uow.now())
            await uow.commit()
        return rules

    async def connect(
        self,
        tenant_id: TenantId,
        *,
        provider: RateProvider,
        origin_postal_code: str,
        couriers: Sequence[str],
        key: str = "",
    ) -> CourierAccount:
        """Check the key with the provider and save the account. No ``key`` keeps the saved one.

        Raises:
            BadCourierAccount, CourierKeyRefused, CouriersUnavailable: nothing is changed.
        """
        tenant = await self._tenant(tenant_id)
        if tenant.currency != "IDR":
            raise BadCourierAccount("courier rates need a shop that sells in rupiah")
        account = CourierAccount(
            provider=provider,
            origin_postal_code=origin_postal_code,
            couriers=tuple(dict.fromkeys(couriers)),
        )
        if provider is RateProvider.BITESHIP:
            key = key.strip() or self._key(tenant)
            if not _BITESHIP_KEY.fullmatch(key):
                raise BadCourierAccount("a Biteship key starts with biteship_live or biteship_test")
            cipher = self.keys.tenant(tenant.id, tenant.wrapped_key)
            account = replace(
                account, key_ciphertext=cipher.seal(key, row=tenant.id, **_KEY_COLUMN)
            )
        gateway = self.gateways.open(provider, key)
        await gateway.check_key()
        # Only a rate lookup, which is charged, shows an empty balance.
        origin_code = account.origin_postal_code
        trial = Parcel(
            origin_postal_code=origin_code, postal_code=origin_code, grams=1000, value=10_000
        )
        await gateway.rates(trial, account.couriers)
        await self.change(tenant_id, lambda rules: replace(rules, account=account))
        return account

    async def disconnect(self, tenant_id: TenantId) -> None:
        await self.change(tenant_id, lambda rules: replace(rules, account=None))

    def gateway(self, tenant: Tenant, account: CourierAccount) -> CourierGateway:
        """Open the gateway for the tenant's account. Raises `CouriersUnavailable`."""
        return self.gateways.open(account.provider, self._key(tenant))

    def _key(self, tenant: Tenant) -> str:
        account = tenant.delivery.account
        if account is None or not account.key_ciphertext:
            return ""
        cipher = self.keys.tenant(tenant.id, tenant.wrapped_key)
        return cipher.open(account.key_ciphertext, row=tenant.id, **_KEY_COLUMN)

    async def _tenant(self, tenant_id: TenantId) -> Tenant:
        async with self.uow(tenant_id) as uow:
            return await uow.tenants.get(tenant_id)
