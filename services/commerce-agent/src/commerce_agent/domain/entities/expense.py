"""Expense: an entry for money that the shop spent, or that a courier or provider kept."""

from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import StrEnum
from uuid import UUID

from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId, PaymentId
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.ids import new_id


class ExpenseNotFound(NotFound):
    code = "expense_not_found"
    message = "There is no such expense."


class BadExpense(Invalid):
    """``data['field']`` names the value that is wrong."""

    code = "bad_expense"
    message = "The expense's details are not valid."


class ExpenseNotReversible(Conflict):
    code = "expense_not_reversible"
    message = "Only an expense that was entered by hand can be reversed, and only once."


class ExpenseCategory(StrEnum):
    SHIPPING = "shipping"
    FEES = "fees"
    PACKAGING = "packaging"
    WAGES = "wages"
    RENT = "rent"
    UTILITIES = "utilities"
    ADVERTISING = "advertising"
    OTHER = "other"
    STOCK_PURCHASE = "stock_purchase"
    OWNER_DRAWING = "owner_drawing"

    @property
    def lowers_profit(self) -> bool:
        """False for stock, which counts when it is sold, and for the owner's own money."""
        return self not in (ExpenseCategory.STOCK_PURCHASE, ExpenseCategory.OWNER_DRAWING)


class ExpenseSource(StrEnum):
    MANUAL = "manual"
    COURIER_CHARGE = "courier_charge"
    PROVIDER_FEE = "provider_fee"
    COLLECTION_FEE = "collection_fee"
    """Withheld from a receipt, so it left none of the shop's accounts. The trigger
    ``record_collection_fees`` books it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Expense:
    """An entry in minor units. It never changes: a negative one takes earlier ones back."""

    source: ExpenseSource
    source_id: UUID
    """The shipment, payment or order that caused it. For a manual one, its first entry."""
    category: ExpenseCategory
    amount: int
    currency: str
    method: str
    created_at: datetime
    id: UUID = field(default_factory=new_id)
    position: int = 0
    """Its place among the entries of its source, each of which is written once."""
    account: str = ""
    money_account_id: MoneyAccountId | None = None
    """The account that paid it, if staff chose one. Otherwise `method` and `account` tell."""
    is_move_fee: bool = False
    """True for the fee of the move `source_id`, with which it is reversed."""
    paid_at: datetime | None = None
    """When the money left, if not at `created_at`. Balances and late expenses go by it."""
    note: str = ""
    order_id: OrderId | None = None
    payment_id: PaymentId | None = None
    actor: str = ""
    member_id: UUID | None = None

    def reversal(self, *, note: str, actor: str, at: datetime) -> Expense:
        """Return the entry that takes this one back. Raises `ExpenseNotReversible`."""
        if self.source is not ExpenseSource.MANUAL or self.position:
            raise ExpenseNotReversible
        return replace(
            self,
            id=new_id(),
            position=1,
            amount=-self.amount,
            note=note,
            actor=actor,
            paid_at=self.paid_at or self.created_at,
            created_at=at,
        )
