"""Routes with which members manage their own two-step sign-in.

Those that return a secret use PUT, because the response to a POST may be stored for replay.
"""

from typing import Annotated

from fastapi import APIRouter, Depends, Request

from gateway.application.ports.auth import Session
from gateway.crm.dependencies import CurrentCaller, get_container
from gateway.domain.entities.staff import TlsRequired
from gateway.interface.controllers.session_controller import get_session
from gateway.interface.errors import errors
from gateway.interface.http.api_route import bearer
from gateway.interface.http.console_session import client_address_of, may_sign_in
from gateway.interface.schemas.team.sessions import (
    EnrolmentResponse,
    PasswordAndCode,
    RecoveryCodesResponse,
    TwoFactorResponse,
)

router = APIRouter(prefix="/v1/sessions/current/two-factor", tags=["members"])


async def _secure_session(request: Request, caller: CurrentCaller) -> Session:
    session = await get_session(request, caller)
    if not may_sign_in(request):
        raise TlsRequired
    return session


SecureSession = Annotated[Session, Depends(_secure_session)]


@router.get("")
async def get_two_factor(request: Request, caller: CurrentCaller) -> TwoFactorResponse:
    """Get the state of your two-step sign-in. Returns 403 `members_only` for an API key."""
    status = await get_container(request).two_factor.status(await get_session(request, caller))
    return TwoFactorResponse.model_validate(status)


@router.put("/secret", responses=errors(409))
async def start_two_factor(request: Request, session: SecureSession) -> EnrolmentResponse:
    """Generate a TOTP secret, to confirm within an hour. Returns 409 `two_factor_is_on`."""
    return EnrolmentResponse.model_validate(await get_container(request).two_factor.start(session))


@router.put("", responses=errors(409, 429))
async def enable_two_factor(
    body: PasswordAndCode, request: Request, session: SecureSession
) -> RecoveryCodesResponse:
    """Turn two-step sign-in on with your password and a code of the new secret.

    Ends your other sessions in the shop. Returns 403 `wrong_password` or `wrong_code`, and 409
    `two_factor_not_started` or `two_factor_is_on`.
    """
    codes = await get_container(request).two_factor.enable(
        session, bearer(request) or "", **body.model_dump(), client=client_address_of(request)
    )
    return RecoveryCodesResponse(recovery_codes=codes)


@router.put("/recovery-codes", responses=errors(409, 429))
async def renew_recovery_codes(
    body: PasswordAndCode, request: Request, session: SecureSession
) -> RecoveryCodesResponse:
    """Replace your recovery codes. Returns 403 `wrong_password` or `wrong_code`."""
    codes = await get_container(request).two_factor.renew_recovery_codes(
        session, **body.model_dump(), client=client_address_of(request)
    )
    return RecoveryCodesResponse(recovery_codes=codes)


@router.post("/disable", status_code=204, responses=errors(409, 429))
async def disable_two_factor(
    body: PasswordAndCode, request: Request, session: SecureSession
) -> None:
    """Turn two-step sign-in off. Returns 403 `wrong_password` or `wrong_code`."""
    await get_container(request).two_factor.disable(
        session, **body.model_dump(), client=client_address_of(request)
    )
