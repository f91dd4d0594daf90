"""The text of a WhatsApp template, and Meta's rules for writing one."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Final

from commerce_agent.domain.value_objects.text import line, optional_line, paragraph
from shared.kernel.errors import Invalid

MAX_BODY_LENGTH: Final = 1024
MAX_BUTTONS: Final = 3
HEADER_PREFIX: Final = "header_"
"""Starts the slot of a header placeholder: header and body are numbered separately."""

_PLACEHOLDER = re.compile(r"\{\{\s*([a-z0-9_]+)\s*\}\}")


class BadTemplateVariable(Invalid):
    code = "bad_template_variable"
    message = "Write a variable in lower case between double braces, and only in the message."


class VariableAtEdge(Invalid):
    code = "template_variable_at_edge"
    message = "WhatsApp refuses a template that starts or ends with a variable. Add some words."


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

    def validated(self) -> "TemplateContent":
        """Check and normalize a text that staff wrote.

        Raises:
            BadText, BadTemplateVariable, VariableAtEdge, TooManyButtons: Meta would refuse it.
        """
        body = paragraph(self.body, field="body", longest=MAX_BODY_LENGTH)
        line(body.replace("\n", " "), field="body", longest=MAX_BODY_LENGTH)
        header = optional_line(self.header, field="header", longest=60)
        footer = optional_line(self.footer, field="footer", longest=60)
        buttons = tuple(line(each, field="buttons", longest=25) for each in self.buttons)
        fixed_text = " ".join((_PLACEHOLDER.sub("", body), header, footer, *buttons))
        if "{{" in fixed_text or "}}" in fixed_text:
            raise BadTemplateVariable
        # Meta does not count punctuation as text before or after a variable.
        pieces = _PLACEHOLDER.split(body)
        if len(pieces) > 1 and not all(
            re.search(r"[^\W_]", each) for each in (pieces[0], pieces[-1])
        ):
            raise VariableAtEdge
        if len(buttons) > MAX_BUTTONS or len(set(buttons)) < len(buttons):
            raise TooManyButtons
        body = re.sub(r"\n{3,}", "\n\n", body)
        return TemplateContent(body=body, header=header, footer=footer, buttons=buttons)

    def numbered(self) -> tuple["TemplateContent", dict[str, str]]:
        """Replace the body's names by 1, 2, …, and return the name behind each number."""
        names: dict[str, str] = {}

        def number(name: str) -> str:
            key = str(len(names) + 1)
            names[key] = name
            return f"{{{{{key}}}}}"

        return replace(self, body=self.render_body(number)), names


def _keys(text: str) -> tuple[str, ...]:
    """List the placeholders once each, numbered ones in the order of their numbers."""
    keys = dict.fromkeys(_PLACEHOLDER.findall(text))
    return tuple(sorted(keys, key=lambda key: int(key) if key.isdigit() else 0))
