"""Couriers and their services, a shop's account with them, and the choice among them."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Final

from commerce_agent.domain.value_objects.customers.phone import parse_phone
from commerce_agent.domain.value_objects.delivery import ShippingQuote
from commerce_agent.domain.value_objects.text import optional_line, paragraph
from shared.kernel import limits
from shared.kernel.errors import Conflict, Detail, Invalid
from shared.kernel.money import Money

COURIERS: Final = {
    "jne": "JNE",
    "jnt": "J&T",
    "sicepat": "SiCepat",
    "anteraja": "AnterAja",
    "tiki": "TIKI",
    "pos": "Pos Indonesia",
    "ninja": "Ninja",
    "lion": "Lion Parcel",
    "idexpress": "ID Express",
    "sap": "SAP",
    "wahana": "Wahana",
    "paxel": "Paxel",
}
"""Names by Biteship's courier code."""
_CHEAPEST: Final = re.compile(r"murah|hemat|cheap")
_FASTEST: Final = re.compile(r"(?<!si)(?<!si )cepat|cepet|fast|quick")


class BadCourierAccount(Invalid):
    code = "bad_courier_account"
    message = "The courier account is not valid."


class BookingNotSetUp(Conflict):
    code = "booking_not_set_up"
    message = "To book couriers, add a courier account and a pick-up address in the settings."


class RateProvider(StrEnum):
    BITESHIP = "biteship"
    SANDBOX = "sandbox"


class CollectionMethod(StrEnum):
    """The way in which a parcel reaches the courier."""

    PICK_UP = "pick_up"
    DROP_OFF = "drop_off"


@dataclass(frozen=True, slots=True, kw_only=True)
class Stop:
    """One end of a parcel's route, with the person whom the courier calls there."""

    name: str
    phone: str
    address: str
    postal_code: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CourierAccount:
    """A shop's account for rates, tracking and bookings.

    Raises:
        BadCourierAccount, BadPhone, BadText: a field is not valid.
    """

    provider: RateProvider
    origin_postal_code: str
    couriers: tuple[str, ...]
    key_ciphertext: bytes = field(default=b"", repr=False)
    contact_name: str = ""
    contact_phone: str = ""
    origin_address: str = ""
    """Needed for bookings, with the contact. Couriers also bring undelivered parcels back here."""
    collection: CollectionMethod = CollectionMethod.PICK_UP
    """The default for new bookings."""

    def __post_init__(self) -> None:
        phone = self.contact_phone.strip()
        origin = {
            "contact_name": optional_line(
                self.contact_name, field="contact_name", max_length=limits.CONTACT_NAME
            ),
            "contact_phone": phone and parse_phone(phone),
            "origin_address": paragraph(
                self.origin_address, field="origin_address", max_length=limits.ADDRESS
            ),
        }
        if any(origin.values()) and not all(origin.values()):
            raise BadCourierAccount("give the pick-up name, phone and address together, or none")
        for name, value in origin.items():
            object.__setattr__(self, name, value)
        if not re.fullmatch(r"[1-9][0-9]{4}", self.origin_postal_code):
            raise BadCourierAccount("the shop's postal code must have five digits")
        if not self.couriers:
            raise BadCourierAccount("choose at least one courier")
        if not COURIERS.keys() >= set(self.couriers):
            raise BadCourierAccount(
                Detail("the couriers are %(couriers)s", couriers=", ".join(COURIERS))
            )

    @property
    def can_book(self) -> bool:
        return bool(self.origin_address)

    def origin(self) -> Stop:
        """Return the place that parcels leave from. Raises `BookingNotSetUp`."""
        if not self.can_book:
            raise BookingNotSetUp
        return Stop(
            name=self.contact_name,
            phone=self.contact_phone,
            address=self.origin_address,
            postal_code=self.origin_postal_code,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Rate:
    """One way to ship a parcel, with its fee in minor units."""

    name: str
    fee: int
    courier: str = ""
    """Empty for a fee of the shop's own."""
    service: str = ""
    hours: tuple[int, int] | None = None
    """The shortest and the longest time in transit."""
    cod_fee: int | None = 0
    """What the courier charges for collecting cash; ``None`` if this service collects none."""
    only_collection: CollectionMethod | None = None
    """Set if the service takes parcels in one way only."""

    @property
    def code(self) -> str:
        return f"{self.courier}:{self.service}" if self.courier else ""


class ParcelStatus(StrEnum):
    WAITING = "waiting"
    IN_TRANSIT = "in_transit"
    DELIVERED = "delivered"
    ON_HOLD = "on_hold"
    RETURNING = "returning"
    FAILED = "failed"
    UNKNOWN = "unknown"


class BookingStatus(StrEnum):
    """A booked parcel's status. Unlike `ParcelStatus`, it tells the ways to end apart."""

    WAITING = "waiting"
    IN_TRANSIT = "in_transit"
    DELIVERED = "delivered"
    ON_HOLD = "on_hold"
    RETURNING = "returning"
    RETURNED = "returned"
    CANCELLED = "cancelled"
    """By the shop or the courier, or because no courier was found."""
    LOST = "lost"
    UNKNOWN = "unknown"

    @property
    def parcel_status(self) -> ParcelStatus:
        if self in (BookingStatus.CANCELLED, BookingStatus.LOST):
            return ParcelStatus.FAILED
        return ParcelStatus.RETURNING if self is BookingStatus.RETURNED else ParcelStatus(self)


@dataclass(frozen=True, slots=True)
class TrackingEvent:
    at: datetime
    note: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Tracking:
    """What a courier reports about a parcel."""

    courier: str
    waybill: str
    status: ParcelStatus
    events: tuple[TrackingEvent, ...] = ()
    """The newest first."""


def collecting_cash(rates: Sequence[Rate]) -> list[Rate]:
    """Return the services that collect cash, or all of them if none does."""
    return [each for each in rates if each.cod_fee is not None] or list(rates)


def offering_collection(rates: Sequence[Rate], method: CollectionMethod) -> list[Rate]:
    """Return the services that take parcels in this way, or all of them if none does."""
    return [each for each in rates if each.only_collection in (None, method)] or list(rates)


def matching_rates(requested: str, rates: Sequence[Rate], *, is_cod: bool = False) -> list[Rate]:
    """Return the rates that a code, a position or words such as "JNE reg" or "termurah" mean.

    With ``is_cod``, words that fit several services mean those that collect cash.
    """
    text = requested.strip().lower()
    numbered = enumerate(rates, start=1)
    if exact := [r for n, r in numbered if text and text in (r.code, r.name.lower(), str(n))]:
        return exact
    if re.fullmatch(r"\w+:[\w-]+", text):
        return []  # the code of a service that is not offered
    words = _words(text)
    courier = find_courier(text)
    found = [each for each in rates if courier in ("", each.courier)]
    scores = [len(words & _service_words(each)) for each in found]
    found = [each for each, score in zip(found, scores, strict=True) if score == max(scores)]
    if is_cod:
        found = collecting_cash(found)
    if found and _CHEAPEST.search(text):
        return [min(found, key=lambda each: each.fee)]
    if _FASTEST.search(text) and (timed := [each for each in found if each.hours]):
        return [min(timed, key=lambda each: (each.hours and each.hours[::-1], each.fee))]
    return found if courier or any(scores) else []


def find_courier(text: str) -> str:
    """Return the code of the courier that a text names, or an empty string."""
    words = _words(text)
    return next((code for code in COURIERS if code in words), "")


def split_tracking(text: str) -> tuple[str, str]:
    """Split what staff typed, such as "JNE 0123456789", into a courier's code and a number."""
    numbers = [each for each in re.findall(r"[A-Za-z0-9-]{6,40}", text) if re.search(r"\d", each)]
    waybill = max(numbers, key=len, default="")
    return find_courier(text.replace(waybill, "")), waybill


def _words(text: str) -> set[str]:
    joined = re.sub(r"\b(si|anter|id) (?=cepat|aja|express)", r"\1", text.lower())
    plain = re.sub(r"\bj ?& ?t\b", "jnt", joined).replace("regular", "reguler")
    return set(re.findall(r"[a-z0-9]+", plain))


def _service_words(rate: Rate) -> set[str]:
    return _words(f"{rate.service} {rate.name}") - {rate.courier}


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
    is_minimum: bool = False
    """True if the fees rise with the weight, and no goods were named."""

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
            only_collection=rate.only_collection,
        )
