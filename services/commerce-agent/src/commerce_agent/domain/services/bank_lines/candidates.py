"""Candidates: the entries, open orders and open proposals that a bank line may stand for."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import IntEnum
from functools import cached_property
from itertools import combinations
from operator import itemgetter
from typing import Final, Self, TypeAlias
from uuid import UUID

from commerce_agent.domain.entities.bank_line import BankLine, LineOrigin, LinkKind
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.bank_lines.matching import MAX_GAP, RecordedEntry, is_round
from commerce_agent.domain.services.bank_lines.proposals import OpenProposal
from commerce_agent.domain.services.payments.amount_search import Fit, find_fits
from commerce_agent.domain.services.payments.courier_payouts import is_likely_fee
from commerce_agent.domain.services.payments.debts import reached_by
from commerce_agent.domain.services.payments.near_amounts import (
    NearRange,
    divide,
    near_due_now,
    near_earlier,
    near_outstanding,
    near_range,
    near_receipt,
    near_sum,
    settles_as_earlier,
)
from commerce_agent.domain.services.payments.rounding import max_distance
from commerce_agent.domain.value_objects.ids import WALK_IN, OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money

SEARCHED_WITHIN: Final = timedelta(days=31)
"""How far from a line an entry may be dated, and how long before it an order may have ended."""
PAID_BEFORE_ORDERING: Final = timedelta(days=3)
_MOVED_BEFORE_SETTLEMENT: Final = timedelta(days=3)
"""Staff may move Friday's QRIS money that evening, and the bank settle it on Monday."""
_TITLES: Final = frozenset(
    {"pak", "bapak", "ibu", "mas", "mbak", "mba", "kak", "bang", "teh", "tante", "haji"}
)
"""Forms of address before a person's own name. "Mama Rina" is not Rina."""


class Confidence(IntEnum):
    WEAK = 0
    """Probably a coincidence."""
    POSSIBLE = 1
    """Staff have to look at it."""
    STRONG = 2
    """Offered for one tap, unless it has a rival."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenOrder:
    """The fields of an unpaid order that the search compares before it loads any order."""

    id: OrderId
    payer_id: UUID | None
    payer: str
    placed_at: datetime
    due_now: int
    outstanding: int
    earlier_dues: tuple[int, ...]
    collect_later: bool
    needs_proof: bool
    has_payment_method: bool
    """False for a recorded sale whose chat names no way to pay."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PaidByLine:
    """An order, and an explained line whose money has paid it."""

    order_id: OrderId
    payer: str
    line_id: UUID
    amount: int
    text: str


Item: TypeAlias = RecordedEntry | OpenOrder


@dataclass(frozen=True, kw_only=True)
class Candidate:
    """Entries and orders of one payer that together explain a line, or else her proposal."""

    amount: int
    """The line's."""
    entries: tuple[RecordedEntry, ...]
    recorded: NearRange
    """The entries' sum and what it can be corrected to, or the proposal's amount that fits."""
    dues: Mapping[Order, NearRange]
    payer: str
    proposal: OpenProposal | None = None
    is_named: bool = False
    """True if the line's text has the payer's name."""
    names_other: bool = False
    """True if the line's text has another customer's name instead, and no code speaks for it."""
    hint_count: int = 0
    """As `PayerHints.count` gives it. It never changes the confidence."""
    rests_on_hint: bool = False
    """True if it was found only because the line's sender has paid for the customer before."""
    has_later_order: bool = False
    """True if the line came before one of its receipts and before that receipt's order."""
    fits_other_line: bool = False
    """True if its entries could as well be corrected to another unexplained line."""
    is_earlier_total: bool = False
    """True if its dues have an amount that an order asked for before a correction."""
    is_repeat: bool = False
    """True if its order already has a receipt of the line's amount."""
    paid_by: PaidByLine | None = None
    """The line that paid a repeat's order, if that may have been another payer's money."""
    confidence: Confidence = Confidence.WEAK

    @classmethod
    def of_entries(cls, line: BankLine, entries: Sequence[RecordedEntry]) -> Self:
        """Build one from entries that cannot be corrected, whether or not they equal the line."""
        recorded = NearRange.only(sum(entry.amount for entry in entries))
        return cls(
            amount=line.whole_amount,
            entries=tuple(entries),
            recorded=recorded,
            dues={},
            payer=entries[0].payer,
        )

    @property
    def payer_id(self) -> UUID | None:
        """The one customer or account that the money would come from, if there is one."""
        if self.proposal:
            return self.proposal.payer_id
        if self.entries:
            return self.entries[0].payer_id
        customer_id = self.orders[0].customer_id
        return None if customer_id == WALK_IN else customer_id

    @property
    def is_from_customer(self) -> bool:
        return self.payer_id is not None and not any(entry.source for entry in self.entries)

    @property
    def is_recorded(self) -> bool:
        """True if accepting it would book no new money."""
        return bool(self.entries) and not self.dues

    @property
    def has_code(self) -> bool:
        """True if the line has the exact amount, with a unique code in it."""
        is_coded = any(order.has_unique_amount for order in self.orders)
        return self.is_exact and (is_coded or any(entry.has_code for entry in self.entries))

    @property
    def orders(self) -> tuple[Order, ...]:
        return tuple(self.dues)

    @property
    def entry_ids(self) -> list[UUID]:
        return [key for entry in self.entries for key in entry.ids]

    @property
    def ids(self) -> frozenset[UUID]:
        return frozenset([*self.entry_ids, *self.open_ids])

    @property
    def open_ids(self) -> list[UUID]:
        """The ids of its orders or its proposal. A proposed order keeps its id when recorded."""
        return [self.proposal.id] if self.proposal else [order.id for order in self.orders]

    @property
    def subject_ids(self) -> frozenset[UUID]:
        """Like `ids`, with each receipt's orders in its place, so a payment changes none."""
        recorded = [key for entry in self.entries for key in entry.order_ids or entry.ids]
        return frozenset([*recorded, *self.open_ids])

    @cached_property
    def expected(self) -> NearRange:
        return near_sum([self.recorded, near_sum(self.dues.values())])

    @cached_property
    def is_exact(self) -> bool:
        return self.amount == self.expected.exact

    @property
    def is_sum(self) -> bool:
        return len(self.entries) + len(self.dues) > 1

    @property
    def is_plain(self) -> bool:
        """True for one entry or order with just the line's amount, which needs no explanation."""
        return self.is_exact and not (self.is_sum or self.is_earlier_total)

    @property
    def is_likely(self) -> bool:
        return self.confidence > Confidence.WEAK

    @property
    def is_unsupported_receipt(self) -> bool:
        """True for a later order's receipt with another amount, and no sign of its payer."""
        is_supported = self.is_exact or self.is_named or self.hint_count > 0
        return self.has_later_order and not is_supported

    @cached_property
    def at(self) -> datetime:
        """When its newest part was paid or placed."""
        if self.proposal:
            return self.proposal.at
        placed = [order.confirmed_at for order in self.orders if order.confirmed_at]
        return max([*placed, *(entry.at for entry in self.entries)])

    @cached_property
    def payer_words(self) -> frozenset[str]:
        return payer_words(self.payer)

    @cached_property
    def first_name(self) -> str:
        return next(iter(_without_titles(self.payer)), "")

    @property
    def unrecorded(self) -> int:
        """The amount that a courier paid beyond the entries. Staff have to record it first."""
        return max(self.amount - self.expected.high, 0)

    @property
    def unrecorded_fee(self) -> int:
        """The amount by which a courier's payment falls short of the entries."""
        is_payout = any(entry.is_from_courier for entry in self.entries)
        return max(self.expected.low - self.amount, 0) if is_payout else 0

    @property
    def is_instalment(self) -> bool:
        """True for a customer's orders that only the line's text points to, not its amount."""
        return bool(self.dues) and self.amount not in self.expected

    @property
    def difference(self) -> int:
        """What an earlier total pays too much, or if negative too little, beyond a rounding."""
        if not self.is_earlier_total:
            return 0
        transfer = ManualMethod.BANK_TRANSFER
        if not self.is_sum and settles_as_earlier(self.orders[0], self.amount, transfer):
            return 0
        return self.amount - sum(order.outstanding.amount for order in self.orders)

    @property
    def can_be_accepted(self) -> bool:
        if self.is_earlier_total and (self.is_sum or self.difference > 0):
            return False  # staff have to say which order stays unpaid, or what the surplus is
        is_due = not self.is_repeat and all(order.is_payable for order in self.orders)
        return is_due and self.proposal is None and self.amount in self.expected

    @property
    def new_money(self) -> int:
        """The orders' share of the line. The entries change only if the orders cannot differ."""
        due = near_sum(self.dues.values())
        return min(max(self.amount - self.recorded.exact, due.low), due.high)

    def precedes(self, line: BankLine) -> bool:
        """Check whether its entries are provably older than the line, which may be other money."""
        return any(entry.precedes(line) for entry in self.entries)

    def is_only_warning(self, offered: Sequence[Candidate]) -> bool:
        """Check for a paid order whose customer owes on another, which her money should pay."""
        own = (other for other in offered if other.payer_id == self.payer_id)
        is_owing = any(order.is_payable for other in own for order in other.orders)
        return self.paid_by is not None and is_owing and not self.orders[0].is_payable

    def claims(self) -> dict[OrderId, Money | None]:
        """Return each part payment's share of `new_money`, or ``None`` if it pays in full."""
        shares = divide(self.new_money, list(self.dues.values()))
        claims: dict[OrderId, Money | None] = {}
        for (order, due), share in zip(self.dues.items(), shares, strict=True):
            is_deposit = due.exact < order.outstanding.amount
            is_part = self.difference < 0 if self.is_earlier_total else is_deposit
            claims[order.id] = Money(share, order.currency) if is_part else None
        return claims


def name_words(text: str) -> list[str]:
    return re.findall(r"[^\W\d_]{3,}", text.casefold())


def payer_words(name: str) -> frozenset[str]:
    """Return a name's first two words. Banks print no title, and cut off a long name's end."""
    return frozenset(_without_titles(name)[:2])


def _without_titles(name: str) -> list[str]:
    return [word for word in name_words(name) if word not in _TITLES]


def rough_fits(lines: Sequence[BankLine], items: Sequence[Item]) -> Iterator[Fit[Item]]:
    """Yield what the lines' amounts may pay, whatever the orders' codes are."""
    amounts = sorted({line.whole_amount for line in lines})
    for own in _by_payer(items):
        asked = {item: _widest_ranges(item, lines[0].currency) for item in own}
        yield from find_fits(amounts, asked)


@dataclass(frozen=True, slots=True)
class OpenCredits:
    """The unexplained credits around a line, which compete with it for entries and orders."""

    amounts: set[int]
    claims: Mapping[UUID, int]
    """By entry or order, the amount that fits it exactly and not by chance, alone or in a sum."""

    @classmethod
    def of(cls, amounts: set[int], items: Sequence[Item], currency: str) -> Self:
        unusual = sorted(amount for amount in amounts if not is_round(amount, currency))
        if not unusual:
            return cls(amounts, {})

        claims: dict[UUID, int] = {}
        for own in _by_payer(items):
            asked = {item: _exact_ranges(item, currency) for item in own}
            first_fits: dict[int, Fit[Item]] = {}
            for fit in find_fits(unusual, asked):
                if not _adds_earlier_due_to_entry(fit):
                    first_fits.setdefault(fit.amount, fit)
            claims |= {item.id: fit.amount for fit in first_fits.values() for item in fit.parts}
        return cls(amounts, claims)

    def is_claimed(self, key: UUID, *, beside: BankLine) -> bool:
        """Check whether an entry or an order belongs to another line."""
        return self.claims.get(key, beside.whole_amount) != beside.whole_amount

    def unclaimed(self, entries: Sequence[RecordedEntry], line: BankLine) -> list[RecordedEntry]:
        return [entry for entry in entries if not self.is_claimed(entry.id, beside=line)]


def to_candidate(
    fit: Fit[Item], orders: Mapping[OrderId, Order], receipts: Mapping[UUID, Payment]
) -> Candidate | None:
    """Check a rough fit against the amounts that its orders and receipts accept."""
    entries = tuple(item for item in fit.parts if isinstance(item, RecordedEntry))
    dues = {}
    is_earlier_total = False
    for item, asked in fit.parts.items():
        if not isinstance(item, OpenOrder):
            continue
        order = orders[item.id]
        if asked in (item.due_now, item.outstanding):
            dues[order] = near_due_now(order) if asked == item.due_now else near_outstanding(order)
        elif earlier := _earlier_range(order, asked, fit):
            dues[order] = earlier
            is_earlier_total = True
        else:
            return None

    if _adds_earlier_due_to_entry(fit):
        return None
    candidate = Candidate(
        amount=fit.amount,
        entries=entries,
        recorded=near_sum(_correctable(entry, orders, receipts) for entry in entries),
        dues=dues,
        payer=next(iter(fit.parts)).payer,
        is_earlier_total=is_earlier_total,
    )
    return candidate if fit.amount in candidate.expected else None


def _adds_earlier_due_to_entry(fit: Fit[Item]) -> bool:
    """Check for a sum that is never offered, and so must not keep an entry from its own line."""
    return any(isinstance(item, RecordedEntry) for item in fit.parts) and any(
        isinstance(item, OpenOrder) and asked not in (item.due_now, item.outstanding)
        for item, asked in fit.parts.items()
    )


def _earlier_range(order: Order, asked: int, fit: Fit[Item]) -> NearRange | None:
    """Return the range of an earlier due. A sum has to be exact.

    If the amount is also near today's due, only the earlier one's code speaks for that one.
    """
    is_identified = fit.is_exact and not is_round(fit.amount, order.currency)
    fits_today = fit.amount in near_due_now(order) or fit.amount in near_outstanding(order)
    if (fits_today and not is_identified) or (len(fit.parts) > 1 and not fit.is_exact):
        return None
    return next((near for near in near_earlier(order) if near.exact == asked), None)


def recorded_payouts(line: BankLine, entries: Sequence[RecordedEntry]) -> Iterator[Candidate]:
    """Yield each courier's recorded money that may be all or a part of a payout's line."""
    for own in _by_courier(line, entries):
        parts = []
        total = 0
        for entry in own:
            if total + entry.amount <= line.whole_amount:
                parts.append(entry)
                total += entry.amount
        if parts:
            yield Candidate.of_entries(line, parts)


def gross_payouts(line: BankLine, without_fee: Sequence[RecordedEntry]) -> Iterator[Candidate]:
    """Yield each courier's recorded payouts that a likely fee would make equal to the line."""
    for own in _by_courier(line, without_fee):
        runs = (own[start:end] for start, end in combinations(range(len(own) + 1), 2))
        totals = ((sum(entry.amount for entry in run), run) for run in runs)
        larger = [(total, run) for total, run in totals if total >= line.whole_amount]
        if not larger:
            continue
        gross, payouts = min(larger, key=itemgetter(0))
        if is_likely_fee(gross - line.whole_amount, gross):
            yield Candidate.of_entries(line, payouts)


def instalment(line: BankLine, payer: str, debts: Sequence[Order]) -> Candidate:
    """Build the candidate of those of a customer's debts that the line pays in turn."""
    reached = reached_by(line.whole_amount, debts)
    return Candidate(
        amount=line.whole_amount,
        entries=(),
        recorded=NearRange.only(0),
        dues={order: near_outstanding(order) for order in reached},
        payer=payer,
    )


def repeated_payment(line: BankLine, order: Order) -> Candidate:
    """Build the candidate of an order whose coded amount has come once more."""
    return Candidate(
        amount=line.whole_amount,
        entries=(),
        recorded=NearRange.only(0),
        dues={order: NearRange.only(line.whole_amount)},
        payer="",
        is_repeat=True,
    )


def mistaken_payment(line: BankLine, order: Order, paid_by: PaidByLine) -> Candidate:
    """Build the candidate of an order that another line has paid, although this one names her."""
    return replace(repeated_payment(line, order), payer=paid_by.payer, paid_by=paid_by)


def proposed(line: BankLine, proposal: OpenProposal) -> Candidate:
    """Build the candidate of an open proposal, whether or not one of its amounts fits."""
    ranges = (near_range(amount, 0, line.currency) for amount in sorted(proposal.amounts))
    fitting = [near for near in ranges if line.whole_amount in near]
    return Candidate(
        amount=line.whole_amount,
        entries=(),
        recorded=fitting[-1] if fitting else NearRange.only(0),
        dues={},
        payer=proposal.payer,
        proposal=proposal,
    )


def recorded_settlements(line: BankLine, entries: Sequence[RecordedEntry]) -> Iterator[Candidate]:
    """Yield the larger moves that may include a QRIS settlement: its gross, or several days'."""
    if line.origin is not LineOrigin.QRIS:
        return
    for entry in entries:
        is_larger = entry.source is AccountKind.QRIS and entry.amount > line.whole_amount
        if is_larger and entry.at >= line.paid_at - _MOVED_BEFORE_SETTLEMENT:
            yield Candidate.of_entries(line, [entry])


def _by_courier(line: BankLine, entries: Sequence[RecordedEntry]) -> list[list[RecordedEntry]]:
    """Group the couriers' entries around a payout's line, the nearest first."""
    if line.origin is not LineOrigin.PAYOUT:
        return []
    groups = defaultdict(list)
    for entry in sorted(entries, key=lambda entry: entry.distance(line)):
        if entry.is_from_courier and entry.distance(line) <= MAX_GAP:
            groups[entry.payer_id].append(entry)
    return list(groups.values())


def _by_payer(items: Sequence[Item]) -> list[list[Item]]:
    """Group items by payer, oldest first. One without a payer stays alone."""
    groups = defaultdict(list)
    for item in sorted(items, key=_time_of):
        groups[item.payer_id or item.id].append(item)
    return list(groups.values())


def _time_of(item: Item) -> datetime:
    return item.at if isinstance(item, RecordedEntry) else item.placed_at


def _exact_ranges(item: Item, currency: str) -> list[NearRange]:
    return [NearRange.only(near.exact) for near in _widest_ranges(item, currency)]


def _widest_ranges(item: Item, currency: str) -> list[NearRange]:
    distance = max_distance(currency)
    if isinstance(item, OpenOrder):
        today = {item.due_now, item.outstanding} - {0}
        amounts = [*sorted(today), *item.earlier_dues]
    elif item.kind is LinkKind.RECEIPT and not item.is_from_courier:
        amounts = [item.amount]
        distance *= 2 * len(item.order_ids)  # it may itself be at either end of their range
    else:
        return [NearRange.only(item.amount)]
    return [NearRange(due, max(due - distance, 1), due + distance) for due in amounts]


def _correctable(
    entry: RecordedEntry, orders: Mapping[OrderId, Order], receipts: Mapping[UUID, Payment]
) -> NearRange:
    if entry.is_from_courier or entry.id not in receipts:
        return NearRange.only(entry.amount)
    return near_sum(near_receipt(receipts[key], orders) for key in entry.ids)
