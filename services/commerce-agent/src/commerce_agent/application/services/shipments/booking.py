"""Staff's requests to book couriers, and to cancel or settle a booking.

Each commits an intent. `ShipmentSync` then calls the provider.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.ports.delivery import (
    BOOKING_ID,
    BookingItem,
    BookingNotFound,
    BookingRequest,
    CourierBookings,
)
from commerce_agent.application.services.delivery.settings import DeliverySettings
from commerce_agent.application.services.delivery.terms import weigh, with_weight
from commerce_agent.application.services.shipments.packing import (
    StepOutcome,
    apply_step,
    require_no_blocker,
)
from commerce_agent.application.services.shipments.problems import report_end, resolve
from commerce_agent.application.tasks import shipment_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import OrderLine, in_pieces
from commerce_agent.domain.entities.shipment import (
    ENDED_BOOKING_PROBLEMS,
    OPEN_STATUSES,
    AlreadyBooked,
    Shipment,
    ShipmentNotInDoubt,
    ShipmentProblem,
    cash_to_collect,
    may_leave,
    needs_courier,
    quoted_service,
    units_to_send,
)
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.events.order_events import OrderEvent, OrderReopened
from commerce_agent.domain.events.payment_events import PaymentEvent
from commerce_agent.domain.services.delivery.couriers import (
    COURIERS,
    BookingNotSetUp,
    CollectionMethod,
    CourierAccount,
    RateProvider,
    Stop,
)
from commerce_agent.domain.services.delivery.places import places_of
from commerce_agent.domain.services.delivery.routes import courier_place
from commerce_agent.domain.value_objects.ids import OrderId, ShipmentId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from shared.kernel.errors import Conflict, Invalid
from shared.kernel.ids import TenantId, new_id

_SERVICE: Final = re.compile(rf"({'|'.join(COURIERS)}):([a-z0-9_-]{{1,40}})")


class NotBookable(Conflict):
    code = "not_bookable"
    message = "No courier can be booked for this order."


class ServiceNeeded(Invalid):
    code = "courier_service_needed"
    message = "Choose a courier service for this order, such as jne:reg."


@dataclass(frozen=True, slots=True)
class ShipmentService:
    uow: UnitOfWorkFactory
    settings: DeliverySettings

    async def get(self, tenant_id: TenantId, shipment_id: ShipmentId) -> Shipment:
        """Raises `ShipmentNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await uow.shipments.get(shipment_id)

    async def book(
        self,
        tenant_id: TenantId,
        order_ids: Sequence[OrderId],
        *,
        actor: str,
        collection: CollectionMethod | None = None,
        service: str = "",
        replace_quote: bool = False,
    ) -> list[StepOutcome]:
        """Prepare each order and queue its booking. One that cannot be booked stops no other.

        ``service`` is for the orders that have no courier's quote, or with ``replace_quote`` for
        all. What the customer pays stays the same.

        Raises:
            BookingNotSetUp, ServiceNeeded, TooManyOrders: no order is booked.
        """
        service = service.strip().lower()
        if (service or replace_quote) and not _SERVICE.fullmatch(service):
            raise ServiceNeeded
        async with self.uow(tenant_id) as uow:
            account = _account(await uow.tenants.get(tenant_id))

        async def start(uow: UnitOfWork, order: Order) -> Shipment:
            code = service if replace_quote else quoted_service(order) or service
            return await _start(uow, order, account, code, collection, actor)

        return await apply_step(self.uow, tenant_id, order_ids, start)

    async def cancel(self, tenant_id: TenantId, shipment_id: ShipmentId) -> Shipment:
        """Cancel the booking, or start to. Raises `ShipmentNotFound`, `ShipmentNotCancellable`."""
        async with self.uow(tenant_id) as uow:
            order, shipment = await lock_shipment(uow, shipment_id)
            was_live = shipment.status.is_live
            shipment.cancel(at=await uow.now())
            if was_live and not shipment.status.is_live:
                await report_end(uow, order, shipment)
            await uow.tx.enqueue(shipment_task(shipment.id))
            await uow.commit()
        return shipment

    async def retry(
        self, tenant_id: TenantId, shipment_id: ShipmentId, *, provider_id: str = ""
    ) -> Shipment:
        """Ask again about a shipment that is in doubt, which cannot book it twice.

        ``provider_id`` names its booking, if staff found it in the provider's dashboard.

        Raises:
            ShipmentNotFound, ShipmentNotInDoubt: there is nothing to settle.
            BookingNotFound, AlreadyBooked: the id is unknown, or is another shipment's.
            BookingNotSetUp, CouriersUnavailable, CourierKeyRefused: the id cannot be checked.
        """
        if provider_id := provider_id.strip():
            async with self.uow(tenant_id) as uow:
                tenant = await uow.tenants.get(tenant_id)
                shipment = await uow.shipments.get(shipment_id)
            if not BOOKING_ID.fullmatch(provider_id):
                raise BookingNotFound
            found = await open_bookings(self.settings, tenant, shipment).booking(provider_id)
            if found.reference not in ("", str(shipment.id)):
                raise AlreadyBooked("This booking belongs to another shipment.")
        async with self.uow(tenant_id) as uow:
            _, shipment = await _lock_in_doubt(uow, shipment_id)
            if provider_id not in ("", shipment.provider_id):
                if shipment.provider_id or await uow.shipments.find_by_provider_id(provider_id):
                    raise AlreadyBooked("This booking belongs to another shipment.")
                shipment.identify_booking(provider_id)
            shipment.ask_again(at=await uow.now())
            await uow.tx.enqueue(shipment_task(shipment.id))
            await uow.commit()
        return shipment

    async def dismiss(self, tenant_id: TenantId, shipment_id: ShipmentId) -> Shipment:
        """End a shipment in doubt, on staff's word that the provider has no live booking for it.

        Raises `ShipmentNotFound`, `ShipmentNotInDoubt`.
        """
        async with self.uow(tenant_id) as uow:
            order, shipment = await _lock_in_doubt(uow, shipment_id)
            was_with_courier = not shipment.can_cancel
            shipment.withdraw_from(order, at=await uow.now())
            if not was_with_courier:
                await report_end(uow, order, shipment)
            await uow.commit()
        return shipment

    async def check_soon(self, tenant_id: TenantId, provider_id: str) -> None:
        """Queue a status check of the booking that a webhook names, if it is the shop's."""
        async with self.uow(tenant_id) as uow:
            shipment = await uow.shipments.find_by_provider_id(provider_id)
            if shipment is not None and shipment.status in OPEN_STATUSES:
                await uow.tx.enqueue(shipment_task(shipment.id))
                await uow.commit()


async def lock_shipment(uow: UnitOfWork, shipment_id: ShipmentId) -> tuple[Order, Shipment]:
    """Load a shipment under its order's lock. Raises `ShipmentNotFound`."""
    order = await uow.orders.get(await uow.shipments.order_id_of(shipment_id))
    return order, await uow.shipments.get(shipment_id)


def open_bookings(
    settings: DeliverySettings, tenant: Tenant, shipment: Shipment
) -> CourierBookings:
    """Open the account of a shipment's provider. Raises `BookingNotSetUp`."""
    account = tenant.delivery.account
    if account is None or account.provider is not shipment.provider:
        raise BookingNotSetUp
    return settings.bookings(tenant, account)


async def booking_request(uow: UnitOfWork, order: Order, shipment: Shipment) -> BookingRequest:
    """Describe the parcel. Raises `BookingNotSetUp`, `NotBookable`, `PlaceUnclear`."""
    tenant = await uow.tenants.get(order.tenant_id)
    delivery = order.delivery
    origin = _account(tenant).origin()
    customer = await uow.customers.get(order.customer_id)
    if delivery is None or not (phone := delivery.recipient_phone or customer.phone):
        raise NotBookable("The courier needs the recipient's phone number.")
    lines = with_weight(order.refunds.remaining(order.lines) or order.lines)
    items = [_booking_item(line, await weigh(uow, [line])) for line in lines]
    return BookingRequest(
        reference=shipment.id,
        sender_name=delivery.sender_name or tenant.name,
        sender_phone=delivery.sender_phone or origin.phone,
        origin=origin,
        destination=Stop(
            name=delivery.recipient_name or customer.name or phone,
            phone=phone,
            address=delivery.full_address,
            postal_code=courier_place(places_of(delivery)).postal_code,
        ),
        courier=shipment.courier,
        service=shipment.service,
        collection=shipment.collection,
        items=tuple(items),
        cod_amount=shipment.cod_amount,
        note=order.number or "",
    )


async def review_bookings(uow: UnitOfWork, events: Sequence[OrderEvent | PaymentEvent]) -> None:
    """Queue a check of each booking that no longer fits its order after these events."""
    reopened = {each.order_id for each in events if isinstance(each, OrderReopened)}
    for order_id in {each.order_id for each in events}:
        order = await uow.orders.get(order_id)
        # Booking prepares an order and only reopening undoes that, so most orders need no query.
        if order.fulfilment_status is not FulfilmentStatus.UNFULFILLED or order_id in reopened:
            shipment = await uow.shipments.find_live(order_id)
            if shipment and shipment.check_at and not shipment.fits(order):
                await uow.tx.enqueue(shipment_task(shipment.id))


def _account(tenant: Tenant) -> CourierAccount:
    if tenant.delivery.account is None or not tenant.delivery.account.can_book:
        raise BookingNotSetUp
    return tenant.delivery.account


async def _start(
    uow: UnitOfWork,
    order: Order,
    account: CourierAccount,
    code: str,
    collection: CollectionMethod | None,
    actor: str,
) -> Shipment:
    await _require_bookable(uow, order, account)
    if not code:
        raise ServiceNeeded
    collection = collection or account.collection
    _require_collection(order, code, collection)
    at = await uow.now()
    courier, _, service = code.partition(":")
    shipment = Shipment(
        id=ShipmentId(new_id()),
        tenant_id=order.tenant_id,
        order_id=order.id,
        provider=account.provider,
        courier=courier,
        service=service,
        collection=collection,
        grams=await weigh(uow, order.refunds.remaining(order.lines)),
        units=units_to_send(order),
        cod_amount=cash_to_collect(order),
        actor=actor,
        created_at=at,
        requested_at=at,
        check_at=at,
    )
    await booking_request(uow, order, shipment)  # staff hear now of an address that will not do
    if order.fulfilment_status is FulfilmentStatus.UNFULFILLED:
        order.prepare(at=at)
    order.set_tracking("", at=at)
    shipment.record_change(at=at)
    uow.shipments.add(shipment)
    await resolve(uow, order, *ENDED_BOOKING_PROBLEMS)
    await uow.tx.enqueue(shipment_task(shipment.id))
    return shipment


def _require_collection(order: Order, code: str, collection: CollectionMethod) -> None:
    quote = order.delivery.quote if order.delivery else None
    if quote is None or quote.code != code or quote.only_collection in (None, collection):
        return
    if collection is CollectionMethod.DROP_OFF:
        raise NotBookable("The customer's courier service takes no drop-offs. Book it for pick-up.")
    raise NotBookable("The customer's courier service does not collect. Book it for drop-off.")


async def _require_bookable(uow: UnitOfWork, order: Order, account: CourierAccount) -> None:
    earlier = (await uow.shipments.latest_of([order.id])).get(order.id)
    if earlier is not None and earlier.status.is_live:
        raise AlreadyBooked(shipment_id=str(earlier.id))
    if order.is_pick_up:
        raise NotBookable("The customer picks this order up.")
    if order.is_test and account.provider is not RateProvider.SANDBOX:
        raise NotBookable("A test order cannot book a real courier.")
    await require_no_blocker(uow, order)
    if not (may_leave(order) and units_to_send(order)):
        raise NotBookable("This order is not paid, or has ended.")
    if not needs_courier(order, earlier):
        raise NotBookable("This order has been shipped.")


async def _lock_in_doubt(uow: UnitOfWork, shipment_id: ShipmentId) -> tuple[Order, Shipment]:
    order, shipment = await lock_shipment(uow, shipment_id)
    if not shipment.is_in_doubt:
        raise ShipmentNotInDoubt(status=shipment.status.value)
    await resolve(uow, order, ShipmentProblem.OUTCOME_UNKNOWN, ShipmentProblem.NOT_CANCELLED)
    return order, shipment


def _booking_item(line: OrderLine, grams: int) -> BookingItem:
    listed = in_pieces(line)
    return BookingItem(
        name=listed.name,
        value=listed.unit_price.rounded().amount,
        grams=grams // listed.item_count,
        quantity=listed.item_count,
    )
