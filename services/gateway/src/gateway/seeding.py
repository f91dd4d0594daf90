"""Background creation of the default channel and payment accounts from the settings.

Seeding never blocks requests or startup.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from datetime import timedelta
from typing import Protocol

import structlog
from sqlalchemy.exc import DBAPIError

from commerce_agent.domain.entities.channels.errors import ChannelNameTaken
from commerce_agent.domain.entities.payments.account import PaymentAccountNameTaken
from commerce_agent.domain.entities.tenant import TenantNotFound
from shared.kernel.errors import Conflict, DomainError, Unavailable

log = structlog.get_logger()

_MIN_RETRY_DELAY = timedelta(seconds=1)
_MAX_RETRY_DELAY = timedelta(minutes=1)


class Seed(Protocol):
    """A record that the settings define for one tenant."""

    @property
    def kind(self) -> str:
        """The record's name in logs."""
        ...

    @property
    def tenant(self) -> str: ...

    async def ensure(self) -> None:
        """Create the record if it is missing."""
        ...


@asynccontextmanager
async def seeding(*seeds: Seed) -> AsyncIterator[None]:
    """Run the seeds in the background while the context is open."""
    tasks = [asyncio.create_task(_seed(seed), name=f"gateway-{seed.kind}") for seed in seeds]
    try:
        yield
    finally:
        for task in tasks:
            task.cancel()
        for task in tasks:
            with suppress(asyncio.CancelledError):
                await task


async def _seed(seed: Seed) -> None:
    """Retry with backoff until success or a permanent error.

    The tenant may be created after the gateway starts, and the database may be down for a while.
    """
    delay = _MIN_RETRY_DELAY
    last = ""
    while waits_for := await _try_seed(seed):
        if waits_for != last:
            log.warning("seeding_waits", thing=seed.kind, tenant=seed.tenant, waits_for=waits_for)
        await asyncio.sleep(delay.total_seconds())
        delay = min(delay * 2, _MAX_RETRY_DELAY)
        last = waits_for


async def _try_seed(seed: Seed) -> str | None:
    """Try once. Return the reason to retry, or ``None`` after success or a permanent error."""
    try:
        await seed.ensure()
    except TenantNotFound:
        return "DEFAULT_TENANT names no tenant; this is made as soon as it does"
    except ChannelNameTaken:
        reason = "a channel on another server has its name: change its base_url, or rename it"
        log.error("seeding_refused", thing=seed.kind, tenant=seed.tenant, reason=reason)
    except PaymentAccountNameTaken:
        reason = "an account at another provider has its name: rename that"
        log.error("seeding_refused", thing=seed.kind, tenant=seed.tenant, reason=reason)
    except (Conflict, Unavailable, DBAPIError) as error:
        return type(error).__name__
    except DomainError as error:
        log.error("seeding_refused", thing=seed.kind, tenant=seed.tenant, reason=error.detail)
    return None
