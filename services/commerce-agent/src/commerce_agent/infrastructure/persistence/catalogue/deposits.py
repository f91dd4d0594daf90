"""Deposit rules and settings as JSON. No rule is stored as ``{}``."""

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from commerce_agent.domain.value_objects.deposits import (
    DEFAULT_DUE_DAYS,
    DepositRule,
    DepositSettings,
)


def deposit_row(rule: DepositRule | None) -> dict[str, Any]:
    return asdict(rule) if rule else {}


def to_deposit(stored: Mapping[str, Any] | None) -> DepositRule | None:
    return DepositRule(**stored) if stored else None


def deposit_settings_row(settings: DepositSettings) -> dict[str, Any]:
    """Return two keys for the enclosing object: 0.3.0 refuses unknown keys in ``deposits``."""
    limit = settings.approval_above
    return {
        "deposits": {
            "rule": deposit_row(settings.rule),
            "min_total": settings.min_total,
            "due_days": settings.due_days or DEFAULT_DUE_DAYS,
        },
        "deposit_options": {
            "made_to_order_only": settings.made_to_order_only,
            "round_to": settings.round_to,
            "has_due_days": settings.due_days is not None,
            **({} if limit is None else {"approval_above": limit}),
        },
    }


def to_deposit_settings(stored: Mapping[str, Any]) -> DepositSettings:
    """Read the enclosing object. 0.3.0 also stored the default days, which nobody had set."""
    terms = stored.get("deposits", {})
    options = stored.get("deposit_options", {})
    days = terms.get("due_days")
    return DepositSettings(
        rule=to_deposit(terms.get("rule")),
        min_total=terms.get("min_total", 0),
        made_to_order_only=options.get("made_to_order_only", False),
        approval_above=options.get("approval_above"),
        round_to=options.get("round_to", 0),
        due_days=days if options.get("has_due_days", days != DEFAULT_DUE_DAYS) else None,
    )
