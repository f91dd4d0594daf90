"""Convert a shop's service rules to and from JSON."""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any, Final

from commerce_agent.domain.value_objects.business_hours import Shift
from commerce_agent.domain.value_objects.service_rules import ServiceRules, SlaTarget
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.infrastructure.persistence.base.identity_map import Row

_MINUTE: Final = timedelta(minutes=1)
_DEFAULTS: Final = ServiceRules()


def service_row(rules: ServiceRules) -> Row:
    """Serialize the rules. Defaults are stored as ``{}``, so the shop follows new defaults."""
    if rules == _DEFAULTS:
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
        return _DEFAULTS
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
