"""Applies a reading to its chat and proposals. The caller holds the chat's lock and commits."""

from collections.abc import Sequence

from commerce_agent.application.ports.conversations.message_store import MessageResolution
from commerce_agent.application.ports.readings import ChatToRead, Reading
from commerce_agent.application.ports.turns.sent_questions import PendingRecap
from commerce_agent.application.services.conversations.assisted_chats import (
    pause_if_no_trade,
)
from commerce_agent.application.services.conversations.waiting import settle_waiting
from commerce_agent.application.services.orders.delivery_confirmations import propose_delivery
from commerce_agent.application.services.proposals.recaps import (
    has_newer_recap,
    is_of_recap,
    with_later_messages,
)
from commerce_agent.application.services.tickets.called_off import report_called_off
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.proposals.content import ProposalKind
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalStatus
from commerce_agent.domain.services.proposals.changes import (
    called_off,
    follow_order,
    is_retracted_by_customer,
    is_retracted_by_staff,
)
from commerce_agent.domain.services.proposals.transcript import TranscriptLine
from commerce_agent.domain.value_objects.conversation_state import Owner


def still_counting(
    proposals: Sequence[Proposal], transcript: Sequence[TranscriptLine], asked: PendingRecap | None
) -> list[Proposal]:
    """Return the earlier orders and payments, without those that have to be proposed again."""
    counting = []
    for proposal in proposals:
        if (
            proposal.content.kind is ProposalKind.REPLY
            or proposal.status is ProposalStatus.WITHDRAWN
        ):
            continue
        is_void = is_retracted_by_staff(proposal, transcript) or has_newer_recap(proposal, asked)
        if not (proposal.is_open and is_void):
            counting.append(proposal)
    return counting


def open_proposals(chat: ChatToRead) -> list[Proposal]:
    return [proposal for proposal in chat.proposals if proposal.is_open]


async def renew_proposals(
    uow: UnitOfWork,
    conversation: Conversation,
    chat: ChatToRead,
    stored: Sequence[Proposal],
    reading: Reading | None,
) -> None:
    if reading is not None:
        current = _after(reading, chat, stored)
    elif all(map(is_of_recap, open_proposals(chat))):
        kept = (_as_kept(proposal, chat, is_read=False) for proposal in open_proposals(chat))
        current = [with_later_messages(proposal, chat) for proposal in kept]
    else:
        return  # what a model has proposed stays outdated until a model has read on

    stored_ids = {proposal.id for proposal in stored}
    current_ids = {proposal.id for proposal in current}
    # A recap's proposal is stored even if the model drops it at once, so that it is made only once.
    added = {
        each.id: each for each in (*open_proposals(chat), *current) if each.id not in stored_ids
    }
    for proposal in added.values():
        uow.proposals.add(proposal)
    for proposal in (*stored, *added.values()):
        if proposal.id not in current_ids:
            proposal.close(ProposalStatus.WITHDRAWN, at=chat.turn.now)
    conversation.finish_reading()

    if reading is None:
        return
    for order_id, line in sorted(reading.delivered.items()):
        await propose_delivery(uow, order_id, message_id=line.id, at=line.at)
    for order in reading.cancelled:
        await report_called_off(uow, order)
    if reading.needs_no_reply and conversation.owner is not Owner.AI:
        await uow.messages.settle(conversation.id, MessageResolution.NOTHING_TO_ANSWER)
        await settle_waiting(uow, conversation)
    if reading.is_personal and not chat.must_reply:
        await pause_if_no_trade(uow, conversation)


def _after(reading: Reading, chat: ChatToRead, stored: Sequence[Proposal]) -> list[Proposal]:
    """Return the proposals that hold after a reading. A payment outlasts its order."""
    kept = [
        _as_kept(proposal, chat, is_read=True)
        for proposal in open_proposals(chat)
        if proposal.id not in reading.withdrawn
    ]
    proposals = [*kept, *reading.proposals]
    ids = {proposal.id for proposal in proposals}
    ended = [proposal for proposal in (*stored, *open_proposals(chat)) if proposal.id not in ids]

    current = []
    for proposal in proposals:
        order = next((order for order in ended if proposal.names_order(order.id)), None)
        if order is None:
            current.append(proposal)
        else:
            heir_id = reading.withdrawn.get(order.id)
            current.append(follow_order(proposal, order, heir_id, proposals, at=chat.turn.now))
    return current


def _as_kept(proposal: Proposal, chat: ChatToRead, *, is_read: bool) -> Proposal:
    if is_retracted_by_customer(proposal, chat.transcript, is_read=is_read):
        return called_off(proposal, (), at=chat.turn.now)
    return proposal
