"""Hand-over to staff when the shop's models are misconfigured."""

from commerce_agent.application.ports.turns.shop_agent import AgentMisconfigured
from commerce_agent.application.services.conversations.hand_over import hand_over_to_staff
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation, HandOver
from commerce_agent.domain.entities.ticket import PLATFORM, TicketDraft
from commerce_agent.domain.value_objects.system_text import SystemText
from commerce_agent.domain.value_objects.ticket_status import TicketPriority


async def hand_over_for_model(
    uow: UnitOfWork, conversation: Conversation, error: AgentMisconfigured
) -> None:
    """Hand over with the cause, and open one ticket per shop, model, cause and day.

    The ticket is linked to no customer, who would otherwise be told of it. The caller commits.
    """
    now = await uow.now()
    conversation.delay(cause=error.cause, at=now)
    await hand_over_to_staff(uow, conversation, HandOver(reason=error.cause, summary=error.detail))
    name = (await uow.tenants.get(conversation.tenant_id)).llm_config_name
    ticket = TicketDraft.of_system(
        SystemText(
            "model_failing", {"model": name, "detail": f"{error.detail}\nCode: {error.cause}"}
        ),
        priority=TicketPriority.URGENT,
        source_key=f"model {name} {error.cause} {now.date()}",
    )
    await open_ticket(uow, ticket, opened_by=PLATFORM)
