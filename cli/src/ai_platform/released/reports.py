"""The comparison of a report's figure with that of the period before."""

from babel.numbers import format_percent

from gateway.interface.i18n.translations import current_language

_TEXTS = {"id": "{} dari periode sebelumnya", "en": "{} on the period before"}


def change_since(now: float, before: float) -> str:
    """Compare a figure with the period before; empty if there is nothing to compare with."""
    if before <= 0:
        return ""
    language = current_language.get().value
    return _TEXTS[language].format(format_percent(now / before - 1, "+#,##0%;-#,##0%", language))
