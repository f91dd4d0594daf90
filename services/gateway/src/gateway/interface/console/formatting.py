"""How the console's pages write what the database holds: names, times, WhatsApp's formatting."""

import re
from collections.abc import Iterator, Mapping
from datetime import datetime, timedelta
from typing import Any, Final

import orjson
from jinja2 import pass_context
from jinja2.runtime import Context
from markupsafe import Markup, escape

from commerce_agent.application.queries.conversation_queries import (
    ActivityRow,
    ConversationRow,
    MessageRow,
    TurnRow,
)
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.language import Language
from shared.kernel.money import Money

_LINK: Final = re.compile(r"https?://[^\s<>\"']+[^\s<>\"'.,;:!?)\]]")
_STYLES: Final = (
    ("strong", re.compile(r"(?<!\w)\*(?=\S)([^\n*]+?)(?<=\S)\*(?!\w)")),
    ("em", re.compile(r"(?<!\w)_(?=\S)([^\n_]+?)(?<=\S)_(?!\w)")),
    ("s", re.compile(r"(?<!\w)~(?=\S)([^\n~]+?)(?<=\S)~(?!\w)")),
)
_CODE: Final = re.compile(r"```(.+?)```", re.DOTALL)
_MARKS: Final = re.compile(r"([*_~`])(\S.*?)\1")
_TONES: Final = 8
_AI_MAY_TAKE: Final = timedelta(minutes=1)
_TOLD: Final = {
    "conversation.taken_over": "{actor} took over",
    "conversation.paused": "Somebody typed on the shop's phone: the AI waits",
    "conversation.returned": "{actor} returned it to the AI",
    "conversation.handed_over": "Handed over to staff: {reason}",
    "conversation.moved": "{actor} marked it {after}",
    "conversation.assigned": "{actor} assigned it to {assignee}",
    "conversation.labelled": "{actor} added the label {label_id}",
    "conversation.unlabelled": "{actor} took off the label {label_id}",
}


def whatsapp(text: str) -> Markup:
    """A message as WhatsApp shows it: bold, italic, struck, code and links. Everything else that
    looks like markup is text."""
    return Markup("").join(_pieces(text))


def plain(text: str | None) -> str:
    """The same without the marks, for one line of a list."""
    return _MARKS.sub(r"\2", text or "")


def initials(name: str) -> str:
    """Two letters for a round picture."""
    return "".join(word[0].upper() for word in name.split()[:2]) or "?"


def tone(name: str) -> str:
    """One of eight calm colours, always the same for a name."""
    return f"tone-{sum((place + 1) * ord(letter) for place, letter in enumerate(name)) % _TONES}"


def words(code: str | None) -> str:
    """A code such as ``customer_asked`` as people read it."""
    return (code or "").replace("_", " ")


@pass_context
def clock(context: Context, at: datetime) -> str:
    """The time of day by the shop's clock, the page's ``zone``."""
    return f"{at.astimezone(context['zone']):%H:%M}"


@pass_context
def day(context: Context, at: datetime) -> str:
    """The date by the shop's clock."""
    local = at.astimezone(context["zone"])
    return "Today" if _is_today(context, local) else f"{local.day} {local:%B %Y}"


@pass_context
def when(context: Context, at: datetime) -> str:
    """The time of today, the day of what is older."""
    local = at.astimezone(context["zone"])
    return f"{local:%H:%M}" if _is_today(context, local) else f"{local.day} {local:%b}"


def attached(message: MessageRow) -> Mapping[str, Any] | None:
    """What the page tells of a file: ``type``, and ``path`` once it is here or ``problem`` if it
    will never be; ``None``: the message has none."""
    if message.by in ("customer", "phone"):
        if "media" not in message.content:
            return None
        return {"type": message.content_type, **message.content.get("file", {})}
    return message.content if "path" in message.content else None


def size(count: int) -> str:
    """Bytes as people read them."""
    return f"{count / 1e6:.1f} MB" if count >= 1e5 else f"{max(1, round(count / 1e3))} kB"


@pass_context
def ago(context: Context, since: datetime) -> str:
    """How long that is, in one unit. The page's script goes on counting."""
    minutes = int((context["now"] - since).total_seconds() // 60)
    if minutes < 60:
        return f"{max(minutes, 0)} min"
    return f"{minutes // 60} h" if minutes < 60 * 24 else f"{minutes // (60 * 24)} d"


@pass_context
def waiting(context: Context, row: ConversationRow) -> datetime | None:
    """Since when a customer waits for somebody; the AI is given a moment."""
    since = row.waiting_since
    if since is None or (row.owner is Owner.AI and context["now"] - since < _AI_MAY_TAKE):
        return None
    return since


@pass_context
def told(context: Context, event: ActivityRow) -> str:
    """What was done, in a sentence. ``names`` of the page are those of members and labels."""
    names = context["names"]
    parts = {
        name: names.get(str(value), words(str(value or "nobody")))
        for name, value in event.body.items()
    }
    if event.name == "conversation.assigned" and parts["actor"] == parts["assignee"]:
        return f"It is {parts['actor']}'s now"
    return _TOLD.get(event.name, event.name).format_map(parts)


def attempts(turn: TurnRow) -> int:
    """How often a model was called for it, also in vain."""
    return sum(1 + len(call.get("failures", ())) for call in _calls(turn))


def cost(turn: TurnRow) -> int:
    """Of the calls that answered, in billionths of a dollar."""
    return sum(call["cost_nanos"] for call in _calls(turn))


def _calls(turn: TurnRow) -> list[Mapping[str, Any]]:
    return [step.body for step in turn.steps if step.kind == "model" and step.body["model"]]


def dollars(nanos: int) -> str:
    """Billionths of a dollar as money; a model without a price costs nothing that we know of."""
    return f"${nanos / 1e9:.4f}" if nanos else "no price set"


def money(amount: Money) -> str:
    return format_money(amount, Language.ENGLISH)


def name(row: ConversationRow) -> str:
    """What staff call the customer."""
    return row.customer_name or row.customer_phone or row.address.partition("@")[0]


def indented(value: object) -> str:
    """JSON to read. Tools' results are JSON text as a rule; what is not is shown as it is."""
    try:
        data = orjson.loads(value) if isinstance(value, str) else value
    except orjson.JSONDecodeError:
        return str(value)
    return orjson.dumps(data, option=orjson.OPT_INDENT_2).decode()


FILTERS: Final = {
    each.__name__: each
    for each in (
        whatsapp,
        plain,
        initials,
        tone,
        words,
        clock,
        day,
        when,
        ago,
        waiting,
        told,
        attached,
        size,
        attempts,
        cost,
        dollars,
        money,
        name,
        indented,
    )
}


def _is_today(context: Context, local: datetime) -> bool:
    today: datetime = context["now"].astimezone(context["zone"])
    return local.date() == today.date()


def _pieces(text: str) -> Iterator[Markup]:
    for place, part in enumerate(_CODE.split(text)):
        if place % 2:
            yield Markup("<code>{}</code>").format(part)
        else:
            yield from _linked(part)


def _linked(text: str) -> Iterator[Markup]:
    end = 0
    for found in _LINK.finditer(text):
        yield _styled(text[end : found.start()])
        yield Markup(
            '<a href="{0}" target="_blank" rel="noopener noreferrer nofollow">{0}</a>'
        ).format(found[0])
        end = found.end()
    yield _styled(text[end:])


def _styled(text: str) -> Markup:
    shown = str(escape(text))
    for tag, marked in _STYLES:
        shown = marked.sub(rf"<{tag}>\1</{tag}>", shown)
    return Markup(shown)  # noqa: S704 - escaped above; only our own tags were added
