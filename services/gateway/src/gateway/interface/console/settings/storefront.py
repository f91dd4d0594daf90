"""The page that switches the public catalogue on and off."""

from typing import Annotated

from fastapi import Form, Response

from commerce_agent.domain.services.customer_texts.storefront import storefront_path
from gateway.application.services.storefront.catalogue import order_channel
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _

router = console_router("/console/settings/storefront", Scope.TENANT_WRITE)


class StorefrontForm(FormModel):
    enabled: bool


@router.get("")
async def storefront_page(view: CurrentView) -> Response:
    tenant = await view.tenants.get(view.tenant_id)
    return await view.page(
        "console/settings/storefront.html",
        enabled=tenant.storefront_enabled,
        url=view.settings.http.browser_url + storefront_path(tenant.slug),
        channel=await order_channel(view.channel_queries, view.tenant_id),
    )


@router.post("")
async def switch_storefront(view: CurrentView, form: Annotated[StorefrontForm, Form()]) -> Response:
    await view.tenants.set_storefront(view.tenant_id, enabled=form.enabled)
    return done(_("Saved"))
