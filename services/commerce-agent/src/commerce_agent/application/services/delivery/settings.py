"""A shop's delivery settings, and its couriers' client, whose failures are reported."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from commerce_agent.application.ports.delivery import (
    Booking,
    BookingRequest,
    CourierBookings,
    CourierGateway,
    CourierGateways,
    CourierKeyRefused,
    Parcel,
)
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.delivery.couriers import (
    BadCourierAccount,
    BookingNotSetUp,
    CollectionMethod,
    CourierAccount,
    Rate,
    RateProvider,
    Tracking,
)
from commerce_agent.domain.services.delivery.rules import DeliveryRules
from shared.health.service_calls import (
    UNWATCHED,
    Cause,
    OutsideService,
    ServiceCall,
    ServiceWatch,
    cause_of,
)
from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId
from shared.security.crypto import KeyRing

KEY_COLUMN: Final = {"table": "tenants", "column": "delivery"}
_BITESHIP_KEY: Final = re.compile(r"biteship_(?:live|test)\.[!-~]{1,2000}")


@dataclass(frozen=True, slots=True)
class WatchedCouriers:
    """A `CourierGateway` that records the failures of the shop's account."""

    gateway: CourierGateway
    watch: ServiceWatch
    call: ServiceCall

    async def check_key(self) -> None:
        await self.gateway.check_key()

    async def rates(self, parcel: Parcel, couriers: Sequence[str]) -> list[Rate]:
        async with self.watch.calling(self.call, _explain):
            return await self.gateway.rates(parcel, couriers)

    async def track(self, courier: str, waybill: str) -> Tracking:
        async with self.watch.calling(self.call, _explain):
            return await self.gateway.track(courier, waybill)


@dataclass(frozen=True, slots=True)
class WatchedBookings:
    """`CourierBookings` that record the failures of the shop's account."""

    bookings: CourierBookings
    watch: ServiceWatch
    call: ServiceCall

    async def book(self, request: BookingRequest) -> Booking:
        # Staff see a refusal on its order, and a key that may not book yet still gives rates.
        async with self.watch.calling(self.call, _explain_outage):
            return await self.bookings.book(request)

    async def booking(self, provider_id: str) -> Booking:
        async with self.watch.calling(self.call, _explain):
            return await self.bookings.booking(provider_id)

    async def cancel(self, provider_id: str) -> None:
        async with self.watch.calling(self.call, _explain):
            await self.bookings.cancel(provider_id)


def _explain(error: Exception) -> Cause | None:
    if isinstance(error, CourierKeyRefused):
        return Cause.KEY_REFUSED
    if isinstance(error, Unavailable) and error.data.get("is_balance_empty"):
        return Cause.NO_CREDIT
    return _explain_outage(error)


def _explain_outage(error: Exception) -> Cause | None:
    """An error with the provider's ``reason`` rejects one parcel, and is no outage."""
    is_outage = isinstance(error, Unavailable) and "reason" not in error.data
    return cause_of(error) if is_outage else None


@dataclass(frozen=True, slots=True)
class DeliverySettings:
    uow: UnitOfWorkFactory
    keys: KeyRing
    gateways: CourierGateways
    watch: ServiceWatch = UNWATCHED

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
            zones = tuple(replace(each, area=each.area.official()) for each in rules.zones)
            rules = replace(rules, area=rules.area.official(), zones=zones)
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
        contact_name: str | None = None,
        contact_phone: str | None = None,
        origin_address: str | None = None,
        collection: CollectionMethod | None = None,
    ) -> CourierAccount:
        """Check the key with the provider and save the account. Omitted fields stay as saved.

        Raises:
            BadCourierAccount, BadPhone, BadText, CourierKeyRefused, CouriersUnavailable: nothing
                is changed.
        """
        tenant = await self._tenant(tenant_id)
        if tenant.currency != "IDR":
            raise BadCourierAccount("courier rates need a shop that sells in rupiah")
        given: dict[str, Any] = {
            "provider": provider,
            "origin_postal_code": origin_postal_code,
            "couriers": tuple(dict.fromkeys(couriers)),
            "key_ciphertext": b"",
            "contact_name": contact_name,
            "contact_phone": contact_phone,
            "origin_address": origin_address,
            "collection": collection,
        }
        fields = {name: value for name, value in given.items() if value is not None}
        saved = tenant.delivery.account
        account = replace(saved, **fields) if saved else CourierAccount(**fields)
        if provider is RateProvider.BITESHIP:
            key = key.strip() or self._key(tenant)
            if not _BITESHIP_KEY.fullmatch(key):
                raise BadCourierAccount("a Biteship key starts with biteship_live or biteship_test")
            cipher = self.keys.tenant(tenant.id, tenant.wrapped_key)
            account = replace(
                account, key_ciphertext=cipher.encrypt(key, row=tenant.id, **KEY_COLUMN)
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
        await self.watch.clear(ServiceCall(tenant_id, OutsideService.COURIERS))
        return account

    async def disconnect(self, tenant_id: TenantId) -> None:
        await self.change(tenant_id, lambda rules: replace(rules, account=None))
        await self.watch.clear(ServiceCall(tenant_id, OutsideService.COURIERS))

    def gateway(self, tenant: Tenant, account: CourierAccount) -> CourierGateway:
        """Open the gateway for the tenant's account. Raises `CouriersUnavailable`."""
        gateway = self.gateways.open(account.provider, self._key(tenant))
        return WatchedCouriers(gateway, self.watch, ServiceCall(tenant.id, OutsideService.COURIERS))

    def bookings(self, tenant: Tenant, account: CourierAccount) -> CourierBookings:
        """Open the account's bookings. Raises `CouriersUnavailable` and `BookingNotSetUp`."""
        gateway = self.gateways.open(account.provider, self._key(tenant))
        if not isinstance(gateway, CourierBookings):
            raise BookingNotSetUp
        call = ServiceCall(tenant.id, OutsideService.COURIERS, is_minor=True)
        return WatchedBookings(gateway, self.watch, call)

    def has_test_key(self, tenant: Tenant) -> bool:
        """Check for a key with which Biteship confirms bookings and sends no courier."""
        return self._key(tenant).startswith("biteship_test.")

    def _key(self, tenant: Tenant) -> str:
        account = tenant.delivery.account
        if account is None or not account.key_ciphertext:
            return ""
        cipher = self.keys.tenant(tenant.id, tenant.wrapped_key)
        return cipher.decrypt(account.key_ciphertext, row=tenant.id, **KEY_COLUMN)

    async def _tenant(self, tenant_id: TenantId) -> Tenant:
        async with self.uow(tenant_id) as uow:
            return await uow.tenants.get(tenant_id)
