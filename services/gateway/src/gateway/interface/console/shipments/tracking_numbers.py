"""Console pages for tracking numbers: one order's dialog, and a list for many orders."""

import asyncio
from collections.abc import Sequence
from io import BytesIO
from typing import Annotated

import zxingcpp
from fastapi import Depends, Form, Query, Response, UploadFile
from fastapi.responses import JSONResponse
from PIL import Image
from pydantic import Field

from commerce_agent.application.services.imports.header import MissingColumn
from commerce_agent.application.services.imports.options import ImportOptions, ListKind
from commerce_agent.application.services.shipments.tracking_numbers import (
    TrackingRow,
    pasted_rows,
)
from commerce_agent.domain.entities.money_account import MoneyAccount
from commerce_agent.domain.services.imports.cells import BadCell
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console import import_texts
from gateway.interface.console.forms import FieldError, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.shipments.packing import SelectionForm, latest_shipments
from gateway.interface.console.shipments.postage import PostageForm, postage_accounts
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.media.conversion import normalize_image

router = console_router("/console", Scope.ORDERS_FULFIL)


class TrackingForm(PostageForm):
    tracking: str = Field(max_length=limits.TRACKING_NUMBER)


class ParcelsForm(SelectionForm, PostageForm):
    pass


class ListForm(PostageForm):
    lines: str = Field(max_length=limits.TRACKING_LIST)


async def _postage_accounts(view: CurrentView) -> Sequence[MoneyAccount] | None:
    return await postage_accounts(view, view.services.money_accounts)


PostageAccounts = Annotated[Sequence[MoneyAccount] | None, Depends(_postage_accounts)]


@router.get("/orders/{order_id:uuid}/tracking-number")
async def tracking_number_dialog(
    view: CurrentView, order_id: OrderId, accounts: PostageAccounts
) -> Response:
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    postage = (
        None
        if order.tracking
        else await view.services.tracking_numbers.offered_postage(view.tenant_id, order_id)
    )
    template = "console/orders/dialogs/tracking_number.html"
    return view.fragment(template, order=order, postage=postage, accounts=accounts)


@router.post("/orders/{order_id:uuid}/tracking-number")
async def set_tracking_number(
    view: CurrentView, order_id: OrderId, form: Annotated[TrackingForm, Form()]
) -> Response:
    with errors_on("tracking", BadText, BadCell):
        await view.services.tracking_numbers.correct(
            view.tenant_id, order_id, form.tracking, form.entered_postage(view)
        )
    return done(_("The tracking number is saved."))


@router.get("/shipments/tracking")
async def tracking_numbers_page(
    view: CurrentView,
    accounts: PostageAccounts,
    order_ids: Annotated[list[OrderId] | None, Query()] = None,
) -> Response:
    """Show a row for each ticked order, or else for each that is ready, unless it is booked."""
    if order_ids:
        rows = await view.services.packing.select(view.tenant_id, order_ids)
    else:
        rows = list((await view.services.packing.ready(view.tenant_id)).data)
    shipments = await latest_shipments(view, [each.order.id for each in rows])
    booked = {order_id for order_id, each in shipments.items() if each.status.is_live}
    rows = [each for each in rows if each.order.delivery and not each.order.is_pick_up]
    parcels = [each for each in rows if each.order.id not in booked]
    return await view.page("console/shipments/tracking.html", parcels=parcels, accounts=accounts)


@router.post("/shipments/tracking/parcels")
async def record_parcels(
    view: CurrentView, form: Annotated[ParcelsForm, Form()], accounts: PostageAccounts
) -> Response:
    """Save the rows that are filled in. Those that are refused or empty stay in the form."""
    fields = await view.request.form()
    rows = []
    parcels = await view.services.packing.select(view.tenant_id, form.order_ids)
    for row, number in enumerate((each.order.number or "" for each in parcels), 1):
        if typed := str(fields.get(f"tracking-{number}", "")).strip()[: limits.TRACKING_NUMBER]:
            rows.append(TrackingRow(row, number, typed))
    if not rows:
        raise FieldError("order_ids", _("Enter at least one tracking number."))
    outcomes = await view.services.tracking_numbers.record(
        view.tenant_id, rows, form.entered_postage(view)
    )
    saved = {each.number for each in outcomes if each.result}
    left = [each for each in parcels if each.order.number not in saved]
    template = "console/shipments/_parcels.html"
    return view.fragment(template, parcels=left, outcomes=outcomes, typed=fields, accounts=accounts)


@router.post("/shipments/tracking/barcode/upload")
async def read_barcode(
    view: CurrentView,
    photo: UploadFile | None = None,
    codes: Annotated[str, Form(max_length=limits.TRACKING_LIST)] = "",
) -> Response:
    """Find the tracking number among the ``codes`` that the browser read, or else in the photo."""
    barcodes = codes.splitlines()
    if photo and not barcodes:
        barcodes = await asyncio.to_thread(_barcodes_in, await photo.read())
    found = await view.services.tracking_numbers.among(view.tenant_id, barcodes)
    if len(found) != 1:
        raise FieldError("photo", _("Take a sharp, close photo of only the courier's barcode."))
    return JSONResponse({"tracking": found.pop()})


def _barcodes_in(photo: bytes) -> list[str]:
    with Image.open(BytesIO(normalize_image(photo))) as image:
        return [each.text for each in zxingcpp.read_barcodes(image)]


@router.post("/shipments/tracking")
async def record_tracking_numbers(
    view: CurrentView, form: Annotated[ListForm, Form()], accounts: PostageAccounts
) -> Response:
    if not (rows := pasted_rows(form.lines)):
        raise FieldError("lines", _("Fill in this field."))
    outcomes = await view.services.tracking_numbers.record(
        view.tenant_id, rows, form.entered_postage(view)
    )
    return view.fragment(
        "console/shipments/_tracking_list.html",
        rows=[each for each in outcomes if each.error],
        outcomes=outcomes,
        accounts=accounts,
        typed=await view.request.form(),
    )


@router.post("/shipments/tracking/upload")
async def read_tracking_file(
    view: CurrentView, file: UploadFile, accounts: PostageAccounts
) -> Response:
    """Put the file's rows into the list, for staff to check before customers are told."""
    try:
        rows, report = await view.services.tracking_numbers.read(file.file, ImportOptions())
    except MissingColumn as error:
        columns = import_texts.unclear_columns(error.data)
        mapping = import_texts.chosen_mapping(columns, await view.request.form(), {})
        if not mapping:  # the file stays in its field, and is sent again with the answer
            values = {"columns": columns, "kind": ListKind.TRACKING, "texts": import_texts}
            response = view.fragment("console/imports/_columns.html", asks=True, **values)
            response.headers["hx-retarget"] = "#tracking-columns"
            return response
        try:
            rows, report = await view.services.tracking_numbers.read(
                file.file, ImportOptions(columns=mapping)
            )
        except MissingColumn:
            raise FieldError("file", _(import_texts.NEEDED_COLUMNS[ListKind.TRACKING])) from error
    return view.fragment(
        "console/shipments/_tracking_list.html",
        rows=[each for each in rows if not each.error],
        outcomes=[each for each in rows if each.error],
        report=report,
        accounts=accounts,
    )
