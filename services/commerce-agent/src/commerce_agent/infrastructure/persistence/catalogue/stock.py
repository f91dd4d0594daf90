"""Stock in SQL: one conditional UPDATE per SKU, and a movement row for each change."""

from collections import Counter
from collections.abc import Mapping
from typing import Any

from sqlalchemy import bindparam, insert, select, update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.infrastructure.persistence.base.bulk import insert_many
from commerce_agent.infrastructure.persistence.orders.tables import stock_movements
from commerce_agent.infrastructure.persistence.tables import variants
from shared.kernel.ids import TenantId, new_id

_BY_ID = (
    variants.c.tenant_id == bindparam("tenant"),
    variants.c.id == bindparam("variant"),
)
_QUANTITY = bindparam("wanted", type_=variants.c.reserved.type)
_RESERVE = (
    update(variants)
    .where(*_BY_ID, variants.c.on_hand - variants.c.reserved >= _QUANTITY)
    .values(reserved=variants.c.reserved + _QUANTITY)
)
_RELEASE = update(variants).where(*_BY_ID).values(reserved=variants.c.reserved - _QUANTITY)
_CONSUME = _RELEASE.values(on_hand=variants.c.on_hand - _QUANTITY)
_PUT_BACK = update(variants).where(*_BY_ID).values(on_hand=variants.c.on_hand + _QUANTITY)
_LOCK = select(variants.c.id).where(*_BY_ID).with_for_update(key_share=True)
_MOVEMENT = insert(stock_movements)
_AVAILABLE = select(variants.c.on_hand - variants.c.reserved).where(*_BY_ID)


class SqlStock:
    """SQL implementation of `Stock`."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        self._connection = connection
        self._tenant_id = tenant_id

    async def reserve(self, order: Order) -> None:
        if order.is_test:
            await self._require_available(order)
        for (sku, variant_id), wanted in _to_move(order):
            if not await self._update(_RESERVE, variant_id, wanted):
                left = await self._connection.scalar(_AVAILABLE, self._key(variant_id))
                raise OutOfStock(sku=sku, wanted=wanted, available=left or 0)
            await self._record_movement(order, variant_id, "reserved", reserved=wanted)

    async def try_reserve(self, order: Order) -> bool:
        await self.lock(order)
        try:
            await self._require_available(order)
        except OutOfStock:
            return False
        await self.reserve(order)
        return True

    async def lock(self, *orders: Order) -> None:
        for _, variant_id in sorted({key for each in orders for key, _ in _to_move(each)}):
            await self._connection.execute(_LOCK, self._key(variant_id))

    async def release(self, order: Order) -> None:
        for (_, variant_id), wanted in _to_move(order):
            await self._update(_RELEASE, variant_id, wanted)
            await self._record_movement(order, variant_id, "released", reserved=-wanted)

    async def consume(self, order: Order) -> None:
        for (_, variant_id), wanted in _to_move(order):
            await self._update(_CONSUME, variant_id, wanted)
            await self._record_movement(
                order, variant_id, "consumed", reserved=-wanted, on_hand=-wanted
            )

    async def put_back(self, order: Order) -> None:
        for (_, variant_id), wanted in _to_move(order):
            await self._update(_PUT_BACK, variant_id, wanted)
            await self._record_movement(order, variant_id, "returned", on_hand=wanted)

    async def _require_available(self, order: Order) -> None:
        for (sku, variant_id), quantity in _sorted(order):
            available = await self._connection.scalar(_AVAILABLE, self._key(variant_id)) or 0
            if available < quantity:
                raise OutOfStock(sku=sku, wanted=quantity, available=available)

    async def _update(self, statement: Any, variant_id: VariantId, wanted: int) -> bool:
        result = await self._connection.execute(
            statement, self._key(variant_id) | {"wanted": wanted}
        )
        return bool(result.rowcount)

    async def _record_movement(
        self, order: Order, variant_id: VariantId, kind: str, *, reserved: int = 0, on_hand: int = 0
    ) -> None:
        await self._connection.execute(
            _MOVEMENT,
            {
                "tenant_id": self._tenant_id,
                "id": new_id(),
                "variant_id": variant_id,
                "kind": kind,
                "on_hand": on_hand,
                "reserved": reserved,
                "order_id": order.id,
            },
        )

    def _key(self, variant_id: VariantId) -> dict[str, Any]:
        return {"tenant": self._tenant_id, "variant": variant_id}


def _to_move(order: Order) -> list[tuple[tuple[str, VariantId], int]]:
    return [] if order.is_test else _sorted(order)


def _sorted(order: Order) -> list[tuple[tuple[str, VariantId], int]]:
    """Return the quantity per variant, sorted by SKU, which is the lock order for all writers."""
    wanted: Counter[tuple[str, VariantId]] = Counter()
    for line in order.lines:
        wanted[line.sku, line.variant_id] += line.quantity
    return sorted(wanted.items())


async def record_stock_adjustments(
    connection: AsyncConnection, tenant_id: TenantId, added: Mapping[VariantId, int]
) -> None:
    """Record stock movements for manual changes to the quantity on hand."""
    rows = [
        {
            "tenant_id": tenant_id,
            "id": new_id(),
            "variant_id": variant_id,
            "kind": "counted",
            "on_hand": number,
            "reserved": 0,
        }
        for variant_id, number in added.items()
        if number
    ]
    await insert_many(connection, stock_movements, rows)
