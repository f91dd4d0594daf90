"""A restored shop gives out no number twice, and only its owner ends its review."""

from datetime import UTC, datetime, timedelta

import pytest

from ai_platform.backup.review import begin_review
from shared.kernel.clock import utc_now
from tests.support.gateway.console import INDONESIAN, console_member, opened_dialogs, text_of
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.packing import clothes as clothes
from tests.support.gateway.packing import packing_api as packing_api

HOUR = timedelta(hours=1)


async def restore(database, backup_at):
    async with database.admin() as connection, connection.transaction():
        await begin_review(connection, missing_since=backup_at)


async def test_a_shop_that_was_never_restored_has_no_review(packing_api, http, shop, owner):
    base = f"/v1/crm/tenants/{shop.id}/restore"
    for method, url in (("GET", base), ("POST", f"{base}/end-review")):
        response = await http.request(method, url, headers=packing_api.key)
        assert (response.status_code, response.json()["code"]) == (404, "never_restored")
    assert 'id="restore"' not in await text_of(http, "/console/home", owner)


async def test_an_open_review_keeps_the_earliest_missing_time(packing_api, gateway_db):
    async def missing_since():
        return datetime.fromisoformat((await packing_api.must("GET", "/restore"))["missing_since"])

    first = utc_now() - 3 * HOUR
    await restore(gateway_db, first)
    await restore(gateway_db, first + HOUR)
    assert await missing_since() == first

    await packing_api.must("POST", "/restore/end-review")
    await restore(gateway_db, first + 2 * HOUR)
    assert await missing_since() == first + 2 * HOUR
    assert (await packing_api.must("GET", "/restore"))["reviewed_at"] is None


async def test_only_an_owner_ends_it_once_and_the_log_says_who(packing_api, http, shop, gateway_db):
    await restore(gateway_db, utc_now() - HOUR)
    _, admin = await console_member(gateway_db, shop, "admin")
    _, boss = await console_member(gateway_db, shop, name="Sari")
    assert "end-review" not in await text_of(http, "/console/restore", admin)
    assert "Sari" in (await text_of(http, "/console/restore", boss)).partition('id="access"')[2]
    assert (await http.post("/console/restore/end-review", headers=admin)).status_code == 403
    assert (await packing_api.must("GET", "/restore"))["reviewed_at"] is None

    assert (await http.post("/console/restore/end-review", headers=boss)).is_success

    assert (await packing_api.must("POST", "/restore/end-review"))["reviewed_by"] == "Sari"
    log = (await packing_api.must("GET", "/audit-log"))["data"]
    [entry] = [each for each in log if "restore_reviewed_at" in str(each)]
    assert "Sari" in str(entry)
    assert "Sari menyelesaikan" in await text_of(http, "/console/restore", boss | INDONESIAN)


async def test_the_page_lists_the_earlier_open_orders(clothes, http, shop, gateway_db, owner):
    unpaid = await clothes.placed()
    paid = await clothes.paid()
    sent = await clothes.paid()
    await clothes.must("POST", f"/orders/{sent['id']}/ship", {})
    await restore(gateway_db, utc_now() - HOUR)
    new = await clothes.placed()
    assert (await http.get("/console/restore", headers=owner)).status_code in (303, 401)

    _, signed_in = await console_member(gateway_db, shop)
    page = await opened_dialogs(http, "/console/restore", signed_in)

    listed = [each["number"] in page for each in (unpaid, paid, sent, new)]
    assert listed == [True, True, False, False]
    _, staff = await console_member(gateway_db, shop, "agent")
    home = await text_of(http, "/console/home", staff | INDONESIAN)
    assert "dipulihkan dari backup" in home
    assert "/console/restore" not in home


async def test_its_end_gives_an_overdue_order_its_full_time_again(clothes, gateway_db):
    order = await clothes.placed()
    await restore(gateway_db, utc_now() - HOUR)
    await gateway_db.jump(5 * 86400)
    try:
        await clothes.must("POST", "/restore/end-review")
    finally:
        await gateway_db.jump(0)

    before = order["expires_at"]
    after = (await clothes.order(order))["expires_at"]
    moved = datetime.fromisoformat(after) - datetime.fromisoformat(before)
    assert timedelta(days=5) <= moved < timedelta(days=5, minutes=5)


@pytest.mark.parametrize(
    "backup_at",
    [datetime(2031, 3, 10, tzinfo=UTC), datetime(2031, 3, 31, 16, 50, tzinfo=UTC)],
    ids=["within a month", "before the month's end in the shop's zone"],
)
async def test_no_number_is_given_twice(clothes, packing_api, http, shop, gateway_db, backup_at):
    async def ticket():
        body = {"subject": "Tanya"}
        return (await http.post("/v1/crm/tickets", json=body, headers=packing_api.key)).json()

    async def sell(minute):
        await gateway_db.freeze(backup_at + timedelta(minutes=minute))
        return [each["number"] for each in (await clothes.placed(), await ticket(), await ticket())]

    async def restore_again(minute):
        """Put the counters back as a backup of a shop without orders has them."""
        await gateway_db.freeze(backup_at + timedelta(minutes=minute))
        for table in ("order_numbers", "ticket_numbers"):
            await gateway_db.execute(f"DELETE FROM {table} WHERE tenant_id = $1", shop.id)
        await restore(gateway_db, backup_at)

    try:
        numbers = await sell(15)
        await restore_again(20)
        numbers += await sell(21)
        await restore_again(25)
        numbers += await sell(26)
    finally:
        await gateway_db.jump(0)

    assert len(set(numbers)) == 9
