"""The bill and the profit of a corrected order. Every garment costs Rp100.000."""

from datetime import timedelta

import pytest

from shared.kernel.clock import utc_now
from tests.support.gateway.corrections import charges, rupiah
from tests.support.gateway.payments import ACCOUNT

M = "GAMIS-M"
L = "GAMIS-L"
ZONES = [
    {"name": "Bandung", "area": {"cities": ["Bandung"]}, "fee": 10_000, "fee_per_kg": 4_000},
    {"name": "Jatim", "area": {"cities": ["Jawa Timur"]}, "fee": 25_000, "fee_per_kg": 5_000},
]


async def test_shipping_is_priced_again_only_for_another_zone_or_kilogram(clothes):
    await clothes.must("PUT", "/delivery-rules", {"zones": ZONES})
    order = await clothes.paid()  # 500 g to Bandung
    await clothes.must("PUT", "/delivery-rules", {"zones": [ZONES[0] | {"fee": 12_000}, ZONES[1]]})

    async def shipping(*items, **body):
        done = await clothes.correct(order, *items, preview=True, **body)
        return charges(done["order"])["shipping"]

    assert await shipping(address="Jl. Braga 1, Sumur Bandung, Bandung") == 10_000
    assert await shipping(clothes.line(M, 2)) == 10_000
    assert await shipping(clothes.line(M, 3)) == 12_000 + 4_000
    moved = await clothes.correct(order, address="Jl. Darmo 5, Wonokromo, Surabaya")

    assert moved["changed"] == ["address", "shipping"]
    assert moved["order"]["amount_due"] == rupiah(25_000 - 10_000)


@pytest.mark.quick
async def test_free_delivery_is_limited_to_its_zone_also_after_a_move(clothes):
    near, far = ZONES
    await clothes.must("PUT", "/delivery-rules", {"zones": [near | {"free_from": 200_000}, far]})
    surabaya = "Jl. Darmo 5, Wonokromo, Surabaya"
    order = await clothes.paid((M, 2))

    async def shipping(*items, **body):
        done = await clothes.correct(order, *items, **body)
        return charges(done["order"]).get("shipping", 0)

    async def estimate(address):
        body = {"address": address, "items": [clothes.item(M, 2)]}
        return (await clothes.must("POST", "/shipping-rates", body))["rates"][0]["fee"]["amount"]

    assert "shipping" not in charges(order)
    assert [await estimate("Coblong, Bandung"), await estimate(surabaya)] == [0, 25_000]
    assert await shipping(clothes.line(M, 1), preview=True) == 10_000
    assert await shipping(address=surabaya) == 25_000
    assert await shipping(address="Jl. Braga 1, Sumur Bandung, Bandung") == 0


async def test_included_tax_stays_included_at_its_rate(clothes):
    await clothes.must("PUT", "/tax", {"name": "PPN", "percent": 25, "included": True})
    order = await clothes.paid((M, 2))

    async def bill(units):
        done = (await clothes.correct(order, clothes.line(M, units)))["order"]
        [tax] = done["included_charges"]
        return done["total"]["amount"], tax["amount"]["amount"]

    assert await bill(3) == (300_000, 60_000)
    await clothes.must("PUT", "/tax", {"name": "PPN", "percent": 11, "included": False})
    assert await bill(1) == (100_000, 20_000)


async def test_profit_follows_a_correction_on_its_own_day(clothes, gateway_db):
    start = utc_now() - timedelta(days=4)
    await clothes.set_variant(M, cost=rupiah(60_000))
    await clothes.set_variant(L, cost=rupiah(70_000), price=rupiah(230_000))
    await gateway_db.freeze(start)
    order = await clothes.paid((M, 3))
    await clothes.set_variant(M, cost=rupiah(99_000))

    await gateway_db.freeze(start + timedelta(days=1))
    await clothes.correct(order, clothes.line(M, 2))
    await gateway_db.freeze(start + timedelta(days=2))
    await clothes.correct(order, clothes.line(M, 1), clothes.item(L))
    await gateway_db.freeze(start + timedelta(days=3))
    await clothes.pay(order, 30_000)  # the first correction's surplus pays the other 100,000

    rows = (await clothes.must("GET", "/reports/gross-profit"))["data"]
    days = [(each["gross_profit"]["amount"], each["cost"]["amount"]) for each in rows]
    assert [each for each in days if any(each)] == [
        (120_000, 180_000),  # three M
        (-40_000, -60_000),  # one less
        (-80_000, -120_000),  # unpaid again
        (200_000, 130_000),  # one M and one L
    ]


async def test_a_total_neither_leaves_zero_nor_falls_to_it(clothes):
    await clothes.must("POST", "/vouchers", {"code": "HADIAH", "amount_off": rupiah(100_000)})
    customer = await clothes.must("POST", "/customers", {"name": "Sari"})
    new = {"customer_id": customer["id"], "delivery": {"method": "pick_up"}}
    new |= {"voucher_code": "HADIAH", "payment_method": "bank_transfer"}
    free, owing = [
        await clothes.must("POST", "/orders/place", new | {"items": [clothes.item(M, units)]})
        for units in (1, 2)
    ]

    for order, units in ((free, 2), (owing, 1)):
        assert (await clothes.refusal(order, clothes.line(M, units)))["data"]["reason"] == "free"
    swapped = (await clothes.correct(free, clothes.line(M, becomes=L)))["order"]

    assert (swapped["status"], swapped["total"]) == ("paid", rupiah(0))
    assert await clothes.stock(M, L) == [(50, 2), (49, 0)]


async def test_two_unpaid_orders_never_wait_for_the_same_transfer(clothes):
    methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT], "unique_amount": True}
    await clothes.must("PUT", "/payment-methods", methods)
    order = await clothes.placed()
    other = await clothes.placed((M, 2))
    difference = other["total"]["amount"] - order["total"]["amount"]
    await clothes.set_variant("KEBAYA-M", price=rupiah(difference))
    added = clothes.item("KEBAYA-M")

    total = (await clothes.correct(order, added))["order"]["total"]

    assert 0 < abs(total["amount"] - other["total"]["amount"]) < 1000
