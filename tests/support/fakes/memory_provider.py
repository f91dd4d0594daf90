"""An in-memory payment provider that records the true state of each transaction.

provider = MemoryProvider()
gateways = MemoryGateways(account, provider)
provider.pay(payment.reference)                  # as the customer would
provider.away = True                             # nobody answers
provider.answers_are_lost = True                 # it does what is asked and nobody hears of it
"""

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    Notification,
    PaymentPage,
    ProviderRefused,
    ProviderUnavailable,
    ReferenceTaken,
    Transaction,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.domain.entities.payments.account import PaymentAccount, PaymentAccountNotFound
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from shared.kernel.ids import TenantId
from shared.kernel.json_codec import decode_json
from shared.kernel.money import Money

_S = TransactionState


@dataclass
class MemoryProvider:
    """One account at a provider like Midtrans: a page that nobody has chosen a method on is known
    to nobody."""

    is_production: bool = False
    away: bool = False
    answers_are_lost: bool = False
    refuses_pages: bool = False
    refuses_refunds: bool = False
    key_is_revoked: bool = False
    pages: dict[str, PaymentPage] = field(default_factory=dict)
    statuses: dict[str, TransactionStatus] = field(default_factory=dict)
    refunds: dict[str, int] = field(default_factory=dict)
    calls: list[str] = field(default_factory=list)
    _held: tuple[asyncio.Event, asyncio.Event] | None = None

    def say(
        self,
        reference: str,
        state: TransactionState,
        *,
        amount: Money | None = None,
        refunded: int | None = None,
        provider_id: str = "trx-1",
    ) -> None:
        """Make this the truth about a payment."""
        wanted = self.pages[reference].amount if reference in self.pages else None
        amount = amount or wanted
        self.statuses[reference] = TransactionStatus(
            reference=reference,
            state=state,
            amount=amount,
            refunded=Money(refunded, amount.currency) if refunded and amount else None,
            provider_id=provider_id,
            method="qris",
            is_production=self.is_production,
            raw={"transaction_status": state.value},
        )

    def pay(
        self, reference: str, amount: Money | None = None, *, provider_id: str = "trx-1"
    ) -> None:
        self.say(reference, _S.PAID, amount=amount, provider_id=provider_id)

    def hold_next_answer(self, answered: asyncio.Event, go_on: asyncio.Event) -> None:
        """The next status is as it is then, but takes its time to arrive."""
        self._held = (answered, go_on)

    async def create_transaction(self, page: PaymentPage) -> Transaction:
        self._call(f"create {page.reference}")
        if self.refuses_pages:
            raise ProviderRefused(reason="no channel is switched on")
        items = sum(item.unit_price.amount * item.quantity for item in page.items)
        assert items == page.amount.amount, "items do not add up"
        if page.reference in self.statuses:
            raise ReferenceTaken
        self.pages[page.reference] = page
        self._answer()
        return Transaction(url=f"https://pay.test/{page.reference}", provider_id="page-1")

    async def check_transaction_status(
        self, reference: str, provider_id: str = ""
    ) -> TransactionStatus:
        self._call(f"status {reference}")
        answer = self._status(reference)
        held = self._held
        if held is not None:
            self._held = None
            held[0].set()
            await held[1].wait()
        return answer

    async def cancel(self, reference: str, provider_id: str = "") -> TransactionStatus:
        return await self.expire(reference, provider_id)

    async def expire(self, reference: str, provider_id: str = "") -> TransactionStatus:
        self._call(f"expire {reference}")
        if self._status(reference).state is _S.PENDING:
            self.say(reference, _S.EXPIRED)
        self._answer()
        return self._status(reference)

    async def refund(
        self, reference: str, amount: Money, *, key: str, reason: str, provider_id: str = ""
    ) -> TransactionStatus:
        self._call(f"refund {reference} {amount.amount}")
        if self.refuses_refunds:
            raise ProviderRefused(reason="bank transfers cannot be refunded")
        before = self.statuses[reference]
        assert before.amount is not None
        if key not in self.refunds:
            self.refunds[key] = amount.amount
            total = (before.refunded.amount if before.refunded else 0) + amount.amount
            state = _S.REFUNDED if total == before.amount.amount else _S.PARTLY_REFUNDED
            refunded = Money(total, amount.currency)
            self.statuses[reference] = replace(before, state=state, refunded=refunded)
        self._answer()
        return self.statuses[reference]

    def parse_notification(self, headers: Mapping[str, str], body: bytes) -> Notification:
        reference = decode_json(body).get("order_id")
        if not reference:
            raise ProviderRefused(reason="it names no payment")
        return Notification(reference)

    def _status(self, reference: str) -> TransactionStatus:
        unknown = TransactionStatus(
            reference=reference,
            state=_S.UNKNOWN,
            is_production=self.is_production,
            raw={"status_code": "404"},
        )
        return self.statuses.get(reference, unknown)

    def _call(self, what: str) -> None:
        self.calls.append(what)
        if self.away:
            raise ProviderUnavailable
        if self.key_is_revoked:
            raise AccountRefused

    def _answer(self) -> None:
        if self.answers_are_lost:
            raise ProviderUnavailable


@dataclass
class MemoryGateways:
    """A shop with one account, or more: the first one is for new payments."""

    accounts: dict[PaymentAccountId, tuple[PaymentAccount, MemoryProvider]]

    async def default(self, tenant_id: TenantId) -> PaymentAccount | None:
        found = (account for account, _ in self.accounts.values())
        return next((account for account in found if account.tenant_id == tenant_id), None)

    async def open(self, tenant_id: TenantId, account_id: PaymentAccountId) -> MemoryProvider:
        if account_id not in self.accounts:
            raise PaymentAccountNotFound
        return self.accounts[account_id][1]
