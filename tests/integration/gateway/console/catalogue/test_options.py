"""Product options, line notes and order changes, over REST and in the console."""

import json

from shared.kernel.ids import new_id
from tests.support.gateway.app import is_problem
from tests.support.gateway.console import field_errors, text_of
from tests.support.gateway.corrections import lines, rupiah
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.refunds import store as store
from tests.support.money.debts import hidden

BOBA = {"group": "Topping", "choice": "Boba"}


async def offer(orders_api, surcharge=5_000, **flags):
    boba = {"name": "Boba", "surcharge": {"amount": surcharge, "currency": "IDR"}}
    groups = [{"name": "Topping", "choices": [boba, {"name": "Cincau"}], **flags}]
    await orders_api.must(
        "PATCH", f"/products/{orders_api.product['id']}", {"option_groups": groups}
    )
    return {
        "product_id": orders_api.product["id"],
        "variant_id": orders_api.product["variants"][0]["id"],
    }


async def test_lines_with_options_are_priced_reserved_and_shown(http, orders_api, owner):
    item = await offer(orders_api)
    url = f"/orders/{(await orders_api.basket(1))['id']}"
    await orders_api.must("POST", f"{url}/items", item | {"options": [BOBA], "note": "<b>Budi</b>"})
    unknown = await orders_api.ask(
        "POST", f"{url}/items", item | {"options": [BOBA | {"choice": "X"}]}
    )
    assert is_problem(unknown, 422, "unknown_option")
    order = await orders_api.must("PUT", f"{url}/items/{item['variant_id']}", {"quantity": 2})
    assert [(each["quantity"], each["unit_price"]["amount"]) for each in order["lines"]] == [
        (2, 65_000),
        (1, 70_000),
    ]

    stale = await orders_api.must("POST", f"{url}/show")
    await offer(orders_api, 6_000)
    refused = await orders_api.ask("POST", f"{url}/confirm", {"recap": stale["recap"]})
    assert is_problem(refused, 409, "recap_outdated")
    shown = await orders_api.must("POST", f"{url}/show")
    assert [each["now"]["amount"] for each in shown["repriced"]] == [71_000]
    await orders_api.must("POST", f"{url}/confirm", {"recap": shown["recap"]})

    assert await orders_api.reserved() == 3
    for page in ("", "/packing-slip", "/receipt"):
        text = await text_of(http, f"/console{url}{page}", owner)
        assert "Topping: Boba; &lt;b&gt;Budi" in text
    assert "(Topping: Boba; <b>Budi</b>)" in await text_of(http, "/console/orders/export", owner)


async def test_a_line_gets_a_newly_required_option_before_its_recap(orders_api):
    order = await orders_api.basket(1)
    await offer(orders_api, required=True)
    url = f"/orders/{order['id']}"

    assert is_problem(await orders_api.ask("POST", f"{url}/show"), 422, "option_required")
    line = f"{url}/items/{order['lines'][0]['id']}"
    await orders_api.must("PUT", line, {"quantity": 1, "options": [BOBA]})

    assert (await orders_api.must("POST", f"{url}/show"))["order"]["subtotal"]["amount"] == 70_000


async def test_an_order_is_changed_over_rest_and_keeps_its_vouchers_last_use(orders_api):
    await orders_api.must("POST", "/vouchers", {"code": "SEKALI", "percent_off": 10, "max_uses": 1})
    url = f"/orders/{(await orders_api.basket(2))['id']}"
    await orders_api.must("PUT", f"{url}/voucher", {"code": "SEKALI"})
    shown = await orders_api.must("POST", f"{url}/show")
    order = await orders_api.must("POST", f"{url}/confirm", {"recap": shown["recap"]})

    draft = await orders_api.must("POST", f"/orders/{order['id']}/change")
    url = f"/orders/{draft['id']}"
    await orders_api.must("PUT", f"{url}/items/{draft['lines'][0]['id']}", {"quantity": 1})
    shown = await orders_api.must("POST", f"{url}/show")
    placed = await orders_api.must("POST", f"{url}/confirm", {"recap": shown["recap"]})

    assert (placed["id"], await orders_api.reserved()) == (order["id"], 1)
    assert placed["total"]["amount"] == 65_000 - 6_500 + 13_000


async def test_the_editor_saves_renames_and_removes_a_group(http, orders_api, owner, agent):
    url = f"/console/products/{orders_api.product['id']}"
    form = {"name": "Topping", "choice-0": "Boba", "surcharge-0": "5rb", "active-0": "true"}

    async def save(query="", who=owner, **changes):
        return await http.post(f"{url}/options{query}", data=form | changes, headers=who)

    assert (await save(who=agent)).status_code == 403
    assert "surcharge-0" in field_errors(await save(**{"surcharge-0": "mahal"}))
    assert (await save(whole_category="true")).status_code == 204
    assert (await save()).status_code == 422
    assert (await save("?group=Topping", name="Isi")).status_code == 204
    assert "Boba +Rp5.000" in await text_of(http, url, agent)
    assert 'value="Boba"' in await text_of(http, f"{url}/options?group=Isi", owner)
    await http.post(f"{url}/options/remove?group=Isi", headers=owner)
    assert (await orders_api.must("GET", f"/products/{orders_api.product['id']}"))[
        "option_groups"
    ] == []


async def test_staff_change_an_order_once_with_options_and_notes(http, orders_api, agent):
    item = await offer(orders_api)
    order = await orders_api.confirmed(2)
    start = f"/console/orders/new?replaces={order['id']}"
    assert start in await text_of(http, f"/console/orders/{order['id']}/correct", agent)
    page = await text_of(http, start, agent)
    assert "Boba +Rp5.000" in page
    form = {
        "order_id": str(new_id()),
        "customer": orders_api.customer,
        "replaces": order["id"],
        "version": hidden(page)["version"],
        "product": [item["product_id"]] * 2,
        "variant": [item["variant_id"]] * 2,
        "quantity": ["2", "1"],
        "option": ["", json.dumps([1, "Topping", "Boba"])],
        "line_note": ["", "untuk Budi"],
        "method": "pick_up",
    }

    unasked = await http.post("/console/orders/new", data=form, headers=agent)
    assert "is_agreed" in field_errors(unasked)
    for status in (204, 409):
        placed = await http.post(
            "/console/orders/new", data=form | {"is_agreed": "true"}, headers=agent
        )
        assert placed.status_code == status, placed.text

    new = await orders_api.must("GET", f"/orders/{order['id']}")
    assert [(each["note"], each["amount"]["amount"]) for each in new["lines"]] == [
        ("", 130_000),
        ("untuk Budi", 70_000),
    ]
    assert await orders_api.reserved() == 3
    assert new["number"] == order["number"]


async def test_an_expired_order_that_was_replaced_leads_to_its_replacement(
    http, orders_api, owner, gateway_db
):
    order = await orders_api.confirmed(2)
    page = f"/console/orders/{order['id']}"
    draft = await orders_api.must("POST", f"/orders/{order['id']}/change")
    await gateway_db.execute(
        "UPDATE orders SET status = 'expired', expires_at = NULL WHERE id = $1", order["id"]
    )
    assert f"{page}/record-payment" in await text_of(http, page, owner)

    shown = await orders_api.must("POST", f"/orders/{draft['id']}/show")
    new = await orders_api.must("POST", f"/orders/{draft['id']}/confirm", {"recap": shown["recap"]})

    text = await text_of(http, page, owner)
    assert f'{new["id"]}">Replaced by order {new["number"]}' in text
    assert "Nothing is due" in await text_of(http, f"{page}/record-payment", owner)


async def test_over_rest_a_repeat_and_a_count_charge_more(orders_api):
    item = await offer(orders_api, multiple=True)
    url = f"/orders/{(await orders_api.basket(1))['id']}"
    triple = item | {"options": [BOBA | {"count": 3}]}
    await orders_api.must("POST", f"{url}/items", item | {"options": [BOBA, BOBA]})
    await orders_api.must("POST", f"{url}/items", triple)

    shown = (await orders_api.must("POST", f"{url}/show"))["order"]["lines"]
    assert [line["unit_price"]["amount"] for line in shown] == [65_000, 75_000, 80_000]
    assert [option["count"] for line in shown for option in line["options"]] == [2, 3]

    await offer(orders_api)
    assert is_problem(await orders_api.ask("POST", f"{url}/items", triple), 422, "too_many_options")


async def test_the_editor_saves_an_exact_number_only_for_several_choices(http, orders_api, owner):
    path = f"/products/{orders_api.product['id']}"
    url = f"/console{path}/options?group=Lauk"
    form = {"name": "Lauk", "choice-0": "Ayam", "active-0": "true", "exactly": "2"}
    several = form | {"multiple": "true"}

    for bad in ("dua", "1", "100"):
        refused = await http.post(url, data=several | {"exactly": bad}, headers=owner)
        assert "exactly" in field_errors(refused)
    for fields, saved in ((form, (None, False)), (several, (2, True))):
        await http.post(url, data=fields, headers=owner)
        [group] = (await orders_api.must("GET", path))["option_groups"]
        assert (group["exactly"], group["required"]) == saved
    assert "Choose exactly 2" in await text_of(http, f"/console{path}", owner)


async def test_staff_count_a_ticked_option(http, orders_api, agent):
    item = await offer(orders_api, exactly=2)
    form = {
        "order_id": str(new_id()),
        "customer": orders_api.customer,
        "product": item["product_id"],
        "variant": item["variant_id"],
        "quantity": "1",
        "option": json.dumps([0, "Topping", "Boba"]),
        "method": "pick_up",
    }
    preview = await http.post("/console/orders/new/preview", data=form, headers=agent)
    assert "exactly 2 for Topping, not 1" in preview.text
    assert preview.text.count('name="option_count"') == 1

    form["option_count"] = [json.dumps([0, "Topping", name, 2]) for name in ("Boba", "Cincau")]
    await http.post("/console/orders/new", data=form, headers=agent)

    path = f"/orders/{form['order_id']}"
    assert (await orders_api.must("GET", path))["subtotal"]["amount"] == 75_000
    assert "Topping: Boba ×2" in await text_of(http, f"/console{path}/packing-slip", agent)


async def test_a_correction_and_an_exchange_keep_a_count_and_its_price(store):
    order = await store.placed()
    [line] = order["lines"]

    async def set_surcharge(amount):
        choices = [{"name": "Mawar", "surcharge": rupiah(amount)}]
        groups = [{"name": "Bros", "multiple": True, "choices": choices}]
        await store.must("PATCH", f"/products/{line['product_id']}", {"option_groups": groups})

    for surcharge, count, price in ((5_000, 2, 110_000), (9_000, 3, 115_000)):
        await set_surcharge(surcharge)
        options = [{"group": "Bros", "choice": "Mawar", "count": count}]
        await store.correct(order, {"line_id": order["lines"][0]["id"], "options": options})
        order = await store.order(order)
        assert lines(order) == [(line["sku"], 1, price)]

    await store.record(order, order["total"]["amount"])
    await store.must("POST", f"/orders/{order['id']}/ship", {})
    exchange = await store.step(await store.came_back(order, "GAMIS-L"), "replace")

    replacement = await store.order({"id": exchange["replacement_id"]})
    assert lines(replacement) == [("GAMIS-L", 1, 115_000)]
    assert replacement["lines"][0]["options"] == order["lines"][0]["options"]
