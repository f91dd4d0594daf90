"""Request and response schemas for a member's alerts."""

from datetime import datetime
from uuid import UUID

from pydantic import Field

from commerce_agent.domain.value_objects.alert import (
    MAX_ENDPOINT_LENGTH,
    AlertKind,
    PushSubscription,
)
from gateway.interface.schemas.common import RequestBody, ResponseBody


class AlertPreferencesBody(RequestBody):
    kinds: list[AlertKind] = Field(default=list(AlertKind), max_length=50)
    phone: str | None = Field(
        default=None,
        max_length=40,
        description="Your own WhatsApp number. While it is set, the shop ignores its messages.",
    )


class PushKeys(RequestBody):
    p256dh: str = Field(max_length=200)
    auth: str = Field(max_length=100)


class PushSubscriptionBody(RequestBody):
    """The result of a browser's `PushSubscription.toJSON()`, and a name for the device."""

    endpoint: str = Field(max_length=MAX_ENDPOINT_LENGTH)
    keys: PushKeys
    expiration_time: float | None = Field(default=None, alias="expirationTime")
    name: str = Field(default="", max_length=80)

    def subscription(self) -> PushSubscription:
        return PushSubscription(
            endpoint=self.endpoint, p256dh=self.keys.p256dh, auth=self.keys.auth
        )


class DeviceResponse(ResponseBody):
    id: UUID
    name: str
    created_at: datetime
    sent_at: datetime | None = Field(description="When its push service last accepted an alert.")
    error: str | None = Field(description="Why the last alert failed, if it did.")


class AlertSettingsResponse(ResponseBody):
    kinds: list[AlertKind]
    phone: str | None
    phone_customer_id: UUID | None = Field(
        default=None,
        description="A warning: `phone` is this customer's number, so their messages are ignored.",
    )
    public_key: str = Field(description="The `applicationServerKey` to subscribe a browser with.")
    devices: list[DeviceResponse]


class TestAlertResponse(ResponseBody):
    queued: int = Field(description="The number of devices and phones that it is sent to.")
