"""The activity of staff and programs: one request each, with the steps that an undo takes back."""

from collections.abc import Iterator
from dataclasses import dataclass, fields
from datetime import datetime, timedelta
from typing import ClassVar, Final
from uuid import UUID

from shared.kernel.errors import Conflict, Forbidden, NotFound
from shared.kernel.money import Money
from shared.kernel.record import Frozen

OWN_UNDO_WINDOW: Final = timedelta(minutes=10)
"""How long a caller who does not manage the books can undo their own activity."""


class ActivityNotFound(NotFound):
    code = "activity_not_found"
    message = "There is no such activity."


class CannotUndo(Conflict):
    code = "cannot_undo"
    message = "This cannot be undone."


class UndoNotAllowed(Forbidden):
    code = "undo_not_allowed"
    message = "You can undo only your own steps, for ten minutes. Ask an owner or an admin."


class LaterStep(Conflict):
    """``data['subject_id']`` is the record in the way, and ``data['activity_id']`` its activity."""

    code = "later_step"
    message = "A later step is in the way. Undo that one first."


class Step(Frozen):
    """One effect of an activity, with all that its undo needs to know.

    A step is stored as JSON, so keep its ``kind`` and its fields' names, and give a new field a
    default. It holds ids and figures only, because erasing a customer does not touch it.
    """

    KINDS: ClassVar[dict[str, type[Step]]] = {}

    kind: ClassVar[str]

    amount: Money | None = None
    """The sum that the list shows."""

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        if "kind" in vars(cls):
            Step.KINDS[cls.kind] = cls

    @property
    def subject_ids(self) -> list[UUID]:
        """Every id among its fields, in their order. The first is the record that it is about."""
        return list(dict.fromkeys(self._ids()))

    def _ids(self) -> Iterator[UUID]:
        for field in fields(self):
            value = getattr(self, field.name)
            parts = value if isinstance(value, tuple | dict) else (value,)
            yield from (part for part in parts if isinstance(part, UUID))


@dataclass(frozen=True, slots=True, kw_only=True)
class Tap:
    """Who made a request, and when."""

    id: UUID
    actor: str
    actor_id: UUID | None
    """The member or API key."""
    created_at: datetime
    batch_id: UUID | None = None
    """The request, if it made several activities."""


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredStep:
    id: UUID
    step: Step
    done: Tap | None
    """``None`` for the step of the platform or of an earlier release, which only its undo lists."""
    undone: Tap | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Undoer:
    """The caller who looks at the activity, or undoes some."""

    id: UUID
    name: str
    manages_books: bool
    """True for an owner or admin, who sees and undoes everyone's."""

    def may_see(self, tap: Tap) -> bool:
        return self.manages_books or tap.actor_id == self.id

    def may_undo(self, tap: Tap | None, *, at: datetime) -> bool:
        """Check the rule that keeps a cashier from voiding a sale and keeping its cash."""
        is_recent = tap is not None and at - tap.created_at <= OWN_UNDO_WINDOW
        return self.manages_books or (tap is not None and is_recent and self.may_see(tap))
