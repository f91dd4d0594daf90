"""A shop with a product, over SQL."""

from functools import partial

import pytest_asyncio

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.money import Money
from shared.persistence.database import Database
from shared.security.crypto import KeyRing
from tests.support.commerce.orders import NOW, OrderShop
from tests.support.rows import MASTER_KEY


@pytest_asyncio.fixture(loop_scope="session")
async def shop(database: Database) -> OrderShop:
    uow = partial(SqlUnitOfWork, database)
    tenants = TenantService(uow, SqlTenantRegistry(database), KeyRing(MASTER_KEY), lambda: NOW)
    tenant = await tenants.create(slug="kopi-senja", name="Kopi Senja")
    await tenants.set_shipping(tenant.id, ShippingRule(flat_fee=0))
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
