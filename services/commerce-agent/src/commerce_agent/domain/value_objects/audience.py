"""The filters that choose a broadcast's recipients."""

from dataclasses import dataclass
from typing import Final

from commerce_agent.domain.value_objects.ids import LabelId, ProductId
from shared.kernel.errors import Detail, Invalid

_MAX_IDS: Final = 50
_MAX_NUMBERS: Final = {
    "min_orders": 1_000_000,
    "max_orders": 1_000_000,
    "min_spent": 10**14,
    "wrote_within_days": 3650,
    "silent_for_days": 3650,
}


class BadAudience(Invalid):
    """``data['field']`` names the filter."""

    code = "bad_audience"
    message = "A filter is out of range, or contradicts another."


@dataclass(frozen=True, slots=True, kw_only=True)
class Audience:
    """Customers who match every filter that is set. Raises `BadAudience`."""

    label_ids: tuple[LabelId, ...] = ()
    """One of their chats has one of these labels."""
    product_ids: tuple[ProductId, ...] = ()
    """They have paid for one of these products."""
    min_orders: int | None = None
    max_orders: int | None = None
    """Paid orders; zero selects those who have never bought."""
    min_spent: int | None = None
    """In minor units of the shop's currency."""
    wrote_within_days: int | None = None
    silent_for_days: int | None = None

    def __post_init__(self) -> None:
        for name in ("label_ids", "product_ids"):
            if len(getattr(self, name)) > _MAX_IDS:
                raise BadAudience(
                    Detail(
                        "%(name)s may have at most %(limit)s entries", name=name, limit=_MAX_IDS
                    ),
                    field=name,
                )
        for name, maximum in _MAX_NUMBERS.items():
            if not 0 <= (getattr(self, name) or 0) <= maximum:
                raise BadAudience(
                    Detail("%(name)s must be between 0 and %(limit)s", name=name, limit=maximum),
                    field=name,
                )
        if self.max_orders is not None and (self.min_orders or 0) > self.max_orders:
            raise BadAudience("min_orders is greater than max_orders", field="max_orders")
        within = self.wrote_within_days
        if within is not None and (self.silent_for_days or 0) >= within:
            raise BadAudience(
                "wrote_within_days must be greater than zero and than silent_for_days",
                field="wrote_within_days",
            )
