"""Connecting Moota, its webhook, polling, and the health of the feed."""

import json
from datetime import timedelta
from decimal import Decimal

import pytest

from shared.kernel.ids import new_id
from tests.support.bank.fake_moota import NUMBER, SESSION, TOKEN, USERNAME, signed
from tests.support.fakes.fake_waha import Status
from tests.support.gateway.app import a_key
from tests.support.gateway.console import INDONESIAN, field_errors, text_of

PAGE = "/console/settings/bank-feed"
PRIVATE = "9988776655"


async def tables_with(db, *texts):
    """Return the tables in which one of the texts is stored, also as bytes."""
    patterns = [f"%{form}%" for text in texts for form in (text, text.encode().hex())]
    tables = await db.fetch("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
    query = 'SELECT EXISTS (SELECT FROM "{}" t WHERE t::text LIKE ANY($1))'
    return [name for (name,) in tables if await db.fetchval(query.format(name), patterns)]


@pytest.mark.quick
async def test_connecting_registers_the_webhook_and_codes_only_transfers(store, moota):
    moota.add_bank(PRIVATE)

    feed = await store.connect()
    await store.connect()

    [webhook] = moota.webhooks
    assert (webhook["url"], feed["is_webhook_registered"]) == (feed["webhook_url"], True)
    assert [account["number"] for account in feed["accounts"]] == [NUMBER]
    assert {call.query["bank"] for call in moota.made("GET", "/mutation")} == {
        moota.banks[NUMBER].id
    }
    methods = await store.api.must("GET", "/payment-methods")
    assert (methods["unique_amount"], methods["unique_amount_qris"]) == (True, False)
    audited = "SELECT action FROM audit_log WHERE tenant_id = $1 AND action LIKE 'bank_feed%'"
    actions = sorted(row["action"] for row in await store.db.fetch(audited, store.id))
    assert actions == ["bank_feed.created", "bank_feed.updated"]

    assert (await store.api.ask("DELETE", "/bank-feed")).status_code == 204
    assert moota.webhooks == []
    assert (await store.api.ask("GET", "/bank-feed")).status_code == 404


async def test_a_connection_that_cannot_work_is_refused_with_its_cause(store, moota, shop):
    async def refusal(body, headers=None):
        return (await store.api.ask("PUT", "/bank-feed", body, headers)).json()["code"]

    assert await refusal({}) == "bad_bank_feed"
    assert await refusal({"token": "salah"}) == "bank_feed_token_refused"
    key = await a_key(store.db, shop, "payment-accounts:write")
    assert (await store.api.ask("PUT", "/bank-feed", {"token": TOKEN}, key)).status_code == 403
    moota.fault("/bank", Status(502))
    assert await refusal({"token": TOKEN}) == "bank_feed_unavailable"
    moota.banks[NUMBER].bank_type = "bcaSandbox"
    moota.add_bank(PRIVATE)
    assert PRIVATE in (await store.api.ask("PUT", "/bank-feed", {"token": TOKEN})).text

    assert (await store.api.ask("GET", "/bank-feed")).status_code == 404
    assert (await store.api.must("GET", "/payment-methods"))["unique_amount"] is False


@pytest.mark.quick
async def test_a_transfer_soon_after_the_order_pays_it_once(store, moota):
    await store.connect()
    order = await store.order()
    await store.work()
    await store.poll()

    moota.transfer(order["total"]["amount"])
    lines = moota.read_bank()
    await store.notify(lines)
    assert await store.status(order) == "paid"

    await store.notify(lines)
    await store.poll()
    assert await store.amounts() == [order["total"]["amount"]]


@pytest.mark.parametrize("state", [{}, {"in_progress": True}, {"login_retry": 1}])
async def test_a_transfer_that_may_be_older_than_the_order_does_not_pay_it(store, moota, state):
    bank = moota.banks[NUMBER]
    bank.read_at -= timedelta(minutes=20)
    await store.connect(refreshes=False)
    order = await store.order()
    if state:  # a reading after the order that has not ended, or has failed
        moota.read_bank()
        vars(bank).update(state)
    await store.poll()

    moota.transfer(order["total"]["amount"])
    await store.notify(moota.read_bank())

    assert await store.amounts() == [order["total"]["amount"]]
    assert await store.status(order) == "confirmed"
    assert moota.made("POST", "/refresh") == []


async def test_polling_reads_every_page_and_counts_equal_transfers_twice(store, moota):
    await store.connect()
    amounts = [50_000, 50_000, Decimal("-2500.55"), *range(1_001, 1_023)]
    for amount in amounts:
        moota.transfer(amount)
    moota.read_bank()

    await store.poll()
    await store.poll()

    assert await store.amounts() == sorted(amounts)


async def test_a_bad_item_loses_no_other_and_no_sign_in_detail_is_kept(store, moota, capfd):
    moota.add_bank(PRIVATE)
    feed = await store.connect()
    moota.transfer(75_000, "SARI \0<b>")
    moota.transfer(9_000_000, "GAJI PRIBADI", number=PRIVATE)
    [good], private = moota.read_bank(), moota.read_bank(PRIVATE)
    changes = [
        {"amount": "banyak"}, {"amount": "NaN"}, {"amount": 0}, {"amount": -5}, {"amount": 1e30},
        {"amount": None}, {"amount": True}, {"amount": [1]}, {"type": "XX"}, {"type": []},
        {"date": "kemarin"}, {"date": "1970-01-01 00:00:00"}, {"mutation_id": None},
        {"account_number": None, "bank": None}, {"bank": {"bank_type": "sandbox"}},
    ]  # fmt: skip
    bad = [good | {"mutation_id": f"bad{n}"} | change for n, change in enumerate(changes)]
    secret = moota.webhooks[0]["secret_token"]
    body = json.dumps([None, 7, *bad, good, *private]).encode()
    hidden = (USERNAME, SESSION, "GAJI PRIBADI", PRIVATE, TOKEN[:40], secret)

    assert (await store.post(feed["webhook_url"], signed(secret, body), body)).status_code == 200
    cut = await store.post(feed["webhook_url"], signed(secret, body[:-1]), body[:-1])
    assert (cut.status_code, USERNAME in cut.text) == (422, False)
    assert await tables_with(store.db, *hidden) == []
    await store.poll()

    assert await store.amounts() == [75_000]
    assert await tables_with(store.db, *hidden) == []
    output = "".join(capfd.readouterr())
    assert [text for text in hidden if text in output] == []


async def test_a_wrong_signature_is_refused_and_reported_until_a_right_one_comes(store, moota):
    await store.connect()
    moota.transfer(75_000)
    lines = moota.read_bank()
    url, headers, body = moota.webhook(lines)

    elsewhere = f"{url.rpartition('/')[0]}/{new_id()}"
    assert (await store.post(elsewhere, headers, body)).status_code == 404
    assert await store.health() == []
    for wrong in ({}, signed("lain", body), signed("", body)):
        assert (await store.post(url, wrong, body)).status_code == 401
    assert (await store.post(url, headers, body + b" ")).status_code == 401
    await store.work()
    assert (await store.amounts(), await store.health()) == ([], ["feed_bad_signature"])

    await store.notify(lines)
    assert (await store.amounts(), await store.health()) == ([75_000], [])


async def test_each_failure_is_a_health_problem_that_clears_by_itself(store, moota):
    await store.connect()
    bank = moota.banks[NUMBER]

    moota.key = "revoked"
    assert await store.poll() == "feed_refused"
    assert await store.health() == ["feed_refused"]
    moota.key = TOKEN
    assert await store.poll() is None

    moota.outage = Status(503)
    assert await store.poll() is None
    await store.db.execute("UPDATE bank_feeds SET failing_since = now() - interval '61 seconds'")
    assert await store.poll() == "feed_unreachable"
    moota.outage = None
    bank.is_active = False
    assert await store.poll() == "feed_stopped"
    moota.banks = {}
    assert await store.poll() == "feed_without_account"
    moota.banks = {NUMBER: bank}
    bank.is_active = True
    assert await store.poll() is None

    moota.has_points = False
    await store.prove(await store.order())
    assert await store.poll() == "feed_stopped"
    moota.read_bank()
    assert await store.poll() is None
    assert await store.health() == []


async def test_a_bank_that_moota_has_not_read_for_hours_is_a_problem(store, moota):
    await store.connect()
    moota.banks[NUMBER].read_at -= timedelta(hours=7)
    await store.db.execute(
        "UPDATE bank_feeds SET accounts ="
        " jsonb_set(accounts, '{0,added_at}', to_jsonb(now() - interval '1 day'))"
    )

    assert await store.poll() == "feed_stopped"


async def test_the_owner_connects_in_the_console_and_pastes_a_webhook(store, moota, owner, agent):
    http = store.api.http
    moota.is_read_only = True
    assert "password of your internet banking" in await text_of(http, PAGE, owner)
    assert (await http.post(PAGE, data={"token": TOKEN}, headers=agent)).status_code == 403
    assert set(field_errors(await http.post(PAGE, data={"token": "x"}, headers=owner))) == {"token"}

    assert (await http.post(PAGE, data={"token": f" {TOKEN}\n"}, headers=owner)).is_success
    url = (await store.feed())["webhook_url"]
    assert (await store.post(url, signed("", b"[]"), b"[]")).status_code == 401
    await store.work()
    page = await text_of(http, PAGE, owner | INDONESIAN)
    assert (url in page, NUMBER in page, TOKEN in page) == (True, True, False)
    assert "Secret webhook Moota salah" in page

    assert (await http.post(PAGE, data={"webhook_secret": "H7DboYtO"}, headers=owner)).is_success
    assert (await store.post(url, signed("H7DboYtO", b"[]"), b"[]")).status_code == 200
    assert (await http.post(f"{PAGE}/poll", headers=owner)).is_success
    assert (await http.post(f"{PAGE}/disconnect", headers=owner)).is_success
    assert (await store.post(url, signed("H7DboYtO", b"[]"), b"[]")).status_code == 404


async def test_an_unreadable_line_is_a_problem_and_holds_up_no_other(store, moota):
    await store.connect()
    for amount in (75_000, 80_000, 0):
        moota.transfer(amount)
    line = moota.read_bank()[0]

    line["type"] = "credit"
    await store.poll()
    assert (await store.amounts(), await store.health()) == ([80_000], ["feed_unreadable_line"])

    line["type"] = "CR"
    await store.poll()
    assert (await store.amounts(), await store.health()) == ([75_000, 80_000], [])


async def test_a_refresh_that_is_refused_for_another_reason_is_no_problem(store, moota):
    await store.connect()
    await store.prove(await store.order())
    moota.fault("/refresh", Status(422, {"message": "Coba lagi nanti."}))

    assert [await store.poll(), await store.poll()] == [None, None]
    assert len(moota.made("POST", "/refresh")) == 1


async def test_accounts_are_also_found_at_the_newer_path(store, moota):
    moota.fault("/bank", Status(404, {"message": "Not found"}))

    feed = await store.connect()

    assert [account["number"] for account in feed["accounts"]] == [NUMBER]
    assert len(moota.made("GET", "/accounts")) == 1
