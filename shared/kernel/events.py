"""Base classes of domain events and of the aggregates that record them."""

from dataclasses import dataclass, field, fields
from datetime import datetime
from decimal import Decimal
from functools import cache
from typing import Any, ClassVar, dataclass_transform
from uuid import UUID

from shared.kernel.exact import json_number, nearest, nearest_count, with_decimals
from shared.kernel.ids import TenantId
from shared.kernel.record import Frozen


class DomainEvent(Frozen):
    """A fact, named in the past tense. A ``name`` and ``version`` never change their meaning."""

    name: ClassVar[str]
    version: ClassVar[int] = 1

    tenant_id: TenantId
    occurred_at: datetime

    def body(self) -> dict[str, Any]:
        """Return the event's own fields as JSON values.

        Their numbers were released as integers, so one with decimals also gets an ``exact_`` field.
        """
        kind: type = type(self)
        body = {}
        for name in _own_fields(kind):
            value = getattr(self, name)
            if isinstance(value, Decimal):
                if with_decimals(value):
                    body[f"exact_{name}"] = json_number(value)
                value = nearest_count(value) if name == "quantity" else nearest(value)
            body[name] = json_value(value)
        return body


@cache
def _own_fields(kind: type) -> list[str]:
    return [each.name for each in fields(kind) if each.name not in ("tenant_id", "occurred_at")]


def json_value(value: Any) -> Any:
    """Return an id or a time as text, and any other value unchanged."""
    if isinstance(value, UUID):
        return str(value)
    if isinstance(value, datetime):
        return value.isoformat()
    return value


@dataclass_transform(eq_default=False, kw_only_default=True, field_specifiers=(field,))
class _Entity:
    def __init_subclass__(cls) -> None:
        dataclass(eq=False, kw_only=True)(cls)


class Aggregate(_Entity):
    """An entity whose methods enforce its invariants and record domain events.

    Every subclass is a keyword-only dataclass. Loading one from the database records no events.
    """

    _events: list[DomainEvent] = field(default_factory=list, init=False, repr=False)

    def _record(self, event: DomainEvent) -> None:
        self._events.append(event)

    def _assign(self, **values: object) -> tuple[str, ...]:
        """Set these fields, and return the names of those that had another value."""
        changed = tuple(name for name, value in values.items() if value != getattr(self, name))
        for name in changed:
            setattr(self, name, values[name])
        return changed

    def pull_events(self) -> list[DomainEvent]:
        """Return and clear the recorded events."""
        events = self._events
        self._events = []
        return events
