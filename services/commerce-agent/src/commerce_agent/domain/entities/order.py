"""The order: from the first item in the basket to the parcel at the door."""

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import TypedDict

from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.events.order_events import (
    OrderCancelled,
    OrderConfirmed,
    OrderDelivered,
    OrderExpired,
    OrderHoldExtended,
    OrderLineSet,
    OrderPaid,
    OrderPrepared,
    OrderRefunded,
    OrderRepriced,
    OrderReversed,
    OrderShipped,
    OrderStarted,
)
from commerce_agent.domain.services.pricing import Charge, ShippingRule, charges, total
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import (
    CustomerId,
    OrderId,
    ProductId,
    ReplyId,
    VariantId,
)
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.recap import Recap
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import CurrencyMismatch, Money

MAX_LINES = 50
MAX_NOTE = 500
MAX_QUANTITY = 100_000
"""No tenant may allow more of one line than this."""
_TIME_TO_ASK = timedelta(minutes=1)
"""So long whoever calls an order off has to find out whether it is paid; then the worker does."""
RECAP_TTL = timedelta(minutes=30)
"""For so long a yes to a recap counts."""


class OrderNotFound(NotFound):
    """There is no such order."""

    code = "order_not_found"
    message = "There is no such order."


class BadOrder(Invalid):
    """An order cannot be like this."""

    code = "bad_order"
    message = "An order cannot be like this."


class BadQuantity(Invalid):
    """One orders at least one, and no more than the shop allows. ``data['most']`` says how many."""

    code = "bad_quantity"
    message = (
        "One orders at least one, and no more than the shop allows. ``data['most']`` says how many."
    )


class LineNotFound(NotFound):
    """This order holds no such thing."""

    code = "order_line_not_found"
    message = "This order holds no such thing."


class NotForSale(Conflict):
    """This product is not on sale."""

    code = "not_for_sale"
    message = "This product is not on sale."


class OrderNotOpen(Conflict):
    """This order cannot be changed any more. ``data['status']`` says why."""

    code = "order_not_open"
    message = "This order cannot be changed any more. ``data['status']`` says why."


class OrderIncomplete(Conflict):
    """Something is missing before this order can be confirmed. ``data['missing']`` names it."""

    code = "order_incomplete"
    message = (
        "Something is missing before this order can be confirmed. ``data['missing']`` names it."
    )


class RecapOutdated(Conflict):
    """The order is not what the customer was shown, or they were shown it too long ago."""

    code = "recap_outdated"
    message = "The order is not what the customer was shown, or they were shown it too long ago."


class IllegalOrderTransition(Conflict):
    """An order in this state cannot become that."""

    code = "illegal_order_transition"
    message = "An order in this state cannot become that."


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderLine:
    """Something ordered, under the name and at the price of the moment it was added."""

    variant_id: VariantId
    product_id: ProductId
    sku: str
    name: str
    unit_price: Money
    quantity: int

    @property
    def amount(self) -> Money:
        return self.unit_price * self.quantity


@dataclass(frozen=True, slots=True, kw_only=True)
class PriceChange:
    """A line whose price the shop has changed since it was added."""

    line: OrderLine
    price: Money


@dataclass(frozen=True, slots=True, kw_only=True)
class CancellationRequest:
    """Somebody wants the order cancelled, and it is not known yet whether it has been paid."""

    actor: str
    reason: str
    at: datetime


@dataclass(eq=False, kw_only=True)
class Order(Aggregate):
    """What one customer buys, in one currency.

    While it is a draft its lines, delivery and charges change; each change makes what the customer
    was shown worthless. From the confirmation on only its status moves, along `OrderStatus`' graph.
    """

    id: OrderId
    tenant_id: TenantId
    customer_id: CustomerId
    currency: str
    created_at: datetime
    status: OrderStatus = OrderStatus.DRAFT
    number: str | None = None
    """For people, such as ``KB-2611-0042``; given at the confirmation."""
    lines: tuple[OrderLine, ...] = ()
    delivery: Delivery | None = None
    charges: tuple[Charge, ...] = ()
    note: str = ""
    shown: Recap | None = None
    shown_at: datetime | None = None
    asked_in: ReplyId | None = None
    """The reply that carries the recap to the customer; ``None``: staff showed it themselves."""
    confirmed_at: datetime | None = None
    expires_at: datetime | None = None
    """Of a confirmed order: the stock is held until then."""
    called_off: CancellationRequest | None = None
    tracking: str = ""
    is_reversed: bool = False
    """Of a refunded order: the provider took its money back, nobody sent it."""
    version: int = 1

    @classmethod
    def start(
        cls, *, tenant_id: TenantId, customer_id: CustomerId, currency: str, at: datetime
    ) -> "Order":
        """Open an empty basket."""
        order = cls(
            id=OrderId(new_id()),
            tenant_id=tenant_id,
            customer_id=customer_id,
            currency=currency,
            created_at=at,
        )
        order._record(OrderStarted(**order._about(at)))
        return order

    @property
    def is_open(self) -> bool:
        """Whether its lines may still change."""
        return self.status is OrderStatus.DRAFT

    def is_overdue(self, at: datetime) -> bool:
        """Whether it holds stock that nobody paid for in time."""
        return self.status.holds_stock and self.expires_at is not None and at >= self.expires_at

    @property
    def subtotal(self) -> Money:
        """What the lines come to."""
        return sum((each.amount for each in self.lines), Money(0, self.currency))

    @property
    def total(self) -> Money:
        """What the customer pays."""
        return total(self.subtotal, self.charges)

    @property
    def recap(self) -> Recap:
        """Everything that a yes would agree to, as it is now."""
        return Recap.of(self._canonical())

    def line(self, variant_id: VariantId) -> OrderLine:
        """Raises `LineNotFound`."""
        for each in self.lines:
            if each.variant_id == variant_id:
                return each
        raise LineNotFound

    def add(
        self, product: Product, variant_id: VariantId, quantity: int, *, most: int, at: datetime
    ) -> OrderLine:
        """Put so many more into the basket; the same variant again makes its line longer.

        A line keeps the price it was added at until `reprice`, so one line never has two.

        Raises:
            OrderNotOpen: it is no draft.
            VariantNotFound, NotForSale: there is nothing to add.
            BadQuantity: none, or the line would hold more than ``most``.
            BadOrder: the basket has no room for another line.
            CurrencyMismatch: the product is priced in another currency.
        """
        self._must_be_open()
        held = next((each for each in self.lines if each.variant_id == variant_id), None)
        _quantity(quantity, most)
        if held is not None:
            return self.set_quantity(variant_id, held.quantity + quantity, most=most, at=at)
        if len(self.lines) >= MAX_LINES:
            raise BadOrder(f"an order has at most {MAX_LINES} lines")
        added = self._offered(product, variant_id, quantity)
        self._put((*self.lines, added))
        self._record(OrderLineSet(**self._about(at), variant_id=variant_id, quantity=quantity))
        return added

    def set_quantity(
        self, variant_id: VariantId, quantity: int, *, most: int, at: datetime
    ) -> OrderLine:
        """Have exactly so many of what is in the basket. Raises as `add`, and `LineNotFound`."""
        self._must_be_open()
        held = self.line(variant_id)
        _quantity(quantity, most)
        changed = replace(held, quantity=quantity)
        if changed != held:
            self._put(changed if each is held else each for each in self.lines)
            self._record(OrderLineSet(**self._about(at), variant_id=variant_id, quantity=quantity))
        return changed

    def remove(self, variant_id: VariantId, *, at: datetime) -> None:
        """Take a line out of the basket. Raises `OrderNotOpen`, `LineNotFound`."""
        self._must_be_open()
        held = self.line(variant_id)
        self._put(each for each in self.lines if each is not held)
        self._record(OrderLineSet(**self._about(at), variant_id=variant_id, quantity=0))

    def deliver_by(self, delivery: Delivery) -> None:
        """Say how it reaches the customer. Raises `OrderNotOpen`."""
        self._must_be_open()
        if delivery != self.delivery:
            self.delivery = delivery
            self._forget_shown()

    def remark(self, note: str) -> None:
        """Keep what the customer wants the shop to know. Raises `OrderNotOpen`, `BadText`."""
        self._must_be_open()
        kept = optional_line(note, field="note", longest=MAX_NOTE)
        if kept != self.note:
            self.note = kept
            self._forget_shown()

    def reprice(self, asked: Mapping[VariantId, Money], *, at: datetime) -> tuple[PriceChange, ...]:
        """Take over the prices that the shop asks now, all at once.

        Returns:
            What is different, with the old lines: the customer is told, and asked again.

        Raises:
            OrderNotOpen: it is no draft; confirmed prices stay.
            CurrencyMismatch: a price is in another currency.
        """
        self._must_be_open()
        changes = tuple(
            PriceChange(line=each, price=asked[each.variant_id])
            for each in self.lines
            if each.variant_id in asked and asked[each.variant_id] != each.unit_price
        )
        if any(change.price.currency != self.currency for change in changes):
            raise CurrencyMismatch(f"this order counts in {self.currency}")
        if changes:
            new = {change.line.variant_id: change.price for change in changes}
            self._put(
                replace(each, unit_price=new.get(each.variant_id, each.unit_price))
                for each in self.lines
            )
            self._record(OrderRepriced(**self._about(at), variant_ids=tuple(new)))
        return changes

    def show(self, rule: ShippingRule, *, at: datetime) -> Recap:
        """Work out the charges and fix what the customer is about to be shown.

        Raises:
            OrderNotOpen: it is no draft.
            OrderIncomplete: it is empty, or nobody said where it goes.
            BadShippingRule, LocationNeeded, TooFar: it cannot go there.
        """
        self._must_be_open()
        if not self.lines:
            raise OrderIncomplete("the order is empty", missing="lines")
        if self.delivery is None:
            raise OrderIncomplete("nobody said where the order goes", missing="delivery")
        self.charges = charges(self.subtotal, self.delivery, rule)
        self.shown, self.shown_at, self.asked_in = self.recap, at, None
        return self.shown

    def ask_in(self, reply_id: ReplyId, recap: Recap) -> None:
        """The recap leaves with this reply; one that holds no longer asks nothing."""
        if self.is_open and self.shown == recap:
            self.asked_in = reply_id

    def confirm(
        self,
        agreed: Recap,
        *,
        number: str,
        hold: timedelta,
        at: datetime,
        in_chat: bool = False,
        note: str = "",
    ) -> None:
        """The customer said yes to what they were shown. ``in_chat``: a yes answers the reply that
        asked, so none counts for a recap that was made anew and has not left. ``note`` is what they
        added to their yes, such as a pick-up time; it is appended to the order's note.

        Raises:
            IllegalOrderTransition: it is no draft.
            RecapOutdated: it was not this, or longer ago than half an hour.
        """
        self._must_lead_to(OrderStatus.CONFIRMED)
        if self.shown is None or self.shown_at is None or agreed != self.shown:
            raise RecapOutdated
        if in_chat and self.asked_in is None:
            raise RecapOutdated
        if self.recap != agreed or at - self.shown_at > RECAP_TTL:
            raise RecapOutdated
        if note.lower() not in self.note.lower():
            notes = "; ".join(filter(None, (self.note, note)))
            self.note = optional_line(notes[:MAX_NOTE], field="note", longest=MAX_NOTE)
        self.status = OrderStatus.CONFIRMED
        self.number = line(number, field="number", longest=30)
        self.confirmed_at, self.expires_at = at, at + hold
        self._record(
            OrderConfirmed(
                **self._about(at),
                number=self.number,
                amount=self.total.amount,
                currency=self.currency,
                expires_at=self.expires_at,
            )
        )

    def hold_until(self, until: datetime, *, at: datetime) -> None:
        """Keep its stock for longer: somebody is paying, or nobody can tell whether they have.

        Raises:
            IllegalOrderTransition: it holds nothing.
        """
        if not self.status.holds_stock:
            raise IllegalOrderTransition(f"an order that is {self.status.value} holds nothing")
        self.expires_at = until
        self._record(OrderHoldExtended(**self._about(at), expires_at=until))

    def expire(self, *, at: datetime) -> None:
        """Nobody paid in time. Raises `IllegalOrderTransition`, also before ``expires_at``."""
        self._must_lead_to(OrderStatus.EXPIRED)
        if not self.is_overdue(at):
            raise IllegalOrderTransition("its time is not over yet")
        self.status = OrderStatus.EXPIRED
        self._record(OrderExpired(**self._about(at), number=self.number or ""))

    def call_off(self, *, actor: str, reason: str, at: datetime) -> None:
        """Keep the wish to cancel it until its payment provider has been asked; the first one
        counts. Raises `IllegalOrderTransition`, `BadText`."""
        self._must_lead_to(OrderStatus.CANCELLED)
        if self.called_off is None:
            why = optional_line(reason, field="reason", longest=500)
            self.called_off = CancellationRequest(actor=actor, reason=why, at=at)
            self.expires_at = at + _TIME_TO_ASK

    def cancel(self, *, actor: str, reason: str, at: datetime) -> None:
        """Call it off before it is paid. Raises `IllegalOrderTransition`, `BadText`."""
        self._must_lead_to(OrderStatus.CANCELLED)
        why = optional_line(reason, field="reason", longest=500)
        self.status = OrderStatus.CANCELLED
        self._record(OrderCancelled(**self._about(at), actor=actor, reason=why))

    def pay(self, *, at: datetime) -> None:
        """The provider has its money. Raises `IllegalOrderTransition`."""
        self._must_lead_to(OrderStatus.PAID)
        self.status, self.expires_at = OrderStatus.PAID, None
        self._record(
            OrderPaid(
                **self._about(at),
                number=self.number or "",
                amount=self.total.amount,
                currency=self.currency,
            )
        )

    def prepare(self, *, at: datetime) -> None:
        """The shop packs it. Raises `IllegalOrderTransition`."""
        self._must_lead_to(OrderStatus.PROCESSING)
        self.status = OrderStatus.PROCESSING
        self._record(OrderPrepared(**self._about(at), number=self.number or ""))

    def ship(self, *, tracking: str = "", at: datetime) -> None:
        """It is on its way. Raises `IllegalOrderTransition`, `BadText`."""
        self._must_lead_to(OrderStatus.SHIPPED)
        self.tracking = optional_line(tracking, field="tracking", longest=100)
        self.status = OrderStatus.SHIPPED
        self._record(
            OrderShipped(**self._about(at), number=self.number or "", tracking=self.tracking)
        )

    def deliver(self, *, at: datetime) -> None:
        """It has arrived. Raises `IllegalOrderTransition`."""
        self._must_lead_to(OrderStatus.DELIVERED)
        self.status = OrderStatus.DELIVERED
        self._record(OrderDelivered(**self._about(at), number=self.number or ""))

    def refund(self, *, at: datetime) -> None:
        """All of the money went back. Raises `IllegalOrderTransition`."""
        self._must_lead_to(OrderStatus.REFUNDED)
        self.status = OrderStatus.REFUNDED
        self._record(
            OrderRefunded(
                **self._about(at),
                number=self.number or "",
                amount=self.total.amount,
                currency=self.currency,
            )
        )

    def reverse(self, *, at: datetime) -> None:
        """The provider took its money back. Raises `IllegalOrderTransition`."""
        self._must_lead_to(OrderStatus.REFUNDED)
        self.status, self.is_reversed = OrderStatus.REFUNDED, True
        self._record(
            OrderReversed(
                **self._about(at),
                number=self.number or "",
                amount=self.total.amount,
                currency=self.currency,
            )
        )

    def _must_be_open(self) -> None:
        if not self.is_open:
            raise OrderNotOpen(status=self.status.value)

    def _must_lead_to(self, target: OrderStatus) -> None:
        if not self.status.can_transition_to(target):
            raise IllegalOrderTransition(
                f"an order that is {self.status.value} cannot become {target.value}",
                status=self.status.value,
                target=target.value,
            )

    def _offered(self, product: Product, variant_id: VariantId, quantity: int) -> OrderLine:
        variant = product.variant(variant_id)
        if not (product.active and variant.active):
            raise NotForSale
        if variant.price.currency != self.currency:
            raise CurrencyMismatch(f"this order counts in {self.currency}")
        return OrderLine(
            variant_id=variant_id,
            product_id=product.id,
            sku=variant.sku,
            name=f"{product.name} {variant.name}".strip(),
            unit_price=variant.price,
            quantity=quantity,
        )

    def _put(self, lines: Iterable[OrderLine]) -> None:
        self.lines = tuple(lines)
        self._forget_shown()

    def _forget_shown(self) -> None:
        """Charges depend on lines and place; what was agreed to is another order now."""
        self.charges = ()
        self.shown = self.shown_at = self.asked_in = None

    def _canonical(self) -> str:
        place = self.delivery
        return json.dumps(
            {
                "order": str(self.id),
                "currency": self.currency,
                "lines": sorted(
                    [each.sku, each.name, each.unit_price.amount, each.quantity]
                    for each in self.lines
                ),
                "charges": [[each.kind, each.label, each.amount.amount] for each in self.charges],
                "total": self.total.amount,
                "delivery": place
                and [
                    place.method,
                    place.address,
                    place.location and [place.location.latitude, place.location.longitude],
                ],
                "note": self.note,
            },
            ensure_ascii=False,
            separators=(",", ":"),
        )

    def _about(self, at: datetime) -> "_About":
        return {
            "tenant_id": self.tenant_id,
            "occurred_at": at,
            "order_id": self.id,
            "customer_id": self.customer_id,
        }


class _About(TypedDict):
    """What all events of an order say."""

    tenant_id: TenantId
    occurred_at: datetime
    order_id: OrderId
    customer_id: CustomerId


def _quantity(quantity: int, most: int) -> None:
    if not 1 <= quantity <= min(most, MAX_QUANTITY):
        raise BadQuantity(most=most)
