"""The stock pages: low stock, goods received, lost or sold elsewhere, and a product's history."""

from typing import Annotated
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.application.services.stock import ReceivedGoods
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.catalogue.counts import counting_warning
from gateway.interface.console.catalogue.fields import count_in, first_filled, money_in
from gateway.interface.console.catalogue.price_changes import (
    cost_warnings,
    require_agreement,
    shortened,
)
from gateway.interface.console.forms import FormModel, done, parse_count, parse_steps
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.formatting.values import quantity
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.exact import Exact, Tally
from shared.kernel.ids import new_id

router = console_router("/console/products/stock", Scope.PRODUCTS_READ)


class LimitForm(FormModel):
    low_stock_at: str = Field(default="", max_length=limits.AMOUNT)

    def whole_units(self) -> int | None:
        return parse_count("low_stock_at", self.low_stock_at) if self.low_stock_at else None

    def units(self, unit: Unit) -> Exact | None:
        return parse_steps("low_stock_at", self.low_stock_at, unit) if self.low_stock_at else None


class GoodsReceiptForm(FormModel):
    """The form also has a field ``units-<id>`` for each variant, and may have ``cost-<id>``."""

    receipt_id: UUID
    cost: str = Field(default="", max_length=limits.AMOUNT)
    note: str = Field(default="", max_length=limits.STOCK_NOTE)


class CountingForm(FormModel):
    counts_stock: bool
    for_existing: bool = False


class LossForm(FormModel):
    count: list[UUID] = []


@router.get("")
async def low_stock_page(view: CurrentView, cursor: str | None = None) -> Response:
    rules = await view.services.stock.rules(view.tenant_id)
    return await view.page(
        "console/stock/low.html",
        levels=await view.services.stock_queries.levels(view.tenant_id, low=True, cursor=cursor),
        limit=rules.low_stock_at,
        counts_stock=rules.counts_stock is not False,
    )


@router.post("/limit")
async def set_shop_limit(view: CurrentView, form: Annotated[LimitForm, Form()]) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    await view.services.stock.set_low_stock_limit(view.tenant_id, form.whole_units())
    return done(_("Saved"))


@router.post("/counting")
async def set_counting(view: CurrentView, form: Annotated[CountingForm, Form()]) -> Response:
    stock = view.services.stock
    view.require(Scope.PRODUCTS_WRITE)
    if not form.for_existing:
        await stock.set_counts_stock(view.tenant_id, form.counts_stock)
        return done(_("Saved"))

    await require_agreement(view, [counting_warning(counts=form.counts_stock)])
    await stock.set_counts_stock(view.tenant_id, form.counts_stock)
    changed = await stock.switch_counting(view.tenant_id, counts=form.counts_stock)
    next_page = "/console/products/bulk" if form.counts_stock and changed else "/console/products"
    return done(_("Products changed: %(count)s", count=changed), go_to=next_page)


@router.post("/{product_id:uuid}/today")
async def set_sold_out_today(
    view: CurrentView,
    product_id: ProductId,
    sold_out: bool = True,
    variant_id: VariantId | None = None,
) -> Response:
    view.require(Scope.STOCK_WRITE)
    await view.services.stock.set_sold_out_today(
        view.tenant_id, product_id, variant_id, is_sold_out=sold_out
    )
    return done(_("Sold out until midnight") if sold_out else _("Available again"))


@router.get("/{product_id:uuid}")
async def history_page(
    view: CurrentView,
    product_id: ProductId,
    variant: VariantId | None = None,
    cursor: str | None = None,
) -> Response:
    return await view.page(
        "console/stock/product.html",
        product=await view.services.products.get(view.tenant_id, product_id),
        shelves=await view.services.stock_queries.shelves(view.tenant_id, [product_id]),
        chosen=variant,
        limit=await view.services.stock.low_stock_limit(view.tenant_id),
        movements=await view.services.stock_queries.history(
            view.tenant_id,
            product_id,
            variant_id=variant,
            with_costs=view.caller.may(Scope.PRODUCTS_WRITE),
            cursor=cursor,
        ),
    )


@router.post("/{product_id:uuid}/limit/{variant_id}")
async def set_variant_limit(
    view: CurrentView,
    product_id: ProductId,
    variant_id: VariantId,
    form: Annotated[LimitForm, Form()],
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    product = await view.services.products.get(view.tenant_id, product_id)
    limit = form.units(product.variant(variant_id).unit)
    await view.services.products.update_variant(
        view.tenant_id, product_id, variant_id, low_stock_at=limit
    )
    return done(_("Saved"))


@router.get("/{product_id:uuid}/receive")
async def receive_dialog(view: CurrentView, product_id: ProductId) -> Response:
    view.require(Scope.STOCK_WRITE)
    product = await view.services.product_queries.get(view.tenant_id, product_id)
    return view.fragment("console/stock/receive.html", product=product, receipt_id=new_id())


@router.post("/{product_id:uuid}/receive")
async def receive_goods(
    view: CurrentView, product_id: ProductId, form: Annotated[GoodsReceiptForm, Form()]
) -> Response:
    view.require(Scope.STOCK_WRITE)
    product = await view.services.product_queries.get(view.tenant_id, product_id)
    goods = await _typed_goods(view, product, with_costs=True)
    if any(item.cost is not None for item in goods):
        view.require(Scope.PRODUCTS_WRITE)

    stored = await view.services.products.get(view.tenant_id, product_id)
    await require_agreement(view, _cost_warnings(stored, goods))
    await view.services.stock.receive(view.tenant_id, form.receipt_id, goods, form.note)
    return done(_("Added to the stock: %(count)s", count=_total(product, goods)))


@router.get("/{product_id:uuid}/sold")
async def sold_elsewhere_dialog(view: CurrentView, product_id: ProductId) -> Response:
    view.require(Scope.STOCK_WRITE)
    product = await view.services.product_queries.get(view.tenant_id, product_id)
    return view.fragment("console/stock/sold.html", product=product, receipt_id=new_id())


@router.post("/{product_id:uuid}/sold")
async def sell_elsewhere(
    view: CurrentView, product_id: ProductId, form: Annotated[GoodsReceiptForm, Form()]
) -> Response:
    view.require(Scope.STOCK_WRITE)
    product = await view.services.product_queries.get(view.tenant_id, product_id)
    goods = await _typed_goods(view, product)
    await view.services.stock.sell_elsewhere(view.tenant_id, form.receipt_id, goods)
    return done(_("Taken off the stock: %(count)s", count=_total(product, goods)))


@router.post("/losses")
async def record_losses(view: CurrentView, form: Annotated[LossForm, Form()]) -> Response:
    view.require(Scope.STOCK_WRITE)
    await view.services.stock.record_losses(view.tenant_id, form.count)
    return done(_("Recorded in the profit report.") if form.count else "")


async def _typed_goods(
    view: View, product: ProductRow, *, with_costs: bool = False
) -> list[ReceivedGoods]:
    typed = await view.request.form()
    goods = []
    for variant in product.variants:
        if steps := count_in(typed, f"units-{variant.id}", variant.unit):
            field = first_filled(typed, f"cost-{variant.id}", "cost") if with_costs else None
            cost = money_in(typed, field, view.shop.currency, variant.unit)
            goods.append(ReceivedGoods(variant.sku, steps, cost))
    return goods


def _cost_warnings(product: Product, goods: list[ReceivedGoods]) -> list[str]:
    costs = {item.sku: item.cost for item in goods}
    sentences = []
    for variant in product.variants:
        name = variant.name or product.name
        old = product.cost_of(variant)
        sentences += cost_warnings(name, costs.get(variant.sku), old, variant.price, variant.unit)
    return shortened(list(dict.fromkeys(sentences)))


def _total(product: ProductRow, goods: list[ReceivedGoods]) -> str:
    """Format the sum for each unit, such as ``2 dus + 5 pcs``."""
    units = {variant.sku: variant.unit for variant in product.variants}
    totals: Tally[Unit] = Tally()
    for item in goods:
        totals[units[item.sku]] += item.quantity
    return " + ".join(quantity(steps, unit) for unit, steps in totals.items())
