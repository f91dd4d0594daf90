"""Alerts about health problems. The gateway sends them itself, because a worker may be down."""

import asyncio
from collections.abc import AsyncIterator, Collection, Iterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from enum import Enum, auto
from itertools import product
from typing import Final
from uuid import UUID, uuid5
from zoneinfo import ZoneInfo

import structlog
from sqlalchemy import exists, func, select, update

from commerce_agent.application.tasks import Email
from commerce_agent.domain.value_objects.tenants.role import Role
from commerce_agent.infrastructure.alerts.health_log import HealthLog, Report, key_of
from commerce_agent.infrastructure.alerts.sender import AlertSender, Notification
from commerce_agent.infrastructure.persistence.alerts.recipients import Recipient, recipients
from commerce_agent.infrastructure.persistence.alerts.settings import ensure_sender
from commerce_agent.infrastructure.persistence.alerts.tables import alert_senders
from commerce_agent.infrastructure.smtp import EmailFailed, SmtpMailer
from shared.health.checks import Health, is_disconnected, is_linked, read_numbers, uses_server
from shared.health.problems import Problem, ProblemKind, Severity
from shared.health.service_calls import OutsideService
from shared.kernel.ids import TenantId
from shared.persistence.database import SystemRole, system_transaction
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction
from shared.standby.gate import despite_standby

log = structlog.get_logger()

_CONFIRM_SECONDS: Final = 120
"""A problem that ends sooner, as in a restart, causes no alert."""
_RETRY_SECONDS: Final = 120
_SEND_SECONDS: Final = 30
"""For all alerts of a round, so that a hanging route cannot stop the checks."""
_ADVICE_CHECK_SECONDS: Final = 3600
_REPLACED: Final = Problem(ProblemKind.SERVER_REPLACED, is_confirmed=True)
_SHOPS: Final = select(
    tenants.c.id,
    exists(select(alert_senders.c.tenant_id).filter_by(tenant_id=tenants.c.id)),
    func.platform_now(),
).where(tenants.c.status == "active")


class _Route(Enum):
    PUSH = auto()
    EMAIL = auto()
    WHATSAPP = auto()


_MAX_PARALLEL: Final = {_Route.PUSH: 32, _Route.EMAIL: 4}


@dataclass(frozen=True, slots=True)
class _Delivery:
    """One report on its way to one device, mailbox or phone."""

    shop: TenantId
    report: Report
    member: Recipient
    route: _Route
    device: UUID | None
    at: float

    @property
    def key(self) -> str:
        prefix = "email:" if self.route is _Route.EMAIL else ""
        return f"{self.report.key} {prefix}{self.device or self.member.id}"

    @property
    def notification(self) -> Notification:
        title, effect, action = self.report.wordings[self.member.language]
        return Notification(
            title=title,
            body=f"{self.member.shop}: {effect} {action}",
            url=self.report.url,
            lang=self.member.language,
            tag=f"{self.key} {self.at // 3600:.0f}",
        )

    def finish(self, record: HealthLog, *, was_accepted: bool) -> None:
        record.postpone(self.key, self.report, until=self.at + self.report.repeat_seconds)
        if was_accepted:
            record.mark_notified(self.report)


@dataclass(slots=True)
class _Sightings:
    """What this gateway has seen of a shop's problems."""

    since: dict[str, float] = field(default_factory=dict)
    rest_until: float = 0
    """Until then the shop's record is not read, unless its problems change."""

    def update(self, problems: Sequence[Problem], now: float) -> None:
        since = {key: self.since.get(key, now) for key in map(key_of, problems)}
        if since != self.since:
            self.since = since
            self.rest_until = 0

    def has_lasted(self, problem: Problem, now: float) -> bool:
        return problem.is_confirmed or now - self.since[key_of(problem)] >= _CONFIRM_SECONDS


@dataclass(frozen=True, slots=True)
class HealthAlerts:
    """Sends each problem once by each route, and repeats it while it lasts.

    A push or an e-mail is first recorded as due for a retry, under the shop's row lock. Another
    gateway therefore skips it, and neither a failure nor a crash loses it.
    """

    sender: AlertSender
    _seen: dict[TenantId, _Sightings] = field(default_factory=dict)
    mailer: SmtpMailer | None = field(default=None, kw_only=True)

    async def send_due(self, health: Health) -> None:
        async with system_transaction(self.sender.database, SystemRole.SWEEPER) as connection:
            shops = (await connection.execute(_SHOPS)).all()

        deliveries = []
        for shop, uses_alerts, now in shops:
            try:
                deliveries += await self._check(shop, health, now.timestamp(), uses_alerts)
            except Exception:  # the next round tries again, and other shops are still told
                log.exception("health_alert_deferred", tenant_id=str(shop))

        slots = {route: asyncio.Semaphore(size) for route, size in _MAX_PARALLEL.items()}
        await asyncio.gather(*(self._deliver(each, slots[each.route]) for each in deliveries))

    async def send_last(self) -> None:
        """Tell each shop once that this server was replaced, which may have been a mistake."""
        async with system_transaction(self.sender.database, SystemRole.SWEEPER) as connection:
            numbers = await read_numbers(connection)

        with despite_standby():
            await self.send_due(Health([_REPLACED], numbers, stalled=["messenger"]))

    async def _check(
        self, shop: TenantId, health: Health, now: float, uses_alerts: bool
    ) -> list[_Delivery]:
        """Bring the shop's record up to date. Return the pushes and e-mails to send."""
        problems = health.of_shop(health.numbers.get(shop, ()), shop)
        if _REPLACED in health.server_problems:
            problems = [_REPLACED]
        seen = self._seen.setdefault(shop, _Sightings())
        seen.update(problems, now)

        routes = self._routes(shop, health)
        reports = [Report.of(each) for each in problems if seen.has_lasted(each, now)]
        is_urgent = any(report.severity > Severity.ADVICE for report in reports)
        needs_email = is_urgent and _Route.EMAIL in routes
        if now < seen.rest_until or not (uses_alerts or needs_email):
            return []

        is_settled = not is_urgent and len(reports) == len(problems)
        async with Transaction(self.sender.database, shop) as tx:
            if not uses_alerts:
                await ensure_sender(tx, self.sender.keys)
            async with _locked_record(tx) as record:
                record.end_all_but(seen.since, now)
                if _REPLACED not in problems:
                    reports += await _follow_outages(tx, record, reports, seen)
                deliveries = await self._claim(tx, record, reports, routes, now)
            await tx.commit()

        if is_settled and not record.outages:
            next_check = min(
                [now + _ADVICE_CHECK_SECONDS, *(due.at for due in record.due.values())]
            )
            seen.rest_until = next_check if problems else float("inf")
        return deliveries

    def _routes(self, shop: TenantId, health: Health) -> set[_Route]:
        linked = [number for number in health.numbers.get(shop, ()) if is_linked(number)]
        routes = {_Route.PUSH}
        # The members of a demo or an unused shop get no mail.
        if self.mailer and linked:
            routes.add(_Route.EMAIL)

        # An alert that waits for the messenger or for WAHA would arrive after the outage.
        is_down = "messenger" in health.stalled or uses_server(linked, health.dead_waha)
        if not is_down and not all(map(is_disconnected, linked)):
            routes.add(_Route.WHATSAPP)
        return routes

    async def _claim(
        self,
        tx: Transaction,
        record: HealthLog,
        reports: Sequence[Report],
        routes: Collection[_Route],
        now: float,
    ) -> list[_Delivery]:
        """Queue the WhatsApp alerts that are due, and return the others."""
        if not reports:
            return []

        members = await recipients(tx, with_all_admins=True)
        claimed = []
        for report, member in product(reports, members.values()):
            for route, device in _targets(report, member):
                delivery = _Delivery(tx.tenant_id, report, member, route, device, now)
                if route not in routes or delivery.key in record.due:
                    continue
                if route is not _Route.WHATSAPP:
                    record.postpone(delivery.key, report, until=now + _RETRY_SECONDS)
                    claimed.append(delivery)
                elif await self.sender.pass_to_messenger(tx, member, delivery.notification):
                    delivery.finish(record, was_accepted=True)
        return claimed

    async def _deliver(self, delivery: _Delivery, slot: asyncio.Semaphore) -> None:
        try:
            async with asyncio.timeout(_SEND_SECONDS), slot:
                was_accepted = await self._send(delivery)

            async with Transaction(self.sender.database, delivery.shop) as tx:
                async with _locked_record(tx) as record:
                    delivery.finish(record, was_accepted=was_accepted)
                await tx.commit()
        except Exception:  # it is recorded as due for a retry
            log.exception("health_alert_deferred", tenant_id=str(delivery.shop))

    async def _send(self, delivery: _Delivery) -> bool:
        """Return false if it was refused for good. Raises `Unavailable` if a retry may help."""
        alert = delivery.notification
        if delivery.device is not None:
            return await self.sender.push(delivery.shop, delivery.device, alert)

        assert self.mailer is not None
        email = Email(
            to=delivery.member.email,
            subject=" ".join(f"{delivery.member.shop}: {alert.title}".split()),
            text=f"{alert.title}\n\n{alert.body}\n\n{self.sender.base_url}{alert.url}\n",
        )
        # Not the tag: a mailbox would drop the mail about an outage that returns within the hour.
        message_id = uuid5(delivery.shop, f"{delivery.key} {delivery.at}")
        try:
            await self.mailer.send(delivery.shop, email, str(message_id))
        except EmailFailed:
            return False
        return True


@asynccontextmanager
async def _locked_record(tx: Transaction) -> AsyncIterator[HealthLog]:
    """Lock and load the shop's record, and write it after the block if it has changed."""
    query = select(*alert_senders.c["health_alerts", "outages"]).filter_by(tenant_id=tx.tenant_id)
    stored = (await tx.connection.execute(query.with_for_update())).one()._asdict()
    record = HealthLog.from_columns(**stored)
    yield record

    if (columns := record.to_columns()) != stored:
        change = update(alert_senders).filter_by(tenant_id=tx.tenant_id).values(columns)
        await tx.connection.execute(change)


async def _follow_outages(
    tx: Transaction, record: HealthLog, reports: Sequence[Report], seen: _Sightings
) -> Sequence[Report]:
    """Note the current outages. Once there are none, report those that nobody was told of."""
    outages = [report for report in reports if report.severity is Severity.OUTAGE]
    for report in outages:
        record.note_outage(report, since=seen.since[report.key])
    if outages or not record.outages:
        return []

    zone = await tx.connection.execute(select(tenants.c.timezone).filter_by(id=tx.tenant_id))
    return record.past_outages(ZoneInfo(zone.scalar_one()))


def _targets(report: Report, member: Recipient) -> Iterator[tuple[_Route, UUID | None]]:
    is_agent = member.role is Role.AGENT
    if report.kind in member.muted or (is_agent and not report.is_for_agents):
        return

    # By the failing route itself, the alert would arrive only once it is untrue.
    if report.failing_service is not OutsideService.PUSH:
        yield from ((_Route.PUSH, device) for device in member.devices)
    if member.phone and report.failing_service is not OutsideService.WHATSAPP:
        yield _Route.WHATSAPP, None
    is_worth_mail = not is_agent and report.severity > Severity.ADVICE
    if is_worth_mail and report.failing_service is not OutsideService.EMAIL:
        yield _Route.EMAIL, None
