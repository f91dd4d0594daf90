"""Forms that models fill in: how they are asked for, read and mended."""

from dataclasses import replace
from typing import Literal

import pytest
from pydantic import BaseModel, Field, ValidationError

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.model_options import StructuredOutput
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.llm.completions import Completion, ToolCall
from llm_worker.infrastructure.llm.response_validator import InvalidResponse
from llm_worker.infrastructure.llm.structured import OutputSchema, best_method


class Opinion(BaseModel):
    """What somebody thinks."""

    verdict: Literal["good", "bad"]
    reasons: list[str] = Field(default_factory=list, max_length=3)


FORM = OutputSchema(Opinion)


@pytest.mark.parametrize(
    "text",
    [
        '{"verdict": "good", "reasons": ["x"]}',
        'Sure!\n```json\n{"verdict": "good", "reasons": ["x"]}\n```',
        'I thought of {"verdict": "bad"} first. {"verdict": "good", "reasons": ["x"]}',
    ],
)
def test_the_last_object_of_a_text_is_the_form(text: str) -> None:
    assert FORM.read(Completion(text)) == Opinion(verdict="good", reasons=["x"])


def test_a_call_of_the_form_wins_over_text() -> None:
    call = ToolCall("1", "Opinion", {"verdict": "bad"})
    other = ToolCall("2", "Other", {"verdict": "good"})
    answer = Completion('{"verdict": "good"}', (other, call))
    assert FORM.read(answer).verdict == "bad"


def test_unreadable_tool_call_is_refused() -> None:
    broken = ToolCall("1", "Opinion", {}, problem="arguments are not valid JSON")
    with pytest.raises(ValueError, match="there is no JSON object"):
        FORM.read(Completion("", (broken,)))


@pytest.mark.parametrize("text", ["", "good", "[1, 2]", '"good"', "{broken"])
def test_text_without_a_json_object_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match="there is no JSON object"):
        FORM.read(Completion(text))


@pytest.mark.parametrize(
    "text", ['{"verdict": "maybe"}', "{}", '{"verdict": "good", "reasons": ["1","2","3","4"]}']
)
def test_a_form_that_is_filled_in_wrongly_is_refused(text: str) -> None:
    with pytest.raises(ValidationError):
        FORM.read(Completion(text))


def test_the_form_stands_in_words_only_where_no_tool_is_given() -> None:
    system, asked = FORM.question("Judge.", "Kopi?", in_words=True)
    assert (system.text, asked.text.startswith("Kopi?\n\nReply with one JSON object")) == (
        "Judge.",
        True,
    )
    assert '"enum": ["good", "bad"]' in asked.text
    assert FORM.question("Judge.", "Kopi?", in_words=False)[1].text == "Kopi?"


@pytest.mark.parametrize("text", ["{}", '{"verdict": "maybe"}'])
def test_mending_names_the_fields_and_never_quotes_the_input(text: str) -> None:
    with pytest.raises(ValidationError) as caught:
        FORM.read(Completion(text))
    said, told = FORM.repair_messages(Completion(text), caught.value)
    assert said.text == text
    assert told.text.startswith("That could not be read: verdict: ")
    assert "pydantic" not in told.text


def test_repair_messages_handle_a_missing_answer() -> None:
    said, told = FORM.repair_messages(None, InvalidResponse("x sent no usable answer"))
    assert said.text == "(no answer)"
    assert "x sent no usable answer" in told.text


@pytest.mark.parametrize(
    ("provider", "base_url", "method"),
    [
        (ProviderType.OPENAI, None, StructuredOutput.JSON_SCHEMA),
        (ProviderType.ANTHROPIC, None, StructuredOutput.JSON_SCHEMA),
        (ProviderType.OPENAI_COMPATIBLE, "http://x.test/v1", StructuredOutput.JSON_SCHEMA),
        (ProviderType.OFFLINE, None, StructuredOutput.TOOL),
    ],
)
def test_a_form_is_asked_for_as_the_provider_does_it_best(
    provider: ProviderType, base_url: str | None, method: StructuredOutput
) -> None:
    config = LLMConfig(name="x", provider=provider, model=ModelName("m"), base_url=base_url)
    assert best_method(config) is method
    for chosen in set(StructuredOutput) - {StructuredOutput.AUTO}:
        assert best_method(replace(config, structured_output=chosen)) is chosen
