"""The clothes shop with a bank account, whose owner works on the bank page."""

import random
import re
from datetime import datetime, timedelta
from decimal import Decimal
from functools import partial
from html import unescape
from zoneinfo import ZoneInfo

import pytest_asyncio

from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.tasks import BANK_MATCH_TASK
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import new_id
from shared.kernel.tasks import Queue
from shared.messaging.rows import QueueRows
from shared.persistence.database import open_database
from tests.support.gateway.console import text_of
from tests.support.gateway.orders import SELLING
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.refunds import RefundingShop

PAGE = "/console/payments/bank"
QRIS_SETTLEMENT = "KR OTOMATIS TANGGAL :25/11 MID : 0001 TOKO DEWI QR : 112000.00 DDR: 784.50"


def days_ago(days):
    return datetime.now(ZoneInfo("Asia/Jakarta")).date() - timedelta(days=days)


class BankingShop(RefundingShop):
    """Its bank starts with Rp2.450.000,35, and reports each line with the balance after it."""

    owner = None
    bank_balance = Decimal("2450000.35")

    async def account(self, kind):
        accounts = (await self.must("GET", "/money-accounts"))["data"]
        return next(account for account in accounts if account["kind"] == kind)

    async def holds(self, kind):
        return (await self.account(kind))["balance"]["amount"]

    def next_line(self, amount, text="TRSF E-BANKING", *, ago=0, **more):
        self.bank_balance += Decimal(amount)
        line = {"id": str(new_id()), "account_number": ACCOUNT["number"], "text": text}
        line |= {"amount": float(amount), "balance": float(self.bank_balance)}
        return line | {"booked_at": str(days_ago(ago))} | more

    async def reports(self, *arguments, **more):
        """Let the bank report a line, and return its id."""
        body = {"lines": [self.next_line(*arguments, **more)]}
        return (await self.must("POST", "/bank-lines", body))["lines"][0]["id"]

    async def is_explained(self, line):
        return (await self.must("GET", f"/bank-lines/{line}"))["is_explained"]

    async def compared(self):
        return (await self.must("GET", "/bank-comparisons"))["data"][0]

    async def difference(self):
        """Return the parts that are not zero, after checking that they add up."""
        compared = await self.compared()
        parts = {name: _exact(part) for name, part in compared["difference"].items()}
        total = _exact(compared["bank_balance"]) - _exact(compared["our_balance"])
        assert parts.pop("total") == total == sum(parts.values())
        return {name: part for name, part in parts.items() if part}

    async def page(self, rest=""):
        return await text_of(self.api.http, PAGE + rest, self.owner)

    async def submit(self, path, **form):
        return await self.api.http.post(PAGE + path, data=form, headers=self.owner)

    async def does(self, line, action, **form):
        response = await self.submit(f"/lines/{line}/{action}", **form)
        assert "x-done" in response.headers, response.text

    async def is_on_home(self):
        return "Transfers to confirm" in await text_of(self.api.http, "/console/home", self.owner)

    async def run_tasks(self):
        """Run the shop's queued searches and matches now."""
        is_own = "kind = 'bank_lines.match' AND tenant_id = $1"
        due = f"UPDATE queue_messages SET available_at = platform_now() WHERE {is_own}"
        await self.db.execute(due, self.shop.id)
        async with open_database(self.db.settings) as database:
            service = BankLineService(partial(SqlUnitOfWork, database), random.Random(1))
            queue = QueueRows(database, lease=timedelta(seconds=30))
            while claims := (await queue.claim_due(Queue.CRM_TASKS, 100)).claims:
                for claim in claims:
                    if (claim.kind, claim.tenant_id) == (BANK_MATCH_TASK, self.shop.id):
                        await service.handle(claim)

    async def suggestion(self, line):
        """Return the label of a line's button."""
        actions = (await self.page(f"?line={line}")).partition('class="bank-actions"')[2]
        return re.search(r"<span>(.*?)</span>", actions)[1]

    async def first_button(self, line):
        """Return the address of a line's first button, from the bank page's on."""
        actions = (await self.page(f"?line={line}")).partition('class="bank-actions"')[2]
        return unescape(re.search(r'hx-(?:post|get)="(.*?)"', actions)[1]).removeprefix(PAGE)

    async def accepts(self, line):
        """Tap a line's first button, which has to accept a candidate."""
        address = await self.first_button(line)
        assert "/accept?" in address
        response = await self.submit(address)
        assert "x-done" in response.headers, response.text

    async def chooses(self, line):
        """Open the choices of a line that has only its amount, and accept the first."""
        choices = await self.page(await self.first_button(line))
        assert "Only the amount fits" in choices
        response = await self.submit(self.first_choice(choices))
        assert "x-done" in response.headers, response.text

    def first_choice(self, choices):
        return unescape(re.search(r'hx-post="(.*?)"', choices)[1]).removeprefix(PAGE)


def _exact(money):
    return Decimal(str(money["amount"]))


@pytest_asyncio.fixture(loop_scope="session")
async def bank(packing_api, shop, gateway_db, owner):
    made = await BankingShop(packing_api, shop, gateway_db, None, None).open()
    made.owner = owner
    await made.must("PUT", "/selling", SELLING | {"shipping": {"flat_fee": 12_000}})
    yield made
    assert await made.audit() == []


async def dues(bank, debts):
    return [(await bank.state(debt))[2] for debt in debts]


async def first_choice(bank, line):
    dialog = await bank.page(await bank.first_button(line))
    return unescape(re.search(r'hx-(?:post|get)="(.*?)"', dialog)[1]).removeprefix(PAGE)
