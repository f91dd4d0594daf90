"""The changes that ask for an upload to the bucket, and the schedule that waits for them."""

import asyncio
from datetime import timedelta
from unittest.mock import AsyncMock

import pytest
import pytest_asyncio

from ai_platform.backup.create import Source
from ai_platform.backup.folder import BackupFolder
from ai_platform.backup.schedule import BackupSchedule
from ai_platform.errors import CommandFailed
from tests.support.gateway.app import a_member, a_shop
from tests.support.gateway.team import base
from tests.support.rows import a_customer

TAKE = "WITH taken AS (DELETE FROM backup_requests RETURNING id) SELECT count(*) > 0 FROM taken"
A_KEY = """
    INSERT INTO api_keys (id, tenant_id, name, prefix, digest, scopes)
    VALUES (gen_random_uuid(), $1, 'Kasir', 'kasir', sha256('kasir'), '{*}')
    """


@pytest_asyncio.fixture(loop_scope="session")
async def shop(platform):
    """A shop on a server with a bucket."""
    await platform.db.execute("INSERT INTO off_server_backup DEFAULT VALUES")
    yield await a_shop(platform.db)
    await platform.db.execute("DELETE FROM off_server_backup; DELETE FROM backup_requests")


async def test_what_a_restore_must_not_undo_asks_for_an_upload(platform, shop):
    db = platform.db
    await a_customer(db, shop.id)
    await a_member(db, shop)
    await db.execute(A_KEY, shop.id)
    expected = {
        "UPDATE customers SET name = 'Ani', opted_out = false": False,
        "UPDATE customers SET opted_out = true": True,
        "UPDATE customers SET opted_out = false": False,
        "UPDATE customers SET blocked = true": True,
        "UPDATE customers SET marketing_withdrawn_at = now()": True,
        "UPDATE api_keys SET last_used_at = now()": False,
        "UPDATE api_keys SET revoked_at = now()": True,
        "DELETE FROM login_sessions": True,
        "UPDATE memberships SET available = false, role = role": False,
        "UPDATE memberships SET sees = 'own'": True,
        "UPDATE memberships SET role = 'admin', sees = 'all'": True,
        "UPDATE memberships SET password_hash = 'new'": True,
        "UPDATE memberships SET active = false": True,
        "UPDATE channels SET state = 'scan_qr_code'": False,
        "UPDATE channels SET state = 'working'": True,
    }
    asked = {}
    for change in expected:
        await db.execute(f"{change} WHERE tenant_id = $1", shop.id)
        asked[change] = await db.fetchval(TAKE)
    assert asked == expected

    await a_customer(db, shop.id, address="628120001111@c.us", opted_out=True)
    assert await db.fetchval(TAKE)
    await db.execute("UPDATE tenants SET status = 'suspended' WHERE id = $1", shop.id)
    assert await db.fetchval(TAKE)


async def test_an_erasure_asks_for_an_upload_only_with_a_bucket(platform, shop):
    _, owner = await a_member(platform.db, shop, "owner")
    for has_bucket in (True, False):
        customer = await a_customer(platform.db, shop.id)
        erased = await platform.http.delete(f"{base(shop)}/customers/{customer}", headers=owner)
        assert erased.status_code == 204, erased.text
        assert await platform.db.fetchval(TAKE) is has_bucket
        await platform.db.execute("DELETE FROM off_server_backup")


async def test_a_request_ends_the_wait_of_the_schedule(platform, shop, tmp_path, monkeypatch):
    checks = asyncio.Queue()

    async def copy_if_due(*_, **__):
        checks.put_nowait(await platform.db.fetchval("SELECT count(*) FROM backup_requests"))

    monkeypatch.setattr("ai_platform.backup.schedule.copy_if_due", copy_if_due)
    monkeypatch.setattr("ai_platform.backup.schedule._REQUEST_INTERVAL", timedelta(seconds=0.01))
    folder = BackupFolder(tmp_path, Source(owner_url=platform.db.owner_url, media=None))
    running = asyncio.create_task(BackupSchedule(folder=folder, keep=0, say=print).run())
    try:
        assert await checks.get() == 0
        for number in (1, 2):  # one that is still pending causes no further check
            await a_customer(platform.db, shop.id, address=f"6281200{number}@c.us", opted_out=True)
            assert await checks.get() == number
    finally:
        running.cancel()
        await asyncio.wait([running])


async def test_only_a_first_failed_upload_is_retried_early(platform, shop, tmp_path, monkeypatch):
    failure = CommandFailed("The bucket cannot be reached")
    upload = AsyncMock(side_effect=[failure, failure, None, failure, None, asyncio.CancelledError])
    waited_after = []

    async def wait(*_):
        waited_after.append(upload.call_count)

    monkeypatch.setattr("ai_platform.backup.schedule.copy_if_due", upload)
    monkeypatch.setattr("ai_platform.backup.schedule._FIRST_RETRY", timedelta(0))
    monkeypatch.setattr(BackupSchedule, "_wait", wait)
    folder = BackupFolder(tmp_path, Source(owner_url=platform.db.owner_url, media=None))

    with pytest.raises(asyncio.CancelledError):
        await BackupSchedule(folder=folder, keep=0, say=print).run()
    assert waited_after == [2, 3, 5]
