"""Payment entity: the money that an attempt brought, the orders that it pays, and its refunds."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import field, replace
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.domain.entities.payments.attempt import (
    MIN_CHECK_INTERVAL,
    IllegalPaymentTransition,
    PaymentAttempt,
)
from commerce_agent.domain.entities.payments.payout import Payout, RefundedMoney
from commerce_agent.domain.events import payment_events
from commerce_agent.domain.value_objects.ids import (
    MoneyAccountId,
    OrderId,
    PaymentAccountId,
    PaymentId,
)
from commerce_agent.domain.value_objects.ledger import Balance, LedgerAccount, Posting
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod, PaymentStatus
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money

_MIN_RETRY_DELAY: Final = timedelta(minutes=1)


class PaymentNotFound(NotFound):
    code = "payment_not_found"
    message = "There is no such payment."


class BadRefund(Invalid):
    """Refund amount out of range; ``data['left']`` is the remaining amount."""

    code = "bad_refund"
    message = "The refund must be greater than zero and at most the remaining amount."


class BadApplication(Invalid):
    """``data['left']`` is the most that can be moved."""

    code = "bad_application"
    message = "The amount must be more than zero and at most what is left of this payment."


class RefundInProgress(Conflict):
    code = "refund_under_way"
    message = "An earlier refund of this payment is still in progress."


class Payment(PaymentAttempt):
    """An attempt to pay for an order, and the money that it brought.

    The balance tracks the money, and the ledger mirrors it posting by posting. A payment that staff
    recorded has no account and no page.

    Once it holds money it is a receipt. That money is applied to its own order or to others; what
    is not belongs to the customer.
    """

    balance: Balance
    customer_fee: int = 0
    """Paid by the customer to the provider, on top of the balance. It is not the shop's money."""
    by_hand: int = 0
    """The part of the refunds that staff paid manually, unknown to the provider."""
    refund_asked: int = 0
    """The refunded total once the latest requested refund completes."""
    refund_actor: str = ""
    refund_reason: str = ""
    refunds_dropped: int = 0
    """Number of requested refunds that were abandoned."""
    recorded_by: str = ""
    """Who took the money outside a provider; empty for a provider's payment."""
    note: str = ""
    reversed_by: str = ""
    reversal_reason: str = ""
    version: int = 1
    paid_at: datetime | None = None
    """The date on the bank's statement, if staff gave one. The books go by the day of recording."""
    paid_into: str = ""
    """The shop's bank account that received a recorded payment."""
    moved: Mapping[OrderId, int] = field(default_factory=dict)
    """The part of the allocated money that pays other orders than its own."""
    refund_order_id: OrderId | None = None
    """The order whose money the requested refund takes first; ``None`` for the payment's own."""
    corrects: PaymentId | None = None
    """The reversed payment whose money this one holds, with another method, account or date."""
    notifies: bool | None = None
    """True if staff want the customer told of this money. With ``None``, its order decides."""
    is_remittance: bool = False
    """True if it was recorded for a COD order after dispatch, so that a courier collected it."""
    courier_account_id: MoneyAccountId | None = None
    """The courier's account that it counts in, if a payout moves its money to `paid_into`."""
    kept_fees: Mapping[OrderId, int] = field(default_factory=dict)
    """The fee that a courier or a bank kept, by order."""
    borne_fees: Mapping[OrderId, int] = field(default_factory=dict)
    """The fees that `bear_fee` has moved from `kept_fees` into the balance."""
    remitted: Mapping[OrderId, int] = field(default_factory=dict)
    """The couriers' debts that it settled, by order."""
    advances: Mapping[OrderId, int] = field(default_factory=dict)
    """The parts of `Balance.advanced`, by order."""
    payouts: tuple[Payout, ...] = ()
    """The refunds that staff paid themselves. The oldest have only their sum, in `by_hand`."""
    keeps_unapplied: bool = False
    """True if staff keep its unapplied money for the customer, so that nobody has to return it."""
    _postings: list[Posting] = field(default_factory=list, init=False, repr=False)

    @property
    def received_at(self) -> datetime | None:
        """When the money was booked. Of a provider's payment, a refund overwrites that time."""
        if self.is_recorded:
            return self.created_at
        return None if self.balance.refunded else self.status_at

    @classmethod
    def start(
        cls,
        *,
        tenant_id: TenantId,
        order_id: OrderId,
        account_id: PaymentAccountId,
        is_production: bool,
        reference: str,
        amount: Money,
        closes_at: datetime,
        at: datetime,
        code_method: PaymentMethod | None = None,
    ) -> Payment:
        """Record a payment attempt before the provider is called.

        This lets a status check recover the attempt after a crash.
        """
        payment = cls(
            id=PaymentId(new_id()),
            tenant_id=tenant_id,
            order_id=order_id,
            account_id=account_id,
            is_production=is_production,
            reference=reference,
            amount=amount,
            created_at=at,
            closes_at=closes_at,
            status_at=at,
            check_at=at + MIN_CHECK_INTERVAL,
            code_method=code_method,
            balance=Balance(currency=amount.currency),
        )
        payment._record(
            payment_events.PaymentStarted(
                **payment._event_fields(at),
                amount=amount.amount,
                currency=amount.currency,
                closes_at=closes_at,
            )
        )
        return payment

    @classmethod
    def record(
        cls,
        *,
        tenant_id: TenantId,
        order_id: OrderId,
        is_production: bool,
        reference: str,
        amount: Money,
        received: Money,
        method: ManualMethod,
        actor: str,
        note: str,
        at: datetime,
        paid_at: datetime | None = None,
        paid_into: str = "",
    ) -> Payment:
        """Create a payment for money that staff took themselves. `receive` books the money."""
        payment = cls(
            id=PaymentId(new_id()),
            tenant_id=tenant_id,
            order_id=order_id,
            account_id=None,
            is_production=is_production,
            reference=reference,
            amount=amount,
            created_at=at,
            closes_at=at,
            status_at=at,
            method=method.value,
            balance=Balance(currency=amount.currency),
            recorded_by=actor,
            note=note,
            paid_at=paid_at,
            paid_into=paid_into,
        )
        payment._record(
            payment_events.PaymentRecorded(
                **payment._event_fields(at),
                amount=received.amount,
                currency=received.currency,
                method=method.value,
                actor=actor,
            )
        )
        return payment

    @classmethod
    def advance(
        cls,
        *,
        tenant_id: TenantId,
        order_id: OrderId,
        is_production: bool,
        reference: str,
        amount: Money,
        method: ManualMethod,
        account: str,
        actor: str,
        at: datetime,
    ) -> Payment:
        """Create a payment that stands in for money which a courier holds. `move_advance` fills it.

        ``method`` and ``account`` are the way in which its refunds leave, unless they name one.
        No money arrives, so there is no event.
        """
        return cls(
            id=PaymentId(new_id()),
            tenant_id=tenant_id,
            order_id=order_id,
            account_id=None,
            is_production=is_production,
            reference=reference,
            amount=amount,
            created_at=at,
            closes_at=at,
            status_at=at,
            method=method.value,
            balance=Balance(currency=amount.currency),
            recorded_by=actor,
            paid_into=account,
            is_remittance=True,
        )

    @property
    def is_advance(self) -> bool:
        """True if it only stands in for money that a courier held."""
        return self.is_recorded and self.status.has_money and not self.balance.captured

    @property
    def is_recorded(self) -> bool:
        """True if staff took the money, so that there is no provider to ask."""
        return self.account_id is None

    @property
    def is_simulated(self) -> bool:
        """True for a test order's receipt or the simulator's transfer. It is in no account."""
        return self.is_recorded and not self.is_production

    @property
    def applied(self) -> dict[OrderId, int]:
        """The allocated money by order, the payment's own first."""
        own = self.balance.allocated - sum(self.moved.values())
        return ({self.order_id: own} if own else {}) | dict(self.moved)

    @property
    def gross_applied(self) -> dict[OrderId, int]:
        """The customer's payment for each order: `applied` plus the kept fee."""
        applied = self.applied
        fees = self.kept_fees if self.status.has_money else {}
        return {key: applied.get(key, 0) + fees.get(key, 0) for key in (*applied, *fees)}

    @property
    def order_ids(self) -> set[OrderId]:
        """The orders that a change of this payment can concern."""
        refunded = (part.order_id for payout in self.payouts for part in payout.parts)
        by_order = (self.moved, self.kept_fees, self.borne_fees, self.advances, self.remitted)
        return {self.order_id, *refunded}.union(*by_order)

    @property
    def refund_due(self) -> Money | None:
        """The requested refund amount that is not yet known to be refunded."""
        due = self.refund_asked - self.balance.refunded
        return Money(due, self.balance.currency) if due > 0 else None

    @property
    def is_kept(self) -> bool:
        """True if it has unapplied money that waits for the customer's purchases."""
        return self.keeps_unapplied and self.balance.unapplied > 0 and self.refund_due is None

    @property
    def refund_key(self) -> str:
        """The idempotency key of the latest refund.

        A failed refund stays failed under its key, so the next attempt gets a new one.
        """
        suffix = f"-{self.refunds_dropped}" if self.refunds_dropped else ""
        return f"{self.reference}-R{self.refund_asked}{suffix}"

    def receive(
        self,
        money: Money,
        *,
        paid_id: str,
        applied: bool,
        method: str,
        at: datetime,
        customer_fee: int = 0,
        provider_fee: int | None = None,
        order_id: OrderId | None = None,
    ) -> None:
        """Add a capture to the balance; ``applied`` means that it pays ``order_id``, or its own.

        Raises:
            IllegalPaymentTransition: the capture was already counted.
        """
        if self.is_counted(paid_id):
            raise IllegalPaymentTransition("this capture was already counted")
        if not self.status.has_money:
            self._transition_to(PaymentStatus.PAID, at)
        if self.balance.captured == 0:
            self.balance = Balance(currency=money.currency)
        self.balance, postings = self.balance.capture(money.amount, applied=applied)
        self._post(postings, actor=self.recorded_by, order_id=order_id)
        self.paid_ids = (*self.paid_ids, paid_id)
        self.method = method
        self.customer_fee += customer_fee
        self.unconfirmed = None
        self._record(
            payment_events.PaymentReceived(
                **self._event_fields(at),
                amount=money.amount,
                currency=money.currency,
                applied=applied,
                is_correction=self.corrects is not None,
                provider_fee=provider_fee,
            )
        )

    def apply(self, order_id: OrderId, amount: int, *, actor: str, at: datetime) -> None:
        """Pay an order with unapplied money. Raises `BadApplication`, `RefundInProgress`."""
        if self.refund_due is not None:
            raise RefundInProgress
        if not 1 <= amount <= self.balance.unapplied:
            raise BadApplication(left=self.balance.unapplied)
        self._move(order_id, amount, actor=actor, at=at)

    def unapply(self, order_id: OrderId, amount: int, *, actor: str, at: datetime) -> None:
        """Take money off an order; it is the customer's again. Raises `BadApplication`."""
        if not 1 <= amount <= self.applied.get(order_id, 0):
            raise BadApplication(left=self.applied.get(order_id, 0))
        self._move(order_id, -amount, actor=actor, at=at)

    def bear_fee(self, order_id: OrderId, leaving: int, *, actor: str) -> int:
        """Apply an order's kept fee if ``leaving`` takes all of its money, and return that fee.

        The whole fee moves at once, so a receipt pays an order for as long as it credits it.
        """
        fee = self.kept_fees.get(order_id, 0)
        if not fee or leaving < self.applied.get(order_id, 0):
            return 0
        self.move_fee(order_id, fee, order_id, actor=actor)
        if self.status is PaymentStatus.REFUNDED:  # its refund left the fee out
            self.status = PaymentStatus.PARTLY_REFUNDED
        return fee

    def move_fee(
        self, order_id: OrderId, amount: int, holder: OrderId | None, *, actor: str
    ) -> None:
        """Bear an order's fee, or if negative stop. It pays ``holder``, or else is unapplied."""
        self.balance, postings = self.balance.add(amount, LedgerAccount.BORNE, applied=bool(holder))
        other = None if order_id == self.order_id else order_id
        self._post([replace(e, fee_order_id=other) for e in postings], actor=actor, order_id=holder)
        self.kept_fees = _added(self.kept_fees, order_id, -amount)
        self.borne_fees = _added(self.borne_fees, order_id, amount)

    def move_advance(self, order_id: OrderId, amount: int, *, actor: str) -> None:
        """Pay an order with the shop's own money, or if negative repay that with the order's."""
        if self.status is PaymentStatus.STARTING:
            self.status = PaymentStatus.PAID
        self.balance, postings = self.balance.add(amount, LedgerAccount.ADVANCED, applied=True)
        self._post(postings, actor=actor, order_id=order_id)
        self.advances = _added(self.advances, order_id, amount)

    def withdraw_advances(self, *, actor: str) -> dict[OrderId, int]:
        """Give each order back the money that repaid its advance, and return these amounts."""
        repaid = {order_id: -amount for order_id, amount in self.advances.items()}
        for order_id, amount in repaid.items():
            self.move_advance(order_id, amount, actor=actor)
        return repaid

    def withdraw_fees(self, *, actor: str) -> list[tuple[OrderId, int, OrderId | None]]:
        """Take the borne fees out of the balance, and return what `move_fee` needs to undo that."""
        moves = []
        for order_id in list(self.borne_fees):
            held: dict[OrderId | None, int] = {order_id: 0, None: self.balance.unapplied}
            held.update(self.applied.items())
            for holder, amount in held.items():
                if part := min(amount, self.borne_fees.get(order_id, 0)):
                    self.move_fee(order_id, -part, holder, actor=actor)
                    moves.append((order_id, part, holder))
        return moves

    def withdraw_refunds(self, *, actor: str) -> list[RefundedMoney]:
        """Take a recorded payment's refunds out of the balance, and return them.

        Its replacement books them again by `move_refund`. No money moves, so there is no event.
        """
        refunds = [source for payout in self.payouts for source in payout.sources]
        refunds.append(RefundedMoney(self.balance.refunded - sum(e.amount for e in refunds)))
        for refund in refunds:
            self.move_refund(replace(refund, amount=-refund.amount), actor=actor)
        return refunds

    def move_refund(self, refund: RefundedMoney, *, actor: str) -> None:
        """Book money that staff refunded earlier, or if negative take it out of the balance."""
        self.balance, postings = self.balance.add(
            -refund.amount, LedgerAccount.REFUNDED, applied=refund.order_id is not None
        )
        postings = _paid_as(refund.payout, postings) if refund.payout else postings
        self._post(postings, actor=actor, order_id=refund.order_id)
        self.by_hand = self.balance.refunded
        self.refund_asked = self.balance.refunded
        if not self.balance.refunded:
            self.status = PaymentStatus.PAID
        elif self.balance.left:
            self.status = PaymentStatus.PARTLY_REFUNDED
        else:
            self.status = PaymentStatus.REFUNDED

    def ask_refund(
        self,
        amount: int,
        *,
        actor: str,
        reason: str,
        by_hand: bool = False,
        order_id: OrderId | None = None,
    ) -> None:
        """Request a refund. A manual one (``by_hand``) replaces a refund pending at the provider.

        Raises:
            BadRefund: the amount is below 1 or above the remaining balance.
            RefundInProgress: the previous refund is still pending.
        """
        if self.refund_due is not None and not by_hand:
            raise RefundInProgress
        if not 1 <= amount <= self.balance.left:
            raise BadRefund(left=self.balance.left)
        if self.refund_due is not None:
            self.drop_refund()
        self.refund_asked = self.balance.refunded + amount
        self.refund_actor = actor
        self.refund_reason = reason
        self.refund_order_id = order_id

    def drop_refund(self) -> None:
        """Abandon the pending refund request."""
        self.refund_asked = self.balance.refunded
        self.refunds_dropped += 1

    def refund(
        self, amount: int, *, by_hand: bool = False, at: datetime, payout: Payout | None = None
    ) -> None:
        """Record a completed refund. Raises `BadRefund`, `IllegalPaymentTransition`."""
        if not 1 <= amount <= self.balance.left:
            raise BadRefund(left=self.balance.left)
        asked = self.refund_due is not None
        whole = amount == self.balance.left
        target = PaymentStatus.REFUNDED if whole else PaymentStatus.PARTLY_REFUNDED
        if target is not self.status:
            self._transition_to(target, at)
        first = self.refund_order_id if asked else None
        balance, postings = self.balance.refund(amount)
        postings = _paid_as(payout, postings) if payout else postings
        self._withdraw(balance, postings, actor=self.refund_actor if asked else "", first=first)
        self.by_hand += amount if by_hand else 0
        fields = self._event_fields(at)
        fields["order_id"] = first or self.order_id
        self._record(
            payment_events.PaymentRefunded(
                **fields,
                amount=amount,
                currency=self.balance.currency,
                by_hand=by_hand,
                actor=self.refund_actor if asked else "",
                reason=self.refund_reason if asked else "",
            )
        )
        self.refund_asked = max(self.refund_asked, self.balance.refunded)

    def reverse_payout(
        self, payout: Payout, pays: Collection[OrderId], *, actor: str, reason: str, at: datetime
    ) -> None:
        """Take a recorded refund back. Orders in ``pays`` get their part; the rest is unapplied.

        This change is outside the `PaymentStatus` transitions.
        """
        parts = [(each.order_id, each.amount) for each in payout.parts if each.order_id in pays]
        for order_id, amount in (*parts, (None, payout.amount - sum(n for _, n in parts))):
            source = LedgerAccount.REFUNDED
            self.balance, postings = self.balance.add(amount, source, applied=bool(order_id))
            self._post(_paid_as(payout, postings), actor=actor, order_id=order_id)
        self.by_hand -= payout.amount
        self.drop_refund()  # the next refund may reach a total that an earlier key has named
        self.status = PaymentStatus.PARTLY_REFUNDED if self.balance.refunded else PaymentStatus.PAID
        self.status_at = at
        undone = replace(payout, reversed_at=at, reversed_by=actor)
        self.payouts = tuple(undone if each is payout else each for each in self.payouts)
        fields = self._event_fields(at)
        fields["order_id"] = payout.parts[0].order_id if payout.parts else self.order_id
        self._record(
            payment_events.PaymentRefundReversed(
                **fields,
                amount=payout.amount,
                currency=self.balance.currency,
                actor=actor,
                reason=reason,
            )
        )

    def reverse(self, *, at: datetime, actor: str = "", reason: str = "") -> None:
        """Record a reversal by the provider, or by ``actor``. Raises `IllegalPaymentTransition`."""
        self._transition_to(PaymentStatus.REVERSED, at)
        self.reversed_by = actor
        self.reversal_reason = reason
        self.withdraw_fees(actor=actor)
        taken = self.balance.left
        self.kept_fees = {}
        self._withdraw(*self.balance.reverse(), actor=actor)
        self.refund_asked = self.balance.refunded
        self.paid_ids = ()
        self.customer_fee = 0
        self._record(
            payment_events.PaymentReversed(
                **self._event_fields(at), amount=taken, currency=self.balance.currency, actor=actor
            )
        )

    def dispute(self, *, at: datetime) -> None:
        """Record a dispute by the customer's bank. Raises `IllegalPaymentTransition`."""
        self._transition_to(PaymentStatus.DISPUTED, at)
        self._record(payment_events.PaymentDisputed(**self._event_fields(at)))

    def keep_disputed(self, *, at: datetime) -> None:
        """End a dispute in the shop's favour. Raises `IllegalPaymentTransition`."""
        part = self.balance.refunded > 0
        self._transition_to(PaymentStatus.PARTLY_REFUNDED if part else PaymentStatus.PAID, at)

    def schedule_check(self, at: datetime) -> None:
        """Schedule the next status check with the provider.

        Checks are frequent while the payment is open, then back off. They stop one day after an
        unpaid attempt ends, or 180 days after a paid one last changed.
        """
        self.check_at = self._next_check(at, is_refund_pending=self.refund_due is not None)

    def check_interval(self, at: datetime) -> timedelta:
        """Return the retry delay after the provider failed to respond.

        It is short for an open payment or a pending refund. It grows with the age of other
        payments, whose account may have been closed.
        """
        is_urgent = self.status.is_open or self.refund_due is not None
        return _MIN_RETRY_DELAY if is_urgent else max((at - self.status_at) / 10, _MIN_RETRY_DELAY)

    def pull_postings(self) -> list[Posting]:
        """Return and clear the ledger postings made since the last call."""
        postings = self._postings
        self._postings = []
        return postings

    def retry_check(self, at: datetime) -> None:
        """Ask the provider again after the retry delay, because its answer was incomplete."""
        self.check_at = at + self.check_interval(at)

    def record_origin(
        self,
        *,
        corrects: PaymentId | None,
        is_remittance: bool,
        courier_account_id: MoneyAccountId | None,
    ) -> None:
        """Note where a recorded payment's money comes from: a wrong receipt, or a courier."""
        self.corrects = corrects
        self.is_remittance = is_remittance
        self.courier_account_id = courier_account_id

    def keep_unapplied(self) -> None:
        self.keeps_unapplied = True

    def stop_keeping(self) -> None:
        self.keeps_unapplied = False

    def choose_notification(self, notifies: bool | None) -> None:
        self.notifies = notifies

    def record_kept_fees(self, fees: Mapping[OrderId, int]) -> None:
        """Note the fees that a courier or a bank kept of these orders. Zero removes an order's."""
        merged = {**self.kept_fees, **fees}
        self.kept_fees = {order_id: fee for order_id, fee in merged.items() if fee}

    def record_remitted(self, debts: Mapping[OrderId, int]) -> None:
        """Note the couriers' debts that it settles."""
        self.remitted = {order_id: debt for order_id, debt in debts.items() if debt}

    def record_payout(self, payout: Payout) -> None:
        """List a refund that staff paid themselves, so that it can be reversed."""
        self.payouts += (payout,)

    def take_records_of(self, wrong: Payment) -> None:
        """Take over the settled debts and the listed refunds of the receipt that it corrects."""
        self.remitted = wrong.remitted
        self.payouts = wrong.payouts
        wrong.payouts = ()

    def _move(self, order_id: OrderId, amount: int, *, actor: str, at: datetime) -> None:
        self.balance, postings = self.balance.apply(amount)
        self._post(postings, actor=actor, order_id=order_id)
        self._record(
            payment_events.PaymentApplied(
                **self._event_fields(at),
                applied_to=order_id,
                amount=amount,
                currency=self.balance.currency,
                actor=actor,
            )
        )

    def _withdraw(
        self,
        balance: Balance,
        postings: Sequence[Posting],
        *,
        actor: str,
        first: OrderId | None = None,
    ) -> None:
        """Post money that leaves. Its allocated part is taken from one order after the other."""
        applied = sorted(self.applied.items(), key=lambda each: each[0] != first)
        self.balance = balance
        for posting in postings:
            if posting.debit is not LedgerAccount.ALLOCATED:
                self._post([posting], actor=actor)
                continue
            left = posting.amount.amount
            for order_id, held in applied:
                if taken := min(left, held):
                    part = replace(posting, amount=Money(taken, balance.currency))
                    self._post([part], actor=actor, order_id=order_id)
                    left -= taken

    def _post(
        self, postings: Sequence[Posting], *, actor: str, order_id: OrderId | None = None
    ) -> None:
        """Keep postings for the ledger, and `moved` in step with them."""
        other = None if order_id == self.order_id else order_id
        for posting in postings:
            self._postings.append(replace(posting, actor=actor, order_id=other))
            if other is not None:
                sign = 1 if posting.credit is LedgerAccount.ALLOCATED else -1
                self.moved = _added(self.moved, other, sign * posting.amount.amount)


def _added(amounts: Mapping[OrderId, int], order_id: OrderId, amount: int) -> dict[OrderId, int]:
    changed = {**amounts, order_id: amounts.get(order_id, 0) + amount}
    return {key: each for key, each in changed.items() if each}


def _paid_as(payout: Payout, postings: Sequence[Posting]) -> tuple[Posting, ...]:
    return tuple(
        replace(
            each, refund_method=payout.method, refund_account=payout.paid_from, refund_id=payout.id
        )
        for each in postings
    )
