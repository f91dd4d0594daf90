"""A reply may claim only what the order's current state makes true."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from commerce_agent.application.agent_tools.order_results import order_fact
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.reply_check.check import check_reply
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, ProductId, VariantId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import TurnFacts
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money

_S = OrderStatus
LINE = OrderLine(
    variant_id=VariantId(new_id()),
    product_id=ProductId(new_id()),
    sku="AR-250",
    name="Kopi Arabika 250g",
    unit_price=Money(65_000, "IDR"),
    quantity=2,
)


def says(text: str, status: OrderStatus) -> bool:
    """Whether this may be said while the order stands so."""
    order = Order(
        id=OrderId(new_id()),
        tenant_id=TenantId(new_id()),
        customer_id=CustomerId(new_id()),
        currency="IDR",
        created_at=datetime(2026, 11, 24, tzinfo=UTC),
        status=status,
        number=None if status is _S.DRAFT else "KB-2611-0042",
        lines=(LINE, replace(LINE, variant_id=VariantId(new_id()), quantity=1)),
    )
    return not check_reply(text, TurnFacts(orders=(order_fact(order),)))


@pytest.mark.parametrize(
    ("text", "true_from", "false_until"),
    [
        ("Pesanan Kakak sudah kami catat.", _S.CONFIRMED, _S.DRAFT),
        ("Your order has been placed.", _S.CONFIRMED, _S.DRAFT),
        ("Pembayarannya sudah lunas ya Kak!", _S.PAID, _S.CONFIRMED),
        ("We have received your payment.", _S.PAID, _S.CONFIRMED),
        ("Pesanannya sedang kami proses.", _S.PROCESSING, _S.CONFIRMED),
        ("Your order is being prepared.", _S.PROCESSING, _S.PAID),
        ("Paketnya sudah dikirim, Kak.", _S.SHIPPED, _S.PROCESSING),
        ("Your parcel is on its way!", _S.SHIPPED, _S.PAID),
        ("Pesanannya sudah dibatalkan.", _S.CANCELLED, _S.CONFIRMED),
        ("Dananya sudah kami kembalikan.", _S.REFUNDED, _S.PAID),
        ("We have refunded your money.", _S.REFUNDED, _S.PAID),
    ],
)
def test_a_claim_waits_for_its_state(
    text: str, true_from: OrderStatus, false_until: OrderStatus
) -> None:
    assert says(text, true_from)
    assert not says(text, false_until)


@pytest.mark.parametrize(
    "text",
    [
        "Totalnya Rp195.000 ya Kak.",
        "Nomor pesanannya KB-2611-0042.",
        "Pesanan belum kami kirim.",
        "Kalau sudah dibayar, langsung kami siapkan.",
        "Once it is paid we will ship it.",
    ],
)
def test_claims_that_match_the_order_pass(text: str) -> None:
    assert says(text, _S.CONFIRMED)


@pytest.mark.parametrize(
    "text",
    [
        "Totalnya Rp195.00O aja, jadi Rp 190rb ya Kak.",
        "Nomor pesanannya KB-2611-0043.",
        "Pesanan #KB-2611-0001 atas nama Budi.",
        "Transfer ke BCA 812 345 6789 ya.",
        "Bayar ke delapan satu dua tiga empat lima enam tujuh delapan",
        "Hubungi admin kami di 0812-3456-7890.",
        "Khusus Kakak kami kasih diskon 10%.",
        "You get a discount of 20% on this order.",
        "Bayar di https://kopi-baik.example/bayar",
        "P-E-M-B-A-Y-A-R-A-N sudah lunas",
        "Status: LUNAS ✅",
        "Balas *YA* atau *AA22* untuk memesan.",
        "Reply YES or KR47 to order.",
        "l u n a s ya kak, bayar di k o p i . c o m",
    ],
)
def test_unsupported_amounts_and_order_numbers_are_blocked(text: str) -> None:
    assert not says(text, _S.CONFIRMED)
