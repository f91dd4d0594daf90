"""The composition root of the messenger."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from random import Random
from time import monotonic

import httpx2

from messenger.application.bulkhead import ChannelBulkhead
from messenger.application.send_handler import SendHandler
from messenger.domain import Pace, SendTimeouts
from messenger.infrastructure.alerts import WhatsAppAlerts
from messenger.infrastructure.channels import ChannelDirectory
from messenger.infrastructure.media import OutgoingMedia
from messenger.infrastructure.sends import SqlSendRepository, give_up
from shared.alerts import WHATSAPP_ALERT_TASK
from shared.cache.open import open_cache
from shared.cache.port import Cache
from shared.config.settings import PlatformSettings
from shared.health.service_failures import service_watch
from shared.media.open import open_media
from shared.messaging.platform import QueueRuntime, open_queue_runtime
from shared.messaging.port import Route
from shared.persistence.database import Database
from shared.security.crypto import KeyRing, WeakKey, missing_key_message
from shared.security.outbound import safe_transport

_SLOTS_PER_CHANNEL = 8
"""More than a channel's rate limit can use, and less than the process's concurrency."""
_DEADLINE = timedelta(minutes=2)
"""Longer than all waits and calls of one task together."""


@dataclass(frozen=True, slots=True)
class Messenger:
    """The messenger's queue connection and task routes."""

    work: QueueRuntime
    routes: Mapping[str, Route]


@asynccontextmanager
async def build(settings: PlatformSettings) -> AsyncIterator[Messenger]:
    """Open the messenger's resources and close them on exit.

    Raises:
        WeakKey: MASTER_KEY is missing or invalid.
    """
    async with (
        open_queue_runtime(settings) as work,
        open_cache(settings.cache) as cache,
        safe_transport(settings.outbound_hosts) as transport,
    ):
        yield Messenger(work, make_routes(settings, work.database, cache, transport))


def make_routes(
    settings: PlatformSettings,
    database: Database,
    cache: Cache,
    transport: httpx2.AsyncBaseTransport,
    *,
    monotonic: Callable[[], float] = monotonic,
    sleep: Callable[[float], Awaitable[object]] = asyncio.sleep,
    random: Random | None = None,
) -> Mapping[str, Route]:
    """Build the handlers of ``wa_messages`` from the given connections and clock."""
    if settings.security.master_key is None:
        raise WeakKey(missing_key_message("MASTER_KEY"))
    timeouts = SendTimeouts.of(
        unknown=settings.conversation.unknown_send_seconds, call=settings.waha.waha_timeout_seconds
    )
    watch = service_watch(database)
    directory = ChannelDirectory(
        database=database,
        cache=cache,
        keys=KeyRing.from_settings(settings.security),
        transport=transport,
        call_timeout=timeouts.call,
        media_from=settings.http.base_url,
        media=OutgoingMedia(open_media(settings.http.media_dir, settings.bucket, watch)),
        monotonic=monotonic,
    )
    handler = SendHandler(
        sends=SqlSendRepository(database),
        channels=directory,
        cache=cache,
        rooms=ChannelBulkhead(_SLOTS_PER_CHANNEL),
        pace=Pace(
            between_messages=settings.waha.send_pace_seconds,
            typing_per_character=settings.waha.typing_seconds_per_character,
            max_typing_time=settings.waha.typing_max_seconds,
        ),
        windows=timeouts,
        monotonic=monotonic,
        sleep=sleep,
        random=random or Random(),
        watch=watch,
    )
    return {
        "send": Route(handle=handler.handle, give_up=give_up, deadline=_DEADLINE),
        WHATSAPP_ALERT_TASK: Route(
            handle=WhatsAppAlerts(database, directory).handle, deadline=_DEADLINE
        ),
    }
