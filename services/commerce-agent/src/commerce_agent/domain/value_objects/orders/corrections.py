"""The changes that are wanted in a placed order, and a customer's request for them."""

from dataclasses import dataclass, fields, replace
from datetime import datetime
from enum import StrEnum

from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from commerce_agent.domain.value_objects.delivery import DeliveryMethod, Location
from commerce_agent.domain.value_objects.ids import CUSTOM_PRODUCT, LineId, ProductId, VariantId
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.text import paragraph
from shared.kernel import limits
from shared.kernel.exact import Exact
from shared.kernel.money import Price


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemChange:
    """The new content of a line, or without ``line_id`` an added item. ``None`` keeps a value."""

    line_id: LineId | None = None
    product_id: ProductId | None = None
    variant_id: VariantId | None = None
    quantity: Exact | None = None
    """Without the units that were refunded. Zero removes the line."""
    is_rounded: bool = False
    """The quantity is in whole steps, so the one that its line rounds to changes nothing."""
    options: tuple[OptionRequest, ...] | None = None
    note: str | None = None
    name: str | None = None
    unit_price: Price | None = None
    """With ``name``, for a custom line. Only staff give them."""

    @property
    def is_custom(self) -> bool:
        return self.product_id == CUSTOM_PRODUCT

    def merged_with(self, later: ItemChange) -> ItemChange:
        """Add a later wish about the same line. Another product starts without the old details."""
        is_other_product = later.product_id not in (None, self.product_id) and self.product_id
        if is_other_product or self.quantity == 0:
            return later
        values = {each.name: getattr(later, each.name) for each in fields(later)}
        return replace(self, **{name: each for name, each in values.items() if each is not None})


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectionRequest:
    """The changes that are wanted in an order. ``None`` keeps a value. Raises `BadText`."""

    method: DeliveryMethod | None = None
    payment_method: PaymentMethod | None = None
    recipient_name: str | None = None
    recipient_phone: str | None = None
    address: str | None = None
    location: Location | None = None
    region_code: str = ""
    """With the next two, the region of ``address``, as in `Delivery`."""
    postal_code: str = ""
    needs_region: bool = False
    scheduled_for: datetime | None = None
    drops_time: bool | None = None
    """Without ``scheduled_for``, the order is wanted as soon as possible."""
    items: tuple[ItemChange, ...] = ()
    note: str | None = None
    """The order's note."""
    words: str = ""
    """The customer's own words, for staff."""
    cancels: bool = False
    """The customer wants the whole order cancelled."""

    def __post_init__(self) -> None:
        object.__setattr__(
            self, "words", paragraph(self.words, field="words", max_length=limits.CUSTOMER_REQUEST)
        )

    @property
    def names_a_change(self) -> bool:
        """True if it has values that a correction can take as they are."""
        return not self.cancels and replace(self, words="") != CorrectionRequest()

    def merged_with(self, later: CorrectionRequest) -> CorrectionRequest:
        """Add a later request. It wins where both name the same value.

        A later change withdraws a request to cancel.
        """
        values = {each.name: getattr(later, each.name) for each in fields(later)}
        items = {each.line_id or ("add", each.variant_id): each for each in self.items}
        for each in later.items:
            key = each.line_id or ("add", each.variant_id)
            items[key] = items[key].merged_with(each) if key in items else each
        words = self.words if later.words in self.words else f"{self.words}\n{later.words}"
        addressed = later if later.address else self
        return replace(
            replace(self, **{name: value for name, value in values.items() if value is not None}),
            location=later.location or (None if later.address else self.location),
            region_code=addressed.region_code,
            postal_code=addressed.postal_code,
            needs_region=addressed.needs_region,
            items=tuple(items.values()),
            words=words[-limits.CUSTOMER_REQUEST :],
        )


class RequestStatus(StrEnum):
    WAITING = "waiting"
    APPROVED = "approved"
    DECLINED = "declined"


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestedCorrection:
    """A customer's latest request to correct an order, with the decision of staff."""

    request: CorrectionRequest
    at: datetime
    status: RequestStatus = RequestStatus.WAITING
    reason: str = ""
    """The reason for declining, as the customer was told."""
