"""One chat whose proposals the owner decides in the console."""

import re
from datetime import timedelta
from urllib.parse import unquote
from uuid import UUID

import pytest_asyncio

from commerce_agent.application.services.conversations.order_follow_up import OrderFollowUp
from commerce_agent.application.services.notifications.orders import OrderNotifier
from commerce_agent.domain.entities.proposals.content import ProposedPayment
from commerce_agent.domain.entities.proposals.proposal import (
    PossibleDuplicate,
    ProposalTotalChanged,
)
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from shared.kernel.tasks import Queue
from shared.messaging.rows import QueueRows
from tests.support import rows
from tests.support.gateway.console import text_of
from tests.support.gateway.work import Unheard

PAGE = "/console/proposals"


def rp(amount):
    return Money(amount, "IDR")


class Sale:
    """One customer's chat, whose proposals the owner decides in the console."""

    def __init__(self, http, work, owner, chat, customer):
        self.http = http
        self.work = work
        self.owner = owner
        self.chat = chat
        self.customer = customer
        self.paid_at = utc_now() - timedelta(hours=1)
        self.database = work.uow.args[0]

    async def order(self, **fields):
        return await self.work.proposed_order(self.chat, **fields)

    async def payment(
        self, order_id, amount=None, method="cash", before=0, quoted_ids=(), **fields
    ):
        content = ProposedPayment(
            order_id=order_id and UUID(str(order_id)),
            amount=amount and rp(amount),
            method=method and ManualMethod(method),
            paid_before=rp(before),
            **{"paid_at": self.paid_at} | fields,
        )
        return await self.work.propose(self.chat, content, quoted_ids)

    async def further(self, kind, **fields):
        """Propose an expense, a refund or a day to pay. A whole number is an amount."""
        values = {key: rp(each) if type(each) is int else each for key, each in fields.items()}
        if "method" in values:
            values["method"] = ManualMethod(values["method"])
        return await self.work.propose(self.chat, kind(**{"at": self.paid_at} | values))

    async def lines(self):
        """Return the keys of the page's lines."""
        html = (await self.http.get(PAGE, headers=self.owner)).text
        return re.findall(r'name="line"\s+value="(.*?)"', html)

    async def post(self, path, **form):
        """Return the confirmation's text and the address of its Undo."""
        response = await self.http.post(path, data=form, headers=self.owner)
        assert "x-done" in response.headers, response.text
        return unquote(response.headers["x-done"]), response.headers.get("x-undo")

    async def record_all(self, **form):
        return await self.post(f"{PAGE}/batch", **{"line": await self.lines()} | form)

    async def by_hand(self, quantity=2):
        items = [self.work._items["GAMIS-M"] | {"quantity": quantity}]
        body = {"customer_id": self.customer, "items": items, "payment_method": "bank_transfer"}
        return await self.work.must(
            "POST", "/orders/place", body | {"delivery": {"method": "pick_up"}}
        )

    async def tab(self, amount, hours_ago=48):
        """Record a sale on credit whose goods the customer has."""
        agreed_at = utc_now() - timedelta(hours=hours_ago)
        order = await self.order(
            quantity=1, price=rp(amount), agreed_at=agreed_at, on_credit=True, is_handed_over=True
        )
        others = await self.stored("orders", "id")
        assert await self.tap(order, distinct_from=others) == "done"
        return order

    async def pay_on_her_page(self, amount, method="cash"):
        owed = sum(total - paid for total, paid in await self.books())
        form = {"amount": amount, "method": method, "owed": owed}
        url = f"/console/customers/{self.customer}/record-payment"
        assert "x-done" in (await self.http.post(url, data=form, headers=self.owner)).headers

    async def tap(self, proposal, action="accept", member=None, **form):
        """Return "done", or the code of the refusal."""
        url = f"{PAGE}/{proposal}/{action}"
        response = await self.http.post(url, data=form, headers=member or self.owner)
        if "x-done" not in response.headers:
            return response.json()["code"]
        redrawn = {each.message: each.code for each in (PossibleDuplicate, ProposalTotalChanged)}
        return redrawn.get(unquote(response.headers["x-done"]), "done")

    async def page(self, url=PAGE):
        return await text_of(self.http, url, self.owner)

    async def stored(self, table, columns):
        query = f"SELECT {columns} FROM {table} WHERE tenant_id = $1 ORDER BY id"
        found = await self.work.db.fetch(query, self.work.shop.id)
        return [tuple(row) if len(row) > 1 else row[0] for row in found]

    async def books(self):
        return await self.stored("orders", "total, paid")

    async def run_tasks(self):
        handlers = {"order.notice": OrderNotifier, "order.follow_up": OrderFollowUp}
        await self.work.db.execute(
            "UPDATE queue_messages SET available_at = platform_now() WHERE kind = 'order.follow_up'"
        )
        queue = QueueRows(self.database, lease=timedelta(seconds=30))
        while claims := (await queue.claim_due(Queue.CRM_TASKS, 100)).claims:
            for claim in claims:
                if claim.kind in handlers and claim.tenant_id == self.work.shop.id:
                    await handlers[claim.kind](self.work.uow, Unheard()).handle(claim)


@pytest_asyncio.fixture(loop_scope="session")
async def sale(http, work, owner):
    customer = await work.customer()
    chat = await work.chat({"customer_id": customer})
    await rows.an_inbound(work.db, chat)
    return Sale(http, work, owner, chat, customer)
