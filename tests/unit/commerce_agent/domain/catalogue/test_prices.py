"""A line's price, the ready day, and what a reply may say about quantity prices."""

from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.domain.entities.catalogue.price_list import CustomerPrices
from commerce_agent.domain.entities.orders.line import canonical_line, with_price
from commerce_agent.domain.services.catalogue.line_prices import LowerPrices
from commerce_agent.domain.services.customer_texts.orders import placed_text, recap_text
from commerce_agent.domain.services.delivery.schedule import TimeNotAvailable, check_time
from commerce_agent.domain.services.orders.changes import start_change
from commerce_agent.domain.services.orders.terms import ready_day
from commerce_agent.domain.services.payments.deposit_terms import DepositTerms
from commerce_agent.domain.services.pricing import PriceTerms
from commerce_agent.domain.services.reply_check.check import check_reply
from commerce_agent.domain.value_objects.catalogue.options import ChosenOption
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Percent
from commerce_agent.domain.value_objects.replies import ProductFact, TurnFacts
from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours, week_of
from shared.kernel.money import Money
from tests.support.commerce.entities import AT, HOLD, RULE, a_draft, a_product

JAKARTA = ZoneInfo("Asia/Jakarta")
ALWAYS = BusinessHours(zone=JAKARTA)
NOT_ON_SUNDAYS = replace(ALWAYS, week=week_of([[(time(9), time(17))]] * 6 + [[]]))
IN_A_MONTH = ReadyDay.first_from(AT.date() + timedelta(days=30), ALWAYS)


def lower_prices(line, *, percent=0, single=None):
    steps = [QuantityPrice(min_quantity=6, price=Money(20_000, "IDR"))]
    singles = {} if single is None else {line.variant_id: single}
    return LowerPrices({line.variant_id: steps}, CustomerPrices(Percent.parse(percent), singles))


def placed(product=None, method=None):
    order = a_draft(product)
    order.set_payment_method(method)
    recap = order.show(RULE, at=AT, terms=PriceTerms(ready=IN_A_MONTH))
    order.confirm(recap, number="KB-2603-0001", hold=HOLD, at=AT)
    return order


@pytest.mark.parametrize(
    ("quantity", "price_list", "kind", "price"),
    [
        (5, {}, "regular", 25_000),
        (6, {}, "quantity", 20_000),
        (5, {"percent": 10}, "price_list", 22_500),
        (6, {"percent": 10}, "quantity", 20_000),
        (6, {"percent": 30}, "price_list", 17_500),
        (1, {"percent": 30, "single": 24_000}, "price_list", 24_000),
        (1, {"percent": 30, "single": 26_000}, "regular", 25_000),
    ],
)
def test_a_line_has_the_lowest_price_and_its_full_surcharge(quantity, price_list, kind, price):
    [plain] = a_draft(quantity=quantity).lines
    box = ChosenOption(group="Gift", choice="Box", surcharge=Money(5_000, "IDR"))
    line = with_price(plain, plain.unit_price, (box,))
    lower = lower_prices(line, **price_list)

    [priced] = lower.apply([line])

    assert (priced.price_kind, priced.unit_price.amount) == (kind, price + 5_000)
    assert lower.apply([priced]) == (priced,)
    assert LowerPrices().apply([priced]) == (line,)


def test_the_recap_names_a_lower_price_and_its_hash_covers_the_kind():
    order = a_draft(quantity=6)
    assert canonical_line(order.lines[0]) == ["KS-1", "Kopi Susu KS-1", 25_000, 6]
    order.apply_prices(lower_prices(order.lines[0]))
    by_quantity = order.show(RULE, at=AT)
    assert "Harga grosir Rp20.000 (normal Rp25.000)" in recap_text(order, (), "id")

    order.apply_prices(lower_prices(order.lines[0], percent=20))

    assert order.shown is None
    assert order.show(RULE, at=AT) != by_quantity
    assert "Reseller price Rp20" in recap_text(order, (), "en")


@pytest.mark.parametrize(
    ("hours", "day"),
    [
        (ALWAYS, 8),
        (NOT_ON_SUNDAYS, 9),
        (replace(NOT_ON_SUNDAYS, holidays=frozenset({date(2026, 3, 9)})), 10),
    ],
)
def test_the_ready_day_counts_from_the_shops_date_and_is_never_closed(hours, day):
    product = replace(a_product(), lead_days=2)
    friday_in_jakarta = datetime(2026, 3, 5, 18, tzinfo=UTC)

    ready = ready_day(a_draft(product), {product.id: product}, hours, at=friday_in_jakarta)

    assert ready.day == date(2026, 3, day)
    check_time(ready.starts_at, hours, timedelta(), friday_in_jakarta, ready)
    early = ready.starts_at - timedelta(minutes=1)
    with pytest.raises(TimeNotAvailable) as refusal:
        check_time(early, hours, timedelta(), friday_in_jakarta, ready)
    assert datetime.fromisoformat(refusal.value.data["earliest"]) == ready.starts_at


def test_a_change_keeps_the_promised_day_unless_it_asks_for_more():
    product = replace(a_product(), lead_days=30)
    original = placed(product)
    later = AT + timedelta(days=5)
    change = start_change(original, at=later)

    def ready():
        return ready_day(change, {product.id: product}, ALWAYS, at=later, original=original)

    assert ready() == IN_A_MONTH
    change.set_quantity(change.lines[0].id, 3, max_quantity=9, at=later)
    assert ready().day == later.astimezone(JAKARTA).date() + timedelta(days=30)


def test_no_money_is_due_and_no_cash_order_expires_before_the_ready_day():
    order = placed()
    assert "Siap pada: " in placed_text(order, "id", timezone="Asia/Jakarta", now=AT)
    assert order.expires_at == AT + HOLD
    order.receive(1_000, at=AT)

    assert order.due_at == IN_A_MONTH.starts_at
    assert placed(method=PaymentMethod.CASH).expires_at == IN_A_MONTH.starts_at + HOLD


SHIRT = ProductFact("Kaos Polos", "", 60_000, 50, quantity_prices=((12, 50_000), (24, 45_000)))


@pytest.mark.parametrize(
    ("reply", "is_accepted"),
    [
        ("Kaos Polos Rp60.000. Kalau beli 12 pcs atau lebih jadi Rp50.000 per pcs.", True),
        ("Kaos Polos Rp60.000, mulai 12 pcs Rp50.000, mulai 24 pcs Rp45.000.", True),
        ("Kaos Polos Rp60.000\n- 12 atau lebih: Rp50.000\n- 24+: Rp45.000", True),
        ("Kaos Polos is Rp60.000, or Rp50.000 each for 12 or more.", True),
        ("Harga grosir Kaos Polos Rp50.000 untuk pembelian minimal 12.", True),
        ("Kaos Polos Rp50.000/pcs kalau ambil 1 lusin.", True),
        ("15 Kaos Polos jadi Rp750.000.", True),
        ("15 x Rp50.000 = Rp750.000", True),
        ("Kaos Polos minimal order 6 pcs, siap dalam 3 hari.", True),
        ("Kaos Polos harganya Rp50.000.", False),
        ("Kaos Polos mulai 12 pcs Rp45.000, mulai 24 pcs Rp45.000.", False),
        ("5 Kaos Polos jadi Rp250.000.", False),
        ("Kalau beli 12 pcs, Kaos Polos jadi Rp45.000 per pcs.", False),
        ("Kalau beli 12 pcs, Kaos Polos jadi Rp48.000 per pcs.", False),
    ],
)
def test_a_reply_states_a_quantity_price_only_with_its_quantity(reply, is_accepted):
    problems = check_reply(reply, TurnFacts(products=(SHIRT,)), currency="IDR")

    assert (not problems) == is_accepted, problems


@pytest.mark.parametrize(
    ("reply", "is_accepted"),
    [
        ("Kaos Polos 7 Navy dan 5 Sage totalnya Rp600.000.", True),
        ("Kaos Polos Navy 7 pcs Rp350.000, Sage 5 pcs Rp250.000.", True),
        ("Kaos Polos Navy 7 pcs Rp350.000, Sage 4 pcs Rp200.000.", False),
        ("Kaos Polos Navy 7 pcs Rp350.000. Navy 7 pcs siap.", False),
    ],
)
def test_the_variants_that_a_reply_names_reach_a_quantity_price_together(reply, is_accepted):
    colours = tuple(replace(SHIRT, variant=colour) for colour in ("Navy", "Sage"))

    problems = check_reply(reply, TurnFacts(products=colours), currency="IDR")

    assert (not problems) == is_accepted, problems


def test_a_chosen_time_replaces_the_ready_day():
    order = placed()
    order.delivery = replace(order.delivery, scheduled_for=AT + timedelta(days=40))

    assert "Siap pada" not in placed_text(order, "id", timezone="Asia/Jakarta", now=AT)


def test_the_deposit_of_several_lines_is_rounded_once():
    order = a_draft()
    order.lines *= 2
    rules = {order.lines[0].product_id: DepositRule(percent=50)}

    assert DepositTerms(product_rules=rules).of(order.lines, 100_002, None) == 50_001
