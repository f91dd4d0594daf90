"""Couriers' payouts and what the shop is owed. `store` audits the books after each test."""

import asyncio
import json
import re
from html import unescape

import pytest

from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.console import INDONESIAN, field_errors, opened_dialogs, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.refunds import store as store
from tests.support.gateway.work import lines_of

BCA = "BCA 1234567890"
PAID = "delivered"
UNPAID = "confirmed"
PAGE = "/console/payments?tab=owed"
FORM = "/console/courier-payouts"


async def shipped(store, courier="JNE", units=1):
    order = await store.placed(("GAMIS-M", units), method="cod")
    tracking = f"{courier} {new_id().int % 10**12:012}"
    return await store.must("POST", f"/orders/{order['id']}/ship", {"tracking": tracking})


async def delivered(store, courier="JNE", units=1):
    order = await shipped(store, courier, units)
    return await store.must("POST", f"/orders/{order['id']}/deliver")


def ask(store, amount, headers=None, **more):
    return store.ask("POST", "/courier-payouts", {"amount": amount} | more, headers)


def pay_out(store, amount, **more):
    return store.must("POST", "/courier-payouts", {"amount": amount} | more)


def reverse(store, payout):
    return store.ask("POST", f"/courier-payouts/{payout['id']}/reverse", {"reason": "salah"})


async def accounts(store):
    return {each["name"]: each for each in (await store.must("GET", "/money-accounts"))["data"]}


async def balances(store):
    held = {name: each["balance"]["amount"] for name, each in (await accounts(store)).items()}
    return {name: amount for name, amount in held.items() if amount}


async def statuses(store, *orders):
    return [(await store.order(order))["status"] for order in orders]


async def owed(store):
    found = await store.must("GET", "/receivables")
    return tuple(found[name]["amount"] for name in ("total", "held_by_couriers", "on_the_road"))


@pytest.mark.quick
async def test_any_amount_settles_the_oldest_and_the_rest_counts_next_time(store):
    orders = [await delivered(store) for _ in range(3)]
    other = await delivered(store, "SiCepat")
    jne = (await accounts(store))["JNE"]["id"]

    first = await pay_out(store, 150_000, fee=3_000, courier_account_id=jne)

    assert await statuses(store, *orders, other) == [PAID, UNPAID, UNPAID, UNPAID]
    assert first["left_over"] == rupiah(41_000)
    assert await balances(store) == {BCA: 150_000, "JNE": 183_000, "SiCepat": 112_000}
    assert await owed(store) == (295_000, 295_000, 0)
    assert await store.figures("sales", "net_cash", "collection_fees") == (109_000, 3_000)

    second = await pay_out(store, 183_000, courier_account_id=jne)

    assert await statuses(store, *orders) == [PAID] * 3
    assert await balances(store) == {BCA: 333_000, "SiCepat": 112_000}
    assert await owed(store) == (112_000, 112_000, 0)
    entries = (await store.must("GET", "/reports/cash-book?kinds=all"))["data"]
    in_bank = [(e["id"], e["amount"]["amount"]) for e in entries if e["account"] == BCA]
    assert in_bank == [(second["entry_id"], 183_000), (first["entry_id"], 150_000)]
    assert (await store.must("GET", "/courier-payouts"))["data"] == [second, first]
    paid = "SELECT count(*) FROM domain_events WHERE tenant_id = $1 AND name = 'order.paid'"
    assert await store.db.fetchval(paid, store.shop.id) == 3


async def test_a_payout_counts_once_in_the_totals_by_method(store):
    order = await delivered(store)
    await delivered(store)
    await pay_out(store, 150_000, fee=3_000)
    await store.post(f"/orders/{order['id']}/refund", amount=20_000)

    totals = (await store.must("GET", "/reports/cash-book?kinds=all"))["totals"]

    gained = {row["key"]: row["balance"]["amount"] for row in totals["by_method"]}
    assert gained == {"bank_transfer": 130_000, "cod": 71_000}
    assert await balances(store) == {BCA: 130_000, "JNE": 71_000}


async def test_a_payout_can_arrive_in_an_account_that_customers_do_not_see(store):
    order = await delivered(store)
    savings = await store.must("POST", "/money-accounts", {"bank": "BRI", "number": "5550001"})

    await pay_out(store, 112_000, account_id=savings["id"])

    assert await statuses(store, order) == [PAID]
    assert await balances(store) == {"BRI 5550001": 112_000}


async def test_named_parcels_may_be_on_the_road_or_with_another_courier(store):
    oldest = await delivered(store)
    named = [await delivered(store), await delivered(store, "SiCepat"), await shipped(store)]
    names = [named[0]["tracking"].split()[1], named[1]["number"].lower(), named[2]["id"]]
    assert await owed(store) == (336_000, 336_000, 112_000)

    payout = await pay_out(store, 330_000, fee=6_000, parcels=names, note="minggu 1")

    assert [each["order_id"] for each in payout["parcels"]] == [each["id"] for each in named]
    assert await statuses(store, oldest, *named) == [UNPAID, PAID, PAID, PAID]
    assert await balances(store) == {BCA: 330_000, "JNE": 112_000}


async def test_a_payout_that_does_not_fit_is_refused_and_changes_nothing(store):
    is_problem(await ask(store, 1), 422, "bad_payout")
    order = await delivered(store)
    on_the_road = await shipped(store)
    known = await accounts(store)
    refusals = [
        ("payout_too_high", 112_001, {}),
        ("payout_too_high", 110_000, {"fee": 2_001}),
        ("payout_too_low", 111_000, {"parcels": [on_the_road["number"]]}),
        ("bad_payout", 0, {}),
        ("bad_payout", 3_000, {"fee": 109_000}),
        ("bad_payout", 1, {"parcels": ["KB-0"]}),
        ("bad_payout", 1, {"paid_into": "BRI"}),
        ("bad_payout", 1, {"paid_at": "2999-01-01T00:00:00Z"}),
        ("bad_payout", 1, {"account_id": known["JNE"]["id"]}),
        ("bad_payout", 1, {"courier_account_id": known[BCA]["id"]}),
    ]
    for code, amount, more in refusals:
        is_problem(await ask(store, amount, **more), 422, code)
    assert "Rp112.000" in (await ask(store, 200_000)).json()["detail"]
    reader = await a_key(store.db, store.shop, "orders:write")
    is_problem(await ask(store, 1, reader), 403, "scope_missing")

    assert await balances(store) == {"JNE": 112_000}
    assert await store.order(order) == order
    assert await store.order(on_the_road) == on_the_road
    await delivered(store, "TIKI")
    assert (await ask(store, 1)).json()["detail"] == "Choose the courier that paid."


async def test_a_payout_that_settles_nothing_still_books_its_fee(store):
    order = await delivered(store)

    await pay_out(store, 50_000, fee=2_500)
    assert await balances(store) == {BCA: 50_000, "JNE": 59_500}
    await pay_out(store, 59_500)

    assert await statuses(store, order) == [PAID]
    totals = (await store.must("GET", "/reports/cash-book"))["totals"]["total"]
    assert (totals["expenses"], totals["balance"]) == (rupiah(2_500), rupiah(109_500))


async def test_an_opening_balance_can_be_paid_out(store):
    order = await delivered(store)
    jne = (await accounts(store))["JNE"]["id"]
    await store.must("PUT", f"/money-accounts/{jne}/opening-balance", {"amount": 412_000})
    assert await owed(store) == (412_000, 412_000, 0)

    await pay_out(store, 300_000)
    assert await statuses(store, order) == [UNPAID]
    await pay_out(store, 112_000)

    assert await statuses(store, order) == [PAID]
    assert await balances(store) == {BCA: 412_000}


async def test_a_payout_is_reversed_whole_and_once(store):
    orders = [await delivered(store) for _ in range(2)]
    first = await pay_out(store, 147_000, fee=3_000)
    await pay_out(store, 74_000)
    path = f"/orders/{orders[0]['id']}/reverse-payment"
    alone = await store.ask("POST", path, {"reason": "salah"})
    is_problem(alone, 409, "nothing_to_reverse")
    assert "payout" in alone.json()["detail"]
    path = f"/payments/{first['payment_ids'][0]}/correct"
    is_problem(await store.ask("POST", path, {"method": "cash"}), 409, "cannot_correct")

    responses = await asyncio.gather(reverse(store, first), reverse(store, first))

    assert sorted(each.status_code for each in responses) == [200, 409]
    assert await statuses(store, *orders) == [UNPAID, PAID]
    assert await balances(store) == {BCA: 74_000, "JNE": 150_000}
    assert await owed(store) == (150_000, 150_000, 0)
    assert await store.figures("sales", "collection_fees") == (0,)

    await pay_out(store, 150_000)
    assert (await balances(store), await owed(store)) == ({BCA: 224_000}, (0, 0, 0))
    log = (await store.must("GET", f"/audit-log?subject_id={first['id']}"))["data"]
    assert {"courier_payout.recorded", "courier_payout.reversed"} <= {e["action"] for e in log}


async def test_a_reversed_payout_is_owed_until_all_of_it_has_come(store):
    for _ in range(2):
        await delivered(store)
    first = await pay_out(store, 150_000)
    await pay_out(store, 74_000)
    await reverse(store, first)

    await pay_out(store, 112_000, parcels=[first["parcels"][0]["number"]])

    assert await balances(store) == {BCA: 186_000, "JNE": 38_000}
    assert await owed(store) == (38_000, 38_000, 0)


async def test_a_refund_after_the_payout_leaves_the_bank_and_blocks_the_reversal(store):
    order = await delivered(store)
    payout = await pay_out(store, 112_000)
    await store.post(f"/orders/{order['id']}/refund", amount=20_000)

    is_problem(await reverse(store, payout), 409, "payout_not_reversible")

    assert await balances(store) == {BCA: 92_000}


async def test_a_retry_and_a_race_move_the_money_once(store):
    await delivered(store)
    once = {"idempotency-key": "minggu-1"}
    first, again = [(await ask(store, 12_000, once)).json() for _ in range(2)]
    assert first == again
    responses = await asyncio.gather(ask(store, 100_000), ask(store, 100_000))
    assert sorted(each.status_code for each in responses) == [201, 422]

    for _ in range(3):
        order = await delivered(store)
        receipt = {"method": "bank_transfer", "amount": 112_000}
        remittance = store.ask("POST", f"/orders/{order['id']}/record-payment", receipt)
        responses = await asyncio.gather(ask(store, 112_000), remittance)
        assert sorted(each.status_code for each in responses) in ([200, 422], [201, 409])

    assert await balances(store) == {BCA: 4 * 112_000}


async def test_goods_that_left_unpaid_are_all_shown(http, store, owner):
    pick_up = await store.placed(method="cash")
    await store.must("POST", f"/orders/{pick_up['id']}/ship", {})
    assert await owed(store) == (0, 0, 0)
    await store.must("POST", f"/orders/{pick_up['id']}/deliver")
    await shipped(store, units=3)
    await delivered(store)

    found = await store.must("GET", "/receivables")

    assert await owed(store) == (212_000, 112_000, 312_000)
    assert [row["courier"] for row in found["data"]] == ["", "JNE"]
    assert [(c["name"], c["parcels"], c["is_late"]) for c in found["couriers"]] == [
        ("JNE", 1, False)
    ]
    assert re.search(r"(?s)COD on the road.{0,80}Rp312\.000", await text_of(http, PAGE, owner))


async def test_a_late_payout_is_one_line_on_home_until_it_comes(http, store, owner):
    async def home():
        return lines_of(await text_of(http, "/console/home", owner))

    await delivered(store)
    await delivered(store)
    assert await home() == {"Cash still to collect": 2}
    earlier = (
        "UPDATE orders SET collected_at = collected_at - interval '11 days' WHERE tenant_id = $1"
    )
    await store.db.execute(earlier, store.shop.id)
    await delivered(store)
    assert await home() == {"Late COD payouts": 1, "Cash still to collect": 1}
    assert (await text_of(http, PAGE, owner)).count("Payout is late") == 3

    jne = (await accounts(store))["JNE"]["id"]
    await store.must("PUT", f"/money-accounts/{jne}/payout-days", {"days": 14})
    assert await home() == {"Cash still to collect": 3}
    await http.post(f"{FORM}/couriers/{jne}", data={"days": 7}, headers=owner)
    assert "Late COD payouts" in await home()

    await pay_out(store, 224_000)
    assert await home() == {"Cash still to collect": 1}


async def test_the_form_asks_about_a_shortfall_and_reverses(http, store, owner):
    orders = [await delivered(store), await shipped(store)]
    bank = (await accounts(store))[BCA]["id"]
    record = await text_of(http, f"/console/orders/{orders[1]['id']}/record-payment", owner)
    assert f'value="{orders[1]["id"]}" checked' in record
    dialog = await text_of(http, f"{FORM}/new?amount=218000&account={bank}", owner)
    assert ('value="218' in dialog, dialog.count('name="order"')) == (True, 2)
    form = {"amount": "218.000", "account_id": bank, "courier_account_id": ""}
    form |= {"parcels": f"{orders[0]['tracking']},\n{orders[1]['number']}"}

    def post(**more):
        return http.post(FORM, data=form | more, headers=owner)

    assert "fee" in field_errors(await post(amount="100.000"))
    assert "amount" in field_errors(await post(amount="300.000"))
    assert "parcels" in field_errors(await post(parcels="JNE"))
    question = field_errors(await post())["agreed"]
    assert "Rp6.000" in question
    assert (await post(agreed=question)).is_success

    assert await balances(store) == {BCA: 218_000}
    assert "Setoran" in await opened_dialogs(http, PAGE, owner)
    page = await text_of(http, f"/console/orders/{orders[0]['id']}", owner)
    [details] = re.findall(r'hx-get="([^"]+/of-payment/[^"]+)"', page)
    assert orders[1]["number"] in await text_of(http, details, owner)
    [undo] = re.findall(r'hx-post="([^"]+/undo)"', await opened_dialogs(http, FORM, owner))
    assert (await http.post(undo, headers=owner)).is_success
    assert await balances(store) == {"JNE": 112_000}  # the other parcel is on the road again
    assert "Dibatalkan" in await text_of(http, FORM, owner | INDONESIAN)


async def test_an_order_opens_the_payouts_form_which_names_what_came_ahead(http, store, owner):
    order = await delivered(store)
    url = f"/console/orders/{order['id']}/record-payment"
    form = await text_of(http, url, owner)
    assert f'hx-post="{FORM}"' in form
    assert 'value="112.000"' in form
    own = await text_of(http, f"{url}?from_customer=true", owner)
    assert f'hx-post="{url}"' in own
    assert 'name="fee"' not in own
    assert "already sent" not in form

    await pay_out(store, 50_000)

    assert "JNE has already sent Rp50.000" in await text_of(http, url, owner)


def remit(store, order, amount, **more):
    receipt = {"method": "bank_transfer", "amount": amount} | more
    return store.ask("POST", f"/orders/{order['id']}/record-payment", receipt)


async def bank_line(store, amount):
    line = {"id": str(new_id()), "amount": amount, "booked_at": utc_now().isoformat()}
    line |= {"account_number": BCA.split()[1], "text": "PENCAIRAN COD"}
    return (await store.must("POST", "/bank-lines", {"lines": [line]}))["lines"][0]["id"]


@pytest.mark.quick
async def test_a_lines_shortfall_is_asked_about_and_that_line_is_booked(http, store, owner):
    orders = [await delivered(store) for _ in range(3)]
    line = await bank_line(store, 325_920)
    await bank_line(store, 325_920)
    assert 'value="325.920"' in await text_of(http, f"{FORM}/new?line={line}", owner)
    form = {"line": line, "amount": "325.920"}

    form["agreed"] = field_errors(await http.post(FORM, data=form, headers=owner))["agreed"]
    assert "Rp10.080" in form["agreed"]
    assert await balances(store) == {"JNE": 336_000}
    booked = await http.post(FORM, data=form, headers=owner)

    assert await statuses(store, *orders) == [PAID] * 3
    assert (await http.post(FORM, data=form, headers=owner)).status_code == 409
    assert await balances(store) == {BCA: 325_920}
    assert (await http.post(booked.headers["x-undo"], headers=owner)).is_success
    assert await balances(store) == {"JNE": 336_000}


async def test_money_is_left_over_only_when_the_fee_is_given(http, store, owner):
    orders = [await delivered(store) for _ in range(2)]
    form = {"amount": "150.000", "account_id": (await accounts(store))[BCA]["id"]}

    is_problem(await ask(store, 150_000, allow_left_over=False), 422, "payout_too_low")
    assert "fee" in field_errors(await http.post(FORM, data=form, headers=owner))
    assert (await http.post(FORM, data=form | {"fee": "0"}, headers=owner)).is_success

    assert await statuses(store, *orders) == [PAID, UNPAID]
    assert await balances(store) == {BCA: 150_000, "JNE": 74_000}


async def test_parcels_that_are_ticked_for_a_short_line_lead_to_the_form(http, store, owner):
    ticked = {"order": [(await delivered(store))["id"] for _ in range(2)]}
    line = await bank_line(store, 217_280)

    url = f"/console/payments/bank/lines/{line}/orders"
    question = (await http.post(url, data=ticked, headers=owner)).text

    assert 'value="fee"' not in question
    [link] = re.findall(r'hx-get="([^"]+)"', question)
    form = await text_of(http, link.replace("&amp;", "&"), owner)
    assert re.findall(r'name="order" value="([^"]+)" checked', form) == ticked["order"]
    assert f'name="line" value="{line}"' in form


async def test_the_earlier_of_two_payouts_is_offered_first(http, store, owner):
    await delivered(store)
    await delivered(store, units=2)
    earlier = f"{FORM}/new?line={await bank_line(store, 108_640)}"
    later = f"{FORM}/new?line={await bank_line(store, 205_640)}"

    assert earlier in await text_of(http, later, owner)
    assert "Record that one first" not in await text_of(http, earlier, owner)


async def test_a_remittance_cannot_repeat_what_a_payout_left_over(store):
    orders = [await delivered(store) for _ in range(3)]
    await pay_out(store, 213_920)
    assert (await remit(store, orders[1], 112_000)).is_success

    is_problem(await remit(store, orders[2], 108_640, fee=3_360), 422, "payout_too_high")
    assert await balances(store) == {BCA: 325_920, "JNE": 10_080}
    await pay_out(store, 10_080)

    assert await statuses(store, *orders) == [PAID] * 3
    assert await balances(store) == {BCA: 336_000}


async def test_a_remittance_of_a_couriers_whole_balance_stays_a_receipt(store):
    order = await delivered(store)
    await pay_out(store, 100_000)

    is_problem(await remit(store, order, 12_000), 422, "amount_too_low")
    receipt = await remit(store, order, 12_000, allow_partial=True)
    assert receipt.json()["amount"]["amount"] == 12_000
    assert await balances(store) == {BCA: 112_000}

    await store.must("POST", f"/orders/{order['id']}/reverse-payment", {"reason": "Salah"})
    assert await balances(store) == {BCA: 100_000, "JNE": 12_000}


async def test_a_line_of_recorded_parcels_is_linked_to_them(http, store, owner):
    orders = [await delivered(store) for _ in range(4)]
    form = {"amount": "108.640", "fee": "3.360", "account_id": (await accounts(store))[BCA]["id"]}
    await http.post(FORM, data=form | {"order": orders[0]["id"]}, headers=owner)
    await remit(store, orders[1], 108_640, fee=3_360)
    line = await bank_line(store, 217_280)
    assert "recorded this money already" in await text_of(http, f"{FORM}/new?line={line}", owner)

    page = await text_of(http, "/console/payments/bank", owner)
    button = re.search(r'(?s)class="bank-actions".*?(<button.*?>)', page)[1]
    given = {name: unescape(value) for name, value in re.findall(r'hx-(\w+)="([^"]*)"', button)}
    await http.post(given["post"], data=json.loads(given.get("vals", "{}")), headers=owner)

    assert len((await store.must("GET", f"/bank-lines/{line}"))["links"]) == 2
    assert await statuses(store, *orders) == [PAID, PAID, UNPAID, UNPAID]
    assert await balances(store) == {BCA: 217_280, "JNE": 224_000}
