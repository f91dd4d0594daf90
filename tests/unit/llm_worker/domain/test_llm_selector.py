from dataclasses import replace
from typing import Any

import pytest

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.repositories.llm_config_repository import LLMConfigNotFound
from llm_worker.domain.services.llm_selector import ModelDeactivated, NoModelFits, select_models
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.provider import ProviderType


def model(name: str, **changes: Any) -> LLMConfig:
    config = LLMConfig(
        name=name,
        provider=ProviderType.OPENAI,
        model=ModelName("m"),
        api_key_env="OPENAI_API_KEY",
        max_tokens=100,
    )
    return replace(config, **changes)


SMART = model("smart", fallbacks=("fast", "gone", "wide"), context_tokens=1000)
FAST = model("fast", context_tokens=500)
WIDE = model("wide", context_tokens=9000)
ALL = [SMART, FAST, WIDE, model("cheap")]


def chosen(requested: str, configs: list[LLMConfig], prompt_tokens: int = 0) -> list[str]:
    models = select_models(
        requested, {each.name: each for each in configs}, prompt_tokens=prompt_tokens
    )
    return [config.name for config in models]


def without(*names: str) -> list[LLMConfig]:
    return [replace(each, active=each.active and each.name not in names) for each in ALL]


def test_the_requested_comes_first_and_then_its_fallbacks_in_their_order() -> None:
    assert chosen("smart", ALL) == ["smart", "fast", "wide"]
    assert chosen("cheap", ALL) == ["cheap"]


def test_the_inactive_are_passed_over() -> None:
    assert chosen("smart", without("smart")) == ["fast", "wide"]
    assert chosen("smart", without("smart", "fast")) == ["wide"]


def test_those_that_the_prompt_does_not_fit_are_passed_over() -> None:
    assert chosen("smart", ALL, 500) == ["smart", "fast", "wide"]
    assert chosen("smart", ALL, 501) == ["smart", "wide"]
    assert chosen("smart", ALL, 1001) == ["wide"]


def test_no_other_model_stands_in_for_inactive_ones() -> None:
    with pytest.raises(ModelDeactivated):
        chosen("smart", without("smart", "fast", "wide"))


def test_no_other_model_takes_a_prompt_that_is_too_large() -> None:
    with pytest.raises(NoModelFits):
        chosen("fast", ALL, 501)
    with pytest.raises(NoModelFits):
        chosen("smart", without("wide"), 1001)


def test_a_prompt_that_fits_nobody_is_told_so() -> None:
    with pytest.raises(NoModelFits) as refused:
        chosen("smart", ALL, prompt_tokens=9001)
    assert refused.value.data == {"prompt_tokens": 9001}


def test_an_unknown_name_is_said() -> None:
    with pytest.raises(LLMConfigNotFound, match="no model named gone"):
        chosen("gone", ALL)
