"""The simulator's routes for the owner's phone, on which she answers a chat herself."""

from typing import Annotated

from fastapi import APIRouter, Depends, Request

from commerce_agent.application.services.proposals.simulated_owner import OwnersView, SimulatedOwner
from gateway.application.services.whatsapp.simulator import Text
from gateway.crm.dependencies import Service, get_container
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.i18n.negotiation import language_of
from gateway.interface.schemas import simulator as schemas
from gateway.interface.simulator.access import MaybeCaller, Shop, Simulator
from gateway.interface.simulator.api import Address
from gateway.interface.simulator.delivery import Delivery
from gateway.interface.simulator.events import CHANGED, topic
from shared.kernel.errors import Conflict

router = APIRouter(
    prefix="/simulator/api/tenants/{tenant}/customers/{address}/owner",
    tags=["simulator"],
    responses=errors(401, 404),
)


class OwnerDoesNotAnswer(Conflict):
    code = "owner_does_not_answer"
    message = "Switch this chat to “I answer myself” first."


class NoOwnersPhone(Conflict):
    code = "no_owners_phone"
    message = "A test channel has no owner's phone. Try it in a demo shop."


async def _owners_view(
    shop: Shop, address: Address, simulator: Simulator, owner: Service[SimulatedOwner]
) -> OwnersView:
    chat = await simulator.chat(shop, address)
    return await owner.view(shop.tenant_id, address, chat.conversation_id)


View = Annotated[OwnersView, Depends(_owners_view)]


@router.get("")
async def get_owners_view(request: Request, view: View) -> schemas.SimulatorOwnerResponse:
    """Tell whether the owner answers a simulated chat herself, and list its open cards."""
    return schemas.SimulatorOwnerResponse.of(view, language_of(request))


@router.post("", status_code=204, responses=errors(403, 409))
async def set_owner_answers(
    body: schemas.SimulatorOwnerBody,
    shop: Shop,
    address: Address,
    caller: MaybeCaller,
    simulator: Simulator,
    owner: Service[SimulatedOwner],
) -> None:
    """Let the owner answer a simulated chat herself, or return it to the number's mode.

    This sets the customer's `ai_mode`, so a key also needs the scope `customers:write`. Returns 409
    `no_owners_phone` on a test channel, and `not_only_simulated` for a private contact or a real
    customer.
    """
    if caller is not None:
        caller.require(Scope.CUSTOMERS_WRITE)
    if shop.is_test:
        raise NoOwnersPhone
    name = await simulator.name(shop, address)
    await owner.set_answering(shop.tenant_id, address, name, answers=body.answers)


@router.post("/messages", status_code=202, responses=errors(409))
async def send_owners_message(
    body: schemas.SimulatorOwnerMessageBody,
    *,
    request: Request,
    shop: Shop,
    address: Address,
    view: View,
    simulator: Simulator,
    deliver: Delivery,
) -> schemas.SimulatorSentResponse:
    """Send a text as if the owner had typed it on her phone.

    Returns 409 `owner_does_not_answer` unless she answers this chat herself.
    """
    if not view.answers:
        raise OwnerDoesNotAnswer
    native_id = await simulator.send(shop, address, Text(body.text), deliver, by_owner=True)
    await get_container(request).cache.publish(topic(shop, address), CHANGED)
    return schemas.SimulatorSentResponse(native_id=native_id)


@router.post("/reading", status_code=204)
async def read_owners_chat(shop: Shop, view: View, owner: Service[SimulatedOwner]) -> None:
    """Have a simulated chat read now if its reading `is_waiting`."""
    await owner.read_now(shop.tenant_id, view)
