"""The rows of each report, and how they follow from summed totals.

A field's ``description`` defines its figure, and is shown in OpenAPI.
"""

import datetime
from collections import Counter
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Final, Generic, Self, TypeAlias, TypeVar

from commerce_agent.application.ports.reports import (
    RESPONSE_LIMITS_SECONDS,
    LostSale,
    Metric,
    UnpaidStage,
)
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.services.pricing import ChargeKind
from commerce_agent.domain.services.text.money_format import in_major_units
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.domain.value_objects.reports.period import Period
from shared.kernel.money import Money

Row = TypeVar("Row", covariant=True)
Sums: TypeAlias = Counter[tuple[str, str]]
"""Values by metric and key."""
MONEY_METRICS: Final = (
    Metric.SALES,
    Metric.REFUNDS,
    Metric.REVERSALS,
    Metric.TAKEN_OFF,
    Metric.UNAPPLIED,
    Metric.ORDER_TOTALS,
    Metric.KEPT_DEPOSITS,
)
"""The metrics that `SalesRow` shows under their own names."""


@dataclass(frozen=True, slots=True)
class Amount:
    """Minor units of a currency. Revenue is negative on a day with more refunds than sales."""

    amount: int
    currency: str

    @property
    def in_major_units(self) -> Decimal:
        size = Decimal(in_major_units(Money(abs(self.amount), self.currency)))
        return -size if self.amount < 0 else size


@dataclass(frozen=True, slots=True)
class Dollars:
    """An exact cost in US dollars."""

    amount: Decimal
    currency: str = "USD"

    @classmethod
    def of_nanos(cls, nanos: int) -> Self:
        return cls(Decimal(f"{Decimal(nanos).scaleb(-9).normalize():f}"))


@dataclass(frozen=True, slots=True, kw_only=True)
class Ranking(Generic[Row]):
    """A report that lists the largest entries of a period."""

    period: Period
    rows: tuple[Row, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Series(Ranking[Row]):
    """A report with a row for each day, week or month, and one for the whole period."""

    total: Row


_ZERO: Final = Amount(0, "")
"""The default of fields that were added after a release."""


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
        default=_ZERO,
        metadata={"description": "Money that left orders because its payment was reversed."},
    )
    taken_off: Amount = field(
        default=_ZERO,
        metadata={
            "description": "Money that left orders and became unapplied, or an exchange's credit."
        },
    )
    order_totals: Amount = field(
        default=_ZERO,
        metadata={
            "description": "The totals of `orders_paid`. The console calls this figure Sales."
        },
    )
    waived: Amount = field(
        default=_ZERO, metadata={"description": "The balances of those orders that staff waived."}
    )
    collection_fees: Amount = field(
        default=_ZERO,
        metadata={"description": "The fees that a courier or bank kept from those orders' money."},
    )
    part_payments: Amount = field(
        default=_ZERO,
        metadata={
            "description": "The change in money on orders that are not paid in full. It falls when"
            " such an order is completed or cancelled, and by a refund or exchange before a"
            " courier's payout."
        },
    )
    unapplied: Amount = field(
        default=_ZERO, metadata={"description": "The change in money that pays no order."}
    )
    net_cash: Amount = field(
        default=_ZERO,
        metadata={
            "description": "`revenue` plus `unapplied`. The console calls this figure Money"
            " received."
        },
    )
    kept_deposits: Amount = field(
        default=_ZERO,
        metadata={
            "description": "Money that stayed on cancelled orders, on the day of cancelling."
        },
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
class FunnelRow:
    date: datetime.date
    chats: int = field(
        metadata={
            "description": "Conversations, each counted once for every day on which its customer"
            " wrote."
        }
    )
    started: int = field(
        metadata={"description": "Chats whose customer started an order that day."}
    )
    placed: int = field(
        metadata={"description": "Chats whose customer confirmed an order that day."}
    )
    paid: int = field(
        metadata={
            "description": "Chats whose order was paid, then or later. It follows the order's"
            " present state."
        }
    )
    conversion: float | None = field(metadata={"description": "`paid` divided by `chats`."})

    @classmethod
    def of(cls, day: datetime.date, sums: Sums) -> Self:
        stages = {key: sums[Metric.FUNNEL, key] for key in ("chats", "started", "placed", "paid")}
        return cls(date=day, **stages, conversion=_share(stages["paid"], stages["chats"]))


@dataclass(frozen=True, slots=True, kw_only=True)
class AiShareRow:
    date: datetime.date
    chats: int = field(
        metadata={
            "description": "Conversations, each counted once for every day on which its customer"
            " wrote."
        }
    )
    solved_by_ai: int = field(
        metadata={
            "description": "Chats that the AI answered, with no hand-over, take-over or staff"
            " message that day, and no open work of that day for which the customer still waits."
        }
    )
    needed_staff: int = field(
        metadata={"description": "Chats with one of those, or first answered by staff."}
    )
    unanswered: int = field(metadata={"description": "The remaining chats."})
    ai_share: float | None = field(metadata={"description": "`solved_by_ai` divided by `chats`."})
    solved_not_lost: int = field(
        default=0,
        metadata={
            "description": "`solved_by_ai` without lost sales. The console shows this figure."
        },
    )
    share_not_lost: float | None = field(
        default=None, metadata={"description": "`solved_not_lost` divided by `chats`."}
    )

    @classmethod
    def of(cls, day: datetime.date, sums: Sums) -> Self:
        ai, staff, neither = (sums[Metric.OUTCOMES, key] for key in ("ai", "staff", "unanswered"))
        chats = ai + staff + neither
        lost = sums[Metric.OUTCOMES, "lost"]
        return cls(
            date=day,
            chats=chats,
            solved_by_ai=ai,
            needed_staff=staff,
            unanswered=neither,
            ai_share=_share(ai, chats),
            solved_not_lost=ai - lost,
            share_not_lost=_share(ai - lost, chats),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class ResponseTimeRow:
    date: datetime.date
    responses: int = field(
        metadata={
            "description": "Chats that got a reply. Each is in one class from `under_1_minute` to"
            " `slower`."
        }
    )
    average_seconds: float | None = field(
        metadata={
            "description": "From a chat's first message to the first reply by the AI or staff,"
            " within seven days and before the customer's next chat. Automatic notifications are"
            " not replies. Closed hours count."
        }
    )
    ai_average_seconds: float | None = field(
        metadata={"description": "The average of the chats in which the AI replied first."}
    )
    staff_average_seconds: float | None = field(
        metadata={"description": "The average of the chats in which staff replied first."}
    )
    under_1_minute: int
    under_5_minutes: int
    under_1_hour: int
    slower: int

    @classmethod
    def of(cls, day: datetime.date, sums: Sums) -> Self:
        classes = range(len(RESPONSE_LIMITS_SECONDS) + 1)

        def average(*responders: str) -> float | None:
            count = sum(sums[Metric.RESPONSES, f"{by} {n}"] for by in responders for n in classes)
            milliseconds = sum(sums[Metric.RESPONSE_TIME, by] for by in responders)
            return round(milliseconds / count / 1000, 1) if count else None

        counts = [
            sums[Metric.RESPONSES, f"ai {n}"] + sums[Metric.RESPONSES, f"staff {n}"]
            for n in classes
        ]
        return cls(
            date=day,
            responses=sum(counts),
            average_seconds=average("ai", "staff"),
            ai_average_seconds=average("ai"),
            staff_average_seconds=average("staff"),
            under_1_minute=counts[0],
            under_5_minutes=counts[1],
            under_1_hour=counts[2],
            slower=counts[3],
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class AiCostRow:
    date: datetime.date
    cost: Dollars = field(
        metadata={
            "description": "The model calls that answered chats, at the configured prices. LLM"
            " jobs are left out."
        }
    )
    orders_paid: int = field(
        metadata={
            "description": "Orders on the day they were paid in full. A reversal subtracts the"
            " order on its own day."
        }
    )
    cost_per_paid_order: Dollars | None = field(
        metadata={"description": "`cost` divided by `orders_paid`."}
    )

    @classmethod
    def of(cls, day: datetime.date, sums: Sums) -> Self:
        nanos = sums[Metric.AI_COST, ""]
        paid = sums[Metric.ORDERS_PAID, ""]
        return cls(
            date=day,
            cost=Dollars.of_nanos(nanos),
            orders_paid=paid,
            cost_per_paid_order=Dollars.of_nanos(nanos // paid) if paid > 0 else None,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class RecoveryRow:
    date: datetime.date
    basket_reminders: int = field(
        metadata={"description": "Reminders of an abandoned basket that were sent."}
    )
    stock_messages: int = field(metadata={"description": "Back-in-stock messages that were sent."})
    recovered_orders: int = field(
        metadata={
            "description": "Paid orders placed within three days after such a message, on the day"
            " of payment. The order must be the recalled basket or contain the restocked product."
            " Fully refunded orders do not count."
        }
    )
    recovered_revenue: Amount = field(metadata={"description": "The totals of `recovered_orders`."})

    @classmethod
    def of(cls, day: datetime.date, sums: Sums, currency: str) -> Self:
        return cls(
            date=day,
            basket_reminders=sums[Metric.FOLLOW_UPS, FollowUpKind.ABANDONED_BASKET],
            stock_messages=sums[Metric.FOLLOW_UPS, FollowUpKind.BACK_IN_STOCK],
            recovered_orders=sums[Metric.RECOVERED_ORDERS, ""],
            recovered_revenue=Amount(sums[Metric.RECOVERED_SALES, currency], currency),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class RatingRow:
    date: datetime.date
    asked: int = field(metadata={"description": "Rating questions that were sent."})
    ratings: int = field(metadata={"description": "Their answers, on the day of the question."})
    average: float | None = field(metadata={"description": "The mean of the answers, from 1 to 5."})
    stars_1: int
    stars_2: int
    stars_3: int
    stars_4: int
    stars_5: int

    @classmethod
    def of(cls, day: datetime.date, sums: Sums) -> Self:
        counts = {score: sums[Metric.RATINGS, str(score)] for score in range(1, 6)}
        ratings = sum(counts.values())
        points = sum(score * n for score, n in counts.items())
        return cls(
            date=day,
            asked=sum(sums[Metric.FOLLOW_UPS, kind] for kind in FollowUpKind if kind.is_rating),
            ratings=ratings,
            average=round(points / ratings, 2) if ratings else None,
            **{f"stars_{score}": count for score, count in counts.items()},
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class TopProductRow:
    product_id: ProductId
    name: str
    units: int = field(
        metadata={
            "description": "Units in orders that are paid in full. Refunded, exchanged or returned"
            " units are subtracted once, on that day. A reversal subtracts the order."
        }
    )
    sales: Amount = field(metadata={"description": "Their price after discounts."})


@dataclass(frozen=True, slots=True, kw_only=True)
class AxisValueRow:
    axis: str = field(
        metadata={
            "description": "An axis such as size, or any attribute of a product without axes."
            " `limit` is per axis."
        }
    )
    value: str = field(metadata={"description": "The variants' present value."})
    units: int = field(
        metadata={"description": "Units sold over all products, counted as in `top-products`."}
    )
    sales: Amount = field(metadata={"description": "Their price after discounts."})


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnedProductRow:
    product_id: ProductId
    name: str
    units: int = field(
        metadata={
            "description": "Units of returns and exchanges, restocked or not, on the day their"
            " parcel arrived. Refunds without a return do not count."
        }
    )
    units_sold: int = field(metadata={"description": "Units sold, before refunds and returns."})


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnedVariantRow:
    variant_id: VariantId
    name: str
    variant: str
    reason: str
    units: int = field(
        metadata={
            "description": "Units of returns and exchanges, restocked or not, on the day their"
            " parcel arrived."
        }
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnReasonRow:
    reason: str
    units: int = field(
        metadata={
            "description": "Units of returns and exchanges, restocked or not, on the day their"
            " parcel arrived."
        }
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class GrossProfitRow:
    """`gross_profit` = `sales_with_cost` - `cost`. Items without a cost are left out of it.

    `net_profit` = `income` + `other_income` - `refunds` - `waived` - `cost` - `lost_goods` -
    `stock_losses` - `expenses`, without tax. Its `income` includes the items without a cost.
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
        default=_ZERO,
        metadata={
            "description": "The bills of paid orders without tax: items, shipping, service, fees,"
            " unique codes and rounding. Kept deposits count too. An exchange moves its units to"
            " the replacement's bill."
        },
    )
    refunds: Amount = field(
        default=_ZERO,
        metadata={
            "description": "Refunds of `income`, without their tax. A full refund takes back all"
            " of an order's income."
        },
    )
    waived: Amount = field(default=_ZERO, metadata={"description": "Balances that staff waived."})
    lost_goods: Amount = field(
        default=_ZERO,
        metadata={
            "description": "The cost of goods that a cancelled order, or one that its provider"
            " reversed, did not put back into stock, such as a lost parcel's."
        },
    )
    expenses: Amount = field(
        default=_ZERO,
        metadata={
            "description": "The cash book's expenses, without stock purchases and the owner's"
            " drawings."
        },
    )
    net_profit: Amount = field(
        default=_ZERO,
        metadata={
            "description": "What the owner earned, without tax. It is too high while items have no"
            " cost."
        },
    )
    stock_losses: Amount = field(
        default=_ZERO,
        metadata={
            "description": "The cost of units that stock counts lost, less those that were found."
        },
    )
    other_income: Amount = field(
        default=_ZERO,
        metadata={"description": "Money that came without an order, on the day it was recorded."},
    )
    late_expenses: Amount = field(
        default=_ZERO,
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
        return cls(
            date=day,
            gross_profit=Amount(sales - cost, currency),
            sales_with_cost=Amount(sales, currency),
            margin=_share(sales - cost, max(sales, 0)),
            sales_without_cost=Amount(uncosted, currency),
            income=Amount(income, currency),
            late_expenses=Amount(sums[Metric.LATE_EXPENSES, ""], currency),
            other_income=Amount(other_income, currency),
            net_profit=Amount(income + other_income - sum(deducted.values()), currency),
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


@dataclass(frozen=True, slots=True, kw_only=True)
class HandOverRow:
    reason: str = field(
        metadata={"description": "The model's own words, or a code such as `failed_turns`."}
    )
    hand_overs: int


@dataclass(frozen=True, slots=True, kw_only=True)
class MissedSearchRow:
    query: str
    searches: int = field(
        metadata={
            "description": "The AI's catalogue searches that found no product, not even a near"
            " match."
        }
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class LostSalesRow:
    reason: str = field(
        metadata={
            "description": "The first that applies. `did_not_pay`: an order expired or was"
            " cancelled. `no_answer`: the customer still waits for staff. `sold_out`: the last"
            " product or variant had no stock. Then the reason that the chat model chose. Without"
            " one, `not_sold_here` if no search found anything, or else `other`."
        }
    )
    chats: int = field(
        metadata={
            "description": "Chats that showed interest and then were quiet for three hours, on the"
            " day of the customer's last message. Interest is a product lookup, a matched photo, a"
            " basket or an order, from 24 hours before that message. A chat does not count if an"
            " order from those 24 hours or the next seven days is paid, open, or holds a deposit"
            " or a waiting proof. Without a basket, it does not count if only staff handled it, it"
            " was about an earlier order, or no product was wanted. A customer who writes again"
            " within 24 hours counts once, on the later day."
        }
    )
    basket_value: Amount = field(
        metadata={"description": "The value of their items, without shipping."}
    )
    asked_for: dict[str, int] = field(
        metadata={
            "description": "Chats by the item that was sold out or not sold here, up to `limit`."
            " Not in a download."
        }
    )
    latest: tuple[LostSale, ...] = field(
        metadata={
            "description": "The newest chats, up to `limit`. `was_ai_only` marks those that"
            " `solved_by_ai` counts. Not in a download."
        }
    )


def _share(part: int, whole: int) -> float | None:
    return round(part / whole, 4) if whole else None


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
        default=_ZERO,
        metadata={"description": "What the rounding of cash and COD totals added or took off."},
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
