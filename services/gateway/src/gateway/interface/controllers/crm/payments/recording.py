"""The input that the routes which record money pass to `ReceiptService`."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Annotated

from fastapi import Depends

from commerce_agent.application.services.orders.receipts import NewReceipt
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderOverviews
from gateway.crm.dependencies import CurrentCaller, Service
from gateway.domain.entities.api_key import Right, Scope
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class Recording:
    caller: CurrentCaller
    overviews: Service[SqlOrderOverviews]

    async def new_receipt(
        self,
        tenant: TenantId,
        claims: Mapping[OrderId, Money | None],
        method: ManualMethod,
        amount: Money,
    ) -> NewReceipt:
        """Load the orders, and add the caller's rights. Raises `OrderNotFound`."""
        found = await self.overviews.get_many(tenant, list(claims))
        if found.keys() != claims.keys():
            raise OrderNotFound
        return NewReceipt(
            orders=[found[order_id].order for order_id in claims],
            method=method,
            amount=amount,
            sums={order_id: part for order_id, part in claims.items() if part is not None},
            may_lower_bill=self.caller.may(Scope.PAYMENTS_RECORD),
            may_pay_other_debts=self.caller.has_right(Right.MANAGE_ORDERS),
        )


CurrentRecording = Annotated[Recording, Depends()]
