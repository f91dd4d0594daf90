"""A job's prompt."""

from dataclasses import dataclass

from gateway.domain.value_objects.plain_json import is_storable
from shared.kernel.errors import Invalid

MAX_PROMPT_LENGTH = 100_000


class InvalidPrompt(Invalid, ValueError):
    code = "invalid_prompt"
    message = "A prompt must have 1 to 100000 characters and must not be blank."


@dataclass(frozen=True, slots=True)
class Prompt:
    """Prompt text, stored unchanged. Blank prompts are rejected, as every provider does."""

    content: str

    def __post_init__(self) -> None:
        if len(self.content) > MAX_PROMPT_LENGTH or not self.content.strip():
            raise InvalidPrompt
        if not is_storable(self.content):
            raise InvalidPrompt("a prompt must not contain NUL or invalid Unicode")

    def __str__(self) -> str:
        return self.content
