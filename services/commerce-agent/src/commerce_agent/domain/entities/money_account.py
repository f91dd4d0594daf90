"""MoneyAccount: a place where the shop's money is, and the entries that only it has."""

from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import StrEnum
from typing import Final
from uuid import UUID

from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.ids import new_id

PREPAID_METHOD: Final = "courier_balance"
"""The method of the prepaid balance from which a courier service takes its charges."""


class MoneyAccountNotFound(NotFound):
    code = "money_account_not_found"
    message = "There is no such account."


class MoneyAccountExists(Conflict):
    code = "money_account_exists"
    message = "The shop already has a bank account with this number."


class BadMoneyAccount(Invalid):
    """``data['field']`` names the value that is wrong."""

    code = "bad_money_account"
    message = "The account's details are not valid."


class AccountEntryNotFound(NotFound):
    code = "account_entry_not_found"
    message = "There is no such move or income."


class BadAccountEntry(Invalid):
    """``data['field']`` names the value that is wrong."""

    code = "bad_account_entry"
    message = "The details of the move or income are not valid."


class AccountEntryNotReversible(Conflict):
    code = "account_entry_not_reversible"
    message = "Only a move or income that was entered by hand can be reversed, and only once."


class AccountKind(StrEnum):
    BANK = "bank"
    CASH = "cash"
    QRIS = "qris"
    """The shop's own code: money that customers paid and the bank has not yet settled."""
    PROVIDER = "provider"
    """A balance at a payment provider, or the prepaid balance at a courier service."""
    COURIER = "courier"
    """COD money that a courier has collected and not yet paid out."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MoneyAccount:
    """An account. Its balance is the opening balance plus the cash book's entries since."""

    id: MoneyAccountId
    kind: AccountKind
    name: str
    """Such as "BCA 1234567890". Empty for the drawer and QRIS, of which a shop has one each."""
    number: str
    """A bank account's digits; otherwise empty."""
    method: str
    """The payment method under which the cash book lists its moves, income and expenses."""
    opening_balance: int = 0
    opening_day: date | None = None
    """The day at whose start it held `opening_balance`. Without one, all entries count."""
    is_hidden: bool = False
    """True if the console leaves it out while it is empty."""
    payout_days: int = 10
    """The days after a delivery within which a courier should pay out its money."""

    @property
    def pays_out(self) -> bool:
        """True if it holds customers' money until that is sent to the shop's bank."""
        holders = (AccountKind.COURIER, AccountKind.PROVIDER, AccountKind.QRIS)
        return self.kind in holders and not self.is_prepaid

    @property
    def is_prepaid(self) -> bool:
        return self.method == PREPAID_METHOD

    @property
    def label(self) -> str:
        """Its name or, if it is the only one of its method, that method's code."""
        return self.name if self.name and not self.is_prepaid else self.method

    @property
    def bank(self) -> str:
        return self.name.removesuffix(f" {self.number}")

    def can_be_renamed(self, settings: PaymentSettings) -> bool:
        """Check for a bank account that does not take its name from the payment settings."""
        is_in_settings = any(each.number == self.number for each in settings.bank_accounts)
        return self.kind is AccountKind.BANK and not is_in_settings

    @property
    def takes_payouts(self) -> bool:
        """True if a courier can pay out into it."""
        return self.kind in (AccountKind.BANK, AccountKind.CASH)


class AccountEntryKind(StrEnum):
    MOVE = "move"
    """One side of a move between two accounts."""
    INCOME = "income"
    """Income that pays no order, such as a courier's compensation."""
    COD_COLLECTED = "cod_collected"
    """A courier took a parcel's money at the door."""
    COD_RELEASED = "cod_released"
    """The courier no longer owes it: it became a receipt, or was waived or never collected."""

    @property
    def is_entered_by_staff(self) -> bool:
        return self in (AccountEntryKind.MOVE, AccountEntryKind.INCOME)


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountEntry:
    """Money that came into an account or, if negative, went out. It never changes."""

    account_id: MoneyAccountId
    kind: AccountEntryKind
    source_id: UUID
    """The move, income or order that caused it."""
    amount: int
    currency: str
    paid_at: datetime
    """When the money moved, which balances go by."""
    created_at: datetime
    """When it was recorded, which the cash book and the reports go by."""
    id: UUID = field(default_factory=new_id)
    position: int = 0
    """Its place among the entries of its source, each of which is written once."""
    other_account_id: MoneyAccountId | None = None
    """The account on the other side of a move."""
    order_id: OrderId | None = None
    reverses: UUID | None = None
    note: str = ""
    actor: str = ""
    member_id: UUID | None = None

    def reversal(self, *, position: int, note: str, actor: str, at: datetime) -> AccountEntry:
        """Return the entry that takes this one back, as if the money had never moved."""
        return replace(
            self,
            id=new_id(),
            position=position,
            amount=-self.amount,
            reverses=self.id,
            note=note,
            actor=actor,
            member_id=None,
            created_at=at,
        )
