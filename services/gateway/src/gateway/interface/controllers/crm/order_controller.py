"""Routes for orders, from the draft basket through confirmation to delivery."""

from dataclasses import replace
from typing import Annotated

from fastapi import Depends, Query, Request, Response
from fastapi.responses import StreamingResponse

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.queries.order_queries import OrderFilter, OrderQueries
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.domain.value_objects.delivery import DeliveryMethod
from commerce_agent.domain.value_objects.ids import OrderId, VariantId
from commerce_agent.domain.value_objects.orders.corrections import ItemChange
from commerce_agent.domain.value_objects.tenants.role import Right
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service, get_container
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.controllers.crm.orders.responses import Responses
from gateway.interface.controllers.crm.shipments.postage import requested_postage
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.audit_actor import audit_export
from gateway.interface.http.files import sheet_download, sheet_responses
from gateway.interface.schemas.common import Cursor, ExpectedVersion, Limit, PageOf, with_etag
from gateway.interface.schemas.orders import (
    Cancellation,
    Confirmation,
    CustomItemAdd,
    DeliveryBody,
    ItemAdd,
    ItemQuantity,
    OrderChange,
    OrderCreate,
    OrderFilterQuery,
    OrderPlacement,
    OrderRecapResponse,
    OrderResponse,
    OrderSilence,
    Shipment,
    TimelineEntryResponse,
    chosen_notify,
    order_filter,
)
from gateway.interface.schemas.units import exact_or, unrounded
from shared.kernel import limits
from shared.kernel.ids import TenantId

router = tenant_router("/orders", tag="orders")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_WRITE))]
Packer = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_FULFIL))]


@router.post("")
async def create_order(
    body: OrderCreate,
    tenant: Writer,
    orders: Service[OrderService],
    response: Response,
    responses: Responses,
) -> OrderResponse:
    """Create a draft order for a customer, or return their existing one.

    Returns 404 `customer_not_found` for an unknown customer.
    """
    order = await orders.open_draft(tenant, body.customer_id)
    response.headers["location"] = f"/v1/crm/tenants/{tenant}/orders/{order.id}"
    return await responses.one(with_etag(response, order))


@router.get("")
async def list_orders(
    tenant: Reader,
    orders: Service[OrderQueries],
    which: Annotated[OrderFilter, Depends(order_filter)],
    responses: Responses,
    limit: Limit = 50,
    cursor: Cursor = None,
    number: Annotated[str | None, Query(max_length=limits.ORDER_NUMBER)] = None,
) -> PageOf[OrderResponse]:
    """List orders, newest first. `number`, `customer_id` and `search` also find test orders."""
    which = replace(which, number=number).with_tests_if_searching()
    page = await orders.list(tenant, limit=limit, cursor=cursor, matching=which)
    return PageOf(data=await responses.many(page.data), next_cursor=page.next_cursor)


@router.post("/place", status_code=201, responses=errors(409))
async def place_order(
    body: OrderPlacement,
    tenant: Writer,
    caller: CurrentCaller,
    request: Request,
    tenants: Service[TenantQueries],
    responses: Responses,
) -> OrderResponse:
    """Create and confirm an order in one step. It replaces the customer's basket.

    Returns the errors of adding an item, `show` and `confirm`, and then changes nothing.
    With `on_tab`, it needs the scope `payments:record` too.
    """
    container = get_container(request)
    new = body.new_order()
    if body.on_tab:
        caller.require(Scope.PAYMENTS_RECORD)
        new = new.on_tab()
    if body.shipping_fee is not None:
        caller.require_right(Right.DISCOUNT)
        currency = (await tenants.get(tenant)).currency
        new = replace(new, shipping_fee=body.shipping_fee.set_by(caller.name, currency))
    if body.shipping_service is not None and new.delivery.method is DeliveryMethod.SHIPPING:
        offer = await container.shipping.offer(
            tenant, new.delivery, new.items, customer_id=new.customer_id, is_for_staff=True
        )
        quote = offer.choose(body.shipping_service)
        new = replace(new, delivery=replace(new.delivery, quote=quote))
    order = await container.staff_orders.place(tenant, new, actor=caller.name)
    return await responses.one(order)


@router.get("/export", response_class=StreamingResponse, responses=sheet_responses())
async def export_orders(
    tenant: Reader,
    which: OrderFilterQuery,
    caller: CurrentCaller,
    request: Request,
    format: SheetFormat = SheetFormat.CSV,
) -> StreamingResponse:
    """Export placed orders, one row each. Drafts and test orders are left out.

    The columns from `discount` to `unique_amount` break `other_charges` down. `payment_method`,
    `payment_reference` and `recorded_by` are those of a paid order's largest payment, and
    `payments` lists them all. The `booked_` columns cover all days. `received`, `refunded` and
    `unapplied` are those of the receipts entered on the order, so a shared transfer stands on one
    of its orders. Opening balances are therefore always included.
    """
    caller.require_right(Right.EXPORT)
    await audit_export(request, caller, tenant, ExportKind.ORDERS)
    content = get_container(request).order_export.export_file(tenant, which, format)
    return sheet_download(content, "orders", format)


@router.get("/{order_id}")
async def get_order(
    order_id: OrderId,
    tenant: Reader,
    orders: Service[OrderQueries],
    response: Response,
    responses: Responses,
) -> OrderResponse:
    """Get an order with its lines."""
    order = await orders.get(tenant, order_id)
    return await responses.one(with_etag(response, order))


@router.get("/{order_id}/timeline")
async def get_order_timeline(
    order_id: OrderId, tenant: Reader, orders: Service[OrderQueries], request: Request
) -> PageOf[TimelineEntryResponse]:
    """List what happened to an order and its payments since it was placed, oldest first."""
    await orders.get(tenant, order_id)
    entries = await get_container(request).order_overviews.timeline(tenant, order_id)
    return PageOf(data=[TimelineEntryResponse.model_validate(each) for each in entries])


@router.post("/{order_id}/items", responses=errors(409))
async def add_order_item(
    order_id: OrderId,
    body: ItemAdd,
    tenant: Writer,
    orders: Service[OrderService],
    responses: Responses,
) -> OrderResponse:
    """Add an item to a draft order at its current price.

    The quantity is added to the line with the same variant, options and note, if there is one.
    Returns 409 `order_not_open` if the order can no longer be edited, 409 `not_for_sale` for an
    inactive product, 422 `bad_quantity` for a quantity outside the shop's limit, and 422
    `unknown_option`, `option_required` or `too_many_options` if the options do not fit.
    """
    order = await orders.add_item(
        tenant,
        order_id,
        product_id=body.product_id,
        variant_id=body.variant_id,
        quantity=body.item().quantity,
        options=body.item().options,
        note=body.note,
    )
    return await responses.one(order)


@router.post("/{order_id}/custom-items", responses=errors(409))
async def add_custom_order_item(
    order_id: OrderId,
    body: CustomItemAdd,
    tenant: Writer,
    orders: Service[OrderService],
    responses: Responses,
) -> OrderResponse:
    """Add an item with its own name and price to a draft order.

    The quantity is added to the line with the same name and price, if there is one. Returns 409
    `order_not_open` and 422 `bad_quantity` as adding a product does.
    """
    order = await orders.add(tenant, order_id, body.item())
    return await responses.one(order)


@router.put("/{order_id}/items/{variant_id}", responses=errors(409))
async def set_order_item(
    order_id: OrderId,
    variant_id: VariantId,
    body: ItemQuantity,
    tenant: Writer,
    orders: Service[OrderService],
    responses: Responses,
) -> OrderResponse:
    """Set the quantity of a line in a draft order, and optionally its other values.

    The path takes a line's `id`, or the id of a variant on only one line (else 409 `which_line`).
    Returns 404 `order_line_not_found` if the item is not in the order, 409 `order_not_open` if the
    order can no longer be edited and 422 `bad_quantity` for a quantity outside the shop's limit.
    """
    steps = exact_or(body.exact_quantity, body.quantity)
    if steps and body.exact_quantity is None:
        order = await orders.get(tenant, order_id)
        if order.is_open:
            steps = unrounded(body.quantity, order.line(variant_id).quantity, least=1)
    others = body.model_dump(exclude={"quantity", "exact_quantity"}, exclude_none=True)
    if not steps or not others:
        order = await orders.set_quantity(tenant, order_id, variant_id, steps)
        return await responses.one(order)
    options = None if body.options is None else tuple(each.request() for each in body.options)
    change = ItemChange(
        quantity=steps, options=options, note=body.note, name=body.name, unit_price=body.price()
    )
    order = await orders.exchange(tenant, order_id, variant_id, change)
    return await responses.one(order)


@router.put("/{order_id}/delivery", responses=errors(409))
async def set_order_delivery(
    order_id: OrderId,
    body: DeliveryBody,
    tenant: Writer,
    orders: Service[OrderService],
    responses: Responses,
) -> OrderResponse:
    """Set an order's delivery details.

    Returns 409 `order_not_open` if the order can no longer be edited.
    """
    order = await orders.set_delivery(tenant, order_id, body.delivery(), note=body.note)
    return await responses.one(order)


@router.post("/{order_id}/show", response_model=OrderRecapResponse, responses=errors(409))
async def create_order_recap(
    order_id: OrderId, tenant: Writer, orders: Service[OrderService], responses: Responses
) -> OrderRecapResponse:
    """Create the recap that the customer must agree to.

    Updates the items to current prices and calculates the fees. Pass the returned `recap` to
    `confirm`. Returns 409 `order_incomplete`, `order_not_open` or `not_for_sale` if the order
    cannot be offered, and 422 `location_needed` or `too_far` if shipping cannot be priced.
    Returns 422 `shipping_fee_needed` if the shop has no fee for the address: set one with
    `PUT …/shipping-fee`.

    Returns 409 `shipping_quote_needed` if couriers serve the address and it has no quote for this
    weight, and 422 `time_not_available` if the shop is closed at that time or needs longer.
    """
    shown = await orders.show(tenant, order_id)
    recap = OrderRecapResponse.of(shown)
    recap.order = await responses.one(shown.order)
    return recap


@router.post("/{order_id}/confirm", responses=errors(409))
async def confirm_order(
    order_id: OrderId,
    body: Confirmation,
    tenant: Writer,
    caller: CurrentCaller,
    orders: Service[OrderService],
    responses: Responses,
) -> OrderResponse:
    """Confirm an order: reserve its stock and assign its number.

    The draft of a `change` corrects its original instead, which is then the response.

    Returns 409 `recap_outdated` if the order changed after the recap, `out_of_stock` or
    `not_for_sale` if an item is unavailable, `too_many_holds` if the customer has too many unpaid
    orders, and `illegal_order_transition` if the order's status does not allow it.

    A recap is also outdated after 30 minutes.
    """
    order = await orders.confirm(
        tenant, order_id, body.agreed(), notify=chosen_notify(body), actor=caller.name
    )
    return await responses.one(order)


@router.post("/{order_id}/change", responses=errors(409))
async def change_order(
    order_id: OrderId,
    tenant: Writer,
    orders: Service[OrderService],
    responses: Responses,
    body: OrderChange | None = None,
) -> OrderResponse:
    """Start changing a placed order that is not paid in full, and return a draft copy.

    Edit, `show` and `confirm` the draft as usual. Confirming it corrects the original, which keeps
    its id, number, prices and payments, and the draft ends as `cancelled`. A payment link for the
    old amount is closed then. Returns 409 `order_not_changeable` if the order is paid or being
    prepared, and `correction_waiting` while the customer asks to cancel it.

    The `reason` of `order_not_changeable` is `paid`, `prepared`, `proof`, `money_received`,
    `corrected` or `not_awaiting_payment`. The draft becomes the customer's basket; cancel it to
    drop the change. If the original is paid, prepared or corrected meanwhile, the change is
    discarded. If it expires or is cancelled, the draft is placed as a new order.
    """
    order = await orders.changes.start(tenant, order_id, notify=body is None or body.notify)
    return await responses.one(order)


@router.post("/{order_id}/cancel", responses=errors(409, 412))
async def cancel_order(
    order_id: OrderId,
    body: Cancellation,
    tenant: Writer,
    orders: Service[OrderService],
    caller: CurrentCaller,
    expected: ExpectedVersion,
    responses: Responses,
) -> OrderResponse:
    """Cancel an unpaid or part-paid order and release its reserved stock.

    If a payment may be in progress, the provider is asked first. If the provider does not respond,
    the order stays `confirmed` with `called_off` set, and is cancelled once the payment is known to
    have ended unpaid. An unshipped order that had nothing to pay ends as `refunded`. Returns 409
    `illegal_order_transition` if the order's status does not allow it.
    """
    if body.keep_deposit:
        caller.require(Scope.PAYMENTS_RECORD)
    order = await orders.cancel(
        tenant,
        order_id,
        actor=caller.name,
        reason=body.reason,
        expected_version=expected,
        keep_deposit=body.keep_deposit,
        notify=chosen_notify(body),
    )
    return await responses.one(order)


@router.put("/{order_id}/silence")
async def set_order_silence(
    order_id: OrderId,
    body: OrderSilence,
    tenant: Writer,
    orders: Service[OrderService],
    responses: Responses,
) -> OrderResponse:
    """Stop or start the customer's messages about an order.

    A silent order's cancellation, correction or reversal is sent only with `"notify": true`.
    """
    order = await orders.set_silent(tenant, order_id, body.is_silent)
    return await responses.one(order)


@router.post("/{order_id}/prepare", responses=errors(409))
async def prepare_order(
    order_id: OrderId, tenant: Packer, orders: Service[OrderService], responses: Responses
) -> OrderResponse:
    """Mark an order as being prepared.

    Returns 409 `illegal_order_transition` if the order's status does not allow it.
    """
    order = await orders.prepare(tenant, order_id)
    return await responses.one(order)


@router.post("/{order_id}/ship", responses=errors(409))
async def ship_order(
    order_id: OrderId,
    body: Shipment,
    tenant: Packer,
    orders: Service[OrderService],
    caller: CurrentCaller,
    responses: Responses,
) -> OrderResponse:
    """Mark an order as shipped.

    Returns 409 `illegal_order_transition` if the order's status does not allow it,
    `correction_waiting` until the customer's request to change or cancel it is decided, and
    `rest_unpaid` while it waits for its rest or its deposit. Returns 409 `postage_not_due` for a
    `postage` amount beside a booking or another expense for shipping.
    """
    postage = requested_postage(caller, body.postage)
    order = await orders.ship(tenant, order_id, tracking=body.tracking, postage=postage)
    return await responses.one(order)


@router.post("/{order_id}/deliver", responses=errors(409))
async def deliver_order(
    order_id: OrderId, tenant: Packer, orders: Service[OrderService], responses: Responses
) -> OrderResponse:
    """Mark an order as delivered.

    Returns 409 `illegal_order_transition` if the order's status does not allow it.
    """
    order = await orders.deliver(tenant, order_id)
    return await responses.one(order)
