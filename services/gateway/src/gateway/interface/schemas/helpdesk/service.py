"""Schemas for a shop's service rules: business hours and SLA targets."""

from datetime import date, timedelta
from typing import Annotated

from pydantic import Field

from commerce_agent.domain.value_objects.tenants.service_rules import ServiceRules, Shift, SlaTarget
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from gateway.interface.schemas.common import RequestBody
from shared.kernel import limits

_MINUTE = timedelta(minutes=1)
TimeOfDay = Annotated[str, Field(pattern=r"^[0-2][0-9]:[0-5][0-9]$", examples=["09:00"])]
Minutes = Annotated[int, Field(strict=True, ge=1, le=86_400)]


class ShiftBody(RequestBody):
    """Opening hours in the shop's time zone. A day ends at `24:00`."""

    opens: TimeOfDay
    closes: TimeOfDay


class TargetBody(RequestBody):
    """SLA targets, in minutes of business hours."""

    first_reply: Minutes
    resolution: Minutes


class ServiceBody(RequestBody):
    """A shop's business hours, SLA targets and hand-over settings."""

    week: list[Annotated[list[ShiftBody], Field(max_length=limits.SHIFTS)]] = Field(
        default=[],
        max_length=limits.WEEKDAYS,
        description="Seven days, starting on Monday. Empty means always open.",
    )
    holidays: list[date] = Field(default=[], max_length=limits.HOLIDAYS)
    targets: dict[TicketPriority, TargetBody] = Field(
        default={}, description="SLA targets by priority. An omitted priority has no target."
    )
    reopen_days: int = Field(
        default=7,
        strict=True,
        ge=1,
        le=90,
        description="Days in which a customer can reopen a resolved ticket. It is then closed.",
    )
    ai_returns_after: int | None = Field(
        default=720,
        strict=True,
        ge=5,
        le=43_200,
        description=(
            "Minutes after the last staff message until the AI takes over again. Null: never."
        ),
    )
    ai_makes_labels: bool = Field(
        default=False, description="Let the AI create labels, not only use existing ones."
    )
    away: str = Field(
        default="",
        max_length=limits.AWAY_MESSAGE,
        description="Extra text for the customer when no staff are available to take over.",
    )

    def rules(self) -> ServiceRules:
        """Build the rules. Raises the validation errors of `ServiceRules`."""
        return ServiceRules(
            week=tuple(
                tuple(Shift.read(shift.opens, shift.closes) for shift in day) for day in self.week
            ),
            holidays=frozenset(self.holidays),
            targets={
                priority: SlaTarget(target.first_reply * _MINUTE, target.resolution * _MINUTE)
                for priority, target in self.targets.items()
            },
            reopen_within=timedelta(days=self.reopen_days),
            ai_returns_after=None
            if self.ai_returns_after is None
            else self.ai_returns_after * _MINUTE,
            ai_makes_labels=self.ai_makes_labels,
            away=self.away,
        )

    @classmethod
    def of(cls, rules: ServiceRules) -> ServiceBody:
        week = [[shift.written() for shift in day] for day in rules.week]
        return cls(
            week=[[ShiftBody(opens=o, closes=c) for o, c in day] for day in week],
            holidays=sorted(rules.holidays),
            targets={
                priority: TargetBody(
                    first_reply=target.first_reply // _MINUTE,
                    resolution=target.resolution // _MINUTE,
                )
                for priority, target in rules.targets.items()
            },
            reopen_days=rules.reopen_within.days,
            ai_returns_after=None
            if rules.ai_returns_after is None
            else rules.ai_returns_after // _MINUTE,
            ai_makes_labels=rules.ai_makes_labels,
            away=rules.away,
        )
