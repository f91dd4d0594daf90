"""The draft of a reminder to a debtor, and what keeps it from being sent."""

from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.application.queries.debts import DebtQueries
from commerce_agent.application.queries.order_queries import OrderOverviews
from commerce_agent.application.services.notifications.send import service_window
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer, require_real_customer
from commerce_agent.domain.entities.proposals.content import ProposalKind
from commerce_agent.domain.services.customer_texts.debt_reminder import debt_reminder_text
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import ConversationId, TenantId


class Obstacle(StrEnum):
    """The reason why the platform cannot send a reminder."""

    OPTED_OUT = "opted_out"
    BLOCKED = "blocked"
    PRIVATE = "private"
    NO_CHAT = "no_chat"
    DISCONNECTED = "disconnected"
    WINDOW_CLOSED = "window_closed"

    @property
    def allows_own_phone(self) -> bool:
        """True unless the customer or the shop wants no such message at all."""
        return self not in (Obstacle.OPTED_OUT, Obstacle.BLOCKED)


@dataclass(frozen=True, slots=True, kw_only=True)
class DebtReminder:
    customer: Customer
    text: str
    owed: int
    """The sum that the text asks for."""
    conversation_id: ConversationId | None
    obstacle: Obstacle | None
    may_be_paid: bool
    """A proof, a card or messages that the AI has yet to read may hold her payment."""


@dataclass(frozen=True, slots=True)
class DebtReminderService:
    uow: UnitOfWorkFactory
    debts: DebtQueries
    orders: OrderOverviews

    async def draft(self, tenant_id: TenantId, customer_id: CustomerId) -> DebtReminder:
        """Write a reminder of what her held money leaves due. Nothing is changed or sent.

        Raises `WalkInCustomer`, `NothingToPay`.
        """
        require_real_customer(customer_id)
        all_debts = await self.debts.of_customer(tenant_id, customer_id)
        debts = [debt for debt in all_debts if debt.uncovered.amount]
        debts = [debt for debt in debts if debt.has_left or debt.is_overdue] or debts
        if not debts:
            raise NothingToPay("This customer has no debt to pay.")
        overviews = await self.orders.get_many(tenant_id, [debt.order_id for debt in debts])
        asked = [(overviews[debt.order_id].order, debt.uncovered) for debt in debts]

        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.find_by_order(debts[0].order_id)
            customer = await uow.customers.get(customer_id)
            tenant = await uow.tenants.get(tenant_id)
            language = language_of(customer.preferred_language, tenant.language)
            has_proof = any(debt.has_waiting_proof for debt in debts)
            return DebtReminder(
                customer=customer,
                text=debt_reminder_text(tenant, customer.name, asked, language),
                owed=sum(due.amount for _, due in asked),
                conversation_id=conversation.id if conversation else None,
                obstacle=await _obstacle(uow, customer, conversation),
                may_be_paid=has_proof or await _may_hold_payment(uow, conversation),
            )


async def _obstacle(
    uow: UnitOfWork, customer: Customer, conversation: Conversation | None
) -> Obstacle | None:
    if customer.opted_out:
        return Obstacle.OPTED_OUT
    if customer.blocked:
        return Obstacle.BLOCKED
    if customer.is_private:
        return Obstacle.PRIVATE
    if conversation is None:
        return Obstacle.NO_CHAT
    channel = await uow.channels.get(conversation.channel_id)
    if not channel.active or channel.unable_to_send_since is not None:
        return Obstacle.DISCONNECTED
    return None if (await service_window(uow, conversation)).is_open else Obstacle.WINDOW_CLOSED


async def _may_hold_payment(uow: UnitOfWork, conversation: Conversation | None) -> bool:
    if conversation is None:
        return False
    if conversation.reading_due_at is not None:
        return True
    proposals = await uow.proposals.of_conversation(conversation.id)
    return any(proposal.content.kind is ProposalKind.PAYMENT for proposal in proposals)
