"""Read a shop's amounts over REST, in the same way from a release and after its upgrade."""

from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from tests.support.net_profit import with_net_profit

SHOP_ZONE = ZoneInfo("Asia/Jakarta")
_REPORTS = (
    *("sales", "charges", "gross-profit", "payment-methods", "vouchers", "top-products"),
    "return-reasons",
)
_ORDER_FIELDS = (
    *("status", "fulfilment_status", "subtotal", "charges", "total"),
    *("deposit", "amount_paid", "amount_due"),
)
_LINE_FIELDS = ("sku", "quantity", "unit_price", "amount")
_DEBT_FIELDS = ("amount_due", "collect_later", "fulfilment_status", "is_opening_balance")
_VARIANT_FIELDS = ("price", "stock", "on_hand", "unit", "pack")
_PROPOSAL_FIELDS = ("id", "kind", "quoted_ids", "text", "order_id", "method", "review")
_CARD_FIELDS = ("id", "kind", "status", "basis", "order_id", "method", "old_debt_total")
_STALL_LISTS = {
    "stock": ("/stock", ("sku", "cost", "on_hand", "exact_on_hand", "reserved", "exact_reserved")),
    "debts": ("/debts", ("customer_id", "total", "unapplied")),
    "unapplied": ("/v1/crm/payments?unapplied=true", ("id", "unapplied")),
    "tickets": ("/v1/crm/tickets", ("id", "status", "links")),
    "returns": ("/returns", ("id", "status", "amounts")),
    "bank_lines": ("/bank-lines", ("text", "amount", "is_private", "is_explained", "links")),
    "open_cards": ("/proposals", _CARD_FIELDS),
    "dismissed_cards": ("/proposals?status=dismissed", _CARD_FIELDS),
}


async def read_order(read, order_id):
    """Return an order's statuses and amounts. ``read`` gets the JSON at a path of the shop."""
    order = await read(f"/orders/{order_id}")
    lines = [_fields(line | line.get("exact", {}), _LINE_FIELDS) for line in order["lines"]]
    return _plain({name: order[name] for name in _ORDER_FIELDS} | {"lines": lines})


async def read_day(read, day: date):
    """Return the rows of each report for a day, and the cash book's totals."""
    period = f"?from={day}&to={day}"
    found = {name: (await read(f"/reports/{name}{period}"))["data"] for name in _REPORTS}
    kinds = "receipt,refund,reversal,expense"
    totals = (await read(f"/reports/cash-book{period}&kinds={kinds}"))["totals"]
    del totals["by_day"]  # its keys are dates, which move with the installation
    return _plain(found | {"cash-book": totals})


async def read_balances(read):
    """Return each money account's balance, by its id. Releases before 0.5.0 have no accounts."""
    accounts = (await read("/money-accounts"))["data"]
    return {account["id"]: _plain(account["balance"]) for account in accounts}


async def read_grocery(read, order_ids):
    """Return the named orders, the debts, the stock and the open proposals. It needs 0.6.0."""
    products = (await read("/products"))["data"]
    variants = [variant for product in products for variant in product["variants"]]
    debts = (await read("/receivables"))["data"]
    proposals = (await read("/proposals"))["data"]
    return {
        "orders": {name: await read_order(read, each) for name, each in order_ids.items()},
        "debts": {each["order_id"]: _fields(each, _DEBT_FIELDS) for each in debts},
        "variants": {each["sku"]: _fields(each, _VARIANT_FIELDS) for each in variants},
        "proposals": [_fields(each, _PROPOSAL_FIELDS) for each in proposals],
    }


async def read_stall(read, order_ids):
    """Return the named orders and the shop's books. It needs 0.7.0."""
    today = datetime.now(SHOP_ZONE).date()
    days = f"from={today - timedelta(days=2)}&to={today + timedelta(days=1)}"
    books = await read_orders_and_balances(read, order_ids)
    books["profit"] = _plain((await read(f"/reports/gross-profit?{days}"))["total"])
    for name, (path, fields) in _STALL_LISTS.items():
        books[name] = [_fields(each, fields) for each in (await read(path))["data"]]
    return books


async def read_orders_and_balances(read, order_ids):
    orders = {name: await read_order(read, each) for name, each in order_ids.items()}
    return {"orders": orders, "balances": await read_balances(read)}


def _fields(body, names):
    return _plain({name: body[name] for name in names if name in body})


def _plain(value):
    """Reduce money to its amount, and leave out dates, which move with the installation."""
    if isinstance(value, list):
        return [_plain(each) for each in value]
    if not isinstance(value, dict):
        return value
    if value.keys() == {"amount", "currency"}:
        return value["amount"]
    return {name: _plain(each) for name, each in with_net_profit(value).items() if name != "date"}


def as_recorded(value, recorded):
    """Return a value without the fields that were added since ``recorded`` was read."""
    if isinstance(value, dict) and isinstance(recorded, dict):
        return {name: as_recorded(value[name], recorded[name]) for name in value.keys() & recorded}
    if isinstance(value, list) and isinstance(recorded, list) and len(value) == len(recorded):
        return list(map(as_recorded, value, recorded, strict=True))
    return value
