"""The read model of the activity list."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Protocol
from uuid import UUID

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.activity.step import StoredStep, Tap, Undoer
from shared.kernel.ids import TenantId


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


class ActivityQueries(Protocol):
    """Reads the activity that a caller may see."""

    async def list(
        self,
        tenant_id: TenantId,
        viewer: Undoer,
        wanted: ActivityFilter,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[ActivityRow]:
        """List the newest first. Raises `BadLimit`, `BadCursor`."""
        ...

    async def get(self, tenant_id: TenantId, viewer: Undoer, activity_id: UUID) -> ActivityRow:
        """Raises `ActivityNotFound`."""
        ...

    async def has_steps(self, tenant_id: TenantId, activity_id: UUID) -> bool:
        """Check whether a request has committed anything that can be undone."""
        ...

    async def standing_parts(self, tenant_id: TenantId, batch_id: UUID) -> Sequence[UUID]:
        """Return a batch's activities that have a step which is not undone, the newest first."""
        ...
