"""The setting for wider matching, and the refresh that a proof causes."""

import pytest

from tests.support.bank.fake_moota import TOKEN
from tests.support.bank.feed_shop import ACCOUNT
from tests.support.gateway.console import text_of

PAGE = "/console/settings/payment-methods"
OFFER = f"{PAGE}/wider-matching?on="
METHODS = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT]}


async def setting(api):
    return (await api.must("GET", "/payment-methods"))["wider_matching"]


async def save_form(api, owner, **fields):
    form = {"methods": "bank_transfer"} | ACCOUNT | fields
    response = await api.http.post(f"{PAGE}/upload", data=form, headers=owner)
    assert response.is_success, response.text
    return await setting(api)


@pytest.mark.quick
async def test_a_proof_has_the_bank_read_and_its_transfer_pays(store, moota):
    await store.api.must("PUT", "/payment-methods", METHODS | {"wider_matching": True})
    await store.connect()
    order = await store.order()
    moota.transfer(order["total"]["amount"])
    await store.work()
    assert moota.made("POST", "/refresh") == []

    await store.prove(order)
    await store.work()
    await store.poll()

    assert await store.status(order) == "paid"
    assert len(moota.made("POST", "/refresh")) == 1


async def test_each_proof_causes_one_refresh_and_waits_a_minute_after_the_last(store, moota):
    async def refreshes(*, minutes_later):
        for table, time in (
            ("bank_feeds", "refreshed_at"),
            ("payment_proofs", "created_at"),
            ("orders", "confirmed_at"),
        ):
            await store.db.execute(
                f"UPDATE {table} SET {time} = {time} - $2 * interval '1 min' WHERE tenant_id = $1",
                *(store.id, minutes_later),
            )
        await store.work()
        return len(moota.made("POST", "/refresh"))

    await store.connect()
    order = await store.order()
    await store.work()

    await store.prove(order)
    assert [await refreshes(minutes_later=minutes) for minutes in (0, 1, 1)] == [1, 2, 2]
    await store.prove(order, b"another photo")
    assert await refreshes(minutes_later=0) == 3


async def test_a_set_up_in_the_console_switches_it_on_and_others_keep_the_choice(orders_api, owner):
    assert await save_form(orders_api, owner) is True
    await orders_api.must("PUT", "/payment-methods", METHODS)
    assert await setting(orders_api) is True

    assert await save_form(orders_api, owner, wider_matching="false") is False
    assert await save_form(orders_api, owner) is False
    assert await save_form(orders_api, owner, wider_matching=["false", "true"]) is True


@pytest.mark.parametrize("before", [None, False])
async def test_so_does_connecting_moota_there_unless_it_was_declined(store, owner, before):
    await store.api.must("PUT", "/payment-methods", METHODS | {"wider_matching": before})

    await store.api.http.post("/console/settings/bank-feed", data={"token": TOKEN}, headers=owner)

    assert await setting(store.api) is (before is None)


@pytest.mark.parametrize("on", [True, False])
async def test_another_shop_is_asked_once(store, owner, agent, on):
    http = store.api.http
    pages = (PAGE, "/console/settings/bank-feed", "/console/payments/bank")
    await store.connect()
    assert await save_form(store.api, owner) is None
    assert [page for page in pages if OFFER not in await text_of(http, page, owner)] == []
    assert (await http.post(f"{OFFER}{on}", headers=agent)).status_code == 403

    for answer in (on, not on):  # the second is from a stale page
        assert (await http.post(f"{OFFER}{answer}", headers=owner)).is_success

    assert await setting(store.api) is on
    assert [page for page in pages if OFFER in await text_of(http, page, owner)] == []
