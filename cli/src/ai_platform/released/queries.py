"""The interfaces of queries that controllers now take as their SQL classes."""

import builtins
from collections.abc import Collection, Mapping, Sequence, Set
from typing import Protocol
from uuid import UUID

from commerce_agent.application.ports.payments.stores import Reconciliation
from commerce_agent.application.queries.broadcast_queries import (
    BroadcastProgress,
    BroadcastReport,
    RecipientRow,
    RecipientStatus,
)
from commerce_agent.application.queries.conversation_queries import ConversationFilter, InboxView
from commerce_agent.application.queries.customer_queries import TimelineEntry, TimelineKind
from commerce_agent.application.queries.follow_up_queries import FollowUpFilter, FollowUpRow
from commerce_agent.application.queries.helpdesk_queries import AppliedLabelRow
from commerce_agent.application.queries.knowledge_queries import EntryRow, QuestionRow
from commerce_agent.application.queries.page import Page
from commerce_agent.application.queries.payment_checks import ProofOverview, UnpaidCounts
from commerce_agent.application.queries.ticket_queries import TicketFilter, TicketHistoryEntry
from commerce_agent.application.queries.voucher_queries import VoucherOverview
from commerce_agent.application.queries.webhook_delivery_queries import (
    DeliveryAttemptRow,
    DeliveryRow,
)
from commerce_agent.domain.entities.broadcast import Broadcast
from commerce_agent.domain.entities.knowledge import KnowledgeEntry
from commerce_agent.domain.entities.label import Label
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.proof import PaymentProof
from commerce_agent.domain.entities.quick_reply import QuickReply
from commerce_agent.domain.entities.ticket import Comment, Ticket
from commerce_agent.domain.entities.ticket_board import TicketBoard
from commerce_agent.domain.entities.ticket_template import TicketTemplate
from commerce_agent.domain.value_objects.ids import (
    BoardId,
    BroadcastId,
    CustomerId,
    FollowUpId,
    KnowledgeId,
    LabelId,
    MessageId,
    OrderId,
    PaymentId,
    QuickReplyId,
    TicketId,
    TicketTemplateId,
    UserId,
    VoucherId,
)
from commerce_agent.domain.value_objects.payments import PaymentStatus
from commerce_agent.domain.value_objects.tenants.role import Viewer
from shared.kernel.ids import ConversationId, TenantId


class BroadcastQueries(Protocol):
    async def get(self, tenant_id: TenantId, broadcast_id: BroadcastId) -> Broadcast: ...

    async def list(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[Broadcast]: ...

    async def progress(
        self, tenant_id: TenantId, broadcast_ids: Collection[BroadcastId]
    ) -> Mapping[BroadcastId, BroadcastProgress]: ...

    async def report(self, tenant_id: TenantId, broadcast_id: BroadcastId) -> BroadcastReport: ...

    async def recipients(
        self,
        tenant_id: TenantId,
        broadcast_id: BroadcastId,
        *,
        status: RecipientStatus | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[RecipientRow]: ...

    async def count_subscribers(self, tenant_id: TenantId) -> int: ...


class CustomerTimeline(Protocol):
    async def list(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        *,
        kinds: frozenset[TimelineKind],
        viewer: Viewer | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[TimelineEntry]: ...


class FollowUpQueries(Protocol):
    async def get(self, tenant_id: TenantId, follow_up_id: FollowUpId) -> FollowUpRow: ...

    async def list(
        self,
        tenant_id: TenantId,
        which: FollowUpFilter,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[FollowUpRow]: ...


class HelpdeskQueries(Protocol):
    async def label(self, tenant_id: TenantId, label_id: LabelId) -> Label: ...

    async def labels(self, tenant_id: TenantId) -> builtins.list[tuple[Label, int]]: ...

    async def labels_on(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> builtins.list[AppliedLabelRow]: ...

    async def quick_reply(self, tenant_id: TenantId, reply_id: QuickReplyId) -> QuickReply: ...

    async def quick_replies(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        category: str | None = None,
        team: str | None = None,
        search: str | None = None,
    ) -> Page[QuickReply]: ...


class InboxQueries(Protocol):
    async def needs_person(self, tenant_id: TenantId) -> int: ...

    async def model_failures(self, tenant_id: TenantId) -> int: ...

    async def counts(
        self, tenant_id: TenantId, which: ConversationFilter, member_id: UserId | None
    ) -> Mapping[InboxView, int]: ...

    async def unread_mentions(
        self, tenant_id: TenantId, member_id: UserId
    ) -> Set[ConversationId]: ...


class KnowledgeQueries(Protocol):
    async def entries(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[EntryRow]: ...

    async def entry(self, tenant_id: TenantId, entry_id: KnowledgeId) -> KnowledgeEntry: ...

    async def questions(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[QuestionRow]: ...

    async def count_questions(self, tenant_id: TenantId) -> int: ...


class PaymentCheckQueries(Protocol):
    async def queue(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[ProofOverview]: ...

    async def of_order(self, tenant_id: TenantId, order_id: OrderId) -> Sequence[ProofOverview]: ...

    async def get(self, tenant_id: TenantId, proof_id: MessageId) -> PaymentProof: ...

    async def counts(self, tenant_id: TenantId) -> UnpaidCounts: ...


class PaymentQueries(Protocol):
    async def get(self, tenant_id: TenantId, payment_id: PaymentId) -> Payment: ...

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        order_id: OrderId | None = None,
        status: PaymentStatus | None = None,
        reference: str | None = None,
        unapplied: bool = False,
    ) -> Page[Payment]: ...

    async def reconciliations(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[Reconciliation]: ...


class TicketQueries(Protocol):
    async def get(self, tenant_id: TenantId, ticket_id: TicketId) -> Ticket: ...

    async def list(
        self,
        tenant_id: TenantId,
        which: TicketFilter,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Ticket]: ...

    async def to_do(self, tenant_id: TenantId) -> int: ...

    async def on_board(
        self,
        tenant_id: TenantId,
        board_id: BoardId,
        *,
        column: str | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Ticket]: ...

    async def comments(
        self,
        tenant_id: TenantId,
        ticket_id: TicketId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Comment]: ...

    async def history(
        self,
        tenant_id: TenantId,
        ticket_id: TicketId,
        *,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[TicketHistoryEntry]: ...

    async def board(self, tenant_id: TenantId, board_id: BoardId) -> TicketBoard: ...

    async def boards(self, tenant_id: TenantId) -> builtins.list[TicketBoard]: ...

    async def template(
        self, tenant_id: TenantId, template_id: TicketTemplateId
    ) -> TicketTemplate: ...

    async def templates(self, tenant_id: TenantId) -> builtins.list[TicketTemplate]: ...


class VoucherQueries(Protocol):
    async def get(self, tenant_id: TenantId, voucher_id: VoucherId) -> VoucherOverview: ...

    async def list(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None, search: str = ""
    ) -> Page[VoucherOverview]: ...


class WebhookDeliveries(Protocol):
    async def list(
        self,
        tenant_id: TenantId,
        *,
        state: str | None = None,
        job_id: UUID | None = None,
        endpoint_id: UUID | None = None,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[DeliveryRow]: ...

    async def get(
        self, tenant_id: TenantId, delivery_id: UUID
    ) -> tuple[DeliveryRow, Sequence[DeliveryAttemptRow]]: ...

    async def replay(self, tenant_id: TenantId, delivery_id: UUID) -> DeliveryRow: ...
