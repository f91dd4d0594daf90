"""Decides whose words a proposed payment rests on, and whether it is one that is known."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from uuid import UUID

from commerce_agent.domain.entities.proposals.content import (
    PaymentBasis,
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.proposals.evidence import (
    amounts_in,
    answers,
    as_number,
    customers_turn,
    of_customer,
    of_staff,
    posts_in,
    quotes_of,
    unproved_sources,
    with_claims,
)
from commerce_agent.domain.services.proposals.transcript import Lines, TranscriptLine
from shared.kernel.money import Money


def weigh_payment(
    reported: ProposedPayment,
    quoted: Lines,
    transcript: Lines,
    *,
    proposals: Sequence[Proposal],
    known_amounts: Collection[Money],
) -> tuple[ProposedPayment, Lines]:
    """Lower a model's basis to what the chat proves. Return the payment with its messages.

    An amount that is neither in the chat nor among the ``known_amounts`` makes it a question.
    """
    claims = of_customer(quoted) + _unquoted_claims(reported, quoted, transcript, proposals)
    last_words = answers(claims, quoted, transcript)
    lines = with_claims(quoted, claims, transcript)

    sources = [line for line in transcript if line.by != "customer" or line in claims]
    amount = reported.amount
    is_named = _names([*sources, *posts_in(transcript)], amount)
    has_amount = amount in (None, *known_amounts) or is_named
    reported = replace(reported, source_ids=_source_ids(amount, lines, transcript))
    is_stated = any(line.has_words for line in last_words)
    has_amount |= _is_net_of_change(amount, lines, last_words)
    if reported.basis is PaymentBasis.STAFF and is_stated and has_amount:
        return replace(reported, paid_at=last_words[-1].at), lines

    is_answered = answers(claims, lines, transcript)
    basis = PaymentBasis.ANSWERED if is_answered else PaymentBasis.CUSTOMER
    claimed_at = max(line.at for line in claims or quoted)
    is_unclear = reported.basis is PaymentBasis.STAFF and is_stated
    return replace(reported, basis=basis, paid_at=claimed_at, has_unclear_amount=is_unclear), lines


def repeats_payment(
    new: ProposedPayment, quoted: Lines, earlier: Proposal, transcript: Lines, *, is_another: bool
) -> bool:
    """Check whether a payment repeats an earlier one, or answers its question.

    ``is_another`` is the model's view, which counts only if it has a message of its own. Without
    it, an equal payment after a question is new only with a new receipt or amount of the customer.
    """
    old = earlier.content
    if not isinstance(old, ProposedPayment):
        return False
    own = [line for line in quoted if line.id not in earlier.quoted_ids]
    if not own:
        return True
    if is_another:
        return False

    old_lines = quotes_of(earlier, transcript)
    shares_claim = any(line in quoted for line in (*of_customer(old_lines), *old_lines[-1:]))
    is_answer = old.is_question and not _shows_money(of_customer(own), new.amount)
    if _differ(new.amount, old.amount):
        return shares_claim and is_answer and earlier.is_open
    return shares_claim or (is_answer and not _differ(new.order_id, old.order_id))


def with_details_of(old: ProposedPayment, new: ProposedPayment) -> ProposedPayment:
    """Fill in what a later message about the same money does not repeat."""
    has_same_order = new.order_id in (None, old.order_id)
    return replace(
        new,
        order_id=new.order_id or old.order_id,
        amount=new.amount or old.amount,
        method=new.method or old.method,
        note=new.note or old.note,
        is_outside_books=new.is_outside_books or old.is_outside_books,
        old_debt_total=old.old_debt_total,
        pay_by=old.pay_by,
        claimed_pay_by=old.claimed_pay_by,
        paid_before=old.paid_before if has_same_order else new.paid_before,
    )


def _source_ids(amount: Money | None, quoted: Lines, transcript: Lines) -> tuple[UUID, ...]:
    """Return the messages against which staff check an amount, such as a receipt's picture."""
    if amount is None:
        return ()
    if _names([*transcript, *posts_in(transcript)], amount):
        return tuple(unproved_sources({as_number(amount)}, transcript))
    return tuple(line.id for line in quoted if line.file and line.file.picture)


def _unquoted_claims(
    reported: ProposedPayment, quoted: Lines, transcript: Lines, proposals: Sequence[Proposal]
) -> list[TranscriptLine]:
    """Find the customer's claim if the model has left it out.

    A line that agrees a sale, such as "ok total 114rb", answers the order. Unless the customer
    had paid by then, the claim is what follows it. An unsure line answers what precedes it.
    """
    last = quoted[-1]
    is_of_sale = any(last in _agreeing_lines(proposal, transcript) for proposal in proposals)
    if is_of_sale and not _shows_money(of_customer(quoted), reported.amount):
        return customers_turn(last, transcript)
    if of_customer(quoted) or (reported.basis is PaymentBasis.STAFF and last.has_words):
        return []
    before = of_customer(transcript[: transcript.index(last)])
    return before[-1:] or customers_turn(last, transcript)


def _agreeing_lines(proposal: Proposal, transcript: Lines) -> Iterator[TranscriptLine]:
    """Yield staff's first line of a proposed order, and the first that names its total."""
    if isinstance(proposal.content, ProposedOrder):
        lines = of_staff(quotes_of(proposal, transcript))
        total = proposal.content.stated_total
        yield from lines[:1]
        yield from [line for line in lines if _names([line], total)][:1]


def _is_net_of_change(amount: Money | None, lines: Lines, last_words: Lines) -> bool:
    """Check for a sum in the lines less one that staff name: "uangnya 100 kembali 12" is 88."""
    if amount is None:
        return False
    handed = {as_number(amount) + change for change in amounts_in(last_words)}
    return not handed.isdisjoint(amounts_in(lines))


def _shows_money(lines: Lines, amount: Money | None) -> bool:
    return any(line.has_file for line in lines) or _names(lines, amount)


def _names(lines: Lines, amount: Money | None) -> bool:
    named = amounts_in(lines).union(*(line.pictured for line in lines))
    return amount is not None and as_number(amount) in named


def _differ(first: object, second: object) -> bool:
    return None not in (first, second) and first != second
