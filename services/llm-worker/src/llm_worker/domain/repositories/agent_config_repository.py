"""The repository interface for agent configurations."""

from llm_worker.domain.entities.agent_config import AgentConfig, AgentType
from llm_worker.domain.repositories.published import PublishedRepository
from shared.kernel.errors import NotFound


class AgentConfigNotFound(NotFound):
    code = "agent_config_not_found"
    message = "No published agent has this name and type."


type AgentConfigRepository = PublishedRepository[AgentConfig, str, AgentType]
"""Agents, by name and type."""
