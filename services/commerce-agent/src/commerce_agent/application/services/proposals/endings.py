"""The reading of a quiet chat in which the AI may have promised goods without an order.

Callers hold the chat's lock and commit.
"""

from datetime import datetime, timedelta
from itertools import dropwhile
from typing import Final

from commerce_agent.application.agent_tools.products.variants import Interest
from commerce_agent.application.ports.readings import ChatToRead, Ending, PurchaseSign, Reading
from commerce_agent.application.tasks import dispatch_alerts_task
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import ProposedOrder
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.knowledge.terms import content_words
from commerce_agent.domain.services.proposals.evidence import numbers_in, of_customer
from commerce_agent.domain.services.proposals.transcript import Lines
from commerce_agent.domain.services.reading_times import ENDED_AFTER
from commerce_agent.domain.services.text import measures
from commerce_agent.domain.services.text.number_words import find_numbers
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus, Owner
from commerce_agent.domain.value_objects.order_status import (
    ENDED_UNPAID_STATUSES,
    IN_PROGRESS_STATUSES,
)
from commerce_agent.domain.value_objects.replies import TurnFacts
from shared.kernel.exact import Exact, exact

_SALE_SPAN: Final = timedelta(days=1)
"""The time for which a message, a basket or an order belongs to the present sale."""


async def start_ending_check(uow: UnitOfWork, conversation: Conversation) -> bool:
    """Make the reading of an ended chat due, and return whether it did."""
    if conversation.unchecked_since is None or conversation.reading_due_at is not None:
        return False
    now = await uow.now()
    if now - (conversation.last_message_at or now) < ENDED_AFTER:
        return False  # the sweep finds it again

    tenant = await uow.tenants.get(conversation.tenant_id)
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    is_left_out = tenant.proposals_off or channel.is_test or customer.blocked
    has_demo_model = await uow.turn_snapshots.is_demo_model(tenant.llm_config_name)
    if is_left_out or has_demo_model or conversation.owner is Owner.PERSON:
        conversation.mark_ending_checked()
        return False
    conversation.choose_reading(of_ending=True)
    conversation.await_reading(at=now)
    return True


async def find_ending(uow: UnitOfWork, conversation: Conversation, chat: ChatToRead) -> Ending:
    """Return the chat's end with its strongest sign of a purchase. No model is asked."""
    start = (conversation.unchecked_since or chat.turn.now) - _SALE_SPAN
    order_id = await uow.reading_facts.last_order_id(conversation.customer_id)
    order = await uow.orders.find(order_id) if order_id else None
    after = max(filter(None, (start, conversation.attended_at, *_times_of(order))))
    later = (line for line in chat.transcript if line.at > after)
    lines = list(dropwhile(lambda line: line.by != "customer", later))

    asked = chat.turn.asked
    awaits_yes = asked is not None and all(line.at < asked.at for line in of_customer(lines))
    if not lines or awaits_yes:  # the recap itself says that nothing is ordered yet
        return Ending(lines=lines, sign=PurchaseSign.NONE)

    basket = await uow.orders.find_draft(conversation.customer_id)
    if basket and basket.lines and not basket.approval_requested_at and basket.created_at > start:
        return Ending(lines=lines, sign=PurchaseSign.BUYING)

    news = _since_last_check(lines, conversation.unchecked_since)
    shown = await uow.reading_facts.tool_facts(conversation.id, news[0].at)
    if order is None or not _is_about_order(order, news, shown, since=start):
        return Ending(lines=lines, sign=_sign_in(news, chat, shown))
    return Ending(lines=lines, sign=await _sign_beyond(uow, order, news, shown))


def expects_order(reading: Reading) -> bool:
    """Check whether a reading of an ending leaves a customer who may be waiting for goods."""
    contents = (proposal.content for proposal in reading.proposals)
    has_order = any(isinstance(each, ProposedOrder) and not each.is_called_off for each in contents)
    return has_order or reading.is_incomplete or reading.is_doubted


async def notify_staff(uow: UnitOfWork, conversation: Conversation) -> None:
    """Make the chat open work, unless staff have dealt with it since the AI's last answer."""
    answered_at = conversation.unchecked_since
    if answered_at is None:
        return
    conversation.agree_in_words(at=max(answered_at, conversation.last_message_at or answered_at))
    conversation.move(ConversationStatus.OPEN, actor=PLATFORM, at=await uow.now())
    await uow.tx.enqueue(dispatch_alerts_task())


def _since_last_check(lines: Lines, unchecked_since: datetime | None) -> Lines:
    """Return the unchecked exchanges and the one before them, which a bare "ok" may answer."""
    starts = [
        position
        for position, line in enumerate(lines)
        if line.by == "customer" and (position == 0 or lines[position - 1].by != "customer")
        if unchecked_since is None or line.at <= unchecked_since
    ]
    return lines[min(starts[-2:], default=0) :]


def _times_of(order: Order | None) -> tuple[datetime | None, ...]:
    """List the times at which the customer's wishes reached this order, or staff."""
    if order is None:
        return ()
    requested_at = order.requested.at if order.requested else None
    return (order.confirmed_at, order.approval_requested_at, order.corrected_at, requested_at)


def _is_about_order(order: Order, lines: Lines, shown: TurnFacts, *, since: datetime) -> bool:
    """Check whether the numbers and the address in these messages belong to a placed order.

    They do if it is new. Days later she may be ordering "the usual", so it must be in progress,
    and she must only ask questions or send files, unless the AI has dealt with that order.
    """
    if order.status in ENDED_UNPAID_STATUSES:
        return False
    if any(at > since for at in _times_of(order) if at):
        return True
    is_named = order.number is not None and any(order.number in line.text for line in lines)
    only_asks = all(line.is_only_file or "?" in line.text for line in of_customer(lines))
    return order.status in IN_PROGRESS_STATUSES and (only_asks or is_named or bool(shown.orders))


async def _sign_beyond(
    uow: UnitOfWork, order: Order, lines: Lines, shown: TurnFacts
) -> PurchaseSign:
    """Find a wish that an order lacks: other goods, or its own goods with a quantity.

    A question that only repeats the order's numbers, such as when the 10 sacks come, is none.
    """
    labels = "\n".join(line.label for line in order.lines)
    ordered = _words(labels)
    typed = [line for line in of_customer(lines) if not line.is_only_file]
    other_words = _words("\n".join(line.text for line in typed)) - ordered
    is_other_shown = any(_words(product.name) - ordered for product in shown.products)
    if is_other_shown or await uow.reading_facts.has_product_named(other_words):
        return PurchaseSign.BUYING if _has_number(typed) else PurchaseSign.LOOKED

    its_numbers: set[Exact] = {number.value for number in find_numbers(labels)}
    its_numbers |= {exact(line.unit.to_number(line.quantity)) for line in order.lines}
    about_its_goods = [line for line in typed if _words(line.text) & ordered]
    for line in about_its_goods:
        repeats_order = "?" in line.text and numbers_in([line]) <= its_numbers
        if _has_number([line]) and not repeats_order:
            return PurchaseSign.BUYING
    return PurchaseSign.NONE


def _words(text: str) -> set[str]:
    return {word.removesuffix("nya") or word for word in content_words(text) if word.isalpha()}


def _has_number(lines: Lines) -> bool:
    return bool(numbers_in(lines)) or any(measures.count_in(line.text) for line in lines)


def _sign_in(lines: Lines, chat: ChatToRead, shown: TurnFacts) -> PurchaseSign:
    """Find the signs in messages that are about no placed order."""
    own = of_customer(lines)
    typed = [line for line in own if not line.is_only_file]
    if _has_number(typed) or any(line.location for line in own):
        return PurchaseSign.BUYING
    customer = chat.turn.customer
    if customer.has_address or customer.last_delivery:  # she can order "the usual"
        return PurchaseSign.LOOKED
    has_photo = any(message.shows for message in chat.turn.history if message.at >= lines[0].at)
    has_looked = has_photo or shown.products or _names_product(lines, chat)
    return PurchaseSign.LOOKED if has_looked else PurchaseSign.NONE


def _names_product(lines: Lines, chat: ChatToRead) -> bool:
    """Check for a word of a product's name. A catalogue in the prompt is shown without a tool."""
    background = chat.turn.background
    names = {variant.product for variant in background.catalogue}
    names |= {product.name for lookup in background.lookups for product in lookup.known.products}
    interest = Interest.of("\n".join(line.text for line in lines))
    return any(any(interest.in_name(name)) for name in names)
