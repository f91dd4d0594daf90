"""Ports for signing in: accounts, sessions, API keys, password links and second factors."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.tenants.role import MemberPreset, Right, Role, Visibility
from gateway.domain.entities.api_key import Scope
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
    """The rights of agents without a preset."""
    preset: MemberPreset | None = None
    rights: tuple[Right, ...] = ()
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


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredKey:
    """A key's row, as authentication needs it."""

    id: UUID
    name: str
    tenant_id: TenantId | None
    tenant_slug: str | None
    tenant_active: bool
    """True for an operator's key, which has no tenant."""
    digest: bytes
    scopes: tuple[str, ...]
    usable: bool
    """Neither revoked nor expired by the database's clock."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NewApiKey:
    id: UUID
    tenant_id: TenantId | None
    name: str
    prefix: str
    digest: bytes
    scopes: Collection[Scope]
    expires_at: datetime | None = None
    created_by: UUID | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class KeyRow:
    """A key as it is listed, without its secret."""

    id: UUID
    name: str
    prefix: str
    scopes: Sequence[str]
    active: bool
    created_at: datetime
    last_used_at: datetime | None
    expires_at: datetime | None
    revoked_at: datetime | None
    created_by: UUID | None = None
    """The member or key that created it; ``None`` for the operator, or if it is not known."""


class ApiKeyStore(Protocol):
    async def find(self, prefix: str) -> StoredKey | None:
        """Find a key by prefix, before its tenant is known, and record its use."""
        ...

    async def add(self, key: NewApiKey) -> None:
        """Store a key.

        Raises:
            NotFound: the tenant does not exist.
            Unauthorized: its creator is no longer an owner or a valid key.
        """
        ...

    async def list(self, tenant_id: TenantId | None) -> Sequence[KeyRow]:
        """Return the keys of a tenant, or the operators' keys, oldest first."""
        ...

    async def revoke(
        self, tenant_id: TenantId | None, prefix: str, *, successor: UUID | None = None
    ) -> None:
        """Revoke a key and the keys that it created. Raises `NotFound`.

        ``successor`` must descend from the key. It stays, and passes to the key's own creator.
        """
        ...


class PasswordLinkStore(Protocol):
    """One shop's links, within the caller's transaction.

    The database deletes a member's links when they are deactivated, become an owner or get a new
    password, and the links that a member issued when that member is deactivated, is demoted or
    gets a new password. A link that a key issued is valid only as long as the key.
    """

    async def add(
        self, digest: bytes, member_id: UserId, *, issued_by: UUID | None, valid_for: timedelta
    ) -> datetime:
        """Store a link and return when it expires."""
        ...

    async def find(self, digest: bytes, *, consume: bool = False) -> UserId | None:
        """Return the member of a link that has not expired. ``consume`` also deletes the link."""
        ...

    async def revoke(self, member_id: UserId) -> None:
        """Delete all links of a member."""
        ...

    async def count_requested(self, member_id: UserId) -> int:
        """Count the unexpired links that were requested with "forgot password"."""
        ...

    async def issued_last_hour(self, *, requested: bool) -> Sequence[UserId]:
        """Return the member of each recent link, ended ones included.

        ``requested`` selects the links of "forgot password" instead of those that staff issued.
        """
        ...

    async def expiries(self) -> Mapping[UserId, datetime]:
        """Return, by member, when the last unexpired link ends."""
        ...


@dataclass(frozen=True, slots=True, kw_only=True)
class SecondFactor:
    """A member's authenticator. Like a password, it belongs to one membership."""

    tenant_id: TenantId
    member_id: UserId
    secret: str = field(repr=False)
    is_confirmed: bool
    recovery_codes_left: int
    created_at: datetime
    read_at: datetime
    """The database's time, so that all gateways accept the same codes."""


class SecondFactors(Protocol):
    """Each write is one conditional statement, and returns whether it applied."""

    async def find(self, tenant_id: TenantId, member_id: UserId) -> SecondFactor | None:
        """Return the member's factor. An unconfirmed one expires after an hour."""
        ...

    async def start(self, tenant_id: TenantId, member_id: UserId, secret: str) -> bool:
        """Store an unconfirmed secret, unless a confirmed one exists."""
        ...

    async def confirm(
        self, factor: SecondFactor, step: int, recovery: Sequence[bytes], *, keep_session: bytes
    ) -> bool:
        """Turn the factor on unless it was replaced, and end other sessions and all alerts."""
        ...

    async def use_step(self, factor: SecondFactor, step: int) -> bool:
        """Use up a TOTP time step, which must be later than every step used before."""
        ...

    async def use_recovery_code(self, factor: SecondFactor, digest: bytes) -> bool: ...

    async def replace_recovery_codes(
        self, factor: SecondFactor, recovery: Sequence[bytes]
    ) -> bool: ...

    async def remove(self, factor: SecondFactor) -> None: ...

    async def reset(self, tenant_id: TenantId, member_id: UserId) -> bool:
        """Remove a confirmed factor, and end the member's sessions and alerts."""
        ...

    async def enrolled(self, tenant_id: TenantId) -> frozenset[UserId]:
        """Return the members who have two-step sign-in."""
        ...

    async def is_required(self, tenant_id: TenantId) -> bool: ...

    async def set_required(self, tenant_id: TenantId, *, required: bool) -> None: ...
