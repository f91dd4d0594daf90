"""``ai-platform shops``."""

import asyncio
import json

import pytest
from pydantic import SecretStr

from gateway.application.services.auth.bearer import Authentication
from gateway.domain.entities.api_key import Scope
from gateway.infrastructure.persistence.api_keys import SqlApiKeyStore
from shared.security.crypto import new_secret_key
from tests.support.servers.up import ai_platform

pytestmark = pytest.mark.usefixtures("command_server")

KEYS = {"MASTER_KEY": new_secret_key(), "API_KEY_PEPPER": new_secret_key()}
CREATE = ("create", "kopi-senja", "--name", "Kopi Senja", "--owner", "rina@example.test")


@pytest.fixture
def shops(test_database, tmp_path):
    env = {"DATABASE_URL": test_database.url, "AI_PLATFORM_DATA_DIR": str(tmp_path), **KEYS}
    return lambda *words, stdin="": asyncio.to_thread(
        ai_platform, "shops", *words, env=env, stdin=stdin
    )


async def test_a_shop_is_created_with_its_owner_and_key(shops, database, test_database):
    result = await shops(*CREATE, "--model", "default-fast", "--json")
    assert result.returncode == 0, result.stderr
    created = json.loads(result.stdout)
    assert len(created["password"]) == 16

    authentication = Authentication(SqlApiKeyStore(database), SecretStr(KEYS["API_KEY_PEPPER"]))
    caller = await authentication.caller(f"Bearer {created['api_key']}")
    assert (str(caller.tenant_id), caller.scopes) == (created["tenant_id"], {Scope.ALL})
    assert [row["role"] for row in await test_database.fetch("SELECT role FROM memberships")] == [
        "owner"
    ]
    listed = (await shops("list")).stdout
    assert listed.split()[:5] == ["kopi-senja", "active", "default-fast", "Kopi", "Senja"]


async def test_a_chosen_password_is_not_printed_and_a_slug_is_used_once(shops):
    first = await shops(*CREATE, stdin="a long password\n")
    assert first.returncode == 0, first.stderr
    assert "a long password" not in first.stdout
    second = await shops(*CREATE)
    assert second.returncode == 1
    assert "kopi-senja already exists" in second.stderr


async def test_bad_input_is_named_and_creates_nothing(shops, test_database):
    for arguments, password, cause in [
        ((), "short", "10 to 200 characters"),
        (("--owner", "rina"), "", "e-mail"),
        (("--owner-name", " "), "", "owner name"),
        (("--model", "gpt"), "", "Choose one of: "),
        (("--timezone", "WIB"), "", "time zone"),
    ]:
        result = await shops(*CREATE, *arguments, stdin=password)
        assert result.returncode == 1
        assert cause in result.stderr
    assert await test_database.fetch("SELECT FROM tenants") == []


async def test_a_wrong_cap_or_month_is_named(shops):
    for arguments, cause in [
        (("cap", "7", "--shop", ""), "--shop is empty"),
        (("cap", "-1"), "must be US dollars"),
        (("list", "--month", "9999-12"), "2000 to 2999"),
    ]:
        result = await shops(*arguments)
        assert (result.returncode, cause in result.stderr) == (1, True), result.stderr
