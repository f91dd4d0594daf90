"""The check of an Ollama server's context length.

Ollama cuts a prompt that is too long without an error, and its OpenAI-style API cannot ask for a
longer context. ``GET /api/ps`` reports the length that each loaded model runs with.
"""

from typing import Any, Final

lazy from openai import APIError

from llm_worker.domain.entities.llm_config import LLMConfig
from shared.kernel.errors import Invalid

MIN_CONTEXT_TOKENS: Final = 8192
"""A chat's rules and tools take about 2,000 tokens before any message, result or reply."""
_TIMEOUT_SECONDS: Final = 3


class ContextTooSmall(Invalid):
    code = "model_context_too_small"
    message = (
        "Ollama runs this model with a context that is too small for a chat."
        " Start Ollama with OLLAMA_CONTEXT_LENGTH=16384."
    )


async def check_context_length(client: Any, config: LLMConfig) -> None:
    """Check a model that has just answered. ``client`` is the OpenAI SDK's.

    A server that does not report the length passes: an old version, or a proxy for ``/v1`` only.

    Raises:
        ContextTooSmall: the context is shorter than `MIN_CONTEXT_TOKENS`.
    """
    url = config.address.rstrip("/").removesuffix("/v1") + "/api/ps"
    name = str(config.model).lower()
    try:
        running = await client.get(url, cast_to=object, options={"timeout": _TIMEOUT_SECONDS})
        is_too_small = any(
            0 < each["context_length"] < MIN_CONTEXT_TOKENS
            for each in running["models"]
            if each["name"].lower() in (name, f"{name}:latest")
        )
    except APIError, AttributeError, KeyError, TypeError, ValueError:
        return
    if is_too_small:
        raise ContextTooSmall
