"""A shop's tax and percentage service charge."""

from dataclasses import dataclass, field

from commerce_agent.domain.value_objects.percent import Percent
from commerce_agent.domain.value_objects.text import optional_line

MAX_TAX_NAME = 20


@dataclass(frozen=True, slots=True, kw_only=True)
class TaxRule:
    """Tax and service charge on the goods after discounts. Raises `BadText`.

    As on an Indonesian restaurant bill, the service charge is taxed too. Shipping and flat fees are
    not. Each amount is rounded half up to the minor unit, once per order.
    """

    name: str = ""
    """Such as ``PB1`` or ``PPN``."""
    rate: Percent = field(default_factory=Percent)
    service_rate: Percent = field(default_factory=Percent)
    included: bool = False
    """True if the prices already contain both, so that the total does not change."""

    def __post_init__(self) -> None:
        name = optional_line(self.name, field="name", longest=MAX_TAX_NAME)
        object.__setattr__(self, "name", name)

    @property
    def label(self) -> str:
        """The tax as a bill names it: ``PB1 10%``."""
        return f"{self.name} {self.rate}".strip()

    def service_and_tax(self, goods: int) -> tuple[int, int]:
        """Return the service charge and the tax that are added to ``goods``, or contained in it."""
        if self.included:
            before_tax = self.rate.base_of(goods)
            return before_tax - self.service_rate.base_of(before_tax), goods - before_tax
        service = self.service_rate.of(goods)
        return service, self.rate.of(goods + service)
