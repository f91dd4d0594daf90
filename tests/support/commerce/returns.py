"""A clothes shop whose parcels come back."""

import pytest

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.returns.lines import ReturnItem
from commerce_agent.application.services.returns.return_service import ReturnService
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.order_return import ReturnReason
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.payment_settings import CodRule
from commerce_agent.domain.value_objects.pricing import StaffShippingFee
from shared.kernel.clock import utc_now
from tests.support import rows
from tests.support.commerce.payments.methods import HOME
from tests.support.commerce.payments.receipts import fresh, idr, transfer
from tests.support.commerce.payments.settings import offer_every_method

CLOTHES = {
    "Dress Laras": {"S": 189_000, "M": 189_000, "L": 189_000, "XXL": 199_000},
    "Kaos Polos": {"KAOS": 55_000},
}
ON_HAND = 5
SHIPPING = 12_000


class Boutique:
    """Takes orders and returns by SKU."""

    def __init__(self, shop, products):
        self.shop = shop
        self.tenant = shop.tenant_id
        self.db = shop.db
        self.returns = ReturnService(shop.orders.uow)
        self.ids = {v.sku: (each.id, v.id) for each in products for v in each.variants}

    async def placed(self, units, **more):
        items = [
            OrderItem(product_id=self.ids[sku][0], variant_id=self.ids[sku][1], quantity=count)
            for sku, count in units.items()
        ]
        fee = StaffShippingFee(amount=SHIPPING, reason="JNE", actor="Dewi")
        more = {"shipping_fee": fee} | more
        new = NewOrder(customer_id=self.shop.customer_id, items=items, delivery=HOME, **more)
        return await StaffOrderService(self.shop.orders.uow).place(self.tenant, new, actor="Dewi")

    async def shipped(self, units, **more):
        order = await self.placed(units, **more)
        await transfer(self.shop, order, order.total.amount)
        return await self.shop.orders.ship(self.tenant, order.id)

    def item(self, sku, wanted=None, quantity=1):
        product_id, variant_id = self.ids[wanted] if wanted else (None, None)
        return ReturnItem(
            line_id=self.ids[sku][1],
            quantity=quantity,
            reason=ReturnReason.TOO_SMALL,
            note="kekecilan",
            wanted_product_id=product_id,
            wanted_variant_id=variant_id,
        )

    async def request(self, order, *items, **more):
        return await self.returns.request(self.tenant, order.id, items, actor="Dewi", **more)

    async def do(self, step, order_return, **more):
        return await getattr(self.returns, step)(self.tenant, order_return.id, actor="Dewi", **more)

    async def received(self, order, *items, **approval):
        approved = await self.do("approve", await self.request(order, *items), **approval)
        return await self.do("receive", approved)

    async def exchanged(self, order, *items, **approval):
        """Return the original as it is afterwards, and its replacement."""
        done = await self.do("replace", await self.received(order, *items, **approval))
        replacement = await self.shop.orders.get(self.tenant, done.replacement_id)
        return await fresh(self.shop, order), replacement

    async def stock(self, sku):
        """Return the units on hand, and those reserved."""
        [row] = await self.db.fetch("SELECT on_hand, reserved FROM variants WHERE sku = $1", sku)
        return tuple(row)


@pytest.fixture
async def boutique(shop):
    await offer_every_method(shop.orders.uow, shop.tenant_id, cod=CodRule(fee=2_000))
    drafts = [
        ProductDraft(
            name=name,
            variants=[
                VariantDraft(sku=sku, name=sku, price=idr(price), on_hand=ON_HAND)
                for sku, price in prices.items()
            ],
        )
        for name, prices in CLOTHES.items()
    ]
    added = await ProductService(shop.orders.uow, utc_now).create_many(shop.tenant_id, drafts)
    return Boutique(shop, added.created)


@pytest.fixture
async def said(shop):
    """Give the customer a chat. Returns a function that reads what was sent since its last call."""
    channel = await rows.a_channel(shop.db, shop.tenant_id)
    seen = []
    await rows.a_conversation(shop.db, shop.tenant_id, channel, shop.customer_id)

    async def read():
        for claim in await shop.due():
            if claim.kind == "order.notice":
                await shop.handlers[claim.kind](claim)
        known = len(seen)
        seen[:] = [
            row["body"] for row in await shop.db.fetch("SELECT body FROM sends ORDER BY seq")
        ]
        return seen[known:]

    return read
