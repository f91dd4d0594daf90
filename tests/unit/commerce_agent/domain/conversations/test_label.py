"""Labels, under the names that the guide gives them."""

from uuid import UUID

import pytest

from commerce_agent.domain.entities.label import (
    AppliedBy,
    BadColor,
    BadConfidence,
    ConversationLabel,
    Label,
)
from commerce_agent.domain.value_objects.text import BadText
from shared.kernel.ids import ConversationId, TenantId, new_id

TENANT = TenantId(new_id())


def test_a_label_is_made_as_the_guide_shows() -> None:
    label = Label.create(
        tenant_id=TENANT, name="Follow Up", color="#E74C3C", description="Needs follow-up"
    )
    standing = ConversationLabel.create(
        conversation_id=ConversationId(new_id()),
        label_id=label.id,
        tenant_id=TENANT,
        applied_by="ai",
    )
    assert (label.name, label.color, label.active) == ("Follow Up", "#e74c3c", True)
    assert (standing.applied_by, standing.actor) == (AppliedBy.AI, "ai")


@pytest.mark.parametrize("color", ["red", "#fff", "#12345g", "e74c3c", "#e74c3c;"])
def test_invalid_color_is_refused(color: str) -> None:
    label = Label.create(TENANT, "Retur", "#000000")
    with pytest.raises(BadColor):
        label.change(name="Lain", color=color)
    assert (label.name, label.color) == ("Retur", "#000000")


def test_a_label_needs_a_name() -> None:
    with pytest.raises(BadText):
        Label.create(TENANT, " ", "#000000")


@pytest.mark.parametrize(("by", "confidence"), [("person", 0.5), ("ai", 1.1), ("ai", -0.1)])
def test_confidence_is_for_the_ai_only_and_between_zero_and_one(by: str, confidence: float) -> None:
    ids = (ConversationId(UUID(int=1)), Label.create(TENANT, "X", "#000000").id, TENANT)
    with pytest.raises(BadConfidence):
        ConversationLabel.create(*ids, by, confidence=confidence)
