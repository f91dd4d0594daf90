"""A shop ships free only where its owner has said so."""

import pytest

from tests.support.counter import a_form
from tests.support.gateway.console import field_errors

JAYAPURA = "Jl. Irian 5, Jayapura Utara, Jayapura"
BANDUNG = "Jl. Riau 5, Coblong, Bandung"
ONLY_BANDUNG = {"area": {"cities": ["Kota Bandung"]}}
FREE_NEARBY = {
    "tiers": [{"kilometres": 5, "fee": 0}],
    "origin": {"latitude": -6.9, "longitude": 107.6},
}


async def place(api, address, **more):
    item = {"product_id": api.product["id"], "variant_id": api.product["variants"][0]["id"]}
    delivery = {"method": "shipping", "address": address}
    body = {"customer_id": api.customer, "items": [item | {"quantity": 1}], "delivery": delivery}
    return await api.ask("POST", "/orders/place", body | more)


@pytest.mark.quick
@pytest.mark.parametrize(
    ("shipping", "rules", "is_free"),
    [
        ({}, {}, False),
        ({"pick_up": False, "service_fee": 1_000}, {}, False),
        ({}, ONLY_BANDUNG, False),
        ({"free_from": 100_000}, {}, False),
        ({"free_from": 50_000}, {}, True),
        ({"flat_fee": 0}, ONLY_BANDUNG, True),
    ],
)
async def test_a_program_gets_free_delivery_only_if_it_was_chosen(
    orders_api, shipping, rules, is_free
):
    saved = await orders_api.must("PUT", "/selling", {"shipping": shipping})
    await orders_api.must("PUT", "/selling", saved)  # sending the rules back chooses nothing
    await orders_api.must("PUT", "/delivery-rules", rules)

    placed = await place(orders_api, BANDUNG)

    if is_free:
        assert placed.json()["total"]["amount"] == 65_000
    else:
        assert (placed.status_code, placed.json()["code"]) == (422, "shipping_fee_needed")
        assert await orders_api.reserved() == 0
        rates = await orders_api.ask("POST", "/shipping-rates", {"address": BANDUNG})
        assert rates.json()["code"] == "shipping_fee_needed"
        own_fee = {"amount": 0, "reason": "Tetangga"}
        assert (await place(orders_api, BANDUNG, shipping_fee=own_fee)).is_success


@pytest.mark.parametrize(
    ("shipping", "rules"),
    [({}, {}), ({"flat_fee": 0}, ONLY_BANDUNG), (FREE_NEARBY, {})],
)
async def test_the_console_asks_for_the_fee_of_an_address_that_has_none(
    http, orders_api, owner, shipping, rules
):
    await orders_api.must("PUT", "/selling", {"shipping": shipping})
    await orders_api.must("PUT", "/delivery-rules", rules)
    far = {
        "method": "shipping",
        "address": JAYAPURA,
        "location": "https://maps.google.com/?q=-2.53,140.7",
    }
    form = a_form(orders_api, customer=orders_api.customer, **far)

    asked = await http.post("/console/orders/new", data=form, headers=owner)

    assert list(field_errors(asked)) == ["shipping_fee"]
    assert await orders_api.reserved() == 0
    answer = {"shipping_fee": "0", "reason": "Langganan"}
    await http.post("/console/orders/new", data=form | answer, headers=owner)
    assert await orders_api.reserved() == 1
