"""The rows of the reports on discounts, tax, vouchers and payment methods."""

import datetime
from dataclasses import dataclass
from typing import Self

from commerce_agent.application.ports.report_totals import Metric
from commerce_agent.application.services.reports.figures import Amount, Sums
from commerce_agent.domain.services.pricing import ChargeKind


@dataclass(frozen=True, slots=True, kw_only=True)
class ChargesRow:
    """`items` - `discounts` + `shipping` + `service` + `tax` + `other_fees` = `sales`."""

    date: datetime.date
    items: Amount
    discounts: Amount
    shipping: Amount
    service: Amount
    tax: Amount
    other_fees: Amount
    sales: Amount
    included_service: Amount
    included_tax: Amount
    refunded_tax: Amount
    net_tax: Amount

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
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentMethodRow:
    method: str
    orders_paid: int
    sales: Amount


@dataclass(frozen=True, slots=True, kw_only=True)
class VoucherRow:
    code: str
    orders_paid: int
    discounts: Amount
    sales: Amount
