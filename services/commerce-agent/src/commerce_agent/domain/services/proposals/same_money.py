"""Finds the recorded money that a proposed payment may be, by the search for candidates."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from commerce_agent.domain.entities.bank_line import BankLine, LinkKind
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.content import ProposedPayment
from commerce_agent.domain.entities.proposals.proposal import SAME_OCCASION, Proposal
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.bank_lines.candidates import (
    OpenCredits,
    rough_fits,
    to_candidate,
)
from commerce_agent.domain.services.bank_lines.linking import as_line
from commerce_agent.domain.services.bank_lines.matching import A_DAY, RecordedEntry
from commerce_agent.domain.services.bank_lines.ranking import certain_candidate, rank
from commerce_agent.domain.services.payments.near_amounts import near_range


@dataclass(frozen=True, slots=True)
class SameReceipts:
    """Receipts that together can be all of a proposed payment."""

    receipts: Sequence[Payment]
    numbers: Sequence[str] = ()
    """Those of their orders, if they are not the chat's customer's."""
    payer: str = ""


@dataclass(frozen=True, slots=True)
class SameMoney:
    """The receipts that may hold a proposed payment, the likeliest first."""

    similar: Sequence[Payment]
    certain: Payment | None
    """The one that fits exactly and has no rival."""
    same: Sequence[SameReceipts]
    """Those of ``similar`` that are enough to hold it. The others can only be a part of it."""


def find_same_money(
    proposal: Proposal,
    receipts: Sequence[Payment],
    tenant: Tenant,
    decided: Sequence[Proposal] = (),
) -> SameMoney:
    """Search one customer's receipts, whichever orders they paid, as `unspoken_for` leaves them."""
    receipts = unspoken_for(proposal, receipts, decided)
    proposed = proposal.content
    assert isinstance(proposed, ProposedPayment)
    amount = proposed.amount.amount if proposed.amount else 0  # an unknown amount fits nothing
    line = as_line(amount, proposed.paid_at, tenant)
    by_id: dict[UUID, Payment] = {receipt.id: receipt for receipt in receipts}
    entries = [_as_entry(receipt, proposal) for receipt in receipts]
    fits = (to_candidate(fit, {}, {}) for fit in rough_fits([line], entries))
    candidates = list(filter(None, fits))
    ranked = rank(line, candidates, tenant, arrived=OpenCredits(set(), {}))

    likely = [key for each in ranked if each.is_likely for key in each.entry_ids]
    recent = [entry.id for entry in entries if _is_recent(entry, line)]
    similar = [by_id[key] for key in dict.fromkeys((*likely, *recent))]
    certain = certain_candidate(line, ranked)
    is_one_receipt = certain is not None and not certain.is_sum

    # Rp113.000 may be the receipt of Rp112.037.
    enough = [
        [receipt]
        for receipt in similar
        if amount <= near_range(_free_part(receipt, proposal, decided), 0, tenant.currency).high
    ]
    sums = [each.entry_ids for each in ranked if each.is_likely and each.is_sum]
    groups = [*enough, *([by_id[key] for key in ids] for ids in sums[:1])]
    same = [SameReceipts(group) for group in groups]
    return SameMoney(similar, similar[0] if is_one_receipt else None, same)


def is_entry_of(proposed: ProposedPayment, order: Order, receipt: Payment) -> bool:
    """Check whether the certain receipt is money on this order that the reading has not seen.

    Any other may be a second payment of the same amount, so staff are asked.
    """
    is_same_way = proposed.method in (None, receipt.method)
    is_new = receipt.created_at >= proposed.paid_at and _unseen(proposed, order) > 0
    return is_same_way and is_new and order.id in receipt.order_ids


def is_settled(
    proposed: ProposedPayment, order: Order, same: SameMoney, debts: Sequence[Order]
) -> bool:
    """Check whether a payment's order has been paid, with money that must include the payment."""
    if not order.status.is_paid:
        return False
    if proposed.amount is None:
        return True
    is_covered = proposed.amount.amount <= _unseen(proposed, order)
    return is_covered and bool(same.similar) and not debts


def since_sale(receipts: Sequence[Payment], agreed_at: datetime) -> list[Payment]:
    """Leave out the money that had paid other orders well before a sale was agreed."""
    start = agreed_at - SAME_OCCASION
    return [
        receipt
        for receipt in receipts
        if receipt.balance.unapplied or (receipt.paid_at or receipt.created_at) >= start
    ]


def unspoken_for(
    proposal: Proposal, receipts: Sequence[Payment], decided: Sequence[Proposal]
) -> list[Payment]:
    """Return the receipts that hold more than the money of the chat's other payments."""
    return [receipt for receipt in receipts if _free_part(receipt, proposal, decided) > 0]


def _free_part(receipt: Payment, proposal: Proposal, decided: Sequence[Proposal]) -> int:
    ids = {receipt.id, receipt.corrects} - {None}
    others = [each for each in decided if each.recorded_as in ids]
    amounts = [_share_of(receipt, other) for other in others if not _may_include(other, proposal)]
    return receipt.balance.captured - sum(amounts)


def _unseen(proposed: ProposedPayment, order: Order) -> int:
    return order.paid - proposed.paid_before.amount


def _may_include(decided: Proposal, proposal: Proposal) -> bool:
    """Check whether a decided payment may hold an open one, although the chat lists both."""
    other = decided.content
    proposed = proposal.content
    if not (isinstance(other, ProposedPayment) and isinstance(proposed, ProposedPayment)):
        return False
    paid_all_that_was_due = other.amount is None and other.paid_at > proposed.paid_at
    # Staff often confirm in the chat what they have already answered on a card.
    was_answered_before = decided.decided_at is not None and decided.decided_at < proposed.paid_at
    may_confirm = was_answered_before and not proposed.is_question
    # A false claim also closes when equal money is booked.
    may_be_repeated = may_confirm or decided.was_recorded_elsewhere
    return paid_all_that_was_due or (other.is_question and may_be_repeated)


def _share_of(receipt: Payment, decided: Proposal) -> int:
    """Return the part of a receipt that a payment stands for. Staff may enter several as one."""
    content = decided.content
    if decided.was_recorded_elsewhere and isinstance(content, ProposedPayment) and content.amount:
        return content.amount.amount
    return receipt.balance.captured


def _is_recent(entry: RecordedEntry, line: BankLine) -> bool:
    """Check for money of the same day or later, which staff may have split or joined."""
    return entry.at >= line.paid_at - A_DAY or entry.recorded_at >= line.paid_at


def _as_entry(receipt: Payment, proposal: Proposal) -> RecordedEntry:
    recorded_at = receipt.received_at or receipt.created_at
    return RecordedEntry(
        ids=(receipt.id,),
        kind=LinkKind.RECEIPT,
        amount=receipt.balance.captured,
        at=receipt.paid_at or recorded_at,
        recorded_at=recorded_at,
        payer_id=proposal.conversation_id,
    )
