"""Random steps of a shop's day, each done on the real services and on the model.

A step chooses what the model allows, so a refusal is a fault. It raises `NotNow` if nothing fits.
"""

from collections import Counter
from dataclasses import replace
from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.orders.corrections import Correction, CorrectionService
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.application.services.payments.refunds import RefundRequest
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from commerce_agent.domain.value_objects.payments import CodRule, ManualMethod, PaymentMethod
from commerce_agent.domain.value_objects.pricing import Percent, RefundItems, TaxRule
from shared.kernel.clock import utc_now
from shared.kernel.errors import DomainError
from shared.kernel.money import Money
from tests.support.commerce.payments.methods import HOME
from tests.support.commerce.payments.settings import EVERY_METHOD, offer_every_method
from tests.support.commerce.payments.shop import service
from tests.support.money.model import ON_HAND, Model, Sale

ZONE = "Asia/Jakarta"
PRICES = {"BOLU": 47_500, "LAPIS": 31_333}
WEIGHTS = {}
"""How often each step is chosen, by name."""


class NotNow(Exception):
    pass


def step(weight):
    def note(function):
        WEIGHTS[function.__name__] = weight
        return function

    return note


def idr(amount):
    return Money(amount, "IDR")


class Steps:
    def __init__(self, shop, rng):
        self.shop, self.rng, self.tenant = shop, rng, shop.tenant_id
        self.model, self.manual = Model(), service(shop)
        self.deposits = DepositService(shop.orders.uow)
        self.links, self.log = [], []

    async def open_shop(self):
        uow, hour = self.shop.orders.uow, timedelta(hours=1)
        holds = {each: hour for each in EVERY_METHOD.methods if each is not PaymentMethod.LINK}
        cod = CodRule(fee=2_000)
        await offer_every_method(uow, self.tenant, holds=holds, cash_rounding=500, cod=cod)
        terms = DepositSettings(rule=DepositRule(percent=30), min_total=150_000)
        await self.deposits.save_settings(self.tenant, terms)
        async with uow(self.tenant) as work:
            tenant = await work.tenants.get(self.tenant)
            tenant.set_selling_rules(replace(tenant.selling, most_holds=100), at=utc_now())
            tenant.set_tax(TaxRule(name="PB1", rate=Percent.parse(10)), at=utc_now())
            await work.commit()
        variants = [
            VariantDraft(sku=sku, name=sku, price=idr(price), on_hand=ON_HAND)
            for sku, price in PRICES.items()
        ]
        draft = ProductDraft(name="Kue", variants=variants)
        self.product = await ProductService(uow, utc_now).create(self.tenant, draft)
        other = await CustomerService(uow, utc_now).create(self.tenant, name="Budi")
        self.customers = [self.shop.customer_id, other.id]
        # Steps move the clock by whole hours, so midnight is never near.
        tomorrow = datetime.now(ZoneInfo(ZONE)).date() + timedelta(days=1)
        self.now = datetime.combine(tomorrow, time(0, 10), ZoneInfo(ZONE))
        await self.shop.later(seconds=(self.now - datetime.now(UTC)).total_seconds())

    def pick(self, choices):
        """Choose one, mostly among the latest, so that steps pile up on a few orders."""
        if not (choices := list(choices)):
            raise NotNow
        return self.note(self.rng.choice(choices[-3:] if self.rng.random() < 0.7 else choices))

    def note(self, value):
        self.log[-1] += f" {value}"
        return value

    def sale(self, *states, where=lambda _: True):
        return self.pick(s for s in self.model.sales if s.state in states and where(s))

    def payable(self, where=lambda _: True):
        is_late = self.rng.random() < 0.3
        return self.sale("confirmed", *["expired"] * is_late, where=where)

    def part_of(self, amount):
        if amount < 2:
            raise NotNow
        return self.note(self.rng.randint(1, amount - 1))

    async def confirm(self, draft):
        shown = await self.shop.orders.show(self.tenant, draft.id)
        order = await self.shop.orders.confirm(self.tenant, draft.id, shown.recap)
        units = Counter({line.sku: line.quantity for line in order.lines})
        name = self.note(f"O{len(self.model.sales)}")
        method = self.note(order.payment_method)  # a deposit rules out cash
        sale = Sale(order.id, name, order.customer_id, method, order.total.amount, units)
        sale.deposit = order.deposit
        self.model.sales.append(sale)
        self.note(f"{dict(units)} {sale.total}")
        return sale

    async def record(self, parts, amount, **options):
        """Book one transfer. ``parts`` has each order's money and fee."""
        method = self.note(self.rng.choice(list(ManualMethod)))
        claims = dict.fromkeys(sale.id for sale in parts)
        payments = await self.manual.record_many(
            self.tenant, claims, method=method, amount=idr(amount), actor="Dewi", **options
        )
        for payment in payments:
            theirs = {s: part for s, part in parts.items() if s.customer == self.owner(payment)}
            money = amount if len(payments) == 1 else sum(money for money, _ in theirs.values())
            receipt = self.model.receive(payment.id, next(iter(theirs)), method, money)
            self.note(receipt)
            for sale, (money, fee) in theirs.items():
                if money:
                    self.model.apply(receipt, sale, money, fee)

    def owner(self, payment):
        return next(each.customer for each in self.model.sales if each.id == payment.order_id)

    @step(9)
    async def place(self):
        orders, rng = self.shop.orders, self.rng
        method = rng.choice(["link", "bank_transfer", "cash", "cod"])
        variants = rng.sample(list(self.product.variants), rng.randint(1, 2))
        lines = [(self.product.id, each.id, rng.randint(1, 3)) for each in variants]
        [customer] = rng.choices(self.customers, (3, 1))
        draft = await orders.put_all_in_basket(self.tenant, customer, lines)
        await orders.set_delivery(self.tenant, draft.id, HOME if method == "cod" else PICK_UP)
        await orders.set_payment_method(self.tenant, draft.id, PaymentMethod(method))
        await self.confirm(draft)

    @step(3)
    async def pay_in_full(self):
        due = self.model.due(sale := self.payable())
        await self.record({sale: (due, 0)}, due, paid_at=self.now - timedelta(days=2))

    @step(6)
    async def pay_a_part(self):
        part = self.part_of(self.model.due(sale := self.payable()))
        await self.record({sale: (part, 0)}, part, allow_partial=True)

    @step(2)
    async def pay_the_deposit(self):
        sale = self.payable(lambda each: each.deposit and self.model.due(each) == each.total)
        await self.record({sale: (sale.deposit, 0)}, sale.deposit, allow_partial=True)

    @step(2)
    async def collect_later(self):
        sale = self.sale("confirmed")
        await self.deposits.collect_later(self.tenant, sale.id, actor="Dewi")
        sale.collect_later = True

    @step(2)
    async def pay_too_much(self):
        due = self.model.due(sale := self.payable())
        await self.record({sale: (due, 0)}, due + self.part_of(90_000), allow_overpayment=True)

    @step(2)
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
        due, rest = self.model.due(first), self.model.due(second)
        rest = self.note(self.rng.choice([rest, self.part_of(rest)]))
        await self.record({first: (due, 0), second: (rest, 0)}, due + rest, allow_partial=True)

    @step(2)
    async def pay_stray(self):
        sale = self.pick(self.model.sales)
        await self.record({sale: (0, 0)}, self.part_of(200_000), as_unapplied=True)

    @step(3)
    async def send_link(self):
        prepaid, linked = ("link", "bank_transfer"), dict(self.links)
        sale = self.sale("confirmed", where=lambda s: s.method in prepaid and s not in linked)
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
        if sale.state in ("confirmed", "expired") and amount <= self.model.due(sale):
            self.model.apply(receipt, sale, amount)

    @step(2)
    async def waive(self):
        sale = self.sale("confirmed", where=self.model.paid)
        await self.manual.waive(self.tenant, sale.id, reason="regular", actor="Dewi")
        sale.waived += self.model.due(sale)
        sale.written_off, sale.state = sale.written_off + self.model.due(sale), "paid"

    @step(4)
    async def apply(self):
        receipt = self.pick(each for each in self.model.receipts if each.unapplied)
        sale = self.payable(lambda each: each.customer == receipt.sale.customer)
        most = min(receipt.unapplied, self.model.due(sale))
        amount = self.note(self.rng.choice([None, idr(self.part_of(most))]))
        await self.manual.apply(self.tenant, receipt.id, sale.id, actor="Dewi", amount=amount)
        self.model.apply(receipt, sale, amount.amount if amount else most)

    @step(2)
    async def correct(self):
        wrong = self.pick(each for each in self.model.receipts if each.can_reverse)
        method = self.rng.choice([each for each in ManualMethod if each != wrong.method])
        payment = await self.manual.correct(self.tenant, wrong.id, actor="Budi", method=method)
        right = self.note(self.model.receive(payment.id, wrong.sale, method, wrong.received))
        right.applied = self.model.void(wrong)
        right.touched = set(right.applied)

    @step(4)
    async def reverse(self):
        receipt = self.pick(each for each in self.model.receipts if each.can_reverse)
        await self.manual.reverse(
            self.tenant, receipt.sale.id, payment_id=receipt.id, reason="never came", actor="Budi"
        )
        for sale in self.model.void(receipt):
            self.model.reopen(sale)

    @step(3)
    async def refund_an_amount(self):
        """A receipt returns its unapplied money first."""
        receipt = self.pick(each for each in self.model.receipts if each.received > each.returned)
        sale = self.pick(+receipt.applied or [receipt.sale])
        free, left = receipt.unapplied, receipt.unapplied + receipt.applied[sale]
        amount = self.note(self.rng.choice([left, self.part_of(left)]))
        if self.model.is_returning(sale) and amount - free == self.model.paid(sale):
            raise NotNow  # it would cover the returning units
        await self.shop.payments.refund(
            self.tenant, receipt.id, amount=amount, actor="Budi", order_id=sale.id
        )
        self.model.pay_out(receipt, min(amount, free))
        if amount > free:
            self.model.pay_out(receipt, amount - free, sale)
            self.model.refunded(sale, amount - free, Counter(), None)

    def refundable(self, *states):
        held = [each for each in self.model.receipts if each.unapplied]
        taken = [s for r in held for s in +r.applied] + [each.sale for each in self.model.parcels]
        return self.sale(*states, where=lambda s: self.model.paid(s) and s not in taken)

    @step(2)
    async def refund_an_order(self):
        sale = self.refundable("paid", "confirmed", "cancelled")
        can_restock = sale.state == "paid" and sale.remaining
        restock = self.note(self.rng.choice([None, False, True]) if can_restock else None)
        request = RefundRequest(actor="Budi", restock=restock)
        await self.shop.payments.refund_order(self.tenant, sale.id, request)
        amount = self.model.paid(sale)
        for receipt in self.model.receipts:
            self.model.pay_out(receipt, receipt.applied[sale], sale)
        self.model.refunded(sale, amount, Counter(), restock)

    @step(4)
    async def refund_items(self):
        """The product prices the items and chooses the receipts; the model bounds both."""
        sale = self.refundable("paid")
        sku = self.pick(sorted(sale.remaining))
        if self.model.paid(sale) < 1_000:  # a unit's share may be nothing
            raise NotNow
        count = self.note(self.rng.randint(1, sale.remaining[sku]))
        restock = self.note(self.rng.choice([None, False, True]))
        async with self.shop.orders.uow(self.tenant) as uow:
            [line] = [each for each in (await uow.orders.get(sale.id)).lines if each.sku == sku]
        items = RefundItems(lines={line.id: count})
        request = RefundRequest(actor="Budi", items=items, restock=restock)
        await self.shop.payments.refund_order(self.tenant, sale.id, request)
        returned = dict(await self.shop.db.fetch("SELECT id, refunded FROM payments"))
        parts = {each: returned[each.id] - each.returned for each in self.model.receipts}
        for receipt, part in parts.items():
            assert 0 <= part <= receipt.applied[sale]
            self.model.pay_out(receipt, part, sale)
        amount = self.note(sum(parts.values()))
        assert 0 < amount <= count * PRICES[sku] * 1.1 + 2
        self.model.refunded(sale, amount, Counter({sku: count}), restock)

    @step(3)
    async def change(self):
        """The replacement takes over the money, and what it does not need is unapplied."""
        unsettled = [s for r in self.model.receipts if r.unapplied for s in (r.sale, *r.touched)]
        unsettled += [s for s in self.model.sales if s.is_corrected and self.model.paid(s)]
        unsettled += [each for each in self.model.sales if each.is_replacement]
        old = self.sale(
            "confirmed",
            where=lambda s: s.stage == "unfulfilled" and not s.written_off and s not in unsettled,
        )
        draft = await self.shop.orders.changes.start(self.tenant, old.id)
        quantity = self.rng.randint(1, 4)
        await self.shop.orders.set_quantity(self.tenant, draft.id, draft.lines[0].id, quantity)
        new = await self.confirm(draft)
        old.state, new.collect_later = "cancelled", old.collect_later
        for receipt in sorted(self.model.receipts, key=lambda each: each.id):
            if carried := min(receipt.applied.pop(old, 0), self.model.due(new)):
                self.model.apply(receipt, new, carried)

    @step(7)
    async def correct_items(self):
        """The product prices the change, and the model bounds the price."""
        sale = self.sale("paid", "confirmed", where=lambda s: not s.has_left)
        wanted = self.note(Counter({sku: self.rng.randint(0, 3) for sku in PRICES}))
        more = 1.1 * sum((wanted[sku] - sale.remaining[sku]) * PRICES[sku] for sku in PRICES)
        if not wanted.total() or sale.total + more < sale.refunded + sale.written_off + 1_000:
            raise NotNow
        items = tuple(
            ItemChange(
                line_id=each.id if sale.units[each.sku] else None,
                product_id=self.product.id,
                variant_id=each.id,
                quantity=wanted[each.sku],
            )
            for each in self.product.variants
            if sale.units[each.sku] or wanted[each.sku]
        )
        correction = Correction(request=CorrectionRequest(items=items), actor="Dewi")
        service = CorrectionService(self.shop.orders.uow, shipping=None)
        total = (await service.correct(self.tenant, sale.id, correction)).order.total.amount
        assert abs(total - sale.total - more) <= (501 if sale.is_cash else 1)
        self.model.correct(sale, +wanted, self.note(total))

    @step(1)
    async def cancel_unpaid(self):
        sale = self.sale("confirmed", where=lambda s: not (s.has_left or self.model.paid(s)))
        await self.end(sale, self.shop.orders.cancel, keep_deposit=False)

    @step(1)
    async def cancel_and_release_the_deposit(self):
        sale = self.sale("confirmed", where=lambda s: not s.has_left and self.model.paid(s))
        await self.end(sale, self.shop.orders.cancel, keep_deposit=False)

    @step(1)
    async def cancel_and_keep_the_deposit(self):
        sale = self.sale("confirmed", where=lambda s: not s.has_left and self.model.paid(s))
        await self.end(sale, self.shop.orders.cancel, keep_deposit=True)

    async def end(self, sale, do, *, keep_deposit):
        await do(self.tenant, sale.id, actor="Dewi", keep_deposit=self.note(keep_deposit))
        sale.state = "cancelled"
        if not keep_deposit:
            self.model.release(sale)

    @step(6)
    async def fulfil(self):
        following = {"unfulfilled": "processing", "processing": "shipped", "shipped": "delivered"}

        def can_go_on(sale):
            is_free_to_go = sale.is_cash or sale.collect_later
            may = self.model.runs_unpaid(sale) and (is_free_to_go or sale.stage == "unfulfilled")
            return sale.stage in following and (may or sale.state == "paid")

        sale, orders = self.sale("confirmed", "paid", where=can_go_on), self.shop.orders
        skips = sale.stage == "unfulfilled" and (sale.is_cash or sale.state == "paid")
        stage = self.note("shipped" if skips and self.rng.random() < 0.6 else following[sale.stage])
        do = {"processing": orders.prepare, "shipped": orders.ship, "delivered": orders.deliver}
        await do[stage](self.tenant, sale.id)
        sale.stage = stage

    @step(1)
    async def hand_over(self):
        sale = self.sale("confirmed", where=self.model.runs_unpaid)
        await self.shop.cash.hand_over(self.tenant, sale.id, actor="Dewi")
        payment_id = await self.shop.db.fetchval("SELECT id FROM payments ORDER BY created_at DESC")
        receipt = self.model.receive(payment_id, sale, "cash", self.model.due(sale))
        self.model.apply(self.note(receipt), sale, receipt.received)
        sale.stage = "delivered"

    @step(1)
    async def take_back(self):
        sale = self.sale(
            "confirmed",
            where=lambda s: (s.is_cash or s.collect_later) and s.stage != "delivered",
        )
        if not sale.has_left:
            await self.shop.orders.ship(self.tenant, sale.id)
        await self.end(sale, self.shop.cash.take_back, keep_deposit=self.rng.random() < 0.5)
        sale.stage = "returned"

    @step(2)
    async def be_refused(self):
        """Money for an order that waits for none, or more than is due, changes nothing."""
        sale = self.pick(self.model.sales)
        is_payable = sale.state in ("confirmed", "expired")
        amount = self.model.due(sale) + 1 if is_payable else 1
        with pytest.raises(DomainError):
            await self.record({sale: (amount, 0)}, amount, allow_partial=True)

    async def wait(self, hours):
        self.now += timedelta(hours=self.note(hours))
        await self.shop.later(hours=hours)
        await self.shop.work(most=1_000)

    @step(1)
    async def expire(self):
        if not self.note(self.model.expire()):
            raise NotNow
        await self.wait(2)

    @step(3)
    async def next_day(self):
        self.note(self.model.expire())
        await self.wait(self.rng.choice([24, 24, 24, 24 * 9]))
