"""Correcting a placed order, and the dialogs that decide a customer's request for it."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Annotated, Any, Final, Literal

from fastapi import Form
from pydantic import Field, NaiveDatetime
from starlette.responses import Response

from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.application.services.orders.correction_pricing import NO_CHOICE, ShippingChoice
from commerce_agent.application.services.orders.corrections import (
    CorrectedOrder,
    Correction,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import RecapOutdated
from commerce_agent.domain.services.orders.corrections import (
    can_change_payment_method,
    corrected_delivery,
    require_correctable,
)
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.customers.phone import BadPhone
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.ids import (
    CUSTOM_PRODUCT,
    LineId,
    OrderId,
    ProductId,
    VariantId,
)
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.tenants.role import Right
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.catalogue.price_changes import require_agreement
from gateway.interface.console.delivery.warnings import time_errors, warning_texts, with_warnings
from gateway.interface.console.forms import FieldError, FormModel, Search, done, errors_on
from gateway.interface.console.orders.actions import order_dialog
from gateway.interface.console.orders.order_form import ItemsForm, parse_location
from gateway.interface.console.orders.shortages import (
    StockError,
    not_saved_text,
    stock_errors,
    with_shortages,
)
from gateway.interface.console.pricing.fields import staff_shipping_fee
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.formatting.values import moment_text, quantity
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.errors import DomainError

router = console_router("/console/orders/{order_id:uuid}", Scope.ORDERS_WRITE)

_MAX_RESULTS: Final = 8
_PREVIEW: Final = "console/corrections/preview.html"


class ReviewedForm(FormModel):
    version: int
    """The order's version when the form was drawn."""
    reason: str = Field(default="", max_length=limits.ORDER_REASON)
    total: int = -1
    """The total that staff saw."""


class CorrectionForm(ReviewedForm, ItemsForm):
    line: list[LineId | Literal[""]] = []
    """Empty in the row of an added item."""
    reason: str = Field(default="", max_length=limits.REASON)
    method: DeliveryMethod | None = None
    payment_method: PaymentMethod | None = None
    recipient_name: str = Field(default="", max_length=limits.CONTACT_NAME)
    recipient_phone: str = Field(default="", max_length=limits.PHONE)
    address: str = Field(default="", max_length=limits.ADDRESS)
    location: str = Field(default="", max_length=limits.URL)
    scheduled_for: NaiveDatetime | None = None
    note: str = Field(default="", max_length=limits.ORDER_NOTE)
    courier: str = Field(default="", max_length=limits.COURIER_SERVICE)
    shipping_fee: str = Field(default="", max_length=limits.AMOUNT)
    keep_fee: bool = False
    keep_total: bool = False
    is_keep_offered: bool = False
    """True if the form showed the offer to keep the total, so that ``keep_total`` is a choice."""
    answers_request: bool = False
    notify: bool = False

    def changes(
        self, currency: str, units: Mapping[VariantId, Unit] | None = None
    ) -> list[ItemChange]:
        """Read the rows. The order's own lines keep their options and notes."""
        return [
            ItemChange(
                line_id=line_id or None,
                product_id=item.product_id,
                variant_id=None if item.is_custom else item.variant_id,
                quantity=item.quantity,
                options=None if line_id else tuple(item.options),
                note=None if line_id else item.note,
                name=item.name,
                unit_price=item.unit_price,
            )
            for line_id, item in zip(self.line, self.rows(currency, units), strict=False)
            if line_id or item.quantity
        ]

    def correction(self, view: View, order: Order, items: Sequence[ItemChange]) -> Correction:
        """Raises `FieldError`, `RightMissing`."""
        time = self.scheduled_for and self.scheduled_for.replace(tzinfo=view.zone)
        agreed = order.delivery.scheduled_for if order.delivery else None
        if agreed and time == agreed.replace(second=0, microsecond=0):  # the field has no seconds
            time = agreed
        is_shipped = self.method is DeliveryMethod.SHIPPING if self.method else not order.is_pick_up
        if is_shipped and not self.address:
            raise FieldError("address", _("Enter the delivery address."))
        shipping = self._shipping(view) if is_shipped else NO_CHOICE  # its fields are then hidden
        return Correction(
            request=CorrectionRequest(
                method=self.method,
                payment_method=self.payment_method,
                recipient_name=self.recipient_name,
                recipient_phone=self.recipient_phone,
                address=self.address if is_shipped else None,
                location=parse_location(self.location) if is_shipped else None,
                scheduled_for=time,
                drops_time=True,
                items=tuple(items),
                note=self.note,
            ),
            # The request may be newer than the form.
            answers_request=self.answers_request and self.version == order.version,
            shipping=shipping,
            actor=view.caller.name,
            expected_version=order.version,
            notify=self.notify,
            keeps_total=self.keep_total if self.is_keep_offered else None,
        )

    def _shipping(self, view: View) -> ShippingChoice:
        if self.keep_fee:
            view.caller.require_right(Right.DISCOUNT)
        fee = (
            staff_shipping_fee(view, self.shipping_fee, self.reason) if self.shipping_fee else None
        )
        return ShippingChoice(fee=fee, keeps_fee=self.keep_fee, service=self.courier)


@router.get("/correct")
async def correction_page(view: CurrentView, order_id: OrderId, search: Search = "") -> Response:
    """Show the order as a form, with the customer's waiting request filled in."""
    tenant_id = view.tenant_id
    order = await view.services.order_queries.get(tenant_id, order_id)
    require_correctable(order)
    request = order.waiting_request or CorrectionRequest()
    delivery = corrected_delivery(order, request)
    point = request.location
    time = delivery.scheduled_for and delivery.scheduled_for.astimezone(view.zone)
    form = CorrectionForm.model_construct(
        version=order.version,
        method=delivery.method,
        recipient_name=delivery.recipient_name,
        recipient_phone=delivery.recipient_phone,
        address=delivery.address,
        location=f"{point.latitude:.6f}, {point.longitude:.6f}" if point else "",
        scheduled_for=time and time.replace(second=0, microsecond=0, tzinfo=None),
        note=order.note if request.note is None else request.note,
    )
    found = await view.services.catalogue_search.search(tenant_id, search, limit=_MAX_RESULTS)
    return await view.page(
        "console/corrections/form.html",
        form=form,
        search=search,
        shipping=(await view.services.tenants.selling(tenant_id)).shipping,
        payment=await view.services.payment_settings.get(tenant_id),
        can_change_method=can_change_payment_method(order),
        products=found,
        offers=await view.services.corrections.offers(order, found.products),
        **await _summary(view, order, form, _starting_rows(order)),
    )


@router.post("/correct/preview")
async def preview(
    view: CurrentView,
    order_id: OrderId,
    form: Annotated[CorrectionForm, Form()],
    add_product: ProductId | None = None,
    add: VariantId | None = None,
    add_custom: bool = False,
) -> Response:
    """Draw the rows and the total again, after a change to the form."""
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    units = await form.load_units(view, add_product)
    rows = form.changes(order.currency, units)
    if add_custom:
        rows.append(ItemChange(product_id=CUSTOM_PRODUCT, quantity=1))
    if add_product and add:
        steps = units.get(add, NO_UNIT).steps
        rows.append(ItemChange(product_id=add_product, variant_id=add, quantity=steps))
    return view.fragment(_PREVIEW, **await _summary(view, order, form, rows))


@router.post("/correct")
async def correct(
    view: CurrentView, order_id: OrderId, form: Annotated[CorrectionForm, Form()]
) -> Response:
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    rows = form.changes(order.currency, await form.load_units(view))
    if form.version != order.version:
        require_correctable(order)
        await require_agreement(view, _changed_meanwhile(view, order))
    wanted = form.correction(view, order, rows)
    # The offer's default must not count before staff have seen it.
    wanted = replace(wanted, expected_total=form.total, keeps_total=form.keep_total)
    try:
        if form.short_sku:
            trial = await _correct(view, order_id, _beyond_stock(wanted), is_trial=True)
            wanted = replace(wanted, corrects_stock=form.has_warned_of(trial.shortages))
        corrected = await _correct(view, order_id, wanted)
    except RecapOutdated:
        summary = await _summary(view, order, form, rows)
        summary["problem"] = summary["problem"] or _("Check the new total, then save again.")
        return view.fragment(_PREVIEW, **summary)
    except StockError:
        summary = await _summary(view, order, form, rows)
        summary["problem"] = summary["problem"] or not_saved_text()
        return view.fragment(_PREVIEW, **summary)

    message = with_warnings(_outcome(corrected), corrected.warnings)
    message = with_shortages(message, corrected.shortages)
    return done(message, go_to=f"/console/orders/{order_id}")


@router.get("/approve-request")
async def approve_dialog(view: CurrentView, order_id: OrderId) -> Response:
    """Show what the request would cost, or why it cannot be approved."""
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    priced = await _trial(view, order, lambda: Correction(actor=view.caller.name))
    return view.fragment("console/corrections/approve.html", **priced)


@router.get("/decline-request")
async def decline_dialog(view: CurrentView, order_id: OrderId) -> Response:
    return await order_dialog(view, "decline_request", order_id)


async def approve_request(view: View, order_id: OrderId, form: ReviewedForm) -> Response:
    wanted = Correction(
        actor=view.caller.name, expected_version=form.version, expected_total=form.total
    )
    return done(_outcome(await _correct(view, order_id, wanted)))


async def products_of(view: View, items: Sequence[ItemChange]) -> dict[ProductId, ProductRow]:
    if not (ids := list({each.product_id for each in items if each.product_id})):
        return {}
    return {e.id: e for e in await view.services.product_queries.get_many(view.tenant_id, ids)}


def requested_items(order: Order) -> list[ItemChange]:
    """Return the item changes that the customer waits for, each with all its values."""
    request = order.waiting_request
    return [_completed(order, each) for each in request.items] if request else []


def _starting_rows(order: Order) -> list[ItemChange]:
    lines = order.refunds.remaining(order.lines)
    rows = {each.id: _completed(order, ItemChange(line_id=each.id)) for each in lines}
    added = []
    for item in requested_items(order):
        if item.line_id in rows:
            own = rows[item.line_id]
            if item.product_id == own.product_id and item.options is None and item.note is None:
                rows[item.line_id] = item
                continue
            rows[item.line_id] = replace(own, quantity=0)  # only an added row has these fields
        if item.quantity:
            added.append(replace(item, line_id=None))
    return [*rows.values(), *added]


def _completed(order: Order, item: ItemChange) -> ItemChange:
    lines = order.refunds.remaining(order.lines)
    line = next((each for each in lines if each.id == item.line_id), None)
    if line and line.is_custom and item.product_id is None:
        item = replace(item, name=line.name, unit_price=line.unit_price)
    return replace(
        item,
        product_id=item.product_id or (line.product_id if line else None),
        variant_id=item.variant_id or (line.variant_id if line else None),
        quantity=(line.quantity if line else 1) if item.quantity is None else item.quantity,
    )


def _changed_meanwhile(view: View, order: Order) -> list[str]:
    """Describe what a form that was opened earlier would replace."""
    delivery = corrected_delivery(order, CorrectionRequest())
    time = delivery.scheduled_for and delivery.scheduled_for.astimezone(view.zone)
    details = {
        _("Delivery address"): delivery.address,
        _("Recipient"): f"{delivery.recipient_name} {delivery.recipient_phone}".strip(),
        _("Agreed time"): time and moment_text(time),
        _("Note"): order.note,
    }
    return [
        _("This order has changed since you opened the form. It now has:"),
        *(
            f"{quantity(line.quantity, line.unit)} × {line.name}"
            for line in order.refunds.remaining(order.lines)
        ),
        *(f"{label}: {value}" for label, value in details.items() if value),
        _("Saving replaces this with what you entered. Items that were added stay."),
        *([_("The customer's request stays open.")] if order.waiting_request else []),
    ]


def _beyond_stock(wanted: Correction) -> Correction:
    """Let a trial list its shortages instead of failing."""
    return replace(wanted, corrects_stock=True)


async def _correct(
    view: View, order_id: OrderId, wanted: Correction, *, is_trial: bool = False
) -> CorrectedOrder:
    wanted = replace(wanted, allows_exceptions=True)
    with stock_errors(), time_errors(), errors_on("recipient_phone", BadPhone):
        corrections = view.services.corrections
        return await corrections.correct(view.tenant_id, order_id, wanted, is_trial=is_trial)


async def _summary(
    view: View, order: Order, form: CorrectionForm, rows: Sequence[ItemChange]
) -> dict[str, Any]:
    """Return the rows with their products, and the priced order or why it cannot be priced."""
    form = form.model_copy(update={"reason": "-"})
    priced = await _trial(view, order, lambda: _beyond_stock(form.correction(view, order, rows)))
    return priced | {"rows": rows, "named": await products_of(view, rows)}


async def _trial(view: View, order: Order, wanted: Callable[[], Correction]) -> dict[str, Any]:
    trial = None
    problem = ""
    try:
        trial = await _correct(view, order.id, wanted(), is_trial=True)
    except FieldError as error:
        problem = error.message
    except DomainError as error:
        problem = error_message(error)
    warnings = warning_texts(trial.warnings) if trial else []
    return {"order": order, "trial": trial, "problem": problem, "warnings": warnings}


def _outcome(corrected: CorrectedOrder) -> str:
    if not corrected.changed:
        return _("Nothing in the order has changed.")
    if corrected.surplus.amount:
        return _("The order is corrected. Refund what was paid too much, or keep it for later.")
    if corrected.order.amount_due.amount > corrected.before.amount_due.amount:
        return _("The order is corrected, and the customer has more to pay.")
    return _("The order is corrected.")
