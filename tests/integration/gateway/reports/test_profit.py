"""Profit, tax, best sellers and spending, when sales are lowered, undone and made again."""

import csv
from datetime import timedelta

import pytest

from shared.kernel.clock import utc_now
from tests.support.gateway.app import is_problem
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.returns import idr
from tests.support.gateway.shirt_shop import shirts as shirts
from tests.support.gateway.summary import summary_of


@pytest.mark.quick
async def test_a_cod_sale_earns_its_shipping_less_the_couriers_fee(shirts, owner):
    await shirts.ships_for(12_000)
    order = await shirts.sent_cod(M=1)
    assert await shirts.profits() == (0, 0)

    await shirts.pay(order, 96_640, "bank_transfer", fee=idr(15_360))

    parts = await shirts.total("gross-profit", "income", "cost", "expenses", "net_profit")
    assert parts == (112_000, 60_000, 15_360, 36_640)
    assert await shirts.spent() == 112_000
    assert await shirts.ranking("payment-methods", "method", "sales") == [("cod", idr(96_640))]
    assert ("bank_transfer",) in await shirts.ranking("cash-book", "method")
    summary = await summary_of(shirts.http, owner)
    assert (summary["money"]["Money in"], summary["profit"]["Net profit"]) == (96_640, 36_640)
    home = await text_of(shirts.http, "/console/home", owner)
    assert "<span>Money received</span><strong>Rp96.640</strong>" in home
    page = await text_of(shirts.http, f"/console/orders/{order['id']}", owner)
    assert "<dt>Paid by the customer</dt><dd>Rp112.000</dd>" in page


async def test_the_net_profit_is_unknown_while_a_cost_is(shirts, gateway_db, shop):
    await gateway_db.execute("UPDATE variants SET cost = NULL WHERE tenant_id = $1", shop.id)
    await shirts.paid(M=1)

    assert (await shirts.must("GET", "/reports/gross-profit"))["total"]["net_profit"] is None


async def test_a_waiver_lowers_only_the_net_profit_and_a_refund_undoes_both(shirts):
    order = await shirts.placed(M=2)
    await shirts.pay(order, 170_000, allow_partial=True)
    await shirts.do(order, "waive", reason="Langganan")
    assert await shirts.profits() == (80_000, 50_000)

    await shirts.refund(order, units=1)
    assert await shirts.profits() == (40_000, 25_000)

    await shirts.refund(order)
    assert await shirts.profits() == (0, 0)
    assert await shirts.ranking("top-products", "units") == []


async def test_a_return_on_a_fully_waived_order_takes_back_its_sales(shirts):
    order = await shirts.placed(M=2)
    await shirts.do(order, "collect-later")
    await shirts.do(order, "ship")
    await shirts.do(order, "waive", reason="Hadiah")

    await shirts.step(await shirts.received(order, "M"), "refund")

    assert await shirts.profits() == (40_000, -60_000)


@pytest.mark.parametrize("ending", ["refund", "close"])
async def test_a_waived_exchange_without_a_replacement_takes_back_its_sales_when_it_ends(
    shirts, gateway_db, ending
):
    today = utc_now()
    await gateway_db.freeze(today - timedelta(days=2))
    order = await shirts.placed(M=1)
    await shirts.do(order, "collect-later")
    await shirts.do(order, "ship")
    await shirts.do(order, "waive", reason="Hadiah")
    swap = await shirts.received(order, "M", "L")
    before = await shirts.ranking("gross-profit", "date", "gross_profit")

    await gateway_db.freeze(today)
    await shirts.step(swap, ending)

    assert await shirts.profits() == (0, 0)
    assert before[-3] in await shirts.ranking("gross-profit", "date", "gross_profit")


async def test_a_waived_sale_that_is_exchanged_stays_a_sale(shirts):
    order = await shirts.placed(M=1)
    await shirts.do(order, "collect-later")
    await shirts.do(order, "ship")
    await shirts.do(order, "waive", reason="Hadiah")

    await shirts.step(await shirts.received(order, "M", "L"), "replace")

    assert await shirts.profits() == (40_000, -60_000)


async def sold_with_voucher(shirts, units, **voucher):
    await shirts.must("POST", "/vouchers", {"code": "HEMAT"} | voucher)
    item = {"product_id": shirts.product["id"], "variant_id": shirts.variant("M")}
    new = {"customer_id": shirts.customer, "items": [item | {"quantity": units}]}
    new["delivery"] = {"method": "shipping", "address": "Jl. Melati 5, Bandung"}
    order = await shirts.must("POST", "/orders/place", new | {"voucher_code": "HEMAT"})
    await shirts.pay(order, order["total"]["amount"])
    return await shirts.do(order, "ship")


@pytest.mark.parametrize("is_included", [False, True])
async def test_best_sellers_count_their_price_after_discounts(shirts, is_included):
    await shirts.must("PUT", "/tax", {"name": "PPN", "percent": 11, "included": is_included})
    order = await sold_with_voucher(shirts, 2, percent_off=50)
    assert await shirts.ranking("top-products", "units", "sales") == [(2, idr(100_000))]

    await shirts.step(await shirts.received(order, "M", "L"), "replace")
    sizes = await shirts.ranking("top-axis-values", "value", "sales")
    assert sizes == [("L", idr(50_000)), ("M", idr(50_000))]

    await shirts.received(order, "M")
    assert await shirts.ranking("top-products", "units", "sales") == [(1, idr(50_000))]


async def test_a_sale_from_before_the_upgrade_keeps_its_place_in_the_best_sellers(
    shirts, gateway_db, shop
):
    order = await sold_with_voucher(shirts, 2, percent_off=50)
    upgrade = "UPDATE tenants SET net_sales_since = platform_now() + '1 second' WHERE id = $1"
    await gateway_db.execute(upgrade, shop.id)
    assert await shirts.ranking("top-products", "sales") == [(idr(200_000),)]

    await shirts.refund(order, units=1)

    assert await shirts.ranking("top-products", "sales") == [(idr(100_000),)]


async def unpaid(shirts):
    rows = await shirts.ranking("unpaid-sales", "stage", "orders", "sales", "profit")
    return {stage: (n, sales["amount"], profit["amount"]) for stage, n, sales, profit in rows}


async def test_sales_that_wait_for_payment_are_lines_of_their_own(shirts, owner):
    await shirts.ships_for(12_000)
    await shirts.must("PUT", "/tax", {"name": "PPN", "percent": 11})
    await shirts.sent_cod(L=1)
    await shirts.placed("cod", L=1)
    order = await shirts.placed("cash", M=3)
    await shirts.do(order, "collect-later")
    await shirts.do(order, "ship")
    await shirts.do(order, "deliver")
    await shirts.step(await shirts.received(order, "M"), "refund")

    assert await unpaid(shirts) == {
        "delivered": (1, 234_000, 92_000),
        "shipped": (1, 123_000, 52_000),
    }
    assert (await summary_of(shirts.http, owner))["profit"]["Net profit"] == 92_000 + 52_000

    await shirts.pay(order, 234_000)
    assert (await unpaid(shirts)).keys() == {"shipped"}
    assert await shirts.total("gross-profit", "net_profit") == (92_000,)


@pytest.mark.parametrize(
    ("units", "wanted", "counted", "waiting", "received"),
    [(1, None, 0, (112_000, 52_000), -100_000), (1, "L", 40_000, (112_000, 52_000), 0)],
)
async def test_a_return_before_the_couriers_payout_counts_once(
    shirts, units, wanted, counted, waiting, received
):
    await shirts.ships_for(12_000)
    order = await shirts.do(await shirts.sent_cod(M=2), "deliver")
    returned = await shirts.received(order, "M", wanted, quantity=units)
    await shirts.step(returned, "replace" if wanted else "refund")

    assert await unpaid(shirts) == {"delivered": (1, *waiting)}
    assert await shirts.total("gross-profit", "net_profit") == (counted,)
    assert await shirts.total("sales", "net_cash", "unapplied") == (received, 0)

    await shirts.pay(order, 212_000, "bank_transfer")

    assert await unpaid(shirts) == {}
    assert await shirts.total("gross-profit", "net_profit") == (counted + waiting[1],)
    sales = await shirts.total("sales", "order_totals", "refunds", "part_payments", "net_cash")
    assert sales == (212_000, -received, 0, 212_000 + received)


async def test_a_paid_order_that_gets_wrapping_waits_with_its_profit(shirts):
    await shirts.ships_for(12_000)
    order = await shirts.paid(M=10)
    await shirts.pay(await shirts.placed(L=1), 50_000, allow_partial=True)
    wrapping = {"name": "Bungkus kado", "unit_price": idr(5_000), "quantity": 1}

    await shirts.do(order, "corrections", items=[wrapping])

    assert await unpaid(shirts) == {"paid_before": (1, 1_017_000, 417_000)}
    await shirts.pay(order, 5_000)
    assert await unpaid(shirts) == {}
    assert await shirts.total("gross-profit", "net_profit") == (417_000,)


async def test_other_income_is_a_line_of_the_net_profit(shirts, owner):
    [drawer, *_] = (await shirts.must("GET", "/money-accounts"))["data"]
    income = {"account_id": drawer["id"], "amount": idr(150_000), "note": "Ganti rugi"}

    await shirts.must("POST", "/money-accounts/income", income)

    parts = await shirts.total("gross-profit", "income", "other_income", "net_profit")
    assert parts == (0, 150_000, 150_000)
    assert (await summary_of(shirts.http, owner))["money"]["Other income"] == 150_000


async def test_rent_that_is_entered_late_shows_in_its_own_month(shirts, owner):
    paid_at = utc_now() - timedelta(days=40)
    rent = {"amount": idr(500_000), "category": "rent", "paid_at": paid_at.isoformat()}

    await shirts.must("POST", "/expenses", rent)

    assert await shirts.total("gross-profit", "net_profit", "late_expenses") == (-500_000, -500_000)
    then = f"?to={paid_at.date() + timedelta(days=1)}"
    assert await shirts.total(f"gross-profit{then}", "net_profit", "late_expenses") == (0, 500_000)
    assert (await summary_of(shirts.http, owner, then))["money"]["Rent"] == 500_000


async def test_the_order_export_names_every_payment(shirts):
    await shirts.ships_for(12_000)
    order = await shirts.placed(M=1)
    cash = await shirts.pay(order, 50_000, allow_partial=True)
    transfer = await shirts.pay(order, 62_000, "bank_transfer")

    sheet = await shirts.ask("GET", "/orders/export?format=csv")

    [row] = csv.DictReader(sheet.text.splitlines())
    both = f"cash 50000 ({cash['reference']}); bank_transfer 62000 ({transfer['reference']})"
    assert (row["payments"], row["payment_method"]) == (both, "bank_transfer")


async def test_shipping_that_is_still_to_be_paid_back_is_not_earned(shirts):
    await shirts.ships_for(12_000)
    await shirts.refund(await shirts.paid(M=1), units=1)

    assert await shirts.profits() == (0, 0)


async def test_paying_again_after_a_reversal_remembers_earlier_refunds(shirts):
    await shirts.must("PUT", "/tax", {"name": "PPN", "percent": 11})
    order = await shirts.placed(M=2)
    await shirts.pay(order, 150_000, allow_partial=True)
    second = await shirts.pay(order, 72_000)
    await shirts.refund(order, units=1)
    await shirts.do(order, "reverse-payment", reason="Salah", payment_id=second["id"])
    assert await shirts.profits() == (0, 0)

    await shirts.pay(order, 72_000)

    assert await shirts.total("charges", "net_tax") == (11_000,)
    assert await shirts.profits() == (40_000, 40_000)
    assert await shirts.ranking("top-products", "units") == [(1,)]


async def test_a_return_and_its_refund_leave_the_best_sellers_once(shirts):
    order = await shirts.shipped(M=10)
    returned = await shirts.received(order, "M", quantity=3)
    assert await shirts.ranking("top-products", "units") == [(7,)]

    await shirts.step(returned, "refund")
    assert await shirts.ranking("top-products", "units", "sales") == [(7, idr(700_000))]
    assert await shirts.ranking("top-axis-values", "value", "units") == [("M", 7)]
    assert await shirts.spent() == 700_000

    await shirts.step(await shirts.received(order, "M", quantity=7), "refund")
    assert await shirts.ranking("top-products", "units") == []
    assert await shirts.ranking("returned-products", "units", "units_sold") == [(10, 10)]
    assert await shirts.profits() == (0, 0)


async def test_a_refunded_unit_and_another_that_comes_back_both_leave_the_best_sellers(shirts):
    order = await shirts.shipped(M=10)
    await shirts.refund(order, 2)

    returned = await shirts.received(order, "M", quantity=3)
    assert await shirts.ranking("top-products", "units", "sales") == [(5, idr(500_000))]

    await shirts.step(returned, "close")
    await shirts.refund(order, 3)  # the closed return is paid after all
    assert await shirts.ranking("top-products", "units", "sales") == [(5, idr(500_000))]


async def test_an_even_swap_changes_nothing(shirts):
    await shirts.must("PUT", "/tax", {"name": "PPN", "percent": 11})
    order = await shirts.shipped(M=1)

    await shirts.step(await shirts.received(order, "M", "L"), "replace")

    assert await shirts.profits() == (40_000, 40_000)
    assert await shirts.total("charges", "net_tax") == (11_000,)
    assert await shirts.ranking("top-axis-values", "value", "units") == [("L", 1)]
    assert await shirts.ranking("returned-products", "units_sold") == [(1,)]
    assert await shirts.spent() == 111_000


async def test_a_credit_comes_off_the_bill_when_the_order_is_paid(shirts):
    await shirts.must("PUT", "/tax", {"name": "PPN", "percent": 11})
    order = await shirts.sent_on_credit(M=10)
    await shirts.step(await shirts.received(order, "M", quantity=3), "refund")
    assert await shirts.profits() == (0, 0)

    await shirts.pay(order, 777_000)

    assert await shirts.total("sales", "order_totals", "part_payments") == (777_000, 0)
    assert await shirts.total("charges", "net_tax", "refunded_tax") == (77_000, 0)
    assert await shirts.profits() == (280_000, 280_000)
    assert await shirts.ranking("top-products", "units") == [(7,)]


async def test_a_reversal_leaves_the_day_of_a_sale_with_an_open_return(shirts, gateway_db):
    today = utc_now()
    await gateway_db.freeze(today - timedelta(days=2))
    order = await shirts.sent_on_credit(M=10)
    await shirts.received(order, "M", quantity=3)
    await shirts.pay(order, 700_000)

    await gateway_db.freeze(today)
    await shirts.do(order, "reverse-payment", reason="Salah")

    days = await shirts.ranking("gross-profit", "net_profit")
    assert [each["amount"] for (each,) in days if each["amount"]] == [280_000, -280_000]


async def test_a_swap_on_an_unpaid_order_sells_its_unit_once(shirts):
    order = await shirts.sent_on_credit(M=3)
    swap = await shirts.step(await shirts.received(order, "M", "L"), "replace")

    await shirts.pay(order, 200_000)
    await shirts.pay({"id": swap["replacement_id"]}, 100_000)

    assert await shirts.ranking("returned-products", "units", "units_sold") == [(1, 3)]
    assert await shirts.profits() == (120_000, 120_000)


async def test_a_refused_parcel_leaves_the_goods_that_were_written_off(shirts):
    order = await shirts.sent_on_credit(M=2)
    returned = await shirts.step(await shirts.request(order, "M"), "approve")
    await shirts.step(returned, "receive", written_off={shirts.variant("M"): 1})
    await shirts.step(returned, "refund")

    await shirts.do(order, "return")

    assert await shirts.total("gross-profit", "lost_goods", "net_profit") == (60_000, -60_000)


async def test_a_kept_deposit_is_earned_until_it_is_refunded(shirts):
    order = await shirts.placed(M=1)
    await shirts.pay(order, 48_000, "bank_transfer", fee=idr(2_000), allow_partial=True)
    await shirts.do(order, "cancel", keep_deposit=True)
    assert await shirts.profits() == (0, 48_000)

    await shirts.refund(order, amount=10_000)
    assert await shirts.profits() == (0, 38_000)


async def test_money_that_two_orders_share_is_spent_once(shirts):
    orders = [{"order_id": (await shirts.placed(M=units))["id"]} for units in (1, 2)]
    transfer = {"method": "bank_transfer", "amount": idr(350_000), "allow_overpayment": True}
    [paid] = (await shirts.must("POST", "/payments/record", transfer | {"orders": orders}))["data"]
    assert await shirts.spent() == 300_000

    third = await shirts.placed(M=1)
    await shirts.must("POST", f"/payments/{paid['id']}/apply", {"order_id": third["id"]})
    await shirts.pay(third, 50_000)
    assert await shirts.spent() == 400_000


async def test_goods_count_at_their_moving_average_cost(shirts):
    order = await shirts.shipped(M=20)
    await shirts.receive_goods(100, 50_000)
    assert await shirts.cost() == 50_000

    await shirts.receive_goods(1, 80_000)
    await shirts.receive_goods(9, None)
    assert await shirts.cost() == 50_297

    await shirts.received(order, "M", quantity=10)
    assert await shirts.cost() == 51_106  # 110 at Rp50.297 and 10 at Rp60.000


async def test_a_cancelled_order_gives_its_units_back_at_their_own_cost(shirts):
    order = await shirts.placed(M=20)
    await shirts.receive_goods(5, 80_000)

    await shirts.do(order, "cancel")

    assert await shirts.cost() == 64_000


async def test_a_refund_and_its_reversal_move_units_at_their_own_cost(shirts):
    order = await shirts.paid(M=20)
    await shirts.receive_goods(5, 80_000)

    await shirts.refund(order)
    assert await shirts.sold_and_in_stock() == 1_600_000

    assert (await shirts.reverse_refund(order)).is_success
    assert (await shirts.cost(), await shirts.sold_and_in_stock()) == (80_000, 1_600_000)


async def test_the_refund_of_an_erased_customer_stands(shirts):
    order = await shirts.paid(M=1)
    await shirts.refund(order)
    assert (await shirts.ask("DELETE", f"/customers/{shirts.customer}")).status_code == 204

    refused = await shirts.reverse_refund(order)

    is_problem(refused, 409, "cannot_reverse_refund")
    assert "erased" in refused.text


@pytest.mark.parametrize("quantity", [5, 20])
async def test_a_correction_keeps_the_value_of_the_goods_and_earlier_days(
    shirts, gateway_db, quantity
):
    today = utc_now()
    await gateway_db.freeze(today - timedelta(days=2))
    order = await shirts.paid(M=15)
    await gateway_db.freeze(today)
    await shirts.receive_goods(5, 80_000)

    items = [{"line_id": shirts.variant("M"), "quantity": quantity}]
    await shirts.do(order, "corrections", items=items)
    if quantity > 15:
        await shirts.pay(order, 500_000)

    assert await shirts.sold_and_in_stock() == pytest.approx(1_600_000, abs=25)
    days = [each["amount"] for (each,) in await shirts.ranking("gross-profit", "cost")]
    assert next(filter(None, days)) == 900_000


async def test_an_order_whose_payment_is_reversed_keeps_the_cost_of_its_units(shirts):
    order = await shirts.placed(M=20)
    await shirts.pay(order, 2_000_000)
    await shirts.receive_goods(5, 80_000)
    await shirts.do(order, "reverse-payment", reason="Salah")

    await shirts.pay(order, 2_000_000)

    assert (await shirts.cost(), await shirts.sold_and_in_stock()) == (80_000, 1_600_000)


async def test_a_cancelled_exchange_releases_its_units_at_their_own_cost(shirts):
    swap = await shirts.request(await shirts.shipped(L=20), "L", "M", quantity=20)
    await shirts.step(swap, "approve")
    await shirts.receive_goods(5, 80_000)

    await shirts.step(swap, "cancel")

    assert await shirts.cost() == 64_000


async def test_an_upgrade_keeps_earlier_days_and_nets_what_comes_back_later(
    shirts, gateway_db, shop
):
    upgraded_at = utc_now() - timedelta(days=1)
    await gateway_db.execute(
        "UPDATE tenants SET books_since = $2 WHERE id = $1", shop.id, upgraded_at
    )
    await gateway_db.freeze(upgraded_at - timedelta(days=1))
    order = await shirts.paid(M=5)
    await shirts.refund(order, units=1)
    assert await shirts.ranking("top-products", "units") == [(5,)]

    await gateway_db.freeze(upgraded_at + timedelta(hours=1))
    await shirts.refund(order, units=2)
    assert await shirts.ranking("top-products", "units") == [(3,)]

    await shirts.refund(order)
    assert await shirts.ranking("top-products", "units") == []
