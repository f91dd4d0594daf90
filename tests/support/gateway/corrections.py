"""The clothes shop of `PackingShop`, with what tests of corrections need."""

from datetime import UTC, datetime, timedelta
from uuid import UUID

from ai_platform.audit import (
    books,
    cod,
    delivery,
    orders,
    payment_methods,
    payments,
    proposals,
    vouchers,
)
from ai_platform.audit.audit import audit_database
from ai_platform.audit.rules import Bounds
from commerce_agent.application.services.notifications.orders import OrderNotifier
from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.application.tasks import NOTIFICATION_TASK
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from shared.cache.memory import MemoryCache
from shared.kernel.tasks import Queue
from tests.support import rows
from tests.support.audit.auditor import audit_connection
from tests.support.gateway.packing import PackingShop

_AREAS = (orders, payments, payment_methods, books, vouchers, delivery, cod, proposals)


class CorrectingShop(PackingShop):
    def __init__(self, api, shop, db, uow, queue):
        super().__init__(api.must)
        self.api = api
        self.ask = api.ask
        self.shop = shop
        self.db = db
        self.uow = uow
        self.queue = queue

    async def add_product(self, name, *variants):
        product = await self.must("POST", "/products", {"name": name, "variants": variants})
        for variant in product["variants"]:
            self._items[variant["sku"]] = {"product_id": product["id"], "variant_id": variant["id"]}
        return product

    def item(self, sku, quantity=1):
        return self._items[sku] | {"quantity": quantity}

    def line(self, sku, quantity=None, *, becomes=None):
        """Return the change of an order's line that has no options and no note."""
        change = {"line_id": self._items[sku]["variant_id"], "quantity": quantity}
        return change | (self._items[becomes] if becomes else {})

    async def correct(self, order, *items, **body):
        path = f"/orders/{order['id']}/corrections"
        return await self.must("POST", path, {"items": items} | body)

    async def refusal(self, order, *items, **body):
        """Return the problem, after checking that the order is as it was."""
        before = await self.order(order)
        path = f"/orders/{order['id']}/corrections"
        response = await self.ask("POST", path, {"items": items} | body)
        assert response.is_error, response.text
        assert await self.order(order) == before
        return response.json()

    async def asks(self, order, *items, **fields):
        """Let the customer ask for a correction."""
        changes = tuple(
            ItemChange(**{key: UUID(v) if key.endswith("_id") else v for key, v in each.items()})
            for each in items
        )
        request = CorrectionRequest(items=changes, **fields)
        requests = CorrectionRequests(self.uow)
        return await requests.request_correction(self.shop.id, UUID(order["id"]), request)

    async def refund(self, order, **body):
        query = "SELECT id FROM payments WHERE order_id = $1"
        path = f"/v1/crm/payments/{await self.db.fetchval(query, UUID(order['id']))}/refund"
        response = await self.api.http.post(path, json=body, headers=self.api.key)
        assert response.is_success, response.text

    async def set_variant(self, sku, **fields):
        ids = self._items[sku]
        path = f"/products/{ids['product_id']}/variants/{ids['variant_id']}"
        await self.must("PATCH", path, fields)

    async def stock(self, *skus):
        """Return what is on hand and reserved of each."""
        query = "SELECT on_hand, reserved FROM variants WHERE tenant_id = $1 AND sku = $2"
        return [tuple((await self.db.fetch(query, self.shop.id, sku))[0]) for sku in skus]

    async def open_tickets(self):
        query = "SELECT source_key FROM tickets WHERE tenant_id = $1 AND status <> 'resolved'"
        return sorted(row[0].split()[-1] for row in await self.db.fetch(query, self.shop.id))

    async def chats(self, order):
        """Give the order's customer a chat, and return a function for what is new in it."""
        shop = self.shop
        seen = []
        chat = await rows.a_conversation(self.db, shop.id, shop.channel_id, order["customer_id"])
        await rows.an_inbound(self.db, chat)
        notifier = OrderNotifier(self.uow, CacheChangeNotifier(MemoryCache()))

        async def news():
            while claims := await self.queue.claim(Queue.CRM_TASKS, 100, wait=timedelta(0)):
                for claim in claims:
                    if claim.kind == NOTIFICATION_TASK and claim.tenant_id == shop.id:
                        await notifier.handle(claim)
            query = "SELECT body FROM sends WHERE conversation_id = $1 ORDER BY created_at, id"
            new = [row[0] for row in await self.db.fetch(query, chat.id)][len(seen) :]
            seen.extend(new)
            return new

        await news()
        return news

    async def audit(self):
        return await audit_books(self.db, self.shop)


def rupiah(amount):
    return {"amount": amount, "currency": "IDR"}


def charges(order):
    return {each["kind"]: each["amount"]["amount"] for each in order["charges"]}


def lines(order):
    return [
        (each["sku"], each["quantity"], each["unit_price"]["amount"]) for each in order["lines"]
    ]


async def audit_books(db, shop, *more_areas):
    """Return the audit's findings on a shop's orders, money and stock."""
    bounds = Bounds(faults_until=datetime(2999, 1, 1, tzinfo=UTC))
    rules = [rule for area in (*_AREAS, *more_areas) for rule in area.RULES]
    async with audit_connection(db) as connection:
        found = await audit_database(connection, bounds=bounds, rules=rules, tenants=[shop.id])
    return [str(each) for each in found]
