"""Money, order and stock stay consistent under any sequence of provider statuses.

Every state that any row of events can lead to is looked at once, so all permutations are among the
ways that are walked.
"""

import asyncio
from collections import Counter
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any, Final

import pytest

from commerce_agent.application.ports.payments.gateway import TransactionState, TransactionStatus
from commerce_agent.application.services.payments.endings import cancel_order
from commerce_agent.application.services.payments.outcomes import PaymentOutcome
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.ticket import Ticket
from commerce_agent.domain.services.pricing import Charge, ChargeKind
from commerce_agent.domain.services.sla import Sla
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, PaymentAccountId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.cancellation import CancellationRequest
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentStatus
from commerce_agent.domain.value_objects.tenants.service_rules import (
    DEFAULT_SLA_TARGETS,
    BusinessHours,
)
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money

_S = TransactionState
NOW: Final = datetime(2026, 3, 1, 9, 30, tzinfo=UTC)
TENANT: Final = TenantId(new_id())
SLA: Final = Sla(
    hours=BusinessHours(), targets=DEFAULT_SLA_TARGETS, reopen_within=timedelta(days=7)
)
TOTAL = 130_000
PART = 30_000
ON_HAND = 10
EVENTS: Final = (*_S, "the order is called off", "the hold ends")


@dataclass
class Shop:
    """One order for one unit, its payment, and as much of a unit of work as outcomes need."""

    order: Order
    payment: Payment
    on_hand: int = ON_HAND
    reserved: int = 1
    tickets: dict[str, Ticket] = field(default_factory=dict)

    async def happens(self, event: str, amount: int) -> None:
        if event == "the order is called off":
            if self.order.status is OrderStatus.CONFIRMED:
                wish = CancellationRequest(actor="customer", reason="", at=NOW)
                await cancel_order(self._uow(), self.order, wish, at=NOW)
        elif event == "the hold ends":
            if self.order.is_overdue(NOW) and not self.payment.status.is_open:
                self.order.expire(at=NOW)
                await self.release(self.order)
        else:
            answer = an_answer(self.payment, _S(event), amount)
            outcome = PaymentOutcome(
                uow=self._uow(),
                order=self.order,
                payment=self.payment,
                transaction_status=answer,
                at=NOW,
            )
            await outcome.follow()
        self.order.pull_events()
        self.payment.pull_events()
        self.payment.pull_postings()

    @property
    def standing(self) -> tuple[Any, ...]:
        """Everything on which it depends what happens next."""
        order = self.order
        payment = self.payment
        return (
            *(order.status, order.is_reversed, payment.status, payment.balance, payment.paid_ids),
            *(self.on_hand, self.reserved, frozenset(self.tickets)),
        )

    @property
    def told(self) -> set[str]:
        return {key.rsplit(" ", 1)[-1] for key in self.tickets}

    def _uow(self) -> Any:
        async def nothing(*_: object) -> None: ...

        return SimpleNamespace(
            stock=self,
            tickets=self,
            now=_given(NOW),
            orders=SimpleNamespace(get=_given(self.order), is_replaced=_given(False)),
            payments=SimpleNamespace(of_order=_given([self.payment])),
            ticket_boards=SimpleNamespace(default=_given(SimpleNamespace(id=new_id()))),
            tenants=SimpleNamespace(
                get=_given(SimpleNamespace(id=TENANT, sla=SLA, payment_settings=PaymentSettings()))
            ),
            tx=SimpleNamespace(tenant_id=TENANT, enqueue=nothing),
        )

    async def reserve(self, _: Order) -> None:
        self.reserved += 1

    async def release(self, _: Order) -> None:
        self.reserved -= 1

    async def consume(self, _: Order) -> None:
        self.reserved, self.on_hand = self.reserved - 1, self.on_hand - 1

    async def put_back(self, _: Order) -> None:
        self.on_hand += 1

    async def find_by_source(self, key: str) -> Ticket | None:
        return self.tickets.get(key)

    async def next_number(self, _customer) -> int:
        return len(self.tickets) + 1

    def add(self, ticket: Ticket) -> None:
        assert ticket.source_key is not None
        self.tickets[ticket.source_key] = ticket


def _given(value: Any) -> Any:
    async def answer(*_: object) -> Any:
        return value

    return answer


def a_shop() -> Shop:
    order = Order(
        id=OrderId(new_id()),
        tenant_id=TENANT,
        customer_id=CustomerId(new_id()),
        currency="IDR",
        created_at=NOW,
        status=OrderStatus.CONFIRMED,
        number="KB-1",
        charges=(Charge(ChargeKind.SERVICE, Money(TOTAL, "IDR"), ""),),
        expires_at=NOW,
    )
    payment = Payment.start(
        tenant_id=TENANT,
        order_id=order.id,
        account_id=PaymentAccountId(new_id()),
        is_production=False,
        reference="KB-1-A",
        amount=order.total,
        closes_at=NOW + timedelta(hours=1),
        at=NOW,
    )
    payment.open(url="https://pay.test/1", provider_id="", at=NOW)
    return Shop(order, payment)


def an_answer(payment: Payment, state: TransactionState, amount: int) -> TransactionStatus:
    refunded = {_S.PARTLY_REFUNDED: PART, _S.REFUNDED: amount}.get(state)
    return TransactionStatus(
        reference=payment.reference,
        state=state,
        amount=None if state is _S.UNKNOWN else Money(amount, "IDR"),
        refunded=refunded and Money(refunded, "IDR"),
        provider_id="trx-1",
        raw={},
    )


def check(before: Shop, event: str, amount: int, after: Shop) -> None:
    """What has to hold after each step, wherever it began."""
    order, payment, was, now = (
        *(after.order, after.payment),
        *(before.payment.balance, after.payment.balance),
    )
    # the books
    assert now.captured - now.refunded == now.allocated + now.unapplied
    assert min(now.refunded, now.allocated, now.unapplied) >= 0
    # money comes only by an answer that has it, and goes only by one that takes it back
    has_money = event in set(_S) and _S(event).has_money
    if has_money and not before.payment.status.has_money:
        assert now.captured == was.captured + amount
    elif event in (_S.FAILED, _S.CANCELLED):
        assert now.captured in (was.captured, was.refunded)
    else:
        assert now.captured == was.captured
    assert now.refunded >= was.refunded
    if event == _S.REFUNDED:
        assert now.refunded >= amount
    # the order follows the money, and the goods follow the order
    assert order.status.is_paid == (now.allocated > 0)
    assert order.status.is_paid <= (amount == TOTAL)
    assert after.reserved == (order.status is OrderStatus.CONFIRMED)
    assert after.on_hand == ON_HAND - order.status.is_paid
    assert order.is_reversed <= ("reversed" in after.told)
    # nobody has to find out by themselves
    assert after.tickets or not now.unapplied
    assert "disputed" in after.told or payment.status is not PaymentStatus.DISPUTED


@pytest.mark.slow
@pytest.mark.parametrize("amount", [TOTAL, TOTAL - 1, TOTAL + 1])
def test_all_permutations_of_what_can_happen_leave_money_order_and_goods_agreed(
    amount: int,
) -> None:
    async def walk() -> Counter[OrderStatus]:
        first = a_shop()
        seen = {first.standing}
        ahead = [first]
        while ahead:
            before = ahead.pop()
            for event in EVENTS:
                after = deepcopy(before)
                await after.happens(event, amount)
                check(before, event, amount, after)
                again = deepcopy(after)
                await again.happens(event, amount)
                assert again.standing == after.standing, f"{event} is not the same twice"
                if after.standing not in seen:
                    seen.add(after.standing)
                    ahead.append(after)
        return Counter(standing[0] for standing in seen)

    ends = asyncio.run(walk())

    paid = {OrderStatus.PAID, OrderStatus.REFUNDED} if amount == TOTAL else set()
    assert set(ends) == {
        *(OrderStatus.CONFIRMED, OrderStatus.CANCELLED, OrderStatus.EXPIRED),
        *paid,
    }
