"""The context passed to every tool call, and the types that tools return."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import StrEnum
from typing import Any, Final, Protocol, TypeAlias

from commerce_agent.application.agent_tools.handles import HandleRegistry
from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.ports.turns.background import Background, PromptPassage
from commerce_agent.application.ports.turns.shop_agent import (
    MAX_REPLY_IMAGES,
    AnyHandle,
    CustomerMessageStep,
    Effect,
    EffectKey,
    HistoryMessage,
    PendingRecap,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import BadQuantity, BelowMinimum
from commerce_agent.domain.services.catalogue.option_choice import UnknownOption
from commerce_agent.domain.services.delivery.rules import DeliveryRules
from commerce_agent.domain.value_objects.catalogue.shown import ShownProduct
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.questions import OpenQuestion
from commerce_agent.domain.value_objects.replies import NO_FACTS, Block, Fact, Question, TurnFacts
from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours
from shared.kernel.errors import DomainError
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.json_codec import encode_json

NO_ROOM_FOR_IMAGE: Final = "This reply has no room for another image. Offer to send it next."
_LIMIT_NOTE: Final = (
    "Nothing was changed. Tell them the limit, `most`. If they need more, call hand_over_to_human."
)


class Consent(StrEnum):
    """The checking model's verdict on a question of yes or no about a customer's words."""

    YES = "yes"
    NO = "no"
    UNSURE = "unsure"
    """Also the verdict of a checking model that is off or has failed."""


AskConsent: TypeAlias = Callable[..., Awaitable[Consent]]
"""Takes a recap's text, the shop's last reply if it is another, and the unanswered words.
Keywords say what is unusual about them."""
AskCancellation: TypeAlias = Callable[[str, str, str], Awaitable[Consent]]
"""Takes an order's text, the shop's last reply and the customer's unanswered words."""
AskDropped: TypeAlias = Callable[[str, str, str], Awaitable[Consent]]
"""Takes an open line's words, the shop's last reply and the customer's unanswered words."""
AskSafety: TypeAlias = Callable[[str, str], Awaitable[Consent]]
"""Takes the customer's earlier messages and the unanswered ones."""
AskSilence: TypeAlias = Callable[[], Awaitable[Consent]]
"""Asks whether the unanswered messages can do without a reply."""


async def always_unsure(*texts: str, **more: str) -> Consent:
    """Answer as a shop without a checking model does."""
    return Consent.UNSURE


@dataclass(frozen=True, slots=True, kw_only=True)
class AgentContext:
    """The tenant, customer and conversation of a tool call. Set by the runner, not the model."""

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
    customer_text: str
    """The text of the customer's unanswered messages, without quotes."""
    written: str
    """``said`` plus the customer's earlier messages that the model can see."""
    agreed: Question | None
    """The recap that the pending messages confirm, as decided by code."""
    effect: Callable[[], EffectKey]
    """Returns the key under which a tool that changes state commits."""
    change: EffectFactory
    """Builds an `Effect`, which also journals the outcome. The tool then returns ``None``."""
    asked: PendingRecap | None = None
    """The current recap, if it has reached the customer."""
    last_recap: Question | None = None
    """The recap that the customer has read last, also if the basket has changed since."""
    open_question: OpenQuestion | None = None
    """The question to which the pending messages reply."""
    customer_messages: tuple[CustomerMessageStep, ...] = ()
    """The messages behind ``said``."""
    history: tuple[HistoryMessage, ...] = ()
    """The messages before them, the shop's included."""
    payment_settings: PaymentSettings = field(default_factory=PaymentSettings)
    delivery: DeliveryRules = field(default_factory=DeliveryRules)
    opening_hours: BusinessHours = field(default_factory=BusinessHours)
    last_delivery: Delivery | None = None
    """The delivery of the customer's latest shipped order, as read before the turn."""
    has_confirmed: bool = False
    """True if this turn has placed an order since."""
    placed_lately: tuple[Order, ...] = ()
    """The customer's standing orders of the last hours. Only the basket tool reads them in."""
    has_image: bool = False
    """True while an image of the customer is in the model's view. Code cannot read its text."""
    has_price_list: bool = False
    """Read with the turn, so that tools need no lookup for other customers."""
    has_phone: bool = True
    """False for a customer whose number WhatsApp does not tell, as with a username."""
    shop_address: str = ""
    storefront_url: str = ""
    """The address of the public catalogue, while it is on."""
    blocks: tuple[Block, ...] = ()
    """The blocks that this turn's reply has so far."""
    parting_words: str = ""
    """The model's checked words that came with a hand-over."""
    background: Background = field(default_factory=Background)
    shop_texts: tuple[str, ...] = ()
    """The shop's profile and policies, and the passages that this turn has in view."""
    ask_consent: AskConsent = always_unsure
    """Calls a model and writes to the journal, so it must not run inside a transaction."""
    ask_cancellation: AskCancellation = always_unsure
    ask_dropped: AskDropped = always_unsure
    ask_safety: AskSafety = always_unsure
    ask_silence: AskSilence = always_unsure
    """Like `ask_consent`, these must not run inside a transaction."""
    requested_tools: frozenset[str] = frozenset()
    """The tools that this turn has called, or is about to call."""
    listed: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The ids of the products found for each line of a list, until the basket has taken it."""
    next_change: str | None = None
    """The order that a further call of this response changes; "" for the present basket."""
    is_foreign: bool = False
    """True if the customer writes in another language than the shop."""
    has_checking_model: bool = False
    pointed_at: tuple[ShownProduct, ...] = ()
    """The products in the images that the customer has sent or quoted, oldest first."""
    images: tuple[str, ...] = ()
    """The images that this turn has attached to the reply."""

    def has_room_for(self, image: str) -> bool:
        return image in self.images or len(self.images) < MAX_REPLY_IMAGES


@dataclass(frozen=True, slots=True, kw_only=True)
class ToolOutcome:
    """A tool's result, and the facts that a draft may state because of it."""

    result: str
    """JSON, as `as_result` writes it."""
    facts: tuple[Fact, ...] = ()
    handles: tuple[AnyHandle, ...] = ()
    state: ConversationState | None = None
    blocks: tuple[Block, ...] = ()
    images: tuple[str, ...] = ()
    """The media store paths of images to attach to the reply."""
    shows: Mapping[str, ShownProduct] = field(default_factory=dict)
    """The product in each of ``images`` that shows one."""
    committed: bool = False
    """True if the service already committed the journal step with the change."""
    known: TurnFacts = NO_FACTS
    """The products, orders and passages that the result shows, for the reply check."""
    kind: CallOutcome = CallOutcome.DONE
    """The call's outcome. A ``result`` made by `error_result` overrides it."""
    details: Mapping[str, Any] = field(default_factory=dict)
    """The JSON values that code reads later, so that it need not parse ``result``."""
    passages: tuple[PromptPassage, ...] = ()
    """Set by the overview only: the knowledge that the prompt has without a search."""


class EffectFactory(Protocol):
    """Builds a tool call's `Effect` from a function that describes its outcome."""

    def __call__[T](self, describe: Callable[[T], ToolOutcome], /) -> Effect[T]: ...


ToolExecutor: TypeAlias = Callable[..., Awaitable[ToolOutcome | None]]
"""A tool's implementation, called with an `AgentContext` and the validated arguments as keywords.

It returns ``None`` if its `Effect` has already journaled the result. A plain string or JSON
value is accepted in place of a `ToolOutcome`.
"""


def with_leading_blocks(context: AgentContext, *blocks: Block) -> AgentContext:
    """Return a context whose effects journal these blocks before their own."""

    def change[T](describe: Callable[[T], ToolOutcome], /) -> Effect[T]:
        def with_blocks(changed: T) -> ToolOutcome:
            outcome = describe(changed)
            return replace(outcome, blocks=(*blocks, *outcome.blocks))

        return context.change(with_blocks)

    return replace(context, change=change)


def as_result(data: Mapping[str, Any]) -> str:
    """Serialize a tool result as JSON with ``<`` escaped, so data cannot open or close a prompt
    tag.
    """
    return encode_json(data).decode().replace("<", "\\u003c")


class ErrorResult(str):
    """An error's text for the model, which keeps its code and data for the journal."""

    __slots__ = ("code", "data")
    code: str
    data: Mapping[str, Any]


def error_result(code: str, message: str, **data: Any) -> str:
    """Build the result of a call that was refused or has failed."""
    result = ErrorResult(as_result({"error": {"code": code, "message": message, **data}}))
    result.code = code
    result.data = data
    return result


def refusal(error: DomainError) -> ToolOutcome:
    return ToolOutcome(result=error_result(error.code, error.detail, **error_data(error)))


def error_data(error: DomainError) -> dict[str, object]:
    """Return the error data that the model may see: plain values in whole units, no ids."""
    data = error.data | ({"note": _LIMIT_NOTE} if isinstance(error, BadQuantity) else {})
    if isinstance(error, OutOfStock):
        counts = data.keys() & {"wanted", "available"}
        data |= {name: error.unit.to_number(error.data[name]) for name in counts}
    if isinstance(error, BelowMinimum):
        data["quantity"] = error.unit.to_number(error.steps)
    if isinstance(error, UnknownOption):
        data["note"] = "For a double, give the choice twice."
    return {
        name: value for name, value in data.items() if isinstance(value, str | int | float | list)
    }
