"""A customer's debts, and one payment that settles the oldest first."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Unpack

from commerce_agent.application.queries.debts import DebtQueries
from commerce_agent.application.queries.order_queries import OrderOverviews
from commerce_agent.application.queries.receivables import ReceivableQueries, receivables_of
from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.domain.entities.customer import require_real_customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.payments.debts import by_age, oldest_first, reached_by
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class DebtService:
    receivables: ReceivableQueries
    orders: OrderOverviews
    payments: ManualPaymentService
    debts: DebtQueries

    async def of_customer(
        self, tenant_id: TenantId, customer_id: CustomerId, *, only_receivables: bool = False
    ) -> list[Order]:
        """List a customer's debts, the oldest first. Raises `WalkInCustomer`, `NothingToPay`.

        ``only_receivables`` leaves out the recorded sales that have neither money nor credit.
        """
        require_real_customer(customer_id)
        find = self._find_receivables if only_receivables else self._find
        debts = await find(tenant_id, customer_id)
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

    async def pay(
        self,
        debts: Sequence[Order],
        *,
        method: ManualMethod,
        amount: Money,
        actor: str,
        **options: Unpack[ReceiptOptions],
    ) -> Payment:
        """Book one receipt that pays one customer's debts in turn, as far as it reaches.

        Raises as `ManualPaymentService.record` does.
        """
        fee = options.get("fee")
        reached = reached_by(amount.amount + (fee.amount if fee else 0), debts)
        claims = dict.fromkeys(order.id for order in reached)
        options.setdefault("allow_partial", True)
        options["is_for_debts"] = True
        [payment] = await self.payments.record_many(
            debts[0].tenant_id, claims, method=method, amount=amount, actor=actor, **options
        )
        return payment

    async def _find(self, tenant_id: TenantId, customer_id: CustomerId) -> list[Order]:
        debts = await self.debts.of_customer(tenant_id, customer_id)
        return by_age(await self._load(tenant_id, [debt.order_id for debt in debts]))

    async def _find_receivables(self, tenant_id: TenantId, customer_id: CustomerId) -> list[Order]:
        rows = await receivables_of(self.receivables, tenant_id, customer_id)
        return oldest_first(await self._load(tenant_id, [row.order_id for row in rows]))

    async def _load(self, tenant_id: TenantId, order_ids: Sequence[OrderId]) -> list[Order]:
        overviews = await self.orders.get_many(tenant_id, order_ids)
        return [overview.order for overview in overviews.values()]
