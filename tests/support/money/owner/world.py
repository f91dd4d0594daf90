"""A shop on a moved clock, the bank that Moota reads for it, and what really happened there."""

from collections import Counter
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial
from uuid import UUID

from commerce_agent.application.services.payments import methods as payment_methods
from commerce_agent.domain.services.payments.unique_codes import choose_code
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.bank import fake_moota
from tests.support.bank.feed_shop import ACCOUNT
from tests.support.commerce.payments.settings import send_proof
from tests.support.gateway.orders import HOME, SELLING
from tests.support.money.owner.timeline import Timeline

READS_EVERY = timedelta(minutes=15)
_UNIT_PRICE = 1_000


@dataclass(eq=False)
class Movement:
    """Money that moved on the bank account."""

    kind: str
    """`transfer`, `settlement`, `payout`, `expense` or `private`."""
    amount: int
    orders: tuple = field(default=(), repr=False)
    case: str = ""
    taps: int = 0


class World(Timeline):
    def __init__(self, store, rng, monkeypatch):
        super().__init__(store, rng, monkeypatch)
        self.movements = {}
        """By the reference that begins each line's text."""
        self.holds = Counter()
        """The shop's money by kind of account, summed without the product."""
        self.spent = 0
        self._last_reading = self.start
        monkeypatch.setattr(payment_methods, "choose_code", self._choose_code)

    async def open(self):
        await super().open()
        methods = {"methods": ["bank_transfer", "cod", "cash"], "bank_accounts": [ACCOUNT]}
        await self.must("PUT", "/payment-methods", methods)
        free_delivery = {"shipping": {"flat_fee": 0}, "most_per_line": 999}
        await self.must("PUT", "/selling", SELLING | free_delivery)
        variant = {"sku": "KUE", "price": _UNIT_PRICE, "stock": 900_000}
        product = await self.must("POST", "/products", {"name": "Kue", "variants": [variant]})
        self._item = {"product_id": product["id"], "variant_id": product["variants"][0]["id"]}
        self.store.moota.read_bank()
        await self.store.connect()

    async def place(self, price, method="bank_transfer", customer=None):
        name = f"Pembeli {next(self._numbers)}"
        customer = customer or (await self.must("POST", "/customers", {"name": name}))["id"]
        body = {
            "customer_id": customer,
            "items": [self._item | {"quantity": price // _UNIT_PRICE}],
            "payment_method": method,
            "delivery": {"method": "pick_up"} if method == "cash" else HOME,
        }
        order = await self.must("POST", "/orders/place", body)
        self.log(f"{order['number']}: {method}, {order['total']['amount']}")
        return order

    def move(self, movement, text):
        reference = f"R{next(self._numbers)}X"
        self.movements[reference] = movement
        self.store.moota.transfer(movement.amount, text.format(reference))
        if movement.kind != "private":
            self.holds["bank"] += movement.amount
        numbers = [order["number"] for order in movement.orders]
        self.log(f"{reference}: {movement.kind} of {movement.amount} {movement.case} {numbers}")

    async def send_proof(self, movement, *, is_read):
        """Let a customer send her receipt. Without a model that can see, its amount is unknown."""
        self.log(f"a proof of {movement.amount}, read: {is_read}")
        await send_proof(
            partial(SqlUnitOfWork, self.store.worker.work.database),
            self.store.id,
            UUID(movement.orders[0]["customer_id"]),
            self.rng.randbytes(8),
            claimed=is_read,
            amount=movement.amount,
        )
        await self.store.work()

    def _choose_code(self, payable, taken, *, seed, at):
        """Choose by the step instead of the order's random id, so that a run can be repeated."""
        return choose_code(payable, taken, seed=len(self.steps) * 7_919, at=at)

    async def _pass_time(self, until):
        """Of Moota's readings until then, make the next if it finds something, and the last."""
        last = until - (until - self.start) % READS_EVERY
        following = self._last_reading + READS_EVERY
        if following < last and self.store.moota.banks[fake_moota.NUMBER].unread:
            await self._read_bank(following)
        if last > self._last_reading:
            await self._read_bank(last)
        await self._move_to(until)

    async def _read_bank(self, at):
        await self._move_to(at)
        await self.store.work()  # orders expire before the reading finds their money
        self._last_reading = at
        self.store.moota.read_bank()
        await self.store.poll()
