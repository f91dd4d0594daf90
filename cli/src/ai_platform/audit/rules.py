"""The audit's rule and violation types."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

OWNER_EVENTS = (
    "('conversation.taken_over', 'conversation.paused', 'conversation.assisted',"
    " 'conversation.handed_over', 'conversation.returned')"
)
"""The events that change a conversation's owner, as an SQL list."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Violation:
    """A violated rule and the rows involved. It never contains customer text."""

    rule: str
    """The rule's stable name, such as ``send-overtaken``."""
    tenant_id: UUID | None
    ids: tuple[str, ...]
    """The rows concerned, with their kind: ``send:…``, ``message:…``."""
    detail: str

    def __str__(self) -> str:
        return f"{self.rule}: {self.detail} [{', '.join(self.ids)}] tenant {self.tenant_id}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Bounds:
    """The time allowed for work to finish after the worker that held it has died."""

    lease: timedelta = timedelta(seconds=30)
    """Time until a dead worker's lease expires."""
    sweep: timedelta = timedelta(seconds=10)
    """Time until a sweep finds the work."""
    work: timedelta = timedelta(seconds=15)
    """Time to do the work."""
    faults_until: datetime | None = None
    """Time before the last injected fault does not count."""

    @property
    def late(self) -> timedelta:
        return self.lease + self.sweep + self.work


@dataclass(frozen=True, slots=True, kw_only=True)
class Rule:
    """An invariant (``promise``) and the query that finds its violations.

    The query returns ``tenant_id``, ``ids`` (a text array) and ``detail`` per violation. It may use
    ``:tenants`` (the audited ids), ``:settled`` (unfinished work is a violation), ``:late``
    (`Bounds.late`) and ``:since`` (earlier time does not count).
    """

    name: str
    invariant: str
    query: str
    judge: Callable[[Mapping[str, Any]], str] | None = None
    """For a rule that needs the domain's code: it gives each row's ``detail``, or an empty one."""

    def bind(self, values: Mapping[str, object]) -> tuple[str, list[object]]:
        """Return the query with numbered parameters, and their values."""
        names: list[str] = []

        def number(found: re.Match[str]) -> str:
            name = found.group(1)
            if name not in names:
                names.append(name)
            return f"${names.index(name) + 1}::{_TYPES[name]}"

        query = _PARAMETER.sub(number, self.query)
        return query, [values[name] for name in names]


_TYPES = {"tenants": "uuid[]", "settled": "boolean", "late": "interval", "since": "timestamptz"}
_PARAMETER = re.compile(rf"(?<!:):({'|'.join(_TYPES)})\b")
