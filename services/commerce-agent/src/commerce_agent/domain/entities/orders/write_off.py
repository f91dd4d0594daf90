"""A part of an order's total that the shop does not collect."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum


class WriteOffKind(StrEnum):
    WAIVED = "waived"
    COLLECTION_FEE = "collection_fee"
    """The customer paid it, and a courier or a bank kept it."""
    FEE_BORNE = "fee_borne"
    """Negative: a collection fee that now counts as paid, because the shop stands in for it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WriteOff:
    """An entry in minor units. It never changes: a negative one takes earlier ones back."""

    kind: WriteOffKind
    amount: int
    reason: str
    actor: str
    at: datetime
