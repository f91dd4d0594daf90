"""Functions over a customer's text that the platform no longer uses."""

from commerce_agent.domain.services.intents.keywords import is_opt_in_keyword, is_subscribe_keyword
from commerce_agent.domain.services.intents.stop_request import parse_stop_request
from commerce_agent.domain.services.search.preferences import MAX_PRICE, Preferences
from commerce_agent.domain.services.text.splitting import _boundaries
from commerce_agent.domain.value_objects.customers.contact import StopScope


def parse_opt_keyword(text: str | None, *, opted_out: bool) -> bool | None:
    """Return ``False`` for a request to stop everything, ``True`` for an opt-in, else ``None``.

    The opt-in keyword must be the whole message. It counts only after an opt-out, because "mulai"
    is also an ordinary word.
    """
    if (request := parse_stop_request(text)) is not None:
        return False if request.scope is StopScope.ALL else None
    return True if opted_out and is_opt_in_keyword(text) else None


def parse_marketing_keyword(text: str | None) -> bool | None:
    """Return ``True`` to subscribe, ``False`` to unsubscribe, or ``None`` for any other message.

    Consent needs the keyword as the whole message, and a question is not consent. Every request
    to stop ends marketing.
    """
    if parse_stop_request(text) is not None:
        return False
    return is_subscribe_keyword(text) or None


def is_boundary(text: str, position: int) -> bool:
    """Check that a cut before ``text[position]`` leaves every visible character whole."""
    return position <= 0 or position >= len(text) or position in _boundaries(text, 0, position)


def _limits_price(self: Preferences) -> bool:
    return (self.min_price, self.max_price) != (0, MAX_PRICE)


limits_price = property(_limits_price)
