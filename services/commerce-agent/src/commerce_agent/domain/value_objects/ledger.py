"""The ledger of a payment: its accounts, postings and balance."""

from dataclasses import dataclass, replace
from enum import StrEnum

from commerce_agent.domain.value_objects.ids import OrderId, RefundId
from commerce_agent.domain.value_objects.payments import ManualMethod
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
    BORNE = "borne"
    """A kept fee that the shop stands in for, so that the customer gets all that they paid."""
    ADVANCED = "advanced"
    """The shop's own money that stands in for what a courier holds, until that is remitted."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Posting:
    """An amount that moved from one account to another."""

    debit: LedgerAccount
    credit: LedgerAccount
    amount: Money
    order_id: OrderId | None = None
    """The order whose money `LedgerAccount.ALLOCATED` holds, unless it is the payment's own."""
    actor: str = ""
    fee_order_id: OrderId | None = None
    """The order whose fee `LedgerAccount.BORNE` holds, unless it is the payment's own."""
    refund_method: ManualMethod | None = None
    """The method and account of a refund, if they differ from its receipt's."""
    refund_account: str | None = None
    refund_id: RefundId | None = None
    """The refund that staff paid themselves, which a bank line can be linked to."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Balance:
    """Minor units: captured + borne + advanced - refunded = allocated + unapplied."""

    currency: str
    captured: int = 0
    refunded: int = 0
    allocated: int = 0
    unapplied: int = 0
    borne: int = 0
    advanced: int = 0
    """Negative for a receipt that repaid an advance."""

    @property
    def left(self) -> int:
        """The amount that can still be refunded."""
        return self.captured + self.borne + self.advanced - self.refunded

    def capture(self, amount: int, *, applied: bool) -> tuple[Balance, tuple[Posting, ...]]:
        """Return the balance and postings after a capture."""
        return self.add(amount, LedgerAccount.CAPTURED, applied=applied)

    def add(
        self, amount: int, source: LedgerAccount, *, applied: bool
    ) -> tuple[Balance, tuple[Posting, ...]]:
        """Return the balance and postings after money comes from ``source``, or goes back to it."""
        account = LedgerAccount.ALLOCATED if applied else LedgerAccount.UNAPPLIED
        changes = {source: -amount if source is LedgerAccount.REFUNDED else amount, account: amount}
        after = replace(self, **{k.value: getattr(self, k.value) + n for k, n in changes.items()})
        return after, self._postings(
            (source, account, max(amount, 0)), (account, source, max(-amount, 0))
        )

    def refund(self, amount: int) -> tuple[Balance, tuple[Posting, ...]]:
        """Return the balance and postings after a refund, which uses unapplied money first."""
        after, postings = self._withdraw(amount, LedgerAccount.REFUNDED)
        return replace(after, refunded=self.refunded + amount), postings

    def reverse(self) -> tuple[Balance, tuple[Posting, ...]]:
        """Return the balance and postings after the provider reverses the remaining amount."""
        after, postings = self._withdraw(self.left, LedgerAccount.CAPTURED)
        return replace(after, captured=self.captured - self.left), postings

    def apply(self, amount: int) -> tuple[Balance, tuple[Posting, ...]]:
        """Return the balance and postings after money is applied, or taken off if negative."""
        after = replace(self, unapplied=self.unapplied - amount, allocated=self.allocated + amount)
        return after, self._postings(
            (LedgerAccount.UNAPPLIED, LedgerAccount.ALLOCATED, max(amount, 0)),
            (LedgerAccount.ALLOCATED, LedgerAccount.UNAPPLIED, max(-amount, 0)),
        )

    def _withdraw(self, amount: int, to: LedgerAccount) -> tuple[Balance, tuple[Posting, ...]]:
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
