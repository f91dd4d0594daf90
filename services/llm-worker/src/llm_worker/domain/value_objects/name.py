"""Validation of configuration and template names."""

from shared.kernel import limits
from shared.kernel.errors import Invalid


class InvalidName(Invalid, ValueError):
    code = "invalid_name"
    message = "A name must be 1 to 100 printable characters without surrounding spaces."


def checked_name(name: str) -> str:
    """Return the name if it is valid. Raises `InvalidName`."""
    if not 1 <= len(name) <= limits.CONFIG_NAME or name != name.strip() or not name.isprintable():
        raise InvalidName
    return name
