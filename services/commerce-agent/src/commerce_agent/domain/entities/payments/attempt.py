"""The provider's side of a payment: its page or code, its status, and when to ask about it."""

import random
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final, TypedDict

from commerce_agent.domain.events import payment_events
from commerce_agent.domain.value_objects.ids import (
    OrderId,
    PaymentAccountId,
    PaymentId,
)
from commerce_agent.domain.value_objects.payments import PaymentCode, PaymentMethod, PaymentStatus
from shared.kernel.errors import Conflict, Detail
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId
from shared.kernel.money import Money

_LETTERS: Final = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
_UNAMBIGUOUS_CHARS: Final = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ"
"""Omits characters that are easily confused (0, 1, I, O)."""
MIN_CHECK_INTERVAL: Final = timedelta(seconds=15)
_SLOW_CHECK_INTERVAL: Final = timedelta(minutes=5)
_CHECK_DELAY_AFTER_CLOSE: Final = timedelta(seconds=5)
_UNPAID_POLL_PERIOD: Final = timedelta(hours=24)
"""Polling period after an unpaid attempt ends, because a transfer may arrive late."""
_PAID_POLL_PERIOD: Final = timedelta(days=180)
"""Polling period for a paid attempt: chargebacks and refunds at the provider come for months."""
_MAX_CHECK_INTERVAL: Final = timedelta(days=7)
"""Upper bound on the polling interval, so that a dispute is noticed in time to answer it."""
CONFIRMATION_TIMEOUT: Final = timedelta(hours=2)
"""Time that a payment with an unconfirmed settlement stays open after its page closes."""
MAX_TRANSACTION_IDS: Final = 5
"""Limit on stored unpaid transactions. Each one costs a request in every status check."""


class IllegalPaymentTransition(Conflict):
    code = "illegal_payment_transition"
    message = "The payment cannot move from its current status to the requested one."


@dataclass(frozen=True, slots=True)
class ReportedSettlement:
    """A settlement reported by a provider's notification but not confirmed by its status API."""

    provider_id: str
    at: datetime


class PaymentAttempt(Aggregate):
    """A checkout page or code at a provider, permanently bound to one account and environment.

    The status is what the provider reported. This class knows nothing of the money that arrives:
    `Payment` adds that.
    """

    id: PaymentId
    tenant_id: TenantId
    order_id: OrderId
    account_id: PaymentAccountId | None
    is_production: bool
    reference: str
    """Our reference at the provider: ``[A-Za-z0-9-]{1,50}``, unique within the account."""
    amount: Money
    """The amount requested."""
    created_at: datetime
    closes_at: datetime
    """Expiry time of the checkout page."""
    status: PaymentStatus = PaymentStatus.STARTING
    status_at: datetime
    """Time of the last status change."""
    check_at: datetime | None = None
    """Time of the next status check with the provider; ``None`` if there are no more."""
    url: str = ""
    provider_id: str = ""
    """The provider's id for the checkout page."""
    page_token: str = ""
    """The token needed to cancel the checkout page at the provider."""
    transaction_ids: tuple[str, ...] = ()
    """Transactions that notifications named, oldest first. No signature covers these ids: one
    counts only if its status is tied to this payment."""
    unconfirmed: ReportedSettlement | None = None
    method: str = ""
    paid_ids: tuple[str, ...] = ()
    """Provider ids of the captures in the balance. One reference can be paid more than once."""
    code_method: PaymentMethod | None = None
    """The kind of code that the provider is asked for; ``None`` for a checkout page."""
    code: PaymentCode | None = None

    @property
    def is_issued(self) -> bool:
        """True once the provider has given a link or a code for it."""
        return bool(self.url or self.code)

    @property
    def is_abandoned(self) -> bool:
        """True if it was cancelled before anyone had a link or a code for it."""
        return self.status is PaymentStatus.CANCELLED and not self.is_issued

    @property
    def is_virtual_account(self) -> bool:
        """True for a virtual account sent in the chat, which no provider can refund."""
        return self.code is not None and bool(self.code_method and self.code_method.bank)

    @property
    def paid_transaction_id(self) -> str:
        """The notified transaction that brought the latest money; empty if there is none."""
        return next((each for each in reversed(self.paid_ids) if each in self.transaction_ids), "")

    def open(
        self,
        *,
        url: str,
        provider_id: str,
        at: datetime,
        page_token: str = "",
        code: PaymentCode | None = None,
        closes_at: datetime | None = None,
    ) -> None:
        """Record that the checkout page or code exists. Raises `IllegalPaymentTransition`."""
        self._transition_to(PaymentStatus.OPEN, at)
        self.url = url
        self.provider_id = provider_id
        self.page_token = page_token
        self.code = code
        if closes_at is not None:
            self.closes_at = min(self.closes_at, closes_at)

    def close(self, *, at: datetime) -> None:
        """Bring the page's closing time forward, so that the next status check ends it."""
        self.closes_at = min(self.closes_at, at)
        self.check_at = at + MIN_CHECK_INTERVAL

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
        """End the attempt without payment. Raises `IllegalPaymentTransition`."""
        self._transition_to(status, at)
        self._record(payment_events.PaymentEnded(**self._event_fields(at), status=status.value))

    def is_counted(self, paid_id: str) -> bool:
        """Check whether a capture is already in the balance.

        If the provider gives no capture ids, only one capture is counted.
        """
        return self.status.has_money and (
            not paid_id or not all(self.paid_ids) or paid_id in self.paid_ids
        )

    def _next_check(self, at: datetime, *, is_refund_pending: bool) -> datetime | None:
        """Return when to ask the provider next; ``None`` if there is no reason left to ask."""
        if self.status.is_open:
            interval = max((at - self.created_at) / 4, MIN_CHECK_INTERVAL)
            due = at + min(interval, _SLOW_CHECK_INTERVAL)
            closed = self.closes_at + _CHECK_DELAY_AFTER_CLOSE
            return min(due, closed) if at < self.closes_at else due
        if is_refund_pending:
            return at + _SLOW_CHECK_INTERVAL

        unchanged_for = at - self.status_at
        may_have_money = self.status.has_money or self.unconfirmed
        poll_period = _PAID_POLL_PERIOD if may_have_money else _UNPAID_POLL_PERIOD
        if self.status is PaymentStatus.FAILED or unchanged_for > poll_period:
            return None
        return at + min(max(2 * unchanged_for, _SLOW_CHECK_INTERVAL), _MAX_CHECK_INTERVAL)

    def _transition_to(self, target: PaymentStatus, at: datetime) -> None:
        if not self.status.can_become(target):
            raise IllegalPaymentTransition(
                Detail(
                    "a payment that is %(status)s cannot become %(target)s",
                    status=self.status.value,
                    target=target.value,
                ),
                status=self.status.value,
                target=target.value,
            )
        self.status = target
        self.status_at = at

    def _event_fields(self, at: datetime) -> _EventFields:
        return {
            "tenant_id": self.tenant_id,
            "occurred_at": at,
            "payment_id": self.id,
            "order_id": self.order_id,
            "reference": self.reference,
        }


class _EventFields(TypedDict):
    """Fields common to all payment events."""

    tenant_id: TenantId
    occurred_at: datetime
    payment_id: PaymentId
    order_id: OrderId
    reference: str


def new_reference(order_number: str, attempt: int, rng: random.Random) -> str:
    """Generate a payment reference: ``<order no>-<4 random>-<attempt letter>``.

    The random part avoids collisions with references that another shop, or this one before a backup
    restore, used in the same account.
    """
    suffix = "".join(rng.choices(_UNAMBIGUOUS_CHARS, k=4))
    letters = ""
    while attempt:
        attempt, index = divmod(attempt - 1, len(_LETTERS))
        letters = _LETTERS[index] + letters
    return f"{order_number}-{suffix}-{letters}"
