"""Turn the rows of a courier's list into an order number and a tracking number each."""

from collections.abc import Iterator
from decimal import Decimal

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.rows import Rows
from commerce_agent.domain.services.delivery.couriers import find_courier
from commerce_agent.domain.services.delivery.tracking_numbers import read_tracking


def tracking_rows(rows: Rows, warnings: Warnings) -> Iterator[SheetRow]:
    """Yield ``number`` and ``tracking``, with the courier's name if a column has it."""
    for row in rows:
        tracking, courier = row.read("tracking", read_tracking), row.line("courier")
        if tracking and isinstance(row.cell("tracking"), Decimal):
            detail = "the tracking number is stored as a number: check that no leading 0 is lost"
            warnings.add("stored_as_number", detail, row.number)
        if tracking and not find_courier(tracking) and not any(map(str.isdigit, courier)):
            tracking = f"{courier} {tracking}".strip()
        yield SheetRow(
            row.number, {"number": row.line("number"), "tracking": tracking or ""}, row.faults
        )
