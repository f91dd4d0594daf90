"""A backup holds everything, a restore is complete or changes nothing, and old backups expire."""

import json
import os
import subprocess
import time
import zipfile
from io import BytesIO
from pathlib import Path

import pytest
from sqlalchemy.engine import make_url

from ai_platform.backup.archive import ArchiveReader, write_archive
from ai_platform.backup.automatic import AutomaticBackups
from ai_platform.backup.progress import Progress
from ai_platform.embedded.data_dir import DataDir
from ai_platform.errors import CommandFailed
from shared.persistence.migrate import known_revisions
from shared.security.crypto import new_secret_key
from tests.support.backups import SCHEMA, refusal, run, value, violations_without_services
from tests.support.backups import backup as backup
from tests.support.backups import hosted as hosted
from tests.support.backups import new_database as new_database
from tests.support.servers.up import COMMAND, clean_environment
from tests.upgrade.release import FACTS, FILES, KEYS, read_rows

SETTLED = {
    *("channels", "conversations", "domain_events", "queue_messages", "webhook_endpoints"),
    *("tenants", "order_numbers", "ticket_numbers", "installation"),
}
"""Tables that each restore writes to."""


def changed(backup, to, change):
    """Write a copy with a valid checksum, whose members ``change`` has edited."""
    with zipfile.ZipFile(backup) as source:
        members = {name: source.read(name) for name in source.namelist()}
    change(members)
    with to.open("wb") as file, write_archive(file) as archive:
        for name, content in members.items():
            archive.write(name, content)
    return to


def test_the_file_is_private_and_holds_the_keys_only_if_it_says_so(backup):
    assert backup.stat().st_mode & 0o777 == 0o600
    for name, has_keys in (("backup.zip", True), ("no-keys.zip", False)):
        with zipfile.ZipFile(backup.with_name(name)) as archive:
            content = b"".join(map(archive.read, archive.namelist()))
        assert [key.encode() in content for key in KEYS.values()] == [has_keys] * 2


@pytest.mark.whole
async def test_a_managed_database_is_restored_and_backed_up_without_loss(backup, new_database):
    first = new_database("first")
    second = new_database("second")
    schema = await value(second["DATABASE_MIGRATION_URL"], SCHEMA)
    restored = run("restore", backup, env=first)
    assert restored.returncode == 0, restored.stderr
    assert "100%" in restored.stderr
    assert violations_without_services(first) == []

    piped = subprocess.run(
        f"'{COMMAND}' backup --out - | env "
        + " ".join(f"'{name}={value}'" for name, value in second.items())
        + f" '{COMMAND}' restore -",
        shell=True,
        capture_output=True,
        text=True,
        env=clean_environment(first),
    )
    assert piped.returncode == 0, piped.stderr
    assert "are NOT in this file" in piped.stderr
    rows, again = [await read_rows(each["DATABASE_MIGRATION_URL"]) for each in (first, second)]
    assert rows["alembic_version"] == [{"version_num": known_revisions()[-1]}]
    assert "Gula aren ☕" in rows["products"][0]["description"]
    assert len(again["audit_log"]) == len(rows["audit_log"]) + len(rows["tenants"])  # the restore
    for table in rows.keys() - {"audit_log"}:
        assert len(again[table]) == len(rows[table])
        assert table in SETTLED or again[table] == rows[table]
    assert await value(second["DATABASE_MIGRATION_URL"], SCHEMA) == schema
    is_ahead = (
        "SELECT nextval(pg_get_serial_sequence('inbox_events', 'sequence'))"
        " > (SELECT max(sequence) FROM inbox_events)"
    )
    assert await value(second["DATABASE_MIGRATION_URL"], is_ahead)
    picture = Path(second["MEDIA_DIR"], FACTS["picture"])
    assert picture.read_bytes() == FILES[f"media/{FACTS['picture']}"]

    assert "not empty: it has shops" in refusal("restore", backup, env=second)
    assert await read_rows(second["DATABASE_MIGRATION_URL"]) == again


async def test_a_restore_that_is_refused_or_fails_changes_nothing(backup, new_database, tmp_path):
    env = new_database()
    url = env["DATABASE_MIGRATION_URL"]
    before = await read_rows(url)
    wrong = env | {"MASTER_KEY": new_secret_key()}
    assert "master key from the environment is wrong" in refusal("restore", backup, env=wrong)
    assert "MASTER_KEY is not set" in refusal("restore", backup, env=env | {"MASTER_KEY": ""})
    assert "Set MEDIA_DIR" in refusal("restore", backup, env=env | {"MEDIA_DIR": ""})
    bad_row = changed(
        backup, tmp_path / "bad.zip", lambda members: members.update({"tables/users.copy": b"x\n"})
    )
    assert "The restore failed: invalid input" in refusal("restore", bad_row, env=env)
    await value(url, "CREATE TABLE invoices_of_another_program (id int)")
    assert "has the table invoices_of_another_program" in refusal("restore", backup, env=env)
    assert await read_rows(url) == before | {"invoices_of_another_program": []}
    assert not Path(env["MEDIA_DIR"]).exists()


async def test_a_role_that_sees_only_some_rows_takes_no_backup(new_database, tmp_path):
    env = new_database()
    await value(env["DATABASE_MIGRATION_URL"], "DROP POLICY owner_all ON orders")
    out = tmp_path / "out"
    out.mkdir()
    assert "cannot read every row of orders" in refusal("backup", "--out", out / "x", env=env)
    as_runtime_role = env | {"DATABASE_MIGRATION_URL": env["DATABASE_URL"]}
    said = refusal("backup", "--out", out / "x", env=as_runtime_role)
    assert "must be the owner of the tables" in said
    assert make_url(env["DATABASE_URL"]).render_as_string(hide_password=False) not in said
    assert not list(out.iterdir())


def test_a_damaged_file_is_refused(backup, folder):
    data = backup.read_bytes()
    damaged = [b"", b"PGDMP" + data, data[: len(data) // 2], data[:-1], data + b"\n"]
    # the first is in a date, which no CRC covers
    damaged += [data[:at] + bytes([data[at] ^ 1]) + data[at + 1 :] for at in (10, 9000)]
    for content in damaged:
        with pytest.raises(CommandFailed, match="is damaged"):
            ArchiveReader(BytesIO(content), "The input", Progress())

    (folder / "damaged").write_bytes(damaged[-1])
    assert "is damaged" in refusal("restore", folder / "damaged", "--data-dir", folder / "new")
    assert not (folder / "new").exists()


def newer_schema(members):
    members["manifest.json"] = json.dumps(
        json.loads(members["manifest.json"]) | {"revision": "9999"}
    ).encode()


@pytest.mark.parametrize(
    ("change", "cause"),
    [
        (newer_schema, "upgrade this one first"),
        (lambda members: members.update({"media/../../outside": b"x"}), "outside the media folder"),
    ],
)
def test_a_backup_that_does_not_fit_leaves_no_directory(backup, folder, change, cause):
    unfit = changed(backup, folder / "unfit.zip", change)
    assert cause in refusal("restore", unfit, "--data-dir", folder / "new")
    assert list(folder.iterdir()) == [unfit]


@pytest.mark.parametrize(
    ("out", "cause"),
    [
        ("old", "is a folder or a device"),
        ("missing/shop.zip", "does not exist"),
        ("old/media/shop.zip", "inside the media folder"),
    ],
)
def test_a_place_that_cannot_hold_the_backup_is_refused(backup, out, cause):
    options = ("--out", backup.parent / out, "--data-dir", backup.parent / "old")
    assert cause in refusal("backup", *options)


def test_a_directory_that_is_not_empty_is_left_alone(backup, folder):
    (folder / "notes.txt").write_text("mine")
    assert "is not empty" in refusal("restore", backup, "--data-dir", folder)
    assert [path.name for path in folder.iterdir()] == ["notes.txt"]


def test_a_backup_without_keys_needs_the_right_ones(backup, folder):
    restore = ("restore", backup.with_name("no-keys.zip"), "--data-dir", folder / "new")
    assert "MASTER_KEY is not set" in refusal(*restore)
    assert "is wrong" in refusal(*restore, env={"MASTER_KEY": new_secret_key()})
    assert not (folder / "new").exists()
    done = run(*restore, "--keys", backup.parent / "old/credentials.json")
    assert "Warning" not in done.stdout
    stored = json.loads((folder / "new/credentials.json").read_text())
    assert {name.upper(): key for name, key in stored.items() if key} == KEYS


async def test_daily_backups_are_taken_once_a_day_and_expire(test_database, tmp_path):
    data_dir = DataDir(tmp_path)
    data_dir.backups.mkdir()
    old = [data_dir.backups / f"daily-2020010{day}T000000Z.zip" for day in (1, 2, 3)]
    own = data_dir.backups / "daily-my-copy.zip"
    for path in (*old, own, data_dir.backups / ".daily-killed.zip.abc.partial"):
        path.touch()
        os.utime(path, (time.time() - 25 * 3600,) * 2)
    backups = AutomaticBackups(
        data_dir=data_dir, owner_url=test_database.owner_url, say=print, keep=2
    )
    await test_database.execute(
        "INSERT INTO tenants (id, slug, name, wrapped_key) VALUES (gen_random_uuid(), 'a', 'A', '')"
    )
    await backups.schedule().check()
    [taken] = set(data_dir.backups.iterdir()) - {old[-1], own}
    await backups.schedule().check()
    await backups.before_migration()  # the schema is the newest
    assert set(data_dir.backups.iterdir()) == {old[-1], taken, own}


async def test_no_migration_runs_when_its_backup_fails(postgres, tmp_path):
    database = await postgres.database_at("0002")
    (tmp_path / "backups").write_text("a file where the folder belongs")
    backups = AutomaticBackups(data_dir=DataDir(tmp_path), owner_url=database.owner_url, say=print)
    with pytest.raises(CommandFailed, match=r"nothing was migrated.*--keep-backups 0"):
        await backups.before_migration()
