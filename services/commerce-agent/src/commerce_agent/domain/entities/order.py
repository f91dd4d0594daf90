"""The order entity. Its basket, deal, settlement and fulfilment are in `orders`."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from commerce_agent.domain.entities.orders.approvals import Approval
from commerce_agent.domain.entities.orders.deals import Negotiation
from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.entities.orders.errors import (
    IllegalOrderTransition,
    NoRequestWaiting,
)
from commerce_agent.domain.entities.orders.opening_balance import OpeningBalance
from commerce_agent.domain.entities.orders.refund_book import RefundBook
from commerce_agent.domain.entities.orders.unconfirmed_delivery import UnconfirmedDelivery
from commerce_agent.domain.entities.orders.undo import Undo
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.events.order_events import (
    OrderCancelled,
    OrderCorrected,
    OrderCorrectionDeclined,
    OrderCorrectionRequested,
    OrderStarted,
)
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, ProductId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.cancellation import CancellationRequest
from commerce_agent.domain.value_objects.orders.corrections import (
    CorrectionRequest,
    RequestedCorrection,
    RequestStatus,
)
from commerce_agent.domain.value_objects.orders.deals import DealStatus
from commerce_agent.domain.value_objects.orders.due_date import DueDate
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.orders.terms import EarlierTotal, ParcelFee
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Adjustments, StaffShippingFee
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId, new_id

_CANCELLATION_CHECK_TIMEOUT = timedelta(minutes=1)
"""Time a cancelling caller has to check the payment status before a worker takes over."""
_MAX_EARLIER_TOTALS = 5
"""Each one multiplies the sums that the search for a transfer's orders tries."""


class Order(Negotiation, Approval, UnconfirmedDelivery, OpeningBalance, RefundBook, Undo):
    """One customer's purchase, in one currency.

    Lines, delivery and charges can change only in a draft, and each change invalidates the recap.
    After confirmation they change only through `correct`. An order that `runs_unpaid` stays
    ``confirmed`` while its fulfilment advances; its last payment then moves ``status`` to where the
    goods are.
    """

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
    ) -> Order:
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
            cleaned_reason = optional_line(reason, field="reason", max_length=limits.ORDER_REASON)
            self.called_off = CancellationRequest(
                actor=actor, reason=cleaned_reason, at=at, notify=notify, keep_deposit=keep_deposit
            )
            self.expires_at = at + _CANCELLATION_CHECK_TIMEOUT

    def cancel(self, *, actor: str, reason: str, at: datetime) -> None:
        """Cancel an unpaid order. Raises `IllegalOrderTransition`, `BadText`."""
        self._require_cancellable()
        cleaned_reason = optional_line(reason, field="reason", max_length=limits.ORDER_REASON)
        self._drop_waiting_deal(actor, at)
        self.drop_owed_recap()
        self._move_to(OrderStatus.CANCELLED)  # a waiting proof stays: its money may have arrived
        self._record(OrderCancelled(**self._event_fields(at), actor=actor, reason=cleaned_reason))

    def pay(self, *, at: datetime, keeps_proof: bool = False, by_credit: bool = False) -> None:
        self._drop_waiting_deal("", at)
        super().pay(at=at, keeps_proof=keeps_proof, by_credit=by_credit)

    def expire(self, *, at: datetime) -> None:
        self._drop_waiting_deal("", at)
        super().expire(at=at)

    def take_payment_terms(
        self, adjustments: Adjustments, *, deposit: int, method: PaymentMethod | None, at: datetime
    ) -> None:
        """Give a placed order the terms of an approved deal. Its total stays.

        ``method`` is how a missing deposit is to be paid.
        """
        self.adjustments = adjustments
        self.deposit = deposit
        self.rest_asked_at = None
        self.corrected_at = at
        is_begun = self.fulfilment_status is not FulfilmentStatus.UNFULFILLED
        if self.missing_deposit.amount and not is_begun:
            self.payment_method = method
        self._follow_deposit_deal(at)

    def correct(
        self,
        to: Order,
        *,
        changed: tuple[str, ...],
        actor: str,
        at: datetime,
        term: timedelta | None,
        changes: tuple[dict[str, Any], ...] = (),
    ) -> int:
        """Take the content of a corrected copy, and return the money that is now too much.

        A paid order that became dearer waits for the rest; this is outside the `OrderStatus`
        transitions. One that became cheaper first loses what was waived. The caller moves the
        stock, withdraws the surplus, and pays an order that has nothing outstanding.
        """
        assert self.delivery is not None
        assert to.delivery is not None
        previous = self.total
        earlier_totals = self._totals_before(to)
        if self.is_on_credit and self.due_at == self.delivery.scheduled_for:
            self.due_at = to.delivery.scheduled_for or self.due_at
        elif self.is_on_credit and self.ready and to.ready and self.due_at == self.ready.starts_at:
            self.due_at = to.ready.starts_at
        if to.delivery.scheduled_for != self.delivery.scheduled_for:
            self.hand_over_proposed_at = None
        if self.status.is_paid and to.total.amount > previous.amount:
            self._move_to(OrderStatus.CONFIRMED)
            self.collect_later = False
            self.due_at = self.rest_asked_at = None
        earlier_deal = self.adjustments.deposit_deal
        self.take_content(to)
        if earlier_deal and (deal := self.adjustments.deposit_deal):  # the copy may be older
            self._change_deposit_deal(replace(deal, has_credit=earlier_deal.has_credit))
        self.refunds = to.refunds
        self.corrected_at = at
        self.terms = replace(to.terms, earlier_totals=earlier_totals)
        if self.is_on_credit:
            self._start_credit(at, term)
        self._follow_deposit_deal(at)
        surplus = max(self.settled - self.total.amount, 0)
        waived = min(surplus, self.written_off_as(WriteOffKind.WAIVED))
        self._take_back(WriteOffKind.WAIVED, waived, at, actor)
        self._record(
            OrderCorrected(
                **self._numbered_fields(at),
                amount=self.total.amount,
                previous_amount=previous.amount,
                changes=changes,
                currency=self.currency,
                changed=changed,
                actor=actor,
            )
        )
        return surplus - waived

    def take_content(self, other: Order) -> None:
        """Take all that a correction can change from a priced copy."""
        self.lines = other.lines
        self.delivery = other.delivery
        self.note = other.note
        self.ready = other.ready
        self.charges = other.charges
        self.included_charges = other.included_charges
        self.adjustments = other.adjustments
        self.deposit = other.deposit
        self.payment_method = other.payment_method
        self.terms = other.terms

    def keep_deal_of(self, basket: Order) -> None:
        """Take the deal of the basket that corrected this order, unless its own still waits."""
        if basket.deal is not None and self.waiting_deal is None:
            self.deal = basket.deal

    def request_correction(self, request: CorrectionRequest, *, at: datetime) -> None:
        """Note the customer's request. It takes the place of one that is waiting.

        It also keeps that one's time, unless only one of them is a request to cancel.
        """
        if request != self.waiting_request:
            is_same_kind = self.waiting_request and self.waiting_request.cancels == request.cancels
            since = self.requested.at if self.requested and is_same_kind else at
            self.requested = RequestedCorrection(request=request, at=since)
            self._record(
                OrderCorrectionRequested(**self._numbered_fields(at), cancels=request.cancels)
            )

    def approve_request(self) -> None:
        """Note that a correction answers the waiting request. It cannot answer a request to cancel.

        Raises `NoRequestWaiting`, `CorrectionWaiting`.
        """
        self.require_not_blocked(BlockableStep.CHANGE)
        self._decide_request(RequestStatus.APPROVED)

    def decline_request(self, reason: str, *, actor: str, at: datetime) -> None:
        """Raises `NoRequestWaiting`."""
        self._decide_request(RequestStatus.DECLINED, reason)
        self._record(OrderCorrectionDeclined(**self._numbered_fields(at), actor=actor))

    def reopen_request(self, decision: RequestStatus) -> bool:
        """Undo a decision on the request, unless another has come. Returns whether it did."""
        if self.requested is None or self.requested.status is not decision:
            return False
        self.requested = replace(self.requested, status=RequestStatus.WAITING, reason="")
        return True

    def drop_request(self) -> None:
        """Forget a request that is withdrawn, or whose order has ended."""
        self.requested = None

    def copy_basket_of(self, original: Order) -> None:
        """Start a change from an order's lines, note and approved deal."""
        self.lines = original.lines
        self.note = original.note
        if original.deal and original.deal.status is DealStatus.APPROVED:
            self.deal = original.deal

    def become_change_of(self, original: Order) -> None:
        """Name the order that this draft changes, and take its delivery and payment method."""
        self.replaces = original.id
        self.replaces_number = original.number or ""
        self.is_recorded = original.is_recorded
        self.is_silent = original.is_silent
        self.delivery = original.delivery
        deal = original.adjustments.deposit_deal
        self.payment_method = (deal and deal.deposit_method) or original.payment_method

    def become_correction(self) -> None:
        """Make a change correct its order in place, so that no second order has started."""
        if not self.is_correction:
            self.is_correction = True
            self._events.clear()

    def become_new_order(self, *, at: datetime) -> None:
        """Make the basket of a correction an order of its own, because its order has expired."""
        if self.is_correction:
            self.is_correction = False
            self._record(OrderStarted(**self._event_fields(at)))

    def discard_as_void(self, *, actor: str, at: datetime) -> None:
        """Cancel a change that can no longer be made. A customer who waits is owed a message."""
        is_awaited = self.awaits_approval or self.waiting_deal or self.recap_due_since
        self.cancel(actor=actor, reason="", at=at)
        if self.is_correction and is_awaited:
            self.recap_due_since = at

    def become_staff_change(self, *, notify: bool) -> None:
        """Note that staff make this change, and whether the customer is to be told of it."""
        self.is_staff_change = True
        self.is_quiet_change = not notify

    def become_exchange_of(
        self, original: Order, *, credit: int, fee: StaffShippingFee | None
    ) -> None:
        """Send an exchange's new items where the original went, for ``fee`` if there is one."""
        assert original.delivery is not None
        self.is_silent = original.is_silent
        self.delivery = replace(original.delivery, scheduled_for=None)
        self.adjustments = Adjustments(exchange_of=original.number or "", carried=credit)
        if fee is not None:
            self.adjustments = replace(self.adjustments, shipping_fee=fee)
            if quote := self.delivery.quote:  # it still names the service to book
                self.delivery = replace(self.delivery, quote=replace(quote, fee=fee.amount))

    def carry_money(self, amount: int) -> None:
        """Note the money that an exchange takes over from the original order."""
        self.adjustments = replace(self.adjustments, carried=amount)

    def keep_payment_method_of(self, original: Order) -> None:
        self.payment_method = original.payment_method

    def waive_recap(self, *, at: datetime) -> None:
        """Count the recap as shown, for an exchange whose price has already been agreed."""
        self.shown = self.recap
        self.shown_at = at

    def sell_at_counter(self) -> None:
        self.at_counter = True
        self.place_beside_basket()

    def place_beside_basket(self) -> None:
        self.is_beside_basket = True

    def become_recorded(self, *, agreed_at: datetime) -> None:
        """Stand for a sale that staff agreed with the customer at this time."""
        self.is_recorded = True
        self.created_at = min(agreed_at, self.created_at)  # a phone's clock can be ahead

    def set_silent(self, is_silent: bool) -> None:
        self.is_silent = is_silent

    def become_real(self) -> None:
        """Stop being a test order, because its customer has written to a real number."""
        self.is_test = False

    def plan_ready_day(self, ready: ReadyDay | None) -> None:
        self.ready = ready

    def plan_due_date(self, due_date: DueDate | None) -> None:
        self.due_date = due_date

    def carry_delivery(self, delivery: Delivery | None) -> None:
        """Take a delivery as it is. Unlike `set_delivery`, this ends no fee and no recap."""
        self.delivery = delivery

    def remember_ready_days(
        self, earlier: tuple[tuple[Mapping[ProductId, Exact], ReadyDay | None], ...]
    ) -> None:
        """Keep the days agreed before a correction, in case a later one takes it back."""
        self.terms = replace(self.terms, earlier_ready_days=earlier)

    def remember_parcel_fee(self, parcel: str, fee: ParcelFee) -> None:
        """Keep the fee of the parcel before a correction, in case a later one takes it back."""
        earlier = {**self.terms.earlier_parcels, parcel: fee}
        self.terms = replace(self.terms, earlier_parcels=earlier)

    def drop_free_shipping_threshold(self) -> None:
        """Let the shipping fee stand whatever the corrected subtotal is."""
        self.terms = replace(self.terms, free_from=None, place_free_from=None)

    def charge_parcel(self, fee: ParcelFee) -> None:
        """Give a corrected order the shipping fee of its parcel."""
        assert self.delivery is not None
        self.delivery = replace(self.delivery, quote=fee.quote)
        self.adjustments = replace(self.adjustments, shipping_fee=fee.by_staff)
        self.terms = replace(
            self.terms,
            shipping_fee=fee.amount,
            shipping_label=fee.label,
            place_free_from=fee.free_from,
        )
        if self.terms.payment_label == PaymentMethod.COD.name:
            self.terms = replace(self.terms, min_payment_fee=self.delivery.courier_cod_fee)

    def _totals_before(self, corrected: Order) -> tuple[EarlierTotal, ...]:
        """Return the earlier totals after a correction: the first one, and the latest others."""
        earlier = self.terms.earlier_totals
        present = EarlierTotal(self.total.amount, self.deposit)
        if corrected.total == self.total or present in earlier:
            return earlier
        first, *later = (*earlier, present)
        return (first, *later[1 - _MAX_EARLIER_TOTALS :])

    def _decide_request(self, status: RequestStatus, reason: str = "") -> None:
        if self.requested is None or self.waiting_request is None:
            raise NoRequestWaiting
        self.requested = replace(self.requested, status=status, reason=reason)

    def _drop_waiting_deal(self, actor: str, at: datetime) -> None:
        if self.waiting_deal:
            self.decide_deal(DealStatus.WITHDRAWN, actor=actor, at=at)

    def _require_cancellable(self) -> None:
        self._require_transition(OrderStatus.CANCELLED)
        self.require_goods()
        if self.fulfilment_status in (FulfilmentStatus.SHIPPED, FulfilmentStatus.DELIVERED):
            raise IllegalOrderTransition(
                "an order that has left the shop cannot be cancelled; record its return instead",
                status=self.fulfilment_status.value,
                target=OrderStatus.CANCELLED.value,
            )
