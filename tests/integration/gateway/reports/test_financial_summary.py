"""The first page of reports counts things on their own days, and adds up for any period."""

from datetime import timedelta
from functools import partial
from uuid import UUID

import pytest
import pytest_asyncio

from commerce_agent.application.services.orders.delivery_confirmations import DeliveryConfirmations
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.orders.recorded_sales import RecordedSale
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.reports.financial_summary import FinancialSummary
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.supplier_debt import SupplierEntry
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from tests.support.gateway.app import a_customer, a_key
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.reports import at
from tests.support.gateway.returns import HOME, idr
from tests.support.gateway.shirt_shop import shirts as shirts
from tests.support.gateway.summary import summary_of
from tests.support.money.debts import old_debt, tab

FEBRUARY = "?from=2026-02-01&to=2026-02-28"
MARCH = "?from=2026-03-01&to=2026-03-31"


@pytest_asyncio.fixture(loop_scope="session", autouse=True)
async def present_afterwards(gateway_db):
    yield
    await gateway_db.jump(0)


@pytest_asyncio.fixture(loop_scope="session")
async def uow(gateway_db):
    async with open_database(gateway_db.settings) as database:
        yield partial(SqlUnitOfWork, database)


@pytest.fixture
def record(shirts, uow):
    async def record(units, agreed, *, day=None, customer=None):
        """Record a sale from a chat, for ``day`` if she named one."""
        item = OrderItem(
            product_id=UUID(shirts.product["id"]),
            variant_id=UUID(shirts.variant("M")),
            quantity=units,
        )
        new = NewOrder(
            customer_id=UUID(str(customer or shirts.customer)),
            items=[item],
            delivery=Delivery(method=DeliveryMethod.PICK_UP, scheduled_for=day and at(day)),
            recorded=RecordedSale(actor="Ani", agreed_at=at(agreed)),
        )
        order = await StaffOrderService(uow).place(shirts.shop.id, new, actor="Ani")
        return {"id": order.id}

    return record


async def spend(shirts, category, amount, day):
    expense = {"amount": idr(amount), "category": category, "paid_at": at(day).isoformat()}
    return await shirts.must("POST", "/expenses", expense)


@pytest.mark.quick
async def test_a_month_that_is_recorded_after_its_end(shirts, record, uow, http, owner):
    rina = await a_customer(shirts.db, shirts.shop, "Rina", "+6281200000002")
    await shirts.db.freeze(at("02-20 10:00"))
    await old_debt(shirts, 40_000)
    pre_order = await record(3, "02-20 09:00", day="03-02 10:00", customer=rina)
    await shirts.pay(pre_order, 120_000, allow_partial=True)
    await record(2, "02-20 09:00", day="03-20 10:00", customer=rina)
    marked_late = await record(1, "02-20 09:00", day="02-27 10:00", customer=rina)
    await shirts.db.freeze(at("03-04 20:00"))
    taken = await record(5, "02-28 15:00")
    paid_at = at("02-28 16:00").isoformat()
    await shirts.pay(taken, 200_000, allow_partial=True, paid_at=paid_at)
    await shirts.pay(taken, 300_000)
    await DeliveryConfirmations(uow).confirm(
        shirts.shop.id, [pre_order["id"], marked_late["id"]], actor="Ani"
    )
    await spend(shirts, "stock_purchase", 150_000, "02-25 08:00")
    await spend(shirts, "rent", 50_000, "02-26 08:00")
    await spend(shirts, "owner_drawing", 30_000, "02-27 08:00")

    february = await summary_of(http, owner, FEBRUARY)
    march = await summary_of(http, owner, MARCH)

    assert february["sales"]["Orders handed over: 2"] == 600_000
    assert february["money"] == {
        "Money in": 320_000,
        "Paid by customers": 320_000,
        "Money out": -200_000,
        "Stock purchase": 150_000,
        "Rent": 50_000,
        "What is left": 120_000,
        "Owner's drawing": -30_000,
        "Left after your drawings": 90_000,
        "Opening balance": 0,
        "Closing balance": 90_000,
    }
    assert february["owed"] == {"Sari": 340_000, "Rina": 100_000, "Owed to you": 440_000}
    assert february["owing"]["Customers' deposits that you hold"] == 120_000
    assert february["bridge"]["Owed to you at the start"] == 40_000
    assert february["profit"]["Net profit"] == 600_000 - 360_000 - 50_000
    assert march["sales"]["Turnover"] == 300_000
    assert march["sales"]["Turnover in 2026 until 31 Mar 2026"] == 900_000
    assert march["owed"] == {"Rina": 280_000, "Sari": 40_000, "Owed to you": 320_000}
    assert march["accounts"] == {"Cash drawer": 390_000, "Closing balance": 390_000}
    home = await text_of(http, "/console/home", owner)
    assert "You are still owed Rp320.000" in home
    assert "Due on orders not handed over: Rp200.000" in home


async def test_what_is_undone_in_march_was_not_in_february(shirts, http, owner):
    await shirts.db.freeze(at("02-20 10:00"))
    owed = await tab(shirts)
    paid = await shirts.shipped(M=2)
    unsent = await shirts.paid(L=1)
    before = await summary_of(http, owner, FEBRUARY)
    wrong_taps = []
    for tap in (
        lambda: shirts.pay(owed, 30_000, allow_partial=True),
        lambda: shirts.do(owed, "waive", reason="Ikhlas"),
        lambda: shirts.refund(paid, units=1, by_hand=True),
        lambda: spend(shirts, "rent", 50_000, "02-19 08:00"),
        lambda: shirts.do(unsent, "ship"),
    ):
        await tap()
        wrong_taps.append(await shirts.last_activity())
    assert await summary_of(http, owner, FEBRUARY) != before

    await shirts.db.freeze(at("03-02 10:00"))
    for activity in reversed(wrong_taps):
        await shirts.undo(activity)

    assert await summary_of(http, owner, FEBRUARY) == before
    march = await summary_of(http, owner, MARCH)
    assert (march["sales"]["Turnover"], march["money"]["What is left"]) == (0, 0)
    assert march["owed"] == before["owed"] == {"Sari": 100_000, "Owed to you": 100_000}


async def test_deposits_a_cancellation_and_an_exchange_add_up(shirts, http, owner):
    await shirts.pay(await shirts.placed(M=4), 250_000, "bank_transfer", allow_partial=True)
    for keeps, amount in ((False, 65_000), (True, 20_000)):
        order = await shirts.placed(M=1)
        await shirts.pay(order, amount, "bank_transfer", allow_partial=True)
        await shirts.do(order, "cancel", keep_deposit=keeps)
    swap = await shirts.received(await shirts.shipped(M=1), "M", "L")
    await shirts.step(swap, "replace")
    await shirts.refund(await shirts.shipped(M=2), units=1)
    await shirts.sent_cod(L=1)

    assert (await summary_of(http, owner))["bridge"] == {
        "Turnover": 200_000,
        "Deposits at the end": 250_000 + 65_000 + 100_000,
        "COD not paid out at the end": -100_000,
        "Deposits kept": 20_000,
        "Paid and then refunded": 100_000,
        "Paid by customers": 635_000,
    }


async def test_a_balance_that_is_set_in_the_month_moves_its_opening_balance(shirts, http, owner):
    await shirts.db.freeze(at("02-10 10:00"))
    await shirts.shipped(M=1)
    await shirts.db.freeze(at("02-20 10:00"))
    [drawer] = [
        e for e in (await shirts.must("GET", "/money-accounts"))["data"] if e["kind"] == "cash"
    ]
    await shirts.must(
        "PUT", f"/money-accounts/{drawer['id']}/opening-balance", {"amount": idr(750_000)}
    )

    money = (await summary_of(http, owner, FEBRUARY))["money"]

    assert (money["Opening balance"], money["Closing balance"]) == (650_000, 750_000)


async def test_a_first_cost_applies_to_the_earlier_sales(shirts, http, owner, gateway_db, shop):
    variant = {"sku": "R", "name": "R", "price": idr(10_000), "stock": 9}
    shirts.product = await shirts.must(
        "POST", "/products", {"name": "Risol", "variants": [variant]}
    )
    await shirts.shipped(R=4)
    assert "profit" not in await summary_of(http, owner)
    assert "such as of Risol" in await text_of(http, "/console/reports", owner)

    path = f"/products/{shirts.product['id']}/variants/{shirts.variant('R')}"
    for cost in (60_000, 6_000):  # a typing error, and its correction
        await shirts.must("PATCH", path, {"cost": idr(cost)})
    await gateway_db.jump(timedelta(days=2).total_seconds())
    await shirts.must("PATCH", path, {"cost": idr(7_000)})

    assert (await summary_of(http, owner))["profit"] == {
        "Turnover": 40_000,
        "Cost of goods": -24_000,
        "Net profit": 16_000,
        "Today's stock, at cost": 40 * 60_000 + 5 * 7_000,
    }
    assert (await shirts.must("GET", "/reports/summary"))["profit"] == idr(16_000)
    reader = await a_key(gateway_db, shop, "reports:read")
    without_costs = (await shirts.ask("GET", "/reports/summary", None, reader)).json()
    assert (without_costs["turnover"], without_costs["profit"]) == (idr(40_000), None)


async def test_debtors_that_do_not_fit_the_sheet_follow_it(shirts, record, http, owner):
    await shirts.db.freeze(at("02-20 10:00"))
    for number in range(14):
        name = f"Siti {number}"
        customer = await a_customer(shirts.db, shirts.shop, name, f"+62812000001{number:02}")
        await record(1, "02-20 09:00", customer=customer)

    summary = await summary_of(http, owner, FEBRUARY)

    assert summary["owed"]["2 more, listed below"] == sum(summary["owed_rest"].values()) == 200_000
    assert {*summary["owed"], *summary["owed_rest"]} >= {f"Siti {number}" for number in range(14)}


async def test_goods_that_she_still_had_count_when_they_leave(shirts, record, uow, http, owner):
    await shirts.db.freeze(at("02-27 20:00"))
    sale = await record(1, "02-27 09:00")
    assert (await summary_of(http, owner, FEBRUARY))["sales"]["Turnover"] == 100_000

    await DeliveryConfirmations(uow).decline(shirts.shop.id, [sale["id"]])
    await shirts.db.freeze(at("03-02 10:00"))
    await DeliveryConfirmations(uow).confirm(shirts.shop.id, [sale["id"]], actor="Ani")

    months = [await summary_of(http, owner, month) for month in (FEBRUARY, MARCH)]
    assert [each["sales"]["Turnover"] for each in months] == [0, 100_000]


async def test_held_money_lowers_only_the_debt_of_its_own_month(shirts, http, owner):
    await shirts.db.freeze(at("02-20 10:00"))
    await tab(shirts)
    await shirts.db.freeze(at("03-02 10:00"))
    await shirts.pay(await shirts.shipped(L=1), 40_000, "bank_transfer", as_unapplied=True)

    months = [await summary_of(http, owner, month) for month in (FEBRUARY, MARCH)]

    assert [each["owed"]["Sari"] for each in months] == [100_000, 60_000]


async def test_a_supplier_is_owed_until_the_day_of_the_payment(shirts, uow, http, owner):
    supplier_id = new_id()
    async with uow(shirts.shop.id) as work:
        for amount, day in ((660_000, "02-25 08:00"), (-500_000, "03-03 08:00")):
            entry = SupplierEntry(
                supplier_id=supplier_id,
                supplier="Ko Aliong",
                amount=amount,
                currency="IDR",
                category=ExpenseCategory.STOCK_PURCHASE,
                happened_at=at(day),
            )
            await work.supplier_debts.add(entry)
        await work.commit()

    months = [await summary_of(http, owner, month) for month in (FEBRUARY, MARCH)]

    assert [each["owing"]["Ko Aliong"] for each in months] == [660_000, 160_000]


async def test_a_custom_line_is_turnover_but_no_profit(shirts, http, owner):
    shirt = {"product_id": shirts.product["id"], "variant_id": shirts.variant("M"), "quantity": 1}
    new = {
        "customer_id": shirts.customer,
        "items": [shirt],
        "custom_items": [{"name": "Tumpeng", "unit_price": idr(250_000)}],
        "delivery": HOME,
    }
    order = await shirts.must("POST", "/orders/place", new)
    await shirts.pay(order, 350_000)
    await shirts.do(order, "ship")

    profit = (await summary_of(http, owner))["profit"]

    assert (profit["Turnover"], profit["Profit without those items"]) == (350_000, 40_000)
    assert "Net profit" not in profit


async def test_rent_that_is_owed_lowers_the_profit_and_not_what_is_left(shirts, http, owner):
    shirt = {"product_id": shirts.product["id"], "variant_id": shirts.variant("M"), "quantity": 1}
    new = {"customer_id": shirts.customer, "items": [shirt], "delivery": HOME}
    order = await shirts.must("POST", "/orders/place", new)
    await shirts.pay(order, 100_000)
    await shirts.do(order, "ship")
    form = {"amount": "15.000", "category": "rent", "supplier": "Bu Haji"}
    await http.post("/console/expenses", data=form, headers=owner)

    summary = await summary_of(http, owner)

    assert (summary["profit"]["Net profit"], summary["money"]["What is left"]) == (25_000, 100_000)


async def test_figures_that_do_not_add_up_are_not_shown(shirts, http, owner, monkeypatch):
    monkeypatch.setattr(FinancialSummary, "adds_up", False)

    assert await summary_of(http, owner) == {}
    assert "do not add up" in await text_of(http, "/console/reports", owner)
    assert (await shirts.must("GET", "/reports/summary"))["is_complete"] is False


@pytest.mark.parametrize("restock", [True, False])
async def test_the_kept_deposit_of_a_parcel_that_came_back_is_no_turnover(shirts, restock):
    order = await shirts.sent_cod(M=1)
    await shirts.pay(order, 30_000, allow_partial=True)
    await shirts.do(order, "return", restock=restock, keep_deposit=True)

    summary = await shirts.must("GET", "/reports/summary")

    assert (summary["turnover"]["amount"], summary["kept_deposits"]["amount"]) == (0, 30_000)
