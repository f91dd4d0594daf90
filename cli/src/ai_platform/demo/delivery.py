"""How the demo shop delivers: around Bandung itself, and elsewhere by the sandbox's couriers."""

from datetime import timedelta
from typing import Final

from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.services.delivery.couriers import CourierAccount, RateProvider
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules, Zone
from shared.kernel.ids import TenantId

SHOP_LOCATION: Final = (-6.9175, 107.6091)
DEMO_DELIVERY: Final = DeliveryRules(
    home_city="Bandung",
    zones=(
        Zone(name="Bandung dan Cimahi", area=Area(cities=("Bandung", "Cimahi")), fee=0),
        Zone(
            name="Jawa Barat dan Jakarta",
            area=Area(cities=("Jawa Barat", "Jakarta")),
            fee=15_000,
            fee_per_kg=10_000,
            is_fallback=True,
        ),
    ),
    default_grams=300,
    takes_times=True,
    lead_time=timedelta(minutes=15),
    account=CourierAccount(
        provider=RateProvider.SANDBOX,
        origin_postal_code="40111",
        couriers=("jne", "jnt", "sicepat"),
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
