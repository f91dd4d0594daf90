"""Agent tool that searches the shop's knowledge."""

from dataclasses import dataclass
from typing import Final

from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.services.knowledge.search import KnowledgeSearch
from commerce_agent.domain.value_objects.facts import TurnFacts

MAX_PASSAGES: Final = 3


@dataclass(frozen=True, slots=True)
class KnowledgeTools:
    """Executors of the knowledge tools. Without its services, it finds nothing."""

    search: KnowledgeSearch | None = None

    async def search_knowledge(self, context: AgentContext, *, query: str) -> ToolOutcome:
        """Return the relevant passages, best first."""
        hits = (
            await self.search.search(context.tenant_id, query, limit=MAX_PASSAGES)
            if self.search
            else []
        )
        hits = [hit for hit in hits if hit.relevant]
        passages = [{"title": hit.title, "text": hit.text} for hit in hits]
        known = TurnFacts(knowledge=tuple(f"{hit.title}\n{hit.text}" for hit in hits))
        return ToolOutcome(
            result=as_result({"found": bool(hits), "passages": passages}), known=known
        )
