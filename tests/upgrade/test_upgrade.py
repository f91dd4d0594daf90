"""Data that release 0.1 wrote opens unchanged, and its waiting work is finished."""

import json

from ai_platform.backup.installation import temporary_server
from ai_platform.embedded.data_dir import DataDir
from ai_platform.embedded.prepare import prepare_database
from shared.persistence.roles import OWNER
from tests.support.receiver import verified
from tests.support.stack import until
from tests.support.up import ai_platform
from tests.upgrade.release import CHATS, FACTS, FILES, HOOKS, UNPAID, read_rows, running


def migrated_columns(table, row):
    """The only values that a migration is meant to change."""
    if table == "llm_configs" and row["tenant_id"] is None and row["provider"] != "offline":
        return {"model", "price_in_per_million", "price_out_per_million"}  # retired seed models
    if table == "conversations" and row["address"] == CHATS["paid"]:
        return {"state"}  # it was left in `payment` after its order was paid
    return {"version_num"} if table == "alembic_version" else set()


async def test_the_migrations_keep_every_row_and_column(old_data_dir):
    async with temporary_server(DataDir(old_data_dir)) as postgres:
        url = postgres.url(OWNER, "ai_platform")
        before = await read_rows(url)
        await prepare_database(postgres)
        after = await read_rows(url)
    assert before["alembic_version"] == [{"version_num": "0033"}] != after["alembic_version"]
    assert sum(map(len, before.values())) > 200
    assert before.keys() <= after.keys()
    for table, rows in before.items():
        for row in rows:
            kept = {name: row[name] for name in row.keys() - migrated_columns(table, row)}
            assert any(kept.items() <= each.items() for each in after[table]), (table, row)


async def test_up_opens_it_and_finishes_the_waiting_work(old_data_dir, servers):
    servers.llm.script("Ada, Kak.")
    servers.midtrans.pay(UNPAID)
    async with running(old_data_dir, servers) as shop:
        await until(lambda: all(servers.texts().values()), seconds=90)
        await shop.settled()

        texts = servers.texts()
        assert texts["staff"] == ["Kami buka jam 8, Kak"]
        assert texts["mid_turn"] == ["Ada, Kak."]
        assert ["JNE-123" in text for text in texts["paid"]] == [True]
        assert [UNPAID[:12] in text for text in texts["unpaid"]] == [True]
        orders = await shop.get("/orders")
        assert sorted(order["status"] for order in orders) == ["confirmed", "paid", "shipped"]
        assert [job["status"] for job in await shop.get("/v1/jobs")] == ["COMPLETED"] * 2

        # the turn went on from its journal, with the decrypted key of the shop's own model
        [request] = servers.llm.requests
        assert request.key == "test-model-key"
        assert "Kopi Susu" in json.dumps(request.body["messages"][-1])
        assert "order.processing" in [got.json["type"] for got in servers.receiver.got]
        assert all(verified(got, FACTS["endpoint_secret"]) for got in servers.receiver.got)

        await shop.receives(HOOKS.message("berapa harga kopi susu?", chat=CHATS["unpaid"]))
        await until(lambda: "Rp18.000" in servers.texts()["unpaid"][-1])
        for role in ("owner", "agent"):
            form = {"email": f"{role}@kopi-senja.example", "password": FACTS["password"]}
            login = await shop.http.post("/console/login", data=form)
            assert login.status_code == 303
            assert "set-cookie" in login.headers
        picture = f"media/{FACTS['picture']}"
        assert (await shop.http.get(f"/{picture}")).content == FILES[picture]

        await shop.settled()
        audit = ai_platform("audit", "--data-dir", str(old_data_dir))
        assert audit.returncode == 0, audit.stdout
        assert await shop.value("SELECT count(*) FROM dead_letters") == 0
        backups = old_data_dir / "backups"
        await until(lambda: list(backups.glob("daily-*.zip")))
        assert len(list(backups.glob("before-migration-*.zip"))) == 1
    assert {name: (old_data_dir / name).read_bytes() for name in FILES} == FILES
