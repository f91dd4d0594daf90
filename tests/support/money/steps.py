"""Random steps of a shop's day, each done on the real services and on the model.

A step chooses what the model allows, so a refusal is a fault. It raises `NotNow` if nothing fits.
This module has the shop's own steps, and the other ``*_steps`` modules add theirs.
"""

from collections import defaultdict
from dataclasses import replace
from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.expenses import ExpenseService
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.application.services.stock import ReceivedGoods, StockService
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.entities.voucher import VoucherTerms
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice, SalePrice
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.payments import CodRule, ManualMethod, PaymentMethod
from commerce_agent.domain.value_objects.pricing import Discount, Percent, TaxRule
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from tests.support.commerce.payments.settings import EVERY_METHOD, offer_every_method
from tests.support.commerce.payments.shop import service
from tests.support.money import terms
from tests.support.money.model import ON_HAND, Model
from tests.support.money.terms import PRICES

ZONE = "Asia/Jakarta"
VOUCHER = "HEMAT"
COSTS = {"BOLU": 26_000, "LAPIS": 17_111}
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
        self.shop, self.rng, self.tenant, self.uow = shop, rng, shop.tenant_id, shop.orders.uow
        self.model, self.manual = Model(), service(shop)
        self.products, self.deposits = ProductService(self.uow, utc_now), DepositService(self.uow)
        self.links, self.log = [], []

    async def open_shop(self):
        await self.save_rates()
        off = Discount(
            percent_off=Percent.parse(terms.VOUCHER_PERCENT), min_spend=terms.VOUCHER_FROM
        )
        await VoucherService(self.uow).create(self.tenant, VOUCHER, VoucherTerms(discount=off))
        variants = [
            VariantDraft(
                sku=sku,
                name=sku,
                price=idr(price),
                on_hand=ON_HAND,
                cost=idr(COSTS[sku]),
                quantity_prices=[
                    QuantityPrice(
                        min_quantity=terms.WHOLESALE_FROM, price=idr(terms.WHOLESALE[sku])
                    )
                ],
            )
            for sku, price in PRICES.items()
        ]
        draft = ProductDraft(name="Kue", variants=variants)
        self.product = await self.products.create(self.tenant, draft)
        self.variants = {each.sku: each.id for each in self.product.variants}
        other = await CustomerService(self.uow, utc_now).create(self.tenant, name="Budi")
        self.customers = [self.shop.customer_id, other.id]
        # Steps move the clock by whole hours, so midnight is never near.
        tomorrow = datetime.now(ZoneInfo(ZONE)).date() + timedelta(days=1)
        self.now = datetime.combine(tomorrow, time(0, 10), ZoneInfo(ZONE))
        await self.shop.later(seconds=(self.now - datetime.now(UTC)).total_seconds())

    async def save_rates(self):
        today, hour = self.model.terms, timedelta(hours=1)
        holds = {each: hour for each in EVERY_METHOD.methods if each is not PaymentMethod.LINK}
        cod = CodRule(fee=terms.COD_FEE, rate=Percent.parse(today.cod_percent))
        await offer_every_method(
            self.uow, self.tenant, holds=holds, cash_rounding=terms.COIN, cod=cod
        )
        rule = DepositRule(percent=terms.DEPOSIT_PERCENT)
        deposits = DepositSettings(rule=rule, min_total=terms.DEPOSIT_FROM)
        await self.deposits.save_settings(self.tenant, deposits)
        tax = TaxRule(name="PB1", rate=Percent.parse(today.tax), included=today.includes_tax)
        async with self.uow(self.tenant) as work:
            tenant, shipping = (
                await work.tenants.get(self.tenant),
                ShippingRule(flat_fee=terms.SHIPPING),
            )
            selling = replace(tenant.selling, most_holds=100, shipping=shipping)
            tenant.set_selling_rules(selling, at=utc_now())
            tenant.set_tax(tax, at=utc_now())
            await work.commit()

    def pick(self, choices):
        """Choose one, mostly among the latest, so that steps pile up on a few orders."""
        if not (choices := list(choices)):
            raise NotNow
        return self.note(self.rng.choice(choices[-3:] if self.rng.random() < 0.7 else choices))

    def any_of(self, *choices):
        return self.note(self.rng.choice(choices))

    def note(self, value):
        self.log[-1] += f" {value}"
        return value

    def sale(self, *states, where=lambda _: True):
        return self.pick(s for s in self.model.sales if s.state in states and where(s))

    def part_of(self, amount):
        if amount < 2:
            raise NotNow
        return self.note(self.rng.randint(1, amount - 1))

    async def order(self, sale):
        return await self.shop.orders.get(self.tenant, sale.id)

    async def line_ids(self, sale):
        return {each.sku or each.name: each.id for each in (await self.order(sale)).lines}

    async def average_costs(self):
        return dict(await self.shop.db.fetch("SELECT sku, cost FROM variants"))

    async def unit_costs(self):
        """Return the cost that each order has for each of its SKUs."""
        costs, query = defaultdict(dict), "SELECT * FROM order_lines WHERE sku = ANY($1)"
        for line in await self.shop.db.fetch(query, list(PRICES)):
            costs[line["order_id"]][line["sku"]] = line["cost"]
        return costs

    async def edit(self, sku, **changes):
        variant = self.variants[sku]
        await self.products.update_variant(self.tenant, self.product.id, variant, **changes)

    @step(2)
    async def change_a_price(self):
        sku, today = self.any_of(*PRICES), self.model.terms
        price = PRICES[sku] + self.part_of(6_000)
        await self.edit(sku, price=idr(price))
        self.model.terms = replace(today, prices=today.prices | {sku: price})

    @step(1)
    async def start_a_sale(self):
        sku, last = self.any_of(*PRICES), self.now.date() + timedelta(days=self.any_of(0, 1))
        price = PRICES[sku] - self.part_of(8_000)
        await self.edit(sku, sale=SalePrice(price=idr(price), last_day=last))
        self.model.offers[sku] = price, last

    @step(2)
    async def change_the_rates(self):
        self.model.terms = replace(
            self.model.terms,
            tax=self.any_of(0, 10, 11),
            includes_tax=self.any_of(False, False, True),
            cod_percent=self.any_of(2, 3, 4),
        )
        await self.save_rates()

    @step(2)
    async def receive_goods(self):
        sku, count, cost = self.any_of(*PRICES), self.part_of(200), self.part_of(40_000)
        goods, (on_hand, reserved) = [ReceivedGoods(sku, count, idr(cost))], self.model.stock()
        free = on_hand[sku] - reserved[sku]
        value = free * (await self.average_costs())[sku] + count * cost
        await StockService(self.uow, utc_now).receive(self.tenant, new_id(), goods)
        assert abs((await self.average_costs())[sku] - value / (free + count)) <= 0.5
        self.model.bought[sku] += count

    @step(1)
    async def spend(self):
        category = ExpenseCategory(self.any_of("rent", "wages", "stock_purchase", "owner_drawing"))
        amount, method = self.part_of(90_000), self.any_of(*ManualMethod)
        expense = await ExpenseService(self.uow).record(
            self.tenant, idr(amount), category=category, method=method, actor="Dewi"
        )
        self.model.expenses[expense.id] = category, amount
        self.model.cash["expense", None] -= amount

    @step(1)
    async def reverse_an_expense(self):
        expense_id = self.pick(self.model.expenses)
        await ExpenseService(self.uow).reverse(self.tenant, expense_id, actor="Budi")
        self.model.cash["expense", None] += self.model.expenses.pop(expense_id)[1]

    async def wait(self, hours):
        today, self.now = self.now.date(), self.now + timedelta(hours=self.note(hours))
        if self.now.date() != today:
            self.model.cash.clear()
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
