"""Daily backups, and how the owner learns that they have failed or stopped."""

import os
import time
from zipfile import ZipFile

import pytest

from ai_platform.backup.archive import ArchiveReader
from ai_platform.backup.create import Source
from ai_platform.backup.folder import BackupFolder
from ai_platform.backup.keys import Keys
from ai_platform.backup.progress import Progress
from ai_platform.backup.restore import restore_external
from ai_platform.backup.schedule import BackupSchedule
from ai_platform.doctor.health import check_health
from ai_platform.doctor.report import State
from tests.support.gateway.app import MASTER_KEY, PEPPER, a_shop
from tests.support.gateway.console import console_member
from tests.support.gateway.team import a_browser


@pytest.fixture
def schedule(platform, tmp_path):
    def at(name="backups", keep=2):
        source = Source(owner_url=platform.db.owner_url, media=None)
        return BackupSchedule(folder=BackupFolder(tmp_path / name, source), keep=keep, say=print)

    return at


async def test_a_failed_or_stopped_backup_reaches_the_owner(platform, schedule, tmp_path):
    shop = await a_shop(platform.db)
    owner = await a_browser(platform, shop, "owner")
    agent = await a_browser(platform, shop)
    _, browser = await console_member(platform.db, shop)

    async def state():
        """Return the number of alerts so far, whether the console warns, and doctor's verdict."""
        await platform.check_health()
        page = await platform.http.get("/console/account", headers=browser)
        findings = await check_health(platform.db.url, None)
        doctor = next(each for each in findings if "backup" in each.message)
        return len(owner.alerts), "The daily backup failed" in page.text, doctor.state

    assert await state() == (0, False, State.NOTE)
    (tmp_path / "blocked").write_text("a file where the folder belongs")
    for _ in range(2):
        await schedule("blocked").check()
        assert await state() == (1, True, State.FAILED)
    assert (owner.titles, agent.titles) == (["Backup harian gagal"], [])

    await schedule().check()
    await platform.pass_time(hours=25)
    assert await state() == (1, False, State.NOTE)  # there is no copy elsewhere
    await platform.pass_time(hours=2)  # and the process no longer runs
    assert await state() == (2, True, State.FAILED)
    await platform.pass_time(hours=25)
    assert await state() == (3, True, State.FAILED)

    await schedule(keep=0).check()
    assert await state() == (3, False, State.NOTE)


async def test_a_lost_file_warns_for_a_week_and_stays_in_the_files(test_database, tmp_path):
    shop = await a_shop(test_database)
    path = f"{shop.id}/logo.png"
    (logo := tmp_path / "media" / path).parent.mkdir(parents=True)
    logo.write_bytes(b"a logo")
    await test_database.execute(
        "UPDATE tenants SET storefront = jsonb_build_object('logo', $1::text) WHERE id = $2",
        *(path, shop.id),
    )
    source = Source(owner_url=test_database.owner_url, media=tmp_path / "media")
    folder = BackupFolder(tmp_path / "backups", source)

    async def is_reported():
        return any(
            "not found" in each.message for each in await check_health(test_database.url, None)
        )

    (await folder.take("daily", keep=1)).rename(folder.path / "daily-20200101T000000Z.zip")
    assert not await is_reported()

    logo.unlink()
    taken = await folder.take("daily", keep=1)
    assert list(folder.path.iterdir()) == [taken]
    with ZipFile(taken) as archive:
        assert archive.read(f"media/{path}") == b"a logo"
    assert await is_reported()

    await test_database.jump(7 * 86400 + 60)
    await folder.take("daily", keep=1)
    assert not await is_reported()


async def test_the_first_backup_waits_for_a_shop(test_database, tmp_path):
    source = Source(owner_url=test_database.owner_url, media=None)
    schedule = BackupSchedule(folder=BackupFolder(tmp_path, source), keep=2, say=print)
    assert not await schedule.check()
    assert list(tmp_path.iterdir()) == []
    assert await test_database.fetchval("SELECT due_at > platform_now() FROM backup_schedule")

    (demo := tmp_path / "daily-20200101T000000Z.zip").touch()  # as of the demo shops, an hour ago
    os.utime(demo, (time.time() - 3600,) * 2)
    await a_shop(test_database)
    assert await schedule.check()
    assert len(list(tmp_path.iterdir())) == 2


async def test_the_newest_files_are_kept_and_restore(platform, schedule, postgres, tmp_path):
    await a_shop(platform.db)
    (folder := tmp_path / "backups").mkdir()
    for day in (1, 2):
        (old := folder / f"daily-2020010{day}T000000Z.zip").touch()
        os.utime(old, (time.time() - 25 * 3600,) * 2)
    await schedule().check()
    await schedule().check()
    kept, taken = sorted(folder.iterdir())
    assert kept == old

    target = await postgres.database(migrated=False)
    progress = Progress(quiet=True)
    keys = Keys(
        source="test", master_key=MASTER_KEY.get_secret_value(), pepper=PEPPER.get_secret_value()
    )
    with taken.open("rb") as file:
        archive = ArchiveReader(file, taken.name, progress)
        await restore_external(
            archive, progress, owner_url=target.owner_url, media=None, keys=[keys]
        )
    assert archive.manifest.rows("backup_schedule") == 1
    assert await target.fetchval("SELECT count(*) FROM backup_schedule") == 0
    await postgres.drop(target)


@pytest.mark.parametrize(("failure", "count"), [(None, 1), ("The bucket refuses the key", 3)])
async def test_one_file_is_kept_only_while_the_bucket_works(
    platform, schedule, tmp_path, failure, count
):
    await a_shop(platform.db)
    await platform.db.execute(
        "INSERT INTO off_server_backup (id, copied_at, failure) VALUES (true, now(), $1)", failure
    )
    (folder := tmp_path / "backups").mkdir()
    for day in (1, 2):
        (old := folder / f"daily-2020010{day}T000000Z.zip").touch()
        os.utime(old, (time.time() - 25 * 3600,) * 2)

    await schedule(keep=None).check()

    assert len(list(folder.iterdir())) == count
