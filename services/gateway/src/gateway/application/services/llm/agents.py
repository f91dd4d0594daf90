"""Versioned agent configurations, editable at runtime."""

from commerce_agent.domain.services.optimistic_lock import expect_version
from gateway.application.ports.llm_work import LLMSettingsUnitOfWork
from gateway.application.services.llm.published import PublishedSettings
from llm_worker.domain.entities.agent_config import AgentConfig, AgentType
from llm_worker.domain.repositories.agent_config_repository import AgentConfigRepository
from shared.kernel.ids import TenantId


class AgentConfigs(PublishedSettings[AgentConfig, str, AgentType]):
    """Agent configurations, by name and type."""

    def _repository(self, work: LLMSettingsUnitOfWork) -> AgentConfigRepository:
        return work.agents

    def _sort_key(self, record: AgentConfig) -> str:
        return f"{record.name}\n{record.type}"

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
