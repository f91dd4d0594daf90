"""Labels and their assignment to conversations."""

import re
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from commerce_agent.domain.value_objects.ids import LabelId
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import ConversationId, TenantId, new_id

_COLOR = re.compile(r"#[0-9a-f]{6}")


class LabelNotFound(NotFound):
    code = "label_not_found"
    message = "There is no such label."


class LabelNameTaken(Conflict):
    code = "label_name_taken"
    message = "Another label of this shop has this name."


class LabelInactive(Conflict):
    code = "label_inactive"
    message = "This label is inactive."


class BadColor(Invalid):
    code = "bad_color"
    message = "A color must be a hex code such as #e74c3c."


class BadConfidence(Invalid):
    code = "bad_confidence"
    message = (
        "Confidence must be between 0 and 1, and is allowed only for labels applied by the AI."
    )


class Label(Aggregate):
    """A shop-defined tag for conversations."""

    id: LabelId
    tenant_id: TenantId
    name: str
    color: str
    description: str = ""
    """Guidance for staff and the AI on when to use the label."""
    active: bool = True
    """An inactive label stays on its conversations but cannot be applied again."""
    version: int = 1

    @classmethod
    def create(cls, tenant_id: TenantId, name: str, color: str, description: str = "") -> Label:
        """Create a label. Raises `BadText`, `BadColor`."""
        return cls(
            id=LabelId(new_id()),
            tenant_id=tenant_id,
            name=line(name, field="name", max_length=limits.LABEL_NAME),
            color=_color(color),
            description=optional_line(
                description, field="description", max_length=limits.LABEL_TEXT
            ),
        )

    def change(
        self,
        *,
        name: str | None = None,
        color: str | None = None,
        description: str | None = None,
        active: bool | None = None,
    ) -> None:
        """Update the given fields, skipping ``None``. Raises `BadText`, `BadColor`."""
        if name is not None:
            name = line(name, field="name", max_length=limits.LABEL_NAME)
        if color is not None:
            color = _color(color)
        if description is not None:
            description = optional_line(
                description, field="description", max_length=limits.LABEL_TEXT
            )

        self.name = self.name if name is None else name
        self.color = self.color if color is None else color
        self.description = self.description if description is None else description
        self.active = self.active if active is None else active


class AppliedBy(StrEnum):
    """The kind of actor that applied a label."""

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
    """The AI's confidence, from 0 to 1."""
    applied_at: datetime | None = None
    """``None`` until it is stored."""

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
    ) -> ConversationLabel:
        """Create a label assignment. ``actor`` names the specific person or rule.

        Raises:
            BadConfidence, BadText: the confidence or the reason is invalid.
            ValueError: ``applied_by`` is not ``ai``, ``person`` or ``rule``.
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
            reason=optional_line(reason, field="reason", max_length=limits.LABEL_TEXT),
            confidence=confidence,
        )


def _color(text: str) -> str:
    color = text.strip().lower()
    if not _COLOR.fullmatch(color):
        raise BadColor
    return color
