"""Commits a turn's reply or its silence, provided that the conversation has not changed."""

from datetime import datetime

from commerce_agent.application.agent_tools.order_results import BASKET_BLOCK
from commerce_agent.application.ports.conversations.message_store import (
    MessageResolution,
    ReplyRecord,
)
from commerce_agent.application.ports.conversations.send_store import MessagePart, SendKind
from commerce_agent.application.ports.turns.shop_agent import Draft, Silence
from commerce_agent.application.ports.turns.store import TurnOutcome
from commerce_agent.application.ports.turns.tool_names import CANCEL
from commerce_agent.application.services.conversations.hand_over import hand_over_to_staff
from commerce_agent.application.services.notifications.message_parts import text_parts, with_images
from commerce_agent.application.services.turns.bursts import has_unstored_messages
from commerce_agent.application.services.turns.context import TurnContext
from commerce_agent.application.services.turns.journal_view import (
    customer_messages,
    has_placed_order,
    tool_result_steps,
)
from commerce_agent.application.services.turns.open_question import with_open_question
from commerce_agent.application.tasks import turn_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.repositories.conversation_repository import Lease, ReplyCommitContext
from commerce_agent.domain.services.text.blocks import insert_blocks
from commerce_agent.domain.services.text.message_text import text_for_agent
from commerce_agent.domain.services.text.splitting import MAX_PART_LENGTH
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.services.turn_rules import FAILED_TURNS_BEFORE_HAND_OVER
from commerce_agent.domain.value_objects.ids import ReplyId
from commerce_agent.domain.value_objects.questions import Question
from shared.channels.choices import MAX_BODY_LENGTH
from shared.kernel.ids import ChannelId, new_id
from shared.kernel.tasks import Claim


class EmptyDraft(Exception):
    """The agent returned a draft with nothing to send."""


async def commit_reply(
    uow: UnitOfWork, reading: TurnContext, draft: Draft, *, lease: Lease, claim: Claim
) -> bool:
    """Commit the draft, or hand over to staff after too many fallback replies.

    Returns ``False`` if the lease, the owner or the customer's messages changed, or nothing is left
    to answer. The caller must then leave the unit of work without committing.

    Raises:
        ClaimLost: another worker took over the task.
        EmptyDraft: the draft is empty.
    """
    parts = await _message_parts(uow, draft, reading.turn.channel_id)
    parts = with_open_question(parts, draft.blocks, reading.turn)
    commit_context = await uow.conversations.begin_commit(
        lease,
        owner_epoch=reading.owner_epoch,
        inbound_seq=None if reading.last_draft else reading.inbound_seq,
    )
    if commit_context is None:
        return False
    conversation = commit_context.conversation
    may_wait = commit_context.inbox_is_behind and not reading.last_draft
    if may_wait and await has_unstored_messages(uow, conversation, now=commit_context.now):
        return False
    if draft.fault is not None and conversation.fail() >= FAILED_TURNS_BEFORE_HAND_OVER:
        failed = HandOver(reason="failed_turns", summary=f"No good answer: {draft.fault}")
        await hand_over_to_staff(uow, conversation, failed, words=draft.parting_words)
    elif not await _queue_reply(uow, commit_context, reading, draft, parts, lease):
        return False
    await uow.commit_task(claim)
    return True


async def commit_silence(
    uow: UnitOfWork, context: TurnContext, silence: Silence, *, lease: Lease, claim: Claim
) -> bool:
    """End the turn without a reply. Messages that it has not read get the next turn.

    Returns ``False``, like `commit_reply`, if the lease, the owner or a read message changed.
    """
    commit_context = await uow.conversations.begin_commit(
        lease, owner_epoch=context.owner_epoch, inbound_seq=None
    )
    if commit_context is None:
        return False
    conversation = commit_context.conversation
    if conversation.inbound_seq != context.inbound_seq and await _has_edits(uow, context):
        return False

    reply_id = ReplyId(new_id())  # nothing is sent; it links the messages to the turn
    dismissed = await uow.messages.answer(
        conversation.id, context.read, by=reply_id, how=MessageResolution.NOTHING_TO_ANSWER
    )
    if not dismissed.count:
        return False
    await uow.turns.end(
        context.turn_id,
        TurnOutcome.SILENT,
        reply_id=reply_id,
        prompt_version=silence.prompt_version,
        summary=silence.reason,
    )
    await _schedule_next_turn(uow, conversation, dismissed)
    conversation.stay_silent(
        turn_id=context.turn_id, message_ids=context.read, at=commit_context.now
    )
    await uow.commit_task(claim)
    return True


async def _has_edits(uow: UnitOfWork, context: TurnContext) -> bool:
    """Check whether a message no longer says what the turn has read."""
    steps = [entry.body for entry in context.entries]
    read = {step.message_id: step.text for step in customer_messages(steps)}
    stored = await uow.messages.present(context.read)
    return any(
        text_for_agent(message.content_type, message.body, message.content) != read[message.id]
        for message in stored.values()
    )


async def _schedule_next_turn(
    uow: UnitOfWork, conversation: Conversation, settled: ReplyRecord
) -> None:
    """End the customer's wait, or enqueue a turn for the messages that are left."""
    conversation.settle(oldest_waiting=settled.oldest_waiting)
    if conversation.first_unanswered_at is not None:
        await uow.tx.enqueue(turn_task(conversation.id))


async def _queue_reply(
    uow: UnitOfWork,
    commit_context: ReplyCommitContext,
    context: TurnContext,
    draft: Draft,
    parts: list[MessagePart],
    lease: Lease,
) -> bool:
    """Queue the reply and end the turn. Returns ``False`` if all its messages were revoked."""
    conversation = commit_context.conversation
    reply_id = ReplyId(new_id())
    answered = await uow.messages.answer(conversation.id, context.read, by=reply_id)
    if not answered.count:
        return False
    await uow.sends.add(
        conversation, parts, kind=SendKind.AI, reply_id=reply_id, turn_id=context.turn_id
    )
    await _link_recaps(uow, draft, reply_id)
    _follow_agreement(conversation, context, draft, at=commit_context.now)
    await uow.turns.end(
        context.turn_id,
        TurnOutcome.REPLIED,
        reply_id=reply_id,
        prompt_version=draft.prompt_version,
        reason=draft.fault,
    )
    await _schedule_next_turn(uow, conversation, answered)
    conversation.reply(
        turn_id=context.turn_id,
        reply_id=reply_id,
        part_count=len(parts),
        lease_epoch=lease.epoch,
        real=draft.fault is None,
        at=commit_context.now,
    )
    return True


def _follow_agreement(
    conversation: Conversation, context: TurnContext, draft: Draft, *, at: datetime
) -> None:
    """Note whether the customer waits for an order that the turn has not placed."""
    steps = [entry.body for entry in context.entries]
    results = tool_result_steps(steps)
    had_basket = context.turn.background.may_have_basket
    has_basket = had_basket or any(block.name == BASKET_BLOCK for block in draft.blocks)
    if has_placed_order(steps) or any(done.action == CANCEL and not done.error for done in results):
        conversation.end_agreement()
    elif draft.has_agreed and not has_basket:
        conversation.agree_in_words(at=at)
    else:
        conversation.follow_agreement(is_new=draft.has_agreed, has_same_basket=had_basket, at=at)


async def _link_recaps(uow: UnitOfWork, draft: Draft, reply_id: ReplyId) -> None:
    """Link the draft's recaps to this reply: once it is sent, a yes confirms them."""
    for block in draft.blocks:
        if isinstance(block.question, Question):
            order = await uow.orders.find(block.question.order_id)
            if order is not None:
                order.record_recap_reply(reply_id, block.question.recap)


async def _message_parts(uow: UnitOfWork, draft: Draft, channel_id: ChannelId) -> list[MessagePart]:
    """Pack a draft into one message, or into the fewest that the channel's limits allow."""
    words = to_whatsapp(draft.text)
    text = insert_blocks(words, draft.blocks)
    if not text and not draft.images:
        raise EmptyDraft
    shown = (each for each in draft.blocks if each.choices and each.text.strip() in text)
    question_block = max(shown, key=lambda each: text.rfind(each.text.strip()), default=None)
    if question_block is None or question_block.choices is None:
        return with_images(text_parts(text), draft.images, draft.shows)
    max_length = MAX_BODY_LENGTH
    before = ""
    if len(text) > max_length and not (await uow.channels.get(channel_id)).capabilities.buttons:
        max_length = MAX_PART_LENGTH - len(question_block.choices.as_text(""))
    if len(text) > max_length:  # the buttons keep their whole block if it fits, else its last line
        others = [each for each in draft.blocks if each is not question_block]
        before = insert_blocks(words, others)
        text = question_block.text.strip()
        if len(text) > max_length:
            start, _, text = text.rpartition("\n")
            before = f"{before}\n\n{start}"
    parts = [*text_parts(before), MessagePart(body=text, choices=question_block.choices)]
    return with_images(parts, draft.images, draft.shows)
