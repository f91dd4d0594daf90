"""Products, customers, imports, reports and the home page, as staff use them."""

import asyncio
import re

import pytest
import pytest_asyncio

from tests.support.gateway.app import JPEG, a_shop, is_problem, running, settings_for
from tests.support.gateway.console import (
    INDONESIAN,
    console_member,
    field_errors,
    finished,
    text_of,
    upload,
)
from tests.support.gateway.reports import at
from tests.support.gateway.reports import books as books

TEA = {"name": "Teh <b>Manis</b>", "price": "5.000", "stock": "1.200"}
NEW = "/console/products/new/upload"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def http(gateway_db, tmp_path_factory):
    async with running(settings_for(gateway_db, media_dir=tmp_path_factory.mktemp("m"))) as client:
        yield client


async def variants(db, shop):
    return await db.fetch("SELECT * FROM variants WHERE tenant_id = $1 ORDER BY price", shop.id)


@pytest.mark.quick
async def test_a_product_is_added_whole_or_not_at_all(http, gateway_db, shop, owner):
    two = TEA | {"axis-0": "Ukuran", "values-0": "Kecil, Besar"}
    grid = await text_of(http, "/console/products/grid?axis-0=Ukuran&values-0=Besar", owner)
    [large] = re.findall(r'name="price-(\w+)"', grid)
    two |= {f"price-{large}": "8rb", f"stock-{large}": "0"}

    async def add(fields, photo=JPEG):
        return await http.post(NEW, data=fields, files={"photos": ("a.jpg", photo)}, headers=owner)

    assert field_errors(await add(two | {f"price-{large}": "x"})).keys() == {f"price-{large}"}
    assert field_errors(await add(two | {"stock": "1,5"})).keys() == {"stock"}
    assert field_errors(await add(two, b"<svg>")).keys() == {"photos"}
    assert await variants(gateway_db, shop) == []

    assert (await add(two)).status_code == 204
    assert "sku" in field_errors(await add(two))
    made = await variants(gateway_db, shop)
    assert [(v["price"], v["on_hand"]) for v in made] == [(5000, 1200), (8000, 0)]
    for path in ("?q=manis", "?show=sold-out", f"/{made[0]['product_id']}"):
        page = (await http.get(f"/console/products{path}", headers=owner)).text
        assert "Teh &lt;b&gt;Manis" in page
        assert f"/media/{shop.id}/" in page


async def test_an_agent_sets_stock_but_no_price(http, gateway_db, shop, owner, agent):
    await http.post(NEW, data=TEA, headers=owner)
    [tea] = await variants(gateway_db, shop)
    await gateway_db.execute("UPDATE variants SET reserved = 3 WHERE id = $1", tea["id"])
    product = f"/console/products/{tea['product_id']}"
    address = f"{product}/variants/{tea['id']}"

    await http.post(f"{address}/stock", data={"stock": "10"}, headers=agent)
    for path in (f"{address}/price", f"{product}/archive", NEW):
        refused = await http.post(path, data=TEA | {"price": "1"}, headers=agent)
        is_problem(refused, 403, "scope_missing")
    for path in ("products/export", "customers/export", "products/import", "reports"):
        assert (await http.get(f"/console/{path}", headers=agent)).status_code == 403

    [tea] = await variants(gateway_db, shop)
    assert (tea["price"], tea["on_hand"]) == (5000, 13)
    assert 'name="price"' not in (await http.get(product, headers=agent)).text


async def test_the_list_pages_by_name(http, gateway_db, shop, owner):
    names = [f"Menu {number // 2:02}" for number in reversed(range(28))]
    for number, name in enumerate(names):
        await http.post(NEW, data=TEA | {"name": name, "sku": f"M{number}"}, headers=owner)

    first = (await http.get("/console/products", headers=owner)).text
    second = (await http.get(re.search(r'"([^"]+cursor=[^"]+)"', first)[1], headers=owner)).text

    assert re.findall(r"<strong>(Menu \d+)", first + second) == sorted(names)


@pytest.mark.quick
async def test_an_import_is_mapped_previewed_and_applied_once(http, gateway_db, shop, owner):
    owner |= INDONESIAN
    address = await upload(http, "products", "Nama,Cuan\nTeh,5.000\nKopi,mahal\n", owner)
    coded = await upload(http, "products", "Kode,Nama,Cuan\nT,Teh,5.000\nK,Kopi,mahal\n", owner)
    for each in (address, coded):
        page = await finished(http, each, owner)
        assert "Pilih kolom yang berisi nama dan harga" in page
        assert (page.count("5.000 · mahal"), page.count('name="column-1"')) == (1, 1)

    await http.post(f"{address}/preview", data={"column-1": "price"}, headers=owner)
    preview = await finished(http, address, owner)
    assert all(text in preview for text in ("Impor 1 baris", "Rp5.000", "bukan angka"))
    assert await variants(gateway_db, shop) == []
    _, stranger = await console_member(gateway_db, await a_shop(gateway_db))
    assert (await http.post(f"{address}/apply", headers=stranger)).status_code == 404

    await asyncio.gather(*(http.post(f"{address}/apply", headers=owner) for _ in range(2)))

    assert "Impor selesai" in await finished(http, address, owner)
    assert [variant["price"] for variant in await variants(gateway_db, shop)] == [5000]
    [run] = await gateway_db.fetch("SELECT * FROM import_runs WHERE id = $1", address[-36:])
    assert (run["attempt"], run["file"]) == (3, None)
    assert "3,cuan," in (await http.get(f"{address}/errors", headers=owner)).text

    assert f"{address}/undo" in (await http.get("/console/products/import", headers=owner)).text
    assert "Impor dibatalkan" in (await http.post(f"{address}/undo", headers=owner)).text
    assert await variants(gateway_db, shop) == []


async def test_a_preview_says_what_can_be_ordered_and_asks_once_about_stock(http, owner):
    file = "Rak,Uraian,Tarif,Stok\n1,Soto,9000,0\n2,Teh,4000,\n"
    address = await upload(http, "products", file, owner)
    page = await finished(http, address, owner)
    for text in ("Tarif → Price", "not used: Rak", "1 of 2 products", "Sold out: 1"):
        assert text in page
    assert "Do you count stock?" in page

    await http.post(f"{address}/stock", data={"counts_stock": "false"}, headers=owner)
    assert "2 of 2 products" in await finished(http, address, owner)
    await http.post(f"{address}/apply", headers=owner)
    assert "2 of 2 products" in await finished(http, address, owner)

    later = await upload(http, "products", "Nama,Harga,Stok\nMi,8000,0\n", owner)
    page = await finished(http, later, owner)
    assert "1 of 1 product" in page
    assert "Do you count stock?" not in page


async def test_an_imported_customer_is_found_blocked_and_erased(http, gateway_db, shop, owner):
    example = (await http.get("/console/customers/import/example", headers=owner)).text
    address = await upload(http, "customers", example, owner)
    await finished(http, address, owner)
    await http.post(f"{address}/apply", headers=owner)
    await finished(http, address, owner)

    found = (await http.get("/console/customers?q=0812-0000", headers=owner)).text
    [profile] = re.findall(r'class="row-link" href="([^"]+)"', found)
    again = await http.post("/console/customers/new", data={"phone": "081200000000"}, headers=owner)
    assert "phone" in field_errors(again)
    edited = await http.post(f"{profile}/edit", data={"name": "Sari"}, headers=owner)
    assert edited.status_code == 204, edited.text
    await http.post(f"{profile}/block", headers=owner)
    page = (await http.get(profile, headers=owner)).text
    assert "Sari" in page
    assert "This customer is blocked" in page

    assert "confirmed" in field_errors(await http.post(f"{profile}/erase", headers=owner))
    await http.post(f"{profile}/erase", data={"confirmed": "true"}, headers=owner)
    for table in ("customers", "import_runs"):
        assert not await gateway_db.fetch(f"SELECT FROM {table} WHERE tenant_id = $1", shop.id)


@pytest.mark.quick
async def test_reports_and_the_profile_show_a_sale(http, books, owner):
    chat = await books.chat()
    await books.says(chat, at("03-05 10:00"), body="<i>Ada teh?</i>")
    await books.answers(chat, at("03-05 10:01"))
    await books.hands_over(chat, at("03-05 10:03"), "failed_turns")
    order = await books.order(chat, await books.product("Teh"), 15, at("03-05 10:02"))
    await books.refund(order, 5000, at("03-06 10:00"))
    march = "?from=2026-03-01&to=2026-03-31"

    page = (await http.get(f"/console/reports{march}", headers=owner)).text
    assert "<span>Money out</span><strong>Rp5.000</strong>" in page
    more = (await http.get(f"/console/reports/more{march}", headers=owner)).text
    assert "The AI found no good answer" in more
    for address in set(re.findall(r'href="(/console/reports/(?!lost)[\w-]+\.csv[^"]+)"', more)):
        exported = await http.get(address.replace("&amp;", "&"), headers=owner)
        assert len(exported.text.splitlines()) > 1, address
    wrong = await http.get("/console/reports?from=2026-03-09&to=2026-03-01", headers=owner)
    assert 'class="notice bad"' in wrong.text
    profile = (await http.get(f"/console/customers/{chat.customer_id}", headers=owner)).text
    assert "&lt;i&gt;Ada teh?" in profile
    assert profile.count(f'href="/console/orders/{order}"') == 3


async def test_home_lists_what_waits_and_hides_figures_from_agents(http, books, owner, agent):
    assert "All caught up" in (await http.get("/console/home", headers=owner)).text
    chat = await books.chat()
    await books.says(chat, at("03-05 10:00"))
    await books.db.execute("UPDATE conversations SET trouble = 'x' WHERE id = $1", chat.id)
    await books.order(chat, await books.product("Teh"), 1, at("03-05 10:02"))

    for_owner, for_agent = [
        (await http.get("/console/home", headers=member)).text for member in (owner, agent)
    ]

    for page in (for_owner, for_agent):
        assert re.findall(r'id="task-(\w+)"', page) == ["ai", "print"]
        assert "The AI could not answer" in page
    for owners_only in ("Money received", 'href="/console/setup"'):
        assert owners_only in for_owner
        assert owners_only not in for_agent
