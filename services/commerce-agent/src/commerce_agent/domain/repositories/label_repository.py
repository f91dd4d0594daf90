"""Where labels are kept, and where they stand."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.entities.label import ConversationLabel, Label
from commerce_agent.domain.value_objects.ids import LabelId
from shared.kernel.ids import ConversationId


@dataclass(frozen=True, slots=True)
class LabelAssignment:
    """A label and the conversation that it was put on or taken off."""

    conversation_id: ConversationId
    label_id: LabelId


class LabelRepository(Protocol):
    """The labels of the unit of work's tenant."""

    async def get(self, label_id: LabelId) -> Label:
        """Raises `LabelNotFound`."""
        ...

    async def usable(self) -> Sequence[Label]:
        """Those that are in use, by name."""
        ...

    def add(self, label: Label) -> None:
        """Keep a new label. `LabelNameTaken` rises when it is written."""
        ...

    async def apply(
        self, labels: Collection[ConversationLabel], *, batch_id: UUID
    ) -> Sequence[LabelAssignment]:
        """Put them on, where the conversation exists and has no such label yet; which were."""
        ...

    async def take_off(
        self, conversation_id: ConversationId, label_id: LabelId, *, actor: str
    ) -> bool:
        """``False``: it did not stand there. Who had put it on, and why, stays on record."""
        ...

    async def undo(self, batch_id: UUID, *, actor: str) -> Sequence[LabelAssignment]:
        """Take off what this batch put on and nobody has taken off since."""
        ...
