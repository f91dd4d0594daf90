"""Repository interface for labels and their assignments."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.entities.label import ConversationLabel, Label
from commerce_agent.domain.value_objects.ids import LabelId
from shared.kernel.ids import ConversationId


@dataclass(frozen=True, slots=True)
class LabelAssignment:
    """A label and the conversation it was applied to or removed from."""

    conversation_id: ConversationId
    label_id: LabelId


class LabelRepository(Protocol):
    """The labels of the unit of work's tenant."""

    async def get(self, label_id: LabelId) -> Label:
        """Raises `LabelNotFound`."""
        ...

    async def usable(self) -> Sequence[Label]:
        """Return the active labels, sorted by name."""
        ...

    def add(self, label: Label) -> None:
        """Add a new label. Writing it may raise `LabelNameTaken`."""
        ...

    async def apply(
        self, labels: Collection[ConversationLabel], *, batch_id: UUID
    ) -> Sequence[LabelAssignment]:
        """Apply labels, skipping duplicates and missing conversations; return those applied."""
        ...

    async def take_off(
        self, conversation_id: ConversationId, label_id: LabelId, *, actor: str
    ) -> bool:
        """Remove a label but keep its history. Returns ``False`` if it was not applied."""
        ...

    async def undo(self, batch_id: UUID, *, actor: str) -> Sequence[LabelAssignment]:
        """Remove the labels that this batch applied and that are still in place."""
        ...
