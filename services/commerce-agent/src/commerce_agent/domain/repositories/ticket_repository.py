"""Repository interfaces for tickets, boards and templates."""

from typing import Protocol

from commerce_agent.domain.entities.ticket import Comment, Ticket
from commerce_agent.domain.entities.ticket_board import TicketBoard
from commerce_agent.domain.entities.ticket_template import TicketTemplate
from commerce_agent.domain.value_objects.ids import (
    BoardId,
    CustomerId,
    OrderId,
    TicketId,
    TicketTemplateId,
    UserId,
)
from shared.kernel.ids import ConversationId

MAX_TICKETS_IN_CHAT = 5


class TicketRepository(Protocol):
    """The tickets of the unit of work's tenant.

    Loading a ticket locks its row until the transaction ends. Tickets come last in the lock order:
    conversation, order, variants by SKU, payment, ticket.
    """

    async def get(self, ticket_id: TicketId) -> Ticket:
        """Raises `TicketNotFound`."""
        ...

    async def find(self, ticket_id: TicketId) -> Ticket | None: ...

    async def conversation_of(self, ticket_id: TicketId) -> ConversationId | None:
        """Return the conversation to lock before the ticket itself. Takes no lock.

        Raises:
            TicketNotFound: there is no such ticket.
        """
        ...

    async def unanswered_in(self, conversation_id: ConversationId) -> list[Ticket]:
        """Return the conversation's tickets that await a first staff reply."""
        ...

    async def unsolved_of_order(self, order_id: OrderId) -> list[Ticket]:
        """Return the order's tickets that still need work."""
        ...

    async def unsolved_of_member(self, member_id: UserId) -> list[Ticket]:
        """Return the tickets that are assigned to a member and still need work."""
        ...

    async def resolved_in(self, conversation_id: ConversationId) -> list[Ticket]:
        """Return the conversation's resolved tickets, which the customer can still reopen."""
        ...

    async def of_customer(
        self, customer_id: CustomerId, *, number: int | None = None
    ) -> list[Ticket]:
        """Return the customer's five newest tickets, or the one with ``number``. Takes no lock."""
        ...

    async def find_by_source(self, source_key: str) -> Ticket | None:
        """Find a ticket by source key. Concurrent calls serialize, so there is at most one."""
        ...

    async def next_number(self, customer_id: CustomerId | None = None) -> int:
        """Allocate the next ticket number: from 1, or from 9000001 for a test customer."""
        ...

    async def place(self, ticket: Ticket, *, after: TicketId | None) -> None:
        """Position a ticket on its board behind ``after``, or first. Concurrent moves serialize.

        Raises:
            TicketNotFound: ``after`` is not on this board.
        """
        ...

    async def comment(self, ticket: Ticket, comment: Comment) -> None:
        """Store a comment."""
        ...

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None:
        """Move all tickets from ``source`` to ``target``, for a customer merge."""
        ...

    def add(self, ticket: Ticket) -> None:
        """Add a new ticket at the end of its board."""
        ...


class TicketBoardRepository(Protocol):
    """The boards of the unit of work's tenant."""

    async def get(self, board_id: BoardId) -> TicketBoard:
        """Raises `BoardNotFound`."""
        ...

    async def default(self) -> TicketBoard:
        """Return the default board, creating it if the shop has none."""
        ...

    def add(self, board: TicketBoard) -> None:
        """Add a new board. Writing it may raise `BoardNameTaken`."""
        ...

    async def remove(self, board: TicketBoard) -> None:
        """Raises `BoardInUse`."""
        ...


class TicketTemplateRepository(Protocol):
    """The templates of the unit of work's tenant."""

    async def get(self, template_id: TicketTemplateId) -> TicketTemplate:
        """Raises `TicketTemplateNotFound`."""
        ...

    def add(self, template: TicketTemplate) -> None:
        """Add a new template. Writing it may raise `TicketTemplateNameTaken`."""
        ...

    async def remove(self, template: TicketTemplate) -> None: ...
