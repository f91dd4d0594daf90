"""Xendit's disputes. They are separate objects: a disputed payment's own status stays paid."""

from dataclasses import replace
from typing import Any, Final
from urllib.parse import urlencode

import structlog

from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    ProviderUnavailable,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.infrastructure.payment.wire import read_money, read_nested, read_text
from commerce_agent.infrastructure.payment.xendit_api import XenditApi, listed_objects
from commerce_agent.infrastructure.payment.xendit_payments_wire import our_reference
from shared.kernel.money import Money

log = structlog.get_logger()

_PAGE_SIZE: Final = 100


async def add_disputes(api: XenditApi, status: TransactionStatus) -> TransactionStatus:
    """Complete the status of a paid payment with its disputes.

    A lost dispute reverses the payment, or counts as a refund if it took only a part.
    """
    if not status.state.has_money or status.amount is None:
        return status
    try:
        disputes = await _list(api, status.reference)
    except ProviderUnavailable as error:
        log.warning("payment_disputes_unavailable", reason=error.code)
        return replace(status, refunds_unavailable=True)

    if any(dispute.get("status") not in ("WON", "LOST") for dispute in disputes):
        return replace(status, state=TransactionState.DISPUTED)
    losses = [_final_amount(dispute) for dispute in disputes if dispute["status"] == "LOST"]
    if not losses:
        return status

    currency = status.amount.currency
    readable = [loss.amount for loss in losses if loss and loss.currency == currency]
    if len(readable) < len(losses):
        problem = f"Xendit lists a lost dispute without an amount in {currency}."
        return replace(status, state=TransactionState.DISPUTED, unreadable=problem)
    gone = sum(readable) + (status.refunded.amount if status.refunded else 0)
    if gone >= status.amount.amount:
        return replace(status, state=TransactionState.FAILED)
    return replace(status, state=TransactionState.PARTLY_REFUNDED, refunded=Money(gone, currency))


async def _list(api: XenditApi, reference: str) -> list[dict[str, Any]]:
    """List a payment's disputes. Empty if the account may not read them: its webhooks remain."""
    query = urlencode({"search": reference, "limit": _PAGE_SIZE})
    try:
        response = await api.request("GET", f"/v1/disputes?{query}")
    except AccountRefused:
        return []
    return [
        dispute
        for dispute in listed_objects(response)
        if our_reference(read_text(dispute, "reference_id")) == reference
    ]


def _final_amount(dispute: dict[str, Any]) -> Money | None:
    amounts = read_nested(dispute, "amount")
    written = read_text(amounts, "terminal") or read_text(amounts, "initial")
    return read_money(written, read_text(dispute, "currency"))
