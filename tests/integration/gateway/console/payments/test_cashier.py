"""Staff members who may take cash or check proofs, in the console and over REST."""

from functools import partial
from uuid import UUID

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from tests.support.commerce.payments.settings import send_proof
from tests.support.gateway.app import a_key, a_member, is_problem
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.payments import ACCOUNT

WAITS = "It waits for the owner or an admin"


async def place(orders_api, method):
    methods = {"methods": ["bank_transfer", "cod"], "bank_accounts": [ACCOUNT]}
    await orders_api.must("PUT", "/payment-methods", methods)
    url = f"/orders/{(await orders_api.basket())['id']}"
    await orders_api.must("PUT", f"{url}/payment-method", {"method": method})
    shown = await orders_api.must("POST", f"{url}/show")
    return await orders_api.must("POST", f"{url}/confirm", {"recap": shown["recap"]})


async def test_a_cashier_takes_cash_but_no_transfer(http, orders_api, gateway_db, shop, agent):
    _, rest = await a_member(gateway_db, shop, name="Kasir")
    cod = await place(orders_api, "cod")
    transfer = await place(orders_api, "bank_transfer")
    page = f"/console/orders/{cod['id']}"
    url = f"/orders/{transfer['id']}"
    ask = partial(orders_api.ask, "POST", headers=rest)
    cash = {"method": "cash", "amount": transfer["total"]}
    await orders_api.must("POST", f"/orders/{cod['id']}/ship", {})
    assert "The owner or an admin records the cash" in await text_of(http, page, agent)
    assert (await http.post(f"{page}/hand-over", headers=agent)).status_code == 403
    is_problem(await ask(f"{url}/record-payment", cash), 403, "scope_missing")

    await orders_api.must("PATCH", "/agent-rights", {"take_cash": True})

    by_bank = {"method": "bank_transfer", "amount": "143.000"}
    assert (
        await http.post(f"{page}/record-payment", data=by_bank, headers=agent)
    ).status_code == 403
    for other in ({"method": "bank_transfer"}, {"method": "qris", "paid_into": "BCA"}):
        is_problem(await ask(f"{url}/record-payment", cash | other), 403, "scope_missing")
    assert (await ask(f"{url}/approve-proof")).status_code == 403
    assert "Handed over and paid" in await text_of(http, page, agent)
    assert (await http.post(f"{page}/hand-over", headers=agent)).status_code == 204
    assert (await ask(f"{url}/record-payment", cash)).json()["recorded_by"] == "Kasir"
    assert (await ask(f"{url}/reverse-payment", {"reason": "x"})).status_code == 403
    assert (await orders_api.ask("PUT", "/payment-methods", {}, rest)).status_code == 403
    assert "Undo this payment" not in await text_of(http, page, agent)


async def test_a_cashier_takes_qris_at_the_counter(http, orders_api, gateway_db, shop, agent):
    _, rest = await a_member(gateway_db, shop, name="Kasir")
    first = await place(orders_api, "cod")
    second = await place(orders_api, "cod")
    await orders_api.must("PATCH", "/agent-rights", {"take_cash": True})
    form = f"/console/orders/{first['id']}/record-payment"

    offered = await text_of(http, form, agent)
    typed = {"method": "qris", "amount": str(first["total"]["amount"])}
    by_page = await http.post(form, data=typed, headers=agent)
    body = {"method": "qris", "amount": second["total"]}
    by_rest = await orders_api.ask("POST", f"/orders/{second['id']}/record-payment", body, rest)

    assert ('value="qris"' in offered, 'value="bank_transfer"' in offered) == (True, False)
    assert by_page.status_code == 204
    assert (await orders_api.must("GET", f"/orders/{first['id']}"))["status"] == "paid"
    assert (by_rest.json()["method"], by_rest.json()["recorded_by"]) == ("qris", "Kasir")


async def test_a_proof_waits_for_the_owner_until_staff_may_check(
    http, orders_api, gateway_db, shop, agent
):
    order = await place(orders_api, "bank_transfer")
    page = f"/console/orders/{order['id']}"
    async with open_database(gateway_db.settings) as database:
        await send_proof(partial(SqlUnitOfWork, database), shop.id, UUID(orders_api.customer))
    waiting = await text_of(http, page, agent)
    assert (WAITS in waiting, "approve-proof" in waiting) == (True, False)
    assert 'data-count="orders">1<' not in waiting
    assert "Payments to check" not in await text_of(http, "/console/home", agent)

    await orders_api.must("PATCH", "/agent-rights", {"check_proofs": True})

    home = await text_of(http, "/console/home", agent)
    assert "Payments to check" in home
    assert 'data-count="orders">1<' in home
    assert "approve-proof" in await text_of(http, page, agent)
    assert (await http.get(f"{page}/record-payment", headers=agent)).status_code == 403
    _, rest = await a_member(gateway_db, shop)
    approved = await orders_api.ask("POST", f"/orders/{order['id']}/approve-proof", headers=rest)
    assert approved.json()["status"] == "paid"


async def test_the_rights_give_an_api_key_nothing(orders_api, gateway_db, shop):
    order = await place(orders_api, "cod")
    await orders_api.must("PATCH", "/agent-rights", {"take_cash": True})
    key = await a_key(gateway_db, shop, "orders:write")

    refused = await orders_api.ask("POST", f"/orders/{order['id']}/hand-over", headers=key)

    is_problem(refused, 403, "scope_missing")


async def test_an_order_links_only_to_a_chat_that_the_member_may_open(
    http, orders_api, gateway_db, shop
):
    page = f"/console/orders/{(await orders_api.confirmed())['id']}"
    assignee, own = await console_member(gateway_db, shop, "agent", sees="own")
    _, other = await console_member(gateway_db, shop, "agent", sees="own")
    chat = new_id()
    await gateway_db.execute(
        "INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address, assignee)"
        " VALUES ($1, $2, $3, $4, '62811@c.us', $5)",
        *(shop.id, chat, shop.channel_id, orders_api.customer, assignee),
    )

    for address in (page, f"/console/orders/new?customer={orders_api.customer}"):
        assert str(chat) in await text_of(http, address, own)
        assert str(chat) not in await text_of(http, address, other)
