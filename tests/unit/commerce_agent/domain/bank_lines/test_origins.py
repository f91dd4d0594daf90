"""A bank's own marks, and the remarks of customers that resemble them."""

import pytest

from commerce_agent.domain.services.bank_lines.origins import is_marked_by_bank
from commerce_agent.domain.value_objects.payment_settings import BankAccount

OWN = [BankAccount(bank="BRI", number="5550001", holder="Dewi Lestari")]


@pytest.mark.parametrize(
    "text",
    [
        "TRSF E-BANKING CR 2511/FTSCY/WS95031 112037.00cod SARI",
        "TRSF E-BANKING CR 112037.00 bukan cod ya SARI",
        "TRSF E-BANKING CR 112037.00 qrisnya error SARI",
        "TRSF E-BANKING CR ongkos mengantar SARI",
        "BI-FAST CR TRANSFER DR 002 SARI pencairan arisan",
        "BI-FAST CR TRANSFER DR 002 SARI untuk bu Dewi Lestari",
        "Transfer dari SARI bayar Dewi Lestari",
        "KR OTOMATIS LLG-MANDIRI SARI",
        "KR OTOMATIS RTGS-PT. BANK MANDIRI SARI",
    ],
)
def test_a_customers_remark_is_no_mark(text):
    assert not is_marked_by_bank(text, OWN)


@pytest.mark.parametrize(
    "text",
    [
        "KR OTOMATIS TANGGAL :25/11 MID : 01 TOKO QR : 865500.00",
        "KR OTOMATIS 0998",
        "KR OTOMATIS LLG-CIMB NIAGA MIDTRANS",
        "Pencairan dana transfer",
        "TRSF E-BANKING CR PENCAIRAN COD JNE",
        "TRSF E-BANKING CR COD 25/11 PT KURIR CEPAT",
        "TRANSFER DARI MENGANTAR 2511",
        "BI-FAST CR TRANSFER DR 002 DEWI LESTARI",
        "TRSF E-BANKING CR DEWI LESTARI",
        "TRSF E-BANKING CR 500000.00pindah dana DEWI LESTARI",
        "Transfer dari 5550001",
    ],
)
def test_settlements_payouts_and_own_transfers_are_marked(text):
    assert is_marked_by_bank(text, OWN)
