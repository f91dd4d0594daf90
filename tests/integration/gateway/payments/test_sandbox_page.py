"""The sandbox's payment page: what a customer does there reaches the shop as a provider's word."""

import re
from uuid import UUID

import httpx2
import pytest

from shared.kernel.json_codec import decode_json
from tests.support.gateway.app import Shop, is_problem
from tests.support.gateway.payments import a_link
from tests.support.servers.postgres import TestDatabase


async def told(database: TestDatabase, shop: Shop) -> list[tuple[str, str]]:
    """Status and amount of every notification that the shop has stored."""
    query = (
        "SELECT body FROM inbox_events WHERE tenant_id = $1 AND source = 'sandbox'"
        " ORDER BY sequence"
    )
    bodies = [decode_json(row["body"]) for row in await database.fetch(query, shop.id)]
    return [(body["transaction_status"], body["gross_amount"]) for body in bodies]


async def test_the_page_speaks_the_customers_language_and_runs_no_script(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    path = await a_link(gateway_db, shop)

    shown = await http.get(path)
    english = await http.get(path, headers={"accept-language": "en-GB,en;q=0.9"})
    chosen = await http.get(f"{path}?lang=id", headers={"accept-language": "en"})

    assert "Bayar Rp143.000" in shown.text
    assert "Pay Rp143.000" in english.text
    assert "Bayar Rp143.000" in chosen.text
    assert "Kopi &lt;b&gt;Gayo&lt;/b&gt;" in shown.text
    assert not re.search(r"<script|<style|\son\w+=|\sstyle=", shown.text)
    assert "default-src 'none'" in shown.headers["content-security-policy"]


@pytest.mark.parametrize(
    ("form", "received", "says"),
    [
        ({"do": "pay"}, ("settlement", "143000.00"), "Pembayaran berhasil"),
        ({"do": "pay_told_twice"}, ("settlement", "143000.00"), "Pembayaran berhasil"),
        ({"do": "pay_other", "amount": "142000"}, ("settlement", "142000.00"), "Rp142.000"),
        ({"do": "fail"}, ("deny", "143000.00"), "Silakan coba lagi"),
        ({"do": "expire"}, ("expire", "143000.00"), "Waktu pembayaran habis"),
    ],
)
async def test_each_action_sends_a_webhook_and_shows_its_result(
    form: dict[str, str],
    received: tuple[str, str],
    says: str,
    http: httpx2.AsyncClient,
    shop: Shop,
    gateway_db: TestDatabase,
) -> None:
    path = await a_link(gateway_db, shop)

    answer = await http.post(path, data=form | {"lang": "id"})
    page = await http.get(answer.headers["location"])

    assert (answer.status_code, answer.headers["location"]) == (303, f"{path}?lang=id")
    assert await told(gateway_db, shop) == [received]
    assert says in page.text
    assert ("Coba kejadian lain" in page.text) is (form["do"] == "fail")


async def test_nobody_pays_twice_and_a_failed_try_may_be_followed_by_a_good_one(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    path = await a_link(gateway_db, shop)

    for action in ("fail", "pay", "pay", "expire"):
        assert (await http.post(path, data={"do": action})).status_code == 303

    assert await told(gateway_db, shop) == [("deny", "143000.00"), ("settlement", "143000.00")]


async def test_a_form_that_is_not_the_pages_own_changes_nothing(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    path = await a_link(gateway_db, shop)

    cases = [
        {},
        {"do": "refund"},
        {"do": "pay_other"},
        {"do": "pay_other", "amount": "-5"},
        {"do": "pay_other", "amount": "0"},
        {"do": "pay_other", "amount": "9" * 13},
    ]
    for form in cases:
        is_problem(await http.post(path, data=form), 422, "bad_form")

        assert await told(gateway_db, shop) == [], form


async def test_there_is_no_page_without_a_sandbox(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    path = await a_link(gateway_db, shop)
    off = "UPDATE payment_accounts SET active = false, is_default = false WHERE tenant_id = $1"
    await gateway_db.execute(off, shop.id)

    for missing in (path, f"/pay/{UUID(int=0).hex}", "/pay/x"):
        is_problem(await http.get(missing), 404, "no_sandbox_payment")
        is_problem(await http.post(missing, data={"do": "pay"}), 404, "no_sandbox_payment")
