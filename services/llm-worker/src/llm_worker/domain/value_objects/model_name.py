"""A provider's identifier for a model."""

from dataclasses import dataclass

from shared.kernel import limits
from shared.kernel.errors import Invalid


class InvalidModelName(Invalid, ValueError):
    code = "invalid_model_name"
    message = "A model name must be 1 to 200 printable characters without surrounding spaces."


@dataclass(frozen=True, slots=True)
class ModelName:
    """A model name in the provider's spelling: ``gpt-5-mini``, ``qwen3:8b``, ``meta/llama-4``."""

    value: str

    def __post_init__(self) -> None:
        name = self.value
        if (
            not 1 <= len(name) <= limits.MODEL_NAME
            or name != name.strip()
            or not name.isprintable()
        ):
            raise InvalidModelName

    def __str__(self) -> str:
        return self.value
