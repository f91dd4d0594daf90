"""The rows of the reports on profit, earned and still unpaid."""

import datetime
from dataclasses import dataclass, field
from typing import Self

from commerce_agent.application.ports.reports import Metric, UnpaidStage
from commerce_agent.application.services.reports.figures import ZERO, Amount, Sums, share
from commerce_agent.application.services.reports.sales_rows import ChargesRow
from commerce_agent.domain.entities.orders.write_off import WriteOffKind


@dataclass(frozen=True, slots=True, kw_only=True)
class GrossProfitRow:
    """`gross_profit` = `sales_with_cost` - `cost`. Items without a cost are left out of it.

    `net_profit` = `income` + `other_income` - `refunds` - `waived` - `cost` - `lost_goods` -
    `stock_losses` - `expenses`, without tax.
    Less `late_expenses`, it has each expense on the day it was paid.
    """

    date: datetime.date
    gross_profit: Amount = field(metadata={"description": "`sales_with_cost` less `cost`."})
    sales_with_cost: Amount = field(
        metadata={
            "description": "Items that had a cost when they were ordered, on the day of full"
            " payment: their price after discounts, without tax, service or shipping. A refund"
            " subtracts its items on its own day, at their price before any waiver. If the whole"
            " debt was waived, a returned unit is subtracted when it arrives, or when its exchange"
            " ends without a replacement."
        }
    )
    cost: Amount = field(
        metadata={
            "description": "The cost of those items. It comes off when they go back into stock:"
            " with the refund, or when a return's parcel is received."
        }
    )
    margin: float | None = field(
        metadata={"description": "`gross_profit` divided by `sales_with_cost`."}
    )
    sales_without_cost: Amount = field(
        metadata={
            "description": "Catalogue items without a cost. Custom lines have none and count only"
            " in `income`."
        }
    )
    income: Amount = field(
        default=ZERO,
        metadata={
            "description": "The bills of paid orders without tax: items, shipping, service, fees,"
            " unique codes and rounding. Kept deposits count too. An exchange moves its units to"
            " the replacement's bill."
        },
    )
    refunds: Amount = field(
        default=ZERO,
        metadata={
            "description": "Refunds of `income`, without their tax. A full refund takes back all"
            " of an order's income."
        },
    )
    waived: Amount = field(default=ZERO, metadata={"description": "Balances that staff waived."})
    lost_goods: Amount = field(
        default=ZERO,
        metadata={
            "description": "The cost of goods that a cancelled order, or one that its provider"
            " reversed, did not put back into stock, such as a lost parcel's."
        },
    )
    expenses: Amount = field(
        default=ZERO,
        metadata={
            "description": "The cash book's expenses, without stock purchases and the owner's"
            " drawings."
        },
    )
    net_profit: Amount | None = field(
        default=ZERO,
        metadata={
            "description": "What the owner earned, without tax. Null if catalogue items were sold"
            " without a cost, or only custom lines were."
        },
    )
    stock_losses: Amount = field(
        default=ZERO,
        metadata={
            "description": "The cost of units that stock counts lost, less those that were found."
        },
    )
    other_income: Amount = field(
        default=ZERO,
        metadata={"description": "Money that came without an order, on the day it was recorded."},
    )
    late_expenses: Amount = field(
        default=ZERO,
        metadata={
            "description": "Expenses with an earlier `paid_at`: added on that day, and subtracted"
            " on the day they were recorded. It is the only amount that changes for an earlier"
            " day."
        },
    )

    @classmethod
    def of(cls, day: datetime.date, sums: Sums, currency: str) -> Self:
        sales, cost, uncosted = (sums[Metric.PROFIT, key] for key in ("sales", "cost", "uncosted"))
        bills = ChargesRow.of(day, sums, currency)
        deposits = sums[Metric.KEPT_DEPOSITS, currency] + sums[Metric.PROFIT, "fees_on_deposits"]
        income = bills.sales.amount - bills.tax.amount - bills.included_tax.amount + deposits
        other_income = sums[Metric.OTHER_INCOME, ""]
        deducted = {
            "refunds": sums[Metric.PROFIT, "refunds"],
            "waived": sums[Metric.WRITE_OFFS, WriteOffKind.WAIVED],
            "cost": cost,
            "lost_goods": sums[Metric.PROFIT, "lost"],
            "stock_losses": sums[Metric.STOCK_LOSSES, ""],
            "expenses": sums[Metric.EXPENSES, currency],
        }
        net_profit = Amount(income + other_income - sum(deducted.values()), currency)
        has_only_custom_lines = bills.sales.amount > 0 and not (
            sales or cost or deducted["refunds"] or deducted["waived"]
        )
        return cls(
            date=day,
            gross_profit=Amount(sales - cost, currency),
            sales_with_cost=Amount(sales, currency),
            margin=share(sales - cost, max(sales, 0)),
            sales_without_cost=Amount(uncosted, currency),
            income=Amount(income, currency),
            late_expenses=Amount(sums[Metric.LATE_EXPENSES, ""], currency),
            other_income=Amount(other_income, currency),
            net_profit=None if uncosted or has_only_custom_lines else net_profit,
            **{name: Amount(value, currency) for name, value in deducted.items()},
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class UnpaidSalesRow:
    """Orders that are no sale until they are paid, and what they will add to the net profit."""

    stage: UnpaidStage = field(
        metadata={
            "description": "`delivered`: on credit, or by COD before the courier's payout."
            " `shipped`: on their way. `paid_before`: still in the shop, holding money, and once"
            " paid in full."
        }
    )
    orders: int
    sales: Amount = field(
        metadata={"description": "Their bills, less what was refunded or came back."}
    )
    profit: Amount = field(
        metadata={
            "description": "What paying them adds to `net_profit`, before postage or fees still to"
            " be recorded."
        }
    )
