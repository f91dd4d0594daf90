"""The installations that earlier releases wrote (see make_fixture*.py), and their servers.

Each has two shops. Besides finished sales it holds work that was waiting: a "ya" in the inbox, a
turn in the middle of its journal, a staff reply, a shipping notice, a webhook delivery and a job.
Release 0.2 has a third shop, on the Cloud API. Release 0.3 has a fourth, with deposits,
corrections, returns and a waiting courier booking. Release 0.4 adds expenses, returns of COD
orders, chats that wait for an answer, and a backup in a bucket. Release 0.5 adds bank lines, a
courier's partial payout, a waiting deal, and a turn with pending tool calls. Release 0.6 adds a
fifth shop, whose owner answers on her phone, with debts and open proposals. Release 0.7 adds a
sixth, which weighs its goods, and has customers' money, questions and a statement. Release 0.8
adds a bakery with Xendit invoices, replaced orders and imports, and a kiosk with undone steps.
"""

import asyncio
import base64
import json
import re
import subprocess
import tempfile
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager
from copy import deepcopy
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from functools import cached_property
from pathlib import Path
from uuid import uuid4

import httpx2

from ai_platform.backup.installation import temporary_server
from ai_platform.embedded.binaries import postgres_bin_dir
from ai_platform.embedded.data_dir import DataDir
from ai_platform.embedded.postgres import SUPERUSER
from ai_platform.embedded.prepare import create_empty_database
from shared.persistence.connect import connect, connect_arguments
from tests.support.fakes.fake_biteship import FakeBiteship
from tests.support.fakes.fake_llm import CallTools, FakeLlm, LlmRequest, Say, Step
from tests.support.fakes.fake_meta_templates import FakeMetaTemplates
from tests.support.fakes.fake_midtrans import FakeMidtrans, SnapPage
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.fake_xendit import FakeInvoice, FakeXendit
from tests.support.fakes.receiver import Receiver
from tests.support.fakes.waha_webhooks import Webhooks
from tests.support.servers.postgres import _fast_folder
from tests.support.servers.stack import QUICK
from tests.support.servers.up import Up
from tests.support.waiting import until
from tests.upgrade.books import SHOP_ZONE
from tests.upgrade.make_fixture import PICTURE


class Release:
    """What a release left in its data directory, and the keys and names that go with it."""

    def __init__(self, version: str, *, schema: str) -> None:
        self.version = version
        self.schema = schema
        self.name = "release_{}_{}".format(*version.split("."))
        self.folder = Path(__file__).parent / self.name
        self.facts = json.loads((self.folder / "facts.json").read_text())
        self.files = {path: base64.b64decode(data) for path, data in self.facts["files"].items()}
        self.shops = self.facts["shops"]
        self.hooks = Webhooks(session="kopi-senja", secret=self.shops["kopi-senja"]["secret"])
        self.unpaid = self.facts["pages"]["unpaid"]["order_id"]

    def dump(self) -> str:
        return (self.folder / "database.sql").read_text(encoding="utf-8")

    def write_files(self, data_dir: Path) -> None:
        for name, content in self.files.items():
            (data_dir / name).parent.mkdir(parents=True, exist_ok=True)
            (data_dir / name).write_bytes(content)


RELEASE_0_1 = Release("0.1.0", schema="0033")
RELEASE_0_2 = Release("0.2.0", schema="0074")
RELEASE_0_3 = Release("0.3.0", schema="0109")
RELEASE_0_4 = Release("0.4.0", schema="0133")
RELEASE_0_5 = Release("0.5.0", schema="0154")
RELEASE_0_6 = Release("0.6.0", schema="0181")
RELEASE_0_7 = Release("0.7.0", schema="0194")
RELEASE_0_8 = Release("0.8.0", schema="0209")
RELEASES = (
    RELEASE_0_1,
    RELEASE_0_2,
    RELEASE_0_3,
    RELEASE_0_4,
    RELEASE_0_5,
    RELEASE_0_6,
    RELEASE_0_7,
    RELEASE_0_8,
)

# The tests of backups use the oldest release.
FACTS = RELEASE_0_1.facts
FILES = RELEASE_0_1.files
HOOKS = RELEASE_0_1.hooks
UNPAID = RELEASE_0_1.unpaid
KEYS = {name.upper(): key for name, key in json.loads(FILES["credentials.json"]).items()}
CHATS = FACTS["chats"]

# in a column, and in JSON
_TIMESTAMP = re.compile(r"\d{4}-\d\d-\d\d([ T])\d\d:\d\d:\d\d(?:\.\d+)?(?:\+\d\d(?::00)?|Z)")
_DATE = re.compile(r"(?<=\t)\d{4}-\d\d-\d\d(?=[\t\n])")
_AS_IT_WAS = r"""
    SET search_path = public;
    SET session_replication_role = replica;  -- no trigger takes these for changes by the shop
    -- the event in the inbox carries WhatsApp's own time
    UPDATE inbox_events SET body = convert_to(regexp_replace(convert_from(body, 'UTF8'),
        '("timestamp": ?"?)\d{10}\M', '\1' || extract(epoch FROM received_at)::bigint, 'g'), 'UTF8')
    WHERE state = 'received';
    -- the server has counted as many transactions as the one that wrote the events
    DO $$ BEGIN
        WHILE pg_current_xact_id() <= (SELECT max(tx) FROM domain_events) LOOP COMMIT; END LOOP;
    END $$;
    """
# The days of the stored report totals have moved, perhaps into other months.
_SUM_MONTHS = """
    DELETE FROM report_totals WHERE span = 'month';
    INSERT INTO report_totals (tenant_id, metric, span, day, key, value)
    SELECT tenant_id, metric, 'month', date_trunc('month', day::timestamp), key, sum(value)
    FROM report_totals GROUP BY 1, 2, 4, 5 HAVING sum(value) <> 0;
    """


@dataclass
class Servers:
    """What the shops of a release talk to. ``outside`` is a push service and a custom tool."""

    release: Release
    waha: FakeWaha
    midtrans: FakeMidtrans
    llm: FakeLlm
    receiver: Receiver
    meta: FakeMetaTemplates
    biteship: FakeBiteship
    outside: Receiver
    xendit: FakeXendit
    subscriber: Receiver
    """The kiosk's webhook for cards."""

    @property
    def environment(self):
        return QUICK | {
            "MIDTRANS_SERVER_URL": self.midtrans.url,
            "XENDIT_SERVER_URL": self.xendit.url,
            "BITESHIP_SERVER_URL": self.biteship.url,
            "OUTBOUND_ALLOW_HOSTS": "127.0.0.1",
        }

    def texts(self):
        return {name: self.waha.texts(chat) for name, chat in CHATS.items()}


def say_or_propose_nothing(request: LlmRequest) -> Step:
    """A rule for the fake model that ends a turn, and a reading too."""
    return CallTools(("propose", {})) if "propose" in request.tool_names else Say("Ada, Kak.")


@asynccontextmanager
async def open_servers(release: Release = RELEASE_0_1) -> AsyncIterator[Servers]:
    kinds = (FakeWaha, FakeMidtrans, FakeLlm, Receiver, FakeMetaTemplates, FakeBiteship, Receiver)
    kinds += (FakeXendit, Receiver)
    async with AsyncExitStack() as stack:
        servers = Servers(release, *[await stack.enter_async_context(kind()) for kind in kinds])
        for page in release.facts["pages"].values():
            servers.midtrans.pages[page["order_id"]] = SnapPage(**page)
        if cloud := release.shops.get("batik-sari"):
            servers.meta.templates = deepcopy(cloud["templates"])
            servers.meta.media[cloud["photo"]] = (PICTURE, "image/png")
        if bakery := release.shops.get("toko-kue"):
            for invoice in bakery["invoices"].values():
                servers.xendit.invoices[invoice["id"]] = FakeInvoice(**invoice)
            servers.xendit.pay(bakery["invoices"]["invoice_paid"]["external_id"])
        yield servers


@contextmanager
def server_folder() -> Iterator[Path]:
    """Not pytest's own, which the user that runs PostgreSQL for root may not enter."""
    with tempfile.TemporaryDirectory(prefix="aip-pg-", dir=_fast_folder()) as name:
        Path(name).chmod(0o755)
        yield Path(name)


async def install(data_dir: Path, servers: Servers) -> timedelta:
    """Lay the installation out as if it had been stopped a moment ago, beside these servers.

    Returns the whole days by which its dates have moved.
    """
    servers.release.write_files(data_dir)
    addresses = f"""
        UPDATE channels SET base_url = '{servers.waha.url}';
        UPDATE llm_configs SET base_url = '{servers.llm.openai_url}' WHERE name = 'own';
        UPDATE webhook_endpoints SET url = '{servers.receiver.url}';
        UPDATE webhook_deliveries SET url = '{servers.receiver.url}';
        """
    if "batik-sari" in servers.release.shops:
        addresses += f"""
            UPDATE channels SET base_url = '{servers.meta.url}' WHERE kind = 'whatsapp_cloud';
            UPDATE push_subscriptions SET endpoint = '{servers.outside.url}';
            UPDATE tenants SET custom_tools = CAST(regexp_replace(CAST(custom_tools AS text),
                'http://[^"]+', '{servers.outside.url}') AS jsonb);
            """
    if "kios-sari" in servers.release.shops:
        kiosk = "tenant_id = (SELECT id FROM tenants WHERE slug = 'kios-sari')"
        for table in ("webhook_endpoints", "webhook_deliveries"):
            addresses += f"UPDATE {table} SET url = '{servers.subscriber.url}' WHERE {kiosk};"
    dump, days = _dump_of_just_now(servers.release)
    script = dump + _AS_IT_WAS + addresses
    if "dress-laras" in servers.release.shops:
        script += _SUM_MONTHS
    async with temporary_server(DataDir(data_dir)) as postgres:
        await load(postgres, script)
    return days


async def load(postgres, script: str) -> None:
    """Create the platform's database on an embedded server, and run a dump in it."""
    await create_empty_database(postgres)
    dsn = connect_arguments(postgres.url(SUPERUSER, "ai_platform"))["dsn"]
    psql = [postgres_bin_dir() / "psql", "-Xq", "--set", "ON_ERROR_STOP=1", dsn]
    script = "SET synchronous_commit = off;\n" + script
    loaded = subprocess.run(psql, input=script.encode(), capture_output=True, check=False)
    assert loaded.returncode == 0, loaded.stderr


def _dump_of_just_now(release: Release) -> tuple[str, timedelta]:
    """Move all times, since waiting work would otherwise be dropped for its age.

    Those of earlier days move by whole days, like dates, so that no sale changes its day.
    """
    dump = release.dump()
    last_job = re.search(r"Apa kabar\?.*", dump)[0]
    stopped = min(datetime.fromisoformat(found[0]) for found in _TIMESTAMP.finditer(last_job))
    now = datetime.now(UTC)
    days = now.astimezone(SHOP_ZONE).date() - stopped.astimezone(SHOP_ZONE).date()

    def moved(found: re.Match[str]) -> str:
        at = datetime.fromisoformat(found[0])
        return (at + (days if at < stopped - timedelta(days=1) else now - stopped)).isoformat(
            found[1]
        )

    dump = _DATE.sub(lambda found: str(date.fromisoformat(found[0]) + days), dump)
    return _TIMESTAMP.sub(moved, dump), days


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
    """The platform on a data directory, as one of its shops sees it."""

    def __init__(self, up: Up, http: httpx2.AsyncClient, release: Release, slug: str) -> None:
        self.up = up
        self.http = http
        self.slug = slug
        self.facts = release.shops[slug]
        self.owner_url = DataDir(up.data_dir).running().database_migration_url

    @cached_property
    def hooks(self) -> Webhooks:
        return Webhooks(session=self.slug, secret=self.facts["secret"])

    async def call(self, method, path, body=None):
        url = path if path.startswith("/v1") else f"/v1/crm/tenants/{self.slug}{path}"
        headers = {"Authorization": f"Bearer {self.facts['key']}"}
        headers["Idempotency-Key"] = uuid4().hex
        answer = await self.http.request(method, url, json=body, headers=headers)
        assert answer.is_success, answer.text
        return answer

    async def read(self, path):
        return (await self.call("GET", path)).json()

    async def get(self, path):
        return (await self.read(path))["data"]

    async def receives(self, webhook):
        path = self.facts["webhook_path"]
        answer = await self.http.post(path, content=webhook.body, headers=webhook.headers)
        assert answer.status_code == 200, answer.text

    async def hears(self, waha: FakeWaha, chat: str, text: str) -> str:
        """Receive a customer's message over WAHA, and return the whole reply."""
        before = len(waha.texts(chat))
        await self.receives(self.hooks.message(text, chat=chat))
        await until(lambda: len(waha.texts(chat)) > before, seconds=60)
        await self.settled()
        return "\n".join(waha.texts(chat)[before:])

    async def orders_of(self, chat: str):
        [customer] = await self.get(f"/customers?search={chat.removesuffix('@c.us')}")
        return await self.get(f"/orders?customer_id={customer['id']}")

    async def value(self, query):
        connection = await connect(self.owner_url)
        try:
            return await connection.fetchval(query)
        finally:
            await connection.close()

    async def until_true(self, query, *, seconds=60):
        """Poll on one connection: opening one costs many times what the query does."""
        connection = await connect(self.owner_url)
        try:
            await until(lambda: connection.fetchval(query), seconds=seconds)
        finally:
            await connection.close()

    async def couriers_followed(self):
        """Wait for the tasks that replace the credits of delivered COD orders."""
        await self.until_true(
            "SELECT NOT EXISTS (SELECT FROM orders WHERE derived_version <> version"
            " OR awaits_remittance AND NOT is_test AND courier_holds <> outstanding - uncollected)"
        )

    async def settled(self):
        """Wait until only work is left that is planned for much later."""
        await self.until_true(
            """
            SELECT NOT EXISTS (
                SELECT FROM queue_messages
                WHERE available_at < now()
                  OR kind NOT IN ('payment.check', 'channel.repair', 'shipment.sync',
                                  'bank_lines.match')
                  AND available_at < now() + interval '1 minute')
              AND NOT EXISTS (
                SELECT FROM webhook_endpoints p JOIN domain_events e USING (tenant_id)
                WHERE (e.tx, e.id) > (p.seen_tx, p.seen_id))
            """,
            seconds=90,
        )


@asynccontextmanager
async def running(data_dir: Path, servers: Servers) -> AsyncIterator[Running]:
    """Run ``ai-platform up``. It is awaited in threads, because the servers live in this loop."""
    up = Up(data_dir, "--no-demo", env=servers.environment)
    try:
        await asyncio.to_thread(up.ready)
        async with httpx2.AsyncClient(base_url=up.base_url, timeout=30, trust_env=False) as http:
            yield Running(up, http, servers.release, "kopi-senja")
    finally:
        await asyncio.to_thread(up.__exit__)
