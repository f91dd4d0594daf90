"""Choices: the reply buttons or list that an outgoing message offers."""

from collections.abc import Mapping
from dataclasses import asdict, dataclass
from typing import Any, Final

from shared.kernel.errors import Invalid

MAX_BODY_LENGTH: Final = 1024
"""WhatsApp's limit on the text of a message with choices."""
MAX_CHOICES: Final = 10
MAX_ID_LENGTH: Final = 200
MAX_TITLE_LENGTH: Final = 24
MAX_DESCRIPTION_LENGTH: Final = 72
MAX_BUTTON_LENGTH: Final = 20
_MAX_BUTTONS: Final = 3


class BadChoices(Invalid):
    code = "bad_choices"
    message = "The buttons or list rows are not valid."


@dataclass(frozen=True, slots=True)
class Choice:
    """One button or list row. The customer's answer carries ``id`` as ``content["row_id"]``."""

    id: str
    title: str
    description: str = ""


@dataclass(frozen=True, slots=True)
class Choices:
    """One to ten choices within WhatsApp's limits. Raises `BadChoices`."""

    options: tuple[Choice, ...]
    list_label: str = "Menu"
    """The text of the button that opens a list."""
    numbered: bool = True
    """Whether a channel without buttons lists them. False if the text says how to answer."""

    def __post_init__(self) -> None:
        if not 1 <= len(self.options) <= MAX_CHOICES:
            raise BadChoices(f"a message offers 1 to {MAX_CHOICES} choices")
        _require_length("list_label", self.list_label, MAX_BUTTON_LENGTH)
        for option in self.options:
            _require_length("id", option.id, MAX_ID_LENGTH)
            _require_length("title", option.title, MAX_TITLE_LENGTH)
            if option.description:
                _require_length("description", option.description, MAX_DESCRIPTION_LENGTH)
        ids, titles = zip(*((option.id, option.title) for option in self.options), strict=True)
        if min(len(set(ids)), len(set(titles))) < len(self.options):
            raise BadChoices("each choice needs its own id and title")

    @property
    def fit_buttons(self) -> bool:
        """True for up to three short titles without descriptions. Anything else is a list."""
        return len(self.options) <= _MAX_BUTTONS and all(
            len(option.title) <= MAX_BUTTON_LENGTH and not option.description
            for option in self.options
        )

    def as_text(self, body: str) -> str:
        """Return the message for a channel without buttons."""
        if not self.numbered:
            return body
        lines = (_line(number, option) for number, option in enumerate(self.options, 1))
        return "\n".join((body, "", *lines))

    def find_by_number(self, number: int) -> Choice | None:
        """Return the choice that `as_text` lists under this number."""
        is_listed = self.numbered and 1 <= number <= len(self.options)
        return self.options[number - 1] if is_listed else None

    def to_json(self) -> dict[str, Any]:
        return asdict(self) | {"options": [asdict(option) for option in self.options]}

    @classmethod
    def from_json(cls, stored: Mapping[str, Any]) -> Choices:
        options = tuple(Choice(**option) for option in stored["options"])
        return cls(options, stored["list_label"], stored["numbered"])


def _line(number: int, option: Choice) -> str:
    line = f"{number}. {option.title}"
    return f"{line} - {option.description}" if option.description else line


def _require_length(field: str, value: str, max_length: int) -> None:
    if not value.strip() or len(value) > max_length or "\n" in value:
        raise BadChoices(f"{field} must be one line of 1 to {max_length} characters")
