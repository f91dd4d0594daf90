"""The contract between a turn and the shop's agent: its input, journal steps and outcomes.

A turn is one reply to all of a customer's unanswered messages. Its **journal** is the only state of
a running turn: the agent builds its prompt from ``Turn`` and ``Journal.steps`` alone. A worker that
takes over after a crash therefore resumes where the last one stopped, and a message that arrives
meanwhile is one more `CustomerMessageStep` of the same turn.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Literal, Protocol, TypeAlias

from commerce_agent.application.ports.turns.actions import CallOutcome, action_of
from commerce_agent.application.ports.turns.background import Background, PromptPassage
from commerce_agent.application.ports.turns.sent_questions import PendingRecap as PendingRecap
from commerce_agent.domain.services.delivery.rules import DeliveryRules
from commerce_agent.domain.services.text.message_text import EDIT, PAYMENT_PROOF, without_quote
from commerce_agent.domain.value_objects.catalogue.shown import ShownProduct
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.custom_tool import CustomTool
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import (
    CustomerId,
    MessageId,
    OrderId,
    ProductId,
    TurnId,
    VariantId,
)
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.questions import OpenQuestion
from commerce_agent.domain.value_objects.replies import NO_FACTS, TurnFacts
from commerce_agent.domain.value_objects.replies import Block as Block
from commerce_agent.domain.value_objects.replies import Fact as Fact
from commerce_agent.domain.value_objects.replies import FactKind as FactKind
from commerce_agent.domain.value_objects.replies import Question as Question
from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours
from shared.kernel.cart import Cart
from shared.kernel.errors import Unavailable
from shared.kernel.ids import ChannelId, ConversationId, TenantId

MAX_REPLY_IMAGES = 4

_DEFAULT_DEADLINE = timedelta(seconds=90)
"""The deadline for which the time limits inside a turn are chosen."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Handle:
    """A short code for a product shown in this conversation. Tools accept no other reference."""

    code: str
    product_id: ProductId
    variant_id: VariantId | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderHandle:
    """The number of an order of this customer that was shown in this conversation."""

    code: str
    order_id: OrderId


AnyHandle: TypeAlias = Handle | OrderHandle


@dataclass(frozen=True, slots=True, kw_only=True)
class ShopFeatures:
    """The optional features that a shop has set up. Tools for the others are not offered."""

    labels: tuple[str, ...] = ()
    """The names of the active labels, sorted."""
    ai_makes_labels: bool = False
    has_vouchers: bool = False
    has_knowledge_images: bool = False
    tells_of_restock: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ShopInfo:
    """The shop details available to prompts and templates."""

    name: str
    currency: str
    timezone: str
    language: str
    """The shop's own language, ``id`` or ``en``."""
    about: str = ""
    address: str = ""
    hours: str = ""
    policies: tuple[str, ...] = ()
    """The shop's policies, including its delivery charges."""
    storefront_url: str = ""
    """The address of the public catalogue, while it is on."""
    links: tuple[str, ...] = ()
    """The URLs that the agent may send."""
    persona: str = ""
    instructions: tuple[str, ...] = ()
    tone: str = "polite"
    gives_advice: bool = True
    hand_over_rules: tuple[str, ...] = ()
    hand_over_words: tuple[str, ...] = ()
    shipping: ShippingRule = field(default_factory=ShippingRule)
    """For fees that depend on the basket. General terms are among the policies."""
    checking_model: str | None = None
    """The configuration of the model that checks meaning and consent; ``None`` if it is off."""
    payment_settings: PaymentSettings = field(default_factory=PaymentSettings)
    delivery: DeliveryRules = field(default_factory=DeliveryRules)
    opening_hours: BusinessHours = field(default_factory=BusinessHours)
    custom_tools: tuple[CustomTool, ...] = ()
    """The shop's own tools that are switched on."""
    features: ShopFeatures = field(default_factory=ShopFeatures)


@dataclass(frozen=True, slots=True, kw_only=True)
class CustomerInfo:
    """The customer details available to prompts. Holds no phone number and no id."""

    name: str | None = None
    language: str | None = None
    has_address: bool = False
    note: str | None = None
    last_delivery: Delivery | None = None
    """The address and pin of their latest shipped order, for tools."""
    has_price_list: bool = False
    has_phone: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class HistoryMessage:
    """One earlier message of the conversation, already answered or sent."""

    by: Literal["customer", "ai", "staff", "platform"]
    """``platform`` marks a note for the AI about a period that staff handled, not a message."""
    text: str
    at: datetime
    quote: str = ""
    """This and the next two are of a customer's message, as in `CustomerMessageStep`."""
    picture: str | None = None
    shows: tuple[ShownProduct, ...] = ()
    answers_ai: bool = False
    """True for the one message with which staff answered the AI's question and left it the chat."""


def have_staff_just_answered(history: Sequence[HistoryMessage]) -> bool:
    """Check that the shop's last message is the answer of staff to the AI's question."""
    of_shop = [message for message in history if message.by in ("ai", "staff")]
    return bool(of_shop) and of_shop[-1].answers_ai


@dataclass(frozen=True, slots=True, kw_only=True)
class Turn:
    """The input of an agent run, apart from the journal."""

    id: TurnId
    tenant_id: TenantId
    channel_id: ChannelId
    conversation_id: ConversationId
    customer_id: CustomerId
    lease_epoch: int
    owner_epoch: int
    llm_config_name: str
    state: ConversationState
    shop: ShopInfo
    customer: CustomerInfo
    history: tuple[HistoryMessage, ...]
    handles: tuple[AnyHandle, ...]
    asked: PendingRecap | None = None
    """The recap that a yes would confirm."""
    last_recap: Question | None = None
    """The recap that the customer has read last, also if the basket has changed since."""
    open_question: OpenQuestion | None = None
    """The question to which the unanswered messages reply."""
    now: datetime
    deadline: timedelta
    """The time left for this turn."""
    allows_demo_model: bool = True
    """False if the offline model must not answer, even as a fallback."""
    background: Background = field(default_factory=Background)

    @property
    def slowness(self) -> float:
        """The factor by which the deadline was raised for a slow model. Inner limits follow it."""
        return max(1.0, self.deadline / _DEFAULT_DEADLINE)


@dataclass(frozen=True, slots=True, kw_only=True)
class CustomerMessageStep:
    """Journal step: an unanswered customer message."""

    message_id: MessageId
    text: str
    """The text for the model. An image, a pin or a contact card is described in brackets."""
    at: datetime
    content_type: str = "text"
    reply_to: str | None = None
    picture: str | None = None
    """The storage path of the image that it carries or points to, for vision models."""
    shows: tuple[ShownProduct, ...] = ()
    """The products whose photo that image is or contains."""
    cart: Cart | None = None
    """A catalogue cart, if the channel lists its items."""
    choice_id: str | None = None
    """The id of the button or list row that the customer chose."""

    @property
    def words(self) -> str:
        """The text, without the English description of a payment proof or an edit."""
        if self.content_type == EDIT:
            return without_quote(self.text)
        is_proof = self.content_type == PAYMENT_PROOF
        return self.text.rpartition("]")[2].strip() if is_proof else self.text

    @property
    def is_untranscribed(self) -> bool:
        """True for a voice note with neither a transcript nor a caption."""
        return self.content_type == "voice" and self.text.endswith("]")


@dataclass(frozen=True, slots=True, kw_only=True)
class ToolRequest:
    """A tool call parsed from the model's response."""

    id: str
    name: str
    args: Mapping[str, Any]
    problem: str | None = None

    @property
    def action(self) -> str:
        """The requested action, such as ``cancel_order``."""
        return action_of(self.name, self.args)


@dataclass(frozen=True, slots=True, kw_only=True)
class ModelResponseStep:
    """Journal step: one response of the model."""

    text: str
    tool_calls: tuple[ToolRequest, ...] = ()
    model: str = ""
    config_name: str = ""
    """The configuration that answered: the tenant's own or a fallback."""
    tokens_in: int = 0
    tokens_out: int = 0
    cost_nanos: int = 0
    """Billionths of a US dollar. Like the tokens, summed over all attempts."""
    platform_cost_nanos: int = field(default=0, compare=False)
    unpriced_calls: int = field(default=0, compare=False)
    """These two are added to the shop's usage, and not kept in the journal."""
    milliseconds: int = 0
    failures: tuple[str, ...] = ()
    """The failed attempts before this response, each with its configuration and error."""
    is_cut_off: bool = False
    """True if the text was truncated at the output limit."""
    provider_data: str = ""
    """Opaque reasoning and signatures that the provider requires back with this response."""
    is_check: bool = False
    """True for the checking model's verdict on a draft or on the customer's consent."""
    subject: str = ""
    """A digest of what a verdict is about, by which a resumed turn finds it."""
    passages: tuple[PromptPassage, ...] = field(default=(), compare=False)
    """Its likely sources in the prompt. Only the trace reads them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ToolResultStep:
    """Journal step: a tool call and its result. Its position is the effect's idempotency key."""

    request: ToolRequest
    result: str
    facts: tuple[Fact, ...] = ()
    handles: tuple[AnyHandle, ...] = ()
    """The handles that this result shows for the first time."""
    state: ConversationState | None = None
    """The conversation's new state, or ``None`` to leave it unchanged."""
    blocks: tuple[Block, ...] = ()
    """Texts that the reply includes verbatim."""
    images: tuple[str, ...] = ()
    """Images to attach to the reply."""
    shows: Mapping[str, ShownProduct] = field(default_factory=dict)
    """The product in each of ``images`` that shows one."""
    known: TurnFacts = NO_FACTS
    """The products, orders and passages that this result shows."""
    action: str = ""
    """The request's action, unless another is given."""
    outcome: CallOutcome = CallOutcome.DONE
    error: str | None = None
    """The code of the error that the model got."""
    details: Mapping[str, Any] = field(default_factory=dict)
    """The JSON values that code reads later. ``result`` is only for models."""

    def __post_init__(self) -> None:
        if not self.action:
            object.__setattr__(self, "action", self.request.action)


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftRejectedStep:
    """Journal step: the reply check rejected the preceding draft, and the model must repair it."""

    problems: tuple[str, ...]
    draft: str = ""
    claims: tuple[tuple[str, str], ...] = ()
    """The cause and the words of each problem, for the trace."""
    answer: str | None = None
    """The reply built from the facts, to send in place of the draft."""

    @property
    def is_unchecked(self) -> bool:
        """True if the draft was refused because no model gave a verdict on it."""
        return any(cause == "unchecked" for cause, _ in self.claims)


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftDiscardedStep:
    """Journal step: a draft was discarded because the customer wrote again before it was sent."""

    draft: str


JournalStep: TypeAlias = (
    CustomerMessageStep
    | ModelResponseStep
    | ToolResultStep
    | DraftRejectedStep
    | DraftDiscardedStep
)


@dataclass(frozen=True, slots=True, kw_only=True)
class EffectKey:
    """The idempotency and fencing key of a tool call that changes state.

    A unit of work opened with it first locks the conversation and compares both epochs
    (``Fenced``), then looks the key up. A known key yields the stored result, and the caller skips
    its work. ``commit`` stores key and result together with the change.
    """

    tenant_id: TenantId
    conversation_id: ConversationId
    turn_id: TurnId
    step: int
    call: int
    lease_epoch: int
    owner_epoch: int
    request: ToolRequest = field(compare=False)


@dataclass(frozen=True, slots=True)
class Effect[T]:
    """An `EffectKey` with a function, ``tell``, that builds the journal step from the outcome.

    The step is committed with the change. Opening a unit of work for an effect that was already
    committed raises `EffectAlreadyApplied`.
    """

    key: EffectKey
    to_result: Callable[[T], ToolResultStep]


def journal_step_for[T](effect: Effect[T] | None, outcome: T) -> ToolResultStep | None:
    """Build the journal step to commit with an effect, or ``None`` if there is no effect."""
    return None if effect is None else effect.to_result(outcome)


def result_step_for(
    effect: EffectKey | None, result: str, outcome: CallOutcome = CallOutcome.DONE
) -> ToolResultStep | None:
    """Build the journal step of a tool whose service writes its result."""
    if effect is None:
        return None
    return ToolResultStep(request=effect.request, result=result, outcome=outcome)


class EffectAlreadyApplied(Exception):
    """The effect was committed before. ``done`` is its journal step."""

    def __init__(self, done: ToolResultStep) -> None:
        super().__init__(done.request.name)
        self.done = done


class Fenced(Exception):
    """The conversation has another worker or another owner now. Stop and write nothing more."""


class Journal(Protocol):
    """A turn's steps in order, and the only way to add one. Every write is fenced and committed.

    Raises:
        Fenced: from any method; let it propagate.
    """

    @property
    def steps(self) -> Sequence[JournalStep]: ...

    async def record_response(self, response: ModelResponseStep) -> None:
        """Record a model response before acting on it."""
        ...

    async def record_result(self, done: ToolResultStep, *, call: int) -> None:
        """Record the result of a read-only tool, with the handles that it showed."""
        ...

    def effect(self, request: ToolRequest, *, call: int) -> EffectKey:
        """Return the key for a tool that changes state. The service commits step and change."""
        ...

    async def adopt(self, done: ToolResultStep, *, call: int) -> None:
        """Add to `steps` a result that an effect's own transaction has just journaled."""
        ...

    async def record_rejection(self, refused: DraftRejectedStep) -> None:
        """Record why a draft was rejected, before the model is asked to repair it."""
        ...


@dataclass(frozen=True, slots=True, kw_only=True)
class Draft:
    """A reply in Markdown that passed the reply check."""

    text: str
    blocks: tuple[Block, ...] = ()
    """Verbatim texts, inserted at their marks in ``text`` or appended to it."""
    images: tuple[str, ...] = ()
    """The storage paths of the images to attach."""
    shows: Mapping[str, ShownProduct] = field(default_factory=dict)
    fault: str | None = None
    """Set if this is a fallback reply, to the reason. The turn then counts as failed."""
    prompt_version: str = ""
    parting_words: str = field(default="", compare=False)
    """The blocks to send if this failure ends in a hand-over."""
    has_agreed: bool = field(default=False, compare=False)
    """The customer agreed to order, but the order is not placed."""


@dataclass(frozen=True, slots=True)
class HandedOver:
    """The outcome of a committed hand-over: the turn has ended and there is no reply to send."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Silence:
    """The outcome of a turn whose messages need no reply."""

    reason: str
    """The model's words, for staff."""
    prompt_version: str = ""


AgentOutcome: TypeAlias = Draft | HandedOver | Silence


class AgentUnavailable(Unavailable):
    """A model outage that defers the turn. ``data["cause"]`` tells staff why."""

    code = "agent_unavailable"
    message = "No model can answer at the moment."


class AgentMisconfigured(AgentUnavailable):
    """A model failure that needs staff. The detail tells them what to fix.

    ``may_pass`` means that the cause is unclear, so one more attempt is made.
    """

    message = "No model can answer until a key, an account or a model's settings are fixed."

    def __init__(self, detail: str, /, *, cause: str, may_pass: bool = False) -> None:
        super().__init__(detail, cause=cause)
        self.cause = cause
        self.may_pass = may_pass


class ShopAgent(Protocol):
    """Answers a turn."""

    async def run(self, turn: Turn, journal: Journal) -> AgentOutcome:
        """Run the model and its tools until there is a sendable draft, a hand-over or silence.

        Raises:
            AgentUnavailable: open circuit breaker, rate limit or provider outage; defer the turn.
            AgentMisconfigured: unknown model, or a rejected key or request; leave it to staff.
            Fenced: the worker has lost the conversation's lease.
        """
        ...
