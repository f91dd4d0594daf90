"""Routes for the catalogue: products, variants, prices and stock."""

from dataclasses import replace
from typing import Annotated

from fastapi import Depends, Query, Request, Response

from commerce_agent.application.ports.catalogue import CatalogueSearch, SearchResult
from commerce_agent.application.queries.product_queries import ProductQueries, ProductRow
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.variants import VariantService
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from gateway.application.services.product_images import IMAGE_TYPES, ProductImageService
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.files import file_body
from gateway.interface.schemas.catalogue import (
    ProductCreate,
    ProductDeletionResponse,
    ProductDuplicate,
    ProductResponse,
    ProductSearchResponse,
    ProductUpdate,
    VariantBulkResponse,
    VariantBulkUpdate,
    VariantCreate,
    VariantUpdate,
    new_on_hand,
)
from gateway.interface.schemas.common import (
    Cursor,
    ExpectedVersion,
    Limit,
    PageOf,
    page_of,
    with_etag,
)
from gateway.interface.schemas.units import price_of, unrounded
from shared.kernel import limits
from shared.kernel.ids import TenantId

router = tenant_router("/products", tag="products")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.PRODUCTS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.PRODUCTS_WRITE))]
StockWriter = Annotated[TenantId, Depends(PathTenant(Scope.STOCK_WRITE))]


@router.post("", status_code=201, response_model=ProductResponse, responses=errors(409))
async def create_product(
    body: ProductCreate, tenant: Writer, products: Service[ProductService], response: Response
) -> Product:
    """Create a product with its variants.

    Returns 409 `sku_taken` if the shop already uses a SKU and 422 `currency_mismatch` if a price is
    not in the shop's currency.
    """
    product = await products.create(tenant, body.draft())
    response.headers["location"] = f"/v1/crm/tenants/{tenant}/products/{product.id}"
    return with_etag(response, product)


@router.get("")
async def list_products(
    tenant: Reader,
    catalogue: Service[ProductQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
    category: Annotated[str | None, Query(max_length=limits.CATEGORY)] = None,
    active: bool | None = None,
    search: Annotated[
        str | None, Query(max_length=limits.SEARCH, description="Parts of a name, category or SKU.")
    ] = None,
    sold_out: Annotated[bool, Query(description="Only those with a sold-out variant.")] = False,
) -> PageOf[ProductResponse]:
    """List products in order of creation, including inactive ones."""
    page = await catalogue.list(
        tenant,
        limit=limit,
        cursor=cursor,
        category=category,
        active=active,
        search=search,
        sold_out=sold_out,
    )
    return page_of(page, ProductResponse.model_validate)


@router.get("/search", response_model=ProductSearchResponse)
async def search_products(
    tenant: Reader,
    catalogue: Service[CatalogueSearch],
    query: Annotated[str, Query(max_length=limits.PRODUCT_QUERY)] = "",
    category: Annotated[str | None, Query(max_length=limits.CATEGORY)] = None,
    limit: Annotated[int, Query(ge=1, le=50)] = 8,
) -> SearchResult:
    """Search the products on sale the way the AI does, tolerating misspellings.

    The query may ask for a price range ("under 30rb", "20-30rb") or an order ("termurah", "most
    expensive", "terlaris"). Best sellers are counted from the paid orders of the last 90 days.
    """
    return await catalogue.search(tenant, query, category=category, limit=limit)


@router.post("/bulk-update", responses=errors(409))
async def update_many_variants(
    body: VariantBulkUpdate,
    tenant: StockWriter,
    variants: Service[VariantService],
    caller: CurrentCaller,
) -> VariantBulkResponse:
    """Set the price, sale or stock of up to 500 variants, by SKU. If one is refused, none changes.

    A price, a sale or a stock mode needs the scope `products:write`. Returns 404
    `variant_not_found` for an unknown SKU.
    """
    sets_terms = any(
        each.price or each.stock_mode or "sale" in each.model_fields_set for each in body.variants
    )
    if sets_terms:
        caller.require(Scope.PRODUCTS_WRITE)
    stored = await variants.by_sku(tenant, [each.sku for each in body.variants])
    changes = [each.change(stored.get(each.sku)) for each in body.variants]
    changed = await variants.change_many(tenant, changes, body.stock_reason)
    return VariantBulkResponse.model_validate({"variants": changed})


@router.get("/{product_id}", response_model=ProductResponse)
async def get_product(
    product_id: ProductId, tenant: Reader, catalogue: Service[ProductQueries], response: Response
) -> ProductRow:
    """Get a product with all its variants."""
    return with_etag(response, await catalogue.get(tenant, product_id))


@router.patch("/{product_id}", response_model=ProductResponse, responses=errors(409, 412))
async def update_product(
    product_id: ProductId,
    body: ProductUpdate,
    tenant: Writer,
    products: Service[ProductService],
    expected: ExpectedVersion,
    response: Response,
) -> Product:
    """Update a product. `active: false` takes it off sale."""
    changes = body.changes()
    if body.option_groups is not None:
        stored = await products.get(tenant, product_id)
        currency = stored.variants[0].price.currency
        changes["option_groups"] = [
            each.group(currency, stored.option_groups) for each in body.option_groups
        ]
    if body.deposit is not None:
        changes["deposit"] = body.deposit.rule()
    if body.axes is not None:
        changes["axes"] = [each.axis() for each in body.axes]
    product = await products.update(tenant, product_id, **changes, expected_version=expected)
    return with_etag(response, product)


@router.delete("/{product_id}", responses=errors(409, 412))
async def delete_product(
    product_id: ProductId,
    tenant: Writer,
    products: Service[ProductService],
    expected: ExpectedVersion,
) -> ProductDeletionResponse:
    """Delete a product, or archive it if an order, a basket, a voucher or a broadcast names it."""
    deleted = await products.delete(tenant, product_id, expected_version=expected)
    return ProductDeletionResponse(deleted=deleted)


@router.post(
    "/{product_id}/duplicate",
    status_code=201,
    response_model=ProductResponse,
    responses=errors(409),
)
async def duplicate_product(
    product_id: ProductId,
    body: ProductDuplicate,
    tenant: Writer,
    variants: Service[VariantService],
    response: Response,
) -> Product:
    """Copy a product under a new name, with new SKUs and no stock."""
    product = await variants.duplicate(tenant, product_id, name=body.name, active=body.active)
    response.headers["location"] = f"/v1/crm/tenants/{tenant}/products/{product.id}"
    return with_etag(response, product)


@router.post(
    "/{product_id}/images",
    status_code=201,
    response_model=ProductResponse,
    responses=errors(409),
    openapi_extra=file_body(*IMAGE_TYPES),
)
async def add_product_image(
    product_id: ProductId,
    request: Request,
    tenant: Writer,
    product_images: Service[ProductImageService],
    response: Response,
) -> Product:
    """Add an image to a product.

    The request body is the file. PATCH the product's `images` to reorder or remove images. Returns
    422 `bad_picture` unless the file is a JPEG, PNG, WebP or GIF image.

    The image is converted, and served under `/media/` without authentication. A product's `images`
    accept only the paths of this shop's uploads and of the demo's images.
    """
    return with_etag(response, await product_images.add(tenant, product_id, await request.body()))


@router.post("/{product_id}/sold-out", response_model=ProductResponse, responses=errors(409))
async def mark_sold_out(
    product_id: ProductId,
    tenant: StockWriter,
    products: Service[ProductService],
    response: Response,
    variant_id: Annotated[VariantId | None, Query(description="By default all variants.")] = None,
) -> Product:
    """Mark a product as sold out. Units that orders have reserved stay reserved."""
    return with_etag(response, await products.set_available(tenant, product_id, variant_id, 0))


@router.post(
    "/{product_id}/variants",
    status_code=201,
    response_model=ProductResponse,
    responses=errors(409, 412),
)
async def add_variant(
    product_id: ProductId,
    body: VariantCreate,
    tenant: Writer,
    products: Service[ProductService],
    expected: ExpectedVersion,
    response: Response,
) -> Product:
    """Add a variant to a product. Returns 409 `sku_taken` if the shop already uses the SKU."""
    product, _ = await products.add_variant(
        tenant, product_id, body.draft(), expected_version=expected
    )
    return with_etag(response, product)


@router.patch(
    "/{product_id}/variants/{variant_id}",
    response_model=ProductResponse,
    responses=errors(409, 412),
)
async def update_variant(
    product_id: ProductId,
    variant_id: VariantId,
    body: VariantUpdate,
    tenant: StockWriter,
    products: Service[ProductService],
    expected: ExpectedVersion,
    response: Response,
    caller: CurrentCaller,
) -> Product:
    """Update a variant's price, sale, stock on hand, name, weight, attributes or active state.

    The scope `stock:write` allows only `on_hand`, `stock_reason` and `sold_out_today`; anything
    else needs `products:write`.
    Returns 409 `stock_below_reserved` if the stock would fall below what orders have reserved, and
    422 `currency_mismatch` if the price is not in the shop's currency.

    With `"stock_reason": "stocktake"`, the cost of missing units counts as a loss in the profit. A
    `sale` returns 422 unless its price is below the regular one and its last day is not over.
    """
    changes = body.changes()
    changes.pop("exact_on_hand", None)
    if changes.keys() - {"on_hand", "stock_reason", "sold_out_today"}:
        caller.require(Scope.PRODUCTS_WRITE)
    stored = (await products.get(tenant, product_id)).variant(variant_id)
    changes["on_hand"] = new_on_hand(body, stored)
    if body.low_stock_at is not None:
        changes["low_stock_at"] = unrounded(body.low_stock_at, stored.low_stock_at)
    if (price := body.price) is not None:
        currency = price.currency or stored.price.currency
        changes["price"] = price_of(price.amount, price.exact_amount, currency, stored.price)
    if body.cost is not None:
        changes["cost"] = body.cost.price(stored.cost)
    if body.quantity_prices is not None:
        steps = [each.step(stored.quantity_prices) for each in body.quantity_prices]
        changes["quantity_prices"] = steps
    if body.sale is not None:
        changes["sale"] = body.sale.sale(stored.sale)
    if body.unit is not None:
        changes["unit"] = replace(stored.unit, **body.unit.changes())
    if body.pack is not None:
        changes["pack"] = body.pack.pack(stored.pack)
    if body.attributes:
        changes["attribute_changes"] = changes.pop("attributes")
    product = await products.update_variant(
        tenant, product_id, variant_id, **changes, expected_version=expected
    )
    return with_etag(response, product)
