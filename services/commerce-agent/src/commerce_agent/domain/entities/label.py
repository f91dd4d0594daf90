"""Labels, and how they came to stand on a conversation."""

import re
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from commerce_agent.domain.value_objects.ids import LabelId
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import ConversationId, TenantId, new_id

_COLOR = re.compile(r"#[0-9a-f]{6}")


class LabelNotFound(NotFound):
    """There is no such label."""

    code = "label_not_found"
    message = "There is no such label."


class LabelNameTaken(Conflict):
    """Another label of this shop has this name."""

    code = "label_name_taken"
    message = "Another label of this shop has this name."


class LabelInactive(Conflict):
    """This label is not in use any more."""

    code = "label_inactive"
    message = "This label is not in use any more."


class BadColor(Invalid):
    """A color is written as ``#e74c3c``."""

    code = "bad_color"
    message = "A color is written as ``#e74c3c``."


class BadConfidence(Invalid):
    """A confidence lies between 0 and 1, and only the AI has one."""

    code = "bad_confidence"
    message = "A confidence lies between 0 and 1, and only the AI has one."


@dataclass(eq=False, kw_only=True)
class Label(Aggregate):
    """A shop's word for a kind of conversation."""

    id: LabelId
    tenant_id: TenantId
    name: str
    color: str
    description: str = ""
    """Tells people, and the AI, when to use it."""
    active: bool = True
    """One that is not stays where it stands, and is not applied any more."""
    version: int = 1

    @classmethod
    def create(cls, tenant_id: TenantId, name: str, color: str, description: str = "") -> "Label":
        """Raises `BadText`, `BadColor`."""
        return cls(
            id=LabelId(new_id()),
            tenant_id=tenant_id,
            name=line(name, field="name", longest=60),
            color=_color(color),
            description=optional_line(description, field="description", longest=300),
        )

    def change(
        self,
        *,
        name: str | None = None,
        color: str | None = None,
        description: str | None = None,
        active: bool | None = None,
    ) -> None:
        """``None`` leaves a field as it is. Raises `BadText`, `BadColor`."""
        self.name, self.color, self.description, self.active = (
            self.name if name is None else line(name, field="name", longest=60),
            self.color if color is None else _color(color),
            self.description
            if description is None
            else optional_line(description, field="description", longest=300),
            self.active if active is None else active,
        )


class AppliedBy(StrEnum):
    """Which kind of somebody put a label on."""

    AI = "ai"
    PERSON = "person"
    RULE = "rule"


@dataclass(frozen=True, slots=True, kw_only=True)
class ConversationLabel:
    """A label on a conversation, with who put it there and why."""

    conversation_id: ConversationId
    label_id: LabelId
    tenant_id: TenantId
    applied_by: AppliedBy
    actor: str
    reason: str = ""
    confidence: float | None = None
    """How sure the AI was, 0 to 1."""
    applied_at: datetime | None = None
    """``None``: it has not been kept yet."""

    @classmethod
    def create(
        cls,
        conversation_id: ConversationId,
        label_id: LabelId,
        tenant_id: TenantId,
        applied_by: str,
        *,
        actor: str | None = None,
        reason: str = "",
        confidence: float | None = None,
    ) -> "ConversationLabel":
        """``applied_by`` is ``ai``, ``person`` or ``rule``; ``actor`` names which one.

        Raises:
            BadConfidence, BadText: as they say.
            ValueError: ``applied_by`` is none of the three.
        """
        by = AppliedBy(applied_by)
        if confidence is not None and not (by is AppliedBy.AI and 0 <= confidence <= 1):
            raise BadConfidence
        return cls(
            conversation_id=conversation_id,
            label_id=label_id,
            tenant_id=tenant_id,
            applied_by=by,
            actor=actor or by.value,
            reason=optional_line(reason, field="reason", longest=300),
            confidence=confidence,
        )


def _color(text: str) -> str:
    color = text.strip().lower()
    if not _COLOR.fullmatch(color):
        raise BadColor
    return color
