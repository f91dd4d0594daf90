"""Configuration of the agents in the multi-agent pipeline."""

from dataclasses import dataclass, replace
from enum import StrEnum

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.name import checked_name
from llm_worker.domain.value_objects.temperature import Temperature
from shared.kernel.errors import Invalid
from shared.kernel.ids import TenantId

DEFAULT_AGENTS = "default"
"""The name of the agents used by configurations that have none of their own."""
_MAX_RETRIES = 20


class AgentType(StrEnum):
    """The pipeline's agents. Values are used in the database and the REST API."""

    MAIN = "main"
    FALLBACK = "fallback"
    """Replies when the request violates moderation rules or the main agent's reply is invalid."""
    FOLLOWUP = "followup"
    MODERATION = "moderation"


class InvalidAgentConfig(Invalid, ValueError):
    code = "invalid_agent_config"
    message = "An agent setting is out of range."


@dataclass(frozen=True, slots=True, kw_only=True)
class AgentConfig:
    """One version of an agent's settings. ``tenant_id`` is ``None`` for a platform default.

    Fields that are ``None`` are inherited from the model configuration.

    Raises:
        InvalidName: a name is invalid.
        InvalidAgentConfig: a number is out of range.
    """

    name: str
    """What jobs select it by: their ``agent_config_name``, their model's name, or ``default``."""
    type: AgentType
    template_name: str
    tenant_id: TenantId | None = None
    llm_config_name: str | None = None
    """The model to call; ``None`` uses the job's model."""
    temperature: Temperature | None = None
    max_tokens: int | None = None
    max_retries: int | None = None
    """Retries within one call; ``None`` uses LLM_MAX_RETRIES."""
    version: int = 1
    active: bool = True
    """True for the published version."""

    def __post_init__(self) -> None:
        checked_name(self.name)
        checked_name(self.template_name)
        if self.llm_config_name is not None:
            checked_name(self.llm_config_name)
        if self.max_tokens is not None and self.max_tokens < 1:
            raise InvalidAgentConfig("max_tokens must be at least 1")
        if self.max_retries is not None and not 0 <= self.max_retries <= _MAX_RETRIES:
            raise InvalidAgentConfig(f"max_retries must be between 0 and {_MAX_RETRIES}")

    def apply_to(self, model: LLMConfig) -> LLMConfig:
        """Return the model with this agent's temperature and ``max_tokens`` applied."""
        return replace(
            model,
            temperature=model.temperature if self.temperature is None else self.temperature,
            max_tokens=model.max_tokens if self.max_tokens is None else self.max_tokens,
        )
