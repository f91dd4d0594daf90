"""The gateway's periodic health check, which feeds the banner, the metrics and the alerts."""

import asyncio
from collections import Counter
from dataclasses import dataclass, field

import structlog
from prometheus_client import Gauge

from commerce_agent.infrastructure.alerts.health import HealthAlerts
from shared.config.settings import PlatformSettings
from shared.health.checks import Health, read_health
from shared.health.problems import ProblemKind
from shared.health.waha_age import WahaAge
from shared.persistence.database import Database
from shared.standby.gate import is_on_standby

log = structlog.get_logger()

PROBLEMS = Gauge("health_problems", "Current health problems", ["problem", "severity"])
_INTERVAL_SECONDS = 20


@dataclass(slots=True)
class HealthMonitor:
    database: Database
    settings: PlatformSettings
    alerts: HealthAlerts
    latest: Health = field(default_factory=Health)
    """Pages use this reading, so they wait for no check."""
    _waha_age: WahaAge = field(default_factory=WahaAge, init=False)

    async def check(self) -> None:
        self.latest = await read_health(
            self.database, self.settings.http.media_dir, self.settings, waha_age=self._waha_age
        )
        counts = Counter(problem.kind for problem in self.latest.of_all_shops())
        for kind in ProblemKind:
            PROBLEMS.labels(kind.value, kind.severity.name.lower()).set(counts[kind])

        if counts[ProblemKind.SERVER_REPLACED]:
            await self.alerts.send_last()
        elif not (counts[ProblemKind.REHEARSAL] or is_on_standby()):
            await self.alerts.send_due(self.latest)

    async def watch(self) -> None:
        """Repeat the check until cancelled."""
        while True:
            await asyncio.sleep(_INTERVAL_SECONDS)
            try:
                await self.check()
            except Exception:  # if the loop ended, no later problem would be reported
                log.exception("health_check_deferred")
