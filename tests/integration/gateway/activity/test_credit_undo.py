"""Undoing the credit on a COD parcel of Rp200.000. Without it, the courier owes the money."""

from dataclasses import dataclass
from datetime import timedelta

import pytest
import pytest_asyncio

from shared.kernel.clock import utc_now
from tests.support.gateway.corrections import audit_books
from tests.support.gateway.returns import idr
from tests.support.gateway.shirt_shop import Shop
from tests.support.gateway.shirt_shop import shirts as shirts

COURIER_OWES_ALL = {"customer": 0, "courier": 200_000}


@dataclass
class Parcel:
    """Each step returns its activity."""

    shirts: Shop
    order: dict

    async def do(self, action, **body):
        await self.shirts.do(self.order, action, **body)
        return await self.shirts.last_activity()

    async def post(self, path, body):
        await self.shirts.must("POST", path, body)
        return await self.shirts.last_activity()

    async def give_credit(self, days=7):
        return await self.do("collect-later", due_at=(utc_now() + timedelta(days=days)).isoformat())

    async def pay(self, amount=50_000):
        await self.shirts.pay(self.order, amount, allow_partial=True)
        return await self.shirts.last_activity()

    async def undo(self, *activity_ids):
        for activity_id in activity_ids:
            await self.shirts.undo(activity_id)

    async def last_payment_id(self):
        newest = "SELECT id FROM payments WHERE tenant_id = $1 ORDER BY id DESC"
        return await self.shirts.db.fetchval(newest, self.shirts.shop.id)

    async def debts(self):
        [(outstanding, uncollected, is_on_credit)] = await self.shirts.db.fetch(
            "SELECT outstanding, uncollected, collect_later FROM orders WHERE id = $1",
            self.order["id"],
        )
        customer = outstanding if is_on_credit else uncollected
        return {"customer": customer, "courier": outstanding - customer}


@pytest_asyncio.fixture(loop_scope="session")
async def parcel(shirts, gateway_db, shop):
    await shirts.must("PUT", "/payment-methods", {"methods": ["cod", "cash"]})
    yield Parcel(shirts, await shirts.placed("cod", M=2))
    assert await audit_books(gateway_db, shop) == []


@pytest.mark.parametrize("money", ["corrected", "applied"])
async def test_it_is_undone_after_the_money_that_followed(shirts, parcel, money):
    await parcel.do("ship")
    await shirts.pay(await shirts.placed("cash", L=1), 130_000, allow_overpayment=True)
    surplus_id = await parcel.last_payment_id()
    credit = await parcel.give_credit()
    if money == "applied":
        body = {"order_id": parcel.order["id"]}
        payment = await parcel.post(f"/payments/{surplus_id}/apply", body)
    else:
        payment = await parcel.pay(170_000)  # her held money pays the rest
    if money == "corrected":
        await parcel.post(f"/payments/{await parcel.last_payment_id()}/correct", {"method": "qris"})

    assert await shirts.step_in_the_way(credit) == payment
    await parcel.undo(payment, credit)

    assert await parcel.debts() == COURIER_OWES_ALL


async def test_it_is_undone_after_money_that_another_undo_moved_to_the_parcel(shirts, parcel):
    customer = f"/customers/{shirts.customer}"
    old_debt = await parcel.post(f"{customer}/opening-balances", {"amount": idr(50_000)})
    await parcel.do("ship")
    credit = await parcel.give_credit()
    body = {"method": "cash", "amount": idr(50_000)}
    payment = await parcel.post(f"{customer}/record-payment", body)
    await parcel.undo(old_debt)
    assert await parcel.debts() == {"customer": 150_000, "courier": 0}

    assert await shirts.step_in_the_way(credit) == payment
    await parcel.undo(payment, credit)

    assert await parcel.debts() == COURIER_OWES_ALL


async def test_a_moved_day_keeps_the_credit_and_waits_for_its_money(shirts, parcel):
    await parcel.do("ship")
    credit = await parcel.give_credit()
    payment = await parcel.pay()
    moved = await parcel.give_credit(days=30)

    await parcel.undo(credit)
    assert await parcel.debts() == {"customer": 150_000, "courier": 0}
    assert await shirts.step_in_the_way(moved) == payment
    await parcel.undo(payment, moved)

    assert await parcel.debts() == COURIER_OWES_ALL


async def test_goods_that_left_on_it_are_named_before_money(shirts, parcel):
    credit = await parcel.give_credit()
    await parcel.pay()
    shipping = await parcel.do("ship")

    assert await shirts.step_in_the_way(credit) == shipping
    await parcel.undo(shipping, credit)


async def test_a_moved_day_waits_for_the_goods_that_left_on_the_credit(shirts, parcel):
    credit = await parcel.give_credit()
    shipping = await parcel.do("ship")
    moved = await parcel.give_credit(days=30)
    await parcel.undo(credit)

    assert await shirts.step_in_the_way(moved) == shipping
    assert await parcel.debts() == {"customer": 200_000, "courier": 0}


async def test_it_is_undone_after_the_delivery_that_came_before_it(parcel):
    await parcel.do("ship")
    delivery = await parcel.do("deliver")
    credit = await parcel.give_credit()

    await parcel.undo(delivery, credit)

    assert await parcel.debts() == COURIER_OWES_ALL


async def test_it_waits_for_money_that_an_undo_can_bring_back_to_the_parcel(shirts, parcel):
    customer = f"/customers/{shirts.customer}"
    debt = await shirts.must("POST", f"{customer}/opening-balances", {"amount": idr(50_000)})
    old_debt = await shirts.last_activity()
    await parcel.do("ship")
    credit = await parcel.give_credit()
    await shirts.pay(debt, 50_000)
    wrong = await shirts.last_activity()
    body = {"method": "cash", "amount": idr(50_000)}
    payment = await parcel.post(f"{customer}/record-payment", body)
    await parcel.undo(wrong)
    assert await parcel.debts() == {"customer": 200_000, "courier": 0}

    assert await shirts.step_in_the_way(credit) == payment
    await parcel.undo(payment, credit, old_debt)

    assert await parcel.debts() == COURIER_OWES_ALL


async def test_it_waits_for_goods_that_were_sent_again_on_it(shirts, parcel):
    wrong = [await parcel.do(action) for action in ["ship", "deliver"]]
    credit = await parcel.give_credit()
    await parcel.undo(*reversed(wrong))
    shipping = await parcel.do("ship")

    assert await shirts.step_in_the_way(credit) == shipping


async def test_it_does_not_wait_for_goods_that_were_paid_before_they_left(parcel):
    credit = await parcel.give_credit()
    payment = await parcel.pay(200_000)
    await parcel.do("ship")

    await parcel.undo(credit, payment)

    assert await parcel.debts() == {"customer": 200_000, "courier": 0}
