"""Where accounts and their sessions are kept. Who works in which shop is `Member`'s to say."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Protocol

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.role import Role, Visibility
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class Membership:
    """A person's access to one shop."""

    user_id: UserId
    tenant_id: TenantId
    tenant_slug: str
    password_hash: str | None = field(repr=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class Account:
    """A person, with the shops that they work or worked in."""

    id: UserId
    password_hash: str = field(repr=False)
    """The password that the account was created with. It opens no shop."""
    active: bool
    locked_for: timedelta | None = None
    """The remaining time of the lock that wrong passwords have set."""
    memberships: Sequence[Membership] = ()
    """Those that can be entered come first, by the shop's name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LoginAttempt:
    """What a password check is counted against."""

    address: bytes
    """HMAC of the e-mail address."""
    user_id: UserId | None
    """``None`` if the address has no account."""
    client: bytes | None
    """HMAC of the client's IP address, if there is a client."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Session:
    """A browser that is signed in, in one shop."""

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


class LoginThrottle(Protocol):
    """Counts an attempt before its password is checked, so parallel ones cannot pass the limit."""

    async def charge(self, attempt: LoginAttempt) -> None:
        """Count the attempt as failed. Raises `TooManyLogins`, and then counts nothing."""
        ...

    async def refund(self, attempt: LoginAttempt, *, reset: bool) -> None:
        """Take the charge back; with ``reset`` the address's earlier failures too."""
        ...


class Sessions(Protocol):
    """Looked up before a tenant is known. The database deletes a member's sessions when they are
    deactivated or their password changes."""

    @property
    def throttle(self) -> LoginThrottle: ...

    async def find_account(self, email: str) -> Account | None: ...

    async def note_failure(self, user_id: UserId) -> None:
        """Count a wrong password against an account that is not locked."""
        ...

    async def begin(
        self,
        user_id: UserId,
        digest: bytes,
        *,
        tenant: str | None,
        password_hash: str | None = None,
    ) -> Session | None:
        """Open a session in the named shop, or in the person's first.

        ``None``: member or shop is inactive, or ``password_hash`` is no longer the member's.
        """
        ...

    async def replace_password(self, membership: Membership, password_hash: str) -> bool:
        """Set a new password, unless it has changed since the membership was read."""
        ...

    async def find(self, digest: bytes) -> Session | None:
        """The session, if person, membership and shop are all in force. Notes that they are
        there."""
        ...

    async def end(self, digest: bytes) -> None: ...


class Accounts(Protocol):
    """One per e-mail address, whichever shops the person works in."""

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
        """Forget the failed sign-ins of a person who is a member of one shop only.

        With several, one shop could lift the lock that protects the password of another.
        """
        ...
