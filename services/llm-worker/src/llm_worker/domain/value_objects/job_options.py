"""What a job asks of its model beyond a prompt. The gateway validates it, and a worker uses it."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Final, Self, TypeAlias

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.model_options import ReasoningEffort
from llm_worker.domain.value_objects.temperature import Temperature
from shared.kernel.json_codec import decode_json, encode_json

Json: TypeAlias = Mapping[str, Any]

NO_TEMPLATE: Final = ""
"""The template name of a job whose messages are all that its model gets."""
STORED_FILE: Final = "stored_file"
"""The type of a message part whose content is in the media store, under the part's ``path``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class JobOptions:
    """A job's messages and options, with OpenAI's names and forms."""

    messages: Sequence[Json] = field(default=(), repr=False)
    """Empty if they follow from the job's prompt and history, as `messages_of` says."""
    response_format: Json | None = None
    """``name``, ``schema``, ``strict`` and ``description`` of the JSON that the result must be."""
    tools: Sequence[Json] = ()
    must_call: bool = False
    """True if the model must call one of the tools."""
    temperature: float | None = None
    max_tokens: int | None = None
    reasoning_effort: str | None = None
    template_version: int | None = None
    parameters: Json = field(default_factory=dict)
    """Options that go to the provider's adapter unchanged, such as ``top_p``."""

    @classmethod
    def from_json(cls, text: str | None) -> JobOptions:
        return NO_OPTIONS if text is None else cls(**decode_json(text))

    def to_json(self) -> str | None:
        """Return the stored form. It is text, because the order of a schema's keys matters."""
        if self is NO_OPTIONS:
            return None
        values = ((name, getattr(self, name)) for name in self.__slots__)
        given = {name: value for name, value in values if value != getattr(NO_OPTIONS, name)}
        return encode_json(given).decode()

    def parts(self) -> Iterator[Json]:
        """Yield the parts of the messages whose content is a list."""
        for message in self.messages:
            if isinstance(message["content"], list):
                yield from message["content"]

    @property
    def file_paths(self) -> list[str]:
        return [part["path"] for part in self.parts() if part["type"] == STORED_FILE]

    def with_parts(self, parts: Sequence[Sequence[Json]]) -> Self:
        """Return a copy in which ``parts[n]`` takes the place of the n-th of `parts`."""
        replacements = iter(parts)
        messages = [
            {**each, "content": [new for _ in each["content"] for new in next(replacements)]}
            if isinstance(each["content"], list)
            else each
            for each in self.messages
        ]
        return replace(self, messages=messages)

    def apply_to(self, model: LLMConfig) -> LLMConfig:
        """Return the model with the settings that the job overrides."""
        changes: dict[str, Any] = {}
        if self.temperature is not None:
            changes["temperature"] = Temperature(self.temperature)
        if self.max_tokens is not None:
            changes["max_tokens"] = self.max_tokens
        if self.reasoning_effort is not None:
            changes["reasoning_effort"] = ReasoningEffort(self.reasoning_effort)
        return replace(model, **changes) if changes else model


NO_OPTIONS: Final = JobOptions()


def text_of(message: Json) -> str:
    """Return a message's text, without its files."""
    content = message["content"]
    if isinstance(content, str):
        return content
    return "\n".join(str(part.get("text")) for part in content if part.get("type") == "text")
