"""Methods on orders that the platform no longer uses."""

from commerce_agent.application.ports.turns.shop_agent import Effect
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import CustomerId, ProductId, VariantId
from commerce_agent.infrastructure.persistence.orders.repository import SqlOrderRepository
from commerce_agent.infrastructure.persistence.orders.tables import orders
from shared.kernel.ids import TenantId

AWAITS_CASH = orders.c.awaits_cash


async def put_in_basket(
    self: OrderService,
    tenant_id: TenantId,
    customer_id: CustomerId,
    *,
    product_id: ProductId,
    variant_id: VariantId,
    quantity: int,
    effect: Effect[Order] | None = None,
) -> Order:
    """Run `open_draft` and `add_item` in one transaction. Raises as they do."""
    lines = [(product_id, variant_id, quantity)]
    return await self.put_all_in_basket(tenant_id, customer_id, lines, effect=effect)


async def find_by_number(self: SqlOrderRepository, number: str) -> Order | None:
    return await self._first(orders.c.number == number)
