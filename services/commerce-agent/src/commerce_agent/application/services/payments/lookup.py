"""Finds a payment at its provider, by reference and by the notified transaction ids.

Midtrans finds DANA and BI-SNAP payments by transaction id only, and one page can have several
transactions: a denied card, then a wallet. No signature covers the id in a notification, so the
status of a transaction is used only if it can be tied to the payment.
"""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.application.ports.payments.gateway import (
    PageCancellation,
    PaymentGateway,
    ProviderRefused,
    ProviderUnavailable,
    Transaction,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.domain.entities.payment import Payment


async def find_status(
    gateway: PaymentGateway, payment: Payment, *, expire: bool = False
) -> TransactionStatus:
    """Return the provider status that determines the payment's state.

    With ``expire``, pending transactions are ended first.

    Raises:
        ProviderUnavailable, ProviderRefused: a request failed whose response could have mattered.
        AccountRefused: the key is not accepted.
    """
    statuses: list[TransactionStatus] = []
    errors: list[ProviderUnavailable | ProviderRefused] = []
    status: TransactionStatus | None
    for transaction_id in (*reversed(payment.transaction_ids), None):
        try:
            if transaction_id is None:
                status = await _by_reference(gateway, payment, expire=expire)
            else:
                status = await _by_transaction(gateway, payment, transaction_id, expire=expire)
        except (ProviderUnavailable, ProviderRefused) as error:
            errors.append(error)
            continue
        if status is None:
            continue
        if _is_new_money(payment, status):
            return status
        statuses.append(status)
    best = max(statuses, key=lambda status: _rank(payment, status), default=None)
    if best is None or not _is_conclusive(payment, best, errors):
        raise errors[0]
    return best


async def end_payment(gateway: PaymentGateway, payment: Payment) -> tuple[TransactionStatus, bool]:
    """End the payment's page and its pending transactions.

    Returns:
        The status afterwards, and whether the page itself is known to be cancelled.

    Raises:
        ProviderUnavailable, ProviderRefused, AccountRefused: as in `find_status`.
    """
    # The page goes first, so that no transaction can begin after the status was read.
    is_cancelled = await _cancel_page(gateway, payment)
    status = await find_status(gateway, payment, expire=True)
    if not is_cancelled and status.state in (TransactionState.EXPIRED, TransactionState.CANCELLED):
        # A page cannot be cancelled while one of its transactions is pending.
        is_cancelled = await _cancel_page(gateway, payment)
    return status, is_cancelled


def with_payment_reference(
    payment: Payment, transaction_status: TransactionStatus
) -> TransactionStatus:
    """Set the payment's reference on a status that has the transaction id in its place."""
    if (
        not _lacks_reference(transaction_status)
        or transaction_status.reference == payment.reference
    ):
        return transaction_status
    return replace(transaction_status, reference=payment.reference, is_reference_inferred=True)


async def _cancel_page(gateway: PaymentGateway, payment: Payment) -> bool:
    if not payment.url or not isinstance(gateway, PageCancellation):
        return False
    page = Transaction(
        url=payment.url, provider_id=payment.provider_id, page_token=payment.page_token
    )
    return await gateway.cancel_page(page)


async def _by_reference(
    gateway: PaymentGateway, payment: Payment, *, expire: bool
) -> TransactionStatus:
    ask = gateway.expire if expire else gateway.check_transaction_status
    return with_payment_reference(payment, await ask(payment.reference, payment.provider_id))


async def _by_transaction(
    gateway: PaymentGateway, payment: Payment, transaction_id: str, *, expire: bool
) -> TransactionStatus | None:
    """Return the transaction's status, or ``None`` if it is unknown or not this payment's."""
    status = await gateway.check_transaction_status(payment.reference, transaction_id)
    if status.amount == payment.amount or transaction_id in payment.paid_ids:
        status = with_payment_reference(payment, status)
    if status.state is TransactionState.UNKNOWN or status.reference != payment.reference:
        return None
    if expire and status.state is TransactionState.PENDING:
        return with_payment_reference(
            payment, await gateway.expire(payment.reference, transaction_id)
        )
    return status


def _lacks_reference(status: TransactionStatus) -> bool:
    return bool(status.provider_id) and status.reference == status.provider_id


def _is_new_money(payment: Payment, status: TransactionStatus) -> bool:
    return status.state.has_money and not payment.is_counted(status.provider_id)


def _rank(payment: Payment, status: TransactionStatus) -> tuple[bool, ...]:
    """Rank statuses by significance. Among equals, `max` takes the transaction notified last."""
    return (
        status.provider_id in payment.paid_ids,
        status.state.has_money,
        status.state is TransactionState.PENDING,
        status.state is not TransactionState.UNKNOWN,
    )


def _is_conclusive(
    payment: Payment,
    status: TransactionStatus,
    errors: Sequence[ProviderUnavailable | ProviderRefused],
) -> bool:
    """Check that acting on this status is safe although other requests failed."""
    if not errors:
        return True
    if status.state is TransactionState.UNKNOWN:
        return False
    if status.state is TransactionState.PENDING or status.provider_id in payment.paid_ids:
        return True
    # Midtrans does not document how it refuses the order id of a DANA payment.
    return all(isinstance(error, ProviderRefused) for error in errors)
