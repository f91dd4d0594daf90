"""Agent configurations in PostgreSQL."""

from typing import Any

from llm_worker.domain.entities.agent_config import AgentConfig, AgentType, InvalidAgentConfig
from llm_worker.domain.repositories.agent_config_repository import AgentConfigNotFound
from llm_worker.domain.value_objects.temperature import Temperature
from llm_worker.infrastructure.persistence.published import Found, SqlPublishedRepository
from llm_worker.infrastructure.persistence.tables import agent_configs
from shared.persistence.mapping import from_row, to_row


class SqlAgentConfigRepository(SqlPublishedRepository[AgentConfig, str, AgentType]):
    """Implements `AgentConfigRepository` within one transaction."""

    _table = agent_configs
    _key_names = ("name", "type")

    def _to_record(self, row: Found) -> AgentConfig:
        temperature = row["temperature"]
        if row["type"] not in list(AgentType):
            raise InvalidAgentConfig(f"{row['type']} is not a known agent type")
        return from_row(
            AgentConfig,
            row,
            type=AgentType(row["type"]),
            temperature=None if temperature is None else Temperature(temperature),
        )

    def _to_row(self, record: AgentConfig) -> dict[str, Any]:
        return to_row(
            record,
            agent_configs,
            but=("active", "created_at"),
            type=record.type.value,
            temperature=None if record.temperature is None else float(record.temperature),
        )

    def _not_found(self, name: str, kind: AgentType) -> AgentConfigNotFound:
        return AgentConfigNotFound(f"There is no agent {kind} named {name}")
