"""Applies the modes of a number and a contact to their chat. Callers hold its lock and commit."""

from datetime import datetime

from commerce_agent.application.tasks import reading_task, timer_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.services.ai_modes import (
    ai_answers_from,
    chat_mode,
    has_mode,
    privacy_allows_reading,
)
from commerce_agent.domain.value_objects.ai_mode import AiMode
from shared.kernel.errors import Conflict
from shared.kernel.ids import ConversationId


class ChatHiddenFromModels(Conflict):
    code = "chat_hidden_from_models"
    message = (
        "The AI may not read this chat: the contact is private, or the number's private contacts"
        " are not chosen yet."
    )


class ChatLooksPersonal(ChatHiddenFromModels):
    code = "chat_looks_personal"
    message = "This chat looks personal, so the AI does not read it. Decide that under To record."


async def may_reach_model(
    uow: UnitOfWork, conversation: Conversation, *, is_asked: bool = False
) -> bool:
    """Check whether a chat's words and files may go to a model or its provider now."""
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    if not privacy_allows_reading(channel, customer) or conversation.personal_since:
        return False
    return is_asked or not await awaits_other_side(uow, conversation)


async def awaits_other_side(uow: UnitOfWork, conversation: Conversation) -> bool:
    """Check whether only one side of an assisted chat has written, and staff have not asked.

    An open order stands for both sides, because a receipt may be all that its customer ever sends.
    """
    if conversation.is_reading_asked:
        return False

    now = await uow.now()
    is_left_to_staff = conversation.is_assisted or conversation.waits_for_mode
    if not is_left_to_staff and await _answers_from(uow, conversation, now) == now:
        return False
    if await uow.reading_facts.have_both_written(conversation.id):
        return False
    return not await uow.private_contacts.has_open_order(conversation.customer_id)


async def require_model_may_read(
    uow: UnitOfWork, conversation_id: ConversationId, *, is_asked: bool = False
) -> None:
    """Raise `ChatHiddenFromModels` unless `may_reach_model` allows the chat."""
    conversation = await uow.conversations.get(conversation_id)
    if not await may_reach_model(uow, conversation, is_asked=is_asked):
        raise ChatLooksPersonal if conversation.personal_since else ChatHiddenFromModels


async def apply_mode(
    uow: UnitOfWork, conversation: Conversation, *, at: datetime
) -> datetime | None:
    """Update ``is_assisted``, which pauses the AI, and return the result of `ai_answers_from`."""
    await review_pause(uow, conversation)
    answers_from = await _answers_from(uow, conversation, at)
    if answers_from == at:
        conversation.end_assisting()
    else:
        conversation.assist(at=at, until=answers_from)
    return answers_from


async def _answers_from(
    uow: UnitOfWork, conversation: Conversation, at: datetime
) -> datetime | None:
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    if not has_mode(channel, customer):
        return at
    if conversation.personal_since:
        return None
    tenant = await uow.tenants.get(conversation.tenant_id)
    has_demo_model = await uow.turn_snapshots.is_demo_model(tenant.llm_config_name)
    return ai_answers_from(channel, customer, tenant, has_demo_model=has_demo_model, at=at)


async def is_mode_chosen(uow: UnitOfWork, conversation: Conversation) -> bool:
    """Check whether a mode is chosen for the chat's number or contact."""
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    return has_mode(channel, customer)


async def pause_if_no_trade(uow: UnitOfWork, conversation: Conversation) -> None:
    """Keep an assisted chat from every model until staff decide, unless it is a customer's."""
    await uow.flush()  # the reading's own cards count
    if conversation.is_assisted and await _may_pause(uow, conversation):
        conversation.pause_as_personal(at=await uow.now())


async def review_pause(uow: UnitOfWork, conversation: Conversation) -> None:
    """End a pause that no longer holds, and read what came during it.

    It ends when staff let the chat be read, or its contact gets an order or is given to the AI.
    """
    if conversation.personal_since is None or await _may_pause(uow, conversation):
        return
    conversation.end_personal_pause()
    conversation.await_reading(at=await uow.now())
    await uow.tx.enqueue(reading_task(conversation.id, drafts_reply=False))
    await uow.tx.enqueue(timer_task(conversation.id))  # its mode may let the AI answer


async def _may_pause(uow: UnitOfWork, conversation: Conversation) -> bool:
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    is_given_to_ai = customer.ai_mode in (AiMode.ANSWER, AiMode.AFTER_HOURS)
    if customer.stays_readable or is_given_to_ai or chat_mode(channel, customer) is None:
        return False
    return not await uow.reading_facts.has_order_or_open_card(customer.id)
