"""What a customer pays with when a provider's payment is made in the chat."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class PaymentCode:
    """The content of a QRIS code, or a virtual account number."""

    value: str
    biller: str = ""
    """The company code that Mandiri's bill payment asks for before the number."""
