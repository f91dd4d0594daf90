"""Merges two customers who are one person. Callers commit."""

from commerce_agent.application.services.customers.private_contacts import close_private_chats
from commerce_agent.application.tasks import (
    earlier_task,
    follow_up_task,
    reading_task,
    turn_task,
    uncache,
)
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.events.conversation_events import ConversationsMerged
from commerce_agent.domain.services.inbound.alias_rules import fill_missing_profile
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import CustomerId


async def merge_customers(uow: UnitOfWork, target: Customer, source: Customer) -> None:
    """Merge ``source`` into ``target`` and delete it. Their conversations are locked in id order.

    On a channel where both have a conversation, the messages, sends and turn of one move into
    the other.
    """
    await uow.flush()
    both = await uow.conversations.of_customers([target.id, source.id])
    by_channel = {each.channel_id: each for each in both if each.customer_id == target.id}
    for conversation in (each for each in both if each.customer_id == source.id):
        if conversation.channel_id in by_channel:
            await _merge_conversations(uow, by_channel[conversation.channel_id], conversation)
        else:
            conversation.follow_customer(target.id)
    await _keep_older_basket(uow, target.id, source.id)
    await uow.orders.follow_customer(source=source.id, target=target.id)
    fill_missing_profile(target, source)
    target.take_stricter_mode(source, at=await uow.now())
    await uow.customers.move_addresses(source=source, target=target)
    await uow.flush()
    await uow.price_lists.follow_customer(source=source.id, target=target.id)
    await uow.vouchers.follow_customer(source=source.id, target=target.id)
    await uow.unmatched_proofs.follow_customer(source=source.id, target=target.id)
    await uow.supplier_debts.follow_customer(source=source.id, target=target.id)
    await uow.tickets.follow_customer(source=source.id, target=target.id)
    await uow.broadcast_recipients.follow_customer(source=source.id, target=target.id)
    await uow.customers.count_orders([target.id])
    await uow.customers.remove(source)
    if target.is_private:
        await close_private_chats(uow, target)
    for conversation in await uow.conversations.of_customers([target.id]):
        if conversation.personal_since:  # the other record may have an order
            await uow.tx.enqueue(follow_up_task(conversation.id))


async def _merge_conversations(uow: UnitOfWork, target: Conversation, source: Conversation) -> None:
    pending_events = await uow.conversations.merge(source=source, target=target)
    await uncache(uow, source)  # a later erasure no longer knows its id
    if target.owner is Owner.AI and target.first_unanswered_at is not None:
        await uow.tx.enqueue(turn_task(target.id))
    if source.reading_due_at is not None:
        await uow.tx.enqueue(reading_task(target.id, target.reading_due_at))
    elif target.is_assisted and await uow.reading_facts.have_both_written(target.id):
        target.await_reading(at=await uow.now())  # a one-sided part had no reading scheduled
        await uow.tx.enqueue(reading_task(target.id, drafts_reply=False))
    if source.is_loading_earlier:
        await uow.tx.enqueue(earlier_task(target.id))
    merged = ConversationsMerged(
        tenant_id=uow.tx.tenant_id,
        conversation_id=target.id,
        occurred_at=await uow.now(),
        merged_id=source.id,
    )
    uow.tx.record(*pending_events, merged)


async def _keep_older_basket(uow: UnitOfWork, *customer_ids: CustomerId) -> None:
    """Cancel all baskets but the oldest, since a customer may have only one."""
    found = [await uow.orders.find_draft(each) for each in sorted(customer_ids)]
    for newer in sorted(filter(None, found), key=lambda each: each.created_at)[1:]:
        newer.cancel(actor="platform", reason="The customer has another basket", at=await uow.now())
    await uow.flush()
