"""A plain model of a shop's money and stock. It imports no product code."""

from collections import Counter
from dataclasses import dataclass, field

ON_HAND = 5_000


@dataclass(eq=False)
class Sale:
    """An order. Its units are counted by line."""

    id: object
    name: str
    customer: object
    method: str
    total: int
    units: Counter
    state: str = "confirmed"
    stage: str = "unfulfilled"
    deposit: int = 0
    written_off: int = 0
    waived: int = 0
    """The part of ``written_off`` that no bank or courier kept."""
    refunded: int = 0
    """What was returned while it was paid in full, which does not become due again."""
    refunded_units: Counter = field(default_factory=Counter)
    restocked: Counter = field(default_factory=Counter)
    collect_later: bool = False
    exchanged: int = 0
    """The part of `refunded` that went to replacements."""
    exchanged_units: int = 0
    is_replacement: bool = False
    is_corrected: bool = False

    def __repr__(self):
        return self.name

    @property
    def is_cash(self):
        return self.method in ("cash", "cod")

    @property
    def has_left(self):
        return self.stage in ("shipped", "delivered")

    @property
    def remaining(self):
        return self.units - self.refunded_units

    @property
    def status(self):
        return self.stage if self.state == "paid" and self.stage != "unfulfilled" else self.state


@dataclass(eq=False)
class Receipt:
    id: object
    name: str
    sale: Sale
    method: str
    received: int
    applied: Counter = field(default_factory=Counter)
    returned: int = 0
    touched: set = field(default_factory=set)
    """The orders that it has ever paid."""

    def __repr__(self):
        return self.name

    @property
    def unapplied(self):
        return self.received - self.returned - self.applied.total()

    @property
    def can_reverse(self):
        return self.method != "link" and self.received > 0 and not self.returned


@dataclass(eq=False)
class Parcel:
    """An approved return of one line's units."""

    id: object
    sale: Sale
    line_id: object
    sku: str
    count: int
    wanted: str | None

    def __repr__(self):
        return f"{self.sale}:{self.count}x{self.sku}>{self.wanted}"

    @property
    def units(self):
        return Counter({self.sku: self.count})


@dataclass
class Model:
    sales: list = field(default_factory=list)
    receipts: list = field(default_factory=list)
    parcels: list = field(default_factory=list)
    cash: Counter = field(default_factory=Counter)
    """Today's cash book, by kind of entry."""

    def paid(self, sale):
        return sum(each.applied[sale] for each in self.receipts)

    def due(self, sale):
        return sale.total - self.paid(sale) - sale.written_off - sale.refunded

    def is_returning(self, sale):
        return any(each.sale is sale for each in self.parcels)

    def runs_unpaid(self, sale):
        return sale.state == "confirmed" and (sale.is_cash or self.is_on_credit(sale))

    def is_on_credit(self, sale):
        is_ready = sale.stage == "shipped" and not sale.is_cash  # only COD orders are sent
        return sale.state == "confirmed" and (sale.collect_later or is_ready or self.paid(sale) > 0)

    def stock(self):
        """Return the units that have been deducted, and those that are reserved."""
        deducted, reserved = Counter(), Counter()
        for sale in self.sales:
            is_sold = sale.state == "paid" or sale.has_left
            deducted += (sale.units if is_sold else sale.refunded_units) - sale.restocked
            if sale.state == "confirmed" and not sale.has_left:
                reserved += sale.remaining
        for parcel in (each for each in self.parcels if each.wanted):
            reserved[parcel.wanted] += parcel.count
        return deducted, reserved

    def receive(self, payment_id, sale, method, amount):
        self.receipts.append(Receipt(payment_id, f"R{len(self.receipts)}", sale, method, amount))
        self.cash["receipt"] += amount
        return self.receipts[-1]

    def apply(self, receipt, sale, amount, fee=0):
        receipt.applied[sale] += amount
        receipt.touched.add(sale)
        sale.written_off += fee
        sale.state = "confirmed" if self.due(sale) else "paid"

    def release(self, sale):
        for receipt in self.receipts:
            del receipt.applied[sale]

    def void(self, receipt):
        """Take a receipt out of the books, and return what it paid."""
        self.cash["reversal"] -= receipt.received
        applied, receipt.applied, receipt.received = +receipt.applied, Counter(), 0
        return applied

    def reopen(self, sale):
        if sale.state not in ("paid", "confirmed"):
            return
        sale.state, sale.written_off, sale.waived = "confirmed", 0, 0
        sale.collect_later |= sale.stage == "delivered" and not sale.is_cash
        if not self.runs_unpaid(sale):
            sale.stage = "unfulfilled"

    def correct(self, sale, remaining, total):
        """Follow a correction. A surplus ends a waiver, then leaves the newest receipts."""
        sale.is_corrected |= remaining != sale.remaining
        is_dearer = total > sale.total
        sale.units, sale.total = remaining + sale.refunded_units, total
        if sale.state == "paid" and self.due(sale) > 0:
            sale.state, sale.collect_later = "confirmed", False
        if self.due(sale) <= 0:
            sale.state, waived = "paid", min(sale.waived, -self.due(sale))
            sale.waived, sale.written_off = sale.waived - waived, sale.written_off - waived
            for receipt in sorted(self.receipts, key=lambda each: each.id, reverse=True):
                receipt.applied[sale] -= min(receipt.applied[sale], -self.due(sale))
        for receipt in self.receipts if is_dearer and self.paid(sale) else ():
            is_own = receipt.sale is sale or sale in receipt.touched
            if is_own and (part := min(receipt.unapplied, self.due(sale))):
                self.apply(receipt, sale, part)
        if sale.deposit >= total:
            sale.deposit = 0

    def pay_out(self, receipt, amount, sale=None):
        receipt.returned += amount
        self.cash["refund"] -= amount
        if sale:
            receipt.applied[sale] -= amount

    def refunded(self, sale, amount, units, restock):
        """Follow money that `pay_out` took from an order."""
        if sale.state != "paid":
            self.reopen(sale)
            return
        units = units if self.paid(sale) else sale.remaining
        sale.refunded += amount
        sale.refunded_units += units
        if not sale.has_left if restock is None else restock:
            sale.restocked += units
        if not sale.remaining and not sale.has_left:
            self.release(sale)
        if not self.paid(sale):
            sale.state = "refunded"

    def expire(self):
        """Let every reservation run out, and return the orders that lost theirs."""
        waiting = [s for s in self.sales if s.state == "confirmed" and s.stage == "unfulfilled"]
        expired = [each for each in waiting if not self.is_on_credit(each)]
        for sale in expired:
            sale.state = "expired"
        return expired
