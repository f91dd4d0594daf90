"""Encrypted backups in a real S3 server: upload, verification, retention and restore."""

import asyncio
import json
import os
import signal
import sqlite3
from contextlib import closing
from datetime import datetime, timedelta
from io import BytesIO
from uuid import uuid4
from zipfile import ZipFile

import pyrage
import pytest

from ai_platform.backup.bucket.off_server import copy_if_due, copy_now, min_age
from ai_platform.backup.bucket.retention import kept
from ai_platform.backup.bucket.vault import ARCHIVE, INDEX, SESSIONS, Index, Vault
from ai_platform.backup.create import Source
from ai_platform.backup.folder import BackupFolder
from ai_platform.backup.installation import temporary_server
from ai_platform.backup.schedule import BackupSchedule
from ai_platform.embedded.data_dir import DataDir
from ai_platform.embedded.postgres import EmbeddedPostgres
from ai_platform.errors import CommandFailed
from shared.config.settings import BackupSettings
from shared.media.bucket import open_bucket
from shared.persistence.connect import connect
from shared.persistence.roles import OWNER
from shared.security.crypto import new_secret_key
from tests.support import rows
from tests.support.backups import refusal, run
from tests.support.gateway.app import MASTER_KEY, PEPPER, a_shop
from tests.support.servers.ports import free_port
from tests.support.servers.up import COMMAND, Up, clean_environment
from tests.support.waiting import until
from tests.upgrade.kept_rows import changed_rows
from tests.upgrade.make_fixture_0_4 import backup_server
from tests.upgrade.release import (
    FACTS,
    FILES,
    KEYS,
    RELEASE_0_4,
    RELEASE_0_5,
    RELEASE_0_6,
    RELEASE_0_7,
    RELEASE_0_8,
    install,
    load,
    open_servers,
    read_rows,
    server_folder,
)

DAY = 86400
INTERVAL = 16 * 60
PHOTO = b"\xff\xd8 a customer's receipt"
SETTLED_TABLES = {
    *("queue_messages", "domain_events", "turns", "sends", "messages", "conversations"),
    *("broadcasts", "follow_ups", "shipments", "webhook_endpoints", "webhook_deliveries"),
    *("channels", "alert_senders", "backup_schedule", "off_server_backup"),
    *("tenants", "order_numbers", "ticket_numbers", "audit_log", "login_sessions"),
    *("password_links", "setup_links", "installation"),
}
"""A restore changes these, so that waiting work is not done twice."""


@pytest.fixture(scope="module")
def server():
    with backup_server() as variables:
        yield variables


@pytest.fixture(autouse=True)
def bucket(server, monkeypatch):
    for name, value in (server | {"BACKUP_S3_PREFIX": uuid4().hex}).items():
        monkeypatch.setenv(name, value)
    return open_bucket(BackupSettings(), "backup_s3")


@pytest.fixture
async def source(test_database, tmp_path, monkeypatch):
    """An installation as under Compose, with one shop and one photo."""
    await a_shop(test_database)
    (media := tmp_path / "media/628123").mkdir(parents=True)
    (media / "receipt.jpg").write_bytes(PHOTO)
    monkeypatch.setenv("RECOVERY_KEY", new_key())
    monkeypatch.setenv("MASTER_KEY", MASTER_KEY.get_secret_value())
    monkeypatch.setenv("API_KEY_PEPPER", PEPPER.get_secret_value())
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    return Source(
        owner_url=test_database.owner_url, media=media.parent, pepper=PEPPER.get_secret_value()
    )


@pytest.fixture
async def empty(postgres):
    database = await postgres.database()
    yield database
    await postgres.drop(database)


def new_key():
    return str(pyrage.x25519.Identity.generate())


def objects(bucket, containing=""):
    listed = bucket.list().collect()
    return {
        o["path"]: bytes(bucket.get(o["path"]).bytes()) for o in listed if containing in o["path"]
    }


def on(database, media):
    return {"DATABASE_MIGRATION_URL": database.owner_url, "MEDIA_DIR": str(media)}


async def state(database):
    [row] = await database.fetch("SELECT * FROM off_server_backup")
    return row


async def test_a_new_server_gets_everything_back(
    source, test_database, empty, bucket, tmp_path, monkeypatch
):
    (settings := tmp_path / "env").write_text("PUBLIC_DOMAIN=toko.example\n")
    (sessions := tmp_path / "waha/gows").mkdir(parents=True)
    large = os.urandom(11 << 20)  # several parts of an upload
    (sessions / "large").write_bytes(large)
    with closing(sqlite3.connect(sessions / "gows.db")) as live:
        live.executescript("PRAGMA journal_mode=WAL; CREATE TABLE keys AS SELECT 'linked'")
        live.execute("INSERT INTO keys VALUES ('not committed')")
        included = {
            "BACKUP_SETTINGS_FILE": str(settings),
            "WAHA_SESSIONS_DIR": str(sessions.parent),
        }
        done = run("backup", "--to-bucket", env=on(test_database, source.media) | included)
    assert "Uploaded and verified" in done.stdout, done.stderr
    identity = pyrage.x25519.Identity.from_str(os.environ["RECOVERY_KEY"])
    for path, content in objects(bucket).items():
        assert pyrage.decrypt(content, [identity])
        assert "628123" not in path

    restore = ("restore", "--from-bucket")
    new = on(empty, tmp_path / "new")
    assert run(*restore, "--only", "settings").stdout == settings.read_text()
    other = refusal(*restore, env=new | {"MASTER_KEY": new_secret_key()})
    assert "master key from the environment is wrong" in other
    assert "--only settings" in other
    assert "not lost" in refusal(
        *restore, "--without-secrets", env=new | {"MASTER_KEY": new_secret_key()}
    )
    done = run(*restore, env=new)
    assert "1 shop" in done.stdout, done.stderr
    assert "Warning" not in done.stdout
    assert (tmp_path / "new/628123/receipt.jpg").read_bytes() == PHOTO
    assert await empty.fetchval("SELECT count(*) FROM off_server_backup") == 0
    assert "not empty" in refusal(*restore, env=new)

    monkeypatch.setenv("WAHA_SESSIONS_DIR", str(waha := tmp_path / "new-waha"))
    assert run(*restore, "--only", "sessions").returncode == 0
    (waha / "gows/large").write_bytes(large[:100])  # as after an interruption
    assert run(*restore, "--only", "sessions").returncode == 0
    assert (waha / "gows/large").read_bytes() == large
    with closing(sqlite3.connect(waha / "gows/gows.db")) as restored:
        assert restored.execute("SELECT * FROM keys").fetchall() == [("linked",)]
    (waha / "gows/large").write_bytes(b"newer")
    assert "holds other sessions" in refusal(*restore, "--only", "sessions")
    assert (waha / "gows/large").read_bytes() == b"newer"

    # the restored installation takes the bucket over
    assert await copy_if_due(Source(owner_url=empty.owner_url, media=tmp_path / "new"))


async def test_media_are_uploaded_once_repaired_and_erased(source, test_database, bucket):
    assert await copy_if_due(source)
    assert await copy_if_due(source) is None
    [(path, content)] = objects(bucket, "/media/").items()
    await test_database.jump(DAY)
    assert await copy_if_due(source)
    assert objects(bucket, "/media/") == {path: content}

    for damage in (lambda: bucket.delete(path), lambda: bucket.put(path, content[:-1] + b"xx")):
        damage()
        await copy_now(source)
        assert await Vault().get(path.partition("/")[2]) == PHOTO

    (source.media / "628123/receipt.jpg").unlink()
    bucket.put("notes/mine.txt", b"not the platform's")
    for month in range(1, 8):
        assert objects(bucket, "/media/")
        await test_database.jump(month * 31 * DAY)
        await copy_if_due(source)
        await copy_now(source)
    assert objects(bucket, "/media/") == {}
    assert objects(bucket, "notes/")


async def test_changes_are_uploaded_every_15_minutes_and_a_stop_at_once(source, test_database):
    shop = await rows.a_tenant(test_database)
    await test_database.jump(DAY)
    assert (await copy_if_due(source)).endswith("-daily")
    await test_database.jump(DAY + INTERVAL)
    assert await copy_if_due(source) is None

    await rows.a_customer(test_database, shop)
    assert (await copy_if_due(source)).endswith("-recent")
    await test_database.execute("UPDATE customers SET name = 'Ani'")
    assert await copy_if_due(source) is None
    await test_database.execute("UPDATE customers SET opted_out = true")
    assert (await copy_if_due(source)).endswith("-recent")
    assert await copy_if_due(source) is None

    await test_database.jump(2 * DAY + 60)
    assert (await copy_if_due(source)).endswith("-daily")


@pytest.mark.parametrize(
    ("megabytes", "minutes", "requested"), [(2, 15, 0), (49, 15, 0), (50, 30, 3), (1000, 315, 60)]
)
def test_a_large_backup_is_uploaded_less_often(megabytes, minutes, requested):
    assert min_age(megabytes * 10**6, is_requested=False) == timedelta(minutes=minutes)
    assert min_age(megabytes * 10**6, is_requested=True) == timedelta(minutes=requested)


@pytest.fixture
def session(tmp_path, monkeypatch):
    """The one file of WAHA's sessions."""
    (folder := tmp_path / "waha").mkdir()
    monkeypatch.setenv("WAHA_SESSIONS_DIR", str(folder))
    (folder / "creds.json").write_text("morning")
    return folder / "creds.json"


async def saved_session(name):
    vault = Vault()
    await vault.read(name, SESSIONS, await vault.index(name), archive := BytesIO())
    return ZipFile(archive).read("creds.json").decode()


async def a_recent_backup(source, database):
    await database.execute("INSERT INTO backup_requests VALUES (gen_random_uuid(), false)")
    name = await copy_if_due(source)
    assert name.endswith("-recent")
    return name


async def test_a_recent_backup_restores_by_itself(
    source, test_database, empty, bucket, session, tmp_path
):
    daily = await copy_if_due(source)
    session.write_text("noon")
    (source.media / "new.jpg").write_bytes(PHOTO)
    recent = await a_recent_backup(source, test_database)
    bucket.delete(list(objects(bucket, daily)))

    assert await saved_session(recent) == "morning"
    done = run("restore", "--from-bucket", env=on(empty, tmp_path / "new"))
    assert "Warning" not in done.stdout + done.stderr
    for path in ("new.jpg", "628123/receipt.jpg"):
        assert (tmp_path / "new" / path).read_bytes() == PHOTO


async def test_sessions_are_renewed_after_a_link_or_damage(source, test_database, bucket, session):
    await copy_if_due(source)
    session.write_text("linked")
    for channel_state in ("scan_qr_code", "working"):
        await test_database.execute("UPDATE channels SET state = $1", channel_state)
    name = await copy_if_due(source)
    assert await saved_session(name) == "linked"

    session.write_text("evening")
    [path] = objects(bucket, f"{name}/{SESSIONS}")
    bucket.put(path, b"damaged")
    assert await saved_session(await a_recent_backup(source, test_database)) == "evening"

    session.parent.rename(session.parent.with_name("unmounted"))
    await test_database.jump(2 * DAY)
    with pytest.raises(CommandFailed, match="WAHA_SESSIONS_DIR could not be read"):
        await copy_if_due(source)
    [newest, *_] = await Vault().names()
    assert (newest[-5:], await saved_session(newest)) == ("daily", "evening")


async def test_a_lost_file_stays_in_the_backups_while_a_row_names_it(source, test_database, bucket):
    shop = await rows.a_tenant(test_database)
    chat = await rows.a_conversation(test_database, shop, await rows.a_channel(test_database, shop))
    path = f"{shop}/chats/{uuid4()}.jpg"
    (file := source.media / path).parent.mkdir(parents=True)
    file.write_bytes(PHOTO)
    await rows.an_inbound(test_database, chat, content=json.dumps({"file": {"path": path}}))
    await copy_if_due(source)

    file.unlink()
    vault = Vault()
    assert path in (await vault.index(await a_recent_backup(source, test_database))).media
    await test_database.jump(DAY + 60)
    assert path in (await vault.index(await copy_if_due(source))).media
    assert await test_database.fetchval("SELECT path FROM missing_media") == path

    done = run("backup", "--to-bucket", env=on(test_database, source.media))
    assert "media files that were not found: 1" in done.stdout, done.stderr

    done = run("restore", "--from-bucket", "--only", "media", env=on(test_database, source.media))
    assert "restored: 1. Still missing: 0" in done.stdout, done.stderr
    assert file.read_bytes() == PHOTO
    assert await test_database.fetchval("SELECT count(*) FROM missing_media") == 0

    file.unlink()
    await test_database.execute("DELETE FROM messages")
    assert path not in (await vault.index(await copy_now(source))).media
    assert await test_database.fetchval("SELECT count(*) FROM missing_media") == 0


async def test_the_sessions_that_release_0_4_saved_are_not_reused(source, test_database, session):
    name = await copy_if_due(source)
    vault = Vault()
    index = (await vault.index(name)).model_dump_json(exclude={"data_checksum"})
    await vault.put(f"backups/{name}/{INDEX}", index.encode())

    session.write_text("without messages")
    assert await saved_session(await a_recent_backup(source, test_database)) == "without messages"


def test_the_check_of_a_bucket_leaves_nothing_in_it(bucket):
    assert "The bucket works" in run("backup", "--check-bucket").stdout
    assert objects(bucket) == {}
    wrong = refusal("backup", "--check-bucket", env={"BACKUP_S3_SECRET_ACCESS_KEY": "wrong"})
    assert "(403 SignatureDoesNotMatch)" in wrong


def test_recent_backups_are_thinned_to_hours_and_then_to_days():
    newest = datetime(2026, 12, 30, 14, 45)  # noqa: DTZ001
    times = (newest - timedelta(minutes=15 * n) for n in range(4 * 60))
    daily = ["20261230T020100Z-daily", "20261229T020100Z-daily"]
    names = sorted([f"{time:%Y%m%dT%H%M%SZ}-recent" for time in times] + daily, reverse=True)
    assert sorted(name[6:13] for name in kept(names)) == [
        *("28T2345", "29T0201", "29T2345", "30T0201"),
        *(f"30T{hour:02}45" for hour in range(3, 14)),
        *("30T1415", "30T1430", "30T1445"),
    ]
    idle = [f"2027{month:02}01T020000Z-daily" for month in range(12, 0, -1)]
    assert kept(idle + names) <= set(idle)


def test_the_retention_rule():
    days = (datetime(2026, 12, 30) - timedelta(days=n) for n in range(400))  # noqa: DTZ001
    extra = [f"20240{month}01T000000Z-extra" for month in (4, 3, 2, 1)]
    found = kept([f"{day:%Y%m%d}T020000Z-daily" for day in days] + extra)
    assert sorted(name[2:8] for name in found) == [
        *("240201", "240301", "240401"),
        *("260731", "260831", "260930", "261031", "261130"),
        *("261213", "261220"),
        *(f"2612{day}" for day in range(24, 31)),
    ]


def test_a_blank_region_is_the_default_one(monkeypatch):
    monkeypatch.setenv("BACKUP_S3_REGION", "")
    assert BackupSettings().backup_s3_region == "us-east-1"


async def test_another_installation_leaves_the_backups_alone(source, empty, bucket, monkeypatch):
    name = await copy_now(source)
    before = objects(bucket)
    second = Source(owner_url=empty.owner_url, media=None)
    assert await copy_now(second) is None
    await a_shop(empty)
    with pytest.raises(CommandFailed, match="another installation"):
        await copy_if_due(second)
    assert (await state(empty))["copied_at"] is None
    assert objects(bucket) == before

    with monkeypatch.context() as patch:
        patch.setenv("RECOVERY_KEY", new_key())
        assert await copy_if_due(second)
    assert before.items() < objects(bucket).items()
    assert run("restore", "--from-bucket", "--only", "names").stdout.split() == [name]


async def test_a_restore_names_what_is_wrong(source, empty, bucket, tmp_path):
    restore = ("restore", "--from-bucket")
    new = on(empty, tmp_path / "new")
    assert "holds no backup: check" in refusal(*restore)
    older = await copy_now(source)
    newest = await copy_now(source)
    for wrong, reason in (
        ({"RECOVERY_KEY": new_key()}, "no backup of this RECOVERY_KEY"),
        ({"RECOVERY_KEY": new_key()[:-1]}, "mistyped"),
        ({"RECOVERY_KEY": ""}, "RECOVERY_KEY is not set"),
        ({"BACKUP_S3_BUCKET": ""}, "BACKUP_S3_BUCKET is not set"),
        ({"BACKUP_S3_BUCKET": "other"}, "does not exist"),
        ({"BACKUP_S3_SECRET_ACCESS_KEY": "wrong"}, "refuses the BACKUP_S3 access key"),
    ):
        assert reason in refusal(*restore, env=new | wrong)
    assert newest in refusal(*restore, "--backup", "yesterday", env=new)

    [(path, content)] = objects(bucket, f"{newest}/backup").items()
    bucket.put(path, content[:-50])
    assert f"--backup NAME: {older}" in refusal(*restore, env=new)
    bucket.delete(list(objects(bucket, "/media/")))
    done = run(*restore, "--backup", older, env=new)
    assert "damaged or missing in the bucket: 1" in done.stdout, done.stderr
    assert await empty.fetchval("SELECT count(*) FROM tenants") == 1


async def test_failures_are_recorded_and_retried(source, test_database, tmp_path, monkeypatch):
    # a backup in the second of the shop's creation counts as older than the shop, and is repeated
    await test_database.jump(DAY)
    (tmp_path / "full").write_text("a file where the folder belongs")
    schedule = BackupSchedule(folder=BackupFolder(tmp_path / "full", source), keep=7, say=print)
    with monkeypatch.context() as patch:
        patch.setenv("BACKUP_S3_ENDPOINT", f"http://127.0.0.1:{free_port()}")
        await schedule.check()
    row = await state(test_database)
    assert row["copied_at"] is None
    assert "cannot be reached" in row["failure"]
    assert row["failing_since"] <= row["checked_at"] + timedelta(minutes=1)

    monkeypatch.setenv("WAHA_SESSIONS_DIR", str(tmp_path / "waha"))
    for _ in range(2):
        await schedule.check()
        assert "WAHA_SESSIONS_DIR" in (await state(test_database))["failure"]
        assert (await state(test_database))["failing_since"] == row["failing_since"]
        assert len(await Vault().names()) == 1

    (tmp_path / "waha").mkdir()
    await test_database.jump(3601)
    await schedule.check()
    row = await state(test_database)
    assert (row["failure"], row["failing_since"]) == (None, None)
    assert row["copied_at"] is not None

    monkeypatch.delenv("BACKUP_S3_BUCKET")
    await schedule.check()
    assert await test_database.fetchval("SELECT count(*) FROM off_server_backup") == 0


async def test_an_outage_within_a_stream_and_a_full_disk_are_not_damage(source, monkeypatch):
    name = await copy_now(source)
    vault = Vault()
    with open("/dev/full", "wb", buffering=0) as full, pytest.raises(OSError, match="No space"):
        await vault.read(name, ARCHIVE, await vault.index(name), full)

    monkeypatch.setenv("BACKUP_S3_ENDPOINT", f"http://127.0.0.1:{free_port()}")
    with pytest.raises(CommandFailed, match="cannot be reached"):
        async with Vault().writing(name, ARCHIVE, Index(shops=set())) as output:
            output.write(bytes(20 << 20))


async def test_an_upload_by_hand_says_when_it_lacks_the_settings(source, test_database, tmp_path):
    settings = tmp_path / ".env"
    settings.write_text("PUBLIC_DOMAIN=toko.example\n")
    env = on(test_database, source.media)

    without = run("backup", "--to-bucket", env=env)
    complete = run("backup", "--to-bucket", env=env | {"BACKUP_SETTINGS_FILE": str(settings)})

    assert (without.returncode, complete.returncode) == (0, 0)
    assert "no other settings" in without.stdout
    assert "daily-backup" in without.stdout
    assert "no other settings" not in complete.stdout
    assert run("restore", "--from-bucket", "--only", "settings").stdout == settings.read_text()


async def test_an_upload_that_was_killed_is_no_backup(source, test_database, bucket, tmp_path):
    os.mkfifo(settings := tmp_path / "env")  # never written, so the upload stops after the archive
    env = on(test_database, source.media) | {"BACKUP_SETTINGS_FILE": str(settings)}
    process = await asyncio.create_subprocess_exec(
        COMMAND, "backup", "--to-bucket", env=clean_environment(env)
    )
    try:
        await until(lambda: objects(bucket, "-extra/"))
    finally:
        process.kill()
        await process.wait()
    assert await Vault().names() == []
    assert (await state(test_database))["copied_at"] is None

    name = await copy_if_due(source)
    assert await Vault().names() == [name]
    assert objects(bucket, "-extra/") == {}


async def test_an_upload_that_keeps_failing_does_not_fill_the_bucket(source, bucket, monkeypatch):
    async def fail(*_):
        raise OSError("a media file cannot be read")

    monkeypatch.setattr("ai_platform.backup.bucket.upload._upload_media", fail)
    for copy in (copy_now, copy_if_due):
        with pytest.raises(OSError, match="cannot be read"):
            await copy(source)
    assert len(objects(bucket, ARCHIVE)) == 1


async def test_up_uploads_before_a_migration_and_daily_and_comes_back():
    with server_folder() as folder:
        async with open_servers() as servers:
            await install(folder / "old", servers)
            with Up(folder / "old", "--no-demo", env=servers.environment) as up:
                await asyncio.to_thread(up.until, "recovery key, which is in")
                await asyncio.to_thread(up.until, "Z-extra")
                await asyncio.to_thread(up.until, "Z-daily")
                connection = await connect(EmbeddedPostgres(up.data_dir).url(OWNER, "ai_platform"))
                await connection.execute("UPDATE tenants SET name = 'Just before the stop'")
                await connection.close()
                assert await asyncio.to_thread(up.stop, signal.SIGTERM) == 0
        credentials = json.loads((folder / "old/credentials.json").read_text())
        env = {"RECOVERY_KEY": credentials["recovery_key"]}
        last, _, before = run("restore", "--from-bucket", "--only", "names", env=env).stdout.split()
        assert last.endswith("-recent")
        options = ("--from-bucket", "--backup", before, "--data-dir", folder / "new")
        done = run("restore", *options, env=env)
        assert done.returncode == 0, done.stderr
        assert json.loads((folder / "new/credentials.json").read_text()) == credentials
        assert credentials["master_key"] == KEYS["MASTER_KEY"]
        picture = f"media/{FACTS['picture']}"
        assert (folder / "new" / picture).read_bytes() == FILES[picture]


@pytest.mark.parametrize(
    "release",
    [RELEASE_0_4, RELEASE_0_5, RELEASE_0_6, RELEASE_0_7, RELEASE_0_8],
    ids=lambda r: r.name,
)
async def test_a_backup_that_a_release_uploaded_is_restored(release, bucket, folder):
    uploaded = release.folder / "bucket"
    for path in uploaded.rglob("*.age"):
        bucket.put(path.relative_to(uploaded).as_posix(), path.read_bytes())
    async with temporary_server(DataDir(folder / "old")) as postgres:
        await load(postgres, release.dump())
        written = await read_rows(postgres.url(OWNER, "ai_platform"))

    key = {"RECOVERY_KEY": release.facts["recovery_key"]}
    done = run("restore", "--from-bucket", "--data-dir", folder / "new", env=key)

    assert f"{len(release.shops)} shops" in done.stdout, done.stderr
    assert "Warning" not in done.stdout + done.stderr
    async with temporary_server(DataDir(folder / "new")) as postgres:
        restored = await read_rows(postgres.url(OWNER, "ai_platform"))
    written.pop("image_features", None)  # backups leave them out, and a sweep rebuilds them
    assert {table for table, _ in changed_rows(release, written, restored)} <= SETTLED_TABLES
    assert all(row["restored_at"] and not row["restore_reviewed_at"] for row in restored["tenants"])
    assert restored["login_sessions"] == []
    for table in ("conversations", "messages", "shipments", "channels"):
        assert {row["id"] for row in written[table]} <= {row["id"] for row in restored[table]}
    files = {name: (folder / "new" / name).read_bytes() for name in release.files}
    credentials = json.loads(files.pop("credentials.json"))
    assert json.loads(release.files["credentials.json"]).items() <= credentials.items()
    assert files.items() < release.files.items()
