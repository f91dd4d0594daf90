"""Agent tool that hands the conversation over to staff."""

from dataclasses import dataclass

from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)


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
        )
        return ToolOutcome(result=result, committed=True)
