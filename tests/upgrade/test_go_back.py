"""``ai-platform go-back`` on the data of the last release, after today's migrations."""

import json

import pytest

from ai_platform.backup.installation import temporary_server
from ai_platform.embedded.data_dir import DataDir
from ai_platform.embedded.postgres import SUPERUSER
from shared.persistence.connect import connect
from shared.persistence.migrate import migrate
from shared.persistence.roles import OWNER
from shared.security.crypto import new_secret_key
from tests.support.backups import SCHEMA, refusal, run, value
from tests.upgrade.release import RELEASES, read_rows

SINCE = """
    INSERT INTO customers (tenant_id, id, name, created_at)
    SELECT id, gen_random_uuid(), 'Baru', platform_now() FROM tenants WHERE slug = 'kopi-senja';
    INSERT INTO heartbeats VALUES ('messenger', now())
    ON CONFLICT (service) DO UPDATE SET beat_at = now();
    UPDATE memberships SET active = false WHERE email = 'agent@kopi-senja.example';
    INSERT INTO installation (state) VALUES ('replaced')
    ON CONFLICT (id) DO UPDATE SET state = 'replaced'
    """


@pytest.fixture
def release():
    return RELEASES[-1]


async def execute(url, statements):
    connection = await connect(url)
    try:
        await connection.execute(statements)
    finally:
        await connection.close()


async def test_an_upgrade_is_undone_exactly_and_a_later_rollback_repeats_nothing(
    release, old_data_dir, folder
):
    backup = folder / "before.zip"
    async with temporary_server(DataDir(old_data_dir)) as postgres:
        url = postgres.url(OWNER, "ai_platform")
        env = {"DATABASE_MIGRATION_URL": url, "MEDIA_DIR": str(old_data_dir / "media")}
        env |= {"MASTER_KEY": json.loads(release.files["credentials.json"])["master_key"]}
        env |= {"XDG_DATA_HOME": str(folder)}
        go_back = ("go-back", backup)
        await execute(url, "CREATE TABLE own_notes (text text)")
        assert run("backup", "--out", backup, env=env).returncode == 0
        before, schema = await read_rows(url), await value(url, SCHEMA)
        await migrate(url)

        assert "own_notes is not the platform's" in refusal(*go_back, "--never-ran", env=env)
        as_admin = postgres.url(SUPERUSER, "ai_platform")
        await execute(as_admin, f"ALTER TABLE own_notes OWNER TO {SUPERUSER}")
        done = run(*go_back, "--never-ran", env=env)
        assert done.returncode == 0, done.stderr
        await execute(as_admin, f"ALTER TABLE own_notes OWNER TO {OWNER}")
        assert await read_rows(url) == before | {"image_features": []}
        assert await value(url, SCHEMA) == schema
        await execute(url, "DROP TABLE own_notes")

        await migrate(url)
        await execute(url, SINCE)
        assert "have run since the backup" in refusal(*go_back, "--never-ran", env=env)
        assert "does not decrypt" in refusal(*go_back, env=env | {"MASTER_KEY": new_secret_key()})
        said = run(*go_back, env=env).stdout
        assert "- Customers: 1\n" in said
        assert await value(url, "SELECT count(*) FROM customers WHERE name = 'Baru'") == 1
        done = run(*go_back, "--drop-newer-data", env=env)
        assert "stay deactivated: agent@kopi-senja.example." in done.stdout, done.stderr
        assert "not from an earlier one" in refusal(*go_back, "--drop-newer-data", env=env)
        after = await read_rows(url)

    assert after["alembic_version"] == [{"version_num": release.schema}]
    assert len(after["customers"]) == len(before["customers"])
    assert "pending" in {row["state"] for row in before["sends"]} - {
        row["state"] for row in after["sends"]
    }
    assert not {"send", "turn"} & {row["kind"] for row in after["queue_messages"]}
    assert all(row["restored_at"] for row in after["tenants"])
    assert [row["state"] for row in after["installation"]] == ["replaced"]
