"""The one search for pages, orders, customers and products."""

import html
import re

import pytest

from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.staff import ROLE_SCOPES
from shared.kernel.ids import new_id
from tests.support.gateway.app import a_shop
from tests.support.gateway.console import HOSTILE, INDONESIAN, console_member, text_of
from tests.support.gateway.orders import orders_api as orders_api


async def search(http, text, headers):
    """Return the addresses of the hits, and those of the full lists."""
    response = await http.get("/console/search", params={"q": text}, headers=headers)
    assert response.status_code == 200, response.text
    assert HOSTILE not in response.text
    found = response.text.partition('id="hits"')[2]
    lists = re.findall(r'class="button[^"]*" href="(.*?)"', found)
    return re.findall(r'row-link" href="(.*?)"', found), [html.unescape(url) for url in lists]


async def test_a_setting_is_found_by_the_owners_word_in_both_languages(http, owner):
    cases = [
        ("ongkir", "settings/shipping"),
        ("qris", "settings/payment-methods"),
        ("rekening", "settings/payment-methods"),
        ("Jam  Buka", "settings/shop#hours"),
        ("password", "account"),
        ("reseller", "price-lists"),
        ("voucher", "vouchers"),
        ("diskon", "vouchers"),
        ("ongkos kirim", "settings/shipping"),
        ("resi", "packing"),
        ("kirim promo", "broadcasts"),
        ("harga stok", "products"),
        ("utang", "payments"),
        ("tutup kas", "payments"),
        ("keluarga", "customers"),
    ]
    for text, page in cases:
        for language in ({}, INDONESIAN):
            assert (await search(http, text, owner | language))[0][0] == f"/console/{page}", text


async def test_the_guide_is_found_by_its_titles(http, agent):
    assert "/console/guide/retur" in (await search(http, "retur", agent))[0]


@pytest.mark.quick
async def test_orders_customers_and_products_are_found_in_the_own_shop_only(
    http, orders_api, gateway_db, owner
):
    placed = await orders_api.confirmed()
    await orders_api.must("PATCH", f"/customers/{orders_api.customer}", {"phone": "081234250789"})
    order = f"/console/orders/{placed['id']}"
    customer = f"/console/customers/{orders_api.customer}"
    product = f"/console/products/{orders_api.product['id']}"
    _, stranger = await console_member(gateway_db, await a_shop(gateway_db))
    for text, expected in {
        f"#{placed['number'].lower()}": [order],
        "sari": [order, customer],
        "0812-3425-0789": [order, customer],
        "\u202a+62 812\u20113425\u20110789\u202c": [order, customer],
        "arabika kopi": [product],
        "ar-250": [product],  # although the phone number has 250 in it
    }.items():
        hits, lists = await search(http, text, owner)
        assert hits == expected, text
        for hit, url in zip(hits, lists, strict=True):
            assert hit in await text_of(http, url, owner)
        assert await search(http, text, stranger) == ([], [])


async def test_a_member_finds_only_what_they_may_open(
    http, orders_api, gateway_db, shop, agent, monkeypatch
):
    await orders_api.confirmed()
    assert await search(http, "webhook", agent) == ([], [])
    assert len((await search(http, "sari", agent))[0]) == 2
    monkeypatch.setitem(ROLE_SCOPES, "admin", frozenset({Scope.TENANT_READ}))
    _, limited = await console_member(gateway_db, shop, "admin")
    for text in ("sari", "arabika"):
        assert await search(http, text, limited) == ([], [])


async def test_any_text_is_only_text(http, orders_api, gateway_db, shop, owner):
    await orders_api.confirmed()
    for text in ("", " ", "%", "_", "\\", "#", "🧕", "x" * 5000, "9" * 5000, "? " * 2500):
        assert await search(http, text, owner) == ([], []), text[:9]
    refused = await http.get("/console/search?q=%00", headers=owner)
    assert (refused.status_code, "must not contain NUL" in refused.text) == (400, True)
    for _ in range(7):
        await gateway_db.execute(
            "INSERT INTO customers (tenant_id, id, name) VALUES ($1, $2, $3)",
            *(shop.id, new_id(), f"{HOSTILE} 100% & 🧕"),
        )
    hits, [everybody] = await search(http, f"{HOSTILE} 100% & 🧕", owner)
    assert len(hits) == 5
    assert (await text_of(http, everybody, owner)).count('id="customer-') == 7


async def test_an_order_is_found_by_its_tracking_number(http, orders_api, gateway_db, owner):
    placed = await orders_api.confirmed()
    await gateway_db.execute(
        "UPDATE orders SET tracking = 'JNE123456789' WHERE id = $1", placed["id"]
    )
    for text in ("jne123456789", "123456789"):
        assert (await search(http, text, owner))[0] == [f"/console/orders/{placed['id']}"]
    assert await search(http, "JNE123456780", owner) == ([], [])
