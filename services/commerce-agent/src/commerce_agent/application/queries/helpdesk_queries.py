"""Read models of labels and quick replies for the console and the REST API."""

import builtins
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.label import AppliedBy, Label
from commerce_agent.domain.entities.quick_reply import QuickReply
from commerce_agent.domain.value_objects.ids import LabelId, QuickReplyId
from shared.kernel.ids import ConversationId, TenantId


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


class HelpdeskQueries(Protocol):
    """Read-only queries on a tenant's labels and quick replies."""

    async def label(self, tenant_id: TenantId, label_id: LabelId) -> Label:
        """Raises `LabelNotFound`."""
        ...

    async def labels(self, tenant_id: TenantId) -> builtins.list[tuple[Label, int]]:
        """List all labels by name, each with the number of conversations that have it."""
        ...

    async def labels_on(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> builtins.list[AppliedLabelRow]:
        """List a conversation's labels by name. Raises `ConversationNotFound`."""
        ...

    async def quick_reply(self, tenant_id: TenantId, reply_id: QuickReplyId) -> QuickReply:
        """Raises `QuickReplyNotFound`."""
        ...

    async def quick_replies(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        category: str | None = None,
        team: str | None = None,
        search: str | None = None,
    ) -> Page[QuickReply]:
        """List quick replies by shortcut. A ``team`` filter includes those without a team.

        Raises `BadCursor`, `BadLimit`.
        """
        ...
