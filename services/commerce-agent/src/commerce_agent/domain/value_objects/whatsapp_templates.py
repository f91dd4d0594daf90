"""The text of a WhatsApp template, and the customer service window outside which one is needed."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Final

from commerce_agent.domain.value_objects.text import line, optional_line, paragraph
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid

MAX_BUTTONS: Final = 3
HEADER_PREFIX: Final = "header_"
"""Starts the slot of a header placeholder: header and body are numbered separately."""

_PLACEHOLDER = re.compile(r"\{\{\s*([a-z0-9_]+)\s*\}\}")
_MARKUP = re.compile(r"[*_~`]")
_PICTOGRAPH = r"[\u231a\u231b\u23e9-\u23fa\u2600-\u27bf\u2b1b-\u2b55\U0001f000-\U0001faff]"
# a flag, a pictograph with its skin tone and joined parts, or a character styled as an emoji
_EMOJI = re.compile(
    r"[\U0001f1e6-\U0001f1ff]{2}"
    rf"|{_PICTOGRAPH}(?:[\ufe0f\U0001f3fb-\U0001f3ff]|\u200d{_PICTOGRAPH})*|.\ufe0f"
)
_MAX_EMOJIS: Final = 10
# Thai, Japanese and Chinese have no spaces between words, so each character counts as one.
_WORD = re.compile(r"[\u0e00-\u0e7f\u3040-\u9fff]|[^\W_]\S*")


class BadTemplateVariable(Invalid):
    code = "bad_template_variable"
    message = "Write a variable in lower case between double braces, and only in the message."


class VariableAtEdge(Invalid):
    code = "template_variable_at_edge"
    message = "WhatsApp refuses a template that starts or ends with a variable. Add some words."


class VariablesAdjacent(Invalid):
    code = "template_variables_adjacent"
    message = "WhatsApp refuses two variables side by side. Put a word between them."


class TooManyVariables(Invalid):
    code = "too_many_template_variables"
    message = "WhatsApp refuses so many variables in so short a message. Add some words."


class TooManyEmojis(Invalid):
    code = "too_many_template_emojis"
    message = "WhatsApp refuses a template with more than ten emojis."


class HeaderNotPlain(Invalid):
    code = "template_header_not_plain"
    message = "WhatsApp refuses emojis and the characters * _ ~ ` in a heading."


class FooterNotPlain(Invalid):
    code = "template_footer_not_plain"
    message = "WhatsApp refuses emojis in a footer."


class ButtonNotPlain(Invalid):
    code = "template_button_not_plain"
    message = "WhatsApp refuses emojis and the characters * _ ~ ` on a button."


class TooManyButtons(Invalid):
    code = "too_many_template_buttons"
    message = "A template can have at most three buttons, each with its own text."


@dataclass(frozen=True, slots=True, kw_only=True)
class TemplateContent:
    """A template's text as Meta stores it, with placeholders such as ``{{1}}`` or ``{{name}}``."""

    body: str
    header: str = ""
    footer: str = ""
    buttons: tuple[str, ...] = ()
    is_supported: bool = True
    """False if sending it needs more than text: a media header, a code, a variable link."""

    @property
    def header_keys(self) -> tuple[str, ...]:
        return _keys(self.header)

    @property
    def body_keys(self) -> tuple[str, ...]:
        return _keys(self.body)

    @property
    def slots(self) -> tuple[str, ...]:
        """The names of all placeholders, unique across header and body."""
        return (*(HEADER_PREFIX + key for key in self.header_keys), *self.body_keys)

    def render_body(self, value_of: Callable[[str], str]) -> str:
        """Return the body with each placeholder replaced by the value of its slot."""
        return _PLACEHOLDER.sub(lambda found: value_of(found[1]), self.body)

    def render(self, value_of: Callable[[str], str]) -> str:
        """Return the whole message as WhatsApp text."""
        header = _PLACEHOLDER.sub(lambda found: value_of(HEADER_PREFIX + found[1]), self.header)
        parts = (header and f"*{header}*", self.render_body(value_of), self.footer)
        return "\n\n".join(part for part in parts if part)

    def validated(self) -> TemplateContent:
        """Check and normalize a text that staff wrote.

        Raises:
            Invalid: Meta would refuse it. The error is `BadText` or one of this module.
        """
        body = paragraph(self.body, field="body", max_length=limits.TEMPLATE_BODY)
        line(body.replace("\n", " "), field="body", max_length=limits.TEMPLATE_BODY)
        header = optional_line(self.header, field="header", max_length=limits.TEMPLATE_LINE)
        footer = optional_line(self.footer, field="footer", max_length=limits.TEMPLATE_LINE)
        buttons = tuple(
            line(each, field="buttons", max_length=limits.TEMPLATE_BUTTON) for each in self.buttons
        )
        fixed_text = " ".join((_PLACEHOLDER.sub("", body), header, footer, *buttons))
        if "{{" in fixed_text or "}}" in fixed_text:
            raise BadTemplateVariable
        _check_variables(body)
        if len(_EMOJI.findall(body)) > _MAX_EMOJIS:
            raise TooManyEmojis
        if not _is_plain(header):
            raise HeaderNotPlain
        if _EMOJI.search(footer):
            raise FooterNotPlain
        if not all(map(_is_plain, buttons)):
            raise ButtonNotPlain
        if len(buttons) > MAX_BUTTONS or len(set(buttons)) < len(buttons):
            raise TooManyButtons
        body = re.sub(r"\n{3,}", "\n\n", body)
        return TemplateContent(body=body, header=header, footer=footer, buttons=buttons)

    def numbered(self) -> tuple[TemplateContent, dict[str, str]]:
        """Replace the body's names by 1, 2, …, and return the name behind each number."""
        names: dict[str, str] = {}

        def number(name: str) -> str:
            key = str(len(names) + 1)
            names[key] = name
            return f"{{{{{key}}}}}"

        return replace(self, body=self.render_body(number)), names


def _check_variables(body: str) -> None:
    texts = _PLACEHOLDER.split(body)[::2]
    if len(texts) == 1:
        return
    # Meta does not count punctuation as text before or after a variable.
    if not (_WORD.search(texts[0]) and _WORD.search(texts[-1])):
        raise VariableAtEdge
    if not all(each.strip() for each in texts):
        raise VariablesAdjacent
    # Meta publishes no ratio for its error 2388293. Its resellers have measured this one, so
    # doubtful cases, such as a single or a repeated variable, are left to Meta.
    variables = len(_keys(body))
    if variables > 1 and len(_WORD.findall(" ".join(texts))) <= 2 * variables:
        raise TooManyVariables


def _is_plain(text: str) -> bool:
    return not (_MARKUP.search(text) or _EMOJI.search(text))


def _keys(text: str) -> tuple[str, ...]:
    """List the placeholders once each, numbered ones in the order of their numbers."""
    keys = dict.fromkeys(_PLACEHOLDER.findall(text))
    return tuple(sorted(keys, key=lambda key: int(key) if key.isdigit() else 0))


class WindowClosed(Conflict):
    code = "window_closed"
    message = (
        "The customer last wrote more than 24 hours ago, so WhatsApp accepts only an approved "
        "template."
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class ServiceWindow:
    """The window of one conversation. On a channel that has none, it is open and never closes."""

    is_open: bool
    closes_at: datetime | None = None
    has_templates: bool = False
    """Staff can send a template on this channel."""

    @property
    def applies(self) -> bool:
        """False on a channel without a window."""
        return not self.is_open or self.closes_at is not None
