"""``migrate`` on the schema of a newer version."""

import asyncio
import subprocess
import sys

from shared.persistence.migrate import known_revisions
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
