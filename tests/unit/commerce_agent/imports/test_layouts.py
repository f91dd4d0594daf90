"""Other programs' product exports. The headers are theirs; the rows are invented."""

import pytest

from tests.support.commerce.import_files import SHOPIFY_EXPORT, a_workbook, products

FIELDS = ("sku", "name", "variant", "category", "price", "on_hand", "on_sale")


def test_shopify():
    parsed = products(SHOPIFY_EXPORT)
    assert (parsed.report.layout, parsed.faults) == ("shopify", [])
    assert parsed.values(*FIELDS) == [
        ("0042", "Kaos Ombak", "M / Biru", "Kaos", 89_000, 8, True),
        ("KAOS-OMBAK.L-BIRU", "Kaos Ombak", "L / Biru", "Kaos", 94_000, 0, True),
        ("TOPI", "Topi Pantai", None, "Hats", 45_000, None, True),
        ("TJ-1", "Tas Jala", None, None, 60_000, 3, False),
    ]
    assert parsed.values("description", "attributes")[1] == (
        "Katun & linen\n- Adem",
        '{"Ukuran":"L","Warna":"Biru"}',
    )
    assert parsed.not_read == ["Vendor", "Variant Compare At Price", "Image Src"]
    assert parsed.warnings["negative_stock"] == [3]


def test_markup_pasted_from_word_does_not_stop_the_import():
    body = "<!--[if mso]><xml>x</xml><![endif]--><p>Katun<![odd]></p>"
    parsed = products(f"Handle,Title,Body (HTML),Variant Price\nkaos,Kaos,{body},50000")
    assert parsed.values("description") == ["Katun"]


def test_two_products_with_one_title_stay_apart():
    parsed = products("Handle,Title,Variant Price\nkaos,Kaos,50000\nkaos-1,Kaos,70000")
    assert parsed.values("sku", "name") == [("KAOS", "Kaos"), ("KAOS-1", "Kaos (kaos-1)")]


@pytest.mark.parametrize(
    ("layout", "text", "expected"),
    [
        (
            "shopify",
            "Title,URL handle,Description,Status,SKU,Option1 name,Option1 value,Price,"
            "Inventory quantity\nKaos,kaos,,archived,K-M,Size,M,89000.00,8\n"
            ",kaos,,,K-L,,L,94000.00,5",
            [
                ("K-M", "Kaos", "M", None, 89_000, 8, False),
                ("K-L", "Kaos", "L", None, 94_000, 5, False),
            ],
        ),
        (
            "woocommerce",
            "ID,Type,SKU,Name,Published,In stock?,Stock,Sale price,Regular price,Categories,Parent,"
            "Attribute 1 name,Attribute 1 value(s)\n"
            "8,variation,K-M,Kaos - M,1,1,4,,89000,,id:7,Size,M\n"
            '7,variable,,Kaos,1,1,,,,"Baju > Kaos, Promo",,Size,"M, L"\n'
            "9,simple,,Topi,-1,0,,40000,45000,Topi,,Color,Red",
            [
                ("K-M", "Kaos", "M", "Kaos", 89_000, 4, True),
                ("TOPI", "Topi", None, "Topi", 45_000, 0, False),
            ],
        ),
        (
            "loyverse",
            "Handle,SKU,Name,Category,Option 1 name,Option 1 value,Cost,SKU of included item,"
            "Track stock,Available for sale [Grosir],Price [Grosir],In stock [Grosir],"
            "Low stock [Grosir]\nteh,101,Teh,Minum,Size,S,900,,Y,Y,4000,24.000,5.000\n"
            "teh,102,,,,L,900,,Y,N,6000,3.000,\nteh,,,,,,,103,,,,,",
            [
                ("101", "Teh", "S", "Minum", 4000, 24, True),
                ("102", "Teh", "L", "Minum", 6000, 3, False),
            ],
        ),
        (
            "moka",
            "Internal ID Variant (Do Not Edit),Category,SKU,Items Name (Do Not Edit),Variant name,"
            "Basic - Price,In Stock,Track Stock,Stock Alert,Cost Amount\n"
            "71,Kopi,,Latte,Iced,28000,12,Yes,5,9000\n72,Kopi,AM,Americano,,20000,0,No,0,0",
            [
                ("LATTE.ICED", "Latte", "Iced", "Kopi", 28_000, 12, None),
                ("AM", "Americano", None, "Kopi", 20_000, None, None),
            ],
        ),
        (
            "olsera",
            "name,variant_names,sku,buy_price,sell_price,pos_sell_price,stock_qty,published\n"
            "Soto,Kecil,S-K,5000.00,0.00,12000.00,4,1\nRawon,,R,9000.00,25000.00,24000.00,3,0",
            [
                ("S-K", "Soto", "Kecil", None, 12_000, 4, True),
                ("R", "Rawon", None, None, 25_000, 3, False),
            ],
        ),
        (
            "tokopedia",
            "Error Message,Nama Produk*,SKU Name,Status*,Jumlah Stok*,Harga (Rp)*\n"
            'Kosongkan,Nama barangnya,Boleh kosong,Aktif atau Nonaktif,Angka saja,"Rupiah, bulat"\n'
            ",Wajan,W-1,Aktif,7,68000\n,Sutil,,Nonaktif,3,9000",
            [
                ("W-1", "Wajan", None, None, 68_000, 7, True),
                ("SUTIL", "Sutil", None, None, 9000, 3, False),
            ],
        ),
        (
            "tiktok",
            "product_id,category,product_name,sku_id,variation_value,price,quantity,seller_sku\n"
            "V3,Sales_Information,,,,,,\n"
            "ID Produk,Kategori,Nama Produk,ID SKU,Nilai Variasi,Harga,Kuantitas,SKU Penjual\n"
            "171,Tas,Tote,181,Hitam,39000,25,T-H\n172,Tas,Pouch,182,Default,9000,2,P",
            [
                ("T-H", "Tote", "Hitam", "Tas", 39_000, 25, None),
                ("P", "Pouch", None, "Tas", 9000, 2, None),
            ],
        ),
        (
            "kasir_pintar",
            "kode_barang_edit,nama_barang_edit,harga_jual_edit,harga_beli_edit,stok_edit\n"
            "Kode harus unik,Nama barang,Angka,Angka,Angka\n899001,Kecap,17500,15800,40",
            [("899001", "Kecap", None, None, 17_500, 40, None)],
        ),
        (
            "generic",
            "Nama Produk,Nama Varian 1,Pilihan Varian 1,Tampilkan di menu (Y/T),Harga Modal #1,"
            "Harga Jual Satuan #1,SKU Satuan #1,Harga Jual Satuan #2,SKU Satuan #2\n"
            "Bakwan,-,-,T,900,2000,BW,18000,BW10",
            [("BW", "Bakwan", None, None, 2000, None, False)],
        ),
        (
            "square",
            "Token,Item Name,Variation Name,SKU,Categories,Price,Archived,"
            "Current Quantity Braga,New Quantity Braga\nT1,Kopi,250 g,K250,Biji,85000.00,N,8,",
            [("K250", "Kopi", "250 g", "Biji", 85_000, 8, True)],
        ),
        (
            "meta",
            "# Required | The id,# Required | The title\n"
            "id,title,availability,price,image_link,quantity_to_sell_on_facebook,color,size\n"
            "K1,Kaos,in stock,89000.00 IDR,https://t.example/a.jpg,7,biru,M\n"
            "T1,Topi,out of stock,45000 IDR,,,,",
            [
                ("K1", "Kaos", "biru / M", None, 89_000, 7, None),
                ("T1", "Topi", None, None, 45_000, 0, None),
            ],
        ),
    ],
)
def test_exports(layout, text, expected):
    parsed = products(text)
    assert (parsed.report.layout, parsed.faults) == (layout, [])
    assert parsed.values(*FIELDS) == expected


@pytest.mark.parametrize("with_keys", [True, False])
def test_shopee(with_keys):
    keys = "product_id product_name variation_id variation_name parent_sku variation_sku"
    keys += " variation_price variation_stock"
    labels = "Kode Produk,Nama Produk,Kode Variasi,Nama Variasi,SKU Induk,SKU,Harga,Stok"
    rows = [
        [f"et_title_{key}" for key in keys.split()] if with_keys else [],
        ["sales_info", "4d93e6", "0", "231505"],
        labels.split(","),
        [None] * 6 + ["Wajib", "Wajib"],
        [None] * 6 + ["Mohon masukkan harga antara 99 sampai 1000000000", None],
        ["5795", "Hijab Voal", "3452", "Hitam", "HV", "HV-H", "45000", "30"],
        ["5795", "Hijab Voal", "3453", "Krem", None, None, "45000", "0"],
        ["5796", "Bros", "3454", None, "BR", None, "9000", "5"],
    ]
    parsed = products(a_workbook(Sheet1=rows))
    assert (parsed.report.layout, parsed.faults) == ("shopee", [])
    assert parsed.values("sku", "name", "variant", "price", "on_hand") == [
        ("HV-H", "Hijab Voal", "Hitam", 45_000, 30),
        ("HV.KREM", "Hijab Voal", "Krem", 45_000, 0),
        ("BR", "Bros", None, 9000, 5),
    ]


def test_shopees_upload_template():
    parsed = products(
        "ps_product_name|1|0,et_title_variation_1|0|0,et_title_option_for_variation_1|0|0,"
        "ps_price|1|1,ps_stock|0|1,ps_sku_short|0|0\nbasic,4d93e6,,,,\n"
        "Nama Produk,Nama Variasi 1,Varian untuk Variasi 1,Harga,Stok,Kode Variasi\n"
        "Wajib,Opsional,Opsional,Wajib,Wajib,Opsional\nHijab Voal,Warna,Hitam,45000,30,HV-H"
    )
    assert parsed.faults == []
    assert parsed.values("sku", "variant", "price", "on_hand") == [("HV-H", "Hitam", 45_000, 30)]
