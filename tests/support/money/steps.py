"""Random steps of a shop's day, each done on the real services and on the model.

A step chooses what the model allows, so a refusal is a fault. It raises `NotNow` if nothing fits.
This module has the shop's own steps, and the other ``*_steps`` modules add theirs.
"""

from collections import Counter, defaultdict
from dataclasses import replace
from datetime import UTC, datetime, time, timedelta
from decimal import Decimal
from fractions import Fraction
from itertools import cycle
from uuid import UUID
from zoneinfo import ZoneInfo

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.money_accounts.service import MoneyAccountService
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.application.services.stock import ReceivedGoods, StockService
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.entities.voucher import VoucherTerms
from commerce_agent.domain.value_objects.catalogue.options import OptionChoice, OptionGroup
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice, SalePrice
from commerce_agent.domain.value_objects.catalogue.stock import CountReason
from commerce_agent.domain.value_objects.catalogue.units import Pack, Unit
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.payment_settings import CodRule
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Discount, Percent, TaxRule
from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from tests.support import rows
from tests.support.commerce.payments.settings import EVERY_METHOD, offer_every_method
from tests.support.commerce.payments.shop import service
from tests.support.money import terms
from tests.support.money.accounts import BANKS, OPENING, SAVINGS
from tests.support.money.goods import BASE, GRAM, PACK, SACHET_PRICE, SKUS, from_stock
from tests.support.money.model import ON_HAND, Model

ZONE = "Asia/Jakarta"
VOUCHER = "HEMAT"
TRANSFER = "TRSF E-BANKING"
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


def name_of(account):
    """Return the model's name for one of the product's accounts."""
    banks = {number: name for name, number in BANKS.items()}
    names = {"bank": banks.get(account.number), "courier": account.name, "provider": "link"}
    return "prepaid" if account.is_prepaid else names.get(account.kind, account.kind)


class Steps:
    def __init__(self, shop, rng, goods):
        self.shop = shop
        self.rng = rng
        self.tenant = shop.tenant_id
        self.uow = shop.orders.uow
        first_terms = terms.Terms(goods.prices, goods.wholesale, tax=10, cod_percent=3, goods=goods)
        self.model, self.manual = Model(first_terms), service(shop)
        self.products, self.deposits = ProductService(self.uow, utc_now), DepositService(self.uow)
        self.goods = goods
        self.order_steps = cycle(goods.order_steps)
        self.pack_counts = cycle(goods.pack_counts)
        self.links = []
        self.log = []
        self.money_accounts = MoneyAccountService(self.uow, SqlCashBookQueries(shop.database))
        self.cases = Counter()
        """How often the steps met each case that is worth counting."""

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
                price=self.bare_price(sku, price),
                unit=self.unit(sku),
                on_hand=self.in_steps(sku, ON_HAND),
                cost=self.step_price(sku, self.goods.costs[sku]),
                quantity_prices=[
                    QuantityPrice(
                        min_quantity=self.in_steps(sku, terms.WHOLESALE_FROM),
                        price=self.bare_price(sku, self.goods.wholesale[sku]),
                    )
                ],
            )
            for sku, price in self.goods.prices.items()
        ]
        cheese = OptionChoice(name="Keju", surcharge=idr(self.goods.topping_price))
        toppings = OptionGroup(name="Topping", choices=(cheese,), multiple=True)
        sambal = OptionChoice(name="Sambal", surcharge=idr(SACHET_PRICE))
        sachets = OptionGroup(name="Saset", choices=(sambal,), multiple=True, by_count=True)
        groups = [toppings, sachets] if self.goods.sachets else [toppings]
        draft = ProductDraft(name="Kue", variants=variants, option_groups=groups)
        self.product = await self.products.create(self.tenant, draft)
        self.variants = {each.sku: each.id for each in self.product.variants}
        # A unique code follows from the customer's id, and a seed must give the same amounts.
        self.customers = [UUID(int=self.rng.getrandbits(128)) for _ in range(2)]
        for customer in self.customers:
            row = {"tenant_id": self.tenant, "id": customer, "name": "Sari"}
            await rows.insert(self.shop.db, "customers", row)
        # Steps move the clock by whole hours, so midnight is never near.
        tomorrow = datetime.now(ZoneInfo(ZONE)).date() + timedelta(days=1)
        self.now = datetime.combine(tomorrow, time(0, 10), ZoneInfo(ZONE))
        await self.shop.later(seconds=(self.now - datetime.now(UTC)).total_seconds())
        await self.open_accounts()

    def unit(self, sku):
        return Unit(*self.goods.units.get(sku, ()))

    def in_steps(self, sku, quantity):
        """Convert one of the model's quantities as the console converts what staff type."""
        return self.unit(sku).to_steps(Decimal(quantity.numerator) / quantity.denominator)

    def step_price(self, sku, price):
        return self.unit(sku).step_price(idr(price))

    def bare_price(self, sku, price):
        """Return the catalogue's price for one of the model's, which includes the options."""
        return self.step_price(sku, price - self.goods.surcharge(sku))

    async def open_accounts(self):
        self.opened_on = self.now.date() - timedelta(days=5)
        await self.money_accounts.add_bank(self.tenant, bank="BRI", number=BANKS[SAVINGS])
        for account, amount in OPENING.items():
            await self.money_accounts.set_opening_balance(
                self.tenant, await self.account_id(account), idr(amount), day=self.opened_on
            )

    async def account_id(self, name):
        accounts = await self.money_accounts.accounts(self.tenant)
        [account] = [account for account in accounts if name_of(account) == name]
        return account.id

    def clock(self):
        """Return the database's time, which has run on since `now`."""
        return datetime.now(ZoneInfo(ZONE)) + timedelta(seconds=self.shop.seconds)

    def day_of(self, moment):
        return moment.astimezone(ZoneInfo(ZONE)).date()

    def at_the_bank(self, account, amount, text=TRANSFER):
        """Return the line that a bank makes of money, or ``None`` for another account."""
        if account not in BANKS:
            return None
        return self.model.accounts.transfer(account, amount, text, self.clock())

    def moved(self, account, amount, *, on=None, text=TRANSFER):
        """Note money that came or went, and that staff enter. A bank shows it today."""
        line = self.at_the_bank(account, amount, text)
        return self.model.accounts.book(account, amount, on or self.now.date(), line)

    async def save_rates(self):
        today = self.model.terms
        hour = timedelta(hours=1)
        holds = {each: hour for each in EVERY_METHOD.methods if each is not PaymentMethod.LINK}
        cod = CodRule(fee=terms.COD_FEE, rate=Percent.parse(today.cod_percent))
        await offer_every_method(
            self.uow,
            self.tenant,
            holds=holds,
            cash_rounding=terms.COIN,
            cod=cod,
            unique_amount=True,
        )
        rule = DepositRule(percent=terms.DEPOSIT_PERCENT)
        deposits = DepositSettings(rule=rule, min_total=terms.DEPOSIT_FROM)
        await self.deposits.save_settings(self.tenant, deposits)
        tax = TaxRule(name="PB1", rate=Percent.parse(today.tax), included=today.includes_tax)
        async with self.uow(self.tenant) as work:
            tenant = await work.tenants.get(self.tenant)
            shipping = ShippingRule(flat_fee=terms.SHIPPING)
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

    def quantity(self, sku, least, most):
        """Choose a number of pieces, or a weight near it: to the gram, or at times in quarters."""
        count = self.rng.randint(least, most)
        if not (count and self.goods.is_weighed(sku)):
            return count
        grams = self.rng.randint(count * 1_000 - 750, count * 1_500)
        return (grams if self.rng.random() < 0.8 else grams - grams % 250) * GRAM

    def some_of(self, sku, quantity, *, or_none=False):
        """Choose some of these pieces, or of this weight: all of it, or any number of grams."""
        if not self.goods.is_weighed(sku):
            return self.rng.randint(0 if or_none else 1, quantity)
        part = self.rng.randint(1, int(quantity / GRAM)) * GRAM
        return self.rng.choice([part, part, quantity, *[0] * or_none])

    async def order(self, sale):
        return await self.shop.orders.get(self.tenant, sale.id)

    async def line_ids(self, sale):
        return {each.sku or each.name: each.id for each in (await self.order(sale)).lines}

    async def average_costs(self):
        """Return the cost of a whole unit of each SKU."""
        rows = await self.shop.db.fetch("SELECT * FROM variants WHERE cost IS NOT NULL")
        costs = {row["sku"]: self.unit_cost(row) for row in rows}
        if self.model.pack_count:
            costs[PACK] = costs[BASE] * self.model.pack_count
        return costs

    def unit_cost(self, row):
        return None if row["cost"] is None else Fraction(row["cost"]) * self.goods.steps(row["sku"])

    async def unit_costs(self):
        """Return the cost that each order has for a whole unit of each of its SKUs."""
        costs = defaultdict(dict)
        query = "SELECT * FROM order_lines WHERE sku = ANY($1)"
        for line in await self.shop.db.fetch(query, list(SKUS)):
            costs[line["order_id"]][line["sku"]] = self.unit_cost(line)
        return costs

    async def edit(self, sku, **changes):
        variant = self.variants[sku]
        await self.products.update_variant(self.tenant, self.product.id, variant, **changes)
        for entry in (entry for sale in self.model.sales for entry in sale.entries):
            entry.is_counted |= "on_hand" in changes

    async def set_available(self, sku, units):
        """Correct a count, and return the units that were available before."""
        on_hand, reserved = self.model.stock()
        before = on_hand[sku] - reserved[sku]
        await self.edit(sku, on_hand=self.in_steps(sku, reserved[sku] + units))
        self.model.bought[sku] += units - before
        return before

    async def change_the_pack(self):
        """Make, change or end the pack, whatever orders and returns are open."""
        count = self.note(next(self.pack_counts))
        await self.edit(PACK, pack=count and Pack(BASE, self.in_steps(BASE, count)))
        self.model.pack_count = count
        if count is None:
            await self.set_available(PACK, ON_HAND)

    async def change_the_order_step(self):
        """It keeps the variant, and changes no number of the model."""
        order_steps = self.note(next(self.order_steps))
        await self.edit(BASE, unit=replace(self.unit(BASE), order_steps=order_steps))
        async with self.uow(self.tenant) as uow:
            product = await uow.products.get(self.product.id)
        assert product.variant(self.variants[BASE]).unit.step == Fraction(1, order_steps)

    @step(2)
    async def change_a_price(self):
        sku = self.any_of(*SKUS)
        today = self.model.terms
        price = self.goods.prices[sku] + self.part_of(6_000)
        await self.edit(sku, price=self.bare_price(sku, price))
        self.model.terms = replace(today, prices=today.prices | {sku: price})

    @step(1)
    async def start_a_sale(self):
        sku = self.any_of(*SKUS)
        last = self.now.date() + timedelta(days=self.any_of(0, 1))
        price = self.goods.prices[sku] - self.part_of(8_000)
        await self.edit(sku, sale=SalePrice(price=self.bare_price(sku, price), last_day=last))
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
        sku = self.any_of(*SKUS)
        count = self.part_of(200)
        if self.goods.is_weighed(sku):
            count = self.note(self.quantity(sku, count, count))
        cost = self.part_of(40_000)
        goods = [ReceivedGoods(sku, self.in_steps(sku, count), self.step_price(sku, cost))]
        [(sku, units)] = from_stock(Counter({sku: count}), self.model.pack_count).items()
        cost = terms.rounded(Fraction(count * cost, units))  # a pack's becomes that of a unit
        average = await self.average_with(sku, units, cost)
        await StockService(self.uow, utc_now).receive(self.tenant, new_id(), goods)
        assert (await self.average_costs())[sku] == average
        self.model.bought[sku] += units

    async def average_with(self, sku, units, cost):
        """Return the average cost that the available stock would have with these units."""
        on_hand, reserved = self.model.stock()
        free = on_hand[sku] - reserved[sku]
        value = free * (await self.average_costs())[sku] + units * cost
        return terms.rounded(Fraction(value, free + units))

    @step(2)
    async def count_the_stock(self):
        sku = BASE if self.model.pack_count else self.any_of(*SKUS)
        missing = self.any_of(5, 3, -2, -4)
        if self.goods.is_weighed(sku):
            missing = self.note(missing + self.rng.randint(-999, 999) * GRAM)
        units, value = self.model.lost[sku]
        cost = (await self.average_costs())[sku]
        on_hand = self.in_steps(sku, self.model.stock()[0][sku] - missing)
        await self.edit(sku, on_hand=on_hand, stock_reason=CountReason.STOCKTAKE)
        self.model.bought[sku] -= missing
        if missing > 0:
            self.model.lost[sku] = units + missing, value + terms.rounded(missing * cost)
        elif found := min(-missing, units):
            regained = terms.rounded(Fraction(value * found, units))
            self.model.lost[sku] = units - found, value - regained

    async def wait(self, hours):
        today = self.now.date()
        self.now = self.now + timedelta(hours=self.note(hours))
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
