"""Convert a shop's payment settings to and from JSON."""

from collections.abc import Mapping
from dataclasses import asdict
from datetime import timedelta
from typing import Any, Final

from commerce_agent.domain.services.shipping.area import Area
from commerce_agent.domain.value_objects.payment_method import PaymentMethod
from commerce_agent.domain.value_objects.payment_settings import (
    BankAccount,
    CodRule,
    PaymentSettings,
)
from commerce_agent.infrastructure.persistence.base.identity_map import Row

_MINUTE: Final = timedelta(minutes=1)
_DEFAULTS: Final = PaymentSettings()


def payment_settings_row(settings: PaymentSettings) -> Row:
    """Serialize the settings. Defaults are stored as ``{}``."""
    if settings == _DEFAULTS:
        return {}
    return {
        "methods": [each.value for each in settings.methods],
        "hold_minutes": {method.value: hold / _MINUTE for method, hold in settings.holds.items()},
        "bank_accounts": [asdict(each) for each in settings.bank_accounts],
        "qris_image": settings.qris_image,
        "unique_amount": settings.unique_amount,
        "cod": asdict(settings.cod),
    }


def to_payment_settings(stored: Mapping[str, Any]) -> PaymentSettings:
    if not stored:
        return _DEFAULTS
    cod = stored["cod"]
    return PaymentSettings(
        methods=tuple(map(PaymentMethod, stored["methods"])),
        holds={PaymentMethod(name): n * _MINUTE for name, n in stored["hold_minutes"].items()},
        bank_accounts=tuple(BankAccount(**each) for each in stored["bank_accounts"]),
        qris_image=stored["qris_image"],
        unique_amount=stored["unique_amount"],
        cod=CodRule(fee=cod["fee"], limit=cod["limit"], area=Area(**cod["area"])),
    )
