"""The state that the pipeline's graph nodes share."""

from typing import Annotated, Any, Literal, TypedDict

from langchain_core.messages import BaseMessage
from langgraph.graph.message import add_messages


class AgentState(TypedDict):
    """The graph state. It holds only data, so one compiled graph serves all jobs."""

    messages: Annotated[list[BaseMessage], add_messages]
    """The job's history, followed by its prompt."""
    agent_type: Literal["main", "fallback", "followup", "moderation"]
    """The agent to run next; at the end, the agent that replied."""
    context: dict[str, Any]
    needs_moderation: bool
    moderation_result: dict[str, Any] | None
    """``verdict`` (allowed, violation, unreadable), ``categories`` and ``reason``."""
    retry_count: int
    final_response: str | None
    error: str | None
    """The error code if the main agent's reply was invalid."""
