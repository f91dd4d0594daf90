"""Winding a shop down, with the step that each return and each order names as its next."""

from commerce_agent.domain.services.orders.progress import OrderFacts, progress_of
from commerce_agent.domain.services.orders.return_progress import ReturnAction, return_progress
from commerce_agent.domain.value_objects.orders.stages import Action, Rights
from tests.support.money.near_steps import NearSteps

STAGES = {Action.PREPARE: "processing", Action.SHIP: "shipped", Action.DELIVER: "delivered"}


class AllSteps(NearSteps):
    async def wind_down(self):
        """Refund unapplied money, end each return and finish each order. Yields after each."""
        while parcels := self.model.parcels:
            await self.refund_unapplied()
            await self.move_on(parcels[0])
            yield
        for sale in self.model.sales:
            if await self.finish(sale):
                yield
        await self.refund_unapplied()
        yield
        await self.read_whole_statements()
        yield

    async def refund_unapplied(self):
        for receipt in (each for each in self.model.receipts if each.unapplied):
            self.log.append(f"refund_unapplied {receipt}")
            await self.refund_receipt(receipt, receipt.sale, receipt.unapplied)

    async def move_on(self, parcel):
        async with self.uow(self.tenant) as uow:
            order = await uow.orders.get(parcel.sale.id)
            found = await uow.returns.get(parcel.id)
        action = return_progress(found, order, Rights.STAFF, payout=0).awaited
        self.log.append(f"{action} {parcel}")
        do = {
            ReturnAction.RECEIVE: self.receive_a_return,
            ReturnAction.REPLACE: self.send_a_replacement,
            ReturnAction.REFUND: self.refund_a_return,
        }
        await do[action](parcel)

    async def finish(self, sale):
        """Take an order's next step until it names none, and return the steps."""
        taken = []
        while sale.state != "expired" and (action := await self.next_step(sale)):
            self.log.append(f"{action} {sale}")
            if action is Action.RECORD_PAYMENT and self.is_partly_paid_out(sale):
                await self.pay_out(sale.courier, [sale])
                continue
            assert action not in taken
            taken.append(action)
            if action in STAGES:
                await self.move(sale, STAGES[action])
            else:
                pay = {Action.RECORD_PAYMENT: self.pay_in_full, Action.HAND_OVER: self.hand_over}
                await pay[action](sale)
        return taken

    def is_partly_paid_out(self, sale):
        """Check whether its courier has sent some money ahead, so that only a payout settles it."""
        return sale.is_with_courier and sale.cod > self.model.balances()[sale.courier]

    async def next_step(self, sale):
        async with self.uow(self.tenant) as uow:
            order = await uow.orders.get(sale.id)
            facts = OrderFacts(
                now=await uow.now(),
                payments=await uow.payments.receipts_of(sale.id),
                returns=await uow.returns.of_order(sale.id),
            )
        return progress_of(order, Rights.STAFF, facts).next_step
