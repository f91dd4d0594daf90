"""Ports for members' alert settings."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol
from uuid import UUID

from shared.kernel.errors import Conflict, Forbidden, NotFound


class DeviceNotFound(NotFound):
    code = "device_not_found"
    message = "This device does not receive your alerts."


class NowhereToAlert(Conflict):
    code = "nowhere_to_alert"
    message = "Turn on alerts on a device first."


class AlertPhoneNotAllowed(Forbidden):
    code = "alert_phone_not_allowed"
    message = "Only owners and admins can get alerts by WhatsApp."


@dataclass(frozen=True, slots=True, kw_only=True)
class Device:
    """A browser that receives a member's alerts."""

    id: UUID
    name: str
    endpoint: str
    created_at: datetime
    sent_at: datetime | None
    """When its push service last accepted an alert."""
    error: str | None
    """Why the last alert failed, if it did."""


class AlertPhones(Protocol):
    """The numbers to which a shop sends its members' alerts."""

    async def includes(self, addresses: Sequence[str]) -> bool:
        """Check whether a chat, known by these addresses, is with such a number."""
        ...
