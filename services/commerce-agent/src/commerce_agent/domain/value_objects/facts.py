"""Facts: values supplied by code, which the model may therefore state in a reply."""

from dataclasses import dataclass
from enum import StrEnum


class FactKind(StrEnum):
    """The kinds of value that the reply check looks for in a draft."""

    AMOUNT = "amount"
    NUMBER = "number"
    URL = "url"
    PRODUCT_CODE = "product_code"
    ORDER_NUMBER = "order_number"
    PHONE = "phone"
    ACCOUNT = "account"
    PROMISE = "promise"
    """A claim in words: paid, refunded, free, discounted, shipped."""
    NAME = "name"
    """Supplied only, never searched for: words in a product name do not count as claims."""


@dataclass(frozen=True, slots=True)
class Fact:
    """A value supplied by code that a draft may state. Amounts are digits in minor units."""

    kind: FactKind
    value: str
