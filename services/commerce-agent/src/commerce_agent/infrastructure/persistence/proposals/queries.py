"""SQL read queries for proposals."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from sqlalchemy import RowMapping, exists, false, func, select, text, union_all

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.proposals.content import (
    ProposalKind,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalStatus
from commerce_agent.domain.services.inbound.auto_replies import GUESS_PERIOD
from commerce_agent.domain.services.text.message_text import transcript_of
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.infrastructure.persistence.base.queries import ViewerQueries
from commerce_agent.infrastructure.persistence.conversations.messages import IS_GUESSED_REPLY
from commerce_agent.infrastructure.persistence.model_health.store import SqlModelHealthStore
from commerce_agent.infrastructure.persistence.proposals.file_readings import select_unread
from commerce_agent.infrastructure.persistence.proposals.line_files import own_post
from commerce_agent.infrastructure.persistence.proposals.reading_facts import select_both_written
from commerce_agent.infrastructure.persistence.proposals.repository import to_proposal
from commerce_agent.infrastructure.persistence.proposals.tables import (
    ASKS,
    DECISIONS,
    IS_OPEN,
    IS_WORK,
    proposals,
)
from commerce_agent.infrastructure.persistence.tables import conversations, customers, messages
from shared.kernel.ids import ChannelId, ConversationId, TenantId
from shared.persistence.mapping import from_row
from shared.persistence.tables import channels, model_health, sends, tenants
from shared.persistence.unit_of_work import Transaction

RECORD_PERIOD: Final = timedelta(days=30)
_OVERDUE_AFTER: Final = timedelta(minutes=5)
_MAX_UNREAD: Final = 200
_MAX_OVERDUE: Final = 10
_MAX_GREETED: Final = 20


@dataclass(frozen=True, slots=True, kw_only=True)
class QuotedMessage:
    id: UUID
    is_from_customer: bool
    text: str
    """Empty for a file without a caption."""
    at: datetime
    conversation_id: ConversationId
    is_spoken: bool
    post: str | None
    """The text of the shop's Status or group post that it quotes."""
    has_picture: bool
    has_audio: bool
    is_image_quoted: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class UnreadFile:
    """A file, or a message of an unknown kind, that a reading did not get."""

    message_id: UUID
    conversation_id: ConversationId
    customer: str | None
    content_type: str
    is_from_customer: bool
    reason: str
    created_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class GreetedChat:
    """A chat that is not read, because the shop's only reply may be its phone's greeting."""

    conversation_id: ConversationId
    channel_id: ChannelId
    customer: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class ReadingState:
    """The number of chats still to be read, and the stored facts that stop readings."""

    unread_chats: int
    is_reading: bool
    """True within a few minutes of the time at which a chat's reading is due."""
    has_mode: bool
    is_off: bool
    is_paused: bool
    is_over_budget: bool
    is_model_failing: bool
    awaits_private_contacts: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposalRecord:
    """Counts of staff's decisions on proposed orders and payments."""

    accepted: int = 0
    edited: int = 0
    dismissed: int = 0

    @property
    def decided(self) -> int:
        return self.accepted + self.edited + self.dismissed


@dataclass(frozen=True, slots=True, kw_only=True)
class UnrecordedSales:
    """The places where a sale may be that is no order yet."""

    proposed_orders: int
    unread_chats: int


class SqlProposalQueries(ViewerQueries):
    """Reads the proposals of the chats that the viewer may see."""

    async def list(
        self,
        tenant_id: TenantId,
        *,
        status: ProposalStatus = ProposalStatus.OPEN,
        conversation_id: ConversationId | None = None,
        kinds: Sequence[ProposalKind] = (),
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Proposal]:
        """List proposals, oldest first."""
        query = select(proposals).filter_by(tenant_id=tenant_id, status=status.value)
        if conversation_id is not None:
            query = query.filter_by(conversation_id=conversation_id)
        if kinds:
            query = query.where(proposals.c.kind.in_(kinds))
        query = query.where(self._visibility.allows(proposals))
        page = await self._select_page(tenant_id, query, limit, cursor, id=proposals.c.id)
        return page.map(to_proposal)

    async def chats_with_work(
        self, tenant_id: TenantId, *, limit: int, cursor: str | None = None
    ) -> Page[ConversationId]:
        """List the chats with something to record. A decision moves none of them."""
        chat = proposals.c.conversation_id
        query = select(chat).filter_by(tenant_id=tenant_id).distinct()
        query = query.where(text(IS_WORK), self._visibility.allows(proposals))
        page = await self._select_page(tenant_id, query, limit, cursor, id=chat)
        return page.map(lambda row: ConversationId(row[chat]))

    async def quotes(
        self, tenant_id: TenantId, shown: Sequence[Proposal]
    ) -> Mapping[UUID, QuotedMessage]:
        """Read the messages that proposals quote, without those that were deleted."""
        ids = [each for proposal in shown for each in proposal.quoted_ids + proposal.source_ids]
        return await self.messages(tenant_id, ids)

    async def messages(
        self, tenant_id: TenantId, ids: Collection[UUID]
    ) -> Mapping[UUID, QuotedMessage]:
        if not ids:
            return {}
        stored = select(
            messages.c.id,
            (messages.c.direction == "in").label("is_from_customer"),
            messages.c.conversation_id,
            messages.c.body,
            messages.c.content,
            messages.c.sent_at.label("at"),
        ).where(
            messages.c.tenant_id == tenant_id,
            messages.c.id.in_(ids),
            messages.c.revoked_at.is_(None),
            self._visibility.allows(messages),
        )
        content = func.jsonb_strip_nulls(func.jsonb_build_object("file", sends.c.media))
        sent = select(
            sends.c.id, false(), sends.c.conversation_id, sends.c.body, content, sends.c.created_at
        ).where(sends.c.tenant_id == tenant_id, sends.c.id.in_(ids), self._visibility.allows(sends))
        rows = (await self._execute(tenant_id, union_all(stored, sent))).mappings()
        return {row["id"]: _quoted_message(row) for row in rows}

    async def unread_files(
        self, tenant_id: TenantId, *, cards_of: Collection[ConversationId] | None = None
    ) -> Sequence[UnreadFile]:
        """List the unread files for the cards of some chats, or else of the chats without cards."""
        query = select_unread(tenant_id, on_cards=cards_of is not None)
        query = query.where(self._visibility.allows(conversations))
        if cards_of is None:
            query = query.limit(_MAX_UNREAD)
        else:
            query = query.where(conversations.c.id.in_(cards_of))
        rows = (await self._execute(tenant_id, query)).mappings()
        return [from_row(UnreadFile, row) for row in rows]

    async def reading_state(self, tenant_id: TenantId) -> ReadingState:
        unread = select(func.count()).where(
            conversations.c.tenant_id == tenant_id,
            conversations.c.reading_due_at.is_not(None),
            self._visibility.allows(conversations),
        )
        now = func.platform_now()
        is_near = conversations.c.reading_due_at.between(now - _OVERDUE_AFTER, now + _OVERDUE_AFTER)
        has_number = exists().where(channels.c.tenant_id == tenant_id, channels.c.active)
        is_failing = exists().where(model_health.c.tenant_id == tenant_id, model_health.c.is_outage)
        query = select(
            unread.scalar_subquery().label("unread_chats"),
            (unread.where(is_near).scalar_subquery() > 0).label("is_reading"),
            has_number.where(channels.c.ai_mode.is_not(None)).label("has_mode"),
            tenants.c.proposals_off.label("is_off"),
            tenants.c.ai_paused_at.is_not(None).label("is_paused"),
            is_failing.label("is_model_failing"),
            has_number.where(channels.c.awaits_private_contacts).label("awaits_private_contacts"),
        ).where(tenants.c.id == tenant_id)
        async with Transaction(self._database, tenant_id) as tx:
            row = (await tx.connection.execute(query)).mappings().one()
            is_over_budget = await SqlModelHealthStore(tx.connection, tenant_id).is_over_budget()
        return from_row(ReadingState, row, is_over_budget=is_over_budget)

    async def count_unrecorded(self, tenant_id: TenantId) -> UnrecordedSales:
        real_numbers = select(channels.c.id).filter_by(tenant_id=tenant_id, is_test=False)
        chats = select(func.count()).select_from(conversations).filter_by(tenant_id=tenant_id)
        chats = chats.where(
            conversations.c.channel_id.in_(real_numbers), self._visibility.allows(conversations)
        )
        open_orders = select(proposals.c.conversation_id).filter_by(tenant_id=tenant_id)
        proposed = open_orders.where(IS_OPEN, proposals.c.kind == ProposalKind.ORDER).subquery()
        cards = chats.join(proposed, proposed.c.conversation_id == conversations.c.id)
        unread = chats.where(conversations.c.reading_due_at.is_not(None))
        query = select(cards.scalar_subquery(), unread.scalar_subquery())
        proposed_orders, unread_chats = (await self._execute(tenant_id, query)).one()
        return UnrecordedSales(proposed_orders=proposed_orders, unread_chats=unread_chats)

    async def overdue_chats(self, tenant_id: TenantId) -> Mapping[ConversationId, str | None]:
        """Name the customers of the latest chats whose reading has failed or is held up."""
        is_held_up = conversations.c.reading_due_at < func.platform_now() - _OVERDUE_AFTER
        query = (
            select(conversations.c.id, func.coalesce(customers.c.name, customers.c.phone))
            .join_from(conversations, customers)
            .where(conversations.c.tenant_id == tenant_id, self._visibility.allows(conversations))
            .where(conversations.c.reading_due_at.is_not(None))
            .where(is_held_up | (conversations.c.failed_readings > 0))
            .order_by(conversations.c.reading_due_at.desc())
            .limit(_MAX_OVERDUE)
        )
        return dict((await self._execute(tenant_id, query)).all())

    async def greeted_chats(self, tenant_id: TenantId) -> Sequence[GreetedChat]:
        """List the latest such chats of the numbers whose automatic texts are not confirmed."""
        chat = conversations.c
        unconfirmed = select(channels.c.id).filter_by(tenant_id=tenant_id, greeting_text=None)
        has_guess = exists().where(
            messages.c.tenant_id == tenant_id,
            messages.c.conversation_id == chat.id,
            IS_GUESSED_REPLY,
        )
        has_card = exists().where(
            proposals.c.tenant_id == tenant_id,
            proposals.c.conversation_id == chat.id,
            proposals.c.kind != ProposalKind.REPLY,
            proposals.c.created_at >= chat.last_message_at,
        )
        name = func.coalesce(customers.c.name, customers.c.phone)
        query = (
            select(chat.id.label("conversation_id"), chat.channel_id, name.label("customer"))
            .join_from(conversations, customers)
            .where(chat.tenant_id == tenant_id, self._visibility.allows(conversations))
            .where(chat.channel_id.in_(unconfirmed), chat.is_assisted)
            .where(chat.last_message_at > func.platform_now() - GUESS_PERIOD)
            .where(chat.reading_due_at.is_(None), chat.personal_since.is_(None))
            .where(customers.c.ai_mode.is_distinct_from(AiMode.PRIVATE), ~customers.c.blocked)
            .where(chat.staff_wrote_at.is_(None), has_guess, ~has_card)
            .where(select_both_written(tenant_id, chat.id).scalar_subquery().is_not(True))
            .order_by(chat.last_message_at.desc())
            .limit(_MAX_GREETED)
        )
        rows = (await self._execute(tenant_id, query)).mappings()
        return [from_row(GreetedChat, row) for row in rows]

    async def record(self, tenant_id: TenantId) -> ProposalRecord:
        """Count staff's decisions of the last `RECORD_PERIOD`, except on samples and questions."""
        query = (
            select(proposals.c.status, func.count())
            .where(proposals.c.tenant_id == tenant_id, proposals.c.status.in_(DECISIONS))
            .where(proposals.c.kind != ProposalKind.REPLY)
            .where(~proposals.c.content.contains({"is_sample": True}))
            .where(~ASKS)
            .where(proposals.c.decided_at > func.platform_now() - RECORD_PERIOD)
            .group_by(proposals.c.status)
        )
        return ProposalRecord(**dict((await self._execute(tenant_id, query)).all()))


def _quoted_message(row: RowMapping) -> QuotedMessage:
    content = row["content"]
    transcript = transcript_of(content)
    file = content.get("file", {})
    return from_row(
        QuotedMessage,
        row,
        text=transcript or row["body"] or "",
        is_spoken=bool(transcript),
        post=own_post(content, is_from_customer=row["is_from_customer"]),
        has_picture="path" in file and file.get("type") == "image",
        has_audio="path" in file and (bool(transcript) or file.get("type") == "voice"),
        is_image_quoted="quoted" in content and "media" not in content,
    )
