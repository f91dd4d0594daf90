"""The correction form and a customer's request, in the console."""

import pytest
from playwright.async_api import expect

from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.console import HOSTILE, INDONESIAN, field_errors, opened_dialogs
from tests.support.gateway.corrections import lines
from tests.support.gateway.packing import ADDRESS
from tests.support.gateway.served import served

M = "GAMIS-M"
L = "GAMIS-L"


async def test_staff_approve_only_the_request_that_they_saw(http, clothes, agent):
    order = await clothes.paid()
    url = f"/console/orders/{order['id']}"
    seen = await clothes.asks(order, clothes.line(M, becomes=L), address=HOSTILE, words=HOSTILE)
    page = await opened_dialogs(http, url, agent)
    assert ("1 × Gamis L" in page, "Setujui perubahan" in page) == (True, True)
    assert "sudah diisikan" in await opened_dialogs(http, f"{url}/correct", agent)
    latest = await clothes.asks(order, address=ADDRESS)

    def approve(order):
        form = {"version": order.version, "total": order.total.amount}
        return http.post(f"{url}/decisions/correction/approve", data=form, headers=agent)

    assert (await approve(seen)).is_client_error
    assert (await approve(latest)).status_code == 204
    assert lines(await clothes.order(order)) == [(L, 1, 100_000)]


async def test_the_form_saves_only_a_total_that_staff_saw(http, clothes, agent):
    order = await clothes.paid()
    [line] = order["lines"]
    form = {
        "version": order["version"], "line": line["id"], "product": line["product_id"],
        "variant": line["variant_id"], "quantity": "2", "address": ADDRESS,
        "scheduled_for": "", "total": order["total"]["amount"],
    }  # fmt: skip

    def save(**changes):
        url = f"/console/orders/{order['id']}/correct"
        return http.post(url, data=form | changes, headers=agent | INDONESIAN)

    assert "Pelanggan perlu membayar Rp100.000" in (await save()).text
    assert set(field_errors(await save(recipient_phone="12"))) == {"recipient_phone"}
    assert "GAMIS-M" in (await save(quantity="60")).text
    assert (await save(keep_fee="true")).status_code == 403
    assert await clothes.order(order) == order
    assert (await save(total=order["total"]["amount"] + 100_000)).status_code == 204
    assert lines(await clothes.order(order)) == [(M, 2, 100_000)]


@pytest.mark.browser
async def test_a_request_is_edited_and_saved_on_a_phone(gateway_db, clothes, owner):
    order = await clothes.paid()
    await clothes.asks(order, clothes.line(M, becomes=L), words="tukar ke L ya kak")
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(viewport=PHONE, locale="en")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()

        async def shows(selector, text):
            await expect(page.locator(selector)).to_contain_text(text)
            assert await page_problems(page) == []

        await page.goto(f"{url}/console/orders/{order['id']}")
        await shows(".decision", "tukar ke L ya kak")
        await page.get_by_role("link", name="See the price or edit").click()
        await page.get_by_role("button", name="Add Kebaya M").click()
        await shows("#order-total", "Rp100.000 to pay")
        await page.get_by_label("Quantity of Kebaya").fill("2")
        await page.keyboard.press("Tab")
        await shows("#order-total", "Rp200.000 to pay")
        await page.get_by_role("button", name="Save the changes").click()
        await shows(".next-step", "Rp200.000 is still due")
        await context.close()

    done = await clothes.order(order)
    assert lines(done) == [(L, 1, 100_000), ("KEBAYA-M", 2, 100_000)]
    assert (done["waiting_request"], done["ready_on"] is None) == (None, False)


@pytest.mark.browser
async def test_an_open_form_keeps_its_edits_and_shows_a_newer_order(gateway_db, clothes, owner):
    order = await clothes.paid()
    await clothes.asks(order, address=ADDRESS)
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(viewport=PHONE, locale="en")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()
        await page.goto(f"{url}/console/orders/{order['id']}/correct")
        await clothes.correct(order, clothes.item(L), note="Alergi wol")
        await clothes.asks(order, recipient_name="Dewi")

        await page.get_by_role("button", name="Add Kebaya M").click()
        await expect(page.locator("#order-total")).to_contain_text("Rp200.000 to pay")
        await page.get_by_role("button", name="Save the changes").click()
        for text in ("1 × Gamis L", "Note: Alergi wol", "request stays open"):
            await expect(page.locator("#confirm")).to_contain_text(text)
        assert len(lines(await clothes.order(order))) == 2
        await page.get_by_role("button", name="Yes, save").click()
        await expect(page.locator(".decision")).to_contain_text("Dewi")
        await context.close()

    assert {sku for sku, *_ in lines(await clothes.order(order))} == {M, L, "KEBAYA-M"}
