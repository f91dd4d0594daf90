"""What staff's own texts may name: ``Halo {{customer.name}}``."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from llm_worker.domain.services.template_renderer import find_placeholders, render
from shared.kernel.errors import Invalid

KNOWN_VARIABLES: Final[Mapping[str, tuple[str, ...]]] = {
    "customer": ("name", "phone", "address"),
    "shop": ("name", "address", "hours"),
    "staff": ("name",),
    "order": ("number", "status", "total"),
}
"""Each is written ``{{customer.name}}``; with a question mark, ``{{customer.name?}}``, nobody is
told when it is empty."""

Values = Mapping[str, Mapping[str, str | None]]


class UnknownVariable(Invalid):
    """A text names something that nobody knows. ``data['name']`` says what."""

    code = "unknown_variable"
    message = "A text names something that nobody knows. ``data['name']`` says what."


@dataclass(frozen=True, slots=True)
class RenderedText:
    """A text with its values in place. Those that are ``missing`` left a gap: look before you
    send it."""

    text: str
    missing: tuple[str, ...] = ()


def validate_variables(text: str) -> str:
    """The text, if everything in it can be filled. Raises `UnknownVariable`, `InvalidTemplate`."""
    for place in find_placeholders(text):
        group, _, name = place.name.partition(".")
        if name not in KNOWN_VARIABLES.get(group, ()):
            raise UnknownVariable(f"nobody knows {{{{{place.name}}}}}", name=place.name)
    return text


def fill(text: str, values: Values) -> RenderedText:
    """Put the values in; what a value says is never read as a template."""
    known = {
        group: {name: values.get(group, {}).get(name) or "" for name in names}
        for group, names in KNOWN_VARIABLES.items()
    }
    wanted = [place.name for place in find_placeholders(text) if not place.optional]
    missing = [name for name in wanted if not render(f"{{{{{name}}}}}", known)]
    return RenderedText(render(text, known), tuple(dict.fromkeys(missing)))
