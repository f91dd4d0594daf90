"""Vouchers and tax in a scenario's shop definition. Amounts are whole rupiah."""

from ai_platform.scenarios.scenario import StrictModel
from commerce_agent.domain.entities.voucher import VoucherTerms
from commerce_agent.domain.value_objects.pricing import Discount, Percent, TaxRule


class VoucherSpec(StrictModel):
    percent_off: float | None = None
    amount_off: int | None = None
    free_shipping: bool = False
    max_discount: int | None = None
    min_spend: int = 0
    max_uses_per_customer: int | None = None

    def terms(self) -> VoucherTerms:
        discount = Discount(
            percent_off=Percent.parse(self.percent_off) if self.percent_off else None,
            amount_off=self.amount_off,
            free_shipping=self.free_shipping,
            max_discount=self.max_discount,
            min_spend=self.min_spend,
        )
        return VoucherTerms(discount=discount, max_uses_per_customer=self.max_uses_per_customer)


class TaxSpec(StrictModel):
    name: str = ""
    percent: float = 0
    service_percent: float = 0
    included: bool = False

    def rule(self) -> TaxRule:
        return TaxRule(
            name=self.name,
            rate=Percent.parse(self.percent),
            service_rate=Percent.parse(self.service_percent),
            included=self.included,
        )
