"""Conversion of chat messages and tool results into the offline model's `Dialogue`."""

import json
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import lru_cache
from typing import Any

from langchain_core.messages import AIMessage, BaseMessage, HumanMessage, SystemMessage, ToolMessage

from offline_model.parsing.changes import Change
from offline_model.parsing.intents import Intent
from offline_model.parsing.messages import ParsedMessage, parse_message
from offline_model.parsing.normalise import language_of, read
from offline_model.parsing.order_form import as_message
from offline_model.pending_questions import PendingQuestions, parse_questions

_CUSTOMER = re.compile(r"<customer_message\b[^>]*>(.*?)</customer_message>", re.DOTALL)
_PARTS = re.compile(
    r"<customer_message\b[^>]*>.*?</customer_message>|(?:(?!<customer_message\b).)+", re.DOTALL
)
_DATA = re.compile(r"<shop_data>.*?</shop_data>", re.DOTALL)
_NOTICE = "Note of the shop's software:"
"""Prefix of an automatic notification, such as a payment receipt or a hand-over."""
_ANNOTATIONS = ("(The shop wrote first", "(The customer's picture")
"""Prefixes of platform notes that annotate a message and do not reject a draft."""
_PASSAGE = re.compile(r'^\{"passage":.*', re.MULTILINE)
_FIELD = re.compile(r"^\s*(?:[-*]\s*)?\**([A-Za-z][A-Za-z ]{1,30}?)\**\s*:\s*(.*?)\s*$")
_BULLET = re.compile(r"^\s*[-*•]\s+(.*\S)")
_NUMBERED = re.compile(r"^\s*(\d{1,2})[.)]\s+(.+)$", re.MULTILINE)
_ASKED_UNIT = re.compile(r"(?:Mau berapa|How many) (kg|m|l)\b")
_FRACTION = re.compile(r"\A(?:\d+[.,/]\d+|setengah|seperempat|half)\Z", re.IGNORECASE)
_PRODUCT_LIST = re.compile(r"^2\. \*", re.MULTILINE)
"""A numbered list of products, after which a bare number is a position."""
_LINE = re.compile(r"^\d{1,2}\. (.+) × \d[\d.,]*(?: \w+)? – ", re.MULTILINE)
_SUGGESTED_REPLY = re.compile(
    r"\b(?:balas|ketik|tulis|atau|reply|answer|write|or) \*{1,2}[^*\n]+\*{1,2}", re.IGNORECASE
)
"""A suggested reply, which is bold but is not a product name."""
_ORDER_ENDS = re.compile(r"-\d{4}-\d{4}|💳|dibatalkan|dikosongkan|cancelled|emptied", re.IGNORECASE)
_SUBSTANCE = re.compile(r" × \d| – |-\d{4}-|sedang habis|sold out|tidak apa-apa|No problem")
_BOLD = re.compile(r"\*{1,2}([^*\n]{2,80})\*{1,2}")
_AFTER_NAME = re.compile(r"\s+[–—-]\s|:\s|\s+Rp|\s+\(")

_CONTINUATION = re.compile(r"(?:sama|sm|dan|and|plus|terus|trus|ama)\b", re.IGNORECASE)
"""A message that starts with one of these words continues the previous message."""

_LABELS = {
    **{label: label for label in ("about", "language", "address", "hours", "policies")},
    "shop": "name",
    "reply language": "language",
    "conversation": "state",
}
_BLOCKS = ("🛒", "🧾", "✅", "📦", "💳", "⏳", "⚠", "🚚", "📍", "🕒", "Balas *", "Reply *")
"""Prefixes of the basket, recap and payment blocks that tools render."""
_MAX_HISTORY = 12
"""The number of earlier customer messages searched to resolve "it"."""


@dataclass(frozen=True, slots=True)
class Shop:
    """Shop details parsed from the system prompt; missing ones are empty."""

    name: str = ""
    language: str = ""
    """The reply language chosen by the platform, which also uses it for tool blocks."""
    address: str = ""
    hours: str = ""
    state: str = ""
    """The conversation state at the start of this turn: ``browsing``, ``ordering`` …"""
    policies: tuple[str, ...] = ()
    about: str = ""
    passages: tuple[tuple[str, str], ...] | None = None
    """The titles and texts of the knowledge, if the prompt has all of it."""
    has_orders: bool = False
    """The customer has an open order."""
    shows_basket: bool = False


@dataclass(frozen=True, slots=True)
class Result:
    """A tool call of this turn with its result."""

    name: str
    args: Mapping[str, Any]
    data: Mapping[str, Any]

    @property
    def failed(self) -> bool:
        return "error" in self.data

    @property
    def error(self) -> str:
        """The tool's error code; empty if it succeeded."""
        return str(self.details.get("code")) if self.failed else ""

    @property
    def details(self) -> Mapping[str, Any]:
        """The error's fields, or the result's own if it succeeded."""
        details: Mapping[str, Any] = self.data.get("error", self.data)
        return details

    @property
    def block(self) -> str:
        """The placeholder for the tool's customer-facing text. An error may have one too."""
        return str(self.details.get("block") or "")

    @property
    def is_near(self) -> bool:
        """True if a search found only approximate matches, which the tool reports in a note."""
        return bool(self.data.get("near") or self.data.get("note"))


@dataclass(frozen=True, slots=True)
class Exchange:
    """A past exchange: the customer's messages and the products named in the reply."""

    incoming: tuple[ParsedMessage, ...]
    names: tuple[str, ...]
    lines: tuple[str, ...]
    """The basket or recap lines in the reply, each as product and variant name."""
    ends_order: bool
    """The reply names a placed order or cancels one."""

    @property
    def changes(self) -> list[Change]:
        return [change for each in self.incoming for change in each.purchase.changes]

    @property
    def is_aside(self) -> bool:
        """True for small talk, after which "it" still means the same product."""
        intents = {request.intent for each in self.incoming for request in each.requests}
        is_talk = bool(intents) and intents <= {Intent.SEARCH, Intent.UNKNOWN, Intent.STICKER}
        asks = any(each.purchase.asked for each in self.incoming)
        return is_talk and not (asks or self.names or self.lines or self.ends_order)


@dataclass(frozen=True, slots=True)
class Dialogue:
    """The current turn and the conversation history."""

    shop: Shop
    language: str
    incoming: tuple[ParsedMessage, ...]
    """The unanswered customer messages, oldest first."""
    texts: tuple[str, ...]
    """The raw text of the unanswered messages."""
    results: tuple[Result, ...]
    earlier: tuple[ParsedMessage, ...] = ()
    """Customer messages of earlier turns, oldest first."""
    earlier_texts: tuple[str, ...] = ()
    past: tuple[Exchange, ...] = ()
    """Earlier customer messages, grouped with the replies to them."""
    replies: tuple[str, ...] = ()
    """The shop's replies, oldest first."""
    listed: tuple[str, ...] = ()
    """The products in the latest reply that named any, in order."""
    numbered: tuple[tuple[str, ...], ...] = ()
    """The numbered lists that were shown, newest first."""
    asked: PendingQuestions = field(default_factory=PendingQuestions)
    """The questions in the shop's last reply."""
    offered_person: bool = False
    """The last reply offered a hand-over to staff."""
    is_retry: bool = False
    """A draft of this turn was rejected, so the next one must be simpler."""
    payment: str = ""
    """The words with which the unanswered messages choose a payment method."""
    earlier_payment: str = ""
    """Such words from before the basket had a recap."""

    @property
    def changes(self) -> list[Change]:
        return [change for each in self.incoming for change in each.purchase.changes]

    def has(self, intent: Intent) -> bool:
        return any(each.has(intent) for each in self.incoming)

    def has_repeated(self, *parts: str) -> bool:
        """Check whether a question was asked twice since the basket was last shown."""
        shown = [at for at, each in enumerate(self.replies) if _LINE.search(each)]
        since = (each.replace("*", "") for each in self.replies[max(shown, default=0) :])
        return sum(all(part.replace("*", "") in each for part in parts) for each in since) > 1

    def result(self, name: str, args: Mapping[str, Any]) -> Result | None:
        return next((each for each in self.results if (each.name, each.args) == (name, args)), None)


@dataclass(slots=True)
class _History:
    """Accumulator for one pass over the chat messages."""

    incoming: list[str] = field(default_factory=list)
    earlier: list[str] = field(default_factory=list)
    answers: list[str] = field(default_factory=list)
    """One entry per message part."""
    past: list[tuple[tuple[str, ...], str]] = field(default_factory=list)
    """Pairs of customer messages and the full reply to them."""
    reply_parts: list[str] = field(default_factory=list)
    """The parts of the reply being read."""
    last: str = ""
    """The full text of the last reply before the unanswered messages."""
    calls: dict[str, tuple[str, Mapping[str, Any]]] = field(default_factory=dict)
    results: list[Result] = field(default_factory=list)
    answered: bool = False
    is_retry: bool = False

    def customer(self, text: str) -> None:
        if self.answered:
            self.earlier.extend(self.incoming)
            self.last = "\n\n".join(self.reply_parts)
            self.reply_parts = []
            self.past.append((tuple(self.incoming), self.last))
            self.incoming = []
            self.results = []
            self.answered = self.is_retry = False
        if self.incoming and _CONTINUATION.match(text) and not self.incoming[-1].startswith("["):
            self.incoming[-1] += f"\n{text}"
        else:
            self.incoming.append(text)

    def note(self) -> None:
        """Discard the last draft: a platform note after it means that it was rejected."""
        if self.answered:
            self.answered = False
            self.is_retry = True
            self.answers.pop()
            self.reply_parts.pop()

    def notice(self, text: str) -> None:
        """Record an automatic notification, which counts as a reply to earlier messages."""
        self.reply_parts.append(text)
        self.answered = True

    def answer(self, message: AIMessage) -> None:
        for call in message.tool_calls:
            args = {name: value for name, value in call["args"].items() if name != "reply"}
            self.calls[call["id"] or ""] = (call["name"], args)
        text = message.text
        if text and not message.tool_calls:
            self.reply_parts.append(text)
            self.answers.append(_without_blocks(text))
            self.answered = True

    def result(self, message: ToolMessage) -> None:
        name, args = self.calls.get(message.tool_call_id, (message.name or "", {}))
        self.results.append(Result(name, args, _json(message.text)))


def read_dialogue(messages: Sequence[BaseMessage], offer_marks: Sequence[str]) -> Dialogue:
    """Build the dialogue. ``offer_marks`` are phrases that identify a hand-over offer."""
    shop = Shop()
    history = _History()
    is_tagged = any(
        isinstance(message, HumanMessage) and _CUSTOMER.search(message.text) for message in messages
    )
    data = [
        each
        for message in messages
        if isinstance(message, HumanMessage)
        for each in _DATA.findall(message.text)
    ]
    for position, message in enumerate(messages):
        if isinstance(message, SystemMessage):
            if position == 0:
                shop = read_shop("\n".join((*data[-1:], message.text)))
            else:
                history.note()
        elif isinstance(message, HumanMessage):
            _read_human(_DATA.sub("", message.text), history, is_tagged=is_tagged)
        elif isinstance(message, AIMessage):
            history.answer(message)
        elif isinstance(message, ToolMessage):
            history.result(message)
    if _PRODUCT_LIST.search(history.last) and not parse_questions(history.last).which:
        history.incoming = [re.sub(r"\A(\d)\Z", r"nomor \1", each) for each in history.incoming]
    if unit := _ASKED_UNIT.search(history.last):
        history.incoming = [_FRACTION.sub(rf"\g<0> {unit[1]}", each) for each in history.incoming]
    incoming = tuple(map(parse_message, history.incoming))
    recent = tuple(history.earlier[-_MAX_HISTORY:])
    earlier = tuple(parse_message(text) for text in recent)
    past = [_exchange(texts, answer) for texts, answer in history.past[-_MAX_HISTORY:]]
    replies = [answer for _, answer in history.past]
    lists = (_numbered(answer) or _bold(answer) for answer in reversed(history.answers))
    # a choice stays open until a reply names a product or shows the basket
    latest = next((each for each in reversed(replies) if _SUBSTANCE.search(each)), "")
    return Dialogue(
        shop=shop,
        language=_language(incoming, earlier, shop),
        incoming=incoming,
        texts=tuple(history.incoming),
        results=tuple(history.results),
        earlier=earlier,
        earlier_texts=recent,
        past=tuple(each for each in past if not each.is_aside),
        replies=tuple(replies),
        listed=next(filter(None, lists), ()),
        numbered=tuple(filter(None, map(_numbered, reversed(history.answers)))),
        asked=replace(parse_questions(history.last), which=parse_questions(latest).which),
        offered_person=any(mark in history.last for mark in offer_marks),
        is_retry=history.is_retry,
    )


def read_shop(prompt: str) -> Shop:
    """Read ``Label: value`` lines, and the bullets below a label that stands alone."""
    found: dict[str, list[str]] = {}
    below: str | None = None
    for line in prompt.splitlines():
        match = _FIELD.match(line)
        bullet = _BULLET.match(line)
        label = _LABELS.get(match[1].strip().lower()) if match else None
        if match and label:
            below = label
            if match[2]:
                found.setdefault(label, []).append(match[2])
        elif bullet and below == "policies":
            found.setdefault("policies", []).append(bullet[1])
        elif line.strip() and not bullet:
            below = None
    policies = tuple(found.pop("policies", ()))
    fields = {label: values[0] for label, values in found.items()}
    language = fields.pop("language", "")[:2]
    passages = (
        str(_json(line).get("passage")).partition("\n") for line in _PASSAGE.findall(prompt)
    )
    return Shop(
        **fields,
        language=language,
        policies=tuple(sorted(policies, key=lambda each: not is_in_language(each, language))),
        passages=tuple((title, text) for title, _, text in passages) or None,
        has_orders='"their_orders":' in prompt,
        shows_basket='"basket":' in prompt,
    )


@lru_cache(maxsize=1024)
def is_in_language(text: str, language: str) -> bool:
    """Check that a text of the shop is not clearly in another language."""
    return language_of(read(text)) in (language, None)


def _exchange(texts: Sequence[str], answer: str) -> Exchange:
    plain = _without_blocks(answer)
    return Exchange(
        incoming=tuple(map(parse_message, texts)),
        names=tuple(dict.fromkeys(_bold(plain) or _numbered(plain))),
        lines=tuple(match[1].strip() for match in _LINE.finditer(answer)),
        ends_order=_ORDER_ENDS.search(answer) is not None,
    )


def _without_blocks(answer: str) -> str:
    """Remove tool-rendered blocks, whose lines would be mistaken for product lists."""
    parts = _SUGGESTED_REPLY.sub("", answer).split("\n\n")
    return "\n\n".join(part for part in parts if not part.lstrip().startswith(_BLOCKS))


def _read_human(text: str, history: _History, *, is_tagged: bool) -> None:
    """Read a user message. Text outside the customer tags was written by the platform."""
    if not is_tagged:
        history.customer(text.strip())
        return
    for part in _PARTS.findall(text):
        text_part = part.strip()
        if match := _CUSTOMER.fullmatch(text_part):
            history.customer(as_message(match[1].strip()))
        elif text_part.startswith(_NOTICE):
            history.notice(text_part.removeprefix(_NOTICE).strip())
        elif text_part and not text_part.startswith(_ANNOTATIONS):
            history.note()


def _json(text: str) -> Mapping[str, Any]:
    with suppress(ValueError):
        if isinstance(data := json.loads(text), dict) and isinstance(data.get("error", {}), dict):
            return data
    return {"error": {"code": "unreadable"}}


def _language(
    incoming: Sequence[ParsedMessage], earlier: Sequence[ParsedMessage], shop: Shop
) -> str:
    """Return the prompt's language, else that of the latest messages, else Indonesian."""
    newest_first = (*reversed(incoming), *reversed(earlier))
    detected = [each.language for each in newest_first if each.language]
    return (*filter(None, [shop.language]), *detected, "id")[0]


def _bold(answer: str) -> tuple[str, ...]:
    return tuple(name.strip() for name in _BOLD.findall(answer))


def _numbered(answer: str) -> tuple[str, ...]:
    return tuple(_name(line) for _, line in _NUMBERED.findall(answer))


def _name(line: str) -> str:
    if bold := _BOLD.search(line):
        return bold[1].strip()
    return _AFTER_NAME.split(line, maxsplit=1)[0].strip()
