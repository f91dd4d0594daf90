"""Supported languages."""

from enum import StrEnum

from shared.kernel.errors import Invalid


class UnknownLanguage(Invalid):
    code = "unknown_language"
    message = "Unsupported language. Use id or en."


class Language(StrEnum):
    INDONESIAN = "id"
    ENGLISH = "en"

    @classmethod
    def of(cls, text: str) -> "Language":
        """Parse ``id`` or ``en``, ignoring case. Raises `UnknownLanguage`."""
        try:
            return cls(text.strip().lower())
        except ValueError as error:
            raise UnknownLanguage from error
