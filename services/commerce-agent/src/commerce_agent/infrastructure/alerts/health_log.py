"""A shop's record of its health alerts: when each is due, and which outages nobody heard of."""

from collections.abc import Collection, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Any, Final, Self
from zoneinfo import ZoneInfo

from commerce_agent.domain.value_objects.alert import AlertKind
from commerce_agent.domain.value_objects.tenants.locale import Language
from shared.health.problems import Problem, ProblemKind, Severity, Wording
from shared.health.service_calls import OutsideService
from shared.health.service_failures import ServiceFailure
from shared.persistence.mapping import from_stored

_HOUR: Final = 3600
_DAY: Final = 24 * _HOUR
_NEVER: Final = 36_500 * _DAY
_REPEAT_SECONDS: Final = {
    Severity.OUTAGE: 6 * _HOUR,
    Severity.WARNING: _DAY,
    Severity.ADVICE: 7 * _DAY,
}
_QUIET_SECONDS: Final = 900
"""After an outage has ended, the wait before the same one is reported again."""
_PAST_OUTAGE: Final = {
    Language.ENGLISH: Wording(
        "Earlier: {title}",
        "This happened between {since} and {until}, and no alert could reach you.",
        "Check the chats and orders of that time, and your alert settings.",
    ),
    Language.INDONESIAN: Wording(
        "Sebelumnya: {title}",
        "Ini terjadi antara {since} dan {until}, dan notifikasinya tidak sampai ke Anda.",
        "Periksa chat dan pesanan pada waktu itu, juga Notifikasi saya.",
    ),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """The content of a health alert, before it has a recipient."""

    key: str
    problem_key: str
    kind: AlertKind
    severity: Severity
    wordings: dict[Language, Wording]
    is_for_agents: bool
    repeat_seconds: float
    url: str
    failing_service: OutsideService | None = None

    @property
    def is_outage(self) -> bool:
        """Of the shop or an outside service. Other warnings come and go too often."""
        is_warning = self.severity is Severity.WARNING
        return self.severity is Severity.OUTAGE or (is_warning and bool(self.failing_service))

    @classmethod
    def of(cls, problem: Problem) -> Self:
        is_last = problem.kind is ProblemKind.SERVER_REPLACED
        return cls(
            key=key_of(problem),
            problem_key=key_of(problem),
            kind=AlertKind.of(problem.kind),
            severity=problem.kind.severity,
            wordings={language: problem.wording(language) for language in Language},
            is_for_agents=problem.is_shown(may_change_shop=False),
            repeat_seconds=_NEVER if is_last else _REPEAT_SECONDS[problem.kind.severity],
            url="/console/health",
            failing_service=problem.service if isinstance(problem, ServiceFailure) else None,
        )


@dataclass(slots=True, kw_only=True)
class Outage:
    alert_kind: str
    titles: dict[str, str]
    since: float
    until: float | None = None
    is_told: bool


@dataclass(slots=True, kw_only=True)
class Due:
    """The time before which an alert is not sent again."""

    at: float
    report_key: str
    is_outage: bool


@dataclass(slots=True)
class HealthLog:
    """Times are Unix times."""

    due: dict[str, Due]
    """By the key of an alert's report and its target."""
    outages: dict[str, Outage]
    """By problem: those that last, and for a day those that ended before anyone was told."""

    @classmethod
    def from_columns(cls, health_alerts: object, outages: object) -> Self:
        return from_stored(cls, {"due": health_alerts, "outages": outages})

    def to_columns(self) -> dict[str, Any]:
        stored = asdict(self)
        return {"health_alerts": stored["due"], "outages": stored["outages"]}

    def postpone(self, key: str, report: Report, *, until: float) -> None:
        self.due[key] = Due(at=until, report_key=report.key, is_outage=report.is_outage)

    def end_all_but(self, current: Collection[str], now: float) -> None:
        """Note that the other problems have ended, and drop what is no longer needed."""
        self.due = {key: due for key, due in self.due.items() if due.at > now}
        for due in self.due.values():
            if due.is_outage and due.report_key not in current:
                due.at = min(due.at, now + _QUIET_SECONDS)

        for key in self.outages.keys() - current:
            outage = self.outages[key]
            outage.until = outage.until or now
            if outage.is_told or now - outage.until > _DAY:
                del self.outages[key]

    def note_outage(self, report: Report, *, since: float) -> None:
        if known := self.outages.get(report.key):
            known.until = None
            return

        was_just_reported = any(due.report_key == report.key for due in self.due.values())
        self.outages[report.key] = Outage(
            alert_kind=report.kind.value,
            titles={language.value: each.title for language, each in report.wordings.items()},
            since=since,
            is_told=was_just_reported,
        )

    def mark_notified(self, report: Report) -> None:
        if outage := self.outages.get(report.problem_key):
            outage.is_told = True

    def past_outages(self, zone: ZoneInfo) -> Sequence[Report]:
        """Return a report of each outage that has ended."""
        return [
            Report(
                key=f"PAST {outage.since:.0f} {key}",
                problem_key=key,
                kind=AlertKind(outage.alert_kind),
                severity=Severity.WARNING,
                wordings={
                    each: _past_wording(outage, outage.until, each, zone) for each in Language
                },
                is_for_agents=False,
                repeat_seconds=_DAY,
                url="/console/home",
            )
            for key, outage in self.outages.items()
            if outage.until is not None
        ]


def key_of(problem: Problem) -> str:
    return f"{problem.kind.severity.name} {problem.kind} {problem.name}"


def _past_wording(outage: Outage, until: float, language: Language, zone: ZoneInfo) -> Wording:
    values = {
        "title": outage.titles[language],
        "since": f"{datetime.fromtimestamp(outage.since, zone):%d/%m %H:%M}",
        "until": f"{datetime.fromtimestamp(until, zone):%d/%m %H:%M}",
    }
    return Wording(*(part.format(**values) for part in _PAST_OUTAGE[language]))
