"""Grids, copies, deletion and bulk changes, in the console and through REST."""

import re

from shared.kernel.ids import new_id
from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.console import agree, field_errors, is_question, text_of
from tests.support.gateway.full_shop import a_full_shop
from tests.support.gateway.orders import orders_api as orders_api

NEW = "/console/products/new/upload"
SALE = "/console/products/sale"
DRESS = {
    "name": "Gamis", "price": "185rb", "stock": "5",
    "axis-0": "Warna", "values-0": "Hitam, Navy, navy,", "axis-1": "Ukuran", "values-1": "S, M",
}  # fmt: skip


def rupiah(amount):
    return {"amount": amount, "currency": "IDR"}


async def a_dress(http, api, owner, **fields):
    added = await http.post(NEW, data=DRESS | fields, headers=owner)
    assert added.status_code == 204, added.text
    return (await api.must("GET", "/products?search=gamis"))["data"][0]


async def column(api, product, field):
    variants = (await api.must("GET", f"/products/{product['id']}"))["variants"]
    return {each["name"]: each[field] for each in variants}


async def test_a_removed_value_keeps_the_variant_that_was_ordered(http, orders_api, owner):
    dress = await a_dress(http, orders_api, owner, **{"from-0": "12", "each-0": "150rb"})
    basket = await orders_api.must("POST", "/orders", {"customer_id": orders_api.customer})
    item = {"product_id": dress["id"], "variant_id": dress["variants"][0]["id"]}
    await orders_api.must("POST", f"/orders/{basket['id']}/items", item)
    url = f"/console/products/{dress['id']}/grid"
    axes = DRESS | {"price": "", "stock": ""}

    await agree(http, f"{url}/upload", axes | {"values-0": "Navy, Krem"}, owner)

    assert await column(orders_api, dress, "active") == {
        "Navy / S": True, "Navy / M": True, "Krem / S": True, "Krem / M": True, "Hitam / S": False,
    }  # fmt: skip
    steps = (await column(orders_api, dress, "quantity_prices"))["Krem / M"]
    assert steps == [{"min_quantity": 12, "price": rupiah(150_000)}]
    assert 'value="Navy, Krem"' in await text_of(http, url, owner)

    await http.post(f"{url}/upload", data=axes | {"values-0": "Hitam, Navy, Krem"}, headers=owner)

    assert (await column(orders_api, dress, "id"))["Hitam / S"] == item["variant_id"]
    assert list((await column(orders_api, dress, "active")).values()) == [True] * 6


async def test_an_older_tab_does_not_remove_a_newer_colour(http, orders_api, owner):
    dress = await a_dress(http, orders_api, owner)
    url = f"/console/products/{dress['id']}/grid"
    version = re.search(r'name="form_version" value="(.+?)"', await text_of(http, url, owner))[1]
    form = DRESS | {"stock": "", "form_version": version}
    await http.post(f"{url}/upload", data=form | {"values-0": "Hitam, Navy, Pink"}, headers=owner)

    older = await http.post(f"{url}/upload", data=form, headers=owner)

    assert older.json()["code"] == "changed_meanwhile"
    assert "Pink / M" in await column(orders_api, dress, "sku")


async def test_a_renamed_axis_puts_nothing_back_on_sale(http, orders_api, owner):
    dress = await a_dress(http, orders_api, owner)
    variant = f"/products/{dress['id']}/variants/{dress['variants'][0]['id']}"
    await orders_api.must("PATCH", variant, {"active": False})

    form = DRESS | {"axis-0": "Motif"}
    await http.post(f"/console/products/{dress['id']}/grid/upload", data=form, headers=owner)

    assert (await column(orders_api, dress, "attributes"))["Navy / S"]["Motif"] == "Navy"
    assert list((await column(orders_api, dress, "active")).values()) == [False, True, True, True]


async def test_a_tiny_cost_gets_a_question(http, orders_api, owner):
    coffee = orders_api.product["id"]
    variant = orders_api.product["variants"][0]["id"]
    receipt = {"receipt_id": str(new_id()), f"units-{variant}": "5", "cost": "25"}
    for url, form in (
        (NEW, DRESS),
        (f"/console/products/{coffee}/variants/{variant}", {"name": "250g", "active": "true"}),
        (f"/console/products/stock/{coffee}/receive", receipt),
    ):
        question, _ = await agree(http, url, {"cost": "20"} | form, owner)
        assert f"only Rp{form.get('cost', 20)}." in question


async def test_a_grid_takes_in_the_variants_that_exist(http, orders_api, owner):
    coffee = orders_api.product
    form = {"axis-0": "Berat", "values-0": "250g; 1,5 kg"}

    await http.post(f"/console/products/{coffee['id']}/grid/upload", data=form, headers=owner)

    assert await column(orders_api, coffee, "stock") == {"250g": 10, "1,5 kg": 0}
    assert (await column(orders_api, coffee, "sku"))["250g"] == "AR-250"


async def test_a_grid_that_is_too_large_or_has_no_price_is_refused(http, orders_api, owner):
    many = DRESS | {"values-0": ",".join(map(str, range(51)))}

    is_problem(await http.post(NEW, data=many, headers=owner), 422, "bad_product")
    refused = await http.post(NEW, data=DRESS | {"price": ""}, headers=owner)

    assert field_errors(refused) == {"price": "Hitam / S has no price yet."}


async def test_an_agreement_covers_only_the_price_that_was_asked_about(http, orders_api, owner):
    tea = {"name": "Teh", "price": "25", "made_to_order": "true", "lead_days": "2"}
    question = is_question(await http.post(NEW, data=tea, headers=owner))
    assert "only Rp25." in question

    free = await http.post(NEW, data=tea | {"price": "0", "agreed": question}, headers=owner)
    assert "free" in is_question(free)
    await agree(http, NEW, tea, owner)

    [saved] = (await orders_api.must("GET", "/products?search=teh"))["data"]
    assert (saved["lead_days"], saved["variants"][0]["track_stock"]) == (2, False)
    sold_out = await orders_api.ask("POST", f"/products/{saved['id']}/sold-out")
    is_problem(sold_out, 409, "stock_not_tracked")


async def test_an_undo_keeps_a_price_that_was_changed_again(http, orders_api, owner, agent):
    dress = await a_dress(http, orders_api, owner)
    coffee = orders_api.product
    form = {"product": [dress["id"], coffee["id"]], "mode": "subtract", "price": "5rb"}
    refused = await http.post("/console/products/bulk", data=form, headers=agent)
    is_problem(refused, 403, "scope_missing")

    question, saved = await agree(http, "/console/products/bulk", form, owner)
    assert "would change: 5." in question
    assert await column(orders_api, coffee, "price") == {"250g": rupiah(60_000)}
    later = {"variants": [{"sku": "AR-250", "price": rupiah(70_000)}]}
    await orders_api.must("POST", "/products/bulk-update", later)
    await http.post(saved.headers["x-undo"], headers=owner)

    assert await column(orders_api, coffee, "price") == {"250g": rupiah(70_000)}
    assert (await column(orders_api, dress, "price"))["Navy / M"] == rupiah(185_000)


async def test_a_bulk_update_with_an_unknown_sku_changes_nothing(orders_api):
    changes = [{"sku": "AR-250", "on_hand": 3}, {"sku": "AR-251", "on_hand": 3}]

    refused = await orders_api.ask("POST", "/products/bulk-update", {"variants": changes})

    is_problem(refused, 404, "variant_not_found")
    assert await column(orders_api, orders_api.product, "stock") == {"250g": 10}


async def test_terms_are_changed_for_all_variants(http, gateway_db, orders_api, owner):
    dress = await a_dress(http, orders_api, owner, weight="400")
    url = f"/console/products/{dress['id']}/variants/{dress['variants'][0]['id']}"
    form = {"name": "Hitam / S", "active": "true", "weight": "400", "cost": "90rb"}

    await http.post(url, data=form | {"for_all": "true"}, headers=owner)

    query = "SELECT cost, weight_grams FROM variants WHERE product_id = $1"
    assert [tuple(row) for row in await gateway_db.fetch(query, dress["id"])] == [(90_000, 400)] * 4
    assert re.search(r'name="cost"[^>]+value="90.000"', await text_of(http, url, owner))


async def test_a_copy_has_new_skus_and_no_stock_and_can_be_deleted(http, orders_api, owner):
    dress = await a_dress(http, orders_api, owner)

    copy = await orders_api.must("POST", f"/products/{dress['id']}/duplicate", {"name": "Gamis"})

    assert (copy["axes"], copy["active"]) == (dress["axes"], False)
    assert (copy["variants"][0]["sku"], copy["variants"][0]["stock"]) == ("GAMIS-2.HITAM-S", 0)
    for product in (dress, copy):
        assert await orders_api.must("DELETE", f"/products/{product['id']}") == {"deleted": True}
    assert (await orders_api.must("GET", "/products?search=gamis"))["data"] == []
    is_problem(await orders_api.ask("DELETE", f"/products/{new_id()}"), 404, "product_not_found")


async def test_a_deletion_takes_stock_requests_along_and_is_in_the_audit_log(http, gateway_db):
    shop, _ = await a_full_shop(gateway_db)
    url = f"/v1/crm/tenants/{shop.id}/products"
    key = await a_key(gateway_db, shop)
    body = {"name": "Tunik", "variants": [{"sku": "T", "price": rupiah(90_000)}]}
    tunic = (await http.post(url, json=body, headers=key)).json()
    await gateway_db.execute(
        "UPDATE follow_ups SET kind = 'back_in_stock', state = 'waiting', product_id = $2,"
        " variant_id = $3 WHERE tenant_id = $1",
        *(shop.id, tunic["id"], tunic["variants"][0]["id"]),
    )

    assert (await http.delete(f"{url}/{tunic['id']}", headers=key)).json() == {"deleted": True}

    assert not await gateway_db.fetch("SELECT FROM follow_ups WHERE tenant_id = $1", shop.id)
    logged = "SELECT subject FROM audit_log WHERE tenant_id = $1 AND action = 'product.deleted'"
    assert [row["subject"] for row in await gateway_db.fetch(logged, shop.id)] == ["Tunik"]


async def test_a_product_in_a_basket_or_a_voucher_is_archived(http, orders_api, owner):
    dress = await a_dress(http, orders_api, owner)
    await orders_api.basket()
    voucher = {"code": "GAMIS", "percent_off": 10, "product_ids": [dress["id"]]}
    await orders_api.must("POST", "/vouchers", voucher)

    for product in (dress, orders_api.product):
        path = f"/products/{product['id']}"
        assert await orders_api.must("DELETE", path) == {"deleted": False}
        assert not (await orders_api.must("GET", path))["active"]


async def test_ticked_products_go_on_sale_until_it_is_ended(http, orders_api, owner, agent):
    dress = await a_dress(http, orders_api, owner)
    coffee = orders_api.product
    url = SALE
    form = {
        "product": [dress["id"], coffee["id"]],
        "mode": "subtract_percent",
        "price": "20",
        "last_day": "2099-12-31",
    }
    is_problem(await http.post(url, data=form, headers=agent), 403, "scope_missing")
    too_high = await http.post(url, data=form | {"mode": "set", "price": "100rb"}, headers=owner)
    assert "AR-250 must be below" in too_high.text
    assert (await column(orders_api, dress, "sale"))["Navy / M"] is None

    assert (await http.post(url, data=form, headers=owner)).is_success
    assert await column(orders_api, coffee, "current_price") == {"250g": rupiah(52_000)}
    for page in (url, f"{url}?product={dress['id']}", "/console/products"):
        assert "148.000 until 31 Dec 2099" in (await http.get(page, headers=owner)).text.replace(
            ",", "."
        )

    ended = await http.post(f"{url}/end", data={"product": dress["id"]}, headers=owner)
    assert ended.is_success
    assert (await column(orders_api, dress, "current_price"))["Navy / M"] == rupiah(185_000)
    assert await column(orders_api, coffee, "current_price") == {"250g": rupiah(52_000)}
