"""Shipping rates for an address or a basket, the choice of a service, and tracking."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

import structlog

from commerce_agent.application.ports.couriers import (
    CourierKeyRefused,
    CouriersUnavailable,
    Parcel,
)
from commerce_agent.application.ports.turns.shop_agent import EffectKey
from commerce_agent.application.services.shipping.order_terms import Item, list_price, weigh
from commerce_agent.application.services.shipping.settings import DeliverySettings
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order, OrderIncomplete
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.entities.ticket import TicketDraft
from commerce_agent.domain.services.payment_choice import for_delivery
from commerce_agent.domain.services.pricing import ChargeKind, charges, sum_of
from commerce_agent.domain.services.shipping.couriers import (
    CourierAccount,
    Rate,
    Tracking,
    collecting_cash,
    split_tracking,
)
from commerce_agent.domain.services.shipping.offer import NoShippingRate, ShippingOffer
from commerce_agent.domain.services.shipping.routes import (
    courier_destination,
    find_fallback,
    find_route,
    with_home_city,
)
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payment_method import PaymentMethod
from commerce_agent.domain.value_objects.system_text import SystemText
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from shared.kernel.ids import TenantId
from shared.kernel.money import Money

log = structlog.get_logger()

_ESTIMATE_GRAMS: Final = 1000
_MIN_DECLARED_VALUE: Final = 1000
"""Biteship requires a value, even for an estimate without goods."""


@dataclass(frozen=True, slots=True)
class ShippingService:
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
        subtotal: int = 0,
        is_estimate: bool = False,
        payment_method: PaymentMethod | None = None,
    ) -> ShippingOffer:
        """List the ways to ship ``grams``, or else the items, or else one kilogram.

        Without a ``payment_method``, the shop's first is assumed.

        Raises:
            PlaceUnclear, OutsideDeliveryArea, LocationNeeded, TooFar: the address has no fee.
            NoShippingRate, CouriersUnavailable: neither a courier nor the shop's table has one.
        """
        async with self.uow(tenant_id) as uow:
            tenant, at = await uow.tenants.get(tenant_id), await uow.now()
            grams = grams or await weigh(uow, items) or _ESTIMATE_GRAMS
            methods = [m for m in tenant.payment_settings.methods if m is not PaymentMethod.CASH]
            may_be_cod = PaymentMethod.COD in methods and not is_estimate
            value = subtotal or (await list_price(uow, items) if may_be_cod else 0)
        rules, basic = tenant.delivery, tenant.selling.shipping
        delivery = with_home_city(delivery, rules, basic, is_estimate=is_estimate)
        route, place = find_route(delivery.address, rules, basic), ""
        if route.by_courier and rules.account:
            destination = courier_destination(delivery.address, is_estimate=is_estimate)
            parcel = Parcel(
                origin_postal_code=rules.account.origin_postal_code,
                postal_code=destination.postal_code,
                grams=grams,
                value=max(value, _MIN_DECLARED_VALUE),
                may_be_cod=may_be_cod,
            )
            rates = await self._courier_rates(tenant, rules.account, parcel, delivery.address)
            place = f"{destination.region.label} {destination.postal_code}"
        elif route.zone:
            rates = [Rate(name=route.zone.name, fee=route.zone.fee_for(grams))]
        else:
            fees = charges(Money(subtotal, tenant.currency), delivery, basic)
            rates = [Rate(name="", fee=sum_of(fees, ChargeKind.SHIPPING))]
        is_free = basic.free_from is not None and subtotal >= basic.free_from
        is_cod = (
            may_be_cod and for_delivery(payment_method or methods[0], delivery) is PaymentMethod.COD
        )
        if is_cod and (is_free or len(methods) == 1):
            rates = collecting_cash(rates)
        return ShippingOffer(
            address=delivery.address,
            grams=grams,
            rates=tuple(rates[:1] if is_free else rates),  # the shop pays for the cheapest only
            at=at,
            currency=tenant.currency,
            place=place,
            is_free=is_free,
            is_cod=is_cod,
        )

    async def offer_for(self, order: Order) -> ShippingOffer:
        """List the ways to ship a basket. Raises `OrderIncomplete`, and as `offer` does."""
        if not order.lines:
            raise OrderIncomplete("the order is empty", missing="lines")
        if order.delivery is None or order.delivery.method is DeliveryMethod.PICK_UP:
            raise OrderIncomplete("the order has no delivery address", missing="address")
        return await self.offer(
            order.tenant_id,
            order.delivery,
            order.lines,
            subtotal=order.subtotal.amount,
            payment_method=order.payment_method,
        )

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

    async def _courier_rates(
        self, tenant: Tenant, account: CourierAccount, parcel: Parcel, address: str
    ) -> list[Rate]:
        """Return the couriers' rates, the cheapest first, or else the fee of a fallback zone."""
        problem: Exception = NoShippingRate()
        try:
            if rates := await self.settings.gateway(tenant, account).rates(
                parcel, account.couriers
            ):
                return sorted(rates, key=lambda each: (each.fee, each.code))
        except (CouriersUnavailable, CourierKeyRefused) as error:
            log.warning("courier_rates_failed", tenant=str(tenant.id), cause=error.detail)
            problem = CouriersUnavailable(error.detail)
            if isinstance(error, CourierKeyRefused) or "reason" in error.data:
                await self._report_refusal(tenant.id, error.detail)
        zone = find_fallback(address, tenant.delivery)
        if zone is None:
            raise problem
        return [Rate(name=zone.name, fee=zone.fee_for(parcel.grams))]

    async def _report_refusal(self, tenant_id: TenantId, detail: str) -> None:
        """Open one ticket a day: a wrong key or an empty balance does not pass by itself."""
        async with self.uow(tenant_id) as uow:
            draft = TicketDraft.of_system(
                SystemText("couriers_refuse", {"detail": detail[:500]}),
                priority=TicketPriority.HIGH,
                source_key=f"couriers refuse {await uow.now():%Y-%m-%d}",
            )
            await open_ticket(uow, draft, opened_by="shipping")
            await uow.commit()
