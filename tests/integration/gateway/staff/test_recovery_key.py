"""The console shows the recovery key only to the owner of an installation's only shop."""

import html
import re
from contextlib import asynccontextmanager
from unittest.mock import AsyncMock
from urllib.parse import unquote

import pyotp
import pytest
import pytest_asyncio

from ai_platform.backup.bucket import off_server
from ai_platform.backup.create import Source
from commerce_agent.domain.entities.tenant import RecoveryKeyShown
from gateway.application.services.setup.opening import SetupLinks
from gateway.infrastructure.persistence.setup import SqlSetup
from shared.config.settings import BackupSettings
from shared.kernel.clock import utc_now
from shared.kernel.demo import COFFEE_SHOP
from shared.persistence.database import open_database
from tests.support.gateway.app import a_key, a_shop, is_problem, running, settings_for
from tests.support.gateway.console import console_member, copied, field_errors, text_of
from tests.support.gateway.staff import PASSWORD, add_member

PAGE = "/console/recovery-key"
KEY = "AGE-SECRET-KEY-1" + "Q" * 58
PROOF = {"password": PASSWORD}


@asynccontextmanager
async def gateway(database, key=KEY):
    backups = BackupSettings(
        recovery_key=key,
        backup_s3_bucket="toko-backups",
        backup_s3_access_key_id="key-id",
        backup_s3_secret_access_key="bucket-secret",
    )
    async with running(settings_for(database).model_copy(update={"backups": backups})) as http:
        yield http


@pytest_asyncio.fixture(loop_scope="session")
async def shop(test_database):
    await test_database.execute("INSERT INTO off_server_backup DEFAULT VALUES")
    return await a_shop(test_database)


@pytest_asyncio.fixture(loop_scope="session")
async def http(test_database):
    async with gateway(test_database) as client:
        yield client


@pytest_asyncio.fixture(loop_scope="session")
async def owner(http, test_database, shop):
    member = await add_member(http, test_database, shop, role="owner")
    await http.post("/console/login", data=PROOF | {"email": member["email"]})
    cookie = {"cookie": f"session={http.cookies['session']}"}
    http.cookies.clear()
    page = await text_of(http, "/console/home", cookie)
    return cookie | {"x-form-token": re.search(r"\b[0-9a-f]{64}\b", page)[0]}


async def is_offered(http, who):
    """Check that Home, the page and the form agree."""
    on_home = PAGE in await text_of(http, "/console/home", who)
    page = await http.get(PAGE, headers=who)
    shown = await http.post(PAGE, data=PROOF, headers=who)
    assert KEY not in page.text
    assert page.is_success == ("AGE-SECRET" in shown.text) == on_home
    return on_home


async def test_the_owner_sees_the_key_until_she_has_saved_it(http, test_database, owner, capfd):
    assert await is_offered(http, owner)
    once = owner | {"idempotency-key": "1"}
    shown = await http.post(PAGE, data=PROOF, headers=once)
    assert copied(shown) == KEY
    file = unquote(html.unescape(re.search(r'href="data:text/plain,([^"]+)"', shown.text)[1]))
    assert file.startswith(f"RECOVERY_KEY={KEY}\nBACKUP_S3_BUCKET=toko-backups\n")
    assert "bucket-secret" not in shown.text
    page = await http.get(PAGE, headers=owner)
    assert shown.headers["cache-control"] == page.headers["cache-control"] == "no-store"
    is_problem(await http.post(PAGE, data=PROOF, headers=once), 409, "form_outcome_unknown")

    unseen = await http.post(f"{PAGE}/saved", data={"digest": "0" * 64}, headers=owner)
    is_problem(unseen, 404, "no_recovery_key")
    digest = re.search(r'name="digest" value="(\w+)"', shown.text)[1]
    assert (await http.post(f"{PAGE}/saved", data={"digest": digest}, headers=owner)).is_success
    assert not await is_offered(http, owner)

    log = await text_of(http, "/console/settings/audit-log", owner)
    assert log.count("Rina viewed the recovery key.") == 2
    assert log.count("Rina confirmed that the recovery key is saved.") == 1
    stored = await test_database.fetchval("SELECT json_agg(a)::text FROM audit_log a")
    assert KEY not in stored + "".join(capfd.readouterr())
    async with gateway(test_database, KEY[:-1] + "P") as changed:
        assert await is_offered(changed, owner)


async def test_wrong_passwords_are_limited_like_sign_ins(http, owner):
    wrong = {"password": "salah"}
    assert "password" in field_errors(await http.post(PAGE, data=wrong, headers=owner))
    for _ in range(10):
        await http.post(PAGE, data=wrong, headers=owner)
    assert (await http.post(PAGE, data=PROOF, headers=owner)).status_code == 429


async def test_two_step_sign_in_also_needs_a_code(http, owner):
    url = "/v1/sessions/current/two-factor"
    token = owner["cookie"].removeprefix("session=")
    bearer = {"authorization": f"Bearer {token}"}
    totp = pyotp.parse_uri((await http.put(f"{url}/secret", headers=bearer)).json()["otpauth_url"])
    enabled = await http.put(url, json=PROOF | {"code": totp.at(utc_now())}, headers=bearer)
    assert 'name="code"' in await text_of(http, PAGE, owner)
    assert "code" in field_errors(await http.post(PAGE, data=PROOF, headers=owner))
    code = {"code": enabled.json()["recovery_codes"][0]}
    assert copied(await http.post(PAGE, data=PROOF | code, headers=owner)) == KEY


async def test_admins_agents_and_api_keys_get_nothing(http, test_database, shop):
    for role in ("admin", "agent"):
        assert not await is_offered(http, (await console_member(test_database, shop, role))[1])
    for key in (await a_key(test_database, shop), await a_key(test_database, None)):
        refused = await http.post(PAGE, data=PROOF, headers=key)
        assert refused.headers["location"] == "/console/login"


@pytest.mark.parametrize("slug", ["toko-lain", COFFEE_SHOP])
async def test_any_second_shop_ends_the_offer_at_once(http, test_database, owner, slug):
    assert PAGE in await text_of(http, "/console/home", owner)
    other = await a_shop(test_database, slug)
    assert not await is_offered(http, owner)
    await test_database.execute("UPDATE tenants SET status = 'suspended' WHERE id = $1", other.id)
    assert not await is_offered(http, owner)


async def test_no_shop_opens_under_a_key_that_an_owner_has_seen(
    http, test_database, owner, monkeypatch
):
    operator = await a_key(test_database, None)
    source = Source(owner_url=test_database.owner_url, media=None)
    monkeypatch.setenv("BACKUP_S3_BUCKET", "toko-backups")
    monkeypatch.setattr(off_server, "_copy", AsyncMock())

    async def create_after_a_backup_with(key):
        monkeypatch.setenv("RECOVERY_KEY", key)
        await off_server.copy_if_due(source)
        body = {"slug": "toko-lain", "name": "Toko Lain"}
        return await http.post("/v1/crm/tenants", json=body, headers=operator)

    async with open_database(test_database.settings) as database:
        links = SetupLinks(SqlSetup(database), "")
        await links.issue()
        assert not await is_offered(http, owner)
        await links.store.revoke_links()
        assert await is_offered(http, owner)  # she does not confirm that it is saved
        with pytest.raises(RecoveryKeyShown):
            await links.issue()

    is_problem(await create_after_a_backup_with(KEY), 409, "recovery_key_shown")
    assert (await create_after_a_backup_with(KEY[:-1] + "P")).status_code == 201


async def test_a_demo_shop_is_offered_nothing(http, test_database):
    await test_database.execute("INSERT INTO off_server_backup DEFAULT VALUES")
    _, owner = await console_member(test_database, await a_shop(test_database, COFFEE_SHOP))
    assert not await is_offered(http, owner)


async def test_there_is_no_offer_without_a_key_or_a_bucket(http, test_database, owner):
    async with gateway(test_database, None) as without_key:
        assert not await is_offered(without_key, owner)
    await test_database.execute("DELETE FROM off_server_backup")
    assert not await is_offered(http, owner)
