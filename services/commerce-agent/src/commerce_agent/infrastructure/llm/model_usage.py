"""Adds the usage of model calls to a journal step."""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.application.ports.turns.shop_agent import ModelResponseStep
from llm_worker.application.dto.processing_dto import Attempt, RunRecord


def with_usage(attempts: Sequence[Attempt], step: ModelResponseStep) -> ModelResponseStep:
    """Add the usage and failures of all attempts. Failed attempts are billed too."""
    used = RunRecord(attempts=list(attempts))
    return replace(
        step,
        tokens_in=used.tokens_in,
        tokens_out=used.tokens_out,
        cost_nanos=used.cost_nanos,
        failures=tuple(
            f"{attempt.config_name}: {attempt.outcome}"
            for attempt in attempts
            if attempt.outcome != "ok"
        ),
    )
