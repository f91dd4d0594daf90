"""What a tool knows besides the model's arguments, and what it gives back."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Protocol, TypeAlias, TypeVar

import orjson

from commerce_agent.application.agent_tools.handles import HandleRegistry
from commerce_agent.application.ports.shop_agent import (
    AnyHandle,
    CustomerMessageStep,
    Effect,
    EffectKey,
    HistoryMessage,
    PendingRecap,
)
from commerce_agent.domain.services.pricing import ShippingRule
from commerce_agent.domain.value_objects.block import Block, Question
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.facts import Fact
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import ConversationId, TenantId

T = TypeVar("T")


@dataclass(frozen=True, slots=True, kw_only=True)
class AgentContext:
    """Who asks and in which conversation. Set by the runner's loop, invisible to the model."""

    tenant_id: TenantId
    customer_id: CustomerId
    conversation_id: ConversationId
    state: ConversationState
    language: str
    currency: str
    timezone: str
    now: datetime
    shipping: ShippingRule
    handles: HandleRegistry
    said: str
    """What the customer wrote and nobody has answered, in their own words."""
    written: str
    """The same with what they wrote before, as far as the model sees it."""
    agreed: Question | None
    """The recap that the customer's waiting messages agree to, as code has decided."""
    effect: Callable[[], EffectKey]
    """The key under which a tool that changes something commits, made when it is asked for."""
    change: "EffectFactory"
    """The same with what the journal says of the outcome: the tool itself returns ``None``."""
    asked: PendingRecap | None = None
    """The current recap, if it has reached the customer."""
    heard: tuple[CustomerMessageStep, ...] = ()
    """The messages behind ``said``."""
    history: tuple[HistoryMessage, ...] = ()
    """The messages before them, the shop's included."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ToolOutcome:
    """What a tool answers, and what a draft may say because of it."""

    result: str
    """JSON, as `as_result` writes it."""
    facts: tuple[Fact, ...] = ()
    handles: tuple[AnyHandle, ...] = ()
    state: ConversationState | None = None
    blocks: tuple[Block, ...] = ()
    images: tuple[str, ...] = ()
    """Pictures that the reply takes with it, by their paths in the media store."""
    committed: bool = False
    """The journal step was written with the effect, by the service that caused it."""


class EffectFactory(Protocol):
    """Makes the effect of a tool call out of what the tool tells of its outcome."""

    def __call__(self, tell: Callable[[T], ToolOutcome], /) -> Effect[T]: ...


ToolExecutor: TypeAlias = Callable[..., Awaitable[ToolOutcome | None]]
"""Called with an `AgentContext` and the model's checked arguments as keywords. ``None``: the
`Effect` that it caused has told what there is to tell."""


def as_result(data: Mapping[str, Any]) -> str:
    """One JSON object without ``<``, so that no catalogue text can end or open a section of a
    prompt."""
    return orjson.dumps(data).decode().replace("<", "\\u003c")


def error_result(code: str, message: str, **data: Any) -> str:
    return as_result({"error": {"code": code, "message": message, **data}})
