"""Member entity: a staff user's role and settings in one shop."""

import re
from collections.abc import Collection
from dataclasses import field
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.domain.events.tenant_events import MemberAdded, MemberChanged
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.role import (
    PRESETS_WITHOUT_CHATS,
    MemberPreset,
    Right,
    Role,
    Visibility,
)
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId

ONLINE_WINDOW: Final = timedelta(minutes=3)
"""A member who made a request within this time counts as online."""

# RFC 5322's dot-atom, without what a mail program may read as another address: the routes of
# "%" and "!", and the encoded words of "=?".
_ATOM = r"[\w#$&'*+/=^`{|}~-]+"
_LABEL = r"[^\W_]+(-+[^\W_]+)*"
_EMAIL = re.compile(rf"(?=[^@]{{1,64}}@){_ATOM}(\.{_ATOM})*@{_LABEL}(\.{_LABEL})+")


class MemberNotFound(NotFound):
    code = "member_not_found"
    message = "There is no such member in this shop."


class AlreadyMember(Conflict):
    code = "already_member"
    message = "This person is already a member of the shop."


class LastOwner(Conflict):
    code = "last_owner"
    message = "A shop needs at least one owner. Make another member an owner first."


class NotAssignable(Conflict):
    code = "member_not_assignable"
    message = "This member does not handle chats or tickets."


class BadRights(Invalid):
    code = "bad_rights"
    message = "These rights do not fit the member."


class BadEmail(Invalid):
    code = "bad_email"
    message = "Invalid e-mail address."


class Member(Aggregate):
    """A user's membership in one shop. A user may be a member of several shops."""

    id: UserId
    tenant_id: TenantId
    name: str
    email: str
    role: Role = Role.AGENT
    team: str = ""
    sees: Visibility = Visibility.ALL
    """The conversations visible to an agent. Owners and admins see all."""
    preset: MemberPreset | None = None
    rights: tuple[Right, ...] = ()
    """The rights of an agent with a preset. The shop decides for other agents."""
    available: bool = True
    """If true, new conversations may be assigned to the member while online."""
    active: bool = True
    """An inactive member has no access, but their past actions keep their name."""
    password_hash: str | None = field(default=None, repr=False)
    """Valid for this shop only. Without one the member cannot sign in."""
    seen_at: datetime | None = None
    version: int = 1

    @classmethod
    def add(
        cls,
        user_id: UserId,
        *,
        tenant_id: TenantId,
        name: str,
        email: str,
        role: Role,
        at: datetime,
        team: str = "",
        sees: Visibility = Visibility.ALL,
        password_hash: str | None = None,
        preset: MemberPreset | None = None,
        rights: Collection[Right] | None = None,
    ) -> Member:
        """Create a member. Raises `BadText`, `BadEmail`, `BadRights`."""
        member = cls(
            id=user_id,
            tenant_id=tenant_id,
            name=line(name, field="name", max_length=limits.MEMBER_NAME),
            email=normalize_email(email),
            role=role,
            team=optional_line(team, field="team", max_length=limits.TEAM),
            sees=sees,
            password_hash=password_hash,
            preset=preset,
            rights=checked_rights(role, preset, rights),
        )
        member._record(
            MemberAdded(tenant_id=tenant_id, occurred_at=at, user_id=user_id, role=role.value)
        )
        return member

    @property
    def is_owner(self) -> bool:
        return self.active and self.role is Role.OWNER

    @property
    def is_assignable(self) -> bool:
        """True if the member can be given, or be mentioned in, a conversation or a ticket."""
        return self.active and self.preset not in PRESETS_WITHOUT_CHATS

    @property
    def has_password(self) -> bool:
        return self.password_hash is not None

    @property
    def is_invited(self) -> bool:
        """True until an invited person has chosen a password."""
        return not self.has_password and self.seen_at is None

    def change(
        self,
        *,
        at: datetime,
        name: str | None = None,
        role: Role | None = None,
        team: str | None = None,
        sees: Visibility | None = None,
        available: bool | None = None,
        active: bool | None = None,
        preset: MemberPreset | None = None,
        sets_preset: bool = False,
        rights: Collection[Right] | None = None,
    ) -> None:
        """Update the given fields; ``None`` leaves one unchanged, except with ``sets_preset``.

        A new preset brings its default rights, and a role other than agent drops the preset.

        Raises `BadText`, `BadRights`.
        """
        if preset is None and not sets_preset and role in (None, Role.AGENT):
            preset = self.preset
        if rights is None and preset is self.preset:
            rights = self.rights
        wanted = {
            "name": None
            if name is None
            else line(name, field="name", max_length=limits.MEMBER_NAME),
            "role": role,
            "team": None
            if team is None
            else optional_line(team, field="team", max_length=limits.TEAM),
            "sees": sees,
            "available": available,
            "active": active,
        }
        given = {key: value for key, value in wanted.items() if value is not None}
        rights = checked_rights(role or self.role, preset, rights)
        if fields := self._assign(**given, preset=preset, rights=rights):
            self._record(
                MemberChanged(
                    tenant_id=self.tenant_id, occurred_at=at, user_id=self.id, fields=fields
                )
            )

    def set_password(self, password_hash: str, *, at: datetime) -> None:
        """Replace the member's password for this shop."""
        self.password_hash = password_hash
        self._record(
            MemberChanged(
                tenant_id=self.tenant_id, occurred_at=at, user_id=self.id, fields=("password",)
            )
        )


def checked_rights(
    role: Role, preset: MemberPreset | None, rights: Collection[Right] | None
) -> tuple[Right, ...]:
    """Return a member's own rights; ``None`` asks for the preset's. Raises `BadRights`."""
    if rights is None:
        rights = preset.default_rights if preset else ()
    if preset and role is not Role.AGENT:
        raise BadRights("Owners and admins have no preset.", field="preset")
    if rights and not preset:
        raise BadRights("Only a member with a preset has rights of their own.", field="rights")
    if Right.MANAGE_ORDERS not in rights and {Right.REFUND, Right.DISCOUNT} & set(rights):
        raise BadRights("Refunds and discounts need the right to manage orders.", field="rights")
    return tuple(each for each in Right if each in rights)


def normalize_email(text: str) -> str:
    """Validate a new member's e-mail address and return it as it is stored. Raises `BadEmail`."""
    address = email_key(text)
    if not is_mailable(address):
        raise BadEmail
    return address


def email_key(text: str) -> str:
    """Trim and lower-case an address to find its account, which may predate today's rules.

    Raises `BadEmail`.
    """
    address = text.strip().lower()
    if len(address) > limits.EMAIL or "@" not in address or re.search("[\0\ud800-\udfff]", address):
        raise BadEmail
    return address


def is_mailable(address: str) -> bool:
    """Check that mail to this address goes to exactly this mailbox."""
    return _EMAIL.fullmatch(address) is not None
