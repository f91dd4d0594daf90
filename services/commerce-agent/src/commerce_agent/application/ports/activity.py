"""Port for the record of what staff and programs did, and of what was undone."""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.entities.activity.step import Step, StoredStep
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.ids import ConversationId


class ActivityLog(Protocol):
    """One tenant's activity. The steps of one request are one activity, whatever its transactions.

    Outside a request of a member or an API key, nothing is written.
    """

    @property
    def is_noting(self) -> bool:
        """False if `note` would write nothing, so that a caller can skip preparing a step."""
        ...

    @property
    def is_undoing(self) -> bool:
        """True after `begin_undo`."""
        ...

    async def note(self, step: Step) -> None:
        """Add a step to the request's activity. An undo takes the last one back first."""
        ...

    async def note_undone(self, step: Step) -> None:
        """Record that this request has taken back the step of this kind and first subject.

        It is for a reversal that does not start from the list. An unknown step is added.
        """
        ...

    async def begin_undo(self) -> None:
        """Wait for the shop's other undos, and `note` nothing more in this transaction."""
        ...

    async def mark_undone(self, steps: Collection[StoredStep]) -> None: ...

    async def renew(self, stored: StoredStep, step: Step) -> None:
        """Replace a step within its activity, because an undo has booked its record anew."""
        ...

    async def history(self, subject_id: UUID, kind: type[Step]) -> Sequence[StoredStep]:
        """Return what `standing` does, together with the steps that are undone."""
        ...

    async def steps_of(self, activity_id: UUID) -> Sequence[StoredStep]:
        """Return an activity's steps in their order, also those that are undone."""
        ...

    async def standing(self, subject_id: UUID, *kinds: type[Step]) -> Sequence[StoredStep]:
        """Return the steps that name a record and are not undone, oldest first.

        ``kinds`` limits them to these classes and their subclasses.
        """
        ...

    async def undone_now(self) -> Sequence[StoredStep]:
        """Return the steps that this request has taken back."""
        ...

    async def records_among(
        self, subject_ids: Collection[UUID]
    ) -> tuple[list[ConversationId], list[OrderId]]:
        """Return the chats and orders to lock for these records, each sorted.

        They include the orders that share a payment with them, and the chats of their cards.
        """
        ...

    async def has_notified_customer(
        self, order_ids: Collection[UUID], *, since: datetime | None = None
    ) -> bool:
        """Check whether a message about one of these orders has left."""
        ...
