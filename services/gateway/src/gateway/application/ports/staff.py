"""Storage interfaces for staff accounts, sessions and login throttling. See also `Member`."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Protocol

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.language import Language
from commerce_agent.domain.value_objects.role import Right, Role, Visibility
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class Membership:
    """A person's access to one shop."""

    user_id: UserId
    tenant_id: TenantId
    tenant_slug: str
    password_hash: str | None = field(repr=False)
    name: str = ""
    has_second_factor: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Account:
    """A person, with the shops that they work or worked in."""

    id: UserId
    password_hash: str = field(repr=False)
    """The password that the account was created with. It grants access to no shop."""
    active: bool
    locked_for: timedelta | None = None
    """The remaining lockout time after failed sign-ins."""
    memberships: Sequence[Membership] = ()
    """Usable memberships come first, ordered by shop name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LoginAttempt:
    """The keys under which a sign-in attempt is rate-limited."""

    address: bytes
    """HMAC of the e-mail address."""
    user_id: UserId | None
    """``None`` if the address has no account."""
    client: bytes | None
    """HMAC of the client's IP address, if there is a client."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Session:
    """A signed-in browser session in one shop."""

    user_id: UserId
    name: str
    role: Role
    team: str
    sees: Visibility
    tenant_id: TenantId
    tenant_slug: str
    tenant_name: str
    ends_at: datetime
    email: str = ""
    language: Language | None = None
    """The console's language; ``None`` follows the browser."""
    agent_rights: frozenset[Right] = frozenset()
    """What the shop allows its agents."""
    is_confirmed: bool = False
    """True for a few minutes after the member has given their password again."""
    must_set_up_two_factor: bool = False
    """If true, the session can do nothing else."""


class LoginThrottle(Protocol):
    """A sign-in rate limiter. It counts before the check, so parallel attempts cannot evade it."""

    async def charge(self, attempt: LoginAttempt) -> None:
        """Count the attempt as failed. Raises `TooManyLogins`, and then counts nothing."""
        ...

    async def refund(self, attempt: LoginAttempt, *, reset: bool) -> None:
        """Undo the charge; with ``reset``, also clear the address's earlier failures."""
        ...


class Sessions(Protocol):
    """The session store, queried before a tenant is known.

    The database deletes a member's sessions, push devices and alert number on deactivation or a
    password change.
    """

    @property
    def throttle(self) -> LoginThrottle: ...

    async def find_account(self, email: str) -> Account | None: ...

    async def record_failure(self, membership: Membership, reason: str) -> None:
        """Write a failed sign-in to the shop's audit log."""
        ...

    async def begin(
        self,
        user_id: UserId,
        digest: bytes,
        *,
        tenant: str | None,
        password_hash: str | None = None,
        without_code: bool = False,
    ) -> Session | None:
        """Open a session in the named shop, or in the person's first.

        ``None``: member or shop is inactive, ``password_hash`` is no longer the member's, or the
        sign-in was ``without_code`` and the member has since turned two-step sign-in on.
        """
        ...

    async def confirm(self, digest: bytes, valid_for: timedelta) -> None:
        """Record that the session's member has given their password again."""
        ...

    async def replace_password(self, membership: Membership, password_hash: str) -> bool:
        """Set a new password, unless it has changed since the membership was read."""
        ...

    async def set_language(self, session: Session, language: Language | None) -> None: ...

    async def find(self, digest: bytes) -> Session | None:
        """Return the session if its user, membership and shop are active, and record activity."""
        ...

    async def end(self, digest: bytes) -> None: ...


class Accounts(Protocol):
    """The account store: one account per e-mail address, across all shops."""

    async def ensure(self, email: str, password_hash: str) -> UserId:
        """Create the account if it is missing, and return its id."""
        ...

    async def set_password(
        self, email: str, password_hash: str, tenant_id: TenantId | None = None
    ) -> int:
        """Set the password in one shop or in all, unlock the account, and return how many shops.

        Raises:
            MemberNotFound: the address belongs to no member there.
        """
        ...

    async def unlock(self, user_id: UserId) -> None:
        """Clear the failed sign-ins of a person who is a member of only one shop.

        With several, one shop could lift the lock that protects the password of another. With
        two-step sign-in the lock stays too, or each password link would buy more guesses.
        """
        ...
