"""All that an owner can decide. The same choices are her true steps and her mistakes.

Each looks at a shop and returns its taps, or nothing if the shop offers no such choice now.
"""

from datetime import timedelta
from functools import partial
from uuid import UUID, uuid4
from zoneinfo import ZoneInfo

from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.domain.entities.proposals.content import (
    ProposedExpense,
    ProposedLine,
    ProposedOrder,
    ProposedPayday,
    ProposedPayment,
    ProposedRefund,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.orders.deals import DealTerms
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from tests.support.commerce.payments.settings import send_proof
from tests.support.gateway.orders import HOME
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.returns import idr
from tests.support.money.twins.shop import CUSTOMERS, Event, Tap

COUNTED = {"M": 60_000, "L": 70_000, "PCS": 2_400, "KG": 1_100}
"""The usual cost of a step."""
SOLD = ("M", "M", "L", "PCS", "DUS", "KG", "SOTO")
UNPAID = "status = 'confirmed'"
IN_SHOP = "status IN ('confirmed', 'paid') AND fulfilment_status IN ('unfulfilled', 'processing')"
GONE = "status <> 'cancelled' AND fulfilment_status IN ('shipped', 'delivered')"
MAY_LEAVE = "(status = 'paid' OR collect_later OR payment_method = 'cod')"
COD_SENT = f"{UNPAID} AND payment_method = 'cod' AND {GONE}"
TO_HAND_OVER = f"{IN_SHOP} AND is_recorded AND created_at < now() - interval '1 day'"
_DIFFERENCES = {
    "part": -30_000,
    "waive": -20_000,
    "fee": -2_500,
    "rounding": -500,
    "change": 5_000,
    "debts": 20_000,
    "keep": 30_000,
}
"""By how much the money is off, for each answer."""
_RETURN_STEPS = {
    "approve": "requested",
    "refuse": "requested",
    "cancel": "approved",
    "receive": "approved",
    "refund": "received",
    "replace": "received",
    "close": "received",
}


class Choices:
    def __init__(self, shop, rng):
        self.shop = shop
        self.rng = rng

    def all(self):
        """Return each choice by its name."""
        named = {name: getattr(self, name) for name in vars(Choices) if name[0] != "_"}
        del named["all"]
        for step in _RETURN_STEPS:
            named[f"{step}_return"] = partial(self._return_step, step)
        return named

    # Sales

    async def counter_sale(self):
        skus = dict.fromkeys(self.rng.sample(SOLD, 2))
        form = {
            "order_id": "<new>",
            "product": [f"<product:{sku}>" for sku in skus],
            "variant": [f"<{sku}>" for sku in skus],
            "quantity": ["1,35" if sku == "KG" else self.rng.randint(1, 3) for sku in skus],
            "paid_now": self.rng.choice(["cash", "cash", "tab"]),
        }
        if form["paid_now"] == "tab" or self.rng.random() < 0.5:
            form["customer"] = self._customer()
        return [Tap("/console/orders/new", form)]

    async def typed_order(self):
        return [self._place(self.rng.choice(["bank_transfer", "bank_transfer", "cash", "cod"]))]

    async def sent_cod(self):
        sale = self._place("cod")
        return [sale, Tap(f"/orders/{sale.made('order_id')}/ship")]

    async def old_debt(self):
        return [Tap(f"/customers/{self._customer()}/opening-balances", {"amount": self._money()})]

    async def correct_old_debt(self):
        debt = await self._order(f"{UNPAID} AND is_opening_balance")
        return self._on(debt, "correct-opening-balance", amount=self._money())

    async def correct_sale(self):
        order = await self._order(f"{IN_SHOP} AND NOT is_opening_balance")
        line = order and await self._line_of(order)
        quantity = self.rng.randint(1, 6)
        return self._on(order, "corrections", items=[{"line_id": line, "quantity": quantity}])

    async def cancel(self):
        order = await self._order(f"{UNPAID} AND {IN_SHOP}")
        is_kept = bool(order and order["paid"]) and self.rng.random() < 0.5
        return self._on(order, "cancel", keep_deposit=is_kept)

    async def pack(self):
        return self._on(await self._order(f"{IN_SHOP} AND {MAY_LEAVE}"), "prepare")

    async def ship(self):
        return self._on(await self._order(f"{IN_SHOP} AND {MAY_LEAVE}"), "ship")

    async def deliver(self):
        return self._on(await self._order(f"{GONE} AND fulfilment_status = 'shipped'"), "deliver")

    async def hand_over_for_cash(self):
        order = await self._order(f"{UNPAID} AND {IN_SHOP} AND payment_method = 'cash'")
        return self._on(order, "hand-over")

    async def tick_hand_over(self):
        order = await self._order(TO_HAND_OVER)
        ticked = {"listed": order and order["name"], "ticked_again": order and order["name"]}
        return order and [Tap("/console/proposals/batch", ticked)]

    async def untick_hand_over(self):
        order = await self._order(TO_HAND_OVER)
        return order and [Tap("/console/proposals/batch", {"listed": order["name"]})]

    async def give_credit(self):
        due_at = utc_now() + timedelta(days=self.rng.randint(3, 30))
        return self._on(await self._order(UNPAID), "collect-later", due_at=due_at.isoformat())

    async def parcel_comes_back(self):
        order = await self._order(f"{COD_SENT} AND fulfilment_status = 'shipped'")
        return self._on(order, "return", restock=self.rng.random() < 0.7)

    # Customers' money

    async def pay(self):
        order = await self._order(UNPAID)
        return order and self._receipt(order, order["outstanding"])

    async def instalment(self):
        order = await self._order(f"{UNPAID} AND outstanding > 9000")
        return order and self._receipt(order, self._part(order), allow_partial=True)

    async def overpay(self):
        order = await self._order(UNPAID)
        return order and self._receipt(order, order["outstanding"] + 25_000, allow_overpayment=True)

    async def pay_rounded(self):
        order = await self._order(f"{UNPAID} AND mod(outstanding, 1000) > 0")
        amount = order and order["outstanding"] + -order["outstanding"] % 1_000
        body = {"method": "bank_transfer", "amount": idr(amount), "accept_near": True}
        return self._on(order, "record-payment", **body)

    async def answer_difference(self):
        order = await self._order(f"{UNPAID} AND outstanding > 50000 AND payment_method <> 'cod'")
        if not order:
            return None
        answer = self.rng.choice([*_DIFFERENCES])
        form = {"amount": order["outstanding"] + _DIFFERENCES[answer], "answer": answer}
        form["method"] = "bank_transfer" if answer == "fee" else "cash"
        return [Tap(f"/console/orders/{order['name']}/record-payment", form)]

    async def pay_debts(self):
        order = await self._order(f"{UNPAID} AND collect_later AND outstanding > 9000")
        if not order:
            return None
        body = {"method": "cash", "amount": idr(order["outstanding"]), "allow_partial": True}
        return [Tap(f"/customers/{self.shop.name_of(order['customer_id'])}/record-payment", body)]

    async def waive(self):
        order = await self._order(f"{UNPAID} AND (paid > 0 OR {GONE})")
        return order and [Tap(f"/console/orders/{order['name']}/waive", {"reason": "langganan"})]

    async def correct_payment(self):
        payment = await self._pick("payments", "status = 'paid'")
        if not payment:
            return None
        method = "bank_transfer" if payment["method"] == "cash" else "cash"
        return [Tap(f"/payments/{payment['name']}/correct", {"method": method})]

    async def use_held_money(self):
        holders = "SELECT customer_id FROM orders o JOIN payments p ON p.order_id = o.id"
        holders += " WHERE p.tenant_id = $1 AND unapplied > 0"
        order = await self._order(f"{UNPAID} AND customer_id IN ({holders})")
        customer = order and self.shop.name_of(order["customer_id"])
        if not customer:
            return None
        held = customer.replace("<", "<held:")
        return [Tap(f"/payments/{held}/apply", {"order_id": order["name"]})]

    async def refund(self):
        order = await self._order("status IN ('paid', 'delivered') AND NOT is_opening_balance")
        line = order and await self._line_of(order)
        body = {"by_hand": True, "items": [{"line_id": line, "quantity": 1}]}
        return order and [Tap(f"/v1/crm/orders/{order['name']}/refund", body)]

    async def decide_proof(self):
        order = await self._order(f"{UNPAID} AND proof_at IS NOT NULL")
        if self.rng.random() < 0.5:
            return self._on(order, "reject-proof", reason="belum masuk")
        return self._on(order, "approve-proof")

    async def decline_change(self):
        order = await self._order(f"{UNPAID} AND payment_question_at IS NOT NULL")
        return self._on(order, "correction-request/decline", reason="habis")

    async def approve_deal(self):
        order = await self._order(f"{UNPAID} AND deal ->> 'status' = 'waiting'")
        return self._on(order, "deal/approve")

    async def answer_unpaid(self):
        order = await self._order(f"{UNPAID} AND payment_question_at IS NOT NULL")
        if not order:
            return None
        path = f"/console/orders/{order['name']}/decisions/payment_question/decline"
        return [Tap(path, {"version": order["version"]})]

    async def ignore_proof(self):
        query = "SELECT id FROM unmatched_proofs WHERE tenant_id = $1 AND dismissed_at IS NULL"
        proofs = await self.shop.fetch(query)
        return proofs and [Tap(f"/console/payments/proofs/{proofs[0][0]}/dismiss")]

    # What customers do, which is never a mistake

    async def proof_arrives(self):
        name = f"Wati{len(self.shop.chats)}"

        async def send(shop):
            await send_proof(shop.uow, shop.shop.id, UUID(shop.ids[f"<{name}>"]), claimed=True)

        return [
            Event(f"{name} writes", lambda shop: shop.add_customer(name)),
            self._place("bank_transfer", f"<{name}>"),
            Event(f"{name} sends a proof", send),
        ]

    async def questions_arrive(self):
        name = f"Wati{len(self.shop.chats)}"
        sale = self._place("bank_transfer")

        async def write(shop):
            await shop.add_customer(name)
            customer_id = UUID(shop.ids[f"<{name}>"])
            await send_proof(shop.uow, shop.shop.id, customer_id, name.encode(), claimed=True)

        async def ask(shop):
            order_id = UUID(shop.ids[sale.made("order_id")])
            wanted = CorrectionRequest(recipient_name="Dewi")
            await CorrectionRequests(shop.uow).request_correction(shop.shop.id, order_id, wanted)
            async with shop.uow(shop.shop.id) as uow:
                (await uow.orders.get(order_id)).open_payment_question(at=await uow.now())
                await uow.commit()

        return [Event(f"{name} sends a proof for no order", write), sale, Event("she asks", ask)]

    async def deal_arrives(self):
        sale = self._place("bank_transfer")
        terms = DealTerms(pay_on=(utc_now() + timedelta(days=20)).date())

        async def ask(shop):
            order_id = UUID(shop.ids[sale.made("order_id")])
            await DealService(shop.uow).propose(shop.shop.id, order_id, terms)

        return [sale, Event("she asks to pay later", ask)]

    async def chat_shows_old_sale(self):
        return await self.chat_shows_sale(days_ago=2)

    async def chat_shows_sale(self, days_ago=0):
        customer = self._customer()
        card, paid_card = self._card_name(), self._card_name()
        sku = self.rng.choice("ML")
        quantity = self.rng.randint(1, 3)
        terms = {name: self.rng.random() < 0.4 for name in ("is_handed_over", "on_credit")}
        terms["is_handed_over"] &= not days_ago
        paid = 0 if days_ago else self.rng.choice([0, 50_000, 100_000])

        async def read(shop):
            line = ProposedLine(
                name=sku,
                quantity=quantity,
                product_id=UUID(shop.ids[f"<product:{sku}>"]),
                variant_id=UUID(shop.ids[f"<{sku}>"]),
            )
            agreed_at = utc_now() - timedelta(days=days_ago)
            sale = ProposedOrder(lines=(line,), delivery=PICK_UP, agreed_at=agreed_at, **terms)
            order_id = await _propose(shop, customer, card, sale)
            if paid:
                await _propose(shop, customer, paid_card, _cash(order_id, paid))

        text = f"{card} {customer} buys {quantity} {sku} {terms}, {paid_card} pays {paid}"
        return [Event(text, read)]

    async def chat_shows_payment(self):
        order = await self._order(f"{UNPAID} AND outstanding > 9000")
        if not (order and self.shop.name_of(order["customer_id"])):
            return None
        card = self._card_name()
        amount = self.rng.choice([order["outstanding"], self._part(order)])

        async def read(shop):
            order_id = UUID(await shop.id_of(order["name"]))
            content = _cash(order_id, amount, before=order["paid"])
            await _propose(shop, self.shop.name_of(order["customer_id"]), card, content)

        return [Event(f"{card} pays {amount} for {order['name']}", read)]

    async def chat_shows_purchases(self):
        """A new supplier is paid in part, and then agrees to another day."""
        name = f"Koh{len(self.shop.chats)}"
        total = self._money()["amount"]
        paid = Money(total // 3 + 1, "IDR")
        bought = ProposedExpense(
            at=utc_now(), total=Money(total, "IDR"), paid=paid, method=ManualMethod.CASH
        )
        later = ProposedExpense(at=utc_now(), pay_by=utc_now() + timedelta(days=9))
        cards = {self._card_name(): bought, self._card_name(): later}

        async def read(shop):
            await shop.add_customer(name)
            for card, content in cards.items():
                await _propose(shop, f"<{name}>", card, content)

        return [Event(f"{name} sells for {total}", read)]

    async def chat_shows_refund(self):
        order = await self._order(f"{UNPAID} AND {IN_SHOP} AND paid > 0")
        amount = order and Money(order["paid"], "IDR")
        return self._further(order, partial(ProposedRefund, amount=amount, cancels=True))

    async def chat_shows_payday(self):
        pay_by = utc_now() + timedelta(days=self.rng.randint(3, 30))
        order = await self._order(f"{UNPAID} AND collect_later")
        return self._further(order, partial(ProposedPayday, pay_by=pay_by))

    def _further(self, order, kind):
        customer = order and self.shop.name_of(order["customer_id"])
        card = self._card_name()

        async def read(shop):
            content = kind(at=utc_now(), order_id=UUID(await shop.id_of(order["name"])))
            await _propose(shop, customer, card, content)

        return customer and [Event(f"{card} is a {kind.func.kind} for {order['name']}", read)]

    # Cards

    async def record_purchases(self):
        first = await self._card("kind = 'expense' AND content ? 'total'")
        theirs = f"conversation_id = '{first and first['conversation_id']}'"
        later = first and await self._card(f"{theirs} AND content ? 'pay_by'")
        return later and [Tap(f"/console/proposals/{e['name']}/accept") for e in (first, later)]

    async def record_card(self):
        card = await self._card("true")
        form = {"distinct_from": "<all>"}
        if card and card["kind"] == "order" and self.rng.random() < 0.7:
            pays = f"kind = 'payment' AND content::text LIKE '%{card['id']}%'"
            payment = await self._card(pays)
            form |= {"payment": payment["name"]} if payment else {}
        return card and [Tap(f"/console/proposals/{card['name']}/accept", form)]

    async def dismiss_card(self):
        card = await self._card("true")
        return card and [Tap(f"/console/proposals/{card['name']}/dismiss")]

    async def dismiss_paid_sale(self):
        paid = "SELECT content ->> 'order_id' FROM proposals WHERE status = 'open'"
        card = await self._card(f"kind = 'order' AND id::text IN ({paid})")
        return card and [Tap(f"/console/proposals/{card['name']}/dismiss")]

    async def match_card(self):
        card = await self._card("kind = 'order'")
        chat_id = card and card["conversation_id"]
        hers = f"(SELECT customer_id FROM conversations WHERE id = '{chat_id}')"
        order = card and await self._order(f"status <> 'cancelled' AND customer_id = {hers}")
        return order and [Tap(f"/console/proposals/{card['name']}/dismiss?same_as={order['name']}")]

    # Returns

    async def request_return(self):
        request = await self._return_request()
        return request and [Tap("/returns", request)]

    async def goods_come_back(self):
        request = await self._return_request()
        if not request:
            return None
        asked = Tap("/returns", request)
        path = f"/returns/{asked.made('return_id')}"
        return [asked, Tap(f"{path}/approve"), Tap(f"{path}/receive")]

    async def counter_return(self):
        request = await self._return_request()
        return request and [Tap("/returns/counter", request | {"by_hand": True})]

    # Stock

    async def receive_goods(self):
        sku = self.rng.choice([*COUNTED])
        item = {"sku": sku, "quantity": self.rng.randint(20, 200), "cost": self._cost(sku)}
        return [Tap("/stock/receipts", {"items": [item]})]

    async def count_shelf(self):
        sku = self.rng.choice(["M", "L", "PCS"])
        product_id = UUID(self.shop.ids[f"<product:{sku}>"])
        async with self.shop.uow(self.shop.shop.id) as uow:
            shelf = (await uow.stock.shelves([product_id]))[UUID(self.shop.ids[f"<{sku}>"])]
        found = int(shelf.units) - self.rng.randint(1, 9)
        form = {"product": f"<product:{sku}>", f"stock-<{sku}>": found}
        return [Tap("/console/products/bulk", form)]

    async def record_loss(self):
        [count] = await self.count_shelf()
        return [count, Tap("/console/products/stock/losses", {"count": count.made("movement_id")})]

    async def set_on_hand(self):
        return self._change("KG", on_hand=self.rng.randint(3_000, 5_000), stock_reason="stocktake")

    async def sell_elsewhere(self):
        form = {"receipt_id": "<new>", "units-<M>": self.rng.randint(1, 5)}
        return [Tap("/console/products/stock/<product:M>/sold", form)]

    async def set_cost(self):
        sku = self.rng.choice([*COUNTED])
        return self._change(sku, cost=self._cost(sku))

    async def set_price(self):
        return self._change(self.rng.choice("ML"), price=idr(self.rng.randint(100, 140) * 1_000))

    async def sell_out(self):
        variant = await self._soto()
        return self._change("SOTO", sold_out_today=not variant["sold_out_today"])

    async def set_stock_mode(self):
        is_made = (await self._soto())["stock_mode"] == "made_to_order"
        return self._change("SOTO", stock_mode="not_counted" if is_made else "made_to_order")

    # The shop's own money

    async def expense(self):
        method = self.rng.choice(["cash", "bank_transfer"])
        return [Tap("/expenses", {"amount": self._money(), "category": "rent", "method": method})]

    async def move(self):
        body = {"from_account_id": "<cash>", "to_account_id": "<bank>", "fee": idr(2_500)}
        return [Tap("/money-accounts/moves", body | {"amount": self._money()})]

    async def income(self):
        return [Tap("/money-accounts/income", {"amount": self._money(), "account_id": "<bank>"})]

    async def set_opening_balance(self):
        path = f"/money-accounts/{self.rng.choice(['<cash>', '<bank>'])}/opening-balance"
        return [Tap(path, {"amount": self._money(), "day": f"{_today()}"}, "PUT")]

    async def take_opening_balance(self):
        return [*await self.statement(), Tap("/bank-comparisons/<bank>/opening-balance")]

    async def payout(self):
        order = await self._order(COD_SENT)
        return order and [self._payout(order, fee=self.rng.choice([0, 3_000]))]

    async def payout_lacks_its_fee(self):
        order = await self._order(COD_SENT)
        if not order:
            return None
        payout = self._payout(order, fee=0)
        added, line = self._bank_line(order["outstanding"] - 2_000, "PENCAIRAN COD JNE ")
        path = f"/console/payments/bank/lines/{line}/payout-fee?candidate={payout.made('entry_id')}"
        return [payout, added, Tap(path, {"fee_includes_shipping": False})]

    # Bank lines

    async def statement(self):
        day = f"{_today():%d/%m/%Y}"
        debit, credit = self._money()["amount"], self._money()["amount"]
        balance = self.rng.randint(1_000, 9_000) * 1_000
        file = (
            f"No. Rekening,=,'{ACCOUNT['number']}\n\nTanggal,Keterangan,Cabang,Jumlah,,Saldo\n"
            f"'{day},{self._reference()},'0000,{debit}.00,DB,{balance}.00\n"
            f"'{day},{self._reference()},'0000,{credit}.00,CR,{balance + credit}.00\n"
        )
        return [Tap("/bank-lines/import", file)]

    async def line_pays_order(self):
        order = await self._order(f"{UNPAID} AND payment_method = 'bank_transfer'")
        if not order:
            return None
        added, line = self._bank_line(order["outstanding"])
        return [added, Tap(f"/bank-lines/{line}/apply", {"orders": [{"order_id": order["name"]}]})]

    async def book_line(self):
        line = await self._open_line()
        if not line:
            return None
        kind = "income" if line["amount"]["amount"] > 0 else "expense"
        form = {"category": "other"} if kind == "expense" else {}
        return [Tap(f"/console/payments/bank/lines/{line['name']}/{kind}", form)]

    async def mark_line_private(self):
        line = await self._open_line()
        return line and [Tap(f"/bank-lines/{line['name']}/private")]

    async def dismiss_line(self):
        line = await self._open_line()
        return line and [Tap(f"/bank-lines/{line['name']}/dismiss")]

    def _customer(self):
        return f"<{self.rng.choice(CUSTOMERS)}>"

    def _money(self):
        return idr(self.rng.randint(200, 3_000) * 100)

    def _cost(self, sku):
        return idr(COUNTED[sku] * self.rng.randint(70, 130) // 100)

    def _part(self, order):
        return order["outstanding"] * self.rng.randint(20, 70) // 100_000 * 1_000

    def _reference(self):
        return f"R{self.rng.randrange(10**6)}X"

    def _card_name(self):
        return f"<card:{self.rng.randrange(10**6)}>"

    def _place(self, method, customer=None):
        items = [
            {"product_id": f"<product:{sku}>", "variant_id": f"<{sku}>"}
            | {"quantity": self.rng.randint(15, 45) if sku == "KG" else self.rng.randint(1, 3)}
            for sku in dict.fromkeys([self.rng.choice("ML"), self.rng.choice(SOLD)])
        ]
        body = {"customer_id": customer or self._customer(), "items": items}
        delivery = {"method": "pick_up"} if method == "cash" else HOME
        return Tap("/orders/place", body | {"payment_method": method, "delivery": delivery})

    def _on(self, order, action, **body):
        return order and [Tap(f"/orders/{order['name']}/{action}", body)]

    def _receipt(self, order, amount, **options):
        method = self.rng.choice(["cash", "bank_transfer"])
        return self._on(order, "record-payment", method=method, amount=idr(amount), **options)

    def _change(self, sku, **fields):
        return [Tap(f"/products/<product:{sku}>/variants/<{sku}>", fields, "PATCH")]

    def _payout(self, order, fee):
        body = {"amount": idr(order["outstanding"] - fee), "parcels": [order["name"]]}
        body |= {"fee": idr(fee), "fee_includes_shipping": False} if fee else {}
        return Tap("/courier-payouts", body | {"account_id": "<bank>"})

    def _bank_line(self, amount, sender=""):
        text = self._reference()
        line = {"id": text, "text": sender + text, "account_number": ACCOUNT["number"]}
        line |= {"amount": idr(amount), "booked_at": utc_now().isoformat()}
        return Tap("/bank-lines", {"lines": [line]}), f"<line:{text}>"

    async def _soto(self):
        product = await self.shop.api.must("GET", f"/products/{self.shop.ids['<product:SOTO>']}")
        return product["variants"][0]

    async def _open_line(self):
        lines = (await self.shop.api.must("GET", "/bank-lines?limit=100"))["data"]
        lines = [line for line in lines if not (line["is_explained"] or line["is_private"])]
        line = lines and self.rng.choice(sorted(lines, key=lambda line: line["text"]))
        return line and line | {"name": f"<line:{line['text'].split()[-1]}>"}

    async def _pick(self, table, where, key="id"):
        """Return one of the five newest rows that fit and have a name, with that ``name``."""
        query = f"SELECT *, {key} AS key FROM {table} WHERE tenant_id = $1 AND {where} ORDER BY id"
        rows = [
            dict(row, name=self.shop.name_of(row["key"])) for row in await self.shop.fetch(query)
        ]
        named = [row for row in rows if row["name"]]
        return named and self.rng.choice(named[-5:])

    async def _order(self, where):
        return await self._pick("orders", f"NOT is_voided AND {where}")

    async def _card(self, where):
        card_ids = ",".join(str(card.id) for card in await self.shop.cards())
        is_open = f"id = ANY('{{{card_ids}}}')"
        return await self._pick("proposals", f"{is_open} AND {where}", "quoted_ids[1]")

    async def _line_of(self, order):
        query = "SELECT sku FROM order_lines WHERE tenant_id = $1 AND order_id = $2 ORDER BY sku"
        return f"<{self.rng.choice(await self.shop.fetch(query, order['id']))[0]}>"

    async def _return_request(self):
        order = await self._order(f"{GONE} AND status <> 'refunded' AND NOT is_opening_balance")
        if not order:
            return None
        item = {"line_id": await self._line_of(order), "quantity": 1, "reason": "too_small"}
        if item["line_id"] in ("<M>", "<L>") and self.rng.random() < 0.6:
            item["wanted_variant_id"] = "<L>" if item["line_id"] == "<M>" else "<M>"
        return {"order_id": order["name"], "items": [item]}

    async def _return_step(self, step):
        condition = f"status = '{_RETURN_STEPS[step]}'"
        found = await self._pick("returns", condition)
        body = {"by_hand": True} if step == "refund" else {}
        return found and [Tap(f"/returns/{found['name']}/{step}", body)]


def _today():
    return utc_now().astimezone(ZoneInfo("Asia/Jakarta")).date()


def _cash(order_id, amount, before=0):
    return ProposedPayment(
        order_id=order_id,
        amount=Money(amount, "IDR"),
        method=ManualMethod.CASH,
        paid_at=utc_now(),
        paid_before=Money(before, "IDR"),
    )


async def _propose(shop, customer, name, content):
    """Store a card as a reading would. It is found again by the message that it quotes."""
    message_id = uuid4()
    shop.ids[name] = str(message_id)
    async with shop.uow(shop.shop.id) as uow:
        proposal = Proposal.create(
            tenant_id=shop.shop.id,
            conversation_id=shop.chats[customer].id,
            content=content,
            quoted_ids=(message_id,),
            at=await uow.now(),
        )
        uow.proposals.add(proposal)
        await uow.commit()
    return proposal.id
