"""One of two shops that take the same taps, although their records have different ids."""

import json
import re
from collections import defaultdict
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from functools import partial
from itertools import count
from typing import Any
from uuid import UUID, uuid4

from selectolax.lexbor import LexborHTMLParser

from commerce_agent.application.services.conversations.recorded_proposals import (
    close_recorded,
    find_in_books,
)
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.gateway.app import a_key, a_shop
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.orders import SELLING, OrdersApi
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.returns import idr
from tests.support.net_profit import with_net_profit

CUSTOMERS = ("Sari", "Budi", "Dewi")
GOODS = {
    "Kemeja": [
        {"sku": "M", "name": "M", "price": idr(100_000), "cost": idr(60_000), "on_hand": 300},
        {"sku": "L", "name": "L", "price": idr(120_000), "cost": idr(70_000), "on_hand": 300},
    ],
    "Mie": [
        {"sku": "PCS", "name": "Ecer", "price": idr(3_000), "cost": idr(2_400), "on_hand": 4_000},
        {"sku": "DUS", "name": "Dus", "price": idr(110_000), "pack": {"sku": "PCS", "count": 40}},
    ],
    "Telur": [
        {"sku": "KG", "price": idr(1_400), "cost": idr(1_100), "on_hand": 4_000}
        | {"unit": {"name": "kg", "steps": 20}}
    ],
    "Soto": [{"sku": "SOTO", "price": idr(15_000), "stock_mode": "not_counted"}],
}
_CREATED = {
    "sale_entered": "order_id",
    "old_debt_entered": "order_id",
    "money_recorded": "payment_id",
    "return_requested": "return_id",
    "stock_counted": "movement_id",
}
"""The field of each step that holds a new record's id."""
_LOOKUPS = {
    "card": "SELECT id FROM proposals WHERE tenant_id = $1 AND $2 = ANY(quoted_ids)"
    " ORDER BY status = 'open' DESC, id DESC LIMIT 1",
    "held": "SELECT p.id FROM payments p JOIN orders o ON o.id = p.order_id"
    " WHERE p.tenant_id = $1 AND o.customer_id = $2 ORDER BY unapplied DESC, p.id LIMIT 1",
    "payment_id": "WITH RECURSIVE entries (id) AS (SELECT $2::uuid UNION ALL"
    " SELECT p.id FROM payments p JOIN entries e ON p.corrects = e.id WHERE tenant_id = $1)"
    " SELECT id FROM entries ORDER BY id DESC LIMIT 1",
}
"""An undo gives a card a new id, and a correction a payment. Any receipt may hold her money."""
_NEW_STEPS = """
    SELECT activity_id, kind, data::text FROM activity_steps
    WHERE tenant_id = $1 AND activity_id <> ALL($2::uuid[]) ORDER BY id
"""
_TO_COLLECT = """
    SELECT CASE WHEN payment_method = 'cod' AND NOT collect_later THEN outstanding END
    FROM orders WHERE tenant_id = $1 AND id = $2
"""
_BALANCES = """
    SELECT c.name, sum(amount) FROM (
        SELECT customer_id, outstanding AS amount FROM orders
        WHERE tenant_id = $1 AND status = 'confirmed'
        UNION ALL
        SELECT o.customer_id, -p.unapplied FROM payments p JOIN orders o ON o.id = p.order_id
        WHERE p.tenant_id = $1
    ) parts JOIN customers c ON c.tenant_id = $1 AND c.id = customer_id
    GROUP BY 1 HAVING sum(amount) <> 0
"""


@dataclass(eq=False)
class Tap:
    """A request to the console or to REST, in which ``<name>`` stands for a record's id."""

    path: str
    body: dict[str, Any] | str = field(default_factory=dict)
    method: str = "POST"
    number: int = field(default_factory=count(1).__next__)

    def made(self, field_name):
        """Return the name of the record that this tap creates."""
        return f"<{field_name}:{self.number}>"

    def __str__(self):
        return f"#{self.number} {self.path} {self.body}".replace("\n", " ")


@dataclass(eq=False)
class Event:
    """Something that a customer does, in both shops."""

    text: str
    happen: Callable[[TwinShop], Awaitable[None]]

    def __str__(self):
        return self.text


@dataclass(eq=False)
class Outcome:
    """What a tap did: its activity, with each step's kind and amount, or else its refusal."""

    tap: Tap
    activity_id: UUID | None = None
    steps: list[tuple[Any, ...]] = field(default_factory=list)
    refusal: str = ""
    paid_orders: tuple[str, ...] = ()
    has_raced: bool = False


class TwinShop:
    def __init__(self, http, db, database):
        self.http = http
        self.db = db
        self.uow = partial(SqlUnitOfWork, database)
        self.ids = {}
        self.chats = {}
        self._activity_ids = []

    async def open(self):
        self.shop = await a_shop(self.db)
        self.api = OrdersApi(self.http, self.shop, await a_key(self.db, self.shop))
        self.members = [(await console_member(self.db, self.shop))[1] for _ in range(2)]
        must = self.api.must
        methods = {"methods": ["bank_transfer", "cod", "cash"], "bank_accounts": [ACCOUNT]}
        await must("PUT", "/payment-methods", methods)
        await must("PUT", "/selling", SELLING | {"most_per_line": 100, "most_holds": 100})
        for name, variants in GOODS.items():
            product = await must("POST", "/products", {"name": name, "variants": variants})
            for variant in product["variants"]:
                self.ids[f"<{variant['sku']}>"] = variant["id"]
                self.ids[f"<product:{variant['sku']}>"] = product["id"]
        for account in (await must("GET", "/money-accounts"))["data"]:
            self.ids[f"<{account['kind']}>"] = account["id"]
        for name in CUSTOMERS:
            await self.add_customer(name)
        await self._new_steps()
        return self

    async def add_customer(self, name):
        customer_id = (await self.api.must("POST", "/customers", {"name": name}))["id"]
        self.ids[f"<{name}>"] = customer_id
        place = (self.db, self.shop.id, self.shop.channel_id, UUID(customer_id))
        chat = await rows.a_conversation(*place, address=f"62811{len(self.chats):07}@c.us")
        await rows.an_inbound(self.db, chat)
        self.chats[f"<{name}>"] = chat
        self.ids[f"<held:{name}>"] = customer_id

    async def fetch(self, query, *values):
        return await self.db.fetch(query, self.shop.id, *values)

    async def id_of(self, name):
        """Return the id for a name. One that this shop lacks gets an id that nothing has."""
        kind, _, key = name.strip("<>").partition(":")
        if kind == "line":
            query = "SELECT id FROM bank_lines WHERE tenant_id = $1 AND strpos(text, $2) > 0"
            found = await self.fetch(query, key)
            return str(found[0][0] if found else uuid4())
        known = self.ids.get(name, new_id())  # rows are picked in the order of their ids
        found = await self.fetch(_LOOKUPS[kind], known) if kind in _LOOKUPS else None
        return str(found[0][0] if found else known)

    def name_of(self, record_id):
        return next((name for name, key in self.ids.items() if key == str(record_id)), None)

    async def take(self, tap):
        outcome = await self.send(tap)
        await self.follow_orders()
        return outcome

    async def send(self, tap):
        """Send a tap as the first member, or with the shop's API key."""
        path, body = await self._with_ids(tap)
        if not path.startswith("/console"):
            content = {"content" if isinstance(body, str) else "json": body}
            url = path if path.startswith("/v1") else self.api.base + path
            request = {"url": url, "headers": self.api.key} | content
        else:
            request = {"url": path, "headers": self.members[0], "data": body}
        response = await self.http.request(tap.method, **request)
        if "answer" in body and (
            asked := LexborHTMLParser(response.text).css_first("[name=asked]")
        ):
            request["data"] = body | {"asked": asked.attrs["value"]}
            response = await self.http.request(tap.method, **request)
        assert not response.is_server_error, f"{tap}: {response.text}"

        outcome = Outcome(tap)
        for activity_id, kind, text in await self._new_steps():
            data = json.loads(text)
            if kind == "card_matched" and outcome.steps:
                continue  # a card that the books hold closes with whichever tap comes next
            outcome.activity_id = activity_id
            outcome.steps.append((kind, (data.get("amount") or {}).get("amount")))
            if kind == "money_recorded":
                outcome.paid_orders = tuple(sorted(str(self.name_of(e)) for e in data["order_ids"]))
                if "/proposals/" in path:  # its card has shown the orders
                    outcome.steps[-1] += outcome.paid_orders
            if kind == "goods_shipped":  # a COD parcel's label says what the courier collects
                outcome.steps[-1] += tuple((await self.fetch(_TO_COLLECT, data["order_id"]))[0])
            if kind in _CREATED:
                self.ids[tap.made(_CREATED[kind])] = data[_CREATED[kind]]
        if not outcome.steps:
            outcome.refusal = response.headers.get("x-done") or response.text.partition("detail")[2]
            outcome.refusal = outcome.refusal[:220] or "nothing changed"
        elif path == "/courier-payouts":
            self.ids[tap.made("entry_id")] = response.json()["entry_id"]
        return outcome

    async def follow_orders(self):
        """Close the cards that the books hold, as the worker does soon after a tap."""
        query = "SELECT DISTINCT conversation_id FROM proposals WHERE tenant_id = $1"
        for [chat_id] in await self.fetch(f"{query} AND status = 'open'"):
            async with self.uow(self.shop.id) as uow:
                await close_recorded(uow, await uow.conversations.get(chat_id))
                await uow.commit()

    async def undo(self, activity_id, member=0):
        """Tap Undo. Return the later activity that the console leads to, or ``None`` if done."""
        url = f"/console/activity/{activity_id}/undo"
        response = await self.http.post(url, headers=self.members[member])
        assert "x-done" in response.headers, f"the undo is refused: {response.text}"
        later = re.match("/console/activity/([^?]+)", response.headers.get("hx-redirect", ""))
        return later and UUID(later[1])

    async def standing_activities(self):
        """Return the ids of the activities of which nothing has been undone."""
        query = (
            "SELECT activity_id FROM activity_steps WHERE tenant_id = $1"
            " GROUP BY 1 HAVING count(undone_by) = 0"
        )
        return {row[0] for row in await self.fetch(query)}

    async def cards(self):
        """Return the open cards with their orders. One that the books hold closes by itself."""
        async with self.uow(self.shop.id) as uow:
            return {
                card: books.order
                for name, chat in self.chats.items()
                for card in await uow.proposals.of_conversation(chat.id)
                if not (books := await find_in_books(uow, card, UUID(self.ids[name]))).is_recorded
            }

    async def books(self):
        """Return each figure in which the twins must agree, by its name."""
        must = self.api.must
        books = defaultdict(
            int, {f"{n} owes": int(owed) for n, owed in await self.fetch(_BALANCES)}
        )
        for card, order in (await self.cards()).items():
            state = "open for a paid order" if order and order.status.is_paid else "open"
            books[f"{state} {self.name_of(card.quoted_ids[0])}"] += 1
        async with self.uow(self.shop.id) as uow:
            for debt in await uow.supplier_debts.owed():
                books[f"owed to {debt.supplier}"] = (debt.total, debt.due_at)
        for account in (await must("GET", "/money-accounts"))["data"]:
            if balance := account["balance"]["amount"]:
                books[f"account {account['kind']} {account['name']}"] = balance
        for product in (await must("GET", "/products"))["data"]:
            for variant in product["variants"]:
                for name in ("on_hand", "reserved", "price", "stock_mode"):
                    books[f"{variant['sku']} {name}"] = variant[name]
        for level in (await must("GET", "/stock"))["data"]:
            books[f"{level['sku']} cost"] = level["cost"]
        total = with_net_profit((await must("GET", "/reports/gross-profit"))["total"])
        books |= {name: total[name]["amount"] for name in ("cost", "gross_profit", "net_profit")}
        summary = await must("GET", "/reports/summary")
        books |= {f"summary {name}": summary[name] for name in ("turnover", "left", "closing")}
        for line in (await must("GET", "/bank-lines?limit=100"))["data"]:
            books[f"line {line['text']}"] = (line["is_explained"], line["is_private"])
        return books

    async def shown_balances(self):
        """Return what each customer's page says that she owes, or that the shop holds."""
        shown = {}
        for name in self.chats:
            url = f"/console/customers/{self.ids[name]}"
            page = LexborHTMLParser(await text_of(self.http, url, self.members[0]))
            shown[name] = re.findall(
                r"(Owed to you|not handed over|You hold)\s*(Rp[\d.]*\d)", page.body.text()
            )
        return shown

    async def _with_ids(self, tap):
        text = json.dumps([tap.path, tap.body])
        for name in set(re.findall(r"<[\w:]+>", text)) - {"<all>"}:
            text = text.replace(name, await self.id_of(name))
        if "<all>" in text:
            query = "SELECT id::text FROM orders WHERE tenant_id = $1"
            found = await self.fetch(f"{query} UNION ALL {query.replace('orders', 'payments')}")
            text = text.replace('"<all>"', json.dumps([row[0] for row in found]))
        return json.loads(text)

    async def _new_steps(self):
        steps = await self.fetch(_NEW_STEPS, self._activity_ids)
        steps = [step for step in steps if step["activity_id"]]
        self._activity_ids += {step["activity_id"] for step in steps}
        return steps
