"""``rollback-check`` and ``migrate`` on schemas of other versions."""

import asyncio
import subprocess
import sys

import pytest

from ai_platform.rollback.check import find_refusals
from shared.kernel.ids import new_id
from shared.persistence.migrate import known_revisions, migrate
from tests.support import rows
from tests.support.servers.up import ai_platform, clean_environment

REVISIONS = known_revisions()
HEAD = REVISIONS[-1]


def check(url, revision):
    environment = {"DATABASE_MIGRATION_URL": url}
    done = ai_platform("rollback-check", revision, env=environment)
    return done.returncode, done.stdout + done.stderr


async def test_a_refusal_counts_the_rows_of_every_shop_and_names_ten(test_database):
    db = test_database
    assert check(db.owner_url, "0109") == (0, "A rollback to schema 0109 is safe.\n")
    for number in range(12):
        tenant = await rows.a_tenant(db)
        rename = "UPDATE tenants SET name = $2, slug = lower($2) WHERE id = $1"
        await db.execute(rename, tenant, f"Toko{number:02}")
        for name in ("Ani", "Siti"):
            member = {"id": new_id(), "name": name, "email": f"{new_id()}@example.com"}
            member |= {"tenant_id": tenant, "role": "agent", "preset": "packing"}
            await rows.insert(db, "memberships", member)

    code, output = check(db.owner_url, "0109")

    assert code == 3
    assert "- Members with a preset: 2 in Toko00 (toko00), 2 in Toko01 (toko01)," in output
    assert "(toko09), 4 in other shops. The older release would give them all rights" in output
    assert "Deactivate them" in output
    assert "restore the backup" in output
    assert check(db.owner_url, HEAD)[0] == 0


async def test_it_refuses_what_it_cannot_judge(test_database):
    code, output = check(test_database.owner_url, "0074")
    assert (code, "not tested" in output, "restore the backup" in output) == (3, True, True)

    code, output = check(test_database.owner_url, "0.3.0")
    assert (code, "0.3.0 is no revision" in output) == (1, True)

    code, output = check(test_database.settings.database_url.get_secret_value(), "0109")
    assert (code, "is not the owner" in output) == (1, True)


@pytest.mark.whole
async def test_it_reads_only_what_an_earlier_schema_has(postgres, monkeypatch):
    for module in ("shared.persistence.migrate", "ai_platform.rollback.check"):
        # each call would load every migration again
        monkeypatch.setattr(f"{module}.known_revisions", lambda: REVISIONS)
    db = await postgres.database(migrated=False)
    try:
        assert "of a migrated database" in check(db.owner_url, "0109")[1]
        for revision in [each for each in REVISIONS if each >= "0108"]:
            await migrate(db.owner_url, revision)
            target = min(revision, "0109")
            assert await find_refusals(db.owner_url, target) == [], revision
            # the releases
            if revision in ("0108", "0109", "0133", "0154", "0181", "0194", "0209", HEAD):
                assert check(db.owner_url, target)[0] == 0, revision
    finally:
        await postgres.drop(db)


async def test_a_newer_schema_is_explained(test_database):
    url = test_database.owner_url
    environment = {"DATABASE_URL": url, "DATABASE_MIGRATION_URL": url}
    module = [sys.executable, "-m", "shared.persistence.migrate"]
    await test_database.execute("UPDATE alembic_version SET version_num = '9000'")
    try:
        runs = [
            ai_platform("migrate", env=environment),
            ai_platform("rollback-check", "0109", env=environment),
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
