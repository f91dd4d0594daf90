"""Repository interface for payment accounts."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.entities.payment_account import PaymentAccount
from commerce_agent.domain.value_objects.ids import PaymentAccountId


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

    async def remove(self, account: PaymentAccount) -> None:
        """Delete an account and its secrets. Raises `PaymentAccountInUse`."""
        ...
