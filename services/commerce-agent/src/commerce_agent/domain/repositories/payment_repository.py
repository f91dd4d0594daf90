"""Where attempts to pay are kept."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.value_objects.ids import OrderId, PaymentAccountId, PaymentId


class PaymentRepository(Protocol):
    """The payments of the unit of work's tenant.

    The row lock of its order guards a payment: whoever means to change one asks for the order
    first. What its verbs post is written to the ledger with it.
    """

    async def get(self, payment_id: PaymentId) -> Payment:
        """Raises `PaymentNotFound`."""
        ...

    async def find(self, payment_id: PaymentId) -> Payment | None: ...

    async def find_by_reference(
        self, reference: str, account_id: PaymentAccountId | None = None
    ) -> Payment | None:
        """What a provider calls by this name; without an account, at any of the shop's."""
        ...

    async def find_by_provider_id(self, provider_id: str) -> Payment | None:
        """Find the payment whose page the provider calls by this id."""
        ...

    async def of_order(self, order_id: OrderId) -> Sequence[Payment]:
        """All attempts of an order, the first one first."""
        ...

    def add(self, payment: Payment) -> None:
        """Keep a new attempt."""
        ...
