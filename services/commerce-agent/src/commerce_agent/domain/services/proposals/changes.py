"""The changes of a reading to a chat's open proposals. Only staff's words end or shrink one."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from uuid import UUID

from commerce_agent.domain.entities.proposals.content import (
    ProposalContent,
    ProposedOrder,
    ProposedPayment,
    ProposedRefund,
    ProposedReply,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.proposals.evidence import changed_quotes, of_customer
from commerce_agent.domain.services.proposals.transcript import Lines
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel import limits
from shared.kernel.exact import Tally
from shared.kernel.money import Money


def called_off(proposal: Proposal, lines: Lines, *, at: datetime) -> Proposal:
    """Return a successor that asks staff about the customer's lines. It is marked only once."""
    content = proposal.content
    if isinstance(content, ProposedReply) or content.is_called_off:
        return proposal
    marked = replace(content, is_called_off=True)
    return successor(proposal, marked, (line.id for line in lines), at=at)


def successor(
    proposal: Proposal, content: ProposalContent, more_ids: Iterable[UUID] = (), *, at: datetime
) -> Proposal:
    """Make a proposal with other content, which quotes the same messages and more."""
    return Proposal.create(
        tenant_id=proposal.tenant_id,
        conversation_id=proposal.conversation_id,
        content=content,
        quoted_ids=tuple(dict.fromkeys((*proposal.quoted_ids, *more_ids))),
        at=at,
    )


def is_less(new: ProposedOrder | ProposedPayment, old: ProposalContent) -> bool:
    """Check whether a replacement lacks some of the goods or of the money."""
    match new, old:
        case ProposedOrder(), ProposedOrder():
            return bool(_quantities(old) - _quantities(new))
        case ProposedPayment(amount=amount), ProposedPayment(amount=before) if amount and before:
            return amount.amount < before.amount
    return False


def is_retracted_by_staff(proposal: Proposal, transcript: Lines) -> bool:
    """Check whether the shop has edited or deleted one of its messages, which ends it."""
    return any(line.by != "customer" for line in changed_quotes(proposal, transcript))


def is_retracted_by_customer(proposal: Proposal, transcript: Lines, *, is_read: bool) -> bool:
    """Check whether the customer has deleted a message of it, or made an edit that no model read.

    Money that staff have acknowledged does not rest on the customer's message.
    """
    if isinstance(proposal.content, ProposedPayment) and not proposal.content.is_question:
        return False
    changed = [line for line in changed_quotes(proposal, transcript) if line.by == "customer"]
    return any(line.is_deleted or not is_read for line in changed)


def lines_since(proposal: Proposal, transcript: Lines) -> Lines:
    """Guess the messages of a withdrawal without quotes: the customer's newest, or else staff's."""
    newer = [line for line in transcript if line.written_at > proposal.created_at]
    return of_customer(newer) or newer


def follow_order(
    payment: Proposal,
    ended: Proposal,
    heir_id: UUID | None,
    current: Sequence[Proposal],
    *,
    at: datetime,
) -> Proposal:
    """Move an ended order's payment or refund to its heir, or to an order with its messages.

    Otherwise it goes to the recorded order that was to be changed, or stays without an order.
    """
    content = payment.content
    sale = ended.content
    assert isinstance(content, ProposedPayment | ProposedRefund)
    assert isinstance(sale, ProposedOrder)
    heirs = (
        order.id
        for order in current
        if isinstance(order.content, ProposedOrder)
        and set(order.quoted_ids) & set(ended.quoted_ids)
    )
    if order_id := heir_id or next(heirs, sale.replaces):
        return successor(payment, replace(content, order_id=OrderId(order_id)), at=at)
    if isinstance(content, ProposedRefund):
        return successor(payment, replace(content, order_id=None), at=at)

    goods = ", ".join(line.name for line in sale.lines)[: limits.LINE_NOTE]
    amount = content.amount or _rest(sale, ended, current)
    stray = replace(content, order_id=None, amount=amount, note=goods, is_outside_books=True)
    return successor(payment, stray, at=at)


def _rest(sale: ProposedOrder, ended: Proposal, current: Sequence[Proposal]) -> Money | None:
    """Return what "paid in full" meant: the total that staff named, less the other payments."""
    total = sale.stated_total
    if total is None:
        return None
    parts = (other.content for other in current if other.pays(ended.id))
    paid = sum(
        part.amount.amount for part in parts if isinstance(part, ProposedPayment) and part.amount
    )
    return Money(total.amount - paid, total.currency) if paid < total.amount else None


def _quantities(order: ProposedOrder) -> Tally[object]:
    quantities = Tally[object]()
    for line in order.lines:
        quantities[line.item] += line.quantity
    return quantities
