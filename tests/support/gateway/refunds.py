"""A clothes shop whose couriers keep fees, and whose books are checked after each test."""

import pytest_asyncio

from tests.support.gateway.corrections import CorrectingShop, rupiah
from tests.support.gateway.orders import SELLING
from tests.support.net_profit import with_net_profit

FEE = 15_360


class RefundingShop(CorrectingShop):
    """A dress costs Rp100.000, and its shipping Rp12.000."""

    async def call(self, path, body=None):
        return await self.api.http.post(f"/v1/crm{path}", json=body or {}, headers=self.api.key)

    async def post(self, path, **body):
        response = await self.call(path, body)
        assert response.is_success, response.text
        return response.json()

    async def payment(self, payment):
        url = f"/v1/crm/payments/{payment['id']}"
        return (await self.api.http.get(url, headers=self.api.key)).json()

    async def record(self, order, amount, fee=0, **more):
        body = {"method": "bank_transfer", "amount": rupiah(amount), "fee": rupiah(fee)} | more
        return await self.must("POST", f"/orders/{order['id']}/record-payment", body)

    async def sent(self, *lines):
        order = await self.placed(*lines, method="cod")
        return await self.must("POST", f"/orders/{order['id']}/ship", {})

    async def remitted(self):
        """Return a COD order of Rp112.000, and the courier's remittance of Rp96.640."""
        order = await self.sent()
        return order, await self.record(order, 96_640, FEE)

    async def came_back(self, order, wanted=None, quantity=1):
        item = {"line_id": order["lines"][0]["id"], "reason": "too_small", "quantity": quantity}
        item["wanted_variant_id"] = wanted and self.item(wanted)["variant_id"]
        found = await self.must("POST", "/returns", {"order_id": order["id"], "items": [item]})
        await self.step(found, "approve")
        return await self.step(found, "receive")

    async def step(self, found, name, **body):
        return await self.must("POST", f"/returns/{found['id']}/{name}", body)

    async def undo(self, payment, number=-1):
        refund = (await self.payment(payment))["recorded_refunds"][number]
        path = f"/payments/{payment['id']}/refunds/{refund['id']}/reverse"
        return await self.call(path, {"reason": "salah ketik"})

    async def state(self, order):
        found = await self.order(order)
        return found["status"], found["amount_paid"]["amount"], found["amount_due"]["amount"]

    async def figures(self, report, *names):
        total = with_net_profit((await self.must("GET", f"/reports/{report}"))["total"])
        return tuple(total[each]["amount"] for each in names)

    async def cash(self):
        """Return the cash book's entries without the expenses, oldest first."""
        kinds = "receipt,refund,reversal,expense"
        entries = (await self.must("GET", f"/reports/cash-book?kinds={kinds}"))["data"]
        return [
            (each["kind"], each["amount"]["amount"], each["method"], each["account"])
            for each in reversed(entries)
            if each["kind"] != "expense"
        ]


@pytest_asyncio.fixture(loop_scope="session")
async def store(packing_api, shop, gateway_db):
    made = await RefundingShop(packing_api, shop, gateway_db, None, None).open()
    await made.must("PUT", "/selling", SELLING | {"shipping": {"flat_fee": 12_000}})
    yield made
    assert await made.figures("sales", "net_cash") == (sum(e[1] for e in await made.cash()),)
    assert await made.audit() == []
