"""The quantity that can be sold: in Python and SQL, for packs, and for goods sold out today."""

from datetime import timedelta

from commerce_agent.domain.services.payments.deposits import start_of_day
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.catalogue.sellable import sellable_sql
from shared.kernel.clock import utc_now
from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.grocery import grocery as grocery
from tests.support.gateway.orders import orders_api as orders_api

CHANGES_OF_THE_BASE = [
    # the change, then the pieces and the cartons that can be sold
    ({"on_hand": 80}, 80, 2),
    ({"on_hand": 39}, 39, 0),
    ({"on_hand": 0}, 0, 0),
    ({"on_hand": 79, "active": False}, 79, 1),
    ({"stock_mode": "not_counted"}, None, None),
    ({"sold_out_today": True}, 0, 0),
    ({"stock_mode": "made_to_order"}, 0, 0),
    ({"track_stock": True}, 79, 1),
    ({"track_stock": False}, None, None),
]


async def test_python_and_sql_agree(grocery, gateway_db):
    queries = SqlProductQueries(grocery.database)
    in_sql = f"SELECT {sellable_sql('v')} FROM variants v WHERE id = $1"

    for change, pieces, cartons in CHANGES_OF_THE_BASE:
        changed = await grocery.change("PCS", **change)

        product = await queries.get(grocery.id, grocery.product_ids["PCS"])
        for row, expected in zip(product.variants, (cartons, pieces), strict=True):
            entity = await grocery.variant(row.sku)
            stored = await gateway_db.fetchval(in_sql, row.id)
            assert (entity.sellable, row.sellable, stored) == (expected,) * 3, change

        found = await grocery.api.must("GET", "/products/search?query=mie")
        assert found["products"][0]["variants"][0] == changed["variants"][0], change
        sold_out = await queries.list(grocery.id, sold_out=True)
        assert len(sold_out.data) == (cartons == 0), change


async def test_sold_out_today_ends_at_the_shops_midnight(grocery, gateway_db, shop):
    clerk = await a_key(gateway_db, shop, "products:read", "stock:write")
    now = utc_now()
    midnight = start_of_day(now, "Asia/Jakarta", days_later=1)
    await gateway_db.freeze(now)

    marked = await grocery.api.ask("PATCH", grocery.path("SOTO"), {"sold_out_today": True}, clerk)
    assert marked.json()["variants"][0]["in_stock"] is False

    await gateway_db.freeze(midnight - timedelta(seconds=1))
    assert (await grocery.variant("SOTO")).sellable == 0
    await gateway_db.freeze(midnight)
    assert (await grocery.variant("SOTO")).sellable is None


async def test_rest_refuses_what_contradicts_the_stock_mode(grocery):
    def patch(sku, **body):
        return grocery.api.ask("PATCH", grocery.path(sku), body)

    is_problem(await patch("PCS", sold_out_today=True), 422, "bad_product")
    assert "is not counted" in (await patch("SOTO", on_hand=3)).text
    assert "contradicts" in (await patch("PCS", stock_mode="counted", track_stock=False)).text


async def test_track_stock_alone_still_means_made_to_order(orders_api):
    price = {"amount": 9_000, "currency": "IDR"}
    variants = [
        {"sku": "A", "price": price, "track_stock": False},
        {"sku": "B", "price": price, "stock_mode": "not_counted"},
    ]

    product = await orders_api.must("POST", "/products", {"name": "Kue", "variants": variants})

    modes = [(variant["track_stock"], variant["stock_mode"]) for variant in product["variants"]]
    assert modes == [(False, "made_to_order"), (False, "not_counted")]
