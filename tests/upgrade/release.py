"""The installation that release 0.1 wrote (see make_fixture.py), and the servers around it.

It has two shops. Besides finished sales it holds work that was waiting: a "ya" in the inbox, a turn
in the middle of its journal, a staff reply, a shipping notice, a webhook delivery and a job.
"""

import asyncio
import base64
import json
import re
import subprocess
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import httpx2

from ai_platform.backup.installation import temporary_server
from ai_platform.embedded.binaries import postgres_bin_dir
from ai_platform.embedded.data_dir import DataDir
from ai_platform.embedded.postgres import SUPERUSER
from ai_platform.embedded.prepare import create_empty_database
from shared.persistence.connect import connect, connect_arguments
from tests.support.fake_llm import FakeLlm
from tests.support.fake_midtrans import FakeMidtrans, SnapPage
from tests.support.fake_waha import FakeWaha
from tests.support.receiver import Receiver
from tests.support.stack import QUICK, until
from tests.support.up import Up
from tests.support.waha_webhooks import Webhooks

FOLDER = Path(__file__).parent / "release_0_1"
FACTS = json.loads((FOLDER / "facts.json").read_text())
FILES = {name: base64.b64decode(content) for name, content in FACTS["files"].items()}
KEYS = {name.upper(): key for name, key in json.loads(FILES["credentials.json"]).items()}
CHATS = FACTS["chats"]
SHOP = FACTS["shops"]["kopi-senja"]
HOOKS = Webhooks(session="kopi-senja", secret=SHOP["secret"])
UNPAID = FACTS["pages"]["unpaid"]["order_id"]

_TIMESTAMP = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(\.\d+)?\+00")
_AS_IT_WAS = r"""
    SET search_path = public;
    -- the event in the inbox carries WhatsApp's own time
    UPDATE inbox_events SET body = convert_to(regexp_replace(convert_from(body, 'UTF8'),
        '("timestamp": ?)\d{10}\M', '\1' || extract(epoch FROM received_at)::bigint, 'g'), 'UTF8')
    WHERE state = 'received';
    -- the server has counted as many transactions as the one that wrote the events
    DO $$ BEGIN
        WHILE pg_current_xact_id() <= (SELECT max(tx) FROM domain_events) LOOP COMMIT; END LOOP;
    END $$;
    """


@dataclass
class Servers:
    """WhatsApp, the payment provider, the shop's own model, and an integrator."""

    waha: FakeWaha
    midtrans: FakeMidtrans
    llm: FakeLlm
    receiver: Receiver

    @property
    def environment(self):
        return QUICK | {
            "MIDTRANS_SERVER_URL": self.midtrans.url,
            "OUTBOUND_ALLOW_HOSTS": "127.0.0.1",
        }

    def texts(self):
        return {name: self.waha.texts(chat) for name, chat in CHATS.items()}


@asynccontextmanager
async def open_servers() -> AsyncIterator[Servers]:
    async with FakeWaha() as waha, FakeMidtrans() as pay, FakeLlm() as llm, Receiver() as receiver:
        pay.pages |= {page["order_id"]: SnapPage(**page) for page in FACTS["pages"].values()}
        yield Servers(waha, pay, llm, receiver)


async def install(data_dir: Path, servers: Servers) -> None:
    """Lay the installation out as if it had been stopped a moment ago, beside these servers."""
    for name, content in FILES.items():
        (data_dir / name).parent.mkdir(parents=True, exist_ok=True)
        (data_dir / name).write_bytes(content)
    addresses = f"""
        UPDATE channels SET base_url = '{servers.waha.url}';
        UPDATE llm_configs SET base_url = '{servers.llm.openai_url}' WHERE name = 'own';
        UPDATE webhook_endpoints SET url = '{servers.receiver.url}';
        UPDATE webhook_deliveries SET url = '{servers.receiver.url}';
        """
    async with temporary_server(DataDir(data_dir)) as postgres:
        await create_empty_database(postgres)
        dsn = connect_arguments(postgres.url(SUPERUSER, "ai_platform"))["dsn"]
        psql = [postgres_bin_dir() / "psql", "-Xq", "--set", "ON_ERROR_STOP=1", dsn]
        script = "SET synchronous_commit = off;\n" + _dump_of_just_now() + _AS_IT_WAS + addresses
        loaded = subprocess.run(psql, input=script.encode(), capture_output=True, check=False)
        assert loaded.returncode == 0, loaded.stderr


def _dump_of_just_now() -> str:
    """Move all times alike: waiting work would otherwise be dropped for its age."""
    dump = (FOLDER / "database.sql").read_text(encoding="utf-8")
    last_job = re.search(r"Apa kabar\?.*", dump)[0]
    age = datetime.now(UTC) - min(
        datetime.fromisoformat(found[0]) for found in _TIMESTAMP.finditer(last_job)
    )
    return _TIMESTAMP.sub(lambda found: str(datetime.fromisoformat(found[0]) + age), dump)


async def read_rows(url: str) -> dict[str, list[dict]]:
    """Read every row of every table."""
    connection = await connect(url, session={"timezone": "UTC"})
    try:
        tables = await connection.fetch("SELECT tablename FROM pg_tables WHERE schemaname='public'")
        query = "SELECT coalesce(json_agg(t ORDER BY t::text), '[]') FROM {} t"
        return {
            name: json.loads(await connection.fetchval(query.format(name))) for (name,) in tables
        }
    finally:
        await connection.close()


class Running:
    """The platform on a data directory, as its first shop sees it."""

    def __init__(self, up: Up, http: httpx2.AsyncClient) -> None:
        self.up, self.http = up, http
        self.owner_url = DataDir(up.data_dir).running().database_migration_url

    async def get(self, path):
        url = path if path.startswith("/v1") else f"/v1/crm/tenants/kopi-senja{path}"
        answer = await self.http.get(url, headers={"Authorization": f"Bearer {SHOP['key']}"})
        assert answer.status_code == 200, answer.text
        return answer.json()["data"]

    async def receives(self, webhook):
        path = SHOP["webhook_path"]
        answer = await self.http.post(path, content=webhook.body, headers=webhook.headers)
        assert answer.status_code == 200, answer.text

    async def value(self, query):
        connection = await connect(self.owner_url)
        try:
            return await connection.fetchval(query)
        finally:
            await connection.close()

    async def settled(self):
        """Wait until only work is left that is planned for much later."""
        await until(
            lambda: self.value(
                """
                SELECT NOT EXISTS (
                    SELECT FROM queue_messages
                    WHERE available_at < now() OR kind NOT IN ('payment.check', 'channel.repair')
                      AND available_at < now() + interval '1 minute')
                  AND NOT EXISTS (
                    SELECT FROM webhook_endpoints p JOIN domain_events e USING (tenant_id)
                    WHERE (e.tx, e.id) > (p.seen_tx, p.seen_id))
                """
            ),
            seconds=90,
        )


@asynccontextmanager
async def running(data_dir: Path, servers: Servers) -> AsyncIterator[Running]:
    """Run ``ai-platform up``. It is awaited in threads, because the servers live in this loop."""
    up = Up(data_dir, "--no-demo", env=servers.environment)
    try:
        await asyncio.to_thread(up.ready)
        async with httpx2.AsyncClient(base_url=up.base_url, timeout=30, trust_env=False) as http:
            yield Running(up, http)
    finally:
        await asyncio.to_thread(up.__exit__)
