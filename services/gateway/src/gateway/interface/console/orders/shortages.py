"""Selling more than the stock shows. Staff may do so once a form has warned them."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Annotated

from pydantic import Field

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.services.orders.shortages import Shortage
from gateway.interface.console.forms import FieldError, FormModel
from gateway.interface.formatting.values import quantity
from gateway.interface.i18n.translations import _
from shared.kernel import limits


class ShortageFields(FormModel):
    short_sku: list[Annotated[str, Field(max_length=limits.SKU)]] = []
    """The goods that the form has warned of."""

    def has_warned_of(self, shortages: Sequence[Shortage]) -> bool:
        """Check that there are shortages, and that the form showed them all."""
        return bool(shortages) and all(shortage.sku in self.short_sku for shortage in shortages)


class StockError(FieldError):
    """A refusal for too little stock, of which the form had not warned."""


@contextmanager
def stock_errors() -> Iterator[None]:
    """Name the variant that is short of stock."""
    try:
        yield
    except OutOfStock as error:
        message = _(
            "Not enough stock of %(sku)s: %(available)s left.",
            sku=error.data["sku"],
            available=quantity(error.data["available"], error.unit),
        )
        raise StockError("", message) from error


def not_saved_text() -> str:
    """Return the text for a form that comes back with a new warning."""
    return _("Nothing is saved yet. Check the stock, then try again.")


def with_shortages(message: str, shortages: Sequence[Shortage]) -> str:
    """Add the shortages to a confirmation, for a member who saved as the warning appeared."""
    if not shortages:
        return message

    names = ", ".join(shortage.name for shortage in shortages)
    warning = _("You sold more than the stock showed: %(names)s.", names=names)
    return f"{message} {warning}".strip()
