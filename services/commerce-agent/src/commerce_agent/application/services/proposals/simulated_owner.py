"""The owner's side of a chat in the simulator: she answers it herself, and sees its cards."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.application.services.conversations.ai_modes import AiModeService
from commerce_agent.application.services.customers.addresses import find_or_create_customer
from commerce_agent.application.services.proposals.requests import ReadingRequests
from commerce_agent.application.services.proposals.review import ProposalReview
from commerce_agent.application.services.proposals.reviews import ProposalReviews
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.customer import NotOnlySimulated
from commerce_agent.domain.entities.proposals.content import ProposalKind
from commerce_agent.domain.value_objects.ai_mode import AiMode
from shared.channels.addresses import as_test_address
from shared.kernel.ids import ConversationId, TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnersView:
    """The state of a simulated chat on the owner's phone, with its open proposals."""

    answers: bool = False
    is_reading: bool = False
    waiting_id: ConversationId | None = None
    """The chat, while its reading waits for it to be quiet."""
    cards: Sequence[ProposalReview] = ()


@dataclass(frozen=True, slots=True)
class SimulatedOwner:
    """Works only on contacts that have written to no real number."""

    uow: UnitOfWorkFactory
    modes: AiModeService
    reviews: ProposalReviews

    async def set_answering(
        self, tenant_id: TenantId, address: str, name: str, *, answers: bool
    ) -> None:
        """Give a contact the mode ``assist``, or the number's. Raises `NotOnlySimulated`."""
        async with self.uow(tenant_id) as uow:
            # Chats before the customer, for the lock order.
            known = await uow.customers.find_by_addresses((address,))
            await uow.conversations.of_customers([each.id for each in known])
            is_test = address == as_test_address(address)
            contact = await find_or_create_customer(
                uow, tenant_id, (address,), push_name=name, in_test_chat=is_test
            )
            if contact.is_private or await uow.conversations.names_real_customer((address,)):
                raise NotOnlySimulated
            contact.set_ai_mode(AiMode.ASSIST if answers else None, at=await uow.now())
            await uow.commit()
        await self.modes.follow_contact(tenant_id, contact.id)

    async def read_now(self, tenant_id: TenantId, view: OwnersView) -> None:
        """End the wait for a quiet chat, which a visitor would take for a fault."""
        if view.waiting_id is not None:
            await ReadingRequests(self.uow).read_now(tenant_id, view.waiting_id)

    async def view(
        self, tenant_id: TenantId, address: str, conversation_id: ConversationId | None
    ) -> OwnersView:
        async with self.uow(tenant_id) as uow:
            contacts = await uow.customers.find_by_addresses((address,))
            if not any(contact.ai_mode is AiMode.ASSIST for contact in contacts):
                return OwnersView()
        if conversation_id is None:
            return OwnersView(answers=True)

        async with self.uow(tenant_id) as uow:
            now = await uow.now()
            conversation = await uow.conversations.find(conversation_id)
            if conversation is None:
                return OwnersView(answers=True)
            if not await uow.conversations.is_simulated(conversation.customer_id):
                return OwnersView()
            due_at = conversation.reading_due_at
        reviews = await self.reviews.of_chat(tenant_id, conversation_id)
        return OwnersView(
            answers=True,
            is_reading=due_at is not None,
            waiting_id=conversation_id if due_at and due_at > now else None,
            cards=[each for each in reviews if each.proposal.content.kind != ProposalKind.REPLY],
        )
