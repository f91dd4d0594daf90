"""The deposit rules of a shop or a product."""

from dataclasses import dataclass
from datetime import time, timedelta
from decimal import Decimal
from math import ceil
from typing import Final

from shared.kernel.errors import Invalid

MAX_DEPOSIT: Final = 10**12
MAX_DUE_DAYS: Final = 365
DEFAULT_DUE_DAYS: Final = 7
DUE_TIME: Final = time(12)
"""The local time at which money is due on an agreed day."""
ROUNDING_STEP: Final = 1000
"""In rupiah."""


class BadDeposit(Invalid):
    code = "bad_deposit"
    message = "A deposit is either 1 to 100 percent or an amount above zero."


@dataclass(frozen=True, slots=True, kw_only=True)
class DepositRule:
    """A percentage, or an amount in minor units. Raises `BadDeposit`."""

    percent: int | None = None
    amount: int | None = None
    """Per order in a shop's rule, and per whole unit in a product's."""

    def __post_init__(self) -> None:
        value, maximum = (self.percent, 100) if self.amount is None else (self.amount, MAX_DEPOSIT)
        if None not in (self.percent, self.amount) or not 1 <= (value or 0) <= maximum:
            raise BadDeposit

    def of(self, amount: int, *, units: int | Decimal = 1) -> int:
        """Return the part of an amount that is paid in advance."""
        if self.percent is not None:
            return (amount * self.percent + 50) // 100
        return min(ceil((self.amount or 0) * units), amount)


@dataclass(frozen=True, slots=True, kw_only=True)
class DepositSettings:
    """A shop's terms for deposits. Raises `BadDeposit`."""

    rule: DepositRule | None = None
    """For the products without a rule of their own. ``None`` if they are paid in full."""
    min_total: int = 0
    """The lowest total to which ``rule`` applies."""
    made_to_order_only: bool = False
    """True if ``rule`` covers only the products that have a lead time."""
    round_to: int = 0
    """A computed deposit becomes the nearest multiple of this: zero or `ROUNDING_STEP`."""
    due_days: int | None = None
    """Days from the first part payment until the rest is due, if the order has no agreed time.

    With ``None`` it is due by the ready day, or after `DEFAULT_DUE_DAYS` if there is none.
    """
    approval_above: int | None = None
    """A customer's order that leaves more than this without prepayment waits for staff."""

    def __post_init__(self) -> None:
        if not 0 <= (self.approval_above or 0) <= MAX_DEPOSIT:
            raise BadDeposit("This amount is out of range.", field="approval_above")
        if not 0 <= self.min_total <= MAX_DEPOSIT:
            raise BadDeposit("The lowest total is out of range.", field="min_total")
        if self.round_to not in (0, ROUNDING_STEP):
            raise BadDeposit("Deposits are rounded to Rp1.000 or not at all.", field="round_to")
        if self.due_days is not None and not 1 <= self.due_days <= MAX_DUE_DAYS:
            raise BadDeposit("The rest is due after 1 to 365 days.", field="due_days")

    def needs_approval(self, unpaid: int) -> bool:
        return self.approval_above is not None and unpaid > self.approval_above

    def rule_for(self, total: int, *, is_made_to_order: bool) -> DepositRule | None:
        """Return the rule for a product without its own, in an order of this total."""
        is_covered = is_made_to_order or not self.made_to_order_only
        return self.rule if is_covered and total >= self.min_total else None

    def apply(self, rule: DepositRule, total: int) -> int:
        """Return the deposit that one rule asks of a total. A named amount is not rounded."""
        return rule.of(total) if rule.amount else self.rounded(rule.of(total), total)

    def rounded(self, deposit: int, total: int) -> int:
        """Round a part of the total to the nearest step, but not to zero or beyond the total."""
        if not self.round_to or deposit >= total:
            return deposit
        steps = (deposit + self.round_to // 2) // self.round_to
        return min(max(steps, 1) * self.round_to, total)

    @property
    def term(self) -> timedelta | None:
        return None if self.due_days is None else timedelta(days=self.due_days)
