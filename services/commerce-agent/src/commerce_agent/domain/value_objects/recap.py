"""Recap: the fingerprint of the order summary that a customer confirms."""

import hashlib
from dataclasses import dataclass

_ALPHABET = "ABCDEFGHJKLMNPQRSTUVWXYZ"
"""Without I and O, which read like digits."""
_DIGITS = "23456789"


@dataclass(frozen=True, slots=True)
class Recap:
    """A hash of everything in an order that the customer agrees to.

    Any change to a line, a price, a fee or the address gives a different recap.
    """

    digest: str
    """SHA-256 over the canonical text, in hexadecimal."""

    @classmethod
    def of(cls, canonical: str) -> "Recap":
        return cls(hashlib.sha256(canonical.encode()).hexdigest())

    @property
    def code(self) -> str:
        """A confirmation code such as ``KR47``, which the customer may type instead of yes."""
        number = int(self.digest[:12], 16)
        number, first = divmod(number, len(_ALPHABET))
        number, second = divmod(number, len(_ALPHABET))
        number, third = divmod(number, len(_DIGITS))
        fourth = number % len(_DIGITS)
        return _ALPHABET[first] + _ALPHABET[second] + _DIGITS[third] + _DIGITS[fourth]
