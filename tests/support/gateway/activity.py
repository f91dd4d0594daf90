"""A shop whose owner makes mistakes and undoes them. Its books are audited afterwards."""

from urllib.parse import unquote

import pytest_asyncio

from shared.persistence.database import open_database
from tests.support import rows
from tests.support.commerce.own_number.cards import Sale
from tests.support.gateway.corrections import audit_books, rupiah
from tests.support.gateway.work import WorkShop
from tests.support.net_profit import with_net_profit

_FIGURES = ("gross_profit", "net_profit")
_BOOKS = {
    "orders": "SELECT number, status, fulfilment_status, total, paid, outstanding, collect_later,"
    " tracking, proof_at IS NULL, note FROM orders WHERE tenant_id = $1 AND NOT is_voided",
    "stock": "SELECT sku, on_hand, reserved, cost FROM variants WHERE tenant_id = $1",
    "money": "SELECT method, sum(captured - refunded), sum(unapplied) FROM payments"
    " WHERE tenant_id = $1 AND captured > 0 GROUP BY 1",
    "cards": "SELECT kind, count(*) FROM proposals WHERE tenant_id = $1 AND status = 'open'"
    " GROUP BY 1",
}


class ErringShop(Sale):
    """A dress costs the shop Rp60.000 and sells for Rp100.000."""

    async def post(self, path, member=None, **form):
        """Tap something in the console, and return the response."""
        return await self.http.post(f"/console{path}", data=form, headers=member or self.owner)

    async def did(self, path, member=None, **form):
        """Tap something in the console, and return the address of its Undo button."""
        response = await self.post(path, member, **form)
        assert "x-undo" in response.headers, (response.text, response.headers)
        return response.headers["x-undo"].removeprefix("/console")

    async def says(self, path, member=None):
        """Tap a button, and return its confirmation or the code of its refusal."""
        response = await self.post(path, member)
        return unquote(response.headers.get("x-done", "")) or response.json()["code"]

    async def called(self, path, **body):
        """Post to the REST API, and return the console's address that undoes it."""
        await self.work.must("POST", path, body)
        [newest] = (await self.work.must("GET", "/activity?limit=1"))["data"]
        return f"/activity/{newest['id']}/undo"

    async def receives(self, order_id, amount, method="cash", **options):
        body = {"method": method, "amount": rupiah(amount), "allow_partial": True} | options
        return await self.called(f"/orders/{order_id}/record-payment", **body)

    async def state(self):
        """Return the orders, stock, money, open cards and total profit."""
        db = self.work.db
        found = {name: await db.fetch(query, self.work.shop.id) for name, query in _BOOKS.items()}
        state = {name: sorted(map(tuple, table), key=repr) for name, table in found.items()}
        total = with_net_profit((await self.work.must("GET", "/reports/gross-profit"))["total"])
        return state | {name: total[name] for name in _FIGURES}


@pytest_asyncio.fixture(loop_scope="session")
async def erring(http, shop, gateway_db, owner):
    async with open_database(gateway_db.settings) as database:
        work = await WorkShop.of(http, shop, gateway_db, database)
        await gateway_db.execute("UPDATE variants SET cost = 60000 WHERE tenant_id = $1", shop.id)
        customer = await work.customer()
        chat = await work.chat({"customer_id": customer})
        await rows.an_inbound(gateway_db, chat)
        yield ErringShop(http, work, owner, chat, customer)
        assert await audit_books(gateway_db, shop) == []
