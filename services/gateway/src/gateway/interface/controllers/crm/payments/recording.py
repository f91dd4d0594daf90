"""How the routes that record money reach `ReceiptService`."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from typing import Annotated

from fastapi import Depends

from commerce_agent.application.queries.order_queries import OrderOverviews
from commerce_agent.application.services.orders.receipts import NewReceipt, ReceiptService
from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.crm.dependencies import CurrentCaller, Service
from gateway.domain.entities.api_key import Right, Scope
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class Recording:
    caller: CurrentCaller
    overviews: Service[OrderOverviews]
    receipts: Service[ReceiptService]

    async def record[T](
        self,
        tenant: TenantId,
        claims: Mapping[OrderId, Money | None],
        method: ManualMethod,
        amount: Money,
        book: Callable[..., Awaitable[T]],
        options: ReceiptOptions,
    ) -> T:
        """Record money with the caller's rights. Sums that are named for orders need no plan."""
        if any(claim is not None for claim in claims.values()):
            return await book(claims, **options)

        found = await self.overviews.get_many(tenant, list(claims))
        if found.keys() != claims.keys():
            raise OrderNotFound
        new = NewReceipt(
            orders=[found[order_id].order for order_id in claims],
            method=method,
            amount=amount,
            may_lower_bill=self.caller.may(Scope.PAYMENTS_RECORD),
            may_pay_other_debts=self.caller.has_right(Right.MANAGE_ORDERS),
        )
        return await self.receipts.record(new, book, **options)


CurrentRecording = Annotated[Recording, Depends()]
