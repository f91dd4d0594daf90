"""Units, goods by weight, packs and counting in the product forms."""

import re
from dataclasses import replace

import pytest

from commerce_agent.domain.value_objects.catalogue.units import Pack, Unit
from tests.support.gateway.console import field_errors, text_of
from tests.support.gateway.grocery import grocery as grocery
from tests.support.gateway.orders import orders_api as orders_api

NEW = "/console/products/new/upload"
TERMS = {
    "unit": "kg", "steps": "20", "cost": "12.000", "weight": "1000", "low_stock_at": "2,5",
    "from-0": "5", "each-0": "14rb",
}  # fmt: skip
RICE = {"name": "Beras", "price": "15.000", "stock": "12,5", **TERMS}
QUESTION = "Do you count stock?"


class Forms:
    def __init__(self, http, owner, grocery):
        self.http = http
        self.owner = owner
        self.grocery = grocery

    async def post(self, url, form):
        return await self.http.post(url, data=form, headers=self.owner)

    async def save(self, url, form):
        saved = await self.post(url, form)
        assert saved.is_success, saved.text

    async def question(self, url, form):
        asked = (await self.post(url, form)).json()
        assert asked["code"] == "question", asked
        return asked["detail"]

    async def agree(self, url, form):
        question = await self.question(url, form)
        await self.save(url, form | {"agreed": question})
        return question

    async def text(self, url):
        return await text_of(self.http, url, self.owner)

    async def product(self, name):
        async with self.grocery.uow(self.grocery.id) as uow:
            [product] = await uow.products.find_listed(skus=(), names=[name], lock=False)
        return product

    async def add(self, form):
        await self.save(NEW, form)
        return await self.product(form["name"])

    async def reseller_price(self, product, price):
        made = await self.grocery.api.must("POST", "/price-lists", {"name": "Agen"})
        url = f"/console/price-lists/{made['id']}"
        await self.save(f"{url}/products/{product.id}", {str(product.variants[0].id): price})
        return url


@pytest.fixture
def forms(http, owner, grocery):
    return Forms(http, owner, grocery)


def dialog(product, position=0):
    return f"/console/products/{product.id}/variants/{product.variants[position].id}"


def numbers(variant):
    [tier] = variant.quantity_prices
    prices = [price.amount for price in (variant.price, variant.cost, tier.price)]
    return [*prices, variant.stock, variant.weight_grams, variant.low_stock_at, tier.min_quantity]


async def test_numbers_are_typed_and_read_per_kilo(forms):
    rice = await forms.add(RICE)
    assert numbers(rice.variants[0]) == [750, 600, 700, 250, 50, 50, 100]

    sale = {"product": str(rice.id), "mode": "subtract_percent", "price": "10"}
    await forms.save("/console/products/sale", sale | {"last_day": "2099-01-01"})
    price_list = await forms.reseller_price(rice, "9.000")

    page = await forms.text(f"/console/products/{rice.id}")
    for text in ("Sale: Rp13.500/kg", "5 kg or more: Rp14.000/kg", "In steps of 0.05 kg"):
        assert text in page
    assert "Rp9.000/kg" in await forms.text(price_list)
    log = await forms.text("/console/settings/audit-log")
    for price in ("Rp15.000/kg", "Rp13.500/kg", "Rp9.000/kg"):
        assert price in log


async def test_a_unit_that_does_not_fit_is_refused_or_asked_about(forms):
    for change, field, text in (
        ({"stock": "1,3333"}, "stock", "three decimals"),
        ({"unit": ""}, "unit", "need a unit"),
        ({"steps": "0"}, "unit", "divide 1000"),
    ):
        assert text in field_errors(await forms.post(NEW, RICE | change))[field]

    assert "260 g/kg" in await forms.question(NEW, RICE | {"weight": "250"})


async def test_any_price_cost_and_stock_of_a_kilo_is_kept(forms):
    odd = {"price": "15.010", "each-0": "13.999", "cost": "12.345", "stock": "1,33"}
    rice = await forms.add(RICE | odd | {"from-0": "0,33", "low_stock_at": "0,01"})
    price_list = await forms.reseller_price(rice, "13.333")
    undo = (await forms.post(f"{dialog(rice)}/price", {"price": "15.011"})).headers["x-undo"]
    assert "Rp15.011/kg" in await forms.text("/console/settings/audit-log")
    await forms.save(undo, {})

    page = await forms.text(f"/console/products/{rice.id}")
    for text in ("Rp15.010/kg", "0.33 kg or more: Rp13.999/kg", "1.33 kg"):
        assert text in page
    assert "Rp12.345/kg" in await forms.text(f"/console/products/stock/{rice.id}")
    assert "Rp13.333/kg" in await forms.text(price_list)


async def test_counted_options_on_weighed_goods_are_charged_by_count_unless_she_says_so(forms):
    eggs = await forms.product("Telur")
    url = f"/console/products/{eggs.id}"
    for name, fields in (
        ("Tray", {"multiple": "true"}),
        ("Cuci", {}),
        ("Rebus", {"multiple": "true", "per_unit": "true"}),
    ):
        choice = {"choice-0": name, "surcharge-0": "3.333", "active-0": "true"}
        await forms.save(f"{url}/options", {"name": name} | choice | fields)

    page = await forms.text(url)

    assert re.findall(r"(\w+) \+Rp3.333(/kg)?", page) == [
        ("Tray", ""), ("Cuci", "/kg"), ("Rebus", "/kg")
    ]  # fmt: skip
    assert "Charge the extra price per kg" in await forms.text(f"{url}/options?group=Tray")


async def test_a_grid_and_its_copy_keep_the_unit(forms):
    axes = {"axis-0": "Jenis", "values-0": "Putih, Merah"}
    rice = await forms.add(RICE | axes)
    url = f"/console/products/{rice.id}"
    page = await forms.http.get(f"{url}/grid", headers=forms.owner)
    assert 'placeholder="15.000"' in page.text
    assert 'placeholder="12.5"' in page.text

    more = {"values-0": "Putih, Merah, Hitam", "price": "16rb", "stock": "1/4"}
    undo = (await forms.post(f"{url}/grid/upload", axes | more)).headers["x-undo"]
    await forms.save(f"{url}/duplicate", {"name": "Ketan"})

    for name, stock in (("Beras", 5), ("Ketan", 0)):
        variants = (await forms.product(name)).variants
        found = [(variant.unit, variant.price.amount, variant.stock) for variant in variants]
        assert found == [(Unit("kg", 20), 800, stock)] * 3

    await forms.save(undo, {})
    assert (await forms.product("Beras")).variants[0].price.amount == 750


async def test_another_step_changes_nothing_else(forms):
    rice = await forms.add(RICE | {"axis-0": "Jenis", "values-0": "Putih, Merah"})

    form = TERMS | {"name": "Putih", "active": "true", "steps": "4", "for_all": "true"}
    await forms.save(dialog(rice), form)

    quarters = Unit("kg", 20, order_steps=4)
    expected = tuple(replace(variant, unit=quarters) for variant in rice.variants)
    assert (await forms.product("Beras")).variants == expected
    assert "In steps of 0.25 kg" in await forms.text(f"/console/products/{rice.id}")


async def test_pieces_become_kilos_with_their_open_order(forms, orders_api):
    order = await orders_api.confirmed(2)
    coffee = await forms.product(orders_api.product["name"])

    form = {"name": "Curah", "active": "true", "unit": "kg", "steps": "10"}
    question = await forms.agree(dialog(coffee), form)

    assert "will cost Rp65.000/kg, with 8 kg for sale" in question
    [old] = coffee.variants
    [new] = (await forms.product(coffee.name)).variants
    assert new == replace(old, name="Curah", unit=Unit("kg", 1, order_steps=10))
    assert (await orders_api.must("GET", f"/orders/{order['id']}"))["total"] == order["total"]


async def test_a_pack_keeps_its_content_in_another_step(forms):
    eggs = await forms.product("Telur")
    url = f"/console/products/{eggs.id}/packs"
    tray = {"unit": "peti", "base": "TELUR", "count": "2,5", "price": "68rb"}
    for field, text in (("count", "0"), ("unit", "KG"), ("base", "PCS")):
        assert list(field_errors(await forms.post(url, tray | {field: text}))) == [field]
    assert "2.5 kg cost Rp70.000" in await forms.question(url, tray | {"price": "27rb"})

    await forms.save(url, tray)
    await forms.save(dialog(eggs), {"active": "true", "steps": "4"})

    _, pack = (await forms.product("Telur")).variants
    assert (pack.name, pack.pack, pack.sellable) == ("Peti", Pack("TELUR", 50), 4)


async def test_a_variant_becomes_a_pack_with_its_stock(forms):
    noodles = await forms.product("Mie")
    bundle = {"variant": "Ikat", "unit": "ikat", "price": "14rb", "stock": "3"}
    await forms.save(f"/console/products/{noodles.id}/variants", bundle)
    noodles = await forms.product("Mie")

    form = {"name": "Ikat", "active": "true", "base": "PCS", "count": "5"}
    question = await forms.agree(dialog(noodles, 2), form)

    assert "3 ikat is added to Ecer as 15 pcs" in question
    assert [variant.sellable for variant in (await forms.product("Mie")).variants] == [2, 105, 21]


async def test_a_change_for_all_leaves_other_units_alone(forms):
    noodles = await forms.product("Mie")
    form = {"name": "Ecer", "active": "true", "cost": "2.500", "weight": "85", "for_all": "true"}

    await forms.save(dialog(noodles, 1), form)

    carton, piece = (await forms.product("Mie")).variants
    assert carton == noodles.variants[0]
    assert (piece.weight_grams, piece.unit) == (85, Unit("pcs"))


async def test_a_shop_that_has_stock_is_not_asked_whether_it_counts(forms):
    assert QUESTION not in await forms.text("/console/products/new")

    dish = await forms.add({"name": "Bakso", "price": "15rb", "counted": "false"})

    assert (dish.variants[0].stock_mode, dish.variants[0].in_stock) == ("not_counted", True)


async def test_a_fine_order_step_leaves_a_new_variant_in_twentieths(forms):
    [rice] = (await forms.add(RICE | {"steps": "1000"})).variants

    assert (rice.unit, rice.price.amount) == (Unit("kg", 20, 1000), 750)
