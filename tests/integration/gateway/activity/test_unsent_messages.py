"""An undo drops its step's messages, whether they are unwritten or wait for the messenger."""

import pytest

from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import ADDRESS

NOTIFY = {"notify": True}
PART = ("record-payment", {"method": "cash", "amount": rupiah(50_000), "allow_partial": True})
PAY = ("record-payment", {"method": "cash", "amount": rupiah(200_000)})
CANCEL = ("cancel", NOTIFY)
SHIP = ("ship", {})
CASES = {
    "cancellation": ("bank_transfer", [], CANCEL),
    "correction": ("bank_transfer", [], ("corrections", {"note": "bungkus kado"} | NOTIFY)),
    "second part payment": ("bank_transfer", [PART], PART),
    "refused parcel": ("cod", [SHIP], ("return", NOTIFY)),
}


async def place(erring, method="bank_transfer"):
    item = erring.work._items["GAMIS-M"] | {"quantity": 2}
    parcel = {"method": "shipping", "address": ADDRESS, "recipient_phone": "081234567890"}
    body = {"customer_id": erring.customer, "items": [item], "payment_method": method}
    return await erring.work.must("POST", "/orders/place", body | {"delivery": parcel})


async def take(erring, order, step):
    name, body = step
    return await erring.called(f"/orders/{order['id']}/{name}", **body)


async def waiting(erring):
    await erring.run_tasks()
    return [
        body for body, state in await erring.stored("sends", "body, state") if state == "pending"
    ]


@pytest.mark.parametrize("is_written", [False, pytest.param(True, marks=pytest.mark.quick)])
@pytest.mark.parametrize("case", CASES)
async def test_an_undone_step_is_not_announced_until_it_is_taken_again(erring, case, is_written):
    method, earlier, mistake = CASES[case]
    order = await place(erring, method)
    for step in earlier:
        await take(erring, order, step)
    before = await waiting(erring)
    undo = await take(erring, order, mistake)
    if is_written:
        assert len(await waiting(erring)) > len(before)

    assert await erring.says(undo) == "Undone."

    assert await waiting(erring) == before
    await take(erring, order, mistake)
    assert len(await waiting(erring)) > len(before)


async def test_the_other_orders_of_a_common_step_keep_their_messages(erring):
    wrong, right = [await place(erring) for _ in range(2)]
    for order in (wrong, right):
        await take(erring, order, PAY)
    before = await waiting(erring)
    undo = await erring.called("/shipments/ship", order_ids=[wrong["id"], right["id"]])
    await erring.run_tasks()

    await erring.says(f"{undo}?about={wrong['id']}")

    [shipped] = [body for body in await waiting(erring) if body not in before]
    assert right["number"] in shipped
