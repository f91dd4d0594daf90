"""The ways in which a customer pays."""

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


class PaymentMethod(StrEnum):
    """How the customer agreed to pay an order. The recap names it."""

    LINK = "link"
    """A payment provider's checkout page."""
    BANK_TRANSFER = "bank_transfer"
    QRIS = "qris"
    """The shop's own static QRIS code."""
    CASH = "cash"
    """Cash at pick-up."""
    COD = "cod"
    """Cash on delivery."""

    @property
    def needs_proof(self) -> bool:
        """True if the customer pays the shop directly and staff check that the money arrived."""
        return self in (PaymentMethod.BANK_TRANSFER, PaymentMethod.QRIS)

    @property
    def is_paid_at_hand_over(self) -> bool:
        """True if the order is prepared and shipped before it is paid."""
        return self in (PaymentMethod.CASH, PaymentMethod.COD)

    @property
    def needs_provider(self) -> bool:
        """True if a payment provider collects the money."""
        return self.manual_method is None

    @property
    def manual_method(self) -> ManualMethod | None:
        """The method under which staff record the money, or ``None`` if a provider collects it."""
        if self.is_paid_at_hand_over:
            return ManualMethod.CASH
        return ManualMethod(self.value) if self.needs_proof else None
