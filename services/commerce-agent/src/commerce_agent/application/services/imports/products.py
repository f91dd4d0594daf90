"""Turn the rows of a catalogue into one validated row for each variant."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Final

import orjson

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.layouts import PRODUCTS, SHOPIFY, WOOCOMMERCE
from commerce_agent.application.services.imports.options import ParseRequest
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.rows import MissingCell, Row, Rows
from commerce_agent.application.services.imports.table import DateText
from commerce_agent.domain.services.imports.cells import (
    BadCell,
    Cell,
    bare_number,
    html_to_text,
    make_sku,
    possible_values,
    read_boolean,
    read_code,
    read_count,
    read_grams,
    read_keyword,
    read_money,
)
from commerce_agent.domain.services.imports.number_format import (
    MIN_RUPIAH_PRICE,
    AmbiguousNumber,
    NumberColumn,
)
from commerce_agent.domain.services.text.money_format import in_major_units
from commerce_agent.domain.value_objects.text import PARAGRAPH_LENGTH, tidy_line
from shared.kernel.errors import Detail

_SOLD_OUT: Final = frozenset({"habis", "kosong", "sold out", "out of stock", "out_of_stock"})
_NO: Final = frozenset({"", "n", "no", "false", "0"})


class ProductNumbers:
    """Reads all rows once to infer the formats, then converts one row at a time."""

    def __init__(self, rows: Rows, request: ParseRequest, warnings: Warnings) -> None:
        self._rows, self._currency, self._warnings = rows, request.currency, warnings
        given = request.options.number_format
        self._given_sign = given.sign if given else ""
        self._prices, self._stock = NumberColumn(request.currency), NumberColumn()
        self._has_tiny_prices = self._has_fractions = self._has_large_prices = False
        for row in rows:
            if (price := row.cell("price")) is not None:
                self._observe_price(self._as_typed(price))
            if (stock := row.cell("on_hand")) is not None:
                self._stock.observe(stock)
        self._stock_hint = rows.layout.decimal_sign or self._prices.usual_sign

    def price(self, row: Row) -> Decimal | None:
        """Read the price in major units."""
        return row.read("price", lambda cell: self._price(cell, row))

    def stock(self, row: Row) -> Decimal | None:
        """Read the quantity on hand; ``None`` if the source does not track its stock."""
        if row.word("on_hand") == "parent":  # WooCommerce: shared with the other variations
            return None
        count = row.read("on_hand", lambda cell: self._count(cell, row))
        if count is None and row.word("in_stock") in (*_SOLD_OUT, "0", "discontinued"):
            return Decimal(0)
        if not count and "tracked" in self._rows.fields and row.word("tracked") in _NO:
            return None
        return None if count is None else Decimal(count)

    def weight(self, row: Row) -> Decimal | None:
        """Read the weight in grams. One that cannot be read does not keep the row out."""
        if "weight_grams" not in row.cells:
            return None
        column, cell = row.cells["weight_grams"][0]
        grams = read_grams(cell, column.title)
        if grams is None:
            detail = "the weight was not imported: write it with its unit, such as 250 g or 1.5 kg"
            self._warnings.add("weight_not_imported", detail, row.number)
        return Decimal(grams) if grams else None

    def _observe_price(self, cell: Cell) -> None:
        self._prices.observe(cell)
        values = possible_values(bare_number(str(cell), self._currency)).values()
        if values and max(values) < 1000:
            self._has_tiny_prices |= 0 < max(values) < MIN_RUPIAH_PRICE
            self._has_fractions |= max(values) % 1 != 0
        else:
            self._has_large_prices = True

    def _price(self, cell: Cell, row: Row) -> Decimal:
        typed = self._as_typed(cell)
        sign = self._given_sign or self._prices.decimal_sign(
            typed, hint=self._rows.layout.decimal_sign
        )
        price = Decimal(in_major_units(read_money(typed, self._currency, sign)))
        if isinstance(cell, Decimal) and price != cell:
            detail = "prices that Excel holds as 18.000 with a decimal point were read as 18000"
            self._warnings.add("price_read_as_thousands", detail, row.number)
        elif self._currency == "IDR" and 0 < price < 1000:
            self._check_low_price(price, cell, row)
        return price

    def _check_low_price(self, price: Decimal, cell: Cell, row: Row) -> None:
        """An English Excel turns a typed 18.000 into 18, and 12.500 into 12.5."""
        is_own_format = row.cells["price"][0][0].title == "price"
        from_excel = self._has_tiny_prices and isinstance(cell, Decimal) and not is_own_format
        if (from_excel or self._has_fractions) and not self._given_sign:
            raise AmbiguousNumber(
                Detail(
                    "the price is %(price)s, which may have been typed as %(price)s.000: write it"
                    " out without separators, or set the number format if it really is Rp%(price)s",
                    price=price,
                )
            )
        if self._has_tiny_prices or not self._has_large_prices:
            detail = "the price is below Rp1.000: check that no thousands are missing"
            self._warnings.add("low_price", detail, row.number)

    def _as_typed(self, cell: Cell) -> Cell:
        """A rupiah price that a workbook shows with three decimals is judged like that text."""
        shows_three = isinstance(cell, Decimal) and cell.as_tuple().exponent == -3
        return str(cell) if shows_three and self._currency == "IDR" else cell

    def _count(self, cell: Cell, row: Row) -> int:
        text = bare_number(str(cell)).lower()
        if text in _SOLD_OUT:
            return 0
        if text[:1] == "-" and text[1:2].isdigit() and self._rows.layout is not PRODUCTS:
            self._warnings.add("negative_stock", "negative stock was read as 0", row.number)
            return 0
        sign = self._given_sign or self._stock.decimal_sign(cell, hint=self._stock_hint)
        return read_count(cell, sign)


GENERATED_SKU: Final = "generated_sku"
"""A cell that is true in a row whose SKU was derived from its names."""
_MAX_OPTIONS: Final = 5
_STATUSES: Final = {
    **dict.fromkeys(("published", "unlisted"), True),
    **dict.fromkeys(("draft", "archived", "staging", "hidden", "private", "-1", "2"), False),
}
_VARIANT_FIELDS: Final = ("sku", "price", "on_hand", "option1_value", "variant")


@dataclass(slots=True)
class _Product:
    """The fields that exports write only in a product's first row, or in its parent row."""

    name: str
    category: str
    description: str
    published: bool | None
    parent_sku: str
    option_names: dict[int, str] = field(default_factory=dict)


class ProductRows:
    """Iterates over the variants of a table, under the column names of our own export."""

    def __init__(self, rows: Rows, request: ParseRequest, warnings: Warnings) -> None:
        self._rows, self._warnings = rows, warnings
        self._numbers = ProductNumbers(rows, request, warnings)
        self._is_export = rows.layout is not PRODUCTS
        self._has_skus = rows.has_content("sku")
        self._products: dict[str, _Product] = {}
        """By handle, or by the reference that WooCommerce's variations have to their parent."""
        self._handles: dict[str, str] = {}
        """The first handle of each product name."""

    def __iter__(self) -> Iterator[SheetRow]:
        if self._rows.layout is WOOCOMMERCE:
            self._collect_parents()
        for row in self._rows:
            images = self._images(row)
            if row.faults:
                self._product(row)
                yield row.result({})
            elif self._is_variant(row):
                yield self._variant(row, images)

    def _collect_parents(self) -> None:
        for row in self._rows:
            if "variable" in row.word("type"):
                product = self._describe(row)
                for reference in (f"id:{row.line('id')}", row.line("sku")):
                    self._products[reference] = product

    def _is_variant(self, row: Row) -> bool:
        if "variable" in row.word("type"):
            return False
        if "grouped" in row.word("type"):
            self._warnings.add("rows_skipped", "not imported: a group of products", row.number)
            return False
        if "handle" in row.cells and not any(name in row.cells for name in _VARIANT_FIELDS):
            # a further image, or a further part of a composite item
            return "name" in row.cells and row.line("handle") not in self._products
        if not self._has_skus and "price" not in row.cells and len(row.cells) <= 1:
            is_heading = not row.cells or str(row.cell("name")).isupper()
            if is_heading:
                self._warnings.add("rows_skipped", "not imported: a heading or note", row.number)
            return not is_heading
        return True

    def _variant(self, row: Row, images: str) -> SheetRow:
        sku = row.read("sku", _sku)
        product = self._product(row)
        options = self._options(row, product)
        row.read("variant", _refuse_date)
        variant = row.line("variant") or " / ".join(value for _, value in options)
        attributes = {name: value for name, value in options if name}
        if not sku and not variant:
            sku = product.parent_sku
        generated = not sku and bool(product.name) and (self._is_export or not self._has_skus)
        if generated:
            sku = make_sku(product.parent_sku or row.line("handle") or product.name, variant)
        values: dict[str, Cell | None] = {
            "sku": sku,
            GENERATED_SKU: generated or None,
            "name": product.name,
            "variant": variant,
            "category": product.category,
            "description": product.description,
            "price": self._numbers.price(row),
            "on_hand": self._numbers.stock(row),
            "on_sale": _on_sale(row, product),
            "images": images,
            "attributes": orjson.dumps(attributes).decode()
            if attributes
            else row.text("attributes"),
            "weight_grams": self._numbers.weight(row),
        }
        if not sku and not self._has_skus and not row.faults:
            row.fail(MissingCell("a row without a SKU needs a name", field="name"))
        if generated and not row.faults:
            detail = "rows without a SKU got one made from their name, the same on every import"
            self._warnings.add("sku_generated", detail, row.number)
        return row.result(values)

    def _product(self, row: Row) -> _Product:
        handle = row.line("handle")
        if known := self._products.get(handle or row.line("parent") or "\n"):
            return known
        product = self._describe(row)
        if handle and product.name:
            self._products[handle] = product
            # variants join a product by name, so two products must not share one
            if self._handles.setdefault(product.name, handle) != handle:
                product.name = f"{product.name} ({handle})"
                detail = "an earlier product has the same name, so the handle was added to this one"
                self._warnings.add("name_changed", detail, row.number)
        return product

    def _describe(self, row: Row) -> _Product:
        # "Clothing > Shirts, Sale" is the category "Shirts"
        paths = row.line("category_path")
        if self._rows.layout is not SHOPIFY:
            paths = re.split(r"(?<!\\), ", paths)[0].replace("\\,", ",")
        statuses = [
            Row(row.number, {"published": [each]}, False, row.faults).read("published", _status)
            for each in row.cells.get("published", ())
        ]
        return _Product(
            name=row.line("name"),
            category=row.line("category") or paths.rpartition(">")[2].strip(),
            description=self._description(row),
            published=all(statuses) if statuses else None,
            parent_sku=row.read("parent_sku", _sku) or "",
        )

    def _description(self, row: Row) -> str:
        text = row.text("description")
        if not self._is_export:
            return text
        if self._rows.layout is WOOCOMMERCE:
            text = text.replace("\\n", "\n")
        if self._rows.layout.html:
            text = html_to_text(text)
        text = "\n".join(tidy_line(line, longest=len(text)) for line in text.splitlines())
        if len(text) > PARAGRAPH_LENGTH:
            detail = f"the description was cut to {PARAGRAPH_LENGTH} characters"
            self._warnings.add("description_shortened", detail, row.number)
            return text[: PARAGRAPH_LENGTH - 1] + "…"
        return text

    def _options(self, row: Row, product: _Product) -> list[tuple[str, str]]:
        """Pairs such as ("Size", "M"). The name is empty if the file has none."""
        if self._rows.layout is WOOCOMMERCE and "variation" not in row.word("type"):
            return []
        options = []
        for number in range(1, _MAX_OPTIONS + 1):
            if name := row.line(f"option{number}_name"):
                product.option_names[number] = name
            row.read(f"option{number}_value", _refuse_date)
            value = row.line(f"option{number}_value")
            if value and value != "Default Title":
                options.append((product.option_names.get(number, ""), value))
        return options

    def _images(self, row: Row) -> str:
        """Read the image paths in the media store. URLs are never fetched."""
        text = " ".join(str(cell) for _, cell in row.cells.get("images", ()))
        if re.search(r"[:\\]|(?:^|\s)(?:/|www\.)", text) or (text and self._is_export):
            detail = "pictures given by address were not imported: upload them to each product"
            self._warnings.add("pictures_not_imported", detail, row.number)
            return ""
        return row.text("images")


def _on_sale(row: Row, product: _Product) -> bool | None:
    archived = row.read("archived", read_boolean)
    flags = (
        product.published,
        row.read("published", _status) if "parent" in row.cells else None,
        row.read("on_sale", read_boolean),
        None if archived is None else not archived,
    )
    given = [flag for flag in flags if flag is not None]
    return all(given) if given else None


def _status(cell: Cell) -> bool:
    status = _STATUSES.get(read_keyword(cell))
    return read_boolean(cell) if status is None else status


def _sku(cell: Cell) -> str:
    _refuse_date(cell)
    if isinstance(cell, Decimal) and cell >= 10**15:
        raise BadCell("Excel keeps only 15 digits of a number: format the column as text")
    # '0123 and ="0123" are how exports keep Excel from dropping zeros
    return re.sub(r"^'|^=\"(.*)\"$", r"\1", read_code(cell))


def _refuse_date(cell: Cell) -> None:
    if isinstance(cell, DateText):
        raise BadCell(
            Detail(
                "Excel has turned this into the date %(cell)s: format the column as text", cell=cell
            )
        )
