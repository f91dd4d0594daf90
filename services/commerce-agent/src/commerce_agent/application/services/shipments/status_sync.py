"""The worker's side of a shipment: book it, cancel it, and move its order with the parcel."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.delivery import Booking, BookingOutcomeUnknown, BookingRefused
from commerce_agent.application.services.delivery.settings import DeliverySettings
from commerce_agent.application.services.orders.transitions import deliver_order, ship_order
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.services.shipments.booking import (
    NotBookable,
    booking_request,
    lock_shipment,
    open_bookings,
)
from commerce_agent.application.services.shipments.problems import report, report_end, resolve
from commerce_agent.application.tasks import shipment_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.shipment import OPEN_STATUSES, Shipment, may_leave
from commerce_agent.domain.entities.shipment import ShipmentProblem as Problem
from commerce_agent.domain.entities.shipment import ShipmentStatus as Status
from commerce_agent.domain.entities.tenant import Tenant, TenantStatus
from commerce_agent.domain.services.delivery.couriers import BookingStatus
from commerce_agent.domain.value_objects.ids import ShipmentId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from shared.kernel.errors import DomainError, Unavailable
from shared.kernel.tasks import Claim, ClaimLost, Finish

_RETRY_TIME: Final = timedelta(minutes=15)
"""Time for which a booking or its cancellation is tried before staff get a ticket."""
_MAX_SILENCE: Final = timedelta(days=1)
_MAX_TRANSIT: Final = timedelta(days=14)
_MAX_WAIT: Final = timedelta(days=3)
"""Time for the courier to take a parcel over. It allows for a weekend."""
_PASSING: Final = (Problem.HELD_UP, Problem.UNREACHABLE)
"""Problems that end when the provider no longer reports them."""
_PROGRESS: Final = {
    BookingStatus.IN_TRANSIT: (Status.IN_TRANSIT, None),
    BookingStatus.DELIVERED: (Status.DELIVERED, None),
    BookingStatus.ON_HOLD: (Status.BOOKED, Problem.HELD_UP),
    BookingStatus.RETURNING: (Status.IN_TRANSIT, Problem.RETURNING),
    BookingStatus.RETURNED: (Status.RETURNED, Problem.RETURNING),
    BookingStatus.LOST: (Status.FAILED, Problem.LOST),
}
"""The status that a shipment has at least reached, and its problem."""


@dataclass(frozen=True, slots=True)
class ShipmentSync:
    """Handles ``shipment.sync``: commit the intent, call the provider, commit the outcome."""

    uow: UnitOfWorkFactory
    settings: DeliverySettings

    async def handle(self, claim: Claim) -> None:
        """Raises `ClaimLost`."""
        async with self.uow(claim.tenant_id) as uow:
            order, shipment = await lock_shipment(uow, _id(claim))
            tenant = await uow.tenants.get(claim.tenant_id)
            if not shipment.provider_id:
                await _prepare_booking(uow, order, shipment)
            has_work = shipment.provider_id or shipment.check_at
            if shipment.status not in OPEN_STATUSES or not has_work:
                await uow.commit_task(claim)
                return
            await uow.commit()
        result: Booking | DomainError
        try:
            result, rejection = await self._call(tenant, order, shipment)
        except DomainError as error:
            result = error
            rejection = None
        async with self.uow(claim.tenant_id) as uow:
            order, shipment = await lock_shipment(uow, _id(claim))
            if shipment.status in OPEN_STATUSES:
                shipment.schedule(at=await uow.now())
                if isinstance(result, Booking):
                    await _apply(uow, order, shipment, result, rejection)
                elif shipment.provider_id:
                    await _record_silence(uow, order, shipment, result)
                else:
                    is_unknown = isinstance(result, BookingOutcomeUnknown)
                    shipment.record_failed_call(is_outcome_unknown=is_unknown)
                    await _record_failure(uow, order, shipment, result)
            await _finish(uow, claim, shipment)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Tell staff of a dead-lettered task. The sweep tries a booked shipment again hourly."""
        order, shipment = await lock_shipment(uow, _id(claim))
        if shipment.status in OPEN_STATUSES:
            record = _record_silence if shipment.provider_id else _record_failure
            await record(uow, order, shipment, DomainError(code))

    async def _call(
        self, tenant: Tenant, order: Order, shipment: Shipment
    ) -> tuple[Booking, BookingRefused | None]:
        """Return the booking as it stands now, and the refusal to cancel it, if there was one."""
        bookings = open_bookings(self.settings, tenant, shipment)
        rejection = None
        if not shipment.provider_id:
            if tenant.status is not TenantStatus.ACTIVE:
                raise NotBookable("The shop is suspended.")
            async with self.uow(tenant.id) as uow:
                request = await booking_request(uow, order, shipment)
            return await bookings.book(request), None
        if shipment.is_cancelling:
            try:
                await bookings.cancel(shipment.provider_id)
            except BookingRefused as error:
                rejection = error
            else:
                return Booking(id=shipment.provider_id, status=BookingStatus.CANCELLED), None
        return await bookings.booking(shipment.provider_id), rejection


async def _prepare_booking(uow: UnitOfWork, order: Order, shipment: Shipment) -> None:
    """Note that a request is about to be sent, unless there is a reason not to send it."""
    if shipment.check_at is None:
        return
    if shipment.problem is Problem.OUTCOME_UNKNOWN:  # marked by a restore
        await _record_failure(uow, order, shipment, DomainError(shipment.detail))
    elif shipment.may_exist:  # a worker died during its call, or got no answer
        shipment.move(Status.UNKNOWN, at=await uow.now())
    elif shipment.fits(order):
        shipment.begin_booking()
    else:
        await _end_cancelled(uow, order, shipment)


async def _record_failure(
    uow: UnitOfWork, order: Order, shipment: Shipment, error: DomainError
) -> None:
    """Record that a request brought no booking. An outage is retried for a while.

    A refusal says nothing about an earlier request, whose charge may have emptied the balance.
    """
    at = await uow.now()
    if shipment.may_exist:
        shipment.move(Status.UNKNOWN, at=at)
    elif shipment.is_cancelling:
        await _end_cancelled(uow, order, shipment)
        return
    if isinstance(error, Unavailable) and at < shipment.requested_at + _RETRY_TIME:
        shipment.set_problem(None, _words(error), at=at)
    elif shipment.may_exist:
        shipment.stop_checking()
        await report(uow, order, shipment, Problem.OUTCOME_UNKNOWN, _words(error))
    else:
        shipment.move(Status.FAILED, at=at)
        await report_end(uow, order, shipment, Problem.NOT_BOOKED, _words(error))


async def _record_silence(
    uow: UnitOfWork, order: Order, shipment: Shipment, error: DomainError
) -> None:
    """Record that the provider gave no status of a booking."""
    at = await uow.now()
    await _compare_with_order(uow, order, shipment, at)
    deadline = (shipment.answered_at or shipment.requested_at) + _MAX_SILENCE
    if shipment.is_cancelling:
        deadline = shipment.requested_at + _RETRY_TIME
    is_permanent = at >= deadline or not isinstance(error, Unavailable)
    if is_permanent and shipment.problem is not Problem.UNREACHABLE:
        if shipment.is_cancelling:
            await report(uow, order, shipment, Problem.NOT_CANCELLED, _words(error))
        await report(uow, order, shipment, Problem.UNREACHABLE, _words(error))


async def _apply(
    uow: UnitOfWork,
    order: Order,
    shipment: Shipment,
    booking: Booking,
    error: BookingRefused | None,
) -> None:
    """Take over what the provider reports, and move the order to where its parcel is."""
    at = await uow.now()
    shipment.record_booking(
        booking.id, price=booking.price, routing_code=booking.routing_code, at=at
    )
    if booking.status is BookingStatus.CANCELLED:
        is_unasked = not shipment.is_cancelling and may_leave(order)
        problem = Problem.COURIER_CANCELLED if is_unasked else None
        await _end_cancelled(uow, order, shipment, problem, booking.note)
        return
    shipment.set_waybill(booking.waybill, order, at=at)
    status, problem = _PROGRESS.get(booking.status, (Status.BOOKED, None))
    limit = _MAX_WAIT if shipment.status is status is Status.BOOKED else _MAX_TRANSIT
    if problem is None and status in OPEN_STATUSES and at > shipment.created_at + limit:
        problem = Problem.HELD_UP
    if shipment.problem in _PASSING and shipment.problem is not problem:
        shipment.set_problem(None, "", at=at)
        await resolve(uow, order, Problem.HELD_UP)
    shipment.move(status, at=at)
    if error is not None:
        shipment.give_up_cancelling()
        await report(uow, order, shipment, Problem.NOT_CANCELLED, _words(error))
    # A hold must not hide a refused cancellation, which would then be tried again and again.
    if problem and not (problem is Problem.HELD_UP and shipment.problem):
        await report(uow, order, shipment, problem, booking.note)
    await _compare_with_order(uow, order, shipment, at)
    if shipment.status is not Status.BOOKED:
        await _move_order(uow, order, shipment, at)


async def _compare_with_order(
    uow: UnitOfWork, order: Order, shipment: Shipment, at: datetime
) -> None:
    """Cancel a booking that no longer fits its order, or tell staff if it is too late for that."""
    is_in_shop = not order.fulfilment_status.is_dispatched
    # The cash of a delivered order may be recorded before the courier's status is read.
    is_over = shipment.status not in OPEN_STATUSES and not is_in_shop
    is_known = shipment.problem not in (None, *_PASSING)
    if not (shipment.fits(order) or shipment.is_cancelling or is_over or is_known):
        if is_in_shop and shipment.can_cancel:
            shipment.cancel(at=at)
        else:
            await report(uow, order, shipment, Problem.ORDER_DIFFERS)
    is_finished = order.fulfilment_status in (FulfilmentStatus.DELIVERED, FulfilmentStatus.RETURNED)
    is_abandoned = at > shipment.created_at + 4 * _MAX_TRANSIT
    if (is_finished or is_abandoned) and not shipment.is_cancelling:
        shipment.stop_checking()


async def _move_order(uow: UnitOfWork, order: Order, shipment: Shipment, at: datetime) -> None:
    if not may_leave(order):
        return
    if not order.fulfilment_status.is_dispatched:
        if order.called_off is not None and not order.status.is_paid:
            await report(uow, order, shipment, Problem.ORDER_DIFFERS)
            return
        await ship_order(uow, order, at=at, has_left=True)
        await process_rest(uow, order, at=at)
    if shipment.status is Status.DELIVERED and order.fulfilment_status is FulfilmentStatus.SHIPPED:
        await deliver_order(uow, order, at=at)


async def _end_cancelled(
    uow: UnitOfWork,
    order: Order,
    shipment: Shipment,
    problem: Problem | None = None,
    detail: str = "",
) -> None:
    """End the shipment. Staff get a ticket if its order has changed and still has to be sent."""
    is_to_send = not (order.status.is_final or order.fulfilment_status.is_dispatched)
    shipment.withdraw_from(order, at=await uow.now())
    await resolve(uow, order, Problem.NOT_CANCELLED, Problem.HELD_UP)
    if problem is None and is_to_send and not shipment.fits(order):
        problem = Problem.ORDER_CHANGED
    await report_end(uow, order, shipment, problem, detail)


async def _finish(uow: UnitOfWork, claim: Claim, shipment: Shipment) -> None:
    """Commit with the next check, unless a webhook or staff have asked for one meanwhile."""
    await uow.flush()
    outcome = await uow.tx.finish(claim)
    if outcome is Finish.LOST:
        raise ClaimLost
    if outcome is Finish.DELETED and shipment.check_at is not None:
        await uow.tx.enqueue(shipment_task(shipment.id, shipment.check_at))
    await uow.commit()


def _id(claim: Claim) -> ShipmentId:
    return ShipmentId(UUID(claim.key))


def _words(error: DomainError) -> str:
    return str(error.data.get("reason") or error.detail)
