"""Per-tenant ciphers, loaded before a unit of work is opened."""

from datetime import timedelta

from sqlalchemy import text

from shared.kernel.errors import NotFound
from shared.kernel.ids import TenantId
from shared.kernel.ttl_cache import TtlCache
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.security.crypto import KeyRing, TenantCipher

_WRAPPED_KEY = text("SELECT wrapped_key FROM tenants WHERE id = :id")
_CACHE_TTL = timedelta(minutes=10)


class TenantCiphers:
    """A cache of unwrapped tenant keys, each held for ten minutes. A tenant's key never changes."""

    def __init__(self, database: Database, keys: KeyRing) -> None:
        self._database = database
        self._keys = keys
        self._cache: TtlCache[TenantId, TenantCipher | None] = TtlCache(self._read, ttl=_CACHE_TTL)

    async def of(self, tenant_id: TenantId) -> TenantCipher:
        """Return the tenant's cipher. Raises `NotFound` if the tenant does not exist."""
        cipher = await self._cache.get(tenant_id)
        if cipher is None:
            raise NotFound("there is no such tenant")
        return cipher

    async def _read(self, tenant_id: TenantId) -> TenantCipher | None:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            wrapped = await connection.scalar(_WRAPPED_KEY, {"id": tenant_id})
        return None if wrapped is None else self._keys.tenant(tenant_id, wrapped)
