"""Xendit's refunds, which are separate objects for invoices and payment requests alike."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any, Final, Literal
from urllib.parse import urlencode

import structlog

from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    ProviderRefused,
    ProviderUnavailable,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.infrastructure.payment.wire import (
    read_money,
    read_nested,
    read_text,
    write_amount,
)
from commerce_agent.infrastructure.payment.xendit_api import XenditApi, error_reason, listed_objects
from shared.kernel.money import Money

log = structlog.get_logger()

_RETRYABLE_ERRORS: Final = frozenset({"INSUFFICIENT_BALANCE", "REFUND_IN_PROGRESS"})
_FAILED_STATUSES: Final = frozenset({"FAILED", "CANCELLED"})
"""Statuses of refunds that were accepted but failed later."""
_PAGE_SIZE: Final = 50
_MAX_PAGES: Final = 10
_NO_SUCH_ID: Final = "0" * 24


@dataclass(frozen=True, slots=True)
class XenditRefunds:
    """The refunds of one invoice or payment request."""

    api: XenditApi
    id_field: Literal["invoice_id", "payment_request_id"]
    paid_id: str
    reference: str

    async def refund(self, amount: Money, *, key: str, reason: str) -> None:
        """Refund once per key. Raises `ProviderRefused` if the refund fails or has failed."""
        existing = await self._list()
        refund = next((r for r in existing if read_nested(r, "metadata").get("key") == key), None)
        if refund is None:
            created = await self._create(amount, key=key, reason=reason)
            # a reused key returns the original response; the list has the current status
            refund = next(
                (each for each in existing if each.get("id") == created.get("id")), created
            )
        if refund.get("status") in _FAILED_STATUSES:
            raise ProviderRefused(reason=read_text(refund, "failure_code") or "the refund failed")

    async def add_to(self, status: TransactionStatus, currency: str) -> TransactionStatus:
        """Complete the status of a paid payment with what was refunded."""
        if status.state is not TransactionState.PAID:
            return status
        try:
            refunds = await self._list()
        except (ProviderUnavailable, ProviderRefused) as error:
            # it is paid all the same
            log.warning("payment_refunds_unavailable", reason=error.code)
            return replace(status, refunds_unavailable=True)
        done = [
            read_money(read_text(refund, "amount"), currency)
            if refund.get("status") == "SUCCEEDED"
            else None
            for refund in refunds
            if read_text(refund, "status") not in ("PENDING", *_FAILED_STATUSES)
        ]
        if None in done:
            problem = "Xendit lists a refund without a readable amount or status."
            status = replace(status, unreadable=problem)
        total = sum(money.amount for money in done if money is not None)
        if not total:
            return status
        refunded = Money(total, currency)
        whole = refunded == status.amount
        state = TransactionState.REFUNDED if whole else TransactionState.PARTLY_REFUNDED
        return replace(status, state=state, refunded=refunded)

    async def _create(self, amount: Money, *, key: str, reason: str) -> dict[str, Any]:
        body = {
            self.id_field: self.paid_id,
            "reference_id": self.reference,  # its webhook names the payment by this
            "amount": write_amount(amount),
            "currency": amount.currency,
            "reason": "REQUESTED_BY_CUSTOMER",
            "metadata": {"reason": reason[:500], "key": key},
        }
        response = await self.api.request(
            "POST", "/refunds", json=body, headers={"idempotency-key": key}
        )
        if read_text(response.body, "error_code") in _RETRYABLE_ERRORS:
            raise ProviderUnavailable("this cannot be refunded at the moment", reason=response.body)
        # 409: the key was used, so it happened
        if response.status >= 400 and response.status != 409:
            raise ProviderRefused(reason=error_reason(response))
        return response.body

    async def _list(self) -> Sequence[dict[str, Any]]:
        """List the refunds. Empty if the key lacks permission to read them."""
        try:
            listed = await self._list_by(self.paid_id)
            matches = [self._is_ours(refund) for refund in listed]
            # Xendit is retiring a refund's invoice_id. Without it only the list's filter ties a
            # refund to the invoice, so check that the filter has not been retired with it.
            is_filtered = None in matches and not await self._list_by(_NO_SUCH_ID)
        except AccountRefused:
            return ()
        return [
            refund
            for refund, match in zip(listed, matches, strict=True)
            if match or (match is None and is_filtered)
        ]

    async def _list_by(self, paid_id: str) -> list[dict[str, Any]]:
        found: dict[str, dict[str, Any]] = {}
        query: dict[str, object] = {self.id_field: paid_id, "limit": _PAGE_SIZE}
        for _ in range(_MAX_PAGES):
            response = await self.api.request("GET", f"/refunds?{urlencode(query)}")
            if response.status >= 400 and response.status != 404:
                raise ProviderRefused(reason=error_reason(response))
            page = {read_text(refund, "id"): refund for refund in listed_objects(response)}
            found |= page
            if not page or response.body.get("has_more") is not True:
                break
            query["after_id"] = next(reversed(page))
        return list(found.values())

    def _is_ours(self, refund: dict[str, Any]) -> bool | None:
        """Match a refund by its own fields. ``None``: they do not say."""
        if paid_id := read_text(refund, self.id_field):
            return paid_id == self.paid_id
        return True if refund.get("reference_id") == self.reference else None
