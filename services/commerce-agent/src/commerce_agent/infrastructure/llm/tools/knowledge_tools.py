"""Knowledge tools. Their docstrings are prompt text."""

from collections.abc import Mapping
from typing import Annotated

from langchain_core.tools import BaseTool, tool
from pydantic import Field

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments
from shared.kernel import limits

SEARCH_KNOWLEDGE = "search_knowledge"
ASK_STAFF = "ask_staff"
_SEND_IMAGE = "Attach the best match's image (a size chart, a menu) if the customer needs to see it"


class SearchKnowledge(ToolArguments):
    query: Annotated[str, Field(min_length=1, max_length=limits.KNOWLEDGE_QUERY)]
    send_image: Annotated[bool | None, Field(description=_SEND_IMAGE)] = None


class AskStaff(ToolArguments):
    question: Annotated[str, Field(min_length=1, max_length=limits.KNOWLEDGE_TITLE)]


def knowledge_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the knowledge tools, bound to their executors."""

    @tool(args_schema=SearchKnowledge)
    async def search_knowledge(
        context: AgentContext, query: str, send_image: bool | None = None
    ) -> ToolOutcome | None:
        """Search the shop's FAQ and documents, in its language. If it finds nothing, it asks staff
        by itself."""
        return await executors[SEARCH_KNOWLEDGE](context, query=query, send_image=bool(send_image))

    @tool(args_schema=AskStaff)
    async def ask_staff(context: AgentContext, question: str) -> ToolOutcome | None:
        """Ask what the passages leave open. You keep the chat."""
        return await executors[ASK_STAFF](context, question=question)

    return [search_knowledge, ask_staff]
