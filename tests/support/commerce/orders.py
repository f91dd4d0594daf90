"""A shop with one customer and one product, over SQL."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial

from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod, Location
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from tests.support.servers.postgres import TestDatabase

NOW = datetime(2026, 3, 1, 9, 30, tzinfo=UTC)

HOLD = timedelta(minutes=60)

RULE = ShippingRule(flat_fee=12_000, service_fee=1_000)

HOME = Delivery(
    method=DeliveryMethod.SHIPPING,
    address="Jl. Melati 5, Bandung",
    location=Location(-6.921831, 107.607083),
)

MAJORITY = 1_000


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
            order.add(self.product, variant.id, quantity, max_quantity=MAJORITY, at=NOW)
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


STOCK = "SELECT sku, on_hand, reserved FROM variants ORDER BY sku"

MOVED = """
    SELECT sku, sum(m.on_hand) AS on_hand, sum(m.reserved) AS reserved
    FROM stock_movements m JOIN variants v ON v.id = m.variant_id GROUP BY sku ORDER BY sku
"""


async def stock(database: TestDatabase) -> dict[str, tuple[int, int]]:
    """On hand and reserved by SKU; the movements say the same."""
    rows = {row["sku"]: (row["on_hand"], row["reserved"]) for row in await database.fetch(STOCK)}
    moved = {row["sku"]: (row["on_hand"], row["reserved"]) for row in await database.fetch(MOVED)}
    assert moved == rows
    return rows
