"""Translates a model call's reply, errors and usage into the terms of a turn."""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.application.ports.turns.shop_agent import (
    AgentMisconfigured,
    AgentUnavailable,
    ModelResponseStep,
    ToolRequest,
)
from llm_worker.application.dto.processing_dto import Attempt, RunRecord
from llm_worker.infrastructure.llm.errors import ModelCallFailed, ModelRequestInvalid
from llm_worker.infrastructure.llm.fallback import permanent_cause
from llm_worker.infrastructure.llm.model_call import ModelReply
from llm_worker.infrastructure.llm.provider_data import provider_data_of
from llm_worker.infrastructure.llm.response_validator import ResponseQuality, validate_response
from shared.kernel.errors import DomainError, Unavailable

_UNCLEAR = frozenset({ModelRequestInvalid.code, ModelCallFailed.code})
"""Errors that count as permanent only when they repeat: gateways send stray 400s."""
_MAX_DETAIL_LENGTH = 3000
"""Leaves room in a ticket's description."""


def agent_error(error: DomainError) -> AgentUnavailable:
    """Return what a turn raises when no model of its chain has answered."""
    cause = permanent_cause(error)
    if cause is None:
        wait = error.retry_after if isinstance(error, Unavailable) else None
        return AgentUnavailable(error.detail, retry_after=wait, cause=error.code)
    return AgentMisconfigured(
        "\n".join(error.data.get("failures", [error.detail]))[:_MAX_DETAIL_LENGTH],
        cause=cause.code,
        may_pass=cause.code in _UNCLEAR,
    )


def with_usage(attempts: Sequence[Attempt], step: ModelResponseStep) -> ModelResponseStep:
    """Add the usage and failures of all attempts. Failed attempts are billed too."""
    used = RunRecord(attempts=list(attempts))
    return replace(
        step,
        tokens_in=used.tokens_in,
        tokens_out=used.tokens_out,
        cost_nanos=used.cost_nanos,
        platform_cost_nanos=used.platform_cost_nanos,
        unpriced_calls=used.unpriced_calls,
        failures=tuple(
            f"{attempt.config_name}: {attempt.outcome}"
            for attempt in attempts
            if attempt.outcome != "ok"
        ),
    )


def response_step(reply: ModelReply, attempts: Sequence[Attempt]) -> ModelResponseStep:
    """Convert a model reply to a journal step."""
    completion = reply.completion
    step = ModelResponseStep(
        text=completion.text,
        tool_calls=tuple(
            ToolRequest(id=call.id, name=call.name, args=call.args, problem=call.problem)
            for call in completion.tool_calls
        ),
        model=reply.record.model,
        config_name=reply.record.config_name,
        milliseconds=reply.record.milliseconds,
        is_cut_off=validate_response(completion.text, ended=reply.ended).quality
        is ResponseQuality.TRUNCATED,
        provider_data=provider_data_of(reply.sent),
    )
    return with_usage(attempts, step)
