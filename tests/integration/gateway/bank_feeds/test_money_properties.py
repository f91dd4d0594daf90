"""Random days of an owner who takes the first offered button, checked against what really moved.

Customers pay exactly, nearly, late and for two orders, while couriers, QRIS and her household use
the same account. Or she sells from her phone, where equal amounts have no codes, and a payment may
reach her as a card, a bank line and cash in any order.

``MONEY_SEEDS=100-110`` plays other days, and a failure prints its steps.
"""

import random
from collections import Counter
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest

from ai_platform.audit import bank_lines, books, cod, orders, payment_methods, payments
from ai_platform.audit.audit import audit_database
from ai_platform.audit.rules import Bounds
from tests.support.money.cards.owner import CardOwner
from tests.support.money.cards.stories import ChatStories
from tests.support.money.cards.world import ChatWorld
from tests.support.money.owner.owner import Owner
from tests.support.money.owner.phone import Phone
from tests.support.money.owner.stories import Stories
from tests.support.money.owner.world import World
from tests.support.money.seeds import FEW_SEEDS, SEEDS, first_in_ci

TWO_DAYS = Counter(
    exact=1,
    without_the_code=4,
    rounded_up=3,
    for_two_orders=2,
    at_once=1,
    late=1,
    never_paid=1,
    qris_day=1,
    payout=2,
    expense=1,
    private_debit=3,
    private_credit=1,
    private_credit_beside_a_cash_order=1,
    private_credit_beside_a_transfer_order=1,
)
MONTH = Counter(
    exact=68,
    without_the_code=9,
    rounded_up=5,
    for_two_orders=4,
    at_once=4,
    late=6,
    never_paid=2,
    cash_sale=2,
    qris_day=17,
    payout=4,
    expense=12,
    unrecorded_expense=12,
    private_debit=58,
    private_credit=8,
)
"""150 orders, 96 transfers and 207 bank lines, 66 of them private."""
CHAT_DAYS = Counter(
    tab=5,
    instalment=5,
    two_equal_instalments=1,
    sale_to_a_regular=2,
    sale_to_a_new_buyer=3,
    money_for_no_order=1,
    false_claim=2,
    private_credit=3,
)
AUDITED = (orders, payments, payment_methods, books, cod, bank_lines)
RULES = [rule for area in AUDITED for rule in area.RULES]
NEVER_LATE = Bounds(faults_until=datetime(2999, 1, 1, tzinfo=UTC))
ORDERS_OF_LINES = """
    SELECT substring(l.text FROM 'R\\d+X'), p.order_id::text
    FROM bank_lines l JOIN bank_line_links k ON k.line_id = l.id
    JOIN payments p ON p.id = k.entry_id
    WHERE l.tenant_id = $1
"""


@pytest.fixture
def world(store, seed, monkeypatch):
    return World(store, random.Random(seed), monkeypatch)


@pytest.fixture
def she(world, http, owner):
    return Owner(world, Phone(http, owner, world.log))


def in_daytime(world, day):
    return world.start + timedelta(days=day, hours=world.rng.uniform(8, 20))


def plan_stories(world, stories, mix, days):
    for name, times in mix.items():
        order_of_days = world.rng.sample(range(days), days)
        for number in range(times):
            world.plan(in_daytime(world, order_of_days[number % days]), getattr(stories, name)())


async def play(world, *checks):
    try:
        await world.open()
        await world.play()
        for check in (*checks, check_nothing_is_left):
            await check(world)
    except Exception as error:
        error.add_note("\n".join(world.steps))
        raise


async def check_accounts(world):
    held = Counter()
    for account in (await world.must("GET", "/money-accounts"))["data"]:
        held[account["kind"]] += account["balance"]["amount"]
    assert held == world.holds

    spent = "SELECT sum(amount) FROM expenses WHERE tenant_id = $1 AND source = 'manual'"
    assert await world.store.db.fetchval(spent, world.store.id) == world.spent


async def check_orders(world):
    """Each transfer pays its own orders, which hold exactly what came."""
    for movement in world.movements.values():
        found = [await world.must("GET", f"/orders/{order['id']}") for order in movement.orders]
        assert {order["status"] for order in found} <= {"paid", "delivered"}, movement
        if movement.kind == "transfer":
            assert sum(order["amount_paid"]["amount"] for order in found) == movement.amount

    for reference, order_id in await world.store.db.fetch(ORDERS_OF_LINES, world.store.id):
        amount = world.movements[reference].amount
        equal = [each for each in world.movements.values() if each.amount == amount]
        assert order_id in {order["id"] for each in equal for order in each.orders}, reference


async def check_customers(she, world):
    """Every payment is in the books, and each customer owes what she really does."""
    assert world.ledger.unbooked() == []
    for customer in world.ledger.customers:
        assert await she.balance_of(customer) == customer.owes, customer
    assert (await world.must("GET", "/proposals"))["data"] == []


async def check_nothing_is_left(world):
    [compared] = (await world.must("GET", "/bank-comparisons"))["data"]
    assert compared["difference"]["missing_entries"]["amount"] == 0

    store = world.store
    tickets = "SELECT subject FROM tickets WHERE tenant_id = $1 AND status <> 'resolved'"
    assert await store.db.fetch(tickets, store.id) == []
    async with store.db.admin() as connection:
        found = await audit_database(connection, bounds=NEVER_LATE, rules=RULES, tenants=[store.id])
    assert found == []


@pytest.mark.timeout(300)
@first_in_ci(SEEDS)
async def test_the_first_button_counts_no_money_twice(world, she):
    few_prices = range(95_000, 115_000, 1_000)  # so that customers' near amounts coincide
    plan_stories(world, Stories(world, she, prices=few_prices, haste=0.5), TWO_DAYS, days=2)
    for day in (0, 0, 0, 1, 1, 1, 2, 2, 4):
        world.plan(in_daytime(world, day), she.visit_bank_page(in_bulk=world.rng.random() < 0.5))

    await play(world, check_accounts, check_orders)


@pytest.mark.timeout(300)
@first_in_ci(FEW_SEEDS)
async def test_cards_lines_and_cash_count_once_in_any_order(
    store, shop, http, owner, seed, monkeypatch
):
    """`ChatWorld.check` compares the books with the truth after each step and each tap.

    It fails if money is counted twice, or for the wrong customer.
    """
    world = ChatWorld(store, shop, random.Random(seed), monkeypatch)
    she = CardOwner(world, Phone(http, owner, world.log))
    plan_stories(world, ChatStories(world, she), CHAT_DAYS, days=3)
    for day in (0, 1, 2) * 3:
        world.plan(in_daytime(world, day), world.report_lines())
        world.plan(in_daytime(world, day), she.look_in())
    world.plan(in_daytime(world, 4), world.report_lines())
    world.plan(in_daytime(world, 5), she.catch_up())

    await play(world, partial(check_customers, she))


@pytest.mark.whole
@pytest.mark.timeout(900)
@pytest.mark.parametrize("seed", SEEDS)
async def test_a_month_takes_few_taps(world, she):
    """She looks at a transfer within two hours, and at the rest weekly. ``-rP`` shows the taps."""
    prices = range(35_000, 400_000, 1_000)
    plan_stories(world, Stories(world, she, prices=prices, haste=0), MONTH, days=30)
    for day in (7, 14, 21, 32):
        world.plan(in_daytime(world, day), she.visit_bank_page(in_bulk=True))

    await play(world, check_accounts, check_orders)

    lines = Counter((each.kind, each.case, each.taps) for each in world.movements.values())
    print(f"{she.phone.taps} taps", *sorted(lines.items()), sep="\n")  # noqa: T201 - shown by -rP
    transfers = [each for each in world.movements.values() if each.kind == "transfer"]
    assert not any(each.taps for each in transfers if each.case in ("exact", "at once"))
