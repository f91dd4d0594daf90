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
        sale, due = parcel.sale, self.model.due(parcel.sale)
        if sale.state != "confirmed":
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

    async def reopen(self, sale):
        self.model.reopen(sale)
        await self.renew_credits(sale)

    def way_out(self, *receipts):
        """Choose how staff pay a refund. A provider pays its own the way the money came."""
        is_own = receipts and all(each.method != "link" for each in receipts)
        return self.any_of(None, *ManualMethod) if is_own else None

    def paying(self, sale):
        return [each for each in self.model.receipts if each.holds(sale)]

    async def parts_paid(self, sale):
        """Read what each receipt has just paid out of an order's money."""
        returned = dict(await self.shop.db.fetch("SELECT id, refunded FROM payments"))
        parts = {each: returned[each.id] - each.returned for each in self.model.receipts}
        assert all(0 <= part <= receipt.holds(sale) for receipt, part in parts.items())
        return self.note({receipt: part for receipt, part in parts.items() if part})

    async def paid_out(self, sale, parts, method, *, free=(), units=(), restock=None, parcel=None):
        payout = Payout(sale, parts, dict(free), method, sale.state)
        self.model.pay_out(payout, Counter(units), restock, parcel)
        if payout.amount and sale.state == "confirmed":
            await self.reopen(sale)
        if all(each.method != "link" for each in payout.totals):
            async with self.uow(self.tenant) as uow:
                payout.id = (await uow.payments.get(next(iter(payout.totals)).id)).payouts[-1].id
            self.model.payouts.append(payout)

    async def refund_receipt(self, receipt, sale, amount):
        """A receipt returns its unapplied money first."""
        free, method = min(amount, receipt.unapplied), self.way_out(receipt)
        await self.shop.payments.refund(
            self.tenant, receipt.id, amount=amount, actor="Budi", order_id=sale.id, method=method
        )
        parts = {receipt: amount - free} if amount > free else {}
        await self.paid_out(sale, parts, method, free={receipt: free})

    async def refund_at_most(self, receipt, sale, *, at_least=1):
        left = receipt.unapplied + receipt.holds(sale)
        amount = self.any_of(left, self.rng.randint(at_least, left))
        if sale.is_returning and amount - receipt.unapplied == self.model.held(sale):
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
            *states, where=lambda s: model.held(s) and not model.has_surplus(s) and where(s)
        )

    @step(2)
    async def refund_an_order(self):
        sale = self.refundable("paid", "confirmed", "cancelled", where=lambda s: not s.is_returning)
        can_restock = sale.state == "paid" and sale.kept and sale.remaining == sale.kept
        restock = self.any_of(None, False, True) if can_restock else None
        parts = {each: each.holds(sale) for each in self.paying(sale)}
        request = RefundRequest(actor="Budi", restock=restock, method=self.way_out(*parts))
        await self.shop.payments.refund_order(self.tenant, sale.id, request)
        await self.paid_out(sale, parts, request.method, restock=restock)

    @step(4)
    async def refund_items(self):
        # Of less money, a unit's share may be nothing.
        sale = self.refundable("paid", where=lambda s: s.kept and self.model.held(s) >= 1_000)
        sku = self.pick(sorted(sale.kept))
        units = Counter({sku: self.note(self.rng.randint(1, sale.kept[sku]))})
        request = RefundRequest(
            actor="Budi",
            items=RefundItems(lines={(await self.line_ids(sale))[sku]: units[sku]}),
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

    @step(4)
    async def reverse(self):
        receipt = self.pick(each for each in self.model.receipts if each.can_reverse)
        await self.manual.reverse(
            self.tenant, receipt.sale.id, payment_id=receipt.id, reason="never came", actor="Budi"
        )
        self.model.cash["expense", None] += receipt.fees.total() + receipt.borne.total()
        for sale in self.model.void(receipt):
            await self.reopen(sale)
