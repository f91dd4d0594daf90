"""Approving and declining a deal, in the console and over REST."""

from functools import partial
from uuid import UUID

import pytest_asyncio

from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.orders.deals import DealTerms
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from shared.persistence.database import open_database
from tests.support import rows
from tests.support.gateway.console import INDONESIAN, text_of
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.orders import orders_api as orders_api

FREE = Money(0, "IDR")


@pytest_asyncio.fixture(loop_scope="session")
async def propose(orders_api, gateway_db, shop):
    """A function that proposes a deal on a basket of Rp130.000, and returns the order."""
    basket = await orders_api.basket()
    async with open_database(gateway_db.settings) as database:
        deals = DealService(partial(SqlUnitOfWork, database))

        async def proposed(source=None, **terms):
            await deals.propose(shop.id, UUID(basket["id"]), DealTerms(**terms), source=source)
            return await orders_api.must("GET", f"/orders/{basket['id']}")

        yield proposed


@pytest_asyncio.fixture(loop_scope="session")
async def chat(orders_api, gateway_db, shop):
    """The chat of the basket's customer, marked for a deal."""
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    await gateway_db.execute(
        "UPDATE conversations SET customer_id = $2, attention = '{deal_waiting}' WHERE id = $1",
        *(chat.id, orders_api.customer),
    )
    return chat


async def test_one_tap_approves_but_only_with_the_right(
    http, orders_api, propose, owner, agent, chat
):
    order = await propose(goods_total=Money(120_000, "IDR"), shipping_fee=FREE)
    url = f"/console/orders/{order['id']}"

    def tap(action, who, version=order["version"]):
        form = {"version": version}
        return http.post(f"{url}/decisions/deal/{action}", data=form, headers=who)

    for page in (url, f"/console/inbox/{chat.id}", f"/console/inbox/{chat.id}/upcoming"):
        shown = await text_of(http, page, owner | INDONESIAN)
        assert all(each in shown for each in ("Rp120.000", "Setujui harga", "deal/approve"))
        assert "deal/approve" not in await text_of(http, page, agent)
    assert [(await tap(each, agent)).status_code for each in ("approve", "decline")] == [403, 403]
    assert (await tap("approve", owner, order["version"] - 1)).status_code in (409, 412)

    assert [(await tap("approve", owner)).status_code for _ in range(2)] == [204, 409]

    assert "deal/approve" not in await text_of(http, url, owner)
    shown = await orders_api.must("POST", f"/orders/{order['id']}/show")
    assert shown["order"]["total"]["amount"] == 121_000


async def test_staff_see_the_text_that_promises_a_deal(http, propose, owner, chat):
    order = await propose(source="Paket <b>hemat", percent=10)

    assert order["deal"]["source"] == "Paket <b>hemat"
    page = await http.get(f"/console/inbox/{chat.id}", headers=owner)
    assert "Paket &lt;b&gt;hemat" in page.text
    assert "Did you agree" not in page.text


async def test_a_placed_orders_deposit_is_approved_in_the_chat(
    http, orders_api, propose, owner, chat
):
    order = await propose(percent=10)
    url = f"/orders/{order['id']}"
    await orders_api.must("POST", f"{url}/deal/decline", {})
    shown = await orders_api.must("POST", f"{url}/show", {})
    await orders_api.must("POST", f"{url}/confirm", {"recap": shown["recap"]})

    order = await propose(deposit=DepositRule(amount=50_000), rest_on_delivery=True)

    assert order["deal"]["terms"]["deposit"] == {"percent": None, "amount": 50_000}
    assert "Deals to approve" in await text_of(http, "/console/home", owner)
    card = await text_of(http, f"/console/inbox/{chat.id}", owner)
    assert "Rp50.000" in card
    assert "Collect it in cash at hand-over" in card
    form = {"version": order["version"]}
    await http.post(f"/console{url}/decisions/deal/approve", data=form, headers=owner)
    page = await text_of(http, f"/console{url}", owner)
    assert "Waiting for a deposit of Rp50.000" in page
    assert "The rest is paid in cash at hand-over" in page


async def test_the_order_form_does_not_pass_over_a_deal(http, orders_api, propose, owner):
    await propose(percent=10)
    form = {
        "customer": orders_api.customer,
        "product": orders_api.product["id"],
        "variant": orders_api.product["variants"][0]["id"],
        "quantity": "2",
        "method": "pick_up",
        "order_id": str(new_id()),
    }
    place = partial(http.post, "/console/orders/new", headers=owner)

    page = await text_of(http, f"/console/orders/new?customer={orders_api.customer}", owner)

    assert "Approve or decline it first" in page
    assert (await place(data=form)).status_code == 409
    assert (await place(data=form | {"discount": "10%", "reason": "Janji"})).status_code == 204


async def test_the_order_form_does_not_drop_half_a_deal(http, orders_api, propose, owner):
    await propose(percent=10, shipping_fee=FREE)
    form = {
        "customer": orders_api.customer,
        "product": orders_api.product["id"],
        "variant": orders_api.product["variants"][0]["id"],
        "quantity": "2",
        "method": "shipping",
        "address": "Jl. Melati 5, Bandung",
        "order_id": str(new_id()),
        "discount": "10%",
        "reason": "Janji",
    }
    place = partial(http.post, "/console/orders/new", headers=owner)

    assert (await place(data=form)).status_code == 409
    assert (await place(data=form | {"shipping_fee": "0"})).status_code == 204


async def test_the_api_holds_the_recap_back_until_it_decides(orders_api, propose):
    order = await propose(percent=10)
    url = f"/orders/{order['id']}"
    assert (order["deal"]["status"], order["deal"]["terms"]["percent"]) == ("waiting", 10)
    assert "deal_waiting" in (await orders_api.ask("POST", f"{url}/show")).text

    declined = await orders_api.must("POST", f"{url}/deal/decline")

    assert (declined["deal"]["status"], declined["adjustments"]["discount"]) == ("declined", None)
    assert "no_deal_waiting" in (await orders_api.ask("POST", f"{url}/deal/approve")).text


async def test_an_agreed_total_includes_the_voucher_and_not_what_is_added(orders_api, propose):
    await orders_api.must("POST", "/vouchers", {"code": "HEMAT", "amount_off": rupiah(4_000)})
    order = await propose(goods_total=Money(120_000, "IDR"))
    url = f"/orders/{order['id']}"
    await orders_api.must("PUT", f"{url}/voucher", {"code": "HEMAT"})
    await orders_api.basket(quantity=1)

    seen = {"If-Match": f'"{order["version"]}"'}
    assert (await orders_api.ask("POST", f"{url}/deal/approve", headers=seen)).status_code == 412
    approved = await orders_api.must("POST", f"{url}/deal/approve")

    assert approved["total"]["amount"] == 120_000 + 65_000


async def test_a_deposit_is_a_share_of_the_agreed_price(orders_api, propose):
    await orders_api.must("PUT", "/deposit-settings", {"rule": {"percent": 50}})
    order = await propose(discount=Money(31_000, "IDR"), shipping_fee=FREE)

    await orders_api.must("POST", f"/orders/{order['id']}/deal/approve")

    shown = (await orders_api.must("POST", f"/orders/{order['id']}/show"))["order"]
    assert (shown["total"]["amount"], shown["deposit"]["amount"]) == (100_000, 50_000)
