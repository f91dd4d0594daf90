"""A clothes shop with one chat, in which sales are proposed. Its books are audited afterwards."""

import re
from datetime import timedelta
from functools import partial
from urllib.parse import unquote
from uuid import UUID
from zoneinfo import ZoneInfo

import pytest_asyncio

from commerce_agent.application.services.orders.delivery_confirmations import propose_delivery
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.proposals.orders import new_order
from commerce_agent.application.services.tickets.called_off import report_called_off
from commerce_agent.domain.entities.proposals.content import ProposedLine, ProposedOrder
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from shared.messaging.platform import open_queue_runtime
from tests.support import rows
from tests.support.gateway.app import settings_for
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.orders import SELLING
from tests.support.gateway.packing import ADDRESS
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.refunds import RefundingShop


class RecordingShop(RefundingShop):
    """Adds a unique code to transfers, and limits a customer to two orders of 20."""

    async def open(self):
        await super().open()
        await self.must("PUT", "/selling", SELLING | {"shipping": {"flat_fee": 12_000}})
        methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT], "unique_amount": True}
        await self.must("PUT", "/payment-methods", methods)
        self.customer = UUID((await self.must("POST", "/customers", {"name": "Sari"}))["id"])
        self.news = await self.chats({"customer_id": self.customer})
        query = "SELECT id FROM conversations WHERE customer_id = $1"
        self.chat = await self.db.fetchval(query, self.customer)
        return self

    def dress(self, quantity=1, price=None, sku="GAMIS-M", **fields):
        ids = {name: UUID(value) for name, value in self._items[sku].items()}
        agreed = None if price is None else Money(price, "IDR")
        return ProposedLine(name="gamis", quantity=quantity, agreed_price=agreed, **ids | fields)

    def sale(self, *lines, **fields):
        defaults = {"delivery": PICK_UP, "agreed_at": utc_now() - timedelta(hours=5)}
        return ProposedOrder(lines=lines or (self.dress(),), **defaults | fields)

    async def place(self, sale, **options):
        new = new_order(sale, self.customer, actor="Ibu", **options)
        return await StaffOrderService(self.uow).place(self.shop.id, new, actor="Ibu", warnings=[])

    async def recorded(self, *lines, notify=False, **fields):
        order = await self.place(self.sale(*lines, **fields), notify=notify)
        return await self.order({"id": order.id})

    async def propose(self, sale):
        proposal = Proposal(
            id=new_id(),
            tenant_id=self.shop.id,
            conversation_id=self.chat,
            content=sale,
            quoted_ids=(),
            created_at=utc_now(),
        )
        async with self.uow(self.shop.id) as uow:
            uow.proposals.add(proposal)
            await uow.commit()
        return proposal.id

    async def move_to_hour(self, hour):
        """Give the shop a time zone in which it is this hour, and return the local time."""
        offset = (hour - utc_now().hour + 12) % 24 - 12
        zone = f"Etc/GMT{-offset:+}"
        await self.db.execute("UPDATE tenants SET timezone = $2 WHERE id = $1", self.shop.id, zone)
        return utc_now().astimezone(ZoneInfo(zone))

    async def reads_hand_over(self, order, text="Sudah sampai, makasih", at=None):
        chat = rows.Conversation(
            self.shop.id, self.shop.channel_id, self.customer, self.chat, rows.CUSTOMER
        )
        message_id = await rows.an_inbound(self.db, chat, body=text)
        async with self.uow(self.shop.id) as uow:
            at = at or await uow.now()
            await propose_delivery(uow, UUID(order["id"]), message_id=message_id, at=at)
            await uow.commit()

    async def reads_cancellation(self, order):
        async with self.uow(self.shop.id) as uow:
            await report_called_off(uow, await uow.orders.get(UUID(order["id"])))
            await uow.commit()

    async def evening_form(self, member):
        """Return what the list of hand-overs sends if nobody touches it."""
        page = await text_of(self.api.http, "/console/proposals", member)
        return {
            "listed": re.findall(r'name="listed" value="([^"]+)"', page),
            "ticked": re.findall(r'name="ticked" value="([^"]+)" checked', page),
        }

    async def tap_list(self, member, form=None):
        form = form or await self.evening_form(member)
        address = "/console/proposals/batch"
        response = await self.api.http.post(address, data=form, headers=member)
        assert response.is_success, response.text
        return unquote(response.headers["x-done"])

    async def recap(self):
        """Return a shown basket of one dress, with shipping, a discount and a unique code."""
        basket = await self.must("POST", "/orders", {"customer_id": str(self.customer)})
        path = f"/orders/{basket['id']}"
        await self.must("POST", f"{path}/items", self.item("GAMIS-M"))
        await self.must("PUT", f"{path}/delivery", {"method": "shipping", "address": ADDRESS})
        await self.must("PUT", f"{path}/discount", {"percent_off": 10, "reason": "Langganan"})
        return (await self.must("POST", f"{path}/show"))["order"]

    async def offer_wrapping(self):
        box = {"name": "Kotak", "surcharge": {"amount": 5_000, "currency": "IDR"}}
        groups = [{"name": "Bungkus", "choices": [box]}]
        await self.must("PATCH", f"/products/{self.dress().product_id}", {"option_groups": groups})


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def runtime(gateway_db):
    async with open_queue_runtime(settings_for(gateway_db)) as opened:
        yield opened


@pytest_asyncio.fixture(loop_scope="session")
async def stall(packing_api, shop, gateway_db, runtime):
    uow = partial(SqlUnitOfWork, runtime.database)
    made = await RecordingShop(packing_api, shop, gateway_db, uow, runtime.queue).open()
    yield made
    assert await made.audit() == []
