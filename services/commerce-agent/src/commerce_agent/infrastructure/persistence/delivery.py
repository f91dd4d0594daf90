"""Converts a shop's delivery rules and an order's delivery to and from JSON."""

from collections.abc import Mapping
from dataclasses import asdict
from datetime import datetime, timedelta
from typing import Any, Final

from commerce_agent.domain.services.delivery.couriers import (
    CollectionMethod,
    CourierAccount,
    RateProvider,
)
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules, OutsideArea, Zone
from commerce_agent.domain.value_objects.delivery import (
    Delivery,
    DeliveryMethod,
    Location,
    ShippingQuote,
)
from commerce_agent.infrastructure.persistence.base.identity_map import Row

_DEFAULTS: Final = DeliveryRules()


def delivery_rules_row(rules: DeliveryRules) -> Row:
    """Serialize the rules. Defaults are stored as ``{}``."""
    if rules == _DEFAULTS:
        return {}
    account = rules.account
    return {
        "official_names": True,  # tells `rollback-check` that 0.3.0 did not write these
        "area": asdict(rules.area),
        "outside": rules.outside.value,
        "home_city": rules.home_city,
        "zones": [_zone_row(each) for each in rules.zones],
        "default_grams": rules.default_grams,
        "takes_times": rules.takes_times,
        "lead_minutes": rules.lead_time // timedelta(minutes=1),
        **({"serves_at_once": True} if rules.serves_at_once else {}),
        "account": account
        and {
            "provider": account.provider.value,
            "origin_postal_code": account.origin_postal_code,
            "couriers": list(account.couriers),
            "key_ciphertext": account.key_ciphertext.hex(),
            "contact_name": account.contact_name,
            "contact_phone": account.contact_phone,
            "origin_address": account.origin_address,
            "collection": account.collection.value,
        },
    }


def _zone_row(zone: Zone) -> Row:
    """Leave out what is not set, because earlier releases accept no unknown field."""
    return {name: value for name, value in asdict(zone).items() if value is not None}


def to_delivery_rules(stored: Mapping[str, Any]) -> DeliveryRules:
    if not stored:
        return _DEFAULTS
    account = stored["account"]
    return DeliveryRules(
        area=Area(**stored["area"]),
        outside=OutsideArea(stored["outside"]),
        home_city=stored["home_city"],
        zones=tuple(Zone(**each | {"area": Area(**each["area"])}) for each in stored["zones"]),
        default_grams=stored["default_grams"],
        takes_times=stored["takes_times"],
        lead_time=timedelta(minutes=stored["lead_minutes"]),
        serves_at_once=stored.get("serves_at_once", False),
        account=account
        and CourierAccount(
            provider=RateProvider(account["provider"]),
            origin_postal_code=account["origin_postal_code"],
            couriers=tuple(account["couriers"]),
            key_ciphertext=bytes.fromhex(account["key_ciphertext"]),
            contact_name=account.get("contact_name", ""),
            contact_phone=account.get("contact_phone", ""),
            origin_address=account.get("origin_address", ""),
            collection=CollectionMethod(account.get("collection", CollectionMethod.PICK_UP)),
        ),
    )


def delivery_row(delivery: Delivery | None) -> Row | None:
    """Serialize a delivery, without the optional details that it lacks."""
    if delivery is None:
        return None
    location = delivery.location
    quote = delivery.quote
    details: dict[str, object] = {
        "region": delivery.region,
        "region_code": delivery.region_code,
        "postal_code": delivery.postal_code,
        "needs_region": delivery.needs_region,
        "recipient_name": delivery.recipient_name,
        "recipient_phone": delivery.recipient_phone,
        "sender_name": delivery.sender_name,
        "sender_phone": delivery.sender_phone,
        "scheduled_for": delivery.scheduled_for and delivery.scheduled_for.isoformat(),
    }
    if quote is not None:
        fields = asdict(quote) | {"expires_at": quote.expires_at.isoformat()}
        # Beside the quote, in which earlier releases accept no unknown field.
        cod_fee = fields.pop("cod_fee")
        details["only_collection"] = fields.pop("only_collection")
        details |= {"quote": fields, "cod_fee": cod_fee, "no_cod": cod_fee is None}
    return {
        "method": delivery.method.value,
        "address": delivery.address,
        "location": [location.latitude, location.longitude] if location else None,
    } | {name: value for name, value in details.items() if value}


def to_delivery(row: Mapping[str, Any] | None) -> Delivery | None:
    if row is None:
        return None
    time = row.get("scheduled_for")
    quote = row.get("quote")
    cod_fee = None if row.get("no_cod") else row.get("cod_fee", 0)
    beside_quote = {"cod_fee": cod_fee, "only_collection": row.get("only_collection")}
    return Delivery(
        method=DeliveryMethod(row["method"]),
        address=row["address"],
        location=Location(*row["location"]) if row["location"] else None,
        region=row.get("region", ""),
        region_code=row.get("region_code", ""),
        postal_code=row.get("postal_code", ""),
        needs_region=row.get("needs_region", False),
        recipient_name=row.get("recipient_name", ""),
        recipient_phone=row.get("recipient_phone", ""),
        sender_name=row.get("sender_name", ""),
        sender_phone=row.get("sender_phone", ""),
        scheduled_for=datetime.fromisoformat(time) if time else None,
        quote=_to_quote(quote | beside_quote) if quote else None,
    )


def _to_quote(row: dict[str, Any]) -> ShippingQuote:
    values: dict[str, Any] = {**row, "expires_at": datetime.fromisoformat(row["expires_at"])}
    return ShippingQuote(**values)
