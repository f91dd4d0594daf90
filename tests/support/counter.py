"""Sales through the console's order form."""

from contextlib import asynccontextmanager

from playwright.async_api import expect

from shared.kernel.ids import new_id
from tests.support.browser import open_browser
from tests.support.console import PHONE
from tests.support.gateway.served import served

NEW = "/console/orders/new"


def a_form(orders_api, **fields):
    """Return an order form with one bag of coffee, which costs Rp66.000 with the service fee."""
    return {
        "order_id": str(new_id()),
        "product": orders_api.product["id"],
        "variant": orders_api.product["variants"][0]["id"],
        "quantity": "1",
    } | fields


async def placed(orders_api, headers, **fields):
    form = a_form(orders_api, **fields)
    response = await orders_api.http.post(NEW, data=form, headers=headers)
    assert response.status_code == 204, response.text
    return await orders_api.must("GET", f"/orders/{form['order_id']}")


async def stock(orders_api):
    product = await orders_api.must("GET", f"/products/{orders_api.product['id']}")
    return product["variants"][0]["stock"], product["variants"][0]["reserved"]


async def receipts(gateway_db, shop):
    query = "SELECT method, paid_into, amount FROM payments WHERE tenant_id = $1 ORDER BY id"
    return [tuple(row) for row in await gateway_db.fetch(query, shop.id)]


@asynccontextmanager
async def phone_of(gateway_db, member, locale="id"):
    """Open Home on a member's phone."""
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(
            viewport=PHONE, locale=locale, has_touch=True, base_url=url
        )
        cookie = {"name": "session", "value": member["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()
        await page.goto("/console/home")
        yield page


async def tap(*targets):
    """Tap each in turn. None may need scrolling."""
    for target in targets:
        await expect(target).to_be_in_viewport(ratio=0.99)
        await target.click()
