"""Repository interfaces for payments and payment accounts."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.account import PaymentAccount
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, PaymentAccountId, PaymentId


class PaymentRepository(Protocol):
    """The payments of the unit of work's tenant.

    A payment is guarded by the row locks of its order and of those that it pays, so load them
    before changing it. Its postings are written to the ledger together with it.
    """

    async def get(self, payment_id: PaymentId) -> Payment:
        """Raises `PaymentNotFound`."""
        ...

    async def find(self, payment_id: PaymentId) -> Payment | None: ...

    async def find_by_reference(
        self, reference: str, account_id: PaymentAccountId | None = None
    ) -> Payment | None:
        """Find a payment by reference, in the given account or any of the shop's accounts."""
        ...

    async def find_by_provider_id(self, provider_id: str) -> Payment | None:
        """Find a payment by the provider's id for its checkout page."""
        ...

    async def of_order(self, order_id: OrderId) -> Sequence[Payment]:
        """Return an order's payment attempts, oldest first."""
        ...

    async def receipts_of(self, order_id: OrderId) -> Sequence[Payment]:
        """Return an order's payments and those of other orders that ever paid it, oldest first."""
        ...

    async def held_for(self, customer_id: CustomerId) -> Sequence[Payment]:
        """List the payments whose unapplied money counts in a customer's balance, oldest first."""
        ...

    async def orders_with_held(self, customer_id: CustomerId) -> Sequence[OrderId]:
        """List the orders to lock before `held_for` is read for a change."""
        ...

    async def covered_debts(self, customer_id: CustomerId) -> dict[OrderId, int]:
        """Return the part of each debt that the customer's held money covers, the oldest first."""
        ...

    async def find_unapplied(self, customer_id: CustomerId) -> Payment | None:
        """Find a payment with money that the shop holds for a customer. Test orders have none."""
        ...

    def add(self, payment: Payment) -> None:
        """Add a new payment attempt."""
        ...


class PaymentAccountRepository(Protocol):
    """The payment accounts of the unit of work's tenant."""

    async def get(self, account_id: PaymentAccountId) -> PaymentAccount:
        """Raises `PaymentAccountNotFound`."""
        ...

    async def find(self, account_id: PaymentAccountId) -> PaymentAccount | None: ...

    async def all(self) -> Sequence[PaymentAccount]:
        """Return all accounts, oldest first. A shop has only a few."""
        ...

    def add(self, account: PaymentAccount) -> None:
        """Add a new account. The commit may raise `PaymentAccountNameTaken`."""
        ...

    async def confirm_setup(self, account_id: PaymentAccountId) -> None:
        """Clear `PaymentAccount.needs_setup`. The account keeps its version."""
        ...

    async def remove(self, account: PaymentAccount) -> None:
        """Delete an account and its secrets. Raises `PaymentAccountInUse`."""
        ...
