"""Routes for the signed-in member's alerts. An API key gets 403 `members_only`."""

from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import Depends, Request
from pydantic import Field

from commerce_agent.domain.value_objects.alert import AlertKind, PushSubscription
from commerce_agent.infrastructure.persistence.alerts.settings import SqlAlertSettings
from gateway.crm.dependencies import PathTenant, Service, SignedInMember
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import bearer, tenant_router
from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel import limits
from shared.kernel.ids import TenantId


class AlertPreferencesBody(RequestBody):
    """The alerts that a member wants.

    - `needs_person`: a chat is handed over or needs attention, or other work opens or is overdue.
    - `customer_reply`: a customer starts waiting in a chat that the AI does not answer.
    - `assigned`, `mentioned`: somebody else assigns you a chat, or mentions you in a note.
    - `order_paid`: an order is paid, or is overdue for packing.
    - `payment_proof`: a proof arrives or is overdue. For members who may check proofs.
    - `part_paid`, `rest_overdue`: a part of an order is paid, or its balance is overdue.
    - `cash_order`: a cash or COD order is placed.
    - `low_stock`: a variant falls to its low-stock limit.
    - `broadcast_stopped`: a broadcast pauses itself. For owners and admins.
    - `disconnected`: a number cannot send.
    - `backup_failed`, `server_problem`: other health problems. For owners and admins, and for
      everybody if customers get no replies.
    """

    kinds: list[AlertKind] = Field(default=list(AlertKind), max_length=limits.ALERT_KINDS)
    phone: str | None = Field(
        default=None,
        max_length=limits.PHONE,
        description="Your own WhatsApp number.",
    )


class PushKeys(RequestBody):
    p256dh: str = Field(max_length=limits.PUSH_KEY)
    auth: str = Field(max_length=limits.PUSH_SECRET)


class PushSubscriptionBody(RequestBody):
    """The result of a browser's `PushSubscription.toJSON()`, and a name for the device."""

    endpoint: str = Field(max_length=limits.URL)
    keys: PushKeys
    expiration_time: float | None = Field(default=None, alias="expirationTime")
    name: str = Field(default="", max_length=limits.DEVICE_NAME)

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
        description="The customer who also has `phone`, if there is one.",
    )
    public_key: str = Field(description="The `applicationServerKey` to subscribe a browser with.")
    devices: list[DeviceResponse]


class TestAlertResponse(ResponseBody):
    queued: int = Field(description="The number of devices and phones that it is sent to.")


router = tenant_router("/me/alerts", tag="alerts")


Shop = Annotated[TenantId, Depends(PathTenant(Scope.MEMBERS_READ))]


@router.get("")
async def get_alert_settings(
    tenant: Shop, member: SignedInMember, alerts: Service[SqlAlertSettings]
) -> AlertSettingsResponse:
    """Get what you are alerted to, your devices and the shop's public key for Web Push."""
    preferences = await alerts.preferences(tenant, member)
    devices = await alerts.devices(tenant, member)
    return AlertSettingsResponse(
        kinds=[kind for kind in AlertKind if kind in preferences.kinds],
        phone=preferences.phone,
        phone_customer_id=await alerts.customer_with(tenant, preferences.phone),
        public_key=await alerts.public_key(tenant),
        devices=[DeviceResponse.model_validate(device) for device in devices],
    )


@router.put("")
async def set_alert_preferences(
    body: AlertPreferencesBody,
    tenant: Shop,
    member: SignedInMember,
    alerts: Service[SqlAlertSettings],
) -> AlertSettingsResponse:
    """Choose your alerts.

    Returns 422 `bad_phone`, and 403 `alert_phone_not_allowed` if an agent gives a phone number.
    """
    await alerts.set_preferences(tenant, member, kinds=body.kinds, phone=body.phone)
    return await get_alert_settings(tenant, member, alerts)


@router.post("/devices", status_code=201)
async def add_alert_device(
    request: Request,
    body: PushSubscriptionBody,
    tenant: Shop,
    member: SignedInMember,
    alerts: Service[SqlAlertSettings],
) -> DeviceResponse:
    """Send your alerts to a browser by Web Push.

    Returns 422 `bad_push_subscription` for invalid keys or an endpoint that is not public https.

    A member keeps the newest ten devices. A device is removed when this session signs out, or
    its push service answers 404 or 410. A timeout, 429 or 5xx is retried.
    """
    device = await alerts.subscribe(
        tenant, member, body.subscription(), session_token=bearer(request) or "", name=body.name
    )
    return DeviceResponse.model_validate(device)


@router.delete("/devices/{device_id}", status_code=204)
async def remove_alert_device(
    device_id: UUID, tenant: Shop, member: SignedInMember, alerts: Service[SqlAlertSettings]
) -> None:
    """Stop sending your alerts to a device."""
    await alerts.unsubscribe(tenant, member, device_id)


@router.post("/test", status_code=202, responses=errors(409))
async def send_test_alert(
    tenant: Shop, member: SignedInMember, alerts: Service[SqlAlertSettings]
) -> TestAlertResponse:
    """Send a test alert to your devices and phone. Returns 409 `nowhere_to_alert` without any."""
    return TestAlertResponse(queued=await alerts.send_test(tenant, member))
