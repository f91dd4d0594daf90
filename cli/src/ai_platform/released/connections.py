"""Database and broker helpers that the platform no longer uses."""

from collections.abc import Sequence

from sqlalchemy import make_url

from shared.config.settings import QueueSettings
from shared.messaging.delays import DELAY_TIERS
from shared.messaging.port import Queue
from shared.messaging.topology import dead_letter_queue_name, delay_queue_name, queue_name


def asyncpg_url(url: str) -> str:
    """Return the URL with the ``postgresql+asyncpg`` scheme."""
    return make_url(url).set(drivername="postgresql+asyncpg").render_as_string(hide_password=False)


def all_names(settings: QueueSettings) -> Sequence[str]:
    """Return the name of every RabbitMQ queue that these settings can create."""
    names = [queue_name(settings, queue) for queue in Queue]
    delays = [delay_queue_name(name, step) for name in names for step in DELAY_TIERS]
    return [*names, *(dead_letter_queue_name(name) for name in names), *delays]
