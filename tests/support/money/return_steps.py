"""The random steps of returns and exchanges, added to those of `steps`."""

from collections import Counter

from commerce_agent.application.services.returns.return_service import ReturnItem, ReturnService
from commerce_agent.domain.entities.order_return import ReturnReason
from tests.support.money.model import Parcel, Sale
from tests.support.money.steps import NotNow, Steps, step


class StepsWithReturns(Steps):
    async def do(self, name, parcel, **more):
        service = ReturnService(self.shop.orders.uow)
        return await getattr(service, name)(self.tenant, parcel.id, actor="Dewi", **more)

    async def approved(self, *, is_exchange):
        """Deliver a paid order if need be, and approve a return of some of its units."""
        orders, model = self.shop.orders, self.model
        sale = self.sale("paid", where=lambda s: s.remaining and not model.is_returning(s))
        if model.paid(sale) < 1_000:  # a unit's share may be nothing
            raise NotNow
        if not sale.has_left:
            await orders.ship(self.tenant, sale.id)
        if sale.stage != "delivered":
            await orders.deliver(self.tenant, sale.id)
        sale.stage, sku = "delivered", self.pick(sorted(sale.remaining))
        count = self.note(self.rng.randint(1, sale.remaining[sku]))
        wanted = self.rng.choice(self.product.variants) if is_exchange else None
        [line] = [
            each for each in (await orders.get(self.tenant, sale.id)).lines if each.sku == sku
        ]
        item = ReturnItem(
            line_id=line.id,
            quantity=count,
            reason=ReturnReason.OTHER,
            wanted_variant_id=wanted and wanted.id,
        )
        asked = await ReturnService(orders.uow).request(self.tenant, sale.id, [item], actor="Dewi")
        await self.do("approve", asked)
        model.parcels.append(Parcel(asked.id, sale, line.id, sku, count, wanted and wanted.sku))
        return self.note(model.parcels[-1])

    async def received(self, *, is_exchange):
        """Let a parcel arrive whose order can give up money, and take it off the open ones."""
        held = [each for each in self.model.receipts if each.unapplied]

        def can_end(parcel):
            sale = parcel.sale
            is_free = parcel.wanted if is_exchange else not any(r.applied[sale] for r in held)
            return sale.state == "paid" and self.model.paid(sale) >= 1_000 and is_free

        parcel = self.pick(filter(can_end, self.model.parcels))
        lost = self.note(self.rng.randint(0, parcel.count))
        await self.do("receive", parcel, written_off={parcel.line_id: lost})
        parcel.sale.restocked += Counter({parcel.sku: parcel.count - lost})
        self.model.parcels.remove(parcel)
        return parcel

    @step(2)
    async def approve_a_return(self):
        await self.approved(is_exchange=False)

    @step(4)
    async def approve_an_exchange(self):
        await self.approved(is_exchange=True)

    @step(1)
    async def cancel_a_return(self):
        await self.do("cancel", parcel := self.pick(self.model.parcels))
        self.model.parcels.remove(parcel)

    @step(2)
    async def refund_a_return(self):
        parcel = await self.received(is_exchange=False)
        done = await self.do("refund", parcel)
        for row in await self.shop.db.fetch(
            "SELECT id FROM payments WHERE refund_asked > refunded"
        ):
            await self.shop.checks.check(self.tenant, row["id"])
        returned = dict(await self.shop.db.fetch("SELECT id, refunded FROM payments"))
        parts = {each: returned[each.id] - each.returned for each in self.model.receipts}
        for receipt, part in parts.items():
            assert 0 <= part <= receipt.applied[parcel.sale]
            self.model.pay_out(receipt, part, parcel.sale)
        assert sum(parts.values()) == self.note(done.amounts.credit)
        self.model.refunded(parcel.sale, done.amounts.credit, parcel.units, False)

    @step(4)
    async def send_a_replacement(self):
        """The product prices the credit; the model moves it, from the oldest receipt on."""
        parcel = await self.received(is_exchange=True)
        done, old = await self.do("replace", parcel), parcel.sale
        order = await self.shop.orders.get(self.tenant, done.replacement_id)
        credit, price = self.note((done.amounts.credit, order.total.amount))
        assert parcel.wanted != parcel.sku or price == credit
        units, name = Counter({parcel.wanted: parcel.count}), f"O{len(self.model.sales)}"
        new = Sale(order.id, self.note(name), old.customer, order.payment_method, price, units)
        new.is_replacement, new.state = True, "confirmed" if price else "paid"
        self.model.sales.append(new)
        old.refunded, old.exchanged = old.refunded + credit, old.exchanged + credit
        old.refunded_units += parcel.units
        old.exchanged_units += parcel.count
        for receipt in sorted(self.model.receipts, key=lambda each: each.id):
            taken = min(credit, receipt.applied[old])
            receipt.applied[old] -= taken
            credit -= taken
            if carried := min(taken, self.model.due(new)):
                self.model.apply(receipt, new, carried)
        assert credit == 0
