"""The ways to ship one parcel, and the choice of one of them."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.domain.services.delivery.couriers import Rate, matching_rates
from commerce_agent.domain.value_objects.delivery import ShippingQuote
from shared.kernel.errors import Invalid
from shared.kernel.money import Money

QUOTE_TTL: Final = timedelta(hours=6)


class ServiceUnclear(Invalid):
    """``data['choices']`` names the services."""

    code = "service_unclear"
    message = "Choose one of the courier services."


class NoShippingRate(Invalid):
    code = "no_shipping_rate"
    message = "No courier serves this address. Staff can set the shipping fee."


@dataclass(frozen=True, slots=True, kw_only=True)
class ShippingOffer:
    """At least one rate for a parcel, the cheapest first."""

    address: str
    grams: int
    rates: tuple[Rate, ...]
    currency: str
    at: datetime
    place: str = ""
    """Where the address was understood to be; empty if it does not matter."""
    is_free: bool = False
    """True if the shop pays the fee, because the goods reach its ``free_from``."""
    is_cod: bool = False
    """True if the order is to be paid on delivery."""

    def fee(self, rate: Rate) -> Money:
        """Return what the customer pays for a rate."""
        return Money(0 if self.is_free else rate.fee, self.currency)

    def choose(self, requested: str) -> ShippingQuote:
        """Take the rate that a code or the customer's words mean. Raises `ServiceUnclear`.

        A single rate is taken whatever the words say; the recap names it.
        """
        matching = matching_rates(requested, self.rates, is_cod=self.is_cod)
        rates = self.rates if len(self.rates) == 1 else matching
        if len(rates) != 1:
            raise ServiceUnclear(choices=[each.name for each in self.rates])
        [rate] = rates
        return ShippingQuote(
            name=rate.name,
            fee=rate.fee,
            address=self.address,
            grams=self.grams,
            expires_at=self.at + QUOTE_TTL,
            courier=rate.courier,
            service=rate.service,
            cod_fee=rate.cod_fee,
        )
