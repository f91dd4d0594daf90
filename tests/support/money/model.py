"""A plain model of a shop's money, stock and profit. It imports no product code."""

from collections import Counter
from dataclasses import dataclass, field, replace

from tests.support.money.accounts import Accounts
from tests.support.money.goods import BASE, PACK, SKUS, from_stock
from tests.support.money.records import Entry, Receipt, added
from tests.support.money.terms import Terms, rounded

ON_HAND = 400


def cost_of(sale, costs):
    """Return the cost of an order's goods that are gone. That of each line is rounded once."""
    return sum(rounded(cost * sale.gone[sku]) for sku, cost in costs[sale.id].items())


@dataclass
class Model:
    terms: Terms
    offers: dict = field(default_factory=dict)
    """Each SKU's sale price and its last day."""
    bought: Counter = field(default_factory=lambda: Counter(dict.fromkeys(SKUS, ON_HAND)))
    pack_count: int | None = None
    sales: list = field(default_factory=list)
    receipts: list = field(default_factory=list)
    payouts: list = field(default_factory=list)
    """The refunds that staff paid themselves."""
    courier_payouts: list = field(default_factory=list)
    others: list = field(default_factory=list)
    """The expenses, moves and other income that staff entered."""
    delivered: list = field(default_factory=list)
    """The delivered orders, the earliest first."""
    accounts: Accounts = field(default_factory=Accounts)
    lost: dict = field(default_factory=lambda: dict.fromkeys(SKUS, (0, 0)))
    """The units of each SKU that counts have lost and not found, and their cost."""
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

    def advanced(self, sale):
        return sum(each.advanced[sale] for each in self.receipts)

    def due(self, sale):
        return sale.total - self.held(sale) - sale.waived - sale.taken_off() + self.advanced(sale)

    def awaited(self, sale):
        """Return the amounts that an order's customer may be asked to transfer."""
        of_deposit = sale.bill.deposit - self.held(sale)
        return {self.due(sale), of_deposit} if 0 < of_deposit < self.due(sale) else {self.due(sale)}

    def note_deliveries(self):
        delivered = (sale for sale in self.sales if sale.stage == "delivered")
        self.delivered += [sale for sale in delivered if sale not in self.delivered]

    def balances(self):
        """Return what each account holds. A courier also has what it collected at the doors."""
        held = self.accounts.balances()
        for sale in self.sales:
            held[sale.courier] += sale.cod if sale.is_with_courier else 0
        return held

    def is_collected(self, sale):
        """Check that a courier has money for an order."""
        is_own_debt = sale.uncollected and self.due(sale) <= sale.uncollected
        is_delivered = sale.is_sent_cod and sale.stage == "delivered"
        return sale.state == "confirmed" and is_delivered and not is_own_debt

    def with_courier(self, sale):
        return self.due(sale) - sale.uncollected if self.is_collected(sale) else 0

    def is_paid(self, sale):
        """Check that the customer has paid in full, be it to a courier."""
        return sale.state == "paid" or (self.is_collected(sale) and not sale.uncollected)

    def has_two_debtors(self, sale):
        return self.is_collected(sale) and sale.uncollected > 0

    def refundable(self, sale):
        unremitted = self.with_courier(sale) - self.advanced(sale) if self.is_paid(sale) else 0
        return self.held(sale) + unremitted

    def advance(self, payment_id, sale, amount):
        """Let the shop stand in for money that a courier holds."""
        receipt = self.receive(payment_id, sale, "bank_transfer", 0)
        receipt.advanced[sale] = receipt.applied[sale] = amount
        return receipt

    def repay(self, sale):
        for receipt in self.receipts_of(sale):
            part = min(self.advanced(sale), receipt.holds(sale))
            receipt.take(sale, part)
            receipt.advanced[sale] -= part

    def receipts_of(self, sale):
        """Return the receipts that were entered on an order or ever paid it, oldest first."""
        own = (each for each in self.receipts if each.sale is sale or sale in each.touched)
        return sorted(own, key=lambda each: each.id)

    def has_surplus(self, sale):
        spare = [each for each in self.receipts if each.unapplied]
        own = [e for e in spare if e.sale is sale and (self.is_collected(sale) or not e.received)]
        return bool(own) or any(each.applied[sale] for each in spare)

    def runs_unpaid(self, sale):
        return sale.state == "confirmed" and (sale.is_cash or self.is_on_credit(sale))

    def is_on_credit(self, sale):
        is_out = sale.has_left and not sale.is_cash
        is_owed = sale.collect_later or is_out or sale.uncollected or self.paid(sale) > 0
        return sale.state == "confirmed" and is_owed

    def profit(self, taxes, costs):
        """Return the cash that is the shop's own, less tax, expenses and the goods that are gone.

        The money and the goods of an order that waits for payment do not count yet.
        """
        waiting = [each for each in self.sales if each.state in ("confirmed", "expired")]
        cash = sum(each.received - each.returned for each in self.receipts)
        of_customers = sum(each.unapplied for each in self.receipts) + sum(map(self.held, waiting))
        of_customers -= sum(map(self.advanced, waiting))
        tax = sum(taxes[each] for each in self.sales if each.state == "paid")
        spent = sum(payout.own_fee for payout in self.courier_payouts)
        spent -= sum(other.profit for other in self.others)
        ended = (each for each in self.sales if each not in waiting)
        goods = sum(cost_of(each, costs) for each in ended)
        goods += sum(cost for _, cost in self.lost.values())
        return cash - of_customers - tax - spent - goods

    def waiting_profit(self, sale, tax, costs):
        """Return what paying an order that has left would add to the profit."""
        return sale.total - sale.taken_off() - sale.waived - tax - cost_of(sale, costs)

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
        reserved = added(from_stock(sale.remaining, sale.pack_count) for sale in waiting)
        for parcel in self.parcels:
            if parcel.wanted:
                reserved += from_stock(Counter({parcel.wanted: parcel.count}), parcel.pack_count)
        gone = added(from_stock(sale.gone, sale.pack_count) for sale in self.sales)

        if self.pack_count:  # a pack has only the units that earlier orders hold
            spare = self.bought[PACK] - gone[PACK] - reserved[PACK]
            self.bought.update({PACK: -spare, BASE: spare * self.pack_count})
        return self.bought - gone, reserved

    def receive(self, payment_id, sale, method, amount, **more):
        receipt = Receipt(payment_id, f"R{len(self.receipts)}", sale, method, amount, **more)
        self.receipts.append(receipt)
        self.cash["receipt", receipt.listed_as] += amount
        return receipt

    def apply(self, receipt, sale, amount, fee=0, *, is_recorded=False):
        if is_recorded and sale.is_sent_cod and not sale.taken_off("credit"):
            receipt.remitted[sale] = max(min(amount + fee, self.due(sale) - sale.uncollected), 0)
        own = 0 if is_recorded else min(amount, sale.uncollected)
        sale.cod -= min(amount + fee - own, sale.cod)
        if not (is_recorded and sale.is_sent_cod):
            sale.uncollected = max(sale.uncollected - amount, 0)
        receipt.applied[sale] += amount
        receipt.fees[sale] += fee
        receipt.touched.add(sale)
        self.cash["expense", None] -= fee
        sale.uncollected = min(sale.uncollected, self.due(sale))
        self.repay(sale)
        sale.state = "confirmed" if self.due(sale) else "paid"
        if sale.state == "paid":
            sale.cod = 0
        if sale.state == "paid" and not self.held(sale) and sale.entries[-1].kind == "refund":
            sale.state = "refunded"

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
        self.cash["reversal", receipt.listed_as] -= receipt.received
        if receipt.movement:
            receipt.movement.is_reversed = True
        paid = list(+receipt.applied)
        receipt.received = 0
        receipt.applied = Counter()
        receipt.fees = Counter()
        receipt.borne = Counter()
        receipt.advanced = Counter()
        return paid

    def reopen(self, sale, uncollected):
        if sale.state not in ("paid", "confirmed"):
            return
        self.repay(sale)
        sale.uncollected += uncollected if sale.is_sent_cod else 0
        sale.cod += sale.waived if sale.is_sent_cod else 0
        sale.state = "confirmed"
        sale.waived = 0
        self.undo_rounding(sale)
        is_ready = sale.is_pick_up and sale.stage == "shipped"
        sale.collect_later |= sale.has_left and not (is_ready or sale.is_cash)
        if not self.runs_unpaid(sale):
            sale.stage = "unfulfilled"

    def undo_rounding(self, sale):
        """Ask for the bill's own total again, if the customer then still owes something."""
        if sale.is_sent_cod:
            if sale.rounding < sale.uncollected:
                sale.uncollected -= sale.rounding
                sale.rounding = 0
        elif sale.rounding < self.due(sale):
            sale.rounding = 0

    def correct_amount(self, receipt, payment_id, differences):
        """Enter a receipt again under a new id. A paid order's total follows its money."""
        self.cash["reversal", receipt.method] -= receipt.received
        receipt.id = payment_id
        receipt.received += sum(differences.values())
        self.cash["receipt", receipt.method] += receipt.received
        refunded = (payout.sale for payout in self.payouts if receipt in payout.parts)
        receipt.touched = {*differences, *refunded}
        for sale, difference in differences.items():
            receipt.applied[sale] += difference
            sale.rounding += difference if sale.state == "paid" else 0

    def correct(self, sale, units, bill):
        """Follow a correction. A surplus ends a waiver, then leaves the newest receipts."""
        if units == sale.units:
            return
        sale.baskets.append((sale.units, sale.bill))
        sale.is_plain &= not (sale.entries or sale.is_replacement)
        is_dearer = bill.total > sale.bill.total
        if not sale.units[PACK]:
            sale.pack_count = sale.priced_count or self.pack_count
        sale.units = units
        sale.bill = bill
        if sale.state == "paid" and is_dearer:
            sale.state = "confirmed"
            sale.collect_later = False
        if self.due(sale) <= 0:
            sale.waived = max(sale.waived + self.due(sale), 0)
            sale.state = "paid"
            self.take_off(sale, -self.due(sale))
        if is_dearer and self.paid(sale):
            self.carry([(each, each.unapplied) for each in self.receipts_of(sale)], sale)

    def cancel(self, sale, *, keep_deposit):
        """End an unpaid order. What its customer still had of it is back in stock."""
        if sale.has_left:
            for parcel in sale.open_parcels:
                parcel.is_open = False
            sale.taken_back = sale.kept
            sale.stage = "returned"
        sale.state = "cancelled"
        sale.cod = 0
        if not keep_deposit:
            self.take_off(sale, self.held(sale))

    def end_if_settled(self, sale):
        if sale.state != "confirmed" or self.due(sale):
            return
        if not self.paid(sale) and sale.is_all_back:
            self.cancel(sale, keep_deposit=False)
        else:
            sale.state = "paid"
            sale.cod = 0

    def pay_out(self, payout, units, restock, parcel=None):
        """Follow a refund. An order that is not paid in full is left for the caller to reopen."""
        sale = payout.sale
        for receipt, amount in payout.totals.items():
            receipt.take(sale, payout.parts.get(receipt, 0))
            receipt.returned += amount
            method = "link" if receipt.method == "link" else payout.method or receipt.method
            self.cash["refund", method] -= amount
        if payout.state != "paid" or not payout.amount:
            return
        left = self.held(sale) if sale.state == "paid" else self.refundable(sale) - payout.amount
        units = units if left else sale.remaining
        restocked = units if (not sale.has_left if restock is None else restock) else Counter()
        is_late = not parcel and bool(units & sale.closed_units)
        payout.entry = Entry("refund", payout.amount, units, parcel, restocked, is_late)
        sale.entries.append(payout.entry)
        sale.is_plain &= bool(units)
        if not sale.remaining and not sale.has_left:
            self.take_off(sale, self.held(sale))
            left = 0
        if not left and sale.state == "paid":
            sale.state = "refunded"

    def can_undo(self, payout):
        sale = payout.sale
        if payout.entry and payout.entry.restocked and payout.entry.is_counted:
            return False  # it changes what the count found missing, which the twin shops check
        if payout.entry is None or sale.state in ("paid", "confirmed"):
            return True
        free = sum(each.unapplied for each in self.receipts_of(sale)) + sum(payout.free.values())
        is_last = sale.state == "refunded" and sale.entries[-1] is payout.entry
        return is_last and free >= self.due(sale)

    def undo(self, payout):
        """Reverse a refund. Its money is unapplied unless the order has a place for it."""
        sale = payout.sale
        entry = payout.entry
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
            self.repay(sale)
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
