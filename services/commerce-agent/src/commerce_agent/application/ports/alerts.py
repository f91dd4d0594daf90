"""Ports for members' alert settings."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.value_objects.alert import AlertKind, AlertPreferences, PushSubscription
from commerce_agent.domain.value_objects.ids import CustomerId, UserId
from commerce_agent.domain.value_objects.tenants.locale import Language
from shared.kernel.errors import Conflict, Forbidden, NotFound
from shared.kernel.ids import TenantId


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


class AlertSettings(Protocol):
    """Each member's choices and devices.

    ``language`` is the one in which the member is using the console. Alerts use it unless the
    member has chosen a language.
    """

    async def public_key(self, tenant_id: TenantId) -> str:
        """Return the shop's VAPID public key in base64url. The first call generates it."""
        ...

    async def preferences(self, tenant_id: TenantId, member_id: UserId) -> AlertPreferences: ...

    async def set_preferences(
        self,
        tenant_id: TenantId,
        member_id: UserId,
        *,
        kinds: Collection[AlertKind],
        phone: str | None,
        language: Language | None = None,
    ) -> AlertPreferences:
        """Replace a member's choices. Raises `BadPhone`, `AlertPhoneNotAllowed`."""
        ...

    async def customer_with(self, tenant_id: TenantId, phone: str | None) -> CustomerId | None:
        """Return the customer who has this number."""
        ...

    async def devices(self, tenant_id: TenantId, member_id: UserId) -> Sequence[Device]:
        """List a member's devices, oldest first."""
        ...

    async def subscribe(
        self,
        tenant_id: TenantId,
        member_id: UserId,
        subscription: PushSubscription,
        *,
        session_token: str,
        name: str = "",
        language: Language | None = None,
    ) -> Device:
        """Add a device or renew it. Beyond ten devices, the member's oldest is removed.

        Raises:
            BadPushSubscription: the platform may not call the endpoint.
        """
        ...

    async def unsubscribe(self, tenant_id: TenantId, member_id: UserId, device_id: UUID) -> None:
        """Remove one of the member's devices. Raises `DeviceNotFound`."""
        ...

    async def sign_out(
        self, tenant_id: TenantId, member_id: UserId, session_token: str, *, endpoint: str = ""
    ) -> None:
        """Remove the devices that a session added, and the member's one at ``endpoint``.

        A device outlives a session that only expires, so a browser also names its own.
        """
        ...

    async def send_test(self, tenant_id: TenantId, member_id: UserId) -> int:
        """Queue a test alert to each device and to the phone, and return how many.

        Raises:
            NowhereToAlert: the member has no device and no phone that the shop can write to.
        """
        ...


class AlertPhones(Protocol):
    """The numbers to which a shop sends its members' alerts."""

    async def includes(self, addresses: Sequence[str]) -> bool:
        """Check whether a chat, known by these addresses, is with such a number."""
        ...
