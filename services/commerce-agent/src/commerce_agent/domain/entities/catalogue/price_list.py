"""Price lists: lower prices for chosen customers, such as resellers."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from decimal import Decimal

from commerce_agent.domain.value_objects.ids import PriceListId, VariantId
from commerce_agent.domain.value_objects.pricing import WHOLE, Percent
from commerce_agent.domain.value_objects.text import line
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.exact import Exact, with_decimals
from shared.kernel.ids import TenantId
from shared.kernel.money import Price

MAX_PRICE_LISTS = 50


class PriceListNotFound(NotFound):
    code = "price_list_not_found"
    message = "There is no such price list."


class PriceListNameTaken(Conflict):
    code = "price_list_name_taken"
    message = "The shop already has a price list with this name."


class BadPriceList(Invalid):
    code = "bad_price_list"
    message = "The price list is not valid."


class PriceList(Aggregate):
    """A named percentage off. Its single prices and its customers are stored beside it."""

    id: PriceListId
    tenant_id: TenantId
    name: str
    """For staff. Customers never see it."""
    percent_off: Percent = field(default_factory=Percent)
    version: int = 1

    def change(self, *, name: str | None = None, percent_off: Percent | None = None) -> None:
        """Set what is given. Raises `BadText`, `BadPriceList`."""
        if percent_off is not None:
            if percent_off.basis_points == WHOLE:
                raise BadPriceList("a price list must take off less than 100%")
            self.percent_off = percent_off
        if name is not None:
            self.name = line(name, field="name", max_length=limits.PRICE_LIST_NAME)


@dataclass(frozen=True, slots=True)
class CustomerPrices:
    """A customer's list prices for some variants. The default lowers nothing."""

    percent_off: Percent = field(default_factory=Percent)
    single: Mapping[VariantId, Exact] = field(default_factory=dict)
    """Prices in minor units that take the place of the percentage."""

    def price_of(self, variant_id: VariantId, regular: Price) -> Price:
        """Return the customer's price, which is never above ``regular``.

        A whole price stays whole. One with decimals is rounded only in a line's amount.
        """
        off: Exact = self.percent_off.of(regular.amount)
        if with_decimals(regular.amount):
            off = Decimal(regular.amount * self.percent_off.basis_points) / WHOLE
        amount = self.single.get(variant_id, regular.amount - off)
        return Price.of(min(amount, regular.amount), regular.currency)
