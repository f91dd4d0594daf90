"""The orders, receipts, returns and refunds of the model. It imports no product code."""

from collections import Counter
from dataclasses import dataclass, field
from fractions import Fraction

from tests.support.money.terms import Bill, Terms


def added(counters):
    return sum(counters, Counter())


@dataclass(eq=False)
class Sale:
    """An order. Its units are counted by SKU, and include those that have come back."""

    id: object
    name: str
    customer: object
    method: str | None
    is_pick_up: bool
    terms: Terms
    bill: Bill
    units: Counter
    state: str = "confirmed"
    stage: str = "unfulfilled"
    waived: int = 0
    rounding: int = 0
    """What near amounts have added to its bill."""
    entries: list = field(default_factory=list)
    parcels: list = field(default_factory=list)
    taken_back: Counter = field(default_factory=Counter)
    baskets: list = field(default_factory=list)
    """The units and the bill from before each correction."""
    collect_later: bool = False
    uncollected: int = 0
    """What its customer came to owe after a courier had left with it."""
    has_voucher: bool = False
    """True also if it gives nothing, since a change may reach its minimum again."""
    placed_at: object = None
    courier: str = "Kurir"
    tracking: str = ""
    cod: int = 0
    """What its label told the courier to collect, less what has reached the shop since."""
    pack_count: int | Fraction | None = None
    """The count with which its pack was sold."""
    priced_count: int | Fraction | None = None
    """The count that its terms have a price for."""
    is_replacement: bool = False
    is_plain: bool = True
    """False once a waiver, a refunded amount or a correction has changed what a unit is worth."""

    def __repr__(self):
        return self.name

    @property
    def total(self):
        return self.bill.total + self.rounding

    @property
    def code_left(self):
        """The part of its unique code that no near amount has left out."""
        return self.terms.code + min(self.rounding, 0)

    @property
    def is_cash(self):
        return self.method in ("cash", "cod")

    @property
    def is_sent_cod(self):
        is_cod = self.method == "cod" and not self.collect_later
        return is_cod and self.stage in ("shipped", "delivered")

    @property
    def is_with_courier(self):
        return self.cod > 0 and self.stage == "delivered"

    @property
    def has_left(self):
        return self.stage in ("shipped", "delivered", "returned")

    @property
    def status(self):
        return self.stage if self.state == "paid" and self.stage != "unfulfilled" else self.state

    def taken_off(self, *kinds):
        return sum(each.amount for each in self.entries if each.kind in kinds or not kinds)

    @property
    def remaining(self):
        """The units that its bill still charges for."""
        return self.units - added(each.units for each in self.entries)

    @property
    def closed_units(self):
        """The units of returns that were closed, and that its bill still charges for."""
        closed = [each for each in self.parcels if each.is_closed]
        return added(each.units - added(e.units for e in each.entries) for each in closed)

    @property
    def sold(self):
        """The units neither refunded nor sent back. A refund pays for closed returns first."""
        late = added(each.units for each in self.entries if each.follows_closing)
        refunded = added(e.units for e in self.entries if not e.parcel) - (late & self.closed_units)
        return self.units - refunded - added(each.units for each in self.parcels if each.arrived)

    @property
    def kept(self):
        """The units that no refund and no return covers, so that they can still come back."""
        refunded = added(each.units for each in self.entries if not each.parcel)
        return self.units - refunded - added(each.units for each in self.parcels)

    @property
    def gone(self):
        """The units that were taken out of the stock and not put back."""
        taken = self.units if self.state == "paid" or self.has_left else self.units - self.remaining
        return taken - self.taken_back - added(e.restocked for e in self.entries + self.parcels)

    @property
    def open_parcels(self):
        return [each for each in self.parcels if each.is_open]

    @property
    def is_returning(self):
        """True if a refund of all its money would cover the units of an open return."""
        return any(not (each.credit and each.credit.units) for each in self.open_parcels)

    @property
    def is_all_back(self):
        arrived = [each for each in self.parcels if each.arrived]
        final = (e for e in arrived if not (e.is_replaced or (e.is_open and e.wanted)))
        return added(each.units for each in final) >= self.units


@dataclass(eq=False)
class Parcel:
    """An approved return of one line's units. A cancelled one is forgotten."""

    id: object
    sale: Sale
    line_id: object
    sku: str
    count: int | Fraction
    wanted: str | None
    pack_count: int | Fraction | None = None
    arrived: bool = False
    restocked: Counter = field(default_factory=Counter)
    is_open: bool = True
    is_closed: bool = False
    is_replaced: bool = False
    replacement: Sale | None = None

    def __repr__(self):
        return f"{self.sale}:{self.count}x{self.sku}>{self.wanted}"

    @property
    def units(self):
        return Counter({self.sku: self.count})

    @property
    def entries(self):
        return [each for each in self.sale.entries if each.parcel is self]

    @property
    def credit(self):
        return next((each for each in self.entries if each.kind == "credit"), None)


@dataclass(eq=False)
class Entry:
    """A part of a bill that is not due again: a ``refund``, an ``exchange`` or a ``credit``."""

    kind: str
    amount: int
    units: Counter
    parcel: Parcel | None = None
    restocked: Counter = field(default_factory=Counter)
    follows_closing: bool = False
    is_counted: bool = False
    """The stock has been counted since."""


@dataclass(eq=False)
class Receipt:
    id: object
    name: str
    sale: Sale
    method: str
    received: int
    applied: Counter = field(default_factory=Counter)
    fees: Counter = field(default_factory=Counter)
    """What a courier or a bank kept of each order's money."""
    borne: Counter = field(default_factory=Counter)
    """The fees that the shop has made up, because the customer's money left the order."""
    remitted: Counter = field(default_factory=Counter)
    """What it settled of the couriers' debts."""
    advanced: Counter = field(default_factory=Counter)
    """The shop's own money that stands in for a courier's, or if negative has been repaid."""
    returned: int = 0
    touched: set = field(default_factory=set)
    """The orders that it has ever paid."""
    movement: object = None
    """Its money in an account, unless a courier's payout brought that."""
    paid_out_into: str | None = None

    def __repr__(self):
        return self.name

    @property
    def unapplied(self):
        came = self.received + self.borne.total() + self.advanced.total()
        return came - self.returned - self.applied.total()

    @property
    def can_reverse(self):
        is_by_itself = self.method != "link" and not self.paid_out_into
        return is_by_itself and self.received > 0 and not self.returned

    @property
    def listed_as(self):
        """Its method in the cash book, where COD counts as cash."""
        return "cash" if self.paid_out_into else self.method

    def refunded_from(self, method):
        """Return the account that a refund leaves. Staff may name another method."""
        if self.method == "link" or method in (None, self.method):
            return self.paid_out_into or self.method
        return method

    def holds(self, sale):
        """Return what the customer has paid for an order with this receipt."""
        return self.applied[sale] + self.fees[sale]

    def take(self, sale, amount):
        """Take money off an order. With the last of its own, the shop makes up the fee."""
        if amount and amount >= self.applied[sale]:
            fee = self.fees.pop(sale, 0)
            self.applied[sale] += fee
            self.borne[sale] += fee
        self.applied[sale] -= amount


@dataclass(eq=False)
class Payout:
    """A refund: what each receipt paid of an order's money, and of its unapplied money."""

    sale: Sale
    parts: dict
    free: dict
    method: str | None
    state: str
    """The order's, before the refund."""
    entry: Entry | None = None
    id: object = None
    movements: list = field(default_factory=list)

    def __repr__(self):
        return f"{self.sale}:{self.parts}+{self.free}"

    @property
    def amount(self):
        return sum(self.parts.values())

    @property
    def totals(self):
        return Counter(self.parts) + Counter(self.free)


@dataclass(eq=False)
class CourierPayout:
    id: object
    receipts: list
    movements: list
    own_fee: int
    """The fee, if no settled parcel bears it."""

    def __repr__(self):
        return f"payout{self.receipts}"


@dataclass(eq=False)
class OtherMoney:
    """An ``expense``, a ``move`` or an ``income``."""

    id: object
    kind: str
    movements: list
    spent: int
    profit: int

    def __repr__(self):
        return f"{self.kind}:{self.movements[0].amount}"
