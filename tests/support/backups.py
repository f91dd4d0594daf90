"""Making and restoring backups with the command line."""

import json
import shutil
import tempfile
from pathlib import Path

import pytest
import pytest_asyncio

from ai_platform.audit.audit import RULES
from shared.persistence.connect import connect
from shared.persistence.provisioning import provision, role_url
from shared.persistence.roles import OWNER, RUNTIME
from tests.support.servers.hosted_postgres import hosted_postgres
from tests.support.servers.postgres import installed_bin_dir
from tests.support.servers.up import ai_platform
from tests.upgrade.release import KEYS, install, open_servers

SCHEMA = """
    SELECT array_agg(line ORDER BY line) FROM (
        SELECT concat(conrelid::regclass, conname, pg_get_constraintdef(oid)) FROM pg_constraint
        WHERE connamespace = 'public'::regnamespace
        UNION ALL SELECT concat(tgname, tgenabled) FROM pg_trigger WHERE NOT tgisinternal
        UNION ALL SELECT concat(relname, relrowsecurity, relforcerowsecurity, relacl) FROM pg_class
        WHERE relnamespace = 'public'::regnamespace
    ) AS schema (line)
    """
"""What a restore must rebuild beside the rows."""


async def value(url, query):
    connection = await connect(url)
    try:
        return await connection.fetchval(query)
    finally:
        await connection.close()


def run(*arguments, env=None):
    return ai_platform(*map(str, arguments), env=env)


def refusal(*arguments, env=None):
    done = run(*arguments, env=env)
    assert done.returncode == 1, done.stdout
    assert "Traceback" not in done.stderr
    return done.stderr


def violations_without_services(env):
    """Audit a database on which no service runs, where waiting work is late on a slow machine."""
    timed = {rule.name for rule in RULES if ":late" in rule.query}
    found = json.loads(run("audit", "--json", env=env).stdout)["violations"]
    return [violation for violation in found if violation["rule"] not in timed]


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def backup():
    """Of the embedded installation; ``no-keys.zip`` lies beside it."""
    folder = Path(tempfile.mkdtemp(prefix="aip-pg-"))
    folder.chmod(0o755)
    async with open_servers() as servers:
        await install(folder / "old", servers)
    options = ("--data-dir", folder / "old")
    assert run("backup", "--out", folder / "backup.zip", *options).returncode == 0
    without = run("backup", "--out", folder / "no-keys.zip", "--no-keys", *options)
    assert "are NOT in this file" in without.stdout
    yield folder / "backup.zip"
    shutil.rmtree(folder)


@pytest.fixture(scope="module")
def hosted():
    with hosted_postgres(bin_dir=installed_bin_dir()) as server:
        yield server


@pytest.fixture
def new_database(hosted, tmp_path):
    """Set a database up without a superuser, and return the environment that names it."""

    def make(name="first"):
        passwords = {"DATABASE_OWNER_PASSWORD": "owner", "DATABASE_PASSWORD": "app"}
        database = f"{tmp_path.name}_{name}"
        done = run("database", "setup", hosted.admin_url, "--name", database, env=passwords)
        urls = dict(line.split("=", 1) for line in done.stdout.splitlines())
        return urls | _keys_and_places(tmp_path, name)

    return make


@pytest.fixture
def bare_database(hosted, tmp_path):
    """Like `new_database`, but without the schema, which a restore would drop and build again."""

    async def make(name):
        database = f"{tmp_path.name}_{name}"
        await provision(hosted.admin_url, database, passwords={OWNER: "owner", RUNTIME: "app"})
        urls = {
            "DATABASE_URL": role_url(hosted.admin_url, database, RUNTIME, "app"),
            "DATABASE_MIGRATION_URL": role_url(hosted.admin_url, database, OWNER, "owner"),
        }
        return urls | _keys_and_places(tmp_path, name)

    return make


def _keys_and_places(folder, name):
    return KEYS | {"MEDIA_DIR": str(folder / name), "XDG_DATA_HOME": str(folder)}
