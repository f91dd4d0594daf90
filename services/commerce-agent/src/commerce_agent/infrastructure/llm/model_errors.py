"""Translating a failed model call for the turn: wait, or hand over to staff."""

from commerce_agent.application.ports.turns.shop_agent import AgentMisconfigured, AgentUnavailable
from llm_worker.infrastructure.llm.errors import ModelCallFailed, ModelRequestInvalid
from llm_worker.infrastructure.llm.fallback import permanent_cause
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
