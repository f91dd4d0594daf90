"""The pause of a chat that looks personal. Callers hold the chat's lock and commit."""

from commerce_agent.application.tasks import reading_task, timer_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.services.ai_modes import chat_mode
from commerce_agent.domain.value_objects.ai_mode import AiMode


async def pause_if_no_trade(uow: UnitOfWork, conversation: Conversation) -> None:
    """Keep an assisted chat from every model until staff decide, unless it is a customer's."""
    await uow.flush()  # the reading's own cards count
    if conversation.is_assisted and await _may_pause(uow, conversation):
        conversation.pause_as_personal(at=await uow.now())


async def review_pause(uow: UnitOfWork, conversation: Conversation) -> None:
    """End a pause that no longer holds, and read what came during it."""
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
