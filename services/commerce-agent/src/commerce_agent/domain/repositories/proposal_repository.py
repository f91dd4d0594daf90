"""Repository interface for proposals."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.entities.expense import Expense
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, ProposalId, VariantId
from shared.kernel.ids import ConversationId
from shared.kernel.money import Money


class ProposalRepository(Protocol):
    """One tenant's proposals."""

    async def get(self, wanted: ProposalId) -> Proposal:
        """Return a proposal. Raises `ProposalNotFound`."""
        ...

    async def find(self, wanted: ProposalId) -> Proposal | None: ...

    async def recorded_as(self, record_id: UUID) -> Sequence[Proposal]:
        """Return the closed proposals for which an order or a receipt stands in the books."""
        ...

    async def conversation_of(self, wanted: ProposalId) -> ConversationId:
        """Return the chat to lock before a proposal is loaded. Raises `ProposalNotFound`."""
        ...

    async def chats_to_read(self, *, due_after: datetime | None = None) -> Sequence[ConversationId]:
        """List the chats that have messages which the agent has not read."""
        ...

    async def of_conversation(
        self, conversation_id: ConversationId, *, closed_since: datetime | None = None
    ) -> Sequence[Proposal]:
        """Return a chat's open proposals and those closed since a time, oldest first."""
        ...

    async def recorded_ids(self, conversation_id: ConversationId) -> Mapping[UUID, UUID]:
        """Return the id in the books of each of a chat's recorded proposals, by its own id."""
        ...

    async def open_since(self, order_id: OrderId) -> datetime | None:
        """Read when the oldest open proposal that changes or pays an order was made.

        One that only asks does not count. Nothing is locked.
        """
        ...

    async def current_order(self, order_id: UUID) -> Order | None:
        """Read a placed order, or the change that replaced it, without a lock."""
        ...

    async def orders_since(self, customer_id: CustomerId, since: datetime) -> Sequence[Order]:
        """Read a customer's placed orders that were not cancelled, oldest first, without locks."""
        ...

    async def debts_of(self, customer_id: CustomerId, *, with_awaited: bool) -> Sequence[Order]:
        """Read a customer's debts, oldest first, without locks.

        ``with_awaited`` adds the unpaid orders that are no debt yet, which money can pay too.
        """
        ...

    async def receipts_since(
        self, customer_id: CustomerId, since: datetime, *, order_id: OrderId | None
    ) -> Sequence[Payment]:
        """Read the money that was booked for a customer, or for an order, without locks."""
        ...

    async def walk_in_sales(
        self, variant_id: VariantId, start: datetime, end: datetime
    ) -> Sequence[Order]:
        """Read the sales of a variant that have no customer, as `orders_since` does."""
        ...

    async def expenses_of(
        self,
        amount: Money,
        start: datetime,
        end: datetime,
        *,
        supplier_id: UUID,
        with_proposed: bool,
    ) -> Sequence[Expense]:
        """Read the standing expenses of an amount that staff have entered for these days.

        Those that pay another supplier are left out, and by default those of a proposal.
        """
        ...

    async def has_booked(self, receipt: Payment) -> bool:
        """Check whether a receipt is money that staff acknowledged in a chat."""
        ...

    def add(self, new: Proposal) -> None: ...
