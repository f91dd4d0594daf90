"""A shop's lead times and delivery area, which stop a customer and only warn staff.

Each function raises if its ``warnings`` are ``None``. Otherwise it adds the error to them, and
returns what applies instead.
"""

from datetime import datetime, time, timedelta
from typing import TypeAlias

from commerce_agent.domain.services.delivery.region_choice import RegionChooser
from commerce_agent.domain.services.delivery.routes import OutsideDeliveryArea, PlaceUnclear, Route
from commerce_agent.domain.services.delivery.schedule import GRACE, TimeNotAvailable, check_time
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.orders.shipping_rule import (
    ShippingFeeNeeded,
    ShippingRule,
    TooFar,
)
from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours
from shared.kernel.errors import Invalid

Warnings: TypeAlias = list[Invalid]


def accept_time(
    wanted: datetime,
    hours: BusinessHours,
    lead: timedelta,
    now: datetime,
    ready: ReadyDay | None,
    warnings: Warnings | None,
) -> ReadyDay | None:
    """Check a time, and return the ready day, which an earlier time brings forward.

    A time in the past or too far ahead is a typing mistake, and always raises `TimeNotAvailable`.
    """
    try:
        check_time(wanted, hours, lead, now, ready)
    except TimeNotAvailable as error:
        if warnings is None or wanted < now - GRACE or error.data["reason"] == "too_far_ahead":
            raise
        warnings.append(error)
    if ready is None or ready.starts_at <= wanted:
        return ready
    day = wanted.astimezone(hours.zone).date()
    return ReadyDay(day, datetime.combine(day, time(), hours.zone))


def accept_route(regions: RegionChooser, delivery: Delivery, warnings: Warnings | None) -> Route:
    """Return the route. Outside the area, it is by courier or else at the basic fee.

    `PlaceUnclear` is always raised if the fee depends on the place.
    """
    try:
        return regions.route(delivery)
    except (OutsideDeliveryArea, PlaceUnclear) as error:
        if warnings is None or (isinstance(error, PlaceUnclear) and regions.rules.has_fees):
            raise
        warnings.append(error)
        is_outside = isinstance(error, OutsideDeliveryArea)
    return Route(by_courier=regions.rules.account is not None, is_outside=is_outside)


def accept_distance(
    rule: ShippingRule, route: Route, delivery: Delivery, subtotal: int, warnings: Warnings | None
) -> int | None:
    """Return the basic fee, or ``None`` if there is none and the subtotal makes the parcel free.

    Beyond the range, it is the last tier's. A fee of zero holds only where the shop delivers.

    Raises:
        LocationNeeded: the fee depends on the distance.
        ShippingFeeNeeded: the parcel would go free, and the shop has not said so.
    """
    is_outside = route.is_outside
    try:
        fee = rule.fee_to(delivery.location)
    except TooFar as error:
        if warnings is None:
            raise
        warnings.append(error)
        fee = rule.tiers[-1].fee
        is_outside = True

    is_free_by_subtotal = rule.free_from is not None and subtotal >= rule.free_from
    if (is_outside and not fee) or (fee is None and not is_free_by_subtotal):
        raise ShippingFeeNeeded
    return fee
