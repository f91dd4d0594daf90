"""Chooses the unique code that tells an order's transfers from all others."""

from collections.abc import Mapping, Set
from datetime import datetime, timedelta
from typing import Final, NamedTuple

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.payments import rules
from commerce_agent.domain.services.payments.deposits import dues_of
from commerce_agent.domain.services.pricing import Bill
from shared.kernel.money import Money

MAY_STILL_BE_PAID: Final = timedelta(days=3)
"""The customer of a basket or of an ended order may transfer its amount for this long."""
RECENTLY_PAID: Final = timedelta(days=30)
"""How long an amount that was paid is not given out again."""
_WHEN_CODES_RUN_OUT: Final = (timedelta(days=7), timedelta(days=1), timedelta(0))
_ROUND: Final = 1_000
"""Anybody may transfer a multiple of this, so such an amount identifies no order."""


class UniqueCode(NamedTuple):
    """What is added to a total, and the part of it that the balance after a deposit carries."""

    total: int = 0
    on_balance: int = 0


class Payable(NamedTuple):
    """What a customer has yet to pay of a bill without a code, in minor units."""

    total: int
    deposit: int
    """Zero if there is no deposit, or if it is paid."""
    currency: str

    @classmethod
    def of(cls, bill: Bill, paid: int) -> Payable:
        return cls(bill.total.amount - paid, max(bill.deposit - paid, 0), bill.total.currency)

    @property
    def balance(self) -> int:
        return self.total - self.deposit

    def coded_ranges(self) -> list[range]:
        """Return the amounts that any code can make of the total, the deposit and the balance."""
        count = rules.max_unique_amount(self.currency)
        bases = {self.total, self.deposit, self.balance} if self.deposit else {self.total}
        return [range(base + 1, base + count + 1) for base in sorted(bases)]


def choose_code(
    payable: Payable, taken: Mapping[int, datetime | None], *, seed: int, at: datetime
) -> UniqueCode:
    """Choose a code that makes the total, the deposit and the balance each unique.

    ``taken`` has the time at which an amount was last paid, or ``None`` if an order awaits it.
    When the codes run out, the amounts that were paid longest ago are used again. If every code
    is awaited, there is none.
    """
    if payable.total <= 0:
        # A change that costs no more keeps the code that came with its deposit.
        paid_code = -payable.total
        is_code = paid_code <= rules.max_unique_amount(payable.currency)
        return UniqueCode(paid_code, paid_code) if is_code else UniqueCode()

    round_amounts = {n for amounts in payable.coded_ranges() for n in amounts if not n % _ROUND}
    for age in (RECENTLY_PAID, *_WHEN_CODES_RUN_OUT):
        recent = {n for n, paid_at in taken.items() if paid_at is None or at - paid_at < age}
        code = _free_code(payable, recent | round_amounts, seed)
        if code is not None:
            return code
    return UniqueCode()


def _free_code(payable: Payable, taken: Set[int], seed: int) -> UniqueCode | None:
    total = Money(payable.total, payable.currency)
    unusable_totals = set(taken)
    while code := rules.unique_amount(total, unusable_totals, seed=seed):
        if not payable.deposit:
            return UniqueCode(code, on_balance=code)
        for on_balance in (*range(code // 2, 0, -1), *range(code // 2 + 1, code)):
            deposit = payable.deposit + code - on_balance
            balance = payable.balance + on_balance
            if deposit != balance and deposit not in taken and balance not in taken:
                return UniqueCode(code, on_balance)
        unusable_totals.add(payable.total + code)
    return None


def coded_amounts(order: Order) -> set[int]:
    """Return those of the next payment and all that is outstanding which carry a unique code.

    They are not certain to be unique: a correction or a part payment changes them.
    """
    if not order.has_unique_amount:
        return set()

    dues = dues_of(order)
    if order.settled in (0, order.adjustments.carried):
        amounts = {dues.now, dues.rest}
    elif _is_code_paid(order):
        amounts = set()
    else:
        amounts = {dues.rest}
    return {amount for amount in amounts if amount > 0 and amount % _ROUND}


def _is_code_paid(order: Order) -> bool:
    """Check whether the payments so far may have included the whole code."""
    was_on_deposit = order.deposit > 0 and not order.terms.balance_code
    was_paid_before_correction = order.corrected_at is not None and order.settled > order.deposit
    return was_on_deposit or was_paid_before_correction
