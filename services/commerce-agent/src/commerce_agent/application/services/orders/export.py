"""Export of orders as a spreadsheet, for the shop's books."""

from collections.abc import AsyncIterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Final
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.imports.sheets import (
    RowBatches,
    SheetFiles,
    SheetFormat,
    Value,
)
from commerce_agent.application.queries.order_queries import (
    OrderFilter,
    OrderOverview,
    OrderOverviews,
)
from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.pricing import ChargeKind, sum_of
from commerce_agent.domain.services.text.money_format import in_major_units
from shared.kernel.ids import TenantId
from shared.kernel.money import Money

COLUMNS: Final = (
    "number", "placed_at", "status", "customer", "phone", "items", "quantity", "subtotal",
    "shipping_fee", "other_charges", "total", "received", "refunded", "currency", "payment_method",
    "payment_reference", "recorded_by", "delivery", "address", "tracking", "note",
    "discount", "voucher", "discount_reason", "service", "tax", "payment_fee", "unique_amount",
    "included_service", "included_tax", "refunded_tax",
)  # fmt: skip


@dataclass(frozen=True, slots=True)
class OrderExport:
    """Writes one row for each placed order. Test orders are left out."""

    files: SheetFiles
    orders: OrderOverviews
    tenants: TenantQueries

    def export_file(
        self, tenant_id: TenantId, which: OrderFilter, form: SheetFormat
    ) -> AsyncIterator[bytes]:
        """Stream the matching orders, the latest first. Times are in the shop's time zone."""
        pages = self._pages(tenant_id, replace(which, include_tests=False))
        return self.files.write(form, COLUMNS, pages)

    async def _pages(self, tenant_id: TenantId, filters: OrderFilter) -> RowBatches:
        zone = ZoneInfo((await self.tenants.get(tenant_id)).timezone)
        cursor = None
        while True:
            page = await self.orders.list(tenant_id, filters, limit=MAX_PAGE_SIZE, cursor=cursor)
            rows = (_cells(each, zone) for each in page.data)
            yield [[row[name] for name in COLUMNS] for row in rows]
            if (cursor := page.next_cursor) is None:
                return


def _cells(overview: OrderOverview, zone: ZoneInfo) -> Mapping[str, Value]:
    order, payment = overview.order, overview.settled_payment
    placed_at: datetime = order.confirmed_at or order.created_at
    shipping = sum(each.amount.amount for each in order.charges if each.kind is ChargeKind.SHIPPING)
    other = order.total.amount - order.subtotal.amount - shipping
    return {
        "number": order.number,
        "placed_at": f"{placed_at.astimezone(zone):%Y-%m-%d %H:%M}",
        "status": "reversed" if order.is_reversed else order.status.value,
        "customer": overview.customer_name,
        "phone": overview.customer_phone,
        "items": "; ".join(f"{line.quantity} × {line.label}" for line in order.lines),
        "quantity": sum(line.quantity for line in order.lines),
        "subtotal": in_major_units(order.subtotal),
        "shipping_fee": in_major_units(Money(shipping, order.currency)),
        "other_charges": in_major_units(Money(other, order.currency)),
        "total": in_major_units(order.total),
        "received": in_major_units(overview.received),
        "refunded": in_major_units(overview.refunded),
        "currency": order.currency,
        "payment_method": _payment_method(overview),
        "payment_reference": payment.reference if payment else None,
        "recorded_by": payment.recorded_by if payment else None,
        "delivery": order.delivery.method.value if order.delivery else None,
        "address": order.delivery.address if order.delivery else None,
        "tracking": order.tracking,
        "note": order.note,
        **_charge_cells(order),
    }


def _payment_method(overview: OrderOverview) -> str | None:
    """Return how the order was paid, or else how it is to be paid. A courier's cash is COD."""
    agreed, payment = overview.order.payment_method, overview.settled_payment
    if payment is None or (agreed and payment.method == agreed.manual_method):
        return agreed
    return payment.method


def _charge_cells(order: Order) -> Mapping[str, Value]:
    """Break ``other_charges`` down, and add what the prices include."""
    added, included = order.charges, order.included_charges
    amounts = {
        "discount": -sum_of(added, ChargeKind.DISCOUNT, ChargeKind.SHIPPING_DISCOUNT),
        "service": sum_of(added, ChargeKind.SERVICE),
        "tax": sum_of(added, ChargeKind.TAX),
        "payment_fee": sum_of(added, ChargeKind.PAYMENT_FEE),
        "unique_amount": sum_of(added, ChargeKind.UNIQUE_AMOUNT),
        "included_service": sum_of(included, ChargeKind.SERVICE),
        "included_tax": sum_of(included, ChargeKind.TAX),
        "refunded_tax": sum(each.tax for each in order.refunds.done),
    }
    given = order.adjustments.discount
    return {
        **{name: in_major_units(Money(value, order.currency)) for name, value in amounts.items()},
        "voucher": order.used_voucher.code if order.used_voucher else None,
        "discount_reason": given.reason if given else None,
    }
