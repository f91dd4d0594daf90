"""The random steps of returns and exchanges, on paid and on unpaid orders."""

from collections import Counter
from dataclasses import replace

from commerce_agent.application.services.returns.lines import ReturnItem
from commerce_agent.application.services.returns.return_service import ReturnService
from commerce_agent.domain.entities.order_return import ReturnReason
from commerce_agent.domain.services.pricing import ChargeKind, sum_of
from tests.support.money.goods import BASE, PACK
from tests.support.money.records import Entry, Parcel
from tests.support.money.refund_steps import RefundSteps
from tests.support.money.steps import step
from tests.support.money.terms import CUSTOM


def tax_of(order):
    return sum_of((*order.charges, *order.included_charges), ChargeKind.TAX)


class ReturnSteps(RefundSteps):
    async def do(self, name, parcel, **more):
        """Take a step of a return. An unpaid order's open credits are booked anew after each."""
        self.drop_credits(parcel.sale)
        service = ReturnService(self.uow)
        return await getattr(service, name)(self.tenant, parcel.id, actor="Dewi", **more)

    async def approved(self, state, *, is_exchange, sale=None):
        """Deliver an order if need be, and approve a return of some of its units."""

        def skus(sale):
            return sorted(sale.kept.keys() - ({CUSTOM} if is_exchange else set()))

        sale = sale or self.sale(state, where=skus)
        if sale.state == "confirmed" and not sale.is_cash and self.model.due(sale):
            await self.collect_later(sale)
        if not sale.has_left:
            await self.move(sale, "shipped")
        if sale.stage != "delivered" and (sale.is_pick_up or self.rng.random() < 0.5):
            await self.move(sale, "delivered")
        sku = self.pick(skus(sale))
        wanted = self.rng.choice(self.goods.exchangeable_for(sku)) if is_exchange else None
        count = self.some_of(sku, sale.kept[sku])
        item = ReturnItem(
            line_id=(await self.line_ids(sale))[sku],
            quantity=self.in_steps(sku, count),
            reason=ReturnReason.OTHER,
            wanted_variant_id=self.variants.get(wanted),
        )
        asked = await ReturnService(self.uow).request(self.tenant, sale.id, [item], actor="Dewi")
        parcel = self.note(Parcel(asked.id, sale, item.line_id, sku, count, wanted))
        sold_count = sale.pack_count if sale.units[PACK] else None
        parcel.pack_count = sold_count or sale.priced_count or self.model.pack_count
        await self.do("approve", parcel)
        sale.parcels.append(parcel)
        await self.note_delivery(sale)
        await self.renew_credits(sale)
        return parcel

    @step(2)
    async def approve_a_return(self):
        await self.approved("paid", is_exchange=False)

    @step(3)
    async def approve_an_exchange(self):
        await self.approved("paid", is_exchange=True)

    @step(2)
    async def approve_an_unpaid_return(self):
        await self.approved("confirmed", is_exchange=False)

    @step(2)
    async def approve_an_unpaid_exchange(self):
        await self.approved("confirmed", is_exchange=True)

    @step(1)
    async def cancel_a_return(self):
        parcel = self.pick(each for each in self.model.parcels if not each.arrived)
        await self.do("cancel", parcel)
        parcel.sale.parcels.remove(parcel)
        await self.renew_credits(parcel.sale)

    @step(4)
    async def receive_a_return(self, parcel=None):
        parcel = parcel or self.pick(each for each in self.model.parcels if not each.arrived)
        lost = self.note(self.some_of(parcel.sku, parcel.count, or_none=True))
        average = None
        if parcel.sku == BASE and self.goods.is_weighed(BASE):
            own_cost = (await self.unit_costs())[parcel.sale.id][BASE]
            average = await self.average_with(BASE, parcel.count - lost, own_cost)

        written_off = {parcel.line_id: self.in_steps(parcel.sku, lost)}
        await self.do("receive", parcel, written_off=written_off)
        assert average is None or (await self.average_costs())[BASE] == average
        parcel.restocked = parcel.units - Counter({parcel.sku: lost})
        parcel.arrived = True
        await self.note_delivery(parcel.sale)
        await self.renew_credits(parcel.sale)

    async def arrived(self, parcel, where):
        parcel = parcel or self.pick(filter(where, self.model.parcels))
        if not parcel.arrived:
            await self.receive_a_return(parcel)
        return parcel

    async def completable(self, parcel, where):
        """Return a parcel that has arrived, once at most one party owes money for its order."""
        parcel = await self.arrived(parcel, where)
        if self.model.has_two_debtors(parcel.sale):
            held = self.model.with_courier(parcel.sale)
            await self.record({parcel.sale: (held, 0)}, held, allow_partial=True)
        return parcel

    @step(1)
    async def close_a_return(self):
        await self.do("close", parcel := await self.arrived(None, lambda _: True))
        parcel.is_open = False
        parcel.is_closed = True
        await self.renew_credits(parcel.sale)

    @step(3)
    async def refund_a_return(self, parcel=None):
        """Its worth lowers what is due, and only the rest is paid out."""
        parcel = await self.completable(parcel, lambda each: not self.model.has_surplus(each.sale))
        sale = parcel.sale
        method = self.way_out(*self.paying(parcel.sale))
        done = await self.do("refund", parcel, method=method)
        for row in await self.shop.db.fetch(
            "SELECT id FROM payments WHERE refund_asked > refunded"
        ):
            await self.shop.checks.check(self.tenant, row["id"])
        if sale.state != "refunded":
            self.check_worth(sale, parcel.units, self.note(done.amounts.credit))
        await self.book_credit(parcel)
        parts = await self.parts_paid(sale)
        parcel.is_open = False
        deducted = parcel.credit.amount if parcel.credit else 0
        assert sum(parts.values()) == done.amounts.credit - deducted
        self.model.end_if_settled(sale)
        if parts:
            await self.paid_out(
                sale, parts, method, units=parcel.units, restock=False, parcel=parcel
            )
        await self.renew_credits(sale)

    @step(4)
    async def send_a_replacement(self, parcel=None):
        """The returned units' debt is dropped, and their money moves to the replacement."""
        parcel = await self.completable(parcel, lambda e: e.wanted and e.sale.state != "refunded")
        model = self.model
        old = parcel.sale
        done = await self.do("replace", parcel)
        order = await self.shop.orders.get(self.tenant, done.replacement_id)
        self.check_worth(old, parcel.units, worth := self.note(done.amounts.credit))
        await self.book_credit(parcel)
        parcel.is_open = False
        parcel.is_replaced = True
        moved = worth - (parcel.credit.amount if parcel.credit else 0)

        units = Counter({parcel.wanted: parcel.count})
        terms = old.terms.of_replacement(old.units, parcel, old.bill.prices)
        bill = terms.bill(units)
        if parcel.wanted == parcel.sku:  # an even swap costs what the units were worth
            goods = worth if terms.includes_tax else worth - tax_of(order)
            price = terms.price_to_cover(parcel.sku, terms.kept.price, parcel.count, goods)
            off = terms.amount(parcel.sku, price, parcel.count) - goods
            kept = replace(terms.kept, price=price, amount=off)
            terms = replace(terms, prices=terms.prices | {parcel.sku: price}, kept=kept)
            tax = bill.tax
            if self.goods.extras(parcel.sku):  # a part of a line has only its share of them
                tax = old.bill.tax * old.bill.share(parcel.units)
            assert not old.is_plain or abs(tax_of(order) - tax) <= 2 or old.is_replacement
            bill = replace(terms.bill(units), goods=worth, total=worth, tax=tax_of(order))
        new = self.add_sale(order, terms, bill, units)
        parcel.replacement = new
        new.pack_count = new.priced_count = parcel.pack_count
        new.is_replacement = True
        new.state = "confirmed" if bill.total else "paid"
        new.collect_later = old.state == "confirmed" and old.collect_later and bill.total > moved

        if not model.due(old):
            old.state = "paid"
        await self.advance_missing(old, moved)
        if not (parcel.credit and parcel.credit.units):
            old.entries.append(Entry("exchange", moved, parcel.units, parcel))
        model.carry(model.take_off(old, moved), new)
        await self.renew_credits(old)
