"""Limits on wrong passwords, per address and per client."""

import asyncio
from collections import Counter
from datetime import timedelta

import pytest
from structlog.testing import capture_logs

from gateway.application.services.auth import login as staff_login
from gateway.domain.value_objects import login_failures
from tests.support.gateway.app import a_key, a_shop, is_problem, running, settings_for
from tests.support.gateway.staff import add_member, sign_in


@pytest.fixture(autouse=True)
def long_locks(monkeypatch):
    """No lock ends during a test, however slow the machine is."""
    monkeypatch.setattr(login_failures, "FIRST_LOCK", timedelta(minutes=10))
    monkeypatch.setattr(login_failures, "CLIENT_REFILL", timedelta(minutes=10))


async def statuses(attempts):
    return Counter(answer.status_code for answer in await asyncio.gather(*attempts))


@pytest.mark.parametrize("known", [True, False])
async def test_of_fifty_parallel_guesses_at_two_gateways_five_are_tried(
    known, api, gateway_db, shop
):
    email = f"rina@{shop.slug}.example"
    if known:
        await add_member(api, gateway_db, shop)
    async with running(settings_for(gateway_db)) as second:
        guesses = [
            sign_in(*((api, email) if n % 2 else (second, email.upper())), f"wrong {n}")
            for n in range(50)
        ]
        assert await statuses(guesses) == {401: 5, 429: 45}
    locked = await sign_in(api, email)
    assert is_problem(locked, 429, "too_many_logins")["detail"].startswith("Too many wrong")
    assert int(locked.headers["retry-after"]) > 0


async def test_parallel_sign_ins_with_the_right_password_all_succeed(api, gateway_db, shop):
    rina = await add_member(api, gateway_db, shop)
    assert await statuses(sign_in(api, rina["email"]) for _ in range(40)) == {201: 40}


async def test_the_lock_holds_after_any_number_of_failures(api, gateway_db, shop):
    rina = await add_member(api, gateway_db, shop)
    await gateway_db.execute("UPDATE users SET failures = 5000 WHERE id = $1", rina["id"])
    is_problem(await sign_in(api, rina["email"], "wrong"), 401, "wrong_login")
    locked = await sign_in(api, rina["email"])
    is_problem(locked, 429, "too_many_logins")
    assert int(locked.headers["retry-after"]) <= 900


async def test_another_shop_cannot_reset_the_count(api, gateway_db, shop):
    other = await a_shop(gateway_db)
    email = (await add_member(api, gateway_db, shop))["email"]
    theirs = await add_member(api, gateway_db, other, email, password="chosen by the other")
    key = await a_key(gateway_db, other)
    for _ in range(5):
        reset = await api.patch(theirs["url"], json={"password": "chosen once more"}, headers=key)
        assert reset.status_code == 200
        assert (await sign_in(api, email, "chosen once more")).status_code == 201
        assert (await sign_in(api, email, "a guess", tenant=shop.slug)).status_code == 401
    assert (await sign_in(api, email, "a guess", tenant=shop.slug)).status_code == 429


async def test_one_client_cannot_try_many_addresses_whatever_it_forwards(api, gateway_db, shop):
    rina = await add_member(api, gateway_db, shop)
    guesses = (
        sign_in(api, f"{n}@example.com", headers={"x-forwarded-for": f"203.0.113.{n}"})
        for n in range(40)
    )
    assert await statuses(guesses) == {401: 30, 429: 10}
    settings = settings_for(gateway_db, trusted_proxies="127.0.0.0/8")
    async with running(settings) as proxied:
        for forwarded, status in (("198.51.100.7", 201), ("198.51.100.7, 127.0.0.1", 201)):
            answer = await sign_in(proxied, rina["email"], headers={"x-forwarded-for": forwarded})
            assert answer.status_code == status
        assert (await sign_in(proxied, rina["email"])).status_code == 429


async def test_expired_counts_are_deleted(api, gateway_db):
    await sign_in(api, "first@example.com")
    await gateway_db.execute("UPDATE login_failures SET failures_expire_at = '2020-01-01'")
    await sign_in(api, "second@example.com")
    assert await gateway_db.fetchval("SELECT count(*) FROM login_failures") == 2


async def test_failures_are_logged_under_pseudonyms(api, gateway_db, shop, monkeypatch):
    rina = await add_member(api, gateway_db, shop)
    monkeypatch.setattr(staff_login, "log", staff_login.structlog.get_logger())
    with capture_logs() as lines:
        for email in (rina["email"], rina["email"], "nobody@example.com"):
            await sign_in(api, email, "a wrong guess")
    failed = [line for line in lines if line["event"] == "sign_in_failed"]
    assert [str(line["user_id"]) for line in failed] == [rina["id"], rina["id"], "None"]
    assert len({line["account_id"] for line in failed}) == 2
    assert len({line["client_id"] for line in failed}) == 1
    assert not any(private in str(failed) for private in ("@", "127.0.0.1", "guess"))
