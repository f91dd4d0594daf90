"""The response with a period's financial summary."""

from datetime import date
from typing import Self

from pydantic import BaseModel, Field

from commerce_agent.application.ports.financial_summary import Positions
from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.application.services.reports.financial_summary import FinancialSummary


class PositionsResponse(BaseModel):
    owed: Amount = Field(
        description="What customers owe for goods that have left, after the money held for each."
    )
    deposits: Amount = Field(description="Customers' money that pays for no such goods.")
    with_couriers: Amount = Field(description="COD money, from dispatch until its payout.")
    accounts: Amount = Field(description="The sum of the accounts, without the couriers'.")

    @classmethod
    def of(cls, positions: Positions, currency: str) -> Self:
        return cls(**{key: Amount(getattr(positions, key), currency) for key in cls.model_fields})


class FinancialSummaryResponse(BaseModel):
    """`received` - `refunded` = `turnover` + `kept_deposits` - `waived` - `withheld`, less the rise
    in `owed` and `with_couriers`, plus that in `deposits`. `accounts` rise by `left` - `drawings`.
    """

    first: date = Field(serialization_alias="from")
    last: date = Field(serialization_alias="to")
    is_complete: bool = Field(
        description="False while older orders are being counted, or if the figures do not add up."
    )
    turnover: Amount = Field(description="The totals of the orders that left, less returns.")
    year_turnover: Amount = Field(description="`turnover` from 1 January until `to`.")
    waived: Amount
    withheld: Amount = Field(description="Fees that couriers and banks kept of payments.")
    kept_deposits: Amount
    received: Amount = Field(description="Customers' money that reached the shop's accounts.")
    refunded: Amount
    other_income: Amount
    expenses: dict[str, Amount] = Field(description="By category, with the owner's drawings.")
    left: Amount = Field(description="All money that came, less all that went except `drawings`.")
    drawings: Amount
    opening: PositionsResponse
    closing: PositionsResponse
    owed_to_suppliers: Amount = Field(description="At the period's end.")
    profit: Amount | None = Field(
        description="Without custom lines and tax. Null if a product that was sold has no cost, or"
        " without the scope `products:write`."
    )

    @classmethod
    def of(cls, summary: FinancialSummary, *, is_complete: bool) -> Self:
        def money(amount: int) -> Amount:
            return Amount(amount, summary.currency)

        sums = summary.sums
        return cls(
            first=summary.period.first,
            last=summary.period.last,
            is_complete=is_complete and summary.adds_up,
            turnover=money(summary.turnover),
            year_turnover=money(summary.year_turnover),
            waived=money(sums.flows.waived),
            withheld=money(sums.flows.withheld),
            kept_deposits=money(sums.flows.kept),
            received=money(sums.received),
            refunded=money(sums.refunded),
            other_income=money(sums.other_income),
            expenses={key.value: money(each) for key, each in sums.expenses.items() if each},
            left=money(summary.left),
            drawings=money(summary.drawings),
            opening=PositionsResponse.of(sums.opening, summary.currency),
            closing=PositionsResponse.of(sums.closing, summary.currency),
            owed_to_suppliers=money(sum(each.amount for each in summary.suppliers)),
            profit=None if summary.profit is None else money(summary.profit),
        )
