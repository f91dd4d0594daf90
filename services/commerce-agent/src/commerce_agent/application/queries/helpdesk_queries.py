"""Read models of labels and quick replies for the console and the REST API."""

from dataclasses import dataclass
from datetime import datetime

from commerce_agent.domain.entities.label import AppliedBy
from commerce_agent.domain.value_objects.ids import LabelId


@dataclass(frozen=True, slots=True, kw_only=True)
class AppliedLabelRow:
    """A label applied to a conversation."""

    label_id: LabelId
    name: str
    color: str
    applied_by: AppliedBy
    actor: str
    reason: str
    confidence: float | None
    applied_at: datetime
