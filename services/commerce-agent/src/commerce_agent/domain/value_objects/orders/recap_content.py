"""The content of a recap in parts, so that a later recap can be compared with it."""

from dataclasses import dataclass
from typing import NamedTuple

from commerce_agent.domain.value_objects.ids import LineId
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.exact import Exact


class RecapLine(NamedTuple):
    id: LineId
    name: str
    """The catalogue's name. Empty for a custom line, whose name may be personal."""
    quantity: Exact
    amount: int


@dataclass(frozen=True, slots=True, kw_only=True)
class RecapContent:
    """Stored with the recap's question, so it holds the customer's words only as digests."""

    lines: tuple[RecapLine, ...]
    delivery: str
    """A digest of the place, courier, time, parcel's names, replaced order and packs' counts."""
    details: str
    """A digest of the recipient, the sender and the note."""
    has_note: bool
    charges: str
    """A digest of the fees and discounts."""
    payment_method: PaymentMethod | None
    total: int
    deposit: int

    def covers(self, later: RecapContent) -> bool:
        """Check that a yes to this recap also holds for a later one."""
        is_same_order = self._goods == later._goods and self.delivery == later.delivery
        keeps_note = later.has_note or not self.has_note
        costs_no_more = later.total <= self.total and later._due_now <= self._due_now
        return is_same_order and keeps_note and costs_no_more

    @property
    def _goods(self) -> dict[LineId, Exact]:
        return {line.id: line.quantity for line in self.lines}

    @property
    def _due_now(self) -> int:
        return self.deposit or self.total
