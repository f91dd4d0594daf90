"""An overpayment that the owner books from a card waits for the next purchase, not for a refund."""

from importlib import import_module

import pytest
import pytest_asyncio

from commerce_agent.domain.value_objects.ticket_status import TicketStatus
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.console import owner as owner
from tests.support.gateway.work import lines_of

KEPT = "Money kept for customers"
TO_RETURN = "Money to return"


@pytest_asyncio.fixture(loop_scope="session")
async def held(sale):
    """A receipt with Rp17.000 left over."""
    await sale.tap(await sale.payment(await sale.tab(83_000), 100_000))
    [payment] = await sale.stored("payments", "id")
    return payment


async def money_on_home(sale):
    return lines_of(await sale.page("/console/home")).keys() & {KEPT, TO_RETURN}


@pytest.mark.parametrize("is_corrected", [pytest.param(False, marks=pytest.mark.quick), True])
async def test_kept_money_is_visible_and_has_no_deadline(sale, held, is_corrected):
    if is_corrected:
        await sale.work.must("POST", f"/payments/{held}/correct", {"method": "qris"})

    assert await money_on_home(sale) == {KEPT}
    assert await sale.stored("tickets", "status") == []
    assert "Rp17.000" in await sale.page("/console/payments?tab=open")


async def test_kept_money_that_paid_a_cancelled_order_is_to_be_returned(sale, held):
    order = await sale.order()
    assert await sale.tap(order, uses_held=True) == "done"
    assert await money_on_home(sale) == set()

    await sale.work.must("POST", f"/orders/{order}/cancel", {})

    assert await money_on_home(sale) == {TO_RETURN}


async def test_the_rest_stays_kept_when_its_order_gets_dearer(sale):
    order = await sale.order()
    await sale.tap(order)
    await sale.tap(await sale.payment(order, 350_000))

    line = {"line_id": sale.work._items["GAMIS-M"]["variant_id"], "quantity": 3}
    await sale.work.must("POST", f"/orders/{order}/corrections", {"items": [line]})

    assert await sale.stored("payments", "unapplied") == [50_000]
    assert await money_on_home(sale) == {KEPT}


async def test_money_is_not_kept_while_a_refund_is_due(sale, held, gateway_db):
    ask = "UPDATE payments SET refund_asked = $2 WHERE id = $1 RETURNING tenant_id"
    tenant = await gateway_db.fetchval(ask, held, 5_000)

    assert await money_on_home(sale) == {TO_RETURN}
    async with sale.work.uow(tenant) as uow:
        payment = await uow.payments.get(held)
        assert not payment.is_kept


@pytest.mark.parametrize(("cause", "line"), [("kept unapplied", KEPT), ("surplus", TO_RETURN)])
async def test_the_migration_finds_the_money_that_a_resolved_ticket_kept(sale, cause, line):
    await sale.work.overpayment()
    await sale.work.db.execute(
        "UPDATE tickets SET source_key = 'payment ' || payment_id || ' ' || $2"
        " WHERE tenant_id = $1",
        *(sale.work.shop.id, cause),
    )
    [ticket] = await sale.stored("tickets", "id")
    async with sale.work.uow(sale.work.shop.id) as uow:
        sla = (await uow.tenants.get(sale.work.shop.id)).sla
        found = await uow.tickets.get(ticket)
        found.move(TicketStatus.RESOLVED, actor="payments", sla=sla, at=await uow.now())
        await uow.commit()

    migration = import_module("shared.persistence.migrations.versions.0196_kept_money")
    await sale.work.db.execute(migration._FROM_TICKETS)

    assert await money_on_home(sale) == {line}
