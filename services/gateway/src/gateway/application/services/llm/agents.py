"""Versioned agent configurations, editable at runtime."""

from dataclasses import dataclass

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.services.optimistic_lock import expect_version
from gateway.application.ports.llm_work import LLMSettingsUnitOfWorkFactory
from gateway.application.services.llm.pagination import newest_first_key, paginate_by_key
from llm_worker.domain.entities.agent_config import AgentConfig, AgentType
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class AgentConfigs:
    """Management of agent configurations.

    Reads prefer the tenant's published version to the platform's; writes create tenant versions. A
    tenant id of ``None`` addresses the platform's. Methods that take a name and a type raise
    `AgentConfigNotFound`.
    """

    open: LLMSettingsUnitOfWorkFactory

    async def list(
        self, tenant_id: TenantId | None, *, limit: int, cursor: str | None
    ) -> Page[AgentConfig]:
        """List the published version of each agent, ordered by name and type."""
        async with self.open(tenant_id) as work:
            found = await work.agents.list()
        return paginate_by_key(
            found, lambda agent: f"{agent.name}\n{agent.type}", limit=limit, cursor=cursor
        )

    async def get(self, tenant_id: TenantId | None, name: str, kind: AgentType) -> AgentConfig:
        """Return the published version."""
        async with self.open(tenant_id) as work:
            return await work.agents.get(name, kind)

    async def versions(
        self,
        tenant_id: TenantId | None,
        name: str,
        kind: AgentType,
        *,
        limit: int,
        cursor: str | None,
    ) -> Page[AgentConfig]:
        """List the tenant's versions, newest first, or the platform's if it has none."""
        async with self.open(tenant_id) as work:
            found = await work.agents.versions(name, kind)
        return paginate_by_key(
            found, lambda agent: newest_first_key(agent.version), limit=limit, cursor=cursor
        )

    async def save(
        self,
        tenant_id: TenantId | None,
        agent: AgentConfig,
        *,
        publish: bool,
        expected_version: int | None,
    ) -> AgentConfig:
        """Save a new version of an agent.

        Raises:
            VersionConflict: the published version is not ``expected_version``.
        """
        async with self.open(tenant_id) as work:
            if expected_version is not None:
                current = await work.agents.get(agent.name, agent.type)
                expect_version(current.version, expected_version)
            saved = await work.agents.save(agent, publish=publish)
            await work.commit()
        return saved

    async def publish(
        self, tenant_id: TenantId | None, name: str, kind: AgentType, version: int
    ) -> AgentConfig:
        """Publish one of the tenant's versions. Raises `VersionNotFound`."""
        async with self.open(tenant_id) as work:
            await work.agents.publish(name, kind, version)
            published = await work.agents.get(name, kind)
            await work.commit()
        return published

    async def roll_back(
        self, tenant_id: TenantId | None, name: str, kind: AgentType
    ) -> AgentConfig:
        """Publish the version before the current one. Raises `NoEarlierVersion`."""
        async with self.open(tenant_id) as work:
            await work.agents.roll_back(name, kind)
            published = await work.agents.get(name, kind)
            await work.commit()
        return published

    async def withdraw(self, tenant_id: TenantId | None, name: str, kind: AgentType) -> None:
        """Unpublish the tenant's version, so that the platform's applies again."""
        async with self.open(tenant_id) as work:
            await work.agents.withdraw(name, kind)
            await work.commit()
