"""Goods received, lost or sold elsewhere, goods sold out today, and the shop's stock settings."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from uuid import UUID

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.services.variants import commit_edits, end_of_today
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import StandingChanged
from commerce_agent.domain.entities.activity.stock import LossRecorded
from commerce_agent.domain.entities.catalogue.errors import VariantNotFound
from commerce_agent.domain.entities.catalogue.variant import Variant, validate_price, validate_stock
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.average_cost import average_cost, step_cost
from commerce_agent.domain.services.catalogue.stock_use import content_of
from commerce_agent.domain.value_objects.catalogue.stock import MovementKind, StockCause, StockMode
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.domain.value_objects.orders.selling import SellingRules
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.clock import Clock
from shared.kernel.errors import Conflict, Detail, Invalid
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId
from shared.kernel.money import Price

_BATCH_SIZE = 200


class BadGoodsReceipt(Invalid):
    code = "bad_goods_receipt"
    message = "Enter the number of units, once for each variant."


class GoodsReceiptBooked(Conflict):
    code = "goods_receipt_booked"
    message = "This was already recorded with other quantities. Check the stock history."


@dataclass(frozen=True, slots=True)
class ReceivedGoods:
    sku: str
    quantity: Exact
    cost: Price | None = None
    """Of one step or pack. It enters the average cost of the stock."""


@dataclass(slots=True)
class _StockChange:
    """The steps that a receipt adds to one count, from loose units and packs together."""

    product: Product
    variant: Variant
    steps: Exact = 0
    costed_steps: Exact = 0
    value: Exact = 0
    """The cost of all ``costed_steps``, in minor units."""

    @property
    def cost(self) -> Price | None:
        if not self.costed_steps:
            return None
        amount = step_cost(self.value, self.costed_steps, steps=self.variant.unit.steps)
        return Price.of(amount, self.variant.price.currency)

    def apply(self, *, at: datetime) -> None:
        variant = self.variant
        left = variant.stock
        if variant.track_stock and left + self.steps < 0:
            name = f"{self.product.name} {variant.name}".strip()
            text = Detail(
                "%(name)s has only %(count)s available", name=name, count=variant.unit.detail(left)
            )
            raise OutOfStock(
                text, unit=variant.unit, sku=variant.sku, wanted=-self.steps, available=left
            )
        self.product.set_stock(variant.id, variant.on_hand + self.steps, at=at)

        if (cost := self.cost) is not None:
            before = None if variant.cost is None else variant.cost.amount
            average = average_cost(
                left, before, added=self.steps, added_cost=cost.amount, steps=variant.unit.steps
            )
            self.product.change_variant(variant.id, cost=Price.of(average, cost.currency), at=at)


def _changes(
    products: Sequence[Product], goods: Sequence[ReceivedGoods], sign: int
) -> list[_StockChange]:
    by_sku = {
        variant.sku: _StockChange(product, variant)
        for product in products
        for variant in product.variants
    }
    for item in goods:
        if item.sku not in by_sku:
            raise VariantNotFound(Detail("no variant has the SKU %(sku)s", sku=item.sku))

        variant = by_sku[item.sku].variant
        (NO_UNIT if variant.pack else variant.unit).require_recordable(item.quantity)
        content = content_of(variant)
        change = by_sku[content.sku]
        change.steps += sign * item.quantity * content.count
        if item.cost is not None:
            cost = validate_price(item.cost, variant.price.currency, variant.unit)
            change.value += item.quantity * cost.amount
            change.costed_steps += item.quantity * content.count
    return [change for change in by_sku.values() if change.steps]


async def restock_voided(uow: UnitOfWork, order: Order) -> None:
    """Make the stock and all costs what they would be had the locked order never been placed.

    Call it once, instead of `Stock.release` or `Stock.put_back`, whatever the order's status is.
    Goods that a later count has seen on the shelf are not added a second time.
    """
    await uow.stock.void(order, left_at=await _left_at(uow, order))


async def _left_at(uow: UnitOfWork, order: Order) -> datetime | None:
    """Return when the goods left the shop, without the times that an earlier undo took back."""
    if not order.fulfilment_status.is_dispatched:
        return None
    own = {stored.id for stored in await uow.activity.undone_now()}
    put_back = [
        stored.undone.created_at
        for stored in await uow.activity.history(order.id, StandingChanged)
        if stored.undone and stored.id not in own and isinstance(stored.step, StandingChanged)
        if stored.step.has_dispatched
    ]
    times = await uow.orders.delivery_times(order.id)
    return next((at for at in times if all(at > undone for undone in put_back)), None)


@dataclass(frozen=True, slots=True)
class StockService:
    """Stock operations for staff."""

    uow: UnitOfWorkFactory
    now: Clock

    async def receive(
        self,
        tenant_id: TenantId,
        goods_receipt_id: UUID,
        goods: Sequence[ReceivedGoods],
        note: str = "",
    ) -> None:
        """Add delivered units to the stock. Repeating a ``goods_receipt_id`` adds nothing.

        Raises:
            BadGoodsReceipt, GoodsReceiptBooked, VariantNotFound, StockNotTracked, BadProduct,
            BadText, CurrencyMismatch: nothing is changed.
        """
        await self._move(tenant_id, goods_receipt_id, goods, MovementKind.RECEIVED, note)

    async def sell_elsewhere(
        self, tenant_id: TenantId, goods_receipt_id: UUID, goods: Sequence[ReceivedGoods]
    ) -> None:
        """Take available units off the stock, once. Raises `OutOfStock`, and as `receive` does."""
        await self._move(tenant_id, goods_receipt_id, goods, MovementKind.SOLD_ELSEWHERE, "")

    async def _move(
        self,
        tenant_id: TenantId,
        goods_receipt_id: UUID,
        goods: Sequence[ReceivedGoods],
        kind: MovementKind,
        note: str,
    ) -> None:
        sign = 1 if kind is MovementKind.RECEIVED else -1
        skus = {item.sku for item in goods if item.quantity > 0}
        if not skus or len(skus) != len(goods):
            raise BadGoodsReceipt
        note = optional_line(note, field="note", max_length=limits.STOCK_NOTE)
        async with self.uow(tenant_id) as uow:
            products = await uow.products.find_listed(skus=skus, names=(), lock=True)
            changes = _changes(products, goods, sign)
            if booked := await uow.stock.received(goods_receipt_id):
                if booked != {change.variant.id: change.steps for change in changes}:
                    raise GoodsReceiptBooked
                return

            for change in changes:
                change.apply(at=self.now())
            costs = {
                change.variant.id: change.cost for change in changes if change.cost is not None
            }
            uow.products.explain_stock(StockCause(kind, note, goods_receipt_id, costs))
            await commit_edits(uow)

    async def record_losses(self, tenant_id: TenantId, movement_ids: Collection[UUID]) -> None:
        """Make earlier counts a stocktake, as `Stock.record_losses` does. It counts today."""
        async with self.uow(tenant_id) as uow:
            recorded = await uow.stock.record_losses(movement_ids)
            for count_id, variant_id in reversed(list(recorded.items())):
                await uow.activity.note(LossRecorded(variant_id=variant_id, count_id=count_id))
            await uow.commit()

    async def set_sold_out_today(
        self,
        tenant_id: TenantId,
        product_id: ProductId,
        variant_id: VariantId | None,
        *,
        is_sold_out: bool,
    ) -> None:
        """Stop or resume today's sale of one variant, or of all that have no count.

        Raises `ProductNotFound`, and as `Product.set_sold_out` does.
        """
        async with self.uow(tenant_id) as uow:
            product = await uow.products.get(product_id)
            uncounted = [variant for variant in product.variants if not variant.track_stock]
            chosen = [product.variant(variant_id)] if variant_id else uncounted or product.variants

            until = await end_of_today(uow) if is_sold_out else None
            for variant in chosen:
                product.set_sold_out(variant.id, until, at=self.now())
            await commit_edits(uow)

    async def counts_stock(self, tenant_id: TenantId) -> bool | None:
        """Return the shop's answer, or ``None`` to ask."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            has_counts = await uow.products.has_counted_stock()
        return tenant.selling.effective_counts_stock(has_counted_stock=has_counts)

    async def set_counts_stock(self, tenant_id: TenantId, counts: bool) -> None:
        """Store whether the console counts new products. Existing ones stay as they are."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tenant.set_selling_rules(replace(tenant.selling, counts_stock=counts), at=self.now())
            await uow.commit()

    async def switch_counting(self, tenant_id: TenantId, *, counts: bool) -> int:
        """Start or stop counting all goods but those made to order, and return how many products.

        Stored counts stay. Each batch commits by itself, and a repeated call does the rest.
        """
        old = StockMode.NOT_COUNTED if counts else StockMode.COUNTED
        new = StockMode.COUNTED if counts else StockMode.NOT_COUNTED
        async with self.uow(tenant_id) as uow:
            ids = await uow.products.ids_with_stock_mode(old)

        for start in range(0, len(ids), _BATCH_SIZE):
            async with self.uow(tenant_id) as uow:
                batch = await uow.products.find_many(ids[start : start + _BATCH_SIZE], lock=True)
                for product in batch:
                    for variant in product.variants:
                        if variant.stock_mode is old and not variant.pack:
                            product.change_variant(variant.id, stock_mode=new, at=self.now())
                await commit_edits(uow)
        return len(ids)

    async def rules(self, tenant_id: TenantId) -> SellingRules:
        async with self.uow(tenant_id) as uow:
            return (await uow.tenants.get(tenant_id)).selling

    async def low_stock_limit(self, tenant_id: TenantId) -> int | None:
        return (await self.rules(tenant_id)).low_stock_at

    async def set_low_stock_limit(self, tenant_id: TenantId, units: int | None) -> None:
        """Set the limit, in whole units, of variants without their own. Raises `BadProduct`."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            rules = replace(tenant.selling, low_stock_at=units and validate_stock(units))
            tenant.set_selling_rules(rules, at=self.now())
            await uow.commit()
