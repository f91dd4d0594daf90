"""Find a payment at its provider, by its reference and by the transactions that were notified.

Midtrans finds DANA and BI-SNAP payments by transaction id only, and one page can have several
transactions: a denied card, then a wallet. No signature covers the id in a notification, so the
status of a transaction is used only if it can be tied to the payment.
"""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.application.ports.payment_gateway import (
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
    """Return the status that decides how the payment stands.

    With ``expire``, pending transactions are ended first.

    Raises:
        ProviderUnavailable, ProviderRefused: a request failed, and its answer could have mattered.
        AccountRefused: the key is not accepted.
    """
    answers: list[TransactionStatus] = []
    errors: list[ProviderUnavailable | ProviderRefused] = []
    answer: TransactionStatus | None
    for transaction_id in (*reversed(payment.transaction_ids), None):
        try:
            if transaction_id is None:
                answer = await _by_reference(gateway, payment, expire=expire)
            else:
                answer = await _by_transaction(gateway, payment, transaction_id, expire=expire)
        except (ProviderUnavailable, ProviderRefused) as error:
            errors.append(error)
            continue
        if answer is None:
            continue
        if _is_new_money(payment, answer):
            return answer
        answers.append(answer)
    best = max(answers, key=lambda answer: _rank(payment, answer), default=None)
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
    answer = await find_status(gateway, payment, expire=True)
    if not is_cancelled and answer.state in (TransactionState.EXPIRED, TransactionState.CANCELLED):
        # A page cannot be cancelled while one of its transactions is pending.
        is_cancelled = await _cancel_page(gateway, payment)
    return answer, is_cancelled


def with_payment_reference(payment: Payment, answer: TransactionStatus) -> TransactionStatus:
    """Put the payment's reference into an answer that has the transaction's id in its place."""
    if not _lacks_reference(answer) or answer.reference == payment.reference:
        return answer
    return replace(answer, reference=payment.reference, is_reference_inferred=True)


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
    answer = await gateway.check_transaction_status(payment.reference, transaction_id)
    if answer.amount == payment.amount or transaction_id in payment.paid_ids:
        answer = with_payment_reference(payment, answer)
    if answer.state is TransactionState.UNKNOWN or answer.reference != payment.reference:
        return None
    if expire and answer.state is TransactionState.PENDING:
        return with_payment_reference(
            payment, await gateway.expire(payment.reference, transaction_id)
        )
    return answer


def _lacks_reference(answer: TransactionStatus) -> bool:
    return bool(answer.provider_id) and answer.reference == answer.provider_id


def _is_new_money(payment: Payment, answer: TransactionStatus) -> bool:
    return answer.state.has_money and not payment.is_counted(answer.provider_id)


def _rank(payment: Payment, answer: TransactionStatus) -> tuple[bool, ...]:
    """Order answers by weight. Of equal ones, `max` takes the transaction notified last."""
    return (
        answer.provider_id in payment.paid_ids,
        answer.state.has_money,
        answer.state is TransactionState.PENDING,
        answer.state is not TransactionState.UNKNOWN,
    )


def _is_conclusive(
    payment: Payment,
    answer: TransactionStatus,
    errors: Sequence[ProviderUnavailable | ProviderRefused],
) -> bool:
    """Check that acting on this answer is safe although other requests failed."""
    if not errors:
        return True
    if answer.state is TransactionState.UNKNOWN:
        return False
    if answer.state is TransactionState.PENDING or answer.provider_id in payment.paid_ids:
        return True
    # Midtrans does not document how it refuses the order id of a DANA payment.
    return all(isinstance(error, ProviderRefused) for error in errors)
