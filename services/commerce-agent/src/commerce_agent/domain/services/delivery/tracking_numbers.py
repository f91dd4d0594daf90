"""Tracking numbers as staff type, paste or import them."""

import re
import unicodedata

from commerce_agent.domain.services.delivery.couriers import find_courier, split_tracking
from commerce_agent.domain.services.imports.cells import BadCell, Cell, read_long_code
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
    text = tidy_line(unicodedata.normalize("NFKC", read_long_code(cell)))
    tracking = " ".join(map(read_long_code, re.findall(r"[^\s;|]+", text.strip(" ,"))))
    waybill = sole_waybill(tracking)
    if not (waybill and (tracking.endswith(waybill) or find_courier(tracking))):
        raise BadCell("give one tracking number without spaces, such as JNE 0123456789")
    return tracking
