"""The problems of a number that fails to go online for its link, or offline afterwards."""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from typing import Any, Final

from shared.health.problems import Problem, ProblemKind

MAX_PRESENCE_DELAY: Final = timedelta(days=3)
"""WhatsApp warns of an unused device after about two weeks."""
_MAX_ONLINE_TIME: Final = timedelta(minutes=10)


def presence_problems(numbers: Iterable[Any], now: datetime) -> Iterator[Problem]:
    """Yield the problems of these connected channel rows."""
    for number in numbers:
        for kind, since, limit in (
            (ProblemKind.PHONE_SILENCED, number.online_since, _MAX_ONLINE_TIME),
            (ProblemKind.PHONE_LINK_EXPIRING, number.presence_tried_since, MAX_PRESENCE_DELAY),
        ):
            if since is not None and now - since > limit:
                detail = f"WAHA has failed to set the presence since {since:%Y-%m-%d %H:%M %Z}"
                yield Problem(kind, number.phone or number.name, detail, is_confirmed=True)
