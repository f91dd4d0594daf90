"""Staff sign-in, sessions and CSRF tokens for the console."""

import asyncio
import hashlib
import hmac
import secrets
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import timedelta
from time import monotonic

import structlog
from pydantic import SecretStr

from commerce_agent.domain.entities.member import BadEmail, email_key
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.tenants.role import (
    Role,
    Viewer,
    denied_rights,
)
from gateway.application.ports.auth import Account, LoginAttempt, Membership, Session, Sessions
from gateway.application.services.auth.one_time_codes import OneTimeCodes
from gateway.application.services.auth.passwords import Passwords
from gateway.domain.entities import staff
from gateway.domain.entities.api_key import Caller
from gateway.domain.entities.second_factor import (
    CodeRequired,
    SignInExpired,
    WrongCode,
    WrongLoginCode,
)
from shared.kernel.audit_actor import acting_as, current_actor, member_actor
from shared.kernel.clock import utc_now
from shared.kernel.ttl_cache import TtlCache
from shared.security.crypto import read_secret_key

log = structlog.get_logger()

_MAX_PARALLEL_CHECKS = 2
"""Further sign-ins wait here, so that a flood of them cannot take all database connections."""
SESSION_CACHE_TTL = timedelta(seconds=10)
"""Upper bound on the time a session ended by another process still works in this one."""
TICKET_TTL = timedelta(minutes=10)
"""The time between the password and the code in the console."""
CONFIRMATION_TTL = timedelta(minutes=5)


@dataclass(frozen=True, slots=True, kw_only=True)
class SignedIn:
    """A new session and the token that the browser stores."""

    session: Session
    token: str = field(repr=False)


@dataclass(frozen=True, slots=True, kw_only=True, repr=False)
class _Credentials:
    email: str
    tenant: str | None
    password: str = ""
    ticket: str | None = None
    code: str | None
    """``None`` skips the second step, for a member who is already signed in."""


class StaffLogin:
    """Staff sign-in. Only HMACs of tokens are stored, and lookups are cached for ten seconds."""

    def __init__(
        self,
        store: Sessions,
        passwords: Passwords,
        pepper: SecretStr,
        *,
        now: Callable[[], float] = monotonic,
        codes: OneTimeCodes | None = None,
    ) -> None:
        self._codes = codes
        self._store = store
        self._passwords = passwords
        self._checks = asyncio.Semaphore(_MAX_PARALLEL_CHECKS)
        self._key = read_secret_key(pepper, "API_KEY_PEPPER")
        self._sessions: TtlCache[bytes, Session | None] = TtlCache(
            store.find, ttl=SESSION_CACHE_TTL, now=now
        )

    async def sign_in(
        self,
        email: str,
        password: str,
        *,
        tenant: str | None = None,
        client: str | None = None,
        code: str = "",
    ) -> SignedIn:
        """Open a session in ``tenant`` (a slug), or in the first shop that the password opens.

        Args:
            client: the IP address or network whose failed attempts are limited together.
            code: a TOTP or recovery code, for a member with two-step sign-in.

        Raises:
            WrongLogin: address, password or shop is wrong; which one is not revealed.
            CodeRequired, WrongLoginCode: the password is right, but the code is missing or wrong.
            TooManyLogins: the address or the client is locked for a while.
            PasswordNotSet: the password was set by another shop, and this one has set none.
            NoShop: the password is right, but the member or the shop is inactive.
        """
        given = _Credentials(email=email, password=password, tenant=tenant, code=code)
        return await self._open_session(await self._verify(given, client))

    async def finish_sign_in(
        self, email: str, *, tenant: str, ticket: str, code: str, client: str | None = None
    ) -> SignedIn:
        """Sign in with the ticket of a `CodeRequired` instead of the password.

        Raises `SignInExpired` for a ticket that is no longer valid, and the errors of `sign_in`.
        """
        given = _Credentials(email=email, ticket=ticket, tenant=tenant, code=code)
        return await self._open_session(await self._verify(given, client))

    async def reauthenticate(
        self, session: Session, password: str, *, code: str | None = None, client: str | None = None
    ) -> Membership:
        """Check a signed-in member's password, and their one-time code unless it is ``None``.

        Raises:
            WrongPassword, WrongCode, TooManyLogins: attempts are limited as sign-ins are.
        """
        given = _Credentials(
            email=session.email, password=password, tenant=session.tenant_slug, code=code
        )
        try:
            return await self._verify(given, client)
        except staff.WrongLogin:
            raise staff.WrongPassword from None
        except CodeRequired, WrongLoginCode:
            raise WrongCode from None

    async def confirm(
        self, session: Session, token: str, *, password: str, code: str, client: str | None
    ) -> None:
        """Let the session make sensitive changes for a while. Raises as `reauthenticate` does."""
        await self.reauthenticate(session, password, code=code, client=client)
        await self._store.confirm(self.session_digest(token), CONFIRMATION_TTL)

    async def change_password(
        self, session: Session, current: str, new: str, *, client: str | None = None
    ) -> None:
        """Change the member's password for the session's shop, and end all their sessions there.

        Raises:
            BadPassword: the new password is not acceptable.
            WrongPassword, TooManyLogins: the current one is checked and limited as a sign-in is.
        """
        staff.check_password(new)
        membership = await self.reauthenticate(session, current, client=client)
        if not await self._store.replace_password(membership, await self._passwords.hash(new)):
            raise staff.WrongPassword
        self.clear_cache()

    async def set_language(self, session: Session, language: Language | None) -> None:
        """Set the member's language for the console and alerts; ``None`` follows the browser."""
        await self._store.set_language(session, language)
        self.clear_cache()

    async def session(
        self, token: str | None, max_age: timedelta = SESSION_CACHE_TTL
    ) -> Session | None:
        """Return the token's session, if it was valid at most ``max_age`` ago."""
        return (
            await self._sessions.get_newer(self.session_digest(token), max_age) if token else None
        )

    def clear_cache(self) -> None:
        """Make changes to members take effect in this process at once."""
        self._sessions.clear()

    async def sign_out(self, token: str) -> None:
        """End the session, here at once and elsewhere within ten seconds."""
        digest = self.session_digest(token)
        await self._store.end(digest)
        await self._sessions.get_newer(digest, timedelta(0))

    def session_digest(self, token: str) -> bytes:
        """Return the value under which the token's session is stored."""
        return self._hmac("session", token)

    def form_token(self, token: str) -> str:
        """Derive the session's CSRF token, which every state-changing form must send.

        Another site can make a browser send the cookie, but cannot know this value.
        """
        return hmac.new(self._key, f"form {token}".encode(), hashlib.sha256).hexdigest()

    def is_own_form(self, token: str, given: str | None) -> bool:
        return hmac.compare_digest(self.form_token(token).encode(), (given or "").encode())

    async def _open_session(self, membership: Membership) -> SignedIn:
        if membership.password_hash is None:
            raise staff.PasswordNotSet
        token = secrets.token_urlsafe(32)
        with acting_as(member_actor(membership.user_id, membership.name)):
            session = await self._store.begin(
                membership.user_id,
                self.session_digest(token),
                tenant=membership.tenant_slug,
                password_hash=membership.password_hash,
                without_code=not membership.has_second_factor,
            )
        if session is None:
            await self._store.record_failure(membership, staff.NoShop.code)
            raise staff.NoShop
        return SignedIn(session=session, token=token)

    async def _verify(self, given: _Credentials, client: str | None) -> Membership:
        async with self._checks:
            try:
                account = await self._store.find_account(email_key(given.email))
            except BadEmail:
                account = None
            attempt = LoginAttempt(
                address=self._hmac("address", given.email.strip().lower()),
                user_id=account.id if account else None,
                client=self._hmac("client", client) if client else None,
            )
            try:
                await self._store.throttle.charge(attempt)
                membership = await self._check_password(account, given)
                await self._check_code(membership, given.code)
            except CodeRequired:
                await self._store.throttle.refund(attempt, reset=False)
                raise
            except (staff.TooManyLogins, staff.WrongLogin, WrongLoginCode) as error:
                _log_failure(attempt, error.code)
                raise
            reset = _opens_all_shops(account, membership, with_code=given.code is not None)
            await self._store.throttle.refund(attempt, reset=reset)
            return membership

    async def _check_password(self, account: Account | None, given: _Credentials) -> Membership:
        memberships = account.memberships if account else ()
        tried = [each for each in memberships if given.tenant in (None, each.tenant_slug)]
        if given.ticket is not None:
            if not tried or not self._is_valid_ticket(tried[0], given.ticket):
                raise SignInExpired
            return tried[0]
        try:
            return await self._match(account, given.password, given.tenant)
        except staff.WrongLogin:
            # Any shop can add any address as a member, and must not learn where its owner is.
            actor = current_actor() if len(tried) == 1 else replace(current_actor(), address=None)
            with acting_as(actor):
                for membership in tried:
                    await self._store.record_failure(membership, staff.WrongPassword.code)
            raise

    async def _check_code(self, membership: Membership, code: str | None) -> None:
        if code is None or not membership.has_second_factor:
            return
        if not code:
            error = CodeRequired()
            error.tenant = membership.tenant_slug
            error.ticket = self._ticket(membership, f"{(utc_now() + TICKET_TTL).timestamp():.0f}")
            raise error
        if self._codes is None or not await self._codes.consume(
            membership.tenant_id, membership.user_id, code
        ):
            await self._store.record_failure(membership, WrongCode.code)
            raise WrongLoginCode

    def _ticket(self, membership: Membership, expiry: str) -> str:
        signed = f"{membership.tenant_id} {membership.user_id} {membership.password_hash} {expiry}"
        return f"{expiry}.{self._hmac('ticket', signed).hex()}"

    def _is_valid_ticket(self, membership: Membership, ticket: str) -> bool:
        expiry = ticket.partition(".")[0]
        return (
            membership.has_second_factor
            and hmac.compare_digest(self._ticket(membership, expiry).encode(), ticket.encode())
            and int(expiry) > utc_now().timestamp()
        )

    async def _match(
        self, account: Account | None, password: str, tenant: str | None
    ) -> Membership:
        candidates: dict[str, Membership] = {}
        if account is not None and account.active:
            for each in account.memberships:
                if tenant in (None, each.tenant_slug):
                    candidates.setdefault(each.password_hash or account.password_hash, each)
        if not candidates:
            await self._passwords.fits(password, None)  # takes as long as a wrong password
        for password_hash, membership in candidates.items():
            if await self._passwords.fits(password, password_hash):
                return membership
        raise staff.WrongLogin

    def _hmac(self, purpose: str, value: str) -> bytes:
        message = f"{purpose} {value}".encode(errors="replace")
        return hmac.new(self._key, message, hashlib.sha256).digest()


def _opens_all_shops(account: Account | None, proven: Membership, *, with_code: bool) -> bool:
    """Check that a sign-in may reset the failure count, which protects all of their shops."""
    return all(
        each.password_hash in (proven.password_hash, None)
        and (not each.has_second_factor or (with_code and each is proven))
        for each in (account.memberships if account else ())
    )


def _log_failure(attempt: LoginAttempt, code: str) -> None:
    """Log pseudonyms, which show repeated attempts without naming a person or an IP address."""
    log.warning(
        "sign_in_failed",
        code=code,
        user_id=attempt.user_id,
        account_id=f"a_{attempt.address.hex()[:12]}",
        client_id=f"c_{attempt.client.hex()[:12]}" if attempt.client else None,
    )


def caller_of(session: Session) -> Caller:
    """Build a `Caller` with the member's scopes, rights and visibility, for every interface."""
    is_agent = session.role is Role.AGENT
    denied = denied_rights(session.role, session.preset, session.rights, session.agent_rights)
    me = Viewer(
        tenant_id=session.tenant_id,
        id=session.user_id,
        team=session.team,
        sees=session.sees,
        preset=session.preset,
    )
    return Caller(
        key_id=session.user_id,
        name=session.name,
        tenant_id=session.tenant_id,
        tenant_slug=session.tenant_slug,
        scopes=staff.scopes_of(session.role, session.preset, session.rights),
        member_id=session.user_id,
        viewer=me if is_agent else None,
        denied_rights=denied,
        is_confirmed=session.is_confirmed,
        must_set_up_two_factor=session.must_set_up_two_factor,
    )
