"""Convert a shop's follow-up rules to and from JSON."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from commerce_agent.domain.value_objects.follow_up_rules import (
    DEFAULT_RULES,
    FollowUpRule,
    FollowUpRules,
)
from commerce_agent.infrastructure.persistence.base.identity_map import Row


def follow_up_rules_row(rules: FollowUpRules) -> Row:
    """Serialize the rules that differ from the defaults. SQL reads ``enabled``."""
    return {
        kind.value: {
            "enabled": rule.enabled,
            "delay_seconds": rule.delay.total_seconds(),
            "texts": dict(rule.texts),
            "template": rule.template,
        }
        for kind, rule in rules.items()
        if rule != DEFAULT_RULES[kind]
    }


def to_follow_up_rules(stored: Mapping[str, Any]) -> FollowUpRules:
    return {
        kind: _to_rule(stored[kind]) if kind in stored else default
        for kind, default in DEFAULT_RULES.items()
    }


def _to_rule(stored: Mapping[str, Any]) -> FollowUpRule:
    return FollowUpRule(
        enabled=stored["enabled"],
        delay=timedelta(seconds=stored["delay_seconds"]),
        texts=stored["texts"],
        template=stored["template"],
    )
