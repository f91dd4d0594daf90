"""Header aliases: the names that people and other programs give to each field.

Aliases are separated by commas, best first. Case, spaces and punctuation do not count, and a
trailing ``*`` matches any ending. A program's layout falls back on the generic aliases.
Those of exported columns are in `fields`; the columns here only help to fill them.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.services.imports.fields import CUSTOMER_FIELDS, PRODUCT_FIELDS
from commerce_agent.application.services.imports.options import ListKind

AXIS: Final = "axis"
"""A variant column whose header is the name of an attribute, such as "Warna"."""
OTHER_PRICE: Final = "other_price"
"""The selling price on one sales channel, read where the main price is empty or 0."""
UNIT_PRICE: Final = "unit_price"
"""A price column whose header is its unit, such as "/Kg". It is mapped or suggested."""


@dataclass(frozen=True, slots=True, eq=False)
class Layout:
    """The columns of one program's export."""

    name: str
    signatures: tuple[str, ...]
    """A header that has all the columns of one signature is this layout."""
    aliases: Mapping[str, str]
    decimal_sign: str = ""
    html: bool = False
    """Descriptions are HTML."""
    numeric_handles: bool = False
    """A row at the top with neither a numeric handle nor a price is part of the template."""
    example: str = ""
    """A pattern for the category of the template's example row."""


def _options(name: str, value: str, count: int = 3) -> dict[str, str]:
    return {
        f"option{number}_{part}": alias.replace("{}", str(number))
        for number in range(1, count + 1)
        for part, alias in (("name", name), ("value", value))
    }


PRODUCTS: Final = Layout(
    "generic",
    (),
    {
        **{each.name: each.headers for each in PRODUCT_FIELDS},
        AXIS: "ukuran, size, warna, color, colour, rasa, flavor, flavour, motif, shade, tipe hp, "
        "model hp, phone model, varian warna, varian ukuran, varian rasa, variasi warna, "
        "variasi ukuran, pilihan warna, pilihan ukuran",
        **_options(
            "option {} name, option name {}, nama varian {}, nama variasi {}, nama opsi {}, "
            "tipe varian {}, variation name {}, variant name {}",
            "option {} value, option value {}, pilihan varian {}, pilihan variasi {}, "
            "varian untuk variasi {}, nilai varian {}, nilai variasi {}, nilai opsi {}, varian {}, "
            "variasi {}, variant {}, variation {}, opsi {}, option {}",
        ),
        OTHER_PRICE: "harga online, harga jual online, online price, harga toko, harga jual toko, "
        "harga offline, harga jual offline, offline price, store price, pos sell price, "
        "pos price, harga pos, harga jual pos, harga kasir",
        "status": "status, status produk, status barang, product status, published, tampil, "
        "tampilkan, ditampilkan, tampilkan di menu, tampil di menu, tampilkan produk, visible, "
        "enabled, ketersediaan",
        "sale_price": "harga promo, harga jual promo, harga diskon, harga setelah diskon, "
        "harga sale, harga spesial, promo price, discount price, discounted price, special price, "
        "offer price",
        "sale_first_day": "date sale price starts, sale start, sale start date, promo mulai, "
        "mulai promo, special price from date, sale price dates from",
        "sale_last_day": "date sale price ends, sale end, sale end date, promo sampai, "
        "promo berakhir, akhir promo, hari terakhir promo, special price to date, "
        "sale price dates to, sale price effective date",
        "made_to_order": "made to order, dibuat sesuai pesanan, pre order",
        UNIT_PRICE: "",
    },
)

SHOPIFY: Final = Layout(
    "shopify",
    ("handle, title", "url handle, title", "variant sku, variant price", "handle, variant sku"),
    {
        "handle": "handle, url handle",
        "sku": "variant sku",
        "name": "title",
        "description": "body (html)",
        "category": "type, custom product type",
        "category_path": "product category, standardized product type",
        **_options("option{} name", "option{} value"),
        "price": "variant price",
        "weight_grams": "variant grams, weight value (grams)",
        "on_hand": "variant inventory qty, inventory quantity, on hand (new), on hand (current)",
        "track_stock": "variant inventory tracker, inventory tracker",
        "published": "status, published, published on online store",
        "images": "image src, product image url, variant image, variant image url",
    },
    decimal_sign=".",
    html=True,
)

WOOCOMMERCE: Final = Layout(
    "woocommerce",
    ("regular price, type", "regular price, published", "regular price, parent"),
    {
        "id": "id",
        "type": "type",
        "parent": "parent",
        "description": "description, short description",
        "category_path": "categories, product categories",
        **_options("attribute {} name", "attribute {} value(s)", count=5),
        "price": "regular price",
        "on_hand": "stock",
        "in_stock": "in stock?",
        "published": "published",
    },
    html=True,
)

SHOPEE: Final = Layout(
    "shopee",
    (
        "et_title_product_id",
        "ps_product_name",
        "ps_product_name|1|0",
        "kode produk, kode variasi",
        "kode produk, sku induk",
        "product id, variation id",
    ),
    {
        "handle": "et_title_product_id, kode produk, product id",
        "sku": "et_title_variation_sku, ps_sku_short*",
        "parent_sku": "et_title_parent_sku, ps_sku_parent_short*, sku induk, parent sku",
        "name": "et_title_product_name, ps_product_name*",
        "variant": "et_title_variation_name",
        "description": "et_title_product_description, ps_product_description*",
        **_options("et_title_variation_{}*", "et_title_option_for_variation_{}*", count=2),
        "price": "et_title_variation_price, ps_price*, harga awal, original price",
        "on_hand": "et_title_variation_stock*, ps_stock*",
        "weight_grams": "et_title_product_weight, ps_weight*",
    },
    numeric_handles=True,
)

TIKTOK: Final = Layout(
    "tiktok",
    ("product_id, sku_id", "id produk, id sku", "property_value_1", "product_name, parcel_weight"),
    {
        "handle": "product_id, id produk",
        "on_hand": "quantity, kuantitas, warehouse_quantity*",
        **_options("property_name_{}", "property_value_{}"),
        "weight_grams": "parcel_weight",
    },
    numeric_handles=True,
    example=r"^0+\d/|\b(?:example|contoh)\b",
)

TOKOPEDIA: Final = Layout("tokopedia", ("nama produk, sku name", "error message, nama produk"), {})

OLSERA: Final = Layout(
    "olsera", ("variant_names, sell_price", "sell_price, pos_sell_price"), {}, decimal_sign="."
)

KASIR_PINTAR: Final = Layout(
    "kasir_pintar",
    ("kode_barang_edit", "nama_barang_edit", "barang_jasa"),
    {"made_to_order": "barang_jasa", "archived": "show_toko"},
)

LOYVERSE: Final = Layout(
    "loyverse",
    ("handle, sku, name",),
    {
        "handle": "handle",
        **_options("option {} name", "option {} value"),
        "price": "price*, default price",
        "on_hand": "in stock*",
        "on_sale": "available for sale*",
    },
    decimal_sign=".",
    html=True,
)

MOKA: Final = Layout(
    "moka",
    ("internal id variant (do not edit)", "items name (do not edit)", "basic - price"),
    {"name": "items name*", "price": "basic - price", "on_hand": "in stock"},
)

SQUARE: Final = Layout(
    "square",
    ("token, item name", "item name, variation name"),
    {
        "category_path": "categories, reporting category",
        "price": "price",
        "on_hand": "current quantity*, new quantity*",
        "archived": "archived",
    },
    html=True,
)

META: Final = Layout(
    "meta",
    ("id, title, availability", "id, title, image_link"),
    {
        "sku": "id",
        "category_path": "product_type, fb_product_category, google_product_category",
        "on_hand": "quantity_to_sell_on_facebook, inventory",
        "in_stock": "availability",
        "published": "status, visibility",
        "images": "image_link, additional_image_link",
    },
    decimal_sign=".",
)

CUSTOMERS: Final = Layout(
    "generic",
    (),
    {
        **{each.name: each.headers for each in CUSTOMER_FIELDS},
        "first_name": "first name, given name, nama depan",
        "middle_name": "middle name, additional name, nama tengah",
        "last_name": "last name, family name, surname, nama belakang",
    },
)

GOOGLE_CONTACTS: Final = Layout(
    "google_contacts",
    ("phone 1 - value",),
    {
        "phone": ", ".join(f"phone {number} - value" for number in range(1, 10)),
        "organization": "organization name, organization 1 - name",
        "address": "address 1 - formatted, address 1 - street",
    },
)

CHATWOOT: Final = Layout(
    "chatwoot", ("phone_number, identifier", "id, name, email, phone_number"), {}
)

TRACKING: Final = Layout(
    "generic",
    (),
    {
        "number": "order number, order no, order id, nomor pesanan, no pesanan, id pesanan, "
        "kode pesanan, nomor order, no order, order, pesanan, number, invoice, no invoice, "
        "reference, reference id, no referensi, nomor referensi, reference no, no ref, order sn",
        "tracking": "tracking, tracking number, tracking no, resi, no resi, nomor resi, "
        "nomer resi, waybill, waybill id, no waybill, awb, no awb, nomor awb, connote, "
        "tracking id, tracking code, no tracking, nomor pelacakan, id pelacakan, kode resi, "
        "resi pengiriman, waybill no, waybill number, awb no, awb number, airway bill, cnote no",
        "courier": "courier, kurir, ekspedisi, jasa kirim, courier name, nama kurir, carrier, "
        "jasa pengiriman, shipping provider*, nama penyedia pengiriman, opsi pengiriman",
        "status": "status*, order status, shipment status, shipping status, delivery status, "
        "tracking status, last status, keterangan, ket",
    },
)

STATEMENT: Final = Layout(
    "generic",
    (),
    {
        "date": "tanggal transaksi, transaction date, tanggal, date, tgl, tgl transaksi, tgl tran, "
        "post date, posting date, tanggal posting, tanggal & waktu, tanggal dan waktu, "
        "waktu transaksi, date & time, date time, tanggal/date",
        "time": "jam, jam transaksi, jam tran, waktu, time, transaction time",
        "text": "text, keterangan, description, uraian, uraian transaksi, rincian transaksi, "
        "deskripsi, desk tran, remark, remarks, transaction details, berita, keterangan/remarks",
        "amount": "amount, jumlah, nominal, mutasi, nominal transaksi",
        "direction": "direction, db/cr, cr/db, d/k, d/c, debit/kredit, debet/kredit, debit/credit",
        "money_in": "money in, kredit, credit, dana masuk*, uang masuk, masuk, mutasi kredit, "
        "credit amount, incoming transactions, pemasukan",
        "money_out": "money out, debet, debit, dana keluar*, uang keluar, keluar, mutasi debet, "
        "mutasi debit, debit amount, outgoing transactions, pengeluaran",
        "balance": "balance, saldo, saldo akhir, saldo akhir mutasi, running balance, "
        "closing balance, close balance, saldo/balance",
        "balance_before": "balance before, saldo awal mutasi",
        "account_number": "account number, account no, norek, no rekening, nomor rekening",
    },
)
BANKS: Final = (
    Layout("bca", ("keterangan, cabang, jumlah", "description, branch, amount"), {}),
    Layout(
        "mandiri",
        (
            "dana masuk (idr), dana keluar (idr)",
            "incoming transactions (idr), outgoing transactions (idr)",
            "val. date, transaction code",
        ),
        {},
    ),
    Layout("bri", ("tgl_tran, mutasi_kredit",), {}),
    Layout("bni", ("post date, journal no.",), {}),
)

GENERIC: Final = {
    ListKind.PRODUCTS: PRODUCTS,
    ListKind.CUSTOMERS: CUSTOMERS,
    ListKind.TRACKING: TRACKING,
    ListKind.STATEMENT: STATEMENT,
}
PROGRAMS: Final = {
    ListKind.PRODUCTS: (
        SHOPIFY, WOOCOMMERCE, SHOPEE, TIKTOK, TOKOPEDIA, LOYVERSE, MOKA, OLSERA, KASIR_PINTAR,
        SQUARE, META,
    ),
    ListKind.CUSTOMERS: (GOOGLE_CONTACTS, CHATWOOT),
    ListKind.TRACKING: (),
    ListKind.STATEMENT: BANKS,
}  # fmt: skip


def split_aliases(aliases: str) -> list[str]:
    """Split a layout's comma-separated list of aliases."""
    return aliases.split(", ") if aliases else []
