"""The page for a shop's return policy."""

from typing import Annotated

from fastapi import Form, Response

from commerce_agent.domain.value_objects.return_policy import BadReturnPolicy, ReturnPolicy
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _

router = console_router("/console/settings/returns", Scope.TENANT_WRITE)


class PolicyForm(FormModel):
    text: str = ""
    days: int | None = None


@router.get("")
async def policy_page(view: CurrentView) -> Response:
    policy = await view.services.returns.policy(view.tenant_id)
    return await view.page("console/returns/policy.html", policy=policy)


@router.post("")
async def save_policy(view: CurrentView, form: Annotated[PolicyForm, Form()]) -> Response:
    with errors_on("text", BadText), errors_on("days", BadReturnPolicy):
        policy = ReturnPolicy(text=form.text, days=form.days)
    await view.services.returns.save_policy(view.tenant_id, policy)
    return done(_("Saved"))
