"""The money of an order: what is due, and how it is paid, given up or taken back."""

from dataclasses import replace
from datetime import datetime, timedelta

from commerce_agent.domain.entities.orders.errors import (
    AdvanceUnpaid,
    BadOrder,
    IllegalOrderTransition,
)
from commerce_agent.domain.entities.orders.state import OrderState
from commerce_agent.domain.entities.orders.write_off import WriteOff, WriteOffKind
from commerce_agent.domain.entities.payments.proof import NoProofWaiting
from commerce_agent.domain.events.order_events import (
    OrderCreditGranted,
    OrderExpired,
    OrderHoldExtended,
    OrderPaid,
    OrderPartPaid,
    OrderPaymentQuestioned,
    OrderProofReceived,
    OrderProofRejected,
    OrderRefunded,
    OrderReopened,
    OrderRestOverdue,
    OrderRestRequested,
    OrderResumed,
    OrderReversed,
    OrderWrittenOff,
)
from commerce_agent.domain.services.pricing import add_rounding
from commerce_agent.domain.value_objects.deposits import DEFAULT_DUE_DAYS
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.ready_day import not_before
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import DepositDeal, StaffCredit
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.money import Money

REST_TERM = timedelta(days=DEFAULT_DUE_DAYS)
"""Time to pay the rest of an order that has no due date and no agreed time."""


class Settlement(OrderState):
    """The part of `Order` that waits for payment and counts it."""

    write_offs: tuple[WriteOff, ...] = ()
    is_reversed: bool = False
    """True if a refunded order's payment was reversed by the provider, not refunded by staff."""
    due_at: datetime | None = None
    """When the rest is due. An order that is part-paid or collected later always has one."""
    agreed_due_at: datetime | None = None
    """The day to pay that was agreed without credit. No default takes its place."""
    rest_asked_at: datetime | None = None
    payment_known_at: datetime | None = None
    """When money last came, or staff last dealt with what is unpaid."""
    lost_time_added_at: datetime | None = None
    """When an outage last moved ``expires_at``. No time before this is added again."""
    collected_at: datetime | None = None
    """When a COD parcel was delivered, so that its courier took the money."""
    courier_account_id: MoneyAccountId | None = None
    courier_holds: int = 0
    """What that account has been charged for this order. It follows `held_by_courier`."""
    uncollected: int = 0
    """The part of a COD order's debt that arose after dispatch, so that no courier collects it."""
    advanced: int = 0
    """The shop's own money that was refunded, or passed to a replacement, before the order's money
    came. The next receipts repay it."""

    @property
    def needs_proof(self) -> bool:
        """True for a transfer or QRIS order."""
        return self.payment_method is not None and self.payment_method.needs_proof

    @property
    def needs_link(self) -> bool:
        """True if the order is paid through a provider's link or code."""
        return self.payment_method is None or self.payment_method.needs_provider

    @property
    def renews_link(self) -> bool:
        """True if a new link is sent when a replacement, which closed it, is dropped."""
        return self.needs_link and self.notifies()

    @property
    def awaits_cash(self) -> bool:
        """True for a cash or COD order that is placed and not paid yet."""
        return self.is_paid_at_hand_over and self.status is OrderStatus.CONFIRMED

    @property
    def is_sent_cod(self) -> bool:
        """True for a parcel that has left with a courier who is to collect its money."""
        is_cod = self.payment_method is PaymentMethod.COD and not self.collect_later
        is_out = self.fulfilment_status in (FulfilmentStatus.SHIPPED, FulfilmentStatus.DELIVERED)
        return is_cod and is_out

    @property
    def awaits_remittance(self) -> bool:
        """True for a delivered COD order whose courier has the customer's money."""
        is_delivered = self.is_sent_cod and self.fulfilment_status is FulfilmentStatus.DELIVERED
        owes_only_customer = self.uncollected > 0 and self.outstanding.amount <= self.uncollected
        return self.awaits_cash and is_delivered and not owes_only_customer

    @property
    def awaits_payout(self) -> bool:
        """True for a real parcel whose money a courier holds, or is on the way to collect."""
        is_on_the_road = self.is_sent_cod and self.fulfilment_status is FulfilmentStatus.SHIPPED
        is_with_courier = self.awaits_remittance or (self.awaits_cash and is_on_the_road)
        return is_with_courier and self.outstanding.amount > 0 and not self.is_test

    @property
    def held_by_courier(self) -> Money:
        """What the courier collected and has not paid out. No return or refund changes it."""
        held = self.outstanding.amount - self.uncollected if self.awaits_remittance else 0
        return Money(held, self.currency)

    @property
    def is_paid_by_customer(self) -> bool:
        """True once the customer has paid in full, be it to the shop or to a courier."""
        return self.status.is_paid or (self.awaits_remittance and not self.uncollected)

    @property
    def customer_status(self) -> OrderStatus:
        """The status from the customer's side, which does not wait for a courier's remittance."""
        is_remittance_due = self.is_paid_by_customer and not self.status.is_paid
        return OrderStatus.DELIVERED if is_remittance_due else self.status

    @property
    def customer_due(self) -> Money:
        """The part of `amount_due` that the customer owes, not a courier."""
        return Money(self.amount_due.amount - self.held_by_courier.amount, self.currency)

    @property
    def is_part_paid(self) -> bool:
        return self.status is OrderStatus.CONFIRMED and self.paid > 0

    @property
    def is_on_credit(self) -> bool:
        """True for a placed order that its customer owes by `due_at`, and that does not expire."""
        # An order that is ready for pick-up stays ready when its only payment is reversed.
        is_ready = self.fulfilment_status.is_dispatched and not self.is_paid_at_hand_over
        is_owed_later = self.paid > 0 or self.collect_later or is_ready or self.uncollected > 0
        return self.status is OrderStatus.CONFIRMED and is_owed_later and not self.awaits_remittance

    @property
    def is_covered(self) -> bool:
        """True while a received return, until it is completed, leaves nothing to pay."""
        is_credited = self.status is OrderStatus.CONFIRMED and self.refunds.amount_credited > 0
        return is_credited and not self.outstanding.amount

    @property
    def owes_rest(self) -> bool:
        return self.is_on_credit and not self.is_covered

    @property
    def is_payable(self) -> bool:
        """True if money would pay the order, also a late payment, unless a change replaced it."""
        is_unpaid = self.status.can_transition_to(OrderStatus.PAID) and self.called_off is None
        return is_unpaid and self.total.amount > 0 and not self.is_covered

    @property
    def awaits_payment(self) -> bool:
        """True if the customer can be asked for money."""
        return self.is_payable and not self.has_expired

    @property
    def runs_unpaid(self) -> bool:
        """True if the shop works on the order before it is paid in full."""
        return self.awaits_cash or self.is_on_credit

    @property
    def unpaid_progress(self) -> OrderStatus | None:
        """The status that an unpaid order, once begun, would have if it were paid."""
        started = self.fulfilment_status is not FulfilmentStatus.UNFULFILLED
        return self._paid_status if self.runs_unpaid and started else None

    @property
    def _paid_status(self) -> OrderStatus:
        is_begun = self.fulfilment_status is not FulfilmentStatus.UNFULFILLED
        return OrderStatus(self.fulfilment_status.value) if is_begun else OrderStatus.PAID

    @property
    def _has_no_deadline(self) -> bool:
        return self.is_on_credit or not self.kind.rules.expires

    @property
    def is_reserved_for_proof(self) -> bool:
        """True if only a waiting proof keeps the reservation from ending."""
        is_kept = self._has_no_deadline or self.unpaid_progress is not None
        has_no_end = self.holds_stock and self.expires_at is None
        return self.proof_at is not None and has_no_end and not is_kept

    @property
    def was_placed_with_proof(self) -> bool:
        """True while a proof waits that the customer sent before the order was placed."""
        return self.proof_at is not None and self.proof_at == self.confirmed_at

    @property
    def accepts_proof(self) -> bool:
        """True for an unpaid transfer or QRIS order. An expired one may have been paid late."""
        is_unpaid = self.status in (OrderStatus.CONFIRMED, OrderStatus.EXPIRED)
        return self.needs_proof and is_unpaid and self.called_off is None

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
    def kept_fee(self) -> int:
        """The fees that couriers and banks kept, unless `paid` includes them by now."""
        return self.written_off.amount - self.written_off_as(WriteOffKind.WAIVED)

    @property
    def gross_paid(self) -> int:
        """What the customer has paid and not got back, with kept fees and a courier's part."""
        return self.paid + self.kept_fee + self.held_by_courier.amount - self.advanced

    @property
    def settled(self) -> int:
        """The part of the total that needs no more money: paid, written off or refunded."""
        refunded = sum(each.amount for each in self.refunds.done)
        return self.paid + self.written_off.amount + refunded - self.advanced

    @property
    def outstanding(self) -> Money:
        """The amount that would pay the order in full."""
        return Money(max(self.total.amount - self.settled, 0), self.currency)

    @property
    def amount_due(self) -> Money:
        """What the shop still awaits: zero once the order is paid or has ended."""
        is_owed = self.status in (OrderStatus.DRAFT, OrderStatus.CONFIRMED)
        return self.outstanding if is_owed else Money(0, self.currency)

    @property
    def missing_deposit(self) -> Money:
        """What the deposit lacks. No more than a split unique code is left to the balance."""
        missing = max(self.deposit - self.settled, 0)
        is_split = self.settled > 0 and self.terms.balance_code > 0
        is_only_code = is_split and missing <= self.terms.unique_amount
        return Money(0 if is_only_code else missing, self.currency)

    @property
    def is_deposit_due(self) -> bool:
        """True if less than all that is outstanding is asked for next."""
        return self.due_now != self.outstanding

    @property
    def due_now(self) -> Money:
        """The next payment: the unpaid part of the deposit, or else all that is outstanding."""
        is_started = self.fulfilment_status is not FulfilmentStatus.UNFULFILLED
        is_deposit_next = not (is_started or self.collect_later or self.rest_asked_at)
        if is_deposit_next and 0 < self.missing_deposit.amount < self.outstanding.amount:
            return self.missing_deposit
        return self.outstanding

    @property
    def earlier_dues(self) -> list[int]:
        """The other amounts that would be due by the totals and deposits before corrections."""
        if not self.outstanding.amount:
            return []
        totals = self.terms.earlier_totals
        asked = {amount for earlier in totals for amount in (earlier.total, earlier.deposit)}
        dues = {amount - self.settled for amount in asked if amount > self.settled}
        return sorted(dues - {self.due_now.amount, self.outstanding.amount})

    def require_not_covered(self) -> None:
        """Raise `IllegalOrderTransition` if a return has left nothing to collect."""
        if self.is_covered:
            raise IllegalOrderTransition(
                "A return has covered what was due. Complete the return.", status=self.status.value
            )

    def require_no_advance(self) -> None:
        """Raise `AdvanceUnpaid` if the shop has passed on money that has yet to come."""
        if self.advanced:
            raise AdvanceUnpaid(advanced=self.advanced)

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
        if self._has_no_deadline and self.called_off is None:
            return
        self.expires_at = until
        self._record(OrderHoldExtended(**self._event_fields(at), expires_at=until))

    def time_lost(self, *, since: datetime, at: datetime) -> timedelta:
        """Return the part of an outage that came after the time to pay began and is not added."""
        began_at = self.reservation_start(self.confirmed_at or since)
        start = max(since, began_at, self.lost_time_added_at or since)
        if not self.can_expire or self.is_overdue(start):
            return timedelta(0)
        return max(at - start, timedelta(0))

    def add_lost_time(self, deadline: datetime, *, at: datetime) -> None:
        """Do as `hold_until`, with a deadline that makes up for `time_lost`."""
        self.hold_until(deadline, at=at)
        self.lost_time_added_at = at

    def open_payment_question(self, *, at: datetime) -> None:
        """Ask staff whether the order was paid."""
        self.payment_question_at = at
        self._record(OrderPaymentQuestioned(**self._event_fields(at)))

    def close_payment_question(self, *, at: datetime) -> None:
        """Note that the books are right now, whatever staff have written so far."""
        self.payment_question_at = None
        self.payment_known_at = at

    def receive_proof(self, *, at: datetime, is_reserved_again: bool = False) -> None:
        """Wait for staff to check a payment proof. Raises `IllegalOrderTransition`.

        ``is_reserved_again`` says that the caller has reserved an expired order's stock for it.
        """
        if self.number is None:
            raise IllegalOrderTransition("the order is not waiting for a transfer or QRIS payment")
        self.proof_at = self.proof_at or at
        if (self.holds_stock or is_reserved_again) and self.called_off is None:
            self.expires_at = None
        self._record(OrderProofReceived(**self._numbered_fields(at)))

    def close_proof(self, *, reserve_for: timedelta, at: datetime) -> None:
        """Wait for payment again, with a new reservation time. Raises `NoProofWaiting`.

        An expired order gets none: the reservation for its late proof ends now.
        """
        if self.proof_at is None:
            raise NoProofWaiting
        if self.is_reserved_for_proof:
            is_expired = self.status is OrderStatus.EXPIRED
            self.expires_at = at if is_expired else self.reservation_start(at) + reserve_for
        self.proof_at = None

    def reject_proof(self, *, actor: str, hold: timedelta, at: datetime) -> None:
        """Do as `close_proof`, because the money has not arrived."""
        self.close_proof(reserve_for=hold, at=at)
        self.close_payment_question(at=at)
        self._record(OrderProofRejected(**self._numbered_fields(at), actor=actor))

    def expire(self, *, at: datetime) -> None:
        """Expire an unpaid order. Raises `IllegalOrderTransition`, also before ``expires_at``."""
        self._require_transition(OrderStatus.EXPIRED)
        if not self.is_overdue(at):
            raise IllegalOrderTransition("the order's stock reservation has not expired yet")
        self._move_to(OrderStatus.EXPIRED)
        self._record(OrderExpired(**self._numbered_fields(at)))

    def receive(
        self,
        amount: int,
        *,
        at: datetime,
        term: timedelta | None = REST_TERM,
        is_carried: bool = False,
        is_remittance: bool = False,
    ) -> None:
        """Count money that was applied to the order. `pay` follows if nothing is outstanding.

        After a part payment the order no longer expires. An expired one is placed again, so the
        caller must have reserved its stock. A remittance pays the courier's part first, and other
        money the customer's.

        Raises:
            IllegalOrderTransition: the order does not wait for payment.
            BadOrder: the amount is more than is outstanding.
        """
        self._require_settles(amount)
        self.close_payment_question(at=at)
        self.paid += amount
        uncollected = self.uncollected if is_remittance else max(self.uncollected - amount, 0)
        self.uncollected = min(uncollected, self.outstanding.amount)
        if not self.outstanding.amount:
            return
        self._move_to(OrderStatus.CONFIRMED)
        self._start_credit(at, term)
        self._record(
            OrderPartPaid(
                **self._numbered_fields(at),
                amount=amount,
                amount_due=self.amount_due.amount,
                currency=self.currency,
                is_carried=is_carried,
            )
        )
        self._follow_deposit_deal(at)

    def round_total(self, amount: int) -> None:
        """Change the total by a signed amount, so that it equals the money that came."""
        self.charges = add_rounding(self.charges, Money(amount, self.currency))
        self.terms = replace(self.terms, near_rounding=self.terms.near_rounding + amount)
        if self.is_sent_cod:  # the courier's amount is fixed, so the customer's debt changes
            self.uncollected += amount

    def withdraw(self, amount: int) -> None:
        """Count money that no longer pays the order. The caller decides what becomes of it."""
        self.paid -= amount

    def restore(self, amount: int) -> None:
        """Count money that a reversed refund or a corrected receipt gives to the order."""
        self.paid += amount

    def advance(self, amount: int) -> None:
        """Count the shop's own money as paid, so that it can leave. Negative repays it."""
        self.paid += amount
        self.advanced += amount

    def bear_fee(self, amount: int, *, at: datetime) -> None:
        """Count a kept fee as paid, so that it can leave the order. Negative undoes that."""
        self.paid += amount
        self._take_back(WriteOffKind.FEE_BORNE, amount, at)

    def drop_fee(self, amount: int, *, borne: int, at: datetime) -> None:
        """Take back the fee of a reversed receipt, of which the shop had ``borne`` this much."""
        self._take_back(WriteOffKind.COLLECTION_FEE, amount, at)
        self._take_back(WriteOffKind.FEE_BORNE, -borne, at)

    def write_off(
        self, amount: int, kind: WriteOffKind, *, reason: str, actor: str, at: datetime
    ) -> None:
        """Give up some of the total. Raises `BadText`, `AdvanceUnpaid`, and as `receive` does."""
        self._require_settles(amount)
        if kind is WriteOffKind.WAIVED and self.outstanding.amount - amount < self.advanced:
            self.require_no_advance()
        reason = optional_line(reason, field="reason", max_length=limits.ORDER_REASON)
        self.write_offs += (WriteOff(kind=kind, amount=amount, reason=reason, actor=actor, at=at),)
        self._record(
            OrderWrittenOff(
                **self._numbered_fields(at),
                kind=kind.value,
                amount=amount,
                currency=self.currency,
                actor=actor,
            )
        )
        self._follow_deposit_deal(at)

    def allow_collect_later(
        self,
        *,
        at: datetime,
        due_at: datetime | None = None,
        term: timedelta | None = REST_TERM,
        actor: str = "",
    ) -> None:
        """Let the goods leave before they are paid. Raises `IllegalOrderTransition`."""
        if self.status is not OrderStatus.CONFIRMED or self.called_off is not None:
            raise IllegalOrderTransition(
                "only an order that awaits payment can be collected later", status=self.status.value
            )
        self.require_not_covered()
        if self.collect_later and due_at in (None, self.due_at):
            return
        self.close_payment_question(at=at)
        # The new due date replaces the day of a deal, unless that has yet to follow its deposit.
        deal = self.adjustments.deposit_deal
        if self.collect_later and (deal is None or deal.has_credit):
            self.adjustments = replace(self.adjustments, credit=None)
        self.collect_later = True
        self.rest_asked_at = None
        self.due_at = due_at or self.due_at or not_before(self.ready, at + (term or REST_TERM))
        self._start_credit(at)
        self._record(
            OrderCreditGranted(**self._numbered_fields(at), due_at=self.due_at, actor=actor)
        )

    def request_rest(self, *, at: datetime, actor: str = "") -> None:
        """Note that the customer is asked for all that is outstanding."""
        self.rest_asked_at = at
        self.close_payment_question(at=at)
        self._record(OrderRestRequested(**self._numbered_fields(at), actor=actor))

    def report_overdue(self, *, at: datetime) -> None:
        self._record(
            OrderRestOverdue(
                **self._numbered_fields(at),
                amount_due=self.amount_due.amount,
                currency=self.currency,
            )
        )

    def pay(self, *, at: datetime, keeps_proof: bool = False, by_credit: bool = False) -> None:
        """Mark the order as paid. Raises `IllegalOrderTransition`.

        A cash or COD order's proof keeps waiting: its customer may have paid twice. ``by_credit``
        says that a return covered the rest, so that no money came.
        """
        self._require_transition(OrderStatus.PAID)
        self._move_to(self._paid_status)
        self.expires_at = None
        if not (keeps_proof or self.is_paid_at_hand_over):
            self.proof_at = None
        self._record(
            OrderPaid(
                **self._numbered_fields(at),
                amount=self.total.amount,
                currency=self.currency,
                is_correction=by_credit or at == self.corrected_at,
                at_counter=self.at_counter,
            )
        )

    def refund(self, *, at: datetime) -> None:
        """Mark the order as fully refunded. Raises `IllegalOrderTransition`."""
        self._require_transition(OrderStatus.REFUNDED)
        self._move_to(OrderStatus.REFUNDED)
        self._record(
            OrderRefunded(
                **self._numbered_fields(at), amount=self.total.amount, currency=self.currency
            )
        )

    def resume(self, *, at: datetime) -> None:
        """Undo `refund`. This change is outside the `OrderStatus` transitions."""
        self._move_to(self._paid_status)
        self._record(OrderResumed(**self._numbered_fields(at)))

    def reverse(self, *, at: datetime) -> None:
        """Mark the order as refunded by a provider reversal. Raises `IllegalOrderTransition`."""
        self._require_transition(OrderStatus.REFUNDED)
        self._move_to(OrderStatus.REFUNDED)
        self.is_reversed = True
        self._record(
            OrderReversed(
                **self._numbered_fields(at), amount=self.total.amount, currency=self.currency
            )
        )

    @property
    def can_reopen(self) -> bool:
        """True if the order would wait for payment again after a reversal."""
        return self.status.is_paid or self.status is OrderStatus.CONFIRMED

    def reopen(self, *, hold: timedelta, at: datetime, uncollected: int = 0) -> None:
        """Wait for payment again, after money was withdrawn. Waivers are taken back.

        This change is outside the `OrderStatus` transitions. An order that `runs_unpaid` keeps its
        fulfilment, and one that has left the shop is collected later. Any other begins again.
        ``uncollected`` is the part of that money which did not come from a courier.

        Raises:
            IllegalOrderTransition: the order has ended.
        """
        if not self.can_reopen:
            raise IllegalOrderTransition(
                Detail("an order that is %(status)s cannot be reopened", status=self.status.value)
            )
        self._move_to(OrderStatus.CONFIRMED)
        self.close_payment_question(at=at)
        self._take_back(WriteOffKind.WAIVED, self.written_off_as(WriteOffKind.WAIVED), at)
        if self.is_sent_cod:
            self.uncollected += uncollected
        self._await_payment(reserve_for=hold, at=at)
        self._record(OrderReopened(**self._numbered_fields(at), expires_at=self.expires_at))

    def set_agreed_payday(self, due_at: datetime) -> None:
        """Set the day to pay that was agreed without credit. It lets no goods leave unpaid."""
        self.due_at = self.agreed_due_at = due_at

    def assign_courier_account(self, account_id: MoneyAccountId) -> None:
        self.courier_account_id = account_id

    def record_courier_holds(self, amount: int) -> None:
        """Note what the courier's account has now been charged for this order."""
        self.courier_holds = amount

    def grant_agreed_credit(self, due_at: datetime, *, at: datetime) -> None:
        """Let the order be paid at the time of its deal. An agreed deposit must come first."""
        credit = self.adjustments.credit
        assert credit is not None
        deal = self.adjustments.deposit_deal
        if deal is not None:
            is_allowed = self.collect_later or not self._lacks_agreed_deposit
            has_credit = deal.has_credit or (is_allowed and not self.collect_later)
            self._change_deposit_deal(replace(deal, rest_due_at=due_at, has_credit=has_credit))
            if not is_allowed:
                self.due_at = due_at
                return
        self.allow_collect_later(at=at, due_at=due_at, actor=credit.actor)
        self.adjustments = replace(self.adjustments, credit=credit)  # a new day has dropped it

    @property
    def agreed_credit(self) -> StaffCredit | None:
        """A deal's credit, with the day to which staff have moved it while its deposit was due."""
        credit, deal = self.adjustments.credit, self.adjustments.deposit_deal
        if not (credit and deal and deal.rest_due_at and self.due_at):
            return credit
        days = round((self.due_at - deal.rest_due_at) / timedelta(days=1))
        return replace(credit, pay_on=credit.pay_on + timedelta(days=days))

    @property
    def _lacks_agreed_deposit(self) -> bool:
        return self.is_in_shop and self.missing_deposit.amount > 0

    def _follow_deposit_deal(self, at: datetime) -> None:
        """Give the rest its agreed terms while the deposit is paid, and end them without it."""
        is_owed = self.status is OrderStatus.CONFIRMED and self.outstanding.amount > 0
        if is_owed and self.called_off is None:
            self._follow_agreed_day(at)
            self._follow_agreed_delivery()

    def _follow_agreed_day(self, at: datetime) -> None:
        """Credit that staff gave apart from the deal does not depend on the deposit."""
        deal = self.adjustments.deposit_deal
        if deal is None or deal.rest_due_at is None or self.adjustments.credit is None:
            return
        if not (self._lacks_agreed_deposit or self.collect_later):
            self.adjustments = replace(self.adjustments, credit=self.agreed_credit)
            self.grant_agreed_credit(self.due_at or deal.rest_due_at, at=at)
        elif self._lacks_agreed_deposit and deal.has_credit:
            self.collect_later = False
            self._change_deposit_deal(replace(deal, has_credit=False))

    def _follow_agreed_delivery(self) -> None:
        """Become a cash or COD order, so that the shop, a courier and the customer are told.

        That needs goods which have yet to leave. It changes back only before the shop has begun.
        """
        deal = self.adjustments.deposit_deal
        if deal is None or not self.is_in_shop:
            return
        is_collected = self.has_rest_deal and self.deposit > 0 and not self._lacks_agreed_deposit
        is_begun = self.fulfilment_status is not FulfilmentStatus.UNFULFILLED
        if is_collected and not (deal.deposit_method or self.collect_later):
            method = self.payment_method or PaymentMethod.LINK
            self._change_deposit_deal(replace(deal, deposit_method=method))
            self.payment_method = PaymentMethod.CASH if self.is_pick_up else PaymentMethod.COD
        elif deal.deposit_method and not (is_collected or is_begun):
            self.payment_method = deal.deposit_method
            self._change_deposit_deal(replace(deal, deposit_method=None))

    def _change_deposit_deal(self, deal: DepositDeal) -> None:
        self.adjustments = replace(self.adjustments, deposit_deal=deal)

    def _await_payment(self, *, reserve_for: timedelta, at: datetime) -> None:
        """Give an order that is unpaid again its due date, or its time to pay."""
        self._follow_deposit_deal(at)
        if not (self.is_in_shop or self.is_paid_at_hand_over):
            self.collect_later = True
        if not self.runs_unpaid:
            self.fulfilment_status = FulfilmentStatus.UNFULFILLED
        if self.is_on_credit or self.is_part_paid:
            self._start_credit(at)
        else:
            self.due_at = None if self.kind.rules.expires else self.agreed_due_at
            self.rest_asked_at = None
            if self.called_off is None or self.expires_at is None:
                is_begun = self.fulfilment_status is not FulfilmentStatus.UNFULFILLED
                expires = self.kind.rules.expires and not is_begun
                self.expires_at = self.reservation_start(at) + reserve_for if expires else None

    def _take_back(self, kind: WriteOffKind, amount: int, at: datetime, actor: str = "") -> None:
        if amount:
            self.write_offs += (WriteOff(kind=kind, amount=-amount, reason="", actor=actor, at=at),)

    def _require_settles(self, amount: int) -> None:
        self._require_transition(OrderStatus.PAID)
        if not 0 < amount <= self.outstanding.amount:
            raise BadOrder(
                "The amount must be more than zero and at most what is still due.",
                due=self.outstanding.amount,
            )

    def _start_credit(self, at: datetime, term: timedelta | None = REST_TERM) -> None:
        """Replace the expiry with a due date: the agreed time, or else after ``term``.

        Without a term, it is the ready day, unless there is none or it is over.
        """
        agreed = self.delivery.scheduled_for if self.delivery else None
        if term is None:
            is_ahead = self.ready is not None and at < self.ready.starts_at + timedelta(days=1)
            term = timedelta(0) if is_ahead else REST_TERM
        due_at = agreed if agreed and agreed > at else at + term
        if self.adjustments.credit and (deal := self.adjustments.deposit_deal):
            self.due_at = self.due_at or deal.rest_due_at
        self.due_at = self.due_at or not_before(self.ready, due_at)
        if self.called_off is None:  # a pending cancellation is finished at that time
            self.expires_at = None
