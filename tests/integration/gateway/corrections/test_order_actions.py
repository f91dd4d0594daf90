"""An order's `actions` are exactly those that succeed, and a request to cancel holds its goods."""

from uuid import UUID

import pytest

from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.commerce.payments.settings import send_proof
from tests.support.gateway.app import a_member, is_problem
from tests.support.gateway.console import text_of
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import ADDRESS, ids

REASON = {"reason": "Sudah dikemas"}
CALLS = {
    "approve_proof": ("approve-proof", {}),
    "reject_proof": ("reject-proof", REASON),
    "dismiss_proof": ("dismiss-proof", None),
    "record_payment": (
        "record-payment",
        {"method": "cash", "amount": rupiah(50_000), "allow_partial": True},
    ),
    "request_rest": ("request-rest", {}),
    "prepare": ("prepare", None),
    "ship": ("ship", {}),
    "deliver": ("deliver", None),
    "hand_over": ("hand-over", None),
    "collect_later": ("collect-later", {}),
    "waive": ("waive", REASON),
    "change": ("change", {}),
    "correct": ("corrections", {"note": "Bungkus kado"}),
    "approve_request": ("correction-request/approve", {}),
    "decline_request": ("correction-request/decline", REASON),
    "take_back": ("return", {}),
    "cancel": ("cancel", {}),
}
ALL_ACTIONS = (*CALLS, "refund", "request_return")


async def place(clothes, method, *, deposit=False, pick_up=False):
    customer = await clothes.must("POST", "/customers", {"name": "Sari"})
    shop = clothes.shop
    await rows.a_conversation(
        clothes.db, shop.id, shop.channel_id, customer["id"], address=f"{new_id().int}@c.us"
    )
    parcel = {"method": "pick_up"} if pick_up else {"method": "shipping", "address": ADDRESS}
    body = {"customer_id": customer["id"], "items": [clothes.item("GAMIS-M", 2)]}
    body |= {"payment_method": method, "delivery": parcel}
    body |= {"deposit": {"percent": 25}} if deposit else {}
    return await clothes.must("POST", "/orders/place", body)


async def take(clothes, order, action):
    if action == "refund":
        url = f"/v1/crm/orders/{order['id']}/refund"
        # The units of an open return are refunded on its own page, so only an amount can be.
        returns = await clothes.must("GET", f"/returns?order_id={order['id']}")
        body = {"amount": rupiah(1_000)} if returns["data"] else {}
        return await clothes.api.http.post(url, json=body, headers=clothes.api.key)
    if action == "request_return":
        item = {"line_id": order["lines"][0]["id"], "quantity": 2, "reason": "too_small"}
        return await clothes.ask("POST", "/returns", {"order_id": order["id"], "items": [item]})
    path, body = CALLS[action]
    if action == "approve_proof" and order["stage"] == "cancelled":
        body = {"as_unapplied": True}
    return await clothes.ask("POST", f"/orders/{order['id']}/{path}", body)


async def reach(clothes, route):
    """Place an order, and take it along the route."""
    method, *steps = route.split()
    order = await place(clothes, method, deposit="deposit" in steps, pick_up="pick-up" in steps)
    for step in steps:
        if step == "paid":
            await clothes.pay(order)
        elif step == "proof":
            assert await send_proof(clothes.uow, clothes.shop.id, UUID(order["customer_id"]))
        elif step in ("asks-change", "asks-cancel"):
            await clothes.asks(order, note="Warna lain", cancels=step == "asks-cancel")
        elif step in ALL_ACTIONS:
            (await take(clothes, order, step)).raise_for_status()
    return await clothes.order(order)


@pytest.mark.parametrize(
    ("route", "tried"),
    [
        ("bank_transfer proof", "approve_proof reject_proof dismiss_proof change"),
        ("bank_transfer proof cancel", "approve_proof"),
        ("bank_transfer record_payment", "request_rest collect_later waive refund"),
        ("bank_transfer record_payment asks-cancel", "cancel decline_request"),
        ("bank_transfer paid asks-change", "approve_request correct"),
        ("bank_transfer paid ship deliver", "request_return"),
        ("bank_transfer paid refund", ""),
        ("cod deposit", "prepare hand_over"),
        ("cod deposit record_payment", "ship"),
        ("cod ship", "deliver"),
        ("cod ship deliver request_return", "record_payment"),
        ("cash pick-up ship asks-cancel", "take_back"),
    ],
)
async def test_an_offered_action_succeeds_and_a_withheld_one_is_refused(clothes, route, tried):
    """Each action is tried on some route. ``test_progress.py`` has the table of what is offered."""
    order = await reach(clothes, route)
    offered = [each for each in ALL_ACTIONS if each in order["actions"]]

    withheld = {e: await take(clothes, order, e) for e in ALL_ACTIONS if e not in offered}
    assert {e: r.text for e, r in withheld.items() if r.status_code not in (409, 422)} == {}
    assert await clothes.order(order) == order

    for each in tried.split():
        assert each in offered
        response = await take(clothes, order or await reach(clothes, route), each)
        assert response.is_success, (each, response.text)
        order = None


async def test_every_response_has_the_actions_of_its_caller(http, clothes, gateway_db, shop):
    placed = await place(clothes, "bank_transfer")
    [listed] = (await clothes.must("GET", "/orders"))["data"]
    corrected = (await take(clothes, placed, "correct")).json()["order"]
    _, agent = await a_member(gateway_db, shop)
    url = f"/v1/crm/tenants/{shop.id}/orders/{placed['id']}"

    for order in (placed, listed, corrected):
        assert (order["stage"], order["next_step"]) == ("awaiting_payment", "record_payment")
    seen = (await http.get(url, headers=agent)).json()
    assert seen["next_step"] is None
    assert seen["actions"] == ["request_payment", "change", "correct", "cancel"]


async def test_a_cod_order_is_sent_only_after_its_deposit(clothes):
    async def to_send():
        page = await clothes.must("GET", "/shipments/ready")
        return len(page["data"]), len(page["held"])

    order = await place(clothes, "cod", deposit=True)
    [outcome] = (await clothes.must("POST", "/shipments/ship", ids(order)))["data"]

    assert (await to_send(), outcome["error"]["code"]) == ((0, 0), "rest_unpaid")
    assert (await take(clothes, order, "ship")).json()["code"] == "rest_unpaid"
    await clothes.pay(order, order["deposit"]["amount"])
    assert await to_send() == (1, 0)


@pytest.mark.parametrize(
    ("route", "ending"),
    [
        ("bank_transfer paid", "refund"),
        ("bank_transfer record_payment", "cancel"),
        ("cash pick-up ship", "take_back"),
    ],
)
async def test_a_wish_to_cancel_ends_with_the_order(clothes, route, ending):
    order = await reach(clothes, f"{route} asks-cancel")
    assert (order["waiting_request"]["cancels"], order["next_step"]) == (True, ending)
    assert await clothes.open_tickets() == ["correction_requested"]

    (await take(clothes, order, ending)).raise_for_status()

    assert (await clothes.order(order))["waiting_request"] is None
    assert "correction_requested" not in await clothes.open_tickets()


async def test_a_later_change_withdraws_the_wish_to_cancel(clothes):
    order = await reach(clothes, "bank_transfer paid asks-cancel asks-change")

    assert (order["waiting_request"]["cancels"], order["next_step"]) == (False, "approve_request")
    assert await clothes.open_tickets() == ["correction_requested"]


async def test_staff_cannot_change_an_order_past_a_wish_to_cancel(clothes, http, owner):
    order = await reach(clothes, "bank_transfer record_payment")
    url = f"/orders/{(await take(clothes, order, 'change')).json()['id']}"
    shown = await clothes.must("POST", f"{url}/show")
    await clothes.asks(order, cancels=True)

    confirmed = await clothes.ask("POST", f"{url}/confirm", {"recap": shown["recap"]})

    for response in (confirmed, await take(clothes, order, "change")):
        is_problem(response, 409, "correction_waiting")
    assert "change" not in (await clothes.order(order))["actions"]
    page = await text_of(http, f"/console/orders/{order['id']}", owner)
    assert "The customer asks to cancel" in page.partition("History")[2]


async def test_the_payment_dialog_names_the_deposit(clothes, http, owner):
    order = await place(clothes, "bank_transfer", deposit=True)

    dialog = await text_of(http, f"/console/orders/{order['id']}/record-payment", owner)

    assert f"Deposit due now: Rp{order['deposit']['amount']:,} of".replace(",", ".") in dialog
