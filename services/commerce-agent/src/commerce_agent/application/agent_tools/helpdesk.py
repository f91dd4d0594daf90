"""Agent tools for hand-over to staff, labels and tickets."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.label_service import LabelService
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.domain.value_objects.replies import STAFF_NOTIFIED, Fact, FactKind
from shared.kernel.json_codec import decode_json


@dataclass(frozen=True, slots=True)
class HandOverTools:
    conversations: ConversationService

    async def hand_over_to_human(
        self, context: AgentContext, *, reason: str, summary: str
    ) -> ToolOutcome:
        """Make staff the conversation's owner and notify the customer.

        Raises:
            Fenced: the worker has lost the conversation's lease.
        """
        result = await self.conversations.hand_over(
            context.tenant_id,
            context.conversation_id,
            reason=reason,
            summary=summary,
            effect=context.effect(),
            words=context.parting_words,
            language=context.language,
        )
        return ToolOutcome(result=result, committed=True)


@dataclass(frozen=True, slots=True)
class HelpdeskTools:
    """Executors of the label and ticket tools, for the current conversation."""

    labels: LabelService
    tickets: TicketService

    async def label_conversation(
        self, context: AgentContext, *, labels: Sequence[str], reason: str = ""
    ) -> ToolOutcome:
        """Apply labels, and report unknown names to the model. Raises `Fenced`."""
        result = await self.labels.label_by_ai(
            context.tenant_id,
            context.conversation_id,
            labels,
            reason=reason,
            effect=context.effect(),
        )
        return ToolOutcome(result=result, committed=True)

    async def get_available_labels(self, context: AgentContext) -> ToolOutcome:
        return ToolOutcome(result=await self.labels.available(context.tenant_id))

    async def remove_label(self, context: AgentContext, *, label: str) -> ToolOutcome:
        """Raises `LabelNotFound`, `Fenced`."""
        result = await self.labels.unlabel_by_ai(
            context.tenant_id, context.conversation_id, label, effect=context.effect()
        )
        return ToolOutcome(result=result, committed=True)

    async def get_ticket_status(self, context: AgentContext) -> ToolOutcome:
        """List the current customer's tickets."""
        result = await self.tickets.status_for_chat(context.tenant_id, context.conversation_id)
        numbers = [str(each["ticket"]) for each in decode_json(result)["tickets"]]
        facts = tuple(Fact(FactKind.ORDER_NUMBER, number) for number in numbers)
        return ToolOutcome(result=result, facts=(*facts, STAFF_NOTIFIED) if facts else ())

    async def create_ticket(
        self, context: AgentContext, *, subject: str, description: str
    ) -> ToolOutcome:
        """Open a ticket, whose number the reply may then state. Raises `BadText`, `Fenced`."""
        result = await self.tickets.open_in_chat(
            context.tenant_id,
            context.conversation_id,
            subject=subject,
            description=description,
            effect=context.effect(),
        )
        number = Fact(FactKind.ORDER_NUMBER, str(decode_json(result)["ticket"]))
        return ToolOutcome(result=result, facts=(number, STAFF_NOTIFIED), committed=True)
