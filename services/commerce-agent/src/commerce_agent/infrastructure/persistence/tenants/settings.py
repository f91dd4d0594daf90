"""Converts a shop's service, delivery and payment settings and its custom tools to and from JSON.

The audit log shows the keys and values of these settings, so durations are stored as numbers.
"""

from collections.abc import Iterable, Mapping
from dataclasses import asdict
from datetime import date, timedelta
from typing import Any, Final

from commerce_agent.domain.services.delivery.rules import DeliveryRules
from commerce_agent.domain.value_objects.custom_tool import CustomTool
from commerce_agent.domain.value_objects.payment_settings import (
    PaymentSettings,
)
from commerce_agent.domain.value_objects.tenants.service_rules import ServiceRules, Shift, SlaTarget
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from shared.persistence.mapping import from_stored, to_stored

_MINUTE: Final = timedelta(minutes=1)
_DEFAULT_RULES: Final = ServiceRules()


def service_row(rules: ServiceRules) -> Row:
    """Serialize the rules. Defaults are stored as ``{}``, so the shop follows new defaults."""
    if rules == _DEFAULT_RULES:
        return {}
    return {
        "week": [[[shift.opens, shift.closes] for shift in day] for day in rules.week],
        "holidays": sorted(day.isoformat() for day in rules.holidays),
        "targets": {
            priority.value: [target.first_reply / _MINUTE, target.resolution / _MINUTE]
            for priority, target in rules.targets.items()
        },
        "reopen_days": rules.reopen_within / timedelta(days=1),
        "ai_returns_after": rules.ai_returns_after and rules.ai_returns_after / _MINUTE,
        "ai_makes_labels": rules.ai_makes_labels,
        "away": rules.away,
    }


def to_service(stored: Mapping[str, Any]) -> ServiceRules:
    if not stored:
        return _DEFAULT_RULES
    pause = stored["ai_returns_after"]
    return ServiceRules(
        week=tuple(tuple(Shift(*shift) for shift in day) for day in stored["week"]),
        holidays=frozenset(map(date.fromisoformat, stored["holidays"])),
        targets={
            TicketPriority(priority): SlaTarget(*(minutes * _MINUTE for minutes in target))
            for priority, target in stored["targets"].items()
        },
        reopen_within=timedelta(days=stored["reopen_days"]),
        ai_returns_after=None if pause is None else pause * _MINUTE,
        ai_makes_labels=stored.get("ai_makes_labels", False),
        away=stored["away"],
    )


_DEFAULT_DELIVERY: Final = DeliveryRules()


def delivery_rules_row(rules: DeliveryRules) -> Row:
    """Serialize the rules. Defaults are stored as ``{}``."""
    if rules == _DEFAULT_DELIVERY:
        return {}
    row = asdict(rules)
    row["lead_minutes"] = row.pop("lead_time") // _MINUTE
    row["account"] = row["account"] and _with_hex(row["account"])
    return row


def to_delivery_rules(stored: Mapping[str, Any]) -> DeliveryRules:
    if not stored:
        return _DEFAULT_DELIVERY
    account = stored["account"] and _with_bytes(stored["account"])
    lead_time = stored["lead_minutes"] * _MINUTE
    return from_stored(DeliveryRules, {**stored, "account": account, "lead_time": lead_time})


_DEFAULT_PAYMENT_SETTINGS: Final = PaymentSettings()


def payment_settings_row(settings: PaymentSettings) -> Row:
    """Serialize the settings. Defaults are stored as ``{}``."""
    if settings == _DEFAULT_PAYMENT_SETTINGS:
        return {}
    row: Row = to_stored(PaymentSettings, settings, with_defaults=True)
    del row["holds"]
    row["hold_minutes"] = {method.value: hold / _MINUTE for method, hold in settings.holds.items()}
    row["cod"] |= row["cod"].pop("rate")
    return row


def to_payment_settings(stored: Mapping[str, Any]) -> PaymentSettings:
    if not stored:
        return _DEFAULT_PAYMENT_SETTINGS
    holds = {method: minutes * _MINUTE for method, minutes in stored["hold_minutes"].items()}
    cod = stored["cod"] | {"rate": {"basis_points": stored["cod"]["basis_points"]}}
    return from_stored(PaymentSettings, {**stored, "holds": holds, "cod": cod})


def custom_tools_row(tools: Iterable[CustomTool]) -> list[Row]:
    rows = map(asdict, tools)
    return [_with_hex(row.pop("definition") | row) for row in rows]


def to_custom_tools(stored: Iterable[Row]) -> tuple[CustomTool, ...]:
    tools = [_with_bytes(row) | {"definition": row} for row in stored]
    return from_stored(tuple[CustomTool, ...], tools)


def _with_hex(row: Row) -> Row:
    return row | {name: row[name].hex() for name in row if isinstance(row[name], bytes)}


def _with_bytes(row: Row) -> Row:
    secrets = (name for name in row if name.endswith("_ciphertext") and row[name] is not None)
    return row | {name: bytes.fromhex(row[name]) for name in secrets}
