"""A hosted PostgreSQL works with the URL that its provider hands out, and without a superuser."""

import subprocess
from uuid import uuid4

import pytest
from pydantic import SecretStr
from sqlalchemy import func, select
from sqlalchemy.engine import make_url

from ai_platform.audit.report import run_audit
from ai_platform.doctor.services import check_database, check_schema
from shared.config.settings import DatabaseSettings
from shared.inbox import InboxEvent, InboxWriter
from shared.messaging.queue_connection import QueueConnection
from shared.messaging.waker import open_waker
from shared.persistence.connect import UnusableDatabaseUrl, connect
from shared.persistence.database import DatabaseUnavailable, open_database
from shared.persistence.driver.prepared import Prepared
from shared.persistence.migrate import known_revisions, migrate
from shared.persistence.roles import OWNER, RUNTIME
from tests.support.servers.hosted_postgres import (
    PGBOUNCER,
    hosted_postgres,
    pgbouncer,
    write_certificate,
)
from tests.support.servers.postgres import installed_bin_dir
from tests.support.servers.up import ROOT, ai_platform, clean_environment


def set_up(admin_url, *options, env=None):
    done = ai_platform("database", "setup", admin_url, *options, env=env)
    assert done.returncode == 0, done.stderr
    return dict(line.split("=", 1) for line in done.stdout.splitlines() if line[0] != "#")


async def use_every_connection(url, owner_url):
    """Migration, pool, inbox, queue, waker, audit and doctor each connect by themselves."""
    await migrate(owner_url)
    settings = DatabaseSettings(database_url=SecretStr(url))
    async with open_database(settings) as database, open_waker(settings) as waker:
        async with InboxWriter(database) as inbox:
            event = InboxEvent(tenant_id=uuid4(), source="waha", endpoint_id=uuid4(), body=b"{}")
            await inbox.accept(event)
        [(role,)] = await QueueConnection(database).fetch(Prepared(select(func.current_user())))
        assert role == "platform_relay"
        await waker.listening.wait()
    assert (await run_audit(owner_url, None)).tenants == {}
    assert "connects" in repr(await check_database(url))
    assert "the newest" in repr(await check_schema(owner_url))


@pytest.fixture(scope="module")
def server():
    if installed_bin_dir() is None:
        pytest.skip("postgresql is not installed, and the wheel's has no TLS")
    with hosted_postgres(bin_dir=installed_bin_dir(), tls=True) as running:
        yield running


@pytest.fixture(scope="module")
def urls(server):
    settings = set_up(f"{server.admin_url}?sslmode=require")
    assert [make_url(url).query for url in settings.values()] == [{"sslmode": "require"}] * 2
    return [settings[name].partition("?")[0] for name in ("DATABASE_URL", "DATABASE_MIGRATION_URL")]


@pytest.mark.parametrize(
    ("scheme", "query"),
    [
        ("postgres", "sslmode=require"),
        ("postgresql", "ssl=true&application_name=shop&options=-c%20work_mem%3D8MB"),
        ("postgresql", "sslmode=verify-full&sslrootcert={root}&target_session_attrs=read-write"),
    ],
)
async def test_url_options_work_on_every_connection(server, urls, scheme, query):
    query = query.format(root=server.certificate)
    await use_every_connection(*(f"{url.replace('postgresql', scheme, 1)}?{query}" for url in urls))


@pytest.mark.parametrize(
    "query",
    [
        "sslmode=disable",
        "sslmode=verify-full",
        "sslmode=verify-full&sslrootcert=system",
        "sslmode=verify-ca&sslrootcert={other}",
    ],
)
async def test_tls_options_are_enforced(urls, query, tmp_path):
    write_certificate(tmp_path / "other.crt", tmp_path / "other.key")
    url = f"{urls[0]}?{query.format(other=tmp_path / 'other.crt')}"
    with pytest.raises(DatabaseUnavailable):
        async with open_database(DatabaseSettings(database_url=SecretStr(url))):
            pass


async def test_the_systems_certificates_are_trusted(server, urls, monkeypatch):
    monkeypatch.setenv("SSL_CERT_FILE", str(server.certificate))
    await (await connect(f"{urls[0]}?sslmode=verify-full&sslrootcert=system")).close()


@pytest.mark.parametrize(
    ("query", "cause"),
    [
        ("sslmode=yes", "sslmode=yes in the database URL is not one of"),
        ("sslrootcert=/no/such.crt", "sslrootcert=/no/such.crt in the database URL is no readable"),
        ("connect_timeout=soon", "connect_timeout=soon in the database URL is not a number"),
    ],
)
def test_an_invalid_option_is_named(urls, query, cause):
    url, owner_url = (f"{url}?{query}" for url in urls)
    done = ai_platform("migrate", env={"DATABASE_URL": url, "DATABASE_MIGRATION_URL": owner_url})
    assert done.returncode == 1
    assert cause in done.stderr
    assert make_url(owner_url).password not in done.stderr


def test_setting_up_again_keeps_the_passwords(server, urls):
    passwords = "SELECT array_agg(rolpassword ORDER BY rolname) FROM pg_authid"
    before = server.as_provider(passwords)
    assert set_up(server.admin_url) == {}
    assert server.as_provider(passwords) == before


def test_a_role_without_the_privileges_is_told_which_it_lacks(server):
    server.as_provider("CREATE ROLE reader LOGIN PASSWORD 'reader'")
    url = f"postgres://reader:reader@127.0.0.1:{server.port}/postgres"
    done = ai_platform("database", "setup", url, "--name", "other")
    assert done.returncode == 1
    assert "reader lacks CREATEROLE and CREATEDB" in done.stderr


async def test_the_newest_postgresql_is_set_up_in_a_database_that_the_provider_made():
    with hosted_postgres() as newest:
        newest.as_provider("CREATE DATABASE defaultdb OWNER hosting_admin")
        given = {"DATABASE_PASSWORD": "it's 100% @ok"}
        first = set_up(newest.admin_url, "--name", "defaultdb", env=given)
        assert make_url(first["DATABASE_URL"]).password == "it's 100% @ok"
        owner = await connect(first["DATABASE_MIGRATION_URL"])
        assert await owner.fetchval("TABLE alembic_version") == known_revisions()[-1]
        await owner.close()
        await use_every_connection(*first.values())
        await use_every_connection(*set_up(newest.admin_url, "--reset-passwords").values())


def test_the_script_for_compose_needs_no_superuser():
    with hosted_postgres() as newest:
        script = ROOT / "infra/docker/postgres/init.sql"
        argv = [newest.bin_dir / "psql", "-X", newest.admin_url, "--file", script]
        for _ in range(2):
            subprocess.run(argv, check=True, capture_output=True, env=clean_environment())
        owner = "SELECT datdba::regrole FROM pg_database WHERE datname = 'ai_platform'"
        assert newest.as_provider(owner) == OWNER


@pytest.mark.skipif(PGBOUNCER is None, reason="pgbouncer is not installed")
class TestBehindPgBouncer:
    @pytest.fixture
    def pooled(self, server, urls, mode):
        passwords = {make_url(url).username: make_url(url).password for url in urls}
        assert set(passwords) == {RUNTIME, OWNER}
        with pgbouncer(server, mode=mode, passwords=passwords) as port:
            yield [url.replace(f":{server.port}/", f":{port}/") for url in urls]

    @pytest.mark.parametrize("mode", ["session"])
    async def test_session_mode_works(self, pooled):
        await use_every_connection(*pooled)

    @pytest.mark.parametrize("mode", ["transaction"])
    async def test_transaction_mode_is_refused_before_a_role_is_set(self, pooled):
        with pytest.raises(UnusableDatabaseUrl, match="pooler in transaction mode"):
            async with open_database(DatabaseSettings(database_url=SecretStr(pooled[0]))):
                pass
        with pytest.raises(UnusableDatabaseUrl, match="pooler in transaction mode"):
            await connect(pooled[0], session={"role": "platform_relay"})
