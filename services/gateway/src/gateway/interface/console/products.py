"""The catalogue's pages: the list with inline prices and stock, and each product's editor."""

import re
from collections.abc import Mapping, Sequence
from enum import StrEnum
from typing import Annotated, Final

from fastapi import Form, Query, Response, UploadFile
from starlette.datastructures import FormData

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.domain.entities.product import (
    MAX_STOCK,
    BadProduct,
    ProductDraft,
    SkuTaken,
    VariantDraft,
)
from commerce_agent.domain.services.imports.cells import make_sku, read_grams
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from gateway.application.services.product_images import InvalidProductImage
from gateway.domain.entities.api_key import Right, Scope
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on, parse_money
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.http.audit_actor import audit_export
from gateway.interface.http.files import sheet_download
from gateway.interface.i18n.translations import _

router = console_router("/console/products", Scope.PRODUCTS_READ)

_PAGE_SIZE: Final = 25
_MAX_PHOTOS: Final = 10
_WHOLE_NUMBER: Final = re.compile(r"[0-9]{1,10}|[0-9]{1,3}(?:[.,][0-9]{3}){1,3}")


class Shown(StrEnum):
    """A tab of the list."""

    ON_SALE = ""
    SOLD_OUT = "sold-out"
    ARCHIVED = "archived"


class ProductForm(FormModel):
    name: str
    category: str = ""
    description: str = ""


class NewProductForm(ProductForm):
    photos: Sequence[UploadFile | str] = ()
    """A browser sends empty text if no file was chosen."""


class VariantForm(FormModel):
    name: str = ""
    active: bool = False
    weight: str = ""


@router.get("")
async def products_page(
    view: CurrentView,
    q: Annotated[str, Query(max_length=100)] = "",
    category: str = "",
    show: Shown = Shown.ON_SALE,
    cursor: str | None = None,
) -> Response:
    products = await view.container.product_queries.list(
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
    )


@router.get("/export")
async def export_products(view: CurrentView, format: SheetFormat = SheetFormat.XLSX) -> Response:
    view.caller.require_right(Right.EXPORT)
    await audit_export(view.request, view.caller, view.tenant_id, ExportKind.PRODUCTS)
    content = view.container.catalogue_sheets.export_file(view.tenant_id, format)
    return sheet_download(content, "products", format)


@router.get("/new")
async def new_product_page(view: CurrentView) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    return await view.page("console/products/new.html", categories=await _categories(view))


@router.post("/new/upload")
async def create_product(view: CurrentView, form: Annotated[NewProductForm, Form()]) -> Response:
    """Create a product with its photos and variants, whose fields are numbered: ``price-0``."""
    view.require(Scope.PRODUCTS_WRITE)
    fields = await view.request.form()
    suffixes = [name.removeprefix("price") for name in fields if name.startswith("price-")]
    variants = {suffix: _variant_draft(view, form.name, fields, suffix) for suffix in suffixes}
    if len(variants) > 1 and (unnamed := [key for key, v in variants.items() if not v.name]):
        raise FieldError(f"variant{unnamed[0]}", _("Give each variant a name."))
    draft = ProductDraft(
        name=form.name,
        category=form.category,
        description=form.description,
        variants=list(variants.values()),
        images=await _store_photos(view, form.photos),
    )
    try:
        await view.container.products.create(view.tenant_id, draft)
    except SkuTaken as error:
        raise _sku_error(variants, error) from error
    return done(_("Product added"), go_to="/console/products")


@router.get("/{product_id}")
async def product_page(view: CurrentView, product_id: ProductId) -> Response:
    return await view.page(
        "console/products/product.html",
        product=await view.container.product_queries.get(view.tenant_id, product_id),
        categories=await _categories(view),
    )


@router.post("/{product_id}")
async def save_product(
    view: CurrentView, product_id: ProductId, form: Annotated[ProductForm, Form()]
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    await view.container.products.update(view.tenant_id, product_id, **form.model_dump())
    return done(_("Product saved"), reload=True)


@router.post("/{product_id}/archive")
async def archive_product(view: CurrentView, product_id: ProductId) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    await view.container.products.retire(view.tenant_id, product_id)
    return done(_("Product archived"))


@router.post("/{product_id}/restore")
async def restore_product(view: CurrentView, product_id: ProductId) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    await view.container.products.update(view.tenant_id, product_id, active=True)
    return done(_("The product is on sale again"))


@router.post("/{product_id}/photos/upload")
async def add_photos(
    view: CurrentView, product_id: ProductId, photos: list[UploadFile]
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    products = view.container.products
    product = await products.get(view.tenant_id, product_id)
    for path in await _store_photos(view, photos, existing=len(product.images)):
        await products.add_image(view.tenant_id, product_id, path)
    return done(_("Photo added"))


@router.post("/{product_id}/photos/first")
async def show_photo_first(view: CurrentView, product_id: ProductId, path: str) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.container.products.get(view.tenant_id, product_id)
    images = sorted(product.images, key=lambda image: image != path)
    await view.container.products.update(view.tenant_id, product_id, images=images)
    return done(_("Main photo changed"))


@router.post("/{product_id}/photos/remove")
async def remove_photo(view: CurrentView, product_id: ProductId, path: str) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.container.products.get(view.tenant_id, product_id)
    images = [image for image in product.images if image != path]
    await view.container.products.update(view.tenant_id, product_id, images=images)
    return done(_("Photo removed"))


@router.post("/{product_id}/variants")
async def add_variant(view: CurrentView, product_id: ProductId) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.container.products.get(view.tenant_id, product_id)
    draft = _variant_draft(view, product.name, await view.request.form(), "")
    if not draft.name:
        raise FieldError("variant", _("Give each variant a name."))
    try:
        with errors_on("sku", BadProduct):
            await view.container.products.add_variant(view.tenant_id, product_id, draft)
    except SkuTaken as error:
        raise _sku_error({"": draft}, error) from error
    return done(_("Variant added"))


@router.get("/{product_id}/variants/{variant_id}")
async def variant_dialog(
    view: CurrentView, product_id: ProductId, variant_id: VariantId
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.container.products.get(view.tenant_id, product_id)
    return view.fragment("console/products/variant.html", variant=product.variant(variant_id))


@router.post("/{product_id}/variants/{variant_id}")
async def save_variant(
    view: CurrentView,
    product_id: ProductId,
    variant_id: VariantId,
    form: Annotated[VariantForm, Form()],
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    await view.container.products.update_variant(
        view.tenant_id,
        product_id,
        variant_id,
        name=form.name,
        active=form.active,
        weight_grams=_parse_weight("weight", form.weight),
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
    amount = parse_money("price", price, view.shop.currency)
    with errors_on("price", BadProduct):
        await view.container.products.set_price(view.tenant_id, product_id, variant_id, amount)
    return done(_("Price saved"))


@router.post("/{product_id}/variants/{variant_id}/stock")
async def set_stock(
    view: CurrentView,
    product_id: ProductId,
    variant_id: VariantId,
    stock: Annotated[str, Form()] = "",
) -> Response:
    view.require(Scope.STOCK_WRITE)
    units = _parse_stock("stock", stock)
    await view.container.products.set_available(view.tenant_id, product_id, variant_id, units)
    return done(_("Stock saved") if units else _("Marked as sold out"))


@router.post("/{product_id}/sold-out")
async def mark_sold_out(
    view: CurrentView, product_id: ProductId, variant_id: VariantId | None = None
) -> Response:
    view.require(Scope.STOCK_WRITE)
    await view.container.products.set_available(view.tenant_id, product_id, variant_id, 0)
    return done(_("Marked as sold out"))


async def _categories(view: View) -> Sequence[str]:
    return () if view.region else await view.container.catalogue_search.categories(view.tenant_id)


def _variant_draft(view: View, product_name: str, fields: FormData, suffix: str) -> VariantDraft:
    name, price, stock, sku, weight = (
        str(fields.get(field + suffix, "")).strip()
        for field in ("variant", "price", "stock", "sku", "weight")
    )
    return VariantDraft(
        name=name,
        sku=sku or make_sku(product_name, name),
        price=parse_money(f"price{suffix}", price, view.shop.currency),
        on_hand=_parse_stock(f"stock{suffix}", stock),
        weight_grams=_parse_weight(f"weight{suffix}", weight),
    )


def _sku_error(variants: Mapping[str, VariantDraft], error: SkuTaken) -> FieldError:
    """Place the error at the last variant with a taken SKU, which may have been generated."""
    suffix, sku = [(key, v.sku) for key, v in variants.items() if v.sku in error.data["skus"]][-1]
    message = _(
        "The code %(sku)s is already in use. Change the name, or enter another code.", sku=sku
    )
    return FieldError(f"sku{suffix}", message)


def _parse_stock(field: str, text: str) -> int:
    if _WHOLE_NUMBER.fullmatch(text.strip()):
        units = int(re.sub(r"\D", "", text))
        if units <= MAX_STOCK:
            return units
    raise FieldError(field, _("Enter a whole number, such as 20."))


def _parse_weight(field: str, text: str) -> int:
    grams = read_grams(text) if text else 0
    if grams is None:
        raise FieldError(field, _("Enter the weight in grams, such as 250."))
    return grams


async def _store_photos(
    view: View, photos: Sequence[UploadFile | str], existing: int = 0
) -> list[str]:
    files = [photo for photo in photos if not isinstance(photo, str) and photo.filename]
    if existing + len(files) > _MAX_PHOTOS:
        raise FieldError("photos", _("A product can have %(count)s photos.", count=_MAX_PHOTOS))
    with errors_on("photos", InvalidProductImage):
        paths = [await view.container.pictures.save(view.tenant_id, await f.read()) for f in files]
    return list(dict.fromkeys(paths))
