"""A line's first button never counts money twice, and never guesses between orders."""

import asyncio
from functools import partial
from uuid import UUID

import pytest
import pytest_asyncio

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.persistence.database import open_database
from tests.support.bank.codes import fixed_codes as fixed_codes
from tests.support.bank.page import QRIS_SETTLEMENT, days_ago
from tests.support.bank.page import bank as bank
from tests.support.commerce.payments.settings import send_proof
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.orders import SELLING
from tests.support.gateway.packing import ADDRESS
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.payments import ACCOUNT


@pytest_asyncio.fixture(loop_scope="session")
async def coded(bank):
    """The shop with unique codes."""
    settings = {
        "methods": ["bank_transfer", "cash"],
        "bank_accounts": [ACCOUNT],
        "unique_amount": True,
    }
    await bank.must("PUT", "/payment-methods", settings)
    return bank


def total(order):
    return order["total"]["amount"]


async def next_order(bank, earlier, quantity=2):
    """Place an order, by default of Rp212.000, for the same customer."""
    parcel = {"method": "shipping", "address": ADDRESS, "recipient_phone": "081234567890"}
    body = {
        "customer_id": earlier["customer_id"],
        "items": [bank.item("GAMIS-M") | {"quantity": quantity}],
        "payment_method": "bank_transfer",
        "delivery": parcel,
    }
    return await bank.must("POST", "/orders/place", body)


async def offered(bank, line):
    return (await bank.first_button(line)).rpartition("/")[2]


async def delivered_parcels(bank, count):
    parcels = [await bank.sent() for _ in range(count)]
    for parcel in parcels:
        await bank.must("POST", f"/orders/{parcel['id']}/deliver", {})
    return parcels


@pytest.mark.quick
async def test_a_recorded_receipt_is_offered_first_corrected_once_and_restored(coded):
    approved = await coded.placed()
    other = await coded.placed(name="Rina")
    await coded.record(approved, total(approved))
    line = await coded.reports(112_000)
    button = await coded.first_button(line)

    taps = await asyncio.gather(coded.submit(button), coded.submit(button))

    assert await coded.holds("bank") == 112_000
    assert sorted(tap.status_code for tap in taps) == [204, 409]
    assert await coded.state(approved) == ("paid", 112_000, 0)
    assert await coded.state(other) == ("confirmed", 0, total(other))
    await coded.does(line, "undo")
    assert await coded.state(approved) == ("paid", total(approved), 0)
    assert not await coded.is_explained(line)


@pytest.mark.parametrize(("recorded", "has_codes"), [(0, False), (1, True), (2, False)])
async def test_one_transfer_for_two_orders_takes_one_tap(coded, recorded, has_codes):
    first = await coded.placed()
    orders = [first, await next_order(coded, first)]
    for order in orders[:recorded]:
        await coded.record(order, total(order))
    came = sum(map(total, orders)) if has_codes else 324_000
    line = await coded.reports(came, "CR SARI")

    await coded.accepts(line)

    assert [(await coded.order(order))["status"] for order in orders] == ["paid", "paid"]
    assert await coded.holds("bank") == came
    await coded.does(line, "undo")
    assert await coded.holds("bank") == sum(map(total, orders[:recorded]))


async def assert_is_asked_about(bank, line, order):
    """Check that a line is not taken for private money, and leads to the order's question."""
    assert await offered(bank, line) == "candidates"
    assert await bank.must("POST", "/bank-lines/private", {"line_ids": [line]}) == {"line_ids": []}
    assert f"For the order {order['number']}" in await bank.page(f"/lines/{line}/candidates")
    assert order["id"] in await bank.page(f"/lines/{line}/orders?order={order['id']}")
    question = await bank.submit(f"/lines/{line}/orders", order=order["id"])
    assert 'name="answer"' in question.text


async def test_a_coded_amount_that_comes_twice_is_offered_for_its_paid_order(coded):
    order = await coded.placed()
    if total(order) == 112_500:  # the one code that is a round amount
        order = await coded.placed()
    await coded.record(order, total(order))
    assert await coded.is_explained(await coded.reports(total(order)))

    await assert_is_asked_about(coded, await coded.reports(total(order)), order)

    assert await offered(coded, await coded.reports(total(order), ago=2)) == "private"


async def test_any_amount_with_her_name_is_offered_for_her_transfer_order(coded):
    order = await coded.placed(name="Sari")

    for amount in (50_000, 115_000):
        await assert_is_asked_about(coded, await coded.reports(amount, "CR SARI"), order)

    assert await offered(coded, await coded.reports(50_000, "CR MAMA")) == "private"


async def test_a_receipt_in_another_lines_exact_sum_is_not_offered_for_a_near_amount(coded):
    first = await coded.placed()
    second = await next_order(coded, first)
    await coded.record(first, total(first))
    await coded.record(second, total(second))
    other = await coded.placed(name="Rina")
    await coded.reports(total(first) + total(second))

    await coded.chooses(await coded.reports(112_000))

    assert await coded.state(other) == ("paid", 112_000, 0)
    assert await coded.state(first) == ("paid", total(first), 0)


async def test_two_customers_orders_are_no_sum(coded):
    orders = [await coded.placed(name=name) for name in ("Sari", "Rina")]

    assert await offered(coded, await coded.reports(sum(map(total, orders)))) == "private"


async def test_two_orders_of_one_price_open_a_choice_unless_the_line_names_one(coded):
    sari, rina = [await coded.placed(name=name) for name in ("Sari", "Rina Marlina")]
    unnamed = await coded.reports(112_000)
    named = await coded.reports(112_000, "TRSF E-BANKING CR 112000.00RINA MARLINA")

    assert await offered(coded, unnamed) == "candidates"
    choice = await coded.page(f"/lines/{unnamed}/candidates")
    assert all(f"Pays {order['number']}" in choice for order in (sari, rina))
    await coded.accepts(named)
    assert await coded.state(rina) == ("paid", 112_000, 0)


async def test_many_recorded_receipts_do_not_hide_an_open_order(coded):
    for _ in range(10):
        approved = await coded.placed()
        await coded.record(approved, total(approved))
    order = await coded.placed(name="Rina")

    line = await coded.must("GET", f"/bank-lines/{await coded.reports(112_000)}")

    assert [each["order_id"] for each in line["suggestions"]["orders"]] == [order["id"]]


async def test_a_settlement_that_a_recorded_move_may_include_is_not_booked_by_one_tap(bank):
    move = {
        "from_account_id": (await bank.account("qris"))["id"],
        "to_account_id": (await bank.account("bank"))["id"],
        "amount": 112_000,
    }
    await bank.must("POST", "/money-accounts/moves", move)
    line = await bank.reports("111215.50", QRIS_SETTLEMENT)

    assert await offered(bank, line) == "candidates"
    assert "reverse it first" in await bank.page(f"/lines/{line}/candidates")


@pytest.mark.parametrize("sign", ["proof", "second line"])
async def test_a_recorded_receipt_is_a_choice_if_another_order_seems_paid_too(
    coded, shop, gateway_db, sign
):
    approved = await coded.placed()
    other = await coded.placed(name="Rina")
    await coded.record(approved, total(approved))
    line = await coded.reports(113_000)
    assert "/accept?" in await coded.first_button(line)

    if sign == "proof":
        async with open_database(gateway_db.settings) as database:
            uow = partial(SqlUnitOfWork, database)
            await send_proof(uow, shop.id, UUID(other["customer_id"]), b"photo")
    else:
        await coded.reports(112_000)

    assert await offered(coded, line) == "candidates"


async def test_a_stale_button_pays_nothing_once_the_money_is_recorded(coded):
    order = await coded.placed()
    button = await coded.first_button(await coded.reports(112_000, "CR SARI"))
    other = await next_order(coded, order, quantity=1)
    await coded.record(other, total(other))

    assert (await coded.submit(button)).status_code == 409
    assert await coded.state(order) == ("confirmed", 0, total(order))


async def test_an_order_whose_exact_amount_has_arrived_takes_no_other_line(bank):
    order = await bank.placed()
    await bank.record(order, 50_123, method="cash", allow_partial=True)
    rounded = await bank.reports(62_000)
    exact = await bank.reports(61_877)

    assert await offered(bank, rounded) == "private"
    await bank.accepts(exact)


async def test_a_round_expense_takes_only_a_line_of_about_its_day(bank):
    private = await bank.reports(-150_000, ago=4)
    spent = {"category": "rent", "method": "bank_transfer", "amount": 150_000}
    await bank.must("POST", "/expenses", spent)
    assert not await bank.is_explained(private)
    assert await offered(bank, private) == "candidates"

    assert await bank.is_explained(await bank.reports(-150_000))
    assert await offered(bank, private) == "private"


async def test_a_line_from_before_the_order_is_not_linked_to_its_receipt(coded):
    order = await coded.placed()
    await coded.reports(total(order), ago=5)
    receipt = await coded.record(order, total(order))

    [line] = (await coded.must("GET", "/bank-lines"))["data"]
    [candidate] = line["candidates"]
    assert (candidate["ids"], candidate["is_certain"]) == ([receipt["id"]], False)


async def test_a_payout_is_offered_for_parcels_that_are_not_marked_as_delivered(bank):
    await bank.sent()

    line = await bank.reports(108_640, "PENCAIRAN COD")

    assert await bank.first_button(line) == f"/console/courier-payouts/new?line={line}"


async def test_a_providers_payout_is_taken_from_neither_a_courier_nor_the_drawer(bank):
    await delivered_parcels(bank, 1)

    line = await bank.reports(108_640, "KR OTOMATIS MIDTRANS")

    assert await offered(bank, line) == "move"
    assert "Choose an account" in await bank.page(f"/lines/{line}/move")


async def test_a_payout_that_is_partly_recorded_asks_only_for_the_rest(bank):
    parcels = await delivered_parcels(bank, 3)
    await bank.record(parcels[0], 108_640, 3_360)
    line = await bank.reports(217_280, "PENCAIRAN COD")
    assert await offered(bank, line) == "candidates"
    assert "Record the other Rp108.640" in await bank.page(f"/lines/{line}/candidates")

    payout = {
        "courier_account_id": (await bank.account("courier"))["id"],
        "account_id": (await bank.account("bank"))["id"],
        "amount": 108_640,
        "fee": 3_360,
    }
    await bank.must("POST", "/courier-payouts", payout)
    await bank.accepts(line)

    assert (await bank.holds("bank"), await bank.holds("courier")) == (217_280, 112_000)


async def test_a_program_corrects_a_receipt_only_on_request(coded):
    order = await coded.placed()
    ids = [(await coded.record(order, total(order)))["id"]]
    path = f"/bank-lines/{await coded.reports(113_000)}"
    line = await coded.must("GET", path)
    assert line["suggestions"] == {"orders": [], "entries": []}
    assert [candidate["ids"] for candidate in line["candidates"]] == [ids]
    with pytest.raises(AssertionError, match="bad_bank_link"):
        await coded.must("POST", f"{path}/apply", {"entry_ids": ids})

    await coded.must("POST", f"{path}/apply", {"candidate": ids, "accept_near": True})

    assert await coded.state(order) == ("paid", 113_000, 0)


async def test_the_accounts_holder_in_a_lines_text_names_no_customer(coded):
    for name in (ACCOUNT["holder"].split()[0], "Rina"):
        await coded.placed(name=name)

    line = await coded.reports(112_000, f"NBMB BUDI TO {ACCOUNT['holder'].upper()}")

    assert await offered(coded, line) == "candidates"


async def test_a_receipt_of_last_week_does_not_take_the_line_of_a_new_order(coded):
    earlier = await coded.placed()
    await coded.record(earlier, total(earlier), paid_at=f"{days_ago(5)}T12:00:00+07:00")
    await coded.placed()

    assert await offered(coded, await coded.reports(112_000, "TRSF CR SARI")) == "candidates"


async def test_receipts_that_were_corrected_together_and_restored_find_their_own_lines(coded):
    first = await coded.placed()
    orders = [first, await next_order(coded, first)]
    for order in orders:
        await coded.record(order, total(order))
    line = await coded.reports(324_000)
    await coded.accepts(line)
    await coded.does(line, "undo")

    for order in orders:
        assert await coded.is_explained(await coded.reports(total(order)))


async def test_the_exact_amount_of_a_cancelled_order_is_not_taken_for_private(bank):
    await bank.must("PUT", "/selling", SELLING | {"shipping": {"flat_fee": 12_345}})
    order = await bank.placed()
    await bank.must("POST", f"/orders/{order['id']}/cancel", {})
    line = await bank.reports(total(order))

    assert await offered(bank, line) == "candidates"
    assert f"cancelled order {order['number']}" in await bank.page(f"/lines/{line}/candidates")


@pytest.mark.parametrize(("case", "is_work"), [("sum", True), ("cash", False)])
async def test_home_asks_about_transfers_but_not_about_a_cash_orders_price(coded, case, is_work):
    first = await coded.placed()
    second = await next_order(coded, first)
    cash = await coded.placed(method="cash")
    amounts = {"rounded": 113_000, "sum": total(first) + total(second), "cash": total(cash)}

    await coded.reports(amounts[case])

    home = await text_of(coded.api.http, "/console/home", coded.owner)
    assert ("Transfers to confirm" in home) == is_work


async def test_a_payers_remark_does_not_hide_her_recorded_payment(coded):
    order = await coded.placed()
    await coded.record(order, total(order))

    assert await offered(coded, await coded.reports(112_000, "TRSF CR bukan cod")) == "candidates"
    await coded.accepts(await coded.reports(112_000, "TRSF CR bukan cod SARI"))

    assert await coded.holds("bank") == 112_000


async def test_a_late_transfer_opens_the_orders_form_only_while_the_goods_are_gone(
    bank, shop, gateway_db
):
    order = await bank.placed(("GAMIS-M", 20))
    async with (
        open_database(gateway_db.settings) as database,
        SqlUnitOfWork(database, shop.id) as uow,
    ):
        late = await uow.orders.get(UUID(order["id"]))
        late.expire(at=late.expires_at)
        await uow.stock.release(late)
        await uow.commit()
    other, _ = [await bank.placed(("GAMIS-M", 18)) for _ in range(2)]
    line = await bank.reports(total(order), "CR SARI")

    form = await bank.submit(await bank.first_button(line))
    assert "Which orders does it pay?" in form.text
    assert await bank.holds("bank") == 0

    await bank.must("POST", f"/orders/{other['id']}/cancel", {})
    await bank.accepts(line)
    assert await bank.state(order) == ("paid", total(order), 0)
