"""A payment's balance and its double-entry ledger postings."""

from dataclasses import dataclass, replace
from enum import StrEnum

from shared.kernel.money import Money


class LedgerAccount(StrEnum):
    """The ledger accounts. A debit increases an account and a credit decreases it."""

    CAPTURED = "captured"
    """Money received by the provider, less reversals."""
    REFUNDED = "refunded"
    """Money refunded to the customer."""
    ALLOCATED = "allocated"
    """Money applied to an order."""
    UNAPPLIED = "unapplied"
    """Money not applied to an order. It is owed to the customer until staff decide."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Posting:
    """An amount that moved from one account to another."""

    debit: LedgerAccount
    credit: LedgerAccount
    amount: Money


@dataclass(frozen=True, slots=True, kw_only=True)
class Balance:
    """Minor units of one currency. At any time captured - refunded = allocated + unapplied."""

    currency: str
    captured: int = 0
    refunded: int = 0
    allocated: int = 0
    unapplied: int = 0

    @property
    def left(self) -> int:
        """The amount that can still be refunded."""
        return self.captured - self.refunded

    def capture(self, amount: int, *, applied: bool) -> tuple["Balance", tuple[Posting, ...]]:
        """Return the balance and postings after a capture."""
        account = LedgerAccount.ALLOCATED if applied else LedgerAccount.UNAPPLIED
        after = replace(
            self,
            captured=self.captured + amount,
            **{account.value: getattr(self, account.value) + amount},
        )
        return after, self._postings((LedgerAccount.CAPTURED, account, amount))

    def refund(self, amount: int) -> tuple["Balance", tuple[Posting, ...]]:
        """Return the balance and postings after a refund, which uses unapplied money first."""
        after, postings = self._withdraw(amount, LedgerAccount.REFUNDED)
        return replace(after, refunded=self.refunded + amount), postings

    def reverse(self) -> tuple["Balance", tuple[Posting, ...]]:
        """Return the balance and postings after the provider reverses the remaining amount."""
        after, postings = self._withdraw(self.left, LedgerAccount.CAPTURED)
        return replace(after, captured=self.captured - self.left), postings

    def _withdraw(self, amount: int, to: LedgerAccount) -> tuple["Balance", tuple[Posting, ...]]:
        unapplied = min(amount, self.unapplied)
        allocated = amount - unapplied
        after = replace(
            self, unapplied=self.unapplied - unapplied, allocated=self.allocated - allocated
        )
        return after, self._postings(
            (LedgerAccount.UNAPPLIED, to, unapplied), (LedgerAccount.ALLOCATED, to, allocated)
        )

    def _postings(self, *moves: tuple[LedgerAccount, LedgerAccount, int]) -> tuple[Posting, ...]:
        return tuple(
            Posting(debit=debit, credit=credit, amount=Money(amount, self.currency))
            for debit, credit, amount in moves
            if amount
        )
