"""The page for a shop's tax and service charge."""

from typing import Annotated

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.value_objects.pricing import TaxRule
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.pricing.fields import parse_percent
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits

router = console_router("/console/settings/tax", Scope.TENANT_WRITE)


class TaxForm(FormModel):
    name: str = Field(default="", max_length=limits.TAX_NAME)
    percent: str = Field(default="", max_length=limits.PERCENTAGE)
    service_percent: str = Field(default="", max_length=limits.PERCENTAGE)
    included: bool = False


@router.get("")
async def tax_page(view: CurrentView) -> Response:
    rule = (await view.services.tenants.get(view.tenant_id)).tax
    price = 10_000 if minor_digits(view.shop.currency) else 100_000
    service, tax = rule.service_and_tax(price)
    return await view.page(
        "console/pricing/tax.html", rule=rule, price=price, service=service, tax=tax
    )


@router.post("")
async def save_tax(view: CurrentView, form: Annotated[TaxForm, Form()]) -> Response:
    with errors_on("name", BadText):
        rule = TaxRule(
            name=form.name,
            rate=parse_percent("percent", form.percent),
            service_rate=parse_percent("service_percent", form.service_percent),
            included=form.included,
        )
    await view.services.tenants.set_tax(view.tenant_id, rule)
    return done(_("Saved"))
