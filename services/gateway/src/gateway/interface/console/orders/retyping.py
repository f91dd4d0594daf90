"""The values with which the order form opens for a sale that was just voided."""

from dataclasses import replace

from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.events.order_events import OrderConfirmed, OrderDelivered
from commerce_agent.domain.services.orders.agreed_prices import specially_priced
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.interface.console.orders.order_form import OrderForm
from gateway.interface.console.orders.order_start import continue_basket
from gateway.interface.console.orders.pages import receipts_of
from gateway.interface.console.view import View
from gateway.interface.formatting.values import money_input
from shared.kernel.clock import utc_now
from shared.kernel.money import Money


async def retype_sale(view: View, form: OrderForm, sale: Order) -> list[OrderItem]:
    """Fill in a voided sale as it was entered, and return its items."""
    items = continue_basket(form, sale)
    _fill_adjustments(form, sale)
    events = await view.services.order_overviews.timeline(view.tenant_id, sale.id)
    placed = next((event.body for event in events if event.name == OrderConfirmed.name), {})
    if placed.get("at_counter"):
        form.paid_now = await _counter_payment(view, sale)
    elif sale.collect_later:
        form.on_credit = True
        form.is_handed_over = any(event.name == OrderDelivered.name for event in events)
        form.pay_by = sale.due_at.astimezone(view.zone).date() if sale.due_at else None

    sold_at = (sale.confirmed_at or sale.created_at).astimezone(view.zone)
    if sale.is_recorded or sold_at.date() < utc_now().astimezone(view.zone).date():
        form.sold_at = sold_at.replace(tzinfo=None)
    agreed = {line.id: line.unit_price for line, _usual in specially_priced(sale)}
    pairs = zip(items, sale.lines, strict=True)
    return [replace(item, agreed_price=agreed.get(line.id)) for item, line in pairs]


def _fill_adjustments(form: OrderForm, sale: Order) -> None:
    if given := sale.adjustments.discount:
        off = given.discount
        amount = money_input(Money(off.amount_off or 0, sale.currency))
        form.discount = f"{off.percent_off}%" if off.percent_off else amount
        form.reason = given.reason
    if fee := sale.adjustments.shipping_fee:
        form.shipping_fee = money_input(Money(fee.amount, sale.currency))
        form.reason = form.reason or fee.reason


async def _counter_payment(view: View, sale: Order) -> str:
    """Return the form's ``paid_now``. A tab that was paid later is still a tab."""
    receipts = await receipts_of(view, sale.id)
    first = receipts[0] if receipts else None
    if first is None or (sale.collect_later and sale.is_silent):
        return "tab" if sale.collect_later else ManualMethod.CASH
    is_transfer = first.method == ManualMethod.BANK_TRANSFER and first.paid_into
    return f"{first.method}:{first.paid_into}" if is_transfer else first.method
