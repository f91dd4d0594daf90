"""Changing an order: the allowed states, inherited details and the receipt."""

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.domain.entities.orders.errors import OrderNotChangeable
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.customer_texts.payments import receipt_of
from commerce_agent.domain.services.orders.changes import is_void, start_change
from commerce_agent.domain.services.pricing import Charge, ChargeKind, sum_of
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.pricing import (
    Adjustments,
    Discount,
    Percent,
    StaffDiscount,
)
from shared.kernel.money import Money
from tests.support.commerce.entities import AT, MAJORITY, confirmed


@pytest.mark.parametrize(
    ("state", "reason"),
    [
        ({"status": OrderStatus.PAID}, "paid"),
        ({"status": OrderStatus.EXPIRED}, "not_awaiting_payment"),
        ({"fulfilment_status": FulfilmentStatus.PROCESSING}, "prepared"),
        ({"status": OrderStatus.EXPIRED, "proof_at": AT}, "proof"),
    ],
)
def test_only_an_unpaid_untouched_order_is_changed(state, reason):
    with pytest.raises(OrderNotChangeable) as refused:
        start_change(replace(confirmed(), **state), at=AT)

    assert refused.value.data["reason"] == reason


def test_a_change_is_void_once_a_payment_overtakes_the_originals_cancellation():
    original = confirmed()
    change = start_change(original, at=AT)
    original.request_cancellation(actor="Rina", reason="", at=AT)
    assert not is_void(change, original)

    original.pay(at=AT)

    assert is_void(change, original)


@pytest.mark.parametrize(
    "discount", [Discount(amount_off=25_000), Discount(percent_off=Percent.parse(50))]
)
@pytest.mark.parametrize(("quantity", "off"), [(1, 0), (2, 25_000), (10, 25_000)])
def test_a_staff_discount_neither_grows_nor_covers_a_smaller_order(discount, quantity, off):
    given = Adjustments(discount=StaffDiscount(discount=discount, reason="langganan", actor="Rina"))
    draft = start_change(replace(confirmed(), adjustments=given), at=AT)

    draft.set_quantity(draft.lines[0].id, quantity, max_quantity=MAJORITY, at=AT)

    assert sum_of(draft.charges, ChargeKind.DISCOUNT) == -off


def test_a_receipt_has_every_charge_and_the_included_tax():
    tax = Charge(ChargeKind.TAX, Money(4_545, "IDR"))
    order = replace(confirmed(), included_charges=(tax,))
    assert receipt_of(order, [], "en", timezone="Asia/Jakarta") is None
    order.pay(at=AT)

    receipt = receipt_of(order, [], "id", timezone="Asia/Jakarta")

    for part in ("× 2 – Rp50.000", "Ongkir: Rp12.000", "Rp1.000", "Total: Rp63.000", "Rp4.545"):
        assert part in receipt


def test_a_long_receipt_counts_its_items_and_keeps_its_total():
    order = confirmed()
    order.lines = tuple(replace(order.lines[0], note=f"{n:0200}") for n in range(50))
    order.pay(at=AT)

    receipt = receipt_of(order, [], "id", timezone="Asia/Jakarta")

    assert receipt.splitlines()[1] == "100 barang"
    assert "Total: Rp2.513.000" in receipt


@pytest.mark.parametrize(
    ("stored", "printed"),
    [
        ("12:00+07:00", "02/05/2024"),
        ("12:00+08:00", "02/05/2024"),
        ("19:41+07:00", "02/05/2024 20.41"),
        (None, f"{AT.astimezone(ZoneInfo('Asia/Makassar')):%d/%m/%Y %H.%M}"),
    ],
)
def test_a_receipt_has_the_payments_time_if_it_is_known(stored, printed):
    order = confirmed()
    payment = Payment.record(
        tenant_id=order.tenant_id,
        order_id=order.id,
        is_production=True,
        reference="R",
        amount=order.total,
        received=order.total,
        method=ManualMethod.BANK_TRANSFER,
        actor="Dewi",
        note="",
        paid_at=stored and datetime.fromisoformat(f"2024-05-02T{stored}"),
        at=AT,
    )
    payment.receive(order.total, paid_id="R-1", applied=True, method=payment.method, at=AT)
    order.pay(at=AT)
    payment.refund(1, by_hand=True, at=AT + timedelta(hours=1))

    assert receipt_of(order, [payment], "id", timezone="Asia/Makassar").endswith(printed)
