"""API keys in PostgreSQL. Lookups use the `ingest` role, as the tenant is not known yet."""

from collections.abc import Sequence
from dataclasses import asdict
from uuid import UUID

from sqlalchemy import insert, or_, select, text, update

from gateway.application.ports.auth import KeyRow, NewApiKey, StoredKey
from gateway.infrastructure.persistence.tables import api_keys
from shared.kernel.errors import NotFound, Unauthorized
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.mapping import from_row
from shared.persistence.metadata import NOW
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction

_FIND = text(
    """
    SELECT k.id, k.name, k.tenant_id, t.slug, coalesce(t.status = 'active', true) AS tenant_active,
           k.digest, k.scopes,
           k.revoked_at IS NULL AND (k.expires_at IS NULL OR k.expires_at > platform_now())
               AS usable
    FROM api_keys k LEFT JOIN tenants t ON t.id = k.tenant_id
    WHERE k.prefix = :prefix
    """
)
# Written at most once a minute, which is precise enough to see whether a key is in use.
_NOTE_USE = text(
    """
    UPDATE api_keys SET last_used_at = platform_now()
    WHERE id = :id AND (last_used_at IS NULL
                        OR last_used_at < platform_now() - interval '1 minute')
    """
)
# A concurrent revocation or demotion either waits and then finds the new key, or is seen here.
_LOCK_CREATOR = text(
    """
    SELECT EXISTS (SELECT FROM api_keys WHERE id = :id AND revoked_at IS NULL FOR SHARE)
        OR EXISTS (SELECT FROM memberships WHERE id = :id AND active AND role = 'owner' FOR SHARE)
    """
)
# The successor passes to the revoked key's creator, so that the trigger does not reach it.
_KEEP_SUCCESSOR = text(
    """
    UPDATE api_keys k SET created_by = ended.created_by FROM api_keys ended
    WHERE ended.prefix = :prefix AND ended.revoked_at IS NULL
      AND k.id = :successor AND k.revoked_at IS NULL
    """
)


class SqlApiKeyStore:
    def __init__(self, database: Database) -> None:
        self._database = database

    async def find(self, prefix: str) -> StoredKey | None:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            row = (await connection.execute(_FIND, {"prefix": prefix})).one_or_none()
            if row is None:
                return None
            if row.usable:
                await connection.execute(_NOTE_USE, {"id": row.id})
        return from_row(StoredKey, row._mapping, tenant_slug=row.slug, scopes=tuple(row.scopes))

    async def add(self, key: NewApiKey) -> None:
        row = asdict(key) | {"scopes": [str(scope) for scope in key.scopes]}
        if key.tenant_id is None:
            async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
                await connection.execute(insert(api_keys).values(row))
            return
        async with Transaction(self._database, key.tenant_id) as tx:
            found = await tx.connection.execute(
                select(tenants.c.id).where(tenants.c.id == key.tenant_id)
            )
            if found.one_or_none() is None:
                raise NotFound("there is no such tenant")
            creator = {"id": key.created_by}
            if key.created_by and not await tx.connection.scalar(_LOCK_CREATOR, creator):
                raise Unauthorized
            await tx.connection.execute(insert(api_keys).values(row))
            await tx.commit()

    async def list(self, tenant_id: TenantId | None) -> Sequence[KeyRow]:
        key = api_keys.c
        active = key.revoked_at.is_(None) & or_(key.expires_at.is_(None), key.expires_at > NOW)
        statement = (
            select(
                *key["id", "name", "prefix", "scopes"],
                *key["created_at", "last_used_at", "expires_at", "revoked_at", "created_by"],
                active.label("active"),
            )
            .where(key.tenant_id == tenant_id)
            .order_by(key.created_at, key.id)
        )
        if tenant_id is None:
            async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
                found = await connection.execute(statement)
        else:
            async with Transaction(self._database, tenant_id) as tx:
                found = await tx.connection.execute(statement)
        return [KeyRow(**row) for row in found.mappings()]

    async def revoke(
        self, tenant_id: TenantId | None, prefix: str, *, successor: UUID | None = None
    ) -> None:
        statement = (
            update(api_keys)
            .values(revoked_at=NOW)
            .where(
                api_keys.c.prefix == prefix,
                api_keys.c.tenant_id == tenant_id,
                api_keys.c.revoked_at.is_(None),
            )
            .returning(api_keys.c.id)
        )
        if tenant_id is None:
            async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
                revoked = (await connection.execute(statement)).one_or_none()
        else:
            async with Transaction(self._database, tenant_id) as tx:
                await tx.connection.execute(
                    _KEEP_SUCCESSOR, {"successor": successor, "prefix": prefix}
                )
                revoked = (await tx.connection.execute(statement)).one_or_none()
                await tx.commit()
        if revoked is None:
            raise NotFound("there is no such key, or it is already revoked")
