"""A deposit rule as JSON. No rule is stored as ``{}``."""

from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from commerce_agent.domain.value_objects.deposits import DepositRule


def deposit_row(rule: DepositRule | None) -> dict[str, Any]:
    return asdict(rule) if rule else {}


def to_deposit(stored: Mapping[str, Any] | None) -> DepositRule | None:
    return DepositRule(**stored) if stored else None
