"""Data that earlier releases wrote opens unchanged, and its waiting work is finished."""

import json
import time

import pyotp
import pytest

from ai_platform.backup.installation import temporary_server
from ai_platform.embedded.data_dir import DataDir
from ai_platform.embedded.prepare import prepare_database
from shared.persistence.roles import OWNER
from tests.support.fakes import meta_webhooks
from tests.support.fakes.receiver import verified
from tests.support.fakes.waha_webhooks import Webhook
from tests.support.servers.stack import until
from tests.support.servers.up import ai_platform
from tests.upgrade.make_fixture import PICTURE
from tests.upgrade.release import CHATS, RELEASE_0_1, RELEASE_0_2, Running, read_rows, running

pytestmark = pytest.mark.parametrize("release", [RELEASE_0_1, RELEASE_0_2], ids=lambda r: r.name)


def migrated_columns(release, table, row):
    """The only values that a migration is meant to change."""
    if release is RELEASE_0_1:
        if table == "llm_configs" and row["tenant_id"] is None and row["provider"] != "offline":
            return {"model", "price_in_per_million", "price_out_per_million"}  # retired seed models
        if table == "conversations" and row["address"] == CHATS["paid"]:
            return {"state"}  # it was left in `payment` after its order was paid
    if table == "products":
        return {"search"}  # generated from the other columns
    if "WULAN" in str(row):  # what release 0.2 left of an erased customer
        return {"body", "refund_reason"}
    return {"version_num"} if table == "alembic_version" else set()


async def test_the_migrations_keep_every_row_and_column(release, old_data_dir):
    async with temporary_server(DataDir(old_data_dir)) as postgres:
        url = postgres.url(OWNER, "ai_platform")
        before = await read_rows(url)
        await prepare_database(postgres)
        after = await read_rows(url)
    assert before["alembic_version"] == [{"version_num": release.schema}]
    assert sum(map(len, before.values())) > 200
    assert ("WULAN" in str(before), "WULAN" in str(after)) == (release is RELEASE_0_2, False)
    assert before.keys() <= after.keys()
    for table, rows in before.items():
        for row in rows:
            kept = {name: row[name] for name in row.keys() - migrated_columns(release, table, row)}
            assert any(kept.items() <= each.items() for each in after[table]), (table, row)


async def test_up_opens_it_and_finishes_the_waiting_work(release, old_data_dir, servers):
    servers.llm.script("Ada, Kak.")
    servers.midtrans.pay(release.unpaid)
    async with running(old_data_dir, servers) as shop:
        await until(lambda: all(servers.texts().values()), seconds=90)
        await shop.settled()

        texts = servers.texts()
        assert texts["staff"] == ["Kami buka jam 8, Kak"]
        assert texts["mid_turn"] == ["Ada, Kak."]
        assert ["JNE-123" in text for text in texts["paid"]] == [True]
        assert [release.unpaid[:12] in text for text in texts["unpaid"]] == [True]
        orders = await shop.get("/orders")
        assert sorted(order["status"] for order in orders) == ["confirmed", "paid", "shipped"]
        assert [job["status"] for job in await shop.get("/v1/jobs")] == ["COMPLETED"] * 2

        # the turn went on from its journal, with the decrypted key of the shop's own model
        [request] = servers.llm.requests
        assert request.key == "test-model-key"
        assert "Kopi Susu" in json.dumps(request.body["messages"][-1])
        assert "order.processing" in [got.json["type"] for got in servers.receiver.got]
        assert all(verified(got, release.facts["endpoint_secret"]) for got in servers.receiver.got)

        await shop.receives(release.hooks.message("berapa harga kopi susu?", chat=CHATS["unpaid"]))
        await until(lambda: "Rp18.000" in servers.texts()["unpaid"][-1])
        for role in ("owner", "agent"):
            form = {"email": f"{role}@kopi-senja.example", "password": release.facts["password"]}
            login = await shop.http.post("/console/login", data=form)
            assert login.status_code == 303
            assert "set-cookie" in login.headers
        picture = f"media/{release.facts['picture']}"
        assert (await shop.http.get(f"/{picture}")).content == release.files[picture]
        if release is RELEASE_0_2:
            clothes = Running(shop.up, shop.http, release, "batik-sari")
            await check_the_waiting_work_of_the_cloud_shop(clothes, servers)
            await check_the_records_of_the_cloud_shop(clothes)
            await check_the_secrets_of_the_cloud_shop(clothes, servers)

        await shop.settled()
        audit = ai_platform("audit", "--data-dir", str(old_data_dir))
        assert audit.returncode == 0, audit.stdout
        assert await shop.value("SELECT count(*) FROM dead_letters") == 0
        backups = old_data_dir / "backups"
        await until(lambda: list(backups.glob("daily-*.zip")))
        assert len(list(backups.glob("before-migration-*.zip"))) == 1
    assert {name: (old_data_dir / name).read_bytes() for name in release.files} == release.files


def cloud_texts(shop, servers, name):
    sent = [each for each in servers.meta.sent if each.to.endswith(shop.facts["phones"][name])]
    return [each.text or each.json["template"]["name"] for each in sent]


async def check_the_waiting_work_of_the_cloud_shop(shop, servers):
    await until(lambda: len(cloud_texts(shop, servers, "subscriber")) == 2)
    await shop.settled()
    texts = {name: cloud_texts(shop, servers, name) for name in shop.facts["phones"]}
    assert sorted(texts["subscriber"]) == ["Motif baru sudah ada", "gajian"]
    assert texts["proof"] == ["Sedang kami cek, Kak"]
    assert "Rp150.000" in "".join(texts["waiting"])
    assert texts["refused"] == texts["failed_later"] == texts["late"] == texts["erased"] == []
    assert [entry["status"] for entry in await shop.get("/knowledge")] == ["ready"] * 2
    assert "lerak" in (await shop.get("/knowledge/search?q=cuci batik"))[0]["text"]


async def check_the_records_of_the_cloud_shop(shop):
    [proof] = await shop.get("/payment-proofs")
    files = [f"/payment-proofs/{proof['id']}/file"]
    for chat in await shop.get("/conversations"):
        path = f"/conversations/{chat['id']}/messages"
        photos = [each for each in await shop.get(path) if "file" in (each["content"] or ())]
        files += [f"{path}/{photo['id']}/file" for photo in photos]
    assert [(await shop.call("GET", path)).content for path in files] == [PICTURE] * 3

    await shop.call("POST", f"/orders/{proof['order_id']}/approve-proof")
    [order] = await shop.get("/orders?status=paid")
    assert order["total"]["amount"] == 150_000 - 10_000 + 10_000  # the voucher and the zone's fee
    assert [voucher["uses"] for voucher in await shop.get("/vouchers")] == [1]
    actions = {entry["action"] for entry in await shop.get("/audit-log?limit=100")}
    assert actions >= {"two_factor.enabled", "voucher.created", "refund.recorded"}


async def check_the_secrets_of_the_cloud_shop(shop, servers):
    """Each is used once. The access token has already sent messages."""
    question = meta_webhooks.text("ada kemeja batik?", sender=shop.facts["phones"]["refused"])
    body = meta_webhooks.body(meta_webhooks.change(messages=[question]))
    await shop.receives(Webhook(body, meta_webhooks.signed(body)))
    await until(lambda: cloud_texts(shop, servers, "refused"))

    rates = await shop.call("POST", "/shipping-rates", {"address": "Gubeng, Surabaya 60281"})
    assert "jne:reg" in [rate["code"] for rate in rates.json()["rates"]]

    [tool] = (await shop.call("GET", "/tools")).json()
    await shop.call("POST", f"/tools/{tool['id']}/try", {"arguments": {}})
    [call] = [got for got in servers.outside.got if "api-key" in got.headers]
    assert call.headers["api-key"] == "tool-key"
    assert verified(call, shop.facts["tool_secret"])

    # the approved proof alerts the owner's device
    await until(lambda: [got for got in servers.outside.got if got is not call])
    next_code = pyotp.TOTP(shop.facts["totp"]).at(int(time.time()) + 30)
    owner = {"email": shop.facts["owner"], "password": servers.release.facts["password"]}
    assert (await shop.http.post("/v1/sessions", json=owner)).is_client_error
    assert (await shop.http.post("/v1/sessions", json=owner | {"code": next_code})).is_success
