"""The page that switches the public catalogue on and off."""

from typing import Annotated

from fastapi import Form, Response

from commerce_agent.application.queries.channel_queries import ChannelQueries
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.services.customer_texts.storefront import storefront_path
from gateway.application.services.storefront.catalogue import order_channel
from gateway.crm.dependencies import Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.config.settings import PlatformSettings

router = console_router("/console/settings/storefront", Scope.TENANT_WRITE)


class StorefrontForm(FormModel):
    enabled: bool


@router.get("")
async def storefront_page(
    view: CurrentView,
    tenants: Service[TenantService],
    channel_queries: Service[ChannelQueries],
    settings: Service[PlatformSettings],
) -> Response:
    tenant = await tenants.get(view.tenant_id)
    return await view.page(
        "console/settings/storefront.html",
        enabled=tenant.storefront_enabled,
        url=settings.http.browser_url + storefront_path(tenant.slug),
        channel=await order_channel(channel_queries, view.tenant_id),
    )


@router.post("")
async def switch_storefront(
    view: CurrentView, form: Annotated[StorefrontForm, Form()], tenants: Service[TenantService]
) -> Response:
    await tenants.set_storefront(view.tenant_id, enabled=form.enabled)
    return done(_("Saved"))
