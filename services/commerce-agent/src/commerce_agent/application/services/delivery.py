"""Delivery: a shop's settings, their effect on a basket, couriers' rates and tracking."""

import re
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from math import ceil
from typing import Any, Final

import structlog

from commerce_agent.application.ports.delivery import (
    Booking,
    BookingRequest,
    CourierBookings,
    CourierGateway,
    CourierGateways,
    CourierKeyRefused,
    CouriersUnavailable,
    Parcel,
)
from commerce_agent.application.ports.turns.shop_agent import EffectKey
from commerce_agent.application.services.pricing.order_terms import Item, todays_subtotal
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.order import Order, OrderIncomplete, RecapOutdated
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.entities.ticket import TicketDraft
from commerce_agent.domain.services.delivery.couriers import (
    BadCourierAccount,
    BookingNotSetUp,
    CollectionMethod,
    CourierAccount,
    NoShippingRate,
    Rate,
    RateProvider,
    ShippingOffer,
    Tracking,
    collecting_cash,
    offering_collection,
    split_tracking,
)
from commerce_agent.domain.services.delivery.limits import (
    Warnings,
    accept_distance,
    accept_route,
    accept_time,
)
from commerce_agent.domain.services.delivery.places import places_of
from commerce_agent.domain.services.delivery.region_choice import RegionChooser
from commerce_agent.domain.services.delivery.routes import (
    PlaceUnclear,
    Route,
    courier_place,
    fallback_zone,
)
from commerce_agent.domain.services.delivery.rules import DeliveryRules
from commerce_agent.domain.services.delivery.schedule import opening_hours
from commerce_agent.domain.services.payments.rules import for_delivery
from commerce_agent.domain.services.pricing import (
    ChargeKind,
    PriceTerms,
    charges,
    free_threshold,
    sum_of,
)
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from shared.health.service_calls import (
    UNWATCHED,
    Cause,
    OutsideService,
    ServiceCall,
    ServiceWatch,
    cause_of,
)
from shared.kernel.errors import Conflict, Unavailable
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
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


class ShippingQuoteNeeded(Conflict):
    code = "shipping_quote_needed"
    message = "Choose a courier service for this address and weight."


async def add_shipping_terms(
    uow: UnitOfWork,
    order: Order,
    terms: PriceTerms,
    *,
    at: datetime,
    warnings: Warnings | None = None,
) -> PriceTerms:
    """Check the order's time and address, and add the fee of its zone or its quote.

    With ``warnings``, the shop's limits are added to them instead of being raised.

    Raises:
        TimeNotAvailable, PlaceUnclear, OutsideDeliveryArea: it cannot be delivered like this.
        ShippingQuoteNeeded: it goes by courier, and has no quote for its address and weight.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    delivery = order.delivery
    if delivery is None or not (order.lines and order.is_open):
        return terms
    rules = tenant.delivery
    basic = tenant.selling.shipping
    if delivery.scheduled_for is not None:
        hours = opening_hours(tenant.business_hours, tenant.profile.hours)
        ready = accept_time(
            delivery.scheduled_for, hours, rules.lead_time, at, terms.ready, warnings
        )
        terms = replace(terms, ready=ready)
        # The same moment, in the time zone in which the customer reads it.
        local = delivery.scheduled_for.astimezone(hours.zone)
        delivery = replace(delivery, scheduled_for=local)
        order.carry_delivery(delivery)
    if delivery.method is DeliveryMethod.PICK_UP or order.adjustments.shipping_fee is not None:
        order.set_delivery(replace(delivery, quote=None))
        return terms
    regions = RegionChooser(rules, basic)
    delivery = regions.assume(delivery)
    route = accept_route(regions, delivery, warnings)
    quote = delivery.quote if route.by_courier else None
    order.set_delivery(replace(delivery, quote=quote))
    terms = replace(terms, place_free_from=route.free_from(basic, delivery.location))
    if route.zone is not None:
        fee = route.zone.fee_for(await weigh(uow, order.lines))
        return replace(terms, shipping_fee=fee, shipping_label=route.zone.name)
    if not route.by_courier:
        return replace(terms, shipping_fee=accept_distance(basic, delivery, warnings))
    if quote is None or not quote.fits(delivery.address, await weigh(uow, order.lines), at):
        raise ShippingQuoteNeeded
    return replace(terms, shipping_fee=quote.fee, shipping_label=quote.name)


async def require_current_delivery(uow: UnitOfWork, order: Order, *, at: datetime) -> None:
    """Raise `RecapOutdated` if the chosen time has passed or the quote no longer fits."""
    delivery = order.delivery
    if delivery is None or not order.is_open:
        return
    if delivery.scheduled_for is not None and delivery.scheduled_for < at:
        raise RecapOutdated("the chosen time has passed")
    quote = delivery.quote
    if quote and not quote.fits(delivery.address, await weigh(uow, order.lines), at):
        raise RecapOutdated("the shipping quote no longer fits the order")


async def weigh(uow: UnitOfWork, items: Iterable[Item]) -> int:
    """Return the weight of some items in grams, as the catalogue has it now."""
    default = (await uow.tenants.get(uow.tx.tenant_id)).delivery.default_grams
    return sum([await _weigh_item(uow, item, default) for item in with_weight(tuple(items))])


async def has_weights(uow: UnitOfWork, items: Sequence[Item]) -> bool:
    """Check that `weigh` needs no default weight for these items."""
    goods = with_weight(items)
    return all([await _weigh_item(uow, item, default=0) for item in goods])


def with_weight[ItemT: Item](items: Sequence[ItemT]) -> Sequence[ItemT]:
    """Leave out custom items beside products, where they are a service such as embroidery."""
    return [each for each in items if not each.is_custom] or items


async def _weigh_item(uow: UnitOfWork, item: Item, default: int) -> int:
    if item.is_custom:
        return ceil(default * item.quantity)
    product = await uow.products.get(item.product_id)
    variant = product.variant(item.variant_id)
    if isinstance(item, OrderLine) and item.pack:
        variant = replace(variant, pack=item.pack)
    return _grams(product, variant, item.quantity, default)


def _grams(product: Product, variant: Variant, steps: Exact, default: int) -> int:
    """Use the variant's own weight, or else its content's, its unit's or the shop's default."""
    if variant.weight_grams:
        return ceil(variant.weight_grams * steps)
    if pack := variant.pack:
        return _grams(product, product.base_of(variant), pack.count * steps, default)
    return ceil((variant.unit.grams or default) * variant.unit.to_units(steps))


log = structlog.get_logger()

_ESTIMATE_GRAMS: Final = 1000
_MIN_DECLARED_VALUE: Final = 1000
"""Biteship requires a value, even for an estimate without goods."""


@dataclass(frozen=True, slots=True)
class DeliveryService:
    """Couriers are asked outside transactions. A quote is checked again whenever it is charged."""

    uow: UnitOfWorkFactory
    settings: DeliverySettings

    async def offer(
        self,
        tenant_id: TenantId,
        delivery: Delivery,
        items: Sequence[Item] = (),
        *,
        grams: int | None = None,
        subtotal: int | None = None,
        customer_id: CustomerId | None = None,
        is_for_staff: bool = False,
        is_estimate: bool = False,
        payment_method: PaymentMethod | None = None,
        collects_rest: bool = False,
        warnings: Warnings | None = None,
    ) -> ShippingOffer:
        """List the ways to ship ``grams``, or else the items, or else one kilogram.

        Without a ``subtotal``, the items cost what the customer, or else the public, pays today.
        Without a ``payment_method``, the shop's first is assumed. Free shipping is by the cheapest
        service, unless staff choose. With ``collects_rest``, the courier is to collect cash anyway.

        Raises:
            PlaceUnclear, OutsideDeliveryArea, LocationNeeded, TooFar: the address has no fee.
            NoShippingRate, CouriersUnavailable: neither a courier nor the shop's table has one.
        """
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            at = await uow.now()
            known_grams = grams or await weigh(uow, items)
            grams = known_grams or _ESTIMATE_GRAMS
            if subtotal is None:
                subtotal = await todays_subtotal(uow, items, customer_id)

        accepted = tenant.payment_settings.methods
        methods = [method for method in accepted if method is not PaymentMethod.CASH]
        may_be_cod = PaymentMethod.COD in methods and not is_estimate
        rules = tenant.delivery
        basic = tenant.selling.shipping
        regions = RegionChooser(rules, basic, is_estimate)
        delivery = regions.assume(delivery)
        route = accept_route(regions, delivery, warnings)

        if route.by_courier and rules.account:
            destination = courier_place(places_of(delivery), is_estimate=is_estimate)
            parcel = Parcel(
                origin_postal_code=rules.account.origin_postal_code,
                postal_code=destination.postal_code,
                grams=grams,
                value=max(subtotal, _MIN_DECLARED_VALUE),
                may_be_cod=may_be_cod,
            )
            rates = await self._courier_rates(tenant, rules.account, parcel, delivery)
            place = f"{destination.region.label} {destination.postal_code}"
        else:
            rates = [_own_rate(tenant, route, delivery, grams=grams, subtotal=subtotal)]
            place = delivery.region

        is_cod = collects_rest
        if may_be_cod and not collects_rest:
            method = for_delivery(payment_method or methods[0], delivery)
            is_cod = method is PaymentMethod.COD

        threshold = free_threshold(route.free_from(basic, delivery.location), basic.free_from)
        is_free = threshold is not None and subtotal >= threshold
        is_cheapest_only = is_free and not is_for_staff
        if is_cod and (is_cheapest_only or collects_rest or len(methods) == 1):
            rates = collecting_cash(rates)
        if is_cheapest_only:
            rates = rates[:1]

        is_by_weight = route.by_courier or bool(route.zone and route.zone.fee_per_kg)
        return ShippingOffer(
            address=delivery.address,
            grams=grams,
            rates=tuple(rates),
            at=at,
            currency=tenant.currency,
            place=place,
            is_free=is_free,
            is_cod=is_cod,
            is_minimum=is_by_weight and not known_grams,
        )

    async def estimate(
        self,
        tenant_id: TenantId,
        delivery: Delivery,
        items: Sequence[Item],
        *,
        grams: int | None,
        customer_id: CustomerId | None,
    ) -> ShippingOffer:
        """List the rates before there is an order. Raises `CustomerNotFound`, and as `offer`."""
        if customer_id is not None:
            async with self.uow(tenant_id) as uow:
                await uow.customers.get(customer_id)
        return await self.offer(
            tenant_id, delivery, items, grams=grams, customer_id=customer_id, is_estimate=True
        )

    async def offer_for(
        self, order: Order, *, may_have_price_list: bool = True, warnings: Warnings | None = None
    ) -> ShippingOffer:
        """List the ways to ship an order. A basket has the prices of its next recap.

        Raises `OrderIncomplete`, and as `offer` does.
        """
        if not order.lines:
            raise OrderIncomplete("the order is empty", missing="lines")
        if order.delivery is None or order.delivery.method is DeliveryMethod.PICK_UP:
            raise OrderIncomplete("the order has no delivery address", missing="address")
        deal = order.adjustments.deposit_deal
        return await self.offer(
            order.tenant_id,
            order.delivery,
            order.lines,
            subtotal=order.subtotal.amount if order.number else None,
            customer_id=order.customer_id if may_have_price_list else None,
            payment_method=order.payment_method,
            collects_rest=deal is not None and deal.rest_on_delivery,
            warnings=warnings,
        )

    async def courier_services(
        self, tenant_id: TenantId, deliveries: Iterable[Delivery]
    ) -> list[Rate]:
        """List the services to the first address that names a place, the cheapest first.

        Raises `BookingNotSetUp`, `NoShippingRate`, `CouriersUnavailable`, `CourierKeyRefused`.
        """
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
        if (account := tenant.delivery.account) is None:
            raise BookingNotSetUp
        postal_code = account.origin_postal_code
        for delivery in deliveries:
            with suppress(PlaceUnclear):
                postal_code = courier_place(places_of(delivery)).postal_code
                break
        parcel = Parcel(
            origin_postal_code=account.origin_postal_code,
            postal_code=postal_code,
            grams=_ESTIMATE_GRAMS,
            value=_MIN_DECLARED_VALUE,
        )
        rates = await self.settings.gateway(tenant, account).rates(parcel, account.couriers)
        if not rates:
            raise NoShippingRate
        return sorted(rates, key=lambda each: (each.fee, each.code))

    async def choose(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        offer: ShippingOffer,
        requested: str,
        *,
        fence: EffectKey | None = None,
    ) -> Order:
        """Save the quote for one of the offer's services with the basket.

        Raises:
            ServiceUnclear, OrderNotFound, OrderNotOpen: nothing is changed.
        """
        quote = offer.choose(requested)
        async with self.uow(tenant_id, fence) as uow:
            order = await uow.orders.get(order_id)
            if order.delivery is not None:
                order.set_delivery(replace(order.delivery, quote=quote))
            await uow.commit()
        return order

    async def track(self, order: Order) -> Tracking | None:
        """Ask the courier about an order's parcel.

        Returns:
            ``None`` if the order has no tracking number of a known courier, or the shop no account.

        Raises:
            TrackingNotFound, CouriersUnavailable, CourierKeyRefused: there is no answer now.
        """
        courier, waybill = split_tracking(order.tracking)
        quote = order.delivery.quote if order.delivery else None
        courier = courier or (quote.courier if quote else "")
        if not (courier and waybill):
            return None
        async with self.uow(order.tenant_id) as uow:
            tenant = await uow.tenants.get(order.tenant_id)
        if tenant.delivery.account is None:
            return None
        return await self.settings.gateway(tenant, tenant.delivery.account).track(courier, waybill)

    async def is_simulated(self, order: Order) -> bool:
        """Check for a customer of the simulator, to whom no courier will go."""
        async with self.uow(order.tenant_id) as uow:
            return await uow.conversations.is_simulated(order.customer_id)

    async def lacks_courier(self, order: Order) -> bool:
        """Check for an order that is marked shipped although its booking came to nothing."""
        async with self.uow(order.tenant_id) as uow:
            shipment = (await uow.shipments.latest_of([order.id])).get(order.id)
        return shipment is not None and shipment.lacks_courier(order)

    async def _courier_rates(
        self, tenant: Tenant, account: CourierAccount, parcel: Parcel, delivery: Delivery
    ) -> list[Rate]:
        """Return the couriers' rates, the cheapest first, or else the fee of a fallback zone."""
        problem: Exception = NoShippingRate()
        try:
            if rates := await self.settings.gateway(tenant, account).rates(
                parcel, account.couriers
            ):
                rates = offering_collection(rates, account.collection)
                return sorted(rates, key=lambda each: (each.fee, each.code))
        except (CouriersUnavailable, CourierKeyRefused) as error:
            log.warning("courier_rates_failed", tenant=str(tenant.id), cause=error.detail)
            problem = CouriersUnavailable(error.detail)
            if isinstance(error, CourierKeyRefused) or "reason" in error.data:
                await self._report_rejection(tenant.id, error.detail)
        zone = fallback_zone(places_of(delivery), tenant.delivery)
        if zone is None:
            raise problem
        return [Rate(name=zone.name, fee=zone.fee_for(parcel.grams))]

    async def _report_rejection(self, tenant_id: TenantId, detail: str) -> None:
        """Open one ticket a day: a wrong key or an empty balance does not pass by itself."""
        async with self.uow(tenant_id) as uow:
            draft = TicketDraft.of_system(
                SystemText("couriers_refuse", {"detail": detail[:500]}),
                priority=TicketPriority.HIGH,
                source_key=f"couriers refuse {await uow.now():%Y-%m-%d}",
            )
            await open_ticket(uow, draft, opened_by="shipping")
            await uow.commit()


def _own_rate(
    tenant: Tenant, route: Route, delivery: Delivery, *, grams: int, subtotal: int
) -> Rate:
    """Return the fee of the route's zone, or else the shop's flat or distance fee."""
    if route.zone:
        return Rate(name=route.zone.name, fee=route.zone.fee_for(grams))

    fees = charges(Money(subtotal, tenant.currency), delivery, tenant.selling.shipping)
    return Rate(name="", fee=sum_of(fees, ChargeKind.SHIPPING))
