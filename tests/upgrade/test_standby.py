"""A replaced server and a rehearsal, with a real S3 server and the services as processes."""

import asyncio
import time
from contextlib import asynccontextmanager
from datetime import timedelta
from uuid import uuid4

import pyrage
import pytest

from ai_platform.backup.bucket.off_server import copy_before_stop, copy_now
from ai_platform.backup.create import Source
from ai_platform.backup.folder import BackupFolder
from ai_platform.backup.owner import open_as_owner
from ai_platform.backup.schedule import BackupSchedule
from ai_platform.commands.backup import _back_up_daily
from ai_platform.errors import CommandFailed
from ai_platform.standby import generations, live_server
from ai_platform.standby.replacement import ReplacementWatch
from shared.config.settings import BackupSettings
from shared.kernel.clock import utc_now
from shared.media.bucket import open_bucket
from shared.messaging.cancellation import cancel_and_wait
from shared.persistence.database import open_database, system_transaction
from shared.standby.gate import InstallationState
from shared.standby.watch import watch_state
from tests.support.backups import refusal, run
from tests.support.fakes.fake_llm import FakeLlm, Say
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.gateway.app import MASTER_KEY, PEPPER, a_key, a_shop
from tests.support.servers.ports import free_port
from tests.support.servers.stack import LONG_LEASES, PASSWORD, Stack
from tests.support.waiting import until
from tests.upgrade.make_fixture_0_4 import backup_server

RESTORE = ("restore", "--from-bucket")
STATE = "SELECT state FROM installation"
OTHER = "6281230000002@c.us"


@pytest.fixture(scope="module")
def server():
    with backup_server() as variables:
        yield variables


@pytest.fixture(autouse=True)
def bucket(server, monkeypatch, tmp_path):
    key = str(pyrage.x25519.Identity.generate())
    own = {"BACKUP_S3_PREFIX": uuid4().hex, "RECOVERY_KEY": key, "XDG_DATA_HOME": str(tmp_path)}
    for name, value in (server | own).items():
        monkeypatch.setenv(name, value)
    return open_bucket(BackupSettings(), "backup_s3")


@pytest.fixture
async def old(test_database, monkeypatch, tmp_path):
    """A server with one shop and a photo, and with a backup in the bucket."""
    await a_shop(test_database)
    (tmp_path / "media/shop").mkdir(parents=True)
    (tmp_path / "media/shop/photo.jpg").write_bytes(b"photo")
    monkeypatch.setenv("MASTER_KEY", MASTER_KEY.get_secret_value())
    monkeypatch.setenv("API_KEY_PEPPER", PEPPER.get_secret_value())
    pepper = PEPPER.get_secret_value()
    await copy_now(
        Source(owner_url=test_database.owner_url, media=tmp_path / "media", pepper=pepper)
    )
    return test_database


@pytest.fixture
async def new_database(postgres):
    made = []

    async def make():
        made.append(await postgres.database())
        return made[-1]

    yield make
    for database in made:
        await postgres.drop(database)


@pytest.fixture
def on(tmp_path):
    def environment(database):
        return {"DATABASE_MIGRATION_URL": database.owner_url, "MEDIA_DIR": str(tmp_path / "media")}

    return environment


def objects(bucket):
    return {each["path"]: each["e_tag"] for each in bucket.list().collect()}


def succeed(*arguments, env):
    done = run(*arguments, env=env)
    assert done.returncode == 0, done.stderr
    return done.stdout


def source_of(database):
    return Source(owner_url=database.owner_url, media=None)


async def checked(database):
    """Return the state after one check of the bucket."""
    async with open_as_owner(database.owner_url) as connection:
        await ReplacementWatch(source_of(database), print).check(connection)
    return await database.fetchval(STATE)


@asynccontextmanager
async def watching(database):
    task = asyncio.create_task(ReplacementWatch(source_of(database), print).run())
    try:
        yield
    finally:
        await cancel_and_wait([task])


@pytest.mark.whole
async def test_only_the_latest_restore_is_live_until_another_server_takes_over(
    old, new_database, bucket, on, monkeypatch
):
    first = await new_database()
    second = await new_database()
    assert "goes on standby" in succeed(*RESTORE, env=on(first))
    assert await checked(old) == "live"  # a copy that is never started is only a test
    assert await checked(first) == "live"
    succeed(*RESTORE, env=on(second))
    assert await checked(second) == "live"

    before = objects(bucket)
    assert "was replaced" in refusal("backup", "--to-bucket", env=on(old))
    assert [await checked(each) for each in (old, first, second)] == ["replaced"] * 2 + ["live"]
    assert objects(bucket) == before
    assert "live already" in succeed("go-live", env=on(second))

    assert await old.fetchval("SELECT count(*) FROM backup_requests") == 0
    assert "This server is live." in succeed("go-live", env=on(old))
    assert await old.fetchval("SELECT count(*) FROM backup_requests") == 1
    assert [await checked(each) for each in (old, first, second)] == ["live"] + ["replaced"] * 2
    assert "Uploaded and verified" in succeed("backup", "--to-bucket", env=on(old))

    # a clock that is far behind does not keep a server from taking over
    monkeypatch.setattr("ai_platform.standby.generations.time.time_ns", lambda: 10**9)
    async with open_as_owner(first.owner_url) as connection:
        assert await generations.take_over(connection, None) == []
    assert await checked(old) == "replaced"


async def test_a_restored_file_takes_over_when_it_first_reaches_the_bucket(
    old, new_database, on, tmp_path, monkeypatch
):
    new = await new_database()
    down = f"http://127.0.0.1:{free_port()}"
    succeed("backup", "--out", tmp_path / "shop.zip", env=on(old))
    succeed("restore", tmp_path / "shop.zip", env=on(new) | {"BACKUP_S3_BUCKET": ""})
    assert await checked(old) == "live"

    assert await checked(new) == "live"
    with monkeypatch.context() as patch:
        patch.setenv("BACKUP_S3_ENDPOINT", down)
        assert await checked(old) == "live"
    assert await checked(old) == "replaced"


async def test_a_stop_uploads_the_last_changes_of_a_live_server(
    old, bucket, on, tmp_path, monkeypatch, capsys
):
    for name, value in on(old).items():
        monkeypatch.setenv(name, value)

    async def stop_after(statement):
        await old.execute("UPDATE off_server_backup SET checked_at = NULL")
        service = asyncio.create_task(_back_up_daily(tmp_path / "daily", 0))
        await until(lambda: old.fetchval("SELECT checked_at FROM off_server_backup"))
        await old.execute(statement)
        capsys.readouterr()
        service.cancel()
        await asyncio.wait([service])
        return capsys.readouterr().out

    assert await stop_after("SELECT 1") == ""
    assert "Uploaded and verified" in await stop_after("UPDATE tenants SET name = 'Baru'")

    before = objects(bucket)
    await old.execute("UPDATE installation SET state = 'rehearsal'")
    assert await stop_after("UPDATE tenants SET name = 'Latihan'") == ""
    assert objects(bucket) == before


async def test_a_running_server_is_replaced_only_on_request(
    old, new_database, bucket, on, tmp_path, monkeypatch
):
    succeed("backup", "--out", tmp_path / "shop.zip", env=on(old))
    new = on(await new_database())
    async with watching(old):
        await until(lambda: [path for path in objects(bucket) if "running" in path])

    for command in (RESTORE, ("restore", tmp_path / "shop.zip"), (*RESTORE, "--only", "sessions")):
        assert "add --rehearsal" in refusal(*command, env=new)
    assert "1 shop" in succeed(*RESTORE, "--replace", env=new)

    with monkeypatch.context() as crashed:
        crashed.setattr(live_server, "utc_now", lambda: utc_now() + timedelta(minutes=3))
        await live_server.require_stopped()
    await copy_before_stop(source_of(old))
    await live_server.require_stopped()


async def test_an_older_backup_and_going_live_revive_no_key(old, new_database, on):
    valid = "SELECT count(*) FROM api_keys WHERE revoked_at IS NULL"
    shop = await a_shop(old, "toko-lain")
    await a_key(old, shop)
    older = await copy_now(source_of(old))
    rehearsal = await new_database()
    succeed(*RESTORE, "--rehearsal", env=on(rehearsal))
    await old.execute("UPDATE api_keys SET revoked_at = now()")
    await copy_now(source_of(old))

    new = await new_database()
    assert "Keys that stay revoked" in succeed(*RESTORE, "--backup", older, env=on(new))
    assert await rehearsal.fetchval(valid) > await new.fetchval(valid) == 0
    succeed("go-live", env=on(rehearsal))
    assert await rehearsal.fetchval(valid) == 0


async def test_a_last_upload_that_hangs_is_given_up(old, tmp_path, monkeypatch):
    monkeypatch.setattr("ai_platform.backup.schedule._LAST_UPLOAD_TIMEOUT", timedelta(seconds=0.5))
    monkeypatch.setattr("ai_platform.backup.bucket.vault.Vault.names", lambda _: asyncio.Future())
    said = []
    folder = BackupFolder(tmp_path, source_of(old))

    await BackupSchedule(folder=folder, keep=0, say=said.append).upload_last()

    [line] = said
    assert "took too long" in line


async def test_the_restore_of_other_shops_replaces_nothing(old, new_database):
    other = await new_database()
    await a_shop(other)
    async with open_as_owner(other.owner_url) as connection:
        assert await generations.take_over(connection, None) == []

    assert await checked(old) == "live"


async def test_a_rehearsal_changes_no_bucket_and_gets_no_sessions(
    old, new_database, bucket, server, tmp_path
):
    copy = await new_database()
    before = objects(bucket)
    media_bucket = {name.replace("BACKUP", "MEDIA"): value for name, value in server.items()}
    env = media_bucket | {
        "MEDIA_S3_PREFIX": BackupSettings().backup_s3_prefix,
        "DATABASE_URL": copy.url,
        "DATABASE_MIGRATION_URL": copy.owner_url,
        "MEDIA_DIR": str(tmp_path / "copy"),
        "WAHA_SESSIONS_DIR": str(tmp_path / "waha"),
    }

    assert "no WhatsApp sessions" in succeed(*RESTORE, "--rehearsal", "--only", "sessions", env=env)
    assert "This is a rehearsal" in succeed(*RESTORE, "--rehearsal", env=env)
    for command in (("backup", "--to-bucket"), ("media", "move")):
        assert "is a rehearsal" in refusal(*command, env=env)
    told = run("doctor", "--port", "0", env=env | {"HTTP_PORT": str(free_port())}).stdout

    assert "rehearsal copy" in told
    assert "files can be stored" not in told
    assert (tmp_path / "copy/shop/photo.jpg").read_bytes() == b"photo"
    assert not (tmp_path / "waha").exists()
    assert [await checked(each) for each in (old, copy)] == ["live", "rehearsal"]
    assert objects(bucket) == before


async def test_a_silent_bucket_or_a_missing_check_delays_a_start_only_briefly(old, monkeypatch):
    monkeypatch.setattr(generations, "BUCKET_TIMEOUT", timedelta(seconds=0.2))
    callers = []
    silent = await asyncio.start_server(lambda _, writer: callers.append(writer), "127.0.0.1", 0)
    monkeypatch.setenv(
        "BACKUP_S3_ENDPOINT", f"http://127.0.0.1:{silent.sockets[0].getsockname()[1]}"
    )
    await old.execute("UPDATE installation SET check_due_at = now()")

    async with open_database(old.settings) as database:
        async with watch_state(database) as gate:
            assert gate.state is None
            assert await checked(old) == "live"
            await gate.until(InstallationState.LIVE)
        assert await old.fetchval("SELECT check_due_at FROM installation")

        monkeypatch.setattr("shared.standby.watch.MAX_START_WAIT", timedelta(0))
        async with watch_state(database) as gate:
            await gate.until(InstallationState.LIVE)
        async with watch_state(database) as gate:
            assert gate.state is InstallationState.LIVE

    silent.close()
    for writer in callers:
        writer.close()


async def test_another_starting_service_does_not_end_the_wait_for_the_check(old, monkeypatch):
    ask = "UPDATE installation SET check_due_at = now()"
    await old.execute(ask)
    reads = []

    @asynccontextmanager
    async def overtaken(*arguments):
        async with system_transaction(*arguments) as connection:
            await old.execute(ask)
            yield connection
        reads.append(connection)

    async with open_database(old.settings) as database, watch_state(database) as gate:
        monkeypatch.setattr("shared.standby.watch.system_transaction", overtaken)
        await until(lambda: len(reads) >= 3)
        assert gate.state is None


async def test_a_replaced_server_comes_back_silent_and_goes_live_without_stale_messages(
    postgres, new_database, tmp_path, monkeypatch
):
    async with (
        FakeWaha() as waha,
        FakeLlm() as llm,
        Stack(tmp_path, settings=LONG_LEASES, postgres=postgres) as stack,
    ):
        llm.rule = lambda _: Say("Ada kak.")
        shop = await stack.a_shop("kopi", llm=llm, waha=waha)
        email = await stack.hire(shop.id, name="Ayu")
        (tmp_path / "waha").mkdir()
        for name in ("MASTER_KEY", "API_KEY_PEPPER"):
            monkeypatch.setenv(name, stack.environment[name])
        await copy_now(source_of(stack.database))
        assert await checked(stack.database) == "live"
        monkeypatch.setenv("WAHA_SESSIONS_DIR", str(tmp_path / "waha"))
        monkeypatch.setenv("WAHA_SERVER_URL", waha.url)
        monkeypatch.setenv("WAHA_API_KEY", waha.api_key)

        # it is lost while a reply waits
        stack.kill("messenger")
        await shop.receives(shop.hooks.message("kopinya ada?"))
        await until(lambda: stack.database.fetchval("SELECT count(*) FROM sends"))
        stack.kill("commerce-agent")
        stack.kill("gateway")
        await stack.database.execute("UPDATE queue_messages SET lease_until = now()")
        restored = await new_database()
        target = {"DATABASE_MIGRATION_URL": restored.owner_url}
        await asyncio.to_thread(succeed, *RESTORE, env=target)
        assert await checked(restored) == "live"

        # its services are up before the process that checks the bucket
        earlier_calls = len(waha.calls)
        for service in ("gateway", "commerce-agent", "messenger"):
            stack.start(service)
        await stack.ready()
        async with watching(stack.database):
            await until(lambda: stack.logs.count("installation_state_changed") == 3)
            await until(lambda: waha.sessions[shop.hooks.session].status == "STOPPED")
            assert waha.paths()[earlier_calls:] == ["stop"]

            [chat] = await shop.conversations()
            reply = f"/conversations/{chat['id']}/messages"
            refused = await shop.call("POST", reply, {"text": "Halo"}, status=503)
            assert refused["code"] == "standby"
            await shop.receives(shop.hooks.message("halo?"), status=503)
            login = {"email": email, "password": PASSWORD}
            await stack.http.post("/console/login", data=login, headers={"origin": stack.base_url})
            page = await stack.http.get("/console/orders")
            assert "Server ini sudah diganti" in page.text or "was replaced" in page.text
            form = await stack.http.post(
                f"/console/inbox/{chat['id']}/seen", headers={"accept-language": "id"}
            )
            assert (form.status_code, "hanya salinan latihan" in form.text) == (503, True)
            await stack.call("POST", "/v1/jobs", {"prompt": "Halo"}, key=shop.key, status=503)
            with pytest.raises(CommandFailed, match="was replaced"):
                await copy_now(source_of(stack.database))

            own = {"DATABASE_MIGRATION_URL": stack.database.owner_url, "WAHA_SERVER_URL": waha.url}
            assert "Warning" not in await asyncio.to_thread(succeed, "go-live", env=own)
            await until(lambda: stack.logs.count("installation_state_changed") == 6)

        llm.rule = lambda _: Say("Selamat datang.")
        # WhatsApp gives whole seconds, and a message from before going live is not answered
        await shop.receives(shop.hooks.message("halo", chat=OTHER, at=time.time() + 1))
        await until(lambda: waha.texts(OTHER))
        assert waha.texts(CUSTOMER) == []
        assert "restored" in [
            row["error_code"] for row in await stack.database.fetch("TABLE sends")
        ]
        assert await stack.database.fetchval("SELECT restore_missing_since FROM tenants")
