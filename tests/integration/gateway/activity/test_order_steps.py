"""Each step of an order or a payment is undone, and leaves the books as they were."""

from datetime import timedelta
from uuid import uuid4

import pytest

from shared.kernel.clock import utc_now
from tests.support.gateway.app import is_problem
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.work import lines_of
from tests.support.money.questions import as_answered, ask

WAIVE = ("waive", {"reason": "langganan"})
SHIP = ("ship", {"tracking": "JNE 0123456789"})
DELIVER = ("deliver", {})
CREDIT = ("collect-later", {})


def receipt(amount, **options):
    return "record-payment", {"method": "cash", "amount": rupiah(amount)} | options


def quantity(units):
    return "corrections", {"units": units}


CASES = {
    "packing": ("bank_transfer", [receipt(200_000)], ("prepare", {})),
    "shipping": ("bank_transfer", [receipt(200_000), ("prepare", {})], SHIP),
    "delivery": ("bank_transfer", [receipt(200_000), SHIP], DELIVER),
    "cod delivery": ("cod", [SHIP], DELIVER),
    "cash hand-over": ("cash", [], ("hand-over", {})),
    "credit": ("bank_transfer", [], CREDIT),
    "part payment": ("bank_transfer", [], receipt(50_000, allow_partial=True)),
    "overpayment": ("bank_transfer", [], receipt(250_000, allow_overpayment=True)),
    "waiver in the shop": ("bank_transfer", [receipt(50_000, allow_partial=True)], WAIVE),
    "waived tab": ("bank_transfer", [CREDIT, SHIP, DELIVER], WAIVE),
    "freed deposit": ("bank_transfer", [receipt(50_000, allow_partial=True)], ("cancel", {})),
    "kept deposit": (
        "bank_transfer",
        [receipt(50_000, allow_partial=True)],
        ("cancel", {"keep_deposit": True}),
    ),
    "refused parcel": ("cod", [SHIP], ("return", {})),
    "lost parcel": ("cod", [SHIP], ("return", {"restock": False})),
    "more paid goods": ("bank_transfer", [receipt(200_000)], quantity(3)),
    "fewer paid goods": ("bank_transfer", [receipt(200_000)], quantity(1)),
    "note": ("bank_transfer", [], ("corrections", {"note": "bungkus kado"})),
}
QUICK = ("waived tab", "freed deposit", "cash hand-over")


async def take(shop, order, step):
    name, body = step
    if "units" in body:
        body = {"items": [{"line_id": order["lines"][0]["id"], "quantity": body["units"]}]}
    return await shop.called(f"/orders/{order['id']}/{name}", **body)


@pytest.mark.parametrize(
    "case", [pytest.param(name, marks=[pytest.mark.quick] * (name in QUICK)) for name in CASES]
)
async def test_an_undone_step_leaves_the_books_as_they_were(erring, case):
    method, earlier, mistake = CASES[case]
    order = await erring.work.placed(("GAMIS-M", 2), method=method)
    for step in earlier:
        await take(erring, order, step)
    before = await erring.state()
    undo = await take(erring, order, mistake)
    mistaken = await erring.state()
    assert mistaken != before

    assert await erring.says(undo) == "Undone."

    assert await erring.state() == before
    assert await erring.says(undo) == "This was undone already."
    await take(erring, order, mistake)
    assert await erring.state() == mistaken


@pytest.mark.parametrize(
    "case",
    ["delivery", "overpayment", "waived tab", "kept deposit", "lost parcel", "more paid goods"],
)
async def test_a_sale_is_voided_whatever_has_happened_to_it(erring, case):
    method, earlier, last = CASES[case]
    before = await erring.state()
    order = await erring.work.placed(("GAMIS-M", 2), method=method)
    undos = [await take(erring, order, step) for step in (*earlier, last)]

    said = await erring.says(f"/activity/orders/{order['id']}/void")

    assert said == "The sale is taken out of your books."
    assert await erring.state() == before
    assert {await erring.says(undo) for undo in undos} == {"This was undone already."}


async def test_a_hand_over_is_undone_although_the_money_came_since(erring):
    order = await erring.work.placed(("GAMIS-M", 2))
    await take(erring, order, CREDIT)
    undo = await take(erring, order, SHIP)
    await erring.receives(order["id"], 200_000)

    assert await erring.says(undo) == "Undone."

    assert await erring.stored("orders", "status, fulfilment_status") == [("paid", "unfulfilled")]


@pytest.mark.parametrize(
    ("earlier", "later"),
    [
        ([CREDIT, SHIP], DELIVER),
        ([receipt(50_000, allow_partial=True)], WAIVE),
        ([quantity(3)], quantity(4)),
        ([CREDIT], ("cancel", {})),
    ],
)
async def test_a_later_step_in_the_way_is_named_and_led_to(erring, earlier, later):
    order = await erring.work.placed(("GAMIS-M", 2))
    for step in earlier:
        undo = await take(erring, order, step)
    undo_later = await take(erring, order, later)
    before = await erring.state()

    refused = await erring.post(undo)

    assert await erring.state() == before
    assert f"/console{undo_later}" == refused.headers["hx-redirect"].partition("?")[0] + "/undo"
    assert undo_later in await erring.page(refused.headers["hx-redirect"])
    assert [await erring.says(each) for each in (undo_later, undo)] == ["Undone."] * 2


async def test_an_approved_proof_waits_again(erring):
    order = await erring.work.placed()
    await erring.work.proof(order)
    before = await erring.state()

    for step in (("approve-proof", {}), ("reject-proof", {"reason": "belum masuk"})):
        assert await erring.says(await take(erring, order, step)) == "Undone."
        assert await erring.state() == before
        assert await erring.stored("payment_proofs", "status") == ["waiting"]


async def test_a_corrected_payment_is_undone_in_either_order(erring):
    order = await erring.work.placed()
    unpaid = await erring.state()
    undo_payment = await erring.receives(order["id"], 100_000)
    paid = await erring.state()

    for undo_all in (False, True):
        payment = (await erring.stored("payments", "id"))[-1]
        undo = await erring.did(f"/payments/{payment}/correct", method="bank_transfer")
        assert await erring.says(undo_payment if undo_all else undo) == "Undone."
        assert await erring.state() == (unpaid if undo_all else paid)


async def test_money_for_her_debts_outlasts_a_voided_sale(erring):
    wrong = await erring.tab(100_000)
    await erring.pay_on_her_page(100_000)

    said = await erring.says(f"/activity/orders/{wrong}/void")

    assert "stays the customer's" in said
    assert (await erring.state())["money"] == [("cash", 100_000, 100_000)]


async def test_held_money_that_paid_the_wrong_order_is_held_again(erring):
    first = await erring.by_hand(1)
    await erring.receives(first["id"], 250_000, allow_overpayment=True)
    second = await erring.by_hand(1)
    [payment] = await erring.stored("payments", "id")
    before = await erring.state()

    undo = await erring.did(f"/payments/{payment}/apply", order=second["id"], unapplied=150_000)

    assert await erring.says(undo) == "Undone."
    assert await erring.state() == before


@pytest.mark.parametrize("amount", [None, 0, 50_000])
async def test_an_old_debt_and_its_correction_are_undone(erring, amount):
    before = await erring.state()
    form = {"order_id": uuid4(), "amount": "120000", "due_at": utc_now().date() + timedelta(days=9)}
    undo = await erring.did(f"/customers/{erring.customer}/opening-balance", **form)
    if amount is not None:
        before = await erring.state()
        [(debt, version)] = await erring.stored("orders", "id, version")
        undo = await erring.did(f"/orders/{debt}/opening-balance", amount=amount, version=version)

    assert await erring.says(undo) == "Undone."
    assert await erring.state() == before


@pytest.mark.parametrize("question", ["payment_question", "change_request", "proof_on_no_order"])
async def test_an_answered_question_waits_on_home_again(erring, question):
    await getattr(erring.work, question)()
    waiting = lines_of(await erring.page("/console/home"))
    if question == "proof_on_no_order":
        [proof] = await erring.stored("unmatched_proofs", "id")
        undo = await erring.did(f"/payments/proofs/{proof}/dismiss")
    else:
        [(order, version)] = await erring.stored("orders", "id, version")
        decision = {"change_request": "correction"}.get(question, question)
        path = f"/orders/{order}/decisions/{decision}/decline"
        undo = await erring.did(path, reason="habis", version=version)
    assert lines_of(await erring.page("/console/home")) != waiting

    assert await erring.says(undo) == "Undone."

    assert lines_of(await erring.page("/console/home")) == waiting


async def test_an_earlier_step_is_never_named_as_the_one_in_the_way(erring):
    order = await erring.work.placed(("GAMIS-M", 2))
    await take(erring, order, CREDIT)
    undo = await take(erring, order, quantity(3))
    shipping = await take(erring, order, SHIP)
    await erring.work.db.execute(  # as if a courier had reported it
        "UPDATE activity_steps SET undone_by = activity_id WHERE activity_id = $1",
        shipping.split("/")[2],
    )

    refused = await erring.post(undo)

    is_problem(refused, 409, "later_step")
    assert refused.json()["data"]["activity_id"] is None


async def test_one_order_of_a_list_is_taken_back_alone_with_its_tracking_number(erring):
    wrong, right = [await erring.work.placed(("GAMIS-M", 1), method="cod") for _ in range(2)]
    rows = [
        {"number": each["number"], "tracking": f"JNE{n}234567890"}
        for n, each in enumerate((wrong, right))
    ]
    undo = await erring.called("/shipments/tracking", rows=rows)
    own = f"{undo}?about={wrong['id']}"
    steps = f"/console/activity?about={wrong['id']}"
    assert steps in await erring.page(f"/console/orders/{wrong['id']}")
    assert own in await erring.page(steps)

    assert await erring.says(own) == "Undone."

    stored = await erring.stored("orders", "fulfilment_status, tracking")
    assert sorted(stored) == [("shipped", "JNE1234567890"), ("unfulfilled", "")]


async def test_postage_is_undone_by_itself_and_leaves_with_a_voided_sale(erring):
    before = await erring.state()
    orders = [await erring.work.placed(("GAMIS-M", 1), method="cod") for _ in range(2)]
    for order in orders:
        await take(erring, order, ("ship", {"postage": {"amount": rupiah(9_000)}}))
    expense_id, _ = await erring.stored("expenses", "id")

    assert await erring.says(f"/expenses/{expense_id}/undo") == "Undone."
    assert await erring.stored("orders", "fulfilment_status") == ["shipped"] * 2

    for order in orders:
        await erring.says(f"/activity/orders/{order['id']}/void")
    assert await erring.state() == before


async def test_a_rest_that_was_waived_with_a_payment_goes_with_that_payment_only(erring):
    order = await erring.work.placed(("GAMIS-M", 2))
    undo_first = await erring.receives(order["id"], 50_000)
    before = await erring.state()
    page, url, form = await ask(erring, "form", order["id"], 100_000)
    undo_second = await erring.did(
        url.removeprefix("/console"), **form | as_answered(page, "waive")
    )

    refused = await erring.post(undo_first)

    assert refused.headers["hx-redirect"].partition("?")[0] + "/undo" == f"/console{undo_second}"
    assert await erring.says(undo_second) == "Undone."
    assert await erring.state() == before
