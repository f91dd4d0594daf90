"""Differences of models and servers from the standard API.

Known departures follow from the preset and from `facts_of`. The others are learned: a server that
refuses an optional part of a request names it, and the request is sent again without that part.
"""

import json
import re
from collections.abc import Iterator, Mapping
from enum import StrEnum, auto
from typing import TypeAlias

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.services.known_models import facts_of
from llm_worker.domain.value_objects.model_options import ReasoningEffort
from llm_worker.domain.value_objects.preset import Preset
from llm_worker.domain.value_objects.provider import ProviderType


class Quirk(StrEnum):
    """One change to the plain request."""

    RESPONSES_API = auto()
    """Use OpenAI's Responses API instead of chat completions."""
    NO_RESPONSES_API = auto()
    """The server turned out not to have it; overrides `RESPONSES_API`."""
    NO_TEMPERATURE = auto()
    NO_FORCED_TOOL = auto()
    NO_STRICT_FIELD = auto()
    """The server does not know a tool's field ``strict``."""
    NO_JSON_SCHEMA = auto()
    NO_STREAM_USAGE = auto()
    NO_ENCRYPTED_REASONING = auto()
    NO_REASONING_WITH_TOOLS = auto()
    """Chat completions of OpenAI's newer models take tools only with the effort ``none``."""
    MAX_COMPLETION_TOKENS = auto()
    """The newer name of ``max_tokens``."""
    NO_MAX_COMPLETION_TOKENS = auto()
    """The server turned out not to know it; overrides `MAX_COMPLETION_TOKENS`."""
    NESTED_EFFORT = auto()
    """``reasoning.effort`` instead of ``reasoning_effort``."""
    NEEDS_SIGNATURE = auto()
    """Tool calls that the model did not make itself need a placeholder for their signature."""
    NEEDS_REASONING_CONTENT = auto()
    """Every assistant message needs ``reasoning_content``, if only an empty one."""
    NO_CACHE_KEY = auto()
    NO_CACHE_BREAKPOINT = auto()
    NO_END_USER = auto()
    """The server does not know the field that names the customer."""
    NO_REPLAY = auto()
    """The server refuses the reasoning of earlier answers. Holds for one request only."""


Quirks: TypeAlias = frozenset[Quirk]

_OF_PRESETS: Mapping[Preset, set[Quirk]] = {
    Preset.AZURE: {Quirk.MAX_COMPLETION_TOKENS},
    Preset.GEMINI: {Quirk.NEEDS_SIGNATURE, Quirk.NO_STRICT_FIELD},
    Preset.DEEPSEEK: {Quirk.NEEDS_REASONING_CONTENT, Quirk.NO_FORCED_TOOL, Quirk.NO_JSON_SCHEMA},
    Preset.GROQ: {Quirk.MAX_COMPLETION_TOKENS},
    Preset.OPENROUTER: {Quirk.NESTED_EFFORT},
    Preset.OLLAMA: {Quirk.NO_FORCED_TOOL},
}

_ABOUT_THE_MODEL = re.compile(r"\bmodel\b|model_|deployment")
_UNKNOWN = r"unsupported|not supported|unknown|unrecognized|unexpected|not permitted"
_REPLAYED = r"reasoning_content|reasoning_details|extra_content|\breasoning['\"`]"
_NAMED_IN_ERROR: Mapping[Quirk, tuple[str, ...]] = {
    Quirk.NO_TEMPERATURE: ("temperature",),
    Quirk.NO_FORCED_TOOL: (r"tool[_ ]choice|forced tool",),
    Quirk.NO_JSON_SCHEMA: (r"response_format|json[_ ]schema|(text|output_config)\.format",),
    Quirk.NO_STRICT_FIELD: (r"\bstrict\b",),
    Quirk.NO_STREAM_USAGE: ("stream_options",),
    Quirk.NO_ENCRYPTED_REASONING: (r"encrypted.content|\binclude['\"`]", _UNKNOWN),
    Quirk.MAX_COMPLETION_TOKENS: ("max_tokens", _UNKNOWN),
    Quirk.NO_MAX_COMPLETION_TOKENS: ("max_completion_tokens", _UNKNOWN),
    Quirk.NEEDS_SIGNATURE: (r"thought.?signature", "missing"),
    Quirk.NEEDS_REASONING_CONTENT: ("reasoning_content", "missing|passed back"),
    Quirk.NO_REPLAY: (
        rf"invalid.{{0,12}}(signature|encrypted)|corrupted thought|({_REPLAYED}).{{0,80}}"
        rf"({_UNKNOWN})|({_UNKNOWN}).{{0,80}}({_REPLAYED})",
    ),
    Quirk.RESPONSES_API: (r"/responses|responses api",),
    Quirk.NO_REASONING_WITH_TOOLS: ("reasoning_effort", "tools", "none"),
    Quirk.NO_RESPONSES_API: (
        r"/responses|responses api|endpoint|\broute\b|operation",
        rf"{_UNKNOWN}|not support|not found|invalid url",
    ),
    Quirk.NO_CACHE_KEY: ("prompt_cache_key",),
    Quirk.NO_CACHE_BREAKPOINT: ("prompt_cache_(breakpoint|options)",),
    # a customer whom the provider has blocked must not get past it without the identifier
    Quirk.NO_END_USER: (r"^(?!.*block).*(safety_identifier|metadata[.:])",),
}
"""A refusal calls for a quirk if it matches all of its patterns."""


def known_quirks(config: LLMConfig) -> Quirks:
    """Return the quirks that follow from the configuration alone."""
    facts = facts_of(str(config.model))
    preset = config.preset or Preset.find_by_address(config.address)
    quirks = set(_OF_PRESETS.get(preset, ())) if preset else set()
    if _starts_with_responses_api(config):
        quirks.add(Quirk.RESPONSES_API)
    if facts.is_openai_reasoning:
        quirks.add(Quirk.MAX_COMPLETION_TOKENS)
    does_not_reason = config.reasoning_effort is ReasoningEffort.NONE
    is_exception = does_not_reason and facts.takes_temperature_without_effort
    if not (facts.takes_temperature or is_exception):
        quirks.add(Quirk.NO_TEMPERATURE)
    if not facts.takes_forced_tool:
        quirks.add(Quirk.NO_FORCED_TOOL)
    return frozenset(quirks)


def quirks_for_error(error: Exception, config: LLMConfig) -> Iterator[Quirk]:
    """Yield the quirks that might get past an SDK's error, the most likely first."""
    status = getattr(error, "status_code", None)
    if status not in (400, 404, 405, 422, 500, 501):
        return
    text = json.dumps(getattr(error, "body", None), default=str).lower()
    if status in (404, 405, 501) and not _ABOUT_THE_MODEL.search(text):  # no such route
        if not is_at_provider(config):
            yield Quirk.NO_RESPONSES_API
        if config.provider is ProviderType.OPENAI:
            yield Quirk.RESPONSES_API
    for quirk, patterns in _NAMED_IN_ERROR.items():
        if quirk is Quirk.NO_RESPONSES_API and is_at_provider(config):
            continue
        if all(re.search(pattern, text) for pattern in patterns):
            yield quirk


def is_at_provider(config: LLMConfig) -> bool:
    """Return whether calls go to the provider's own address."""
    return config.address == config.provider.own_base_url


def _starts_with_responses_api(config: LLMConfig) -> bool:
    """Provider ``openai`` at another address may be any server, so only the models that need the
    Responses API start on it."""
    if config.provider is not ProviderType.OPENAI:
        return False
    is_openai = is_at_provider(config) or config.preset is Preset.AZURE
    name = str(config.model)
    needs_it = "/" not in name and facts_of(name).is_openai_reasoning  # not a gateway's own name
    return is_openai or config.reasoning_effort is not None or needs_it
