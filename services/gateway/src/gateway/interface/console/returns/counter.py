"""The one sheet for items that a customer brings back to the counter."""

from functools import partial
from typing import Annotated

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.returns.counter_returns import (
    CounterReturn,
)
from commerce_agent.application.services.returns.lines import ReturnItem
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import NotReturnable, ReturnReason
from commerce_agent.domain.entities.orders.basket import MAX_LINES
from commerce_agent.domain.value_objects.ids import LineId, OrderId, ReturnId
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.forms import FieldError, done
from gateway.interface.console.orders.pages import receipts_of
from gateway.interface.console.orders.payments import RefundWayForm
from gateway.interface.console.orders.quantities import steps_by_line
from gateway.interface.console.orders.recording import account_names
from gateway.interface.console.returns.steps import LinesForm, products_on_sale
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel.ids import new_id

router = console_router("/console/returns/counter", Scope.ORDERS_WRITE)


class CounterReturnForm(LinesForm, RefundWayForm):
    key: ReturnId
    """Made with the form, so that sending it twice makes one return."""
    order: OrderId
    returned: list[LineId] = Field(default=[], max_length=MAX_LINES)
    written_off: list[LineId] = Field(default=[], max_length=MAX_LINES)
    reason: ReturnReason = ReturnReason.OTHER
    payout: int | None = None
    """The refund that the sheet showed."""

    def counter_return(self, order: Order) -> CounterReturn:
        """Read the ticked lines. Raises `FieldError`."""
        rows = zip(self.line, self.units, strict=False)
        typed = [units if line in self.returned else 0 for line, units in rows]
        steps = steps_by_line(self.line, typed, {line.id: line.unit for line in order.lines})
        wanted = dict(zip(self.line, self.wanted, strict=False))
        items = [
            ReturnItem(
                line_id=line,
                quantity=quantity,
                reason=self.reason,
                wanted_variant_id=wanted.get(line) or None,
            )
            for line, quantity in steps.items()
            if quantity
        ]
        return CounterReturn(
            order_id=order.id,
            items=items,
            written_off={line: steps[line] for line in self.written_off if steps.get(line)},
            by_hand=self.by_hand,
            method=self.method,
            paid_from=self.paid_from,
        )


@router.get("")
async def sheet(view: CurrentView, order: OrderId) -> Response:
    sale = await view.services.order_queries.get(view.tenant_id, order)
    left = await view.services.returns.returnable(view.tenant_id, order)
    if not left:
        raise NotReturnable(left=0)
    receipts = await receipts_of(view, order)
    paying = [receipt for receipt in receipts if order in receipt.gross_applied]
    return view.fragment(
        "console/returns/counter.html",
        key=new_id(),
        reasons=list(ReturnReason),
        order=sale,
        left=left,
        products=await products_on_sale(view, (line.product_id for line in sale.lines)),
        # A provider's payment has more ways back than one that staff recorded.
        payment=min(paying, key=lambda receipt: receipt.is_recorded, default=None),
        accounts=await account_names(view),
    )


@router.post("/quote")
async def quote(view: CurrentView, form: Annotated[CounterReturnForm, Form()]) -> Response:
    order = await view.services.order_queries.get(view.tenant_id, form.order)
    items = form.counter_return(order).items
    return view.fragment(
        "console/returns/_counter_amounts.html",
        order=order,
        amounts=await view.services.counter_returns.quote(view.tenant_id, order.id, items)
        if items
        else None,
        is_exchange=any(item.wanted_variant_id for item in items),
    )


@router.post("")
async def complete(view: CurrentView, form: Annotated[CounterReturnForm, Form()]) -> Response:
    new = form.counter_return(await view.services.order_queries.get(view.tenant_id, form.order))
    if not new.items:
        raise FieldError("", _("Tick the items that come back."))
    made = await view.services.counter_returns.complete(
        view.tenant_id,
        new,
        actor=view.caller.name,
        check_payout=partial(view.caller.require_right, Right.REFUND),
        return_id=form.key,
        expected_payout=form.payout,
    )
    # The original's page offers to refund a surplus, and the replacement's to record what is due.
    is_due = made.amounts is not None and made.amounts.due > 0
    next_page = f"/console/orders/{made.replacement_id}" if is_due else None
    return done(_("The return is completed."), go_to=next_page)
