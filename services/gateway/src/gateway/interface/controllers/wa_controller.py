"""Routes to send WhatsApp messages and manage the WAHA sessions behind a shop's numbers."""

import base64
from typing import Annotated, Any

from fastapi import APIRouter, Depends, Header, Request, Response

from commerce_agent.application.queries.channel_queries import ChannelQueries
from gateway.application.services.whatsapp.sending import WhatsAppSender
from gateway.application.services.whatsapp.sessions import WhatsAppSessions, next_step
from gateway.crm.dependencies import CallerTenant, CurrentCaller, Service, get_container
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
from shared.waha.errors import WahaTooOld

router = APIRouter(prefix="/v1/whatsapp", tags=["whatsapp"], route_class=ApiRoute)

Reader = Annotated[TenantId, Depends(CallerTenant(Scope.CHANNELS_READ))]
Writer = Annotated[TenantId, Depends(CallerTenant(Scope.CHANNELS_WRITE))]
Sender = Annotated[TenantId, Depends(CallerTenant(Scope.CONVERSATIONS_WRITE))]


async def _sender(request: Request, caller: CurrentCaller) -> WhatsAppSender:
    """A program may write to anybody, since sending shows it nothing of a personal chat."""
    return get_container(request).helpdesk_for(caller.viewer if caller.member_id else None).sending


@router.post("/send", status_code=202, responses=errors(409))
async def send_whatsapp_message(
    body: SendBody,
    tenant: Sender,
    caller: CurrentCaller,
    sending: Annotated[WhatsAppSender, Depends(_sender)],
) -> SentMessageResponse:
    """Send a WhatsApp message to a phone number or conversation.

    This does not take the conversation over; to reply as staff, post to the conversation's
    messages. Returns 409 `customer_opted_out` if the customer has opted out, and 422
    `channel_needed` if `channel_id` is omitted and the shop does not have exactly one active
    channel.

    The customer's answer to `choices` has the chosen id in `content.row_id`.
    """
    choices = body.offered()
    if body.conversation_id is not None:
        conversation, sent = await sending.to_conversation(
            tenant,
            ConversationId(body.conversation_id),
            body.text,
            actor=caller.name,
            choices=choices,
        )
    else:
        via = ChannelId(body.channel_id) if body.channel_id else None
        conversation, sent = await sending.to_phone(
            tenant, body.to or "", body.text, via=via, actor=caller.name, choices=choices
        )
    return SentMessageResponse(conversation_id=conversation, send_ids=list(sent))


@router.get("/sessions")
async def list_whatsapp_sessions(
    tenant: Reader, channels: Service[ChannelQueries], limit: Limit = 50, cursor: Cursor = None
) -> PageOf[WhatsAppSessionResponse]:
    """List the shop's WAHA sessions with their last reported status."""
    page = await channels.list(tenant, limit=limit, cursor=cursor, kind="waha")
    return page_of(
        page,
        lambda row: WhatsAppSessionResponse(
            channel_id=row.id,
            session=row.session,
            status=row.state,
            phone=row.phone,
            next_step=next_step(row.state, row.lockout),
        ),
    )


@router.get("/sessions/{channel_id}", responses=errors(409, 503))
async def get_whatsapp_session(
    channel_id: ChannelId,
    tenant: Reader,
    channels: Service[ChannelQueries],
    sessions: Service[WhatsAppSessions],
) -> WhatsAppSessionResponse:
    """Get a session's live status from its WAHA server.

    Returns 409 `nothing_to_pair` for a simulated channel and 503 `waha_unavailable` if the server
    cannot be reached.
    """
    state = await sessions.status(tenant, channel_id)
    return await _to_response(tenant, channel_id, state, channels)


@router.get(
    "/sessions/{channel_id}/qr",
    response_model=QrResponse,
    responses={200: {"content": {"image/png": {}}}, **errors(409, 503)},
)
async def get_qr_code(
    channel_id: ChannelId,
    tenant: Writer,
    sessions: Service[WhatsAppSessions],
    accept: Annotated[str, Header()] = "image/png",
) -> Response | QrResponse:
    """Get the QR code that links a phone to a session.

    The response is a PNG, or JSON if `Accept` includes `application/json`. Returns 422
    `waha_refused` unless the session's status is `scan_qr_code`.
    """
    png = await sessions.qr(tenant, channel_id)
    if "application/json" in accept:
        return QrResponse(data=base64.b64encode(png).decode())
    return Response(png, media_type="image/png")


@router.post("/sessions/{channel_id}/start", responses=errors(409, 503))
async def start_whatsapp_session(
    channel_id: ChannelId,
    tenant: Writer,
    channels: Service[ChannelQueries],
    sessions: Service[WhatsAppSessions],
) -> WhatsAppSessionResponse:
    """Start a session and point its events at the channel's webhook.

    The session is created or reconfigured if WAHA lacks it, the webhook or the current secret. A
    running session that is up to date is left alone. Returns 409 `nothing_to_pair` for a simulated
    channel and 503 `waha_unavailable` if the server cannot be reached.

    A new session gets a message store, and ignores groups, stories and WhatsApp channels.
    Correcting the webhook restarts a session but keeps its login, settings and other webhooks.
    """
    state = await sessions.start(tenant, channel_id)
    response = await _to_response(tenant, channel_id, state, channels)
    server = await sessions.version(tenant, channel_id)
    return response.model_copy(
        update={"warning": WahaTooOld.message if server.is_too_old else None}
    )


@router.post("/sessions/{channel_id}/restart", responses=errors(409, 503))
async def restart_whatsapp_session(
    channel_id: ChannelId,
    tenant: Writer,
    channels: Service[ChannelQueries],
    sessions: Service[WhatsAppSessions],
) -> WhatsAppSessionResponse:
    """Restart a session without unlinking the phone.

    Returns 409 `nothing_to_pair` for a simulated channel and 503 `waha_unavailable` if the server
    cannot be reached.
    """
    state = await sessions.restart(tenant, channel_id)
    return await _to_response(tenant, channel_id, state, channels)


@router.post("/sessions/{channel_id}/logout", responses=errors(409, 503))
async def logout_whatsapp_session(
    channel_id: ChannelId,
    tenant: Writer,
    channels: Service[ChannelQueries],
    sessions: Service[WhatsAppSessions],
) -> WhatsAppSessionResponse:
    """Unlink the phone from a session.

    The same or another phone can then be linked; conversations remain. Returns 409
    `nothing_to_pair` for a simulated channel and 503 `waha_unavailable` if the server cannot be
    reached.
    """
    state = await sessions.logout(tenant, channel_id)
    return await _to_response(tenant, channel_id, state, channels)


@router.post("/sessions/{channel_id}/pairing-code", responses=errors(409, 503))
async def request_pairing_code(
    channel_id: ChannelId,
    body: PairingCodeRequest,
    tenant: Writer,
    sessions: Service[WhatsAppSessions],
) -> PairingCodeResponse:
    """Request a code to type into the phone instead of scanning the QR code.

    Returns 422 `waha_refused` unless the session's status is `scan_qr_code`, and 422 `bad_phone`
    for an invalid number.
    """
    return PairingCodeResponse(code=await sessions.pairing_code(tenant, channel_id, body.phone))


@router.get("/sessions/{channel_id}/passkey/challenge", responses=errors(409, 503))
async def get_passkey_challenge(
    channel_id: ChannelId, tenant: Writer, sessions: Service[WhatsAppSessions]
) -> dict[str, Any]:
    """Get the WebAuthn request options for linking with a passkey.

    Returns 422 `waha_refused` unless the session's status is `passkey_required`.
    """
    return await sessions.passkey_challenge(tenant, channel_id)


@router.post("/sessions/{channel_id}/passkey", responses=errors(409, 503))
async def submit_passkey(
    channel_id: ChannelId,
    body: PasskeyAssertion,
    tenant: Writer,
    channels: Service[ChannelQueries],
    sessions: Service[WhatsAppSessions],
) -> WhatsAppSessionResponse:
    """Submit the passkey challenge as signed by a browser on https://web.whatsapp.com.

    Returns 422 `waha_refused` unless the session's status is `passkey_required`.
    """
    state = await sessions.submit_passkey(tenant, channel_id, body.model_dump(by_alias=True))
    return await _to_response(tenant, channel_id, state, channels)


@router.get("/sessions/{channel_id}/passkey/confirmation", responses=errors(409, 503))
async def get_passkey_confirmation(
    channel_id: ChannelId, tenant: Writer, sessions: Service[WhatsAppSessions]
) -> PairingCodeResponse:
    """Get the passkey confirmation code to compare with the phone's.

    Returns 422 `waha_refused` unless the session's status is `passkey_confirmation_required`.
    """
    return PairingCodeResponse(code=await sessions.passkey_code(tenant, channel_id))


@router.post("/sessions/{channel_id}/passkey/confirm", responses=errors(409, 503))
async def confirm_passkey(
    channel_id: ChannelId,
    tenant: Writer,
    channels: Service[ChannelQueries],
    sessions: Service[WhatsAppSessions],
) -> WhatsAppSessionResponse:
    """Confirm that the phone shows the same passkey code.

    Returns 422 `waha_refused` unless the session's status is `passkey_confirmation_required`.
    """
    state = await sessions.confirm_passkey(tenant, channel_id)
    return await _to_response(tenant, channel_id, state, channels)


async def _to_response(
    tenant: TenantId, channel_id: ChannelId, state: SessionState, channels: Service[ChannelQueries]
) -> WhatsAppSessionResponse:
    channel = await channels.get(tenant, channel_id)
    return WhatsAppSessionResponse(
        channel_id=channel_id,
        session=channel.session,
        status=state.status,
        phone=state.phone,
        engine=state.engine,
        next_step=next_step(state.status, channel.lockout),
    )
