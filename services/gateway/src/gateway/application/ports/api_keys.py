"""Storage interface for API keys."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol
from uuid import UUID

from gateway.domain.entities.api_key import Scope
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredKey:
    """A key's row, as authentication needs it."""

    id: UUID
    name: str
    tenant_id: TenantId | None
    tenant_slug: str | None
    tenant_active: bool
    """True for an operator's key, which has no tenant."""
    digest: bytes
    scopes: tuple[str, ...]
    usable: bool
    """Neither revoked nor expired by the database's clock."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NewApiKey:
    id: UUID
    tenant_id: TenantId | None
    name: str
    prefix: str
    digest: bytes
    scopes: Collection[Scope]
    expires_at: datetime | None = None
    created_by: UUID | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class KeyRow:
    """A key as it is listed, without its secret."""

    id: UUID
    name: str
    prefix: str
    scopes: Sequence[str]
    active: bool
    created_at: datetime
    last_used_at: datetime | None
    expires_at: datetime | None
    revoked_at: datetime | None
    created_by: UUID | None = None
    """The member or key that created it; ``None`` for the operator, or if it is not known."""


class ApiKeyStore(Protocol):
    async def find(self, prefix: str) -> StoredKey | None:
        """Find a key by prefix, before its tenant is known, and record its use."""
        ...

    async def add(self, key: NewApiKey) -> None:
        """Store a key.

        Raises:
            NotFound: the tenant does not exist.
            Unauthorized: its creator is no longer an owner or a valid key.
        """
        ...

    async def list(self, tenant_id: TenantId | None) -> Sequence[KeyRow]:
        """Return the keys of a tenant, or the operators' keys, oldest first."""
        ...

    async def revoke(
        self, tenant_id: TenantId | None, prefix: str, *, by: UUID | None = None
    ) -> None:
        """Revoke a key and the keys that it created. Raises `NotFound`.

        If ``by`` is the key itself or descends from it, this is a rotation: the keys that it
        created stay, and pass to its own creator.
        """
        ...
