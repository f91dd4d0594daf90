"""Routes for returns and exchanges, from the request to the refund or the replacement."""

from dataclasses import asdict, replace
from functools import partial
from typing import Annotated

from fastapi import Depends, Request, Response

from commerce_agent.application.services.returns.counter_returns import (
    CounterReturnService,
)
from commerce_agent.application.services.returns.return_service import ReturnService
from commerce_agent.domain.entities.order_return import Return, ReturnStatus
from commerce_agent.domain.value_objects.ids import CustomerId, MessageId, OrderId, ReturnId
from commerce_agent.domain.value_objects.return_policy import ReturnPolicy
from commerce_agent.infrastructure.persistence.returns.queries import SqlReturnQueries
from gateway.application.services.conversations.attachments import NoSuchFile
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service, get_container
from gateway.domain.entities.api_key import Caller, Right, Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.files import file_response
from gateway.interface.schemas.common import (
    Cursor,
    ExpectedVersion,
    Limit,
    PageOf,
    page_of,
    with_etag,
)
from gateway.interface.schemas.returns import (
    CounterReturnCreate,
    ReturnableResponse,
    ReturnAmountsResponse,
    ReturnApproval,
    ReturnArrival,
    ReturnClosing,
    ReturnCreate,
    ReturnEnding,
    ReturnPolicyBody,
    ReturnRefund,
    ReturnResponse,
    ReturnTerms,
)
from gateway.interface.schemas.units import cap_items
from shared.kernel.ids import TenantId
from shared.media.kinds import file_type
from shared.media.shop import ShopMedia

router = tenant_router("/returns", tag="returns")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.ORDERS_WRITE))]
Returns = Service[ReturnService]


@router.get("")
async def list_returns(
    tenant: Reader,
    queries: Service[SqlReturnQueries],
    caller: CurrentCaller,
    status: ReturnStatus | None = None,
    order_id: OrderId | None = None,
    customer_id: CustomerId | None = None,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[ReturnResponse]:
    """List returns, newest first. `order_id` is their order or their replacement."""
    page = await queries.list(
        tenant,
        statuses=[status] if status else [],
        order_id=order_id,
        customer_id=customer_id,
        limit=limit,
        cursor=cursor,
    )
    return page_of(
        page, lambda each: ReturnResponse.model_validate(_shown(each.order_return, caller))
    )


@router.post("", status_code=201, response_model=ReturnResponse, responses=errors(409))
async def request_return(
    body: ReturnCreate,
    tenant: Writer,
    caller: CurrentCaller,
    returns: Returns,
) -> Return:
    """Record a request to return or exchange items, and open its ticket.

    Returns 409 `not_returnable` for units that were not shipped, or were refunded or returned
    since. Send an `Idempotency-Key`, or a retry asks for further units.
    """
    cap_items(body.items, await returns.returnable(tenant, body.order_id))
    items = [each.item() for each in body.items]
    return await returns.request(tenant, body.order_id, items, actor=caller.name)


@router.post("/counter", status_code=201, response_model=ReturnResponse, responses=errors(409))
async def return_at_counter(
    body: CounterReturnCreate,
    tenant: Writer,
    caller: CurrentCaller,
    counter: Service[CounterReturnService],
    returns: Returns,
) -> Return:
    """Take items back and refund or replace them, in one step.

    Returns the errors of the single steps, and then changes nothing. The customer gets no message
    about those steps. Send an `Idempotency-Key`, or a retry takes back further units.
    """
    check = partial(caller.require_right, Right.REFUND)
    new = body.counter_return(await returns.returnable(tenant, body.order_id))
    return await counter.complete(tenant, new, actor=caller.name, check_payout=check)


@router.get("/policy")
async def get_return_policy(tenant: Reader, returns: Returns) -> ReturnPolicyBody:
    """Get the shop's return policy."""
    return ReturnPolicyBody(**asdict(await returns.policy(tenant)))


@router.put("/policy")
async def set_return_policy(
    body: ReturnPolicyBody,
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))],
    returns: Returns,
) -> ReturnPolicyBody:
    """Replace the shop's return policy."""
    saved = await returns.save_policy(tenant, ReturnPolicy(text=body.text, days=body.days))
    return ReturnPolicyBody(**asdict(saved))


@router.get("/returnable")
async def list_returnable_units(
    order_id: OrderId, tenant: Reader, returns: Returns
) -> PageOf[ReturnableResponse]:
    """List the units of an order's lines that can still be returned."""
    left = await returns.returnable(tenant, order_id)
    return PageOf(data=[ReturnableResponse(line_id=key, quantity=n) for key, n in left.items()])


@router.get("/{return_id}", response_model=ReturnResponse)
async def get_return(
    return_id: ReturnId,
    tenant: Reader,
    queries: Service[SqlReturnQueries],
    response: Response,
    caller: CurrentCaller,
) -> Return:
    """Get a return."""
    found = await queries.get(tenant, return_id)
    return _shown(with_etag(response, found), caller)


def _shown(found: Return, caller: Caller) -> Return:
    if caller.may_read_requests:
        return found
    return replace(found, lines=tuple(replace(each, note="") for each in found.lines))


@router.get(
    "/{return_id}/photos/{photo_id}",
    response_class=Response,
    responses={200: {"content": {"*/*": {}}}},
)
async def get_return_photo(
    return_id: ReturnId,
    photo_id: MessageId,
    tenant: Reader,
    caller: CurrentCaller,
    request: Request,
) -> Response:
    """Download a photo. Returns 404 `no_such_file` until it has been fetched from WhatsApp."""
    return await photo_file(request, caller, tenant, return_id, photo_id)


@router.post("/{return_id}/quote")
async def quote_return(
    return_id: ReturnId, body: ReturnTerms, tenant: Reader, caller: CurrentCaller, returns: Returns
) -> ReturnAmountsResponse:
    """Calculate the amounts that approving would fix. An approved return keeps its own terms."""
    if body.unit_prices:
        caller.require_right(Right.DISCOUNT)
    amounts = await returns.quote(tenant, return_id, **body.model_dump())
    return ReturnAmountsResponse.model_validate(amounts)


@router.post("/{return_id}/approve", response_model=ReturnResponse, responses=errors(409, 412))
async def approve_return(
    return_id: ReturnId,
    body: ReturnApproval,
    tenant: Writer,
    caller: CurrentCaller,
    returns: Returns,
    expected: ExpectedVersion,
) -> Return:
    """Approve a request: reserve the wanted variants and ask the customer for the parcel.

    Returns 409 `out_of_stock` or `not_for_sale` if a wanted variant cannot be had. Like every step,
    it returns 409 `illegal_return_transition` when it is repeated.

    With `If-Match`, a request that the customer has changed since returns 412.
    """
    if body.unit_prices:
        caller.require_right(Right.DISCOUNT)
    return await returns.approve(
        tenant, return_id, actor=caller.name, expected_version=expected, **body.model_dump()
    )


@router.post("/{return_id}/refuse", response_model=ReturnResponse, responses=errors(409))
async def refuse_return(
    return_id: ReturnId, body: ReturnEnding, tenant: Writer, caller: CurrentCaller, returns: Returns
) -> Return:
    """Refuse a request, and tell the customer."""
    return await returns.refuse(tenant, return_id, actor=caller.name, answer=body.answer)


@router.post("/{return_id}/cancel", response_model=ReturnResponse, responses=errors(409))
async def cancel_return(
    return_id: ReturnId, body: ReturnEnding, tenant: Writer, caller: CurrentCaller, returns: Returns
) -> Return:
    """Cancel a return and release the stock that it reserved. A received one ends as by `close`."""
    return await returns.cancel(tenant, return_id, actor=caller.name, answer=body.answer)


@router.post("/{return_id}/close", response_model=ReturnResponse, responses=errors(409))
async def close_return(
    return_id: ReturnId,
    tenant: Writer,
    caller: CurrentCaller,
    returns: Returns,
    body: ReturnClosing | None = None,
) -> Return:
    """End a received return without a refund or a replacement. It becomes `cancelled`.

    The stock stays as it was received. An unpaid order asks for the returned units again.
    """
    reason = body.reason if body else ""
    return await returns.close(tenant, return_id, actor=caller.name, reason=reason)


@router.post("/{return_id}/receive", response_model=ReturnResponse, responses=errors(409))
async def receive_return(
    return_id: ReturnId,
    body: ReturnArrival,
    tenant: Writer,
    caller: CurrentCaller,
    returns: Returns,
    queries: Service[SqlReturnQueries],
) -> Return:
    """Record the parcel's arrival, and restock the units that are not written off.

    Unless it is an exchange, the units' value is taken off what an unpaid order still asks.
    """
    lines = (await queries.get(tenant, return_id)).lines
    written_off = body.written_off_steps({line.line_id: line.quantity for line in lines})
    return await returns.receive(tenant, return_id, actor=caller.name, written_off=written_off)


@router.post("/{return_id}/replace", response_model=ReturnResponse, responses=errors(409))
async def replace_return(
    return_id: ReturnId, tenant: Writer, caller: CurrentCaller, returns: Returns
) -> Return:
    """Place the replacement of a received exchange, as an order that its credit pays.

    A surplus becomes unapplied money. What was still due for the returned units is dropped, and
    the replacement is due instead.
    """
    return await returns.replace(tenant, return_id, actor=caller.name)


@router.post("/{return_id}/refund", response_model=ReturnResponse, responses=errors(409))
async def refund_return(
    return_id: ReturnId, body: ReturnRefund, tenant: Writer, caller: CurrentCaller, returns: Returns
) -> Return:
    """Settle a received return, also in place of an exchange.

    `amounts.deducted` lowers what is due on the order, and only `amounts.surplus` is refunded. A
    provider is asked in the background. If money would be paid out, an agent without the right to
    refund gets 403 `right_missing`.

    Returns 409 `customer_still_owes` for a COD order whose deposit was reversed, until the
    courier's remittance is recorded.
    """
    check = partial(caller.require_right, Right.REFUND)
    way = body.model_dump()
    return await returns.refund(tenant, return_id, actor=caller.name, check_payout=check, **way)


async def photo_file(
    request: Request, caller: Caller, tenant_id: TenantId, return_id: ReturnId, photo_id: MessageId
) -> Response:
    """Serve a return's photo. Raises `NoSuchFile`."""
    container = get_container(request)
    paths = await container.return_queries.photo_paths(tenant_id, return_id, caller.viewer)
    path = paths.get(photo_id)
    data = await ShopMedia(container.media, tenant_id).find(path) if path else None
    mimetype = file_type(data) if data else None
    if data is None or mimetype is None:
        raise NoSuchFile
    return file_response(data, mimetype, None, wanted=None)
