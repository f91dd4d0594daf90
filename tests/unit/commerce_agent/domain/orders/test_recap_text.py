"""A recap is short, and names all that a yes covers."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from commerce_agent.domain.services.customer_texts.orders import (
    deadline_text,
    order_text,
    recap_text,
    receipt_text,
)
from commerce_agent.domain.services.customer_texts.payment_methods import either_method
from commerce_agent.domain.services.payments.rules import PaymentOffer
from commerce_agent.domain.services.pricing import PriceTerms
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod, ShippingQuote
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Adjustments, AppliedVoucher, Discount
from shared.kernel.ids import new_id
from tests.support.commerce.entities import a_draft

AT = datetime(2026, 3, 1, 10, tzinfo=UTC)
HOME = Delivery(
    method=DeliveryMethod.SHIPPING,
    address="Jl. Kenari 14\nUmbulharjo",
    region="Umbulharjo, Kota Yogyakarta",
    recipient_name="Rina",
    recipient_phone="081234567890",
)
JNE = ShippingQuote(
    name="JNE REG", fee=10_000, address=HOME.address, grams=1000, expires_at=AT, courier="jne"
)


def shown(delivery=HOME, *, voucher=None, method=PaymentMethod.BANK_TRANSFER, **terms):
    order = a_draft()
    [coffee] = order.lines
    order.lines = (coffee, replace(a_draft(quantity=1).lines[0], name="Roti"))
    order.delivery = delivery
    order.payment_method = method
    order.adjust(Adjustments(voucher=voucher))
    terms = {"shipping_fee": 10_000, "shipping_label": "Sekitar"} | terms
    order.show(ShippingRule(), at=AT, terms=PriceTerms(**terms))
    return order


def test_an_ordinary_recap_has_nine_lines():
    assert recap_text(shown(), (), "id").splitlines() == [
        "🧾 *Ringkasan pesanan*",
        "1. Kopi Susu KS-1 × 2 – Rp50.000",
        "2. Roti × 1 – Rp25.000",
        "Ongkir: Rp10.000",
        "*Total: Rp85.000*",
        "Dikirim ke: Jl. Kenari 14 Umbulharjo (Umbulharjo, Kota Yogyakarta)",
        "Penerima: Rina, +6281234567890",
        "Cara bayar: transfer bank",
        "Balas *YA* untuk memesan.",
    ]


@pytest.mark.parametrize("language", ["id", "en"])
def test_a_recap_with_everything_still_has_nine_lines(language):
    voucher = AppliedVoucher(id=new_id(), code="HEMAT", discount=Discount(amount_off=5_000))
    delivery = replace(HOME, scheduled_for=AT, sender_name="Butik Nia")
    order = shown(delivery, voucher=voucher, method=PaymentMethod.COD, payment_fee=2_000)
    order.lines = (replace(order.lines[0], note="tanpa es"), order.lines[1])
    order.note = "pagar\nhitam"
    order.deposit = 30_000
    order.replaces_number = "KB-1"
    offer = PaymentOffer(settings=PaymentSettings(), alternatives=(PaymentMethod.QRIS,))

    text = recap_text(order, (), language, offer)

    assert len(text.splitlines()) == 9
    words = ("HEMAT", "COD", "QRIS", "Rina", "Butik Nia", "tanpa es", "pagar hitam", "KB-1", "Mar")
    amounts = ("5.000", "10.000", "2.000", "82.000", "30.000", "52.000")
    assert [each for each in (*words, *amounts) if each not in text.replace(",", ".")] == []


def test_no_text_names_a_zone():
    order = shown()
    texts = (order_text(order, "id"), receipt_text(order, "id", method="QRIS", paid_at=""))

    assert all("Ongkir: Rp10.000" in each and "Sekitar" not in each for each in texts)


def test_the_courier_is_named_also_if_shipping_is_free():
    delivery = replace(HOME, quote=JNE)

    paid = recap_text(shown(delivery, shipping_label=JNE.name), (), "id")
    free = recap_text(shown(delivery, shipping_label=JNE.name, shipping_fee=0), (), "id")

    assert ("Ongkir (JNE REG): Rp10.000" in paid, "Kurir" in paid) == (True, False)
    assert "Kurir: JNE REG" in free


@pytest.mark.parametrize("region", ["Umbulharjo", ""])
def test_a_region_is_left_out_unless_it_adds_something(region):
    text = recap_text(shown(replace(HOME, region=region)), (), "id")

    assert "Dikirim ke: Jl. Kenari 14 Umbulharjo\n" in text


@pytest.mark.parametrize(
    ("language", "hours", "text"),
    [
        ("id", 1, "pukul 18.00"),
        ("id", 16, "02/03 pukul 09.00"),
        ("en", 1, "18:00 WIB"),
        ("en", 16, "02/03 09:00 WIB"),
    ],
)
def test_a_deadline_is_written_as_its_language_writes_times(language, hours, text):
    deadline = AT + timedelta(hours=hours)

    assert deadline_text(deadline, language, timezone="Asia/Jakarta", now=AT) == text


def test_a_list_of_methods_names_qris_once():
    methods = [PaymentMethod.DYNAMIC_QRIS, PaymentMethod.CASH, PaymentMethod.QRIS]

    assert either_method(methods, "en") == "cash at pick-up or QRIS (regular or instant)"
    assert either_method(methods[:2], "en") == "instant QRIS or cash at pick-up"
