"""Pure queries over a turn's journal steps, used by the agent loop."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from commerce_agent.application.agent_tools.order_results import BASKET_BLOCK, HAS_OPEN_LINES
from commerce_agent.application.agent_tools.products.shopping_list import LISTED
from commerce_agent.application.ports.turns.actions import (
    ASKS_PAYMENT,
    CORRECTED,
    UNEXPECTED,
    CallOutcome,
)
from commerce_agent.application.ports.turns.shop_agent import (
    MAX_REPLY_IMAGES,
    Block,
    CustomerMessageStep,
    DraftDiscardedStep,
    DraftRejectedStep,
    HistoryMessage,
    JournalStep,
    ModelResponseStep,
    ToolRequest,
    ToolResultStep,
)
from commerce_agent.application.ports.turns.tool_names import (
    CHANGE_BASKET,
    CHANGE_ORDER,
    CONFIRM,
    FILL_BASKET,
    HAND_OVER,
    PAY,
    QUOTE_TOTAL,
    REPLY,
    UPDATE_BASKET,
)
from commerce_agent.domain.services.text.blocks import (
    latest_blocks,
    strip_placeholders,
    unknown_placeholders,
)
from commerce_agent.domain.value_objects.catalogue.shown import ShownProduct
from commerce_agent.domain.value_objects.conversation_state import ConversationState

FIRST_SEARCH = "first_search"
"""The id of the search that code makes before it calls the model."""


@dataclass(slots=True)
class Exchange:
    """One model completion and the steps that followed from it."""

    spoken: ModelResponseStep
    done: dict[str, ToolResultStep] = field(default_factory=dict)
    """Tool results by request id. Ids are unique only within one completion."""
    customer_messages: list[CustomerMessageStep] = field(default_factory=list)
    """Customer messages that arrived after this completion and before the next."""
    checked: DraftRejectedStep | None = None
    discarded: bool = False
    verdict: ModelResponseStep | None = None
    """The checking model's latest response in this exchange."""

    @property
    def is_draft(self) -> bool:
        return not self.spoken.tool_calls

    @property
    def is_superseded(self) -> bool:
        """True for a draft that was not sent because the customer wrote again first."""
        return (
            self.is_draft
            and self.checked is None
            and (self.discarded or bool(self.customer_messages))
        )

    @property
    def is_waiting_draft(self) -> bool:
        """True for a draft that has not been validated yet."""
        return self.is_draft and self.checked is None and not self.is_superseded

    def pending(self) -> list[tuple[int, ToolRequest]]:
        """Return the tool requests that have no result, with their index in the completion."""
        requests = enumerate(self.spoken.tool_calls)
        return [(call, each) for call, each in requests if each.id not in self.done]


def opening_messages(steps: Sequence[JournalStep]) -> list[CustomerMessageStep]:
    """Return the customer messages that came before the first completion."""
    messages: list[CustomerMessageStep] = []
    for step in steps:
        if isinstance(step, ModelResponseStep) and not step.is_check:
            break
        if isinstance(step, CustomerMessageStep):
            messages.append(step)
    return messages


def exchanges(steps: Sequence[JournalStep]) -> list[Exchange]:
    """Group the steps into exchanges, one per completion, in order."""
    found: list[Exchange] = []
    for step in steps:
        if isinstance(step, ModelResponseStep) and not step.is_check:
            found.append(Exchange(step))
        elif found:
            _add_step(found[-1], step)
    return found


def customer_messages(steps: Sequence[JournalStep]) -> Iterator[CustomerMessageStep]:
    return (step for step in steps if isinstance(step, CustomerMessageStep))


def tool_result_steps(steps: Sequence[JournalStep]) -> Iterator[ToolResultStep]:
    return (step for step in steps if isinstance(step, ToolResultStep))


def model_calls(steps: Sequence[JournalStep]) -> int:
    return sum(isinstance(step, ModelResponseStep) and not step.is_check for step in steps)


def tool_calls(steps: Sequence[JournalStep]) -> int:
    return sum(isinstance(step, ToolResultStep) for step in steps)


def requested_tools(steps: Sequence[JournalStep]) -> frozenset[str]:
    responses = (step for step in steps if isinstance(step, ModelResponseStep))
    calls = (call for response in responses for call in response.tool_calls)
    return frozenset(call.name for call in calls if call.id != FIRST_SEARCH)


def blocks(steps: Sequence[JournalStep]) -> tuple[Block, ...]:
    """Return the system-written text blocks for this turn's reply."""
    return latest_blocks(block for done in tool_result_steps(steps) for block in done.blocks)


def reply_blocks(
    steps: Sequence[JournalStep], history: Sequence[HistoryMessage]
) -> tuple[Block, ...]:
    """Return `blocks`. A confirmation that a notification has sent meanwhile is optional."""
    confirmed = (done for done in tool_result_steps(steps) if done.request.name == CONFIRM)
    placed = {each.name for done in confirmed for each in done.blocks if not each.question}
    sent = {
        name
        for name in placed
        if any(each.by == "ai" and f"*{name}*" in each.text for each in history)
    }
    return tuple(
        replace(each, is_owed=False) if each.name in sent else each for each in blocks(steps)
    )


def hand_over_blocks(steps: Sequence[JournalStep]) -> tuple[Block, ...]:
    """Return `blocks` without a recap, which can no longer be confirmed, or a QR code's text."""
    # the hand-over itself confirms a placed order
    results = (e for e in tool_result_steps(steps) if e.request.name == CONFIRM or e.images)
    left_out = {each.name for done in results for each in done.blocks if each.text}
    return tuple(each for each in blocks(steps) if not (each.question or each.name in left_out))


def images(steps: Sequence[JournalStep]) -> tuple[str, ...]:
    """Return the images for this turn's reply, without duplicates."""
    paths = (path for done in tool_result_steps(steps) for path in done.images)
    return tuple(dict.fromkeys(paths))[:MAX_REPLY_IMAGES]


def shows(steps: Sequence[JournalStep]) -> dict[str, ShownProduct]:
    """Return the product in each of this turn's `images` that shows one."""
    return {path: each for done in tool_result_steps(steps) for path, each in done.shows.items()}


def pointed_at(
    steps: Sequence[JournalStep], history: Sequence[HistoryMessage]
) -> tuple[ShownProduct, ...]:
    """Return the products in the images that the customer has sent or quoted, oldest first."""
    earlier = (product for each in history for product in each.shows)
    return (*earlier, *(product for each in customer_messages(steps) for product in each.shows))


def listed_lines(steps: Sequence[JournalStep]) -> dict[str, list[str]]:
    """Return the products found for each line of the lists that the basket has not yet taken."""
    lines: dict[str, list[str]] = {}
    for done in tool_result_steps(steps):
        if done.request.name == UPDATE_BASKET and any(e.name == BASKET_BLOCK for e in done.blocks):
            lines.clear()
        lines |= done.details.get(LISTED, {})
    return lines


def called_tool_since_last_message(steps: Sequence[JournalStep], tool: str) -> bool:
    """Check whether a tool or an action was requested since the customer's last message."""
    for step in reversed(steps):
        if isinstance(step, CustomerMessageStep):
            return False
        if isinstance(step, ModelResponseStep) and any(
            tool in (call.name, call.action) for call in step.tool_calls
        ):
            return True
    return False


def has_handed_over(exchange: Exchange) -> bool:
    """Check whether the conversation was handed over in this exchange."""
    return any(done.action == HAND_OVER and not done.error for done in exchange.done.values())


def has_placed_order(steps: Sequence[JournalStep]) -> bool:
    """Check whether a call has placed an order, or corrected one."""
    results = tool_result_steps(steps)
    return any(done.outcome is CallOutcome.PLACED or CORRECTED in done.details for done in results)


def has_placed(exchange: Exchange) -> bool:
    """Check whether this exchange placed or repriced an order without saying how to pay."""
    asked = {call.action for call in exchange.spoken.tool_calls}
    return PAY not in asked and any(map(_asks_payment, exchange.done.values()))


def next_change(steps: Sequence[JournalStep]) -> str | None:
    """Return the order that the response's next change names: "" for the present basket.

    It is ``None`` if no change follows the call that runs now, or a new order does.
    """
    pending = [request for each in exchanges(steps)[-1:] for _, request in each.pending()]
    changes = (CHANGE_BASKET, CHANGE_ORDER, FILL_BASKET, QUOTE_TOTAL)
    call = next((each for each in pending[1:] if each.action in changes), None)
    if call is None or call.action == FILL_BASKET or call.args.get("new_order"):
        return None
    return str(call.args.get("order") or "").strip().upper()


def _asks_payment(done: ToolResultStep) -> bool:
    is_placed = done.request.name == CONFIRM and done.state is ConversationState.PAYMENT
    return bool(done.details.get(ASKS_PAYMENT, is_placed))


def are_told_by_blocks(later: Sequence[Exchange]) -> bool:
    """Check that each of their calls has a block, and the customer has not written since."""
    return not any(each.customer_messages or each.discarded for each in later) and all(
        each.done and all(blocks([done]) for done in each.done.values()) for each in later
    )


def prepared_reply(exchange: Exchange) -> str:
    """Return the reply that came with the last tool call, if it is still valid.

    It was written before the results, so it holds only if every call succeeded and has a block or
    an image to send, the check has not rejected it, and the customer has not written since.
    An empty one sends a question of code's, such as a recap, alone. One that only places a block
    sends the blocks that came in its place. An open line needs the model's question.
    """
    calls = exchange.spoken.tool_calls
    is_open = not (exchange.customer_messages or exchange.checked or exchange.discarded)
    reply = calls[-1].args.get(REPLY) if calls and is_open else None
    has_succeeded = all(
        (done.images or any(each.is_owed for each in done.blocks))
        and not (done.error or done.details.get(UNEXPECTED))
        for done in exchange.done.values()
    )
    if not (isinstance(reply, str) and has_succeeded):
        return ""
    results = list(exchange.done.values())
    if not strip_placeholders(reply) and results and results[-1].details.get(HAS_OPEN_LINES):
        return ""
    written = blocks(results)
    if not strip_placeholders(reply) and unknown_placeholders(reply, written):
        return "\n".join(block.mark for block in written if block.is_owed)
    asking = (block.mark for block in written if block.question)
    return reply.strip() or next(asking, "")


def repairs_since_last_message(steps: Sequence[JournalStep]) -> int:
    """Count the drafts rejected since the customer's last message."""
    count = 0
    for step in reversed(steps):
        if isinstance(step, CustomerMessageStep):
            break
        count += isinstance(step, DraftRejectedStep)
    return count


def _add_step(exchange: Exchange, step: JournalStep) -> None:
    match step:
        case ToolResultStep():
            exchange.done[step.request.id] = step
        case CustomerMessageStep():
            exchange.customer_messages.append(step)
        case DraftRejectedStep():
            exchange.checked = step
        case DraftDiscardedStep():
            exchange.discarded = True
        case ModelResponseStep():
            exchange.verdict = step
