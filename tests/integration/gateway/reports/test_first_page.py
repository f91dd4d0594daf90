"""The first page of reports reads little, and Home counts each piece of work once."""

import re
from datetime import timedelta
from zoneinfo import ZoneInfo

from commerce_agent.application.services.reports.report_service import Reports
from shared.kernel.clock import utc_now
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.shirt_shop import shirts as shirts
from tests.support.gateway.surplus import surplus_gets_a_ticket


async def work(shop, member):
    home = await text_of(shop.http, "/console/home", member)
    return dict(re.findall(r'id="task-(\w+)".*?class="badge \w+">(\d+)<', home, re.DOTALL))


async def test_an_empty_first_page_reads_no_other_report(http, owner, monkeypatch):
    read = []
    series = Reports._series

    async def spy(self, row_of, *metrics, **more):
        read.extend(metrics)
        return await series(self, row_of, *metrics, **more)

    monkeypatch.setattr(Reports, "_series", spy)
    page = await text_of(http, "/console/reports", owner)

    assert "<span>Turnover</span><strong>Rp0</strong>" in page
    assert read == []
    last = utc_now().astimezone(ZoneInfo("Asia/Jakarta")).date().replace(day=1) - timedelta(days=1)
    assert re.search(rf'from={last.replace(day=1)}&amp;to={last}"\s*>Last month', page)


async def test_home_leaves_out_the_tickets_of_its_other_lines(shirts, owner, gateway_db, shop):
    await shirts.request(await shirts.shipped(M=1), "M")
    with surplus_gets_a_ticket():
        await shirts.pay(await shirts.paid(M=1), 50_000, "bank_transfer", as_unapplied=True)
    tickets = (await shirts.http.get("/v1/crm/tickets", headers=shirts.key)).json()["data"]
    assert len(tickets) == 2
    once = {"print": "1", "returns": "1", "payments": "1"}
    assert await work(shirts, owner) == once

    await shirts.http.post("/v1/crm/tickets", json={"subject": "Komplain"}, headers=shirts.key)

    assert await work(shirts, owner) == once | {"tickets": "1"}
    home = await text_of(shirts.http, "/console/home", owner)
    assert re.search(r'href="/console/tickets".*?>(\d+)<', home, re.DOTALL)[1] == "1"  # the menu
    member, packer = await console_member(gateway_db, shop, "agent")
    await gateway_db.execute("UPDATE memberships SET preset = 'packing' WHERE id = $1", member)
    assert await work(shirts, packer) == {"print": "1"}
    home = await text_of(shirts.http, "/console/home", packer)
    assert not re.search(r"/console/(inbox|tickets|reports)", home)


async def test_the_previews_show_an_ordinary_order(http, owner):
    url = "/console/settings/notifications"
    for occasion in ("order.paid", "order.shipped"):
        text = "{{ amount }} {{ money_note? }} {{ cash_due? }}"
        shown = await http.post(f"{url}/{occasion}/id/preview", data={"text": text}, headers=owner)
        assert re.findall(r"Rp[\d.]+", shown.text) == ["Rp143.000"]
    assert (await text_of(http, f"{url}?language=id", owner)).count("akan kami kembalikan") == 1
