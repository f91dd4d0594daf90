from dataclasses import replace
from typing import Any

import pytest

from llm_worker.domain.entities.agent_config import AgentConfig, AgentType, InvalidAgentConfig
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.name import InvalidName
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.domain.value_objects.temperature import Temperature

MODEL = LLMConfig(
    name="offline",
    provider=ProviderType.OFFLINE,
    model=ModelName("offline-demo"),
    temperature=Temperature(0.7),
    max_tokens=500,
)
AGENT = AgentConfig(name="default", type=AgentType.MAIN, template_name="main-agent")


def test_the_types_begin_with_those_of_the_guide() -> None:
    assert [kind.value for kind in AgentType][:4] == ["main", "fallback", "followup", "moderation"]


def test_agent_without_overrides_keeps_the_models_settings() -> None:
    assert AGENT.apply_to(MODEL) == MODEL


def test_agent_overrides_the_models_settings() -> None:
    agent = replace(AGENT, temperature=Temperature(0.0), max_tokens=20)
    assert agent.apply_to(MODEL) == replace(MODEL, temperature=Temperature(0.0), max_tokens=20)


@pytest.mark.parametrize(
    ("changes", "error"),
    [
        ({"name": " x"}, InvalidName),
        ({"template_name": ""}, InvalidName),
        ({"llm_config_name": ""}, InvalidName),
        ({"max_tokens": 0}, InvalidAgentConfig),
        ({"max_retries": -1}, InvalidAgentConfig),
        ({"max_retries": 21}, InvalidAgentConfig),
    ],
)
def test_invalid_values_are_refused(changes: dict[str, Any], error: type[Exception]) -> None:
    with pytest.raises(error):
        replace(AGENT, **changes)


def test_boundary_values_are_accepted() -> None:
    for field, limit in (("max_retries", 0), ("max_retries", 20), ("max_tokens", 1)):
        assert getattr(replace(AGENT, **{field: limit}), field) == limit
