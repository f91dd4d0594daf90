"""The random steps that refund money, and that reverse receipts and refunds.

The product chooses the receipts and rounds what units are worth. The model checks both.
"""

from collections import Counter

from commerce_agent.application.services.payments.refunds import RefundRequest
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.pricing import RefundItems
from tests.support.money.payment_steps import PaymentSteps
from tests.support.money.records import Entry, Payout
from tests.support.money.steps import NotNow, step
from tests.support.money.terms import COIN

OPEN = ("paid", "confirmed")


class RefundSteps(PaymentSteps):
    def check_worth(self, sale, units, amount):
        """Units are worth their share of the goods, whatever fee a courier or a bank kept."""
        if sale.is_plain:
            slack = 3 + (COIN // 2 if sale.is_cash else 0)
            assert abs(amount - sale.bill.goods * sale.bill.share(units)) <= slack, (sale, amount)

    def drop_credits(self, sale):
        if sale.state == "confirmed":
            credits = [each.credit for each in sale.open_parcels]
            sale.entries = [each for each in sale.entries if each not in credits]

    async def book_credit(self, parcel):
        """Lower an unpaid order's debt by what a parcel is worth, at most to zero."""
        sale = parcel.sale
        due = self.model.due(parcel.sale)
        if sale.state != "confirmed" or self.model.is_collected(sale):
            return
        found = [e for e in (await self.order(sale)).refunds.done if e.return_id == parcel.id]
        amount = sum(each.amount for each in found)
        if any(share.units for each in found for share in each.shares):
            assert amount <= due
            self.check_worth(sale, parcel.units, amount)
            sale.entries.append(Entry("credit", amount, parcel.units, parcel))
        elif due:
            sale.entries.append(Entry("credit", due, Counter(), parcel))
            sale.is_plain = False

    async def renew_credits(self, sale):
        self.drop_credits(sale)
        for parcel in (each for each in sale.open_parcels if each.arrived and not each.wanted):
            await self.book_credit(parcel)

    async def reopen(self, sale, uncollected):
        self.cases["rounded order that lost money"] += bool(sale.rounding)
        self.model.reopen(sale, uncollected)
        await self.renew_credits(sale)
        await self.replace_credits(sale)

    async def new_advances(self, sale):
        """Read the advances that the model does not have yet, oldest first."""
        query = "SELECT id, advanced FROM payments WHERE order_id = $1 AND advanced > 0 ORDER BY id"
        known = {each.id for each in self.model.receipts}
        return [row for row in await self.shop.db.fetch(query, sale.id) if row["id"] not in known]

    async def advance(self, sale, amount):
        row, *_ = await self.new_advances(sale)
        return self.note(self.model.advance(row["id"], sale, amount))

    async def advance_missing(self, sale, leaving):
        if self.model.is_collected(sale) and leaving > self.model.held(sale):
            await self.advance(sale, leaving - self.model.held(sale))

    async def note_delivery(self, sale):
        """Follow a return that shows that a COD parcel was opened."""
        is_opened = sale.parcels and (sale.kept or any(each.wanted for each in sale.parcels))
        if sale.state == "confirmed" and sale.is_sent_cod and is_opened:
            sale.stage = "delivered"
            await self.replace_credits(sale)

    async def replace_credits(self, sale):
        """A customer who paid the courier is owed what her returns took off the bill."""
        if not self.model.is_collected(sale):
            return
        self.drop_credits(sale)
        for parcel in (each for each in sale.parcels if each.credit):
            credit = parcel.credit
            if not parcel.wanted and parcel.entries == [credit]:
                sale.entries.remove(credit)
                parcel.is_open = True
                continue
            credit.kind = "exchange"
            receipt = await self.advance(sale, credit.amount)
            receipt.take(sale, credit.amount)
            new = parcel.replacement
            if new and new.state == "confirmed" and not new.is_sent_cod:
                self.model.carry([(receipt, credit.amount)], new)

    def way_out(self, *receipts):
        """Choose how staff pay a refund. A provider pays its own the way the money came."""
        is_own = receipts and all(each.method != "link" for each in receipts)
        return self.any_of(None, *ManualMethod) if is_own else None

    def paying(self, sale):
        return [each for each in self.model.receipts if each.holds(sale)]

    async def parts_paid(self, sale):
        """Read what each receipt has just paid out of an order's money."""
        for row in await self.new_advances(sale):
            self.model.advance(row["id"], sale, row["advanced"])
        returned = dict(await self.shop.db.fetch("SELECT id, refunded FROM payments"))
        parts = {each: returned[each.id] - each.returned for each in self.model.receipts}
        assert all(0 <= part <= receipt.holds(sale) for receipt, part in parts.items())
        return self.note({receipt: part for receipt, part in parts.items() if part})

    async def paid_out(self, sale, parts, method, *, free=(), units=(), restock=None, parcel=None):
        state = "paid" if self.model.is_paid(sale) else sale.state
        payout = Payout(sale, parts, dict(free), method, state)
        self.model.pay_out(payout, Counter(units), restock, parcel)
        sent = Counter()
        for receipt, amount in payout.totals.items():
            sent[receipt.refunded_from(method)] += amount
        payout.movements = [self.moved(account, -amount) for account, amount in sent.items()]
        self.cases["refund before the payout"] += sale.is_with_courier
        self.cases["refund of a rounded order"] += bool(sale.rounding)
        if payout.amount and state == "confirmed":
            await self.reopen(sale, payout.amount)
        if all(each.method != "link" for each in payout.totals):
            async with self.uow(self.tenant) as uow:
                payout.id = (await uow.payments.get(next(iter(payout.totals)).id)).payouts[-1].id
            self.model.payouts.append(payout)

    async def refund_receipt(self, receipt, sale, amount):
        """A receipt returns its unapplied money first."""
        free = min(amount, receipt.unapplied)
        method = self.way_out(receipt)
        await self.shop.payments.refund(
            self.tenant, receipt.id, amount=amount, actor="Budi", order_id=sale.id, method=method
        )
        parts = {receipt: amount - free} if amount > free else {}
        await self.paid_out(sale, parts, method, free={receipt: free})

    async def refund_at_most(self, receipt, sale, *, at_least=1):
        left = receipt.unapplied + receipt.holds(sale)
        amount = self.any_of(left, self.rng.randint(at_least, left))
        if sale.is_returning and amount - receipt.unapplied == self.model.refundable(sale):
            raise NotNow
        await self.refund_receipt(receipt, sale, amount)

    @step(3)
    async def refund_an_amount(self):
        receipt = self.pick(e for e in self.model.receipts if e.unapplied or e.applied.total())
        await self.refund_at_most(receipt, self.pick(+receipt.applied or [receipt.sale]))

    @step(1)
    async def refund_more_than_came(self):
        """The customer gets back the fee that a courier or a bank kept."""
        receipt, sale = self.pick((e, sale) for e in self.model.receipts for sale in +e.fees)
        came = receipt.unapplied + receipt.applied[sale]
        await self.refund_at_most(receipt, sale, at_least=came + 1)

    def refundable(self, *states, where):
        model = self.model
        return self.sale(
            *states, where=lambda s: model.refundable(s) and not model.has_surplus(s) and where(s)
        )

    @step(2)
    async def refund_an_order(self):
        sale = self.refundable("paid", "confirmed", "cancelled", where=lambda s: not s.is_returning)
        can_restock = self.model.is_paid(sale) and sale.kept and sale.remaining == sale.kept
        restock = self.any_of(None, False, True) if can_restock else None
        method = self.way_out(*self.paying(sale))
        request = RefundRequest(actor="Budi", restock=restock, method=method)
        await self.shop.payments.refund_order(self.tenant, sale.id, request)
        await self.advance_missing(sale, self.model.refundable(sale))
        parts = {each: each.holds(sale) for each in self.paying(sale)}
        await self.paid_out(sale, parts, request.method, restock=restock)

    @step(4)
    async def refund_items(self, sale=None):
        def has_units(sale):
            # Of less money, a unit's share may be nothing.
            return self.model.is_paid(sale) and sale.kept and self.model.refundable(sale) >= 1_000

        sale = sale or self.refundable("paid", "confirmed", where=has_units)
        sku = self.pick(sorted(sale.kept))
        units = Counter({sku: self.note(self.some_of(sku, sale.kept[sku]))})
        line_id = (await self.line_ids(sale))[sku]
        request = RefundRequest(
            actor="Budi",
            items=RefundItems(lines={line_id: self.in_steps(sku, units[sku])}),
            restock=self.any_of(None, False, True),
            method=self.way_out(*self.paying(sale)),
        )
        await self.shop.payments.refund_order(self.tenant, sale.id, request)
        parts = await self.parts_paid(sale)
        self.check_worth(sale, units, sum(parts.values()))
        await self.paid_out(sale, parts, request.method, units=units, restock=request.restock)

    @step(4)
    async def reverse_a_refund(self):
        payout = self.pick(filter(self.model.can_undo, self.model.payouts))
        await self.manual.reverse_refund(
            self.tenant, next(iter(payout.totals)).id, payout.id, reason="mistyped", actor="Budi"
        )
        self.model.undo(payout)
        for movement in payout.movements:
            self.model.accounts.take_back(movement, self.now.date())

    @step(4)
    async def reverse(self):
        receipt = self.pick(each for each in self.model.receipts if each.can_reverse)
        await self.manual.reverse(
            self.tenant, receipt.sale.id, payment_id=receipt.id, reason="never came", actor="Budi"
        )
        await self.follow_reversal(receipt)

    async def follow_reversal(self, receipt):
        self.model.cash["expense", None] += receipt.fees.total() + receipt.borne.total()
        for sale, repaid in (-receipt.advanced).items():
            receipt.applied[sale] += repaid
            sale.state = "paid" if sale.state == "refunded" else sale.state
        lost = receipt.applied + receipt.fees
        own = Counter(dict(sorted((lost - receipt.remitted).items(), key=self.replacements_first)))
        own[None] = receipt.received + receipt.borne.total() - receipt.applied.total()
        gone = Counter({e: n for e, n in (receipt.remitted - lost).items() if e.state in OPEN})
        self.model.void(receipt)
        passed_on = {s: n for s in gone if (n := await self.pass_on(s, gone[s], own, lost))}
        for sale in {*+lost, *passed_on}:
            if sale.is_sent_cod and sale.state in OPEN:
                sale.cod += lost[sale] - own[sale] + passed_on.get(sale, 0)
            await self.reopen(sale, own[sale])
            await self.note_delivery(sale)

    def replacements_first(self, item):
        return not item[0].is_replacement

    async def pass_on(self, sale, gone, holders, lost):
        """Leave a reversed remittance's money with those who had got it from its parcel."""
        amount = min(gone, holders.total())
        if not amount:
            return 0
        receipt = await self.advance(sale, amount)
        receipt.take(sale, amount)
        left = amount
        for holder in holders:
            part = min(left, holders[holder])
            left -= part
            holders[holder] -= part
            if holder and part:
                receipt.applied[holder] += part
                receipt.touched.add(holder)
                lost[holder] -= part
        return amount
