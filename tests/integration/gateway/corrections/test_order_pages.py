"""The pages around an order: a request to cancel, and a chat that the member may not open."""

import re
from uuid import UUID

from tests.support import rows
from tests.support.gateway.app import a_member
from tests.support.gateway.console import HOSTILE, console_member, opened_dialogs, text_of
from tests.support.gateway.surplus import surplus_gets_a_ticket

LINK = re.compile(
    r'(?:href|hx-get)="(/console/(?:orders|customers|returns|tickets|payments|packing)[^"#]*)"'
)


async def test_the_page_leads_from_a_wish_to_cancel_to_the_refund(http, clothes, owner, agent):
    order = await clothes.paid()
    await clothes.asks(order, cancels=True, words=HOSTILE)
    url = f"/console/orders/{order['id']}"

    assert "Pelanggan minta pembatalan" in await opened_dialogs(http, url, owner)
    of_agent = await text_of(http, url, agent)
    page = await text_of(http, url, owner)
    assert ("waits for the owner" in of_agent, f"{url}/ship" in page) == (True, False)
    [refund] = re.findall(r'class="button primary"[^>]* hx-get="([^"?]+)', page)
    form = {"amount": str(order["total"]["amount"]), "order": order["id"]}
    assert (await http.post(refund, data=form, headers=owner)).status_code == 204

    decline = f"{url}/decline-request"
    assert (decline in page, decline in await text_of(http, url, owner)) == (True, False)
    assert await clothes.open_tickets() == []


async def test_nothing_holds_the_id_of_a_hidden_chat(http, clothes, gateway_db, shop, owner):
    order = await clothes.paid(amount=50_000)
    tenant = f"/v1/crm/tenants/{shop.id}"
    customer = order["customer_id"]
    path = f"/orders/{order['id']}"
    colleague, _ = await a_member(gateway_db, shop, name="Budi")
    chat = await rows.a_conversation(
        gateway_db, shop.id, shop.channel_id, UUID(customer), assignee=colleague
    )
    await rows.an_inbound(gateway_db, chat)
    overpaid = {"method": "cash", "amount": order["total"], "allow_overpayment": True}
    with surplus_gets_a_ticket():
        await clothes.must("POST", f"{path}/record-payment", overpaid)
    await clothes.must("POST", f"{path}/ship", {})
    item = {"line_id": order["lines"][0]["id"], "quantity": 1, "reason": "too_small"}
    await clothes.must("POST", "/returns", {"order_id": order["id"], "items": [item]})
    unpaid = {"customer_id": customer, "items": [clothes.item("GAMIS-L")]}
    await clothes.must("POST", "/orders/place", unpaid | {"delivery": {"method": "pick_up"}})
    await gateway_db.execute(
        "UPDATE tickets SET conversation_id = CASE WHEN payment_id IS NULL THEN $2::uuid END"
        " WHERE tenant_id = $1",
        *(shop.id, chat.id),
    )
    _, browser = await console_member(gateway_db, shop, "agent", sees="own")
    _, bearer = await a_member(gateway_db, shop, sees="own")
    assert str(chat.id) in await text_of(http, f"/console{path}", owner)

    pages = {}
    opened = set()
    waiting = [f"/console/{each}" for each in ("orders", "returns", "tickets", "payments")]
    waiting += [f"/console/customers/{customer}", f"/console/orders/new?customer={customer}"]
    for row in await gateway_db.fetch("SELECT id FROM tickets WHERE tenant_id = $1", shop.id):
        waiting += [f"/console/tickets/{row[0]}", f"/console/payments/tickets/{row[0]}/actions"]
    while waiting:
        if (url := waiting.pop()) not in pages:
            response = await http.get(url, headers=browser)
            assert not response.is_server_error, url
            pages[url] = response.text
            opened.update(re.findall(r"^/console/(\w+)/.*\w{8}-", url) * response.is_success)
            links = (each.replace("&amp;", "&") for each in LINK.findall(pages[url]))
            waiting += [each for each in links if re.search(r"[0-9a-f]{8}-|tab=", each)]
            assert len(pages) < 150
    of_customer = f"/customers/{customer}"
    for each in (path, f"{path}/timeline", "/orders", "/returns", "/receivables", of_customer):
        pages[each] = await text_of(http, tenant + each, bearer)
    for url in (f"{tenant}{of_customer}/timeline", "/v1/crm/tickets", "/v1/crm/payments"):
        pages[url] = await text_of(http, url, bearer)

    assert opened >= {"orders", "customers", "returns", "tickets", "payments"}
    assert [url for url, text in pages.items() if str(chat.id) in text] == []
