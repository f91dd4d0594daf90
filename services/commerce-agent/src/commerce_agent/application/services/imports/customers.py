"""Turn the rows of a contact list into one validated row for each customer."""

import re
from collections.abc import Iterator
from typing import Final

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.rows import Row, Rows
from commerce_agent.domain.services.imports.cells import Cell, read_boolean, read_keyword, read_text
from commerce_agent.domain.services.imports.phones import is_mobile, read_phone, split_phones
from commerce_agent.domain.value_objects.customers.phone import Phone
from commerce_agent.domain.value_objects.tenants.locale import Language, UnknownLanguage
from shared.kernel.errors import Detail, DomainError

_NAME_PARTS: Final = ("first_name", "middle_name", "last_name")
_LANGUAGES: Final = {
    **dict.fromkeys(("id", "in", "ind", "indo", "indonesia", "indonesian"), Language.INDONESIAN),
    **dict.fromkeys(("en", "eng", "english", "inggris"), Language.ENGLISH),
}


def customer_rows(rows: Rows, warnings: Warnings) -> Iterator[SheetRow]:
    """Yield the customers of a table, under the column names of our own export."""
    for row in rows:
        yield row.result({} if row.faults else _values(row, warnings))


def _values(row: Row, warnings: Warnings) -> dict[str, Cell | None]:
    return {
        "phone": _phone(row, warnings),
        "name": _name(row),
        "address": row.text("address").partition(" ::: ")[0],  # Google joins several with ":::"
        "language": row.read("language", _language),
        "note": row.text("note"),
        "opted_out": row.read("opted_out", read_boolean),
    }


def _name(row: Row) -> str:
    name, first, middle, last = map(row.line, ("name", *_NAME_PARTS))
    if name and (first or last in name):
        return name
    # "Nama" beside "Nama Belakang" is the first name
    return " ".join(filter(None, (name or first, middle, last))) or row.line("organization")


def _phone(row: Row, warnings: Warnings) -> Phone | None:
    """Return the row's first mobile number, else its first: customers are reached on WhatsApp."""
    phones: list[Phone] = []
    errors = []
    for column, cell in row.cells.get("phone", ()):
        try:
            phones.extend(read_phone(text) for text in split_phones(cell))
        except DomainError as error:
            errors.append((error, column))
    mobile = next(filter(is_mobile, phones), None)
    if errors and not mobile:
        row.fail(*errors[0])
        return None
    if errors or len(set(phones)) > 1:
        detail = "the row has several phone numbers; only the first mobile one was imported"
        warnings.add("phones_not_imported", detail, row.number)
    if phones and not mobile:
        detail = "this is not a valid mobile number, so it may not be on WhatsApp"
        warnings.add("not_a_mobile_number", detail, row.number)
    if mobile and mobile.endswith("000000"):
        detail = "the number ends in many zeros: check that Excel has not rounded it"
        warnings.add("phone_rounded", detail, row.number)
    return mobile or next(iter(phones), None)


def _language(cell: Cell) -> str:
    text = read_text(cell)
    word = re.split(r"[-_ ]", read_keyword(cell).removeprefix("bahasa "))[0]
    if word not in _LANGUAGES:
        raise UnknownLanguage(
            Detail("%(text)s is neither Indonesian (id) nor English (en)", text=repr(text[:40]))
        )
    return _LANGUAGES[word].value
