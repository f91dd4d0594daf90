"""Records the lost sale of a conversation that has gone quiet (``conversation.review``)."""

from dataclasses import dataclass
from datetime import datetime
from typing import Final
from uuid import UUID

from sqlalchemy import ColumnElement, and_, delete, func, insert, or_, select

from commerce_agent.application.ports.turns.shop_agent import HistoryMessage, ToolResultStep
from commerce_agent.application.services.conversations.assisted_chats import may_reach_model
from commerce_agent.application.services.reports.lost_sales import (
    CHAT_SPAN,
    QUIET_TIME,
    QuietChat,
    ReasonReader,
)
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.services.text.message_text import as_typed
from commerce_agent.domain.value_objects.order_status import EVER_PAID_STATUSES
from commerce_agent.infrastructure.persistence.orders.sale_kinds import COUNTS_AS_SALE
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.reports.tables import lost_sales
from commerce_agent.infrastructure.persistence.tables import turn_steps, turns
from commerce_agent.infrastructure.persistence.turns.journal_codec import from_json
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import ConversationId, new_id
from shared.kernel.tasks import Claim
from shared.persistence.database import Database

_MAX_MESSAGES: Final = 30


@dataclass(frozen=True, slots=True)
class LostSaleReview:
    database: Database
    ask: ReasonReader | None

    async def handle(self, claim: Claim) -> None:
        """Review one conversation. If it goes on meanwhile, the sweep finds it again later."""
        conversation_id = ConversationId(UUID(claim.key))
        async with SqlUnitOfWork(self.database, claim.tenant_id) as uow:
            before = await uow.conversations.find(conversation_id)
            last = before.last_message_at if before else None
            is_quiet = last is not None and await uow.now() - last >= QUIET_TIME
            chat = await _read(uow, before) if before and is_quiet else None
        loss = await chat.loss(self.ask) if chat else None
        async with SqlUnitOfWork(self.database, claim.tenant_id) as uow:
            conversation = await uow.conversations.find(conversation_id)
            if conversation and is_quiet and conversation.last_message_at == last:
                conversation.mark_reviewed()
                if chat and loss:
                    key = {"tenant_id": claim.tenant_id, "conversation_id": conversation_id}
                    row = {"id": new_id(), "at": chat.at, "basket": chat.basket or 0, **key}
                    execute = uow.tx.connection.execute
                    await execute(delete(lost_sales).where(_is_same_sale(conversation, chat.at)))
                    await execute(insert(lost_sales).values(row | loss._asdict()))
            await uow.commit_task(claim)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Leave the chat without a reason, so that the sweep does not find it again."""
        if conversation := await uow.conversations.find(ConversationId(UUID(claim.key))):
            conversation.mark_reviewed()


def _is_same_sale(conversation: Conversation, at: datetime) -> ColumnElement[bool]:
    return and_(
        lost_sales.c.tenant_id == conversation.tenant_id,
        lost_sales.c.conversation_id == conversation.id,
        lost_sales.c.at >= at - CHAT_SPAN,
    )


async def _read(uow: SqlUnitOfWork, conversation: Conversation) -> QuietChat | None:
    """Read the chat, unless it is a test, has a paid order, or has no new customer message."""
    channel = await uow.channels.get(conversation.channel_id)
    if channel.is_test or not await may_reach_model(uow, conversation):
        return None
    if conversation.is_assisted:  # it may be no sale, or one that is not recorded yet
        return None
    snapshot = await uow.turn_snapshots.read(conversation, known_stamp=None, history=_MAX_MESSAGES)
    messages = list(snapshot.history or ())
    for pending in snapshot.waiting:
        text = as_typed(pending.content_type, pending.body, pending.content)
        messages.append(HistoryMessage(by="customer", text=text, at=pending.sent_at))
    at = max((each.at for each in messages if each.by == "customer"), default=None)
    if at is None or (conversation.reviewed_at and at <= conversation.reviewed_at):
        return None
    tenant = snapshot.tenant
    since = at - CHAT_SPAN
    execute = uow.tx.connection.execute
    theirs = (
        select(orders.c.status, orders.c.subtotal, orders.c.confirmed_at)
        .filter_by(tenant_id=tenant.id, customer_id=conversation.customer_id, is_test=False)
        .where(COUNTS_AS_SALE)
        .where(func.coalesce(orders.c.confirmed_at, orders.c.updated_at) >= since)
        # An exchange, or an unfinished change of an order, is no new sale.
        .where(~orders.c.adjustments.has_key("exchange_of"))
        .where(or_(orders.c.replaces.is_(None), orders.c.confirmed_at.is_not(None)))
        .order_by(orders.c.confirmed_at.desc().nulls_last(), orders.c.created_at.desc())
    )
    baskets = (await execute(theirs)).all()
    if any(each.status in EVER_PAID_STATUSES for each in baskets):
        return None
    results = await execute(
        select(turn_steps.c.body)
        .join(turns)
        .where(turns.c.tenant_id == tenant.id, turns.c.conversation_id == conversation.id)
        .where(turns.c.started_at >= since, turns.c.journal_removed_at.is_(None))
        .where(turn_steps.c.kind == "tool")
        .order_by(turns.c.started_at, turn_steps.c.step, turn_steps.c.call)
    )
    steps = (from_json("tool", body) for body in results.scalars())
    return QuietChat(
        tenant=tenant,
        customer_id=conversation.customer_id,
        at=at,
        messages=[each for each in messages if each.at >= since and each.by != "platform"],
        steps=[each for each in steps if isinstance(each, ToolResultStep)],
        basket=baskets[0].subtotal if baskets else None,
        has_placed_order=any(each.confirmed_at for each in baskets),
        is_waiting=conversation.waiting_since is not None,
    )
