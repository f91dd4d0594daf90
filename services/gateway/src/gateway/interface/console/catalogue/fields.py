"""The fields that the catalogue's forms share."""

from collections.abc import Sequence

from starlette.datastructures import FormData, UploadFile

from commerce_agent.domain.entities.product import MAX_IMAGES
from commerce_agent.domain.services.imports.cells import read_grams
from commerce_agent.domain.value_objects.catalogue.prices import MAX_QUANTITY_PRICES, QuantityPrice
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from gateway.interface.console.forms import (
    FieldError,
    errors_on,
    parse_step_price,
    parse_steps,
)
from gateway.interface.console.view import View
from gateway.interface.i18n.translations import _
from shared.kernel.exact import Exact
from shared.kernel.money import Price
from shared.media.conversion import BadImage


def text_in(fields: FormData, name: str) -> str:
    return str(fields.get(name, "")).strip()


def first_filled(fields: FormData, *names: str) -> str | None:
    """Return the name of the first of these fields that has a text."""
    return next((name for name in names if text_in(fields, name)), None)


def count_in(fields: FormData, name: str | None, unit: Unit = NO_UNIT) -> Exact | None:
    """Read an optional quantity, as steps of ``unit``."""
    return parse_steps(name, text, unit) if name and (text := text_in(fields, name)) else None


def money_in(
    fields: FormData, name: str | None, currency: str, unit: Unit = NO_UNIT
) -> Price | None:
    """Read an optional price or cost, as that of a step of ``unit``."""
    if name and (text := text_in(fields, name)):
        return parse_step_price(name, text, currency, unit)
    return None


def parse_weight(field: str, text: str) -> int:
    grams = read_grams(text) if text else 0
    if grams is None:
        raise FieldError(field, _("Enter the weight in grams, such as 250."))
    return grams


def quantity_prices_in(
    fields: FormData, regular: Price, unit: Unit = NO_UNIT
) -> tuple[QuantityPrice, ...]:
    """Read the rows ``from-0`` and ``each-0`` onwards, skipping empty ones."""
    steps = []
    for row in range(MAX_QUANTITY_PRICES):
        quantity = f"from-{row}"
        each = f"each-{row}"
        if first_filled(fields, quantity, each):
            units = parse_steps(quantity, text_in(fields, quantity), unit)
            price = parse_step_price(each, text_in(fields, each), regular.currency, unit)
            if price.amount >= regular.amount:
                raise FieldError(each, _("Enter the price of one unit, below the regular price."))
            steps.append(QuantityPrice(min_quantity=units, price=price))
    return tuple(sorted(steps, key=lambda step: step.min_quantity))


async def store_photos(
    view: View, photos: Sequence[object], existing: int = 0, field: str = "photos"
) -> list[str]:
    """Store the chosen files and return their paths. A browser sends empty text for no file."""
    files = [photo for photo in photos if isinstance(photo, UploadFile) and photo.filename]
    if files and existing + len(files) > MAX_IMAGES:
        raise FieldError(field, _("A product can have %(count)s photos.", count=MAX_IMAGES))
    with errors_on(field, BadImage):
        paths = [
            await view.services.product_images.save(view.tenant_id, await f.read()) for f in files
        ]
    return list(dict.fromkeys(paths))
