"""The fields with which a visitor gives a quantity and options."""

from starlette.datastructures import FormData

from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit, parse_quantity
from gateway.application.services.storefront.basket import option_code, options_of
from gateway.interface.i18n.translations import current_language
from shared.kernel.errors import Detail, Invalid
from shared.kernel.exact import Exact


class QuantityAboveLimit(Invalid):
    code = "storefront_quantity"
    message = "This quantity is too large."


def read_steps(typed: str, unit: Unit, *, max_quantity: int, held: Exact = 0) -> Exact:
    """Read whole units as steps. With the ``held`` steps they may reach ``max_quantity``.

    Raises `UnreadableQuantity`, `QuantityNotInSteps`, `QuantityAboveLimit`.
    """
    steps = unit.ordered_steps(parse_quantity(typed, current_language.get()))
    limit = unit.to_steps(max_quantity)
    if held + steps > limit:
        raise QuantityAboveLimit(
            Detail("You can order at most %(most)s of one item.", most=unit.detail(limit))
        )
    return steps


def ticked_codes(form: FormData) -> set[str]:
    return {str(code) for name, code in form.multi_items() if name.startswith("option") and code}


def read_options(form: FormData, product: ProductRow) -> tuple[str, ...]:
    """Return the codes of the ticked choices, with their counts. Raises as `choose_options`."""
    counts = {code: _count(str(form.get(f"count-{code}") or 1)) for code in ticked_codes(form)}
    options = options_of(product, counts)
    return tuple(
        sorted(option_code(option.group, option.choice, option.count) for option in options)
    )


def _count(typed: str) -> int:
    return int(NO_UNIT.to_steps(parse_quantity(typed, current_language.get())))
