"""Opening a proposal's card again. The caller holds its chat's lock."""

from collections.abc import Iterable
from uuid import UUID

from commerce_agent.application.services.activity.undoing import Undoing
from commerce_agent.application.services.conversations.recorded_proposals import find_in_books
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.cards import (
    CardMatched,
    CardRecorded,
    CardReplaced,
    CardStep,
)
from commerce_agent.domain.entities.activity.step import CannotUndo
from commerce_agent.domain.entities.proposals.content import ProposedPayment
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalStatus
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import EARLIEST_PAYMENT


async def reopen_recorded(uow: UnitOfWork, step: CardRecorded, undoing: Undoing) -> None:
    """Open a change or a further kind of card. Others open with their sale's or payment's undo."""
    proposal = await uow.proposals.find(step.proposal_id)
    if proposal and (proposal.is_further or proposal.has_corrected) and not proposal.is_open:
        proposal.reopen(at=await uow.now())


async def reopen_closed(uow: UnitOfWork, step: CardStep, undoing: Undoing) -> None:
    proposal = await uow.proposals.find(step.proposal_id)
    if proposal is None:
        raise CannotUndo("The chat of this card has been erased.")
    if proposal.status in (ProposalStatus.DISMISSED, ProposalStatus.RECORDED_ELSEWHERE):
        proposal.reopen(at=await uow.now())
        cards = await uow.proposals.of_conversation(
            proposal.conversation_id, closed_since=proposal.created_at
        )
        await reopen_found(uow, [card for card in cards if card.pays(proposal.id)], undoing)


async def reopen_found(uow: UnitOfWork, cards: Iterable[Proposal], undoing: Undoing) -> None:
    """Open those of these cards that the platform has found in the books since the mistake."""
    for card in cards:
        is_since = card.decided_at and undoing.is_since(card.decided_at)
        if (
            card.was_recorded_elsewhere
            and is_since
            and not await uow.activity.standing(card.id, CardMatched)
        ):
            card.reopen(at=await uow.now())


async def restore_replaced(uow: UnitOfWork, step: CardReplaced, undoing: Undoing) -> None:
    """Give a payment back to its order's card, unless staff have decided on that money since."""
    successor = await uow.proposals.find(step.successor_id)
    if successor is None or successor.status is ProposalStatus.WITHDRAWN:
        return  # a later reading has proposed that money in its own way
    if not successor.is_open:
        raise await undoing.later_step(successor.id, CardStep)
    at = await uow.now()
    successor.close(ProposalStatus.WITHDRAWN, at=at)
    (await uow.proposals.get(step.proposal_id)).reopen(at=at)


async def reopen_cards_of(uow: UnitOfWork, record_id: UUID, undoing: Undoing) -> list[Proposal]:
    """Open the cards for which an order or a receipt stood in the books, and return them."""
    reopened = []
    cards = await uow.proposals.recorded_as(record_id)
    sale_id = None
    for proposal in sorted(cards, key=lambda card: card.id != record_id):
        await undoing.include([proposal.id], CardStep)
        if proposal.id == record_id:
            reopened.append(await _propose_again(uow, proposal))
            sale_id = OrderId(reopened[-1].id)
            continue
        if proposal.has_corrected:  # its order is void
            proposal.change_instead(sale_id)
        proposal.reopen(at=await uow.now())
        reopened.append(proposal)
    return reopened


async def reopen_settled(uow: UnitOfWork, undoing: Undoing) -> None:
    """Open the payment cards that closed only because nothing was owed, if something is again."""
    owed = {order.id: order.created_at for order in undoing.paid_orders if order.is_payable}
    for conversation in undoing.conversations if owed else ():
        cards = await uow.proposals.of_conversation(
            conversation.id, closed_since=min(owed.values())
        )
        for card in cards:
            if card.was_recorded_elsewhere and card.recorded_as is None:
                books = await find_in_books(uow, card, conversation.customer_id)
                if undoing.since:
                    is_concerned = card.decided_at and undoing.is_since(card.decided_at)
                else:
                    is_concerned = books.order is not None and books.order.id in owed
                if books.order and is_concerned and not books.is_recorded:
                    await undoing.include([card.id], CardStep)
                    card.reopen(at=await uow.now())


async def reopen_paid_by(uow: UnitOfWork, order_id: OrderId, undoing: Undoing) -> list[Proposal]:
    """Open the payment cards that closed only because a sale which is now void was paid."""
    settled = [
        card
        for conversation in undoing.conversations
        for card in await uow.proposals.of_conversation(
            conversation.id, closed_since=EARLIEST_PAYMENT
        )
        if card.pays(order_id) and card.was_recorded_elsewhere and card.recorded_as is None
    ]
    await reopen_found(uow, settled, undoing)
    return [card for card in settled if card.is_open]


async def detach_payments(uow: UnitOfWork, order_id: OrderId, cards: list[Proposal]) -> None:
    """Let these cards' money be for no known order, because theirs is void and has no card."""
    for card in cards:
        if card.pays(order_id) and isinstance(card.content, ProposedPayment):
            uow.proposals.add(card.without_order(at=await uow.now()))


async def _propose_again(uow: UnitOfWork, recorded: Proposal) -> Proposal:
    """Open an order's card under a new id, because its voided order keeps the old one."""
    again = recorded.propose_again(at=await uow.now())
    uow.proposals.add(again)
    for other in await uow.proposals.of_conversation(
        recorded.conversation_id, closed_since=recorded.created_at
    ):
        if other.names_order(recorded.id):
            other.move_to(OrderId(again.id))
    return again
