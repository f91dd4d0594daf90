"""Payment texts are accurate in every payment state."""

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.customer_texts.payments import payment_text
from commerce_agent.domain.services.pricing import Charge, ChargeKind
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, PaymentAccountId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money

NOW = datetime(2026, 3, 1, 9, 30, tzinfo=UTC)
_TENANT = TenantId(new_id())


def an_order(status: OrderStatus, **more: Any) -> Order:
    """It comes to Rp130.000."""
    total = Charge(ChargeKind.SERVICE, Money(130_000, "IDR"), "")
    return Order(
        id=OrderId(new_id()),
        tenant_id=_TENANT,
        customer_id=CustomerId(new_id()),
        currency="IDR",
        created_at=NOW,
        status=status,
        number="KB-1",
        charges=(total,),
        **more,
    )


def a_payment(paid: int = 0, *, applied: bool = True, refunded: int = 0) -> Payment:
    payment = Payment.start(
        tenant_id=_TENANT,
        order_id=OrderId(new_id()),
        account_id=PaymentAccountId(new_id()),
        is_production=False,
        reference="KB-1-A",
        amount=Money(130_000, "IDR"),
        closes_at=NOW + timedelta(hours=1),
        at=NOW,
    )
    if paid:
        payment.receive(Money(paid, "IDR"), paid_id="1", applied=applied, method="", at=NOW)
    if refunded:
        payment.refund(refunded, at=NOW)
    return payment


_S = OrderStatus


@pytest.mark.parametrize(
    ("order", "payments", "said"),
    [
        (an_order(_S.CONFIRMED), [], ["have not received the payment of order *KB-1*"]),
        (an_order(_S.PAID), [a_payment(130_000)], ["have received the payment of order *KB-1*"]),
        (
            an_order(_S.SHIPPED),
            [a_payment(130_000, refunded=20_000)],
            ["have received the payment", "have refunded *Rp20.000*"],
        ),
        (
            an_order(_S.REFUNDED),
            [a_payment(130_000, refunded=130_000)],
            ["called off after it had been paid", "have refunded *Rp130.000*"],
        ),
        (
            an_order(_S.REFUNDED, is_reversed=True),
            [a_payment()],
            ["provider took back"],
        ),
        (an_order(_S.CANCELLED), [a_payment()], ["is cancelled: there is nothing to pay"]),
        (an_order(_S.EXPIRED), [a_payment()], ["time to pay order *KB-1* is over"]),
        (
            an_order(_S.CONFIRMED),
            [a_payment(49_000, applied=False), a_payment()],
            ["*Rp49.000*, which does not match its total of *Rp130.000*"],
        ),
        (
            an_order(_S.CONFIRMED),
            [a_payment(49_000, applied=False, refunded=49_000), a_payment()],
            ["have not received the payment", "have refunded *Rp49.000*"],
        ),
        (
            an_order(_S.PAID),
            [a_payment(130_000), a_payment(130_000, applied=False)],
            ["have received the payment", "have *Rp130.000* that this order does not need"],
        ),
        (
            an_order(_S.CANCELLED),
            [a_payment(130_000, applied=False)],
            ["is cancelled", "have *Rp130.000* that this order does not need"],
        ),
    ],
)
def test_each_payment_state_has_its_sentences(
    order: Order, payments: list[Payment], said: list[str]
) -> None:
    lines = payment_text(order, payments, "en").split("\n")

    assert len(lines) == len(said)
    for line, expected in zip(lines, said, strict=True):
        assert expected in line
    assert len(payment_text(order, payments, "id").split("\n")) == len(said)


def test_a_refund_that_is_due_is_on_its_way_and_not_spare() -> None:
    payment = a_payment(49_000, applied=False)
    payment.ask_refund(49_000, actor="Rina", reason="")

    assert payment_text(an_order(_S.CANCELLED), [payment], "id").split("\n") == [
        "Pesanan *KB-1* sudah dibatalkan, jadi tidak ada yang perlu dibayar.",
        "Pengembalian dana *Rp49.000* sedang diproses.",
    ]
