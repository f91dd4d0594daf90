"""Matches the amounts read from a customer's receipts to what their orders and recap have due."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations
from typing import Final, NamedTuple

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payments.proof import ProofFile
from commerce_agent.domain.services.payments.amount_search import find_fits
from commerce_agent.domain.services.payments.deposits import dues_of
from commerce_agent.domain.services.payments.near_amounts import (
    NearRange,
    near_earlier,
    near_outstanding,
    near_range,
)
from commerce_agent.domain.services.pricing import total_before_payment
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from shared.kernel.money import Money

_MAX_EARLIER_FILES: Final = 3


@dataclass(frozen=True, slots=True)
class Candidate:
    """An order, or a basket with its recap, that a receipt may pay."""

    order: Order
    claimed: int = 0
    """The total of the receipts that already wait for it."""
    is_due: bool = True
    """False for an order that is paid or over. Only a receipt for it alone can match it."""

    def due(self) -> set[int]:
        """Return what is asked for next, all that is left, and the balance after a deposit."""
        if not self.is_due:
            return set()
        _, now, rest = dues_of(self.order)
        amounts = {now - self.claimed, rest - self.claimed}
        if self.claimed >= now:
            amounts.add(rest - now)
        return {amount for amount in amounts if amount > 0}

    def due_by_any_method(self) -> set[int]:
        """Return `due`, also without the method's unique code, fee and rounding."""
        return self._also_without_fees(self.due())

    def near_due(self) -> list[NearRange]:
        """Return the amounts that settle each of `due`, or what was due before a correction."""
        whole = near_outstanding(self.order)
        code = whole.exact - whole.low
        ranges = [near_range(amount, code, self.order.currency) for amount in sorted(self.due())]
        return [*ranges, *near_earlier(self.order)] if ranges else []

    def ever_asked(self) -> set[int]:
        """Return the amounts that a repeated or late receipt shows."""
        order = self.order
        _, now, rest = dues_of(order)
        total = order.total.amount
        amounts = {now, rest, total, order.deposit, total - order.deposit}
        amounts.update(order.earlier_dues)
        amounts.update(earlier.total for earlier in order.terms.earlier_totals)
        if not order.takes_charges:  # staff may have asked for any part in the chat
            amounts.add(order.paid)
        return self._also_without_fees(amounts)

    def _also_without_fees(self, amounts: set[int]) -> set[int]:
        order = self.order
        fees = _method_charges(order)
        parts = {fees}
        if order.deposit:
            parts |= {order.terms.balance_code, fees - order.terms.balance_code}
        both = amounts | {amount - part for amount in amounts if amount for part in parts}
        return {amount for amount in both if amount > 0}


class Match(NamedTuple):
    """Files whose amounts together pay these orders."""

    files: tuple[ProofFile, ...]
    orders: tuple[Order, ...]


def total_read(files: Iterable[ProofFile]) -> int:
    """Add up the amounts that were read. A file that was sent twice counts once."""
    distinct = {(file.digest or file.id, file.read_amount or 0) for file in files}
    return sum(amount for _, amount in distinct)


def proof_method(order: Order) -> ManualMethod:
    """Return how a proof's money came. Cash has no proof, so its customer has transferred."""
    is_qris = order.payment_method is PaymentMethod.QRIS
    return ManualMethod.QRIS if is_qris else ManualMethod.BANK_TRANSFER


def due_by_transfer(order: Order) -> Money | None:
    """Return what a COD order has due without its COD fee, while no courier has the parcel.

    ``None`` if there is no such fee to drop.
    """
    if order.payment_method is not PaymentMethod.COD or not order.is_in_shop:
        return None
    surcharge = _method_charges(order)
    due = order.outstanding.amount - surcharge
    return Money(due, order.currency) if surcharge > 0 and due > 0 else None


def find_match(
    file: ProofFile,
    earlier: Sequence[ProofFile],
    candidates: Sequence[Candidate],
    *,
    named: Collection[Order] = (),
) -> Match | None:
    """Find what a receipt pays, alone or with ``earlier`` ones that have matched nothing.

    An exact amount wins over one without fees, a repeated one and a near one. Then fewer files
    win, then fewer orders, then the earlier candidate. The match includes every ``named`` order,
    or the basket that replaces it.
    """
    recent = [other for other in earlier if other.read_amount][-_MAX_EARLIER_FILES:]
    file_groups = [(*others, file) for others in _subsets(recent)]

    for amounts_of in (Candidate.due, Candidate.due_by_any_method):
        asked = {each: [*map(NearRange.only, sorted(amounts_of(each)))] for each in candidates}
        if match := _first_match(file_groups, asked, named):
            return match

    for candidate in candidates:
        if file.read_amount in candidate.ever_asked() and _includes([candidate], named):
            return Match((file,), (candidate.order,))
    return _first_match(file_groups, {each: each.near_due() for each in candidates}, named)


def _method_charges(order: Order) -> int:
    """Return what the payment method adds to the total."""
    before_payment = total_before_payment(order.subtotal, order.charges).amount
    return order.total.amount - before_payment - order.terms.weighing_rounding


def _first_match(
    file_groups: Sequence[tuple[ProofFile, ...]],
    asked: Mapping[Candidate, Sequence[NearRange]],
    named: Collection[Order],
) -> Match | None:
    fits = list(find_fits(sorted(set(map(total_read, file_groups))), asked))
    for files in file_groups:
        for group in (list(fit.parts) for fit in fits if fit.amount == total_read(files)):
            if _includes(group, named) and not _has_change_and_original(group):
                return Match(files, tuple(candidate.order for candidate in group))
    return None


def _subsets(files: Sequence[ProofFile]) -> Iterator[tuple[ProofFile, ...]]:
    for size in range(len(files) + 1):
        yield from combinations(files, size)


def _has_change_and_original(group: Sequence[Candidate]) -> bool:
    replaced = {candidate.order.replaces for candidate in group}
    return any(candidate.order.id in replaced for candidate in group)


def _includes(group: Sequence[Candidate], named: Collection[Order]) -> bool:
    ids = {candidate.order.id for candidate in group}
    replaced = {candidate.order.replaces for candidate in group}
    return all(order.id in ids or order.id in replaced for order in named)
