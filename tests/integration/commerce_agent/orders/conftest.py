"""A shop with a product, over SQL."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest_asyncio

from commerce_agent.application.services.catalogue.product_service import ProductService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.tenants.tenant_service import TenantService
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.product import Product, ProductDraft, VariantDraft
from commerce_agent.domain.services.pricing import ShippingRule
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod, Location
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.persistence.database import Database
from shared.security.crypto import KeyRing
from tests.support.rows import MASTER_KEY

NOW = datetime(2026, 3, 1, 9, 30, tzinfo=UTC)
HOLD = timedelta(minutes=60)
RULE = ShippingRule(flat_fee=12_000, service_fee=1_000)
HOME = Delivery(
    method=DeliveryMethod.SHIPPING,
    address="Jl. Melati 5, Bandung",
    location=Location(-6.921831, 107.607083),
)
MOST = 1_000


@dataclass(frozen=True, kw_only=True)
class OrderShop:
    """One tenant, one customer, and a product with two variants of 10 each."""

    database: Database
    tenant_id: TenantId
    customer: Customer
    product: Product

    def work(self) -> SqlUnitOfWork:
        return SqlUnitOfWork(self.database, self.tenant_id)

    async def another_customer(self) -> Customer:
        customers = CustomerService(partial(SqlUnitOfWork, self.database), lambda: NOW)
        return await customers.create(self.tenant_id, name="Budi")

    async def draft(self, *quantities: int, customer: Customer | None = None) -> Order:
        """A committed basket with so many of each variant."""
        order = Order.start(
            tenant_id=self.tenant_id,
            customer_id=(customer or self.customer).id,
            currency="IDR",
            at=NOW,
        )
        for variant, quantity in zip(self.product.variants, quantities, strict=False):
            order.add(self.product, variant.id, quantity, most=MOST, at=NOW)
        order.set_delivery(HOME)
        if quantities:
            order.show(RULE, at=NOW)
        async with self.work() as work:
            work.orders.add(order)
            await work.commit()
        return order

    async def confirm(self, order: Order) -> None:
        """Reserve and confirm, as one transaction."""
        async with self.work() as work:
            kept = await work.orders.get(order.id)
            number = await work.orders.next_number("2603")
            kept.confirm(kept.recap, number=f"KB-2603-{number:04d}", hold=HOLD, at=NOW)
            await work.stock.reserve(kept)
            await work.commit()


@pytest_asyncio.fixture(loop_scope="session")
async def shop(database: Database) -> OrderShop:
    uow = partial(SqlUnitOfWork, database)
    tenants = TenantService(uow, SqlTenantRegistry(database), KeyRing(MASTER_KEY), lambda: NOW)
    tenant = await tenants.create(slug="kopi-senja", name="Kopi Senja")
    customer = await CustomerService(uow, lambda: NOW).create(tenant.id, name="Sari")
    product = await ProductService(uow, lambda: NOW).create(
        tenant.id,
        ProductDraft(
            name="Kopi Arabika",
            variants=[
                VariantDraft(sku="AR-500", name="500g", price=Money(120_000, "IDR"), on_hand=10),
                VariantDraft(sku="AR-250", name="250g", price=Money(65_000, "IDR"), on_hand=10),
            ],
        ),
    )
    return OrderShop(database=database, tenant_id=tenant.id, customer=customer, product=product)
