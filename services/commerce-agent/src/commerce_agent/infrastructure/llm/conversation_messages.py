"""A turn and its journal as the messages that a model reads: nothing else decides what it sees, so
a worker that takes a turn over shows its model exactly what the last one did."""

import re
import unicodedata
from collections.abc import Iterable, Iterator, Mapping, Sequence
from types import MappingProxyType
from typing import Final, TypeAlias

from langchain_core.messages import AIMessage, BaseMessage, HumanMessage, ToolMessage

from commerce_agent.application.agent_tools.context import error_result
from commerce_agent.application.ports.shop_agent import (
    CustomerMessageStep,
    HistoryMessage,
    JournalStep,
    Turn,
)
from commerce_agent.infrastructure.llm.journal_view import Exchange, exchanges, opening_messages
from commerce_agent.infrastructure.llm.prompts import (
    IMAGE_NOTE,
    SHOP_WROTE_FIRST,
    earlier_note,
    instructions,
    repair_note,
    turn_context_prompt,
)
from llm_worker.infrastructure.llm.prompt_prefix import system_message
from llm_worker.infrastructure.llm.provider_data import carrying

_LONGEST_HEARD = 4000
_LONGEST_SAID = 1500
_TEMPLATE_TOKENS = re.compile(
    r"\[(/?(?:INST|SYS|TOOL_CALLS|AVAILABLE_TOOLS)[^\]\n]{0,20})\]", re.IGNORECASE
)
_JOINER = "\u200d"

ImageDataUrls: TypeAlias = Mapping[str, str]
"""By storage path, as ``data:`` addresses."""
NO_IMAGES: Final[ImageDataUrls] = MappingProxyType({})


def build_messages(
    turn: Turn,
    steps: Sequence[JournalStep],
    language: str,
    *,
    history: int,
    pictures: ImageDataUrls = NO_IMAGES,
) -> list[BaseMessage]:
    """The system prompt, the last ``history`` things that were said with a summary of what the
    customer wrote before them, and the turn so far.

    Tool results stand right behind the answer that asked for them, also when the customer spoke in
    between; a draft that the customer overtook is left out. ``pictures`` are those of this turn.
    """
    said = turn.history[-history:] if history else ()
    before = turn.history[: len(turn.history) - len(said)] if history else ()
    conversation = [*_summary(before), *_history(said), *_turn(steps, pictures)]
    if conversation and not isinstance(conversation[0], HumanMessage):
        conversation.insert(0, HumanMessage(SHOP_WROTE_FIRST))  # some providers want a person first
    system = system_message(instructions(turn.shop, language), turn_context_prompt(turn))
    return [system, *_merged(conversation)]


def wrap_customer_text(text: str, *, longest: int = _LONGEST_HEARD) -> str:
    """A customer's words inside their delimiters, unable to end them.

    Angle brackets become look-alikes, hidden characters vanish, and words beyond ``longest`` are
    cut off.
    """
    shown = text
    if not text.isprintable():
        shown = "".join(c for c in text if c in "\n\t" or c == _JOINER or _is_seen(c))
    shown = shown.translate({ord("<"): "‹", ord(">"): "›"})
    shown = _TEMPLATE_TOKENS.sub(r"(\1)", shown)
    if len(shown) > longest:
        shown = shown[:longest] + " […]"
    return f"<customer_message>{shown.strip()}</customer_message>"


def _is_seen(character: str) -> bool:
    return unicodedata.category(character) not in ("Cc", "Cf", "Cs", "Co")


def _summary(before: Sequence[HistoryMessage]) -> Iterator[BaseMessage]:
    if told := earlier_note([each.text for each in before if each.by == "customer"]):
        yield HumanMessage(wrap_customer_text(f"(earlier) {told}"))


def _history(said: Iterable[HistoryMessage]) -> Iterator[BaseMessage]:
    for each in said:
        if each.by == "customer":
            yield HumanMessage(wrap_customer_text(each.text, longest=_LONGEST_SAID))
        elif each.by == "platform":
            yield HumanMessage(f"Note of the shop's software: {each.text[:_LONGEST_SAID]}")
        elif each.text.strip():
            yield AIMessage(each.text[:_LONGEST_SAID])


def _turn(steps: Sequence[JournalStep], pictures: ImageDataUrls) -> Iterator[BaseMessage]:
    yield from (_heard(heard, pictures) for heard in opening_messages(steps))
    for number, exchange in enumerate(exchanges(steps)):
        if not exchange.is_overtaken:
            yield from _exchange(exchange, number)
        yield from (_heard(heard, pictures) for heard in exchange.heard)


def _heard(heard: CustomerMessageStep, pictures: ImageDataUrls) -> HumanMessage:
    said, picture = wrap_customer_text(heard.text), pictures.get(heard.picture or "")
    if picture is None:
        return HumanMessage(said)
    shown = {"type": "image_url", "image_url": {"url": picture}}
    return HumanMessage([{"type": "text", "text": f"{said}\n{IMAGE_NOTE}"}, shown])


def _exchange(exchange: Exchange, number: int) -> Iterator[BaseMessage]:
    spoken = exchange.spoken
    ids = {request.id: _call_id(number, call) for call, request in enumerate(spoken.tool_calls)}
    yield AIMessage(
        spoken.text,
        tool_calls=[
            {"id": ids[each.id], "name": each.name, "args": dict(each.args), "type": "tool_call"}
            for each in spoken.tool_calls
        ],
        additional_kwargs=carrying(spoken.provider_data, list(ids)),
    )
    for request in spoken.tool_calls:
        done = exchange.done.get(request.id)
        result = done.result if done else error_result("not_done", "This call was not carried out.")
        yield ToolMessage(result, tool_call_id=ids[request.id], name=request.name)
    if exchange.checked is not None:
        yield HumanMessage(repair_note(exchange.checked.problems))


def _call_id(exchange: int, call: int) -> str:
    """Nine letters and digits, as the strictest provider wants them, and unique in the turn, which
    the ids that models make up are not."""
    return f"call{exchange:02}{call:03}"


def _merged(messages: Iterable[BaseMessage]) -> Iterator[BaseMessage]:
    """Neighbouring messages of the customer as one: many models expect the sides to alternate."""
    waiting: list[HumanMessage] = []
    for message in messages:
        if isinstance(message, HumanMessage):
            waiting.append(message)
            continue
        if waiting:
            yield _as_one(waiting)
            waiting = []
        yield message
    if waiting:
        yield _as_one(waiting)


def _as_one(said: Sequence[HumanMessage]) -> HumanMessage:
    """All words, then all pictures."""
    words = "\n".join(message.text for message in said)
    pictures = [
        block
        for message in said
        if isinstance(message.content, list)
        for block in message.content
        if isinstance(block, dict) and block["type"] == "image_url"
    ]
    if not pictures:
        return HumanMessage(words)
    return HumanMessage([{"type": "text", "text": words}, *pictures])
