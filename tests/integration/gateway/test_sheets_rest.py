"""Lists over HTTP: a file in, a report back; everything out again."""

from unittest.mock import ANY

import httpx2

from tests.support.commerce.import_files import a_workbook
from tests.support.gateway.app import Shop, a_key, is_problem
from tests.support.servers.postgres import TestDatabase

MENU = "SKU;Nama;Harga;Stok\n001;Teh Tarik;Rp 12.000;5\n002;Kopi;gratis;1\n"


async def test_a_catalogue_is_taken_in_and_given_out(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    key = await a_key(gateway_db, shop, "products:write")
    products = f"/v1/crm/tenants/{shop.slug}/products"

    looked = await http.post(
        f"{products}/import?dry_run=true", content=MENU.encode("cp1252"), headers=key
    )
    assert looked.status_code == 200, looked.text
    assert (looked.json()["applied"], looked.json()["created"]) == (False, 1)

    taken = await http.post(f"{products}/import", content=MENU, headers=key)
    assert taken.json() == {
        "applied": True,
        "rows": 2,
        "created": 1,
        "updated": 0,
        "unchanged": 0,
        "failed": 1,
        "faults": [
            {"row": 3, "column": "harga", "code": "bad_cell", "detail": "'gratis' is not a number"}
        ],
        "warnings": [],
        "repairs": [
            {
                "code": "missing_price",
                "detail": "a row has no usable price: a new variant is imported off sale,"
                " and a known one keeps its price",
                "rows": [3],
                "count": 1,
                "accepted": False,
                "column": "",
                "before": "gratis",
                "after": "",
            }
        ],
        "layout": "generic",
        "sheet": None,
        "header_row": 1,
        "columns_read": [
            {"column": "SKU", "field": "sku"},
            {"column": "Nama", "field": "name"},
            {"column": "Harga", "field": "price"},
            {"column": "Stok", "field": "on_hand"},
        ],
        "columns_not_read": [],
        "sheets_read": [],
        "sheets_not_read": [],
        "update": {"counts": {"new": 1}, "questions": [ANY]},
        "suggestions": [],
        "readiness": {"products": 1, "orderable": 1, "obstacles": {}},
    }

    given = await http.get(f"{products}/export", headers=key)
    assert given.headers["content-type"] == "text/csv; charset=utf-8"
    assert given.headers["content-disposition"] == 'attachment; filename="products.csv"'
    assert given.text.splitlines()[1].startswith("001,Teh Tarik,,,,12000,5,yes,,,,yes,,,,,20")

    workbook = await http.get(f"{products}/export?format=xlsx", headers=key)
    again = await http.post(f"{products}/import", content=workbook.content, headers=key)
    assert (again.json()["unchanged"], again.json()["rows"]) == (1, 1)

    repaired = (await http.post(f"{products}/import?repair=true", content=MENU, headers=key)).json()
    assert (repaired["created"], repaired["failed"]) == (1, 0)
    assert [(each["code"], each["rows"]) for each in repaired["warnings"]] == [
        ("missing_price", [3])
    ]


async def test_only_who_may_change_products_gets_costs_and_can_undo(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    writer = await a_key(gateway_db, shop, "products:write")
    reader = await a_key(gateway_db, shop, "products:read")
    products = f"/v1/crm/tenants/{shop.slug}/products"
    await http.post(f"{products}/import", content="nama,modal,jual\nTeh,3100,5000", headers=writer)

    assert "3100" in (await http.get(f"{products}/export", headers=writer)).text
    assert "cost" not in (await http.get(f"{products}/export", headers=reader)).text
    is_problem(await http.post(f"{products}/import/undo", headers=reader), 403, "scope_missing")
    assert (await http.post(f"{products}/import/undo", headers=writer)).json()["deleted"] == 1
    is_problem(await http.post(f"{products}/import/undo", headers=writer), 409, "nothing_to_undo")


async def test_a_dry_run_names_what_is_not_read_and_the_caller_can_map_it(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    key = await a_key(gateway_db, shop, "products:write")
    products = f"/v1/crm/tenants/{shop.slug}/products"
    book = a_workbook(
        Minuman=[["sku", "nama", "harga"], ["ES", "Es Teh", 5000]],
        Makanan=[["sku", "nama", "harga", "Di rak"], ["MI", "Mi Goreng", 17000, "24.000"]],
    )

    async def post(**params):
        return await http.post(f"{products}/import", params=params, content=book, headers=key)

    tried = (await post(sheet="makanan", dry_run=True)).json()
    assert [each["name"] for each in tried["columns_not_read"]] == ["Di rak"]
    assert [each["name"] for each in tried["sheets_not_read"]] == ["Minuman"]
    assert [(each["code"], each["rows"]) for each in tried["warnings"]] == [("not_counted", [2])]

    mapped = {"sheet": "Makanan", "column": ["Di rak=on_hand"]}
    assert (await post(**mapped)).json()["faults"][0]["code"] == "ambiguous_number"
    assert (await post(**mapped, number_format="decimal_point")).json()["created"] == 1
    exported = await http.get(f"{products}/export", headers=key)
    [row] = exported.text.splitlines()[1:]
    assert row.startswith("MI,Mi Goreng,,,,17000,24,yes,,,,yes,,,,,20")

    is_problem(await post(column="Di rak"), 422, "bad_import_option")
    is_problem(await post(sheet="Camilan"), 422, "bad_import_option")


async def test_empty_file_or_missing_column_gets_422(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    key = await a_key(gateway_db, shop, "products:write")
    path = f"/v1/crm/tenants/{shop.slug}/products/import"
    is_problem(await http.post(path, headers=key), 422, "unreadable_file")
    is_problem(await http.post(path, content="nama\nKopi\n", headers=key), 422, "missing_column")


async def test_a_program_updates_the_shop_and_answers_its_questions(http, shop, gateway_db):
    key = await a_key(gateway_db, shop, "products:write")

    async def send(text, **more):
        path = f"/v1/crm/tenants/{shop.slug}/products/import"
        return await http.post(path, params=more, content=text, headers=key)

    await send("Melon 16.000/kg")
    asked = (await send("Melon 17.000/kg ❌", dry_run=True)).json()["update"]
    answered = (await send("Melon 17.000/kg ❌", answer="note:❌=sold_out")).json()

    question = {
        "key": "note:❌",
        "detail": "What does '❌' mean?",
        "choices": ["on_sale", "sold_out", "off_sale"],
        "answer": "open",
        "waits": True,
        "rows": [1],
        "text": "❌",
        "twin": "",
    }
    assert asked == {"counts": {"waiting": 1}, "questions": [question]}
    assert answered["update"]["counts"] == {"sold_out": 1}
    assert answered["readiness"] == {"products": 1, "orderable": 0, "obstacles": {"sold_out": 1}}
    for answer in ("habis", "note:❌=same", "price:MELON=17.000", "repair:all=yes", "stok=yes"):
        is_problem(await send("Melon 17.000/kg", answer=answer), 422, "bad_import_option")


async def test_a_declined_repair_is_not_made_and_no_longer_waits(http, shop, gateway_db):
    response = await http.post(
        f"/v1/crm/tenants/{shop.slug}/products/import",
        params={"repair": True, "answer": "repair:large_discount=no"},
        content="Nama,Harga,Harga Promo,Stok\nTopi,50000,10000,-2",
        headers=await a_key(gateway_db, shop, "products:write"),
    )

    questions = response.json()["update"]["questions"]
    assert [(each["key"], each["answer"], each["waits"]) for each in questions] == [
        ("repair:large_discount", "no", False),
        ("repair:negative_stock", "yes", False),
        ("counts_stock", "open", False),
    ]
