"""Trace spans of model calls, in OpenTelemetry's GenAI conventions and without any content."""

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.prices import TokenUsage
from shared.observability import tracing


def trace_model_call(config: LLMConfig, outcome: str, seconds: float, usage: TokenUsage) -> None:
    """Record a finished attempt. ``outcome`` is ``ok`` or an error code."""
    if not tracing.is_enabled():
        return
    attributes: tracing.Attributes = {
        "gen_ai.operation.name": "chat",
        "gen_ai.provider.name": str(config.provider),
        "gen_ai.request.model": str(config.model),
        "gen_ai.usage.input_tokens": usage.input,
        "gen_ai.usage.output_tokens": usage.output,
        "gen_ai.usage.cache_read.input_tokens": usage.cache_read,
    }
    error = None if outcome == "ok" else outcome
    tracing.record_call(f"chat {config.model}", attributes, seconds=seconds, error=error)
