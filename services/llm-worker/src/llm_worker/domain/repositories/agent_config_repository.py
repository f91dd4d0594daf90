"""The repository interface for agent configurations."""

import builtins
from collections.abc import Sequence
from typing import Protocol

from llm_worker.domain.entities.agent_config import AgentConfig, AgentType
from shared.kernel.errors import NotFound


class AgentConfigNotFound(NotFound):
    code = "agent_config_not_found"
    message = "No published agent has this name and type."


class AgentConfigRepository(Protocol):
    """One tenant's agents. Its published version overrides the platform's.

    Each name and type has at most one published version. Writes affect only the tenant's rows, and
    raise `VersionTaken` on a concurrent write.
    """

    async def get(self, name: str, kind: AgentType) -> AgentConfig:
        """Return the published version. Raises `AgentConfigNotFound`."""
        ...

    async def list(self) -> builtins.list[AgentConfig]:
        """Return the published version of every agent, sorted by name and type."""
        ...

    async def versions(self, name: str, kind: AgentType) -> Sequence[AgentConfig]:
        """Return the tenant's versions, or the platform's if it has none, newest first.

        Raises `AgentConfigNotFound`.
        """
        ...

    async def save(self, agent: AgentConfig, *, publish: bool = True) -> AgentConfig:
        """Save the next version of the tenant's agent, and publish it by default.

        Raises:
            PlatformRowsAreReadOnly: the agent does not belong to this tenant.
        """
        ...

    async def publish(self, name: str, kind: AgentType, version: int) -> None:
        """Publish one of the tenant's versions. Raises `VersionNotFound`."""
        ...

    async def roll_back(self, name: str, kind: AgentType) -> int:
        """Publish the previous version and return its number.

        Raises:
            AgentConfigNotFound: the tenant has no published version.
            NoEarlierVersion: the first version is published.
        """
        ...

    async def withdraw(self, name: str, kind: AgentType) -> None:
        """Unpublish the tenant's version, so that the platform's applies again.

        Raises:
            AgentConfigNotFound: the tenant has published none.
        """
        ...
