"""The rows of the reports on sales: revenue, charges, payment methods and vouchers."""

import datetime
from dataclasses import dataclass, field
from typing import Final, Self

from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.services.reports.figures import ZERO, Amount, Sums
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.services.pricing import ChargeKind

MONEY_METRICS: Final = (
    Metric.SALES,
    Metric.REFUNDS,
    Metric.REVERSALS,
    Metric.TAKEN_OFF,
    Metric.UNAPPLIED,
    Metric.ORDER_TOTALS,
    Metric.KEPT_DEPOSITS,
    Metric.OPENING_BALANCES,
)
"""The metrics that `SalesRow` shows under their own names."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SalesRow:
    """`revenue` = `sales` - `refunds` - `reversals` - `taken_off`.

    It also equals `order_totals` - `waived` - `collection_fees` + `part_payments` + `kept_deposits`
    - `refunds`. `revenue` + `unapplied` = `net_cash`, the cash book's net.
    """

    date: datetime.date
    revenue: Amount = field(
        metadata={
            "description": "`sales` less `refunds`, `reversals` and `taken_off`. Can be negative."
        }
    )
    sales: Amount = field(
        metadata={
            "description": "Money applied to orders, including shipping and deposits. A correction"
            " adds nothing."
        }
    )
    refunds: Amount = field(
        metadata={"description": "Money that left orders and was returned to the customer."}
    )
    orders_placed: int = field(metadata={"description": "Orders on the day they were confirmed."})
    orders_paid: int = field(
        metadata={
            "description": "Orders on the day they were paid in full. A reversal subtracts the"
            " order on its own day."
        }
    )
    average_order: Amount | None = field(
        metadata={"description": "`order_totals` divided by `orders_paid`."}
    )
    reversals: Amount = field(
        default=ZERO,
        metadata={"description": "Money that left orders because its payment was reversed."},
    )
    taken_off: Amount = field(
        default=ZERO,
        metadata={
            "description": "Money that left orders and became unapplied, or an exchange's credit."
        },
    )
    order_totals: Amount = field(
        default=ZERO,
        metadata={
            "description": "The totals of `orders_paid`. The console calls this figure Sales."
        },
    )
    waived: Amount = field(
        default=ZERO, metadata={"description": "The balances of those orders that staff waived."}
    )
    collection_fees: Amount = field(
        default=ZERO,
        metadata={"description": "The fees that a courier or bank kept from those orders' money."},
    )
    part_payments: Amount = field(
        default=ZERO,
        metadata={
            "description": "The change in money on orders that are not paid in full. It falls when"
            " such an order is completed or cancelled, and by a refund or exchange before a"
            " courier's payout."
        },
    )
    unapplied: Amount = field(
        default=ZERO, metadata={"description": "The change in money that pays no sale."}
    )
    net_cash: Amount = field(
        default=ZERO,
        metadata={
            "description": "`revenue` plus `unapplied`. The console calls this figure Money"
            " received."
        },
    )
    kept_deposits: Amount = field(
        default=ZERO,
        metadata={
            "description": "Money that stayed on cancelled orders, on the day of cancelling."
        },
    )
    opening_balances: Amount = field(
        default=ZERO,
        metadata={"description": "The part of `unapplied` that paid customers' opening balances."},
    )

    @classmethod
    def of(cls, day: datetime.date, sums: Sums, currency: str) -> Self:
        money = {metric.value: sums[metric, currency] for metric in MONEY_METRICS}
        waived = sums[Metric.WRITE_OFFS, WriteOffKind.WAIVED]
        fees = sums[Metric.WRITE_OFFS, WriteOffKind.COLLECTION_FEE]
        applied = money["sales"] - money["reversals"] - money["taken_off"]
        revenue = applied - money["refunds"]
        settled = money["order_totals"] - waived - fees + money["kept_deposits"]
        money |= {
            "revenue": revenue,
            "waived": waived,
            "collection_fees": fees,
            "part_payments": applied - settled,
            "net_cash": revenue + money["unapplied"],
        }
        paid = sums[Metric.ORDERS_PAID, ""]
        totals = money["order_totals"]
        has_average = paid > 0 and totals >= 0
        return cls(
            date=day,
            orders_placed=sums[Metric.ORDERS_PLACED, ""],
            orders_paid=paid,
            average_order=Amount(round(totals / paid), currency) if has_average else None,
            **{name: Amount(value, currency) for name, value in money.items()},
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class ChargesRow:
    """The parts of paid orders: `items` to `other_fees` and `rounding`, less `discounts`."""

    date: datetime.date
    items: Amount = field(metadata={"description": "The items of paid orders, before discounts."})
    discounts: Amount = field(metadata={"description": "Discounts on items and on shipping."})
    shipping: Amount = field(metadata={"description": "Shipping fees, before discounts."})
    service: Amount = field(
        metadata={"description": "Service fees and charges that were added to the prices."}
    )
    tax: Amount = field(metadata={"description": "Tax that was added to the prices."})
    other_fees: Amount = field(metadata={"description": "Payment fees and unique amounts."})
    sales: Amount = field(
        metadata={"description": "The orders' totals, which the sales report calls `order_totals`."}
    )
    included_service: Amount = field(
        metadata={"description": "The service charge that the prices contained."}
    )
    included_tax: Amount = field(metadata={"description": "The tax that the prices contained."})
    refunded_tax: Amount = field(
        metadata={"description": "The tax in refunds, on the day of the refund."}
    )
    net_tax: Amount = field(
        metadata={"description": "`tax` plus `included_tax`, less `refunded_tax`."}
    )
    rounding: Amount = field(
        default=ZERO,
        metadata={"description": "What cash rounding and near amounts added or took off."},
    )

    @classmethod
    def of(cls, day: datetime.date, sums: Sums, currency: str) -> Self:
        def charged(*keys: str, sign: int = 1) -> Amount:
            return Amount(sign * sum(sums[Metric.CHARGES, key] for key in keys), currency)

        refunded_tax = sums[Metric.REFUNDED_TAX, ""]
        return cls(
            date=day,
            items=charged("subtotal"),
            discounts=charged(ChargeKind.DISCOUNT, ChargeKind.SHIPPING_DISCOUNT, sign=-1),
            shipping=charged(ChargeKind.SHIPPING),
            service=charged(ChargeKind.SERVICE),
            tax=charged(ChargeKind.TAX),
            other_fees=charged(ChargeKind.PAYMENT_FEE, ChargeKind.UNIQUE_AMOUNT),
            sales=charged("subtotal", *ChargeKind),
            included_service=charged("included service"),
            included_tax=charged("included tax"),
            refunded_tax=Amount(refunded_tax, currency),
            net_tax=Amount(charged("tax", "included tax").amount - refunded_tax, currency),
            rounding=charged(ChargeKind.ROUNDING),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentMethodRow:
    method: str = field(
        metadata={
            "description": "`qris` is the shop's own code and `dynamic_qris` a provider's. `cod`"
            " is the cash of a COD order and any money recorded after its dispatch. It is `link`"
            " if the provider named no method, and `none` if there was nothing to pay."
        }
    )
    orders_paid: int = field(
        metadata={"description": "Paid orders. One that was paid in two ways counts in both."}
    )
    sales: Amount = field(
        metadata={
            "description": "Money applied to orders, before refunds. The console's card uses the"
            " cash book instead."
        }
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class VoucherRow:
    code: str
    orders_paid: int = field(metadata={"description": "Paid orders with this voucher."})
    discounts: Amount = field(metadata={"description": "What the voucher took off them."})
    sales: Amount = field(metadata={"description": "Their totals."})
