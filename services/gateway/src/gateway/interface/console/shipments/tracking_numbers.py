"""Console pages for tracking numbers: one order's dialog, and a list for many orders."""

from typing import Annotated

from fastapi import Form, Response, UploadFile
from pydantic import Field

from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.services.imports.header import MissingColumn
from commerce_agent.application.services.imports.options import ImportOptions
from commerce_agent.application.services.shipments.tracking_numbers import (
    TrackingService,
    pasted_rows,
)
from commerce_agent.domain.services.imports.cells import BadCell
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.text import BadText
from gateway.crm.dependencies import Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits

router = console_router("/console", Scope.ORDERS_WRITE)


class TrackingForm(FormModel):
    tracking: str = Field(max_length=limits.TRACKING_NUMBER)


class ListForm(FormModel):
    lines: str = Field(max_length=limits.TRACKING_LIST)


@router.get("/orders/{order_id:uuid}/tracking-number")
async def tracking_number_dialog(
    view: CurrentView, order_id: OrderId, order_queries: Service[OrderQueries]
) -> Response:
    order = await order_queries.get(view.tenant_id, order_id)
    return view.fragment("console/orders/dialogs/tracking_number.html", order=order)


@router.post("/orders/{order_id:uuid}/tracking-number")
async def set_tracking_number(
    view: CurrentView,
    order_id: OrderId,
    form: Annotated[TrackingForm, Form()],
    numbers: Service[TrackingService],
) -> Response:
    with errors_on("tracking", BadText, BadCell):
        await numbers.correct(view.tenant_id, order_id, form.tracking)
    return done(_("The tracking number is saved."))


@router.get("/shipments/tracking")
async def tracking_numbers_page(view: CurrentView) -> Response:
    return await view.page("console/shipments/tracking.html", rows=[], outcomes=[])


@router.post("/shipments/tracking")
async def record_tracking_numbers(
    view: CurrentView, form: Annotated[ListForm, Form()], numbers: Service[TrackingService]
) -> Response:
    if not (rows := pasted_rows(form.lines)):
        raise FieldError("lines", _("Fill in this field."))
    outcomes = await numbers.record(view.tenant_id, rows)
    return view.fragment(
        "console/shipments/_tracking_list.html",
        rows=[each for each in outcomes if each.error],
        outcomes=outcomes,
    )


@router.post("/shipments/tracking/upload")
async def read_tracking_file(
    view: CurrentView, file: UploadFile, numbers: Service[TrackingService]
) -> Response:
    """Put the file's rows into the list, for staff to check before customers are told."""
    try:
        rows, report = await numbers.read(file.file, ImportOptions())
    except MissingColumn as error:
        message = _("The file needs the columns “Order number” and “Tracking number”.")
        raise FieldError("file", message) from error
    return view.fragment(
        "console/shipments/_tracking_list.html",
        rows=[each for each in rows if not each.error],
        outcomes=[each for each in rows if each.error],
        report=report,
    )
