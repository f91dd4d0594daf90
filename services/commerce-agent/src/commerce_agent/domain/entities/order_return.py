"""Return entity: units of a shipped order that come back, for a refund or an exchange."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from typing import Final

from commerce_agent.domain.events.return_events import ReturnMoved
from commerce_agent.domain.services.catalogue.price_sheets import PriceSheet
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Pack, Unit
from commerce_agent.domain.value_objects.ids import (
    LineId,
    MessageId,
    OrderId,
    ProductId,
    ReturnId,
    TicketId,
    VariantId,
)
from commerce_agent.domain.value_objects.text import paragraph
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.exact import Exact, Tally
from shared.kernel.ids import TenantId

MAX_PHOTOS: Final = 10


class ReturnNotFound(NotFound):
    code = "return_not_found"
    message = "There is no such return."


class IllegalReturnTransition(Conflict):
    code = "illegal_return_transition"
    message = "The return is not at this step. A colleague may have handled it already."


class NotReturnable(Conflict):
    """``data['left']`` is the number of the line's units that can still be returned."""

    code = "not_returnable"
    message = "Only items that were shipped, and not refunded or returned since, can be returned."


class ReturnUnderWay(Conflict):
    code = "return_under_way"
    message = "These items belong to a return. Finish, refuse or cancel it on its page."


class PayoutChanged(Conflict):
    code = "return_payout_changed"
    message = "The amount to give back has changed. Open the return again, and check it."


class BadReturn(Invalid):
    code = "bad_return"
    message = "Choose at least one item of the order, and each item only once."


class ReturnStatus(StrEnum):
    REQUESTED = "requested"
    APPROVED = "approved"
    REFUSED = "refused"
    CANCELLED = "cancelled"
    RECEIVED = "received"
    COMPLETED = "completed"

    @property
    def is_open(self) -> bool:
        return self in _NEXT

    @property
    def waits_for_staff(self) -> bool:
        return self in (ReturnStatus.REQUESTED, ReturnStatus.RECEIVED)

    def can_become(self, target: ReturnStatus) -> bool:
        return target in _NEXT.get(self, ())


_NEXT: Final = {
    ReturnStatus.REQUESTED: (ReturnStatus.APPROVED, ReturnStatus.REFUSED, ReturnStatus.CANCELLED),
    ReturnStatus.APPROVED: (ReturnStatus.RECEIVED, ReturnStatus.CANCELLED),
    ReturnStatus.RECEIVED: (ReturnStatus.COMPLETED, ReturnStatus.CANCELLED),
}


class ReturnReason(StrEnum):
    TOO_SMALL = "too_small"
    TOO_LARGE = "too_large"
    DEFECTIVE = "defective"
    WRONG_ITEM = "wrong_item"
    NOT_AS_DESCRIBED = "not_as_described"
    CHANGED_MIND = "changed_mind"
    OTHER = "other"


@dataclass(frozen=True, slots=True, kw_only=True)
class WantedItem:
    """The variant that replaces a line's units."""

    product_id: ProductId
    variant_id: VariantId
    sku: str
    name: str
    unit_price: Exact
    pack: Pack | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnLine:
    """Some units of one order line."""

    line_id: LineId
    product_id: ProductId
    variant_id: VariantId
    name: str
    quantity: Exact
    reason: ReturnReason
    note: str = ""
    """The customer's words."""
    wanted: WantedItem | None = None
    priced_by: str = ""
    """The member who set the wanted item's price. No discount is taken off such a price."""
    restocked: Exact = 0
    """The units that went back into stock on arrival. The others were written off."""
    unit: Unit = NO_UNIT
    """That of the order's line. The quantities count its steps."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnAmounts:
    """A return's money, in minor units of its order's currency."""

    credit: int = 0
    """The amount that the customer paid, or still owes, for the returned units."""
    price: int = 0
    """The replacement's total, with its shipping fee; zero without one."""
    shipping_fee: int = 0
    deducted: int = 0
    """The part of the credit that lowers what is still due on the order."""

    @property
    def paid(self) -> int:
        """The part of the credit that is money, to refund or to move to the replacement."""
        return self.credit - self.deducted

    @property
    def due(self) -> int:
        """The amount that the customer still pays."""
        return max(self.price - self.paid, 0)

    @property
    def surplus(self) -> int:
        """The amount that the customer gets back."""
        return max(self.paid - self.price, 0)


@dataclass(frozen=True, slots=True, kw_only=True)
class ExchangeTerms:
    """What was agreed for a replacement when its exchange was approved. It never changes."""

    amounts: ReturnAmounts
    prices: PriceSheet | None = None
    """The customer's prices on that day. Release 0.4.0 and earlier did not store them."""


class Return(Aggregate):
    """A request to send units back, and what became of it. Its order's lock guards it.

    The wanted variants are reserved from approval until it is cancelled or completed.
    """

    id: ReturnId
    tenant_id: TenantId
    order_id: OrderId
    ticket_id: TicketId
    lines: tuple[ReturnLine, ...]
    requested_by: str
    created_at: datetime
    status: ReturnStatus = ReturnStatus.REQUESTED
    photo_ids: tuple[MessageId, ...] = ()
    """The customer's messages that carry the photos."""
    is_late: bool = False
    """Requested after the days of the shop's policy."""
    answer: str = ""
    """The last words of staff to the customer, such as an address or why they refuse."""
    amounts: ReturnAmounts | None = None
    """As approved, and once it is completed, as booked."""
    terms: ExchangeTerms | None = None
    received_at: datetime | None = None
    ended_at: datetime | None = None
    """Release 0.4.0 and earlier did not store it."""
    replacement_id: OrderId | None = None
    close_reason: str = ""
    """Why staff closed it. The customer is not told."""
    version: int = 1

    @property
    def is_exchange(self) -> bool:
        return any(each.wanted for each in self.lines)

    @property
    def is_closed(self) -> bool:
        """True if its parcel arrived, and it ended without a refund or a replacement."""
        return self.status is ReturnStatus.CANCELLED and self.received_at is not None

    @property
    def units(self) -> Tally[LineId]:
        return Tally({each.line_id: each.quantity for each in self.lines})

    def announce(self, *, actor: str, at: datetime) -> None:
        """Record the event of the present status."""
        self._record(
            ReturnMoved(
                tenant_id=self.tenant_id,
                occurred_at=at,
                return_id=self.id,
                order_id=self.order_id,
                status=self.status.value,
                actor=actor,
            )
        )

    def add_photos(self, photo_ids: Iterable[MessageId]) -> None:
        """Add photos, each once. Further ones than `MAX_PHOTOS` stay only in the chat."""
        self.photo_ids = tuple(dict.fromkeys((*self.photo_ids, *photo_ids)))[:MAX_PHOTOS]

    def revise(self, lines: Iterable[ReturnLine]) -> None:
        """Replace the lines of a request. Raises `IllegalReturnTransition` once it is decided."""
        if self.status is not ReturnStatus.REQUESTED:
            raise IllegalReturnTransition(status=self.status.value)
        self.lines = tuple(lines)

    def approve(
        self,
        amounts: ReturnAmounts,
        *,
        prices: PriceSheet | None = None,
        answer: str,
        actor: str,
        at: datetime,
    ) -> None:
        """Fix the amounts and an exchange's prices. Raises `IllegalReturnTransition`, `BadText`."""
        self.decide(ReturnStatus.APPROVED, answer=answer, actor=actor, at=at)
        self.amounts = amounts
        if self.is_exchange:
            self.terms = ExchangeTerms(amounts=amounts, prices=prices)

    def decide(self, status: ReturnStatus, *, answer: str, actor: str, at: datetime) -> None:
        """Change the status, with words for the customer. Raises as `approve` does."""
        answer = paragraph(answer, field="answer", max_length=limits.RETURN_NOTE)
        self._become(status, actor, at)
        self.answer = answer

    def receive(self, written_off: Mapping[LineId, Exact], *, actor: str, at: datetime) -> None:
        """Record the parcel's arrival. Raises `IllegalReturnTransition`, `BadReturn`."""
        units = self.units
        if any(key not in units or not 0 <= n <= units[key] for key, n in written_off.items()):
            raise BadReturn("Only units of this return can be written off.")
        self._become(ReturnStatus.RECEIVED, actor, at)
        self.received_at = at
        self.lines = tuple(
            replace(each, restocked=each.quantity - written_off.get(each.line_id, 0))
            for each in self.lines
        )

    def close(self, reason: str, *, actor: str, at: datetime) -> None:
        """End it after its parcel has arrived. Raises `IllegalReturnTransition`, `BadText`."""
        self.require_next(ReturnStatus.COMPLETED)
        self.close_reason = paragraph(reason, field="reason", max_length=limits.RETURN_NOTE)
        self.decide(ReturnStatus.CANCELLED, answer="", actor=actor, at=at)

    def complete(
        self, amounts: ReturnAmounts, replacement_id: OrderId | None, *, actor: str, at: datetime
    ) -> None:
        """Record the replacement, or without one the refund. Raises `IllegalReturnTransition`."""
        self._become(ReturnStatus.COMPLETED, actor, at)
        self.amounts = amounts
        self.replacement_id = replacement_id

    def reopen(self, *, actor: str, at: datetime) -> None:
        """Wait for a refund or a replacement again, because its refund or credit was undone."""
        self.replacement_id = None
        if self.terms and self.amounts:
            self.amounts = replace(self.terms.amounts, deducted=self.amounts.deducted)
        self._set_status(ReturnStatus.RECEIVED, actor, at)

    def undo_approval(
        self, wanted: Mapping[LineId, WantedItem | None], *, actor: str, at: datetime
    ) -> None:
        """Wait for a decision again, with what the request had ``wanted``."""
        self.lines = tuple(
            line
            if wanted.get(line.line_id, line.wanted) == line.wanted
            else replace(line, wanted=wanted[line.line_id], priced_by="")
            for line in self.lines
        )
        self.amounts = None
        self.terms = None
        self.answer = ""
        self._set_status(ReturnStatus.REQUESTED, actor, at)

    def undo_arrival(self, *, actor: str, at: datetime) -> None:
        self.received_at = None
        self.lines = tuple(replace(line, restocked=0) for line in self.lines)
        self._set_status(ReturnStatus.APPROVED, actor, at)

    def resume(self, *, actor: str, at: datetime) -> None:
        """Go on from where it was refused, cancelled or closed."""
        decided = ReturnStatus.APPROVED if self.amounts else ReturnStatus.REQUESTED
        self.answer = ""
        self.close_reason = ""
        self._set_status(ReturnStatus.RECEIVED if self.received_at else decided, actor, at)

    def require_next(self, target: ReturnStatus) -> None:
        """Raise `IllegalReturnTransition` unless the return can move to this status."""
        if not self.status.can_become(target):
            raise IllegalReturnTransition(status=self.status.value, target=target.value)

    def record_deduction(self, amount: int) -> None:
        """Note how much of its value lowers the order's debt, once it has been priced."""
        if self.amounts:
            self.amounts = replace(self.amounts, deducted=amount)

    def restore_price(self, amounts: ReturnAmounts) -> None:
        """Give a reopened exchange the price that an earlier release's refund erased."""
        self.amounts = amounts

    def _become(self, target: ReturnStatus, actor: str, at: datetime) -> None:
        self.require_next(target)
        self._set_status(target, actor, at)

    def _set_status(self, target: ReturnStatus, actor: str, at: datetime) -> None:
        self.status = target
        self.ended_at = None if target.is_open else at
        self.announce(actor=actor, at=at)
