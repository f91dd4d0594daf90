"""The public catalogue's switch, logo, city and order of products."""

from typing import Annotated, Any

from fastapi import Form, Response, UploadFile

from commerce_agent.domain.services.customer_texts.storefront import storefront_path
from commerce_agent.domain.services.public_address import PublicAddress
from commerce_agent.domain.value_objects.ids import ProductId
from gateway.application.services.storefront.catalogue import order_channel
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.catalogue.fields import store_photos
from gateway.interface.console.forms import FormModel, Search, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits

router = console_router("/console/settings/storefront", Scope.TENANT_WRITE)


class StorefrontForm(FormModel):
    enabled: bool


class LookForm(FormModel):
    city: str = ""
    shows_address: bool = False
    logo: UploadFile | str = ""
    remove_logo: bool = False


@router.get("")
async def storefront_page(view: CurrentView, q: Search = "") -> Response:
    tenant = await view.services.tenants.get(view.tenant_id)
    return await view.page(
        "console/settings/storefront.html",
        tenant=tenant,
        place=PublicAddress.of(tenant).shown,
        first=await view.services.product_queries.get_many(
            tenant.id, tenant.storefront.first_products
        ),
        found=(
            await view.services.product_queries.list(
                tenant.id, limit=10, search=q, active=True, by_name=True
            )
        ).data,
        q=q,
        url=view.services.settings.http.browser_url + storefront_path(tenant.slug),
        channel=await order_channel(view.services.channel_queries, view.tenant_id),
    )


@router.post("")
async def switch_storefront(view: CurrentView, form: Annotated[StorefrontForm, Form()]) -> Response:
    await view.services.tenants.set_storefront(view.tenant_id, enabled=form.enabled)
    return done(_("Saved"))


@router.post("/upload")
async def save_look(view: CurrentView, form: Annotated[LookForm, Form()]) -> Response:
    paths = await store_photos(view, [form.logo], field="logo")
    changes: dict[str, Any] = {"logo": "".join(paths)} if paths or form.remove_logo else {}
    await view.services.tenants.set_storefront(
        view.tenant_id, city=form.city, shows_address=form.shows_address, **changes
    )
    return done(_("Saved"), reload=True)


@router.post("/first/{product_id}")
async def move_product(view: CurrentView, product_id: ProductId, to_top: bool = True) -> Response:
    """Move a product to the top of the public catalogue, or back to its default place."""
    first = (await view.services.tenants.get(view.tenant_id)).storefront.first_products
    others = [each for each in first if each != product_id]
    wanted = [product_id, *others] if to_top else others
    await view.services.tenants.set_storefront(
        view.tenant_id, first_products=wanted[: limits.FIRST_PRODUCTS]
    )
    return done(_("Saved"))
