"""The steps that a form offers, and the dialog that adds a pack."""

from fastapi import Response
from starlette.datastructures import FormData

from commerce_agent.application.services.variants import GridEdit, VariantChange
from commerce_agent.domain.entities.catalogue.variant import Variant, VariantDraft
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.price_warnings import PriceWarning, price_warning
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, USUAL_STEPS, Pack, Unit
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.catalogue.fields import text_in
from gateway.interface.console.catalogue.price_changes import (
    NewPrice,
    price_warnings,
    require_agreement,
)
from gateway.interface.console.catalogue.variant_terms import unit_in
from gateway.interface.console.forms import FieldError, done, errors_on, parse_money, parse_steps
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.formatting.values import money, quantity
from gateway.interface.i18n.translations import _
from shared.kernel.money import Money

router = console_router("/console/products", Scope.PRODUCTS_WRITE)


@router.get("/{product_id}/packs")
async def pack_dialog(view: CurrentView, product_id: ProductId) -> Response:
    product = await view.services.products.get(view.tenant_id, product_id)
    return view.fragment("console/products/pack.html", product=product)


@router.post("/{product_id}/packs")
async def add_pack(view: CurrentView, product_id: ProductId) -> Response:
    """Add a pack. Its content gets a unit and a name if it has none, so that the two differ."""
    product = await view.services.products.get(view.tenant_id, product_id)
    fields = await view.request.form()
    unit = unit_in(fields)
    if not unit.name:
        raise FieldError("unit", _("Enter the pack's unit, such as dus."))

    base = _base_in(fields, product, None)
    with errors_on("base_unit", BadText):
        base_unit = base.unit if base.unit.name else Unit(text_in(fields, "base_unit")).validated()
    if unit.key == base_unit.key:
        raise FieldError("unit", _("A pack needs another unit than its content."))

    pack = _pack_of(base, fields)
    price = parse_money("price", text_in(fields, "price"), view.shop.currency)
    content = quantity(pack.count, base_unit)
    name = _pack_name(product, base, unit, content)
    warnings = price_warnings([NewPrice(name, price, unit=unit)])
    await require_agreement(
        view, warnings or _content_warnings(price, (base.price * pack.count).rounded(), content)
    )

    base_name = base.name or base_unit.name.capitalize()
    edit = GridEdit(
        axes=product.axes,
        added=[VariantDraft(sku="", name=name, price=price, unit=unit, pack=pack)],
        changed=[VariantChange(sku=base.sku, name=base_name, unit_name=base_unit.name)],
    )
    await view.services.variants.save_grid(
        view.tenant_id, product_id, edit, expected_version=product.version
    )
    return done(_("Pack added"))


def step_choices(unit: Unit = NO_UNIT) -> list[Unit]:
    """Return a unit in each step that can be chosen for it, its own among them."""
    offered = {*USUAL_STEPS, unit.orderable_steps} - {1}
    return [Unit(unit.name, steps) for steps in sorted(offered)]


def pack_in(fields: FormData, product: Product, variant: Variant) -> Pack | None:
    """Read the fields ``base`` and ``count`` of an existing variant."""
    return _pack_of(_base_in(fields, product, variant), fields) if text_in(fields, "base") else None


def _base_in(fields: FormData, product: Product, variant: Variant | None) -> Variant:
    for base in product.bases_for(variant):
        if base.sku == text_in(fields, "base"):
            return base
    raise FieldError("base", _("Choose the variant that the pack holds."))


def _pack_of(base: Variant, fields: FormData) -> Pack:
    count = parse_steps("count", text_in(fields, "count"), base.unit)
    if not count:
        raise FieldError("count", _("Enter how much one pack holds, such as 40."))
    return Pack(base.sku, count)


def _pack_name(product: Product, base: Variant, unit: Unit, content: str) -> str:
    """Name a pack "Dus" or "Soto Dus", with its content if that name is taken."""
    prefix = "" if base.name.casefold() == base.unit.key else base.name
    plain = f"{prefix} {unit.name.capitalize()}".strip()
    taken = {variant.name.casefold() for variant in product.variants}
    for name in (plain, f"{plain} {content}"):
        if name.casefold() not in taken:
            return name
    raise FieldError("unit", _("The product already has this pack."))


def _content_warnings(price: Money, loose: Money, content: str) -> list[str]:
    """Warn of a pack's price that is far from that of its content, such as the price of a piece."""
    if price_warning(price, loose) is not PriceWarning.LARGE_CHANGE:
        return []
    warning = _(
        "The pack would cost %(price)s, but %(content)s cost %(loose)s when sold loose.",
        price=money(price),
        content=content,
        loose=money(loose),
    )
    return [warning]
