"""Routes for setting up a shop: checklist, hours, the AI, hosted numbers and the playground."""

from typing import Annotated

from fastapi import Depends, Query

from commerce_agent.application.queries.channel_queries import ChannelQueries
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.value_objects.tenants.service_rules import Shift
from gateway.application.public_urls import PublicAddresses
from gateway.application.services.setup.model_choice import PROVIDERS
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.channels import ChannelResponse
from gateway.interface.schemas.llm.models import ProbeResponse
from gateway.interface.schemas.setup import (
    TEST_CHAT,
    AddressCheckResponse,
    AiBehaviourBody,
    HostedNumberCreate,
    HoursBody,
    HoursResponse,
    ModelConnection,
    PlaygroundChat,
    PlaygroundLine,
    PlaygroundMessage,
    SetupResponse,
)
from gateway.interface.simulator.delivery import Delivery
from gateway.wiring.setup import SetupServices
from shared.kernel.ids import TenantId

router = tenant_router("", tag="setup")


Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]
Tester = Annotated[TenantId, Depends(PathTenant(Scope.SIMULATOR))]


@router.get("/setup")
async def get_setup(tenant: Reader, setup: Service[SetupServices]) -> SetupResponse:
    """Get the set-up checklist.

    `shipping` is true once the shop has a flat fee, tiers, a zone or a courier account, or offers
    only pick-up. To choose free delivery, send `"shipping": {"flat_fee": 0}` to `PUT …/selling`.
    """
    return SetupResponse.model_validate(
        await setup.queries.progress(tenant, counts_agreed_fees=False)
    )


@router.post("/setup/address-check")
async def check_public_address(_: Writer, setup: Service[SetupServices]) -> AddressCheckResponse:
    """Check that the public HTTPS address leads to this installation."""
    return AddressCheckResponse(url=setup.address.base_url, state=await setup.address.check())


@router.get("/hours")
async def get_hours(tenant: Reader, tenants: Service[TenantService]) -> HoursResponse:
    """Get the opening hours and holidays."""
    return HoursResponse.of(await tenants.get(tenant))


@router.put("/hours")
async def set_hours(
    body: HoursBody, tenant: Writer, tenants: Service[TenantService]
) -> HoursResponse:
    """Replace the opening hours and holidays, both for timers and for what the AI says.

    The free text in `profile.hours` is cleared. Returns 422 `bad_business_hours`.
    """
    week = tuple(tuple(Shift.read(each.opens, each.closes) for each in day) for day in body.week)
    return HoursResponse.of(
        await tenants.set_hours(tenant, week=week, holidays=frozenset(body.holidays))
    )


@router.get("/ai/behaviour")
async def get_ai_behaviour(tenant: Reader, tenants: Service[TenantService]) -> AiBehaviourBody:
    """Get the AI's persona, tone and hand-over rules."""
    return AiBehaviourBody.of(await tenants.get(tenant))


@router.put("/ai/behaviour")
async def set_ai_behaviour(
    body: AiBehaviourBody, tenant: Writer, tenants: Service[TenantService]
) -> AiBehaviourBody:
    """Replace the AI's persona, tone and hand-over rules. They apply from the next reply."""
    return AiBehaviourBody.of(await tenants.set_behaviour(tenant, body.behaviour()))


@router.put("/ai/model", responses=errors(503))
async def connect_model(
    body: ModelConnection,
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.MODELS_WRITE))],
    caller: CurrentCaller,
    setup: Service[SetupServices],
) -> ProbeResponse:
    """Test a provider's model, and let it answer customers if `ok` is true.

    Also needs the scope `tenant:write`. Returns 422 `model_field_missing`.

    An offered model gets its recommended `reasoning_effort`. A model that reads the test image gets
    `sees_images`.
    """
    caller.require(Scope.TENANT_WRITE)
    outcome = await setup.models.connect(
        tenant,
        PROVIDERS[body.provider],
        api_key=body.api_key.get_secret_value(),
        model=body.model,
        base_url=body.base_url,
        sees_images=body.sees_images,
    )
    return ProbeResponse.of(outcome)


@router.post("/hosted-numbers", status_code=201, responses=errors(409))
async def add_hosted_number(
    body: HostedNumberCreate,
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.CHANNELS_WRITE))],
    caller: CurrentCaller,
    setup: Service[SetupServices],
    rows: Service[ChannelQueries],
    addresses: Service[PublicAddresses],
) -> ChannelResponse:
    """Create a channel on this installation's WAHA server. Start its session next.

    Returns 409 `no_waha_server`, `too_many_numbers` or `channel_name_taken`.
    """
    channel = await setup.numbers.add(
        tenant,
        caller.tenant_slug,
        body.name,
        ai_mode=body.ai_mode,
        allows_demo_model=body.allows_demo_model,
    )
    response = ChannelResponse.model_validate(await rows.get(tenant, channel.id))
    return response.model_copy(update={"webhook_url": addresses.webhook(tenant, channel.id)})


@router.post("/ai/playground", status_code=202, responses=errors(503))
async def write_in_playground(
    body: PlaygroundMessage,
    tenant: Tester,
    caller: CurrentCaller,
    setup: Service[SetupServices],
    deliver: Delivery,
) -> PlaygroundChat:
    """Write to the shop's agent as a test customer. The reply follows in the chat."""
    chat = await setup.playground.send(
        tenant, body.chat, body.text, name=caller.name, deliver=deliver
    )
    return await _read(setup, tenant, chat)


@router.get("/ai/playground")
async def read_playground(
    tenant: Tester,
    setup: Service[SetupServices],
    chat: Annotated[str | None, Query(pattern=TEST_CHAT)] = None,
) -> PlaygroundChat:
    """Get the test chat that `chat` names."""
    return await _read(setup, tenant, chat) if chat else PlaygroundChat(chat="", messages=[])


async def _read(setup: SetupServices, tenant: TenantId, chat: str) -> PlaygroundChat:
    messages = (await setup.playground.read(tenant, chat)).messages
    return PlaygroundChat(chat=chat, messages=list(map(PlaygroundLine.model_validate, messages)))
