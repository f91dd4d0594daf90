"""A till's export is repaired and imported, in Chromium on a phone's screen."""

import pytest
from playwright.async_api import expect

from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.served import served

pytestmark = pytest.mark.browser

TILL = """\
Kode,Nama,Satuan,Harga,Harga Promo,Stok
MG,Mi Goreng,DUS,118000,,6
MG,Mi Goreng,PCS,3500,,240
BK 014,Buku Tulis,PCS,4500,4000,80
SB-02,Sabun,PCS,3862.5,,50
TD,Termometer,PCS,0,,-4
"""


async def test_an_owner_accepts_repairs_and_imports_every_row(gateway_db, shop, owner, tmp_path):
    async with open_browser() as browser, served(gateway_db, media_dir=tmp_path) as url:
        context = await browser.new_context(viewport=PHONE, locale="en")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()

        def button(name):
            return page.get_by_role("button", name=name)

        await page.goto(f"{url}/console/products/import")
        file = {"name": "kasir.csv", "mimeType": "text/csv", "buffer": TILL.encode()}
        await page.locator("input[type=file]").set_input_files(file)
        await button("Check the file").click()
        await expect(button("Import 2 rows")).to_be_visible()
        for remedy in ("Round 1 price", "Repair 1 code"):
            await expect(button(remedy)).to_be_in_viewport()
        assert await page_problems(page) == []

        await button("Round 1 price").click()
        await expect(button("Import 3 rows")).to_be_visible()
        await button("Repair all").click()
        await expect(button("Import 5 rows")).to_be_visible()
        await page.locator("#import-columns summary").click()
        await expect(page.get_by_label("Harga Promo")).to_have_value("sale_price")
        await button("Check again").click()
        await button("Import 5 rows").click()
        await expect(page.get_by_text("The import has finished.")).to_be_visible()

        rows = await gateway_db.fetch(
            "SELECT * FROM variants WHERE tenant_id = $1 ORDER BY price", shop.id
        )
        assert [(v["sku"], v["price"], v["sale_price"], v["active"]) for v in rows] == [
            ("TD", 0, None, False),
            ("MG.PCS", 3500, None, True),
            ("SB-02", 3863, None, True),
            ("BK-014", 4500, 4000, True),
            ("MG.DUS", 118_000, None, True),
        ]
        await page.goto(f"{url}/console/products/{rows[0]['product_id']}")
        await expect(page.get_by_text("off sale because its price is 0")).to_be_in_viewport()
