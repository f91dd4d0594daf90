"""Variant and attribute columns, statuses, costs and prices that are not used."""

import json

import pytest

from tests.support.commerce.import_files import products


def variants(text, **options):
    parsed = products(text, **options)
    assert parsed.faults == []
    return [
        (name, json.loads(attributes or "{}"), list(json.loads(axes or "{}")))
        for name, attributes, axes in parsed.values("variant", "attributes", "axes")
    ]


@pytest.mark.parametrize(
    ("header", "cells", "mapping"),
    [
        ("Ukuran,Warna", "M,Navy", {}),
        ("Ukuran,Warna", "M,Navy", {"Warna": "variant", "Ukuran": "variant"}),
        ("Varian,Ukuran,Warna", "M / Navy,M,Navy", {}),
        ("Option1 Name,Option1 Value,Option2 Name,Option2 Value", "Ukuran,M,Warna,Navy", {}),
        ("Nama Varian 1,Pilihan Varian 1,Warna", "Ukuran,M,Navy", {"Pilihan Varian 1": "variant"}),
        ("Nama Varian,Pilihan Varian,Warna", "Ukuran,M,Navy", {}),
    ],
)
def test_variant_columns_are_joined_in_the_files_order(header, cells, mapping):
    assert variants(f"Nama,{header},Harga\nKaos,{cells},50000", columns=mapping) == [
        ("M / Navy", {"Ukuran": "M", "Warna": "Navy"}, ["Ukuran", "Warna"])
    ]


def test_columns_mapped_by_hand_join_the_detected_ones():
    mapping = {"Lengan": "variant", "Bahan": "attributes", "Asal": "attributes"}
    text = "Nama,Lengan,Warna,Bahan,Asal,Harga\nKaos,Panjang,Navy,Katun,,50000\nTopi,,,,Solo,9000"
    assert variants(text, columns=mapping) == [
        (
            "Panjang / Navy",
            {"Lengan": "Panjang", "Warna": "Navy", "Bahan": "Katun"},
            ["Lengan", "Warna"],
        ),
        (None, {"Asal": "Solo"}, []),
    ]


def test_a_column_of_variant_names_is_an_axis_only_beside_others():
    assert variants("Nama,Varian,Harga\nTeh,Jumbo,5000") == [("Jumbo", {}, [])]
    assert variants("Nama,Varian,Ukuran,Harga\nTeh,Manis,M,5000") == [
        ("Manis / M", {"Varian": "Manis", "Ukuran": "M"}, ["Varian", "Ukuran"])
    ]


@pytest.mark.parametrize("extra", ["Size (product.metafields.shopify.size)", "Color"])
def test_shopifys_options_alone_name_its_variants(extra):
    text = (
        f"Handle,Title,Option1 Name,Option1 Value,Variant Price,{extra}\n"
        "tali,Tali,Panjang,2 m,8000.00,red; blue\ntali,,,5 m,15000.00,"
    )
    assert [each[0] for each in variants(text)] == ["2 m", "5 m"]


def test_a_status_column_says_what_is_on_sale_and_fails_no_row():
    rows = "A,Aktif\nB,Tidak Aktif\nC,Habis\nD,Bekas\nE,Pre-order"
    parsed = products(f"Kode,Status\n{rows}")
    assert parsed.values("on_sale", "on_hand", "track_stock") == [
        (True, None, None),
        (False, None, None),
        (None, None, None),
        (None, None, None),
        (None, None, False),
    ]
    assert parsed.values("listed_as") == [None, None, "sold_out", None, None]
    assert parsed.warnings == {"status_not_read": [5]}


def test_t_is_tidak_only_beside_y():
    assert products("Kode,Aktif\nA,T\nB,Y").values("on_sale") == [False, True]
    assert products("Kode,Aktif\nA,T\nB,F").faults == [(2, "bad_cell"), (3, "bad_cell")]


def test_the_cost_is_read_beside_the_selling_price_and_fails_no_row():
    parsed = products(
        'Kode,HPP,Jual\nA,9rb,13rb\nB,"4333,33",6000\nC,0,500rb\nD,tanya,7000\nE,9,12000'
    )
    assert parsed.values("cost", "price") == [
        (9000, 13_000),
        (4333, 6000),
        (None, 500_000),
        (None, 7000),
        (None, 12_000),
    ]
    assert parsed.warnings == {"cost_not_imported": [5, 6]}


def test_an_unused_price_column_gives_way():
    parsed = products("Kode,Harga Online,Harga Toko\nA,9000,8000\nB,0,7000\nC,0,0")
    assert (parsed.values("price"), parsed.warnings) == ([9000, 7000, 0], {"other_price_read": [3]})
    assert products("Kode,Harga Jual,Harga Ecer\nA,0,8000").values("price") == [8000]


@pytest.mark.parametrize(
    "hint",
    [
        "Harus unik,Bebas,Angka,Angka",
        "Item code,Product name,Price,Stock",
        "Unik,Bebas,Contoh: 15000,Contoh: 5",
        "Unik,Bebas,Yang dibayar oleh pembeli,Yang ada di gudang",
    ],
)
def test_a_hint_row_is_no_fault(hint):
    parsed = products(f"Kode,Nama,Harga,Stok\n{hint}\nA,Teh,4000,5")
    assert (parsed.values("sku"), parsed.faults) == (["A"], [])


def test_a_first_row_with_bad_numbers_is_no_hint():
    assert products("Kode,Nama,Harga\nA,Teh,tanya admin dulu").faults == [(2, "bad_cell")]


def test_a_dash_is_an_empty_cell_and_a_missing_code_is_made():
    parsed = products("Kode,Nama,Warna,Ket,Harga,Stok\nA,Teh,-,-,4000,-\n-,Kopi,-,,5000,PO")
    assert parsed.values("sku", "variant", "description", "on_hand", "track_stock") == [
        ("A", None, None, None, None),
        ("KOPI", None, None, None, False),
    ]


def test_a_weight_may_group_its_thousands_with_spaces():
    assert products("Kode,Berat\nA,1\u00a0500\nB,2 000 g").values("weight_grams") == [1500, 2000]


def test_a_cell_that_lists_choices_gets_a_warning():
    rows = "A;Hitam, Navy;M\nB;Hitam;S/M/L\nC;Hitam;1,5 kg\nD;Hitam;S/M"
    assert products(f"sku;Warna;Ukuran\n{rows}").warnings == {"several_values": [2, 3]}


def test_a_name_and_a_colour_that_are_written_once_count_for_the_rows_below():
    rows = "Gamis;Navy;M;9000\n;;L;9000\n;Hitam;M;9000\n;;L;9000\n;;;\n;Sage;M;9000"
    parsed = products(f"Nama;Warna;Ukuran;Harga\n{rows}")
    assert parsed.values("sku") == [
        "GAMIS.NAVY-M", "GAMIS.NAVY-L", "GAMIS.HITAM-M", "GAMIS.HITAM-L",
    ]  # fmt: skip
    assert parsed.warnings["name_from_above"] == [3, 4, 5]
    assert parsed.faults == [(7, "missing_cell")]
