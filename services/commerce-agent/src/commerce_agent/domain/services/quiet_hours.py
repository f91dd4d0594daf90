"""A shop's quiet hours, applied to follow-ups and broadcasts in the shop's time zone."""

from datetime import datetime, time, timedelta
from typing import Final
from zlib import crc32
from zoneinfo import ZoneInfo

from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.customers.contact import QuietHours

AWAKE_FOR: Final = timedelta(hours=1)
"""For this long after their last message, a customer is answered in quiet hours too."""
_GRACE: Final = timedelta(minutes=5)
"""Lets a message that was queued just before quiet hours wait for its turn."""
_EVENING: Final = time(20)
_NOON: Final = time(12)
_NIGHT: Final = QuietHours(begins=time(3), ends=time(4))


def after_quiet_hours(tenant: Tenant, at: datetime) -> datetime:
    """Return ``at``, or the end of the shop's quiet hours if it falls within them."""
    return tenant.selling.quiet_hours.end_after(_local(tenant, at)) or at


def quiet_from(tenant: Tenant, queued_at: datetime) -> datetime | None:
    """Return the time from which quiet hours forbid sending a message that is queued now."""
    start = tenant.selling.quiet_hours.next_start(_local(tenant, queued_at))
    return start + _GRACE if start else None


def evening_of(tenant: Tenant, at: datetime) -> datetime:
    """Return 20:00 on the shop's day of ``at``, at the latest an hour before quiet hours."""
    local = _local(tenant, at)
    evening = datetime.combine(local, _EVENING, local.tzinfo)
    quiet = tenant.selling.quiet_hours.next_start(datetime.combine(local, _NOON, local.tzinfo))
    return min(evening, quiet - timedelta(hours=1)) if quiet else evening


def end_of_night(tenant: Tenant, at: datetime) -> datetime | None:
    """Return the end of the quiet hours around ``at``. A shop without any has 03:00 to 04:00."""
    hours = tenant.selling.quiet_hours
    night = _NIGHT if hours.begins == hours.ends else hours
    return night.end_after(_local(tenant, at))


def shop_offset(tenant: Tenant, span: timedelta) -> timedelta:
    """Return the shop's fixed part of ``span``, so that shops do daily work at different times."""
    return timedelta(seconds=crc32(tenant.id.bytes) % int(span.total_seconds()))


def _local(tenant: Tenant, at: datetime) -> datetime:
    return at.astimezone(ZoneInfo(tenant.timezone))
