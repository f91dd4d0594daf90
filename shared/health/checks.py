"""The rules that decide each health problem, for the console, alerts, ``doctor`` and metrics."""

import asyncio
import shutil
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from itertools import chain, filterfalse
from pathlib import Path
from typing import Any, Final, TypeAlias

import httpx2
from sqlalchemy import select
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.channels.capabilities import capabilities_of
from shared.channels.lockouts import Lockout
from shared.config.settings import PlatformSettings
from shared.health.alert_routes import read_route_problems
from shared.health.backups import read_backup_problems
from shared.health.bank_feeds import read_feed_problems
from shared.health.models import read_model_problems
from shared.health.presence import presence_problems
from shared.health.problems import Problem, ProblemKind, Severity
from shared.health.restores import read_restore_problems
from shared.health.service_failures import read_service_problems
from shared.health.sessions import LockedOut, read_shutdown_problems, read_unlink_problems
from shared.health.standby import standby_problems
from shared.health.waha_age import WahaAge
from shared.health.waiting import prefer_named_causes, read_waiting_problems
from shared.health.webhook_endpoints import read_endpoint_problems
from shared.health.xendit_setup import read_xendit_setup
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Queue
from shared.messaging.heartbeats import WORKERS, read_beat_ages, stalled_among
from shared.messaging.status import BULK_STALLED_AFTER, QueueStatus, read_queue_status
from shared.persistence.database import Database, SystemRole, database_now, system_transaction
from shared.persistence.tables import channels, tenants
from shared.security.outbound import open_client
from shared.standby.watch import read_state
from shared.version import RELEASE_DATE, VERSION

_ShopReader: TypeAlias = Callable[
    [AsyncConnection, datetime], Awaitable[Iterable[tuple[TenantId, Problem]]]
]

_SHOP_READERS: Final[Sequence[_ShopReader]] = (
    read_waiting_problems,
    read_service_problems,
    read_xendit_setup,
    read_shutdown_problems,
    read_endpoint_problems,
)
"""Each finds its problems in all shops, with one query under the sweeper role."""
_REPLY_TASKS: Final = ("inbox.", "conversation.turn", "send")
_MAX_REPLY_WAIT: Final = timedelta(minutes=3)
_MIN_FREE_BYTES: Final = 5 * 10**9
_MIN_FREE_SHARE: Final = 0.2
"""Applies instead on a disk so small that it is the lower amount."""
_MAX_RELEASE_AGE: Final = timedelta(days=123)
_PING_TIMEOUT: Final = timedelta(seconds=4)
_NUMBERS: Final = (
    select(*channels.c["tenant_id", "kind", "name", "phone", "state", "problem", "active"])
    .add_columns(*channels.c["base_url", "problem_detail", "unable_to_send_since", "ai_mode"])
    .add_columns(*channels.c["online_since", "presence_tried_since", "lockout"])
    .join(tenants, tenants.c.id == channels.c.tenant_id)
    .where(channels.c.active, tenants.c.status == "active")
)


@dataclass(frozen=True, slots=True)
class Health:
    """One reading of the whole installation."""

    server_problems: Sequence[Problem] = ()
    numbers: Mapping[TenantId, Sequence[Any]] = field(default_factory=dict)
    stalled: Sequence[str] = ()  # also in the grace after a start
    dead_waha: str | None = None
    """WAHA_SERVER_URL, if it does not answer."""
    restores: Mapping[TenantId, Problem] = field(default_factory=dict)
    models: Mapping[TenantId, Sequence[Problem]] = field(default_factory=dict)
    feeds: Mapping[TenantId, Problem] = field(default_factory=dict)
    others: Mapping[TenantId, Sequence[Problem]] = field(default_factory=dict)
    """Each shop's remaining problems."""

    def of_shop(self, numbers: Sequence[Any], tenant_id: TenantId) -> list[Problem]:
        """Return the problems of the shop with these channel rows, worst first.

        A shop gets no advice until it has linked a real number.
        """
        is_live = any(map(is_linked, numbers))
        lowest = Severity.ADVICE if is_live else Severity.WARNING
        shared = self._of_server(numbers)
        found = prefer_named_causes([*shared, *self._of_numbers(numbers), *self._own(tenant_id)])
        if _are_all_assisted(numbers):
            found = [replace(problem, is_assisted=True) for problem in found]
        return _worst_first(p for p in found if p.is_for_shops and p.kind.severity >= lowest)

    def of_all_shops(self) -> list[Problem]:
        """Return every problem, for the operator."""
        return [*self.of_server(), *chain.from_iterable(self.by_shop().values())]

    def of_server(self) -> list[Problem]:
        """Return the problems that are no one shop's."""
        return self._of_server(list(chain.from_iterable(self.numbers.values())))

    def by_shop(self) -> dict[TenantId, list[Problem]]:
        """Return each shop's own problems, worst first, for the operator."""
        shops = [*self.numbers, *self.restores, *self.models, *self.feeds, *self.others]
        return {
            shop: _worst_first([*self._of_numbers(self.numbers.get(shop, ())), *self._own(shop)])
            for shop in dict.fromkeys(shops)
        }

    def _own(self, tenant_id: TenantId) -> list[Problem]:
        found = [own[tenant_id] for own in (self.restores, self.feeds) if tenant_id in own]
        return [*found, *self.models.get(tenant_id, ()), *self.others.get(tenant_id, ())]

    def _of_numbers(self, numbers: Sequence[Any]) -> Iterator[Problem]:
        # The numbers of a dead server are one problem, not one each.
        return _number_problems([n for n in numbers if not uses_server([n], self.dead_waha)])

    def _of_server(self, numbers: Sequence[Any]) -> list[Problem]:
        problems = list(self.server_problems)
        kind = ProblemKind.REPLIES_STALLED
        if uses_server(numbers, self.dead_waha) and all(each.kind is not kind for each in problems):
            problems.append(Problem(kind, detail="WAHA_SERVER_URL does not answer"))
        return problems


def _worst_first(problems: Iterable[Problem]) -> list[Problem]:
    return sorted(problems, key=lambda each: list(ProblemKind).index(each.kind))


async def read_health(
    database: Database,
    folder: Path | None,
    settings: PlatformSettings | None = None,
    *,
    waha_age: WahaAge | None = None,
) -> Health:
    """Check the installation, and the disk that holds ``folder``. Raises `DatabaseUnavailable`."""
    if standby := standby_problems(await read_state(database)):
        return Health(standby)

    others = defaultdict(list)
    async with system_transaction(database, SystemRole.SWEEPER) as connection:
        now = await database_now(connection)
        backup_problems = await read_backup_problems(connection, now)
        unlink_problems = await read_unlink_problems(connection)
        restores = await read_restore_problems(connection)
        feeds = await read_feed_problems(connection)
        models = await read_model_problems(connection, now.date())
        numbers = await read_numbers(connection)
        for tenant_id, problem in await _route_problems(connection, numbers, settings):
            others[tenant_id].append(problem)
        for tenant_id, own in numbers.items():
            others[tenant_id] += presence_problems(filterfalse(is_disconnected, own), now)
        for read in _SHOP_READERS:
            for tenant_id, problem in await read(connection, now):
                others[tenant_id].append(problem)

    async with system_transaction(database, SystemRole.OPERATOR) as connection:
        beat_ages = await read_beat_ages(connection)
        queues = await read_queue_status(connection)

    problems = [
        *worker_problems(stalled_among(beat_ages), queues),
        *await asyncio.to_thread(_disk_problems, folder),
        *backup_problems,
        *unlink_problems,
    ]
    waha = await _find_dead_waha(settings, numbers.values()) if settings else None
    if now.date() - RELEASE_DATE > _MAX_RELEASE_AGE:
        problems.append(Problem(ProblemKind.OLD_RELEASE, detail=f"{VERSION} is of {RELEASE_DATE}"))
    elif settings and waha_age and not waha and _uses_waha(settings, numbers.values()):
        problems += await waha_age.problems(settings, now)
    stalled = stalled_among(beat_ages, with_grace=False)
    return Health(
        problems,
        numbers,
        stalled,
        waha,
        restores=restores,
        models=models,
        feeds=feeds,
        others=dict(others),
    )


async def read_numbers(connection: AsyncConnection) -> dict[TenantId, list[Any]]:
    """Return the active channel rows of each active shop."""
    numbers = defaultdict(list)
    for row in await connection.execute(_NUMBERS):
        numbers[row.tenant_id].append(row)
    return dict(numbers)


async def _route_problems(
    connection: AsyncConnection,
    numbers: Mapping[TenantId, Sequence[Any]],
    settings: PlatformSettings | None,
) -> list[tuple[TenantId, Problem]]:
    live = [shop for shop, own in numbers.items() if any(map(is_linked, own))]
    if settings is None or not live:
        return []
    return await read_route_problems(connection, live, sends_email=bool(settings.email.smtp_host))


async def _find_dead_waha(settings: PlatformSettings, shops: Iterable[Sequence[Any]]) -> str | None:
    url = settings.waha.waha_server_url
    if not _uses_waha(settings, shops):
        return None
    async with open_client(settings.outbound_hosts, timeout=_PING_TIMEOUT) as client:
        for _ in range(2):  # one slow answer is no outage
            with suppress(httpx2.HTTPError, OSError):
                if not (await client.get(f"{url}/ping")).is_server_error:
                    return None
    return url


def _uses_waha(settings: PlatformSettings, shops: Iterable[Sequence[Any]]) -> bool:
    return any(uses_server(numbers, settings.waha.waha_server_url) for numbers in shops)


def uses_server(numbers: Sequence[Any], url: str | None) -> bool:
    return url is not None and any(each.active and each.base_url == url for each in numbers)


def is_disconnected(channel: Any) -> bool:
    """Check whether a channel row is in an outage."""
    return channel.unable_to_send_since is not None


def is_linked(channel: Any) -> bool:
    """Check whether a channel row is a real number that has been connected."""
    is_real = not capabilities_of(channel.kind).simulated
    return is_real and (channel.phone is not None or channel.state == "working")


def _are_all_assisted(numbers: Sequence[Any]) -> bool:
    linked = [each for each in numbers if each.active and is_linked(each)]
    return bool(linked) and all(
        each.ai_mode == "assist" and capabilities_of(each.kind).pairing for each in linked
    )


def _number_problems(numbers: Sequence[Any]) -> Iterator[Problem]:
    for number in filter(is_disconnected, numbers):
        kind = ProblemKind.NUMBER_DISCONNECTED
        if number.problem and not capabilities_of(number.kind).pairing:
            is_unpaid = number.problem == "billing_problem"
            kind = ProblemKind.NUMBER_UNPAID if is_unpaid else ProblemKind.NUMBER_RESTRICTED
        cause = number.problem or number.problem_detail or number.state
        detail = f"unable to send since {number.unable_to_send_since:%Y-%m-%d %H:%M %Z}: {cause}"
        name = number.phone or number.name
        if number.lockout:
            yield LockedOut(kind, name, detail, lockout=Lockout(number.lockout))
        else:
            yield Problem(kind, name, detail)


def worker_problems(stalled: Sequence[str], queues: Sequence[QueueStatus]) -> Iterator[Problem]:
    """Yield the problems that stalled workers and overdue tasks cause."""
    replies = set(stalled) - {WORKERS[Queue.AI_TASKS]}  # which runs jobs, not chats
    others = set(stalled)
    for each in queues:
        is_reply = each.kind.startswith(_REPLY_TASKS)
        max_wait = _MAX_REPLY_WAIT if is_reply else BULK_STALLED_AFTER
        if each.oldest_due and each.oldest_due > max_wait:
            (replies if is_reply else others).add(WORKERS[Queue(each.queue)])
    late = {ProblemKind.REPLIES_STALLED: replies, ProblemKind.TASKS_STALLED: others - replies}
    for kind, services in late.items():
        if names := " and ".join(sorted(services)):
            yield Problem(kind, detail=f"start or add {names}, and see ai-platform queues status")


def _disk_problems(folder: Path | None) -> list[Problem]:
    if folder is None:
        return []
    folder = folder.absolute()  # it is created with its first file
    disk = shutil.disk_usage(next(each for each in (folder, *folder.parents) if each.exists()))
    if disk.free >= min(_MIN_FREE_BYTES, disk.total * _MIN_FREE_SHARE):
        return []
    return [Problem(ProblemKind.DISK_LOW, detail=f"{disk.free // 10**6} MB are free in {folder}")]
