"""Rank a bank line's candidates, and decide whether one of them is certain enough."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial
from itertools import islice
from typing import Final

from commerce_agent.domain.entities.bank_line import BankLine, LineOrigin, LinkKind
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.bank_lines.candidates import (
    PAID_BEFORE_ORDERING,
    SEARCHED_WITHIN,
    Candidate,
    Confidence,
    OpenCredits,
    name_words,
)
from commerce_agent.domain.services.bank_lines.dating import BankCalendar
from commerce_agent.domain.services.bank_lines.hints import PayerHints
from commerce_agent.domain.services.bank_lines.matching import (
    A_DAY,
    MAX_GAP,
    RecordedEntry,
    is_older,
    is_round,
)
from commerce_agent.domain.services.bank_lines.origins import is_marked_by_bank
from commerce_agent.domain.services.bank_lines.proposals import OpenProposal
from commerce_agent.domain.services.payments.rounding import max_distance
from commerce_agent.domain.services.payments.unique_codes import MAY_STILL_BE_PAID
from commerce_agent.domain.value_objects.order_status import OrderStatus

_MAX_OF_A_KIND: Final = 10
"""Recorded, open, exact, near and hinted candidates are limited apart, so none hides another."""
_MAX_RATED: Final = 25
_MIN_SHORT_NAME: Final = 4
"""Fewer letters begin or end a bank's own words by chance, as "Ari" ends "DARI"."""


def rank(
    line: BankLine,
    found: Sequence[Candidate],
    tenant: Tenant,
    *,
    arrived: OpenCredits,
    customers: Collection[frozenset[str]] = (),
    hints: PayerHints | None = None,
) -> list[Candidate]:
    """Rate a line's candidates, and return the likeliest first.

    ``customers`` has the `payer_words` of those whom the line may name without a candidate.
    """
    kinds = defaultdict(list)
    for candidate in found:
        parts = bool(candidate.entries), bool(candidate.dues)
        kinds[parts, candidate.is_exact, candidate.rests_on_hint].append(candidate)

    words = sender_words(line.text, tenant)
    named = [name for name in customers if name and name <= words]
    payers = {candidate.payer_words for candidate in found}
    shared = {name for name in named if any(_may_be_part(name, each, words) for each in payers)}
    likeliest_first = partial(_sort_key, line)
    best = []
    for alike in kinds.values():
        shortlist = _shortlist(line, alike, words, named, shared, hints)
        rated = [_rate(line, each, tenant, arrived) for each in shortlist]
        best += sorted(rated, key=likeliest_first)[:_MAX_OF_A_KIND]

    distinct: dict[object, Candidate] = {}
    for candidate in sorted(best, key=likeliest_first):
        distinct.setdefault(_effect(candidate), candidate)
    return list(distinct.values())


def certain_candidate(line: BankLine, ranked: Sequence[Candidate]) -> Candidate | None:
    """Return the candidate that staff can accept without looking at the others."""
    likely = [candidate for candidate in ranked if candidate.is_likely]
    if not likely or line.is_private:
        return None
    best, *others = likely
    is_clear = all(_prevails(line, best, other) for other in others)
    return best if is_clear and best.confidence is Confidence.STRONG else None


def is_rival(line: BankLine, recorded: Candidate, other: Candidate) -> bool:
    """Check whether another candidate leaves a doubt that only a person can remove.

    Without a code or a name, another payer's always does. The same payer's does if her receipt
    is older than the line, which may then be her next payment.
    """
    if _is_better_supported(line, recorded, other):
        return False
    if other.payer_id != recorded.payer_id:
        return not other.entries or other.can_be_accepted
    return recorded.precedes(line)


def is_identified(line: BankLine, candidate: Candidate) -> bool:
    """Check for an exact amount that nobody sends by chance."""
    return candidate.is_exact and not is_round(line.whole_amount, line.currency)


def sender_words(text: str, tenant: Tenant) -> set[str]:
    """Return the words of a line's text without the account's holder, whom some banks print."""
    text = text.casefold()
    for account in tenant.payment_settings.bank_accounts:
        text = text.replace(account.holder.casefold(), " ")
    return set(name_words(text))


def names_other(
    words: set[str], payer: frozenset[str], customers: Collection[frozenset[str]]
) -> bool:
    """Check whether a line's words name one of the customers rather than the payer."""
    named = [name for name in customers if name and name <= words]
    if payer and payer <= words:  # "SITI AMINAH" is rather Siti Aminah than Siti
        return any(name > payer for name in named)
    return any(not _may_be_part(name, payer, words) for name in named)


def _may_be_part(name: frozenset[str], payer: frozenset[str], words: set[str]) -> bool:
    """Check whether a one-word name in a line may be a part of another payer's full name.

    "KARTIKA PUTRI" has Putri's name, but its other word also has Tika's.
    """
    if len(name) > 1 or payer <= words:
        return False
    others = words - name
    return all(any(_is_short_for(part, word) for word in others) for part in payer)


def _is_short_for(name: str, word: str) -> bool:
    is_part = word.startswith(name) or word.endswith(name)
    return name == word or (is_part and len(name) >= _MIN_SHORT_NAME)


def _shortlist(
    line: BankLine,
    found: Sequence[Candidate],
    words: set[str],
    named: Sequence[frozenset[str]],
    shared: Collection[frozenset[str]],
    hints: PayerHints | None,
) -> list[Candidate]:
    """Return the candidates worth rating. A busy shop has thousands of one price.

    ``shared`` has those of the ``named`` that may be a part of another candidate's name.
    """

    def is_named(candidate: Candidate) -> bool:
        name = candidate.payer_words
        return bool(name) and name <= words and name not in shared

    def is_doubted(candidate: Candidate) -> bool:
        needs_name = candidate.is_from_customer and not candidate.has_code
        return needs_name and names_other(words, candidate.payer_words, named)

    def hint_count(candidate: Candidate) -> int:
        return hints.count(candidate, words) if hints else 0

    def remoteness(candidate: Candidate) -> tuple[bool, timedelta]:
        return not is_named(candidate), abs(candidate.at - line.paid_at)

    is_possible = partial(_is_possible, line)
    remaining = iter(sorted(found, key=remoteness))
    chosen = list(islice(filter(is_possible, remaining), _MAX_RATED))
    # Hinted ones are rated in addition, so that they take no rival's place.
    hinted = filter(hint_count, remaining)
    chosen += islice(filter(is_possible, hinted), _MAX_RATED)
    return [
        replace(
            each, is_named=is_named(each), names_other=is_doubted(each), hint_count=hint_count(each)
        )
        for each in chosen
    ]


def _is_possible(line: BankLine, candidate: Candidate) -> bool:
    if any(entry.distance(line) > SEARCHED_WITHIN for entry in candidate.entries):
        return False
    if candidate.proposal:
        return -PAID_BEFORE_ORDERING <= line.paid_at - candidate.at <= SEARCHED_WITHIN
    return all(_may_be_paid(line, candidate, order) for order in candidate.orders)


def _prevails(line: BankLine, best: Candidate, other: Candidate) -> bool:
    """Check whether the best candidate rules out one that is ranked below it."""
    if _is_better_supported(line, best, other):
        return True
    if _support(line, best) != _support(line, other):
        return False
    if other.proposal:
        return best.is_recorded and not is_rival(line, best, other)
    if other.paid_by:
        return best.is_recorded
    if other.dues and best.is_recorded and best.precedes(line):
        return False
    return _is_recorded_instead(line, best, other) or not other.can_be_accepted


def _is_better_supported(line: BankLine, best: Candidate, other: Candidate) -> bool:
    return _support(line, best) > _support(line, other)


def _support(line: BankLine, candidate: Candidate) -> tuple[bool, ...]:
    """Return what the line itself says for a candidate, the strongest sign first."""
    return not candidate.names_other, is_identified(line, candidate), candidate.is_named


def _is_recorded_instead(line: BankLine, best: Candidate, other: Candidate) -> bool:
    """Check that a line is recorded money, and that nothing shows a payment of the other orders."""
    is_recorded = bool(best.entries) and len(best.orders) < len(other.orders)
    # A receipt from days before the line may be the customer's previous payment.
    is_current = all(line.paid_at - entry.at <= A_DAY for entry in best.entries)
    has_proof = any(order.proof_at for order in other.orders if order.id not in best.ids)
    return is_recorded and is_current and not (has_proof or best.fits_other_line)


def _sort_key(line: BankLine, candidate: Candidate) -> tuple[object, ...]:
    return (
        not candidate.is_likely,
        candidate.names_other,
        not is_identified(line, candidate),
        candidate.is_unsupported_receipt,  # it stays likely, and so a rival of those above it
        not candidate.entries,
        not candidate.is_named,
        len(candidate.orders),
        -candidate.confidence,
        -candidate.hint_count,  # after all that can make a candidate certain
        not candidate.is_exact,
        candidate.unrecorded > 0,
        not any(order.proof_at for order in candidate.orders),
        sum((entry.distance(line) for entry in candidate.entries), timedelta()),
        abs(candidate.at - line.paid_at),
    )


def _effect(candidate: Candidate) -> object:
    """Identify a candidate. One courier's recorded sums of one amount are interchangeable."""
    if candidate.entries and candidate.entries[0].is_from_courier:
        return candidate.entries[0].payer_id, candidate.unrecorded_fee
    return candidate.ids, candidate.paid_by


def _may_be_paid(line: BankLine, candidate: Candidate, order: Order) -> bool:
    """Check an order's status. Only its own code points to one that is cancelled or long over."""
    if order.confirmed_at and order.confirmed_at > line.paid_at + PAID_BEFORE_ORDERING:
        return False
    if candidate.paid_by or (order.status is OrderStatus.CONFIRMED and order.is_payable):
        return True
    late_by = line.paid_at - (order.expires_at or order.confirmed_at or line.paid_at)
    if order.is_payable and late_by < MAY_STILL_BE_PAID:
        return True
    return is_identified(line, candidate) and not candidate.is_sum and late_by < SEARCHED_WITHIN


def _rate(line: BankLine, candidate: Candidate, tenant: Tenant, arrived: OpenCredits) -> Candidate:
    """Take the lowest rating of any aspect. A code and a name each raise it by one step."""
    calendar = BankCalendar.of(tenant)
    ratings = [
        _rate_origin(line, candidate, tenant),
        _rate_amount(line, candidate),
        _rate_debts(candidate),
        _rate_proposal(candidate.proposal),
        *(_rate_entry(line, entry, calendar) for entry in candidate.entries),
        *(_rate_order(line, order, calendar) for order in candidate.orders),
    ]
    level = min(ratings) + candidate.is_named + is_identified(line, candidate)
    confidence = Confidence(min(level, Confidence.STRONG))

    if candidate.proposal:
        confidence = min(confidence, Confidence.POSSIBLE)
    elif candidate.rests_on_hint or not candidate.can_be_accepted:
        confidence = Confidence.POSSIBLE
    if candidate.names_other:
        confidence = min(confidence, Confidence.POSSIBLE)
    if _has_own_line(line, candidate, arrived):
        confidence = Confidence.WEAK
    return replace(
        candidate,
        confidence=confidence,
        has_later_order=any(entry.is_newer_than(line, calendar) for entry in candidate.entries),
        fits_other_line=_fits_other_line(candidate, arrived),
    )


def _fits_other_line(candidate: Candidate, arrived: OpenCredits) -> bool:
    if candidate.is_exact or not candidate.entries:
        return False
    near = range(candidate.expected.low, candidate.expected.high + 1)
    return bool(arrived.amounts.intersection(near) - {candidate.amount})


def _rate_origin(line: BankLine, candidate: Candidate, tenant: Tenant) -> Confidence:
    """Doubt that a marked line is a customer's; less so if the mark may be her own remark."""
    receipts = [entry for entry in candidate.entries if entry.kind is LinkKind.RECEIPT]
    is_payout = line.origin is LineOrigin.PAYOUT and any(each.is_from_courier for each in receipts)
    if line.origin is None or is_payout or not (receipts or candidate.open_ids):
        return Confidence.STRONG
    if is_marked_by_bank(line.text, tenant.payment_settings.bank_accounts):
        return Confidence.WEAK
    return Confidence.POSSIBLE


def _rate_amount(line: BankLine, candidate: Candidate) -> Confidence:
    """Doubt a near amount that is neither rounded nor the price: it may be another's code."""
    smallest_coin = (max_distance(line.currency) + 1) // 10
    is_rounded = line.whole_amount % smallest_coin == 0
    if is_rounded or candidate.is_exact or line.whole_amount == candidate.expected.low:
        return Confidence.STRONG
    return Confidence.POSSIBLE


def _rate_debts(candidate: Candidate) -> Confidence:
    """Doubt what private money often equals: a sale on credit, or some of many orders."""
    unproved = [order for order in candidate.orders if order.proof_at is None]
    may_be_chance = len(unproved) > 2 or any(order.collect_later for order in unproved)
    return Confidence.POSSIBLE if may_be_chance else Confidence.STRONG


def _rate_proposal(proposal: OpenProposal | None) -> Confidence:
    return Confidence.WEAK if proposal and proposal.expects_cash else Confidence.STRONG


def _rate_entry(line: BankLine, entry: RecordedEntry, calendar: BankCalendar) -> Confidence:
    is_payout = entry.is_from_courier and line.origin is LineOrigin.PAYOUT
    is_close = entry.distance(line) <= A_DAY
    if entry.is_newer_than(line, calendar):
        return Confidence.POSSIBLE if is_close else Confidence.WEAK

    was_awaited = entry.placed_at is not None and line.paid_at <= entry.at
    if entry.distance(line) > MAX_GAP:
        return Confidence.POSSIBLE if was_awaited or is_payout else Confidence.WEAK
    return Confidence.STRONG if is_close or was_awaited or is_payout else Confidence.POSSIBLE


def _rate_order(line: BankLine, order: Order, calendar: BankCalendar) -> Confidence:
    expects_transfer = order.needs_proof or order.proof_at is not None
    expects_cash = order.is_paid_at_hand_over and not (expects_transfer or order.is_on_credit)
    if expects_cash:
        return Confidence.WEAK

    placed_at = order.confirmed_at or line.paid_at
    if is_older(line, placed_at, calendar):
        return Confidence.POSSIBLE if placed_at - line.paid_at <= A_DAY else Confidence.WEAK
    was_abandoned = (
        order.status is OrderStatus.EXPIRED
        and order.proof_at is None
        and line.paid_at - (order.expires_at or placed_at) > A_DAY
    )
    return Confidence.STRONG if expects_transfer and not was_abandoned else Confidence.POSSIBLE


def _has_own_line(line: BankLine, candidate: Candidate, arrived: OpenCredits) -> bool:
    is_claimed = any(arrived.is_claimed(key, beside=line) for key in candidate.ids)
    return is_claimed and not is_identified(line, candidate)
