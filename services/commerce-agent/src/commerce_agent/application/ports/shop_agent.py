"""The shop's agent as the turn sees it: what it is given, what it leaves in the journal, what it
may answer.

A turn is one answer to everything the customer has said and nobody has answered. Its **journal** is
the only memory of a running turn: the agent builds its prompt from ``Turn`` and ``Journal.steps``
alone, so a worker that takes over after a crash goes on where the last one stood, and a message
that arrives meanwhile is one more ``Heard`` step of the same turn.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Generic, Literal, Protocol, TypeAlias, TypeVar

from commerce_agent.domain.services.pricing import ShippingRule
from commerce_agent.domain.value_objects.block import Block as Block
from commerce_agent.domain.value_objects.block import Question as Question
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.facts import Fact as Fact
from commerce_agent.domain.value_objects.facts import FactKind as FactKind
from commerce_agent.domain.value_objects.ids import (
    CustomerId,
    MessageId,
    OrderId,
    ProductId,
    ReplyId,
    TurnId,
    VariantId,
)
from shared.kernel.errors import Unavailable
from shared.kernel.ids import ChannelId, ConversationId, TenantId

T = TypeVar("T")


@dataclass(frozen=True, slots=True, kw_only=True)
class Handle:
    """A short name of a product that was shown in this conversation; tools take nothing else."""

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
class ShopInfo:
    """What prompts and templates may say of the shop."""

    name: str
    currency: str
    timezone: str
    language: str
    """The shop's own language, ``id`` or ``en``."""
    about: str = ""
    address: str = ""
    hours: str = ""
    policies: tuple[str, ...] = ()
    """The shop's own rules, and what it charges for delivery."""
    links: tuple[str, ...] = ()
    """Addresses the agent may send."""
    persona: str = ""
    shipping: ShippingRule = field(default_factory=ShippingRule)
    """For what depends on the basket; what holds for all orders is among the policies."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CustomerInfo:
    """What prompts may say of the customer; no phone number and no id."""

    name: str | None = None
    language: str | None = None
    has_address: bool = False
    note: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class HistoryMessage:
    """One earlier message of the conversation, already answered or sent."""

    by: Literal["customer", "ai", "staff", "platform"]
    """``platform``: no message, but what the AI should know of the time in between."""
    text: str
    at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingRecap:
    """A recap that has reached the customer and still holds."""

    question: Question
    at: datetime
    """When the last bubble of its reply had left."""
    native_ids: tuple[str, ...]
    """WhatsApp's ids of the bubbles that show this recap and ask nothing else."""
    delivery: str = ""
    """By which way the order should reach its customer, as `DeliveryMethod` calls it."""
    address: str = ""
    """Where it should go, as the recap tells it."""
    note: str = ""
    """The order's note, as the recap tells it."""
    reply_id: ReplyId | None = None
    superseded_at: datetime | None = None
    """When the shop said or asked something else. A later yes must quote or name the recap."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Turn:
    """Everything a run needs to know besides the journal."""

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
    """What a yes would agree to."""
    now: datetime
    deadline: timedelta
    """How much of the turn's time is left."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CustomerMessageStep:
    """The customer said something that nobody has answered."""

    message_id: MessageId
    text: str
    """What the model reads. A picture, a pin or a contact card is described in brackets."""
    at: datetime
    content_type: str = "text"
    reply_to: str | None = None
    picture: str | None = None
    """Storage path of the picture that came with it, for models that see."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ToolRequest:
    """A tool call of the model, as it was read."""

    id: str
    name: str
    args: Mapping[str, Any]
    problem: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ModelResponseStep:
    """One answer of the model."""

    text: str
    tool_calls: tuple[ToolRequest, ...] = ()
    model: str = ""
    config_name: str = ""
    """The configuration that answered: the tenant's, or one that stood in for it."""
    tokens_in: int = 0
    tokens_out: int = 0
    cost_nanos: int = 0
    """Billionths of a US dollar; like the tokens, of all attempts."""
    milliseconds: int = 0
    failures: tuple[str, ...] = ()
    """Attempts before the one that answered, each as its configuration and what went wrong."""
    is_cut_off: bool = False
    """The text is longer than the model was allowed to write."""
    provider_data: str = ""
    """Opaque: the reasoning and signatures that the provider wants back with this answer."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ToolResultStep:
    """A tool call and its result. With its position in the journal it is the key of the effect."""

    request: ToolRequest
    result: str
    facts: tuple[Fact, ...] = ()
    handles: tuple[AnyHandle, ...] = ()
    """Shown with this result for the first time."""
    state: ConversationState | None = None
    """Where this result moves the conversation; ``None``: nowhere."""
    blocks: tuple[Block, ...] = ()
    """Texts that the reply carries as they stand."""
    images: tuple[str, ...] = ()
    """Pictures that it takes with it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftRejectedStep:
    """The outgoing check refused the draft before this; the model was asked to mend it."""

    problems: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftDiscardedStep:
    """The customer spoke before the draft was sent; it was thrown away."""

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
    """Binds one effect of a tool to its place in a turn, and to the worker that may cause it.

    A unit of work opened with it first locks the conversation and compares both epochs
    (``Fenced``), then looks the key up: a known one yields the stored text and the body is skipped.
    ``commit`` writes key and text with the effect.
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
class Effect(Generic[T]):
    """An effect of which the journal says more than a word: what ``tell`` makes of its outcome is
    committed with it. Opening a unit of work for one that has happened raises
    `EffectAlreadyApplied`."""

    key: EffectKey
    tell: Callable[[T], ToolResultStep]


def journal_step_for(effect: Effect[T] | None, outcome: T) -> ToolResultStep | None:
    """What the unit of work commits with the effect; nothing where HTTP asked."""
    return None if effect is None else effect.tell(outcome)


class EffectAlreadyApplied(Exception):
    """This effect was committed before; ``done`` is what the journal says of it."""

    def __init__(self, done: ToolResultStep) -> None:
        super().__init__(done.request.name)
        self.done = done


class Fenced(Exception):
    """Another worker or another owner has the conversation now: touch nothing more."""


class Journal(Protocol):
    """The steps so far, in order, and the only way to add one. Every call commits, fenced.

    Raises:
        Fenced: from any method; let it pass.
    """

    @property
    def steps(self) -> Sequence[JournalStep]: ...

    async def spoken(self, answer: ModelResponseStep) -> None:
        """Keep an answer of the model before anything is done with it."""
        ...

    async def tool_done(self, done: ToolResultStep, *, call: int) -> None:
        """Keep a tool's result that changed nothing else, with the handles it showed."""
        ...

    def effect(self, request: ToolRequest, *, call: int) -> EffectKey:
        """The key for a tool that does change something: the service commits step and effect."""
        ...

    async def adopt(self, done: ToolResultStep, *, call: int) -> None:
        """Take into `steps` what an effect's own transaction has just journaled."""
        ...

    async def checked(self, refused: DraftRejectedStep) -> None:
        """Keep what was wrong with a draft, before the model is asked to mend it."""
        ...


@dataclass(frozen=True, slots=True, kw_only=True)
class Draft:
    """An answer that passed the outgoing check, in Markdown."""

    text: str
    blocks: tuple[Block, ...] = ()
    """What the reply carries besides, at their marks in ``text`` or behind it."""
    images: tuple[str, ...] = ()
    """Storage paths of pictures that go with it."""
    fault: str | None = None
    """Why this is only a safe template: the turn counts as failed. ``None``: a real answer."""
    prompt_version: str = ""


@dataclass(frozen=True, slots=True)
class HandedOver:
    """The hand-over has committed: the turn is ended and nothing is left to say."""


AgentOutcome: TypeAlias = Draft | HandedOver


class AgentUnavailable(Unavailable):
    """No model can answer at the moment, so the turn waits; ``data["cause"]`` tells staff why."""

    code = "agent_unavailable"
    message = (
        'No model can answer at the moment, so the turn waits; ``data["cause"]`` tells staff why.'
    )


class AgentMisconfigured(AgentUnavailable):
    """No model can answer until someone fixes a key, an account or a model's settings.

    The detail tells staff what to fix. ``may_pass``: the cause is unclear, so one more try is made.
    """

    message = "No model can answer until someone fixes a key, an account or a model's settings."

    def __init__(self, detail: str, /, *, cause: str, may_pass: bool = False) -> None:
        super().__init__(detail, cause=cause)
        self.cause = cause
        self.may_pass = may_pass


class ShopAgent(Protocol):
    """Answers a turn."""

    async def run(self, turn: Turn, journal: Journal) -> AgentOutcome:
        """Think, use tools, and come back with a draft that may be sent.

        Raises:
            AgentUnavailable: breaker open, rate limit, provider away: defer the turn.
            AgentMisconfigured: unknown model, refused key or request: hand over to staff.
            Fenced: the conversation is no longer ours.
        """
        ...
