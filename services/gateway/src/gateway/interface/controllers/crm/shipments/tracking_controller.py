"""Routes for tracking numbers that staff enter themselves."""

from typing import Annotated

from fastapi import Depends, Request
from pydantic import Field

from commerce_agent.application.services.imports.options import ImportOptions
from commerce_agent.application.services.shipments.packing import MAX_ORDERS
from commerce_agent.application.services.shipments.tracking_numbers import (
    TrackingResult,
    TrackingRow,
    TrackingService,
)
from commerce_agent.domain.value_objects.ids import OrderId
from gateway.crm.dependencies import CurrentCaller, Service
from gateway.interface.controllers.crm.import_controller import (
    SHEET_BODY,
    ImportWarningResponse,
    import_options,
)
from gateway.interface.controllers.crm.orders.responses import Responses
from gateway.interface.controllers.crm.shipments.packing_controller import Refusal, Writer
from gateway.interface.controllers.crm.shipments.postage import requested_postage
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.files import spooled_body
from gateway.interface.schemas.common import RequestBody, ResponseBody
from gateway.interface.schemas.orders import OrderResponse, PostageBody, PostagePayment
from shared.kernel import limits

router = tenant_router("", tag="shipments")


class TrackingNumber(RequestBody):
    tracking: str = Field(
        min_length=1, max_length=limits.TRACKING_NUMBER, examples=["JNE 0123456789"]
    )


class TrackingUpdate(TrackingNumber):
    postage: PostageBody | None = Field(default=None, description="Books it as an expense.")


class OrderTrackingNumber(TrackingNumber):
    number: str = Field(max_length=limits.SEARCH, description="The order's number.")


class TrackingList(RequestBody):
    rows: list[OrderTrackingNumber] = Field(min_length=1, max_length=MAX_ORDERS)
    postage: PostagePayment | None = Field(
        default=None,
        description="Books each order's shipping fee as an expense, except for COD and bookings.",
    )


class TrackingOutcome(ResponseBody):
    """A row has either a `result` or an `error`."""

    row: int = Field(description="Counted from 1; in a file, as in a spreadsheet program.")
    number: str
    tracking: str
    result: TrackingResult | None
    error: Refusal | None


class TrackingOutcomes(ResponseBody):
    data: list[TrackingOutcome]
    warnings: list[ImportWarningResponse] = []


@router.put("/orders/{order_id}/tracking", responses=errors(409))
async def set_tracking_number(
    order_id: OrderId,
    body: TrackingUpdate,
    tenant: Writer,
    caller: CurrentCaller,
    numbers: Service[TrackingService],
    responses: Responses,
) -> OrderResponse:
    """Add or correct the tracking number of a shipped order, and tell the customer.

    Returns 409 `not_shipped`, `not_a_parcel`, or `already_booked` if a booking gives the number.
    """
    postage = requested_postage(caller, body.postage)
    order = await numbers.correct(tenant, order_id, body.tracking, postage)
    return await responses.one(order)


@router.post("/shipments/tracking")
async def record_tracking_numbers(
    body: TrackingList, tenant: Writer, caller: CurrentCaller, numbers: Service[TrackingService]
) -> TrackingOutcomes:
    """Give many orders their tracking numbers, and ship those that have not left.

    A row that is refused has an `error`; the rest go through.

    A row's outcome is `shipped`, or for an order that had left, `added`, `corrected` or
    `unchanged`. Errors include `order_not_found`, `duplicate_tracking` (another order has the
    number, or the list gives the order two), `bad_cell` (the number is missing, malformed or
    spoiled by Excel), `already_booked` and `not_a_parcel`. Repeating a request changes nothing.
    """
    rows = [TrackingRow(row, each.number, each.tracking) for row, each in enumerate(body.rows, 1)]
    outcomes = await numbers.record(tenant, rows, requested_postage(caller, body.postage))
    return TrackingOutcomes.model_validate({"data": outcomes})


@router.post("/shipments/tracking/import", responses=errors(422), openapi_extra=SHEET_BODY)
async def import_tracking_numbers(
    request: Request,
    tenant: Writer,
    numbers: Service[TrackingService],
    options: Annotated[ImportOptions, Depends(import_options)],
) -> TrackingOutcomes:
    """Do the same from a file with the columns `number`, `tracking` and optionally `courier`.

    Returns 422 `unreadable_file`, `missing_column`, `bad_import_option` or `too_many_orders`.

    A row whose `status` column says that the parcel was cancelled, failed or returned gets
    `cancelled_row`, and is not shipped.
    """
    async with spooled_body(request) as file:
        rows, report = await numbers.read(file, options)
    outcomes = await numbers.record(tenant, rows)
    return TrackingOutcomes.model_validate({"data": outcomes, "warnings": report.warnings})
