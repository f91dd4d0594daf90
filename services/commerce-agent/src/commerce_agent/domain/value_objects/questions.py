"""The questions that a reply can leave open, and that the customer's next message may answer.

They are stored with the reply, so they hold ids and codes, and none of the customer's words.
"""

import zlib
from dataclasses import dataclass, field
from typing import Literal, TypeAlias

from commerce_agent.domain.value_objects.catalogue.units import Units
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.orders.recap_content import RecapContent
from commerce_agent.domain.value_objects.orders.selling import Recap


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """The question whether to place the order of this recap."""

    kind: Literal["recap"] = "recap"
    order_id: OrderId
    recap: Recap
    unclear_answers: int = field(default=0, compare=False)
    """How often the customer was asked for a plain yes to this recap."""
    content: RecapContent | None = field(default=None, compare=False)
    """``None`` for a recap from before 0.6.0, whose content was never stored."""
    has_refusal: bool = field(default=False, compare=False)
    """The recap says that the customer's way to pay or voucher cannot be used."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CancelQuestion:
    """The question whether to cancel this order or basket."""

    kind: Literal["cancel"] = "cancel"
    order_id: OrderId


@dataclass(frozen=True, slots=True, kw_only=True)
class RegionQuestion:
    """The question in which of these regions an address is."""

    kind: Literal["region"] = "region"
    codes: tuple[str, ...] = ()
    address_checksum: int = 0
    """So that an answer counts for no other address."""
    order: str | None = None
    """The number of the placed order whose new address it is; ``None`` for the basket's."""
    is_estimate: bool = False
    """True if it is for an estimate: for ``quantity`` of ``product``, if that has a handle."""
    product: str | None = None
    quantity: Units = 1

    @staticmethod
    def checksum(address: str) -> int:
        return zlib.crc32(address.encode())

    @staticmethod
    def choice_id(code: str) -> str:
        """Return the id of a region's button or list row."""
        return f"region:{code}"

    def is_about(self, address: str) -> bool:
        return self.address_checksum == self.checksum(address)


OpenQuestion: TypeAlias = Question | CancelQuestion | RegionQuestion
