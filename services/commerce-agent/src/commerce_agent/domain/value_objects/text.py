"""Validation and normalization of user-entered text."""

import re
import unicodedata
from collections.abc import Iterable

from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid


class BadText(Invalid):
    """Invalid text; ``data['field']`` names the field."""

    code = "bad_text"
    message = "The text is not valid."


_SPACES = re.compile(r"[^\S\n]+")
_DIRECTION_OVERRIDES = frozenset("\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069")
"""Bidirectional controls can disguise text, and names of products and people need none."""


def line(value: str, *, field: str, max_length: int = limits.NAME) -> str:
    """Validate a required single line, trimming it and collapsing whitespace.

    Raises:
        BadText: it is empty, longer than ``max_length`` characters, or has control characters.
    """
    cleaned = _validate(value, field, max_length, breaks=False)
    if not cleaned:
        raise BadText(Detail("%(field)s must not be empty", field=field), field=field)
    return cleaned


def optional_line(value: str | None, *, field: str, max_length: int = limits.NAME) -> str:
    """Validate a single line that may be empty. Raises `BadText`."""
    return _validate(value or "", field, max_length, breaks=False)


def paragraph(value: str | None, *, field: str, max_length: int = limits.PARAGRAPH) -> str:
    """Validate multi-line text that may be empty. Raises `BadText`."""
    return _validate(value or "", field, max_length, breaks=True)


def lines(values: Iterable[str], *, field: str, max_count: int, max_length: int) -> tuple[str, ...]:
    """Validate a list of at most ``max_count`` non-empty lines. Raises `BadText`."""
    cleaned = tuple(line(value, field=field, max_length=max_length) for value in values)
    if len(cleaned) > max_count:
        raise BadText(
            Detail("%(field)s must have at most %(limit)s entries", field=field, limit=max_count),
            field=field,
        )
    return cleaned


def tidy_line(value: str | None, *, max_length: int = limits.NAME) -> str:
    """Sanitize and truncate text that must not be rejected, such as a WhatsApp name."""
    text = value or ""
    if not text.isprintable():
        text = "".join(" " if _is_hidden(c, breaks=False) else c for c in text)
    return _SPACES.sub(" ", unicodedata.normalize("NFC", text)).strip()[:max_length].rstrip()


def require_secret(value: str, *, field: str, max_length: int = limits.SECRET) -> None:
    """Check that a secret is printable ASCII, as an HTTP header needs. Raises `BadText`."""
    if not 1 <= len(value) <= max_length or not value.isascii() or not value.isprintable():
        detail = Detail(
            "%(field)s must be 1 to %(limit)s printable characters",
            field=field,
            limit=max_length,
        )
        raise BadText(detail, field=field)


def _validate(value: str, field: str, max_length: int, *, breaks: bool) -> str:
    unified = value.replace("\r\n", "\n") if breaks else value
    # Most texts are printable as a whole, which avoids checking each character.
    if not unified.isprintable() and any(_is_hidden(c, breaks=breaks) for c in unified):
        raise BadText(
            Detail("%(field)s contains invisible control characters", field=field), field=field
        )
    cleaned = _SPACES.sub(" ", unicodedata.normalize("NFC", unified)).strip()
    if len(cleaned) > max_length:
        raise BadText(
            Detail("%(field)s is longer than %(limit)s characters", field=field, limit=max_length),
            field=field,
        )
    return cleaned


def _is_hidden(character: str, *, breaks: bool) -> bool:
    if character == "\t" or (breaks and character == "\n"):
        return False
    return (
        unicodedata.category(character) in ("Cc", "Cs", "Zl", "Zp")
        or character in _DIRECTION_OVERRIDES
    )
