"""The read model of the activity list."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from uuid import UUID

from commerce_agent.domain.entities.activity.step import StoredStep, Tap


class SubjectType(StrEnum):
    ORDER = "order"
    CUSTOMER = "customer"
    SUPPLIER = "supplier"
    PRODUCT = "product"
    ACCOUNT = "account"


@dataclass(frozen=True, slots=True)
class Subject:
    """A record that an activity concerns, with its present name."""

    type: SubjectType
    id: UUID
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ActivityRow:
    tap: Tap
    steps: Sequence[StoredStep]
    undid: Sequence[StoredStep]
    """The steps of other activities that it took back."""
    subjects: Sequence[Subject]

    @property
    def is_standing(self) -> bool:
        """True while it has a step that is not undone."""
        return any(step.undone is None for step in self.steps)


@dataclass(frozen=True, slots=True, kw_only=True)
class ActivityFilter:
    since: datetime | None = None
    until: datetime | None = None
    subject_id: UUID | None = None
    customer_id: UUID | None = None
    """Only what concerns this customer, or one of their orders or chats."""
    only_undos: bool = False
    only_batches: bool = False
