"""Parsing of chat messages into a dialogue: customer texts, replies and tool results."""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from langchain_core.messages import AIMessage, BaseMessage, HumanMessage, SystemMessage, ToolMessage

from offline_model.asked import Asked, read_asked
from offline_model.parsing.messages import Understood, understand

_CUSTOMER = re.compile(r"<customer_message\b[^>]*>(.*?)</customer_message>", re.DOTALL)
_PARTS = re.compile(
    r"<customer_message\b[^>]*>.*?</customer_message>|(?:(?!<customer_message\b).)+", re.DOTALL
)
_NOTICE = "Note of the shop's software:"
"""Code told the customer something by itself: that a payment has come, or who answers now."""
_BESIDES = ("(The shop wrote first", "(The customer's picture")
"""What code says of a message, and not of a draft."""
_FIELD = re.compile(r"^\s*(?:[-*]\s*)?\**([A-Za-z][A-Za-z ]{1,30}?)\**\s*:\s*(.*?)\s*$")
_BULLET = re.compile(r"^\s*[-*•]\s+(.*\S)")
_NUMBERED = re.compile(r"^\s*(\d{1,2})[.)]\s+(.+)$", re.MULTILINE)
_LINE = re.compile(r"^\d{1,2}\. (.+) × \d+ – ", re.MULTILINE)
_TO_TYPE = re.compile(
    r"\b(?:balas|ketik|tulis|reply|answer|write) \*{1,2}[^*\n]+\*{1,2}", re.IGNORECASE
)
"""What customers are told to answer: no product, though it is bold."""
_RECAP_CODE = re.compile(r"\*(?:YA|YES)\* (?:atau|or) \*(\w+)\*")
_BOLD = re.compile(r"\*{1,2}([^*\n]{2,80})\*{1,2}")
_AFTER_NAME = re.compile(r"\s+[–—-]\s|:\s|\s+Rp|\s+\(")

_GOES_ON = re.compile(r"(?:sama|sm|dan|and|plus|terus|trus|ama)\b", re.IGNORECASE)
"""A bubble that begins so is the end of the one before."""

_LABELS = {
    "shop": "name",
    "about": "about",
    "toko": "name",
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
"""What the parts of a basket, a bill or a payment begin with."""
_MEMORY = 12
"""Earlier messages of the customer that may still be what "it" means."""


@dataclass(frozen=True, slots=True)
class Shop:
    """The shop facts found in the system prompt."""

    name: str = ""
    language: str = ""
    """The language to answer in: code has chosen it, and words its blocks in the same."""
    address: str = ""
    hours: str = ""
    customer: str = ""
    """The customer's name, when the prompt knows it."""
    state: str = ""
    """Where the conversation stood when this turn began: ``browsing``, ``ordering`` …"""
    policies: tuple[str, ...] = ()
    about: str = ""


@dataclass(frozen=True, slots=True)
class Result:
    """A tool call of this turn and its result."""

    name: str
    args: Mapping[str, Any]
    data: Mapping[str, Any]

    @property
    def failed(self) -> bool:
        return "error" in self.data

    @property
    def error(self) -> str:
        """The code of the tool's refusal; empty if it succeeded."""
        error = self.data.get("error")
        return str(error.get("code", "")) if isinstance(error, dict) else ""

    @property
    def block(self) -> str:
        """The mark of the text that the tool wrote for the customer; a refusal may have one too."""
        told = self.data.get("error", self.data)
        return str(told.get("block") or "") if isinstance(told, dict) else ""

    @property
    def is_near(self) -> bool:
        """A search that found only what comes closest: the tool then says so in a note."""
        return bool(self.data.get("near") or self.data.get("note"))


@dataclass(frozen=True, slots=True)
class Exchange:
    """An earlier exchange: the customer's messages and the products named in the reply."""

    heard: tuple[Understood, ...]
    names: tuple[str, ...]
    lines: tuple[str, ...]
    """The lines of the basket or bill that it shows, product and kind together."""


@dataclass(frozen=True, slots=True)
class Dialogue:
    """The current turn and its history."""

    shop: Shop
    language: str
    heard: tuple[Understood, ...]
    """Messages that nobody has answered, oldest first."""
    texts: tuple[str, ...]
    """The same as typed."""
    results: tuple[Result, ...]
    earlier: tuple[Understood, ...] = ()
    """What the customer said in earlier turns, oldest first."""
    earlier_texts: tuple[str, ...] = ()
    past: tuple[Exchange, ...] = ()
    """The same with what was answered."""
    listed: tuple[str, ...] = ()
    """Products that the newest answer that named any has named, in its order."""
    numbered: tuple[tuple[str, ...], ...] = ()
    """The numbered lists that were shown, newest first."""
    asked: Asked = field(default_factory=Asked)
    """What the shop's last answer asks."""
    recap_code: str = ""
    """The code of the latest recap. Once the shop has said more, a bare yes no longer orders."""
    offered_person: bool = False
    """The last answer ended with the offer to call somebody."""
    mending: bool = False
    """A draft of this turn was refused: the next one must be plainer."""

    def result(self, name: str, args: Mapping[str, Any]) -> Result | None:
        for result in self.results:
            if result.name == name and dict(result.args) == dict(args):
                return result
        return None


@dataclass(slots=True)
class _Reading:
    """The parser's state while it iterates over the messages."""

    heard: list[str] = field(default_factory=list)
    earlier: list[str] = field(default_factory=list)
    answers: list[str] = field(default_factory=list)
    """Bubble by bubble."""
    past: list[tuple[tuple[str, ...], str]] = field(default_factory=list)
    """What was heard, and the whole answer to it."""
    saying: list[str] = field(default_factory=list)
    """The bubbles of the answer that is being read."""
    last: str = ""
    """The newest answer before what was heard, all of it."""
    calls: dict[str, tuple[str, Mapping[str, Any]]] = field(default_factory=dict)
    results: list[Result] = field(default_factory=list)
    answered: bool = False
    mending: bool = False

    def customer(self, text: str) -> None:
        if self.answered:
            self.earlier.extend(self.heard)
            self.last, self.saying = "\n\n".join(self.saying), []
            self.past.append((tuple(self.heard), self.last))
            self.heard, self.results = [], []
            self.answered = self.mending = False
        if self.heard and _GOES_ON.match(text) and not self.heard[-1].startswith("["):
            self.heard[-1] += f"\n{text}"
        else:
            self.heard.append(text)

    def note(self) -> None:
        """Code speaks after a draft: it was refused, so what was heard is still unanswered."""
        if self.answered:
            self.answered, self.mending = False, True
            self.answers.pop()
            self.saying.pop()

    def notice(self, text: str) -> None:
        """The shop has written without being asked: nothing before it waits for an answer."""
        self.saying.append(text)
        self.answered = True

    def answer(self, message: AIMessage) -> None:
        for call in message.tool_calls:
            self.calls[call["id"] or ""] = (call["name"], call["args"])
        text = _plain(message)
        if text and not message.tool_calls:
            self.saying.append(text)
            self.answers.append(_without_blocks(text))
            self.answered = True

    def result(self, message: ToolMessage) -> None:
        name, args = self.calls.get(message.tool_call_id, (message.name or "", {}))
        self.results.append(Result(name, args, _json(_plain(message))))


def read_dialogue(messages: Sequence[BaseMessage], offer_marks: Sequence[str]) -> Dialogue:
    """Sort the messages. ``offer_marks`` are the words by which an offered person is known."""
    shop, reading = Shop(), _Reading()
    is_tagged = any(
        isinstance(message, HumanMessage) and _CUSTOMER.search(_plain(message))
        for message in messages
    )
    for position, message in enumerate(messages):
        if isinstance(message, SystemMessage):
            if position == 0:
                shop = read_shop(_plain(message))
            else:
                reading.note()
        elif isinstance(message, HumanMessage):
            _read_human(_plain(message), reading, is_tagged=is_tagged)
        elif isinstance(message, AIMessage):
            reading.answer(message)
        elif isinstance(message, ToolMessage):
            reading.result(message)
    called = _called_by_name(shop.name)
    heard = tuple(understand(called.sub(" ", text)) for text in reading.heard)
    recent = tuple(reading.earlier[-_MEMORY:])
    earlier = tuple(understand(text) for text in recent)
    return Dialogue(
        shop=shop,
        language=_language(heard, earlier, shop),
        heard=heard,
        texts=tuple(reading.heard),
        results=tuple(reading.results),
        earlier=earlier,
        earlier_texts=recent,
        past=tuple(_exchange(texts, answer) for texts, answer in reading.past[-_MEMORY:]),
        listed=_newest_list(reading.answers),
        numbered=tuple(filter(None, map(_numbered, reversed(reading.answers)))),
        asked=read_asked(reading.last),
        recap_code=["", *_RECAP_CODE.findall("\n".join(answer for _, answer in reading.past))][-1],
        offered_person=any(mark in reading.last for mark in offer_marks),
        mending=reading.mending,
    )


def _called_by_name(shop: str) -> re.Pattern[str]:
    """How customers speak to whom the shop is named after: "Bu Tini, berasnya 1"."""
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
        heard=tuple(map(understand, texts)),
        names=tuple(dict.fromkeys(_bold(plain) or _numbered(plain))),
        lines=tuple(match[1].strip() for match in _LINE.finditer(answer)),
    )


def _without_blocks(answer: str) -> str:
    """An answer without what code has put into it: baskets and bills list things, too."""
    parts = _TO_TYPE.sub("", answer).split("\n\n")
    return "\n\n".join(part for part in parts if not part.lstrip().startswith(_BLOCKS))


def _first(found: Mapping[str, list[str]], label: str) -> str:
    return found[label][0] if found.get(label) else ""


def _read_human(text: str, reading: _Reading, *, is_tagged: bool) -> None:
    """Where customers' words are delimited, what stands outside was written by code."""
    if not is_tagged:
        reading.customer(text.strip())
        return
    for part in _PARTS.findall(text):
        said = part.strip()
        if match := _CUSTOMER.fullmatch(said):
            reading.customer(match[1].strip())
        elif said.startswith(_NOTICE):
            reading.notice(said.removeprefix(_NOTICE).strip())
        elif said and not said.startswith(_BESIDES):
            reading.note()


def _plain(message: BaseMessage) -> str:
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


def _language(heard: Sequence[Understood], earlier: Sequence[Understood], shop: Shop) -> str:
    """What the prompt says; without a word of it the customer's own, newest first."""
    newest_first = (*reversed(heard), *reversed(earlier))
    told = [each.language for each in newest_first if each.language]
    guessed = [each.food_language for each in newest_first if each.food_language]
    return (*filter(None, [shop.language]), *told, *guessed, "id")[0]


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
