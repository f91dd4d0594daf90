"""SQL storage for members' alert choices, their devices and the shop's VAPID key."""

import hashlib
from collections.abc import Collection, Sequence
from dataclasses import dataclass, fields
from typing import Any, Final
from uuid import UUID

from sqlalchemy import delete, func, select, text
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.application.ports.alerts import (
    AlertPhoneNotAllowed,
    Device,
    DeviceNotFound,
    NowhereToAlert,
)
from commerce_agent.application.tasks import Alert
from commerce_agent.domain.value_objects.alert import (
    AlertKind,
    AlertPreferences,
    BadPushSubscription,
    PushSubscription,
)
from commerce_agent.domain.value_objects.customers.phone import parse_phone
from commerce_agent.domain.value_objects.ids import CustomerId, UserId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.tenants.role import Role
from commerce_agent.domain.value_objects.text import tidy_line
from commerce_agent.infrastructure.alerts.web_push import new_vapid_key
from commerce_agent.infrastructure.persistence.alerts.recipients import recipients, sending_channel
from commerce_agent.infrastructure.persistence.alerts.tables import (
    alert_preferences,
    alert_senders,
    push_subscriptions,
)
from commerce_agent.infrastructure.persistence.tenants.members import memberships
from commerce_agent.infrastructure.persistence.webhooks.secrets import cipher_of
from shared.kernel import limits
from shared.kernel.ids import TenantId, new_id
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction
from shared.security.addresses import AllowedHosts
from shared.security.crypto import KeyRing

VAPID_KEY: Final = {"table": "alert_senders", "column": "vapid_key_ciphertext"}
AUTH_SECRET: Final = {"table": "push_subscriptions", "column": "auth_ciphertext"}
_MAX_DEVICES: Final = 10
_DEVICE_COLUMNS: Final = [push_subscriptions.c[each.name] for each in fields(Device)]


@dataclass(frozen=True, slots=True)
class SqlAlertSettings:
    """Each member's choices and devices.

    ``language`` is the one in which the member is using the console. Alerts use it unless the
    member has chosen a language.
    """

    database: Database
    keys: KeyRing
    hosts: AllowedHosts

    async def public_key(self, tenant_id: TenantId) -> str:
        """Return the shop's VAPID public key in base64url. The first call generates it."""
        async with Transaction(self.database, tenant_id) as tx:
            key = await ensure_sender(tx, self.keys)
            await tx.commit()
        return key

    async def preferences(self, tenant_id: TenantId, member_id: UserId) -> AlertPreferences:
        async with Transaction(self.database, tenant_id) as tx:
            member = (await recipients(tx)).get(member_id)
        if member is None:
            return AlertPreferences()
        return AlertPreferences(
            kinds=frozenset(kind for kind in AlertKind if kind not in member.muted),
            phone=parse_phone(member.phone) if member.phone else None,
        )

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
        number = parse_phone(phone) if phone and phone.strip() else None
        muted = [kind.value for kind in AlertKind if kind not in kinds]
        role = select(memberships.c.role).filter_by(tenant_id=tenant_id, id=member_id)
        async with Transaction(self.database, tenant_id) as tx:
            # a broadcast's test may go to this number, although it has not agreed to offers
            if number and await tx.connection.scalar(role) == Role.AGENT:
                raise AlertPhoneNotAllowed
            await self._save(tx, member_id, language, muted=muted, phone=number)
            await tx.commit()
        return AlertPreferences(kinds=frozenset(kinds), phone=number)

    async def customer_with(self, tenant_id: TenantId, phone: str | None) -> CustomerId | None:
        """Return the customer who has this number."""
        if phone is None:
            return None
        async with Transaction(self.database, tenant_id) as tx:
            found = await tx.connection.scalar(select(func.customer_with_phone(tenant_id, phone)))
        return None if found is None else CustomerId(found)

    async def devices(self, tenant_id: TenantId, member_id: UserId) -> Sequence[Device]:
        """List a member's devices, oldest first."""
        query = (
            select(*_DEVICE_COLUMNS)
            .filter_by(tenant_id=tenant_id, member_id=member_id)
            .order_by(push_subscriptions.c.id)
        )
        async with Transaction(self.database, tenant_id) as tx:
            return [Device(**row) for row in (await tx.connection.execute(query)).mappings()]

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
        if reason := self.hosts.rejection_reason(subscription.endpoint):
            raise BadPushSubscription(reason, field="endpoint")
        devices = push_subscriptions
        async with Transaction(self.database, tenant_id) as tx:
            await self._save(tx, member_id, language)
            cipher = await cipher_of(tx.connection, tenant_id, self.keys)
            # A browser has one endpoint, which belongs to the member who subscribed it last.
            row = {
                "member_id": member_id,
                "p256dh": subscription.p256dh,
                "auth_ciphertext": cipher.encrypt(subscription.auth, **AUTH_SECRET, row=member_id),
                "name": tidy_line(name, max_length=limits.DEVICE_NAME),
                "session_digest": _digest(session_token),
            }
            saved = await tx.connection.execute(
                insert(devices)
                .values(tenant_id=tenant_id, id=new_id(), endpoint=subscription.endpoint, **row)
                .on_conflict_do_update(index_elements=["tenant_id", "endpoint"], set_=row)
                .returning(*_DEVICE_COLUMNS)
            )
            device = Device(**saved.mappings().one())
            surplus = (
                select(devices.c.id)
                .filter_by(tenant_id=tenant_id, member_id=member_id)
                .where(devices.c.id != device.id)
                .order_by(devices.c.id.desc())
                .offset(_MAX_DEVICES - 1)
            )
            await tx.connection.execute(
                delete(devices).filter_by(tenant_id=tenant_id).where(devices.c.id.in_(surplus))
            )
            await tx.commit()
        return device

    async def unsubscribe(self, tenant_id: TenantId, member_id: UserId, device_id: UUID) -> None:
        """Remove one of the member's devices. Raises `DeviceNotFound`."""
        statement = delete(push_subscriptions).filter_by(
            tenant_id=tenant_id, member_id=member_id, id=device_id
        )
        async with Transaction(self.database, tenant_id) as tx:
            if not (await tx.connection.execute(statement)).rowcount:
                raise DeviceNotFound
            await tx.commit()

    async def sign_out(
        self, tenant_id: TenantId, member_id: UserId, session_token: str, *, endpoint: str = ""
    ) -> None:
        """Remove the devices that a session added, and the member's one at ``endpoint``.

        A device outlives a session that only expires, so a browser also names its own.
        """
        device = push_subscriptions.c
        statement = (
            delete(push_subscriptions)
            .filter_by(tenant_id=tenant_id, member_id=member_id)
            .where(
                (device.session_digest == _digest(session_token)) | (device.endpoint == endpoint)
            )
        )
        async with Transaction(self.database, tenant_id) as tx:
            await tx.connection.execute(statement)
            await tx.commit()

    async def send_test(self, tenant_id: TenantId, member_id: UserId) -> int:
        """Queue a test alert to each device and to the phone, and return how many.

        Raises:
            NowhereToAlert: the member has no device and no phone that the shop can write to.
        """
        async with Transaction(self.database, tenant_id) as tx:
            member = (await recipients(tx)).get(member_id)
            if member is None:
                raise NowhereToAlert
            targets = member.targets if await sending_channel(tx) else member.devices
            if not targets:
                raise NowhereToAlert
            for target in targets:
                alert = Alert(
                    kind=None, subject_id=member_id, member_id=member_id, device_id=target
                )
                await tx.enqueue(alert.task(new_id()))
            await tx.commit()
        return len(targets)

    async def _save(
        self, tx: Transaction, member_id: UserId, language: Language | None, **values: Any
    ) -> None:
        await ensure_sender(tx, self.keys)
        values["member_id"] = member_id
        if language is not None:
            values["language"] = language.value
        await tx.connection.execute(
            insert(alert_preferences)
            .values(tenant_id=tx.tenant_id, **values)
            .on_conflict_do_update(index_elements=["tenant_id", "member_id"], set_=values)
        )


def _digest(session_token: str) -> bytes:
    return hashlib.sha256(session_token.encode()).digest()


async def ensure_sender(tx: Transaction, keys: KeyRing) -> str:
    """Return the public key. On first use, generate it and start following the events."""
    stored = select(alert_senders.c.vapid_public_key).filter_by(tenant_id=tx.tenant_id)
    if key := await tx.connection.scalar(stored):
        return str(key)
    private, public = new_vapid_key()
    cipher = await cipher_of(tx.connection, tx.tenant_id, keys)
    await tx.connection.execute(
        insert(alert_senders)
        .values(
            tenant_id=tx.tenant_id,
            vapid_public_key=public,
            vapid_key_ciphertext=cipher.encrypt(private, **VAPID_KEY, row=tx.tenant_id),
            seen_tx=text("pg_snapshot_xmin(pg_current_snapshot())"),
            seen_id=UUID(int=0),
        )
        .on_conflict_do_nothing()
    )
    return str(await tx.connection.scalar(stored))
