"""Convert an order's delivery to and from JSON."""

from collections.abc import Mapping
from dataclasses import asdict
from datetime import datetime
from typing import Any

from commerce_agent.domain.value_objects.delivery import (
    Delivery,
    DeliveryMethod,
    Location,
    ShippingQuote,
)
from commerce_agent.infrastructure.persistence.base.identity_map import Row


def delivery_row(delivery: Delivery | None) -> Row | None:
    """Serialize a delivery, without the optional details that it lacks."""
    if delivery is None:
        return None
    location, quote = delivery.location, delivery.quote
    details: dict[str, object] = {
        "recipient_name": delivery.recipient_name,
        "recipient_phone": delivery.recipient_phone,
        "scheduled_for": delivery.scheduled_for and delivery.scheduled_for.isoformat(),
    }
    if quote is not None:
        fields = asdict(quote) | {"expires_at": quote.expires_at.isoformat()}
        # Beside the quote, in which earlier releases accept no unknown field.
        cod_fee = fields.pop("cod_fee")
        details |= {"quote": fields, "cod_fee": cod_fee, "no_cod": cod_fee is None}
    return {
        "method": delivery.method.value,
        "address": delivery.address,
        "location": [location.latitude, location.longitude] if location else None,
    } | {name: value for name, value in details.items() if value}


def to_delivery(row: Mapping[str, Any] | None) -> Delivery | None:
    if row is None:
        return None
    time, quote = row.get("scheduled_for"), row.get("quote")
    cod_fee = None if row.get("no_cod") else row.get("cod_fee", 0)
    return Delivery(
        method=DeliveryMethod(row["method"]),
        address=row["address"],
        location=Location(*row["location"]) if row["location"] else None,
        recipient_name=row.get("recipient_name", ""),
        recipient_phone=row.get("recipient_phone", ""),
        scheduled_for=datetime.fromisoformat(time) if time else None,
        quote=_to_quote(quote | {"cod_fee": cod_fee}) if quote else None,
    )


def _to_quote(row: dict[str, Any]) -> ShippingQuote:
    return ShippingQuote(**row | {"expires_at": datetime.fromisoformat(row["expires_at"])})
