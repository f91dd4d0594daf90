"""A person who works in a shop."""

import re
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.domain.events.member_events import MemberAdded, MemberChanged
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.role import Role, Visibility
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId

ONLINE_WINDOW: Final = timedelta(minutes=3)
"""Whoever asked for something within this time is there."""

_EMAIL = re.compile(r"[^\s@<>\"]{1,64}@[^\s@<>\"]+\.[^\s@<>\"]+")


class MemberNotFound(NotFound):
    """Nobody in this shop has this id."""

    code = "member_not_found"
    message = "Nobody in this shop has this id."


class AlreadyMember(Conflict):
    """This person works here already."""

    code = "already_member"
    message = "This person works here already."


class LastOwner(Conflict):
    """A shop needs an owner: make somebody else one first."""

    code = "last_owner"
    message = "A shop needs an owner: make somebody else one first."


class BadEmail(Invalid):
    """This is no e-mail address."""

    code = "bad_email"
    message = "This is no e-mail address."


@dataclass(eq=False, kw_only=True)
class Member(Aggregate):
    """What one user is in one shop; the same person may work in several."""

    id: UserId
    tenant_id: TenantId
    name: str
    email: str
    role: Role = Role.AGENT
    team: str = ""
    sees: Visibility = Visibility.ALL
    """Which conversations an agent sees; owners and admins see all."""
    available: bool = True
    """Whether new conversations may be given to them while they are online."""
    active: bool = True
    """Who is not has no access, but what they did keeps their name."""
    password_hash: str | None = field(default=None, repr=False)
    """Opens this shop only. Without one the member cannot sign in."""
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
    ) -> "Member":
        """Raises `BadText`, `BadEmail`."""
        member = cls(
            id=user_id,
            tenant_id=tenant_id,
            name=line(name, field="name", longest=80),
            email=normalize_email(email),
            role=role,
            team=optional_line(team, field="team", longest=80),
            sees=sees,
            password_hash=password_hash,
        )
        member._record(
            MemberAdded(tenant_id=tenant_id, occurred_at=at, user_id=user_id, role=role.value)
        )
        return member

    @property
    def is_owner(self) -> bool:
        return self.active and self.role is Role.OWNER

    @property
    def has_password(self) -> bool:
        return self.password_hash is not None

    def is_online(self, at: datetime) -> bool:
        return self.active and self.seen_at is not None and at - self.seen_at < ONLINE_WINDOW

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
    ) -> None:
        """Change what is given; ``None`` leaves a field as it is. Raises `BadText`."""
        wanted = {
            "name": None if name is None else line(name, field="name", longest=80),
            "role": role,
            "team": None if team is None else optional_line(team, field="team", longest=80),
            "sees": sees,
            "available": available,
            "active": active,
        }
        changes = {
            key: value
            for key, value in wanted.items()
            if value is not None and value != getattr(self, key)
        }
        for key, value in changes.items():
            setattr(self, key, value)
        if changes:
            self._record(
                MemberChanged(
                    tenant_id=self.tenant_id,
                    occurred_at=at,
                    user_id=self.id,
                    fields=tuple(changes),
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


def normalize_email(text: str) -> str:
    """An address as it is compared: trimmed, in lower case. Raises `BadEmail`."""
    address = text.strip().lower()
    if len(address) > 254 or not _EMAIL.fullmatch(address):
        raise BadEmail
    return address
