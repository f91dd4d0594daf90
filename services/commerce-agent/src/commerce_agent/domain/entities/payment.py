"""The payment: one attempt of a customer to pay for an order."""

import random
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Final, TypedDict

from commerce_agent.domain.events.payment_events import (
    PaymentDisputed,
    PaymentEnded,
    PaymentReceived,
    PaymentRefunded,
    PaymentReversed,
    PaymentStarted,
)
from commerce_agent.domain.value_objects.balance import Balance, Posting
from commerce_agent.domain.value_objects.ids import OrderId, PaymentAccountId, PaymentId
from commerce_agent.domain.value_objects.payment_status import PaymentStatus
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money

_LETTERS: Final = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
_CLEAR: Final = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ"
"""Without those that people read as others."""
_SOONEST: Final = timedelta(seconds=15)
_LATEST: Final = timedelta(minutes=5)
_SILENT: Final = timedelta(minutes=1)
_AFTER_THE_END: Final = timedelta(seconds=5)
_WATCHED: Final = timedelta(hours=24)
"""So long after its end an attempt without money is still asked about: a transfer may be late."""
_REMEMBERED: Final = timedelta(days=180)
"""And one with money: for months banks take it back, and people refund it at the provider."""
_RARELY: Final = timedelta(days=7)
"""At least so often, for a dispute has to be answered in time."""
CONFIRMATION_TIMEOUT: Final = timedelta(hours=2)
"""How long after its page has closed a payment with an unconfirmed settlement stays open."""
MAX_TRANSACTION_IDS: Final = 5
"""Of transactions without money. Each one costs a request in every check."""


class PaymentNotFound(NotFound):
    """There is no such payment."""

    code = "payment_not_found"
    message = "There is no such payment."


class IllegalPaymentTransition(Conflict):
    """A payment in this state cannot become that."""

    code = "illegal_payment_transition"
    message = "A payment in this state cannot become that."


class BadRefund(Invalid):
    """One refunds at least one, and no more than is left: ``data['left']``."""

    code = "bad_refund"
    message = "One refunds at least one, and no more than is left: ``data['left']``."


class RefundInProgress(Conflict):
    """An earlier refund of this payment has not ended yet."""

    code = "refund_under_way"
    message = "An earlier refund of this payment has not ended yet."


@dataclass(frozen=True, slots=True)
class ReportedSettlement:
    """Money that a provider has reported and that its status has not confirmed."""

    provider_id: str
    at: datetime


@dataclass(eq=False, kw_only=True)
class Payment(Aggregate):
    """One page at a provider, bound to its account and environment for life.

    Its status says what the provider said; its balance, which the ledger repeats posting by
    posting, what became of the money.
    """

    id: PaymentId
    tenant_id: TenantId
    order_id: OrderId
    account_id: PaymentAccountId
    is_production: bool
    reference: str
    """What the provider calls it by: ``[A-Za-z0-9-]{1,50}``, unique in its account."""
    amount: Money
    """What is asked for: the order's total."""
    created_at: datetime
    closes_at: datetime
    """Nobody can pay on the page after this."""
    status: PaymentStatus = PaymentStatus.STARTING
    status_at: datetime
    """When it became that."""
    check_at: datetime | None = None
    """When the provider is asked next; ``None``: never again."""
    url: str = ""
    provider_id: str = ""
    """The provider's own name for the page."""
    page_token: str = ""
    """What the provider cancels the page by."""
    transaction_ids: tuple[str, ...] = ()
    """Transactions that notifications named, oldest first. No signature covers these ids: one
    counts only if its status is tied to this payment."""
    unconfirmed: ReportedSettlement | None = None
    method: str = ""
    paid_ids: tuple[str, ...] = ()
    """The provider's names for the money that was counted: two under one reference are two."""
    balance: Balance
    customer_fee: int = 0
    """Paid by the customer to the provider, on top of the balance. It is not the shop's money."""
    by_hand: int = 0
    """Of what was refunded: what staff sent back themselves, and the provider knows nothing of."""
    refund_asked: int = 0
    """What all refunds so far come to once the last one has happened."""
    refund_actor: str = ""
    refund_reason: str = ""
    refunds_dropped: int = 0
    """How many refunds were asked for and came to nothing."""
    version: int = 1
    _postings: list[Posting] = field(default_factory=list, init=False, repr=False)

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
    ) -> "Payment":
        """Mean to open a page; whoever comes next may have to find out whether it was."""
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
            check_at=at + _SOONEST,
            balance=Balance(currency=amount.currency),
        )
        payment._record(
            PaymentStarted(
                **payment._about(at),
                amount=amount.amount,
                currency=amount.currency,
                closes_at=closes_at,
            )
        )
        return payment

    @property
    def refund_due(self) -> Money | None:
        """What was asked to go back and has not, as far as we know."""
        due = self.refund_asked - self.balance.refunded
        return Money(due, self.balance.currency) if due > 0 else None

    @property
    def refund_key(self) -> str:
        """Names the last refund: the provider does it once, however often it is asked. One that
        came to nothing stays so under its name, so the next has another."""
        mark = f"-{self.refunds_dropped}" if self.refunds_dropped else ""
        return f"{self.reference}-R{self.refund_asked}{mark}"

    @property
    def paid_transaction_id(self) -> str:
        """The notified transaction that brought the latest money; empty if there is none."""
        return next((each for each in reversed(self.paid_ids) if each in self.transaction_ids), "")

    def open(self, *, url: str, provider_id: str, at: datetime, page_token: str = "") -> None:
        """The page is there. Raises `IllegalPaymentTransition`."""
        self._become(PaymentStatus.OPEN, at)
        self.url, self.provider_id, self.page_token = url, provider_id, page_token

    def add_transaction(self, transaction_id: str) -> None:
        """Remember a transaction to ask the provider about."""
        if transaction_id in self.transaction_ids:
            return
        self.transaction_ids = (*self.transaction_ids, transaction_id)
        unpaid = [each for each in self.transaction_ids if each not in self.paid_ids]
        if len(unpaid) > MAX_TRANSACTION_IDS:
            self.remove_transaction(unpaid[0])

    def remove_transaction(self, transaction_id: str) -> None:
        self.transaction_ids = tuple(t for t in self.transaction_ids if t != transaction_id)

    def report_settlement(self, provider_id: str, *, at: datetime) -> None:
        """Note that the provider reported money. Money that is already counted changes nothing."""
        if not self.is_counted(provider_id) and self.unconfirmed is None:
            self.unconfirmed = ReportedSettlement(provider_id, at)

    def dismiss_settlement(self) -> None:
        """Stop waiting for the reported money: the provider says that its transaction failed."""
        self.unconfirmed = None

    def awaits_confirmation(self, at: datetime) -> bool:
        """Check whether an unconfirmed settlement still keeps this payment from ending."""
        return self.unconfirmed is not None and at < self.closes_at + CONFIRMATION_TIMEOUT

    def end(self, status: PaymentStatus, *, at: datetime) -> None:
        """Nobody paid, and nobody can any more. Raises `IllegalPaymentTransition`."""
        self._become(status, at)
        self._record(PaymentEnded(**self._about(at), status=status.value))

    def is_counted(self, paid_id: str) -> bool:
        """Whether this money is in the balance. A provider that gives no name has one payment."""
        return self.status.has_money and (
            not paid_id or not all(self.paid_ids) or paid_id in self.paid_ids
        )

    def receive(
        self,
        money: Money,
        *,
        paid_id: str,
        applied: bool,
        method: str,
        at: datetime,
        customer_fee: int = 0,
    ) -> None:
        """Count money that the provider has; ``applied`` when it pays the order.

        Raises:
            IllegalPaymentTransition: this money was counted before.
        """
        if self.is_counted(paid_id):
            raise IllegalPaymentTransition("this money was counted before")
        if not self.status.has_money:
            self._become(PaymentStatus.PAID, at)
        if self.balance.captured == 0:
            self.balance = Balance(currency=money.currency)
        self.balance, postings = self.balance.capture(money.amount, applied=applied)
        self._postings.extend(postings)
        self.paid_ids, self.method = (*self.paid_ids, paid_id), method
        self.customer_fee += customer_fee
        self.unconfirmed = None
        self._record(
            PaymentReceived(
                **self._about(at), amount=money.amount, currency=money.currency, applied=applied
            )
        )

    def ask_refund(self, amount: int, *, actor: str, reason: str, by_hand: bool = False) -> None:
        """Mean to send so much back. What staff have sent ``by_hand`` takes the place of what the
        provider still owes.

        Raises:
            BadRefund: nothing, or more than is left.
            RefundInProgress: the last one has not ended.
        """
        if self.refund_due is not None and not by_hand:
            raise RefundInProgress
        if not 1 <= amount <= self.balance.left:
            raise BadRefund(left=self.balance.left)
        if self.refund_due is not None:
            self.drop_refund()
        self.refund_asked = self.balance.refunded + amount
        self.refund_actor, self.refund_reason = actor, reason

    def drop_refund(self) -> None:
        """Nobody waits any longer for the provider to send it back."""
        self.refund_asked = self.balance.refunded
        self.refunds_dropped += 1

    def refund(self, amount: int, *, by_hand: bool = False, at: datetime) -> None:
        """So much went back. Raises `BadRefund`, `IllegalPaymentTransition`."""
        if not 1 <= amount <= self.balance.left:
            raise BadRefund(left=self.balance.left)
        asked, whole = self.refund_due is not None, amount == self.balance.left
        target = PaymentStatus.REFUNDED if whole else PaymentStatus.PARTLY_REFUNDED
        if target is not self.status:
            self._become(target, at)
        self.balance, postings = self.balance.refund(amount)
        self._postings.extend(postings)
        self.by_hand += amount if by_hand else 0
        self._record(
            PaymentRefunded(
                **self._about(at),
                amount=amount,
                currency=self.balance.currency,
                by_hand=by_hand,
                actor=self.refund_actor if asked else "",
                reason=self.refund_reason if asked else "",
            )
        )
        self.refund_asked = max(self.refund_asked, self.balance.refunded)

    def reverse(self, *, at: datetime) -> None:
        """The provider took its money back. Raises `IllegalPaymentTransition`."""
        self._become(PaymentStatus.REVERSED, at)
        taken = self.balance.left
        self.balance, postings = self.balance.reverse()
        self._postings.extend(postings)
        self.paid_ids, self.refund_asked, self.customer_fee = (), self.balance.refunded, 0
        self._record(
            PaymentReversed(**self._about(at), amount=taken, currency=self.balance.currency)
        )

    def dispute(self, *, at: datetime) -> None:
        """The customer's bank wants it back. Raises `IllegalPaymentTransition`."""
        self._become(PaymentStatus.DISPUTED, at)
        self._record(PaymentDisputed(**self._about(at)))

    def keep_disputed(self, *, at: datetime) -> None:
        """The dispute ended, and the money stayed. Raises `IllegalPaymentTransition`."""
        part = self.balance.refunded > 0
        self._become(PaymentStatus.PARTLY_REFUNDED if part else PaymentStatus.PAID, at)

    def plan_check(self, at: datetime) -> None:
        """Decide when the provider is asked again: often while somebody may be paying, then ever
        more rarely, and at last never: a day after the end, or half a year after the money."""
        if self.status.is_open:
            due = at + min(max((at - self.created_at) / 4, _SOONEST), _LATEST)
            closed = self.closes_at + _AFTER_THE_END
            self.check_at = min(due, closed) if at < self.closes_at else due
        elif self.refund_due is not None:
            self.check_at = at + _LATEST
        else:
            quiet = at - self.status_at
            longest = _REMEMBERED if self.status.has_money or self.unconfirmed else _WATCHED
            is_over = self.status is PaymentStatus.FAILED or quiet > longest
            self.check_at = None if is_over else at + min(max(2 * quiet, _LATEST), _RARELY)

    def patience(self, at: datetime) -> timedelta:
        """When to ask again a provider that does not answer: at once where somebody waits, and of
        an old payment rarely, for its account may be closed for good."""
        waits = self.status.is_open or self.refund_due is not None
        return _SILENT if waits else max((at - self.status_at) / 10, _SILENT)

    def pull_postings(self) -> list[Posting]:
        """Hand over what moved since the last call."""
        postings, self._postings = self._postings, []
        return postings

    def _become(self, target: PaymentStatus, at: datetime) -> None:
        if not self.status.can_become(target):
            raise IllegalPaymentTransition(
                f"a payment that is {self.status.value} cannot become {target.value}",
                status=self.status.value,
                target=target.value,
            )
        self.status, self.status_at = target, at

    def _about(self, at: datetime) -> "_About":
        return {
            "tenant_id": self.tenant_id,
            "occurred_at": at,
            "payment_id": self.id,
            "order_id": self.order_id,
            "reference": self.reference,
        }


class _About(TypedDict):
    """What all events of a payment say."""

    tenant_id: TenantId
    occurred_at: datetime
    payment_id: PaymentId
    order_id: OrderId
    reference: str


def new_reference(order_number: str, attempt: int, rng: random.Random) -> str:
    """``<order no>-<4 random>-<attempt letter>``. The random part keeps it apart from numbers that
    another shop, or this one before a restored backup, used in the same account."""
    mark = "".join(rng.choices(_CLEAR, k=4))
    letters = ""
    while attempt:
        attempt, place = divmod(attempt - 1, len(_LETTERS))
        letters = _LETTERS[place] + letters
    return f"{order_number}-{mark}-{letters}"
