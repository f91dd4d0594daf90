"""The simulator's routes for its page and for `ai-platform chat`."""

from collections.abc import Mapping
from typing import Annotated

from fastapi import APIRouter, Depends, Header, Query, Request, Response

from gateway.application.ports.simulated_phone import (
    PhoneMessage,
    ReplyState,
    SimulatedCustomer,
)
from gateway.application.services.whatsapp.simulator import NoSuchPhone
from gateway.crm.dependencies import get_container
from gateway.interface.errors import errors
from gateway.interface.http.files import file_response
from gateway.interface.schemas.simulator import (
    ChatResponse,
    CustomerBody,
    MarkedReadResponse,
    MessageBody,
    ReplyResponse,
    ShopResponse,
    SimulatorCustomerResponse,
    SimulatorCustomersResponse,
    SimulatorInfoResponse,
    SimulatorMessageResponse,
    SimulatorSentResponse,
)
from gateway.interface.simulator.access import MaybeCaller, Shop, Simulator, is_open
from gateway.interface.simulator.delivery import Delivery
from gateway.interface.simulator.events import CHANGED, topic
from shared.waha.addresses import ChatAddress, normalise, phone_of

router = APIRouter(prefix="/simulator/api", tags=["simulator"], responses=errors(401, 404))

_FILES = frozenset({"image", "voice", "video", "document"})


def validate_address(address: str) -> ChatAddress:
    """Raises NoSuchPhone for what is no address of a person."""
    found = normalise(address)
    if found is None or phone_of(found) is None:
        raise NoSuchPhone
    return found


Address = Annotated[ChatAddress, Depends(validate_address)]


@router.get("/info")
async def get_info(
    request: Request, caller: MaybeCaller, simulator: Simulator
) -> SimulatorInfoResponse:
    """The shops that can be written to: all of them on this machine, else the key's own."""
    shops = [
        shop
        for shop in await simulator.shops()
        if caller is None or shop.tenant_id == caller.tenant_id
    ]
    return SimulatorInfoResponse(
        open=is_open(request), tenants=[ShopResponse.of(shop) for shop in shops]
    )


@router.get("/tenants/{tenant}/customers")
async def list_customers(shop: Shop, simulator: Simulator) -> SimulatorCustomersResponse:
    """The simulated customers, those who wrote last first."""
    customers = await simulator.customers(shop)
    return SimulatorCustomersResponse(data=[_customer(customer) for customer in customers])


@router.post("/tenants/{tenant}/customers", status_code=201)
async def add_customer(
    body: CustomerBody, shop: Shop, simulator: Simulator
) -> SimulatorCustomerResponse:
    """A new simulated customer; the same number again is the same one."""
    return _customer(await simulator.add_customer(shop, name=body.name, phone=body.phone))


@router.get("/tenants/{tenant}/customers/{address}/messages")
async def list_messages(
    shop: Shop,
    address: Address,
    simulator: Simulator,
    after: Annotated[str | None, Query(max_length=256)] = None,
) -> ChatResponse:
    """What the phone shows, oldest first; at most the latest 200."""
    chat = await simulator.chat(shop, address, after=after)
    return ChatResponse(
        data=[
            SimulatorMessageResponse.of(message, _file(shop.slug, message))
            for message in chat.messages
        ],
        owner=chat.owner,
    )


@router.post("/tenants/{tenant}/customers/{address}/messages", status_code=202)
async def send_message(
    body: MessageBody,
    request: Request,
    shop: Shop,
    address: Address,
    simulator: Simulator,
    deliver: Delivery,
) -> SimulatorSentResponse:
    """Write to the shop as this customer, through the same webhook that WAHA uses."""
    native_id = await simulator.send(shop, address, body.sent(), deliver)
    await get_container(request).cache.publish(topic(shop, address), CHANGED)
    return SimulatorSentResponse(native_id=native_id)


@router.get("/tenants/{tenant}/customers/{address}/messages/{native_id}/answer")
async def get_reply(
    native_id: str, shop: Shop, address: Address, simulator: Simulator
) -> ReplyResponse:
    """What became of a message: whether it is answered, with which bubbles, all sent or not."""
    return _reply(await simulator.answer(shop, address, native_id))


@router.post("/tenants/{tenant}/customers/{address}/seen")
async def mark_messages_read(
    shop: Shop, address: Address, simulator: Simulator, deliver: Delivery
) -> MarkedReadResponse:
    """The chat is on the screen: the shop's bubbles are read, and WhatsApp tells it so."""
    return MarkedReadResponse(seen=await simulator.see(shop, address, deliver))


@router.get(
    "/tenants/{tenant}/media/{native_id}",
    response_class=Response,
    responses={200: {"content": {"*/*": {}}}},
)
async def get_file(
    native_id: str,
    shop: Shop,
    simulator: Simulator,
    range: Annotated[str | None, Header(max_length=100)] = None,
) -> Response:
    """A picture or another file of a simulated chat."""
    file = await simulator.file(shop, native_id)
    return file_response(file.data or b"", file.mimetype, file.filename, wanted=range)


def _file(tenant: str, message: PhoneMessage) -> Mapping[str, str]:
    """Where the file of a message is, if it has one."""
    if message.content.get("type") not in _FILES:
        return {}
    return {"url": f"/simulator/api/tenants/{tenant}/media/{message.native_id}"}


def _customer(customer: SimulatedCustomer) -> SimulatorCustomerResponse:
    return SimulatorCustomerResponse(
        address=customer.address,
        name=customer.name,
        phone=phone_of(customer.address) or "",
        last_text=customer.last_text,
        last_at=customer.last_at,
        unseen=customer.unseen,
    )


def _reply(answer: ReplyState) -> ReplyResponse:
    return ReplyResponse.model_validate(answer)
