"""What customers, couriers and the household do with money. A story yields its pauses."""

from datetime import timedelta

from tests.support.money.owner.world import Movement

_CREDIT = "TRSF E-BANKING CR {} SARI"
_PRIVATE_CREDIT = "TRSF E-BANKING CR {} BUDI"
_DEBIT = "TRSF E-BANKING DB {}"
_ROUND_SUMS = (50_000, 100_000, 150_000, 200_000, 500_000, 1_000_000)


def _total(*orders):
    return sum(order["total"]["amount"] for order in orders)


class Stories:
    """A hasty owner records some money before its line, by the amounts that the forms suggest."""

    def __init__(self, world, owner, *, prices, haste):
        self.world = world
        self.owner = owner
        self.rng = world.rng
        self.prices = prices
        self.haste = haste

    def exact(self):
        return self._transfer("exact")

    def without_the_code(self):
        return self._transfer("without the code", sends=lambda total: total // 1_000 * 1_000)

    def rounded_up(self):
        return self._transfer("rounded up", sends=lambda total: total // 1_000 * 1_000 + 1_000)

    def for_two_orders(self):
        return self._transfer("for two orders", count=2)

    def at_once(self):
        return self._transfer("at once", after=timedelta(seconds=20))

    def late(self):
        return self._transfer("late", after=self._minutes(200, 36 * 60))

    async def never_paid(self):
        await self.world.place(self._price())
        yield None

    async def cash_sale(self):
        order = await self.world.place(self._price(), "cash")
        yield self._minutes(10, 300)
        await self._take(order, "cash")

    async def qris_day(self):
        orders = [await self.world.place(self._price(), "cash") for _ in range(2)]
        for order in orders:
            await self._take(order, "qris")
        sold_at = self.world.now
        yield sold_at.replace(hour=6) + timedelta(days=1) - sold_at
        gross = _total(*orders)
        fee = gross * 7 // 1_000
        self.world.holds["qris"] -= gross
        self.world.spent += fee
        text = f"KR OTOMATIS TANGGAL :{sold_at:%d/%m} MID : 01 {{}} QR : {gross}.00 DDR: {fee}.00"
        self.world.move(Movement("settlement", gross - fee), text)

    async def payout(self):
        parcels = [await self._delivered_parcel() for _ in range(3)]
        yield timedelta(days=1)
        self.world.holds["courier"] -= _total(*parcels)
        net = [_total(parcel) * 97 // 100 for parcel in parcels]
        self.world.move(Movement("payout", sum(net), parcels), "PENCAIRAN COD JNE {}")
        if self._is_hasty():
            for parcel, amount in zip(parcels, net, strict=True):
                yield self._minutes(0, 60)
                await self.owner.record_remittance(parcel, amount)

    async def expense(self):
        amount = self._spend("recorded")
        yield self._minutes(1, 30)
        await self.owner.record_expense(amount)

    async def unrecorded_expense(self):
        self._spend("unrecorded")
        yield None

    async def private_debit(self):
        amount = self.rng.choice([*_ROUND_SUMS, *self.rng.sample(range(9_500, 300_000, 500), 6)])
        self.world.move(Movement("private", -amount), _DEBIT)
        yield None

    async def private_credit(self):
        amount = self.rng.choice(_ROUND_SUMS[-2:])
        self.world.move(Movement("private", amount), _PRIVATE_CREDIT)
        yield None

    async def private_credit_beside_a_cash_order(self):
        price = max(self.prices) + 50_000
        order = await self.world.place(price, "cash")
        yield self._minutes(1, 30)
        self.world.move(Movement("private", price), _PRIVATE_CREDIT)
        yield self._minutes(60, 600)
        await self._take(order, "cash")

    async def private_credit_beside_a_transfer_order(self):
        price = max(self.prices) + 60_000
        await self.world.place(price)
        yield self._minutes(1, 30)
        self.world.move(Movement("private", price), _PRIVATE_CREDIT)

    async def _transfer(self, case, *, sends=int, count=1, after=None):
        orders = [await self.world.place(self._price())]
        customer = orders[0]["customer_id"]
        orders += [
            await self.world.place(self._price(), customer=customer) for _ in range(1, count)
        ]
        yield after or self._minutes(3, 170)
        movement = Movement("transfer", sends(_total(*orders)), orders, case)
        self.world.move(movement, _CREDIT)
        if self.rng.random() < 0.7:
            await self.world.send_proof(movement, is_read=self.rng.random() < 0.5)
        if self._is_hasty():
            yield self._minutes(0, 30)
            await self.owner.record_transfer(movement)
        if not self.haste:
            yield self._minutes(20, 90)
            await self.owner.explain_lines(only=movement)

    async def _delivered_parcel(self):
        order = await self.world.place(self._price(), "cod")
        tracking = {"tracking": f"JNE {self.rng.randrange(10**12):012}"}
        await self.world.must("POST", f"/orders/{order['id']}/ship", tracking)
        await self.world.must("POST", f"/orders/{order['id']}/deliver")
        self.world.holds["courier"] += _total(order)
        return order

    async def _take(self, order, method):
        receipt = {"method": method, "amount": order["total"]}
        await self.world.must("POST", f"/orders/{order['id']}/record-payment", receipt)
        self.world.holds[method] += _total(order)

    def _spend(self, case):
        amount = self.rng.randrange(20_000, 400_000, 5_000)
        self.world.spent += amount
        self.world.move(Movement("expense", -amount, case=case), _DEBIT)
        return amount

    def _price(self):
        return self.rng.choice(self.prices)

    def _minutes(self, least, most):
        return timedelta(minutes=self.rng.randint(least, most), seconds=5)

    def _is_hasty(self):
        return self.rng.random() < self.haste
