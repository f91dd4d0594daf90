"""Services and migrations refuse a schema that is not theirs, or is in use."""

import asyncio
import subprocess
import sys

import pytest

from shared.messaging.platform import open_queue_runtime
from shared.persistence import revision
from shared.persistence.connect import connect
from shared.persistence.migrate import known_revisions, migrate
from shared.persistence.revision import SchemaConflict
from tests.support.gateway.app import running, settings_for
from tests.support.servers.up import ai_platform, clean_environment

HEAD = known_revisions()[-1]


async def test_a_newer_schema_is_explained(test_database):
    url = test_database.owner_url
    environment = {"DATABASE_URL": url, "DATABASE_MIGRATION_URL": url}
    module = [sys.executable, "-m", "shared.persistence.migrate"]
    await test_database.execute("UPDATE alembic_version SET version_num = '9000'")
    try:
        runs = [
            ai_platform("migrate", env=environment),
            await asyncio.to_thread(
                subprocess.run,
                module,
                env=clean_environment(environment),
                capture_output=True,
                text=True,
            ),
        ]
    finally:
        await test_database.execute("UPDATE alembic_version SET version_num = $1", HEAD)

    for done in runs:
        [line] = done.stderr.splitlines()
        assert done.returncode == 1
        assert f"schema 9000, from a newer version than this one ({HEAD})" in line
        assert "`make rollback`" in line


@pytest.mark.parametrize(
    ("change", "advice"),
    [
        ("UPDATE alembic_version SET version_num = '9000'", "from a newer version"),
        ("UPDATE alembic_version SET version_num = '0001'", "run `ai-platform migrate`"),
        ("REVOKE SELECT ON alembic_version FROM platform_app", "run `ai-platform migrate`"),
    ],
)
async def test_no_service_starts_on_another_schema(postgres, change, advice):
    async with postgres.borrow(private=True) as db:
        await db.execute(change)
        for service in (open_queue_runtime, running):
            with pytest.raises(SchemaConflict, match=advice):
                async with service(settings_for(db)):
                    pass


async def test_the_schema_does_not_change_under_a_running_service(postgres, monkeypatch):
    monkeypatch.setattr(revision, "_STOP_SECONDS", 1)
    db = await postgres.database_at(known_revisions()[-2])
    try:
        service = await connect(db.settings.database_url.get_secret_value())
        with pytest.raises(SchemaConflict, match="Stop the services"):
            await migrate(db.owner_url)
        await service.close()
        await migrate(db.owner_url)
        assert await db.fetchval("TABLE alembic_version") == HEAD == revision.NEWEST
    finally:
        await postgres.drop(db)
