"""Shipping labels for many orders."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from commerce_agent.application.services.delivery.terms import has_weights, weigh
from commerce_agent.application.services.shipments.packing import (
    PackingService,
    StepOutcome,
    require_no_blocker,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.services.shipments.labels import Party, ShippingLabel, shipping_label
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class ShippingLabelService:
    uow: UnitOfWorkFactory
    packing: PackingService

    async def labels(
        self, tenant_id: TenantId, order_ids: Sequence[OrderId] | None
    ) -> tuple[list[ShippingLabel], list[StepOutcome]]:
        """Return the labels of the orders, or of all that are ready, and the orders that get none.

        Raises `OrderNotFound`, `TooManyOrders`.
        """
        chosen = await self.packing.select(tenant_id, order_ids)
        labels = []
        skipped = []
        async with self.uow(tenant_id) as uow:
            shop = await _shop(uow, tenant_id)
            latest = await uow.shipments.latest_of([each.order.id for each in chosen])
            for each in chosen:
                order = each.order
                customer = Party(each.customer_name or "", each.customer_phone or "")
                lines = order.refunds.remaining(order.lines)
                parcel = latest.get(order.id)
                grams = await weigh(uow, lines)
                try:
                    await require_no_blocker(uow, order)
                    label = shipping_label(order, parcel, shop=shop, customer=customer, grams=grams)
                    is_known = (parcel and parcel.status.is_live) or await has_weights(uow, lines)
                    labels.append(replace(label, is_weight_known=is_known))
                except Conflict as error:
                    skipped.append(StepOutcome(order.id, order.number, error))
        return labels, skipped


async def _shop(uow: UnitOfWork, tenant_id: TenantId) -> Party:
    tenant = await uow.tenants.get(tenant_id)
    if (account := tenant.delivery.account) and account.can_book:
        return Party(tenant.name, account.contact_phone, account.origin_address)
    phones = (each.phone for each in await uow.channels.all() if each.phone)
    return Party(tenant.name, next(phones, ""), tenant.profile.address)
