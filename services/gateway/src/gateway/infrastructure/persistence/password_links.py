"""One-time password links in PostgreSQL."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import delete, func, insert, select

from commerce_agent.domain.value_objects.ids import UserId
from gateway.infrastructure.persistence.tables import password_links as links
from shared.persistence.metadata import NOW
from shared.persistence.unit_of_work import Transaction


class SqlPasswordLinks:
    """Implements `PasswordLinkStore`."""

    def __init__(self, tx: Transaction) -> None:
        self._connection = tx.connection
        self._tenant_id = tx.tenant_id
        self._own = links.c.tenant_id == tx.tenant_id
        self._valid = self._own & (links.c.expires_at > NOW)

    async def add(
        self, digest: bytes, member_id: UserId, *, issued_by: UUID | None, valid_for: timedelta
    ) -> datetime:
        await self._connection.execute(delete(links).where(self._own, links.c.expires_at <= NOW))
        added = await self._connection.execute(
            insert(links)
            .values(
                tenant_id=self._tenant_id,
                digest=digest,
                member_id=member_id,
                issued_by=issued_by,
                expires_at=func.platform_now() + valid_for,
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

    async def expiries(self) -> Mapping[UserId, datetime]:
        query = (
            select(links.c.member_id, func.max(links.c.expires_at))
            .where(self._valid)
            .group_by(links.c.member_id)
        )
        return {UserId(row[0]): row[1] for row in await self._connection.execute(query)}
