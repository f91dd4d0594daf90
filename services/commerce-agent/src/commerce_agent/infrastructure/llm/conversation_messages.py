"""Build the model's input messages from a turn and its journal.

The order is from stable to changing, so that providers can cache the longest prefix: the system
prompt, the history, the new messages, the turn's data, and this turn's tool calls.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from types import MappingProxyType
from typing import Final, TypeAlias

from langchain_core.messages import AIMessage, BaseMessage, HumanMessage, ToolMessage

from commerce_agent.application.agent_tools.context import as_result, error_result
from commerce_agent.application.ports.turns.shop_agent import (
    Block,
    CustomerMessageStep,
    HistoryMessage,
    JournalStep,
    ToolResultStep,
    Turn,
)
from commerce_agent.application.services.turns.journal_view import (
    Exchange,
    blocks,
    customer_messages,
    exchanges,
    opening_messages,
)
from commerce_agent.domain.services.text.message_text import quotes_image
from commerce_agent.domain.services.text.untrusted import neutralize
from commerce_agent.infrastructure.llm.prompts import (
    IMAGE_NOTE,
    MATCH_NOTE,
    SHOP_WROTE_FIRST,
    UNSEEN_NOTE,
    VOICE_NOTE,
    earlier_note,
    instructions,
    knowledge_list,
    repair_note,
    turn_data,
)
from commerce_agent.infrastructure.llm.small_catalogue import product_list
from llm_worker.infrastructure.llm.prompts import system_message
from llm_worker.infrastructure.llm.provider_data import carrying
from shared.kernel.json_codec import decode_json

_MAX_MESSAGE_LENGTH = 4000
_MAX_HISTORY_LENGTH = 1500
_MAX_BLOCK_LENGTH = 1500
_NOT_DONE = error_result("not_done", "This call was not carried out.")

ImageDataUrls: TypeAlias = Mapping[str, str]
"""Images as ``data:`` URLs, by storage path."""
NO_IMAGES: Final[ImageDataUrls] = MappingProxyType({})


def build_messages(
    turn: Turn,
    steps: Sequence[JournalStep],
    language: str,
    *,
    history: int,
    images: ImageDataUrls = NO_IMAGES,
    overview: str = "",
) -> list[BaseMessage]:
    """Build the system prompt, the last ``history`` messages and the turn so far.

    Older customer messages are summarised. Tool results directly follow the completion that
    requested them, even if the customer wrote in between. A draft superseded by a newer customer
    message is left out. ``images`` holds the images in view, and ``overview`` the basket and the
    products shown earlier.
    """
    recent = turn.history[-history:] if history else ()
    before = turn.history[: len(turn.history) - len(recent)] if history else ()
    data = HumanMessage(turn_data(turn, language, overview))
    current = {each.picture for each in customer_messages(steps)}
    earlier = {path: url for path, url in images.items() if path not in current}
    conversation = [*_summary(before), *_history(recent, earlier), *_turn(steps, images, data)]
    if not isinstance(conversation[0], HumanMessage):
        # some providers need a user message first
        conversation.insert(0, HumanMessage(SHOP_WROTE_FIRST))
    shop = turn.shop
    products = product_list(turn)
    knowledge = knowledge_list(turn.background.knowledge)
    system = system_message(instructions(shop, shop.language, products, knowledge), "")
    return [system, *_merged(conversation)]


def wrap_customer_text(text: str, *, max_length: int = _MAX_MESSAGE_LENGTH) -> str:
    """Wrap customer text in delimiters that it cannot close, to resist prompt injection.

    Angle brackets become look-alikes, invisible characters are removed, and the text is cut at
    ``max_length`` characters.
    """
    escaped = neutralize(text)
    if len(escaped) > max_length:
        escaped = escaped[:max_length] + " […]"
    return f"<customer_message>{escaped.strip()}</customer_message>"


def _summary(before: Sequence[HistoryMessage]) -> Iterator[BaseMessage]:
    if note := earlier_note([each.text for each in before if each.by == "customer"]):
        yield HumanMessage(wrap_customer_text(f"(earlier) {note}"))


def _history(history: Iterable[HistoryMessage], images: dict[str, str]) -> Iterator[BaseMessage]:
    for each in history:
        if each.by == "customer":
            text = wrap_customer_text(each.quote + each.text)
            yield _with_image(text, each, images)
            images.pop(each.picture or "", None)  # a later quote of it does not repeat it
        elif each.by == "platform":
            yield HumanMessage(f"Note of the shop's software: {each.text[:_MAX_HISTORY_LENGTH]}")
        elif each.text.strip():
            yield AIMessage(each.text[:_MAX_HISTORY_LENGTH])


def _turn(
    steps: Sequence[JournalStep], images: ImageDataUrls, data: HumanMessage
) -> Iterator[BaseMessage]:
    yield from (_customer_message(step, images) for step in opening_messages(steps))
    current = blocks(steps)
    unsent = [data]  # follows all messages that came before the first tool call
    for number, exchange in enumerate(exchanges(steps)):
        if not exchange.is_superseded:
            yield from unsent
            yield from exchange_messages(exchange, number, current)
            unsent = []
        yield from (_customer_message(step, images) for step in exchange.customer_messages)
    yield from unsent


def _customer_message(step: CustomerMessageStep, images: ImageDataUrls) -> HumanMessage:
    text = wrap_customer_text(step.text)
    has_image = step.picture or step.content_type == "image" or quotes_image(step.text)
    if step.is_untranscribed:
        text = f"{text}\n{VOICE_NOTE}"
    elif has_image and not (step.picture in images or step.shows):
        text = f"{text}\n{UNSEEN_NOTE}"
    return _with_image(text, step, images)


def _with_image(
    text: str, message: CustomerMessageStep | HistoryMessage, images: ImageDataUrls
) -> HumanMessage:
    """Add the message's image if it is in view, and the products that code found in it."""
    if names := "; ".join(each.name for each in message.shows):
        text = f"{text}\n{MATCH_NOTE.format(names=neutralize(names))}"
    if (image_url := images.get(message.picture or "")) is None:
        return HumanMessage(text)
    image_block = {"type": "image_url", "image_url": {"url": image_url}}
    return HumanMessage([{"type": "text", "text": f"{text}\n{IMAGE_NOTE}"}, image_block])


def exchange_messages(
    exchange: Exchange, number: int, current: Sequence[Block]
) -> Iterator[BaseMessage]:
    response = exchange.spoken
    ids = {request.id: _call_id(number, call) for call, request in enumerate(response.tool_calls)}
    requests = response.tool_calls
    yield AIMessage(
        response.text,
        tool_calls=[
            {"id": ids[each.id], "name": each.name, "args": dict(each.args), "type": "tool_call"}
            for each in requests
        ],
        additional_kwargs=carrying(response.provider_data, list(ids)),
    )
    for request in requests:
        done = exchange.done.get(request.id)
        result = _with_block_text(done, current) if done else _NOT_DONE
        yield ToolMessage(result, tool_call_id=ids[request.id], name=request.name)
    if exchange.checked is not None:
        yield HumanMessage(repair_note(exchange.checked.problems))


def _with_block_text(done: ToolResultStep, current: Sequence[Block]) -> str:
    """Add the text of a result's blocks, unless a later result has replaced them."""
    text = "\n\n".join(each.text for each in done.blocks if each.text and each in current)
    if not text or not done.result.startswith("{"):
        return done.result
    return as_result(decode_json(done.result) | {"block_text": _without_middle(text)})


def _without_middle(block: str) -> str:
    """Shorten a long block. The result has its lines too, but not the question at its end."""
    half = _MAX_BLOCK_LENGTH // 2
    return block if len(block) <= _MAX_BLOCK_LENGTH else f"{block[:half]} […] {block[-half:]}"


def _call_id(exchange: int, call: int) -> str:
    """Build a tool call id of nine letters and digits, as the strictest provider requires.

    Unlike model-generated ids, it is unique within the turn.
    """
    return f"call{exchange:02}{call:03}"


def _merged(messages: Iterable[BaseMessage]) -> Iterator[BaseMessage]:
    """Merge consecutive user messages, because many models expect roles to alternate."""
    waiting: list[HumanMessage] = []
    for message in messages:
        if isinstance(message, HumanMessage):
            waiting.append(message)
            continue
        if waiting:
            yield _combine(waiting)
            waiting = []
        yield message
    if waiting:
        yield _combine(waiting)


def _combine(messages: Sequence[HumanMessage]) -> HumanMessage:
    """Combine messages into one, with all text before all images."""
    text = "\n".join(message.text for message in messages)
    images = {
        str(block["image_url"]): block  # an image and a quote of it count once
        for message in messages
        if isinstance(message.content, list)
        for block in message.content
        if isinstance(block, dict) and block["type"] == "image_url"
    }
    if not images:
        return HumanMessage(text)
    return HumanMessage([{"type": "text", "text": text}, *images.values()])
