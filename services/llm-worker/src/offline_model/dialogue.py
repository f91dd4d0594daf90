"""Conversion of chat messages and tool results into the offline model's `Dialogue`."""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from langchain_core.messages import AIMessage, BaseMessage, HumanMessage, SystemMessage, ToolMessage

from offline_model.parsing.messages import ParsedMessage, parse_message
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
_FIELD = re.compile(r"^\s*(?:[-*]\s*)?\**([A-Za-z][A-Za-z ]{1,30}?)\**\s*:\s*(.*?)\s*$")
_BULLET = re.compile(r"^\s*[-*•]\s+(.*\S)")
_NUMBERED = re.compile(r"^\s*(\d{1,2})[.)]\s+(.+)$", re.MULTILINE)
_LINE = re.compile(r"^\d{1,2}\. (.+) × \d+ – ", re.MULTILINE)
_SUGGESTED_REPLY = re.compile(
    r"\b(?:balas|ketik|tulis|reply|answer|write) \*{1,2}[^*\n]+\*{1,2}", re.IGNORECASE
)
"""A suggested reply, which is bold but is not a product name."""
_RECAP_CODE = re.compile(r"\*(?:YA|YES)\* (?:atau|or) \*(\w+)\*")
_BOLD = re.compile(r"\*{1,2}([^*\n]{2,80})\*{1,2}")
_AFTER_NAME = re.compile(r"\s+[–—-]\s|:\s|\s+Rp|\s+\(")

_CONTINUATION = re.compile(r"(?:sama|sm|dan|and|plus|terus|trus|ama)\b", re.IGNORECASE)
"""A message that starts with one of these words continues the previous message."""

_LABELS = {
    "shop": "name",
    "about": "about",
    "toko": "name",
    "reply language": "language",
    "language": "language",
    "address": "address",
    "shop address": "address",
    "alamat": "address",
    "hours": "hours",
    "opening hours": "hours",
    "jam buka": "hours",
    "jam operasional": "hours",
    "open": "hours",
    "customer": "customer",
    "conversation": "state",
    "customer name": "customer",
    "policies": "policies",
    "policy": "policies",
    "kebijakan": "policies",
    "delivery": "policies",
    "payment": "policies",
}
_TITLES = "bu|ibu|pak|bapak|mas|mbak|mba|kak|bang|kang|teh|koh|ko|cik|ci|oma|opa|om|tante"
_BLOCKS = ("🛒", "🧾", "✅", "📦", "💳", "⏳", "⚠", "Balas *", "Reply *")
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
    customer: str = ""
    """The customer's name, when the prompt knows it."""
    state: str = ""
    """The conversation state at the start of this turn: ``browsing``, ``ordering`` …"""
    policies: tuple[str, ...] = ()
    about: str = ""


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
        error = self.data.get("error")
        return str(error.get("code", "")) if isinstance(error, dict) else ""

    @property
    def block(self) -> str:
        """The placeholder for the tool's customer-facing text. An error may have one too."""
        payload = self.data.get("error", self.data)
        return str(payload.get("block") or "") if isinstance(payload, dict) else ""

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
    listed: tuple[str, ...] = ()
    """The products in the latest reply that named any, in order."""
    numbered: tuple[tuple[str, ...], ...] = ()
    """The numbered lists that were shown, newest first."""
    asked: PendingQuestions = field(default_factory=PendingQuestions)
    """The questions in the shop's last reply."""
    recap_code: str = ""
    """The latest recap's code, needed to confirm once the shop has sent further messages."""
    offered_person: bool = False
    """The last reply offered a hand-over to staff."""
    is_retry: bool = False
    """A draft of this turn was rejected, so the next one must be simpler."""

    def result(self, name: str, args: Mapping[str, Any]) -> Result | None:
        for result in self.results:
            if result.name == name and dict(result.args) == dict(args):
                return result
        return None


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
            self.last, self.reply_parts = "\n\n".join(self.reply_parts), []
            self.past.append((tuple(self.incoming), self.last))
            self.incoming, self.results = [], []
            self.answered = self.is_retry = False
        if self.incoming and _CONTINUATION.match(text) and not self.incoming[-1].startswith("["):
            self.incoming[-1] += f"\n{text}"
        else:
            self.incoming.append(text)

    def note(self) -> None:
        """Discard the last draft: a platform note after it means that it was rejected."""
        if self.answered:
            self.answered, self.is_retry = False, True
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
        text = _text_of(message)
        if text and not message.tool_calls:
            self.reply_parts.append(text)
            self.answers.append(_without_blocks(text))
            self.answered = True

    def result(self, message: ToolMessage) -> None:
        name, args = self.calls.get(message.tool_call_id, (message.name or "", {}))
        self.results.append(Result(name, args, _json(_text_of(message))))


def read_dialogue(messages: Sequence[BaseMessage], offer_marks: Sequence[str]) -> Dialogue:
    """Build the dialogue. ``offer_marks`` are phrases that identify a hand-over offer."""
    shop, history = Shop(), _History()
    is_tagged = any(
        isinstance(message, HumanMessage) and _CUSTOMER.search(_text_of(message))
        for message in messages
    )
    data = [
        each
        for message in messages
        if isinstance(message, HumanMessage)
        for each in _DATA.findall(_text_of(message))
    ]
    for position, message in enumerate(messages):
        if isinstance(message, SystemMessage):
            if position == 0:
                shop = read_shop("\n".join((*data[-1:], _text_of(message))))
            else:
                history.note()
        elif isinstance(message, HumanMessage):
            _read_human(_DATA.sub("", _text_of(message)), history, is_tagged=is_tagged)
        elif isinstance(message, AIMessage):
            history.answer(message)
        elif isinstance(message, ToolMessage):
            history.result(message)
    called = _owner_name_pattern(shop.name)
    incoming = tuple(parse_message(called.sub(" ", text)) for text in history.incoming)
    recent = tuple(history.earlier[-_MAX_HISTORY:])
    earlier = tuple(parse_message(text) for text in recent)
    return Dialogue(
        shop=shop,
        language=_language(incoming, earlier, shop),
        incoming=incoming,
        texts=tuple(history.incoming),
        results=tuple(history.results),
        earlier=earlier,
        earlier_texts=recent,
        past=tuple(_exchange(texts, answer) for texts, answer in history.past[-_MAX_HISTORY:]),
        listed=_newest_list(history.answers),
        numbered=tuple(filter(None, map(_numbered, reversed(history.answers)))),
        asked=parse_questions(history.last),
        recap_code=["", *_RECAP_CODE.findall("\n".join(answer for _, answer in history.past))][-1],
        offered_person=any(mark in history.last for mark in offer_marks),
        is_retry=history.is_retry,
    )


def _owner_name_pattern(shop: str) -> re.Pattern[str]:
    """Build a pattern for the owner's name as a form of address: "Bu Tini, berasnya 1"."""
    named = re.search(rf"\b(?:{_TITLES})\s+\w+", shop, re.IGNORECASE)
    return re.compile(rf"\b{re.escape(named[0])}\b" if named else "(?!)", re.IGNORECASE)


def read_shop(prompt: str) -> Shop:
    """Read ``Label: value`` lines, and the bullets below a label that stands alone."""
    found: dict[str, list[str]] = {}
    below: str | None = None
    for line in prompt.splitlines():
        match, bullet = _FIELD.match(line), _BULLET.match(line)
        label = _LABELS.get(match[1].strip().lower()) if match else None
        if match and label:
            below = label
            if match[2]:
                found.setdefault(label, []).append(match[2])
        elif bullet and below == "policies":
            found.setdefault("policies", []).append(bullet[1])
        elif line.strip() and not bullet:
            below = None
    return Shop(
        name=_first(found, "name"),
        language=_first(found, "language").lower()[:2],
        address=_first(found, "address"),
        hours=_first(found, "hours"),
        customer=_first(found, "customer"),
        state=_first(found, "state"),
        about=_first(found, "about"),
        policies=tuple(found.get("policies", ())),
    )


def _exchange(texts: Sequence[str], answer: str) -> Exchange:
    plain = _without_blocks(answer)
    return Exchange(
        incoming=tuple(map(parse_message, texts)),
        names=tuple(dict.fromkeys(_bold(plain) or _numbered(plain))),
        lines=tuple(match[1].strip() for match in _LINE.finditer(answer)),
    )


def _without_blocks(answer: str) -> str:
    """Remove tool-rendered blocks, whose lines would be mistaken for product lists."""
    parts = _SUGGESTED_REPLY.sub("", answer).split("\n\n")
    return "\n\n".join(part for part in parts if not part.lstrip().startswith(_BLOCKS))


def _first(found: Mapping[str, list[str]], label: str) -> str:
    return found[label][0] if found.get(label) else ""


def _read_human(text: str, history: _History, *, is_tagged: bool) -> None:
    """Read a user message. Text outside the customer tags was written by the platform."""
    if not is_tagged:
        history.customer(text.strip())
        return
    for part in _PARTS.findall(text):
        text_part = part.strip()
        if match := _CUSTOMER.fullmatch(text_part):
            history.customer(match[1].strip())
        elif text_part.startswith(_NOTICE):
            history.notice(text_part.removeprefix(_NOTICE).strip())
        elif text_part and not text_part.startswith(_ANNOTATIONS):
            history.note()


def _text_of(message: BaseMessage) -> str:
    content = message.content
    if isinstance(content, str):
        return content
    return "".join(
        block if isinstance(block, str) else str(block.get("text", "")) for block in content
    )


def _json(text: str) -> Mapping[str, Any]:
    try:
        data = json.loads(text)
    except ValueError:
        return {"error": {"code": "unreadable"}}
    return data if isinstance(data, dict) else {"error": {"code": "unreadable"}}


def _language(
    incoming: Sequence[ParsedMessage], earlier: Sequence[ParsedMessage], shop: Shop
) -> str:
    """Return the prompt's language, else that of the latest messages, else Indonesian."""
    newest_first = (*reversed(incoming), *reversed(earlier))
    detected = [each.language for each in newest_first if each.language]
    guessed = [each.food_language for each in newest_first if each.food_language]
    return (*filter(None, [shop.language]), *detected, *guessed, "id")[0]


def _newest_list(answers: Sequence[str]) -> tuple[str, ...]:
    for answer in reversed(answers):
        if named := _numbered(answer) or _bold(answer):
            return named
    return ()


def _bold(answer: str) -> tuple[str, ...]:
    return tuple(name.strip() for name in _BOLD.findall(answer))


def _numbered(answer: str) -> tuple[str, ...]:
    return tuple(_name(line) for _, line in _NUMBERED.findall(answer))


def _name(line: str) -> str:
    if bold := _BOLD.search(line):
        return bold[1].strip()
    return _AFTER_NAME.split(line, maxsplit=1)[0].strip()
