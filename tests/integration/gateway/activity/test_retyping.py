"""A voided sale that was typed comes back as the form that made it."""

import pytest
from playwright.async_api import expect

from shared.kernel.ids import new_id
from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.served import served

SALES = {
    "cash": {"paid_now": "cash", "note": "tanpa plastik"},
    "tab": {"paid_now": "tab", "agreed_price": "90000", "discount": "10%", "reason": "langganan"},
    "credit": {"is_handed_over": "true", "payment_method": "bank_transfer"},
}


@pytest.mark.parametrize("kind", SALES)
async def test_two_taps_void_a_sale_and_one_more_enters_it_again(erring, gateway_db, kind):
    item = erring.work._items["GAMIS-M"]
    form = {"order_id": new_id(), "product": item["product_id"], "variant": item["variant_id"]}
    form |= {"quantity": "2", "customer": erring.customer} | SALES[kind]
    await erring.post("/orders/new", **form)
    columns = "total, paid, fulfilment_status, collect_later, note"
    [entered] = await erring.stored("orders", columns)

    async with open_browser() as browser, served(gateway_db) as address:
        context = await browser.new_context(viewport=PHONE, service_workers="block")
        session = erring.owner["cookie"].partition("=")[2]
        await context.add_cookies([{"name": "session", "value": session, "url": address}])
        page = await context.new_page()
        await page.goto(f"{address}/console/orders/{form['order_id']}")
        await page.get_by_role("button", name="More actions").click()
        await page.get_by_role("button", name="Entered by mistake").click()
        await expect(page.get_by_text("is out of your books. Correct it")).to_be_visible()
        await page.locator("#order-form [type=submit]:visible").click()
        await page.goto(f"{address}/console/activity")
        await expect(page.get_by_text("Undid: Sale entered")).to_be_visible()
        assert await page_problems(page) == []

    assert (await erring.stored("orders", columns))[1:] == [entered]


async def test_the_day_and_the_credit_stay_when_the_customer_is_changed(erring):
    item = erring.work._items["GAMIS-M"]
    terms = {"sold_at": "2027-01-02T09:30", "pay_by": "2027-01-25", "is_handed_over": "true"}
    rows = {"product": item["product_id"], "variant": item["variant_id"], "quantity": "2"}

    chosen = await erring.post(
        f"/orders/new/customer/preview?chosen={erring.customer}", **rows | terms
    )

    page = await erring.page(chosen.headers["hx-redirect"])
    assert 'value="2027-01-02T09:30"' in page
    assert 'value="2027-01-25"' in page
