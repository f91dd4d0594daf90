"""Dialogs that set a basket's voucher, discount or shipping fee."""

from typing import Annotated, Literal

from fastapi import Form, Response

from commerce_agent.domain.entities.voucher import VoucherNotFound, VoucherRefused
from commerce_agent.domain.services.staff_adjustments import DiscountTooLarge
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.tenants.role import Right
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done, errors_on
from gateway.interface.console.pricing.fields import (
    AdjustmentForm,
    staff_discount,
    staff_shipping_fee,
)
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _

router = console_router("/console/orders/{order_id:uuid}/adjustments", Scope.ORDERS_WRITE)

Part = Literal["voucher", "discount", "shipping-fee"]


@router.get("/{part}")
async def adjustment_dialog(view: CurrentView, order_id: OrderId, part: Part) -> Response:
    order = await view.services.order_queries.get(view.tenant_id, order_id)
    return view.fragment("console/pricing/adjust.html", order=order, part=part)


@router.post("/{part}")
async def adjust(
    view: CurrentView, order_id: OrderId, part: Part, form: Annotated[AdjustmentForm, Form()]
) -> Response:
    service = view.services.order_adjustments
    if part == "voucher":
        with errors_on("voucher", VoucherNotFound, VoucherRefused):
            await service.apply_voucher(view.tenant_id, order_id, form.voucher)
    elif part == "discount":
        given = staff_discount(view, form.discount, form.reason)
        with errors_on("discount", DiscountTooLarge):
            await service.give_discount(view.tenant_id, order_id, given)
    else:
        fee = staff_shipping_fee(view, form.shipping_fee, form.reason)
        await service.set_shipping_fee(view.tenant_id, order_id, fee)
    return done(_("Saved. The next recap shows the new total."))


@router.post("/{part}/remove")
async def remove(view: CurrentView, order_id: OrderId, part: Part) -> Response:
    service = view.services.order_adjustments
    if part == "voucher":
        await service.remove_voucher(view.tenant_id, order_id)
    else:
        view.caller.require_right(Right.DISCOUNT)
        clear = service.remove_discount if part == "discount" else service.remove_shipping_fee
        await clear(view.tenant_id, order_id)
    return done(_("Saved. The next recap shows the new total."))
