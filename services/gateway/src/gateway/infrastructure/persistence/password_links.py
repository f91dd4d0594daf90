"""One-time password links in PostgreSQL."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import delete, exists, func, insert, select

from commerce_agent.domain.value_objects.ids import UserId
from gateway.infrastructure.persistence.tables import api_keys, audit_log
from gateway.infrastructure.persistence.tables import password_links as links
from shared.kernel.audit_actor import ActorKind
from shared.persistence.metadata import NOW
from shared.persistence.unit_of_work import Transaction

_ISSUING_KEY_ENDED = (
    exists()
    .where(
        api_keys.c.id == links.c.issued_by,
        api_keys.c.revoked_at.is_not(None) | (api_keys.c.expires_at <= NOW),
    )
    .correlate(links)
)


class SqlPasswordLinks:
    """Implements `PasswordLinkStore`."""

    def __init__(self, tx: Transaction) -> None:
        self._connection = tx.connection
        self._tenant_id = tx.tenant_id
        self._own = links.c.tenant_id == tx.tenant_id
        self._valid = self._own & (links.c.expires_at > NOW) & ~_ISSUING_KEY_ENDED

    async def add(
        self, digest: bytes, member_id: UserId, *, issued_by: UUID | None, valid_for: timedelta
    ) -> datetime:
        await self._connection.execute(delete(links).where(self._own, links.c.expires_at <= NOW))
        key_expiry = select(api_keys.c.expires_at).filter_by(id=issued_by).scalar_subquery()
        added = await self._connection.execute(
            insert(links)
            .values(
                tenant_id=self._tenant_id,
                digest=digest,
                member_id=member_id,
                issued_by=issued_by,
                expires_at=func.least(func.platform_now() + valid_for, key_expiry),
            )
            .returning(links.c.expires_at)
        )
        expires_at: datetime = added.scalar_one()
        return expires_at

    async def find(self, digest: bytes, *, consume: bool = False) -> UserId | None:
        link = self._valid & (links.c.digest == digest)
        member = await self._connection.scalar(
            delete(links).where(link).returning(links.c.member_id)
            if consume
            else select(links.c.member_id).where(link)
        )
        return None if member is None else UserId(member)

    async def revoke(self, member_id: UserId) -> None:
        await self._connection.execute(
            delete(links).where(self._own, links.c.member_id == member_id)
        )

    async def count_requested(self, member_id: UserId) -> int:
        query = select(func.count()).where(
            self._valid, links.c.member_id == member_id, links.c.issued_by.is_(None)
        )
        return await self._connection.scalar(query) or 0

    async def issued_last_hour(self, *, requested: bool) -> Sequence[UserId]:
        entry = audit_log.c  # unlike a link's row, its entry outlasts the link
        by_visitor = entry.actor_kind == ActorKind.ANONYMOUS.value
        query = select(entry.subject_id).where(
            entry.tenant_id == self._tenant_id,
            entry.created_at > func.platform_now() - timedelta(hours=1),
            entry.action == "password_link.created",
            by_visitor if requested else ~by_visitor,
        )
        return [UserId(member) for member in await self._connection.scalars(query)]

    async def expiries(self) -> Mapping[UserId, datetime]:
        query = (
            select(links.c.member_id, func.max(links.c.expires_at))
            .where(self._valid)
            .group_by(links.c.member_id)
        )
        return {UserId(row[0]): row[1] for row in await self._connection.execute(query)}
