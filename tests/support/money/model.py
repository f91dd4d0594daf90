"""A plain model of a shop's money, stock and profit. It imports no product code."""

from collections import Counter
from dataclasses import dataclass, field, replace

from tests.support.money.records import Entry, Receipt, added
from tests.support.money.terms import PRICES, WHOLESALE, Terms

ON_HAND = 400
NO_COST_OF_TRADE = ("stock_purchase", "owner_drawing")


@dataclass
class Model:
    terms: Terms = field(default_factory=lambda: Terms(PRICES, WHOLESALE, tax=10, cod_percent=3))
    offers: dict = field(default_factory=dict)
    """Each SKU's sale price and its last day."""
    bought: Counter = field(default_factory=lambda: Counter(dict.fromkeys(PRICES, ON_HAND)))
    sales: list = field(default_factory=list)
    receipts: list = field(default_factory=list)
    payouts: list = field(default_factory=list)
    """The refunds that staff paid themselves."""
    expenses: dict = field(default_factory=dict)
    """The category and the amount of each that staff entered."""
    cash: Counter = field(default_factory=Counter)
    """Today's cash book, by kind of entry and method."""

    def terms_on(self, day):
        offers = {sku: price for sku, (price, last) in self.offers.items() if day <= last}
        return replace(self.terms, prices=self.terms.prices | offers)

    @property
    def parcels(self):
        return [parcel for sale in self.sales for parcel in sale.open_parcels]

    def paid(self, sale):
        return sum(each.applied[sale] for each in self.receipts)

    def held(self, sale):
        """Return what the customer has paid and not got back, with the fees that others kept."""
        return sum(each.holds(sale) for each in self.receipts)

    def due(self, sale):
        return sale.total - self.held(sale) - sale.waived - sale.taken_off()

    def receipts_of(self, sale):
        """Return the receipts that were entered on an order or ever paid it, oldest first."""
        own = (each for each in self.receipts if each.sale is sale or sale in each.touched)
        return sorted(own, key=lambda each: each.id)

    def has_surplus(self, sale):
        return any(each.unapplied and each.applied[sale] for each in self.receipts)

    def runs_unpaid(self, sale):
        return sale.state == "confirmed" and (sale.is_cash or self.is_on_credit(sale))

    def is_on_credit(self, sale):
        is_out = sale.has_left and not sale.is_cash
        return sale.state == "confirmed" and (sale.collect_later or is_out or self.paid(sale) > 0)

    def profit(self, taxes, costs):
        """Return the cash that is the shop's own, less tax, expenses and the goods that are gone.

        The money and the goods of an order that waits for payment do not count yet.
        """
        waiting = [each for each in self.sales if each.state in ("confirmed", "expired")]
        cash = sum(each.received - each.returned for each in self.receipts)
        of_customers = sum(each.unapplied for each in self.receipts) + sum(map(self.held, waiting))
        tax = sum(taxes[each] for each in self.sales if each.state == "paid")
        spent = sum(n for category, n in self.expenses.values() if category not in NO_COST_OF_TRADE)
        ended = (each for each in self.sales if each not in waiting)
        goods = sum(cost * each.gone[sku] for each in ended for sku, cost in costs[each.id].items())
        return cash - of_customers - tax - spent - goods

    def spent_by(self, customer):
        """A replacement counts before it is paid in full, as its money has left the original."""
        return sum(
            self.held(each)
            for each in self.sales
            if each.customer == customer
            and (each.state == "paid" or (each.state == "confirmed" and each.is_replacement))
        )

    def stock(self):
        """Return the units that are on hand, and those of them that are reserved."""
        waiting = (each for each in self.sales if each.state == "confirmed" and not each.has_left)
        reserved = added(each.remaining for each in waiting)
        reserved += added(Counter({e.wanted: e.count}) for e in self.parcels if e.wanted)
        return self.bought - added(each.gone for each in self.sales), reserved

    def receive(self, payment_id, sale, method, amount):
        self.receipts.append(Receipt(payment_id, f"R{len(self.receipts)}", sale, method, amount))
        self.cash["receipt", method] += amount
        return self.receipts[-1]

    def apply(self, receipt, sale, amount, fee=0):
        receipt.applied[sale] += amount
        receipt.fees[sale] += fee
        receipt.touched.add(sale)
        self.cash["expense", None] -= fee
        sale.state = "confirmed" if self.due(sale) else "paid"

    def carry(self, parts, sale):
        for receipt, amount in parts:
            if part := min(amount, self.due(sale)):
                self.apply(receipt, sale, part)

    def take_off(self, sale, amount):
        """Make an order's money unapplied, the newest first, and return each receipt's part."""
        parts = []
        for receipt in reversed(self.receipts_of(sale)):
            parts.append((receipt, part := min(amount, receipt.holds(sale))))
            receipt.take(sale, part)
            amount -= part
        assert amount == 0
        return parts

    def void(self, receipt):
        """Take a receipt out of the books, and return the orders that it paid."""
        self.cash["reversal", receipt.method] -= receipt.received
        paid, receipt.received = list(+receipt.applied), 0
        receipt.applied, receipt.fees, receipt.borne = Counter(), Counter(), Counter()
        return paid

    def reopen(self, sale):
        if sale.state not in ("paid", "confirmed"):
            return
        sale.state, sale.waived = "confirmed", 0
        is_ready = sale.is_pick_up and sale.stage == "shipped"
        sale.collect_later |= sale.has_left and not (is_ready or sale.is_cash)
        if not self.runs_unpaid(sale):
            sale.stage = "unfulfilled"

    def correct(self, sale, units, bill):
        """Follow a correction. A surplus ends a waiver, then leaves the newest receipts."""
        if units == sale.units:
            return
        sale.baskets.append((sale.units, sale.bill))
        sale.is_plain &= not (sale.entries or sale.is_replacement)
        is_dearer, sale.units, sale.bill = bill.total > sale.total, units, bill
        if sale.state == "paid" and is_dearer:
            sale.state, sale.collect_later = "confirmed", False
        if self.due(sale) <= 0:
            sale.state, sale.waived = "paid", max(sale.waived + self.due(sale), 0)
            self.take_off(sale, -self.due(sale))
        if is_dearer and self.paid(sale):
            self.carry([(each, each.unapplied) for each in self.receipts_of(sale)], sale)

    def cancel(self, sale, *, keep_deposit):
        """End an unpaid order. What its customer still had of it is back in stock."""
        if sale.has_left:
            for parcel in sale.open_parcels:
                parcel.is_open = False
            sale.stage, sale.taken_back = "returned", sale.kept
        sale.state = "cancelled"
        if not keep_deposit:
            self.take_off(sale, self.held(sale))

    def end_if_settled(self, sale):
        if sale.state != "confirmed" or self.due(sale):
            return
        if not self.paid(sale) and sale.is_all_back:
            self.cancel(sale, keep_deposit=False)
        else:
            sale.state = "paid"

    def pay_out(self, payout, units, restock, parcel=None):
        """Follow a refund. An order that is not paid in full is left for the caller to reopen."""
        sale = payout.sale
        for receipt, amount in payout.totals.items():
            receipt.take(sale, payout.parts.get(receipt, 0))
            receipt.returned += amount
            method = "link" if receipt.method == "link" else payout.method or receipt.method
            self.cash["refund", method] -= amount
        if sale.state != "paid" or not payout.amount:
            return
        units = units if self.held(sale) else sale.remaining
        restocked = units if (not sale.has_left if restock is None else restock) else Counter()
        is_late = not parcel and bool(units & sale.closed_units)
        payout.entry = Entry("refund", payout.amount, units, parcel, restocked, is_late)
        sale.entries.append(payout.entry)
        sale.is_plain &= bool(units)
        if not sale.remaining and not sale.has_left:
            self.take_off(sale, self.held(sale))
        if not self.held(sale):
            sale.state = "refunded"

    def can_undo(self, payout):
        sale = payout.sale
        if payout.entry is None or sale.state in ("paid", "confirmed"):
            return True
        free = sum(each.unapplied for each in self.receipts_of(sale)) + sum(payout.free.values())
        is_last = sale.state == "refunded" and sale.entries[-1] is payout.entry
        return is_last and free >= self.due(sale)

    def undo(self, payout):
        """Reverse a refund. Its money is unapplied unless the order has a place for it."""
        sale, entry = payout.sale, payout.entry
        self.payouts.remove(payout)
        for receipt, amount in payout.totals.items():
            receipt.returned -= amount
            self.cash["refund", payout.method or receipt.method] += amount
        if entry or payout.state == "cancelled":
            for receipt, amount in payout.parts.items():
                receipt.applied[sale] += amount
        elif sale.state == "confirmed" and payout.amount <= self.due(sale):
            self.carry(payout.parts.items(), sale)
        else:
            return
        if entry:
            sale.entries.remove(entry)
            if entry.parcel:
                entry.parcel.is_open = True
            if sale.state == "refunded":
                self.carry([(each, each.unapplied) for each in self.receipts_of(sale)], sale)
                sale.state = "paid"
        for receipt in payout.parts:
            if receipt.borne[sale] < receipt.applied[sale]:
                fee = receipt.borne.pop(sale, 0)
                receipt.applied[sale] -= fee
                receipt.fees[sale] += fee

    def expire(self):
        """Let every reservation run out, and return the orders that lost theirs."""
        waiting = [s for s in self.sales if s.state == "confirmed" and s.stage == "unfulfilled"]
        expired = [each for each in waiting if not self.is_on_credit(each)]
        for sale in expired:
            sale.state = "expired"
        return expired
