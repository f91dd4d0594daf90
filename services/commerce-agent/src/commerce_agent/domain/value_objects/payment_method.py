"""Ways to pay that need no payment provider."""

import re
from enum import StrEnum


class ManualMethod(StrEnum):
    """How a customer paid the shop directly. Common synonyms are accepted on input."""

    CASH = "cash"
    BANK_TRANSFER = "bank_transfer"
    QRIS = "qris"
    """The shop's own printed QRIS code."""

    @classmethod
    def _missing_(cls, value: object) -> "ManualMethod | None":
        name = re.sub(r"[\s-]+", "_", str(value).strip().lower())
        return next((each for each in cls if name == each or name in _SYNONYMS[each]), None)


_SYNONYMS = {
    ManualMethod.CASH: {"tunai"},
    ManualMethod.BANK_TRANSFER: {"transfer", "bank", "transfer_bank", "manual_transfer"},
    ManualMethod.QRIS: {"static_qris", "qris_static", "qris_statis", "qr"},
}
