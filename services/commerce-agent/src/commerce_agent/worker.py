"""The commerce agent's process: ``python -m commerce_agent.worker``.

It stores incoming WhatsApp events, replies to conversations and recovers lost tasks.
"""

import asyncio
import gc
from collections.abc import Awaitable, Callable
from contextlib import suppress
from datetime import timedelta
from typing import TYPE_CHECKING, Final

if __name__ == "__main__":
    gc.disable()  # until the imports finish: collecting during them slows the start

from functools import partial

import structlog
from sqlalchemy.exc import DBAPIError

from commerce_agent.application import tasks
from commerce_agent.bootstrap import Container, build
from commerce_agent.infrastructure.persistence.channels.downtime import DowntimeCheck
from commerce_agent.infrastructure.persistence.retention import SqlRetention, retention_days
from shared.channels.notifications import NOTIFICATION_CHECK_TASK
from shared.config.settings import PlatformSettings
from shared.kernel.errors import Unavailable
from shared.kernel.tasks import Queue
from shared.messaging.consume import consume
from shared.messaging.heartbeats import WEBHOOK_BEAT_INTERVAL
from shared.messaging.platform import open_queue_runtime
from shared.observability.heartbeat import heartbeat
from shared.observability.process import run_service
from shared.standby.watch import run_while_live
from shared.waha.deleted_shops import unlink_deleted_shops

if TYPE_CHECKING:
    from llm_worker.infrastructure.llm.guards import ResilienceState

log = structlog.get_logger()

NAME: Final = "commerce-agent"
CHANNEL_SWEEP_INTERVAL: Final = timedelta(minutes=4)
"""Short enough that messages missed in an outage are found within five minutes of its end."""
SESSION_SWEEP_INTERVAL: Final = timedelta(minutes=1)
"""Short enough that the alert about a dead number is sent within five minutes."""
EVENT_SWEEP_INTERVAL: Final = timedelta(seconds=2)
"""Webhook endpoints and alerts receive new events within a few seconds."""
FEED_SWEEP_INTERVAL: Final = timedelta(seconds=5)
"""Short enough that the bank is read for a new order before its customer has transferred."""
IMAGE_SWEEP_INTERVAL: Final = timedelta(minutes=1)
FULL_IMAGE_SWEEP_INTERVAL: Final = timedelta(hours=1)
IMPORT_SWEEP_INTERVAL: Final = timedelta(hours=1)
RETENTION_SWEEP_INTERVAL: Final = timedelta(hours=1)
BUSY_REPORT_SWEEP_INTERVAL: Final = timedelta(seconds=15)
REPORT_SWEEP_INTERVAL: Final = timedelta(hours=1)
RECONCILIATION_SWEEP_INTERVAL: Final = timedelta(minutes=15)
TEMPLATE_SWEEP_INTERVAL: Final = timedelta(minutes=15)
_TIMED_TASKS: Final = (
    tasks.EXPIRE_TASK,
    tasks.NOTIFICATION_TASK,
    tasks.DUE_FOLLOW_UP_TASK,
    tasks.REPAIR_TASK,
    NOTIFICATION_CHECK_TASK,
)
"""The tasks that go by a number's ``heard_until``."""


async def serve(
    settings: PlatformSettings, stop: asyncio.Event, guards: "ResilienceState | None" = None
) -> None:
    """Run until ``stop`` is set, then finish or release the running tasks.

    The heartbeat starts after all imports, so a live worker can reply at once. ``guards`` are
    shared with an LLM worker in the same process.
    """
    async with (
        open_queue_runtime(settings) as work,
        build(settings, work, guards=guards) as container,
        heartbeat(settings.observability.run_dir, NAME),
    ):
        await run_while_live(work.database, stop, partial(run, container, settings))


async def run(container: Container, settings: PlatformSettings, stop: asyncio.Event) -> None:
    """Consume and sweep until ``stop`` is set."""
    downtime = DowntimeCheck(container.work.database)
    routes = {
        kind: downtime.before(route) if kind in _TIMED_TASKS else route
        for kind, route in container.routes.items()
    }

    async with asyncio.TaskGroup() as group:
        group.create_task(
            consume(
                container.work.queue,
                [Queue.CRM_TASKS],
                routes,
                stop=stop,
                settings=settings.queue,
            )
        )
        sweeper = container.sweeper
        every = settings.queue.queue_sweep_seconds
        retention = SqlRetention(container.work.database, retention_days(settings.retention))

        async def remove_expired() -> int:
            return await retention.remove_expired(is_stopping=stop.is_set)

        unlink_phones = partial(unlink_deleted_shops, container.work.database, settings)
        for sweep, interval, routine in (
            (downtime.hold_numbers_back, WEBHOOK_BEAT_INTERVAL, False),
            (sweeper.restore_lost_work, every, False),
            (sweeper.look_after_jobs, every, False),
            (sweeper.refresh_orders, every, True),
            (sweeper.enqueue_due_follow_ups, every, True),
            (sweeper.review_quiet_chats, every, True),
            (sweeper.check_models, every, True),
            (sweeper.poll_bank_feeds, min(every, FEED_SWEEP_INTERVAL), True),
            (sweeper.notify_of_new_events, EVENT_SWEEP_INTERVAL, True),
            (sweeper.refresh_reports, REPORT_SWEEP_INTERVAL, True),
            (sweeper.refresh_busy_reports, BUSY_REPORT_SWEEP_INTERVAL, True),
            (sweeper.index_new_images, IMAGE_SWEEP_INTERVAL, True),
            (sweeper.index_images, FULL_IMAGE_SWEEP_INTERVAL, True),
            (sweeper.delete_old_imports, IMPORT_SWEEP_INTERVAL, False),
            (remove_expired, RETENTION_SWEEP_INTERVAL, False),
            (sweeper.dispatch_alerts, EVENT_SWEEP_INTERVAL, True),
            (sweeper.check_sessions, SESSION_SWEEP_INTERVAL, True),
            (unlink_phones, SESSION_SWEEP_INTERVAL, True),
            (sweeper.look_after_channels, CHANNEL_SWEEP_INTERVAL, False),
            (sweeper.check_numbers, CHANNEL_SWEEP_INTERVAL, True),
            (sweeper.reconcile_payments, RECONCILIATION_SWEEP_INTERVAL, False),
            (sweeper.sync_templates, TEMPLATE_SWEEP_INTERVAL, True),
        ):
            group.create_task(_repeat(sweep, interval, stop, routine=routine))


async def _repeat(
    sweep: Callable[[], Awaitable[int]],
    every: timedelta,
    stop: asyncio.Event,
    *,
    routine: bool = False,
) -> None:
    """Run a sweep now and then at every interval. A database error defers it to the next run.

    Findings are logged unless the sweep is ``routine``.
    """
    while not stop.is_set():
        try:
            found = await sweep()
        except (Unavailable, DBAPIError) as error:
            log.warning("sweep_deferred", error=type(error).__name__)
        else:
            if found and not routine:
                log.info("swept", sweep=getattr(sweep, "__name__", "sweep"), found=found)
        with suppress(TimeoutError):
            await asyncio.wait_for(stop.wait(), every.total_seconds())


def main() -> None:
    """Run until SIGTERM or SIGINT."""
    run_service(NAME, serve)


if __name__ == "__main__":
    main()
