"""Turn the rows of a catalogue into one validated row for each variant."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.columns import Column
from commerce_agent.application.services.imports.fields import PRODUCT_FIELDS, as_json
from commerce_agent.application.services.imports.layouts import PRODUCTS, SHOPIFY, WOOCOMMERCE
from commerce_agent.application.services.imports.options import ParseRequest
from commerce_agent.application.services.imports.product_flags import ProductFlags, RowNotes
from commerce_agent.application.services.imports.product_numbers import ProductNumbers
from commerce_agent.application.services.imports.repairs.consent import Repairs
from commerce_agent.application.services.imports.repairs.identities import (
    IdentityPlan,
    Listing,
    RowRepair,
)
from commerce_agent.application.services.imports.repairs.texts import (
    TextRepairs,
    reject_date,
    shortened,
    tidy_lines,
)
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.rows import MissingCell, Row, Rows
from commerce_agent.application.services.imports.units.row_units import RowUnits
from commerce_agent.domain.services.imports.cells import (
    SOLD_OUT,
    BadCell,
    Cell,
    html_to_text,
    make_sku,
    read_json_object,
)
from commerce_agent.domain.services.imports.updates import Answer
from shared.kernel import limits

GENERATED_SKU: Final = "generated_sku"
"""A cell that is true in a row whose SKU was derived from its names."""
ALL_ATTRIBUTES: Final = "all_attributes"
"""A cell that is true in a row whose attributes replace the variant's and do not add to them."""
UNPRICED: Final = "unpriced"
"""A cell that is true in a row whose unusable price was left out, as the caller has accepted."""
LOW_PRICE: Final = "low_price"
"""A cell that is true in a row whose price may lack its thousands."""
IMPLIES_NO_STOCK: Final = "implies_no_stock"
"""A cell that is true in a row whose missing count means 0."""
NOTES: Final = "unexplained"
"""A cell with the marks and remarks that the owner must explain, one in each line."""
HEADING: Final = "below_heading"
"""A cell with the heading above the row, which may be a remark too."""
AVAILABILITY: Final = "listed_as"
"""A cell with the `Answer` that says whether the list offers the variant."""
SPARE_SKU: Final = "spare_sku"
SPLITS_VARIANT: Final = "splits_variant"
"""Cells with a `RowRepair`'s ``spare_code`` and ``splits_variant``."""
_NO_VARIANT: Final = ("Default Title", "Default")
"""Shopify's and TikTok Shop's names for a product's only variant."""
_LIST: Final = re.compile(r"\D,|,\D|/[^/]+/")
"""Matches "Hitam, Navy" and "S/M/L", but not "1,5 kg" or "S/M"."""
_NAMED_OPTION: Final = re.compile(r"Varia\w+ \d \((.+)\)")
_VARIANT_FIELDS: Final = ("sku", "price", "on_hand", "option1_value", "variant")


@dataclass(slots=True)
class _Product:
    """The fields that exports write only in a product's first row, or in its parent row."""

    name: str
    category: str
    description: str
    published: bool | None
    parent_sku: str
    option_names: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class _Option:
    """A row's cell in one variant column, such as "Size" and "M". Either can be empty."""

    name: str
    value: str
    is_name: bool = False
    """The column holds variants' names, which may already have the other columns' values."""


class ProductRows:
    """Iterates over the variants of a table, under the column names of our own export."""

    def __init__(
        self, rows: Rows, request: ParseRequest, warnings: Warnings, repairs: Repairs
    ) -> None:
        self._rows = rows
        self._warnings = warnings
        self._repairs = repairs
        self._texts = TextRepairs(repairs)
        self._numbers = ProductNumbers(rows, request, warnings, repairs)
        self._is_foreign = rows.layout is not PRODUCTS
        self._flags = ProductFlags(rows, warnings)
        self._notes = RowNotes(rows)
        self._units = RowUnits(rows, warnings)
        self._has_skus = rows.has_content("sku")
        # in our own format, which programs write, a missing SKU is their mistake
        own_skus = any(each.field == each.title == "sku" for each in rows.columns)
        self._needs_skus = self._has_skus and own_skus and not self._is_foreign
        self._variant_columns = [
            column
            for column in sorted(rows.columns, key=lambda column: column.index)
            if re.fullmatch(r"variant|option\d_value", column.field)
            # "Nama Varian 1" holds the values if no column of values goes with it
            or (
                re.fullmatch(r"option\d_name", column.field)
                and column.field.replace("name", "value") not in rows.fields
            )
        ]
        self._products: dict[str, _Product] = {}
        """By handle, or by the reference that WooCommerce's variations have to their parent."""
        self._handles: dict[str, str] = {}
        """The first handle of each product name."""
        self._shared_skus = self._find_shared_skus()

    def __iter__(self) -> Iterator[SheetRow]:
        listings = (self._listing(row) for row in self._variant_rows() if not row.faults)
        plan = IdentityPlan(
            [listing for listing in listings if listing.name or listing.code],
            self._rows,
            self._repairs,
        )
        for row in self._variant_rows():
            change = plan.changes.get(row.number) or RowRepair()
            if row.faults:
                sku = row.cell("sku")
                name = row.cell("name")
                yield row.result({"sku": sku} if sku else {GENERATED_SKU: True, "name": name})
            elif not change.is_skipped:
                for position, (part, unit) in enumerate(self._units.split(row)):
                    variant = self._variant(part, change, plan.variant_column, unit)
                    yield replace(variant, part=position)

    def _variant_rows(self) -> Iterator[Row]:
        """Iterate from the top over the rows that are variants or are malformed."""
        self._products.clear()
        self._heading = ""
        if self._rows.layout is WOOCOMMERCE:
            self._collect_parents()
        above = None
        for row in self._rows:
            if above and not self._is_foreign and not self._needs_skus:
                self._continue(row, above)
            above = row
            self._drop_image_addresses(row)
            if row.faults:
                self._product(row)
            if row.faults or self._is_variant(row):
                yield row

    def _find_shared_skus(self) -> set[Cell | None]:
        """Find the SKUs that name a whole product, because all of its variants have them."""
        if self._needs_skus or not (self._has_skus and self._variant_columns):
            return set()
        products: dict[Cell, set[tuple[Cell, int]]] = {}
        for row in self._rows:
            sku = row.cell("sku")
            product = row.cell("handle") or row.cell("name")
            cells = (row.cells.get(column.field, ()) for column in self._variant_columns)
            variant = hash(tuple(str(cell).casefold() for each in cells for _, cell in each))
            if sku and product:
                products.setdefault(product, set()).add((sku, variant))
        skus = ({sku for sku, _ in each} for each in products.values() if len(each) > 1)
        return {each.pop() for each in skus if len(each) == 1}

    def _continue(self, row: Row, above: Row) -> None:
        """Fill in the name and the first variant cells that a list writes only once."""
        own = row.cells.get("variant")
        earlier = above.cells.get("variant")
        follows = row.number == above.number + 1 and "name" in above.cells
        if own and earlier and follows and not row.cells.keys() & {"name", "sku"}:
            first = min(column.index for column, _ in own)
            own.extend(each for each in earlier if each[0].index < first)
            row.cells["name"] = above.cells["name"]
            detail = "a row without a name was read as another variant of the row above"
            self._warnings.add("name_from_above", detail, row.number)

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
        if (
            not self._needs_skus
            and "sku" not in row.cells
            and "price" not in row.cells
            and len(row.cells) <= 1
        ):
            is_heading = not row.cells or str(row.cell("name")).isupper()
            if is_heading:
                self._heading = row.line("name")
                self._warnings.add("rows_skipped", "not imported: a heading or note", row.number)
            return not is_heading
        return True

    def _listing(self, row: Row) -> Listing:
        product = self._product(row)
        variant = str(self._variation(row, product)["variant"])
        code, stem = self._code_and_stem(row, product, variant)
        first_part, _ = next(self._units.split(row))
        return Listing(
            number=row.number,
            code=code,
            stem=stem,
            name=shortened(product.name, limits.NAME),
            variant=shortened(variant, limits.VARIANT_NAME),
            price=self._units.offer(row),
            stock=self._numbers.stock(first_part),
        )

    def _code_and_stem(self, row: Row, product: _Product, variant: str) -> tuple[str, str]:
        """Return the row's own SKU, if it has one, and the text that one would be made from."""
        code = self._texts.code(row, "sku", product.name)
        parent_sku = product.parent_sku
        if code and row.cell("sku") in self._shared_skus:
            parent_sku = code
            code = ""
        if not code and not variant:
            code = parent_sku
        return code, parent_sku or row.line("handle") or product.name

    def _variant(self, row: Row, change: RowRepair, variant_column: str, unit: str) -> SheetRow:
        """Read a row. ``unit`` is added to its variant's name and SKU."""
        product = self._product(row)
        added = [_Option(variant_column, change.option)] if change.option else []
        variation = self._variation(row, product, added)
        sku, is_generated = self._sku(row, product, str(variation["variant"]), change)
        if unit:
            variation["variant"] = " / ".join(filter(None, (str(variation["variant"]), unit)))
            sku = sku and make_sku(sku, unit)
        if row.word("price") in SOLD_OUT:
            row.cells["status"] = row.cells.pop("price")
        price = self._numbers.price(row)
        stock = self._numbers.stock(row)

        is_unpriced = price is None and "price" in row.cells
        values: dict[str, Cell | None] = {
            "sku": sku,
            GENERATED_SKU: is_generated or None,
            SPARE_SKU: "" if unit else change.spare_code,
            SPLITS_VARIANT: change.splits_variant or None,
            "name": product.name,
            **variation,
            "category": product.category,
            "description": product.description,
            "price": price,
            UNPRICED: is_unpriced or None,
            LOW_PRICE: row.number in self._numbers.low_prices or None,
            **self._numbers.sale(row),
            "on_hand": stock,
            "track_stock": self._flags.tracks_stock(row, has_count=bool(stock)),
            "cost": self._numbers.cost(row),
            "on_sale": self._flags.on_sale(row, published=product.published),
            "lead_days": self._numbers.term(row, "lead_days"),
            "min_quantity": self._numbers.term(row, "min_quantity"),
            "weight_grams": self._numbers.weight(row),
            **self._units.read(row, f"{product.name} {variation['variant']}"),
        }
        if self._flags.implies_no_stock(row, is_tracked=bool(values["track_stock"])):
            values[IMPLIES_NO_STOCK] = True
        values |= {f.name: row.text(f.name) for f in PRODUCT_FIELDS if f.name not in values}
        if values["track_stock"] is False and not stock:
            values["on_hand"] = None

        self._report_sku(row, sku, is_generated=is_generated)
        return row.result(values | self._marks(row, has_stock=bool(stock)))

    def _marks(self, row: Row, *, has_stock: bool) -> dict[str, Cell | None]:
        """Read a row's notes and "sold out"."""
        notes = self._notes.read(row)
        marks: dict[str, Cell | None] = {NOTES: "\n".join(notes), HEADING: self._heading}
        words = set(map(row.word, ("on_hand", "in_stock", "status", "description")))
        if words & SOLD_OUT and not has_stock:
            marks[AVAILABILITY] = Answer.SOLD_OUT
            if not self._numbers.has_counts:
                marks["on_hand"] = None
        return marks

    def _sku(
        self, row: Row, product: _Product, variant: str, change: RowRepair
    ) -> tuple[str, bool]:
        """Return the variant's SKU, and whether it was generated from its names."""
        own_variant = "" if variant == change.option else variant
        code, stem = self._code_and_stem(row, product, own_variant)
        sku = "" if change.stem else change.code or code
        if sku or not product.name:
            return sku, False

        needs_consent = self._needs_skus and "sku" not in row.cells
        if needs_consent and not self._texts.may_make_code(row, None, product.name):
            return sku, False
        return make_sku(change.stem or stem, variant), True

    def _report_sku(self, row: Row, sku: str, *, is_generated: bool) -> None:
        """Report a missing or generated SKU, unless the row has a fault already."""
        if row.faults:
            return
        if not sku and not self._needs_skus:
            row.fail(MissingCell("a row without a SKU needs a name", field="name"))
        elif is_generated:
            detail = "rows without a SKU of their own got one from their name, the same each time"
            self._warnings.add("sku_generated", detail, row.number)

    def _product(self, row: Row) -> _Product:
        handle = row.line("handle")
        if known := self._products.get(handle or row.line("parent") or "\n"):
            return known
        product = self._describe(row)
        if handle and product.name:
            self._products[handle] = product
            # variants join a product by name, so two products must not share one
            if self._handles.setdefault(product.name.casefold(), handle) != handle:
                product.name = f"{product.name} ({handle})"
                detail = "an earlier product has the same name, so the handle was added to this one"
                self._warnings.add("name_changed", detail, row.number)
        return product

    def _describe(self, row: Row) -> _Product:
        # "Clothing > Shirts, Sale" is the category "Shirts"
        paths = row.line("category_path")
        if self._rows.layout is not SHOPIFY:
            paths = re.split(r"(?<!\\), ", paths)[0].replace("\\,", ",")
        name = self._texts.fit(row, row.line("name"), limits.NAME)
        if self._rows.layout is WOOCOMMERCE:
            paths = paths.replace("&amp;", "&")
        category = row.line("category") or paths.rpartition(">")[2].strip()
        return _Product(
            name=name,
            category=self._texts.fit(row, category, limits.CATEGORY),
            description=self._description(row),
            published=self._flags.published(row),
            parent_sku=self._texts.code(row, "parent_sku", name),
        )

    def _description(self, row: Row) -> str:
        text = row.text("description")
        if not self._is_foreign:
            return self._texts.description(row, text)
        if self._rows.layout is WOOCOMMERCE:
            text = text.replace("\\n", "\n")
        if self._rows.layout.html:
            text = html_to_text(text)
        text = tidy_lines(text)
        if len(text) > limits.PARAGRAPH:
            detail = f"the description was cut to {limits.PARAGRAPH} characters"
            self._warnings.add("description_shortened", detail, row.number)
            return shortened(text, limits.PARAGRAPH)
        return text

    def _variation(
        self, row: Row, product: _Product, added: Sequence[_Option] = ()
    ) -> dict[str, Cell | None]:
        """Join the variant columns into a name, attributes and axes."""
        options = [*self._options(row, product), *added]
        self._warn_of_lists(row, options)

        variant, axis_options = _name_and_axis_options(options)
        axes = {each.name: [each.value] if each.value else [] for each in axis_options if each.name}
        axis_values = {name: values[0] for name, values in axes.items() if values}
        attributes, replaces = _read_attributes(row, axis_values)
        return {
            "variant": self._texts.fit(row, variant, limits.VARIANT_NAME),
            "attributes": as_json(attributes) or ("{}" if replaces else ""),
            ALL_ATTRIBUTES: replaces or None,
            "axes": row.text("axes") or (as_json(axes) if axis_values else ""),
        }

    def _warn_of_lists(self, row: Row, options: Sequence[_Option]) -> None:
        has_list = any(not option.is_name and _LIST.search(option.value) for option in options)
        if has_list and not self._is_foreign:
            detail = "a cell seems to list several choices, but each row is one variant"
            self._warnings.add("several_values", detail, row.number)

    def _options(self, row: Row, product: _Product) -> list[_Option]:
        """Read every variant column, in the file's order."""
        if self._rows.layout is WOOCOMMERCE and "variation" not in row.word("type"):
            return []
        cells = {column.index: one for column, one in row.each("variant")}
        options = []
        for column in self._variant_columns:
            source = cells.get(column.index) if column.field == "variant" else row
            value = ""
            if source is not None:
                source.read(column.field, reject_date)
                value = self._texts.fit(row, source.line(column.field), limits.ATTRIBUTE_VALUE)
            if self._rows.layout is WOOCOMMERCE:
                value = value.replace("\\,", ",")
            if self._is_foreign and value in _NO_VARIANT:
                value = ""
            if column.field == "variant":
                options.append(_Option(_attribute_name(column), value, not column.is_axis))
                continue
            if name := row.line(column.field.replace("value", "name")):
                product.option_names[column.field] = name if "value" in column.field else ""
            elif label := _NAMED_OPTION.fullmatch(self._rows.labels.get(column.field, "")):
                product.option_names.setdefault(column.field, label[1])
            options.append(_Option(product.option_names.get(column.field, ""), value))
        return options

    def _drop_image_addresses(self, row: Row) -> None:
        """Keep only paths in the media store. URLs are never fetched."""
        text = " ".join(str(cell) for _, cell in row.cells.get("images", ()))
        if re.search(r"[:\\]|(?:^|\s)(?:/|www\.)", text) or (text and self._is_foreign):
            detail = "pictures given by address were not imported: upload them to each product"
            self._warnings.add("pictures_not_imported", detail, row.number)
            del row.cells["images"]


def _name_and_axis_options(options: Sequence[_Option]) -> tuple[str, Sequence[_Option]]:
    """Name the variant. A name that has all the other values is kept whole, and is no axis."""
    filled = [option for option in options if option.value]
    name = next((option for option in filled if option.is_name), None)
    others = [option for option in filled if option is not name]
    if name and _covers(name.value, others):
        return name.value, [option for option in options if option is not name]
    return " / ".join(option.value for option in filled), options


def _read_attributes(row: Row, axis_values: dict[str, str]) -> tuple[dict[str, str], bool]:
    """Return the axes' values with the attribute columns, and whether they replace the stored."""
    attributes = dict(axis_values)
    replaces = False
    for column, cell in row.each("attributes"):
        is_json = cell.word("attributes").startswith("{") or column.title == "attributes"
        if is_json:
            attributes = (cell.read("attributes", _json_attributes) or {}) | attributes
            replaces = True
        else:
            attributes.setdefault(_attribute_name(column), cell.line("attributes"))
    return attributes, replaces


def _covers(name: str, options: Sequence[_Option]) -> bool:
    """Check whether a variant's name, such as "Navy - M", already has these options' values."""
    return all(
        re.search(rf"(?<!\w){re.escape(each.value)}(?!\w)", name, re.IGNORECASE) for each in options
    )


def _attribute_name(column: Column) -> str:
    return column.name.strip("*: ")[: limits.ATTRIBUTE_NAME]


def _json_attributes(cell: Cell) -> dict[str, str]:
    parsed = read_json_object(cell)
    if parsed is None or not all(isinstance(value, str) for value in parsed.values()):
        raise BadCell('attributes must be a JSON object like {"size": "M"}')
    return parsed
