"""Repository interface for customers."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Protocol

from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.value_objects.customers.phone import Phone
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import ConversationId


class CustomerRepository(Protocol):
    """The customers of the unit of work's tenant."""

    async def get(self, customer_id: CustomerId) -> Customer:
        """Raises `CustomerNotFound`."""
        ...

    async def find(self, customer_id: CustomerId) -> Customer | None: ...

    async def find_by_addresses(self, addresses: Iterable[str]) -> tuple[Customer, ...]:
        """Return the customers with these WhatsApp addresses, oldest first.

        Several results are one person who first wrote from different addresses. The addresses stay
        locked until the transaction ends, so two concurrent first messages create one customer.
        """
        ...

    async def owners_of(self, addresses: Sequence[str]) -> tuple[Customer, ...]:
        """Return copies of the customers with these addresses. Nothing is locked or saved."""
        ...

    async def record_move(self, customer: Customer, former: Sequence[str], *, at: datetime) -> None:
        """Store the addresses that the customer's account left at ``at``, for the next method."""
        ...

    async def find_former_owner(self, addresses: Sequence[str], *, at: datetime) -> Customer | None:
        """Find the customer who had one of these addresses at ``at`` and has left it since."""
        ...

    async def has_address(self, address: str) -> bool:
        """Check whether a customer has this WhatsApp address. Nothing is locked."""
        ...

    async def find_by_phone(self, phone: Phone) -> Customer | None:
        """Return the oldest customer with this phone number."""
        ...

    async def move_addresses(self, *, source: Customer, target: Customer) -> None:
        """Move all WhatsApp addresses, former ones too, from ``source`` to ``target``."""
        ...

    async def remove(self, customer: Customer) -> None:
        """Delete a customer to whom nothing refers any more."""
        ...

    async def erase(
        self, customer: Customer, chats: Sequence[ConversationId]
    ) -> Sequence[str] | None:
        """Erase personal data and the locked ``chats``. Return their files, or ``None`` if busy."""
        ...

    async def count_orders(self, customer_ids: Iterable[CustomerId]) -> None:
        """Recalculate the customers' paid order counts and total spending."""
        ...

    def add(self, customer: Customer) -> None:
        """Add a new customer. The commit may raise `AddressTaken`."""
        ...
