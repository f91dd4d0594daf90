"""Expense: an entry for money that the shop spent, or that a courier or provider kept."""

from enum import StrEnum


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
