"""Payment methods, proofs and cash orders in the REST API and the console."""

import csv
import re
from datetime import UTC, datetime
from functools import partial
from uuid import UUID

import pytest

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.persistence.database import open_database
from tests.support.commerce.payments.settings import send_proof
from tests.support.gateway.app import is_problem, running, settings_for
from tests.support.gateway.console import field_errors, text_of
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.payments import ACCOUNT, PNG
from tests.support.money.debts import hidden

METHODS = {
    "methods": ["link", "bank_transfer", "cod"],
    "hold_minutes": {"link": 30, "cod": 600},
    "bank_accounts": [ACCOUNT],
    "cod": {"fee": 2_000, "limit": 200_000, "area": ["Bandung"]},
}
SETTINGS = "/console/settings/payment-methods"


@pytest.fixture(scope="module")
async def http(gateway_db, tmp_path_factory):
    async with running(
        settings_for(gateway_db, media_dir=tmp_path_factory.mktemp("media"))
    ) as client:
        yield client


@pytest.fixture
async def uow(gateway_db):
    async with open_database(gateway_db.settings) as database:
        yield partial(SqlUnitOfWork, database)


async def place(orders_api, method, **settings):
    await orders_api.must("PUT", "/payment-methods", METHODS | settings)
    basket = await orders_api.basket()
    await orders_api.must("PUT", f"/orders/{basket['id']}/payment-method", {"method": method})
    shown = await orders_api.must("POST", f"/orders/{basket['id']}/show")
    return await orders_api.must(
        "POST", f"/orders/{basket['id']}/confirm", {"recap": shown["recap"]}
    )


async def test_the_settings_are_read_as_written_and_qris_needs_its_image(http, orders_api):
    with_qris = METHODS | {"methods": ["qris"]}
    assert is_problem(
        await orders_api.ask("PUT", "/payment-methods", with_qris), 422, "bad_payment_settings"
    )
    await http.put(
        f"{orders_api.base}/payment-methods/qris-image", content=PNG, headers=orders_api.key
    )
    await orders_api.must("PUT", "/payment-methods", with_qris)

    saved = await orders_api.must("GET", "/payment-methods")
    assert (saved["methods"], saved["cod"]) == (["qris"], METHODS["cod"] | {"percent": 0})
    assert {"link": 30, "cod": 600, "qris": 180}.items() <= saved["hold_minutes"].items()
    assert (await http.get(saved["qris_image_url"])).content == PNG
    assert (await orders_api.must("GET", "/selling"))["hold_minutes"] == 30


async def test_a_shop_without_a_provider_proposes_its_next_method(orders_api):
    await orders_api.must("PUT", "/payment-methods", METHODS)
    url = f"/orders/{(await orders_api.basket())['id']}"
    shown = await orders_api.must("POST", f"{url}/show")

    assert shown["order"]["payment_method"] == "bank_transfer"
    assert shown["other_payment_methods"] == ["cod"]
    refused = await orders_api.ask("PUT", f"{url}/payment-method", {"method": "cash"})
    assert is_problem(refused, 409, "payment_method_unavailable")


async def test_staff_cannot_place_a_cod_order_above_the_limit(orders_api):
    await orders_api.must("PUT", "/payment-methods", METHODS)
    item = {
        "product_id": orders_api.product["id"],
        "variant_id": orders_api.product["variants"][0]["id"],
    }
    order = {
        "customer_id": orders_api.customer,
        "items": [item | {"quantity": 4}],
        "delivery": {"method": "shipping", "address": "Jl. Melati 5, Bandung"},
        "payment_method": "cod",
    }

    refused = await orders_api.ask("POST", "/orders/place", order)

    assert is_problem(refused, 409, "payment_method_unavailable")
    assert "over cod limit" in refused.text
    assert await orders_api.reserved() == 0


async def test_the_report_and_the_export_tell_cash_on_delivery_from_other_cash(
    http, orders_api, owner
):
    cod = await place(orders_api, "cod")
    await orders_api.must("POST", f"/orders/{cod['id']}/ship", {})
    await orders_api.must("POST", f"/orders/{cod['id']}/hand-over", {})
    for agreed, paid in (("bank_transfer", "cash"), ("cod", "bank_transfer")):
        order = await place(orders_api, agreed)
        payment = {"method": paid, "amount": order["total"]}
        await orders_api.must("POST", f"/orders/{order['id']}/record-payment", payment)

    report = await orders_api.must("GET", "/reports/payment-methods")

    sales = {row["method"]: row["sales"]["amount"] for row in report["data"]}
    assert sales == {"cod": 145_000, "cash": 143_000, "bank_transfer": 145_000}
    assert "COD" in await text_of(http, "/console/reports/more", owner)
    export = (await orders_api.ask("GET", "/orders/export")).content.decode("utf-8-sig")
    rows = csv.DictReader(export.splitlines())
    assert {row["payment_method"]: int(row["total"]) for row in rows} == sales


@pytest.mark.parametrize(
    ("end", "statuses"),
    [("hand-over", ("delivered", "delivered")), ("return", ("cancelled", "returned"))],
)
async def test_a_cod_order_ends_in_cash_or_in_stock(http, orders_api, owner, agent, end, statuses):
    order = await place(orders_api, "cod")
    url = f"/orders/{order['id']}"
    page = f"/console/orders/{order['id']}"
    assert "Collect Rp145.000 in cash" in await text_of(http, page, owner)
    shipped = await orders_api.must("POST", f"{url}/ship", {})
    assert (shipped["status"], shipped["expires_at"]) == ("confirmed", None)
    assert len((await orders_api.must("GET", "/orders?fulfilment_status=shipped"))["data"]) == 1
    for listing in ("/console/orders?cash=true", "/console/orders?status=shipped"):
        assert "COD, not paid" in await text_of(http, listing, owner)
    assert "All caught up" in await text_of(http, "/console/home", owner)
    assert (await http.post(f"{page}/hand-over", headers=agent)).status_code == 403

    assert f"{page}/{end}" in await text_of(http, page, owner)
    assert "<form" in await text_of(http, f"{page}/{end}", owner)
    assert (
        await http.post(f"{page}/{end}", data={"reason": "x"}, headers=owner)
    ).status_code == 204

    ended = await orders_api.must("GET", url)
    assert (ended["status"], ended["fulfilment_status"]) == statuses
    assert (await orders_api.ask("POST", f"{url}/{end}", {})).status_code == 409
    assert order["number"] in await text_of(http, page, owner)


async def test_a_delivered_unpaid_order_can_still_come_back(http, orders_api, owner):
    order = await place(orders_api, "cod")
    for step in ("ship", "deliver"):
        await orders_api.must("POST", f"/orders/{order['id']}/{step}", {})

    page = await http.get(f"/console/orders/{order['id']}", headers=owner)

    assert "Parcel refused" in page.text
    assert "cash comes later" not in page.text


async def test_a_proof_is_rejected_and_the_next_approved(http, orders_api, shop, uow, owner, agent):
    order = await place(orders_api, "bank_transfer")
    url = f"/orders/{order['id']}"
    page = f"/console/orders/{order['id']}"
    stored = await http.put(
        f"{orders_api.base}/payment-methods/qris-image", content=PNG, headers=orders_api.key
    )
    path = stored.json()["qris_image_url"].partition("/media/")[2]  # any file in the media store
    prove = partial(send_proof, uow, shop.id, UUID(orders_api.customer), path=path)
    await prove()

    [proof] = (await orders_api.must("GET", "/payment-proofs"))["data"]
    file = f"/console/payments/proofs/{proof['id']}/file"
    assert file in await text_of(http, "/console/payments?tab=check", owner)
    assert (await http.get(file, headers=owner)).content == PNG
    assert (await http.get(file, headers=agent)).status_code == 403
    assert (await http.post(f"{page}/approve-proof", headers=agent)).status_code == 403
    for dialog in ("approve-proof", "reject-proof"):
        assert "<form" in await text_of(http, f"{page}/{dialog}", owner)
    await http.post(f"{page}/reject-proof", data={"reason": "<b>Buram</b>"}, headers=owner)
    assert is_problem(await orders_api.ask("POST", f"{url}/approve-proof"), 409, "no_proof_waiting")

    await prove()
    assert (await orders_api.must("POST", f"{url}/approve-proof"))["status"] == "paid"
    proofs = (await orders_api.must("GET", f"{url}/payment-proofs"))["data"]
    assert [each["status"] for each in proofs] == ["rejected", "approved"]
    assert "&lt;b&gt;Buram" in await text_of(http, page, owner)


async def test_a_proof_is_booked_with_the_amount_that_came(http, orders_api, shop, uow, owner):
    order = await place(orders_api, "bank_transfer")
    url = f"/orders/{order['id']}"
    page = f"/console/orders/{order['id']}"
    prove = partial(send_proof, uow, shop.id, UUID(orders_api.customer), claimed=True)
    approve = partial(http.post, f"{page}/approve-proof", headers=owner)
    await prove()

    assert (await orders_api.ask("POST", f"{url}/approve-proof", {"amout": 1})).status_code == 422
    for amount in ("0", "banyak"):
        assert set(field_errors(await approve(data={"amount": amount}))) == {"amount"}
    assert "more than the" in (await approve(data={"amount": "900.000.000"})).text
    form = {"amount": "1rb", "paid_at": "2020-01-02T09:30"}
    form |= hidden((await approve(data=form)).text) | {"answer": "part"}
    assert (await approve(data=form)).status_code == 204
    await prove()
    body = {"amount": {"amount": 2_000, "currency": "IDR"}, "allow_partial": True}
    part_paid = await orders_api.must("POST", f"{url}/approve-proof", body)
    assert (part_paid["status"], part_paid["amount_paid"]["amount"]) == ("confirmed", 3_000)
    await prove()
    assert (await approve(data={"paid_at": ""})).status_code == 204

    await prove()
    assert "already paid" in await text_of(http, "/console/payments?tab=check", owner)
    assert 'name="as_unapplied"' in await text_of(http, f"{page}/approve-proof", owner)
    assert "<form" in await text_of(http, f"{page}/dismiss-proof", owner)
    assert (await http.post(f"{page}/dismiss-proof", headers=owner)).status_code == 204
    assert is_problem(await orders_api.ask("POST", f"{url}/dismiss-proof"), 409, "no_proof_waiting")


async def test_a_reading_fills_the_form_and_is_marked(http, orders_api, shop, uow, owner):
    order = await place(orders_api, "bank_transfer")
    dialog = f"/console/orders/{order['id']}/approve-proof"
    prove = partial(send_proof, uow, shop.id, UUID(orders_api.customer), claimed=True)
    long_ago = datetime(2020, 1, 2, 2, 30, tzinfo=UTC)
    await prove(b"old", caption=order["number"], amount=77_000, paid_at=long_ago)

    form = await text_of(http, dialog, owner)

    assert 'value="77.000"' in form
    assert re.search(r"by the AI, not checked: Rp77.000, .*2020", form)
    assert "2020-01-02T" not in form  # before the order, so it would change a past day's books
    assert (await orders_api.must("GET", f"/orders/{order['id']}"))["status"] == "confirmed"

    other = await place(orders_api, "cod")
    await prove(caption=f"{order['number']} dan {other['number']}", amount=88_000)
    assert len((await orders_api.must("GET", "/payment-proofs"))["data"]) == 3
    assert 'value="88.000"' not in await text_of(http, dialog, owner)  # it is the sum of both


async def test_staff_put_unmatched_proofs_on_an_order(http, orders_api, shop, uow, owner):
    order = await place(orders_api, "bank_transfer")
    total = order["total"]["amount"]
    prove = partial(send_proof, uow, shop.id, UUID(orders_api.customer), claimed=True)
    for amount in (1_111, 1_111, 2_222):
        await prove(str(amount).encode(), amount=amount)
    first, again, other = (await orders_api.must("GET", "/unmatched-proofs"))["data"]
    url = f"/console/payments/proofs/{first['id']}"

    queue = await text_of(http, "/console/payments", owner)
    assert (queue.count("On no order yet"), queue.count("sent another time")) == (3, 2)
    assert "on no order yet" in await text_of(http, f"/console/orders/{order['id']}", owner)
    assert order["number"] in await text_of(http, f"{url}/assign", owner)
    assert set(field_errors(await http.post(f"{url}/assign", headers=owner))) == {"orders"}
    done = await http.post(f"{url}/assign", data={"orders": order["id"]}, headers=owner)
    assert done.status_code == 204

    [proof] = (await orders_api.must("GET", "/payment-proofs"))["data"]
    assert (proof["id"], proof["order_id"]) == (first["id"], order["id"])
    body = {"order_ids": [order["id"]]}
    repeat = await orders_api.ask("POST", f"/unmatched-proofs/{first['id']}/assign", body)
    assert is_problem(repeat, 409, "proof_not_unmatched")

    url = f"/console/payments/proofs/{again['id']}/dismiss"
    assert "<form" in await text_of(http, url, owner)
    assert (await http.post(url, headers=owner)).status_code == 204
    dismissed = await orders_api.ask("POST", f"/unmatched-proofs/{other['id']}/dismiss")
    assert dismissed.status_code == 204
    assert (await orders_api.must("GET", "/unmatched-proofs"))["data"] == []

    await prove(b"the rest", amount=total - 1_111)
    form = await text_of(http, f"/console/orders/{order['id']}/approve-proof", owner)
    assert f'value="{total:,}"'.replace(",", ".") in form  # approving takes both proofs
    assert form.count("by the AI, not checked") == 2


async def test_a_proof_of_a_near_amount_pays(http, orders_api, shop, uow, owner):
    order = await place(orders_api, "bank_transfer", unique_amount=True)
    await send_proof(uow, shop.id, UUID(orders_api.customer))
    came = order["total"]["amount"] - order["charges"][-1]["amount"]["amount"]
    url = f"/orders/{order['id']}"

    await http.post(f"/console{url}/approve-proof", data={"amount": came}, headers=owner)

    paid = await orders_api.must("GET", url)
    assert (paid["status"], paid["amount_paid"]["amount"]) == ("paid", came)


async def test_a_proof_names_the_account_that_it_came_into(http, orders_api, shop, uow, owner):
    order = await place(orders_api, "bank_transfer")
    accounts = [ACCOUNT, ACCOUNT | {"bank": "Mandiri", "number": "987654"}]
    settings = {"methods": ["bank_transfer"], "bank_accounts": accounts}
    await orders_api.must("PUT", "/payment-methods", settings)
    await send_proof(uow, shop.id, UUID(orders_api.customer))
    url = f"/console/orders/{order['id']}/approve-proof"

    assert 'value="Mandiri 987654"' in await text_of(http, url, owner)
    assert "paid_into" in field_errors(await http.post(url, data={"paid_into": ""}, headers=owner))
    unnamed = await orders_api.ask("POST", f"/orders/{order['id']}/approve-proof", {})
    is_problem(unnamed, 422, "bad_receipt")
    await http.post(url, data={"paid_into": "Mandiri 987654"}, headers=owner)

    [entry] = (await orders_api.must("GET", "/reports/cash-book"))["data"]
    assert entry["account"] == "Mandiri 987654"


async def test_the_settings_page_completes_the_payment_step(http, orders_api, owner):
    form = {"methods": ["bank_transfer", "qris", "cod"], "first": "qris", "cod_fee": "2rb"}
    save = partial(http.post, f"{SETTINGS}/upload", headers=owner)
    assert "Cash on delivery" in await text_of(http, SETTINGS, owner)
    assert set(field_errors(await save(data=form))) == {"number"}
    assert set(field_errors(await save(data=form | ACCOUNT))) == {"qris_image"}
    assert "Take bank transfers" in await text_of(http, "/console/setup", owner)

    saved = await save(data=form | ACCOUNT, files={"qris_image": ("qr.png", PNG)})

    assert saved.status_code == 204, saved.text
    settings = await orders_api.must("GET", "/payment-methods")
    assert (settings["methods"], settings["cod"]["fee"]) == (["qris", "bank_transfer", "cod"], 2000)
    assert "1234567890" in await text_of(http, SETTINGS, owner)
    assert "Take bank transfers" not in await text_of(http, "/console/setup", owner)


async def test_a_cod_total_gets_its_percentage_and_is_then_rounded(orders_api):
    order = await place(orders_api, "cod", cash_rounding=500, cod={"fee": 2_000, "percent": 2.25})
    await orders_api.must("POST", f"/orders/{order['id']}/hand-over")

    charges = {each["kind"]: each["amount"]["amount"] for each in order["charges"]}
    assert (charges["payment_fee"], charges.get("rounding")) == (5_218, -218)
    assert order["total"]["amount"] == 148_000
    report = (await orders_api.must("GET", "/reports/charges"))["total"]
    assert (report["rounding"]["amount"], report["sales"]["amount"]) == (-218, 148_000)
    (row,) = csv.DictReader((await orders_api.ask("GET", "/orders/export")).text.splitlines())
    assert row["rounding"] == "-218"


async def test_a_request_without_the_newer_settings_keeps_them(orders_api):
    newer = {"cash_rounding": 500, "unique_amount_qris": False, "cod": {"percent": 3}}
    await orders_api.must("PUT", "/payment-methods", METHODS | newer | {"unique_amount": True})

    order = await place(orders_api, "bank_transfer", unique_amount=True)

    saved = await orders_api.must("GET", "/payment-methods")
    assert (saved["cash_rounding"], saved["cod"]["percent"]) == (500, 3)
    assert saved["unique_amount_qris"] is False
    assert order["charges"][-1]["kind"] == "unique_amount"
    refused = await orders_api.ask("PUT", "/payment-methods", METHODS | {"cash_rounding": 250})
    assert is_problem(refused, 422, "bad_payment_settings")


async def test_qris_gets_no_unique_code_from_the_page_unless_asked(http, orders_api, owner):
    form = {"methods": "qris", "unique_amount": "on"}
    files = {"qris_image": ("qr.png", PNG)}
    await http.post(f"{SETTINGS}/upload", data=form, files=files, headers=owner)
    url = f"/orders/{(await orders_api.basket())['id']}/show"
    assert (await orders_api.must("POST", url))["order"]["total"]["amount"] == 143_000

    await http.post(f"{SETTINGS}/upload", data=form | {"unique_amount_qris": "on"}, headers=owner)

    assert (await orders_api.must("POST", url))["order"]["total"]["amount"] > 143_000
