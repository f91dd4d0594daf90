"""The simulator's API, used by its page and by `ai-platform chat`."""

from collections.abc import Mapping
from typing import Annotated

from fastapi import APIRouter, Depends, Header, Query, Request, Response

from commerce_agent.application.services.bank_lines.matching.simulated import (
    NoAwaitedTransfer,
    SimulatedTransfers,
)
from commerce_agent.domain.services.text.money_format import format_money
from gateway.application.ports.simulated_phone import PhoneMessage, SimulatedCustomer
from gateway.application.services.whatsapp.simulator import NoSuchPhone
from gateway.crm.dependencies import Service, get_container
from gateway.interface.errors import errors
from gateway.interface.http.files import file_response
from gateway.interface.schemas import simulator as schemas
from gateway.interface.schemas.common import from_attributes
from gateway.interface.simulator.access import MaybeCaller, Shop, Simulator, is_open
from gateway.interface.simulator.delivery import Delivery
from gateway.interface.simulator.events import CHANGED, topic
from shared.channels.addresses import ChatAddress, normalise, phone_of
from shared.kernel import limits

router = APIRouter(prefix="/simulator/api", tags=["simulator"], responses=errors(401, 404))

_FILE_TYPES = frozenset({"image", "voice", "video", "document"})


def validate_address(address: str) -> ChatAddress:
    """Normalise a customer's chat address. Raises `NoSuchPhone` if it has no phone number."""
    normalised = normalise(address)
    if normalised is None or phone_of(normalised) is None:
        raise NoSuchPhone
    return normalised


Address = Annotated[ChatAddress, Depends(validate_address)]


@router.get("/info")
async def get_info(
    request: Request, caller: MaybeCaller, simulator: Simulator
) -> schemas.SimulatorInfoResponse:
    """List the shops that have a simulator.

    Local requests that need no key see all of them; an API key sees only its own.

    An owner's or admin's console session counts as a key; its writes need the console's
    `x-form-token` header. A session can use the shop's test channel even without
    `SIMULATOR_ENABLED`. Customers there get numbers that start with +999, so use the returned
    `address`.
    """
    shops = [
        shop
        for shop in await simulator.shops()
        if caller is None or shop.tenant_id == caller.tenant_id
    ]
    return schemas.SimulatorInfoResponse(
        open=is_open(request), tenants=[schemas.ShopResponse.of(shop) for shop in shops]
    )


@router.get("/tenants/{tenant}/catalogue")
async def list_catalogue(
    request: Request, shop: Shop, search: Annotated[str, Query(max_length=limits.SEARCH)] = ""
) -> schemas.SimulatorCatalogueResponse:
    """List variants on sale, as a customer sees them in the shop's WhatsApp catalogue."""
    found = await get_container(request).catalogue_search.search(shop.tenant_id, search, limit=30)
    items = [
        {
            "sku": each.sku,
            "name": f"{product.name} {each.name}".strip(),
            "price": each.current_whole_price,
        }
        for product in found.products
        for each in product.variants
    ]
    return schemas.SimulatorCatalogueResponse.model_validate({"data": items})


@router.get("/tenants/{tenant}/customers")
async def list_customers(shop: Shop, simulator: Simulator) -> schemas.SimulatorCustomersResponse:
    """List the simulated customers, most recently active first."""
    customers = await simulator.customers(shop)
    return schemas.SimulatorCustomersResponse(data=[_customer(customer) for customer in customers])


@router.post("/tenants/{tenant}/customers", status_code=201, responses=errors(409))
async def add_customer(
    body: schemas.CustomerBody, shop: Shop, simulator: Simulator
) -> schemas.SimulatorCustomerResponse:
    """Create a simulated customer, or return the existing one with this number.

    Returns 422 `bad_phone` for an invalid number, and 409 `not_only_simulated` for a real
    customer's.
    """
    return _customer(await simulator.add_customer(shop, name=body.name, phone=body.phone))


@router.get("/tenants/{tenant}/customers/{address}/messages")
async def list_messages(
    shop: Shop,
    address: Address,
    simulator: Simulator,
    after: Annotated[str | None, Query(max_length=limits.MESSAGE_ID)] = None,
) -> schemas.ChatResponse:
    """List a simulated chat's latest 200 messages, oldest first."""
    chat = await simulator.chat(shop, address, after=after)
    return schemas.ChatResponse(
        data=[
            schemas.SimulatorMessageResponse.of(message, _file_url(shop.slug, message))
            for message in chat.messages
        ],
        owner=chat.owner,
        conversation_id=chat.conversation_id,
    )


@router.post(
    "/tenants/{tenant}/customers/{address}/messages", status_code=202, responses=errors(409)
)
async def send_message(
    body: schemas.MessageBody,
    request: Request,
    shop: Shop,
    address: Address,
    simulator: Simulator,
    deliver: Delivery,
) -> schemas.SimulatorSentResponse:
    """Send a message as a simulated customer.

    It goes through the same webhook that WAHA uses. Returns 404 `no_such_phone` for an unknown
    customer, 422 `bad_picture` or `bad_file` for an unsupported attachment and 503 `not_delivered`
    if the webhook rejects it.

    The body has exactly one of `text`, `location`, `image` (at most 2 MB), `file` and `cart`. With
    the `id` and `title` of one of a message's `content.choices` as `choice_id` and `text`, it is a
    tap on that choice.
    """
    native_id = await simulator.send(shop, address, body.sent(), deliver)
    await get_container(request).cache.publish(topic(shop, address), CHANGED)
    return schemas.SimulatorSentResponse(native_id=native_id)


@router.get("/tenants/{tenant}/customers/{address}/messages/{native_id}/answer")
async def get_reply(
    native_id: str, shop: Shop, address: Address, simulator: Simulator
) -> schemas.ReplyResponse:
    """Get the reply to a simulated message, with the delivery state of each part.

    Returns 404 `no_such_phone` for an unknown message.

    `state` is `waiting`, `answered`, `handed_over`, `refused`, `revoked`, `recovered` or
    `nothing_to_answer`. `complete` is true once the state is not `waiting` and every part is
    `sent`, `failed` or `cancelled`.
    """
    return schemas.ReplyResponse.model_validate(await simulator.answer(shop, address, native_id))


@router.post("/tenants/{tenant}/customers/{address}/seen")
async def mark_messages_read(
    shop: Shop, address: Address, simulator: Simulator, deliver: Delivery
) -> schemas.MarkedReadResponse:
    """Mark the shop's messages in a simulated chat as read, and send read receipts."""
    return schemas.MarkedReadResponse(seen=await simulator.mark_read(shop, address, deliver))


@router.get("/tenants/{tenant}/customers/{address}/transfers")
async def list_awaited_transfers(
    shop: Shop, address: Address, simulator: Simulator, transfers: Service[SimulatedTransfers]
) -> schemas.AwaitedTransfersResponse:
    """List the bank transfers that a simulated customer's orders await."""
    customer_id = await simulator.phones.find_customer_id(shop, address)
    orders = await transfers.awaited(shop.tenant_id, customer_id) if customer_id else []
    awaited = [
        {
            "order_id": order.id,
            "number": order.number,
            "amount": order.due_now,
            "label": format_money(order.due_now, shop.language),
        }
        for order in orders
    ]
    return schemas.AwaitedTransfersResponse.model_validate({"data": awaited})


@router.post(
    "/tenants/{tenant}/customers/{address}/transfers", status_code=204, responses=errors(409)
)
async def send_transfer(
    body: schemas.SimulatedTransferBody,
    shop: Shop,
    address: Address,
    simulator: Simulator,
    transfers: Service[SimulatedTransfers],
) -> None:
    """Pay a simulated customer's order with a transfer that confirms itself.

    The money enters no account, and a repeat changes nothing. Returns 409 `no_awaited_transfer`,
    `no_unique_code` or `not_a_test_order`.

    The first means that no order awaits this amount by transfer, or that the customer has also
    written to a real number. The second means that a real transfer would not confirm the order
    either. The third means that the shop has a real number and this is no test order. In a shop
    with only a simulated number and no test channel, the order counts as a sale.
    """
    customer_id = await simulator.phones.find_customer_id(shop, address)
    if customer_id is None:
        raise NoAwaitedTransfer
    await transfers.send(shop.tenant_id, customer_id, body.order_id, body.amount)


@router.get(
    "/tenants/{tenant}/media/{native_id}",
    response_class=Response,
    responses={200: {"content": {"*/*": {}}}},
)
async def get_file(
    native_id: str,
    shop: Shop,
    simulator: Simulator,
    range: Annotated[str | None, Header(max_length=limits.HEADER)] = None,
) -> Response:
    """Download an attachment from a simulated chat.

    Returns 404 `no_such_phone` if there is no such file.
    """
    file = await simulator.file(shop, native_id)
    return file_response(file.data or b"", file.mimetype, file.filename, wanted=range)


def _file_url(tenant: str, message: PhoneMessage) -> Mapping[str, str]:
    """Return the URL field for a message's attachment, if it has one."""
    if message.content.get("type") not in _FILE_TYPES:
        return {}
    return {"url": f"/simulator/api/tenants/{tenant}/media/{message.native_id}"}


def _customer(customer: SimulatedCustomer) -> schemas.SimulatorCustomerResponse:
    return from_attributes(
        schemas.SimulatorCustomerResponse, customer, phone=phone_of(customer.address) or ""
    )
