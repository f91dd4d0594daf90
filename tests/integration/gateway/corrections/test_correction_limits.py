"""What a correction or a waiting request must refuse, and what the customer is told of it."""

from uuid import UUID

import pytest

from commerce_agent.application.services.returns.lines import ReturnItem
from commerce_agent.application.services.returns.return_service import ReturnService
from commerce_agent.domain.entities.order_return import ReturnReason
from tests.support.fakes.fake_biteship import KEY, PICK_UP_FROM
from tests.support.gateway.console import INDONESIAN
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import ADDRESS, ids

M = "GAMIS-M"
L = "GAMIS-L"
COURIERS = {"api_key": KEY, "origin_postal_code": "40111", "couriers": ["jne"]} | PICK_UP_FROM


async def test_an_order_stays_in_the_shop_until_its_request_is_decided(clothes):
    order = await clothes.placed(method="cod")
    path = f"/orders/{order['id']}"
    await clothes.asks(order, address="Jl. Dago 9, Bandung")

    assert (await clothes.ask("POST", f"{path}/ship", {})).json()["code"] == "correction_waiting"

    await clothes.must("POST", f"{path}/correction-request/approve")
    await clothes.must("POST", f"{path}/ship", {})


@pytest.mark.parametrize(("units", "due"), [(3, 0), (4, 100_000)])
async def test_a_dearer_order_first_uses_its_own_surplus(clothes, units, due):
    order = await clothes.paid((M, 3))
    await clothes.correct(order, clothes.line(M, 1))
    news = await clothes.chats(order)

    done = (await clothes.correct(order, clothes.line(M, units)))["order"]

    assert (done["amount_due"], done["status"]) == (rupiah(due), "confirmed" if due else "paid")
    assert (len(await clothes.open_tickets()), len(await news())) == (0, 1)
    assert await clothes.stock(M) == [(50, units) if due else (50 - units, 0)]


async def test_a_deposit_that_now_pays_the_order_is_not_told_as_a_payment(clothes):
    order = await clothes.paid((M, 3), amount=150_000)
    news = await clothes.chats(order)

    await clothes.correct(order, clothes.line(M, 1))

    [told] = await news()
    assert "Kelebihan bayar" in told


async def test_staff_and_customer_hear_of_a_discount_that_lapses(http, clothes, agent):
    voucher = {"code": "HEMAT", "percent_off": 10, "min_spend": rupiah(200_000)}
    await clothes.must("POST", "/vouchers", voucher)
    order = await clothes.paid((M, 2), voucher_code="HEMAT")
    news = await clothes.chats(order)
    url = f"/console/orders/{order['id']}"
    await clothes.asks(order, clothes.line(M, 1))

    for page in ("correct", "approve-request"):
        shown = await http.get(f"{url}/{page}", headers=agent | INDONESIAN)
        assert "Potongan Rp20.000 hangus" in shown.text
    await clothes.must("POST", f"/orders/{order['id']}/correction-request/approve")

    assert "Potongan *Rp20.000* tidak berlaku lagi" in (await news())[0]


async def test_a_cod_order_stays_within_the_rules_for_cod(clothes):
    order = await clothes.placed(method="cod")
    large = await clothes.placed((M, 5), method="cod")
    rule = {"limit": 250_000, "area": ["Bandung"]}
    await clothes.must("PUT", "/payment-methods", {"methods": ["cod"], "cod": rule})

    assert "over cod limit" in (await clothes.refusal(order, clothes.line(M, 3)))["detail"]
    assert "over cod limit" in (await clothes.refusal(large, clothes.line(M, 6)))["detail"]
    moved = await clothes.refusal(order, address="Jl. Darmo 5, Wonokromo, Surabaya")
    assert "outside cod area" in moved["detail"]
    assert (await clothes.correct(large, clothes.line(M, 4)))["changed"] == ["items"]


async def test_a_bare_street_is_not_placed_in_the_home_city(clothes):
    await clothes.must("PUT", "/courier-account", COURIERS)
    await clothes.must("PUT", "/delivery-rules", {"home_city": "Kota Bandung"})
    near = await clothes.paid(service="jne:reg")
    far = await clothes.paid(service="jne:reg", address="Jl. Darmo 5, Wonokromo, Surabaya")

    for order in (near, far):
        assert (await clothes.refusal(order, address="Jl. Mawar 1"))["code"] == "place_unclear"
        done = await clothes.correct(order, address="Jl. Mawar 1", keep_shipping_fee=True)
        delivery = done["order"]["delivery"]
        assert (delivery["address"], delivery.get("region")) == ("Jl. Mawar 1", None)


async def test_staff_see_the_price_or_the_obstacle_before_they_approve(http, clothes, agent):
    await clothes.must("PUT", "/courier-account", COURIERS)
    order, booked = [await clothes.paid(service="jne:reg") for _ in range(2)]
    await clothes.must("POST", "/shipments", ids(booked))
    await clothes.asks(booked, address=ADDRESS.replace("5", "7"))
    asked = await clothes.asks(order, clothes.item(L))
    url = "/console/orders/{id}/approve-request"
    headers = agent | INDONESIAN

    assert "perlu membayar Rp100.000" in (await http.get(url.format(**order), headers=headers)).text
    refused = (await http.get(url.format(**booked), headers=headers)).text
    assert ("notice warn" in refused, 'type="submit"' in refused) == (True, False)
    stale = {"version": asked.version, "total": order["total"]["amount"]}
    approve = f"/console/orders/{order['id']}/decisions/correction/approve"
    assert (await http.post(approve, data=stale, headers=agent)).json()["code"] == "recap_outdated"


async def test_a_replacement_can_have_another_fee_than_its_quote(http, clothes, agent):
    await clothes.must("PUT", "/courier-account", COURIERS)
    order = await clothes.paid(service="jne:reg")
    await clothes.must("POST", f"/orders/{order['id']}/ship", {})
    returns = ReturnService(clothes.uow)
    item = ReturnItem(
        line_id=UUID(order["lines"][0]["id"]),
        quantity=1,
        reason=ReturnReason.TOO_SMALL,
        wanted_variant_id=UUID(clothes.item(L)["variant_id"]),
        wanted_product_id=UUID(clothes.item(L)["product_id"]),
    )
    await clothes.must("PATCH", "", {"profile": {"address": "Jl. Braga 1"}})
    news = await clothes.chats(order)
    asked = await returns.request(clothes.shop.id, UUID(order["id"]), [item], actor="Dewi")

    await returns.approve(clothes.shop.id, asked.id, actor="Dewi", shipping_fee=7_000)
    assert (await news())[0].endswith("Alamat toko: Jl. Braga 1")
    await returns.receive(clothes.shop.id, asked.id, actor="Dewi")
    await returns.replace(clothes.shop.id, asked.id, actor="Dewi")

    assert await clothes.audit() == []
    page = await http.get(f"/console/orders/{order['id']}", headers=agent | INDONESIAN)
    assert f"tidak jadi dipakai untuk pesanan {order['number']}" in page.text
