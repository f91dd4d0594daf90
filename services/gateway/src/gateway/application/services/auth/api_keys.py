"""API key creation, listing and revocation."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from pydantic import SecretStr

from commerce_agent.domain.value_objects.text import line
from gateway.application.ports.auth import ApiKeyStore, KeyRow, NewApiKey
from gateway.domain.entities.api_key import (
    BadSuccessor,
    Caller,
    ExpiryInPast,
    GrantExceedsCaller,
    validate_scopes,
)
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.errors import Detail
from shared.kernel.ids import TenantId, new_id
from shared.security import api_keys


@dataclass(frozen=True, slots=True)
class ApiKeyService:
    store: ApiKeyStore
    pepper: SecretStr

    async def create(
        self,
        tenant_id: TenantId | None,
        name: str,
        scopes: Iterable[str],
        *,
        expires_at: datetime | None = None,
        created_by: UUID | None = None,
    ) -> str:
        """Create a key and return its plaintext, which cannot be retrieved later.

        Without a tenant it is an operator key, whose only scope is ``platform``.

        Raises:
            UnknownScope: a scope is unknown or not allowed for this kind of key.
            NotFound: there is no such tenant.
        """
        granted = validate_scopes(scopes, operator=tenant_id is None)
        minted = api_keys.mint(self.pepper)
        await self.store.add(
            NewApiKey(
                id=new_id(),
                tenant_id=tenant_id,
                name=name,
                prefix=minted.prefix,
                digest=minted.digest,
                scopes=granted,
                expires_at=expires_at,
                created_by=created_by,
            )
        )
        return minted.plaintext

    async def issue(
        self,
        tenant_id: TenantId,
        name: str,
        scopes: Iterable[str],
        *,
        expires_at: datetime | None = None,
        by: Caller | None = None,
    ) -> tuple[str, KeyRow]:
        """Create a shop's key from a user's input, and return its plaintext and its row.

        A key that another key creates expires with it at the latest.

        Raises:
            BadText, UnknownScope, ExpiryInPast, GrantExceedsCaller, ConfirmationRequired: no key
                is created.
        """
        if expires_at is not None and expires_at <= utc_now():
            raise ExpiryInPast
        name = line(name, field="name", max_length=limits.API_KEY_NAME)
        granted = validate_scopes(scopes, operator=False)
        if by is not None:
            by.require_may_grant(granted)
            expiries = {key.id: key.expires_at for key in await self.list(tenant_id)}
            limit = expiries.get(by.key_id)
            if limit and expires_at and expires_at > limit:
                raise GrantExceedsCaller(
                    Detail("the new key must expire by %(limit)s", limit=limit.isoformat())
                )
            expires_at = expires_at or limit
        plaintext = await self.create(
            tenant_id, name, granted, expires_at=expires_at, created_by=by.key_id if by else None
        )
        prefix = api_keys.split(plaintext)
        return plaintext, next(key for key in await self.list(tenant_id) if key.prefix == prefix)

    async def list(self, tenant_id: TenantId | None) -> Sequence[KeyRow]:
        """Return the keys of a tenant, or the operators' keys, including revoked ones."""
        return await self.store.list(tenant_id)

    async def revoke(
        self,
        tenant_id: TenantId | None,
        prefix: str,
        *,
        successor: str | None = None,
        by: Caller | None = None,
    ) -> None:
        """Revoke a key, named by its prefix or id. Gateways notice within ten seconds.

        Its links end, and so do the keys that descend from it, except for one successor with its
        own keys. That is ``successor``, or else the key that asks.

        Raises:
            NotFound: this tenant has no such key, or it is revoked already.
            BadSuccessor: nothing is revoked.
        """
        keys = await self.store.list(tenant_id)
        named = {name: key for key in keys for name in (str(key.id), key.prefix)}
        key = named.get(prefix)
        caller_key = named.get(str(by.key_id)) if by else None
        heir = caller_key if successor is None else named.get(successor)

        kept = None
        if key and heir and heir.active and key in _ancestors(heir, named):
            kept = heir.id
        elif key and successor is not None:
            raise BadSuccessor(field="successor")
        await self.store.revoke(tenant_id, key.prefix if key else prefix, successor=kept)


def _ancestors(key: KeyRow, keys_by_id: Mapping[str, KeyRow]) -> Iterator[KeyRow]:
    while creator := keys_by_id.get(str(key.created_by)):
        yield creator
        key = creator
