"""Questions that the runner's loop asks of a journal. Pure functions of its steps."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from commerce_agent.application.ports.shop_agent import (
    Block,
    CustomerMessageStep,
    DraftDiscardedStep,
    DraftRejectedStep,
    JournalStep,
    ModelResponseStep,
    ToolRequest,
    ToolResultStep,
)
from commerce_agent.domain.services.text.blocks import latest_blocks
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.infrastructure.llm.tools.order_tools import CONFIRM
from commerce_agent.infrastructure.llm.tools.payment_tools import PAY

MAX_IMAGES = 4


@dataclass(slots=True)
class Exchange:
    """One answer of the model and what came of it."""

    spoken: ModelResponseStep
    done: dict[str, ToolResultStep] = field(default_factory=dict)
    """By the id of the request; ids are unique within one answer only."""
    heard: list[CustomerMessageStep] = field(default_factory=list)
    """What the customer said after it and before the next one."""
    checked: DraftRejectedStep | None = None
    discarded: bool = False

    @property
    def is_draft(self) -> bool:
        return not self.spoken.tool_calls

    @property
    def is_overtaken(self) -> bool:
        """A draft that was not sent because the customer spoke first."""
        return self.is_draft and self.checked is None and (self.discarded or bool(self.heard))

    @property
    def is_waiting_draft(self) -> bool:
        """A draft that nobody has judged yet."""
        return self.is_draft and self.checked is None and not self.is_overtaken

    def pending(self) -> list[tuple[int, ToolRequest]]:
        """Requests without a result, with their place in the answer."""
        requests = enumerate(self.spoken.tool_calls)
        return [(call, each) for call, each in requests if each.id not in self.done]


def opening_messages(steps: Sequence[JournalStep]) -> list[CustomerMessageStep]:
    """What the customer had said before the model answered for the first time."""
    heard: list[CustomerMessageStep] = []
    for step in steps:
        if isinstance(step, ModelResponseStep):
            break
        if isinstance(step, CustomerMessageStep):
            heard.append(step)
    return heard


def exchanges(steps: Sequence[JournalStep]) -> list[Exchange]:
    """The answers of a turn in order, each with its results."""
    found: list[Exchange] = []
    for step in steps:
        if isinstance(step, ModelResponseStep):
            found.append(Exchange(step))
        elif found:
            _note(found[-1], step)
    return found


def customer_messages(steps: Sequence[JournalStep]) -> Iterator[CustomerMessageStep]:
    return (step for step in steps if isinstance(step, CustomerMessageStep))


def tool_result_steps(steps: Sequence[JournalStep]) -> Iterator[ToolResultStep]:
    return (step for step in steps if isinstance(step, ToolResultStep))


def model_calls(steps: Sequence[JournalStep]) -> int:
    return sum(isinstance(step, ModelResponseStep) for step in steps)


def tool_calls(steps: Sequence[JournalStep]) -> int:
    return sum(isinstance(step, ToolResultStep) for step in steps)


def blocks(steps: Sequence[JournalStep]) -> tuple[Block, ...]:
    """The texts that a reply of this turn carries."""
    return latest_blocks(block for done in tool_result_steps(steps) for block in done.blocks)


def images(steps: Sequence[JournalStep]) -> tuple[str, ...]:
    """The pictures that go with a reply of this turn, each once."""
    paths = (path for done in tool_result_steps(steps) for path in done.images)
    return tuple(dict.fromkeys(paths))[:MAX_IMAGES]


def called_tool_since_last_message(steps: Sequence[JournalStep], tool: str) -> bool:
    """Whether a tool was asked for since the customer last spoke."""
    for step in reversed(steps):
        if isinstance(step, CustomerMessageStep):
            return False
        if isinstance(step, ModelResponseStep) and any(
            call.name == tool for call in step.tool_calls
        ):
            return True
    return False


def has_placed(exchange: Exchange) -> bool:
    """Whether the customer's yes has become an order in this exchange, and nobody has asked for the
    link to pay it."""
    asked = {call.name for call in exchange.spoken.tool_calls}
    placed = (done.request.name == CONFIRM and done.state for done in exchange.done.values())
    return PAY not in asked and ConversationState.PAYMENT in placed


def repairs_since_last_message(steps: Sequence[JournalStep]) -> int:
    """How often a draft was sent back since the customer last spoke."""
    count = 0
    for step in reversed(steps):
        if isinstance(step, CustomerMessageStep):
            break
        count += isinstance(step, DraftRejectedStep)
    return count


def _note(exchange: Exchange, step: JournalStep) -> None:
    match step:
        case ToolResultStep():
            exchange.done[step.request.id] = step
        case CustomerMessageStep():
            exchange.heard.append(step)
        case DraftRejectedStep():
            exchange.checked = step
        case DraftDiscardedStep():
            exchange.discarded = True
        case _:
            raise AssertionError(step)
