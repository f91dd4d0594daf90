"""The console's downloads are in the reader's language, and the lists among them import again."""

import csv
import io
from dataclasses import fields

import pytest

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.imports.fields import CUSTOMER_FIELDS, PRODUCT_FIELDS
from commerce_agent.application.services.orders import export
from commerce_agent.application.services.reports import cash_book
from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.interface.console.downloads import TranslatedFiles
from gateway.interface.controllers.crm.reports.report_controller import REPORTS
from gateway.interface.i18n.translations import catalogue, use_language
from tests.support.gateway.app import a_key, a_shop
from tests.support.gateway.console import INDONESIAN, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.vouchers import place, rupiah

LISTS = {
    "products": "SKU,Nama,Warna,Ukuran,Kategori,Deskripsi,Harga,Modal,Stok,Dijual,Berat,"
    "Lama pembuatan,Minimal order\n"
    "001,Gamis,Navy,M,Baju,Katun,185000,90000,5,ya,250,,\n"
    "002,Gamis,Navy,L,Baju,Katun,195000,,0,tidak,,,\n"
    "003,Kotak,,,,,15000,,PO,ya,,3,10\n",
    "customers": "phone,name,address,language,note,opted_out\n"
    "081200001234,Bu Tini,Jl. Melati 5,en,Langganan,yes\n",
}


def rows_of(text):
    return list(csv.DictReader(io.StringIO(text.removeprefix("\ufeff"))))


def test_every_column_and_report_has_an_indonesian_name():
    names = catalogue(Language.INDONESIAN)
    sheets = [export.COLUMNS, cash_book.COLUMNS]
    sheets += [[field.name for field in each] for each in (PRODUCT_FIELDS, CUSTOMER_FIELDS)]
    sheets += [[column.name for column in fields(each.row)] for each in REPORTS.values()]
    not_downloaded = {"other_charges", "asked_for", "latest", "by_unit"}
    not_downloaded |= {"exact_units", "exact_units_sold"}

    assert set().union(*sheets) - names["column"].keys() == not_downloaded
    assert REPORTS.keys() - names["report"].keys() == set()


@pytest.mark.parametrize(
    ("kind", "form", "language", "title"),
    [
        ("products", "csv", INDONESIAN, "Harga modal"),
        ("products", "xlsx", INDONESIAN, "Susunan varian"),
        ("products", "csv", {}, "On hand"),
        ("customers", "csv", INDONESIAN, "Total belanja"),
        ("customers", "xlsx", {}, "Opted out"),
    ],
)
async def test_a_downloaded_list_imports_into_another_shop_without_loss(
    http, gateway_db, shop, owner, kind, form, language, title
):
    async def imported(into, content):
        url = f"/v1/crm/tenants/{into.slug}/{kind}"
        key = await a_key(gateway_db, into)
        report = (await http.post(f"{url}/import", content=content, headers=key)).json()
        assert report["faults"] == []
        rows = rows_of(await text_of(http, f"{url}/export", key))
        return sorted(list((row | {"exported_at": ""}).values()) for row in rows)

    original = await imported(shop, LISTS[kind])
    url = f"/console/{kind}/export?format="
    reader = owner | language

    assert title in rows_of(await text_of(http, url + "csv", reader))[0]
    file = await http.get(url + form, headers=reader)
    assert await imported(await a_shop(gateway_db), file.content) == original


async def test_orders_and_money_read_in_indonesian_and_a_discount_counts_once(
    http, owner, orders_api
):
    order = await orders_api.basket()
    url = f"/orders/{order['id']}"
    await orders_api.must("PUT", f"{url}/discount", {"amount_off": rupiah(5_000), "reason": "x"})
    order = await place(orders_api, order)
    paid = {"method": "bank_transfer", "amount": order["total"]}
    await orders_api.must("POST", f"{url}/record-payment", paid)

    async def download(path):
        return rows_of(await text_of(http, f"/console/{path}", owner | INDONESIAN))

    for path in ("orders/export", "payments/cash-book/orders"):
        [row] = await download(path)
        assert (row["Status"], row["Metode pembayaran"]) == ("Lunas", "Transfer bank")
        assert [name for name, cell in row.items() if cell.lstrip("-") == "5000"] == ["Diskon"]
        added = sum(int(row[name]) for name in ("Subtotal", "Ongkir", "Biaya layanan"))
        assert added - 5000 == int(row["Total"])
    [entry] = await download("payments/cash-book")
    assert (entry["Jenis"], entry["Metode pembayaran"]) == ("Dana masuk", "Transfer bank")
    [method] = await download("reports/payment-methods.csv")
    assert (method["Metode pembayaran"], method["Pesanan lunas"]) == ("Transfer bank", "1")


@pytest.mark.parametrize(
    ("sheet", "row", "expected"),
    [
        ("", {"status": "shipped", "delivery": "pick_up"}, ["Siap diambil", "Ambil di toko"]),
        ("", {"status": "reversed", "delivery": None}, ["Pembayaran dibatalkan", ""]),
        ("return-reasons", {"reason": "too_small", "units": 1}, ["Kekecilan", "1"]),
        ("hand-overs", {"reason": "minta <b> & lain"}, ["Minta <b> & lain"]),
        ("", {"name": "shipping", "vip": False}, ["shipping", "Tidak"]),
    ],
)
async def test_only_coded_cells_are_translated(sheet, row, expected):
    async def pages():
        yield [list(row.values())]

    with use_language(Language.INDONESIAN):
        written = TranslatedFiles(sheet).write(SheetFormat.CSV, list(row), pages())

    [shown] = rows_of(b"".join([part async for part in written]).decode())
    assert list(shown.values()) == expected
