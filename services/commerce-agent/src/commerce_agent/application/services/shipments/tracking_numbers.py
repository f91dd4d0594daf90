"""Tracking numbers that staff enter: for one shipped order, or pasted or imported for many."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import BinaryIO

from commerce_agent.application.ports.imports.sheets import SheetFiles, SheetRow
from commerce_agent.application.queries.packing_queries import PackingQueries
from commerce_agent.application.services.imports.options import (
    ImportOptions,
    ListKind,
    ParseRequest,
)
from commerce_agent.application.services.imports.report import FileReport
from commerce_agent.application.services.imports.tracking_numbers import CancelledRow
from commerce_agent.application.services.orders.postage import (
    Postage,
    book_postage,
    offered_postage,
)
from commerce_agent.application.services.shipments.packing import (
    MAX_ORDERS,
    TooManyOrders,
    ship_once,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.entities.shipment import AlreadyBooked
from commerce_agent.domain.services.delivery.tracking_numbers import (
    NotAParcel,
    read_tracking,
    sole_waybill,
)
from commerce_agent.domain.services.imports.cells import BadCell, read_code
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.text import line
from shared.kernel import limits
from shared.kernel.errors import Conflict, Detail, DomainError, Invalid, NotFound
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


class NotShipped(Conflict):
    code = "not_shipped"
    message = "This order has not been shipped. Ship it with its tracking number."


class DuplicateTracking(Conflict):
    code = "duplicate_tracking"
    message = "This order has several tracking numbers in the list."


class TrackingResult(StrEnum):
    SHIPPED = "shipped"
    ADDED = "added"
    CORRECTED = "corrected"
    UNCHANGED = "unchanged"


@dataclass(frozen=True, slots=True)
class TrackingRow:
    """An order's number and its tracking number. Once recorded, it has a result or an error."""

    row: int
    number: str
    tracking: str
    result: TrackingResult | None = None
    error: DomainError | None = None


def pasted_rows(text: str) -> list[TrackingRow]:
    """Split each line that is not empty into an order's number and the rest."""
    lines = (re.fullmatch(r"\W*([^\s,;:|]+)[\s,;:|]*(.*)", each) for each in text.splitlines())
    return [TrackingRow(row, found[1], found[2]) for row, found in enumerate(lines, 1) if found]


@dataclass(frozen=True, slots=True)
class TrackingService:
    uow: UnitOfWorkFactory
    queries: PackingQueries
    files: SheetFiles

    async def offered_postage(self, tenant_id: TenantId, order_id: OrderId) -> Money | None:
        """Return what a parcel probably cost to send, if it can have postage.

        Raises `OrderNotFound`.
        """
        async with self.uow(tenant_id) as uow:
            return await offered_postage(uow, await uow.orders.get(order_id))

    async def correct(
        self, tenant_id: TenantId, order_id: OrderId, tracking: str, postage: Postage | None = None
    ) -> Order:
        """Add or correct the tracking number of a shipped order. The customer is told.

        Raises `OrderNotFound`, `BadText`, `BadCell`, `NotAParcel`, `AlreadyBooked`, `NotShipped`,
        and as `book_postage` does.
        """
        words = line(tracking, field="tracking", max_length=limits.TRACKING_NUMBER).split()
        tracking = " ".join(map(read_code, words))
        async with self.uow(tenant_id) as uow:
            order = await _lock_parcel(uow, order_id, tracking)
            if not order.fulfilment_status.is_dispatched:
                raise NotShipped
            if tracking.casefold() != order.tracking.casefold():
                order.set_tracking(tracking, at=await uow.now())
            await book_postage(uow, order, postage)
            await uow.commit()
        return order

    async def read(
        self, file: BinaryIO, options: ImportOptions
    ) -> tuple[list[TrackingRow], FileReport]:
        """Read a CSV file or a workbook. Raises `TooManyOrders`, and as `SheetFiles.parse`."""
        request = ParseRequest(ListKind.TRACKING, options, max_rows=MAX_ORDERS)
        async with self.files.parse(file, request) as sheet:
            if sheet.rows_expected > MAX_ORDERS:
                raise TooManyOrders
            return [_imported(each) for each in sheet.rows()], sheet.report

    async def among(self, tenant_id: TenantId, barcodes: Sequence[str]) -> set[str]:
        """Pick the tracking numbers among a parcel's barcodes, leaving out links and orders."""
        codes = {each for each in barcodes if each and sole_waybill(each) == each}
        orders = await self.queries.find_by_numbers(tenant_id, codes, ())
        return codes - {number for _, number, _ in orders}

    async def record(
        self, tenant_id: TenantId, rows: Sequence[TrackingRow], postage: Postage | None = None
    ) -> list[TrackingRow]:
        """Give each order its number, and ship it unless it has left. Raises `TooManyOrders`.

        Each row has its own transaction. The same list can be sent again without further effect.
        ``postage`` is booked for each order that is shipped now or gets its first number.
        """
        if len(rows) > MAX_ORDERS:
            raise TooManyOrders
        rows = [_cleaned(each) for each in rows]
        pairs = {(each.number, _key(each.tracking)) for each in rows if not each.error}
        listed = {number for number, _ in pairs}
        waybills = {waybill for _, waybill in pairs}
        known = await self.queries.find_by_numbers(tenant_id, listed, waybills)
        ids = {number: order_id for order_id, number, _ in known}
        pairs = {pair for pair in pairs if pair[0] in ids}
        stored = {number: _key(each) for _, number, each in known}
        outcomes = []
        for row in rows:
            try:
                if row.error:
                    raise row.error
                if row.number not in ids:
                    raise OrderNotFound
                others = {pair for pair in stored.items() if pair[0] != row.number}
                _require_unique(row, pairs | others)
                result = await self._record(tenant_id, ids[row.number], row.tracking, postage)
                stored[row.number] = _key(row.tracking)
                outcomes.append(replace(row, result=result))
            except (Conflict, Invalid, NotFound) as error:
                outcomes.append(replace(row, error=error))
        return outcomes

    async def _record(
        self, tenant_id: TenantId, order_id: OrderId, tracking: str, postage: Postage | None
    ) -> TrackingResult:
        async with self.uow(tenant_id) as uow:
            order = await _lock_parcel(uow, order_id, tracking)
            result = TrackingResult.CORRECTED if order.tracking else TrackingResult.ADDED
            is_new = _key(order.tracking) != _key(tracking)
            if not order.fulfilment_status.is_dispatched:
                result = TrackingResult.SHIPPED
                await ship_once(uow, order, tracking if is_new else "")
            elif is_new:
                order.set_tracking(tracking, at=await uow.now())
            else:
                result = TrackingResult.UNCHANGED
            if result in (TrackingResult.SHIPPED, TrackingResult.ADDED):
                await book_postage(uow, order, postage)
            await uow.commit()
        return result


async def _lock_parcel(uow: UnitOfWork, order_id: OrderId, tracking: str) -> Order:
    """Lock an order whose parcel can have this number. A booked one has only its courier's."""
    order = await uow.orders.get(order_id)
    if order.is_pick_up:
        raise NotAParcel
    shipment = await uow.shipments.find_live(order_id)
    if shipment and not (shipment.waybill and shipment.waybill in tracking):
        raise AlreadyBooked("The booked courier gives this order its tracking number.")
    customer = await uow.customers.get(order.customer_id)
    phones = (customer.phone, order.delivery and order.delivery.recipient_phone)
    if _key(tracking).replace("-", "").lstrip("0") in {
        form for each in phones if each for form in (each.lstrip("+"), each.removeprefix("+62"))
    }:
        raise BadCell("this is the customer's phone number, not a tracking number")
    return order


def _imported(row: SheetRow) -> TrackingRow:
    number, tracking = (str(row.cells.get(name, "")) for name in ("number", "tracking"))
    if not row.faults:
        return TrackingRow(row.number, number, tracking)
    fault = row.faults[0]
    kind = CancelledRow if fault.code == CancelledRow.code else BadCell
    error = kind(Detail.restore(fault.detail, fault.message_id, fault.values))
    return TrackingRow(row.number, number, tracking, error=error)


def _cleaned(row: TrackingRow) -> TrackingRow:
    row = replace(row, number=row.number.strip("#*\"' ").upper())
    try:
        return row if row.error else replace(row, tracking=read_tracking(row.tracking))
    except BadCell as error:
        return replace(row, error=error)


def _key(tracking: str) -> str:
    return sole_waybill(tracking).upper()


def _require_unique(row: TrackingRow, users: set[tuple[str, str]]) -> None:
    """Check a row against the pairs of order and bare number, in the list and in the shop."""
    for number, waybill in sorted(users):
        if number == row.number and waybill != _key(row.tracking):
            raise DuplicateTracking
        if number != row.number and waybill == _key(row.tracking):
            raise DuplicateTracking(
                Detail("Order %(number)s has the same tracking number.", number=number)
            )
