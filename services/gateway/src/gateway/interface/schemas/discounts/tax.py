"""Schema for a shop's tax and service charge."""

from typing import Annotated

from pydantic import Field

from commerce_agent.domain.value_objects.percent import Percent
from commerce_agent.domain.value_objects.tax import MAX_TAX_NAME, TaxRule
from gateway.interface.schemas.common import RequestBody

Rate = Annotated[float, Field(strict=True, ge=0, le=100)]


class TaxBody(RequestBody):
    """Tax and service charge on the items after discounts.

    The service charge is taxed too; shipping and flat fees are not. Each amount is rounded half up
    to the minor unit, once per order.
    """

    name: str = Field(default="", max_length=MAX_TAX_NAME, examples=["PB1"])
    percent: Rate = 0
    service_percent: Rate = 0
    included: bool = Field(default=False, description="The prices already contain both.")

    def rule(self) -> TaxRule:
        """Raises `BadPercent`, `BadText`."""
        return TaxRule(
            name=self.name,
            rate=Percent.parse(self.percent),
            service_rate=Percent.parse(self.service_percent),
            included=self.included,
        )

    @classmethod
    def of(cls, rule: TaxRule) -> "TaxBody":
        return cls(
            name=rule.name,
            percent=rule.rate.number,
            service_percent=rule.service_rate.number,
            included=rule.included,
        )
