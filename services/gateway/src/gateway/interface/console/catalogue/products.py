"""The catalogue's pages: the list, and each product's editor."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from enum import StrEnum
from typing import Annotated, Any, Final

from fastapi import Form, Response, UploadFile
from pydantic import Field
from starlette.datastructures import FormData

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.queries.follow_up_queries import FollowUpFilter, FollowUpStatus
from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from commerce_agent.domain.entities.catalogue.errors import BadProduct, SkuTaken
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from gateway.domain.entities.api_key import Right, Scope
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.console.catalogue.counts import counts_saved
from gateway.interface.console.catalogue.fields import (
    count_in,
    store_photos,
)
from gateway.interface.console.catalogue.grid import GridForm
from gateway.interface.console.catalogue.price_changes import (
    NewPrice,
    cost_warnings,
    price_warnings,
    quantity_prices_as_new,
    require_agreement,
)
from gateway.interface.console.catalogue.units import step_choices
from gateway.interface.console.catalogue.variant_edit import VariantEdit, variants_like
from gateway.interface.console.catalogue.variant_terms import (
    counting_answer,
    grid_drafts,
    rounding_warnings,
    single_draft,
)
from gateway.interface.console.downloads import TranslatedFiles
from gateway.interface.console.forms import (
    FieldError,
    FormModel,
    Search,
    done,
    errors_on,
    parse_step_price,
    parse_steps,
)
from gateway.interface.console.pricing.deposits import deposit_input, parse_deposit
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import after_step
from gateway.interface.console.view import CurrentView, View
from gateway.interface.http.audit_actor import audit_export
from gateway.interface.http.files import sheet_download
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.persistence.unit_of_work import all_or_nothing

router = console_router("/console/products", Scope.PRODUCTS_READ)

_PAGE_SIZE: Final = 25


class Shown(StrEnum):
    """A tab of the list."""

    ON_SALE = ""
    SOLD_OUT = "sold-out"
    ARCHIVED = "archived"


class ProductForm(FormModel):
    name: str
    category: str = ""
    description: str = ""
    deposit: str = Field(default="", max_length=limits.AMOUNT)


class NewProductForm(ProductForm):
    photos: Sequence[UploadFile | str] = ()
    """A browser sends empty text if no file was chosen."""


class VariantForm(FormModel):
    name: str = ""
    active: bool = False
    weight: str = ""
    for_all: bool = False


class CopyForm(FormModel):
    name: str
    active: bool = False


@router.get("")
async def products_page(
    view: CurrentView,
    q: Search = "",
    category: str = "",
    show: Shown = Shown.ON_SALE,
    cursor: str | None = None,
) -> Response:
    products = await view.services.product_queries.list(
        view.tenant_id,
        limit=_PAGE_SIZE,
        cursor=cursor,
        search=q,
        category=category or None,
        active=show is not Shown.ARCHIVED,
        sold_out=show is Shown.SOLD_OUT,
        by_name=True,
    )
    return await view.page(
        "console/products/list.html",
        products=products,
        categories=await _categories(view),
        q=q,
        category=category,
        show=show,
        may_export=view.caller.has_right(Right.EXPORT),
        awaited=await _most_requested(view),
    )


async def _most_requested(view: View) -> list[tuple[tuple[ProductId | None, str | None], int]]:
    """List the sold-out products that most customers wait for, with their number."""
    which = FollowUpFilter(kind=FollowUpKind.BACK_IN_STOCK, is_open=True)
    queries = view.helpdesk.follow_ups.queries
    requests = (await queries.list(view.tenant_id, which, limit=MAX_PAGE_SIZE)).data
    waiting = (each for each in requests if each.status is FollowUpStatus.WAITING)
    return Counter((each.product_id, each.product_name) for each in waiting).most_common(5)


@router.get("/export")
async def export_products(view: CurrentView, format: SheetFormat = SheetFormat.XLSX) -> Response:
    view.caller.require_right(Right.EXPORT)
    await audit_export(view.request, view.caller, view.tenant_id, ExportKind.PRODUCTS)
    sheets = replace(view.services.catalogue_sheets, files=TranslatedFiles())
    content = sheets.export_file(
        view.tenant_id, format, with_cost=view.caller.may(Scope.PRODUCTS_WRITE)
    )
    return sheet_download(content, "products", format)


@router.get("/new")
async def new_product_page(view: CurrentView) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    return await view.page(
        "console/products/new.html",
        categories=await _categories(view),
        counts_stock=await view.services.stock.counts_stock(view.tenant_id),
        step_choices=step_choices(),
    )


@router.post("/new/upload")
async def create_product(view: CurrentView, form: Annotated[NewProductForm, Form()]) -> Response:
    """Create a product with its photos, and with one variant or a grid of them."""
    view.require(Scope.PRODUCTS_WRITE)
    fields = await view.request.form()
    grid = GridForm.read(fields, view.shop.currency)
    if grid.axes:
        variants = grid_drafts(grid, form.name)
    else:
        variants = [single_draft(fields, view.shop.currency, form.name)]
    terms = _product_terms(view, form, fields)
    await require_agreement(view, _draft_warnings(fields, variants, form.name))

    images = await store_photos(view, form.photos)
    axes, more_images = await grid.store_photos(view, len(images))
    images = list(dict.fromkeys(images + more_images))
    draft = ProductDraft(variants=variants, images=images, axes=axes, **terms)
    try:
        async with all_or_nothing():
            await view.services.products.create(view.tenant_id, draft)
            if (counts := counting_answer(fields)) is not None:
                await view.services.stock.set_counts_stock(view.tenant_id, counts)
    except SkuTaken as error:
        raise _sku_error(error) from error
    return done(_("Product added"), go_to=after_step(view, "/console/products"))


@router.get("/{product_id}")
async def product_page(view: CurrentView, product_id: ProductId) -> Response:
    product = await view.services.product_queries.get(view.tenant_id, product_id)
    model = max(product.variants, key=lambda variant: (not variant.pack, variant.active))
    return await view.page(
        "console/products/product.html",
        model=model,
        counted=await _starts_counted(view, model.stock_mode),
        product=product,
        choices=[("", _("All")), *((v, v) for axis in product.axes[:1] for v in axis.values)],
        step_choices=step_choices(),
        deposit=deposit_input(product.deposit, view.shop.currency),
        categories=await _categories(view),
    )


@router.get("/{product_id}/quick")
async def quick_edit_dialog(view: CurrentView, product_id: ProductId, focus: str = "") -> Response:
    view.require(Scope.STOCK_WRITE)
    product = await view.services.product_queries.get(view.tenant_id, product_id)
    shelves = await view.services.stock_queries.shelves(view.tenant_id, [product_id])
    return view.fragment(
        "console/products/quick.html", product=product, shelves=shelves, focus=focus
    )


@router.post("/{product_id}")
async def save_product(
    view: CurrentView, product_id: ProductId, form: Annotated[ProductForm, Form()]
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    changes = _product_terms(view, form, await view.request.form())
    await view.services.products.update(view.tenant_id, product_id, **changes)
    return done(_("Product saved"), reload=True)


@router.post("/{product_id}/archive")
async def archive_product(view: CurrentView, product_id: ProductId) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    await view.services.products.retire(view.tenant_id, product_id)
    return done(_("Product archived"))


@router.post("/{product_id}/delete")
async def delete_product(view: CurrentView, product_id: ProductId) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    if await view.services.products.delete(view.tenant_id, product_id):
        return done(_("Product deleted"), go_to="/console/products")
    return done(_("Archived instead: an order, basket, voucher or broadcast has this product."))


@router.post("/{product_id}/duplicate")
async def duplicate_product(
    view: CurrentView, product_id: ProductId, form: Annotated[CopyForm, Form()]
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    copy = await view.services.variants.duplicate(view.tenant_id, product_id, **form.model_dump())
    return done(_("This is the copy"), go_to=f"/console/products/{copy.id}")


@router.post("/{product_id}/restore")
async def restore_product(view: CurrentView, product_id: ProductId) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    await view.services.products.update(view.tenant_id, product_id, active=True)
    return done(_("The product is on sale again"))


@router.post("/{product_id}/photos/upload")
async def add_photos(
    view: CurrentView, product_id: ProductId, photos: list[UploadFile]
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.services.products.get(view.tenant_id, product_id)
    paths = await store_photos(view, photos, existing=len(product.images))
    async with all_or_nothing():
        for path in paths:
            await view.services.products.add_image(view.tenant_id, product_id, path)
    return done(_("Photo added"))


@router.post("/{product_id}/photos/first")
async def show_photo_first(view: CurrentView, product_id: ProductId, path: str) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.services.products.get(view.tenant_id, product_id)
    images = sorted(product.images, key=lambda image: image != path)
    await view.services.products.update(view.tenant_id, product_id, images=images)
    return done(_("Main photo changed"))


@router.post("/{product_id}/photos/remove")
async def remove_photo(view: CurrentView, product_id: ProductId, path: str) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.services.products.get(view.tenant_id, product_id)
    images = [image for image in product.images if image != path]
    await view.services.products.update(view.tenant_id, product_id, images=images)
    return done(_("Photo removed"))


@router.post("/{product_id}/variants")
async def add_variant(view: CurrentView, product_id: ProductId) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.services.products.get(view.tenant_id, product_id)
    fields = await view.request.form()
    draft = single_draft(fields, view.shop.currency, product.name)
    if not draft.name:
        raise FieldError("variant", _("Give each variant a name."))
    warnings = price_warnings([NewPrice(draft.name, draft.price, unit=draft.unit)])
    warnings += cost_warnings(draft.name, draft.cost, None, draft.price, draft.unit)
    warnings += rounding_warnings(fields, draft.unit)
    await require_agreement(view, warnings)
    try:
        with errors_on("sku", BadProduct):
            await view.services.products.add_variant(view.tenant_id, product_id, draft)
    except SkuTaken as error:
        raise _sku_error(error) from error
    return done(_("Variant added"))


@router.get("/{product_id}/variants/{variant_id}")
async def variant_dialog(
    view: CurrentView, product_id: ProductId, variant_id: VariantId
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.services.products.get(view.tenant_id, product_id)
    variant = product.variant(variant_id)
    return view.fragment(
        "console/products/variant.html",
        product=product,
        variant=variant,
        counted=await _starts_counted(view, variant.stock_mode),
        alike=variants_like(variant, product),
        step_choices=step_choices(variant.unit),
    )


@router.post("/{product_id}/variants/{variant_id}")
async def save_variant(
    view: CurrentView,
    product_id: ProductId,
    variant_id: VariantId,
    form: Annotated[VariantForm, Form()],
) -> Response:
    """Save a variant. With ``for_all``, those of its unit get the terms that were changed."""
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.services.products.get(view.tenant_id, product_id)
    fields = await view.request.form()
    edit = VariantEdit.read(fields, product, product.variant(variant_id), for_all=form.for_all)

    await require_agreement(view, edit.warnings() + rounding_warnings(fields, edit.unit))

    await view.services.variants.change_many(
        view.tenant_id, edit.changes(name=form.name, active=form.active)
    )
    return done(_("Variant saved"))


@router.post("/{product_id}/variants/{variant_id}/price")
async def set_price(
    view: CurrentView,
    product_id: ProductId,
    variant_id: VariantId,
    price: Annotated[str, Form()] = "",
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.services.products.get(view.tenant_id, product_id)
    variant = product.variant(variant_id)
    amount = parse_step_price("price", price, view.shop.currency, variant.unit)
    prices = [
        NewPrice(
            f"{product.name} {variant.name}".strip(),
            amount,
            variant.price,
            variant.unit,
        )
    ]
    await require_agreement(view, price_warnings(prices))
    with errors_on("price", BadProduct):
        await view.services.products.set_price(view.tenant_id, product_id, variant_id, amount)
    return done(_("Price saved"))


@router.post("/{product_id}/variants/{variant_id}/stock")
async def set_stock(
    view: CurrentView,
    product_id: ProductId,
    variant_id: VariantId,
    stock: Annotated[str, Form()] = "",
) -> Response:
    view.require(Scope.STOCK_WRITE)
    product = await view.services.products.get(view.tenant_id, product_id)
    units = parse_steps("stock", stock, product.variant(variant_id).unit)
    await view.services.products.set_available(view.tenant_id, product_id, variant_id, units)
    if not units:
        return done(_("Marked as sold out"))
    sku = product.variant(variant_id).sku
    return await counts_saved(view, view.services.stock_queries, [sku], _("Stock saved"))


@router.post("/{product_id}/sold-out")
async def mark_sold_out(
    view: CurrentView, product_id: ProductId, variant_id: VariantId | None = None
) -> Response:
    view.require(Scope.STOCK_WRITE)
    await view.services.products.set_available(view.tenant_id, product_id, variant_id, 0)
    return done(_("Marked as sold out"))


async def _categories(view: View) -> Sequence[str]:
    return () if view.region else await view.services.catalogue_search.categories(view.tenant_id)


async def _starts_counted(view: View, mode: StockMode) -> bool:
    """Return the state of "Count its stock". For goods made to order, it is the shop's answer."""
    if mode is StockMode.MADE_TO_ORDER:
        return await view.services.stock.counts_stock(view.tenant_id) is not False
    return mode is StockMode.COUNTED


def _product_terms(view: View, form: ProductForm, fields: FormData) -> dict[str, Any]:
    return {
        "name": form.name,
        "category": form.category,
        "description": form.description,
        "deposit": parse_deposit("deposit", form.deposit, view.shop.currency),
        "lead_days": count_in(fields, "lead_days") or 0,
        "min_quantity": count_in(fields, "min_quantity") or 1,
    }


def _draft_warnings(
    fields: FormData, drafts: Sequence[VariantDraft], product_name: str
) -> list[str]:
    """Warn of the doubtful numbers of new variants, which share their unit and terms."""
    first = drafts[0]
    prices = [
        NewPrice(draft.name or product_name, draft.price, unit=draft.unit) for draft in drafts
    ]
    prices += quantity_prices_as_new(first.quantity_prices, first.unit)
    rounded = rounding_warnings(fields, first.unit)
    costs = cost_warnings(product_name, first.cost, None, first.price, first.unit)
    return price_warnings(prices) + costs + rounded


def _sku_error(error: SkuTaken) -> FieldError:
    message = _(
        "The code %(sku)s is already in use. Change the name, or enter another code.",
        sku=error.data["skus"][0],
    )
    return FieldError("sku", message)
