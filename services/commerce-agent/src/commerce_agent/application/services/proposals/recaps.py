"""The order that code proposes, without a model, for a yes to a recap in a chat of staff."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from commerce_agent.application.agent_tools.confirmation import confirmed_recap
from commerce_agent.application.ports.readings import ChatToRead
from commerce_agent.application.ports.turns.sent_questions import MAX_RECAP_AGE, PendingRecap
from commerce_agent.application.ports.turns.shop_agent import CustomerMessageStep
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.proposals.content import ProposedLine, ProposedOrder
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.catalogue.option_choice import requests_for
from commerce_agent.domain.services.proposals.transcript import TranscriptLine
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.ids import MessageId
from commerce_agent.domain.value_objects.orders.selling import Recap


def propose_recap(chat: ChatToRead, earlier: Sequence[Proposal]) -> Proposal | None:
    """Propose the basket once for each plain yes. It quotes all that followed the recap."""
    asked = chat.turn.asked
    if asked is None or chat.basket is None:
        return None
    if any(_has_basket(proposal) for proposal in chat.proposals if proposal.is_open):
        return None
    since = [line for line in chat.transcript if line.at > asked.at]
    read_at = max((each.created_at for each in earlier if _has_basket(each)), default=asked.at)
    yes = next((line for line in since if line.at > read_at and _is_yes(line, asked)), None)
    if yes is None:
        return None
    return chat.proposal(_as_proposed(chat.basket, yes.at), [line.id for line in since])


def with_later_messages(proposal: Proposal, chat: ChatToRead) -> Proposal:
    """Renew a recap's proposal without a model: staff judge the later messages themselves."""
    later = (line.id for line in chat.transcript if line.at > proposal.created_at)
    quoted = tuple(dict.fromkeys((*proposal.quoted_ids, *later)))
    return proposal if quoted == proposal.quoted_ids else chat.proposal(proposal.content, quoted)


def is_of_recap(proposal: Proposal) -> bool:
    """Check for an order that code has proposed, and not a model."""
    return _recap_of(proposal) is not None


def has_newer_recap(proposal: Proposal, asked: PendingRecap | None) -> bool:
    """Check whether the customer was sent another recap than the one that was proposed."""
    return asked is not None and _recap_of(proposal) not in (None, asked.question.recap)


def _recap_of(proposal: Proposal) -> Recap | None:
    return proposal.content.recap if isinstance(proposal.content, ProposedOrder) else None


def _has_basket(proposal: Proposal) -> bool:
    return isinstance(proposal.content, ProposedOrder) and proposal.content.basket_id is not None


def _is_yes(line: TranscriptLine, asked: PendingRecap) -> bool:
    if line.by != "customer" or line.at - asked.at > MAX_RECAP_AGE:
        return False
    message = CustomerMessageStep(
        message_id=MessageId(line.id), text=line.text, at=line.at, choice_id=line.choice_id
    )
    # Staff's own line does not end the question here, because they decide on the proposal.
    return confirmed_recap(replace(asked, superseded_at=None), [message]) is not None


def _as_proposed(basket: Order, agreed_at: datetime) -> ProposedOrder:
    return ProposedOrder(
        lines=tuple(map(_as_proposed_line, basket.lines)),
        delivery=basket.delivery or PICK_UP,
        agreed_at=agreed_at,
        stated_total=basket.total,
        payment_method=basket.payment_method,
        note=basket.note,
        replaces=basket.replaces,
        basket_id=basket.id,
        recap=basket.recap,
    )


def _as_proposed_line(line: OrderLine) -> ProposedLine:
    if line.is_custom:
        return ProposedLine(name=line.name, quantity=line.quantity, agreed_price=line.unit_price)
    return ProposedLine(
        name=line.name,
        quantity=line.quantity,
        product_id=line.product_id,
        variant_id=line.variant_id,
        options=tuple(requests_for(line.options)),
        note=line.note,
        unit=line.unit,
    )
