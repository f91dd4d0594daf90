"""Files as marketplaces, tills and couriers write them."""

import pytest

from commerce_agent.application.services.imports.header import MissingColumn
from tests.support.commerce.import_files import products, tracking_numbers


@pytest.mark.parametrize(
    "header",
    [
        "product_id,product_name,sku_id,variation_value,price,seller_sku",
        "Kode Produk,Nama Produk,Kode Variasi,Nama Variasi,Harga,SKU",
        "No,Nama,Rak,Warna,Harga,Kode",
    ],
)
def test_a_sku_that_variants_share_names_their_product(header):
    rows = "1,Kulot,11,Hitam,89000,kn\n1,Kulot,12,Krem,99000,kn\n2,Bros,21,Emas,9000,br"
    assert products(f"{header}\n{rows}").values("sku", "price") == [
        ("KN.HITAM", 89_000),
        ("KN.KREM", 99_000),
        ("br", 9000),
    ]


def test_a_sku_that_only_some_variants_repeat_stays_as_written():
    parsed = products("Kode,Nama,Ukuran,Harga\nK-S,Kaos,S,9000\nK-M,Kaos,M,9000\nK-M,Kaos,L,9000")
    assert parsed.values("sku") == ["K-S", "K-M", "K-M"]


def test_tiktoks_upload_template_is_read_without_its_example():
    parsed = products(
        "category,product_name,parcel_weight,property_value_1,property_value_2,price,seller_sku\n"
        "V2,create_product,,,,,\n"
        "Category,Name,Parcel Weight(kg),Variation 1 (Colour),Variation 2 (Size),Price,SKU\n"
        "0000001/Shirts,A Shirt,0.2,Black,L,1200,1000000000001\n"
        "600001/Pakaian,Setelan,0.3,Abu,S,149000,\n600001/Pakaian,Setelan,0.3,Abu,L,159000,"
    )
    assert parsed.values("variant", "attributes", "weight_grams") == [
        ("Abu / S", '{"Colour":"Abu","Size":"S"}', 300),
        ("Abu / L", '{"Colour":"Abu","Size":"L"}', 300),
    ]


def test_woocommerces_escaped_comma_is_a_comma():
    parsed = products(
        "ID,Type,SKU,Name,Regular price,Parent,Attribute 1 name,Attribute 1 value(s)\n"
        '1,variable,TK,Tikar,,,Panjang,"1\\,5 m, 2 m"\n'
        '2,variation,TK-1,Tikar,50000,TK,Panjang,"1\\,5 m"'
    )
    assert parsed.values("variant", "attributes") == [("1,5 m", '{"Panjang":"1,5 m"}')]


def test_kasir_pintars_services_have_no_stock_and_hidden_goods_are_not_on_sale():
    parsed = products(
        "kode_barang_edit,nama_barang_edit,barang_jasa_edit,show_toko_edit,harga_jual_edit,"
        "stok_edit\nJangan diubah,Boleh diubah,0 = barang,0 = tampil,Boleh diubah,Jangan diubah\n"
        "oli,Oli,0,1,55000,8\npasang,Ongkos Pasang,1,0,15000,0"
    )
    assert parsed.faults == []
    assert parsed.values("track_stock", "on_hand", "on_sale") == [
        (True, 8, False),
        (False, None, True),
    ]


@pytest.mark.parametrize(
    "header",
    ["KD_BRG,NAMA_BRG,HRG_BRG,JUMLAH_BRG", "KDBRG,NMBRG,HRGJL,STK", "Kd Prod,Nm Prod,Hrg,Jml Stok"],
)
def test_abbreviated_headers_are_read(header):
    parsed = products(f"{header}\nAT02,Spidol,9500,35")
    assert parsed.values("sku", "name", "price", "on_hand") == [("AT02", "Spidol", 9500, 35)]


def test_shopees_promotion_sheet_gives_the_normal_price_and_names_the_other():
    parsed = products(
        "Nama Produk,Kode Produk,Nama Variasi,Kode Variasi,Harga Awal,Harga Saat Ini\n"
        "Opsional,Wajib,Opsional,Wajib,Opsional,Opsional\nRok,401,Hitam,351,120000,79000"
    )
    assert parsed.values("variant", "price") == [("Hitam", 120_000)]
    assert "duplicate_column" in parsed.warnings


def test_a_missing_column_is_named_with_the_first_rows():
    with pytest.raises(MissingColumn) as refused:
        products("Nama,Modal\nTeh,5000\nKopi,7000")
    assert refused.value.data["column"] == "price"
    assert refused.value.data["first_cells"] == {"Nama": ["Teh", "Kopi"], "Modal": ["5000", "7000"]}


def test_a_mapped_file_without_a_header_keeps_its_first_row():
    columns = {"KB-1": "number", "JX1000000001": "tracking"}
    parsed = tracking_numbers("KB-1,JX1000000001\nKB-2,JX1000000002", columns=columns)
    assert parsed.values("number") == ["KB-1", "KB-2"]


@pytest.mark.parametrize("header", ["Status Pesanan", "Order Status", "Keterangan"])
@pytest.mark.parametrize("status", ["Batal", "DIBATALKAN", "Canceled", "Void", "Gagal pickup"])
def test_a_cancelled_row_is_refused(header, status):
    parsed = tracking_numbers(
        f"Order ID,{header},Tracking ID,Shipping Provider Name\n"
        f"KB-1,Dikirim,JX1000000001,J&T\nKB-2,{status},JX1000000002,J&T"
    )
    assert parsed.values("number", "tracking") == [("KB-1", "J&T JX1000000001")]
    assert parsed.faults == [(3, "cancelled_row")]


@pytest.mark.parametrize(
    ("header", "cell"),
    [
        ("Keterangan", "Pengganti retur"),
        ("Ket.", "kirim ulang karena kemarin gagal"),
        ("Keterangan", "Jangan dibatalkan"),
        ("Status Pembatalan", "Ditolak"),
    ],
)
def test_a_note_or_a_refused_cancellation_does_not_stop_a_parcel(header, cell):
    parsed = tracking_numbers(f"No Pesanan,Resi,{header}\nKB-1,JX1000000001,{cell}")
    assert (parsed.values("number"), parsed.faults) == (["KB-1"], [])


def test_a_quote_that_php_leaves_undoubled_costs_no_row():
    parsed = products('Nama,Deskripsi,Harga\nTV,"Layar\n32\\" datar",900000\nRadio,,50000')
    assert (parsed.values("name", "price"), parsed.faults) == (
        [("TV", 900_000), ("Radio", 50_000)],
        [],
    )


def test_loyverses_descriptions_are_html():
    parsed = products("Handle,SKU,Name,Description,Price [A]\nteh,1,Teh,<p>Melati</p>,4000")
    assert parsed.values("description") == ["Melati"]
