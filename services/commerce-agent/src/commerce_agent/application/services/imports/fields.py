"""The columns of products and of customers: each one's parser, export and headers."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import KW_ONLY, dataclass
from datetime import datetime
from decimal import Decimal
from functools import partial
from typing import TYPE_CHECKING, Any, Final

from commerce_agent.domain.services.imports.cells import (
    BadCell,
    Cell,
    read_boolean,
    read_code,
    read_count,
    read_json_object,
    read_money,
    read_quantity,
    read_text,
)
from commerce_agent.domain.services.imports.unit_cells import read_option_groups, read_steps
from commerce_agent.domain.services.text.money_format import in_major_units
from commerce_agent.domain.value_objects.customers.phone import parse_phone
from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel import limits
from shared.kernel.json_codec import encode_json

if TYPE_CHECKING:  # the parser process has a memory limit, and needs no entities
    from commerce_agent.domain.entities.catalogue.variant import Variant
    from commerce_agent.domain.entities.product import Product


@dataclass(frozen=True, slots=True)
class Field:
    """A column of our own export. Without ``export``, the exporting service gives its value."""

    name: str
    parse: Callable[..., Any]
    export: "Callable[[Product, Variant], Any] | None" = None
    _: KW_ONLY
    headers: str
    """Its names in other people's files, written as in `layouts`."""
    of_product: bool = False
    """Only a product's first row sets it."""

    @property
    def is_number(self) -> bool:
        return self.parse in (read_money, read_count, read_quantity)

    def reader(self, currency: str = "") -> Callable[[Cell], Any]:
        has_money = self.parse in (read_money, read_option_groups)
        return partial(self.parse, currency=currency) if has_money else self.parse


def cell_text(cell: Cell) -> str:
    """Read a cell as text. Failed formulas were rejected earlier, so "#N/A" here is literal."""
    return cell if isinstance(cell, str) else read_text(cell)


def as_json(value: Mapping[str, object]) -> str:
    return encode_json(value).decode() if value else ""


def _name(cell: Cell) -> str:
    return tidy_line(cell_text(cell), max_length=limits.RAW_TEXT)


def _axes(cell: Cell) -> dict[str, list[str]]:
    parsed = read_json_object(cell)
    if parsed is None or not all(
        isinstance(values, list) and all(isinstance(each, str) for each in values)
        for values in parsed.values()
    ):
        raise BadCell('axes must be a JSON object like {"Size": ["M", "L"]}')
    return parsed


def exported_variants(product: "Product") -> "list[Variant]":
    """List the packs last, because an import needs the variant that each holds first."""
    return sorted(product.variants, key=lambda variant: variant.pack is not None)


def _exported_axes(product: "Product", variant: "Variant") -> str:
    is_first = variant is exported_variants(product)[0]
    return as_json({axis.name: axis.values for axis in product.axes if is_first})


def _exported_stock(_: "Product", variant: "Variant") -> Decimal | int | str:
    if not variant.has_own_count:
        return ""
    return variant.unit.to_units(variant.on_hand) if variant.unit.is_divisible else variant.on_hand


def _exported_cost(_: "Product", variant: "Variant") -> Decimal | int | str:
    if variant.pack or variant.cost is None:
        return ""
    return in_major_units(variant.unit.whole_price(variant.cost))


def _exported_pack_count(product: "Product", variant: "Variant") -> Decimal | str:
    if variant.pack is None:
        return ""
    return product.base_of(variant).unit.to_units(variant.pack.count)


def _moment(cell: Cell) -> datetime | None:
    """Read an export's time. One that a spreadsheet program has rewritten is unknown."""
    with suppress(ValueError):
        if (moment := datetime.fromisoformat(str(cell))).tzinfo:
            return moment
    return None


PRODUCT_FIELDS: Final = (
    Field("sku", read_code, lambda p, v: v.sku,
          headers="sku, kode sku, sku code, nomor sku, no sku, seller sku, sku penjual, kode, "
          "kode barang, kode produk, kode item, kode menu, code, item code, product code, "
          "item sku, product sku, sku produk, item number, item no, plu, sku name, nama sku, "
          "sku satuan, sku varian, sku barang"),
    Field("name", _name, lambda p, v: p.name, of_product=True,
          headers="nama produk, nama barang, product name, item name, nama item, nama menu, "
          "menu name, name, nama, product, produk, barang, item, menu, product title, title, "
          "nama makanan, nama minuman"),
    Field("variant", cell_text, lambda p, v: v.name,
          headers="variant, varian, variant name, nama varian, nama variasi, variasi, "
          "variation name, variation, variant names, variants, variation value, nilai variasi"),
    Field("category", cell_text, lambda p, v: p.category, of_product=True,
          headers="category, kategori, kategori produk, kategori barang, nama kategori, "
          "kategori menu, product category, category name, categories, jenis barang, kelompok"),
    Field("description", cell_text, lambda p, v: p.description, of_product=True,
          headers="description, deskripsi, deskripsi produk, deskripsi barang, "
          "product description, item description, keterangan, ket"),
    Field("price", read_money, lambda p, v: in_major_units(v.unit.whole_price(v.price)),
          headers="harga jual, harga jual satuan, harga jual barang, harga jual produk, "
          "selling price, sell price, jual, price, harga, unit price, harga satuan, harga produk, "
          "harga barang, harga menu, harga eceran, harga ecer, retail price, regular price, "
          "harga normal, product price, item price, harga per pcs, harga per unit, "
          "harga per porsi, sales price, sale price, harga ritel, harga saat ini, current price"),
    Field("on_hand", read_quantity, _exported_stock,
          headers="on hand, stok akhir, sisa stok, stok sisa, stok saat ini, stok tersedia, "
          "current stock, stock, stok, jumlah stok, stok barang, stok produk, total stok, "
          "stock quantity, stock qty, qty stok, qty barang, stock on hand, quantity on hand, "
          "in stock, inventory, persediaan, qty, quantity, kuantitas, jumlah barang, "
          "jumlah produk, jumlah, sisa, stok awal"),
    Field("on_sale", read_boolean, lambda p, v: p.active and v.active,
          headers="on sale, active, aktif, dijual, is active, status aktif, available for sale"),
    Field("images", lambda cell: tuple(read_text(cell).split()), lambda p, v: " ".join(p.images),
          of_product=True, headers="images, image, gambar, foto, gambar produk, foto produk, "
          "image url, url gambar, link gambar, link foto, photo, picture"),
    Field("attributes", lambda cell: read_json_object(cell) or {},
          lambda p, v: as_json(v.attributes), headers="attributes, atribut"),
    Field("weight_grams", read_count, lambda p, v: v.weight_grams * v.unit.steps or "",
          headers="weight grams, berat gram, berat gr, berat kg, weight kg, berat, weight, "
          "berat produk, berat barang, shipping weight"),
    Field("track_stock", read_boolean, lambda p, v: v.track_stock,
          headers="track stock, track inventory, lacak stok, pantau stok, kelola stok, "
          "monitor stok, monitor persediaan, hitung stok, manage stock"),
    Field("lead_days", read_count, lambda p, v: p.lead_days or "", of_product=True,
          headers="lead days, lead time, lama pembuatan, waktu pembuatan, lama pre order, "
          "waktu pre order"),
    Field("min_quantity", read_count, lambda p, v: p.min_quantity if p.min_quantity > 1 else "",
          of_product=True,
          headers="min quantity, minimum quantity, minimum order, min order, minimal order, "
          "minimum pemesanan, minimal pemesanan, minimum pembelian, minimal pembelian"),
    Field("axes", _axes, _exported_axes, headers="axes, susunan varian"),
    Field("cost", read_money, _exported_cost,
          headers="cost, harga modal, modal, hpp, harga pokok, harga pokok penjualan, harga beli, "
          "harga beli satuan, harga modal satuan, harga beli barang, harga beli produk, beli, "
          "cost price, unit cost, cost per item, cost amount, default unit cost, buy price, "
          "buying price, purchase price"),
    Field("unit", _name, lambda p, v: v.unit.name, headers="unit, satuan"),
    Field("step", read_steps, lambda p, v: v.unit.step if v.unit.name else "",
          headers="step, kelipatan jual"),
    Field("pack_sku", read_code, lambda p, v: v.pack.sku if v.pack else "",
          headers="pack sku, sku isi kemasan"),
    Field("pack_count", read_quantity, _exported_pack_count,
          headers="pack count, jumlah isi kemasan"),
    Field("not_counted", read_boolean, lambda p, v: v.not_counted,
          headers="not counted, stok tidak dihitung"),
    Field("options", read_option_groups, of_product=True, headers="options"),
    Field("exported_at", _moment, headers="exported at, waktu ekspor"),
)  # fmt: skip
UNIT_FIELDS: Final = frozenset({"unit", "step", "pack_sku", "pack_count", "not_counted"})
"""An export has all of these if the shop uses one of them, and otherwise none."""

CUSTOMER_FIELDS: Final = (
    Field("phone", lambda cell: parse_phone(read_code(cell)),
          headers="phone, whatsapp, wa, no wa, nomor wa, nomer wa, no whatsapp, nomor whatsapp, "
          "whatsapp number, wa number, no hp, nomor hp, nomer hp, hp, no hp/wa, no wa/hp, hp/wa, "
          "wa/hp, nomor hp/wa, no telp/hp, no hp/telp, telp/hp, no telp/wa, handphone, "
          "no handphone, nomor handphone, ponsel, no ponsel, nomor ponsel, mobile, mobile phone, "
          "mobile number, mobile no, cell, cell phone, phone number, phone no, customer phone, "
          "telepon, no telepon, nomor telepon, telp, no telp, nomor telp, tlp, no tlp, telpon, "
          "no telpon, nomor telpon, telephone, tel, contact number, nomor kontak, no kontak, "
          "primary phone, default address phone, home phone, business phone, kontak, number"),
    Field("name", cell_text,
          headers="name, nama, nama pelanggan, nama lengkap, full name, customer name, "
          "nama customer, nama pembeli, nama konsumen, nama kontak, contact name, display name, "
          "customer, pelanggan, nama penerima"),
    Field("address", cell_text,
          headers="address, alamat, alamat pengiriman, alamat lengkap, alamat kirim, "
          "alamat pelanggan, alamat rumah, shipping address, delivery address, full address"),
    Field("language", lambda cell: read_text(cell).lower(), headers="language, bahasa"),
    Field("note", cell_text, headers="note, catatan, notes, keterangan"),
    Field("opted_out", read_boolean, headers="opted out, unsubscribed, berhenti berlangganan"),
)  # fmt: skip
