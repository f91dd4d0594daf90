"""The age of the running WAHA. WhatsApp locks out old clients."""

from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Final

from shared.config.settings import PlatformSettings
from shared.health.problems import Problem, ProblemKind
from shared.waha.client import ServerVersion, WahaClient
from shared.waha.errors import WahaUnavailable
from shared.waha.platform_server import open_platform_server

_MAX_MONTHS: Final = 4
_TIMEOUT: Final = timedelta(seconds=2)
_INTERVAL: Final = timedelta(hours=1)


@dataclass(slots=True)
class WahaAge:
    """Asks WAHA_SERVER_URL for its version once an hour. An unknown version is no problem."""

    _server: ServerVersion = field(default_factory=ServerVersion, init=False)
    _asked_at: datetime | None = field(default=None, init=False)

    async def problems(self, settings: PlatformSettings, now: datetime) -> list[Problem]:
        if self._asked_at is None or abs(now - self._asked_at) >= _INTERVAL:
            self._server = await _ask_version(settings)
            self._asked_at = now

        age = self._server.age_in_months(now.date())
        if age is None or age <= _MAX_MONTHS:
            return []
        detail = f"WAHA is {self._server.version}; see WAHA_IMAGE"
        return [Problem(ProblemKind.OLD_WAHA, detail=detail)]


async def _ask_version(settings: PlatformSettings) -> ServerVersion:
    if settings.waha.waha_server_url is None:
        return ServerVersion()

    try:
        async with open_platform_server(settings, _TIMEOUT) as client:
            return await WahaClient(client, "", max_call_time=_TIMEOUT).version()
    except WahaUnavailable:
        return ServerVersion()
