"""A shop that uses every outside service, as its owner and its customers see it."""

import re
import time
from dataclasses import dataclass, field
from types import SimpleNamespace
from urllib.parse import urlsplit
from uuid import UUID, uuid4

from tests.support.bank import fake_moota
from tests.support.faults.whole_path import a_model
from tests.support.gateway.app import a_key
from tests.support.gateway.team import a_browser
from tests.support.outages.clock import STEP_SECONDS
from tests.support.servers.stack import a_product

HOLD_MINUTES = 10
_ACCOUNT = {"bank": "BCA", "number": fake_moota.NUMBER, "holder": "Sekar Ayu"}
_BASE = "/v1/crm/tenants/kopi"


@dataclass
class Customer:
    name: str
    phone: str
    wrote: list[str] = field(default_factory=list)
    """The ids of her messages."""
    read: list[tuple[float, str]] = field(default_factory=list)
    awaits: str = ""
    """A pattern for the answer to her last message."""
    order: dict | None = None
    paid_at: float | None = None

    def has_read(self, pattern):
        return any(re.search(pattern, text) for _, text in self.read)


class Shop:
    def __init__(self, world, number, provider):
        self.world = world
        self.number = number(self)
        self.provider_name = provider
        self.provider = getattr(world, provider)
        self.customers = []

    async def open(self):
        world = self.world
        self._key = await a_key(world.db, None)
        model = await a_model(world.db, world.llm)
        body = {"slug": "kopi", "name": "Kopi Senja", "llm_config_name": model}
        created = await self.call("POST", "/v1/crm/tenants", body)

        tenant = SimpleNamespace(id=UUID(created["id"]), slug="kopi")
        self._key = await a_key(world.db, tenant)
        self.owner = await a_browser(world, tenant, "owner")
        await world.db.execute("UPDATE login_sessions SET ends_at = ends_at + interval '1 day'")

        await self.number.connect()
        await self.call("PUT", "/selling", {"shipping": {"flat_fee": 0}})
        await self.call("POST", "/products", a_product("Kopi Arabika", 65_000, stock=100))
        courier = {"origin_postal_code": "40111", "couriers": ["jne"]}
        await self.call("PUT", "/courier-account", courier | {"api_key": world.biteship.key})
        await self._take_payments()

    async def _take_payments(self):
        account = {"provider": self.provider_name, "name": "Utama", "is_production": False}
        account["secret_key"] = self.provider.key
        if self.provider_name == "xendit":
            account |= {"webhook_secret": self.provider.token}
        created = await self.call("POST", "/v1/crm/payment-accounts", account)
        self.payment_webhook = created["webhook_url"]

        holds = dict.fromkeys(("link", "bank_transfer"), HOLD_MINUTES)
        methods = {"methods": list(holds), "hold_minutes": holds, "bank_accounts": [_ACCOUNT]}
        await self.call("PUT", "/payment-methods", methods)
        await self.call("PUT", "/bank-feed", {"token": fake_moota.TOKEN})

    async def call(self, method, path, body=None):
        url = path if path.startswith("/v1") else _BASE + path
        headers = self._key | {"Idempotency-Key": uuid4().hex}
        answer = await self.world.http.request(method, url, json=body, headers=headers)
        assert answer.is_success, f"{method} {path}: {answer.text}"
        return answer.json()

    async def list(self, path):
        return (await self.call("GET", path))["data"]

    async def notify(self, url, headers, body):
        """Deliver a provider's webhook."""
        await self.world.clock.idle()
        answer = await self.world.http.post(urlsplit(url).path, content=body, headers=headers)
        assert answer.status_code == 200, answer.text

    def a_customer(self, name):
        self.customers.append(Customer(name, f"62813000001{len(self.customers):02}"))
        return self.customers[-1]

    async def hears(self, customer, text=None, *, awaits, **file):
        customer.awaits = awaits
        customer.wrote.append(await self.number.receive(customer.phone, text, **file))

    async def wait(self, seconds, *, until=lambda: False, step=STEP_SECONDS):
        """Let time pass, in which the customers read what they get."""
        end = time.time() + seconds
        while time.time() < end and not until():
            await self.world.clock.skip(step)
            for customer in self.customers:
                new = self.number.sent_to(customer.phone)[len(customer.read) :]
                customer.read += [(time.time(), text) for text in new]

    def alerts(self):
        """Return the time and title of each health alert on the owner's phone or in her mail."""
        pushes = zip(self.owner.requests, self.owner.alerts, strict=True)
        found = [(got.wall, push["title"]) for got, push in pushes if "/health" in push["url"]]
        for at, mail in self.world.mails:
            if str(self.owner.id) in mail["To"]:
                found.append((at, str(mail["Subject"])))
        return sorted(found)
