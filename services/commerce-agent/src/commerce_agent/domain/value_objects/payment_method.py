"""The ways in which a customer pays."""

import re
from enum import StrEnum
from typing import Final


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
    DYNAMIC_QRIS = "dynamic_qris"
    """A provider's QRIS code for exactly this order."""
    BCA_VA = "bca_va"
    """A provider's virtual account for exactly this order, as are those below."""
    BNI_VA = "bni_va"
    BRI_VA = "bri_va"
    MANDIRI_VA = "mandiri_va"
    PERMATA_VA = "permata_va"

    @property
    def bank(self) -> str:
        """The bank's name for a virtual account; otherwise empty."""
        return VIRTUAL_ACCOUNTS.get(self, "")

    @property
    def has_provider_code(self) -> bool:
        """True if a provider issues a QRIS code or an account number that is sent in the chat."""
        return self is PaymentMethod.DYNAMIC_QRIS or self in VIRTUAL_ACCOUNTS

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


VIRTUAL_ACCOUNTS: Final = {
    PaymentMethod.BCA_VA: "BCA",
    PaymentMethod.BNI_VA: "BNI",
    PaymentMethod.BRI_VA: "BRI",
    PaymentMethod.MANDIRI_VA: "Mandiri",
    PaymentMethod.PERMATA_VA: "Permata",
}
"""The virtual account methods, with their banks' names."""
