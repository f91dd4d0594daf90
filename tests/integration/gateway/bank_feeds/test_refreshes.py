"""The refresh that a proof causes."""

import pytest


@pytest.mark.quick
async def test_a_proof_has_the_bank_read_and_its_transfer_pays(store, moota):
    await store.connect()
    order = await store.order()
    moota.transfer(order["total"]["amount"])
    await store.work()
    assert moota.made("POST", "/refresh") == []

    await store.prove(order)
    await store.work()
    await store.poll()

    assert await store.status(order) == "paid"
    assert len(moota.made("POST", "/refresh")) == 1


async def test_each_proof_causes_one_refresh_and_waits_a_minute_after_the_last(store, moota):
    async def refreshes(*, minutes_later):
        for table, time in (
            ("bank_feeds", "refreshed_at"),
            ("payment_proofs", "created_at"),
            ("orders", "confirmed_at"),
        ):
            await store.db.execute(
                f"UPDATE {table} SET {time} = {time} - $2 * interval '1 min' WHERE tenant_id = $1",
                *(store.id, minutes_later),
            )
        await store.work()
        return len(moota.made("POST", "/refresh"))

    await store.connect()
    order = await store.order()
    await store.work()

    await store.prove(order)
    assert [await refreshes(minutes_later=minutes) for minutes in (0, 0)] == [1, 1]
    await store.prove(order, b"another photo")
    assert [await refreshes(minutes_later=minutes) for minutes in (0, 1, 1)] == [1, 2, 2]
