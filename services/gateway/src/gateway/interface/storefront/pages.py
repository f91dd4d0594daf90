"""Routes of the public catalogue: products, the basket and photos. They work without scripts."""

from collections.abc import AsyncIterator
from functools import partial
from typing import Annotated, Any, Final
from urllib.parse import quote
from uuid import UUID

from fastapi import APIRouter, Depends, Form, Request
from starlette.responses import RedirectResponse, Response

from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.domain.services.customer_texts.storefront import basket_message, storefront_path
from commerce_agent.domain.services.orders.terms import minimum_unit
from commerce_agent.domain.services.public_address import PublicAddress
from commerce_agent.domain.value_objects.catalogue.axes import image_of
from commerce_agent.domain.value_objects.ids import ProductId
from gateway.application.services.storefront.basket import (
    Basket,
    BasketLine,
    Pick,
    basket_lines,
    option_code,
    read_cookie,
    write_cookie,
)
from gateway.application.services.storefront.catalogue import (
    Selection,
    Storefront,
    StorefrontCatalogue,
)
from gateway.application.services.storefront.images import StorefrontImages
from gateway.crm.dependencies import Service, get_container
from gateway.interface.http.origin import client_address
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _, use_language
from gateway.interface.pages import page
from gateway.interface.storefront.fields import read_options, read_steps, ticked_codes
from gateway.interface.storefront.picker import Picker
from shared.kernel import limits
from shared.kernel.errors import Invalid
from shared.kernel.money import Money

router = APIRouter(prefix=storefront_path("{slug}"), include_in_schema=False, dependencies=PUBLIC)

_COOKIE: Final = "basket"
_COOKIE_SECONDS: Final = 14 * 24 * 3600
_IMAGE_COST: Final = 0.2
_SEARCH_COST: Final = 2

Catalogue = Service[StorefrontCatalogue]


async def _open(slug: str, request: Request, catalogue: Catalogue) -> AsyncIterator[Storefront]:
    """Admit the visitor, and switch to the shop's language."""
    visitor = client_address(request, get_container(request).settings.http.trusted_proxies)
    cost: float = _SEARCH_COST if request.query_params.get("q") else 1
    if "size" in request.path_params:
        cost = _IMAGE_COST
    shop = await catalogue.open(slug, visitor=visitor or "", cost=cost)
    request.scope["state"]["language"] = shop.tenant.language  # for error pages
    with use_language(shop.tenant.language):
        yield shop


Shop = Annotated[Storefront, Depends(_open)]


@router.api_route("", methods=["GET", "HEAD"])
async def products_page(
    request: Request,
    shop: Shop,
    catalogue: Catalogue,
    *,
    q: str = "",
    category: str = "",
    before: UUID | None = None,
) -> Response:
    selection = Selection(category=category, before=ProductId(before) if before else None)
    if query := " ".join(q.split())[: limits.SEARCH]:
        selection = Selection(query=query)
    listing = await catalogue.listing(shop, selection)
    return _page(request, shop, "products", selection=selection, listing=listing)


@router.api_route("/products/{product_id}", methods=["GET", "HEAD"])
async def product_page(
    product_id: UUID, request: Request, shop: Shop, catalogue: Catalogue
) -> Response:
    product = await _product(catalogue, shop, product_id)
    return _product_page(request, shop, product) if product else _gone_page(request, shop)


@router.post("/products/{product_id}")
async def add_to_basket(
    product_id: UUID,
    request: Request,
    shop: Shop,
    catalogue: Catalogue,
    quantity: Annotated[str, Form()] = "1",
) -> Response:
    product = await _product(catalogue, shop, product_id)
    if product is None:
        return _gone_page(request, shop)
    form = await request.form()
    picker = Picker.of(product)
    values = tuple(str(form.get(f"axis{number}", "")) for number in range(len(picker.axes)))
    error_page = partial(
        _product_page, request, shop, product, chosen=values, codes=ticked_codes(form), typed=form
    )
    variant = picker.variants.get(values)
    if variant is None or not variant.in_stock:
        return error_page(problem=_("This choice is not available. Please choose another."))

    basket = _basket(request)
    max_quantity = shop.tenant.selling.max_units_of(product)
    try:
        pick = Pick(product.id, variant.id, read_options(form, product), variant.unit.is_divisible)
        held = basket.get(pick, 0)
        added = read_steps(quantity, variant.unit, max_quantity=max_quantity, held=held)
        if not added:
            return error_page(problem=_("Enter a quantity above 0."))
        basket[pick] = held + added
        return _save(_to_basket(shop), request, shop, basket)
    except Invalid as error:
        return error_page(problem=error_message(error))


@router.get("/basket")
async def basket_page(request: Request, shop: Shop, catalogue: Catalogue) -> Response:
    return _basket_page(request, shop, await _lines(request, shop, catalogue))


@router.post("/basket")
async def change_basket(
    request: Request,
    shop: Shop,
    catalogue: Catalogue,
    line: Annotated[str, Form()] = "",
    quantity: Annotated[str, Form()] = "0",
) -> Response:
    """Set the quantity of one line, or without ``line``, empty the basket."""
    if not line:
        return _save(_to_basket(shop), request, shop, {})

    lines = await _lines(request, shop, catalogue)
    changed = next((held for held in lines if held.pick.key == line), None)
    if changed is None:
        return _to_basket(shop)

    basket = _basket(request)
    max_quantity = shop.tenant.selling.max_units_of(changed.product)
    try:
        basket[changed.pick] = read_steps(quantity, changed.variant.unit, max_quantity=max_quantity)
    except Invalid as error:
        problem = error_message(error)
        return _basket_page(request, shop, lines, key=line, quantity=quantity, problem=problem)
    return _save(_to_basket(shop), request, shop, basket)


@router.get("/images/{size}/{path:path}")
async def photo(size: str, path: str, shop: Shop, images: Service[StorefrontImages]) -> Response:
    data = await images.get(shop.tenant.id, path, size)
    headers = {"cache-control": "public, max-age=31536000, immutable"}
    return Response(data, media_type="image/jpeg", headers=headers)


async def _product(
    catalogue: StorefrontCatalogue, shop: Storefront, wanted: UUID
) -> ProductRow | None:
    return next(iter(await catalogue.products(shop, [ProductId(wanted)])), None)


def _gone_page(request: Request, shop: Storefront) -> Response:
    """Answer an old link, such as one in an Instagram post, with a way into the shop."""
    response = _page(request, shop, "gone")
    response.status_code = 404
    return response


def _product_page(
    request: Request, shop: Storefront, product: ProductRow, **rejected_form: Any
) -> Response:
    form = {"problem": "", "chosen": (), "codes": (), "typed": {}} | rejected_form
    response = _page(request, shop, "product", product=product, picker=Picker.of(product), **form)
    response.status_code = 422 if rejected_form else 200
    return response


async def _lines(
    request: Request, shop: Storefront, catalogue: StorefrontCatalogue
) -> list[BasketLine]:
    basket = _basket(request)
    products = await catalogue.products(shop, (pick.product_id for pick in basket))
    return basket_lines(basket, products)


def _basket_page(
    request: Request, shop: Storefront, lines: list[BasketLine], **rejected: str
) -> Response:
    tenant = shop.tenant
    available = [line for line in lines if line.variant.in_stock]
    message = basket_message(
        (line.item(tenant.language) for line in available),
        shop=tenant.name,
        url=_origin(request) + storefront_path(tenant.slug),
        language=tenant.language.value,
    )
    response = _page(
        request,
        shop,
        "basket",
        lines=lines,
        has_lost_lines=len(lines) < len(_basket(request)),
        total=sum((line.priced.amount for line in available), Money(0, tenant.currency)),
        can_order=bool(available) and not any(line.is_below_minimum for line in lines),
        order_url=_chat_url(shop, message),
        rejected=rejected,
    )
    response.status_code = 422 if rejected else 200
    response.headers["cache-control"] = "private, no-store"
    return _save(response, request, shop, {line.pick: line.priced.quantity for line in lines})


def _page(request: Request, shop: Storefront, name: str, **values: Any) -> Response:
    home = storefront_path(shop.tenant.slug)
    address = PublicAddress.of(shop.tenant)
    return page(
        f"storefront/{name}.html",
        shop=shop.tenant,
        categories=shop.categories,
        home=home,
        origin=_origin(request),
        chat_url=_chat_url(shop),
        photo=lambda path, size="small": f"{home}/images/{size}/{quote(path)}",
        place=address.shown,
        without_address=address.apply,
        image_of=image_of,
        max_units=shop.tenant.selling.max_units_of,
        minimum_unit=minimum_unit,
        option_code=option_code,
        **values,
    )


def _origin(request: Request) -> str:
    return get_container(request).settings.http.browser_url


def _chat_url(shop: Storefront, message: str = "") -> str | None:
    if shop.channel is None:
        return None
    query = f"?text={quote(message, safe='')}" if message else ""
    if shop.channel.capabilities.simulated:
        return f"/simulator/{shop.tenant.slug}{query}"
    return f"https://wa.me/{(shop.channel.phone or '').lstrip('+')}{query}"


def _basket(request: Request) -> Basket:
    return read_cookie(request.cookies.get(_COOKIE, ""))


def _to_basket(shop: Storefront) -> Response:
    return RedirectResponse(f"{storefront_path(shop.tenant.slug)}/basket", status_code=303)


def _save(response: Response, request: Request, shop: Storefront, basket: Basket) -> Response:
    """Store the basket in the browser. Raises `BasketFull`."""
    cookie = write_cookie(basket)
    response.set_cookie(
        _COOKIE,
        cookie,
        max_age=_COOKIE_SECONDS if cookie else 0,
        path=storefront_path(shop.tenant.slug),
        secure=_origin(request).startswith("https:"),
    )
    return response
