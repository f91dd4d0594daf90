"""Proofs on orders in any state. `payment_env` audits ledger and stock after each test."""

import pytest

from commerce_agent.application.services.orders.changes import OrderChanges
from commerce_agent.domain.services.payments.receipt_shares import AmountTooLow
from shared.kernel.errors import Conflict
from shared.kernel.money import Money
from tests.support.commerce.payments.methods import passes, placed, prove
from tests.support.commerce.payments.methods import shop as shop
from tests.support.commerce.payments.shop import record


async def queued(shop):
    return [row.proof.order_id for row in (await shop.queries.queue(shop.tenant_id)).data]


@pytest.mark.quick
async def test_an_approval_books_the_amount_that_came(shop):
    order = await placed(shop, "bank_transfer")
    part = Money(8_000, "IDR")
    await prove(shop)
    with pytest.raises(AmountTooLow):
        await shop.proofs.approve(shop.tenant_id, order.id, actor="Dewi", amount=part)
    order = await shop.proofs.approve(
        shop.tenant_id, order.id, actor="Dewi", amount=part, allow_partial=True
    )
    assert (order.amount_paid, await queued(shop)) == (part, [])

    await prove(shop, b"the rest")
    await shop.proofs.approve(shop.tenant_id, order.id, actor="Dewi")
    assert await shop.money() == {"captured": order.total.amount, "allocated": -order.total.amount}


@pytest.mark.parametrize("state", ["cancelled", "cancelled later", "paid", "expired"])
async def test_a_claim_that_pays_no_order_is_queued_and_booked_as_unapplied(shop, state):
    order = await placed(shop, "bank_transfer")
    if state == "cancelled later":
        await prove(shop)
    if state == "paid":
        await record(shop, order, order.total.amount)
    elif state != "expired":
        await shop.orders.cancel(shop.tenant_id, order.id, actor="Dewi")
    await passes(shop, days=3)
    await passes(shop, days=3)
    before = await shop.standing(order)
    if state != "cancelled later":
        assert not await prove(shop, caption="ada warna ini?")
        assert await prove(shop, caption="maaf kak kedobel transfernya", claimed=True)
    assert await queued(shop) == [order.id]

    if state != "expired":
        with pytest.raises(Conflict):
            await shop.proofs.approve(shop.tenant_id, order.id, actor="Dewi")
    await shop.proofs.approve(shop.tenant_id, order.id, actor="Dewi", as_unapplied=True)

    assert (await shop.standing(order), await queued(shop)) == (before, [])
    assert await shop.tickets() == ["unapplied"]


async def test_a_prepared_cod_order_does_not_start_expiring_after_its_proof(shop):
    order = await placed(shop, "cod")
    await shop.orders.prepare(shop.tenant_id, order.id)
    assert await prove(shop, claimed=True)
    order = await shop.proofs.dismiss(shop.tenant_id, order.id, actor="Dewi")
    assert (order.expires_at, await queued(shop)) == (None, [])


async def test_a_transfer_pays_a_cod_order_and_cash_leaves_its_proof_waiting(shop):
    transferred = await placed(shop, "cod")
    twice = await placed(shop, "cod")
    await prove(shop, caption=f"sudah transfer {transferred.number} {twice.number}", claimed=True)
    await shop.proofs.approve(shop.tenant_id, transferred.id, actor="Dewi")
    await shop.cash.hand_over(shop.tenant_id, twice.id, actor="Dewi")

    [row] = await shop.queries.of_order(shop.tenant_id, transferred.id)
    assert (row.proof.status, await queued(shop)) == ("approved", [twice.id])


async def test_cash_for_the_rest_of_a_transfer_order_leaves_its_proof_waiting(shop):
    order = await placed(shop, "bank_transfer")
    await record(shop, order, 8_000, allow_partial=True)
    await prove(shop)
    await shop.cash.hand_over(shop.tenant_id, order.id, actor="Dewi")

    assert await queued(shop) == [order.id]


async def test_a_caption_files_the_proof_for_each_order_that_it_names(shop):
    first, second, _ = [await placed(shop, "bank_transfer", quantity=1) for _ in range(3)]
    await prove(shop, caption=f"untuk {first.number} dan {second.number[-4:]}")
    assert await queued(shop) == [first.id, second.id]


async def test_an_order_with_a_photo_can_be_changed_and_staff_are_reminded_of_it(shop):
    order = await placed(shop, "bank_transfer")
    await prove(shop, caption="bisa dibungkus seperti ini?")
    draft = await OrderChanges(shop.orders.uow).start(shop.tenant_id, order.id)
    preview = await shop.orders.show(shop.tenant_id, draft.id)
    changed = await shop.orders.confirm(shop.tenant_id, draft.id, preview.recap)
    assert await queued(shop) == [changed.id]

    await passes(shop, hours=25)
    assert await shop.tickets() == ["proof_unchecked"]
    await shop.proofs.dismiss(shop.tenant_id, changed.id, actor="Dewi")
    await passes(shop, days=1)
    assert await shop.standing(changed) == ("expired", 10, 0)


@pytest.mark.parametrize(("is_part", "due"), [(False, 0), (True, 2_000)])
async def test_a_transfer_for_a_cod_order_leaves_no_cod_fee_due(shop, is_part, due):
    order = await placed(shop, "cod")
    amount = Money(order.total.amount - 2_000, "IDR")
    await prove(shop, claimed=True, amount=amount.amount)

    order = await shop.proofs.approve(
        shop.tenant_id, order.id, actor="Dewi", amount=amount, allow_partial=is_part
    )

    assert (order.paid, order.amount_due.amount) == (amount.amount, due)
    assert order.status.is_paid is not is_part


async def test_a_cod_fee_stays_due_once_a_courier_has_the_parcel(shop):
    order = await placed(shop, "cod")
    await shop.orders.ship(shop.tenant_id, order.id)
    amount = Money(order.total.amount - 2_000, "IDR")
    await prove(shop, claimed=True)

    with pytest.raises(AmountTooLow):
        await shop.proofs.approve(shop.tenant_id, order.id, actor="Dewi", amount=amount)

    assert await queued(shop) == [order.id]
