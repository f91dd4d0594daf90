"""A customer's debts, in the order in which a payment settles them."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.application.queries.debts import DebtQueries
from commerce_agent.application.queries.order_queries import OrderOverviews
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.domain.entities.customer import require_real_customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.payments.debts import by_age
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class DebtService:
    orders: OrderOverviews
    debts: DebtQueries

    async def of_customer(self, tenant_id: TenantId, customer_id: CustomerId) -> list[Order]:
        """List a customer's debts, the oldest first. Raises `WalkInCustomer`, `NothingToPay`."""
        require_real_customer(customer_id)
        debts = await self._find(tenant_id, customer_id)
        if not debts:
            raise NothingToPay("This customer has no debt to pay.")
        return debts

    async def beside(self, orders: Sequence[Order]) -> list[Order]:
        """List the other debts that a surplus on these orders can pay, the oldest first."""
        first = orders[0]
        if first.is_walk_in or first.is_test:
            return []
        if any(order.is_sent_cod or not first.has_same_buyer(order) for order in orders):
            return []  # the money is not one customer's own
        paid = {order.id for order in orders}
        debts = await self._find(first.tenant_id, first.customer_id)
        return [debt for debt in debts if debt.id not in paid]

    async def _find(self, tenant_id: TenantId, customer_id: CustomerId) -> list[Order]:
        debts = await self.debts.of_customer(tenant_id, customer_id)
        overviews = await self.orders.get_many(tenant_id, [debt.order_id for debt in debts])
        return by_age(overview.order for overview in overviews.values())
