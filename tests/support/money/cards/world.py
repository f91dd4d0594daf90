"""A shop whose chats are read correctly but late, and whose bank reports now and then."""

from collections import Counter, defaultdict
from datetime import timedelta
from functools import partial
from uuid import UUID

from commerce_agent.domain.entities.proposals.content import (
    ProposedLine,
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.payments import ManualMethod
from tests.support.bank.feed_shop import ACCOUNT
from tests.support.commerce.own_number.cards import rp
from tests.support.gateway.orders import SELLING
from tests.support.gateway.work import WorkShop
from tests.support.money.cards.ledger import CASH, TRANSFER, Customer, Ledger, Line, Sale
from tests.support.money.owner.timeline import Timeline

_REGULARS = ("Sari Dewi", "Budi Santoso", "Rina Wati")
_OLD_DEBT = 200_000
_RECEIPTS = """
    SELECT p.id, o.customer_id, p.captured, p.method
    FROM payments p JOIN orders o ON o.id = p.order_id
    WHERE p.tenant_id = $1 ORDER BY p.created_at
"""
_LINKS = """
    SELECT substring(l.text FROM 'R\\d+X'), k.entry_id
    FROM bank_lines l JOIN bank_line_links k ON k.line_id = l.id
    WHERE l.tenant_id = $1 ORDER BY l.paid_at
"""


class ChatWorld(Timeline):
    def __init__(self, store, shop, rng, monkeypatch):
        super().__init__(store, rng, monkeypatch)
        self.ledger = Ledger()
        self.regulars = []
        self._work = WorkShop(store.api, shop, store.db, store.worker.work.database)
        self._unread = defaultdict(list)
        self._unreported = []
        self._bank_balance = 0
        self._links = {}

    async def open(self):
        await super().open()
        methods = {"methods": [TRANSFER, CASH], "bank_accounts": [ACCOUNT]}
        await self.must("PUT", "/payment-methods", methods)
        no_fee = {"shipping": SELLING["shipping"] | {"service_fee": 0}}
        await self.must("PUT", "/selling", SELLING | no_fee)
        self.regulars = [await self.add_customer(name) for name in _REGULARS]

        debtor = self.regulars[0]
        debtor.owes = _OLD_DEBT
        old_debt = {"amount": {"amount": _OLD_DEBT, "currency": "IDR"}}
        await self.must("POST", f"/customers/{debtor.id}/opening-balances", old_debt)

    async def add_customer(self, name):
        key = (await self.must("POST", "/customers", {"name": name}))["id"]
        customer = Customer(name, UUID(key), await self._work.chat({"customer_id": key}))
        self.ledger.customers.append(customer)
        return customer

    def sell(self, customer, price, **terms):
        sale = Sale(price)
        customer.sales.append(sale)
        customer.owes += price
        self.log(f"{customer.name} buys for {price} {terms}")

        line = ProposedLine(name="Kue", quantity=1, agreed_price=rp(price))
        order = ProposedOrder(lines=(line,), delivery=PICK_UP, agreed_at=self.now, **terms)
        self._write(customer, partial(self._propose_order, customer, sale, order))
        return sale

    def receive(self, payment, *, is_named):
        self.ledger.payments.append(payment)
        if not payment.is_for_no_order:
            payment.customer.owes -= payment.amount
        self.log(f"{payment.customer.name} pays {payment.amount}, {payment.method}")
        if payment.method == TRANSFER:
            sender = payment.customer.name.upper() if is_named else ""
            self.credit(payment.amount, sender, Line(payment, is_named))

    def credit(self, amount, sender, line):
        reference = f"R{next(self._numbers)}X"
        self.ledger.lines[reference] = line
        self._bank_balance += amount
        self.log(f"{reference}: {amount} from {sender!r}")
        self._unreported.append(
            {
                "id": reference,
                "account_number": ACCOUNT["number"],
                "booked_at": self.now.isoformat(),
                "amount": amount,
                "balance": self._bank_balance,
                "text": f"TRSF E-BANKING CR {reference} {sender}",
            }
        )

    def mention(self, payment, sale, basis, *, says_amount=True):
        """Write of a payment in the chat. The claim is false unless the shop has received it."""
        self.log(f"{payment.customer.name}'s chat has {payment.amount}, {payment.method}, {basis}")
        content = partial(
            ProposedPayment,
            amount=rp(payment.amount) if says_amount else None,
            method=ManualMethod(payment.method),
            paid_at=self.now,
            basis=basis,
            note="brownies" if payment.is_for_no_order else "",
            is_outside_books=payment.is_for_no_order,
        )
        self._write(payment.customer, partial(self._propose_payment, payment, sale, content))

    async def report_lines(self):
        """A story: the bank reports its new lines."""
        if self._unreported:
            self.log(f"the bank reports {[line['id'] for line in self._unreported]}")
            await self.must("POST", "/bank-lines", {"lines": self._unreported})
            self._unreported = []
            await self.check()
        yield None

    async def check(self, at_hand=None):
        """Assert that each receipt is real money of its customer, and that accounts hold those."""
        ledger = self.ledger
        for receipt_id, *kind in await self.store.db.fetch(_RECEIPTS, self.store.id):
            if payment := ledger.held_by(receipt_id):
                assert tuple(kind) == payment.kind
            else:
                self.log(f"= receipt {receipt_id.hex[-4:]} of {kind[1]}")
                ledger.note_receipt(receipt_id, tuple(kind), at_hand=at_hand)
        for reference, receipt_id in await self.store.db.fetch(_LINKS, self.store.id):
            if self._links.get(reference) != receipt_id:
                self.log(f"= {reference} is receipt {receipt_id.hex[-4:]}")
            self._links[reference] = receipt_id
            ledger.note_link(reference, receipt_id)

        held = Counter()
        for account in (await self.must("GET", "/money-accounts"))["data"]:
            held[account["kind"]] += account["balance"]["amount"]
        assert held == ledger.booked_by_account()

    def _write(self, customer, propose):
        if not self._unread[customer]:
            self.plan(self.now + timedelta(minutes=self.rng.randint(5, 120)), self._read(customer))
        self._unread[customer].append(propose)

    async def _read(self, customer):
        self.log(f"{customer.name}'s chat is read")
        for propose in self._unread.pop(customer):
            await propose()
        yield None

    async def _propose_order(self, customer, sale, order):
        sale.id = await self._work.propose(customer.chat, order)

    async def _propose_payment(self, payment, sale, content):
        order_id = sale and sale.id
        paid = await self.store.db.fetchval("SELECT paid FROM orders WHERE id = $1", order_id)
        proposed = content(order_id=order_id, paid_before=rp(paid or 0))
        card = await self._work.propose(payment.customer.chat, proposed)
        self.ledger.cards[card] = payment if payment in self.ledger.payments else None

    async def _pass_time(self, until):
        await super()._pass_time(until)
        await self.store.work()
