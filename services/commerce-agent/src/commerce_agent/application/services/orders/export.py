"""Export of orders as a spreadsheet, for the shop's books."""

from collections import Counter
from collections.abc import AsyncIterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Final
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.imports.sheets import (
    RowBatches,
    SheetFiles,
    SheetFormat,
    Value,
)
from commerce_agent.application.ports.reports import Metric, OrderBooks, OrderFigure
from commerce_agent.application.queries.order_queries import (
    OrderFilter,
    OrderOverview,
    OrderOverviews,
)
from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.reports.figures import Amount, Sums
from commerce_agent.application.services.reports.sales_rows import ChargesRow, SalesRow
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.pricing import ChargeKind, sum_of
from commerce_agent.domain.services.text.money_format import in_major_units
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.domain.value_objects.tenants.locale import Language
from shared.kernel.ids import TenantId
from shared.kernel.money import Money

_BOOKED: Final = (
    "sales", "refunds", "reversals", "taken_off", "revenue", "unapplied", "net_cash",
    "order_totals", "waived", "collection_fees", "part_payments", "kept_deposits",
)  # fmt: skip
"""The amounts of the sales report that each order has a ``booked_`` column for."""
COLUMNS: Final = (
    "number", "placed_at", "status", "customer", "phone", "items", "quantity", "subtotal",
    "shipping_fee", "other_charges", "total", "received", "refunded", "currency", "payment_method",
    "payment_reference", "recorded_by", "delivery", "address", "tracking", "note",
    "discount", "voucher", "discount_reason", "service", "tax", "payment_fee", "unique_amount",
    "included_service", "included_tax", "refunded_tax", "rounding",
    "paid_at", "amount_paid", "amount_due", "due_at", "waived", "collection_fee", "unapplied",
    "refunded_at",
    *(f"booked_{name}" for name in _BOOKED), "booked_orders_paid", "booked_net_tax",
    "return_credit", "payments",
)  # fmt: skip


@dataclass(frozen=True, slots=True)
class OrderExport:
    """Writes one row for each placed order. Test orders are left out."""

    files: SheetFiles
    orders: OrderOverviews
    tenants: TenantQueries
    books: OrderBooks

    def export_file(
        self, tenant_id: TenantId, which: OrderFilter, form: SheetFormat
    ) -> AsyncIterator[bytes]:
        """Stream the matching orders, the latest first. Times are in the shop's time zone."""
        # An opening balance's row has all of a receipt that paid sales too.
        exported = replace(which, include_tests=False, include_opening_balances=True)
        return self.files.write(form, COLUMNS, self._pages(tenant_id, exported))

    def export_booked(
        self, tenant_id: TenantId, period: Period, form: SheetFormat
    ) -> AsyncIterator[bytes]:
        """Stream the orders with an entry in a period. The ``booked_`` columns cover only that."""
        return self.files.write(form, COLUMNS, self._booked_pages(tenant_id, period))

    async def _pages(self, tenant_id: TenantId, filters: OrderFilter) -> RowBatches:
        zone = ZoneInfo((await self.tenants.get(tenant_id)).timezone)
        cursor = None
        while True:
            page = await self.orders.list(tenant_id, filters, limit=MAX_PAGE_SIZE, cursor=cursor)
            yield await self._rows(tenant_id, page.data, zone, None)
            if (cursor := page.next_cursor) is None:
                return

    async def _booked_pages(self, tenant_id: TenantId, period: Period) -> RowBatches:
        zone = (await self.tenants.get(tenant_id)).timezone
        ids = await self.books.booked(tenant_id, period, zone)
        for start in range(0, len(ids), MAX_PAGE_SIZE):
            batch = ids[start : start + MAX_PAGE_SIZE]
            found = await self.orders.get_many(tenant_id, batch)
            real = [found[each] for each in batch if not found[each].order.is_test]
            yield await self._rows(tenant_id, real, ZoneInfo(zone), period)

    async def _rows(
        self,
        tenant_id: TenantId,
        overviews: Sequence[OrderOverview],
        zone: ZoneInfo,
        period: Period | None,
    ) -> list[list[Value]]:
        rows = {each.order.id: dict(_cells(each, zone)) for each in overviews}
        figures = await self.books.figures(tenant_id, list(rows))
        for order in (each.order for each in overviews):
            rows[order.id] |= _booked_cells(order, figures[order.id], period, zone)
        return [[row.get(name) for name in COLUMNS] for row in rows.values()]


def _cells(overview: OrderOverview, zone: ZoneInfo) -> Mapping[str, Value]:
    order = overview.order
    payment = overview.settled_payment
    # A transfer for several orders counts once, on the order on which it was entered.
    own = replace(overview, payments=[p for p in overview.payments if p.order_id == order.id])
    placed_at: datetime = order.confirmed_at or order.created_at
    shipping = sum(each.amount.amount for each in order.charges if each.kind is ChargeKind.SHIPPING)
    other = order.total.amount - order.subtotal.amount - shipping
    return {
        "number": order.number,
        "placed_at": _time(placed_at, zone),
        "status": "reversed" if order.is_reversed else order.status.value,
        "customer": overview.customer_name,
        "phone": overview.customer_phone,
        "items": "; ".join(
            f"{line.unit.format(line.quantity, Language.ENGLISH)} × {line.label}"
            for line in order.lines
        ),
        "quantity": sum(line.unit.to_units(line.quantity) for line in order.lines),
        "subtotal": in_major_units(order.subtotal),
        "shipping_fee": in_major_units(Money(shipping, order.currency)),
        "other_charges": in_major_units(Money(other, order.currency)),
        "total": in_major_units(order.total),
        "received": in_major_units(own.received),
        "refunded": in_major_units(own.refunded),
        "currency": order.currency,
        "payment_method": _payment_method(order, payment),
        "payments": _payments(overview),
        "payment_reference": payment.reference if payment else None,
        "recorded_by": payment.recorded_by if payment else None,
        "delivery": order.delivery.method.value if order.delivery else None,
        "address": order.delivery.full_address if order.delivery else None,
        "tracking": order.tracking,
        "note": order.note,
        **_charge_cells(order),
        "amount_paid": in_major_units(order.amount_paid),
        "amount_due": in_major_units(order.amount_due),
        "due_at": _time(order.due_at, zone) if order.amount_due.amount else None,
        "unapplied": in_major_units(own.unapplied),
        **{
            kind.value: Amount(order.written_off_as(kind), order.currency).in_major_units
            for kind in (WriteOffKind.WAIVED, WriteOffKind.COLLECTION_FEE)
        },
    }


def _booked_cells(
    order: Order, figures: Sequence[OrderFigure], period: Period | None, zone: ZoneInfo
) -> Mapping[str, Value]:
    """Return what the order adds to the reports: in a period, or on all days."""
    sums: Sums = Counter()
    for at, metric, key, value in figures:
        if period is None or period.first <= at.astimezone(zone).date() <= period.last:
            sums[metric, key] += value
    refund = {each.metric: each for each in figures}.get(Metric.REFUNDS)
    entries = [each for each in figures if each.metric == Metric.ORDERS_PAID]
    while len(entries) > 2 and entries[-1].at - entries[-2].at <= timedelta.resolution:
        del entries[-2:]  # a correction entered the sale again
    paid = entries[-1] if entries else None
    sales = SalesRow.of(date.min, sums, order.currency)
    return {
        "paid_at": _time(paid.at, zone) if paid and paid.value > 0 else None,
        "refunded_at": _time(refund.at, zone) if refund else None,
        **{f"booked_{name}": getattr(sales, name).in_major_units for name in _BOOKED},
        "booked_orders_paid": sales.orders_paid,
        "booked_net_tax": ChargesRow.of(date.min, sums, order.currency).net_tax.in_major_units,
    }


def _time(at: datetime | None, zone: ZoneInfo) -> str | None:
    return f"{at.astimezone(zone):%Y-%m-%d %H:%M}" if at else None


def _payments(overview: OrderOverview) -> str:
    """List each payment with what it pays of the order, oldest first."""
    order = overview.order
    parts = []
    for payment in sorted(overview.payments, key=lambda payment: payment.id):
        if amount := payment.applied.get(order.id):
            paid = in_major_units(Money(amount, order.currency))
            parts.append(
                f"{_payment_method(order, payment) or 'link'} {paid} ({payment.reference})"
            )
    return "; ".join(parts)


def _payment_method(order: Order, payment: Payment | None) -> str | None:
    """Return a payment's method, or else the agreed one. A courier's cash is COD."""
    agreed = order.payment_method
    if payment is None or (agreed and payment.method == agreed.manual_method):
        return agreed
    return payment.method


def _charge_cells(order: Order) -> Mapping[str, Value]:
    """Break ``other_charges`` down, and add what the prices include."""
    added = order.charges
    included = order.included_charges
    amounts = {
        "discount": -sum_of(added, ChargeKind.DISCOUNT, ChargeKind.SHIPPING_DISCOUNT),
        "service": sum_of(added, ChargeKind.SERVICE),
        "tax": sum_of(added, ChargeKind.TAX),
        "payment_fee": sum_of(added, ChargeKind.PAYMENT_FEE),
        "unique_amount": sum_of(added, ChargeKind.UNIQUE_AMOUNT),
        "rounding": sum_of(added, ChargeKind.ROUNDING),
        "included_service": sum_of(included, ChargeKind.SERVICE),
        "included_tax": sum_of(included, ChargeKind.TAX),
        "refunded_tax": sum(
            each.tax for each in order.refunds.done if not (each.is_exchange or each.is_credit)
        ),
        "return_credit": order.refunds.amount_credited,
    }
    given = order.adjustments.discount
    return {
        **{name: in_major_units(Money(value, order.currency)) for name, value in amounts.items()},
        "voucher": order.used_voucher.code if order.used_voucher else None,
        "discount_reason": given.reason if given else None,
    }
