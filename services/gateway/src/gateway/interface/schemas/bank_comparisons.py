"""Response schemas of the comparison between a bank account and the books."""

from dataclasses import asdict
from datetime import date, datetime
from decimal import Decimal
from typing import Self
from uuid import UUID

from pydantic import Field

from commerce_agent.application.queries.bank_comparisons import BankComparison
from gateway.interface.schemas.bank_lines import BankAmount, SuggestedEntry
from gateway.interface.schemas.common import ResponseBody


class BankDifference(ResponseBody):
    """The bank's balance less ours. The other fields add up to `total`."""

    total: BankAmount
    unexplained_lines: BankAmount = Field(description="Lines that are in no entry.")
    missing_entries: BankAmount = Field(description="Minus the entries that the bank lacks.")
    missing_lines: BankAmount = Field(description="Changes of the bank's balance without a line.")
    rounding: BankAmount = Field(description="The bank's sen, which the books do not count.")
    opening_balance: BankAmount = Field(description="What remains.")


class MissingEntry(SuggestedEntry):
    amount: int = Field(description="In the shop's minor units. Negative for money that went out.")


class BankComparisonResponse(ResponseBody):
    account_id: UUID
    account_name: str
    account_number: str
    first_day: date | None = Field(description="The first compared day; null without lines.")
    as_of: datetime | None = Field(description="The end of the compared time; null without lines.")
    bank_balance: BankAmount | None = Field(description="Null if the bank gave none.")
    our_balance: BankAmount = Field(description="At `as_of`, or now without `bank_balance`.")
    difference: BankDifference | None
    unexplained_line_count: int
    missing_entry_count: int
    private_lines: BankAmount = Field(
        description="The part of `difference.unexplained_lines` that is not the shop's."
    )
    private_line_count: int = Field(description="They are also in `unexplained_line_count`.")
    missing_receipt_count: int = Field(
        description="Customers' recorded transfers within the lines' days that no line shows."
    )
    later_receipt_count: int = Field(description="Such transfers after those days.")

    @classmethod
    def of(cls, comparison: BankComparison) -> Self:
        def amount(value: Decimal) -> BankAmount:
            return BankAmount(amount=value, currency=comparison.currency)

        difference = None
        if comparison.difference is not None:
            parts = asdict(comparison.difference)
            difference = BankDifference(**{name: amount(part) for name, part in parts.items()})
        days = comparison.days
        bank_balance = comparison.bank_balance
        return cls(
            account_id=comparison.account.id,
            account_name=comparison.account.name,
            account_number=comparison.account.number,
            first_day=days.first_day if days else None,
            as_of=days.until if days else None,
            bank_balance=None if bank_balance is None else amount(bank_balance),
            our_balance=amount(comparison.our_balance),
            difference=difference,
            unexplained_line_count=comparison.unexplained_lines.count,
            missing_entry_count=comparison.missing_entries.count,
            private_lines=amount(comparison.private_lines.amount),
            private_line_count=comparison.private_lines.count,
            missing_receipt_count=comparison.missing_receipts.count,
            later_receipt_count=comparison.later_receipts.count,
        )
