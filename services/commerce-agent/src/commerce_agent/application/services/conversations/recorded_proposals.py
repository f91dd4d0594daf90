"""Compares a chat's proposals with the books, so that no sale or money is recorded twice."""

from collections.abc import Iterable, Mapping, Sequence, Set
from datetime import datetime
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.conversations.message_store import MessageResolution
from commerce_agent.application.services.conversations.in_books import InBooks
from commerce_agent.application.services.conversations.recorded_further import find_further
from commerce_agent.application.services.conversations.waiting import settle_waiting
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.cards import (
    CardDismissed,
    CardMatched,
    CardRecorded,
    CardStep,
)
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import (
    FurtherContent,
    ProposalKind,
    ProposedOrder,
    ProposedPayment,
    ProposedReply,
)
from commerce_agent.domain.entities.proposals.proposal import (
    SAME_OCCASION,
    Proposal,
    ProposalStatus,
)
from commerce_agent.domain.events.proposal_events import ProposalClosed, ProposalCreated
from commerce_agent.domain.services.bank_lines.candidates import SEARCHED_WITHIN
from commerce_agent.domain.services.proposals.same_money import (
    find_same_money,
    is_entry_of,
    is_settled,
    since_sale,
)
from commerce_agent.domain.value_objects.ids import CustomerId, VariantId
from shared.kernel.exact import Tally

_MAX_SIMILAR: Final = 3
_CARD_STEPS: Final[Mapping[ProposalStatus, type[CardStep]]] = {
    ProposalStatus.ACCEPTED: CardRecorded,
    ProposalStatus.EDITED: CardRecorded,
    ProposalStatus.DISMISSED: CardDismissed,
    ProposalStatus.RECORDED_ELSEWHERE: CardMatched,
}


async def find_in_books(uow: UnitOfWork, proposal: Proposal, customer_id: CustomerId) -> InBooks:
    """Look a proposal up. An order or a receipt stands for only one proposal of a chat."""
    content = proposal.content
    if isinstance(content, ProposedReply):
        return InBooks()
    recorded = await uow.proposals.recorded_ids(proposal.conversation_id)
    if isinstance(content, ProposedOrder):
        return await _find_order(uow, content, customer_id, taken=set(recorded.values()))
    if isinstance(content, FurtherContent):
        return await find_further(uow, content, customer_id, recorded)
    return await _find_money(uow, proposal, content, customer_id, recorded)


async def close_recorded(uow: UnitOfWork, conversation: Conversation) -> None:
    """Close the proposals of a locked chat that have reached the books in another way."""
    for proposal in in_recording_order(await uow.proposals.of_conversation(conversation.id)):
        found = await find_in_books(uow, proposal, conversation.customer_id)
        if found.is_recorded:
            status = ProposalStatus.RECORDED_ELSEWHERE
            proposal.close(status, at=await uow.now(), recorded_as=found.recorded_as)
            await uow.flush()  # the next proposal must find this entry taken


async def check_new_proposals(uow: UnitOfWork, events: Sequence[ProposalCreated]) -> None:
    """Close what was recorded while the chat was being read."""
    for conversation_id in {event.conversation_id for event in events}:
        await close_recorded(uow, await uow.conversations.get(conversation_id))


async def note_decided_card(uow: UnitOfWork, event: ProposalClosed) -> None:
    """Note the decision on a card, so that it can be undone."""
    proposal = await uow.proposals.get(event.proposal_id)
    content = proposal.content
    kind = _CARD_STEPS.get(proposal.status)
    if kind is None or isinstance(content, ProposedReply):
        return
    amount = content.stated_total if isinstance(content, ProposedOrder) else content.amount
    step = kind(proposal_id=proposal.id, conversation_id=event.conversation_id, amount=amount)
    await uow.activity.note(step)


async def settle_card_messages(uow: UnitOfWork, event: ProposalClosed) -> None:
    """End the wait of the messages that staff's decision on a card has dealt with.

    These are a yes to a recap, which the AI would otherwise answer later, and in an assisted chat
    the messages that the card quotes, such as "sudah tf".
    """
    proposal = await uow.proposals.get(event.proposal_id)
    content = proposal.content
    if proposal.status is ProposalStatus.WITHDRAWN or content.kind is ProposalKind.REPLY:
        return
    conversation = await uow.conversations.get(event.conversation_id)
    if isinstance(content, ProposedOrder) and content.is_unconfirmed:
        conversation.end_agreement()
    if isinstance(content, ProposedOrder) and content.recap is not None:
        until = content.agreed_at
    elif conversation.is_assisted and await _quotes_all_waiting(uow, proposal):
        until = None
    else:
        return
    await uow.messages.settle(conversation.id, MessageResolution.NOTHING_TO_ANSWER, until=until)
    await settle_waiting(uow, conversation)


async def _quotes_all_waiting(uow: UnitOfWork, proposal: Proposal) -> bool:
    """Check that messages wait, that the card quotes each, and that none also asks something."""
    waiting = await uow.messages.recent_from_customer(proposal.conversation_id, None)
    return bool(waiting) and all(
        message.id in proposal.quoted_ids and "?" not in (message.body or "") for message in waiting
    )


def in_recording_order(proposals: Iterable[Proposal]) -> list[Proposal]:
    """Sort orders before payments, and those before the rest, each by their time in the chat."""

    def position(proposal: Proposal) -> tuple[object, ...]:
        match proposal.content:
            case ProposedOrder(agreed_at=agreed_at):
                return 0, agreed_at
            case ProposedPayment(order_id=order_id, amount=amount, paid_at=paid_at):
                return 1, order_id is None, amount is None, paid_at
            case FurtherContent(at=at):
                return 2, at
        return 3, proposal.created_at

    return sorted(proposals, key=position)


async def _find_order(
    uow: UnitOfWork, proposed: ProposedOrder, customer_id: CustomerId, *, taken: Set[UUID]
) -> InBooks:
    start = proposed.agreed_at
    end = start + SAME_OCCASION
    others = [
        order
        for order in await uow.proposals.orders_since(customer_id, start - SAME_OCCASION)
        if order.id != proposed.replaces
        and order.id not in taken
        and order.kind.rules.counts_as_sale
    ]
    for order in others:
        is_in_time = order.confirmed_at is not None and start <= order.confirmed_at <= end
        if is_in_time and order.replaces == proposed.replaces and _has_same_goods(order, proposed):
            return InBooks(is_recorded=True, recorded_as=order.id)
    variant_id = next((line.variant_id for line in proposed.lines if line.variant_id), None)
    sales = await uow.proposals.walk_in_sales(variant_id, start, end) if variant_id else ()
    at_counter = [
        sale for sale in sales if sale.id not in taken and _has_same_goods(sale, proposed)
    ]
    others.sort(key=lambda order: _has_same_goods(order, proposed))
    return InBooks(similar=[*at_counter, *others][-_MAX_SIMILAR:])


def _has_same_goods(order: Order, proposed: ProposedOrder) -> bool:
    units = Tally[VariantId | str]()
    for line in order.lines:
        units[line.name.casefold() if line.is_custom else line.variant_id] += line.quantity
    for wanted in proposed.lines:
        units[wanted.variant_id or wanted.name.casefold()] -= wanted.quantity
    return not any(units.values())


async def _find_money(
    uow: UnitOfWork,
    proposal: Proposal,
    proposed: ProposedPayment,
    customer_id: CustomerId,
    recorded: Mapping[UUID, UUID],
) -> InBooks:
    """Compare a payment with all of its customer's money, whichever orders that has paid."""
    order = None
    if proposed.order_id is not None:
        order = await uow.proposals.current_order(
            recorded.get(proposed.order_id, proposed.order_id)
        )
    debts = await uow.proposals.debts_of(customer_id, with_awaited=proposed.amount is not None)

    since = proposed.paid_at - SEARCHED_WITHIN
    receipts = await uow.proposals.receipts_since(
        customer_id, since, order_id=order.id if order else None
    )
    decided = await uow.proposals.of_conversation(proposal.conversation_id, closed_since=since)
    if agreed_at := _agreed_at(proposed, order, decided):
        receipts = since_sale(receipts, agreed_at)
    tenant = await uow.tenants.get(proposal.tenant_id)
    same = find_same_money(proposal, receipts, tenant, decided)

    certain = same.certain if same.certain and same.certain.id not in recorded.values() else None
    if order is not None and certain and is_entry_of(proposed, order, certain):
        return InBooks(is_recorded=True, recorded_as=certain.id, order=order)
    if order is not None and is_settled(proposed, order, same, debts):
        return InBooks(is_recorded=True, order=order)
    return InBooks(similar=same.similar, same=same.same, order=order, debts=debts)


def _agreed_at(
    proposed: ProposedPayment, order: Order | None, proposals: Sequence[Proposal]
) -> datetime | None:
    """Return when a payment's sale was agreed, if the chat has proposed that sale as a new one."""
    sale = next((each.content for each in proposals if each.id == proposed.order_id), None)
    if not isinstance(sale, ProposedOrder) or sale.replaces or proposed.is_outside_books:
        return None
    is_other_order = order is not None and order.id != proposed.order_id
    return None if is_other_order else sale.agreed_at
