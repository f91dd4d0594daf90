"""The random steps that record, move and waive money."""

from collections import Counter
from datetime import timedelta
from functools import partial

import pytest

from commerce_agent.domain.entities.payments.courier_payout import PayoutTooHigh
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.errors import DomainError
from tests.support.money.order_steps import OrderSteps
from tests.support.money.steps import NotNow, idr, step


class PaymentSteps(OrderSteps):
    def payable(self, where=lambda _: True):
        states = ["confirmed", *["expired"] * (self.rng.random() < 0.3)]
        return self.sale(*states, where=lambda each: self.model.due(each) and where(each))

    async def record(self, parts, amount, *, method=None, **options):
        """Book one transfer. ``parts`` has each order's money and fee."""
        method = method or self.any_of(*ManualMethod)
        claims = dict.fromkeys(sale.id for sale in parts)
        details = {"method": method, "amount": idr(amount), "actor": "Dewi", **options}
        book = partial(self.manual.record_many, self.tenant, claims, **details)
        await self.stop_at_left_over({sale: sum(part) for sale, part in parts.items()}, book)
        payments = await book()
        line = self.at_the_bank(method, amount)
        day = options.get("paid_at", self.now).date()
        for payment in payments:
            [owner] = [each.customer for each in parts if each.id == payment.order_id]
            theirs = {sale: part for sale, part in parts.items() if sale.customer == owner}
            money = amount if len(payments) == 1 else sum(money for money, _ in theirs.values())
            receipt = self.note(self.model.receive(payment.id, next(iter(theirs)), method, money))
            receipt.movement = self.model.accounts.book(method, money, day, line)
            for sale, (money, fee) in theirs.items():
                if money:
                    self.model.apply(receipt, sale, money, fee, is_recorded=True)

    async def stop_at_left_over(self, shares, book):
        """End the step if a courier has sent some of this money ahead, which ``book`` must see."""
        remitted = Counter()
        for sale, share in shares.items():
            if sale.is_with_courier:
                remitted[sale.courier] += min(share, sale.cod)
        for courier, amount in (+remitted).items():
            if amount > self.model.balances()[courier]:
                with pytest.raises(PayoutTooHigh):
                    await book()
                raise NotNow

    def undo_credits(self, sale, credits):
        """Follow money that also pays for returned units, which are then to be refunded."""
        for each in credits:
            sale.entries.remove(each)

    def undoable_credits(self, sale):
        return [each.credit for each in sale.open_parcels if each.credit]

    @step(4)
    async def pay_in_full(self, sale=None):
        due = self.model.due(sale := sale or self.payable())
        await self.record({sale: (due, 0)}, due, paid_at=self.now - timedelta(days=2))

    @step(6)
    async def pay_a_part(self):
        part = self.part_of(self.model.due(sale := self.payable()))
        await self.record({sale: (part, 0)}, part, allow_partial=True)

    @step(2)
    async def pay_the_deposit(self):
        sale = self.payable(lambda each: each.bill.deposit and self.model.due(each) == each.total)
        await self.record({sale: (sale.bill.deposit, 0)}, sale.bill.deposit, allow_partial=True)

    @step(2)
    async def pay_too_much(self):
        sale = self.payable()
        surplus = self.part_of(90_000)
        amount = self.model.due(sale) + surplus
        credits = [e.credit for e in sale.open_parcels]
        if surplus >= sum(each.amount for each in credits if each):
            self.undo_credits(sale, filter(None, credits))
        await self.record({sale: (self.model.due(sale), 0)}, amount, allow_overpayment=True)

    @step(3)
    async def pay_for_returned_units_too(self):
        sale = self.sale("confirmed", where=self.undoable_credits)
        self.undo_credits(sale, self.undoable_credits(sale))
        await self.pay_in_full(sale)

    @step(4)
    async def pay_less_a_fee(self):
        due = self.model.due(sale := self.payable())
        settled = self.rng.choice([due, self.part_of(due)])
        fee = self.part_of(settled // 4)
        money = self.note(settled - fee)
        await self.record({sale: (money, fee)}, money, fee=idr(fee), allow_partial=True)

    @step(3)
    async def pay_two_orders(self):
        first = self.payable()
        second = self.payable(lambda each: each is not first)
        due = self.model.due(first)
        rest = self.model.due(second)
        rest = self.any_of(rest, self.part_of(rest))
        await self.record({first: (due, 0), second: (rest, 0)}, due + rest, allow_partial=True)

    @step(1)
    async def pay_stray(self):
        sale = self.pick(self.model.sales)
        await self.record({sale: (0, 0)}, self.part_of(200_000), as_unapplied=True)

    @step(1)
    async def hand_over(self, sale=None):
        sale = sale or self.payable(self.model.runs_unpaid)
        book = partial(self.shop.cash.hand_over, self.tenant, sale.id, actor="Dewi")
        await self.stop_at_left_over({sale: self.model.due(sale)}, book)
        await book()
        payment_id = await self.shop.db.fetchval("SELECT id FROM payments ORDER BY created_at DESC")
        receipt = self.model.receive(payment_id, sale, "cash", self.model.due(sale))
        receipt.movement = self.moved("cash", receipt.received)
        sale.stage = "delivered"
        self.model.apply(self.note(receipt), sale, receipt.received, is_recorded=True)

    @step(3)
    async def send_link(self):
        prepaid = ("link", "bank_transfer")
        linked = dict(self.links)
        sale = self.sale(
            "confirmed",
            where=lambda s: s.method in prepaid and s not in linked and self.model.due(s),
        )
        self.links.append((sale, await self.shop.payments.start(self.tenant, sale.id)))

    @step(4)
    async def pay_link(self):
        """Also after the link was closed, or its order has ended."""
        sale = self.pick(each for each, _ in self.links)
        link = dict(self.links)[sale]
        self.links.remove((sale, link))
        self.shop.provider.pay(link.reference, provider_id=link.reference)
        await self.shop.checks.check(self.tenant, link.id)
        amount = self.note(link.amount.amount)
        receipt = self.note(self.model.receive(link.id, sale, "link", amount))
        receipt.movement = self.moved("link", amount)
        if sale.state in ("confirmed", "expired") and amount <= self.model.due(sale):
            self.model.apply(receipt, sale, amount)

    @step(2)
    async def waive(self):
        model = self.model
        sale = self.payable(lambda s: (model.paid(s) or s.has_left) and not model.advanced(s))
        await self.manual.waive(self.tenant, sale.id, reason="regular", actor="Dewi")
        sale.waived = sale.waived + self.model.due(sale)
        sale.is_plain = False
        self.model.end_if_settled(sale)

    @step(4)
    async def apply(self):
        receipt = self.pick(each for each in self.model.receipts if each.unapplied)
        sale = self.payable(lambda each: each.customer == receipt.sale.customer)
        most = min(receipt.unapplied, self.model.due(sale))
        amount = self.any_of(None, idr(self.part_of(most)))
        await self.manual.apply(self.tenant, receipt.id, sale.id, actor="Dewi", amount=amount)
        self.model.apply(receipt, sale, amount.amount if amount else most)

    @step(2)
    async def correct(self):
        wrong = self.pick(each for each in self.model.receipts if each.can_reverse)
        method = self.rng.choice([each for each in ManualMethod if each != wrong.method])
        payment = await self.manual.correct(self.tenant, wrong.id, actor="Budi", method=method)
        right = self.note(self.model.receive(payment.id, wrong.sale, method, wrong.received))
        right.movement = self.moved(method, right.received, on=wrong.movement.day)
        right.applied = wrong.applied
        right.fees = wrong.fees
        right.borne = wrong.borne
        right.advanced = wrong.advanced
        right.remitted = wrong.remitted
        right.touched = {*self.model.void(wrong), *+right.borne, *-right.advanced}

    @step(1)
    async def be_refused(self):
        """Money for an order that waits for none, or more than is due, changes nothing."""
        sale = self.pick(self.model.sales)
        is_payable = sale.state in ("confirmed", "expired")
        amount = self.model.due(sale) + 1 if is_payable else 1
        with pytest.raises(DomainError):
            await self.record({sale: (amount, 0)}, amount, allow_partial=True)
