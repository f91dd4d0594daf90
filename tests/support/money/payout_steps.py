"""The random steps in which a courier pays out its COD money."""

import random
from collections import Counter

import pytest

from commerce_agent.application.services.courier_payouts import CourierPayoutService, NewPayout
from commerce_agent.domain.entities.payments.courier_payout import PayoutTooHigh
from tests.support.money.account_steps import AccountSteps
from tests.support.money.accounts import BANK, DRAWER, SAVINGS
from tests.support.money.records import CourierPayout, added
from tests.support.money.steps import NotNow, idr, step


def total_of(parcels):
    return sum(sale.cod for sale in parcels)


class PayoutSteps(AccountSteps):
    @property
    def payouts(self):
        return CourierPayoutService(self.uow, random.Random(1))

    def held_parcels(self, courier=None):
        """Return the parcels whose money a courier has, in the order of their delivery."""
        held = (sale for sale in self.model.delivered if sale.is_with_courier)
        return [sale for sale in held if courier in (None, sale.courier)]

    async def courier_with_parcels(self):
        if len(self.held_parcels()) < 2:
            await self.deliver_by_cod(await self.place("cod"))
        return self.pick(sale.courier for sale in self.held_parcels())

    @step(3)
    async def pay_out_any_amount(self):
        await self.pay_out(await self.courier_with_parcels(), [])

    @step(2)
    async def pay_out_named_parcels(self):
        """They may be on the road, or of another courier."""
        courier = await self.courier_with_parcels()
        unopened = (sale for sale in self.model.sales if sale.cod and not sale.parcels)
        on_the_road = [sale for sale in unopened if sale.stage == "shipped"]
        parcels = self.held_parcels() + on_the_road
        count = min(self.any_of(1, 2, 3), len(parcels))
        await self.pay_out(courier, self.note(self.rng.sample(parcels, count)))

    @step(2)
    async def refund_before_the_payout(self):
        sale = await self.place("cod")
        await self.deliver_by_cod(sale)
        do = self.any_of("refund", "return", "exchange")
        if do == "refund":
            await self.refund_items(sale)
        else:
            parcel = await self.approved("confirmed", is_exchange=do == "exchange", sale=sale)
            await (self.send_a_replacement if parcel.wanted else self.refund_a_return)(parcel)

    async def pay_out(self, courier, named):
        model = self.model
        own = self.held_parcels(courier)
        ahead = total_of(own) - model.balances()[courier]
        others = [sale for sale in own if sale not in named]
        least = max(total_of(named) - max(ahead, 0), 1)
        most = total_of(named + others) - ahead
        if most < least:
            raise NotNow
        paid = self.any_of(least if named else most, self.rng.randint(least, most))
        fee = self.any_of(0, paid // 30, self.rng.randint(0, paid // 2))
        account = self.any_of(BANK, BANK, BANK, SAVINGS, DRAWER)
        details = {
            "courier_id": await self.account_id(courier),
            "account_id": await self.account_id(account),
            "parcels": [sale.tracking or str(sale.id) for sale in named],
            "fee": fee,
        }
        too_high = NewPayout(amount=idr(most + 1 - fee), **details)
        with pytest.raises(PayoutTooHigh):
            await self.payouts.record(self.tenant, too_high, actor="Dewi")
        new = NewPayout(amount=idr(paid - fee), **details)
        done = await self.payouts.record(self.tenant, new, actor="Dewi")

        settled = list(named)
        while others and total_of([*settled, others[0]]) <= paid + ahead:
            settled.append(others.pop(0))
        assert [parcel.order_id for parcel in done.parcels] == [sale.id for sale in settled]
        self.count_payout(settled, fee, left_over=paid + ahead - total_of(settled), ahead=ahead)

        own_fee = fee if 2 * fee > total_of(settled) else 0
        movements = [
            self.moved(account, paid - fee, text=f"PENCAIRAN COD {courier}"),
            # What it sent and kept is gone, but the settled parcels no longer count against it.
            self.moved(courier, total_of(settled) - paid),
        ]
        receipts = await self.settle(done, settled, fee - own_fee, account)
        model.courier_payouts.append(CourierPayout(done.id, receipts, movements, own_fee))
        model.cash["expense", None] -= own_fee

    def count_payout(self, settled, fee, *, left_over, ahead):
        cases = {
            "with a fee": fee,
            "that settles nothing": not settled,
            "of several parcels": len(settled) > 1,
            "that leaves money over": left_over > 0,
            "that uses what was left over": ahead > 0 and settled,
            "of a parcel on the road": any(sale.stage == "shipped" for sale in settled),
            "of several couriers": len({sale.courier for sale in settled}) > 1,
            "after a refund or exchange": any(map(self.model.advanced, settled)),
            "after a part remittance": any(
                receipt.remitted[sale] and receipt.received
                for receipt in self.model.receipts
                for sale in settled
            ),
        }
        self.cases.update(f"payout {case}" for case, is_so in cases.items() if is_so)

    async def settle(self, done, parcels, fee, account):
        """Follow a payout's receipts. The product rounds each parcel's share of the fee."""
        async with self.uow(self.tenant) as uow:
            payments = [await uow.payments.get(key) for key in done.payment_ids]
        kept = added(Counter(each.kept_fees) + Counter(each.borne_fees) for each in payments)
        fees = {sale: kept[sale.id] for sale in parcels}
        assert sum(fees.values()) == fee
        assert all(abs(fees[sale] - fee * sale.cod / total_of(parcels)) < 1 for sale in parcels)

        receipts = []
        customers = dict.fromkeys(sale.customer for sale in parcels)
        for payment, customer in zip(payments, customers, strict=True):
            money = {sale: sale.cod - fees[sale] for sale in parcels if sale.customer == customer}
            method = DRAWER if account == DRAWER else BANK
            receipt = self.model.receive(
                payment.id, next(iter(money)), method, sum(money.values()), paid_out_into=account
            )
            for sale, part in money.items():
                sale.stage = "delivered"
                self.model.apply(receipt, sale, part, fees[sale], is_recorded=True)
            receipts.append(self.note(receipt))
        return receipts

    @step(2)
    async def reverse_a_payout(self):
        payouts = self.model.courier_payouts
        payout = self.pick(e for e in payouts if not any(part.returned for part in e.receipts))
        await self.payouts.reverse(self.tenant, payout.id, reason="never came", actor="Budi")
        payouts.remove(payout)
        self.model.cash["expense", None] += payout.own_fee
        for movement in payout.movements:
            movement.is_reversed = True
        for receipt in payout.receipts:
            await self.follow_reversal(receipt)
