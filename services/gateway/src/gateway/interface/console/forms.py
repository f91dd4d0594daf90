"""Form handling: errors beside their fields, amounts as people type them, and success responses.

A form stays on the page when it is refused, so nothing that was typed or attached is lost.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Annotated, Final
from urllib.parse import quote

from fastapi import Query
from pydantic import BaseModel, ConfigDict
from starlette.responses import Response

from commerce_agent.domain.entities.catalogue.variant import MAX_STOCK
from commerce_agent.domain.services.imports.cells import read_money
from commerce_agent.domain.value_objects.catalogue.units import (
    QuantityNotInSteps,
    Unit,
    UnreadableQuantity,
    parse_quantity,
)
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _, current_language
from shared.kernel import limits
from shared.kernel.errors import DomainError
from shared.kernel.exact import Exact
from shared.kernel.money import Money, Price

MAX_TYPED_AMOUNT: Final = 10**14
_WHOLE_NUMBER: Final = re.compile(r"[0-9]{1,10}|[0-9]{1,3}(?:[.,][0-9]{3}){1,3}")

Search = Annotated[str, Query(max_length=limits.SEARCH)]


class FormModel(BaseModel):
    """The fields of a form, for ``Annotated[…, Form()]``. An empty field counts as absent."""

    model_config = ConfigDict(str_strip_whitespace=True)


class FieldError(Exception):
    """A refusal to show beside one field of the submitted form. ``message`` is translated."""

    code = "validation_failed"

    def __init__(self, field: str, message: str) -> None:
        super().__init__(message)
        self.field = field
        self.message = message


class Question(FieldError):
    """A doubt about a form. If the member agrees, it comes again with the text as ``agreed``."""

    code = "question"

    def __init__(self, message: str) -> None:
        super().__init__("agreed", message)


@contextmanager
def errors_on(field: str, *kinds: type[DomainError]) -> Iterator[None]:
    """Show these errors beside a field instead of below the whole form."""
    try:
        yield
    except kinds as error:
        raise FieldError(field, error_message(error)) from error


def parse_money(field: str, text: str, currency: str) -> Money:
    """Read an amount such as ``25.000``, ``Rp25.000`` or ``25rb``. Raises `FieldError`."""
    message = _("Enter an amount, such as 25.000.")
    try:
        money = read_money(text.strip(), currency)
    except DomainError as error:
        raise FieldError(field, message) from error
    if not 0 <= money.amount < MAX_TYPED_AMOUNT:
        raise FieldError(field, message)
    return money


def parse_count(field: str, text: str) -> int:
    """Read a number of units such as ``20`` or ``1.000``. Raises `FieldError`."""
    if _WHOLE_NUMBER.fullmatch(text.strip()):
        units = int(re.sub(r"\D", "", text))
        if units <= MAX_STOCK:
            return units
    raise FieldError(field, _("Enter a whole number, such as 20."))


def parse_steps(field: str, text: str, unit: Unit) -> Exact:
    """Read a quantity such as ``1,5`` and return its steps. Raises `FieldError`."""
    if not unit.is_measured:
        return parse_count(field, text)

    with errors_on(field, UnreadableQuantity, QuantityNotInSteps):
        steps = unit.to_steps(parse_quantity(text, current_language.get()))
    if steps > MAX_STOCK:
        raise FieldError(field, _("This quantity is too large."))
    return steps


def parse_step_price(field: str, text: str, currency: str, unit: Unit) -> Price:
    """Read the price or cost of a whole unit and return that of a step. Raises `FieldError`."""
    return unit.step_price(parse_money(field, text, currency))


def done(message: str = "", *, go_to: str | None = None, reload: bool = False) -> Response:
    """Confirm an action: show ``message``, close its dialog and refresh the page's regions.

    Args:
        go_to: open this page instead; the message shows there.
        reload: load the whole page again, for a change outside its regions.
    """
    headers = {"x-done": quote(message)}
    if go_to:
        headers["hx-redirect"] = go_to
    elif reload:
        headers["hx-refresh"] = "true"
    return Response(status_code=204, headers=headers)
