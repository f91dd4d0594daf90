"""Tracking numbers as staff type, paste or import them."""

import re
import unicodedata
from decimal import Decimal

from commerce_agent.domain.services.delivery.couriers import split_tracking
from commerce_agent.domain.services.imports.cells import EXCEL_PRECISION, BadCell, Cell, read_code
from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel.errors import Conflict


class NotAParcel(Conflict):
    code = "not_a_parcel"
    message = "This order is picked up, or has no address."


def sole_waybill(tracking: str) -> str:
    """Return the bare number in a text such as "JNE 0123456789"; empty if it has other digits."""
    _, waybill = split_tracking(tracking)
    return "" if re.search(r"\d", tracking.replace(waybill, "", 1)) else waybill


def read_tracking(cell: Cell) -> str:
    """Read one tracking number, which may follow its courier's name. Raises `BadCell`."""
    if isinstance(cell, Decimal) and cell.adjusted() >= EXCEL_PRECISION.prec:
        raise BadCell("Excel keeps only 15 digits of a number: format the column as text")
    text = tidy_line(unicodedata.normalize("NFKC", read_code(cell)))
    words = (each.strip("='\"") for each in re.split(r"[\s;|]+", text.strip(" ,")))
    tracking = " ".join(filter(None, map(read_code, words)))
    if not sole_waybill(tracking):
        raise BadCell("give one tracking number without spaces, such as JNE 0123456789")
    return tracking
