"""A grocery with pieces and cartons of noodles, eggs by the kilo, and an uncounted dish."""

from dataclasses import replace
from functools import partial
from uuid import UUID

import pytest_asyncio

from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import Product, ProductDraft
from commerce_agent.domain.value_objects.catalogue.units import Pack, Unit
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from shared.persistence.database import open_database


def _variant(sku, price, **fields):
    return VariantDraft(sku=sku, price=Money(price, "IDR"), **fields)


_GOODS = {
    "Mie": [
        _variant("DUS", 110_000, name="Dus", unit=Unit("dus"), pack=Pack("PCS", 40)),
        _variant("PCS", 3_000, name="Ecer", unit=Unit("pcs"), on_hand=90),
    ],
    "Telur": [_variant("TELUR", 1_400, unit=Unit("kg", 20), on_hand=200)],
    "Soto": [_variant("SOTO", 15_000, track_stock=False, not_counted=True)],
}


class Grocery:
    def __init__(self, api, shop, database):
        self.api = api
        self.id = shop.id
        self.database = database
        self.uow = partial(SqlUnitOfWork, database)
        self.orders = StaffOrderService(self.uow)
        self.product_ids = {}
        self.variant_ids = {}

    async def add_goods(self):
        async with self.uow(self.id) as uow:
            for name, variants in _GOODS.items():
                draft = ProductDraft(name=name, variants=variants)
                product = Product.create(draft, tenant_id=self.id, currency="IDR", at=utc_now())
                uow.products.add(product)
                for variant in product.variants:
                    self.product_ids[variant.sku] = product.id
                    self.variant_ids[variant.sku] = variant.id
            await uow.commit()

    def order(self, **steps_by_sku):
        items = [
            OrderItem(
                product_id=self.product_ids[sku], variant_id=self.variant_ids[sku], quantity=steps
            )
            for sku, steps in steps_by_sku.items()
        ]
        return NewOrder(customer_id=UUID(self.api.customer), items=items, delivery=PICK_UP)

    def sale(self, **steps_by_sku):
        return replace(
            self.order(**steps_by_sku), at_counter=True, payment_method=PaymentMethod.CASH
        )

    async def place(self, new):
        return await self.orders.place(self.id, new, actor="Ani")

    def path(self, sku):
        return f"/products/{self.product_ids[sku]}/variants/{self.variant_ids[sku]}"

    async def change(self, sku, **fields):
        return await self.api.must("PATCH", self.path(sku), fields)

    async def variant(self, sku):
        async with self.uow(self.id) as uow:
            product = await uow.products.get(self.product_ids[sku])
        return product.variant(self.variant_ids[sku])


@pytest_asyncio.fixture(loop_scope="session")
async def grocery(orders_api, shop, gateway_db):
    async with open_database(gateway_db.settings) as database:
        made = Grocery(orders_api, shop, database)
        await made.add_goods()
        yield made
