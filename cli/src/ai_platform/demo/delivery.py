"""A demo shop's delivery rules: its own zones, and the sandbox's couriers elsewhere."""

from datetime import timedelta
from typing import Final

from ai_platform.demo.shop import DemoShop
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.services.delivery.couriers import CourierAccount, RateProvider
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules, Zone
from shared.kernel.ids import TenantId

_PICK_UP_PHONE: Final = "+6280000000000"


def delivery_rules(shop: DemoShop) -> DeliveryRules:
    delivery = shop.delivery
    return DeliveryRules(
        home_city=delivery.city,
        zones=tuple(
            Zone(
                name=zone.name,
                area=Area(cities=tuple(zone.cities)),
                fee=zone.fee,
                fee_per_kg=zone.fee_per_kg,
                is_fallback=zone.is_fallback,
            )
            for zone in delivery.zones
        ),
        default_grams=delivery.default_grams,
        takes_times=delivery.lead_minutes is not None,
        lead_time=timedelta(minutes=delivery.lead_minutes or 0),
        account=CourierAccount(
            provider=RateProvider.SANDBOX,
            origin_postal_code=delivery.postal_code,
            couriers=tuple(delivery.couriers),
            contact_name=shop.name,
            contact_phone=_PICK_UP_PHONE,
            origin_address=shop.address,
        ),
    )


async def seed_delivery_rules(
    uow: UnitOfWorkFactory, tenant_id: TenantId, rules: DeliveryRules
) -> None:
    """Save rules that are known to be valid, without loading the list of regions."""
    async with uow(tenant_id) as work:
        tenant = await work.tenants.get(tenant_id)
        tenant.set_delivery_rules(rules, at=await work.now())
        await work.commit()
