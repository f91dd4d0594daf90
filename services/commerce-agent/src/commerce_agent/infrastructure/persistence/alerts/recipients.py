"""SQL that finds who receives a shop's alerts, and where."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final
from uuid import UUID

from sqlalchemy import text

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.tenants.role import (
    MemberPreset,
    Right,
    Role,
    Viewer,
    Visibility,
    denied_rights,
)
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from shared.channels.capabilities import kinds_with
from shared.kernel.ids import ChannelId
from shared.persistence.driver.prepared import Prepared
from shared.persistence.mapping import from_row
from shared.persistence.unit_of_work import Transaction

_RECIPIENTS: Final = text(
    """
    SELECT m.id, m.name, m.role, m.team, m.sees, m.preset, m.available, m.email, t.name AS shop,
           m.rights, t.agent_rights, coalesce(p.muted, '{}') AS muted,
           CASE WHEN m.role <> 'agent' THEN p.phone END AS phone,
           coalesce(m.language, p.language, t.language) AS language,
           ARRAY(SELECT s.id FROM push_subscriptions s
                 WHERE s.tenant_id = m.tenant_id AND s.member_id = m.id) AS devices
    FROM memberships m
    JOIN tenants t ON t.id = m.tenant_id AND t.status = 'active'
    LEFT JOIN alert_preferences p ON p.tenant_id = m.tenant_id AND p.member_id = m.id
    WHERE m.tenant_id = :tenant AND m.active
      AND (p.member_id IS NOT NULL OR (:with_all_admins AND m.role <> 'agent'))
    """
)
_SENDING_CHANNEL: Final = text(
    "SELECT id FROM channels WHERE tenant_id = :tenant AND kind = ANY(:kinds) AND active"
    " AND state = 'working' ORDER BY id LIMIT 1"
).bindparams(kinds=kinds_with(lambda each: not each.simulated and each.service_window is None))
"""An alert is free text, so it needs a real number without a service window."""
# A chat may come under a hidden address alone, if a customer record links it to the number.
_IS_ALERT_PHONE: Final = Prepared(
    """
    SELECT EXISTS (
        SELECT FROM alert_preferences p
        JOIN memberships m ON m.tenant_id = p.tenant_id AND m.id = p.member_id,
        LATERAL (SELECT substr(p.phone, 2) || '@c.us' AS address) AS own
        WHERE p.tenant_id = :tenant AND p.phone IS NOT NULL AND m.active AND m.role <> 'agent'
          AND (own.address = ANY(CAST(:addresses AS text[])) OR EXISTS (
              SELECT FROM customer_aliases a JOIN customer_aliases b USING (tenant_id, customer_id)
              WHERE a.tenant_id = p.tenant_id AND a.address = own.address
                AND b.address = ANY(CAST(:addresses AS text[])))))
    """
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Recipient:
    """An active member who gets alerts."""

    id: UserId
    name: str
    shop: str
    role: Role
    viewer: Viewer | None
    available: bool
    muted: Sequence[str]
    language: Language
    phone: str | None
    devices: Sequence[UUID]
    denied_rights: frozenset[Right] = frozenset()
    email: str = ""

    @property
    def targets(self) -> Sequence[UUID | None]:
        """The devices' ids, and ``None`` for the phone."""
        return [*self.devices, None] if self.phone else self.devices


async def recipients(tx: Transaction, *, with_all_admins: bool = False) -> dict[UserId, Recipient]:
    """Return the members who have set up alerts, and if asked the other owners and admins."""
    values = {"tenant": tx.tenant_id, "with_all_admins": with_all_admins}
    rows = await tx.connection.execute(_RECIPIENTS, values)
    return {
        row.id: from_row(
            Recipient,
            row._mapping,
            viewer=Viewer(
                tenant_id=tx.tenant_id,
                id=row.id,
                team=row.team,
                sees=Visibility(row.sees),
                preset=row.preset and MemberPreset(row.preset),
            )
            if row.role == Role.AGENT
            else None,
            denied_rights=denied_rights(Role(row.role), row.preset, row.rights, row.agent_rights),
        )
        for row in rows
    }


async def sending_channel(tx: Transaction) -> ChannelId | None:
    """Return a connected number from which WhatsApp alerts can be sent."""
    found = await tx.connection.scalar(_SENDING_CHANNEL, {"tenant": tx.tenant_id})
    return None if found is None else ChannelId(found)


class SqlAlertPhones(TenantStore):
    """Implements `AlertPhones`."""

    async def includes(self, addresses: Sequence[str]) -> bool:
        [(found,)] = await self._fetch(_IS_ALERT_PHONE, addresses=list(addresses))
        return bool(found)
