"""The demo shop's voucher."""

from typing import Final

from commerce_agent.domain.entities.voucher import VoucherTerms
from commerce_agent.domain.value_objects.pricing import Discount, Percent

CODE: Final = "HEMAT10"
PERCENT_OFF: Final = 10
MIN_SPEND: Final = 40_000
TERMS: Final = VoucherTerms(
    discount=Discount(percent_off=Percent.parse(PERCENT_OFF), min_spend=MIN_SPEND)
)
