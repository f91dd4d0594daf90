"""WhatsApp for integrators: sending, and the sessions behind the numbers."""

import base64
from typing import Annotated, Any

from fastapi import APIRouter, Depends, Header, Response

from gateway.application.services.whatsapp.sessions import next_step
from gateway.crm.dependencies import (
    CallerTenant,
    ChannelList,
    CurrentCaller,
    Sessions,
    WhatsAppSenderDep,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import Cursor, Limit, PageOf, page_of
from gateway.interface.schemas.whatsapp import (
    PairingCodeRequest,
    PairingCodeResponse,
    PasskeyAssertion,
    QrResponse,
    SendBody,
    SentMessageResponse,
    WhatsAppSessionResponse,
)
from shared.kernel.ids import ChannelId, ConversationId, TenantId
from shared.waha.client import SessionState

router = APIRouter(prefix="/v1/whatsapp", tags=["whatsapp"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(CallerTenant(Scope.CHANNELS_READ))]
Writer = Annotated[TenantId, Depends(CallerTenant(Scope.CHANNELS_WRITE))]
Sender = Annotated[TenantId, Depends(CallerTenant(Scope.CONVERSATIONS_WRITE))]


@router.post("/send", status_code=202, responses=errors(409))
async def send_whatsapp_message(
    body: SendBody, tenant: Sender, caller: CurrentCaller, sending: WhatsAppSenderDep
) -> SentMessageResponse:
    """Tell a customer something, by phone number or conversation. Who answers in the conversation
    does not change; to answer as a person, post to the conversation's messages. A customer who has
    opted out is told nothing: 409 `customer_opted_out`."""
    if body.conversation_id is not None:
        conversation, sent = await sending.to_conversation(
            tenant, ConversationId(body.conversation_id), body.text, actor=caller.name
        )
    else:
        via = ChannelId(body.channel_id) if body.channel_id else None
        conversation, sent = await sending.to_phone(
            tenant, body.to or "", body.text, via=via, actor=caller.name
        )
    return SentMessageResponse(conversation_id=conversation, send_ids=list(sent))


@router.get("/sessions")
async def list_whatsapp_sessions(
    tenant: Reader, channels: ChannelList, limit: Limit = 50, cursor: Cursor = None
) -> PageOf[WhatsAppSessionResponse]:
    """The sessions of the shop's WAHA numbers, as their servers last reported them."""
    page = await channels.list(tenant, limit=limit, cursor=cursor, kind="waha")
    return page_of(
        page,
        lambda row: WhatsAppSessionResponse(
            channel_id=row.id,
            session=row.session,
            status=row.state,
            phone=row.phone,
            next_step=next_step(row.state),
        ),
    )


@router.get("/sessions/{channel_id}", responses=errors(409, 503))
async def get_whatsapp_session(
    channel_id: ChannelId, tenant: Reader, channels: ChannelList, sessions: Sessions
) -> WhatsAppSessionResponse:
    """How a number's session is right now, asked of its server."""
    state = await sessions.status(tenant, channel_id)
    return await _answer(tenant, channel_id, state, channels)


@router.get(
    "/sessions/{channel_id}/qr",
    response_model=QrResponse,
    responses={200: {"content": {"image/png": {}}}, **errors(409, 503)},
)
async def get_qr_code(
    channel_id: ChannelId,
    tenant: Writer,
    sessions: Sessions,
    accept: Annotated[str, Header()] = "image/png",
) -> Response | QrResponse:
    """The code to scan with the phone: a PNG, or JSON when `Accept` prefers it."""
    png = await sessions.qr(tenant, channel_id)
    if "application/json" in accept:
        return QrResponse(data=base64.b64encode(png).decode())
    return Response(png, media_type="image/png")


@router.post("/sessions/{channel_id}/start", responses=errors(409, 503))
async def start_whatsapp_session(
    channel_id: ChannelId, tenant: Writer, channels: ChannelList, sessions: Sessions
) -> WhatsAppSessionResponse:
    """Start the session, with its events going to this number's webhook. WAHA is told all it needs
    if it does not know the session, or not our webhook or its present secret; a session that runs
    and knows them stays as it is."""
    state = await sessions.start(tenant, channel_id)
    return await _answer(tenant, channel_id, state, channels)


@router.post("/sessions/{channel_id}/restart", responses=errors(409, 503))
async def restart_whatsapp_session(
    channel_id: ChannelId, tenant: Writer, channels: ChannelList, sessions: Sessions
) -> WhatsAppSessionResponse:
    """Stop and start the session; it keeps its login."""
    state = await sessions.restart(tenant, channel_id)
    return await _answer(tenant, channel_id, state, channels)


@router.post("/sessions/{channel_id}/logout", responses=errors(409, 503))
async def logout_whatsapp_session(
    channel_id: ChannelId, tenant: Writer, channels: ChannelList, sessions: Sessions
) -> WhatsAppSessionResponse:
    """Unlink the phone, so that it or another one can be linked. Conversations stay."""
    state = await sessions.logout(tenant, channel_id)
    return await _answer(tenant, channel_id, state, channels)


@router.post("/sessions/{channel_id}/pairing-code", responses=errors(409, 503))
async def request_pairing_code(
    channel_id: ChannelId, body: PairingCodeRequest, tenant: Writer, sessions: Sessions
) -> PairingCodeResponse:
    """Request a code to type into the phone instead of scanning the QR code."""
    return PairingCodeResponse(code=await sessions.pairing_code(tenant, channel_id, body.phone))


@router.get("/sessions/{channel_id}/passkey/challenge", responses=errors(409, 503))
async def get_passkey_challenge(
    channel_id: ChannelId, tenant: Writer, sessions: Sessions
) -> dict[str, Any]:
    """Get the WebAuthn request options of a session in `passkey_required`."""
    return await sessions.passkey_challenge(tenant, channel_id)


@router.post("/sessions/{channel_id}/passkey", responses=errors(409, 503))
async def submit_passkey(
    channel_id: ChannelId,
    body: PasskeyAssertion,
    tenant: Writer,
    channels: ChannelList,
    sessions: Sessions,
) -> WhatsAppSessionResponse:
    """Send the challenge as signed by a browser on https://web.whatsapp.com."""
    state = await sessions.submit_passkey(tenant, channel_id, body.model_dump(by_alias=True))
    return await _answer(tenant, channel_id, state, channels)


@router.get("/sessions/{channel_id}/passkey/confirmation", responses=errors(409, 503))
async def get_passkey_confirmation(
    channel_id: ChannelId, tenant: Writer, sessions: Sessions
) -> PairingCodeResponse:
    """Get the code to compare with the phone's, in `passkey_confirmation_required`."""
    return PairingCodeResponse(code=await sessions.passkey_code(tenant, channel_id))


@router.post("/sessions/{channel_id}/passkey/confirm", responses=errors(409, 503))
async def confirm_passkey(
    channel_id: ChannelId, tenant: Writer, channels: ChannelList, sessions: Sessions
) -> WhatsAppSessionResponse:
    """Confirm that the phone shows the same code."""
    state = await sessions.confirm_passkey(tenant, channel_id)
    return await _answer(tenant, channel_id, state, channels)


async def _answer(
    tenant: TenantId, channel_id: ChannelId, state: SessionState, channels: ChannelList
) -> WhatsAppSessionResponse:
    channel = await channels.get(tenant, channel_id)
    return WhatsAppSessionResponse(
        channel_id=channel_id,
        session=channel.session,
        status=state.status,
        phone=state.phone,
        engine=state.engine,
        next_step=next_step(state.status),
    )
