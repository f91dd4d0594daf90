"""``restore --without-secrets``: a shop whose master key is lost keeps everything else."""

import asyncio
import html
import json
import re
from pathlib import Path
from uuid import UUID

import pytest

from ai_platform.backup.lost_secrets import RANDOMISED
from ai_platform.targets import key_ring
from commerce_agent.domain.entities.channels.server_address import hosted_session_prefix
from shared.persistence.connect import connect
from shared.security.crypto import new_secret_key
from tests.support.backups import backup as backup
from tests.support.backups import bare_database as bare_database
from tests.support.backups import hosted as hosted
from tests.support.backups import refusal, run, violations_without_services
from tests.support.fakes.fake_llm import CallTools, Say
from tests.support.fakes.fake_meta import ACCESS_TOKEN, APP_SECRET
from tests.support.servers import fork_server
from tests.support.servers.up import ai_platform
from tests.support.waiting import until
from tests.upgrade.release import FACTS, RELEASE_0_3, read_rows, running

ONE_BY_ONE = {"alert_senders", "push_subscriptions", "second_factors"}
"""Tables with an encrypted column that `lost_secrets` handles apart from `RANDOMISED`."""
ENCRYPTING = {
    "application/services/bank_feeds/credentials.py": 2,
    "application/services/channels/channel_service.py": 3,
    "application/services/channels/secrets.py": 1,
    "application/services/custom_tools.py": 2,
    "application/services/delivery/settings.py": 1,
    "application/services/payments/payment_account_service.py": 2,
    "application/services/setup/opening.py": 1,
    "application/tasks.py": 1,
    "infrastructure/persistence/alerts/settings.py": 2,
    "infrastructure/persistence/idempotency.py": 1,
    "infrastructure/persistence/llm_config_repository.py": 1,
    "infrastructure/persistence/second_factors.py": 1,
    "infrastructure/persistence/webhooks/endpoints.py": 3,
    "infrastructure/persistence/webhooks/secrets.py": 3,
}
"""The calls that encrypt, also into JSON. A new one must be handled in `lost_secrets` first."""
_IS_IDLE = "SELECT NOT EXISTS (SELECT FROM queue_messages WHERE available_at < now())"
_ID = r"[0-9a-f]{8}-[0-9a-f-]{27}"


@pytest.fixture
def release():
    return RELEASE_0_3


async def test_every_encrypted_value_is_handled(test_database):
    columns = await test_database.fetch(
        "SELECT table_name FROM information_schema.columns WHERE column_name LIKE '%ciphertext'"
    )
    assert {row[0] for row in columns} == ONE_BY_ONE | {table.name for table in RANDOMISED}
    calls = {
        "/".join(path.relative_to(source).parts[1:]): count
        for source in Path(__file__).parents[2].glob("services/*/src")
        for path in source.rglob("*.py")
        if (count := path.read_text().count(".encrypt("))
    }
    assert calls == ENCRYPTING


async def test_an_external_database_gets_the_new_keys(backup, bare_database):
    whole = await bare_database("whole")
    lost = await bare_database("lost")
    lost |= {"MASTER_KEY": new_secret_key(), "API_KEY_PEPPER": new_secret_key()}
    no_keys = backup.with_name("no-keys.zip")
    flag = "--without-secrets"
    assert flag in refusal("restore", no_keys, env=lost)
    assert "not lost: the one from the backup fits" in refusal("restore", backup, flag, env=lost)
    assert "Set MASTER_KEY" in refusal("restore", no_keys, flag, env=lost | {"MASTER_KEY": ""})

    assert "fits" in run("restore", no_keys, flag, env=whole).stdout
    said = run("restore", no_keys, flag, env=lost).stdout
    assert "The secrets were dropped" in said
    before, after = [await read_rows(each["DATABASE_MIGRATION_URL"]) for each in (whole, lost)]
    assert all(row["active"] for row in before["channels"] + before["payment_accounts"])
    assert not any(row["revoked_at"] for row in before["api_keys"])
    assert all(row["revoked_at"] for row in after["api_keys"])
    for table in ("orders", "order_lines", "customers", "messages", "products", "payments"):
        assert after[table] == before[table] != []
    assert violations_without_services(lost) == []


async def test_a_known_pepper_keeps_the_api_keys_and_hosted_numbers_get_the_servers_key(
    backup, bare_database, tmp_path
):
    old = await bare_database("old")
    new = await bare_database("new")
    assert run("restore", backup, env=old).returncode == 0
    connection = await connect(old["DATABASE_MIGRATION_URL"])
    try:
        shop, number = await connection.fetchrow("SELECT tenant_id, id FROM channels")
        await connection.execute(
            "UPDATE channels SET base_url = 'http://waha:3000',"
            " session = CASE id WHEN $1 THEN $2 ELSE session END",
            *(number, hosted_session_prefix(shop) + "1"),
        )
    finally:
        await connection.close()
    assert run("backup", "--out", tmp_path / "b.zip", env=old).returncode == 0
    new |= {"MASTER_KEY": new_secret_key(), "WAHA_SERVER_URL": "http://waha:3000"}
    done = run("restore", tmp_path / "b.zip", "--without-secrets", env=new | {"WAHA_API_KEY": "k"})
    assert done.returncode == 0, done.stderr
    rows = await read_rows(new["DATABASE_MIGRATION_URL"])
    assert not any(row["revoked_at"] for row in rows["api_keys"])
    ring = key_ring(new["MASTER_KEY"], None)
    column = "api_key_ciphertext"
    wrapped = {row["id"]: bytes.fromhex(row["wrapped_key"][2:]) for row in rows["tenants"]}
    has_servers_key = {
        UUID(row["id"]): ring.tenant(row["tenant_id"], wrapped[row["tenant_id"]]).decrypt(
            bytes.fromhex(row[column][2:]), table="channels", column=column, row=row["id"]
        )
        == "k"
        for row in rows["channels"]
    }
    assert [each for each, has_it in has_servers_key.items() if has_it] == [number]
    assert len(has_servers_key) > 1


class Console:
    """An owner's browser."""

    def __init__(self, shop, slug):
        self.http = shop.http
        self.shop = shop
        self.slug = slug

    async def sign_in(self):
        self.http.cookies.clear()
        form = {"email": f"owner@{self.slug}.example", "password": FACTS["password"]}
        assert (await self.http.post("/console/login", data=form)).status_code == 303
        page = await self.http.get("/console/home")
        self.headers = {"x-form-token": re.search(r"\b[0-9a-f]{64}\b", page.text)[0]}
        await self.post("/account/confirmation", password=FACTS["password"])

    async def post(self, path, **form):
        done = await self.http.post(f"/console{path}", data=form, headers=self.headers)
        assert done.is_success, done.text
        return done

    async def id_in(self, table):
        return await self.shop.value(
            f"SELECT x.id FROM {table} x JOIN tenants t ON t.id = x.tenant_id"
            f" WHERE t.slug = '{self.slug}'"
        )

    async def open_pages(self):
        """Open one page or dialog of each kind that the links lead to, and return the kinds."""
        waiting = ["/console/home", "/console/search?unused=true"]
        seen = set()
        while waiting:
            url = waiting.pop()
            if (kind := re.sub(_ID, "*", url.partition("?")[0])) in seen or "/guide" in kind:
                continue
            seen.add(kind)
            page = await self.http.get(url, follow_redirects=True)
            assert page.status_code == 200 or "not_trackable" in page.text, (url, page.text)
            links = re.findall(r'(?:href|hx-get)="(/console/[^"#]+)', page.text)
            waiting += map(html.unescape, links)
        return seen


@pytest.mark.whole
async def test_the_shops_of_a_release_work_again(old_data_dir, servers, folder):
    fork_server.start()  # it must belong to the main thread
    file = folder / "backup.zip"
    new = folder / "new"
    await asyncio.to_thread(run, "backup", "--out", file, "--no-keys", "--data-dir", old_data_dir)
    done = await asyncio.to_thread(run, "restore", file, "--without-secrets", "--data-dir", new)
    assert done.returncode == 0, done.stderr
    lists = dict(re.findall(r"\(([a-z-]+)\) must set up again:\n((?:  - .*\n)+)", done.stdout))
    for slug, names in {
        "kopi-senja": ("number main", "account main", "Webhook to", "API key"),
        "teh-sore": ("model own",),
        "batik-sari": ("Meta's", "Courier", "AI tool", "Two-step sign-in of owner@", "devices"),
    }.items():
        assert [name for name in names if name not in lists[slug]] == []

    async with running(new, servers) as shop:
        await shop.until_true(_IS_IDLE, seconds=30)
        coffee = Console(shop, "kopi-senja")
        batik = Console(shop, "batik-sari")
        await batik.sign_in()  # she had two-step sign-in
        assert "/console/settings/numbers/cloud/*" in await batik.open_pages()
        await _enter_batiks_secrets(batik, servers)
        await _enter_teas_model_key(Console(shop, "teh-sore"), servers, new)
        await coffee.sign_in()
        assert len(await coffee.open_pages()) > 40
        await _enter_coffees_secrets(coffee, servers)

        servers.midtrans.pay(servers.release.unpaid)
        await shop.value("UPDATE queue_messages SET available_at = now()")
        await until(lambda: servers.receiver.got, seconds=30)
        assert servers.receiver.got[0].json["type"] == "order.paid"
    logs = "".join(map(Path.read_text, new.glob("logs/*")))
    assert logs
    assert "undecipherable" not in logs


async def _enter_coffees_secrets(console, servers):
    number = f"/settings/numbers/{await console.id_in('channels')}"
    await console.post(number, api_key=servers.waha.api_key)
    await console.post(f"{number}/reconnect")
    account = f"/settings/payment-accounts/{await console.id_in('payment_accounts')}"
    await console.post(f"{account}/keys", secret_key=servers.midtrans.key)
    await console.post(f"{account}/use")
    await console.post(f"{account}/test")
    webhook = f"/settings/webhooks/{await console.id_in('webhook_endpoints')}"
    await console.post(f"{webhook}/secret")
    await console.post(f"{webhook}/switch?active=true")


async def _enter_teas_model_key(console, servers, data_dir):
    member = (f"owner@{console.slug}.example", "--role", "owner", "--tenant", console.slug)
    command = ("users", "add", *member, "--name", "Tia", "--data-dir", str(data_dir))
    await asyncio.to_thread(ai_platform, *command, stdin=FACTS["password"])
    await console.sign_in()
    assert "fake-model" in (await console.http.get("/console/ai")).text
    model = {"model": "fake-model", "base_url": servers.llm.openai_url, "api_key": "new"}
    servers.llm.script(CallTools(("get_opening_hours", {"day": "Monday"})), Say("08:00"))
    await console.post("/ai/model", provider="openai_compatible", **model)
    chosen = "SELECT llm_config_name FROM tenants WHERE slug = 'teh-sore'"
    assert await console.shop.value(chosen) != "own"


async def _enter_batiks_secrets(console, servers):
    session, account = await console.shop.value(
        "SELECT (session, business_account_id) FROM channels WHERE kind = 'whatsapp_cloud'"
    )
    number = f"/settings/numbers/cloud/{await console.id_in('channels')}"
    ids = {"phone_number_id": session, "business_account_id": account}
    await console.post(number, access_token=ACCESS_TOKEN, app_secret=APP_SECRET, **ids)
    await console.post(f"{number}/switch-on")
    assert "Meta" in str((await console.post(f"{number}/check")).headers)
    courier = {"origin_postal_code": "40111", "couriers": "jne"}
    await console.post("/settings/delivery/couriers", api_key=servers.biteship.key, **courier)
    [tool] = json.loads(
        await console.shop.value("SELECT custom_tools FROM tenants WHERE slug = 'batik-sari'")
    )
    fields = {name: tool[name] for name in ("name", "description", "url", "auth_header")}
    await console.post(f"/settings/tools/{tool['id']}", **fields, auth_value="new", active="true")
    await console.post(f"/settings/tools/{tool['id']}/secret")
    await console.post(f"/settings/tools/{tool['id']}/try")
    assert servers.outside.got[-1].headers["api-key"] == "new"
    await console.post("/account/two-factor/start")
