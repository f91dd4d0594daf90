"""The quantities in a form's rows, which are typed in whole units."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Annotated, TypeAlias

from pydantic import Field

from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.domain.entities.orders.basket import MAX_QUANTITY
from commerce_agent.domain.value_objects.catalogue.units import (
    NO_UNIT,
    QuantityNotInSteps,
    Unit,
    UnreadableQuantity,
    parse_quantity,
)
from commerce_agent.domain.value_objects.ids import LineId, VariantId
from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.interface.console.forms import FieldError, errors_on
from gateway.interface.i18n.translations import _, current_language
from shared.kernel import limits
from shared.kernel.exact import Exact

TypedQuantity: TypeAlias = Annotated[str, Field(max_length=limits.AMOUNT)] | int


def parse_row_steps(field: str, row: int, typed: TypedQuantity, unit: Unit) -> Exact:
    """Read a row's quantity and return its steps. Raises `FieldError` for that row.

    Unlike a stock count, ``1,125`` is never read as thousands: the row may just have changed
    from kilos to pieces. Measured goods take either decimal sign, as a scale shows ``1.125``.
    """
    place = f"{field}/{row}"
    with errors_on(place, UnreadableQuantity, QuantityNotInSteps):
        if unit.is_measured:
            whole_units = parse_quantity(str(typed).replace(",", "."), Language.ENGLISH)
        else:
            whole_units = parse_quantity(str(typed), current_language.get())
        if whole_units > MAX_QUANTITY:
            raise FieldError(place, _("This quantity is too large."))
        return unit.to_steps(whole_units)


def steps_by_line(
    line_ids: Sequence[LineId], typed: Sequence[TypedQuantity], units: Mapping[LineId, Unit]
) -> dict[LineId, Exact]:
    """Read the ``units`` field of each of an order's lines. Raises `FieldError`."""
    return {
        line_id: parse_row_steps("units", row, text, units.get(line_id, NO_UNIT))
        for row, (line_id, text) in enumerate(zip(line_ids, typed, strict=False))
    }


def units_by_variant(products: Iterable[ProductRow]) -> dict[VariantId, Unit]:
    return {variant.id: variant.unit for product in products for variant in product.variants}
