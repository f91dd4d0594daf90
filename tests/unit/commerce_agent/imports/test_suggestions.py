"""Columns chosen by their cells, units, and lists in plain text."""

from decimal import Decimal

import pytest

from commerce_agent.application.services.imports.header import MissingColumn
from commerce_agent.domain.services.imports.price_lines import read_price_lines
from tests.support.commerce.import_files import a_workbook, products

DRINKS = [("Es Teh", 5000), ("Kopi", 12500)]


@pytest.mark.parametrize(
    "file",
    [
        "KODE BARANG,NAMA BARANG & UKURAN,HARGA DPP\nA1,Es Teh,5000\nA2,Kopi,12500",
        "Toko Sari\nTelp;0812000\n\nNo;Uraian;Tarif\n1;Es Teh;Rp 5.000\n2;Kopi;Rp 12.500",
        "Deskripsi,Harga\nEs Teh,5000\nKopi,12500",
        "Item,Uraian,Harga\n1,Es Teh,5000\n2,Kopi,12500",
        "Nama,Harga Grosir,Harga Retail\nEs Teh,4000,5000\nKopi,11000,12500",
        "Nama,Harga Sebelum Promo\nEs Teh,5000\nKopi,12500",
        "Nama,Harga Level 1,Harga Level 2\nEs Teh,5000,4500\nKopi,12500,12000",
        "Nama,Harga,Harga Umum\nEs Teh,0,5000\nKopi,0,12500",
        "p_id,p_name,p_price_buy,p_price\n1000,Es Teh,NULL,5000\n2000,Kopi,9000,12500",
        "1,8991234567800,Es Teh,5000\n2,8991234567900,Kopi,12500",
        "No,Uraian,Harga,\n,,Beli,Jual\n1,Es Teh,4000,5000\n2,Kopi,9000,12500",
        "Nama,Harga Pcs,Harga Dus\nEs Teh,5000,4800\nKopi,12500,12000",
        "Nama,hp,hj,hj_grosir\nEs Teh,4000,5000,4500\nKopi,9000,12500,12000",
        "Nama,Harga Setelah Promo,Harga Sebelum Promo\nEs Teh,4000,5000\nKopi,9000,12500",
        "Es Teh,5000\nKopi,12500",
        "Es Teh\t5.000\nKopi\t12.500",
        "Es Teh 5,000\nKopi 12,500",
        "Es Teh Rp5.000,00\nKopi Rp12.500,00",
        "# Minuman\nEs Teh | 5.000\nKopi | 12.500",
    ],
)
def test_names_and_prices_are_found_by_their_cells(file):
    parsed = products(file)

    assert (parsed.values("name", "price"), parsed.faults) == (DRINKS, [])


@pytest.mark.parametrize(
    "file",
    [
        "Nama,HB,HJ\nTeh,4000,5000\nKopi,9000,12500",
        "Teh,4000,5000\nKopi,9000,12500",
        "Nama,Harga Pembelian\nTeh,4000",
        "Nama,Modal 2026\nTeh,4000",
        "Nama,Modal\nTeh,4000",
        "Nama,Harga Dasar,Harga Grosir\nTeh,4000,4500",
        "Nama,Urut\nTeh,1000\nKopi,1001\nSusu,1002",
        "Nama,Stok,Nilai\nTeh,3,15000\nKopi,7,87500",
        "Nama,Total Harga\nTeh,15000",
        "Nama,Harga (USD)\nTeh,1500",
    ],
)
def test_an_unclear_price_is_asked_for(file):
    with pytest.raises(MissingColumn) as raised:
        products(file)

    assert raised.value.data["column"] == "price"


def test_a_choice_among_prices_is_reported_and_the_mapping_overrides_it():
    file = "Nama,Harga Grosir,Harga Retail\nTeh,4000,5000"
    parsed = products(file)

    assert [found.column for found in parsed.report.suggestions] == ["Harga Retail"]
    assert "price_chosen" in parsed.warnings
    assert products(file, columns={"Harga Grosir": "price"}).values("price") == [4000]
    assert products("Teh,4000,5000", columns={"#3": "price"}).values("price") == [5000]


def test_a_sheet_with_known_headers_comes_before_a_cover():
    file = a_workbook(Info=[("Ongkir", 10000)], Menu=[("Nama", "Harga"), *DRINKS])

    assert products(file).report.sheet == "Menu"


@pytest.mark.parametrize(
    ("titles", "cells", "stock"),
    [
        ("stokToko,stokGudang,stokTotal", "20,100,120", 120),
        ("Stok Minimum,Stok Etalase", "5,20", 20),
        ("Stok Lama,Qty/Ctn,Rak", "5,24,3", None),
    ],
)
def test_stock_is_the_only_count_or_the_sum(titles, cells, stock):
    assert products(f"Nama,Harga,{titles}\nTeh,1500,{cells}").values("on_hand") == [stock]


@pytest.mark.parametrize(
    ("file", "units"),
    [
        ("Nama,UOM,Harga\nTeh,PCS,5000\nMi,DUS,90000", ["PCS", "DUS"]),
        ("Nama,Sat Beli,Sat Jual,Harga\nTeh,kg,pcs,5000", ["pcs"]),
        ("Nama,Harga/Kg\nTelur,28000", ["Kg"]),
        ("Nama,Harga\nBolu,35rb/loyang", ["loyang"]),
        ("Nama,Harga Pcs,Harga Slop,Harga Grosir\nKorek,2000,19000,1800", ["Pcs", "Slop"]),
        ("Nama,Isi,Satuan,Harga\nKopi,250,gram,30000", [None]),
        ("Nama,Satuan,Harga\nBeras 5kg,Kg,70000", [None]),
        ("Nama,Harga,Harga Dus\nMi,3000,\nAir,,40000", [None, "Dus"]),
        ("Nama,Satuan 1,Satuan 2,Harga 2\nMi,pcs,dus,110000", ["dus"]),
        ("Nama,Satuan,Harga/Pcs\nMi,dus,3000", [None]),
        ("Nama,Satuan,Harga Ecer,Harga Dus\nMi,dus,3000,110000", [None]),
        ("Nama,Qty,Satuan,Harga\nGula,500,gr,9000", [None]),
        ("Nama,Unit,Harga\nTeh,12,5000", [None]),
    ],
)
def test_a_unit_is_read_only_if_the_price_is_for_it(file, units):
    assert products(file).values("unit") == units


def test_each_priced_unit_is_a_variant_and_no_stock_is_counted_twice():
    parsed = products("Nama,/Pack,/Pcs,/Kg,Stok\nRagi,48000,4500,,7\nTepung,,0,12000,2.5")

    assert parsed.values("sku", "unit", "price", "on_hand") == [
        ("RAGI.PACK", "Pack", 48000, None),
        ("RAGI.PCS", "Pcs", 4500, None),
        ("TEPUNG.KG", "Kg", 12000, Decimal("2.5")),
    ]
    assert parsed.warnings["figure_without_unit"] == [2]


def test_a_failed_formula_among_prices_by_unit_is_reported():
    parsed = products('Nama,/Pack,/Kg\nRagi,48000,\nGula,#REF!,9000\nTepung,,"12,000"')

    assert (parsed.values("price"), parsed.faults) == ([48000, 9000, 12000], [(3, "bad_cell")])


def test_units_and_steps_are_read():
    file = "Nama,Satuan,step,options,Harga,Stok\nTelur,kg,0.5,[],28000,2.5"

    assert products(file).values("unit", "on_hand") == [("kg", 2.5)]


@pytest.mark.parametrize("field", ["description", "category", "variant"])
def test_a_file_in_our_own_format_changes_the_field_that_it_names(field):
    parsed = products(f"sku,{field}\nA,Teh manis\nB,Kopi pahit")

    assert parsed.values("name", field) == [(None, "Teh manis"), (None, "Kopi pahit")]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("- Bolu pandan 35rb/loyang", ("Bolu pandan", "35rb", "loyang")),
        ("12. *Klepon* ..... Rp. 1.500,- 🔥", ("Klepon", "Rp. 1.500", "")),
        ("Air 1500 ml: 6,5K per botol", ("Air 1500 ml", "6,5K", "botol")),
        ("→ Bogor → Depok → 350K", ("Bogor → Depok", "350K", "")),
        ("Paket 1 - 15rb", ("Paket 1", "15rb", "")),
        ("Abon ~30rb~ 25rb/250gr", ("Abon 250gr", "25rb", "")),
    ],
)
def test_a_line_ends_in_its_price(text, expected):
    [line] = read_price_lines(text, "IDR")

    assert (line.name, line.price, line.unit) == expected


@pytest.mark.parametrize(
    "text",
    [
        "Teh 5rb / 7rb",
        "Teh 5rb/7rb",
        "Teh 5000 7000",
        "Ikan 25-40rb",
        "Ikan 25 - 40rb",
        "Kopi 12 500",
        "Keju +3rb",
        "WA 0812 3456 7800",
        "BCA 1234567800",
        "Buka 08.00 - 21.00",
        "Menu Januari 2027",
    ],
)
def test_a_line_without_one_clear_price_is_not_read(text):
    assert [line.price for line in read_price_lines(text, "IDR")] == [""]


@pytest.mark.parametrize(("above", "category"), [("*ES*", "ES"), ("ES", "ES"), ("Es teh", "KUE")])
def test_a_clear_heading_holds_above_a_line_with_two_prices(above, category):
    text = f"*KUE*\nLapis 2k\n\n{above}\nKecil 4k / jumbo 6k\nJeruk 6k"

    assert read_price_lines(text, "IDR")[-1].category == category


def test_headings_are_categories_and_other_lines_are_reported():
    parsed = products("*KUE*\n- Klepon 1500\n- Lapis tanya\n\nMinuman\nTeh 3rb\ntanpa gula\nEs 2k")

    assert parsed.values("category", "price") == [
        ("KUE", 1500),
        ("Minuman", 3000),
        ("Minuman", 2000),
    ]
    assert parsed.faults == [(3, "unread_line"), (7, "unread_line")]


def test_a_summary_of_the_sections_is_no_product():
    parsed = products(
        "# SATE\nSate (10 tusuk) 30K\n# DIMSUM\nHakau 20K\n# Beku\nDimsum (20 pcs) 60K\n"
        "# Ringkasan\n1. **Sate** (1 menu) - 30K\n2. **Dimsum** (1 menu) - 20K"
    )

    assert parsed.values("name") == ["Sate (10 tusuk)", "Hakau", "Dimsum (20 pcs)"]
    assert parsed.faults == [(8, "unread_line"), (9, "unread_line")]


def test_no_unit_is_read_where_two_columns_of_units_disagree():
    parsed = products(
        "name,base_uom,order_unit,price\nObat Pusing,TAB,STR,500\nSirup,BTL,BTL,15000"
    )

    assert parsed.values("name", "unit") == [("Obat Pusing", None), ("Sirup", None)]


def test_a_sheet_with_a_clear_price_goes_before_one_without():
    unclear = [["Kode", "Nama", "HB", "HJ"], ["A1", "Es Teh", 3000, 4000]]
    clear = [["Kode", "Nama", "Tarif"], ["A1", "Es Teh", 5000], ["A2", "Kopi", 12500]]

    assert products(a_workbook(Lama=unclear, Baru=clear)).values("name", "price") == DRINKS


def test_a_count_at_the_start_of_a_line_is_no_second_price():
    lines = read_price_lines("1000 Koin = Rp 134.000\nKecil Rp 5000 Besar Rp 8.000", "IDR")

    assert [line.price for line in lines] == ["Rp 134.000", ""]
    assert lines[0].name == "1000 Koin"


def test_a_category_beside_codes_does_not_become_the_name():
    parsed = products("Kode,Kategori,Harga\nBR-01,Sembako,14500\nKP-03,Minuman,25000")

    assert parsed.values("name", "category") == [(None, "Sembako"), (None, "Minuman")]
