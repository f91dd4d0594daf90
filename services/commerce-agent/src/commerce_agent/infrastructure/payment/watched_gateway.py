"""Records the failures of a payment account, whatever its provider."""

from collections.abc import Mapping
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass, replace

from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    MethodNotActivated,
    Notification,
    PageCancellation,
    PaymentGateway,
    PaymentPage,
    ProviderUnavailable,
    Transaction,
    TransactionStatus,
)
from shared.health.service_calls import Cause, ServiceCall, ServiceWatch, cause_of
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class WatchedGateway:
    """Implements `PaymentGateway` and `PageCancellation`."""

    gateway: PaymentGateway
    watch: ServiceWatch
    call: ServiceCall

    @property
    def is_production(self) -> bool:
        return self.gateway.is_production

    async def create_transaction(self, page: PaymentPage) -> Transaction:
        async with self.watch.calling(self.call, _explain):
            return await self.gateway.create_transaction(page)

    async def check_transaction_status(
        self, reference: str, provider_id: str = ""
    ) -> TransactionStatus:
        async with self._minor_call():
            return await self.gateway.check_transaction_status(reference, provider_id)

    async def cancel(self, reference: str, provider_id: str = "") -> TransactionStatus:
        async with self._minor_call():
            return await self.gateway.cancel(reference, provider_id)

    async def expire(self, reference: str, provider_id: str = "") -> TransactionStatus:
        async with self._minor_call():
            return await self.gateway.expire(reference, provider_id)

    async def refund(
        self, reference: str, amount: Money, *, key: str, reason: str, provider_id: str = ""
    ) -> TransactionStatus:
        async with self._minor_call():
            return await self.gateway.refund(
                reference, amount, key=key, reason=reason, provider_id=provider_id
            )

    async def cancel_page(self, page: Transaction) -> bool:
        return isinstance(self.gateway, PageCancellation) and await self.gateway.cancel_page(page)

    def is_genuine(self, headers: Mapping[str, str], body: bytes) -> bool:
        return self.gateway.is_genuine(headers, body)

    def parse_notification(self, headers: Mapping[str, str], body: bytes) -> Notification:
        return self.gateway.parse_notification(headers, body)

    def _minor_call(self) -> AbstractAsyncContextManager[None]:
        return self.watch.calling(replace(self.call, is_minor=True), _explain)


def _explain(error: Exception) -> Cause | None:
    if isinstance(error, MethodNotActivated):  # links still work, and a ticket says what to do
        return None
    if isinstance(error, AccountRefused):
        return Cause.KEY_REFUSED
    return cause_of(error) if isinstance(error, ProviderUnavailable) else None
