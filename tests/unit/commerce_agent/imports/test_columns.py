"""Finding the header, mapping its columns, and naming what was not read."""

import pytest

from commerce_agent.application.services.imports.header import MissingColumn
from commerce_agent.application.services.imports.options import BadImportOption, parse_mapping
from commerce_agent.domain.services.imports.cells import make_sku
from tests.support.commerce.import_files import a_workbook, customers, products

FIELDS = ("sku", "name", "price", "on_hand")


@pytest.mark.parametrize(
    "header",
    [
        "Kode Produk,nama_barang,Harga Satuan,Sisa Stok",
        "SKU*,Nama (wajib),Harga (Rp),Stok (pcs)",
        "ItemCode,ITEM NAME,price_idr,Qty.",
        "Kode,Menu,Harga（Rp.）,In stock [Toko]",
    ],
)
def test_usual_product_headers(header):
    assert products(f"{header}\nA,Teh,4000,60").values(*FIELDS) == [("A", "Teh", 4000, 60)]


@pytest.mark.parametrize(
    "header",
    ["No. HP", "No Telp", "Nomor WhatsApp", "no_hp", "phone_number", "Mobile", "No. HP (WA)"],
)
def test_usual_customer_headers(header):
    parsed = customers(f"Nama Lengkap,{header},Alamat Pengiriman\nLilis,081355501204,Tegal")
    assert parsed.values("name", "phone", "address") == [("Lilis", "+6281355501204", "Tegal")]


@pytest.mark.parametrize("header", ["Harga (Lama)", "Harga (ribuan)", "Price (USD)", "Stok (min)"])
def test_another_figure_is_not_taken_for_price_or_stock(header):
    parsed = products(f"sku,{header}\nA,2000")
    assert (parsed.values("price", "on_hand"), parsed.not_read) == ([(None, None)], [header])


def test_of_two_columns_the_more_specific_is_read_and_the_other_named():
    parsed = products("kode,harga,harga jual,jumlah,stok,stok\nA,21000,29000,210000,10,11")
    assert parsed.values("price", "on_hand") == [(29_000, 10)]
    assert parsed.not_read == ["harga", "jumlah", "stok (#6)"]
    assert "duplicate_column" in parsed.warnings


def test_an_empty_column_does_not_hide_a_filled_one():
    assert products("sku,harga jual,harga\nA,,5000").values("price") == [5000]


def test_the_callers_mapping_wins():
    mapping = parse_mapping(["Artikel=sku", "#4=price", "jumlah = ignore"])
    parsed = products("Artikel,harga,jumlah,\nA,1000,3,2000", columns=mapping)
    assert parsed.values(*FIELDS) == [("A", None, 2000, None)]
    assert parsed.not_read == ["harga", "jumlah"]


@pytest.mark.parametrize(
    ("mapping", "said"),
    [
        ({"Ecer": "price"}, "'Ecer' is not in the file"),
        ({"price": "harga"}, "'harga' is not a field"),
        ({"sku": "price", "harga": "price"}, "two columns"),
    ],
)
def test_a_mapping_that_does_not_fit_is_refused(mapping, said):
    with pytest.raises(BadImportOption, match=said):
        products("sku,harga\nA,1000", columns=mapping)


def test_a_refusal_lists_the_columns_found_and_names_that_would_do():
    with pytest.raises(MissingColumn, match=r"'Artikel', 'Modal'.*'kode'"):
        products("Daftar\nArtikel,Modal\nA,1000")


def test_titles_hints_totals_and_repeated_headers_are_named_and_not_imported():
    parsed = products(
        "Daftar harga, Desember\nKode;DH-12\n\nNama;Harga;Stok\n;Rp;pcs\nMINUMAN;;\n"
        "Teh;4000;6\nNama;Harga;Stok\nKopi;5000;7\nTotal;9000;13\n"
    )
    assert (parsed.values("name"), parsed.faults) == (["Teh", "Kopi"], [])
    skipped = [each.rows for each in parsed.report.warnings if each.code == "rows_skipped"]
    assert (parsed.report.header_row, sorted(skipped)) == (4, [[1, 2], [5], [6], [8], [10]])


def test_a_header_of_two_rows():
    parsed = products("Kode,Nama,Harga,\n,,Beli,Jual\nA,Teh,3000,4000")
    assert parsed.values("price", "cost") == [(4000, 3000)]


def test_the_first_visible_sheet_with_a_header_is_read_and_the_others_named():
    def hide(book):
        book["Lama"].sheet_state = "hidden"
        book.active = 1

    sheets = {name: [["sku", "harga"], [name, 1000]] for name in ("Lama", "Minuman", "Makanan")}
    book = a_workbook(hide, Kosong=[], Catatan=[["Baca dulu"]], **sheets)
    parsed = products(book)
    assert parsed.values("sku") == ["Minuman"]
    not_read = [each.name for each in parsed.report.sheets_not_read]
    assert not_read == ["Kosong", "Catatan", "Lama", "Makanan"]
    assert products(book, sheet="lama").values("sku") == ["Lama"]


def test_a_menu_without_codes_gets_them_from_its_names():
    parsed = products("No.,Nama,Varian,Harga\n1,Otak-otak Beku,,27000\n2,Es Teh,Jumbo,7000")
    assert parsed.values("sku") == ["OTAK-OTAK-BEKU", "ES-TEH.JUMBO"]


def test_a_row_of_such_a_menu_needs_a_name():
    assert products("Nama,Ukuran,Harga\nTeh,,4000\n,L,6000").faults == [(3, "missing_cell")]


def test_different_names_get_different_valid_skus():
    names = ["Kopi", "Kopi+", "Kopi ☕", "Café", "Cafe", "ชา", "茶", "x" * 99, "x" * 100]
    skus = {make_sku(name) for name in names}
    assert len(skus) == len(names)
    assert all(sku.isascii() and sku[0].isalnum() and len(sku) <= 64 for sku in skus)


def test_a_picture_address_does_not_cost_the_row():
    parsed = products('sku,images\nA,"https://t.example/1.jpg, https://t.example/2.jpg"\nB,p/b.png')
    assert parsed.values("sku", "images") == [("A", None), ("B", "p/b.png")]
    assert parsed.warnings == {"pictures_not_imported": [2]}
