"""Write the installation in ``release_0_1`` with the code of that release (commit e01e249).

In a checkout of that commit, after ``make setup``:

    PYTHONPATH=. .venv/bin/python <this file> <output folder>

It uses the release's own ``ai-platform up`` and test doubles. All keys are made up for it.
Later releases build on this file, so it may import only what release 0.1 had.
"""

import asyncio
import base64
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx2

from ai_platform.embedded.binaries import postgres_bin_dir
from ai_platform.embedded.data_dir import runtime_dir
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Hang
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.receiver import Receiver, Reply
from tests.support.fakes.waha_webhooks import Webhooks
from tests.support.servers.processes import commands
from tests.support.servers.stack import PASSWORD, QUICK, a_product, until
from tests.support.servers.up import COMMAND, Up, ai_platform

PICTURE = base64.b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg=="
)
CHATS = {
    name: f"628123000000{number}@c.us"
    for number, name in enumerate(("paid", "unpaid", "agreeing", "staff", "mid_turn"), 1)
}
ORDER = "kopi susu 2, kirim ke Jl. Braga No. 10, Bandung"


class Shop:
    def __init__(self, up: Up, http: httpx2.AsyncClient, waha: FakeWaha, slug: str) -> None:
        self.up = up
        self.http = http
        self.waha = waha
        self.slug = slug
        self.base = f"/v1/crm/tenants/{slug}"

    def command(self, *arguments: str, stdin: str = "") -> str:
        done = ai_platform(*arguments, "--data-dir", str(self.up.data_dir), stdin=stdin)
        assert done.returncode == 0, done.stderr
        return done.stdout.strip()

    async def call(self, method: str, path: str, body: Any = None, **options: Any) -> Any:
        headers = {"Authorization": f"Bearer {self.key}", "Idempotency-Key": uuid4().hex}
        answer = await self.http.request(method, path, json=body, headers=headers, **options)
        assert answer.is_success, f"{path}: {answer.text}"
        return answer.json() if answer.content else None

    async def post(self, path: str, body: Any = None, **options: Any) -> Any:
        return await self.call("POST", self.base + path, body, **options)

    async def put(self, path: str, body: Any = None) -> Any:
        return await self.call("PUT", self.base + path, body)

    async def rows(self, path: str) -> Any:
        return (await self.call("GET", self.base + path))["data"]

    async def create(self) -> None:
        self.key = self.command("keys", "create", "--platform", "--name", "operator")
        await self.call("POST", "/v1/crm/tenants", {"slug": self.slug, "name": self.slug.title()})
        self.key = self.command(
            "keys", "create", "--tenant", self.slug, "--name", "all", "--scope", "*"
        )

    async def open(self) -> None:
        await self.create()
        server = {"base_url": self.waha.url, "api_key": self.waha.api_key}
        body = {"kind": "waha", "name": "main", "session": self.slug, **server}
        channel = await self.call("POST", f"{self.base}/channels", body)
        self.webhook_path = httpx2.URL(channel["webhook_url"]).path
        self.hooks = Webhooks(session=self.slug, secret=channel["webhook_secret"])
        product = a_product("Kopi Susu", 18000, sku="KS-1", description="Gula aren ☕\t\\ «baru»")
        self.product = await self.call("POST", f"{self.base}/products", product)

    async def hears(self, chat: str, text: str, *, answered: bool = True) -> None:
        before = len(self.waha.texts(chat))
        event = self.hooks.message(text, chat=chat)
        sent = await self.http.post(self.webhook_path, content=event.body, headers=event.headers)
        assert sent.is_success
        if answered:
            await until(lambda: len(self.waha.texts(chat)) > before)
            await asyncio.sleep(2)  # the reply's other messages

    def facts(self) -> dict[str, str]:
        return {"key": self.key, "webhook_path": self.webhook_path, "secret": self.hooks.secret}


@dataclass
class Installation:
    shop: Shop
    facts: dict[str, Any]
    leave_work: Callable[[], Awaitable[None]]
    """Stops the workers."""
    tea: Shop
    llm: FakeLlm
    """The tea shop's own model."""
    before_stop: list[Callable[[], Awaitable[None]]]
    """What `leave_work` does last before it stops the workers."""


async def sell(shop: Shop, midtrans: FakeMidtrans, receiver: Receiver) -> dict[str, Any]:
    """Finished work: members, a catalogue, a paid and an unpaid order, a ticket, a job."""
    for role in ("owner", "agent"):
        member = (f"{role}@kopi-senja.example", "--name", role.title(), "--role", role)
        shop.command("users", "add", *member, "--tenant", shop.slug, stdin=PASSWORD)
    images = f"{shop.base}/products/{shop.product['id']}/images"
    [picture] = (await shop.call("POST", images, content=PICTURE))["images"]
    body = {"provider": "midtrans", "name": "main", "is_production": False}
    account = await shop.call(
        "POST", "/v1/crm/payment-accounts", body | {"secret_key": midtrans.key}
    )
    hook = {"url": receiver.url, "events": ["order.*"]}
    endpoint = await shop.call("POST", "/v1/crm/webhook-endpoints", hook)
    for name in ("paid", "unpaid"):
        await shop.hears(CHATS[name], ORDER)
        await shop.hears(CHATS[name], "ya")
    paid, unpaid = midtrans.pages
    midtrans.pay(paid)
    headers, content = midtrans.webhook(paid)
    await shop.http.post(httpx2.URL(account["webhook_url"]).path, content=content, headers=headers)
    await shop.hears(CHATS["agreeing"], ORDER)
    await shop.hears(CHATS["staff"], "halo, buka jam berapa?")
    await shop.call("POST", "/v1/crm/tickets", {"subject": "Mesin kopi bocor"})
    await shop.call("POST", "/v1/jobs", {"prompt": "Halo", "config_name": "offline"})
    return {
        "picture": picture,
        "endpoint_secret": endpoint["secret"].removeprefix("whsec_"),
        "pages": {"paid": vars(midtrans.pages[paid]), "unpaid": vars(midtrans.pages[unpaid])},
    }


async def connect_model(tea: Shop, llm: FakeLlm) -> None:
    model = {"name": "own", "provider": "openai_compatible", "model": "fake-model"}
    server = {"base_url": llm.openai_url, "api_key": "test-model-key"}
    await tea.call("POST", "/v1/llm-configs", model | server)
    await tea.call("PATCH", tea.base, {"llm_config_name": "own"})


async def leave_work(
    shop: Shop,
    tea: Shop,
    llm: FakeLlm,
    receiver: Receiver,
    before_stop: list[Callable[[], Awaitable[None]]],
) -> None:
    """Unfinished work: a turn, a webhook delivery, a send, a notice, an inbox event, a job."""
    llm.script(CallTools(("search_products", {"query": "kopi susu"})), Hang())
    await tea.hears(CHATS["mid_turn"], "ada kopi susu?", answered=False)
    await until(lambda: not llm.pending)

    [order] = (await shop.call("GET", f"{shop.base}/orders?status=paid"))["data"]
    delivered = len(receiver.got)
    receiver.script(*[Reply(500)] * 10)
    await shop.call("POST", f"{shop.base}/orders/{order['id']}/prepare")
    await until(lambda: len(receiver.got) > delivered)
    await asyncio.sleep(0.5)
    shop.waha.sessions[shop.slug].status = "STARTING"
    latest = (await shop.call("GET", f"{shop.base}/conversations"))["data"]
    [staff] = [each for each in latest if CHATS["staff"].split("@")[0] in json.dumps(each)]
    path = f"{shop.base}/conversations/{staff['id']}/messages"
    await shop.call("POST", path, {"text": "Kami buka jam 8, Kak"})
    await asyncio.sleep(1)

    for step in before_stop:
        await step()
    [worker] = [
        pid
        for pid in commands("ai_platform.embedded.worker")
        if f"\nPPid:\t{shop.up.process.pid}\n" in Path(f"/proc/{pid}/status").read_text()
    ]
    os.kill(worker, signal.SIGSTOP)
    await shop.call("POST", f"{shop.base}/orders/{order['id']}/ship", {"tracking": "JNE-123"})
    await shop.hears(CHATS["agreeing"], "ya", answered=False)
    await shop.call("POST", "/v1/jobs", {"prompt": "Apa kabar?", "config_name": "offline"})


def save(data_dir: Path, facts: dict[str, Any], output: Path) -> None:
    server = ["--host", str(runtime_dir(data_dir)), "--username", "postgres", "ai_platform"]
    dump = subprocess.check_output([postgres_bin_dir() / "pg_dump", *server], text=True)
    (output / "database.sql").write_text(re.sub(r"(?m)^--.*\n", "", dump).replace("\n\n\n", "\n"))
    paths = [data_dir / "credentials.json", *(data_dir / "media").rglob("*.*")]
    facts["files"] = {
        str(path.relative_to(data_dir)): base64.b64encode(path.read_bytes()).decode()
        for path in paths
    }
    (output / "facts.json").write_text(json.dumps(facts, indent=1) + "\n")


@asynccontextmanager
async def installation(
    output: Path, earlier: Callable[[Shop], Awaitable[None]] | None = None, **settings: str
) -> AsyncIterator[Installation]:
    """Run the platform with two shops that have sold, and save it when the block ends.

    ``earlier`` runs before those shops are opened.
    """
    async with (
        FakeWaha() as waha,
        FakeMidtrans() as midtrans,
        FakeLlm() as llm,
        Receiver() as receiver,
    ):
        env = QUICK | {"MIDTRANS_SERVER_URL": midtrans.url, "OUTBOUND_ALLOW_HOSTS": "127.0.0.1"}
        with (
            tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder,
            # not forked, so that the worker is its child and reads PYTHONPATH
            Up(Path(folder) / "data", "--no-demo", env=env | settings, command=COMMAND) as up,
        ):
            up.ready()
            try:
                async with httpx2.AsyncClient(base_url=up.base_url, trust_env=False) as http:
                    shop, tea = (Shop(up, http, waha, slug) for slug in ("kopi-senja", "teh-sore"))
                    if earlier:
                        await earlier(shop)
                    await shop.open()
                    await tea.open()
                    await connect_model(tea, llm)
                    facts = await sell(shop, midtrans, receiver)
                    facts["shops"] = {each.slug: each.facts() for each in (shop, tea)}
                    before_stop: list[Callable[[], Awaitable[None]]] = []
                    leave = partial(leave_work, shop, tea, llm, receiver, before_stop)
                    yield Installation(shop, facts, leave, tea, llm, before_stop)
                save(up.data_dir, facts | {"chats": CHATS, "password": PASSWORD}, output)
            finally:
                up.process.kill()  # the kernel ends its children, the stopped worker too


async def main(output: Path) -> None:
    async with installation(output) as made:
        await made.leave_work()


if __name__ == "__main__":
    asyncio.run(main(Path(sys.argv[1])))
