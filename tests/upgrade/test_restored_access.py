"""A restored file gives back no access that was taken away after it."""

from datetime import timedelta

from ai_platform.backup.access import read_access, withdraw_access
from ai_platform.backup.create import Source
from ai_platform.backup.folder import DAILY, BackupFolder
from ai_platform.backup.schedule import BackupSchedule
from shared.persistence.connect import connect
from tests.support.backups import run
from tests.support.gateway.app import MASTER_KEY, PEPPER, a_key, a_shop, running, settings_for
from tests.support.gateway.staff import PASSWORD, add_member

ROLES = {"kept": "owner", "removed": "admin", "demoted": "admin", "promoted": "agent"}
ROLES |= {"new_password": "agent"}


async def test_members_keys_and_passwords_stay_removed(test_database, postgres, tmp_path):
    old = test_database
    shop = await a_shop(old)
    async with running(settings_for(old)) as http:
        members = {
            name: await add_member(http, old, shop, f"{name}@toko.example", role=role)
            for name, role in ROLES.items()
        }
    revoked = [await a_key(old, shop), await a_key(old, None)]
    ids = await old.fetchval("SELECT array_agg(id) FROM api_keys")
    kept = await a_key(old, shop)
    folder = BackupFolder(tmp_path / "daily", Source(owner_url=old.owner_url, media=None))
    file = (await folder.take(DAILY, keep=1)).move_into(tmp_path)  # away from access.json

    await old.execute("UPDATE api_keys SET revoked_at = now() WHERE id = ANY($1)", ids)
    changes = {"removed": "active = false", "demoted": "role = 'agent'"}
    changes |= {"promoted": "role = 'owner'", "new_password": "password_hash = 'another'"}
    for name, change in changes.items():
        statement = f"UPDATE memberships SET {change} WHERE email = $1"
        await old.execute(statement, members[name]["email"])
    await BackupSchedule(folder=folder, keep=1, say=print).upload_last()

    new = await postgres.database()
    try:
        env = {"DATABASE_MIGRATION_URL": new.owner_url, "XDG_DATA_HOME": str(tmp_path)}
        env |= {"MASTER_KEY": MASTER_KEY.get_secret_value()}
        done = run("restore", file, env=env | {"API_KEY_PEPPER": PEPPER.get_secret_value()})
        assert f"stay deactivated: {members['removed']['email']}." in done.stdout, done.stderr
        assert "work again" not in done.stdout

        async with running(settings_for(new)) as http:
            path = f"/v1/crm/tenants/{shop.id}"
            statuses = [(await http.get(path, headers=key)).status_code for key in (kept, *revoked)]
            signs_in = set()
            for name, member in members.items():
                login = {"email": member["email"], "password": PASSWORD}
                if (await http.post("/v1/sessions", json=login)).is_success:
                    signs_in.add(name)
        roles = dict(await new.fetch("SELECT email, role FROM memberships"))
    finally:
        await postgres.drop(new)

    assert statuses == [200, 401, 401]
    assert signs_in == {"kept", "demoted", "promoted"}
    assert [roles[members[name]["email"]] for name in ("demoted", "promoted")] == ["agent"] * 2


async def test_a_shop_that_changed_hands_keeps_an_owner(test_database):
    db = test_database
    shops = {name: await a_shop(db) for name in ("promoted", "returned", "joined")}
    await a_shop(db)  # only programs use it, so it lacks no owner
    async with running(settings_for(db)) as http:
        for name, shop in shops.items():
            await add_member(http, db, shop, f"{name}@toko.example", role="owner")
            await add_member(http, db, shop, f"former-{name}@toko.example", role="admin")
    later = await read_access(db.owner_url)
    await db.execute("""
        UPDATE memberships SET role = CASE role WHEN 'owner' THEN 'agent' ELSE 'owner' END,
                               active = email <> 'returned@toko.example'
    """)
    await db.execute("UPDATE memberships SET id = gen_random_uuid() WHERE email LIKE 'joined@%'")

    connection = await connect(db.owner_url)
    try:
        [unknown] = await withdraw_access(connection, [], since=later.at)
        report = await withdraw_access(connection, [later], since=later.at - timedelta(hours=1))
    finally:
        await connection.close()

    assert "work again" in unknown
    owners = await db.fetch("SELECT email FROM memberships WHERE active AND role = 'owner'")
    assert {row["email"] for row in owners} == {"promoted@toko.example", "returned@toko.example"}
    assert report[-2].endswith(": promoted@toko.example, returned@toko.example.")
    assert report[-1].endswith(f"--role owner`: {shops['joined'].slug}.")
