"""Deposits, the rest of an order, and what becomes of a part payment when the order ends."""

from dataclasses import replace
from datetime import timedelta

import pytest

from commerce_agent.application.services.orders.deposits import (
    BadDueDate,
    DepositService,
)
from commerce_agent.application.services.payments.checkout_page import payment_page
from commerce_agent.application.services.payments.methods import PaymentSettingsService
from commerce_agent.domain.entities.orders.errors import RestUnpaid
from commerce_agent.domain.services.customer_texts.orders import order_text, recap_text
from commerce_agent.domain.services.orders.guards import CannotRequestRest
from commerce_agent.domain.services.payments.deposits import dues_of
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.orders.receivables import SqlReceivableQueries
from shared.kernel.money import Money
from tests.support.commerce.payments.methods import passes, placed, shop, shown
from tests.support.commerce.payments.shop import service

__all__ = ["shop"]


async def ask_half(shop):
    deposits = DepositService(shop.orders.uow)
    await deposits.save_settings(shop.tenant_id, DepositSettings(rule=DepositRule(percent=50)))
    return deposits


async def pay(shop, order, amount, **options):
    return await service(shop).record(
        shop.tenant_id,
        order.id,
        method=ManualMethod.BANK_TRANSFER,
        amount=Money(amount, "IDR"),
        actor="Dewi",
        allow_partial=True,
        **options,
    )


async def reload(shop, order):
    return await shop.orders.get(shop.tenant_id, order.id)


async def tickets(shop, order):
    async with shop.orders.uow(shop.tenant_id) as uow:
        return [
            each.source_key.split()[-1] for each in await uow.tickets.unsolved_of_order(order.id)
        ]


async def test_the_deposit_shares_the_unique_code_and_rules_out_cash(shop):
    await ask_half(shop)
    methods = PaymentSettingsService(shop.orders.uow)
    await methods.save(
        shop.tenant_id, replace(await methods.get(shop.tenant_id), unique_amount=True)
    )

    refused = await shown(shop, "cash", quantity=1)
    preview = await shown(shop, "bank_transfer", quantity=1)

    assert "perlu pembayaran di muka" in recap_text(refused.order, (), "id", refused.payment)
    balance = preview.order.total.amount - preview.order.deposit
    assert min(balance, preview.order.deposit) > 65_000
    assert f"Sisa, dibayar nanti: Rp65.{balance % 1000:03}" in recap_text(preview.order, (), "id")


@pytest.mark.quick
async def test_a_link_asks_for_the_deposit_and_then_for_the_rest(shop):
    await ask_half(shop)
    order = await placed(shop, "link")

    for name in ("Deposit", "Balance"):
        link = await shop.payments.start(shop.tenant_id, order.id)
        [item] = payment_page(await reload(shop, order), link, None, at=link.created_at).items
        assert (item.name.split()[0], item.unit_price.amount) == (name, 65_000)
        shop.provider.pay(link.reference)
        await shop.payments.check(shop.tenant_id, link.id)
        await passes(shop, days=1)

    assert (await reload(shop, order)).status == "paid"


async def test_a_banks_fee_is_no_missing_part_of_the_deposit(shop):
    await ask_half(shop)
    order = await placed(shop, "bank_transfer")

    await pay(shop, order, 62_500, fee=Money(2_500, "IDR"))

    order = await reload(shop, order)
    assert dues_of(order) == (65_000, 65_000, 65_000)


async def test_the_rest_is_asked_for_once_and_reported_when_overdue(shop):
    await ask_half(shop)
    order = await placed(shop, "bank_transfer")
    await pay(shop, order, order.deposit)
    owed = SqlReceivableQueries(shop.database)

    await passes(shop, days=5)
    assert (await reload(shop, order)).rest_asked_at is None
    assert (await owed.list(shop.tenant_id)).overdue.amount == 0
    await passes(shop, days=4)
    asked = await reload(shop, order)
    await passes(shop, days=4)

    assert (await reload(shop, order)).rest_asked_at == asked.rest_asked_at is not None
    assert await tickets(shop, order) == ["rest_overdue"]
    assert (await owed.list(shop.tenant_id)).overdue == asked.amount_due
    assert "sisa pembayaran Rp65.000" in order_text(asked, "id")
    await pay(shop, order, 65_000)
    assert await tickets(shop, order) == []
    assert (await owed.list(shop.tenant_id)).count == 0


async def test_an_order_that_is_collected_later_ships_unpaid(shop):
    deposits = DepositService(shop.orders.uow)
    order = await placed(shop, "bank_transfer")
    with pytest.raises(CannotRequestRest):
        await deposits.request_rest(shop.tenant_id, order.id, actor="Dewi")
    past = order.created_at - timedelta(days=2)
    with pytest.raises(BadDueDate):
        await deposits.collect_later(shop.tenant_id, order.id, actor="Dewi", due_at=past)

    await deposits.collect_later(shop.tenant_id, order.id, actor="Dewi")
    await shop.orders.ship(shop.tenant_id, order.id)
    await shop.orders.deliver(shop.tenant_id, order.id)
    await passes(shop, days=3)

    [row] = (await SqlReceivableQueries(shop.database).list(shop.tenant_id)).page.data
    assert (row.due, row.fulfilment_status, row.is_overdue) == (order.total, "delivered", False)


@pytest.mark.parametrize(("keep", "is_returned"), [(False, False), (True, False), (False, True)])
async def test_an_ended_order_keeps_or_releases_its_deposit(shop, keep, is_returned):
    order = await placed(shop, "bank_transfer")
    await pay(shop, order, 50_000)
    if is_returned:
        await shop.orders.ship(shop.tenant_id, order.id)

    end = shop.cash.take_back if is_returned else shop.orders.cancel
    await end(shop.tenant_id, order.id, actor="Dewi", keep_deposit=keep)

    expected = (50_000, []) if keep else (0, ["unapplied"])
    assert ((await reload(shop, order)).paid, await tickets(shop, order)) == expected


@pytest.mark.parametrize(("quantity", "status"), [(3, "confirmed"), (1, "paid")])
async def test_a_changed_order_keeps_its_deposit(shop, quantity, status):
    order = await placed(shop, "bank_transfer")
    await pay(shop, order, 100_000)
    draft = await shop.orders.changes.start(shop.tenant_id, order.id)
    await shop.orders.set_quantity(shop.tenant_id, draft.id, draft.lines[0].id, quantity)
    preview = await shop.orders.show(shop.tenant_id, draft.id)

    await shop.orders.confirm(shop.tenant_id, draft.id, preview.recap)

    new = await reload(shop, order)
    assert (new.status, new.paid) == (status, min(100_000, new.total.amount))
    assert await tickets(shop, new) == (["unapplied"] if quantity == 1 else [])


@pytest.mark.parametrize(
    ("shop_rule", "product_rule", "deposit"),
    [
        (DepositRule(percent=50), DepositRule(amount=10_000), 20_000),
        (DepositRule(amount=500_000), None, 0),
        (None, DepositRule(percent=30), 39_000),
    ],
)
async def test_a_products_rule_goes_before_the_shops(shop, shop_rule, product_rule, deposit):
    await DepositService(shop.orders.uow).save_settings(
        shop.tenant_id, DepositSettings(rule=shop_rule)
    )
    async with shop.orders.uow(shop.tenant_id) as uow:
        (await uow.products.get(shop.product.id)).set_deposit(product_rule, at=await uow.now())
        await uow.commit()

    assert (await placed(shop, "link")).deposit == deposit


async def test_a_ready_order_whose_deposit_is_reversed_stays_in_the_shop(shop):
    order = await placed(shop, "bank_transfer")
    await pay(shop, order, 50_000)
    await shop.orders.ship(shop.tenant_id, order.id)

    await service(shop).reverse(shop.tenant_id, order.id, reason="palsu", actor="Dewi")

    with pytest.raises(RestUnpaid):
        await shop.orders.deliver(shop.tenant_id, order.id)
    assert (await SqlReceivableQueries(shop.database).list(shop.tenant_id)).count == 1
    await shop.cash.hand_over(shop.tenant_id, order.id, actor="Dewi")
    assert (await reload(shop, order)).status == "delivered"


async def test_a_customer_who_has_paid_the_courier_is_neither_asked_nor_overdue(shop):
    order = await placed(shop, "cod")
    await pay(shop, order, 50_000)
    await shop.orders.ship(shop.tenant_id, order.id)
    await passes(shop, days=10)
    assert await tickets(shop, order) != []

    await shop.orders.deliver(shop.tenant_id, order.id)
    await passes(shop, days=10)

    assert await tickets(shop, order) == []
    with pytest.raises(CannotRequestRest, match="Only an order"):
        await DepositService(shop.orders.uow).request_rest(shop.tenant_id, order.id, actor="Dewi")
    owed = await SqlReceivableQueries(shop.database).list(shop.tenant_id)
    assert (owed.held_by_couriers.amount, owed.overdue.amount) == (order.total.amount - 50_000, 0)
