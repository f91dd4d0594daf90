"""Orders for more than can be sold: refused, unless staff hold the goods."""

import asyncio
from dataclasses import replace

import pytest

from ai_platform.audit.audit import audit_database
from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.services.orders.corrections import Correction, CorrectionService
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.grocery import grocery as grocery
from tests.support.gateway.orders import orders_api as orders_api


async def correct(grocery, order, quantity, **options):
    change = ItemChange(line_id=order.lines[0].id, quantity=quantity)
    correction = Correction(request=CorrectionRequest(items=(change,)), actor="Ani", **options)
    service = CorrectionService(grocery.uow, shipping=None)
    return await service.correct(grocery.id, order.id, correction)


async def test_a_count_rises_by_what_is_missing_and_reservations_stay(
    grocery, gateway_db, http, owner
):
    await grocery.place(grocery.order(DUS=2))
    sale = grocery.sale(DUS=1, PCS=3)

    quoted = await grocery.orders.quote(grocery.id, sale)
    [shortage] = await grocery.orders.shortages(grocery.id, quoted)
    assert (shortage.name, shortage.wanted, shortage.available) == ("Mie Ecer", 43, 10)
    with pytest.raises(OutOfStock):
        await grocery.place(sale)

    held = replace(sale, corrects_stock=True)
    await asyncio.gather(grocery.place(held), grocery.place(held))

    pieces = await grocery.variant("PCS")
    assert (pieces.on_hand, pieces.reserved) == (80, 80)
    history = await text_of(http, f"/console/products/stock/{grocery.product_ids['PCS']}", owner)
    assert history.count("Count corrected for a sale") == 2
    assert "+33 pcs" in history
    async with gateway_db.admin() as connection:
        findings = await audit_database(connection, tenants=[grocery.id])
    assert [finding for finding in findings if "stock" in finding.rule] == []


async def test_a_correction_raises_the_count_only_when_asked(grocery):
    order = await grocery.place(grocery.order(TELUR=190))
    with pytest.raises(OutOfStock):
        await correct(grocery, order, 205)

    corrected = await correct(grocery, order, 205, corrects_stock=True)

    assert [(short.wanted, short.available) for short in corrected.shortages] == [(205, 200)]
    eggs = await grocery.variant("TELUR")
    assert (eggs.on_hand, eggs.reserved) == (205, 205)


async def test_sold_out_today_stops_only_further_units(grocery):
    order = await grocery.place(grocery.order(SOTO=3))
    await grocery.change("SOTO", sold_out_today=True)

    with pytest.raises(OutOfStock, match="Soto is sold out today"):
        await grocery.place(grocery.order(SOTO=1))
    with pytest.raises(OutOfStock, match="sold out today"):
        await correct(grocery, order, 4)

    await correct(grocery, order, 2)
    changed = await grocery.place(replace(grocery.order(SOTO=2, PCS=1), replaces=order.id))
    assert changed.total.amount > 30_000
    await grocery.place(replace(grocery.sale(SOTO=1), corrects_stock=True))
    soto = await grocery.variant("SOTO")
    assert (soto.sold_out_today, soto.on_hand) == (True, 0)
