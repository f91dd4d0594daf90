"""Convert a shop's delivery rules to and from JSON."""

from collections.abc import Mapping
from dataclasses import asdict
from datetime import timedelta
from typing import Any, Final

from commerce_agent.domain.services.shipping.area import Area
from commerce_agent.domain.services.shipping.couriers import CourierAccount, RateProvider
from commerce_agent.domain.services.shipping.rules import DeliveryRules, OutsideArea, Zone
from commerce_agent.infrastructure.persistence.base.identity_map import Row

_DEFAULTS: Final = DeliveryRules()


def delivery_rules_row(rules: DeliveryRules) -> Row:
    """Serialize the rules. Defaults are stored as ``{}``."""
    if rules == _DEFAULTS:
        return {}
    account = rules.account
    return {
        "area": asdict(rules.area),
        "outside": rules.outside.value,
        "home_city": rules.home_city,
        "zones": [asdict(each) for each in rules.zones],
        "default_grams": rules.default_grams,
        "takes_times": rules.takes_times,
        "lead_minutes": rules.lead_time // timedelta(minutes=1),
        "account": account
        and {
            "provider": account.provider.value,
            "origin_postal_code": account.origin_postal_code,
            "couriers": list(account.couriers),
            "key_ciphertext": account.key_ciphertext.hex(),
        },
    }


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
        account=account
        and CourierAccount(
            provider=RateProvider(account["provider"]),
            origin_postal_code=account["origin_postal_code"],
            couriers=tuple(account["couriers"]),
            key_ciphertext=bytes.fromhex(account["key_ciphertext"]),
        ),
    )
