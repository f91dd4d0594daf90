"""Requests of staff and programs to read chats before they are due."""

import asyncio
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.services.conversations.assisted_chats import awaits_other_side
from commerce_agent.application.services.conversations.readings import QUIET_TIME
from commerce_agent.application.tasks import reading_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.proposals.content import ProposedReply
from commerce_agent.domain.services.ai_modes import chat_mode, privacy_allows_reading
from commerce_agent.domain.value_objects.ids import ProposalId
from shared.kernel.errors import Conflict
from shared.kernel.ids import ConversationId, TenantId

_POLL_SECONDS: Final = 0.5


class NoReplyProposed(Conflict):
    code = "no_reply_proposed"
    message = "The AI found no reply that your products and texts back. Write this one yourself."


@dataclass(frozen=True, slots=True)
class ReadingRequests:
    uow: UnitOfWorkFactory

    async def read_now(
        self, tenant_id: TenantId, conversation_id: ConversationId | None = None
    ) -> None:
        """Have one chat or all read, if they have new messages. A named one may be one-sided."""
        async with self.uow(tenant_id) as uow:
            chat_ids = [conversation_id] if conversation_id else await uow.proposals.chats_to_read()
            queued = await uow.reading_facts.queued_readings()
        for chat_id in chat_ids:
            if queued.get(chat_id):  # staff wait for its reply
                continue
            async with self.uow(tenant_id) as uow:
                if conversation := await uow.conversations.find(chat_id):
                    await _start_reading(uow, conversation, is_named=conversation_id is not None)
                    await uow.commit()

    async def read_when_quiet(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId | None = None,
        *,
        drafts_reply: bool = True,
    ) -> None:
        """End the wait for the evening in one chat or all, because their proposals are viewed."""
        async with self.uow(tenant_id) as uow:
            now = await uow.now()
            waiting = await uow.proposals.chats_to_read(due_after=now + QUIET_TIME)
        for waiting_id in waiting:
            if conversation_id not in (None, waiting_id):
                continue
            async with self.uow(tenant_id) as uow:
                conversation = await uow.conversations.find(waiting_id)
                if conversation is None or conversation.reading_due_at is None:
                    continue
                due_at = max(now, min(conversation.last_message_at or now, now) + QUIET_TIME)
                conversation.await_reading(at=due_at)
                await uow.tx.enqueue(
                    reading_task(waiting_id, due_at, drafts_reply=drafts_reply, is_requested=True)
                )
                await uow.commit()

    async def renew(self, tenant_id: TenantId, proposal_id: ProposalId) -> None:
        """Apply `read_when_quiet` to a proposal's chat. Raises `ProposalNotFound`."""
        async with self.uow(tenant_id) as uow:
            conversation_id = await uow.proposals.conversation_of(proposal_id)
        await self.read_when_quiet(tenant_id, conversation_id)

    async def reply(self, tenant_id: TenantId, conversation_id: ConversationId) -> str | None:
        """Return the proposed reply, or ``None`` if the chat gets no proposals.

        If there is none yet, it waits for a reading. The caller sets the timeout.

        Raises `ConversationNotFound`, `NoReplyProposed`.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(conversation_id)
            if not await _gets_proposals(uow, conversation):
                return None
            if text := await _current_reply(uow, conversation):
                return text
            conversation.ask_for_reading(at=await uow.now())
            await uow.tx.enqueue(reading_task(conversation_id, must_reply=True))
            await uow.commit()

        while conversation.reading_due_at is not None:
            await asyncio.sleep(_POLL_SECONDS)
            async with self.uow(tenant_id) as uow:
                conversation = await uow.conversations.get(conversation_id)
                text = await _current_reply(uow, conversation)
        if not text:
            raise NoReplyProposed
        return text


async def _start_reading(uow: UnitOfWork, conversation: Conversation, *, is_named: bool) -> None:
    now = await uow.now()
    due_at = conversation.reading_due_at
    if is_named and await awaits_other_side(uow, conversation):
        conversation.ask_for_reading(at=now)
    elif due_at is None:
        return
    elif not now - QUIET_TIME < due_at <= now:  # a new time would discard a running reading
        conversation.keep_backlog(now=now)
        conversation.await_reading(at=now)
    await uow.tx.enqueue(reading_task(conversation.id, is_requested=True))


async def _gets_proposals(uow: UnitOfWork, conversation: Conversation) -> bool:
    tenant = await uow.tenants.get(conversation.tenant_id)
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    if tenant.proposals_off or tenant.ai_paused_at:
        return False
    return chat_mode(channel, customer) is not None and privacy_allows_reading(channel, customer)


async def _current_reply(uow: UnitOfWork, conversation: Conversation) -> str:
    if conversation.reading_due_at is not None:
        return ""
    contents = (each.content for each in await uow.proposals.of_conversation(conversation.id))
    return next((each.text for each in contents if isinstance(each, ProposedReply)), "")
