"""The unique code of deposits, balances, repeat orders and changes."""

import pytest

from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.domain.services.payments.unique_codes import coded_amounts
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.payments import ManualMethod
from tests.support.commerce.payments.methods import placed, shop
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.payments.shop import PRICE, changed, payment_env, service

__all__ = ["payment_env", "shop"]


@pytest.fixture(autouse=True)
async def with_codes(shop):
    await offer_every_method(shop.orders.uow, shop.tenant_id, unique_amount=True)


async def ask_half(shop):
    half = DepositSettings(rule=DepositRule(percent=50))
    await DepositService(shop.orders.uow).save_settings(shop.tenant_id, half)


async def pay_next(shop, order):
    await service(shop).record(
        shop.tenant_id,
        order.id,
        method=ManualMethod.BANK_TRANSFER,
        amount=order.due_now,
        actor="Dewi",
        allow_partial=True,
    )
    return await shop.orders.get(shop.tenant_id, order.id)


async def test_a_repeat_order_gets_an_amount_that_was_not_paid_recently(shop):
    orders = [await pay_next(shop, await placed(shop, "bank_transfer")) for _ in range(3)]
    assert len({order.total for order in orders}) == 3

    await shop.db.execute("UPDATE payments SET created_at = created_at - interval '31 days'")

    assert (await placed(shop, "bank_transfer")).total == orders[0].total


async def test_deposits_and_balances_each_have_their_own_code(shop):
    await ask_half(shop)
    orders = [await placed(shop, "bank_transfer") for _ in range(2)]
    asked = set()

    for order in orders:
        assert coded_amounts(order) == {order.deposit, order.total.amount}
        part_paid = await pay_next(shop, order)
        assert coded_amounts(part_paid) == {order.total.amount - order.deposit}
        asked |= {order.deposit, part_paid.due_now.amount}
        assert coded_amounts(await pay_next(shop, part_paid)) == set()

    assert len(asked) == 4
    assert min(asked) > PRICE


async def test_the_balance_of_an_earlier_release_is_not_coded(shop):
    await ask_half(shop)
    order = await placed(shop, "bank_transfer")
    await shop.db.execute(
        f"UPDATE orders SET terms = terms - 'balance_code', deposit = total - {PRICE}"
    )

    part_paid = await pay_next(shop, await shop.orders.get(shop.tenant_id, order.id))

    assert part_paid.due_now.amount == PRICE
    assert coded_amounts(part_paid) == set()


async def test_a_change_after_the_deposit_asks_for_coded_amounts_and_no_small_change(shop):
    await ask_half(shop)
    order = await pay_next(shop, await placed(shop, "bank_transfer"))

    same = await (await changed(shop, order, 2))()
    assert same.due_now == order.due_now
    assert coded_amounts(same) == {order.due_now.amount}

    larger = await (await changed(shop, same, 4))()
    assert larger.is_deposit_due
    assert coded_amounts(larger) == {larger.outstanding.amount}
