"""Domain events of staff members."""

from dataclasses import dataclass
from typing import ClassVar

from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.events import DomainEvent


@dataclass(frozen=True, kw_only=True, slots=True)
class MemberEvent(DomainEvent):
    user_id: UserId


@dataclass(frozen=True, kw_only=True, slots=True)
class MemberAdded(MemberEvent):
    name: ClassVar[str] = "member.added"

    role: str


@dataclass(frozen=True, kw_only=True, slots=True)
class MemberChanged(MemberEvent):
    """A member was updated; ``fields`` names the changes."""

    name: ClassVar[str] = "member.changed"

    fields: tuple[str, ...]
