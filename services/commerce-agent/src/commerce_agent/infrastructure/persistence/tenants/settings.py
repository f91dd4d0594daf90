"""Converts a shop's service rules, payment settings and custom tools to and from JSON."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict
from datetime import date, datetime, timedelta
from typing import Any, Final
from uuid import UUID

from commerce_agent.domain.services.delivery.rules import Area
from commerce_agent.domain.value_objects.custom_tool import CustomTool, ToolDefinition
from commerce_agent.domain.value_objects.payment_settings import (
    BankAccount,
    CodRule,
    PaymentSettings,
)
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Percent
from commerce_agent.domain.value_objects.tenants.service_rules import ServiceRules, Shift, SlaTarget
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.catalogue.deposits import (
    deposit_settings_row,
    to_deposit_settings,
)
from shared.persistence.mapping import from_row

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


_DEFAULT_PAYMENT_SETTINGS: Final = PaymentSettings()


def payment_settings_row(settings: PaymentSettings) -> Row:
    """Serialize the settings. Defaults are stored as ``{}``."""
    if settings == _DEFAULT_PAYMENT_SETTINGS:
        return {}
    return {
        "methods": [each.value for each in settings.methods],
        "hold_minutes": {method.value: hold / _MINUTE for method, hold in settings.holds.items()},
        "bank_accounts": [asdict(each) for each in settings.bank_accounts],
        "qris_image": settings.qris_image,
        "unique_amount": settings.unique_amount,
        "unique_amount_qris": settings.unique_amount_qris,
        "cash_rounding": settings.cash_rounding,
        **deposit_settings_row(settings.deposits),
        "cod": {
            "fee": settings.cod.fee,
            "basis_points": settings.cod.rate.basis_points,
            "limit": settings.cod.limit,
            "area": asdict(settings.cod.area),
        },
    }


def to_payment_settings(stored: Mapping[str, Any]) -> PaymentSettings:
    if not stored:
        return _DEFAULT_PAYMENT_SETTINGS
    cod = stored["cod"]
    return PaymentSettings(
        methods=tuple(map(PaymentMethod, stored["methods"])),
        holds={PaymentMethod(name): n * _MINUTE for name, n in stored["hold_minutes"].items()},
        bank_accounts=tuple(BankAccount(**each) for each in stored["bank_accounts"]),
        qris_image=stored["qris_image"],
        unique_amount=stored["unique_amount"],
        unique_amount_qris=stored.get("unique_amount_qris", True),
        cash_rounding=stored.get("cash_rounding", 0),
        deposits=to_deposit_settings(stored),
        cod=CodRule(
            fee=cod["fee"],
            rate=Percent(cod.get("basis_points", 0)),
            limit=cod["limit"],
            area=Area(**cod["area"]),
        ),
    )


_CIPHERTEXTS = ("secret_ciphertext", "auth_ciphertext", "previous_secret_ciphertext")


def custom_tools_row(tools: Iterable[CustomTool]) -> list[dict[str, Any]]:
    return [
        {
            "id": str(tool.id),
            **asdict(tool.definition),
            **{name: value.hex() for name in _CIPHERTEXTS if (value := getattr(tool, name))},
            "previous_valid_until": (until := tool.previous_valid_until) and until.isoformat(),
        }
        for tool in tools
    ]


def to_custom_tools(stored: Iterable[Mapping[str, Any]]) -> tuple[CustomTool, ...]:
    return tuple(map(_to_tool, stored))


def _to_tool(stored: Mapping[str, Any]) -> CustomTool:
    until = stored["previous_valid_until"]
    return CustomTool(
        id=UUID(stored["id"]),
        definition=from_row(
            ToolDefinition,
            stored,
            amount_words=tuple(stored["amount_words"]),
            link_hosts=tuple(stored["link_hosts"]),
        ),
        previous_valid_until=datetime.fromisoformat(until) if until else None,
        **{name: bytes.fromhex(stored[name]) for name in _CIPHERTEXTS if name in stored},
    )
