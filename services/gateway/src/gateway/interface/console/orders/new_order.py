"""Making an order by hand, or a sale at the counter. Nothing is stored until it is placed."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Annotated, Any, Final

from fastapi import Form
from starlette.responses import Response

from commerce_agent.application.queries.customer_queries import CustomerFilter, CustomerRow
from commerce_agent.application.queries.product_queries import ProductRow, VariantRow
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.orders.shortages import Shortage
from commerce_agent.application.services.pricing.order_terms import Item
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.entities.orders.errors import RecapOutdated
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.proposals.proposal import ProposalNotFound
from commerce_agent.domain.services.catalogue.line_prices import Quantities
from commerce_agent.domain.services.catalogue.stock_use import Goods, sellable_beside
from commerce_agent.domain.services.delivery.limits import Warnings
from commerce_agent.domain.services.orders.changes import (
    is_changeable,
    is_outdated,
    require_changeable,
)
from commerce_agent.domain.services.orders.tender import likely_tenders
from commerce_agent.domain.value_objects.catalogue.prices import Offer
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.customers.phone import BadPhone, parse_phone
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.ids import (
    WALK_IN,
    CustomerId,
    OrderId,
    ProductId,
    ProposalId,
    VariantId,
)
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind
from commerce_agent.domain.value_objects.orders.shipping_rule import (
    LocationNeeded,
    ShippingFeeNeeded,
    ShippingRule,
)
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.delivery.warnings import time_errors, warning_texts, with_warnings
from gateway.interface.console.forms import (
    FieldError,
    Search,
    done,
    errors_on,
)
from gateway.interface.console.orders.actions import send_payment_link, visible_chat
from gateway.interface.console.orders.balances import usable_credit
from gateway.interface.console.orders.order_form import (
    CustomerForm,
    EnteredForm,
    OrderForm,
    parse_entered,
)
from gateway.interface.console.orders.order_start import (
    continue_basket,
    repeat_lines,
    starting_form,
)
from gateway.interface.console.orders.pages import tender_of
from gateway.interface.console.orders.proposal_start import (
    EditedProposal,
    get_proposed_order,
    proposal_form,
)
from gateway.interface.console.orders.retyping import retype_sale
from gateway.interface.console.orders.sale_fields import Tendered
from gateway.interface.console.orders.shortages import (
    StockError,
    not_saved_text,
    stock_errors,
    with_shortages,
)
from gateway.interface.console.orders.tiles import load_tiles
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel.errors import DomainError
from shared.kernel.exact import Exact, Tally
from shared.kernel.ids import ConversationId
from shared.persistence.unit_of_work import all_or_nothing

router = console_router("/console/orders/new", Scope.ORDERS_WRITE)

_MAX_CUSTOMERS: Final = 8


@dataclass(frozen=True, slots=True)
class Line:
    product: ProductRow
    variant: VariantRow
    item: OrderItem
    units: Exact
    """The variant's quantity over all lines."""
    stock: Exact | None
    """The steps that can be sold beside the other variants' lines; ``None`` for no limit."""
    product_units: Exact = 1
    """The steps that count towards its quantity price."""

    @property
    def offer(self) -> Offer:
        return self.variant.offer(self.product_units)

    @property
    def is_short(self) -> bool:
        return self.stock is not None and self.units > self.stock


@dataclass(frozen=True, slots=True)
class _Opening:
    """The form as it opens, with the shop's terms that it was filled in by."""

    form: OrderForm
    items: list[OrderItem]
    unavailable: list[OrderLine]
    """The lines of a repeated order that cannot be sold again."""
    replaced: Order | None
    shipping: ShippingRule
    payment: PaymentSettings


@router.get("")
async def new_order_page(
    view: CurrentView,
    conversation: ConversationId | None = None,
    customer: CustomerId | None = None,
    search: Search = "",
    replaces: OrderId | None = None,
    repeat: OrderId | None = None,
    entered: str = "",
    customer_search: Search = "",
    sold: OrderId | None = None,
    proposal: ProposalId | None = None,
    tendered: Tendered = None,
    group: str = "",
) -> Response:
    """Show the order form. Without a customer, it makes a sale at the counter.

    It starts from a proposal, the order to change or repeat, what was ``entered`` for another
    customer, or else the customer's basket. ``sold`` is the sale that was just made, and
    ``tendered`` the cash given for it.
    """
    tenant_id = view.tenant_id
    replaced = await _order_to_change(view, replaces)
    repeated = None if replaced else await _find_order(view, repeat)
    if earlier := replaced or repeated:
        customer = earlier.customer_id
        conversation = None
    edited = await get_proposed_order(view, proposal) if proposal else None
    if edited:
        conversation = edited.proposal.conversation_id
    if conversation is not None:
        customer = (
            await view.helpdesk.conversation_queries.get(tenant_id, conversation)
        ).customer_id
    customer = customer or WALK_IN
    buyer = (
        None
        if customer == WALK_IN
        else await view.services.customer_queries.get(tenant_id, customer)
    )
    if edited:
        opening = await _proposal_opening(view, edited)
    else:
        opening = await _opening(
            view, customer, replaced=replaced, repeated=repeated, entered=entered
        )

    if opening.replaced:
        opening.form.version = opening.replaced.version
    if buyer and not conversation:
        conversation = await view.services.order_overviews.latest_chat(tenant_id, customer)
    if conversation and not (edited or opening.replaced):
        opening.form.starts_silent = await view.services.staff_orders.starts_silent(
            tenant_id, conversation
        )
    customers = await view.services.customer_queries.list(
        tenant_id, CustomerFilter(search=customer_search, include_tests=False), limit=_MAX_CUSTOMERS
    )
    last_sale = await _find_order(view, sold)
    credit = None if opening.replaced else await usable_credit(view, customer)
    opening.form.held = credit.amount if credit else 0
    response = await view.page(
        "console/orders/new.html",
        edited=edited,
        replaced=opening.replaced,
        unavailable=opening.unavailable,
        voided=repeated if repeated and repeated.is_voided else None,
        sold=last_sale,
        sold_tender=await tender_of(view, last_sale, tendered) if last_sale else None,
        credit=credit,
        customer=buyer,
        customers=customers.data,
        customer_search=customer_search,
        new_name=_new_name(customer_search, customers.data),
        conversation_id=await visible_chat(view, conversation),
        search=search,
        shipping=opening.shipping,
        payment=opening.payment,
        form=opening.form,
        tiles=await load_tiles(view, customer, search=search, group=group),
        **await _summary(view, opening.form, opening.items),
    )
    response.headers["cache-control"] = "no-store"  # Back must not bring up a used ``order_id``
    return response


def _new_name(search: str, found: Sequence[CustomerRow]) -> str | None:
    """Return the search as a new customer's name, unless it is a number or a known name."""
    name = " ".join(search.split())
    is_known = any(name.casefold() == (customer.name or "").casefold() for customer in found)
    return name if any(map(str.isalpha, name)) and not is_known else None


async def _order_to_change(view: View, order_id: OrderId | None) -> Order | None:
    """Return the order, or raise why it cannot be changed."""
    order = await _find_order(view, order_id)
    if order is not None:
        require_changeable(order)
        order.require_not_blocked(BlockableStep.CHANGE)
    return order


async def _opening(
    view: View,
    customer_id: CustomerId,
    *,
    replaced: Order | None,
    repeated: Order | None,
    entered: str,
) -> _Opening:
    """Fill in the form from an earlier order, from what was entered, or else from the basket."""
    basket = await _find_basket(view, customer_id)
    source = replaced or repeated or (None if entered else basket)
    if basket and source is basket and (original := await _find_order(view, basket.replaces)):
        replaced = original if is_changeable(original) else None
        if replaced and is_outdated(basket, replaced):
            source = replaced
    shipping = (await view.services.tenants.selling(view.tenant_id)).shipping
    payment = await view.services.payment_settings.get(view.tenant_id)

    delivery = source.delivery if source else None
    form = await starting_form(view, customer_id, delivery, may_pick_up=shipping.pick_up)
    if replaced:
        form.replaces = replaced.id
        form.is_recorded = replaced.kind is SaleKind.RECORDED
        form.starts_silent = replaced.is_silent
    if basket and source is basket and basket.shown:
        form.basket = basket.id
    form.drops_basket = bool(basket and basket.lines and source is not basket and not replaced)
    if replaced and replaced.kind is SaleKind.RECORDED:
        form.payment_method = replaced.payment_method
    elif not payment.is_link_only:
        method = source.payment_method if source else None
        form.payment_method = method if method in payment.methods else payment.methods[0]

    items: list[OrderItem] = []
    unavailable: list[OrderLine] = []
    if repeated and repeated.is_voided:
        items = await retype_sale(view, form, repeated)
    elif repeated:
        form.scheduled_for = None
        items, unavailable = await repeat_lines(view, repeated)
    elif source:
        items = continue_basket(form, source)
    elif entered:
        form = form.model_copy(update=dict(parse_entered(entered)))
        if form.paid_now:  # the customer is at the counter, also in a shop without pick-up
            form.method = DeliveryMethod.PICK_UP
        items = form.items(view.shop.currency, await form.load_units(view))
    return _Opening(form, items, unavailable, replaced, shipping, payment)


async def _proposal_opening(view: View, edited: EditedProposal) -> _Opening:
    form, items = await proposal_form(view, edited)
    replaced = await _find_order(view, form.replaces)
    shipping = (await view.services.tenants.selling(view.tenant_id)).shipping
    payment = await view.services.payment_settings.get(view.tenant_id)
    return _Opening(form, items, [], replaced, shipping, payment)


async def _find_basket(view: View, customer_id: CustomerId) -> Order | None:
    baskets = await view.services.order_queries.list(
        view.tenant_id, customer_id=customer_id, status=OrderStatus.DRAFT, limit=1
    )
    return next(iter(baskets.data), None)


@router.post("/customer/preview")
async def choose_customer(
    form: Annotated[EnteredForm, Form()], chosen: CustomerId = WALK_IN
) -> Response:
    """Open the form for another customer, or for none, with what was entered so far."""
    return done(go_to=form.url_for(chosen))


@router.post("/customer")
async def add_customer(view: CurrentView, form: Annotated[CustomerForm, Form()]) -> Response:
    """Continue with the customer who has this phone number, or with a new one."""
    view.require(Scope.CUSTOMERS_WRITE)
    with errors_on("phone", BadPhone):
        phone = parse_phone(form.phone) if form.phone else None
    if phone is not None:
        similar = await view.services.customer_queries.list(
            view.tenant_id, CustomerFilter(search=phone)
        )
        if known := next((each for each in similar.data if each.phone == phone), None):
            message = _("This number belongs to a customer that you already have.")
            return done(message, go_to=form.url_for(known.id))
    customer = await view.helpdesk.customers.create(view.tenant_id, name=form.name, phone=phone)
    return done(go_to=form.url_for(customer.id))


@router.post("/preview")
async def preview(
    view: CurrentView,
    form: Annotated[OrderForm, Form()],
    add_product: ProductId | None = None,
    add: VariantId | None = None,
    remove_row: int | None = None,
    add_custom: bool = False,
) -> Response:
    """Draw the lines and the total again, after a change to the form."""
    if remove_row is not None:
        form.remove_row(remove_row)

    units = await form.load_units(view, add_product)
    items = form.items(view.shop.currency, units)
    added_row = None
    if add_product and add:
        added_row = _add_one(items, add_product, add, units.get(add, NO_UNIT))
    if add_custom:
        items.append(OrderItem(quantity=1))
    summary = await _summary(view, form, items)
    return view.fragment("console/orders/preview.html", added_row=added_row, **summary)


@router.post("")
async def place(view: CurrentView, form: Annotated[OrderForm, Form()]) -> Response:
    items = form.items(view.shop.currency, await form.load_units(view))
    if not items:
        raise FieldError("", _("Add at least one product."))
    if form.at_counter:
        _require_may_sell(view, form)
    if form.held:
        credit = await usable_credit(view, form.customer)
        if credit is None or credit.amount != form.held:
            message = _("The money that you hold for this customer has changed. Reload the page.")
            raise FieldError("held", message)
    new, _offer = await form.new_order(view, items)
    shortages: Sequence[Shortage] = ()
    if form.short_sku:
        summary = await _summary(view, form, items)
        shortages = summary["shortages"]
    new = replace(new, corrects_stock=form.has_warned_of(shortages))

    warnings: Warnings = []
    if form.replaces and not form.is_agreed:
        raise FieldError("is_agreed", _("Ask the customer first."))
    try:
        with (
            stock_errors(),
            time_errors(),
            errors_on("location", LocationNeeded),
            errors_on("shipping_fee", ShippingFeeNeeded),
        ):
            order = await _place(view, form, new, warnings)
    except RecapOutdated:
        problem = _("A price or fee has changed. Check the total, then place the order again.")
        return await _redrawn(view, form, new, problem)
    except StockError:
        return await _redrawn(view, form, new, not_saved_text())

    if _units(order.lines) != _units(items):
        message = _(
            "This form has already made order %(number)s. Reload the page for a new one.",
            number=order.number,
        )
        raise FieldError("", message)
    if form.at_counter and not form.proposal:
        return done(with_shortages("", shortages), go_to=_next_sale_url(form, order))
    outcome = await _ask_for_payment(view, form, order)
    message = with_shortages(with_warnings(outcome, warnings), shortages)
    return done(message, go_to=f"/console/orders/{order.id}")


async def _redrawn(view: View, form: OrderForm, new: NewOrder, problem: str) -> Response:
    summary = await _summary(view, form, new.items)
    return view.fragment("console/orders/preview.html", **summary | {"problem": problem})


async def _place(view: View, form: OrderForm, new: NewOrder, warnings: Warnings) -> Order:
    """Place the order, and close the proposal that the form began with."""
    order_id = form.order_id
    has_open_day = False
    if form.proposal:
        order_id = OrderId(form.proposal)
        proposed = await get_proposed_order(view, form.proposal)
        if (proposed.customer_id, proposed.order.replaces) != (form.customer, form.replaces):
            raise ProposalNotFound
        has_open_day = proposed.order.has_open_day
    async with all_or_nothing():
        if form.proposal:
            await view.helpdesk.proposals.close_edited(
                view.tenant_id, form.proposal, actor=view.caller.name
            )
        order = await view.services.staff_orders.place(
            view.tenant_id,
            new,
            actor=view.caller.name,
            order_id=order_id,
            expected_total=form.total,
            notify=form.notify,
            warnings=warnings,
        )
        _require_enough_cash(form, order)
        if has_open_day and not (order.delivery and order.delivery.scheduled_for):
            await view.services.delivery_confirmations.decline(view.tenant_id, [order.id])
    return order


def _units(items: Sequence[Item]) -> Tally[VariantId | None]:
    units = Tally[VariantId | None]()
    for item in items:
        units[None if item.is_custom else item.variant_id] += item.quantity
    return units


def _require_may_sell(view: View, form: OrderForm) -> None:
    if form.is_on_tab:
        view.require(Scope.PAYMENTS_RECORD)
        if form.customer == WALK_IN:
            raise FieldError("paid_now", _("Choose the customer whose tab it is."))
        return
    view.caller.require_may_collect(Right.TAKE_CASH)
    method, _account = form.counter_payment()
    if not method.is_taken_at_counter:
        view.require(Scope.PAYMENTS_RECORD)


def _require_enough_cash(form: OrderForm, order: Order) -> None:
    tender = form.tender(order.total)
    if tender and tender.missing.amount:
        raise FieldError("tendered", _("This is less than the total."))


def _next_sale_url(form: OrderForm, sold: Order) -> str:
    url = f"/console/orders/new?sold={sold.id}"
    tender = form.tender(sold.total)
    return f"{url}&tendered={tender.tendered.amount}" if tender else url


async def _find_order(view: View, order_id: OrderId | None) -> Order | None:
    return await view.services.order_queries.get(view.tenant_id, order_id) if order_id else None


def _add_one(
    items: list[OrderItem], product_id: ProductId, variant_id: VariantId, unit: Unit
) -> int:
    """Add a whole unit to the variant's plain line, or else add such a line. Return its row."""
    for row, item in enumerate(items):
        if item.variant_id == variant_id and not (item.options or item.note):
            items[row] = replace(item, quantity=item.quantity + unit.steps)
            return row
    items.append(OrderItem(product_id=product_id, variant_id=variant_id, quantity=unit.steps))
    return len(items) - 1


async def _ask_for_payment(view: View, form: OrderForm, order: Order) -> str:
    """Send the link if that was asked for, and say what happened. The order stands either way."""
    if order.id == form.replaces:
        return _("The order is corrected.")
    if form.conversation is None or not form.send_link or form.at_counter or order.status.is_paid:
        return _("The order is placed.")
    overview = await view.services.order_overviews.get(view.tenant_id, order.id)
    try:
        if not overview.payments:  # a repeated request sends nothing
            await send_payment_link(view, form.conversation, order.id)
    except DomainError as error:
        reason = error_message(error)
        return _("The order is placed, but no link was sent. %(reason)s", reason=reason)
    if order.payment_method and not order.payment_method.needs_provider:
        return _("The order is placed, and the customer is told how to pay.")
    return _("The order is placed and the payment link is sent.")


async def _summary(view: View, form: OrderForm, items: Sequence[OrderItem]) -> dict[str, Any]:
    """Return the lines with their stock, and the priced order or why it cannot be priced."""
    product_ids = list({each.product_id for each in items})
    rows = await view.services.product_queries.get_many(view.tenant_id, product_ids)
    products = await view.services.price_lists.priced_for(view.tenant_id, form.customer, rows)
    variants = {variant.id: (each, variant) for each in products for variant in each.variants}
    items = [each for each in items if each.is_custom or each.variant_id in variants]
    quote = None
    offer = None
    tender = None
    problem = ""
    warnings: Warnings = []
    if items:
        # A flat fee needs no address, which may not be typed yet.
        address = form.address or ("" if form.at_counter else "-")
        addressed = form.model_copy(update={"address": address, "reason": "-"})
        try:
            new, offer = await addressed.new_order(view, items)
            with time_errors():
                quote = await view.services.staff_orders.quote(
                    view.tenant_id, new, warnings=warnings
                )
            tender = form.tender(quote.total)
        except FieldError as error:
            problem = error.message
        except DomainError as error:
            problem = error_message(error)
    replaced = await _find_order(view, form.replaces)
    return {
        "lines": _lines(items, variants, replaced),
        "may_price": form.customer != WALK_IN and view.caller.has_right(Right.DISCOUNT),
        "quote": quote,
        "offer": offer,
        "tender": tender,
        "likely_tenders": likely_tenders(form.to_pay(quote.total)) if quote else [],
        "to_pay": form.to_pay(quote.total) if quote else None,
        "shortages": await view.services.staff_orders.shortages(view.tenant_id, quote)
        if quote
        else [],
        "problem": problem,
        "warnings": warning_texts(warnings),
    }


def _lines(
    items: Sequence[OrderItem],
    variants: Mapping[VariantId, tuple[ProductRow, VariantRow]],
    replaced: Order | None,
) -> list[Line | OrderItem]:
    """Give each item its product, and the quantities that decide its price and its stock."""
    ordered = _units(items)
    quantities = Quantities()
    wanted = []
    for product, variant in variants.values():
        if steps := ordered[variant.id]:
            quantities.add(product.id, variant.unit, steps)
            wanted.append(Goods(variant.sku, variant.pack, steps))

    reserved = replaced.catalogue_lines if replaced and not replaced.is_test else ()
    released = [Goods(line.sku, line.pack, -line.quantity) for line in reserved]

    lines: list[Line | OrderItem] = []
    for item in items:
        if item.is_custom:
            lines.append(item)
            continue
        product, variant = variants[item.variant_id]
        others = [goods for goods in wanted if goods.sku != variant.sku]
        stock = sellable_beside(variant, product.variants, others + released)
        product_steps = quantities.steps(product.id, variant.unit)
        lines.append(Line(product, variant, item, ordered[variant.id], stock, product_steps))
    return lines
