"""The page for what a US dollar and a WhatsApp message cost the shop."""

from decimal import Decimal
from typing import Annotated, Final

from fastapi import Form, Response

from commerce_agent.domain.services.imports.cells import bare_number, possible_values
from commerce_agent.domain.value_objects.reports.cost_rates import BadRate, CostRates
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.formatting.values import decimal_sign, price, rate
from gateway.interface.i18n.translations import _
from shared.kernel import limits

router = console_router("/console/settings/rates", Scope.TENANT_WRITE)

_SPREAD: Final = 30
"""How many times a rate may differ from its estimate. Only one reading of ``1.350`` can fit."""


class RatesForm(FormModel):
    usd: str = ""
    service: str = ""
    utility: str = ""
    marketing: str = ""
    authentication: str = ""


@router.get("")
async def rates_page(view: CurrentView) -> Response:
    return await view.page("console/pricing/rates.html")


@router.post("")
async def save_rates(view: CurrentView, form: Annotated[RatesForm, Form()]) -> Response:
    entered = {name: _parse_rate(name, text, view.shop.rates) for name, text in form if text}
    await view.services.tenants.set_cost_rates(view.tenant_id, entered)
    return done(_("Saved"), reload=True)


def _parse_rate(name: str, text: str, rates: CostRates) -> Decimal:
    """Read a rate with either decimal sign. If both fit, as in ``1.350``, the estimate decides."""
    currency = rates.currency
    if (saved := rates.entered.get(name)) and text == rate(saved, currency):
        return saved
    values = set(
        possible_values(bare_number(text, currency)).values() if len(text) <= limits.AMOUNT else ()
    )
    if not values:
        raise FieldError(name, _("Enter a number, such as 357 or 0,025."))
    with errors_on(name, BadRate):
        CostRates(currency, {name: min(values)})
    if usual := rates.estimate(name):
        values = {each for each in values if usual / _SPREAD <= each <= usual * _SPREAD}
        if not values:
            raise FieldError(
                name, _("This is too far from the usual %(rate)s.", rate=price(usual, currency))
            )
    if len(values) > 1:
        fraction = f"{min(values):.4f}".replace(".", decimal_sign(currency))
        candidates = {"whole": max(values), "fraction": fraction}
        message = _("Do you mean %(whole)s or %(fraction)s? Type it that way.", **candidates)
        raise FieldError(name, message)
    return values.pop()
