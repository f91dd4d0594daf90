"""``python idle_shop.py SECONDS``: print what one linked shop without customers asks the database.

It runs on the code in PYTHONPATH, today's or the release's, so it imports only names that both
have. The counts come from PostgreSQL's log.
"""

import asyncio
import json
import re
import sys
import tempfile
from pathlib import Path

import httpx2

from bench.platform import Platform
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.waha_webhooks import Webhooks
from tests.support.gateway.team import PASSWORD, push_keys

_SERVICES = ("gateway", "commerce-agent", "llm-worker", "messenger")
_STATEMENT = re.compile(r"^tx (\S+) LOG: +(?:statement|execute [^:]+):", re.MULTILINE)


async def measure(folder: Path, seconds: float) -> dict[str, float]:
    async with FakeWaha(engine="GOWS") as waha:
        settings = {"WAHA_SERVER_URL": waha.url, "WAHA_API_KEY": waha.api_key}
        settings["OUTBOUND_ALLOW_HOSTS"] = waha.host
        async with Platform(folder, settings=settings) as platform:
            await _set_up_shop(platform, waha)
            log = await _restart_with_log(platform)
            await asyncio.sleep(seconds / 8)  # the work that follows a start

            start = log.stat().st_size
            await asyncio.sleep(seconds)
            transactions = _STATEMENT.findall(log.read_bytes()[start:].decode())

            for process in platform.processes.values():
                process.check()
            state = await platform.database.fetchval(
                "SELECT state FROM channels WHERE kind = 'waha'"
            )
            assert state == "working", state

    minutes = seconds / 60
    return {
        "statements": len(transactions) / minutes,
        "transactions": len(set(transactions)) / minutes,
    }


async def _set_up_shop(platform: Platform, waha: FakeWaha) -> None:
    """Link a number, and add an owner with a device for alerts."""
    shop = f"/v1/crm/tenants/{platform.tenant_id}"
    url = f"http://127.0.0.1:{platform.port}"
    async with httpx2.AsyncClient(base_url=url, trust_env=False, timeout=60) as client:

        async def post(path: str, body: object, key: str = platform.api_key) -> dict[str, str]:
            answer = await client.post(path, json=body, headers={"Authorization": f"Bearer {key}"})
            assert answer.is_success, answer.text
            return dict(answer.json())

        server = {"base_url": waha.url, "api_key": waha.api_key, "session": "idle"}
        channel = await post(f"{shop}/channels", {"kind": "waha", "name": "linked"} | server)
        hooks = Webhooks(engine="GOWS", session="idle", secret=channel["webhook_secret"])
        linked = hooks.session_status("WORKING")
        await client.post(channel["webhook_url"], content=linked.body, headers=linked.headers)

        owner = {"email": "owner@example.com", "password": PASSWORD}
        await post(f"{shop}/members", owner | {"name": "Owner", "role": "owner"})
        session = await post("/v1/sessions", owner)
        device = {"endpoint": f"{waha.url}/push", "keys": push_keys()}
        await post(f"{shop}/me/alerts/devices", device, session["token"])


async def _restart_with_log(platform: Platform) -> Path:
    """Start all services on connections that log each statement with its transaction."""
    database = platform.database
    await database.execute(f"ALTER DATABASE {database.name} SET log_statement = 'all'")
    await database.execute("ALTER SYSTEM SET log_line_prefix = 'tx %p/%v '")
    await database.execute("SELECT pg_reload_conf()")

    platform.stop("gateway")
    for service in _SERVICES:
        platform.start(service)
        await platform.at_work(service)

    assert platform.postgres.server is not None
    return platform.postgres.server.log


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="aip-bench-") as temporary:
        print(json.dumps(asyncio.run(measure(Path(temporary), float(sys.argv[1])))))
