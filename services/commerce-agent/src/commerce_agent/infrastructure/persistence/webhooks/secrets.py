"""SQL storage for webhook signing secrets, encrypted per row and column."""

from dataclasses import dataclass
from typing import Final

from sqlalchemy import bindparam, text
from sqlalchemy.dialects.postgresql import UUID as PG_UUID
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.webhooks import ROTATION_OVERLAP, WebhookSecretStatus
from commerce_agent.domain.entities.tenant import TenantNotFound
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import KeyRing, TenantCipher
from shared.security.signatures import new_standard_secret

_TENANT = bindparam("tenant", type_=PG_UUID)
_TABLE: Final = "webhook_secrets"
_SECRET: Final = "secret_ciphertext"  # noqa: S105 - a column's name
_PREVIOUS: Final = "previous_secret_ciphertext"

_WRAPPED_KEY = text("SELECT wrapped_key FROM tenants WHERE id = :tenant").bindparams(_TENANT)
_READ = text(
    """
    SELECT secret_ciphertext, previous_secret_ciphertext, created_at, previous_valid_until,
           previous_valid_until > platform_now() AS overlaps
    FROM webhook_secrets WHERE tenant_id = :tenant
    """
).bindparams(_TENANT)
_READ_LOCKED = text(f"{_READ.text} FOR UPDATE").bindparams(_TENANT)
_INSERT = text(
    """
    INSERT INTO webhook_secrets (tenant_id, secret_ciphertext) VALUES (:tenant, :secret)
    ON CONFLICT (tenant_id) DO NOTHING
    """
).bindparams(_TENANT)
_ROTATE = text(
    """
    UPDATE webhook_secrets
    SET secret_ciphertext = :secret, previous_secret_ciphertext = :previous,
        created_at = platform_now(), previous_valid_until = platform_now() + :overlap
    WHERE tenant_id = :tenant
    """
).bindparams(_TENANT)


@dataclass(frozen=True, slots=True)
class SqlWebhookSecrets:
    """The secrets that sign a tenant's webhooks."""

    database: Database
    keys: KeyRing

    async def status(self, tenant_id: TenantId) -> WebhookSecretStatus:
        """Return the secret's metadata, never the secret itself."""
        async with Transaction(self.database, tenant_id) as tx:
            return await _status(tx.connection, tenant_id)

    async def rotate(self, tenant_id: TenantId) -> tuple[str, WebhookSecretStatus]:
        """Create a new secret, returned only once. The old one signs for `ROTATION_OVERLAP`."""
        secret = new_standard_secret()
        params = {"tenant": tenant_id}
        async with Transaction(self.database, tenant_id) as tx:
            cipher = await cipher_of(tx.connection, tenant_id, self.keys)
            ciphertext = cipher.encrypt(secret, table=_TABLE, column=_SECRET, row=tenant_id)
            inserted = await tx.connection.execute(_INSERT, params | {"secret": ciphertext})
            if not inserted.rowcount:
                row = (await tx.connection.execute(_READ_LOCKED, params)).one()
                current = cipher.decrypt(
                    row.secret_ciphertext, table=_TABLE, column=_SECRET, row=tenant_id
                )
                previous = cipher.encrypt(current, table=_TABLE, column=_PREVIOUS, row=tenant_id)
                changes = {"secret": ciphertext, "previous": previous, "overlap": ROTATION_OVERLAP}
                await tx.connection.execute(_ROTATE, params | changes)
            status = await _status(tx.connection, tenant_id)
            await tx.commit()
        return secret, status


async def signing_secrets(
    connection: AsyncConnection, tenant_id: TenantId, keys: KeyRing
) -> list[str]:
    """Return the tenant's current signing secrets, newest first. Create one if there is none."""
    cipher = await cipher_of(connection, tenant_id, keys)
    params = {"tenant": tenant_id}
    row = (await connection.execute(_READ, params)).one_or_none()
    if row is None:
        encrypted = cipher.encrypt(
            new_standard_secret(), table=_TABLE, column=_SECRET, row=tenant_id
        )
        await connection.execute(_INSERT, params | {"secret": encrypted})
        row = (await connection.execute(_READ, params)).one()
    found = [cipher.decrypt(row.secret_ciphertext, table=_TABLE, column=_SECRET, row=tenant_id)]
    if row.overlaps:
        ciphertext = row.previous_secret_ciphertext
        found.append(cipher.decrypt(ciphertext, table=_TABLE, column=_PREVIOUS, row=tenant_id))
    return found


async def _status(connection: AsyncConnection, tenant_id: TenantId) -> WebhookSecretStatus:
    row = (await connection.execute(_READ, {"tenant": tenant_id})).one_or_none()
    return WebhookSecretStatus(
        created_at=None if row is None else row.created_at,
        previous_valid_until=row.previous_valid_until if row is not None and row.overlaps else None,
    )


async def cipher_of(
    connection: AsyncConnection, tenant_id: TenantId, keys: KeyRing
) -> TenantCipher:
    wrapped = await connection.scalar(_WRAPPED_KEY, {"tenant": tenant_id})
    if wrapped is None:
        raise TenantNotFound
    return keys.tenant(tenant_id, wrapped)
