"""A shop that sells one shirt, for tests of the reports."""

import pytest_asyncio

from ai_platform.audit import books
from ai_platform.audit.audit import audit_database
from shared.kernel.ids import new_id
from tests.support.audit.auditor import audit_connection
from tests.support.gateway.app import a_customer, a_key, is_problem
from tests.support.gateway.orders import SELLING
from tests.support.gateway.returns import ReturnsApi, idr
from tests.support.net_profit import with_net_profit


class Shop(ReturnsApi):
    """A shirt in two sizes that sells for Rp100.000 and costs Rp60.000."""

    async def ships_for(self, fee):
        shipping = SELLING["shipping"] | {"flat_fee": fee, "service_fee": 0}
        await self.must("PUT", "/selling", SELLING | {"shipping": shipping, "most_holds": 9})

    async def do(self, order, action, **body):
        return await self.must("POST", f"/orders/{order['id']}/{action}", body)

    async def pay(self, order, amount, method="cash", **more):
        return await self.do(order, "record-payment", method=method, amount=idr(amount), **more)

    async def refund(self, order, units=0, **body):
        if units:
            body["items"] = [{"line_id": self.variant("M"), "quantity": units}]
        path = f"/v1/crm/orders/{order['id']}/refund"
        response = await self.http.post(path, json=body, headers=self.key)
        assert response.is_success, response.text

    async def sent_cod(self, **units):
        await self.must("PUT", "/payment-methods", {"methods": ["cod", "cash"]})
        return await self.do(await self.placed("cod", **units), "ship")

    async def sent_on_credit(self, **units):
        return await self.do(await self.sent_cod(**units), "collect-later")

    async def total(self, report, *names):
        total = with_net_profit((await self.must("GET", f"/reports/{report}"))["total"])
        return tuple(total[name]["amount"] for name in names)

    async def profits(self):
        return await self.total("gross-profit", "gross_profit", "net_profit")

    async def ranking(self, report, *names):
        rows = (await self.must("GET", f"/reports/{report}"))["data"]
        return [tuple(row[name] for name in names) for row in rows]

    async def spent(self):
        return (await self.must("GET", f"/customers/{self.customer}"))["total_spent"]["amount"]

    async def receive_goods(self, quantity, cost):
        item = {"sku": "M", "quantity": quantity, "cost": cost and idr(cost)}
        await self.must("POST", "/stock/receipts", {"id": str(new_id()), "items": [item]})

    async def last_activity(self):
        return (await self.must("GET", "/activity?limit=1"))["data"][0]["id"]

    async def undo(self, activity_id):
        return await self.must("POST", f"/activity/{activity_id}/undo")

    async def step_in_the_way(self, activity_id):
        """Return the activity that the refusal of an undo leads to."""
        refusal = await self.http.post(f"{self.base}/activity/{activity_id}/undo", headers=self.key)
        assert is_problem(refusal, 409, "later_step")
        return refusal.json()["data"]["activity_id"]

    async def level(self):
        levels = (await self.must("GET", "/stock"))["data"]
        return next(each for each in levels if each["sku"] == "M")

    async def cost(self):
        return (await self.level())["cost"]["amount"]

    async def sold_and_in_stock(self):
        """Return the cost of all that was sold, plus the value of the available units of M."""
        [sold], level = await self.total("gross-profit", "cost"), await self.level()
        return sold + level["available"] * level["cost"]["amount"]


@pytest_asyncio.fixture(loop_scope="session")
async def shirts(http, shop, gateway_db):
    api = Shop(http, shop, await a_key(gateway_db, shop))
    api.db = gateway_db
    api.shop = shop
    await api.ships_for(0)
    size = {"price": idr(100_000), "cost": idr(60_000), "stock": 20}
    variants = [size | {"sku": n, "name": n, "attributes": {"Ukuran": n}} for n in "ML"]
    api.product = await api.must("POST", "/products", {"name": "Kemeja", "variants": variants})
    api.customer = await a_customer(gateway_db, shop, "Sari", "+6281234567890")
    yield api
    await api.profits()
    async with audit_connection(gateway_db) as connection:
        assert await audit_database(connection, tenants=[shop.id], rules=books.RULES) == []
