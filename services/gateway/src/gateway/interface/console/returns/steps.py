"""Console actions on a return: start it, decide it, receive its parcel, and replace or refund."""

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Annotated, Any, Literal

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.queries.product_queries import ProductRow, for_sale
from commerce_agent.application.services.payments.refunds import split_refund
from commerce_agent.application.services.returns.lines import ReturnItem
from commerce_agent.domain.entities.order_return import ReturnReason
from commerce_agent.domain.entities.orders.basket import MAX_LINES
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import LineId, OrderId, ProductId, ReturnId, VariantId
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.forms import (
    FieldError,
    FormModel,
    done,
    errors_on,
    parse_money,
    parse_step_price,
)
from gateway.interface.console.orders.pages import receipts_of
from gateway.interface.console.orders.payments import RefundWayForm
from gateway.interface.console.orders.quantities import (
    TypedQuantity,
    parse_row_steps,
    steps_by_line,
)
from gateway.interface.console.orders.recording import account_names
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel.ids import new_id

router = console_router("/console/returns", Scope.ORDERS_WRITE)


class LinesForm(FormModel):
    """A form whose lists have one entry for each ``line``."""

    line: list[LineId] = Field(default=[], max_length=MAX_LINES)
    units: list[TypedQuantity] = []
    wanted: list[VariantId | Literal[""]] = []


class RequestForm(LinesForm):
    key: ReturnId
    """Made with the form, so that sending it twice makes one return."""
    order: OrderId
    reason: list[ReturnReason | Literal[""]] = []
    note: str = ""

    def items(self, units: Mapping[LineId, Unit] | None = None) -> list[ReturnItem]:
        items = []
        rows = zip(self.line, self.units, self.reason, self.wanted, strict=False)
        for row, (line, typed, reason, wanted) in enumerate(rows):
            steps = parse_row_steps("units", row, typed, (units or {}).get(line, NO_UNIT))
            if steps and reason:
                item = ReturnItem(
                    line_id=line,
                    quantity=steps,
                    reason=reason,
                    note=self.note,
                    wanted_variant_id=wanted or None,
                )
                items.append(item)
            elif steps or reason or wanted:
                raise FieldError("", _("Each item that comes back needs a quantity and a reason."))
        return items


class DecisionForm(LinesForm):
    unit_price: list[str] = []
    shipping_fee: str = ""
    answer: str = ""
    version: int | None = None

    def terms(self, view: View, units: Mapping[LineId, Unit] | None = None) -> dict[str, Any]:
        chosen = zip(self.line, self.wanted, strict=False)
        currency = view.shop.currency
        prices = {}
        for row, (line, text) in enumerate(zip(self.line, self.unit_price, strict=False)):
            if text.strip():
                unit = (units or {}).get(line, NO_UNIT)
                prices[line] = parse_step_price(f"unit_price/{row}", text, currency, unit).amount
        if prices:
            view.caller.require_right(Right.DISCOUNT)
        return {
            "wanted": {line: variant or None for line, variant in chosen},
            "unit_prices": prices,
            "shipping_fee": parse_money("shipping_fee", self.shipping_fee or "0", currency).amount,
        }


Decision = Annotated[DecisionForm, Form()]


@router.get("/new")
async def request_dialog(view: CurrentView, order: OrderId) -> Response:
    placed = await view.services.order_queries.get(view.tenant_id, order)
    return view.fragment(
        "console/returns/new.html",
        key=new_id(),
        reasons=list(ReturnReason),
        order=placed,
        left=await view.services.returns.returnable(view.tenant_id, order),
        products=await products_on_sale(view, (each.product_id for each in placed.lines)),
    )


@router.post("/new")
async def request(view: CurrentView, form: Annotated[RequestForm, Form()]) -> Response:
    order = await view.services.order_queries.get(view.tenant_id, form.order)
    items = form.items({line.id: line.unit for line in order.lines})
    with errors_on("note", BadText):
        made = await view.services.returns.request(
            view.tenant_id, form.order, items, actor=view.caller.name, return_id=form.key
        )
    return done(_("The request is recorded."), go_to=f"{router.prefix}/{made.id}")


@router.get("/{return_id:uuid}/approve")
async def approve_dialog(view: CurrentView, return_id: ReturnId) -> Response:
    values = await _load(view, return_id)
    lines = values["order_return"].lines
    return view.fragment(
        "console/returns/approve.html",
        amounts=await view.services.returns.quote(view.tenant_id, return_id),
        products=await products_on_sale(
            view, (each.product_id for line in lines for each in (line, line.wanted) if each)
        ),
        **values,
    )


@router.post("/{return_id:uuid}/quote")
async def quote(view: CurrentView, return_id: ReturnId, form: Decision) -> Response:
    terms = form.terms(view, await _units_of(view, return_id))
    amounts = await view.services.returns.quote(view.tenant_id, return_id, **terms)
    values = await _load(view, return_id)
    return view.fragment("console/returns/_amounts.html", amounts=amounts, **values)


@router.post("/{return_id:uuid}/approve")
async def approve(view: CurrentView, return_id: ReturnId, form: Decision) -> Response:
    terms = form.terms(view, await _units_of(view, return_id))
    with errors_on("answer", BadText):
        await view.services.returns.approve(
            view.tenant_id,
            return_id,
            actor=view.caller.name,
            answer=form.answer,
            expected_version=form.version,
            **terms,
        )
    return done(_("The return is approved."))


@router.post("/{return_id:uuid}/refuse")
async def refuse(view: CurrentView, return_id: ReturnId, form: Decision) -> Response:
    with errors_on("answer", BadText):
        await view.services.returns.refuse(
            view.tenant_id, return_id, actor=view.caller.name, answer=form.answer
        )
    return done(_("The return is refused."))


@router.post("/{return_id:uuid}/cancel")
async def cancel(view: CurrentView, return_id: ReturnId, form: Decision) -> Response:
    with errors_on("answer", BadText):
        await view.services.returns.cancel(
            view.tenant_id, return_id, actor=view.caller.name, answer=form.answer
        )
    return done(_("The return is cancelled."))


@router.post("/{return_id:uuid}/close")
async def close(
    view: CurrentView, return_id: ReturnId, reason: Annotated[str, Form()] = ""
) -> Response:
    with errors_on("reason", BadText):
        await view.services.returns.close(
            view.tenant_id, return_id, actor=view.caller.name, reason=reason
        )
    return done(_("The return is closed."))


@router.post("/{return_id:uuid}/receive")
async def receive(
    view: CurrentView, return_id: ReturnId, form: Annotated[LinesForm, Form()]
) -> Response:
    written_off = steps_by_line(form.line, form.units, await _units_of(view, return_id))
    await view.services.returns.receive(
        view.tenant_id, return_id, actor=view.caller.name, written_off=written_off
    )
    return done(_("The parcel is received."))


@router.post("/{return_id:uuid}/replace")
async def replace(view: CurrentView, return_id: ReturnId) -> Response:
    await view.services.returns.replace(view.tenant_id, return_id, actor=view.caller.name)
    return done(_("The replacement order is placed."))


@router.get("/{return_id:uuid}/refund")
async def refund_dialog(view: CurrentView, return_id: ReturnId) -> Response:
    values = await _load(view, return_id)
    order = values["order"]
    shares = await view.services.returns.refund_shares(view.tenant_id, return_id)
    if payout := sum(each.amount for each in shares):
        view.caller.require_right(Right.REFUND)
    paying = [each for each in await receipts_of(view, order.id) if order.id in each.gross_applied]
    parts = split_refund(order, paying, payout)
    values["accounts"] = await account_names(view)
    return view.fragment("console/returns/refund.html", shares=shares, parts=parts, **values)


@router.post("/{return_id:uuid}/refund")
async def refund(
    view: CurrentView, return_id: ReturnId, form: Annotated[RefundWayForm, Form()]
) -> Response:
    await view.services.returns.refund(
        view.tenant_id,
        return_id,
        actor=view.caller.name,
        by_hand=form.by_hand,
        method=form.method,
        paid_from=form.paid_from,
        check_payout=partial(view.caller.require_right, Right.REFUND),
    )
    return done(_("The return is completed."))


@router.get("/{return_id:uuid}/{step}")
async def step_dialog(
    view: CurrentView, return_id: ReturnId, step: Literal["refuse", "cancel", "close", "receive"]
) -> Response:
    values = await _load(view, return_id)
    charge = await view.services.returns.closing_charge(view.tenant_id, return_id)
    return view.fragment(f"console/returns/{step}.html", charge=charge, **values)


async def _load(view: View, return_id: ReturnId) -> dict[str, Any]:
    found = await view.services.return_queries.get(view.tenant_id, return_id)
    order = await view.services.order_queries.get(view.tenant_id, found.order_id)
    return {"order_return": found, "order": order}


async def _units_of(view: View, return_id: ReturnId) -> dict[LineId, Unit]:
    loaded = await _load(view, return_id)
    return {line.line_id: line.unit for line in loaded["order_return"].lines}


async def products_on_sale(
    view: View, product_ids: Iterable[ProductId]
) -> dict[ProductId, ProductRow]:
    products = await view.services.product_queries.get_many(view.tenant_id, list(set(product_ids)))
    return {each.id: each for each in for_sale(products)}
