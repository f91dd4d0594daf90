"""Run the frozen program against ``ai-platform up``, with a fake model and a fake WAHA.

    python -m tests.compat.run_program <results file> [<part> ...]

records what it sees. To record an earlier release, run this in a checkout of that release.
"""

import asyncio
import json
import sys
from collections.abc import Iterable, Mapping
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx2

from ai_platform.embedded.data_dir import DataDir
from shared.persistence.connect import connect
from tests.compat.frozen.program import PARTS
from tests.support.fakes.fake_llm import FakeLlm, Fault, Say
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.receiver import Receiver, verified
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhooks
from tests.support.servers.stack import LONG_LEASES, QUICK
from tests.support.servers.up import NO_DELAYS, Up, ai_platform
from tests.support.waiting import until
from tests.upgrade.release import server_folder

_ENVIRONMENT = QUICK | LONG_LEASES | NO_DELAYS | {"OUTBOUND_ALLOW_HOSTS": "127.0.0.1"}
_IS_DELIVERED = """
    SELECT NOT EXISTS (SELECT FROM webhook_endpoints p JOIN domain_events e USING (tenant_id)
                       WHERE tenant_id = $1 AND (e.tx, e.id) > (p.seen_tx, p.seen_id))
       AND NOT EXISTS (SELECT FROM webhook_deliveries WHERE tenant_id = $1 AND state = 'pending')
    """
_IS_SENT = "SELECT bool_and(state = 'sent') FROM sends WHERE tenant_id = $1"


class Shop:
    """A new shop with a key, a number, a webhook endpoint and one customer's phone."""

    def __init__(self, up: Up, slug: str) -> None:
        self._up = up
        self._slug = slug

    async def open(self, stack: AsyncExitStack) -> None:
        client = httpx2.AsyncClient(base_url=self._up.base_url, timeout=60, trust_env=False)
        self._http = await stack.enter_async_context(client)
        self._waha = await stack.enter_async_context(FakeWaha())
        self._llm = await stack.enter_async_context(FakeLlm())
        self._receiver = await stack.enter_async_context(Receiver())
        self._database = await connect(DataDir(self._up.data_dir).running().database_migration_url)
        stack.push_async_callback(self._database.close)

        self._use_new_key("--platform")
        tenant = await self.post("/v1/crm/tenants", {"slug": self._slug, "name": "Toko Sari"})
        self._id = tenant["id"]
        self._use_new_key("--tenant", self._slug, "--scope", "*")
        await self.call("PUT", "/selling", {"quiet_hours": {"begins": "00:00", "ends": "00:00"}})
        number = {"kind": "waha", "name": "main", "session": self._slug}
        server = {"base_url": self._waha.url, "api_key": self._waha.api_key}
        self._channel = await self.post("/channels", number | server)
        self._hooks = Webhooks(session=self._slug, secret=self._channel["webhook_secret"])
        endpoint = {"url": self._receiver.url, "events": ["conversation.*", "job.*", "order.*"]}
        self._secret = (await self.post("/v1/crm/webhook-endpoints", endpoint))["secret"]

    def _use_new_key(self, *options: str) -> None:
        data_dir = str(self._up.data_dir)
        done = ai_platform("keys", "create", "--name", self._slug, *options, "--data-dir", data_dir)
        assert done.returncode == 0, done.stderr
        self._http.headers["Authorization"] = f"Bearer {done.stdout.strip()}"

    async def send(self, method, path, body=None, *, key=None, content=None) -> httpx2.Response:
        url = path if path.startswith("/v1") else f"/v1/crm/tenants/{self._slug}{path}"
        headers = {"Idempotency-Key": key or uuid4().hex}
        return await self._http.request(method, url, json=body, content=content, headers=headers)

    async def call(self, method, path, body=None, **options):
        response = await self.send(method, path, body, **options)
        assert response.is_success, f"{method} {path}: {response.text}"
        return response.json() if response.content else None

    async def post(self, path, body=None, **options):
        return await self.call("POST", path, body, **options)

    async def get(self, path):
        return await self.call("GET", path)

    async def rows(self, path):
        return (await self.get(path))["data"]

    async def use_own_model(self) -> None:
        """Replace the offline model with the fake one, as the configuration ``own``."""
        model = {"name": "own", "provider": "openai_compatible", "model": "fake-model"}
        server = {"base_url": self._llm.openai_url, "api_key": "test-model-key"}
        await self.post("/v1/llm-configs", model | server)
        await self.call("PATCH", "", {"llm_config_name": "own"})

    def model_says(self, text: str) -> None:
        self._llm.rule = lambda _: Say(text)

    def model_fails(self, status: int) -> None:
        self._llm.rule = lambda _: Fault(status)

    async def customer_writes(self, text: str) -> None:
        """Receive a message, and wait until its whole reply is sent."""
        before = len(self._waha.texts(CUSTOMER))
        webhook = self._hooks.message(text)
        path = httpx2.URL(self._channel["webhook_url"]).path
        response = await self._http.post(path, content=webhook.body, headers=webhook.headers)
        assert response.is_success, response.text
        await until(lambda: len(self._waha.texts(CUSTOMER)) > before)
        await until(lambda: self._database.fetchval(_IS_SENT, self._id))

    async def events(self, *prefixes: str) -> list[dict[str, Any]]:
        """Wait for the webhooks of all that has happened, and return those of these types."""
        await until(lambda: self._database.fetchval(_IS_DELIVERED, self._id))
        assert all(verified(got, self._secret) for got in self._receiver.got)
        by_id = {got.message_id: got.json for got in self._receiver.got}
        return [event for event in by_id.values() if event["type"].startswith(prefixes)]

    async def event(self, *types: str, **data: str) -> dict[str, Any]:
        """Wait for the one event of these types that has this data."""

        async def matching():
            events = await self.events(*types)
            return [event for event in events if data.items() <= event["data"].items()]

        [event] = await until(matching)
        return event


async def _run_part(up: Up, part: str) -> dict[str, Any]:
    async with AsyncExitStack() as stack:
        shop = Shop(up, f"toko-{part}".replace("_", "-"))
        await shop.open(stack)
        return {f"{part}: {name}": value async for name, value in PARTS[part](shop)}


async def run_program(parts: Iterable[str], settings: Mapping[str, str]) -> dict[str, Any]:
    """Return what the parts see on a new installation, by ``part: name``."""
    with (
        server_folder() as folder,
        Up(folder / "data", "--no-demo", env={**_ENVIRONMENT, **settings}) as up,
    ):
        await asyncio.to_thread(up.ready)
        async with asyncio.TaskGroup() as group:
            runs = [group.create_task(_run_part(up, part)) for part in parts]
    return {case: value for run in runs for case, value in run.result().items()}


if __name__ == "__main__":
    results = asyncio.run(run_program(sys.argv[2:] or PARTS, {}))
    lines = ",\n".join(f"{json.dumps(case)}: {json.dumps(seen)}" for case, seen in results.items())
    Path(sys.argv[1]).write_text(f"{{\n{lines}\n}}\n")
