"""An import's columns, errors and warnings in a shop owner's words."""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from decimal import Decimal
from itertools import chain
from typing import Any, Final

from commerce_agent.application.ports.imports.import_store import ImportFailure, ImportRun
from commerce_agent.application.services.imports.columns import JOINED
from commerce_agent.application.services.imports.layouts import GENERIC, UNIT_PRICE
from commerce_agent.application.services.imports.options import IGNORE, ListKind, Repair
from commerce_agent.application.services.imports.report import (
    ROWS_PER_SHEET,
    FileReport,
    FileWarning,
    NotReadCause,
    RepairOffer,
    RowError,
)
from commerce_agent.domain.services.imports.cells import BadCell, read_boolean, read_json_object
from commerce_agent.domain.services.imports.changes import SkipReason
from commerce_agent.domain.services.imports.readiness import Obstacle
from commerce_agent.domain.services.imports.updates import Change, ChangeKind, ShopUpdate
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from gateway.interface.console.forms import FieldError
from gateway.interface.formatting.values import money
from gateway.interface.formatting.values import number as format_number
from gateway.interface.i18n.errors import message_for_code
from gateway.interface.i18n.translations import N_, _, ngettext
from shared.kernel.errors import Detail
from shared.kernel.money import Money

_FIELDS: Final = {
    "sku": N_("Code (SKU)"),
    "name": N_("Name"),
    "variant": N_("Variant (colour, size, …)"),
    "category": N_("Category"),
    "description": N_("Description"),
    "price": N_("Price"),
    UNIT_PRICE: N_("Price of the unit in the header"),
    "unit": N_("Unit"),
    "step": N_("Smallest quantity"),
    "sale_price": N_("Sale price"),
    "sale_last_day": N_("Last day of the sale"),
    "cost": N_("Cost price"),
    "on_hand": N_("Stock"),
    "track_stock": N_("Stock is counted"),
    "not_counted": N_("Not counted"),
    "made_to_order": N_("Made to order"),
    "lead_days": N_("Lead time (days)"),
    "min_quantity": N_("Minimum quantity"),
    "on_sale": N_("On sale"),
    "images": N_("Photos"),
    "attributes": N_("Attributes"),
    "weight_grams": N_("Weight (g)"),
    "phone": N_("Phone number"),
    "first_name": N_("First name"),
    "middle_name": N_("Middle name"),
    "last_name": N_("Last name"),
    "address": N_("Address"),
    "language": N_("Language"),
    "note": N_("Note"),
    "opted_out": N_("Opted out"),
    "number": N_("Order number"),
    "tracking": N_("Tracking number"),
    "courier": N_("Courier"),
    "date": N_("Date"),
    "time": N_("Time"),
    "text": N_("Description"),
    "amount": N_("Amount, with a minus for money out"),
    "direction": N_("In or out (CR or DB)"),
    "money_in": N_("Money in"),
    "money_out": N_("Money out"),
    "balance": N_("Balance"),
    "account_number": N_("Account number"),
    IGNORE: N_("Do not import"),
}
_WARNINGS: Final = {
    "rows_skipped": N_("Headings, notes and totals were skipped."),
    "sku_generated": N_("Products without a code of their own get one made from their name."),
    "name_changed": N_("An existing product gets another name."),
    "description_shortened": N_("Descriptions that were too long were shortened."),
    "pictures_not_imported": N_("Photos are not imported. Add them on each product's page."),
    "unnamed_variant_kept": N_(
        "A product gets new variants. Its variant without a name stays on sale at its own price."
    ),
    "no_stock": N_("New products without a stock figure start as sold out."),
    "several_values": N_("Some cells list several colours or sizes. Give each its own row."),
    "name_from_above": N_("Rows without a name were read as variants of the product above."),
    "short_row": N_("Some rows have fewer cells than there are columns."),
    "duplicate_column": N_("Two columns hold the same thing. Check that the right one is used."),
    "price_read_as_thousands": N_("Prices such as 18.000 were read as eighteen thousand."),
    "low_price": N_("Some prices are unusually low. Check them."),
    "zero_price": N_("Some prices are 0, so customers can order these for nothing."),
    "unlikely_cost": N_("Some cost prices are far from the old cost or the price. Check them."),
    "large_price_change": N_(
        "Some prices fall to less than half, or more than double. Check them."
    ),
    "sale_end_assumed": N_("Sale prices without a last day apply for 30 days."),
    "sale_not_imported": N_(
        "Some sale prices were left out: they are unclear, not lower, or do not apply today."
    ),
    "other_price_read": N_("Where the price is empty or 0, another selling price was used."),
    "cost_not_imported": N_("Some cost prices were not imported. Write them out, as in 15000."),
    "term_not_imported": N_("Some lead times or minimums were not imported. Use whole numbers."),
    "status_not_read": N_("Some statuses were not understood. Check what is on sale."),
    "stock_not_tracked": N_(
        "The file does not count the stock of some products, so they never sell out."
    ),
    "stock_not_imported": N_("Stock figures of made-to-order products were left out."),
    "count_not_imported": N_("Stock figures of products that are not counted were left out."),
    "pack_stock_not_imported": N_(
        "A pack shares its content's stock and cost. Its own were left out."
    ),
    "price_chosen": N_("Several columns hold amounts. Check that the right one is the price."),
    "unit_not_imported": N_(
        "Some units were left out: they are no short word, or the name gives another size."
    ),
    "figure_without_unit": N_(
        "Some stock figures, costs, sale prices or weights were left out: their unit is unclear."
    ),
    "sold_whole": N_(
        "Some goods by the kilo or metre are sold only whole. Change that on their pages."
    ),
    "mark_not_applied": N_(
        "Some marked rows stay on sale: they are packs, or they are counted and wait for your"
        " answer."
    ),
    "sale_running": N_("A sale is running, so customers pay its price and not the list's."),
    "still_off_sale": N_("Some listed products are archived or off sale, and stay so."),
    "stock_kept": N_(
        "Stock has moved since this export, so figures that you did not change are skipped."
        " To use them, delete the file's column exported_at."
    ),
    "stock_moved": N_("Stock has moved since this export. The figures that you typed replace it."),
    "undated_export": N_("This export has no date. Check its stock against your recent sales."),
    "negative_stock": N_("Negative stock was read as 0."),
    "weight_not_imported": N_("Some weights were not imported. Write them as 250 g or 1.5 kg."),
    "phones_not_imported": N_("Only one phone number of each contact is imported."),
    "not_a_mobile_number": N_("Some numbers are not mobile numbers and may not have WhatsApp."),
    "phone_rounded": N_("The spreadsheet may have rounded some phone numbers. Check them."),
    "year_assumed": N_("The file's dates have no year. Check the year below."),
    "direction_not_used": N_("The file shows another direction than you chose. Check the lines."),
    "no_balances": N_("The file has no balances, so a missing line would not be noticed."),
    "other_accounts": N_("The file has several accounts or pockets. Only this one is read."),
    "no_rows": N_("The file has no rows below its column names."),
    "encoding_guessed": N_("Check that letters with accents were read correctly."),
}
_CAUSES: Final = {
    Repair.VARIANT_COLUMN: N_("Names repeat, and this column tells the rows apart."),
    Repair.PRICE_IN_THOUSANDS: N_("Prices seem to be in thousands."),
    Repair.PRICE_FRACTION: N_("Prices have a fraction."),
    Repair.SMALL_PRICE: N_("Prices are below Rp1.000."),
    Repair.MISSING_PRICE: N_("The price is empty or unusable. New products stay off sale."),
    Repair.PRICE_ERASED: N_("The file says 0 for products that have a price."),
    Repair.NEWLY_PRICED: N_("Products that were off sale at 0 now have a price."),
    Repair.LARGE_DISCOUNT: N_("Some sale prices are less than half of the price. Check them."),
    Repair.BAD_CODE: N_("Codes have spaces or symbols, or are too long."),
    Repair.MISSING_CODE: N_("Codes are empty, or Excel has damaged them."),
    Repair.SHARED_CODE: N_("Different products have the same code."),
    Repair.DUPLICATE_ROW: N_("Rows are listed twice."),
    Repair.NEGATIVE_STOCK: N_("Stock is negative."),
    Repair.STOCK_FRACTION: N_("Stock has a fraction or a unit."),
    Repair.UNREADABLE_STOCK: N_("Stock is not a number."),
    Repair.LONG_TEXT: N_("Texts are too long, or have invisible characters."),
    Repair.ZERO_PRICE: N_("The price is 0."),
}
NEEDED_COLUMNS: Final = {
    ListKind.PRODUCTS: N_("Choose the columns that hold the name and the price."),
    ListKind.CUSTOMERS: N_("Choose the column that holds the phone number."),
    ListKind.TRACKING: N_("Choose the columns that hold the order number and the tracking number."),
    ListKind.STATEMENT: N_(
        "Choose the columns that hold the date, the description, and either the amount or the money"
        " in and out."
    ),
}
_OBSTACLES: Final = {
    Obstacle.SOLD_OUT: N_("Sold out"),
    Obstacle.SOLD_OUT_TODAY: N_("Sold out today"),
    Obstacle.NO_PRICE: N_("Without a price"),
    Obstacle.OFF_SALE: N_("Off sale"),
}
CHANGES: Final = {
    ChangeKind.WAITING: N_("Sold out until you answer"),
    ChangeKind.PRICE: N_("New prices"),
    ChangeKind.SOLD_OUT: N_("Sold out"),
    ChangeKind.BACK_ON_SALE: N_("Back on sale"),
    ChangeKind.NO_STOCK: N_("On the list, but their stock is 0"),
    ChangeKind.NEW: N_("New"),
    ChangeKind.OTHER: N_("Other changes"),
    ChangeKind.NOT_LISTED: N_("Not on this list"),
}
_SKIP_REASONS: Final = {
    SkipReason.EDITED: N_("Edited after the import, so it was kept."),
    SkipReason.IN_USE: N_("An order, voucher or broadcast uses it, so it was archived."),
    SkipReason.STOCK_SOLD: N_("More was sold than the earlier stock, so it is now sold out."),
    SkipReason.DELETED: N_("Deleted after the import."),
    SkipReason.NOT_VALID: N_("The earlier value can no longer be used."),
}
_OTHER_FIELDS: Final = {
    "active": _FIELDS["on_sale"],
    "axes": _FIELDS["variant"],
    "sale": _FIELDS["sale_price"],
    "sold_out_until": N_("Sold out"),
    "unit_name": _FIELDS["unit"],
    "options": N_("Options"),
    "pack_sku": N_("Content of the pack"),
    "pack_count": N_("Content of the pack"),
}
"""Fields that an error or an undo can name, but that no column is mapped to."""
_MAX_WARNED: Final = 8
_PRICE_WARNINGS: Final = ("large_price_change", "low_price", "zero_price")
_FLAGS: Final = ("on_sale", "track_stock", "not_counted", "opted_out")
_POSITION: Final = re.compile(r" \((#\d+)\)$")
"""Ends the name of a column whose header the file has twice."""


@dataclass(frozen=True, slots=True)
class FileColumn:
    """A column of the file, and the field that it is read as."""

    name: str
    field: str
    first_cells: Sequence[str] = ()

    @property
    def key(self) -> str:
        """Its key in a column mapping."""
        position = _POSITION.search(self.name)
        return position[1] if position else self.name


def columns_of(run: ImportRun) -> list[FileColumn]:
    """List the columns that the last pass found, even if it could not use them."""
    if run.failure is not None:
        return unclear_columns(run.failure.data)
    return reported_columns(run.report) if run.report else []


def reported_columns(report: FileReport) -> list[FileColumn]:
    fields = [(each.column, each.field) for each in report.columns_read]
    fields += [(each.name, IGNORE) for each in report.columns_not_read]
    return [FileColumn(name, field, report.first_cells.get(name, ())) for name, field in fields]


def unclear_columns(error: Mapping[str, Any]) -> list[FileColumn]:
    """List the columns in the data of a `MissingColumn`."""
    fields = error.get("recognised", {})
    cells = error.get("first_cells", {})
    names = error.get("found", ())
    return [FileColumn(name, fields.get(name, IGNORE), cells.get(name, ())) for name in names]


def lacks_column(run: ImportRun) -> bool:
    """Check whether rows are left out for a field that no column is read as."""
    faults = run.report.faults if run.report else ()
    missing = {each.column for each in faults if each.code == "missing_cell"}
    read = {"price" if column.field == UNIT_PRICE else column.field for column in columns_of(run)}
    return bool(missing - read)


def row_text(number: int, run: ImportRun) -> int | str:
    """Return a row's number, with its sheet if several were read."""
    sheets = run.report.sheets_read if run.report else ()
    position, row = divmod(number, ROWS_PER_SHEET)
    return f"{row} ({sheets[position]})" if sheets else row


def warned_rows(warning: FileWarning, run: ImportRun) -> str:
    """Name a warning's first rows. A table's have their numbers too."""
    update = run.report.update if run.report else None
    changes = chain.from_iterable(update.changes.values()) if update else ()
    names = {change.row: change.name for change in changes}
    numbers = warning.rows[:_MAX_WARNED]
    if found := run.read_list:
        listed = {key: f"{row.name} {row.variant}".strip() for key, row in found.rows.items()}
        text = ", ".join((names | listed).get(number, "…") for number in numbers)
    else:
        rows = (
            f"{row_text(n, run)}: {names[n]}" if n in names else row_text(n, run) for n in numbers
        )
        text = f"{_('Row')} {', '.join(map(str, rows))}"
    return f"{text}, …" if warning.count > len(numbers) else text


def price_warnings(report: FileReport) -> list[FileWarning]:
    """List the warnings about prices that may be typing errors."""
    return [warning for warning in other_warnings(report) if warning.code in _PRICE_WARNINGS]


def price_confirmation(warnings: Sequence[FileWarning], update: ShopUpdate | None) -> str:
    """Ask whether to import the prices of `price_warnings`, and name the first of them."""
    rows = {number for warning in warnings for number in warning.rows}
    changes = chain.from_iterable(update.changes.values()) if update else ()
    prices = [_price_text(change) for change in changes if change.row in rows][:_MAX_WARNED]
    if sum(warning.count for warning in warnings) > len(prices):
        prices.append("…")
    return _("These prices may be wrong: %(prices)s. Import them anyway?", prices="; ".join(prices))


def _price_text(change: Change) -> str:
    old = "" if change.old_price is None else f"{money(change.old_price)} → "
    return f"{change.name} {old}{money(change.price)}"


def unused_columns(report: FileReport) -> list[str]:
    return [
        column.name for column in report.columns_not_read if column.reason != NotReadCause.EMPTY
    ]


def uncounted_rows(report: FileReport) -> int:
    return sum(warning.count for warning in report.warnings if warning.code == "not_counted")


def obstacle_text(obstacle: Obstacle) -> str:
    return _(_OBSTACLES[obstacle])


def chosen_mapping(
    columns: Sequence[FileColumn], form: Mapping[str, object], earlier: Mapping[str, str]
) -> dict[str, str]:
    """Read the fields of ``imports/_columns.html`` as a column mapping. Raises `FieldError`."""
    mapping: dict[str, str] = {}
    for number, column in enumerate(columns):
        chosen = str(form.get(f"column-{number}", column.field))
        if chosen != column.field or column.key in earlier:
            if chosen not in (IGNORE, *JOINED) and chosen in mapping.values():
                raise FieldError(f"column-{number}", _("Another column is already used for this."))
            mapping[column.key] = chosen
    return mapping


def choices_for(kind: ListKind, column: FileColumn) -> list[tuple[str, str]]:
    """List the fields that a column can be read as. Another program's export may have its own."""
    named = (field for field in _FIELDS if field in GENERIC[kind].aliases)
    fields = dict.fromkeys((IGNORE, *named, column.field))
    return [(field, _(_FIELDS.get(field, N_("Automatic")))) for field in fields]


def sample_fields(run: ImportRun) -> list[str]:
    """List the fields that the preview's first rows have values for."""
    rows = run.report.sample if run.report else ()
    return [field for field in _FIELDS if any(row.get(field) for row in rows)]


def sample_text(row: Mapping[str, str], field: str, currency: str) -> str:
    """Format a value of the preview's first rows."""
    text = row.get(field, "")
    if field == "attributes" and len(text) < 200:  # a longer one is cut
        return ", ".join(f"{key}: {value}" for key, value in (read_json_object(text) or {}).items())
    if field in ("price", "sale_price", "cost") and text:
        return money(Money(int(Decimal(text).scaleb(minor_digits(currency))), currency))
    if field in _FLAGS:
        with suppress(BadCell):
            return _("Yes") if read_boolean(text) else _("No")
    return text


def field_name(field: str) -> str:
    name = _FIELDS.get(field) or _OTHER_FIELDS.get(field)
    return _(name) if name else field


def skip_text(reason: SkipReason) -> str:
    return _(_SKIP_REASONS[reason])


def error_text(error: RowError | ImportFailure) -> str:
    return message_for_code(
        error.code, Detail.restore(error.detail, error.message_id, error.values)
    )


def failure_text(kind: ListKind, failure: ImportFailure) -> str:
    if failure.code == "missing_column":
        return _(NEEDED_COLUMNS[kind])
    if failure.code == "import_interrupted":
        return _("The import was interrupted. Try again: no row will be added twice.")
    return error_text(failure)


def fault_groups(faults: Sequence[RowError]) -> list[list[RowError]]:
    """Group row errors by their column and cause, the largest group first."""
    groups: dict[tuple[str, str], list[RowError]] = {}
    for fault in faults:
        groups.setdefault((fault.column, fault.message_id or fault.detail), []).append(fault)
    return sorted(groups.values(), key=len, reverse=True)


def other_warnings(report: FileReport) -> list[FileWarning]:
    """List the warnings apart from repairs and counting, which have their own places."""
    shown = [offer.as_warning() for offer in report.repairs]
    return [
        warning
        for warning in report.warnings
        if warning not in shown and warning.code != "not_counted"
    ]


def cause_text(offer: RepairOffer) -> str:
    return _(_CAUSES[Repair(offer.code)])


def withdrawal_text(offer: RepairOffer) -> str:
    return _("Sell for free") if offer.code == Repair.ZERO_PRICE else _("Cancel")


def remedy_text(offer: RepairOffer) -> str:
    n = offer.count
    texts = {
        Repair.VARIANT_COLUMN: ngettext(
            "Use %(column)s as the variant of %(count)s row",
            "Use %(column)s as the variant of %(count)s rows", n),
        Repair.PRICE_IN_THOUSANDS: ngettext(
            "Multiply %(count)s price by 1000", "Multiply %(count)s prices by 1000", n),
        Repair.PRICE_FRACTION: ngettext("Round %(count)s price", "Round %(count)s prices", n),
        Repair.SMALL_PRICE: ngettext(
            "Accept %(count)s low price", "Accept %(count)s low prices", n),
        Repair.MISSING_PRICE: ngettext(
            "Import %(count)s row without a price", "Import %(count)s rows without a price", n),
        Repair.PRICE_ERASED: ngettext(
            "Keep %(count)s current price", "Keep %(count)s current prices", n),
        Repair.NEWLY_PRICED: ngettext(
            "Put %(count)s product on sale", "Put %(count)s products on sale", n),
        Repair.LARGE_DISCOUNT: ngettext(
            "Use %(count)s low sale price", "Use %(count)s low sale prices", n),
        Repair.BAD_CODE: ngettext("Repair %(count)s code", "Repair %(count)s codes", n),
        Repair.MISSING_CODE: ngettext(
            "Make %(count)s code from the name", "Make %(count)s codes from the names", n),
        Repair.SHARED_CODE: ngettext(
            "Give %(count)s row its own code", "Give %(count)s rows their own codes", n),
        Repair.DUPLICATE_ROW: ngettext(
            "Skip %(count)s repeated row", "Skip %(count)s repeated rows", n),
        Repair.NEGATIVE_STOCK: ngettext(
            "Set %(count)s stock figure to 0", "Set %(count)s stock figures to 0", n),
        Repair.STOCK_FRACTION: ngettext(
            "Round down %(count)s stock figure", "Round down %(count)s stock figures", n),
        Repair.UNREADABLE_STOCK: ngettext(
            "Leave out %(count)s stock figure", "Leave out %(count)s stock figures", n),
        Repair.LONG_TEXT: ngettext(
            "Shorten the texts of %(count)s row", "Shorten the texts of %(count)s rows", n),
        Repair.ZERO_PRICE: ngettext(
            "Keep %(count)s product off sale", "Keep %(count)s products off sale", n),
    }  # fmt: skip
    return texts[Repair(offer.code)] % {"count": format_number(n), "column": offer.column}


def warning_text(warning: FileWarning) -> str:
    return _(_WARNINGS[warning.code]) if warning.code in _WARNINGS else warning.detail
