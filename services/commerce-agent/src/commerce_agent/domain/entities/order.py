"""Order entity and its life cycle, from draft to delivery or refund."""

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import TypedDict

from commerce_agent.domain.entities.orders.errors import (
    BadOrder,
    BadQuantity,
    IllegalOrderTransition,
    LineAmbiguous,
    LineNotFound,
    NoRequestWaiting,
    NotForSale,
    OrderIncomplete,
    OrderNotFound,
    OrderNotOpen,
    RecapOutdated,
    RestUnpaid,
)
from commerce_agent.domain.entities.orders.line import (
    OrderLine,
    PriceChange,
    canonical_line,
    new_line,
    price_changes,
    with_price,
)
from commerce_agent.domain.entities.orders.write_off import WriteOff, WriteOffKind
from commerce_agent.domain.entities.payments.proof import NoProofWaiting
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.events.order_events import (
    OrderCancelled,
    OrderConfirmed,
    OrderCorrected,
    OrderCorrectionDeclined,
    OrderCorrectionRequested,
    OrderCreditGranted,
    OrderDelivered,
    OrderExpired,
    OrderHoldExtended,
    OrderLineSet,
    OrderPaid,
    OrderPartPaid,
    OrderPrepared,
    OrderProofReceived,
    OrderProofRejected,
    OrderRefunded,
    OrderReopened,
    OrderRepriced,
    OrderRestOverdue,
    OrderRestRequested,
    OrderReturned,
    OrderReversed,
    OrderShipped,
    OrderStarted,
    OrderTrackingSet,
    OrderWrittenOff,
)
from commerce_agent.domain.services.catalogue.line_prices import NO_LOWER_PRICES, LowerPrices
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from commerce_agent.domain.services.pricing import (
    NO_TERMS,
    Bill,
    Charge,
    ChargeKind,
    PriceTerms,
    ShippingRule,
    discounts,
    price,
    total,
)
from commerce_agent.domain.value_objects.catalogue.options import ChosenOption
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.deposits import DepositSettings
from commerce_agent.domain.value_objects.ids import CustomerId, LineId, OrderId, ReplyId, VariantId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.cancellation import CancellationRequest
from commerce_agent.domain.value_objects.orders.corrections import (
    CorrectionRequest,
    RequestedCorrection,
    RequestStatus,
)
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay, not_before
from commerce_agent.domain.value_objects.orders.selling import Recap
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Adjustments, AppliedVoucher, Refunds
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import CurrencyMismatch, Money

__all__ = [
    "MAX_LINES",
    "MAX_QUANTITY",
    "RECAP_TTL",
    "BadOrder",
    "BadQuantity",
    "CancellationRequest",
    "IllegalOrderTransition",
    "LineNotFound",
    "NotForSale",
    "Order",
    "OrderIncomplete",
    "OrderLine",
    "OrderNotFound",
    "OrderNotOpen",
    "PriceChange",
    "RecapOutdated",
]

MAX_LINES = 50
MAX_QUANTITY = 100_000
"""Upper bound for a tenant's own limit on the quantity per line."""
_CANCELLATION_CHECK_TIMEOUT = timedelta(minutes=1)
"""Time a cancelling caller has to check the payment status before a worker takes over."""
RECAP_TTL = timedelta(minutes=30)
"""Time during which the customer can confirm a recap."""
REST_TERM = DepositSettings().term
"""Time to pay the rest of an order that has no due date and no agreed time."""


@dataclass(eq=False, kw_only=True)
class Order(Aggregate):
    """One customer's purchase, in one currency.

    Lines, delivery and charges can change only in a draft, and each change invalidates the recap.
    After confirmation they change only through `correct`. An order that `runs_unpaid` stays
    ``confirmed`` while its fulfilment advances; its last payment then moves ``status`` to where the
    goods are.
    """

    id: OrderId
    tenant_id: TenantId
    customer_id: CustomerId
    currency: str
    created_at: datetime
    status: OrderStatus = OrderStatus.DRAFT
    number: str | None = None
    """Human-readable number such as ``KB-2611-0042``, assigned on confirmation."""
    lines: tuple[OrderLine, ...] = ()
    delivery: Delivery | None = None
    charges: tuple[Charge, ...] = ()
    note: str = ""
    is_test: bool = False
    """Placed through a test channel: it moves no stock or real money and stays out of reports."""
    shown: Recap | None = None
    shown_at: datetime | None = None
    asked_in: ReplyId | None = None
    """The reply that delivers the recap to the customer; ``None`` if staff showed it."""
    confirmed_at: datetime | None = None
    expires_at: datetime | None = None
    """End of the stock reservation of a confirmed order."""
    called_off: CancellationRequest | None = None
    tracking: str = ""
    is_reversed: bool = False
    """True if a refunded order's payment was reversed by the provider, not refunded by staff."""
    version: int = 1
    payment_method: PaymentMethod | None = None
    """``None`` if the shop offers only payment links, or staff placed the order without one."""
    fulfilment_status: FulfilmentStatus = FulfilmentStatus.UNFULFILLED
    proof_at: datetime | None = None
    """Since when a payment proof waits for staff. The reservation does not expire meanwhile."""
    adjustments: Adjustments = field(default_factory=Adjustments)
    included_charges: tuple[Charge, ...] = ()
    """Tax and service charge that the prices already contain. They add nothing to the total."""
    replaces: OrderId | None = None
    """The unpaid order that this one changes. Confirming this order cancels that one."""
    replaces_number: str = ""
    is_quiet_change: bool = False
    """Staff began this change and asked that the customer is not told of it."""
    refunds: Refunds = field(default_factory=Refunds)
    paid: int = 0
    """The money applied to the order, less what was refunded, reversed or taken off again."""
    write_offs: tuple[WriteOff, ...] = ()
    deposit: int = 0
    """The part of the total that is asked for first; zero if all of it is."""
    due_at: datetime | None = None
    """When the rest is due. An order that is part-paid or collected later always has one."""
    collect_later: bool = False
    """The goods may leave the shop before they are paid."""
    rest_asked_at: datetime | None = None
    ready: ReadyDay | None = None
    corrected_at: datetime | None = None
    """The time of the last correction by staff."""
    requested: RequestedCorrection | None = None

    @classmethod
    def start(
        cls,
        *,
        tenant_id: TenantId,
        customer_id: CustomerId,
        currency: str,
        at: datetime,
        is_test: bool = False,
        order_id: OrderId | None = None,
    ) -> "Order":
        """Create an empty draft order."""
        order = cls(
            id=order_id or OrderId(new_id()),
            tenant_id=tenant_id,
            customer_id=customer_id,
            currency=currency,
            created_at=at,
            is_test=is_test,
        )
        order._record(OrderStarted(**order._event_fields(at)))
        return order

    @property
    def is_open(self) -> bool:
        """True while the order is a draft and its lines can change."""
        return self.status is OrderStatus.DRAFT

    @property
    def holds_stock(self) -> bool:
        """True while the order's units are reserved: it is unpaid and still in the shop.

        An expired order holds them only for a late proof, and has no ``expires_at`` meanwhile.
        """
        if self.status is OrderStatus.EXPIRED:
            return self.proof_at is not None and self.expires_at is None
        return self.status.holds_stock and not self.fulfilment_status.is_dispatched

    @property
    def is_paid_at_hand_over(self) -> bool:
        """True for a cash or COD order."""
        return self.payment_method is not None and self.payment_method.is_paid_at_hand_over

    @property
    def is_pick_up(self) -> bool:
        return self.delivery is not None and self.delivery.method is DeliveryMethod.PICK_UP

    @property
    def is_collected_by_courier(self) -> bool:
        """True for a COD order that has left the shop."""
        return self.payment_method is PaymentMethod.COD and self.fulfilment_status.is_dispatched

    @property
    def needs_proof(self) -> bool:
        """True for a transfer or QRIS order."""
        return self.payment_method is not None and self.payment_method.needs_proof

    @property
    def needs_link(self) -> bool:
        """True if the order is paid through a provider's link or code."""
        return self.payment_method is None or self.payment_method.needs_provider

    @property
    def awaits_cash(self) -> bool:
        """True for a cash or COD order that is placed and not paid yet."""
        return self.is_paid_at_hand_over and self.status is OrderStatus.CONFIRMED

    @property
    def is_part_paid(self) -> bool:
        return self.status is OrderStatus.CONFIRMED and self.paid > 0

    @property
    def is_on_credit(self) -> bool:
        """True for a placed order that waits for its `due_at` instead of expiring."""
        # An order that is ready for pick-up stays ready when its only payment is reversed.
        is_ready = self.fulfilment_status.is_dispatched and not self.is_paid_at_hand_over
        is_held = self.paid > 0 or self.collect_later or is_ready
        return self.status is OrderStatus.CONFIRMED and is_held

    @property
    def runs_unpaid(self) -> bool:
        """True if the shop works on the order before it is paid in full."""
        return self.awaits_cash or self.is_on_credit

    @property
    def unpaid_progress(self) -> OrderStatus | None:
        """The status that an unpaid order, once begun, would have if it were paid."""
        started = self.fulfilment_status is not FulfilmentStatus.UNFULFILLED
        return OrderStatus(self.fulfilment_status.value) if self.runs_unpaid and started else None

    @property
    def is_held_for_proof(self) -> bool:
        """True if only a waiting proof keeps the reservation from ending."""
        is_kept = self.is_on_credit or self.unpaid_progress is not None
        has_no_end = self.holds_stock and self.expires_at is None
        return self.proof_at is not None and has_no_end and not is_kept

    @property
    def accepts_proof(self) -> bool:
        """True for an unpaid transfer or QRIS order. An expired one may have been paid late."""
        is_unpaid = self.status in (OrderStatus.CONFIRMED, OrderStatus.EXPIRED)
        return self.needs_proof and is_unpaid and self.called_off is None

    @property
    def is_free_and_in_shop(self) -> bool:
        """True for an order that counts as paid because its total is zero, until it is shipped."""
        return self.status in (OrderStatus.PAID, OrderStatus.PROCESSING) and not self.total.amount

    @property
    def has_unique_amount(self) -> bool:
        return any(each.kind is ChargeKind.UNIQUE_AMOUNT for each in self.charges)

    @property
    def waiting_request(self) -> CorrectionRequest | None:
        """The correction that the customer has asked for, until staff decide."""
        requested = self.requested
        return (
            requested.request if requested and requested.status is RequestStatus.WAITING else None
        )

    def is_overdue(self, at: datetime) -> bool:
        """Check whether the stock reservation has expired without payment."""
        return self.holds_stock and self.expires_at is not None and at >= self.expires_at

    @property
    def subtotal(self) -> Money:
        """The sum of the lines, without charges."""
        return sum((each.amount for each in self.lines), Money(0, self.currency))

    @property
    def total(self) -> Money:
        """The amount the customer pays, including charges."""
        return total(self.subtotal, self.charges)

    @property
    def amount_paid(self) -> Money:
        return Money(self.paid, self.currency)

    @property
    def deposit_amount(self) -> Money | None:
        return Money(self.deposit, self.currency) if self.deposit else None

    @property
    def written_off(self) -> Money:
        return Money(sum(each.amount for each in self.write_offs), self.currency)

    def written_off_as(self, kind: WriteOffKind) -> int:
        return sum(each.amount for each in self.write_offs if each.kind is kind)

    @property
    def settled(self) -> int:
        """The part of the total that needs no more money: paid, written off or refunded."""
        return self.paid + self.written_off.amount + sum(each.amount for each in self.refunds.done)

    @property
    def outstanding(self) -> Money:
        """The amount that would pay the order in full."""
        return Money(max(self.total.amount - self.settled, 0), self.currency)

    @property
    def amount_due(self) -> Money:
        """The customer's debt: zero once the order is paid or has ended."""
        is_owed = self.status in (OrderStatus.DRAFT, OrderStatus.CONFIRMED)
        return self.outstanding if is_owed else Money(0, self.currency)

    @property
    def is_deposit_due(self) -> bool:
        """True if less than all that is outstanding is asked for next."""
        return self.due_now != self.outstanding

    @property
    def due_now(self) -> Money:
        """The next payment: the unpaid part of the deposit, or else all that is outstanding."""
        is_started = self.fulfilment_status is not FulfilmentStatus.UNFULFILLED
        is_deposit_next = not (is_started or self.collect_later or self.rest_asked_at)
        if is_deposit_next and 0 < self.deposit - self.paid < self.outstanding.amount:
            return Money(self.deposit - self.paid, self.currency)
        return self.outstanding

    @property
    def used_voucher(self) -> AppliedVoucher | None:
        """The order's voucher, if it takes anything off."""
        voucher = self.adjustments.voucher
        labels = (each.label for each in self.charges if each.amount.amount < 0)
        return voucher if voucher and voucher.code in labels else None

    @property
    def recap(self) -> Recap:
        """The hash of everything the customer would agree to by confirming now."""
        return Recap.of(self._canonical())

    def line(self, variant_id: VariantId | LineId) -> OrderLine:
        """Return the line with this id, or else the only line of this variant.

        Raises `LineNotFound`, `LineAmbiguous`.
        """
        found = [each for each in self.lines if each.id == variant_id] or [
            each for each in self.lines if each.variant_id == variant_id
        ]
        if not found:
            raise LineNotFound
        if len(found) > 1:
            raise LineAmbiguous(lines=[str(each.id) for each in found])
        return found[0]

    def units_of(self, variant_id: VariantId) -> int:
        """Return a variant's quantity over all its lines."""
        return sum(each.quantity for each in self.lines if each.variant_id == variant_id)

    def add(
        self,
        product: Product,
        variant_id: VariantId,
        quantity: int,
        *,
        most: int,
        at: datetime,
        options: Sequence[OptionRequest] = (),
        note: str = "",
    ) -> OrderLine:
        """Add a quantity of a variant, increasing the line with the same options and note, if any.

        A line keeps its original price until `reprice`, so it never has two prices.

        Raises:
            OrderNotOpen: the order is not a draft.
            BadQuantity: the quantity is below 1, or the variant's lines would exceed ``most``.
            BadOrder: the order already has `MAX_LINES` lines.
            CurrencyMismatch: the product is priced in another currency.
            And as `new_line` does.
        """
        self._require_open()
        _validate_quantity(quantity, most, others=self.units_of(variant_id))
        added = new_line(product, variant_id, quantity, options=options, note=note)
        if added.unit_price.currency != self.currency:
            raise CurrencyMismatch(
                Detail("this order's currency is %(currency)s", currency=self.currency)
            )
        existing = next((each for each in self.lines if each.id == added.id), None)
        if existing is not None:
            return self.set_quantity(existing.id, existing.quantity + quantity, most=most, at=at)
        if len(self.lines) >= MAX_LINES:
            raise BadOrder(Detail("an order has at most %(limit)s lines", limit=MAX_LINES))
        self._set_lines((*self.lines, added))
        self._record_units(variant_id, at)
        return added

    def set_quantity(
        self, variant_id: VariantId | LineId, quantity: int, *, most: int, at: datetime
    ) -> OrderLine:
        """Set the quantity of a line. Raises `OrderNotOpen`, `BadQuantity`, and as `line`."""
        self._require_open()
        existing = self.line(variant_id)
        others = self.units_of(existing.variant_id) - existing.quantity
        _validate_quantity(quantity, most, others=others)
        changed = replace(existing, quantity=quantity)
        if changed != existing:
            self._set_lines(changed if each is existing else each for each in self.lines)
            self._record_units(existing.variant_id, at)
        return changed

    def remove(self, variant_id: VariantId | LineId, *, at: datetime) -> None:
        """Remove a line. Raises `OrderNotOpen`, and as `line`."""
        self._require_open()
        existing = self.line(variant_id)
        self._set_lines(each for each in self.lines if each is not existing)
        self._record_units(existing.variant_id, at)

    def set_delivery(self, delivery: Delivery) -> None:
        """Set the delivery method and address. Raises `OrderNotOpen`."""
        self._require_open()
        if delivery != self.delivery:
            if self.delivery is not None and _destination(delivery) != _destination(self.delivery):
                self.adjustments = replace(self.adjustments, shipping_fee=None)
            self.delivery = delivery
            self._clear_recap()

    def set_note(self, note: str) -> None:
        """Set the customer's note to the shop. Raises `OrderNotOpen`, `BadText`."""
        self._require_open()
        cleaned = optional_line(note, field="note", longest=limits.ORDER_NOTE)
        if cleaned != self.note:
            self.note = cleaned
            self._clear_recap()

    def set_payment_method(self, method: PaymentMethod | None) -> None:
        """Set how the customer pays. Raises `OrderNotOpen`."""
        self._require_open()
        if method is not self.payment_method:
            self.payment_method = method
            self._clear_recap()

    def reprice(
        self,
        asked: Mapping[VariantId, Money],
        *,
        at: datetime,
        options: Mapping[LineId, tuple[ChosenOption, ...]] | None = None,
        lower: LowerPrices = NO_LOWER_PRICES,
    ) -> tuple[PriceChange, ...]:
        """Update all lines to the variants' current prices and the surcharges in ``options``.

        Returns:
            The changes, with the old lines, so that the customer can be asked to confirm again.

        Raises:
            OrderNotOpen: the order is not a draft; confirmed prices are final.
            CurrencyMismatch: a price is in another currency.
        """
        self._require_open()
        if any(each.currency != self.currency for each in asked.values()):
            raise CurrencyMismatch(
                Detail("this order's currency is %(currency)s", currency=self.currency)
            )
        current = lower.apply(
            with_price(each, asked[each.variant_id], (options or {}).get(each.id, each.options))
            if each.variant_id in asked
            else each
            for each in self.lines
        )
        changes = price_changes(self.lines, current)
        self._set_lines(current)
        if changes:
            variant_ids = tuple(dict.fromkeys(each.line.variant_id for each in changes))
            self._record(OrderRepriced(**self._event_fields(at), variant_ids=variant_ids))
        return changes

    def apply_prices(self, lower: LowerPrices) -> None:
        """Give each line the lowest price that it reaches now. Raises `OrderNotOpen`."""
        self._require_open()
        self._set_lines(lower.apply(self.lines))

    def adjust(self, adjustments: Adjustments) -> None:
        """Replace the voucher and what staff have set. Raises `OrderNotOpen`."""
        self._require_open()
        if adjustments != self.adjustments:
            self.adjustments = adjustments
            self._clear_recap()

    def bill(self, rule: ShippingRule, terms: PriceTerms = NO_TERMS) -> Bill:
        """Calculate the charges without changing the order.

        Raises:
            OrderIncomplete: it has no lines or no delivery method.
            BadShippingRule, LocationNeeded, TooFar: it cannot be delivered to that address.
        """
        if not self.lines:
            raise OrderIncomplete("the order is empty", missing="lines")
        if self.delivery is None:
            raise OrderIncomplete("the order has no delivery method", missing="delivery")
        return price(self.lines, self.delivery, rule, self.adjustments, terms)

    def show(self, rule: ShippingRule, *, at: datetime, terms: PriceTerms = NO_TERMS) -> Recap:
        """Calculate the charges and record the recap that the customer will be shown.

        Raises `OrderNotOpen`, and as `bill` does.
        """
        self._require_open()
        bill = self.bill(rule, terms)
        self.charges, self.included_charges = bill.charges, bill.included
        self.deposit, self.ready = bill.deposit, terms.ready
        self.shown, self.shown_at, self.asked_in = self.recap, at, None
        return self.shown

    def record_recap_reply(self, reply_id: ReplyId, recap: Recap) -> None:
        """Record the reply that delivers the recap. An outdated recap is ignored."""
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
        scheduled_for: datetime | None = None,
    ) -> None:
        """Confirm the order against the recap that the customer agreed to.

        With ``in_chat``, the recap must have been sent in a reply: a regenerated recap that was
        never sent cannot be confirmed. ``note`` is text that came with the confirmation, such as a
        pick-up time, and is appended to the order's note. ``scheduled_for`` is the time that it
        names; the stored hash then covers it.

        Raises:
            IllegalOrderTransition: the order is not a draft.
            RecapOutdated: the recap differs from the order or is older than `RECAP_TTL`.
        """
        self._require_transition(OrderStatus.CONFIRMED)
        if self.shown is None or self.shown_at is None or agreed != self.shown:
            raise RecapOutdated
        if in_chat and self.asked_in is None:
            raise RecapOutdated
        if self.recap != agreed or at - self.shown_at > RECAP_TTL:
            raise RecapOutdated
        if scheduled_for is not None:
            self._add_agreed_time(scheduled_for)
        if note.lower() not in self.note.lower():
            notes = "; ".join(filter(None, (self.note, note)))
            self.note = optional_line(
                notes[: limits.ORDER_NOTE], field="note", longest=limits.ORDER_NOTE
            )
        self.status = OrderStatus.CONFIRMED
        self.number = line(number, field="number", longest=limits.ORDER_NUMBER)
        self.confirmed_at, self.expires_at = at, self.reservation_start(at) + hold
        self._record(
            OrderConfirmed(
                **self._event_fields(at),
                number=self.number,
                amount=self.total.amount,
                currency=self.currency,
                expires_at=self.expires_at,
                payment_method=self.payment_method,
            )
        )

    def reservation_start(self, at: datetime, scheduled_for: datetime | None = None) -> datetime:
        """Count from the agreed time or ready day for cash and COD, which are paid no earlier."""
        agreed = scheduled_for or (self.delivery.scheduled_for if self.delivery else None)
        return not_before(self.ready, max(at, agreed or at)) if self.is_paid_at_hand_over else at

    def hold_until(self, until: datetime, *, at: datetime) -> None:
        """Extend the stock reservation while a payment is in progress or its status is unknown.

        Raises:
            IllegalOrderTransition: the order has no reserved stock.
        """
        if not self.holds_stock:
            raise IllegalOrderTransition(
                Detail(
                    "an order that is %(status)s has no reserved stock", status=self.status.value
                )
            )
        if self.is_on_credit and self.called_off is None:
            return
        self.expires_at = until
        self._record(OrderHoldExtended(**self._event_fields(at), expires_at=until))

    def receive_proof(self, *, at: datetime, is_reserved_again: bool = False) -> None:
        """Wait for staff to check a payment proof. Raises `IllegalOrderTransition`.

        ``is_reserved_again`` says that the caller has reserved an expired order's stock for it.
        """
        if self.number is None:
            raise IllegalOrderTransition("the order is not waiting for a transfer or QRIS payment")
        self.proof_at = self.proof_at or at
        if (self.holds_stock or is_reserved_again) and self.called_off is None:
            self.expires_at = None
        self._record(OrderProofReceived(**self._event_fields(at), number=self.number or ""))

    def close_proof(self, *, hold: timedelta, at: datetime) -> None:
        """Wait for payment again, with a new reservation time. Raises `NoProofWaiting`.

        An expired order gets none: the reservation for its late proof ends now.
        """
        if self.proof_at is None:
            raise NoProofWaiting
        if self.is_held_for_proof:
            is_expired = self.status is OrderStatus.EXPIRED
            self.expires_at = at if is_expired else self.reservation_start(at) + hold
        self.proof_at = None

    def reject_proof(self, *, actor: str, hold: timedelta, at: datetime) -> None:
        """Do as `close_proof`, because the money has not arrived."""
        self.close_proof(hold=hold, at=at)
        self._record(
            OrderProofRejected(**self._event_fields(at), number=self.number or "", actor=actor)
        )

    def expire(self, *, at: datetime) -> None:
        """Expire an unpaid order. Raises `IllegalOrderTransition`, also before ``expires_at``."""
        self._require_transition(OrderStatus.EXPIRED)
        if not self.is_overdue(at):
            raise IllegalOrderTransition("the order's stock reservation has not expired yet")
        self.status = OrderStatus.EXPIRED
        self._record(OrderExpired(**self._event_fields(at), number=self.number or ""))

    def request_cancellation(
        self,
        *,
        actor: str,
        reason: str,
        at: datetime,
        notify: bool = False,
        keep_deposit: bool = False,
    ) -> None:
        """Record a cancellation request, pending a status check with the payment provider.

        Only the first request counts. Raises `IllegalOrderTransition`, `BadText`.
        """
        self._require_cancellable()
        if self.called_off is None:
            cleaned_reason = optional_line(reason, field="reason", longest=limits.ORDER_REASON)
            self.called_off = CancellationRequest(
                actor=actor, reason=cleaned_reason, at=at, notify=notify, keep_deposit=keep_deposit
            )
            self.expires_at = at + _CANCELLATION_CHECK_TIMEOUT

    def cancel(self, *, actor: str, reason: str, at: datetime) -> None:
        """Cancel an unpaid order. Raises `IllegalOrderTransition`, `BadText`."""
        self._require_cancellable()
        cleaned_reason = optional_line(reason, field="reason", longest=limits.ORDER_REASON)
        self.status = OrderStatus.CANCELLED  # a waiting proof stays: its money may have arrived
        self._record(OrderCancelled(**self._event_fields(at), actor=actor, reason=cleaned_reason))

    def receive(
        self, amount: int, *, at: datetime, term: timedelta = REST_TERM, is_carried: bool = False
    ) -> None:
        """Count money that was applied to the order. `pay` follows if nothing is outstanding.

        After a part payment the order no longer expires. An expired one is placed again, so the
        caller must have reserved its stock.

        Raises:
            IllegalOrderTransition: the order does not wait for payment.
            BadOrder: the amount is more than is outstanding.
        """
        self._require_settles(amount)
        self.paid += amount
        if not self.outstanding.amount:
            return
        self.status = OrderStatus.CONFIRMED
        self._start_credit(at, term)
        self._record(
            OrderPartPaid(
                **self._event_fields(at),
                number=self.number or "",
                amount=amount,
                amount_due=self.amount_due.amount,
                currency=self.currency,
                is_carried=is_carried,
            )
        )

    def withdraw(self, amount: int) -> None:
        """Count money that no longer pays the order. The caller decides what becomes of it."""
        self.paid -= amount

    def write_off(
        self, amount: int, kind: WriteOffKind, *, reason: str, actor: str, at: datetime
    ) -> None:
        """Give up a part of the total. Raises `BadText`, and as `receive` does."""
        self._require_settles(amount)
        reason = optional_line(reason, field="reason", longest=limits.ORDER_REASON)
        self.write_offs += (WriteOff(kind=kind, amount=amount, reason=reason, actor=actor, at=at),)
        self._record(
            OrderWrittenOff(
                **self._event_fields(at),
                number=self.number or "",
                kind=kind.value,
                amount=amount,
                currency=self.currency,
                actor=actor,
            )
        )

    def allow_collect_later(
        self,
        *,
        at: datetime,
        due_at: datetime | None = None,
        term: timedelta = REST_TERM,
        actor: str = "",
    ) -> None:
        """Let the goods leave before they are paid. Raises `IllegalOrderTransition`."""
        if self.status is not OrderStatus.CONFIRMED or self.called_off is not None:
            raise IllegalOrderTransition(
                "only an order that awaits payment can be collected later", status=self.status.value
            )
        if self.collect_later and due_at in (None, self.due_at):
            return
        self.collect_later, self.rest_asked_at = True, None
        self.due_at = due_at or self.due_at or not_before(self.ready, at + term)
        self._start_credit(at)
        self._record(
            OrderCreditGranted(
                **self._event_fields(at), number=self.number or "", due_at=self.due_at, actor=actor
            )
        )

    def request_rest(self, *, at: datetime, actor: str = "") -> None:
        """Note that the customer is asked for all that is outstanding."""
        self.rest_asked_at = at
        self._record(
            OrderRestRequested(**self._event_fields(at), number=self.number or "", actor=actor)
        )

    def report_overdue(self, *, at: datetime) -> None:
        self._record(
            OrderRestOverdue(
                **self._event_fields(at),
                number=self.number or "",
                amount_due=self.amount_due.amount,
                currency=self.currency,
            )
        )

    def pay(self, *, at: datetime, keeps_proof: bool = False) -> None:
        """Mark the order as paid. Raises `IllegalOrderTransition`.

        A cash or COD order's proof keeps waiting: its customer may have paid twice.
        """
        self._require_transition(OrderStatus.PAID)
        self.status, self.expires_at = OrderStatus.PAID, None
        if not (keeps_proof or self.is_paid_at_hand_over):
            self.proof_at = None
        if self.fulfilment_status is not FulfilmentStatus.UNFULFILLED:
            self.status = OrderStatus(self.fulfilment_status.value)
        self._record(
            OrderPaid(
                **self._event_fields(at),
                number=self.number or "",
                amount=self.total.amount,
                currency=self.currency,
                is_correction=at == self.corrected_at,
            )
        )

    def correct(
        self, to: "Order", *, changed: tuple[str, ...], actor: str, at: datetime, term: timedelta
    ) -> int:
        """Take the content of a corrected copy, and return the money that is now too much.

        A paid order that became dearer waits for the rest; this is outside the `OrderStatus`
        transitions. One that became cheaper first loses what was waived. The caller moves the
        stock, withdraws the surplus, and pays an order that has nothing outstanding.
        """
        assert self.delivery is not None
        assert to.delivery is not None
        previous = self.total
        if self.is_on_credit and self.due_at == self.delivery.scheduled_for:
            self.due_at = to.delivery.scheduled_for or self.due_at
        self.lines, self.delivery, self.note, self.ready = to.lines, to.delivery, to.note, to.ready
        self.charges, self.included_charges = to.charges, to.included_charges
        self.adjustments, self.refunds, self.corrected_at = to.adjustments, to.refunds, at
        if self.deposit >= self.total.amount:
            self.deposit = 0
        if self.status.is_paid and self.total.amount > previous.amount:
            self.status, self.collect_later = OrderStatus.CONFIRMED, False
            self.due_at = self.rest_asked_at = None
        if self.is_on_credit:
            self._start_credit(at, term)
        surplus = max(self.settled - self.total.amount, 0)
        if waived := min(surplus, self.written_off_as(WriteOffKind.WAIVED)):
            entry = WriteOff(
                kind=WriteOffKind.WAIVED, amount=-waived, reason="", actor=actor, at=at
            )
            self.write_offs += (entry,)
        self._record(
            OrderCorrected(
                **self._event_fields(at),
                number=self.number or "",
                amount=self.total.amount,
                previous_amount=previous.amount,
                currency=self.currency,
                changed=changed,
                actor=actor,
            )
        )
        return surplus - waived

    def request_correction(self, request: CorrectionRequest, *, at: datetime) -> None:
        """Note the customer's request. It takes the place and the time of one that is waiting."""
        if request != self.waiting_request:
            since = self.requested.at if self.requested and self.waiting_request else at
            self.requested = RequestedCorrection(request=request, at=since)
            self._record(
                OrderCorrectionRequested(**self._event_fields(at), number=self.number or "")
            )

    def approve_request(self) -> None:
        """Note that a correction answers the waiting request. Raises `NoRequestWaiting`."""
        self._decide_request(RequestStatus.APPROVED)

    def decline_request(self, reason: str, *, actor: str, at: datetime) -> None:
        """Raises `NoRequestWaiting`."""
        self._decide_request(RequestStatus.DECLINED, reason)
        self._record(
            OrderCorrectionDeclined(**self._event_fields(at), number=self.number or "", actor=actor)
        )

    def prepare(self, *, at: datetime) -> None:
        """Mark the order as processing. Raises `IllegalOrderTransition`."""
        self._fulfil(FulfilmentStatus.PROCESSING)
        self._record(OrderPrepared(**self._event_fields(at), number=self.number or ""))

    def ship(self, *, tracking: str = "", at: datetime) -> None:
        """Mark the order as shipped. Without ``tracking``, it keeps the number that it has.

        Raises `IllegalOrderTransition`, `BadText`.
        """
        cleaned_tracking = optional_line(tracking, field="tracking", longest=limits.TRACKING_NUMBER)
        self._fulfil(FulfilmentStatus.SHIPPED)
        self.tracking = cleaned_tracking or self.tracking
        self._record(
            OrderShipped(**self._event_fields(at), number=self.number or "", tracking=self.tracking)
        )

    def set_tracking(self, tracking: str, *, at: datetime) -> None:
        """Set or clear the tracking number, before or after shipping. Raises `BadText`."""
        cleaned = optional_line(tracking, field="tracking", longest=limits.TRACKING_NUMBER)
        if cleaned != self.tracking:
            self.tracking = cleaned
            self._record(
                OrderTrackingSet(
                    **self._event_fields(at),
                    number=self.number or "",
                    is_shipped=self.fulfilment_status.is_dispatched,
                )
            )

    def deliver(self, *, at: datetime) -> None:
        """Mark the order as delivered. Raises `IllegalOrderTransition`."""
        self._fulfil(FulfilmentStatus.DELIVERED)
        self._record(OrderDelivered(**self._event_fields(at), number=self.number or ""))

    def take_back(self, *, at: datetime) -> None:
        """Record that an unpaid parcel came back. Raises `IllegalOrderTransition`."""
        if not self.runs_unpaid or self.called_off is not None:
            raise IllegalOrderTransition(
                "only an unpaid cash or COD order can be returned", status=self.status.value
            )
        self._fulfil(FulfilmentStatus.RETURNED)
        self._record(OrderReturned(**self._event_fields(at), number=self.number or ""))

    def refund(self, *, at: datetime) -> None:
        """Mark the order as fully refunded. Raises `IllegalOrderTransition`."""
        self._require_transition(OrderStatus.REFUNDED)
        self.status = OrderStatus.REFUNDED
        self._record(
            OrderRefunded(
                **self._event_fields(at),
                number=self.number or "",
                amount=self.total.amount,
                currency=self.currency,
            )
        )

    def reverse(self, *, at: datetime) -> None:
        """Mark the order as refunded by a provider reversal. Raises `IllegalOrderTransition`."""
        self._require_transition(OrderStatus.REFUNDED)
        self.status, self.is_reversed = OrderStatus.REFUNDED, True
        self._record(
            OrderReversed(
                **self._event_fields(at),
                number=self.number or "",
                amount=self.total.amount,
                currency=self.currency,
            )
        )

    @property
    def can_reopen(self) -> bool:
        """True if the order would wait for payment again after a reversal."""
        return self.status.is_paid or self.status is OrderStatus.CONFIRMED

    def reopen(self, *, hold: timedelta, at: datetime) -> None:
        """Wait for payment again, after money was withdrawn. Write-offs are taken back.

        This change is outside the `OrderStatus` transitions. An order that `runs_unpaid` keeps its
        fulfilment, and one that has left the shop is collected later. Any other begins again.

        Raises:
            IllegalOrderTransition: the order has ended.
        """
        if not self.can_reopen:
            raise IllegalOrderTransition(
                Detail("an order that is %(status)s cannot be reopened", status=self.status.value)
            )
        self.status = OrderStatus.CONFIRMED
        for kind in WriteOffKind:
            if amount := self.written_off_as(kind):
                self.write_offs += (
                    WriteOff(kind=kind, amount=-amount, reason="", actor="", at=at),
                )
        is_ready = self.is_pick_up and self.fulfilment_status is FulfilmentStatus.SHIPPED
        if self.fulfilment_status.is_dispatched and not (is_ready or self.is_paid_at_hand_over):
            self.collect_later = True
        if not self.runs_unpaid:
            self.fulfilment_status = FulfilmentStatus.UNFULFILLED
        if self.is_on_credit:
            self._start_credit(at)
        else:
            self.due_at = self.rest_asked_at = None
            if self.called_off is None or self.expires_at is None:
                expires = self.fulfilment_status is FulfilmentStatus.UNFULFILLED
                self.expires_at = self.reservation_start(at) + hold if expires else None
        self._record(
            OrderReopened(
                **self._event_fields(at), number=self.number or "", expires_at=self.expires_at
            )
        )

    def _decide_request(self, status: RequestStatus, reason: str = "") -> None:
        if self.requested is None or self.waiting_request is None:
            raise NoRequestWaiting
        self.requested = replace(self.requested, status=status, reason=reason)

    def _require_settles(self, amount: int) -> None:
        self._require_transition(OrderStatus.PAID)
        if not 0 < amount <= self.outstanding.amount:
            raise BadOrder(
                "The amount must be more than zero and at most what is still due.",
                due=self.outstanding.amount,
            )

    def _start_credit(self, at: datetime, term: timedelta = REST_TERM) -> None:
        """Replace the expiry with a due date: the agreed time, or else after ``term``."""
        agreed = self.delivery.scheduled_for if self.delivery else None
        due_at = agreed if agreed and agreed > at else at + term
        self.due_at = self.due_at or not_before(self.ready, due_at)
        if self.called_off is None:  # a pending cancellation is finished at that time
            self.expires_at = None

    def _needs_payment_for(self, target: FulfilmentStatus) -> bool:
        """Check whether the goods would leave the shop unpaid. Ready for pick-up is not gone."""
        if self.is_paid_at_hand_over or self.collect_later:
            return False
        dispatched = FulfilmentStatus.DELIVERED if self.is_pick_up else FulfilmentStatus.SHIPPED
        return target is dispatched

    def _add_agreed_time(self, time: datetime) -> None:
        """Add the time that came with the yes. Raises `RecapOutdated` if the recap has another."""
        if self.delivery is None or self.delivery.scheduled_for not in (None, time):
            raise RecapOutdated
        self.delivery = replace(self.delivery, scheduled_for=time)
        self.shown = self.recap

    def _fulfil(self, target: FulfilmentStatus) -> None:
        """Advance the fulfilment. An unpaid order keeps its status and stops expiring."""
        if not self.runs_unpaid or self.called_off is not None:
            self._require_transition(OrderStatus(target.value))
            self.status = OrderStatus(target.value)
        elif not self.fulfilment_status.can_transition_to(target):
            raise IllegalOrderTransition(
                Detail(
                    "an order that is %(status)s cannot become %(target)s",
                    status=self.fulfilment_status.value,
                    target=target.value,
                ),
                status=self.fulfilment_status.value,
                target=target.value,
            )
        elif self._needs_payment_for(target):
            raise RestUnpaid(due=self.amount_due.amount)
        self.fulfilment_status, self.expires_at = target, None

    def _require_cancellable(self) -> None:
        self._require_transition(OrderStatus.CANCELLED)
        if self.fulfilment_status in (FulfilmentStatus.SHIPPED, FulfilmentStatus.DELIVERED):
            raise IllegalOrderTransition(
                "an order that has left the shop cannot be cancelled; record its return instead",
                status=self.fulfilment_status.value,
                target=OrderStatus.CANCELLED.value,
            )

    def _require_open(self) -> None:
        if not self.is_open:
            raise OrderNotOpen(status=self.status.value)

    def _require_transition(self, target: OrderStatus) -> None:
        if not self.status.can_transition_to(target):
            raise IllegalOrderTransition(
                Detail(
                    "an order that is %(status)s cannot become %(target)s",
                    status=self.status.value,
                    target=target.value,
                ),
                status=self.status.value,
                target=target.value,
            )

    def _record_units(self, variant_id: VariantId, at: datetime) -> None:
        units = self.units_of(variant_id)
        self._record(OrderLineSet(**self._event_fields(at), variant_id=variant_id, quantity=units))

    def _set_lines(self, lines: Iterable[OrderLine]) -> None:
        if (changed := tuple(lines)) != self.lines:
            self.lines = changed
            self._clear_recap()

    def _clear_recap(self) -> None:
        """Clear the recap, and all charges but the discounts, which depend only on the lines."""
        self.charges, self.included_charges = discounts(self.lines, self.adjustments), ()
        self.deposit, self.ready = 0, None
        self.shown = self.shown_at = self.asked_in = None

    def _canonical(self) -> str:
        delivery = self.delivery
        return json.dumps(
            {
                "order": str(self.id),
                "currency": self.currency,
                "lines": sorted(map(canonical_line, self.lines)),
                **({"replaces": str(self.replaces)} if self.replaces else {}),
                "charges": [
                    [each.kind, each.label, each.amount.amount]
                    for each in (*self.charges, *self.included_charges)
                ],
                "total": self.total.amount,
                "delivery": delivery
                and [
                    delivery.method,
                    delivery.address,
                    delivery.location and [delivery.location.latitude, delivery.location.longitude],
                    *delivery.agreed_details(),
                ],
                "note": self.note,
                **({"payment": self.payment_method} if self.payment_method else {}),
                **({"deposit": self.deposit} if self.deposit else {}),
                **({"ready": self.ready.day.isoformat()} if self.ready else {}),
            },
            ensure_ascii=False,
            separators=(",", ":"),
        )

    def _event_fields(self, at: datetime) -> "_EventFields":
        return {
            "tenant_id": self.tenant_id,
            "occurred_at": at,
            "order_id": self.id,
            "customer_id": self.customer_id,
        }


class _EventFields(TypedDict):
    """Fields common to all order events."""

    tenant_id: TenantId
    occurred_at: datetime
    order_id: OrderId
    customer_id: CustomerId


def _destination(delivery: Delivery) -> tuple[object, ...]:
    """Return what a shipping fee from staff was set for."""
    return delivery.method, delivery.address, delivery.location


def _validate_quantity(quantity: int, max_quantity: int, *, others: int) -> None:
    """Check a quantity, with the ``others`` units of the same variant, against the limit."""
    if not 1 <= quantity <= min(max_quantity, MAX_QUANTITY) - others:
        raise BadQuantity(most=max_quantity)
