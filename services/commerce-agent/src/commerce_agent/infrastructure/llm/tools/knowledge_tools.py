"""Knowledge tools. Their docstrings are prompt text."""

from collections.abc import Mapping
from typing import Annotated

from langchain_core.tools import BaseTool, tool
from pydantic import Field

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments
from shared.kernel import limits

SEARCH_KNOWLEDGE = "search_knowledge"


class SearchKnowledge(ToolArguments):
    query: Annotated[str, Field(min_length=1, max_length=limits.KNOWLEDGE_QUERY)]


class AskStaff(ToolArguments):
    question: Annotated[str, Field(min_length=1, max_length=limits.KNOWLEDGE_TITLE)]


def knowledge_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the knowledge tools, bound to their executors."""

    @tool(args_schema=SearchKnowledge)
    async def search_knowledge(context: AgentContext, query: str) -> ToolOutcome | None:
        """Search the shop's FAQ and documents, in its language. If it finds nothing, it asks staff
        by itself."""
        return await executors[SEARCH_KNOWLEDGE](context, query=query)

    @tool(args_schema=AskStaff)
    async def ask_staff(context: AgentContext, question: str) -> ToolOutcome | None:
        """Ask what the passages leave open. You keep the chat."""
        return await executors["ask_staff"](context, question=question)

    return [search_knowledge, ask_staff]
