"""Couriers' rates for a basket, and the tracking of a parcel."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final

import structlog

from commerce_agent.application.ports.delivery import (
    CourierKeyRefused,
    CouriersUnavailable,
    Parcel,
)
from commerce_agent.application.ports.turns.shop_agent import EffectKey
from commerce_agent.application.services.delivery.settings import DeliverySettings
from commerce_agent.application.services.delivery.terms import weigh
from commerce_agent.application.services.pricing.order_terms import Item, todays_subtotal
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderIncomplete
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.entities.ticket import TicketDraft
from commerce_agent.domain.services.delivery.couriers import (
    BookingNotSetUp,
    CourierAccount,
    NoShippingRate,
    Rate,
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
)
from commerce_agent.domain.services.delivery.places import places_of
from commerce_agent.domain.services.delivery.region_choice import RegionChooser
from commerce_agent.domain.services.delivery.routes import (
    PlaceUnclear,
    Route,
    courier_place,
    fallback_zone,
)
from commerce_agent.domain.services.payments.rules import for_delivery
from commerce_agent.domain.services.pricing import (
    free_threshold,
)
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from shared.kernel.ids import TenantId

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
            ShippingFeeNeeded: the shop has not chosen a fee.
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

    fee = accept_distance(tenant.selling.shipping, route, delivery, subtotal, warnings=None)
    return Rate(name="", fee=fee or 0)
