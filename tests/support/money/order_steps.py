"""The random steps that place, correct, send and cancel orders. The model prices each basket."""

from collections import Counter
from dataclasses import replace
from functools import partial

import pytest

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.services.orders.adjustments import OrderAdjustmentService
from commerce_agent.application.services.orders.corrections import Correction, CorrectionService
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from commerce_agent.domain.value_objects.payments import PaymentMethod
from tests.support.commerce.payments.methods import HOME
from tests.support.money.goods import BASE, PACK, SKUS
from tests.support.money.records import Sale
from tests.support.money.steps import VOUCHER, NotNow, Steps, idr, step
from tests.support.money.terms import CUSTOM, CUSTOM_PRICE, SHIPPING

FOLLOWING = {"unfulfilled": "processing", "processing": "shipped", "shipped": "delivered"}
COURIERS = ("JNE", "JNE", "SiCepat")


class OrderSteps(Steps):
    def item(self, sku, quantity):
        if sku == CUSTOM:
            return {"name": CUSTOM, "unit_price": idr(CUSTOM_PRICE), "quantity": quantity}
        chosen = ("Keju", "Topping", self.goods.toppings), ("Sambal", "Saset", self.goods.sachets)
        return {
            "product_id": self.product.id,
            "variant_id": self.variants[sku],
            "options": tuple(OptionRequest(name, group, n) for name, group, n in chosen if n),
            "quantity": self.in_steps(sku, quantity),
        }

    def add_sale(self, order, terms, bill, units):
        model = self.model
        method = order.payment_method
        name = f"O{len(model.sales)}"
        sale = Sale(order.id, name, order.customer_id, method, order.is_pick_up, terms, bill, units)
        sale.placed_at = order.confirmed_at
        sale.pack_count = sale.priced_count = model.pack_count
        model.sales.append(sale)
        self.note(f"{name} {method} {dict(units)} {bill.total}")
        return sale

    async def confirm(self, draft, units, *, has_voucher):
        shown = await self.shop.orders.show(self.tenant, draft.id)
        order = await self.shop.orders.confirm(self.tenant, draft.id, shown.recap)
        terms = replace(
            self.model.terms_on(self.now.date()),
            method=order.payment_method,  # a deposit rules out cash
            shipping=0 if order.is_pick_up else SHIPPING,
            has_voucher=has_voucher,
            code=order.terms.unique_amount,
            balance_code=order.terms.balance_code,
        )
        bill = terms.bill(units)
        # A voucher that gives nothing now is not among the order's terms.
        sale = self.add_sale(order, replace(terms, has_voucher=bill.discount > 0), bill, units)
        sale.has_voucher = has_voucher
        return sale

    @step(9)
    async def place(self, method=None):
        orders = self.shop.orders
        rng = self.rng
        is_small = method == "cod"  # a deposit would rule it out
        method = method or rng.choice(["link", "bank_transfer", "cash", "cod", "cod"])
        units = Counter({k: self.quantity(k, 1, 3) for k in rng.sample(SKUS, rng.randint(1, 2))})
        units += Counter({CUSTOM: rng.choice([0, 0, 0, 1, 2])})
        if is_small:
            units = Counter({k: n % 1 + 1 for k, n in units.items() if k != CUSTOM})
        [customer] = rng.choices(self.customers, (3, 1))
        draft = await orders.open_draft(self.tenant, customer)
        for sku, count in units.items():
            await orders.add(self.tenant, draft.id, OrderItem(**self.item(sku, count)))
        is_sent = method == "cod" or (method != "cash" and rng.random() < 0.3)
        await orders.set_delivery(self.tenant, draft.id, HOME if is_sent else PICK_UP)
        await orders.set_payment_method(self.tenant, draft.id, PaymentMethod(method))
        terms = replace(self.model.terms_on(self.now.date()), has_voucher=rng.random() < 0.5)
        if has_voucher := terms.bill(units).discount > 0:
            await OrderAdjustmentService(self.uow).apply_voucher(self.tenant, draft.id, VOUCHER)
        costs = await self.average_costs()
        sale = await self.confirm(draft, units, has_voucher=self.note(has_voucher))
        assert (await self.unit_costs())[sale.id].items() <= costs.items()
        return sale

    async def sell_the_last_pack(self):
        """Two customers see a recap with it. The second is refused, although some is left."""
        orders = self.shop.orders
        available = await self.set_available(BASE, self.model.pack_count + self.goods.least(BASE))
        first, second = [await orders.open_draft(self.tenant, buyer) for buyer in self.customers]
        for draft in (first, second):
            await orders.add(self.tenant, draft.id, OrderItem(**self.item(PACK, 1)))
            await orders.set_delivery(self.tenant, draft.id, PICK_UP)
            await orders.set_payment_method(self.tenant, draft.id, PaymentMethod.CASH)
        shown = await orders.show(self.tenant, second.id)

        await self.confirm(first, Counter({PACK: 1}), has_voucher=False)
        with pytest.raises(OutOfStock) as refused:
            await orders.confirm(self.tenant, second.id, shown.recap)
        assert refused.value.data == {"sku": PACK, "wanted": 1, "available": 0}

        await orders.cancel(self.tenant, second.id, actor="Dewi")
        await self.set_available(BASE, available)

    async def correct_to(self, sale, units, bill):
        """Correct an order to these units, of which the refunded ones stay as they are."""
        refunded = sale.units - sale.remaining
        wanted = units - refunded
        is_free = sale.state == "paid" and not self.model.paid(sale)
        is_too_cheap = bill.total + sale.rounding <= sale.taken_off()
        if not (wanted and units >= refunded) or is_too_cheap or is_free:
            raise NotNow
        self.note(f"{dict(units)} {bill.total}")
        ids = await self.line_ids(sale)
        items = [ItemChange(line_id=ids[k], quantity=self.in_steps(k, wanted[k])) for k in ids]
        items += [ItemChange(**self.item(k, n)) for k, n in wanted.items() if k not in ids]
        correction = Correction(request=CorrectionRequest(items=tuple(items)), actor="Dewi")
        await CorrectionService(self.uow, shipping=None).correct(self.tenant, sale.id, correction)
        self.model.correct(sale, units, bill)

    @step(7)
    async def correct_items(self):
        """The order costs what its new basket would have cost when it was placed."""
        sale = self.sale("paid", "confirmed", where=lambda s: not s.has_left)
        units = Counter({sku: self.quantity(sku, 0, 3) for sku in SKUS})
        units += Counter({CUSTOM: self.rng.choice([0, 0, 1])}) + (sale.units - sale.remaining)
        earlier = [bill for had, bill in [*sale.baskets, (sale.units, sale.bill)] if had == units]
        await self.correct_to(sale, units, earlier[0] if earlier else sale.terms.bill(units))

    @step(3)
    async def undo_a_correction(self):
        sale = self.sale("paid", "confirmed", where=lambda s: s.baskets and not s.has_left)
        await self.correct_to(sale, *self.rng.choice(sale.baskets))

    @step(2)
    async def collect_later(self, sale=None):
        sale = sale or self.sale("confirmed", where=self.model.due)
        await self.deposits.collect_later(self.tenant, sale.id, actor="Dewi")
        sale.collect_later = True
        sale.cod = 0
        await self.renew_credits(sale)

    async def move(self, sale, stage):
        orders = self.shop.orders
        if stage == "shipped" and sale.method == "cod" and not sale.collect_later:
            sale.courier = self.any_of(*COURIERS)
            sale.tracking = f"{sale.courier} 88001122{sale.name[1:]:0>3}"
            sale.cod = self.model.due(sale) if sale.state == "confirmed" else 0
        ship = partial(orders.ship, tracking=sale.tracking)
        do = {"processing": orders.prepare, "shipped": ship, "delivered": orders.deliver}
        await do[stage](self.tenant, sale.id)
        sale.stage = self.note(stage)
        self.model.note_deliveries()
        await self.replace_credits(sale)

    @step(3)
    async def deliver_by_cod(self, sale=None):
        sale = sale or self.sale("confirmed", where=lambda s: s.method == "cod" and not s.has_left)
        await self.move(sale, "shipped")
        await self.move(sale, "delivered")

    @step(5)
    async def fulfil(self):
        def can_go_on(sale):
            is_free_to_go = sale.is_cash or sale.collect_later
            may = self.model.runs_unpaid(sale) and (is_free_to_go or sale.stage == "unfulfilled")
            return sale.stage in FOLLOWING and (may or sale.state == "paid")

        sale = self.sale("confirmed", "paid", where=can_go_on)
        skips = sale.stage == "unfulfilled" and (sale.is_cash or sale.state == "paid")
        await self.move(
            sale, "shipped" if skips and self.rng.random() < 0.6 else FOLLOWING[sale.stage]
        )

    async def end(self, sale, do, *, keep_deposit):
        await do(self.tenant, sale.id, actor="Dewi", keep_deposit=self.note(keep_deposit))
        self.model.cancel(sale, keep_deposit=keep_deposit)

    @step(1)
    async def cancel_unpaid(self):
        def can_cancel(sale):
            is_back = sale.is_all_back and all(each.arrived for each in sale.parcels)
            has_money = self.model.paid(sale) or self.model.advanced(sale)
            return not has_money and (is_back or not sale.has_left)

        sale = self.sale("confirmed", where=can_cancel)
        await self.end(sale, self.shop.orders.cancel, keep_deposit=False)

    @step(1)
    async def cancel_and_release_the_deposit(self):
        sale = self.sale("confirmed", where=lambda s: not s.has_left and self.model.paid(s))
        await self.end(sale, self.shop.orders.cancel, keep_deposit=False)

    @step(1)
    async def cancel_and_keep_the_deposit(self):
        sale = self.sale("confirmed", where=lambda s: not s.has_left and self.model.paid(s))
        await self.end(sale, self.shop.orders.cancel, keep_deposit=True)

    @step(1)
    async def take_back(self):
        def can_come_back(sale):
            is_waiting = self.model.advanced(sale) or not all(e.arrived for e in sale.parcels)
            return (sale.is_cash or sale.collect_later) and not is_waiting

        sale = self.sale("confirmed", where=can_come_back)
        if not sale.has_left:
            await self.move(sale, "shipped")
        restock = self.any_of(True, False)
        take_back = partial(self.shop.cash.take_back, restock=restock)
        await self.end(sale, take_back, keep_deposit=self.rng.random() < 0.5)
        if not restock:
            sale.taken_back = Counter()
