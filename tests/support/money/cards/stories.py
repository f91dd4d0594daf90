"""What customers buy, pay and claim in their chats. A story yields its pauses."""

from datetime import timedelta

from commerce_agent.domain.entities.proposals.content import PaymentBasis
from commerce_agent.domain.value_objects.payments import PaymentMethod
from tests.support.money.cards.ledger import CASH, TRANSFER, Line, Payment

_PRICES = (50_000, 100_000, 100_000, 150_000)
_INSTALMENTS = (50_000, 50_000, 100_000)
_FOR_NO_ORDER = 33_000
"""Equals no debt. Nothing could tell such money from that debt's payment before its card comes."""
_BUYERS = ("Agus Salim", "Maya Lestari", "Joko Susilo", "Nina Kartika", "Tono Wijaya")
_QUESTIONS = (PaymentBasis.ANSWERED, PaymentBasis.CUSTOMER)
_ON_CREDIT = {"on_credit": True, "is_handed_over": True}
_TERMS = ({}, {"payment_method": PaymentMethod.BANK_TRANSFER}, _ON_CREDIT)


class ChatStories:
    def __init__(self, world, owner):
        self.world = world
        self.owner = owner
        self.rng = world.rng
        self._names = iter(_BUYERS)

    async def tab(self):
        self.world.sell(self._regular(), self.rng.choice(_PRICES), **_ON_CREDIT)
        yield None

    def instalment(self):
        return self._instalments(1)

    def two_equal_instalments(self):
        return self._instalments(2)

    async def sale_to_a_regular(self):
        customer = self._regular()
        sale = self.world.sell(customer, self.rng.choice(_PRICES), **self.rng.choice(_TERMS))
        yield self._minutes(2, 180)
        if customer.owes >= sale.price:
            self._pay(Payment(customer, sale.price, self._method()), sale)

    async def sale_to_a_new_buyer(self):
        """Her chat may name no amount, because she has only this order."""
        customer = await self.world.add_customer(next(self._names))
        sale = self.world.sell(customer, self.rng.choice(_PRICES), **self.rng.choice(_TERMS))
        yield self._minutes(2, 180)
        payment = Payment(customer, sale.price, self._method())
        self._pay(payment, sale, says_amount=self.rng.random() < 0.5)

    async def money_for_no_order(self):
        self._pay(Payment(self._regular(), _FOR_NO_ORDER, self._method(), is_for_no_order=True))
        yield None

    async def false_claim(self):
        customer = self._debtor()
        claimed = Payment(customer, self.rng.choice(_INSTALMENTS), TRANSFER)
        self.world.mention(claimed, self._some_sale(customer), self.rng.choice(_QUESTIONS))
        yield None

    async def private_credit(self):
        sender = self.rng.choice(("", "MAMA"))
        self.world.credit(self.rng.choice(_PRICES), sender, Line(None, is_named=False))
        yield None

    async def _instalments(self, count):
        customer = self._debtor()
        amount = self.rng.choice(_INSTALMENTS)
        method = self._method()
        for _ in range(count):
            if customer.owes >= amount:
                self._pay(Payment(customer, amount, method), self._some_sale(customer))
            yield self._minutes(10, 600)

    def _pay(self, payment, sale=None, *, says_amount=True):
        """Let money come. If its chat is silent about it, its line has the payer's name."""
        is_named = self.rng.random() < 0.6
        self.world.receive(payment, is_named=is_named)

        may_be_silent = payment.method == TRANSFER and is_named and not payment.is_for_no_order
        if not may_be_silent or self.rng.random() < 0.7:
            self._soon(self._mention(payment, sale, says_amount=says_amount))
        if payment.method == CASH and not payment.is_for_no_order and self.rng.random() < 0.7:
            self._soon(self.owner.enter_cash(payment))

    async def _mention(self, payment, sale, *, says_amount):
        basis = self.rng.choice((PaymentBasis.STAFF, PaymentBasis.STAFF, *_QUESTIONS))
        self.world.mention(payment, sale, basis, says_amount=says_amount)
        yield None

    def _soon(self, story):
        self.world.plan(self.world.now + self._minutes(1, self.rng.choice((10, 300))), story)

    def _regular(self):
        return self.rng.choice(self.world.regulars)

    def _debtor(self):
        debtors = [customer for customer in self.world.regulars if customer.owes]
        return self.rng.choice(debtors or self.world.regulars)

    def _some_sale(self, customer):
        return self.rng.choice([None, *customer.sales[-2:]])

    def _method(self):
        return self.rng.choice((TRANSFER, TRANSFER, CASH))

    def _minutes(self, least, most):
        return timedelta(minutes=self.rng.randint(least, most), seconds=5)
