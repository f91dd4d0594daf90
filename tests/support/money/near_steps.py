"""The random steps in which staff accept a near amount, or correct a receipt to one."""

from commerce_agent.domain.value_objects.payments import ManualMethod
from tests.support.money import near
from tests.support.money.bank_steps import BankSteps
from tests.support.money.steps import NotNow, idr, step


class NearSteps(BankSteps):
    def differences(self, leeways, amount, method):
        """Choose how far a transfer is from ``amount``, and return each order's part of that."""
        down, up = near.of_transfer(leeways.values(), amount, method)
        choices = [each for each in (-down, up, self.rng.randint(-down, up)) if each]
        if not choices:
            raise NotNow
        return self.note(near.spread(self.rng.choice(choices), leeways))

    def may_differ(self, sale):
        """A courier's money must be exact."""
        return not (sale.is_sent_cod or self.model.advanced(sale))

    def awaits_deposit(self, sale):
        is_new = sale.stage == "unfulfilled" and self.model.due(sale) == sale.total
        return sale.bill.deposit and is_new and not sale.collect_later

    @step(6)
    async def accept_a_near_amount(self):
        """A bill follows the money, but a deposit's difference goes to the balance."""
        sales = dict.fromkeys(self.payable(self.may_differ) for _ in range(self.any_of(1, 2, 3)))
        deposits = list(filter(self.awaits_deposit, sales)) if self.any_of(False, True) else []
        if deposits:
            asked = {sale: sale.bill.deposit for sale in deposits}
            codes = {sale: sale.terms.code - sale.terms.balance_code for sale in deposits}
        else:
            asked = {sale: self.model.due(sale) for sale in sales}
            codes = {sale: sale.code_left for sale in sales}
        leeways = {sale: near.leeway_of(asked[sale], codes[sale]) for sale in asked}
        method = self.any_of(*ManualMethod)
        differences = self.differences(leeways, sum(asked.values()), method)
        self.count_near("near deposit" if deposits else "near amount", differences)

        parts = {}
        for sale, difference in differences.items():
            parts[sale] = asked[sale] + difference, 0
            sale.rounding += 0 if deposits else difference
        amount = sum(money for money, _ in parts.values())
        await self.record(parts, amount, method=method, accept_near=True)

    def can_correct_amount(self, receipt):
        sales = list(+receipt.applied)
        is_by_itself = receipt.method != "link" and not receipt.paid_out_into
        is_net = +receipt.fees or +receipt.borne or any(receipt.advanced.values())
        # Among other orders than its own, the product may choose which is the first.
        has_first = sales and len({*sales} - {receipt.sale}) <= 1
        are_open = all(
            sale.state == "paid" or (sale.state == "confirmed" and self.model.due(sale))
            for sale in sales
        )
        is_plain = is_by_itself and not is_net and all(map(self.may_differ, sales))
        return is_plain and has_first and are_open

    def leeway_of_recorded(self, sale, applied, elsewhere):
        """A correction takes no paid order below its price, and completes no sale."""
        recorded = applied + elsewhere
        down = sale.terms.code + sale.rounding
        up = near.to_round(recorded)
        if sale.state == "confirmed":
            above_deposit = recorded - (sale.bill.deposit - sale.terms.code)
            down = min(sale.code_left, above_deposit) if above_deposit >= 0 else sale.code_left
            up = min(up, self.model.due(sale) - 1)
        return near.Leeway(min(down, applied - 1), up)

    @step(5)
    async def correct_to_a_near_amount(self):
        """What the receipt has refunded or left unapplied stays as it is."""
        receipt = self.pick(filter(self.can_correct_amount, self.model.receipts))
        elsewhere = receipt.returned + receipt.unapplied
        leeways = {}
        for sale in sorted(+receipt.applied, key=lambda each: each is not receipt.sale):
            leeways[sale] = self.leeway_of_recorded(sale, receipt.applied[sale], elsewhere)
            elsewhere = 0
        differences = self.differences(leeways, receipt.received, receipt.method)
        self.count_near("near correction", differences)

        came = receipt.received + sum(differences.values())
        payment = await self.manual.correct(self.tenant, receipt.id, actor="Budi", amount=idr(came))
        self.model.correct_amount(receipt, payment.id, differences)
        receipt.movement.is_reversed = True
        receipt.movement = self.moved(receipt.method, came, on=receipt.movement.day)

    def count_near(self, name, differences):
        cases = {
            "that is lower": sum(differences.values()) < 0,
            "that is higher": sum(differences.values()) > 0,
            "of several orders": len(differences) > 1,
            "of an order with a deposit": any(sale.bill.deposit for sale in differences),
            "after a refund or return": any(sale.entries for sale in differences),
            "after a correction of items": any(sale.baskets for sale in differences),
            "after a rounding": any(sale.rounding for sale in differences),
        }
        self.cases.update(f"{name} {case}" for case, is_so in cases.items() if is_so)
