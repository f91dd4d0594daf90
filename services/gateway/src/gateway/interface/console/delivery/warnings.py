"""The texts that warn staff of an unusual time, address or price of an order."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import datetime

from commerce_agent.application.services.orders.recorded_sales import EarlierPrices
from commerce_agent.domain.services.delivery.routes import PlaceUnclear
from commerce_agent.domain.services.delivery.schedule import MAX_DAYS_AHEAD, TimeNotAvailable
from gateway.interface.console.forms import FieldError
from gateway.interface.formatting.values import moment_text
from gateway.interface.i18n.translations import _
from shared.kernel.errors import Invalid


def warning_texts(warnings: Sequence[Invalid]) -> list[str]:
    return [_text(warning) for warning in warnings]


def with_warnings(message: str, warnings: Sequence[Invalid]) -> str:
    """Add the warnings to a confirmation, for a member who saved before the form showed them."""
    return " ".join([message, *warning_texts(warnings)])


@contextmanager
def time_errors() -> Iterator[None]:
    """Explain a time that staff cannot choose either."""
    try:
        yield
    except TimeNotAvailable as error:
        message = _("Choose a time between now and %(days)s days ahead.", days=MAX_DAYS_AHEAD)
        raise FieldError("scheduled_for", message) from error


def _text(warning: Invalid) -> str:
    if isinstance(warning, EarlierPrices):
        return _(
            "The price of %(names)s has changed since this sale. It keeps the earlier one.",
            names=warning.data["names"],
        )
    if isinstance(warning, PlaceUnclear):
        return _("The address does not show whether it is in your delivery area.")
    if not isinstance(warning, TimeNotAvailable):
        return _("The address is outside your delivery area. Check the shipping fee.")

    earliest = datetime.fromisoformat(str(warning.data["earliest"]))  # in the shop's time zone
    time = moment_text(earliest)
    if warning.data["reason"] == "closed":
        return _("The shop is closed at the agreed time. It opens on %(time)s.", time=time)
    return _("This is a rush order. The usual earliest time is %(time)s.", time=time)
