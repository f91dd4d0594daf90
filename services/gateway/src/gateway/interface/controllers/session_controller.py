"""Routes for staff sessions. A session token has the member's role and visibility."""

from fastapi import APIRouter, BackgroundTasks, Request, Response

from commerce_agent.infrastructure.persistence.alerts.settings import SqlAlertSettings
from gateway.application.ports.auth import Session
from gateway.crm.dependencies import CurrentCaller, Service, get_container
from gateway.domain.entities.staff import MembersOnly, TlsRequired
from gateway.interface.errors import errors
from gateway.interface.http.api_route import bearer
from gateway.interface.http.audit_actor import attribute_to_visitor
from gateway.interface.http.console_session import client_address_of, may_sign_in
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.schemas.team.members import PasswordLinkRedemption, PasswordResetRequest
from gateway.interface.schemas.team.sessions import (
    LanguageChange,
    NewSessionResponse,
    PasswordChange,
    PasswordConfirmation,
    SessionCreate,
    StaffSessionResponse,
)

router = APIRouter(tags=["members"])
own = APIRouter(tags=["members"])


@router.post("/v1/sessions", status_code=201, responses=errors(401, 403, 429), dependencies=PUBLIC)
async def sign_in(body: SessionCreate, request: Request) -> NewSessionResponse:
    """Sign in with e-mail and password.

    Returns 401 `wrong_login` for wrong credentials, 401 `password_not_set` if the member has no
    password for the shop, 403 `no_shop` if they do not belong to it, 403 `tls_needed` for a remote
    request without TLS and 429 `too_many_logins` after repeated failures.

    A member with two-step sign-in also sends `code`. With the right password, a missing code
    returns 401 `code_required`, and a wrong or used one 401 `wrong_login_code`.

    Without `tenant`, the first shop by name that accepts the password is chosen. `code` is a
    recovery code or a TOTP code (RFC 6238: SHA-1, six digits, 30 seconds, one step early or late).

    Five wrong passwords or codes lock an e-mail address for 15 seconds. Each further one doubles
    the lock, up to 15 minutes, and the count resets after an hour without an attempt. A client (an
    IPv4 address or an IPv6 /64) may fail 30 times, and then once every ten seconds.
    """
    if not may_sign_in(request):
        raise TlsRequired
    attribute_to_visitor(request)
    login = get_container(request).login
    signed_in = await login.sign_in(
        body.email,
        body.password,
        tenant=body.tenant,
        client=client_address_of(request),
        code=body.code or "",
    )
    return NewSessionResponse.of(signed_in.session, signed_in.token)


@router.post("/v1/password-resets", status_code=202, dependencies=PUBLIC, response_class=Response)
async def request_password_reset(
    body: PasswordResetRequest, request: Request, background: BackgroundTasks
) -> None:
    """E-mail a password link that is valid for an hour, if SMTP is set up.

    The response is the same whether or not the address is a member's.

    In an hour, at most three e-mails go to one member and 20 to one shop. A person who is only
    invited gets none.
    """
    attribute_to_visitor(request)
    links = get_container(request).password_links
    background.add_task(links.request, body.email, tenant=body.tenant)


@router.post(
    "/v1/password-links/redeem", status_code=204, responses=errors(403, 404), dependencies=PUBLIC
)
async def redeem_password_link(body: PasswordLinkRedemption, request: Request) -> None:
    """Set a password with the token of an invitation or password link.

    Returns 404 `link_expired` for a link that is unknown, used or too old, and 403 `tls_needed`
    for a remote request without TLS.

    A link works once, for one shop. It ends when its member is deactivated, becomes an owner or
    gets a new password, and when its issuer is deactivated, is demoted or gets a new password. A
    link from an API key ends with that key, and when its member becomes an admin unless the key has
    `*`.
    """
    if not may_sign_in(request):
        raise TlsRequired
    attribute_to_visitor(request)
    await get_container(request).password_links.redeem(body.token, body.password)


@own.get("/v1/sessions/current", response_model=StaffSessionResponse, name="get_current_session")
async def get_session(request: Request, caller: CurrentCaller) -> Session:
    """Get the signed-in member and their shop. Returns 403 `members_only` for an API key."""
    login = get_container(request).login
    session = await login.session(bearer(request))
    if caller.member_id is None or session is None:
        raise MembersOnly
    return session


@own.delete("/v1/sessions/current", status_code=204)
async def sign_out(
    request: Request, caller: CurrentCaller, alerts: Service[SqlAlertSettings]
) -> Response:
    """Sign out: revoke the session token, and remove the alert devices that it added.

    Returns 403 `members_only` for an API key.
    """
    token = bearer(request)
    if caller.tenant_id is None or caller.member_id is None or token is None:
        raise MembersOnly
    await alerts.sign_out(caller.tenant_id, caller.member_id, token)
    await get_container(request).login.sign_out(token)
    return Response(status_code=204)


@own.put("/v1/sessions/current/password", status_code=204, responses=errors(429))
async def change_password(
    body: PasswordChange, request: Request, caller: CurrentCaller
) -> Response:
    """Change your own password for this shop.

    Ends all your sessions in the shop, including this one. Returns 403 `wrong_password` if the
    current password is wrong, 403 `tls_needed` for a remote request without TLS and 429
    `too_many_logins` after repeated failures.
    """
    session = await get_session(request, caller)
    if not may_sign_in(request):
        raise TlsRequired
    await get_container(request).login.change_password(
        session, body.current_password, body.new_password, client=client_address_of(request)
    )
    return Response(status_code=204)


@own.put("/v1/sessions/current/confirmation", status_code=204, responses=errors(429))
async def confirm_session(
    body: PasswordConfirmation, request: Request, caller: CurrentCaller
) -> None:
    """Give your password again, and your code if you have two-step sign-in.

    For five minutes, this session can then do what returned 403 `confirmation_required`. Returns
    403 `wrong_password`, `wrong_code` or `tls_needed`, and 429 `too_many_logins`.

    Confirmation is needed to create a key with `*`, `members:write` or `payment-accounts:write`, to
    grant the role `owner` or `admin`, and to demote or deactivate an owner. It is also needed to
    change the bank accounts, the QRIS image or a payment account's keys, to connect a payment
    account, and to reset or stop requiring two-step sign-in.
    """
    session = await get_session(request, caller)
    if not may_sign_in(request):
        raise TlsRequired
    await get_container(request).login.confirm(
        session,
        bearer(request) or "",
        password=body.password,
        code=body.code or "",
        client=client_address_of(request),
    )


@own.put("/v1/sessions/current/language", status_code=204)
async def set_language(body: LanguageChange, request: Request, caller: CurrentCaller) -> Response:
    """Set your language for the console. Returns 403 `members_only` for an API key."""
    session = await get_session(request, caller)
    await get_container(request).login.set_language(session, body.language)
    return Response(status_code=204)
