"""Transfers from the simulator, which pay an order by the matcher's rule and store no bank line."""

import random
from dataclasses import dataclass
from decimal import Decimal

from commerce_agent.application.services.payments.booking import ReceiptOptions, book_receipts
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.bank_lines.matching import MATCHER
from commerce_agent.domain.services.bank_lines.paying import awaits_transfer, pays_by_itself
from commerce_agent.domain.value_objects.bank_readings import LineSource
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId, new_id


class NoAwaitedTransfer(Conflict):
    code = "no_awaited_transfer"
    message = "This simulated customer has no order that awaits this bank transfer."


class NotATestOrder(Conflict):
    code = "not_a_test_order"
    message = "This order counts in the shop's books, so a simulated transfer cannot pay it."


class NoUniqueCode(Conflict):
    code = "no_unique_code"
    message = (
        "A transfer confirms itself only if its amount has a unique code. Switch the code on"
        " under Ways to pay, and order again."
    )


@dataclass(frozen=True, slots=True)
class SimulatedTransfers:
    """Pays the orders of customers who have written through the simulator only."""

    uow: UnitOfWorkFactory
    rng: random.Random

    async def awaited(self, tenant_id: TenantId, customer_id: CustomerId) -> list[Order]:
        """Return the customer's orders that await a transfer, except those in real books."""
        async with self.uow(tenant_id) as uow:
            if not await uow.conversations.is_simulated(customer_id):
                return []
            orders = await uow.orders.awaiting_proof(customer_id, since=await uow.now())
            awaited = filter(awaits_transfer, orders)
            return [order for order in awaited if not await _is_in_real_books(uow, order)]

    async def send(
        self, tenant_id: TenantId, customer_id: CustomerId, order_id: OrderId, amount: int
    ) -> None:
        """Pay an order's deposit, balance or total. Sending the same again changes nothing.

        Raises `NoAwaitedTransfer`, `NotATestOrder`, `NoUniqueCode`.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.find(order_id)
            is_simulated = await uow.conversations.is_simulated(customer_id)
            if order is None or order.customer_id != customer_id or not is_simulated:
                raise NoAwaitedTransfer
            receipts = await uow.payments.receipts_of(order_id)
            if any(each.is_simulated and each.balance.captured == amount for each in receipts):
                return  # unique codes make a deposit differ from its balance
            if not awaits_transfer(order):
                raise NoAwaitedTransfer
            if await _is_in_real_books(uow, order):
                raise NotATestOrder

            tenant = await uow.tenants.get(tenant_id)
            line = await _unsaved_line(uow, order, amount)
            numbers = [account.number for account in tenant.payment_settings.bank_accounts]
            if not any(
                pays_by_itself(line, order, tenant, number, at=line.paid_at) for number in numbers
            ):
                raise NoAwaitedTransfer if order.has_unique_amount else NoUniqueCode

            options: ReceiptOptions = {"allow_partial": True, "is_simulated": True}
            method = ManualMethod.BANK_TRANSFER
            await book_receipts(
                uow, [(order, None)], method, line.money, MATCHER, options, self.rng
            )
            await uow.commit()


async def _is_in_real_books(uow: UnitOfWork, order: Order) -> bool:
    if order.is_test:
        return False
    return any(not channel.capabilities.simulated for channel in await uow.channels.all())


async def _unsaved_line(uow: UnitOfWork, order: Order, amount: int) -> BankLine:
    """Build the line that a bank would report now. It belongs to no account."""
    now = await uow.now()
    return BankLine(
        tenant_id=order.tenant_id,
        account_id=new_id(),
        amount=Decimal(amount),
        currency=order.currency,
        day=now.date(),
        paid_at=now,
        not_before=now,
        sources=(LineSource.API,),
        created_at=now,
    )
