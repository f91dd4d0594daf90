"""Template variables for texts that staff write: ``Halo {{customer.name}}``."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from llm_worker.domain.services.template_renderer import find_placeholders, render
from shared.kernel.errors import Detail, Invalid

KNOWN_VARIABLES: Final[Mapping[str, tuple[str, ...]]] = {
    "customer": ("name", "phone", "address"),
    "shop": ("name", "address", "hours"),
    "staff": ("name",),
    "order": ("number", "status", "total"),
}
"""Variables by group. An optional one, ``{{customer.name?}}``, is not reported when empty."""

Values = Mapping[str, Mapping[str, str | None]]


class UnknownVariable(Invalid):
    """``data['name']`` is the variable's name."""

    code = "unknown_variable"
    message = "The text uses an unknown variable."


@dataclass(frozen=True, slots=True)
class RenderedText:
    """A rendered text. Variables in ``missing`` were left blank, so review it before sending."""

    text: str
    missing: tuple[str, ...] = ()


def validate_variables(text: str) -> str:
    """Check a text's variables and return it. Raises `UnknownVariable`, `InvalidTemplate`."""
    for placeholder in find_placeholders(text):
        group, _, name = placeholder.name.partition(".")
        if name not in KNOWN_VARIABLES.get(group, ()):
            raise UnknownVariable(
                Detail("unknown variable {{%(name)s}}", name=placeholder.name),
                name=placeholder.name,
            )
    return text


def fill(text: str, values: Values) -> RenderedText:
    """Substitute the variables. Values are never interpreted as templates."""
    known = {
        group: {name: values.get(group, {}).get(name) or "" for name in names}
        for group, names in KNOWN_VARIABLES.items()
    }
    required = [
        placeholder.name for placeholder in find_placeholders(text) if not placeholder.optional
    ]
    missing = [name for name in required if not render(f"{{{{{name}}}}}", known)]
    return RenderedText(render(text, known), tuple(dict.fromkeys(missing)))
